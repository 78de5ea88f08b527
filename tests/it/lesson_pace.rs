//! Lessons skip idle time within two seconds, and the page says how much they skipped.

use crate::app::{LessonMsg, Model, TimeMsg, update};
use crate::depiction::{LessonPart, StageView};
use crate::effort;
use crate::tests::it::app_lessons::{card, open};
use crate::tests::scenarios::files_of;

const FRAME_US: u64 = 20_000;
/// The longest real time allowed without a visible change.
const IDLE_US_MOST: u64 = 2_000_000;
/// The longest real time that a step may play.
const STEP_US_MOST: u64 = 30_000_000;

/// A lesson in which an hour passes, a link takes 40 seconds, and a node never answers.
const WAITS: &str = r#"{
    "version": 1, "title": "Waits", "clients": ["Alice"],
    "cluster": {"preset": "mysql", "nodes": ["A", "B", "C"], "leader": "A", "preference": {"*": ["A", "B", "C"]}},
    "network": {"latency": {"fixed": "10ms"}},
    "script": [{"link": {"from": "A", "to": "B", "delay": "40s"}}, {"crash": ["C"]}],
    "lesson": {"question": "How long?", "minutes": 1, "steps": [
        {"say": "One hour.", "do": [{"advance": "1h"}, {"put": {"client": "Alice", "value": "x", "via": "A"}}]},
        {"say": "Nobody answers.", "do": [{"pause": ["A"]}, {"get": {"client": "Alice", "via": "A"}}]}
    ]}
}"#;

/// Measurements of one step, in microseconds of real time.
#[derive(Debug, Default)]
struct Seen {
    #[expect(dead_code, reason = "a failure shows it")]
    place: String,
    whole: u64,
    longest_idle: u64,
    /// The notices that the page showed about skipping time.
    told: Vec<String>,
}

/// Plays a step and measures it frame by frame.
fn watch(model: &mut Model) -> Seen {
    let place = format!("{}, step {}", card(model).title, card(model).step);
    let mut seen = Seen { place, ..Seen::default() };
    let mut idle = 0;
    let has_traffic = model.saved_run().contains("\"traffic\"");
    while model.is_moving() {
        let before = model.depiction();
        update(model, TimeMsg::Frame(FRAME_US));
        let now = model.depiction();
        seen.whole += FRAME_US;
        let shows_rounds = now.stage.view == StageView::Gossip;
        let dots_move = (has_traffic || shows_rounds) && before.stage != now.stage;
        let is_idle = now.stage.flights.is_empty() && before.account == now.account && !dots_move;
        idle = if is_idle { idle + FRAME_US } else { 0 };
        seen.longest_idle = seen.longest_idle.max(idle);
        let passing = model.lesson().expect("a lesson").passing.clone();
        if let Some(passing) = passing
            && seen.told.last().is_none_or(|last| *last != *passing)
        {
            seen.told.push(passing.to_string());
        }
    }
    seen
}

/// Plays a lesson and measures every animated step.
fn go_through(link: &str) -> Vec<Seen> {
    let mut model = Model::new();
    open(&mut model, link);
    let mut steps = Vec::new();
    while !matches!(card(&model).part, LessonPart::Ends(_)) {
        update(&mut model, LessonMsg::Onward);
        steps.push(watch(&mut model));
    }
    let is_slow = |step: &&Seen| step.longest_idle > IDLE_US_MOST || step.whole > STEP_US_MOST;
    let slow: Vec<&Seen> = steps.iter().filter(is_slow).collect();
    assert!(slow.is_empty(), "{slow:#?}");
    steps
}

#[test]
fn no_step_of_a_lesson_stands_still() {
    for path in effort::thinned(files_of("lessons"), 15) {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let steps = go_through(&format!("lesson={name}"));
        assert!(steps.iter().any(|step| step.whole > 0), "{name} plays nothing");
    }
}

#[test]
fn waits_slow_links_and_time_outs_are_skipped_with_a_message() {
    let steps = go_through(WAITS);
    let played: Vec<&Seen> = steps.iter().filter(|step| step.whole > 0).collect();
    assert_eq!(played.len(), 2, "{steps:#?}");
    assert!(played.iter().all(|step| !step.told.is_empty()), "{steps:#?}");
}
