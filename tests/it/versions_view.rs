//! The Versions view fits every stage, stays still, and compares the versions that the user picks.

use crate::app::Model;
use crate::depiction::{Label, Size, Stage, StageAction, StageNeeds, StageView};
use crate::effort;
use crate::projection::{DepictionCache, Selection, View, depiction};
use crate::scenario;
use crate::sim::history::{Cursor, History};
use crate::tests::it::app_lessons::{onward, open, watch};
use crate::tests::it::stage_boxes::{STAGES, faults, texts};
use crate::tests::scenarios::{files, files_of, read};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;

fn play(text: &str) -> History {
    scenario::play(&scenario::parse(text).expect("a well-formed file")).history
}

fn run(name: &str) -> History {
    play(&read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("runs/{name}.json"))))
}

fn selection(history: &History) -> Selection {
    let key = history.edge_world().names().keys().next().map(|(name, _)| Rc::clone(name));
    Selection { key: key.unwrap_or_default(), view: StageView::Versions, ..Selection::default() }
}

/// Returns one selection for each stage size to test: the page's sizes, and two sizes of an embedded figure.
fn selections(history: &History) -> Vec<Selection> {
    let embedded = [(3_600, 2_700), (7_000, 3_400)]
        .map(|(width, height)| (Size { width, height }, false, StageNeeds::default()));
    let sized =
        |(stage, is_large, needs)| Selection { stage, is_large, needs, ..selection(history) };
    STAGES.iter().copied().chain(embedded).map(sized).collect()
}

fn stage(history: &History, selection: &Selection) -> Stage {
    depiction(&View { history, time: history.world().now(), selection }).stage
}

fn labels(stage: &Stage) -> Vec<&Label> {
    stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks)).collect()
}

fn ids(stage: &Stage) -> Vec<u32> {
    let id = |action| match action {
        StageAction::CompareVersion(id) => id,
        other => panic!("{other:?} is no version"),
    };
    stage.drawing.buttons.iter().map(|button| id(button.action)).collect()
}

/// Returns the picture's layout errors. They include text that is too small, and a comparison of versions whose text is cut
/// off.
fn all_faults(stage: &Stage, selection: &Selection) -> Vec<String> {
    let (mut found, labels) = (faults(stage), labels(stage));
    let least = selection.needs.least_letters.max(110);
    let small = labels.iter().filter(|label| label.size < least);
    found.extend(small.map(|label| format!("{} is too small", label.text)));
    let last = labels.last().expect("the view says something");
    if !ids(stage).is_empty() && !stage.drawing.description.ends_with(&*last.text) {
        found.push(format!("the verdict ends in {}", last.text));
    }
    found
}

#[test]
fn a_sample_of_runs_fits_every_stage() {
    let mut found = BTreeMap::new();
    for path in effort::thinned(files().step_by(12).chain(files_of("runs")), 20) {
        let mut history = play(&read(&path));
        let (edge, selections) = (history.edge().0, selections(&history));
        let mut caches: Vec<DepictionCache> =
            selections.iter().map(|_| DepictionCache::default()).collect();
        for step in (0..=8).map(|part| edge * part / 8) {
            history.seek(Cursor(step));
            for (selection, cache) in selections.iter().zip(&mut caches) {
                let view = View { history: &history, time: history.world().now(), selection };
                for fault in all_faults(&cache.depiction(&view).stage, selection) {
                    found.insert(fault, format!("{path:?} at {step} on {:?}", selection.stage));
                }
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// Plays `writes` puts without a context on seven replicas. The nodes take turns as coordinator.
fn blind_puts(writes: usize) -> History {
    let nodes = ["A", "B", "C", "D", "E", "F", "G"];
    let put = |at: usize| {
        let (client, via) = (["Alice", "Bob"][at % 2], nodes[at % nodes.len()]);
        let value = [format!("item{at}")];
        let put =
            json!({"client": client, "key": "cart", "value": value, "via": via, "context": "none"});
        json!({"at": format!("{at}s"), "put": put})
    };
    let script: Vec<_> = (0..writes).map(put).chain([json!({"run_until": "idle"})]).collect();
    let cluster = json!({"preset": "dynamo", "nodes": nodes, "quorum": {"n": 7, "r": 4, "w": 4}});
    let file =
        json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script});
    play(&file.to_string())
}

#[test]
fn five_siblings_are_all_shown_and_more_stay_readable() {
    for writes in [5, 16] {
        let history = blind_puts(writes);
        for selection in selections(&history) {
            let stage = stage(&history, &selection);
            assert_eq!(all_faults(&stage, &selection), [""; 0], "{:?}", selection.stage);
            assert!(ids(&stage).len() >= 5, "{:?}", selection.stage);
        }
    }
}

#[test]
fn versions_appear_in_their_final_places() {
    for name in ["vector-clocks", "fast-clock"] {
        let mut history = run(name);
        let selection =
            Selection { stage: Size { width: 10_440, height: 7_630 }, ..selection(&history) };
        let (end, mut counts) = (stage(&history, &selection), Vec::new());
        for step in 0..=history.edge().0 {
            history.seek(Cursor(step));
            let now = stage(&history, &selection);
            for (button, last) in now.drawing.buttons.iter().zip(&end.drawing.buttons) {
                assert_eq!((button.action, button.area), (last.action, last.area), "{name}");
            }
            assert!(now.nodes.iter().zip(&*end.nodes).all(|(one, last)| one.area == last.area));
            counts.push(now.drawing.buttons.len());
        }
        assert!(counts.is_sorted() && counts[0] == 0 && counts.last() > Some(&1), "{counts:?}");
    }
}

#[test]
fn picks_apply_only_to_written_versions_of_the_key() {
    let mut history = run("vector-clocks");
    let plain = Selection { stage: Size { width: 10_440, height: 7_630 }, ..selection(&history) };
    let picking = |compared: &[u32]| Selection { compared: compared.to_vec(), ..plain.clone() };
    let all = ids(&stage(&history, &plain));
    let picked = stage(&history, &picking(&[all[1], all[0]]));
    let pressed = picked.drawing.buttons.iter().map(|button| button.is_pressed == Some(true));
    assert_eq!(pressed.collect::<Vec<_>>(), [true, true, false, false, false]);
    assert_ne!(picked.drawing.description, stage(&history, &plain).drawing.description);
    while ids(&stage(&history, &plain)).len() == all.len() {
        history.seek(Cursor(history.cursor().0 - 1));
    }
    let default = stage(&history, &plain).drawing;
    assert_eq!(stage(&history, &picking(&[all[4], u32::MAX])).drawing, default);
    assert_eq!(stage(&history, &picking(&all[2..4])).drawing.description, default.description);
}

#[test]
fn a_fast_clock_reverses_the_order_of_the_writes() {
    let history = run("fast-clock");
    let stage = stage(&history, &selection(&history));
    let labels = labels(&stage);
    let places = |item: &str| -> Vec<i32> {
        let is_meant =
            |text: &str| text.contains(item) && text.contains("bread") == (item == "bread");
        let mut found: Vec<_> = labels.iter().filter(|one| is_meant(&one.text)).collect();
        found.sort_by_key(|label| label.place.y);
        found.iter().map(|label| label.place.x).collect()
    };
    // Alice wrote milk before Bob wrote bread, through a node whose clock is 5 s ahead.
    let (milk, bread) = (places("milk"), places("bread"));
    assert!(milk[0] < bread[0] && milk[1] > bread[1], "{milk:?} {bread:?}");
    assert_eq!(places("+5 s").len(), 1);
}

/// Opens a lesson's step, and returns the Versions view's description before and after the step's answer is revealed.
fn around_answer(lesson: &str, step: usize) -> [String; 2] {
    let mut model = Model::new();
    open(&mut model, &format!("lesson={lesson}&step={step}"));
    watch(&mut model);
    let before = model.depiction().stage.drawing.description.to_string();
    // The first press only asks for a guess.
    onward(&mut model);
    onward(&mut model);
    [before, model.depiction().stage.drawing.description.to_string()]
}

#[test]
fn a_write_that_lost_to_an_earlier_one_stays_lost() {
    let fates = |description: &str| -> Vec<String> {
        let versions = description.split(". ").filter(|part| part.contains(", timestamp "));
        versions.filter_map(|part| part.rsplit(", ").next()).map(str::to_owned).collect()
    };
    // The writes are milk, tea, eggs (5 s ahead), jam, a delete (5 s ahead) and jam again.
    let [_, jam] = around_answer("clock-skew", 3);
    assert_eq!(fates(&jam), ["replaced", "replaced", "wins", "lost"]);
    let [deleted, jam_again] = around_answer("clock-skew", 4);
    assert_eq!(fates(&deleted), ["replaced", "replaced", "replaced", "lost", "wins"]);
    let at_end = ["replaced", "replaced", "replaced", "lost", "wins", "lost"];
    assert_eq!(fates(&jam_again), at_end);
    assert_eq!(fates(&around_answer("clock-skew", 5)[1]), at_end);
}

#[test]
fn an_open_question_hides_the_verdict_and_the_rule() {
    for (lesson, step, answer, verdict) in [
        ("clock-skew", 1, "highest timestamp", "came first"),
        ("vector-clocks", 6, "concurrent", "concurrent"),
        ("vector-clocks", 7, "concurrent", "concurrent"),
    ] {
        let [before, after] = around_answer(lesson, step);
        assert!(!before.contains(answer), "{lesson} {step}: {before}");
        assert!(after.contains(verdict), "{lesson} {step}: {after}");
    }
}
