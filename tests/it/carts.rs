//! The carts on cards, messages and exports: their values, colors and clocks.

use crate::app::{
    ClientMsg, ExportChoice, ExportMsg, ExportSettings, FileMsg, Model, Msg, Request, TimeMsg,
    ViewMsg, update,
};
use crate::depiction::{FlightLabel, FlightRole, StageView};
use crate::export::{Content, Element, FORMATS, Look, Picture};
use crate::tests::it::stage_boxes::{STAGES, texts};
use std::collections::{BTreeMap, BTreeSet};

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    assert_eq!(model.notices(), []);
    model
}

fn each_step(model: &mut Model, mut look: impl FnMut(&Model)) {
    while !model.position().at_edge {
        update(model, TimeMsg::StepForward);
        look(model);
    }
}

fn exported(model: &mut Model, name: &str) -> (Picture, Vec<String>) {
    let format = FORMATS.iter().position(|format| format.name == name).expect("a format");
    let choice = ExportChoice { format, look: Look::White };
    let settings = ExportSettings { choice, ..ExportSettings::default() };
    let requests = update(model, FileMsg::Exports(ExportMsg::Choose(settings)));
    let [Request::Exports(preview)] = &requests[..] else { panic!("{requests:?}") };
    let Content::Svg(picture) = preview.file.content.clone() else { panic!("not an SVG") };
    let text = |element: &Element| match element {
        Element::Text(label, _) => Some(label.text.to_string()),
        _ => None,
    };
    let lines = picture.elements.iter().filter_map(text).collect();
    (picture, lines)
}

#[test]
fn a_version_keeps_its_color_through_merges_and_rewinds() {
    for name in ["vector-clocks", "two-carts", "fast-clock", "failover"] {
        let mut model = opened(&format!("at=0&example={name}&view=versions"));
        let mut colors = BTreeMap::new();
        let mut look = |model: &Model| {
            for cart in model.depiction().stage.nodes.iter().flat_map(|node| &node.holds) {
                let color = cart.color.expect("a color");
                let first = colors.entry((cart.text.clone(), cart.clock.clone())).or_insert(color);
                assert_eq!(*first, color, "{name}: {cart:?}");
            }
        };
        each_step(&mut model, &mut look);
        while !model.position().at_start {
            update(&mut model, TimeMsg::StepBack);
            look(&model);
        }
        assert!(!colors.is_empty(), "{name}");
    }
}

#[test]
fn siblings_have_their_writers_colors_whoever_wrote_first() {
    for order in [[0, 1], [1, 0]] {
        let mut model = Model::new();
        for client in order {
            update(&mut model, Msg::Client(client, ClientMsg::Put));
            update(&mut model, TimeMsg::JumpToEnd);
        }
        let stage = &model.depiction().stage;
        let holds =
            &stage.nodes.iter().find(|node| node.replica.is_some()).expect("a replica").holds;
        let shown: Vec<_> =
            holds.iter().map(|cart| (cart.writer.as_deref(), cart.color.map(|it| it.0))).collect();
        assert_eq!(shown, [(Some("Alice"), Some(0)), (Some("Bob"), Some(1))]);
    }
}

#[test]
fn writes_and_copies_show_their_items_and_hints_still_look_different() {
    let mut roles = Vec::new();
    for name in ["two-carts", "sloppy-read", "stale-read"] {
        each_step(&mut opened(&format!("at=0&example={name}")), |model| {
            for flight in model.depiction().stage.flights.iter() {
                let must_carry = matches!(
                    flight.label,
                    FlightLabel::ReplicaPut | FlightLabel::HintedPut(_) | FlightLabel::Copy(1 | 2)
                );
                let cargo = flight.cargo.as_deref().unwrap_or_default();
                assert!(
                    !must_carry || !cargo.is_empty() || !flight.status.is_in_flight(),
                    "{flight:?}"
                );
                if !cargo.is_empty() && flight.text.contains(cargo) {
                    let is_plain = matches!(flight.role, FlightRole::Request | FlightRole::Reply);
                    assert!(is_plain || !flight.text.starts_with(cargo), "{flight:?}");
                    roles.push(flight.role);
                }
            }
        });
    }
    for role in [FlightRole::Request, FlightRole::Reply, FlightRole::Hint] {
        assert!(roles.contains(&role), "no {role:?} showed its cart");
    }
}

#[test]
fn a_card_in_the_versions_view_shows_the_timestamp_that_the_version_has() {
    let mut model = opened("example=fast-clock");
    update(&mut model, TimeMsg::JumpToEnd);
    let on_cards = |model: &Model| -> BTreeSet<String> {
        let nodes = &model.depiction().stage.nodes;
        nodes
            .iter()
            .flat_map(|node| &node.holds)
            .filter_map(|cart| Some(cart.clock.as_ref()?.to_string()))
            .collect()
    };
    update(&mut model, ViewMsg::ShowView(StageView::Ring));
    let on_ring = on_cards(&model);
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    assert_eq!(on_cards(&model), on_ring, "the timestamp decides a conflict");
    let depiction = model.depiction();
    let live = depiction.versions.versions.iter().find(|version| version.live).expect("a winner");
    let digits =
        |text: String| text.replace(|it: char| !it.is_ascii_digit(), "").parse::<i64>().ok();
    let shown: Vec<_> = on_cards(&model).into_iter().map(digits).collect();
    assert_eq!(shown, [live.stamp_us.map(|us| us / 1_000)]);
}

#[test]
fn no_card_counts_the_items_that_it_leaves_out() {
    let mut model = Model::new();
    for client in [0, 1] {
        for item in ["tea", "rice", "beans", "marmalade"] {
            update(&mut model, Msg::Client(client, ClientMsg::AddItem(item.into())));
        }
        update(&mut model, Msg::Client(client, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        for &(size, is_large, needs) in &*STAGES {
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            let stage = &model.depiction().stage;
            let cards = stage.nodes.iter().map(|node| &node.marks[..]);
            for label in cards.chain(stage.clients.iter().map(|one| &one.marks[..])).flat_map(texts)
            {
                let mut added = label.text.split('+').skip(1);
                assert!(
                    !added.any(|rest| rest.starts_with(|it: char| it.is_ascii_digit())),
                    "{} on {size:?}",
                    label.text
                );
            }
        }
    }
}

#[test]
fn an_exported_stage_has_the_whole_headline_and_the_quorum() {
    for scene in 1..=6 {
        let mut model = opened(&format!("scene={scene}"));
        update(&mut model, TimeMsg::JumpToEnd);
        let (picture, lines) = exported(&mut model, "stage.svg");
        let headline = model.depiction().headline.clone().expect("a headline").text;
        assert!(
            lines.join(" ").contains(&*headline) && picture.title.contains(&*headline),
            "{lines:?}"
        );
        assert!(lines.contains(&crate::text::page::lesson::quorum(model.system().quorum)));
    }
}

#[test]
fn an_exported_timeline_shows_values_on_its_arrows() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    update(&mut model, TimeMsg::JumpToEnd);
    assert!(exported(&mut model, "timeline.svg").1.contains(&"milk".to_owned()));
}

#[test]
fn a_slide_grows_to_hold_a_large_cluster() {
    let mut model = opened("nodes=1000&view=versions");
    let (picture, _) = exported(&mut model, "stage.svg");
    assert_eq!(picture.size.width * 9, picture.size.height * 16);
    for element in &picture.elements {
        assert!(!matches!(element, Element::Text(it, _) if it.area.bottom() > picture.size.height));
    }
}
