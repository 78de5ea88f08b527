//! A card and the Versions view account for every copy, also on stand-ins and on nodes that are down.

use super::focus::{at_step, labels, played};
use crate::app::{FileMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{Mark, Size, StageView};
use crate::dynamo::note::Note;
use crate::sim::trace::TraceKind;
use crate::text::page::version_view::{Fate, after_others, fate, raised};

fn after(script: &str) -> Model {
    let file = format!(
        r#"{{"version": 1, "clients": ["Alice", "Bob"], "script": [{script}, {{"advance": "2s"}}],
        "cluster": {{"preset": "dynamo", "nodes": ["A", "B", "C", "D"],
        "preference": {{"*": ["A", "B", "C", "D"]}}, "quorum": {{"n": 3, "r": 1, "w": 1}}}}}}"#
    );
    let mut model = Model::new();
    model.resize_stage(Size { width: 9_000, height: 5_000 });
    update(&mut model, FileMsg::OpenText(file));
    update(&mut model, TimeMsg::JumpToEnd);
    model
}

#[test]
fn a_stand_in_shows_the_copies_that_it_keeps_for_different_replicas() {
    let model = after(
        r#"{"partition": [["A", "C", "D"], ["B"]]},
        {"put": {"client": "Alice", "key": "cart", "value": ["milk"], "via": "A"}}, {"advance": "2s"},
        {"crash": ["A", "C"]},
        {"put": {"client": "Bob", "key": "cart", "value": ["jam"], "via": "D"}}"#,
    );
    let store = model.history().world().hosts()[3].node.store();
    assert!(store.hinted().count() > 1 && store.hinted().any(|it| it.2.siblings.len() == 1));
    let held =
        Vec::from_iter(model.depiction().stage.nodes[3].holds.iter().map(|it| it.text.to_string()));
    assert_eq!(held, ["milk", "jam"]);
}

#[test]
fn a_delete_that_only_a_dead_node_has_is_not_drawn_as_replaced() {
    let mut model = after(
        r#"{"put": {"client": "Alice", "key": "cart", "value": ["milk"], "via": "A"}}, {"advance": "1s"},
        {"partition": [["A"], ["B", "C", "D"]]},
        {"delete": {"client": "Alice", "key": "cart", "via": "A"}}, {"advance": "2s"}, {"crash": ["A"]}"#,
    );
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    let count = |of| labels(&model).iter().filter(|it| *it.text == *fate(of)).count();
    let fates = [Fate::Stranded, Fate::Outdated, Fate::Current, Fate::Replaced];
    assert_eq!(fates.map(count), [1, 1, 0, 0]);
}

#[test]
fn a_dead_stand_in_says_whose_hint_is_stuck() {
    let depiction = played(at_step("repair", 2)).depiction();
    let names_c = |mark: &Mark| matches!(mark, Mark::Text(label) if label.text.contains(" C"));
    assert!(depiction.stage.nodes[3].marks.iter().any(names_c));
}

#[test]
fn a_jump_of_several_writes_is_not_drawn_as_one() {
    let mut model = after(
        r#"{"put": {"client": "Alice", "key": "cart", "value": ["milk"], "via": "A"}}, {"advance": "1s"},
        {"put": {"client": "Bob", "key": "cart", "value": ["jam"], "via": "A", "context": {"A": 3, "C": 2}}}"#,
    );
    model.resize_stage(Size { width: 14_000, height: 9_000 });
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    let count =
        |texts: &[&str]| labels(&model).iter().filter(|it| texts.contains(&&*it.text)).count();
    assert_eq!(
        (
            count(&Vec::from_iter(after_others("Bob").iter().map(String::as_str))),
            count(&[&raised("Alice", "A")[0]])
        ),
        (1, 1)
    );
}

#[test]
fn the_digest_comes_from_the_node_that_the_lesson_names() {
    let model = played(at_step("repair", 7));
    let digests = model.history().trace().iter().filter_map(|event| match event.kind {
        TraceKind::Noted(_, Note::HeardDigest { replica, .. }) => Some(replica.holder.0),
        _ => None,
    });
    assert_eq!(Vec::from_iter(digests), [2]);
}
