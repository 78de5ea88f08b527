//! The two kinds of vector clocks without dots.

use crate::app::tests::changes::opened;
use crate::app::tests::run_forks;
use crate::app::{TimeMsg, WhyMsg, update};
use crate::check::why::Question;
use crate::depiction::{CardTone, StageView};
use crate::dynamo::ids::OpId;
use crate::export::{Element, slide};
use crate::projection::{Selection, View};
use crate::scenario;
use serde_json::{Value, json};

fn put(client: &str, item: &str) -> Value {
    json!({"put": {"client": client, "key": "list", "via": "Oslo", "value": [item], "context": "none"}})
}

fn file(versioning: &str, steps: &[Value]) -> String {
    let cluster = json!({"nodes": ["Lima", "Oslo", "Rome"], "versioning": versioning});
    json!({"version": 1, "cluster": cluster, "clients": ["Ann", "Ben"], "script": steps})
        .to_string()
}

fn wait() -> Value {
    json!({"advance": "1s"})
}

fn texts(file: &str, view: StageView) -> Vec<String> {
    let history = scenario::play(&scenario::parse(file).unwrap()).history;
    let selection = Selection::of_key(&history, "list".into(), view);
    let picture =
        slide(&View { history: &history, time: history.world().now(), selection: &selection });
    let text = |element| match element {
        Element::Text(label, _) => Some(label.text.to_string()),
        _ => None,
    };
    picture.elements.into_iter().filter_map(text).collect()
}

#[test]
fn the_headline_and_why_name_a_write_that_a_higher_number_replaced() {
    let get = json!({"get": {"client": "Ann", "key": "list"}});
    let delete =
        json!({"delete": {"client": "Ben", "key": "list", "via": "Oslo", "context": "none"}});
    let (first, second) = (put("Ann", "tea"), put("Ben", "jam"));
    let (lost_update, lost_write) = (Question::LostUpdate(OpId(0)), Question::LostWrite(OpId(0)));
    let soon = json!({"advance": "12ms"});
    let cases = [
        (vec![first.clone(), wait(), second.clone(), wait()], lost_update),
        (vec![first.clone(), soon, second.clone(), wait()], lost_update),
        (vec![first.clone(), wait(), second, wait(), get, wait()], lost_write),
        (vec![first.clone(), wait(), delete, wait()], lost_write),
        (vec![first, wait(), put("Ann", "jam"), wait()], lost_write),
    ];
    for (steps, question) in cases {
        let file = file("clock-per-version", &steps);
        let mut model = opened(file.clone());
        update(&mut model, TimeMsg::JumpToEnd);
        let headline = model.depiction().headline.clone().expect("a headline");
        assert!(matches!(headline.tone, CardTone::Bad | CardTone::Warning), "{file}");
        assert_eq!(headline.question, Some(question), "{file}");
        let has_data = |text: &str| ["Oslo:1", "Oslo:2", "ots"].iter().all(|it| text.contains(it));
        assert!(has_data(&headline.text), "{}", headline.text);
        update(&mut model, WhyMsg::AskAboutStage);
        run_forks(&mut model);
        let why = format!("{:?}", model.run().overlays().why().expect("an explanation"));
        assert!(has_data(&why), "{file}\n{why}");
    }
}

#[test]
fn only_dotted_clocks_show_what_a_writer_saw() {
    let steps = [put("Ann", "tea"), wait(), put("Ben", "jam"), wait()];
    let saw = crate::text::page::saw(&[]);
    for view in [StageView::Ring, StageView::Sequence, StageView::Versions] {
        let shown = texts(&file("clock-per-version", &steps), view).concat();
        assert!(shown.contains("Oslo:1") && shown.contains("Oslo:2"), "{view:?}");
        for versioning in ["dotted-version-vector", "vector-clock", "clock-per-version"] {
            let has_dot = texts(&file(versioning, &steps), view).iter().any(|it| it.contains(&saw));
            assert_eq!(has_dot, versioning.starts_with("dotted"), "{versioning} in {view:?}");
        }
    }
}

#[test]
fn siblings_under_one_clock_all_show_that_clock() {
    let file = file("vector-clock", &[put("Ann", "tea"), wait(), put("Ben", "jam"), wait()]);
    let mut model = opened(file.clone());
    update(&mut model, TimeMsg::JumpToEnd);
    let depiction = model.depiction();
    let clocks =
        depiction.stage.nodes.iter().flat_map(|node| &node.holds).map(|it| it.clock.as_deref());
    assert_eq!(Vec::from_iter(clocks), [Some("Oslo:2"); 6]);
    let graph = texts(&file, StageView::Versions);
    for item in ["tea", "jam"] {
        assert!(graph.windows(2).any(|pair| pair == [item, "Oslo:2"]), "{graph:?}");
    }
    // Ann's card, which comes last, still has the clock of her reply.
    let mut stored = graph.iter().take_while(|it| *it != "Ann");
    assert!(!stored.any(|it| it.contains("Oslo:1")), "{graph:?}");
}
