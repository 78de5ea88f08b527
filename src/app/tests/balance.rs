//! Checks that the Keys view compares load fairly when it previews random tokens.

use crate::app::actions::keys::TokenSlider;
use crate::app::{ClusterMsg, FileMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{Copies, KeysChoice, Mark, StageView};
use crate::scenario;
use crate::sim::preview::{Placed, TypicalLoads};
use serde_json::json;

fn previewing(choice: KeysChoice) -> Model {
    let mut model = Model::new();
    update(&mut model, ViewMsg::ShowView(StageView::Keys));
    update(&mut model, ClusterMsg::Fill(300));
    update(&mut model, ViewMsg::ChooseKeys(choice));
    model
}

fn with_tokens(tokens: u16) -> KeysChoice {
    KeysChoice { tokens: Some(tokens), ..KeysChoice::default() }
}

fn typical(model: &Model, known: &mut TypicalLoads, choice: KeysChoice) -> usize {
    let tokens = choice.tokens.expect("tokens");
    known.busiest(&Placed::of(model.history(), choice), tokens).expect("an average")
}

#[test]
fn the_sliders_first_step_from_even_tokens_is_one_random_token() {
    let mut model = previewing(KeysChoice::default());
    let slider = TokenSlider::of(model.run());
    assert_eq!(slider.stops[slider.at..=slider.at + 1], [None, Some(1)]);
    for (at, tokens) in slider.stops.iter().copied().enumerate().rev() {
        update(&mut model, ViewMsg::ChooseKeys(KeysChoice { tokens, ..KeysChoice::default() }));
        assert_eq!(TokenSlider::of(model.run()).at, at);
    }
    update(&mut model, ViewMsg::ChooseKeys(with_tokens(16)));
    update(&mut model, ClusterMsg::UsePreview);
    let random = TokenSlider::of(model.run());
    assert_eq!((random.stops[0], random.stops[random.at]), (Some(1), Some(16)));
    assert_ne!(random.label, slider.label);
}

#[test]
fn the_average_is_that_of_real_runs_with_other_seeds() {
    let file = |seed: u64| {
        let cluster = json!({"nodes": 5, "virtual_nodes": 256});
        json!({"version": 1, "seed": seed, "cluster": cluster, "script": [{"fill": 90}]})
            .to_string()
    };
    // 16,000 tokens make 12 such rings.
    let busiest = (1..=12).map(|seed| {
        let run = scenario::play(&scenario::parse(&file(seed)).expect("a run")).history;
        let stores = run.edge_world().hosts().iter().map(|host| host.node.store().own_count());
        stores.max().expect("nodes")
    });
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(file(99)));
    update(&mut model, TimeMsg::JumpToEnd);
    let choice = KeysChoice { copies: Copies::All, ..with_tokens(256) };
    assert_eq!(
        typical(&model, &mut TypicalLoads::default(), choice),
        (busiest.sum::<usize>() + 6) / 12
    );
}

#[test]
fn more_tokens_typically_balance_better_and_the_headline_has_both_averages() {
    let mut known = TypicalLoads::default();
    for copies in [Copies::All, Copies::First] {
        let choice = |tokens| KeysChoice { copies, ..with_tokens(tokens) };
        let model = previewing(choice(16));
        let loads = [1, 4, 16, 64].map(|tokens| typical(&model, &mut known, choice(tokens)));
        assert!(loads.is_sorted_by(|fewer, more| fewer > more), "{loads:?}");
        let headline = model.depiction().headline.clone().expect("a headline").text;
        assert!(
            [loads[0], loads[2]].iter().all(|it| headline.contains(&it.to_string())),
            "{headline}"
        );
        // The largest of n random arcs averages (1 + 1/2 + ... + 1/n) / n of the ring: 122.5 of 300 keys.
        assert!(copies == Copies::All || loads[0].abs_diff(122) <= 6, "{loads:?}");
    }
}

#[test]
fn a_key_keeps_its_given_position_in_a_preview_in_the_new_run_and_in_its_link() {
    let position = |model: &Model| {
        let placed = Placed::of(model.history(), model.run.selection.keys);
        let key = model.history().world().names().find_key("cart:42").expect("the clients' key");
        placed.keys.iter().find(|it| it.id == key.id).expect("a dot").position
    };
    let bars = |model: &Model| model.depiction().stage.drawing.bars.clone();
    let mut model = previewing(KeysChoice::default());
    let given = position(&model);
    for tokens in [1, 16] {
        update(
            &mut model,
            ViewMsg::ChooseKeys(KeysChoice { is_modulo: true, ..KeysChoice::default() }),
        );
        assert_eq!(position(&model), given);
        update(&mut model, ViewMsg::ChooseKeys(with_tokens(tokens)));
        let preview = bars(&model);
        assert_eq!(position(&model), given);
        update(&mut model, ClusterMsg::UsePreview);
        assert_eq!((position(&model), bars(&model)), (given, preview));
        assert_eq!(
            model.history().world().cluster().view.ring.tokens().len(),
            6 * usize::from(tokens)
        );
        let mut opened = Model::new();
        update(&mut opened, FileMsg::OpenText(model.link()));
        assert_eq!((opened.notices(), position(&opened)), (&[][..], given));
        assert_eq!(opened.history().fingerprint(), model.history().fingerprint());
    }
}

#[test]
fn the_rings_middle_multiplies_to_the_bars_sum() {
    let model = previewing(KeysChoice { copies: Copies::All, ..KeysChoice::default() });
    let drawing = model.depiction().stage.drawing.clone();
    let factor = drawing.below.iter().flat_map(|shape| &shape.marks).find_map(|mark| match mark {
        Mark::Text(label) => {
            label.text.split_once("× ")?.1.split(' ').next()?.parse::<usize>().ok()
        }
        _ => None,
    });
    assert_eq!(factor.map(|it| it * 300), Some(drawing.bars.iter().map(|bar| bar.keys).sum()));
}

#[test]
fn a_few_keys_are_not_compared_across_token_counts() {
    let mut model = Model::new();
    update(&mut model, ViewMsg::ShowView(StageView::Keys));
    update(&mut model, ClusterMsg::Fill(1));
    let headlines = [16, 256].map(|tokens| {
        update(&mut model, ViewMsg::ChooseKeys(with_tokens(tokens)));
        model.depiction().headline.clone().expect("a headline").text
    });
    assert!(!headlines[0].contains("16") && !headlines[1].contains("256"), "{headlines:?}");
}
