//! Lessons in the app model: navigation, right and wrong answers, and links.

use crate::app::{
    ClientMsg, ClusterMsg, FileMsg, LessonFile, LessonMsg, Listed, MergeChoice, Model, Msg,
    Request, Tab, TimeMsg, Tone, update,
};
use crate::depiction::{
    AnswerForm, LessonCard, LessonList, LessonPart, Onward, PuzzleCard, Reveal,
};
use crate::effort;
use crate::tests::it::clusters;
use crate::tests::scenarios::{files_of, read};
use crate::{lesson, link};
use std::rc::Rc;

/// The frame limit for a lesson, at 100 ms per frame.
const FRAMES_MAX: u32 = 50_000;

fn name_of(path: &std::path::Path) -> String {
    path.file_stem().expect("a name").to_string_lossy().into_owned()
}

/// Opens a link and serves any lesson files that it fetches.
pub fn open(model: &mut Model, link: &str) {
    let requests = update(model, FileMsg::OpenText(link.to_owned()));
    for request in requests {
        if let Request::Fetch(file) = request {
            let text = match &file {
                LessonFile::List => include_str!("../../www/lessons.json").to_owned(),
                LessonFile::Lesson(name) => {
                    let mut files = files_of("lessons").into_iter();
                    read(&files.find(|path| name_of(path) == *name).expect("a lesson"))
                }
            };
            update(model, LessonMsg::Fetched(file, Some(text)));
        }
    }
}

pub fn card(model: &Model) -> Rc<LessonCard> {
    Rc::clone(&model.lesson().expect("a lesson on the stage").card)
}

/// Advances time until playback stops. Whenever the lesson pauses and offers to play on, it plays on.
pub fn watch(model: &mut Model) {
    for _ in 0..FRAMES_MAX {
        play_on(model);
        if !model.is_moving() {
            return;
        }
        update(model, TimeMsg::Frame(100_000));
    }
    panic!("{} never finishes step {}", model.document().title(), card(model).step);
}

pub fn play_on(model: &mut Model) {
    if model.lesson().is_some_and(|lesson| lesson.card.onward == Onward::PlayOn) {
        update(model, LessonMsg::Onward);
    }
}

pub fn onward(model: &mut Model) {
    update(model, LessonMsg::Onward);
    watch(model);
}

/// Answers the open question: with the correct answer `was` if `is_right`, and with a different answer otherwise.
fn answer(model: &mut Model, was: &str, is_right: bool) {
    let LessonPart::Asks(form) = card(model).part.clone() else { panic!("a question") };
    match form {
        AnswerForm::Choice(options) => {
            let place = options.iter().position(|option| (*option.text == *was) == is_right);
            let place = u8::try_from(place.expect("such an answer")).expect("few answers");
            update(model, LessonMsg::Choose(place));
        }
        AnswerForm::Nodes(nodes) => {
            let names = was.replace(" and ", ", ");
            let names: Vec<&str> = names.split(", ").collect();
            // If every node is right, one alone is wrong.
            let is_only = |at| !is_right && at == 0 && names.len() == nodes.len();
            let picked = nodes.iter().enumerate();
            let picked = picked
                .filter(|(at, one)| is_only(*at) || names.contains(&&*one.node.name) == is_right);
            for (_, choice) in picked {
                update(model, LessonMsg::ToggleNode(choice.node.id));
            }
        }
        AnswerForm::Clock(fields) => {
            for field in fields {
                let entry = was.split(' ').find_map(|entry| {
                    entry.split_once(':').filter(|(name, _)| *name == &*field.actor)
                });
                let counter: u64 =
                    entry.map_or(0, |(_, counter)| counter.parse().expect("a counter"));
                let counter = if is_right { counter } else { counter + 7 };
                update(
                    model,
                    LessonMsg::SetCounter { actor: field.actor, typed: counter.to_string() },
                );
            }
        }
        AnswerForm::Number(_) => {
            let text = if is_right { was.to_owned() } else { format!("{was}9") };
            update(model, LessonMsg::TypeNumber(text));
        }
    }
}

pub fn reveal(model: &Model) -> Reveal {
    match &card(model).part {
        LessonPart::Reveals(reveal) => reveal.clone(),
        other => panic!("an answer, not {other:?}"),
    }
}

/// Plays a whole lesson, answering every question correctly or every question incorrectly.
fn go_through(name: &str, is_right: bool) {
    let mut model = Model::new();
    open(&mut model, &format!("lesson={name}"));
    loop {
        let before = card(&model);
        match &before.part {
            LessonPart::Ends(end) => {
                assert_eq!(end.as_predicted, if is_right { end.predictions } else { 0 }, "{name}");
                return;
            }
            LessonPart::Asks(_) => {
                // Play the step once to learn the result, then restart it.
                update(&mut model, LessonMsg::Onward);
                assert!(
                    card(&model).is_nudged,
                    "{name}: nothing is shown before an answer is given"
                );
                onward(&mut model);
                let was = reveal(&model).was.expect("it has happened");
                update(&mut model, LessonMsg::Again);
                answer(&mut model, &was, is_right);
                assert!(card(&model).is_ready, "{name}, step {}", before.step);
                onward(&mut model);
                let told = reveal(&model);
                assert_eq!(told.was.as_ref(), Some(&was), "{name}, step {}", before.step);
                assert_eq!(told.is_same, is_right, "{name}, step {}", before.step);
                if !told.has_why {
                    onward(&mut model);
                    continue;
                }
                update(&mut model, LessonMsg::Why);
                while model.run().overlays().has_forks_to_run() {
                    update(&mut model, crate::app::WhyMsg::Work);
                }
                let why = model.run().overlays().why().expect("an explanation");
                let lines = why.light.causes.iter().map(|cause| &*cause.text);
                let text = Vec::from_iter([&*why.asked.text].into_iter().chain(lines)).join("\n");
                crate::tests::snapshot::sentence(
                    &format!("why-lessons: {name}, step {}", before.step),
                    &text,
                    &[],
                );
                let light = model.lesson().expect("a lesson").light.clone();
                assert!(
                    !light.events.is_empty(),
                    "{name}, step {}: nothing led to it",
                    before.step
                );
            }
            _ => {}
        }
        onward(&mut model);
    }
}

#[test]
fn every_lesson_is_gone_through_with_right_answers_and_with_wrong_ones() {
    for path in effort::thinned(files_of("lessons"), 15) {
        go_through(&name_of(&path), true);
        go_through(&name_of(&path), false);
    }
}

/// Test cases for a question about a second put's clock. Each has the JSON fields that begin the lesson file, the actors
/// that the answer form offers, and the correct answer.
const CLOCKS: [(&str, &[&str], &str); 5] = [
    (r#""script": []"#, &["A", "B", "C"], "A:2"),
    (
        r#""script": [{"seed": {"value": ["tea"]}}, {"get": {"client": "Alice"}}, {"run_until": "idle"}]"#,
        &["A", "B", "C", "seed"],
        "A:2 seed:1",
    ),
    (
        r#""cluster": {"nodes": 3, "actor": "client", "preference": {"*": ["A", "B", "C"]}}, "clients": ["Bob", "Alice"], "script": []"#,
        &["A", "B", "C", "Bob", "Alice"],
        "Alice:2",
    ),
    (
        r#""cluster": {"nodes": 4, "preference": {"*": ["D", "A", "B", "C"]}},
           "script": [{"put": {"client": "Alice", "value": "v", "via": "D"}}, {"run_until": "idle"}, {"leave": ["D"]}, {"run_until": "idle"}]"#,
        &["A", "B", "C", "D"],
        "A:2 D:1",
    ),
    (
        r#""cluster": {"nodes": 3, "actor": "node-epoch", "preference": {"*": ["A", "B", "C"]}},
           "script": [{"put": {"client": "Alice", "value": "v", "via": "A"}}, {"run_until": "idle"},
                      {"crash": ["A"]}, {"wipe": {"nodes": ["A"]}}, {"restart": ["A"]}]"#,
        &["A", "B", "C", "A#2", "B#2", "C#2"],
        "A:1 A#2:2",
    ),
];

#[test]
fn a_clock_answer_has_a_field_per_actor() {
    for (head, names, clock) in CLOCKS {
        let cluster = r#""cluster": {"nodes": 3, "preference": {"*": ["A", "B", "C"]}},"#;
        let cluster = if head.contains("cluster") { "" } else { cluster };
        let clients = if head.contains("clients") { "" } else { r#""clients": ["Alice"],"# };
        let puts = r#"{"put": {"client": "Alice", "value": "a", "via": "A"}}, {"run_until": "idle"},
            {"put": {"id": "p", "client": "Alice", "value": "b", "via": "A"}}"#;
        let question = format!(
            r#"{{"ask": "Which clock?", "do": [{puts}], "measure": {{"op": "p", "of": "clock"}},
                "others": [{{"answer": {{"B": 9}}, "because": "B was not asked."}}]}}"#
        );
        let text = format!(
            r#"{{"version": 1, "title": "Clocks", {cluster} {clients} {head},
                "lesson": {{"question": "Who counts?", "minutes": 1, "steps": [{question}]}}}}"#
        );
        let mut model = Model::new();
        open(&mut model, &text);
        let LessonPart::Asks(AnswerForm::Clock(fields)) = card(&model).part.clone() else {
            panic!("a clock to fill in for {head}")
        };
        let fields: Vec<&str> = fields.iter().map(|field| &*field.actor).collect();
        assert_eq!(fields, names, "{head}");
        answer(&mut model, clock, true);
        onward(&mut model);
        assert_eq!(reveal(&model).was.as_deref(), Some(clock), "{head}");
        assert!(reveal(&model).is_same, "{head}");
    }
}

#[test]
fn every_step_opens_by_its_link_paused_and_leads_back() {
    for path in effort::thinned(files_of("lessons"), 15) {
        let name = name_of(&path);
        let steps = lesson::parse(&read(&path)).expect("a lesson").steps().len();
        for step in (1..=steps).rev() {
            let mut model = Model::new();
            open(&mut model, &format!("lesson={name}&step={step}"));
            assert_eq!(card(&model).step as usize, step, "{name}");
            assert!(!model.is_moving(), "{name}, step {step}");
            let requests = update(&mut model, LessonMsg::Back);
            let before = format!("lesson={name}&step={}", step.max(2) - 1);
            let before = before.strip_suffix("&step=1").unwrap_or(&before).to_owned();
            assert!(requests.contains(&Request::ShowAddress(before)), "{name}: {requests:?}");
        }
    }
}

#[test]
fn leaving_a_lesson_preserves_the_workbench_and_the_lesson() {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::Crash(2));
    let workbench = model.saved_run();
    open(&mut model, "lesson=siblings&step=3");
    let (lesson, step) = (model.saved_run(), card(&model));
    assert_ne!(lesson, workbench);
    update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
    assert_eq!(model.saved_run(), workbench);
    update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
    assert_eq!((model.saved_run(), card(&model)), (lesson.clone(), step.clone()));
    // The workbench continues with an independent copy of the run.
    let requests = update(&mut model, LessonMsg::GoFreely);
    assert!(requests.iter().any(|request| matches!(request, Request::Remember(_))));
    assert_eq!(model.tab(), Tab::Sandbox);
    update(&mut model, ClusterMsg::Crash(1));
    assert_ne!(model.saved_run(), lesson);
    update(&mut model, LessonMsg::ShowTab(Tab::Lessons));
    assert_eq!((model.saved_run(), card(&model)), (lesson, step));
}

#[test]
fn a_failed_fetch_is_reported_and_can_be_retried() {
    let mut model = Model::new();
    let asked = update(&mut model, FileMsg::OpenText("lesson=siblings".to_owned()));
    let file = LessonFile::Lesson("siblings".to_owned());
    assert!(asked.contains(&Request::Fetch(file.clone())));
    update(&mut model, LessonMsg::Fetched(file.clone(), None));
    let list = model.lesson_list().expect("a sentence");
    assert!(matches!(list, LessonList::Failed(_)), "{list:?}");
    let again = update(&mut model, LessonMsg::TryAgain);
    assert!(again.contains(&Request::Fetch(file)));
    let elsewhere = update(&mut model, FileMsg::OpenText("lesson=../secret".to_owned()));
    assert!(!elsewhere.iter().any(|one| matches!(one, Request::Fetch(LessonFile::Lesson(_)))));
}

/// Checks that `www/lessons.json`, which the page fetches separately, matches the lesson files and lists prerequisites
/// first.
#[test]
fn the_list_says_what_the_lessons_say() {
    let listed: Vec<Listed> =
        serde_json::from_str(include_str!("../../www/lessons.json")).expect("a list of lessons");
    let mut names: Vec<&str> = listed.iter().map(|one| &*one.name).collect();
    for (place, one) in listed.iter().enumerate() {
        for needed in one.needs.iter().filter(|needed| names.contains(&&***needed)) {
            assert!(names[..place].contains(&&**needed), "{} comes before {needed}", one.name);
        }
    }
    names.sort_unstable();
    let files: Vec<String> = files_of("lessons").iter().map(|path| name_of(path)).collect();
    assert_eq!(names, files, "www/lessons.json names each file of lessons/ once");
    for path in files_of("lessons") {
        let told = lesson::parse(&read(&path)).expect("a lesson");
        let name = name_of(&path);
        let one = listed.iter().find(|one| *one.name == *name).expect("a line");
        assert_eq!(&*one.title, told.title(), "{name}");
        assert_eq!(&*one.question, told.question(), "{name}");
        let file: serde_json::Value = serde_json::from_str(&read(&path)).expect("JSON");
        assert_eq!(file["lesson"]["minutes"], one.minutes, "{name}");
        let needs: Vec<&str> = one.needs.iter().map(|needed| &**needed).collect();
        assert_eq!(needs, told.needs(), "{name}");
    }
}

#[test]
fn a_late_lesson_does_not_close_the_workbench() {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText("lesson=siblings".to_owned()));
    update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
    let file = LessonFile::Lesson("siblings".to_owned());
    let text = include_str!("../../lessons/siblings.json").to_owned();
    update(&mut model, LessonMsg::Fetched(file, Some(text)));
    assert_eq!((model.tab(), model.is_in_lesson()), (Tab::Sandbox, false));
}

#[test]
fn a_lesson_keeps_its_cluster_and_the_workbench_its_run() {
    let mut model = Model::new();
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    let workbench = model.saved_run();
    open(&mut model, "lesson=siblings");
    let lesson = model.saved_run();
    for msg in [clusters::of_nodes(9), FileMsg::ChoosePreset("cassandra")] {
        assert_eq!(update(&mut model, msg), []);
        assert_eq!(model.saved_run(), lesson);
        assert!(model.notices().iter().any(|notice| notice.tone == Tone::Warning));
    }
    update(&mut model, LessonMsg::ShowTab(Tab::Sandbox));
    assert_eq!(model.saved_run(), workbench);
}

pub fn puzzle(model: &Model) -> PuzzleCard {
    match &card(model).part {
        LessonPart::Puzzles(puzzle) => puzzle.clone(),
        other => panic!("a puzzle, not {other:?}"),
    }
}

#[test]
fn a_puzzle_keeps_its_board_and_is_solved_on_a_fresh_one_where_that_is_shown() {
    let mut model = Model::new();
    open(&mut model, "lesson=siblings&step=8");
    update(&mut model, TimeMsg::JumpToStart);
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    assert_eq!(puzzle(&model).moves, 0, "nobody moves before the board is laid out");
    assert!(model.notices().iter().any(|notice| notice.tone == Tone::Warning));
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    watch(&mut model);
    assert!(puzzle(&model).moves == 1 && !puzzle(&model).is_solved);
    assert_eq!(puzzle(&model).still.len(), 1, "{:?}", puzzle(&model).still);
    // The first request for the solution prompts the learner to try first.
    update(&mut model, LessonMsg::Onward);
    onward(&mut model);
    assert!(puzzle(&model).is_shown && !puzzle(&model).is_solved);
    let requests = update(&mut model, LessonMsg::CopyReceipt);
    let [Request::CopyLink(receipt)] = &*requests else { panic!("a link, not {requests:?}") };
    let code = receipt.strip_prefix("receipt=").expect("a receipt");
    let text = link::unpack(code).expect("a receipt");
    assert!(!text.contains("solution"), "a shown solution doesn't count: {text}");
}

#[test]
fn an_unexpected_action_gets_feedback() {
    let is_missed = |model: &Model| match &card(model).part {
        LessonPart::Acts(task) => task.is_missed,
        _ => false,
    };
    let mut model = Model::new();
    open(&mut model, "lesson=siblings&step=6");
    assert!(!is_missed(&model), "nothing was tried");
    let siblings = model.depiction().clients[0].siblings.clone();
    let smaller = siblings.iter().min_by_key(|sibling| sibling.items.len()).expect("two siblings");
    update(&mut model, Msg::Client(0, ClientMsg::Merge(MergeChoice::Keep(smaller.id))));
    watch(&mut model);
    assert!(is_missed(&model));
    update(&mut model, LessonMsg::Again);
    assert!(!is_missed(&model));
}

#[test]
fn a_lesson_shows_its_key_before_the_first_put() {
    let mut checked = 0;
    for path in files_of("lessons") {
        let mut model = Model::new();
        open(&mut model, &format!("lesson={}", name_of(&path)));
        // These lessons store numbered carts.
        use crate::depiction::StageView::{Keys, Repair};
        if matches!(model.page_view(), Keys | Repair) || model.drafts().is_empty() {
            continue;
        }
        checked += 1;
        let key = model.depiction().versions.key.clone();
        assert!(read(&path).contains(&format!(r#""key": "{key}""#)), "{}: {key}", path.display());
        assert!(model.drafts().iter().all(|draft| draft.key == key), "{}", path.display());
    }
    assert!(checked > 0, "every lesson was skipped");
}
