//! Behavior common to all lessons: they open on the clients, grade puzzles promptly, wait after a task, and
//! end with a receipt.

use crate::app::{
    ClientMsg, ClusterMsg, LessonMsg, MergeChoice, Model, Msg, Panel, Request, Tab, TimeMsg,
    ViewMsg, update,
};
use crate::depiction::{
    Activity, AnswerForm, LessonList, LessonPart, LessonProgress, LessonReview,
};
use crate::effort;
use crate::tests::it::app_lessons::{card, onward, open, puzzle};
use crate::tests::scenarios::files_of;

/// Returns, for each panel other than the lesson's, the `ViewMsg`s that open it.
fn elsewhere() -> Vec<Vec<ViewMsg>> {
    let panels = [Panel::Rules, Panel::Network, Panel::Cards, Panel::Client(1)];
    let panels = panels.map(|panel| vec![ViewMsg::OpenPanel(panel)]);
    let node = vec![ViewMsg::SelectNode(Some(2)), ViewMsg::OpenPanel(Panel::Cards)];
    panels.into_iter().chain([node]).collect()
}

fn is_on_clients(model: &Model) -> bool {
    model.run().panel() == Panel::Home && model.depiction().node.is_none()
}

#[test]
fn a_lesson_opens_on_its_clients_whatever_was_open() {
    for msgs in elsewhere() {
        let mut model = Model::new();
        let go = |model: &mut Model| {
            for msg in &msgs {
                update(model, msg.clone());
            }
            assert!(!is_on_clients(model), "{msgs:?}");
        };
        go(&mut model);
        open(&mut model, "lesson=siblings&step=6");
        assert!(is_on_clients(&model), "opened after {msgs:?}");
        go(&mut model);
        update(&mut model, LessonMsg::Back);
        assert!(is_on_clients(&model), "the step before, after {msgs:?}");
        update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
        go(&mut model);
        update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
        assert!(is_on_clients(&model), "left and opened again after {msgs:?}");
    }
}

/// Continues playback and checks the puzzle card in every frame. The card must show one status at a time, and
/// never change from unsolved to solved without a move.
fn watch_puzzle(model: &mut Model) {
    let mut was_missed = false;
    loop {
        let card = puzzle(model);
        let said = [card.is_solved, card.is_checking, !card.still.is_empty()];
        let count = said.iter().filter(|is| **is).count();
        assert_eq!(count, usize::from(card.moves > 0), "{card:?}");
        assert!(card.still.iter().all(|still| !still.trim().is_empty()), "{card:?}");
        assert!(!(was_missed && card.is_solved), "not yet, and then solved: {card:?}");
        was_missed |= !card.still.is_empty();
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(20_000));
    }
}

/// Advances time until the client has its answer.
fn until_answered(model: &mut Model, client: usize) {
    while matches!(model.depiction().clients[client].activity, Activity::Waiting(_))
        && model.is_moving()
    {
        update(model, TimeMsg::Frame(20_000));
    }
}

fn ask(client: u16, node: u16, msg: ClientMsg) -> Msg {
    Msg::Client(client, ClientMsg::AskOnce(node, Box::new(msg)))
}

#[test]
fn a_lost_write_is_found_at_once() {
    let mut model = Model::new();
    open(&mut model, "lesson=one-leader&step=8");
    assert!(matches!(card(&model).part, LessonPart::Puzzles(_)));
    update(&mut model, Msg::Client(0, ClientMsg::AddItem("eggs".to_owned())));
    update(&mut model, ask(0, 0, ClientMsg::Put));
    until_answered(&mut model, 0);
    update(&mut model, ClusterMsg::Crash(0));
    update(&mut model, ClusterMsg::promote(1, true));
    watch_puzzle(&mut model);
    assert!(!puzzle(&model).still.is_empty(), "A still has the eggs");
    update(&mut model, ClusterMsg::restart(0));
    watch_puzzle(&mut model);
    update(&mut model, ClusterMsg::Follow(0));
    watch_puzzle(&mut model);
    assert!(puzzle(&model).is_solved);
}

/// Plays the puzzle of `vector-clocks` up to its last move: Bob's put through Sx.
fn write_first_clock(model: &mut Model) {
    for (client, node, msg) in
        [(0, 2, ClientMsg::Put), (1, 2, ClientMsg::Get), (0, 1, ClientMsg::Put)]
    {
        update(model, ask(client, node, msg));
        until_answered(model, client.into());
    }
}

#[test]
fn a_puzzle_does_not_wait_for_irrelevant_messages() {
    let mut model = Model::new();
    open(&mut model, "lesson=vector-clocks&step=9");
    write_first_clock(&mut model);
    assert!(!puzzle(&model).still.is_empty(), "one clock alone is known to be too few");
    update(&mut model, ask(1, 0, ClientMsg::Put));
    while !puzzle(&model).is_solved && model.is_moving() {
        update(&mut model, TimeMsg::Frame(20_000));
    }
    assert!(puzzle(&model).is_solved && model.is_moving(), "solved while copies are under way");
    watch_puzzle(&mut model);
    assert!(puzzle(&model).is_solved);
}

fn progress(model: &mut Model, name: &str) -> LessonProgress {
    update(model, LessonMsg::ShowTab(Tab::Sandbox));
    update(model, LessonMsg::ShowTab(Tab::Lessons));
    update(model, LessonMsg::ShowTab(Tab::Lessons));
    let Some(LessonList::There { rows, .. }) = model.lesson_list() else { panic!("a list") };
    rows.iter().find(|row| *row.name == *name).expect("the lesson").progress
}

#[test]
fn neither_a_shown_solution_nor_a_link_solves_a_puzzle() {
    let mut puzzles = 0;
    for path in effort::thinned(files_of("lessons"), 15) {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let text = std::fs::read_to_string(&path).expect("a file");
        let lesson = crate::lesson::parse(&text).expect("a lesson");
        let Some(_) = lesson.puzzle() else { continue };
        puzzles += 1;
        let at = lesson.steps().len() + 1;

        let mut model = Model::new();
        open(&mut model, &format!("lesson={name}&step={at}"));
        update(&mut model, LessonMsg::Onward);
        onward(&mut model);
        assert!(puzzle(&model).is_shown && !puzzle(&model).is_solved, "{name}");
        onward(&mut model);
        let LessonPart::Ends(end) = card(&model).part.clone() else { panic!("{name}: the end") };
        assert_eq!(end.is_solved, Some(false), "{name}");
        assert_ne!(progress(&mut model, &name), LessonProgress::Done, "{name}");

        let mut model = Model::new();
        open(&mut model, &format!("lesson={name}&step={}", at + 1));
        let LessonPart::Ends(end) = card(&model).part.clone() else { panic!("{name}: the end") };
        assert_eq!((end.is_solved, end.predictions), (Some(false), 0), "{name}");
        assert_ne!(progress(&mut model, &name), LessonProgress::Done, "{name}");
    }
    assert!(puzzles > 0, "no lesson has a puzzle");
}

#[test]
fn a_task_that_is_done_is_praised_and_waits() {
    let mut model = Model::new();
    open(&mut model, "lesson=tour&step=6");
    update(&mut model, Msg::Client(0, ClientMsg::Merge(MergeChoice::Union)));
    while model.is_moving() {
        update(&mut model, TimeMsg::Frame(20_000));
    }
    let task = |model: &Model| match &card(model).part {
        LessonPart::Acts(task) => task.clone(),
        other => panic!("a task, not {other:?}"),
    };
    assert_eq!(card(&model).step, 6, "nobody has pressed Next");
    assert!(task(&model).is_done && !task(&model).is_shown);
    update(&mut model, LessonMsg::Onward);
    assert_eq!(card(&model).step, 7);
    // Viewing the solution doesn't count as doing the task.
    open(&mut model, "lesson=tour&step=6");
    update(&mut model, LessonMsg::Onward);
    onward(&mut model);
    assert!(task(&model).is_done && task(&model).is_shown);
}

#[test]
fn answers_are_what_people_say() {
    for path in effort::thinned(files_of("lessons"), 15) {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let mut model = Model::new();
        open(&mut model, &format!("lesson={name}"));
        while !matches!(card(&model).part, LessonPart::Ends(_)) {
            if let LessonPart::Asks(AnswerForm::Choice(options)) = &card(&model).part {
                for option in options {
                    let words =
                        ["ok", "unknown", "unavailable", "not-leader", "pending", "concurrent"];
                    assert!(!words.contains(&&*option.text), "{name}: {}", option.text);
                }
            }
            onward(&mut model);
        }
    }
}

fn review(model: &Model) -> LessonReview {
    match &card(model).part {
        LessonPart::Reviews(review) => review.clone(),
        other => panic!("a receipt, not {other:?}"),
    }
}

#[test]
fn a_receipt_sums_up_and_replays_the_puzzle() {
    let mut model = Model::new();
    open(&mut model, "lesson=vector-clocks");
    let (mut questions, mut asked_at) = (0, 0);
    while !matches!(card(&model).part, LessonPart::Puzzles(_)) {
        let step = card(&model).step;
        if let LessonPart::Asks(form) = &card(&model).part
            && step != asked_at
        {
            asked_at = step;
            questions += 1;
            match form {
                // Answer the first question correctly and the second incorrectly, and skip the last.
                AnswerForm::Clock(_) if questions < 3 => {
                    let counter = if questions == 1 { 1 } else { 9 };
                    update(
                        &mut model,
                        LessonMsg::SetCounter { actor: "Sx".into(), typed: counter.to_string() },
                    );
                }
                _ => {}
            }
        }
        onward(&mut model);
    }
    write_first_clock(&mut model);
    update(&mut model, ask(1, 0, ClientMsg::Put));
    watch_puzzle(&mut model);
    let solved = model.saved_run();
    onward(&mut model);
    let LessonPart::Ends(end) = card(&model).part.clone() else { panic!("the end") };
    let requests = update(&mut model, LessonMsg::CopyReceipt);
    let [Request::CopyLink(link)] = &*requests else { panic!("a link, not {requests:?}") };

    let mut other = Model::new();
    open(&mut other, link);
    let LessonReview { total, rows } = review(&other);
    assert_eq!((total.questions, total.predictions, total.as_predicted), (questions, 2, 1));
    assert_eq!(total.is_solved, Some(true));
    assert_eq!((end.predictions, end.as_predicted, end.is_solved), (2, 1, Some(true)));
    let judged: Vec<Option<bool>> = rows.iter().take(3).map(|row| row.is_right).collect();
    assert_eq!(judged, [Some(true), Some(false), None]);
    assert!(rows.iter().all(|row| !row.asks.is_empty() && !row.was.is_empty()));
    assert!(other.is_moving(), "the puzzle is replayed");
    while other.is_moving() {
        update(&mut other, TimeMsg::Frame(100_000));
    }
    assert_eq!(other.saved_run(), solved);
    // The lesson then replays with these answers, and Back returns to the summary.
    update(&mut other, LessonMsg::Onward);
    assert_eq!(card(&other).step, 1);
    assert!(!matches!(card(&other).part, LessonPart::Reviews(_)));
    update(&mut other, LessonMsg::Back);
    assert_eq!(review(&other).rows, rows);
}

#[test]
fn moving_in_time_changes_neither_a_question_nor_its_answer() {
    let ahead: fn(&mut Model) = |model| _ = update(model, TimeMsg::JumpToEnd);
    let back: fn(&mut Model) = |model| {
        if matches!(card(model).part, LessonPart::Reveals(_)) {
            (0..6).for_each(|_| _ = update(model, TimeMsg::StepBack));
        }
    };
    for (path, wander) in
        effort::thinned(files_of("lessons").iter().flat_map(|it| [(it, ahead), (it, back)]), 31)
    {
        let link = format!("lesson={}&step=1", path.file_stem().unwrap().to_string_lossy());
        let (mut patient, mut hasty) = (Model::new(), Model::new());
        open(&mut patient, &link);
        open(&mut hasty, &link);
        while !matches!(card(&patient).part, LessonPart::Puzzles(_) | LessonPart::Ends(_)) {
            if matches!(card(&hasty).part, LessonPart::Asks(_) | LessonPart::Reveals(_)) {
                wander(&mut hasty);
                assert_eq!(card(&hasty).part, card(&patient).part, "{link}");
            }
            onward(&mut patient);
            onward(&mut hasty);
            assert_eq!(card(&hasty).part, card(&patient).part, "{link}");
        }
    }
}
