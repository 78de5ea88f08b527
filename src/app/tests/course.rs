//! Checks that the built-in lessons keep their layout stable, pause at each step's deciding message, and can resume.

use crate::app::lessons::rules_switched_off;
use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonFile, LessonMsg, Listed, Model, Msg, Request, TimeMsg,
    ViewMsg, update,
};
use crate::depiction::{
    AnswerForm, FlightLabel, LessonCard, LessonPart, Mark, NodeState, Onward, PuzzleCard, Size,
    Stage,
};
use crate::effort;
use crate::text::page::pieces;
use serde_json::Value;
use std::rc::Rc;

const LIST: &str = include_str!("../../../www/lessons.json");
const PHONE: Size = Size { width: 3_900, height: 3_050 };
const DESK: Size = Size { width: 9_300, height: 5_800 };

fn names() -> Vec<Rc<str>> {
    let listed: Vec<Listed> = serde_json::from_str(LIST).expect("a list");
    listed.into_iter().map(|it| it.name).collect()
}

fn file(name: &str) -> Value {
    let text =
        std::fs::read_to_string(format!("{}/lessons/{name}.json", env!("CARGO_MANIFEST_DIR")));
    serde_json::from_str(&text.expect("a lesson")).expect("JSON")
}

fn open_in(mut model: Model, name: &str, step: usize, file: &Value) -> Model {
    model.resize_stage(PHONE);
    update(&mut model, FileMsg::OpenText(format!("lesson={name}&step={step}")));
    update(&mut model, LessonMsg::Fetched(LessonFile::List, Some(LIST.to_owned())));
    update(
        &mut model,
        LessonMsg::Fetched(LessonFile::Lesson(name.to_owned()), Some(file.to_string())),
    );
    model
}

pub(super) fn open(name: &str, step: usize) -> Model {
    open_in(Model::new(), name, step, &file(name))
}

fn card(model: &Model) -> Rc<LessonCard> {
    Rc::clone(&model.lesson().expect("a lesson").card)
}

fn puzzle(model: &Model) -> PuzzleCard {
    let LessonPart::Puzzles(puzzle) = &card(model).part else { panic!("a puzzle") };
    puzzle.clone()
}

/// Sends a message, and plays until playback stops by itself.
fn play(model: &mut Model, msg: impl Into<Msg>) -> Vec<Request> {
    let mut requests = update(model, msg);
    while model.is_moving() {
        requests.extend(update(model, TimeMsg::Frame(100_000)));
    }
    requests
}

fn via(client: u16, node: u16, msg: ClientMsg) -> Msg {
    Msg::Client(client, ClientMsg::AskOnce(node, Box::new(msg)))
}

/// Presses the lesson's main button until its puzzle or ending appears, and calls `look` before and after each press.
fn walk(mut model: Model, mut look: impl FnMut(&Model)) {
    loop {
        look(&model);
        if matches!(card(&model).part, LessonPart::Puzzles(_) | LessonPart::Ends(_)) {
            return;
        }
        update(&mut model, LessonMsg::Onward);
    }
}

#[test]
fn no_disc_moves_unless_the_members_or_the_view_change() {
    // A failover moves the new leader to the top.
    let members = |stage: &Stage| {
        Vec::from_iter(stage.nodes.iter().map(|it| (it.member_status, it.role.leads)))
    };
    let discs = |stage: &Stage| Vec::from_iter(stage.nodes.iter().map(|it| it.area));
    let mut moves = Vec::new();
    for name in effort::thinned(names(), 40) {
        for size in [PHONE, DESK] {
            let mut model = open(&name, 1);
            model.resize_stage(size);
            let mut before = model.depiction().stage.clone();
            let mut views = 1;
            walk(model, |model| {
                let stage = model.depiction().stage.clone();
                if stage.view != before.view {
                    // A puzzle begins a new run, which may go back to the first view.
                    views += usize::from(!matches!(card(model).part, LessonPart::Puzzles(_)));
                } else if members(&stage) == members(&before) && discs(&stage) != discs(&before) {
                    moves.push(format!(
                        "{name} {} at {}: {:?} to {:?}",
                        card(model).step,
                        size.width,
                        discs(&before)[0],
                        discs(&stage)[0]
                    ));
                }
                before = stage;
            });
            assert!(views <= 2, "{name} has {views} views");
        }
    }
    assert!(moves.is_empty(), "{moves:#?}");
}

/// Returns the names of the highlighted nodes and clients on the stage.
fn lit(model: &Model) -> Vec<String> {
    let (stage, lesson) = (model.depiction().stage.clone(), model.lesson().expect("a lesson"));
    let nodes = stage.nodes.iter().filter(|it| lesson.light.nodes.contains(&it.id));
    let clients = stage.clients.iter().filter(|it| lesson.light.clients.contains(&it.id));
    nodes.map(|it| it.name.to_string()).chain(clients.map(|it| it.name.to_string())).collect()
}

#[test]
fn an_answer_about_keys_lights_the_nodes_behind_it() {
    let lessons: [(&str, &[&str]); 2] = [
        ("modulo", &["ABCDEF", "G", "G", "B"]),
        ("virtual-nodes", &["C", "H", "D", "ABCDEFG", "DG", "DG"]),
    ];
    for (name, expected) in lessons {
        let mut answers = Vec::new();
        walk(open(name, 1), |model| match &card(model).part {
            LessonPart::Asks(_) => assert_eq!(lit(model), [""; 0], "{name}"),
            LessonPart::Reveals(reveal) if reveal.was.is_some() => {
                answers.push(lit(model).concat());
            }
            _ => {}
        });
        assert_eq!(answers, expected, "{name}");
    }
}

fn reword(value: &mut Value, prose: &str) {
    for step in value["lesson"]["steps"].as_array_mut().expect("steps") {
        for field in ["say", "ask", "you", "after"] {
            if let Some(text) = step.get_mut(field) {
                *text = prose.into();
            }
        }
    }
}

#[test]
fn prose_changes_no_picture() {
    let loaded =
        "Bob, B and C: N R W strict sloppy forwarded handoff repair context condition serial.";
    for name in effort::thinned(names(), 40) {
        let pictures = |file: &Value| {
            let mut all = Vec::new();
            walk(open_in(Model::new(), &name, 1, file), |model| {
                all.push((
                    model.depiction().stage.clone(),
                    model.run().offer(),
                    model.lesson().expect("a lesson").light.clone(),
                ));
            });
            all
        };
        let mut file = file(&name);
        let original = pictures(&file);
        for prose in ["Look.", loaded] {
            reword(&mut file, prose);
            assert!(pictures(&file) == original, "{name}: {prose}");
        }
    }
}

#[test]
fn every_stop_lights_its_message_and_changes_no_result() {
    let mut stops = 0;
    for name in names() {
        let file = file(&name);
        for (at, step) in file["lesson"]["steps"].as_array().expect("steps").iter().enumerate() {
            let Some(stop) = step.get("stop") else { continue };
            let place = format!("{name} {}", at + 1);
            let mut model = open(&name, at + 1);
            while matches!(card(&model).onward, Onward::Play | Onward::Reveal) {
                play(&mut model, LessonMsg::Onward);
            }
            assert!(
                card(&model).onward == Onward::PlayOn && card(&model).held.is_some(),
                "{place}"
            );
            let flights = model.depiction().stage.flights.clone();
            let lit = flights.iter().find(|it| it.selected).expect(&place);
            assert!(
                stop["to"] == *lit.to && (stop["from"].is_null() || stop["from"] == *lit.from),
                "{place}"
            );
            play(&mut model, LessonMsg::Onward);
            let skipped = super::focus::played(open(&name, at + 1));
            assert_eq!(
                (card(&model), model.saved_run()),
                (card(&skipped), skipped.saved_run()),
                "{place}"
            );
            stops += 1;
        }
    }
    assert!(stops > 0);
}

#[test]
fn a_move_of_the_learners_cancels_the_stop() {
    let mut model = open("quorum", 1);
    update(&mut model, LessonMsg::Onward);
    play(&mut model, ClusterMsg::Crash(1));
    assert_eq!(card(&model).onward, Onward::Next);
}

#[test]
fn a_student_acts_early_in_each_core_lesson() {
    for name in &names()[1..=8] {
        assert!(
            [1, 2].into_iter().any(|step| card(&open(name, step)).invitation.is_some()),
            "{name}"
        );
    }
    let mut model = super::focus::played(open("quorum", 4));
    play(&mut model, LessonMsg::Onward);
    assert_eq!(card(&model).invitation.as_ref().and_then(|it| it.node), Some(0));
    assert_eq!(model.depiction().stage.nodes[0].state, NodeState::Up);
    play(&mut model, LessonMsg::Onward);
    assert_eq!(model.depiction().stage.nodes[0].state, NodeState::Down);
}

#[test]
fn only_a_twist_can_be_skipped() {
    for (step, next) in [(5, 5), (7, 8)] {
        let mut model = open("siblings", step);
        update(&mut model, LessonMsg::SkipTwist);
        assert_eq!(card(&model).step, next);
    }
}

#[test]
fn time_stops_at_each_reply_and_a_solved_puzzle_resumes_solved() {
    let mut model = open("stale-read", 7);
    for msg in [via(0, 0, ClientMsg::Put), via(1, 0, ClientMsg::Get)] {
        play(&mut model, msg);
        assert_eq!(card(&model).onward, Onward::PlayOn);
    }
    let requests = play(&mut model, via(1, 2, ClientMsg::Get));
    assert!(puzzle(&model).is_solved);
    assert!(requests.contains(&Request::KeepProgress(r#"{"stale-read":0}"#.to_owned())));

    let mut other = Model::new();
    other.kept_answers().recall(&model.kept_answers().write());
    assert!(puzzle(&open_in(other, "stale-read", 7, &file("stale-read"))).is_solved);
}

#[test]
fn two_tabs_keep_each_others_answers() {
    let mut stored = String::new();
    for name in ["quorum", "stale-read"] {
        let mut model = open(name, 2);
        update(&mut model, LessonMsg::Choose(1));
        let mut model = super::focus::played(model);
        model.kept_answers().merge(&stored, "");
        stored = model.kept_answers().write();
    }
    let mut third = Model::new();
    third.kept_answers().recall(&stored);
    let card = card(&open_in(third, "quorum", 2, &file("quorum")));
    assert!(
        matches!(&card.part, LessonPart::Asks(AnswerForm::Choice(options)) if options[1].is_chosen)
    );
}

#[test]
fn a_wrong_idea_gets_its_own_reason() {
    let put = |client, node| via(client, node, ClientMsg::Put);
    let get = |client, node| via(client, node, ClientMsg::Get);
    for (name, moves, mistake) in [
        ("ring", vec![ClusterMsg::Crash(1).into()], 1),
        ("ring", vec![ClusterMsg::SetQuorum { n: 5, r: 2, w: 2 }.into()], 2),
        ("one-leader", vec![put(0, 0), LessonMsg::Onward.into()], 0),
        ("one-leader", vec![put(0, 0), ClusterMsg::Crash(0).into()], 1),
        ("stale-read", vec![put(0, 0), get(1, 2)], 2),
        ("vector-clocks", vec![put(0, 0)], 0),
        ("how-consistent", vec![put(0, 0), put(1, 1), get(1, 0)], 0),
        ("how-consistent", vec![put(0, 0), get(0, 1)], 1),
    ] {
        let lesson = &file(name)["lesson"];
        let mut model = open(name, lesson["steps"].as_array().expect("steps").len() + 1);
        for msg in moves {
            play(&mut model, msg);
        }
        let reason = lesson["puzzle"]["mistakes"][mistake]["say"]
            .as_str()
            .and_then(|it| it.split('{').next());
        let card = puzzle(&model);
        assert!(
            card.still.first().is_some_and(|it| it.starts_with(reason.expect("a reason"))),
            "{name}: {card:?}"
        );
        assert_eq!(card.met, 0, "{name}");
    }
}

#[test]
fn a_delete_that_loses_makes_no_cart_old() {
    let mut model = open("clock-skew", 7);
    play(&mut model, via(1, 1, ClientMsg::Delete));
    let stage = model.depiction().stage.clone();
    let mut marks = stage.nodes.iter().flat_map(|node| &node.marks);
    assert!(
        !marks.any(|mark| matches!(mark, Mark::Text(label) if label.text.contains(pieces::OLD)))
    );
}

#[test]
fn nothing_flies_before_it_is_taught() {
    let has_repairs = |file: &Value| {
        let mut model = super::focus::played(open_in(Model::new(), "any-node", 4, file));
        update(&mut model, ClusterMsg::restart(0));
        update(&mut model, via(0, 0, ClientMsg::Get));
        (0..30).any(|_| {
            update(&mut model, TimeMsg::StepForward);
            model.depiction().stage.flights.iter().any(|it| it.label == FlightLabel::Repair)
        })
    };
    let mut file = file("any-node");
    assert!(!has_repairs(&file));
    file["lesson"]["steps"][3]["shows"] = serde_json::json!(["repair"]);
    assert!(has_repairs(&file));
}

#[test]
fn an_answer_in_an_old_tab_keeps_the_other_tabs_solution() {
    let mut old = open("ring", 5);
    let mut new = open("ring", 7);
    for node in [1, 4] {
        play(&mut new, ClusterMsg::Leave(node));
    }
    old.kept_answers().recall(&new.kept_answers().write());
    let mut third = Model::new();
    third.kept_answers().recall(&super::focus::played(old).kept_answers().write());
    assert!(puzzle(&open_in(third, "ring", 7, &file("ring"))).is_solved);
}

#[test]
fn the_stage_names_each_rule_that_a_lesson_has_switched_off() {
    use crate::dynamo::policy::Knob::{HintedHandoff, QuorumMode, ReadRepair};
    for (name, step, rules) in [
        ("stale-read", 4, &[][..]),
        ("stale-read", 5, &[ReadRepair]),
        ("deleted-item", 1, &[QuorumMode, HintedHandoff]),
        ("clock-skew", 1, &[]),
    ] {
        let model = open(name, step);
        assert_eq!(rules_switched_off(model.run()), rules, "{name}, step {step}");
        assert!(rules.is_empty() || model.lesson().expect("a lesson").has_counts, "{name}");
    }
}

#[test]
fn the_core_lessons_name_the_papers_terms() {
    let core =
        ["ring", "any-node", "quorum", "stale-read", "clock-skew", "vector-clocks", "siblings"];
    let steps = core.map(|name| file(name)["lesson"]["steps"].as_array().expect("steps").clone());
    let texts =
        steps.iter().flatten().flat_map(|it| ["say", "after"].map(|field| it[field].to_string()));
    let said = String::from_iter(texts).to_lowercase();
    for term in [
        "consistent hashing",
        "virtual node",
        "preference list",
        "coordinator",
        "sloppy quorum",
        "hinted handoff",
        "read repair",
        "anti-entropy",
        "merkle tree",
        "gossip",
        "eventual consistency",
        "vector clock",
        "sibling",
    ] {
        assert!(said.contains(term), "{term}");
    }
}
