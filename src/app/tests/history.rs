//! Drives the History view by its own buttons.

use super::focus::{at_step, labels, played};
use crate::app::{
    BranchMsg, ClientMsg, FileMsg, HistoryMsg, LessonMsg, Model, Msg, TimeMsg, ViewMsg, update,
};
use crate::depiction::{
    BarEnd, Guarantee, Handle, HistoryAction, Hue, LessonPart, Point, Size, StageAction, StageView,
};
use crate::text::page::history::{self as words, RungAnswer, rung_button};
use RungAnswer::{Hidden, No, Undecided, Yes};
use std::collections::BTreeMap;

const NEW_THEN_OLD: &str =
    "# From the exam\nP1: W(x)a@1-3 W(x)b@5-17\nP2: R(x)b@7-9\nP3: R(x)a@11-15";

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    model.resize_stage(Size { width: 9_000, height: 5_000 });
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    assert_eq!(model.notices(), []);
    model
}

fn typed(text: &str) -> Model {
    let mut model = opened("history=");
    update(&mut model, HistoryMsg::Type(text.to_owned()));
    model
}

fn actions(model: &Model) -> Vec<(HistoryAction, String, bool)> {
    let depiction = model.depiction();
    let buttons = depiction.stage.drawing.buttons.iter().filter_map(|it| match it.action {
        StageAction::History(action) => {
            Some((action, it.label.to_string(), it.is_pressed == Some(true)))
        }
        _ => None,
    });
    buttons.collect()
}

/// Lists the consistency guarantees in the History view, each as (guarantee, verdict, whether its proof is drawn).
fn rungs(model: &Model) -> Vec<(Guarantee, RungAnswer, bool)> {
    let rung = |(action, label, is_chosen)| {
        let HistoryAction::Choose(choice) = action else { return None };
        let answers = [Yes, No, Undecided, RungAnswer::Inapplicable, Hidden];
        let answer = answers.into_iter().find(|it| rung_button(choice.guarantee, *it) == label)?;
        Some((choice.guarantee, answer, is_chosen))
    };
    actions(model).into_iter().filter_map(rung).collect()
}

fn ladder(model: &Model) -> Vec<RungAnswer> {
    rungs(model).into_iter().map(|it| it.1).collect()
}

fn handle(model: &Model, request: usize, end: BarEnd) -> Handle {
    let found = actions(model).into_iter().find_map(|(action, ..)| match action {
        HistoryAction::Move(it) if (it.request, it.end) == (request, end) => Some(it),
        _ => None,
    });
    found.expect("a knob")
}

fn text(model: &Model) -> &str {
    &model.own_history().expect("the card").text
}

#[test]
fn a_tapped_read_goes_through_its_values() {
    let mut model = typed(NEW_THEN_OLD);
    for expected in [[No, Yes, Yes, Yes], [Yes; 4], [No, Yes, Yes, Yes]] {
        assert_eq!(ladder(&model), expected, "{}", text(&model));
        update(&mut model, HistoryMsg::NextValue(3));
    }
    assert_eq!(text(&model), NEW_THEN_OLD);
}

#[test]
fn reads_that_are_moved_to_overlap_are_linearizable() {
    let mut dragged = typed(NEW_THEN_OLD);
    let to = Point { x: handle(&dragged, 2, BarEnd::Call).place, y: 0 };
    let knob = handle(&dragged, 3, BarEnd::Call);
    // The second move is judged by the picture from before the first.
    update(&mut dragged, HistoryMsg::Drag(knob, to));
    update(&mut dragged, HistoryMsg::Drag(knob, to));
    assert_eq!((handle(&dragged, 3, BarEnd::Call).time, ladder(&dragged)[0]), (7, Yes));

    let mut nudged = typed(NEW_THEN_OLD);
    for expected in [(10, No), (9, Yes)] {
        let knob = handle(&nudged, 3, BarEnd::Call);
        update(&mut nudged, HistoryMsg::Nudge(knob, false));
        assert_eq!((handle(&nudged, 3, BarEnd::Call).time, ladder(&nudged)[0]), expected);
    }
}

#[test]
fn a_bar_stops_at_its_own_end_and_at_its_clients_next_request() {
    for (end, limit) in [(BarEnd::Call, 3), (BarEnd::Reply, 5)] {
        let mut model = typed(NEW_THEN_OLD);
        for _ in 0..9 {
            let knob = handle(&model, 0, end);
            update(&mut model, HistoryMsg::Nudge(knob, true));
        }
        assert_eq!(handle(&model, 0, end).time, limit);
    }
}

#[test]
fn a_mistake_keeps_the_text_and_the_last_picture() {
    let (mut model, broken) = (typed(NEW_THEN_OLD), format!("{NEW_THEN_OLD} R(x"));
    update(&mut model, HistoryMsg::Type(broken.clone()));
    update(&mut model, HistoryMsg::NextValue(3));
    assert!(model.own_history().is_some_and(|it| it.problem.is_some()));
    assert_eq!((text(&model), ladder(&model)), (&*broken, vec![No, Yes, Yes, Yes]));
}

#[test]
fn the_card_shows_how_the_text_was_read() {
    let reading = |text| typed(text).own_history().expect("the card").reading();
    let numbered = reading("W1(x)on -> R2(x)off").expect("a history");
    assert_eq!(numbered.lanes, ["P1: W(x)on", "P2: R(x)off"]);
    assert!(numbered.summary.contains('2') && numbered.notes[0].contains("initial: off"));
    assert!(reading(NEW_THEN_OLD).is_some_and(|it| it.lanes.is_empty() && it.notes.is_empty()));
    assert!(reading("W1(x").is_none());
}

#[test]
fn an_edit_keeps_each_start_value() {
    let mut model = typed("initially y=7\nA: Wx1 Rx0 Ry7");
    update(&mut model, HistoryMsg::NextValue(1));
    assert_eq!(text(&model), "initial: x=0, y=7\nA: W(x)1 R(x)1 R(y)7");
}

#[test]
fn a_link_opens_the_same_text() {
    for own in [NEW_THEN_OLD, "A & B: W(x)\"<b>#%\" R(x)?", "unfinished: W(", "C1: |--Wx1--|"] {
        let link = typed(own).own_history().expect("the card").link();
        assert_eq!(text(&opened(&link)), own);
    }
}

#[test]
fn a_history_without_times_leaves_only_linearizability_open() {
    assert_eq!(ladder(&typed("A: W(x)1\nB: R(x)1")), [Undecided, Yes, Yes, Yes]);
}

#[test]
fn the_demo_hides_its_ladder_until_it_has_played() {
    let mut model = opened("scene=new-then-old");
    assert_eq!((model.run.selection.view, ladder(&model)), (StageView::History, vec![Hidden; 4]));
    update(&mut model, TimeMsg::JumpToEnd);
    assert_eq!(ladder(&model), [No, Yes, Yes, Yes]);
    let asks = actions(&model).into_iter().filter(|it| matches!(it.0, HistoryAction::Ask(_)));
    assert_eq!(asks.count(), 3, "every request that has ended");
}

/// Plays a lesson up to its puzzle. Returns a pair for the end of each step: the verdict on each consistency guarantee, and
/// the index of the selected guarantee.
fn ladders(model: &mut Model) -> Vec<(Vec<RungAnswer>, Option<usize>)> {
    let mut found = BTreeMap::new();
    while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Puzzles(_)) {
        let step = model.lesson().expect("a lesson").card.step;
        found.insert(step, (ladder(model), rungs(model).iter().position(|it| it.2)));
        match model.is_moving() {
            true => update(model, TimeMsg::Tick),
            false => update(model, LessonMsg::Onward),
        };
    }
    found.into_values().collect()
}

#[test]
fn the_lesson_steps_down_one_rung_at_a_time() {
    let mut model = opened(include_str!("../../../lessons/how-consistent.json"));
    assert_eq!(ladder(&model), []);
    let expected = [
        (vec![Yes], Some(0)),
        (vec![No, Yes], Some(1)),
        (vec![No, No], Some(1)),
        (vec![No, No, Yes], Some(2)),
        (vec![No, No, No], Some(2)),
        (vec![No, No, No, Yes], Some(3)),
        (vec![Yes], Some(0)),
        (vec![No, No, Yes, Yes], Some(2)),
        (vec![Yes; 4], Some(0)),
    ];
    assert_eq!(ladders(&mut model), expected);
    assert!(model.run.editor.drafts().iter().all(|draft| &*draft.key == "cart"));
}

#[test]
fn each_cure_keeps_the_guarantees_that_its_step_says() {
    let found = ladders(&mut opened(include_str!("../../../lessons/my-change.json")));
    let expected: [&[RungAnswer]; 7] =
        [&[], &[No], &[No, No], &[No, Yes], &[Yes, Yes], &[Yes, Yes], &[Yes, No]];
    assert_eq!(Vec::from_iter(found.into_iter().map(|it| it.0)), expected);
}

#[test]
fn the_replicas_rows_end_with_what_each_replica_holds() {
    let (lags, down) = (words::lagging(words::NOTHING).remove(0), words::DOWN.to_owned());
    let hidden = words::unconfirmed("rice").remove(0);
    for (step, held) in [
        (2, ["milk", "milk", &lags]),
        (3, ["milk", "milk", &lags]),
        (4, ["eggs", "eggs", "eggs"]),
        (5, [&down, "tea", "tea"]),
        (7, [&hidden, "rice", &lags]),
    ] {
        let mut model = played(at_step("my-change", step));
        // A phone's stage, below the line with R and W.
        model.resize_stage(Size { width: 3_900, height: 3_030 });
        assert!(labels(&model).iter().any(|it| &*it.text == words::REPLICAS), "{step}");
        let depiction = model.depiction();
        for (node, held) in ["A", "B", "C"].into_iter().zip(held) {
            let said = &depiction.stage.drawing.description;
            assert!(said.contains(&words::lane(node, &[held.to_owned()])), "{step}: {said}");
        }
    }
}

#[test]
fn only_an_answered_step_in_a_partition_says_which_models_wait() {
    let has =
        |model: &Model, texts: &[&str]| labels(model).iter().any(|it| texts.contains(&&*it.text));
    for (step, is_split) in [(6, false), (8, true), (9, true)] {
        let asking = at_step("how-consistent", step);
        assert_eq!(has(&asking, &[words::PARTITION]), is_split, "{step}");
        assert!(!has(&asking, &words::CAN_ANSWER), "{step}");
        let told = played(asking);
        assert_eq!([words::MUST_WAIT, words::CAN_ANSWER].map(|it| has(&told, &it)), [is_split; 2]);
    }
}

#[test]
fn only_an_order_that_keeps_the_clock_gets_a_line() {
    for (step, has_line) in [(1, true), (2, false), (6, false), (8, false)] {
        let depiction = played(at_step("how-consistent", step)).depiction();
        let lines = depiction.stage.drawing.below.iter().filter(|it| it.hue == Hue::Good);
        assert_eq!(lines.count() > 0, has_line, "{step}");
    }
}

#[test]
fn a_move_after_undo_plays() {
    let mut model = at_step("how-consistent", 10);
    for (via, msg) in [(0, ClientMsg::Put), (1, ClientMsg::Get)] {
        update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(via))));
        update(&mut model, Msg::Client(0, msg));
        while !model.history().world().clients()[0].pending.is_empty() {
            update(&mut model, TimeMsg::Frame(20_000));
        }
    }
    update(&mut model, BranchMsg::Undo);
    assert!(model.run.playback.is_paused() && !model.history().world().is_quiet());
    update(&mut model, Msg::Client(0, ClientMsg::Get));
    assert!(!model.run.playback.is_paused());
}

#[test]
fn a_session_guarantee_that_held_is_not_shown_as_a_promise() {
    let drawn = labels(&played(at_step("my-change", 6)));
    assert_eq!(drawn.iter().filter(|it| &*it.text == "held here").count(), 2);
    assert!(drawn.iter().all(|it| &*it.text != "yes"));
}

#[test]
fn a_wrong_answer_names_the_model_that_fails() {
    use crate::check::consistency::Consistency::{Causal, Sequential};
    let told = crate::text::page::practice::consistency::because(Some(Sequential), Some(Causal));
    assert!(told.starts_with("Sequential"), "{told}");
}
