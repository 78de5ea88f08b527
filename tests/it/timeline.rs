//! What the timeline draws for any time range, and how its window moves.

use crate::app::{TimeMsg, ViewMsg, WindowMove, update};
use crate::depiction::{LandmarkKind, Timeline};
use crate::projection::{DepictionCache, Selection, TimeWindow, View, Zoom, depiction};
use crate::scenario;
use crate::sim::history::History;
use crate::tests::it::playing::opened;
use crate::time::SimTime;
use std::rc::Rc;

/// Returns a run in which Alice writes and Bob reads in turn, `every_ms` apart. Operation 41 is a conflicting
/// write by Bob, which Alice merges.
fn operations(count: u64, every_ms: u64) -> String {
    let step = |number: u64| {
        let what = match number {
            41 => r#""put": {"client": "Bob", "key": "cart", "value": ["jam"]}"#.to_owned(),
            42 => r#""get": {"client": "Alice", "key": "cart"}"#.to_owned(),
            43 => r#""merge": {"client": "Alice", "key": "cart", "rule": "union"}"#.to_owned(),
            _ if number.is_multiple_of(2) => {
                format!(
                    r#""put": {{"client": "Alice", "key": "cart", "value": ["milk", "{number}"]}}"#
                )
            }
            _ => r#""get": {"client": "Bob", "key": "cart"}"#.to_owned(),
        };
        format!(r#"{{"at": "{}ms", {what}}}"#, number * every_ms)
    };
    let script: Vec<String> = (0..count).map(step).collect();
    format!(r#"{{"version": 1, "clients": ["Alice", "Bob"], "script": [{}]}}"#, script.join(", "))
}

fn played(text: &str) -> History {
    let scenario = scenario::parse(text).expect("a well-formed file");
    scenario::play(&scenario).history
}

fn timeline(history: &History, window: TimeWindow) -> Rc<Timeline> {
    let selection = Selection { window, ..Selection::default() };
    depiction(&View { history, time: history.world().now(), selection: &selection }).timeline
}

#[test]
fn a_window_shows_exactly_the_messages_of_its_time() {
    let history = played(&operations(60, 40));
    let whole = timeline(&history, TimeWindow::Whole);
    assert_eq!(whole.crowd, 0, "they can all be told apart");
    assert!(whole.strokes.len() > 400);
    for from in (0..2_400).step_by(37) {
        let window = TimeWindow::From(SimTime(from * 1_000), Zoom(40_000));
        let part = timeline(&history, window);
        let (first, last) = part.shown;
        let is_in = |(sent, ended): (SimTime, SimTime)| sent <= last && first <= ended;
        let wanted = whole.strokes.iter().filter(|stroke| is_in(stroke.times));
        let wanted: Vec<u64> = wanted.map(|stroke| stroke.id).collect();
        let drawn: Vec<u64> = part.strokes.iter().map(|stroke| stroke.id).collect();
        assert_eq!(drawn, wanted, "from {first} to {last}");
    }
}

#[test]
fn idle_time_is_folded_and_labeled_with_its_length() {
    let history = played(&operations(60, 2_000));
    let part = timeline(&history, TimeWindow::From(SimTime(3_990_000), Zoom::COMMON));
    let gap = part.gaps.iter().find(|gap| gap.has_label).expect("there is room to say it");
    assert!((1_900_000..2_000_000).contains(&gap.length.as_us()), "{gap:?}");
    // Labels don't overlap.
    let ticks = part.ticks.iter().map(|tick| tick.x);
    let labels = part.gaps.iter().filter(|gap| gap.has_label).map(|gap| gap.x);
    let mut places: Vec<i32> = ticks.chain(labels).collect();
    places.sort_unstable();
    assert!(places.windows(2).all(|pair| pair[1] - pair[0] >= 700), "{places:?}");
    // Folding fits operations that are seconds apart into one window.
    let (from, to) = part.shown;
    assert!(to.since(from).as_us() > 6_000_000, "{from} to {to}");
}

#[test]
fn the_birth_of_siblings_is_found_among_sixty_operations() {
    let mut model = opened(&operations(60, 40));
    update(&mut model, TimeMsg::JumpToStart);
    let overview = Rc::clone(&model.depiction().timeline.overview);
    let births = overview.landmarks.iter().filter(|one| one.kind == LandmarkKind::ConflictBorn);
    let births: Vec<_> = births.collect();
    assert_eq!(births.len(), 1, "{:?}", overview.landmarks);
    update(&mut model, TimeMsg::SeekToEvent(births[0].event));
    let timeline = Rc::clone(&model.depiction().timeline);
    assert!(timeline.scale.shows(model.position().now), "the window has followed");
    let there = timeline.landmarks.iter().find(|one| one.event == births[0].event);
    assert_eq!(there.map(|one| one.kind), Some(LandmarkKind::ConflictBorn));
    assert!(timeline.crowd == 0 && timeline.strokes.len() < 150, "each message can be seen");
}

#[test]
fn fitting_shows_the_selected_request_and_then_the_whole_run() {
    let mut model = opened(&operations(60, 40));
    update(&mut model, TimeMsg::JumpToEnd);
    let edge = model.depiction().timeline.edge;
    update(&mut model, ViewMsg::SelectRequest(Some(20)));
    update(&mut model, ViewMsg::MoveWindow(WindowMove::Fit));
    let (from, to) = model.depiction().timeline.shown;
    assert!(
        from < SimTime(800_000) && SimTime(800_000) < to && to < SimTime(900_000),
        "{from} {to}"
    );
    update(&mut model, ViewMsg::MoveWindow(WindowMove::Fit));
    let (from, to) = model.depiction().timeline.shown;
    assert!(from == SimTime::ZERO && edge <= to);
    update(&mut model, ViewMsg::MoveWindow(WindowMove::Fit));
    assert!(model.depiction().timeline.shown.1 < edge);
}

#[test]
fn playing_turns_a_page_only_where_the_playhead_leaves_it() {
    let mut model = opened(&operations(60, 40));
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, TimeMsg::Play);
    let (mut pages, mut last) = (0, model.depiction().timeline.shown.0);
    while model.position().now < SimTime(1_000_000) {
        update(&mut model, TimeMsg::Frame(16_000));
        let timeline = Rc::clone(&model.depiction().timeline);
        assert!(timeline.scale.shows(model.position().now));
        pages += usize::from(timeline.shown.0 != last);
        last = timeline.shown.0;
    }
    assert!((5..20).contains(&pages), "{pages} pages");
    // The window doesn't follow playback after the user moves it away.
    update(&mut model, ViewMsg::MoveWindow(WindowMove::Begin(SimTime::ZERO)));
    (0..50).for_each(|_| drop(update(&mut model, TimeMsg::Frame(16_000))));
    assert_eq!(model.depiction().timeline.shown.0, SimTime::ZERO);
    update(&mut model, TimeMsg::StepForward);
    assert!(model.depiction().timeline.scale.shows(model.position().now));
}

#[test]
fn only_the_visible_operations_are_drawn() {
    let history = played(&operations(3_000, 40));
    let mut cache = DepictionCache::default();
    let mut look = |window| {
        let selection = Selection { window, ..Selection::default() };
        cache
            .depiction(&View {
                history: &history,
                time: history.world().now(),
                selection: &selection,
            })
            .timeline
    };
    let page = look(TimeWindow::Page(Zoom::COMMON));
    assert!(page.crowd == 0 && !page.strokes.is_empty() && page.strokes.len() < 300);
    let whole = look(TimeWindow::Whole);
    assert!(whole.crowd > 15_000, "{}", whole.crowd);
    assert!(whole.strokes.is_empty() && whole.landmarks.len() < 60);
    assert!(whole.lanes.iter().filter(|lane| !lane.bars.is_empty()).count() > 3);
    assert!(Rc::ptr_eq(&page.overview, &whole.overview), "the overview is drawn once");
    let told: usize = whole.landmarks.iter().map(|landmark| landmark.texts.len()).sum();
    assert!(told < 240 && whole.landmarks.iter().map(|one| one.count).sum::<usize>() >= 3_000);
}

/// Checks that the playhead and the messages, which are positioned separately, agree on the time scale. They must agree
/// even at the end of a run, where idle time takes no space.
#[test]
fn messages_and_the_playhead_use_the_same_scale() {
    for count in [1, 2, 9, 60] {
        let history = played(&operations(count, 40));
        for window in [TimeWindow::Whole, TimeWindow::Page(Zoom::COMMON)] {
            let timeline = timeline(&history, window);
            assert!(!timeline.strokes.is_empty());
            for stroke in
                timeline.strokes.iter().filter(|stroke| timeline.scale.shows(stroke.times.1))
            {
                let (x, stands) = (stroke.to.x, timeline.scale.x_of(stroke.times.1));
                assert!((x - stands).abs() <= 1, "of {count}, {window:?}: {x} and {stands}");
            }
            let (last, window) = (history.world().now(), timeline.window.1);
            let overview = timeline.overview.scale.x_of(last);
            assert!(overview <= window, "{last} at {overview} is beyond the window, {window}");
        }
    }
}
