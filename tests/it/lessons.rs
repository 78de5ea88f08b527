//! Runs the authors' lesson check on every lesson under many seeds. It plays each file to the end, including
//! successful and failed attempts at its puzzle.

use crate::effort;
use crate::lesson::{self, Act, Lesson, LessonRun};
use crate::scenario::Problem;
use crate::sim::history::History;
use crate::tests::scenarios::{files_of, read};
use crate::time::SimTime;
use std::path::{Path, PathBuf};

/// The number of seeds to try in addition to the lesson's own.
const SEEDS: u64 = 50;

fn lessons() -> Vec<(PathBuf, String)> {
    files_of("lessons").into_iter().map(|path| (path.clone(), read(&path))).collect()
}

fn parsed(path: &Path, text: &str) -> Lesson {
    lesson::parse(text).unwrap_or_else(|fault| panic!("{}: {fault}", path.display()))
}

#[test]
fn every_lesson_holds_under_many_seeds() {
    let mut faults = Vec::new();
    for (turn, (path, text)) in effort::thinned(lessons().into_iter().enumerate(), 15) {
        let file = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).expect("a file here").display();
        let told = |problem: Problem| format!("{file}: {problem}");
        faults.extend(lesson::check(&text, None).into_iter().map(told));
        for seed in effort::sample(0..SEEDS, 25, turn) {
            let found = lesson::check(&text, Some(seed)).into_iter();
            faults.extend(found.map(|problem| {
                format!("{}\n  quorumscope check {file} --seed {seed}", told(problem))
            }));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// The example in `docs/reference/lessons.md` passes the lesson check.
#[test]
fn the_example_for_authors_is_sound() {
    let page = include_str!("../../docs/reference/lessons.md");
    let (_, example) = page.split_once("```json\n").expect("an example");
    let (example, _) = example.split_once("```").expect("its end");
    for seed in std::iter::once(None).chain((0..SEEDS).map(Some)) {
        let told: Vec<String> =
            lesson::check(example, seed).iter().map(ToString::to_string).collect();
        assert!(told.is_empty(), "seed {seed:?}:\n{}", told.join("\n"));
    }
}

/// A link to a step opens the same run as playing all the steps before it.
#[test]
fn a_link_to_a_step_matches_playing_up_to_it() {
    for (path, text) in effort::thinned(lessons(), 15) {
        let lesson = parsed(&path, &text);
        let mut run = lesson.begin(0);
        for (at, step) in lesson.steps().iter().enumerate() {
            if let Some(setup) = step.setup.as_ref().filter(|_| at > 0) {
                run.play(&lesson, setup);
            }
            let linked = lesson.begin(at);
            let place = format!("{}: step {at}", path.display());
            assert_eq!(linked.history.fingerprint(), run.history.fingerprint(), "{place}");
            assert_eq!((linked.at, &linked.operations), (run.at, &run.operations), "{place}");
            match &step.act {
                Act::You(task) => drop(run.play(&lesson, &task.show)),
                _ => step.script().into_iter().for_each(|script| {
                    let LessonRun { history, at, operations } = &mut run;
                    (*at, *operations) = shown(&lesson, script, history, *at, operations);
                }),
            }
        }
    }
}

/// Plays a script as the page does, in frames of one millisecond, skipping idle time. Returns the time at which it ended
/// and the IDs of the operations so far.
fn shown(
    lesson: &Lesson,
    script: &crate::scenario::Script,
    history: &mut History,
    at: SimTime,
    operations: &[crate::dynamo::ids::OpId],
) -> (SimTime, Vec<crate::dynamo::ids::OpId>) {
    let mut performance = lesson.perform(script, history, at, operations);
    let mut frame = at;
    while !performance.go_on(history, frame) {
        let next = performance.next_at(history).unwrap_or(frame);
        let idle_ms = next.as_us().saturating_sub(frame.as_us()) / 1_000;
        frame = SimTime(frame.as_us() + 1_000 * idle_ms.max(1));
    }
    (performance.now(), performance.operations().to_vec())
}
