//! Sets, does, marks and prints homework through the model. `tests/cli/marks.rs` covers files and receipts.

mod course;
mod form;
mod notes;
mod parts;
mod presenting;
mod problems;
mod released;
mod sharing;
mod stops;
mod teaching;

use super::{HomeworkMsg, HomeworkView, PaperQuestion, Submission, Task, TeachingPage};
use crate::app::Keep;
use crate::app::{ClusterMsg, FileMsg, LessonFile, LessonMsg, Model, Msg, Request, Tab, update};
use crate::depiction::{AnswerForm, LessonPart, PracticeKind};
use crate::link;
use crate::text::page::paper::{MERGE, SYSTEMS, TERMS};
use serde_json::{Value, json};

/// A teacher's own lesson. The right answer is 1.
const OWN: &str = r#"{"version": 1, "title": "Mine", "clients": ["Alice"],
    "script": [{"seed": {"key": "cart", "value": ["milk"]}}],
    "lesson": {"question": "How many?", "minutes": 1, "steps": [
        {"ask": "How many siblings?", "measure": {"count": "siblings", "key": "cart"},
         "others": [{"answer": 2, "because": "No."}]}]}}"#;

const SECOND_SIBLING: &str = r#"["milk"]}},
    {"put": {"client": "Alice", "key": "cart", "value": ["tea"], "context": "none"}}, {"run_until": "idle"}"#;
const PUZZLE: &str = r#""puzzle": {"goal": "Stop a node.", "expect": [{"nodes_down": 1}], "moves": 1,
    "allow": ["crash"], "hints": ["Click it."], "solution": [{"crash": ["A"]}]}, "steps""#;

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

/// A `Model` inside a fake browser, which provides fetching, storage and an address bar.
struct Browser {
    model: Model,
    stored: String,
    drafts: String,
    answers: String,
    address: String,
    /// What only this tab keeps: its number, its student, the marking page's input and the homework's form.
    tab: u32,
    student: String,
    marking: String,
    form: String,
}

impl Browser {
    fn at(link: &str) -> Self {
        let mut browser = Self {
            model: Model::new(),
            stored: String::new(),
            drafts: String::new(),
            answers: String::new(),
            address: link.into(),
            tab: 1,
            student: String::new(),
            marking: String::new(),
            form: String::new(),
        };
        browser.reload();
        browser
    }

    fn reload(&mut self) {
        self.model = Model::new();
        self.model.kept_answers().recall(&self.answers);
        self.model.kept_answers().tab = self.tab;
        self.send(HomeworkMsg::RecallStudent(self.student.clone()));
        self.send(HomeworkMsg::RecallMarking(self.marking.clone()));
        self.send(HomeworkMsg::RecallForm(self.form.clone()));
        self.send(FileMsg::OpenText(self.address.clone()));
    }

    fn send(&mut self, msg: impl Into<Msg>) {
        let msg = msg.into();
        if msg.uses_drafts() {
            self.model.recall_drafts(self.drafts.clone());
        }
        for request in update(&mut self.model, msg) {
            match request {
                Request::Fetch(file) => {
                    let text = read(&match &file {
                        LessonFile::List => "www/lessons.json".to_owned(),
                        LessonFile::Lesson(name) => format!("lessons/{name}.json"),
                    });
                    self.send(LessonMsg::Fetched(file, Some(text)));
                }
                Request::Keep(Keep::Homework) => {
                    self.send(HomeworkMsg::Recall(self.stored.clone()));
                    self.stored = self.model.binder().write();
                    self.student = self.model.binder().write_present();
                }
                Request::Keep(Keep::Marking) => {
                    self.marking = self.model.kept_homework().write_marking()
                }
                Request::Keep(Keep::HomeworkForm) => {
                    self.form = self.model.kept_homework().write_form()
                }
                Request::Keep(Keep::Drafts) => self.drafts = self.model.desk().write(),
                Request::Keep(Keep::Answers) => {
                    self.model.kept_answers().merge(&self.answers, "");
                    self.answers = self.model.kept_answers().write();
                }
                Request::ShowAddress(address) => self.address = address,
                _ => {}
            }
        }
    }

    fn student(assignment: &str, name: &str) -> Self {
        let mut browser = Self::at(&TeachingPage::Assignment.link(assignment));
        browser.send(HomeworkMsg::SetStudent(name.to_owned()));
        browser
    }

    fn part(&self) -> LessonPart {
        self.model.lesson().expect("a lesson").card.part.clone()
    }

    /// Answers the current question. Depending on its kind, the answer is the first option, the first node, `number` or the
    /// clock A:1. Returns true if it's marked correct.
    fn answer(&mut self, number: &str) -> bool {
        let LessonPart::Asks(form) = self.part() else { panic!("no question") };
        self.send(match form {
            AnswerForm::Choice(_) => LessonMsg::Choose(0),
            AnswerForm::Nodes(_) => LessonMsg::ToggleNode(0),
            AnswerForm::Number(_) => LessonMsg::TypeNumber(number.to_owned()),
            AnswerForm::Clock(_) => LessonMsg::SetCounter { actor: "A".into(), typed: "1".into() },
        });
        self.reveal()
    }

    fn reveal(&mut self) -> bool {
        for _ in 0..4 {
            if let LessonPart::Reveals(reveal) = self.part()
                && reveal.was.is_some()
            {
                return reveal.is_same;
            }
            self.send(LessonMsg::Onward);
        }
        panic!("no answer is shown")
    }

    /// Answers every question of a task, until the homework's checklist reappears. Returns how many answers were marked
    /// correct.
    fn work_through(&mut self, task: Task) -> usize {
        self.send(HomeworkMsg::OpenTask(task));
        let mut right = 0;
        while self.model.homework().is_none() {
            match self.part() {
                LessonPart::Asks(_) => right += usize::from(self.answer("2")),
                _ => self.send(LessonMsg::Onward),
            }
        }
        right
    }

    fn hand_in(&mut self) -> String {
        self.reload();
        let Some(HomeworkView::Checklist(list)) = self.model.homework() else { panic!("no list") };
        list.hand_in
    }
}

/// Creates an assignment from `parts` as a teacher would, and returns the code in its link.
fn set(parts: impl IntoIterator<Item = HomeworkMsg>) -> String {
    let mut teacher = Browser::at("homework");
    for part in parts {
        teacher.send(part);
    }
    teacher.address.strip_prefix("homework=").expect("a code").to_owned()
}

/// Grades the hand-ins, and returns each one's marks for each part of the assignment. A hand-in that isn't graded gets an
/// empty list.
fn marks(assignment: &str, hand_ins: &[&str]) -> Vec<Vec<usize>> {
    let mut teacher = Browser::at(&TeachingPage::Marks.link(assignment));
    for (at, link) in hand_ins.iter().enumerate() {
        teacher.send(HomeworkMsg::AddFiles(Submission::read(&at.to_string(), link.as_bytes())));
    }
    loop {
        let Some(HomeworkView::Marks(marking, _)) = teacher.model.homework() else {
            panic!("marks")
        };
        if marking.is_done() {
            let rows = marking.rows.iter();
            return rows
                .map(|row| row.parts.iter().flatten().map(|it| it.marks()).collect())
                .collect();
        }
        teacher.send(HomeworkMsg::Work);
    }
}

fn edited(hand_in: &str, edit: impl FnOnce(&mut Value)) -> String {
    let code = hand_in.strip_prefix("handin=").expect("a hand-in");
    let mut json = serde_json::from_str(&link::unpack(code).expect("a code")).expect("JSON");
    edit(&mut json);
    TeachingPage::HandIn.link(&link::pack(&json.to_string()))
}

fn own_lesson(text: &str) -> String {
    set([HomeworkMsg::AddOwnLesson(text.into())])
}

#[test]
fn the_marks_are_what_the_cards_told_the_student() {
    let lessons = ["quorum", "ring"].map(|name| HomeworkMsg::ToggleLesson(name.into()));
    let practice = PracticeKind::ALL.map(|kind| HomeworkMsg::SetPractice(kind, 4));
    let assignment = set(lessons.into_iter().chain(practice));
    let tasks = [Task::Lesson(0), Task::Lesson(1)].into_iter();
    let tasks = tasks.chain(PracticeKind::ALL.map(|kind| Task::Practice(kind, 1)));
    let (mut told, mut hand_ins) = (Vec::new(), Vec::new());
    for name in ["Ann", "Bo"] {
        let mut student = Browser::student(&assignment, name);
        // This looks up each puzzle's solution, which earns nothing.
        told.push(tasks.clone().map(|task| student.work_through(task)).collect::<Vec<_>>());
        hand_ins.push(student.hand_in());
    }
    assert_ne!(told[0], told[1], "neighbors get other questions");
    assert_eq!(marks(&assignment, &[&hand_ins[0], &hand_ins[1]]), told);
    assert_eq!(marks("", &[&hand_ins[0], &hand_ins[1]]), told);
}

#[test]
fn each_edition_marks_the_practice_questions_that_it_asked() {
    let old = link::pack(r#"{"practice": {"quorum": 2}}"#);
    let new = set([HomeworkMsg::SetPractice(PracticeKind::Quorum, 2)]);
    for (assignment, repeats) in [(old, true), (new, false)] {
        let mut student = Browser::student(&assignment, "Ada Quill");
        let asked = [1, 2].map(|number| {
            let task = HomeworkMsg::OpenTask(Task::Practice(PracticeKind::Quorum, number));
            // Another browser looks the answer up.
            let mut helper = Browser::student(&assignment, "Ada Quill");
            helper.send(task.clone());
            helper.reveal();
            let LessonPart::Reveals(reveal) = helper.part() else { panic!("no answer") };
            student.send(task);
            let say = student.model.lesson().expect("a lesson").card.say.clone();
            assert!(student.answer(reveal.was.as_deref().expect("an answer")));
            say
        });
        assert_eq!(asked[0] == asked[1], repeats);
        assert_eq!(marks("", &[&student.hand_in()]), [[2]]);
    }
}

#[test]
fn a_reload_in_a_lesson_keeps_its_results() {
    let text = OWN.replace(r#""steps""#, PUZZLE);
    let work = |reloads: bool| {
        let mut student = Browser::at(&link::to_own_lesson(&text, 1));
        student.answer("1");
        for msg in [
            Msg::from(LessonMsg::Onward),
            ClusterMsg::Crash(0).into(),
            crate::app::TimeMsg::JumpToEnd.into(),
            LessonMsg::Onward.into(),
        ] {
            let before = student.address.clone();
            student.send(msg);
            if reloads && student.address != before {
                student.reload();
            }
        }
        let receipt = update(&mut student.model, LessonMsg::CopyReceipt);
        (student.part(), receipt, student)
    };
    let ((end, receipt, _), (end_after, receipt_after, mut student)) = (work(false), work(true));
    assert!(
        matches!(&end, LessonPart::Ends(it) if it.as_predicted == 1 && it.is_solved == Some(true))
    );
    assert_eq!((end_after, receipt_after), (end, receipt));
    student.address = link::to_own_lesson(&text.replace("Mine", "Other"), 3);
    student.reload();
    assert!(matches!(student.part(), LessonPart::Ends(it) if it.predictions == 0));
}

#[test]
fn only_the_first_answer_counts_even_after_a_reload() {
    let assignment = own_lesson(OWN);
    for (first, second, earned) in [(Some("1"), "2", 1), (Some("2"), "1", 0), (None, "1", 0)] {
        let mut student = Browser::student(&assignment, "Ann");
        student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
        let is_right = match first {
            Some(first) => student.answer(first),
            None => student.reveal(),
        };
        assert_eq!(is_right, earned == 1);
        student.reload();
        student.send(HomeworkMsg::SetStudent(" ANN ".into()));
        student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
        student.answer(second);
        assert_eq!(marks(&assignment, &[&student.hand_in()]), [[earned]], "{first:?}");
    }
}

#[test]
fn a_puzzle_counts_unless_its_solution_was_shown_first() {
    let assignment = own_lesson(&OWN.replace(r#""steps""#, PUZZLE));
    for looks_first in [false, true] {
        let mut student = Browser::student(&assignment, "Ann");
        if looks_first {
            student.work_through(Task::Lesson(0));
        }
        student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
        student.answer("2");
        student.send(LessonMsg::Onward);
        assert!(matches!(student.part(), LessonPart::Puzzles(_)));
        student.send(ClusterMsg::Crash(1));
        assert_eq!(marks(&assignment, &[&student.hand_in()]), [[usize::from(!looks_first)]]);
    }
}

#[test]
fn a_teachers_puzzle_starts_on_the_key_of_its_solution() {
    let put = |key: &str| json!({"put": {"client": "Alice", "key": key, "value": "1", "via": "A"}});
    let idle = json!({"run_until": "idle"});
    let said = json!({"say": "Three nodes."});
    let played = json!({"say": "Alice puts.", "do": [put("other"), idle]});
    for (step, board) in
        [(&said, None), (&played, None), (&said, Some(json!([put("other"), idle])))]
    {
        let mut puzzle = json!({"goal": "Store it.", "moves": 2, "allow": ["put", "get"], "hints": ["Put."],
            "expect": [{"node": "A", "key": "x", "values": ["1"]}], "solution": [put("x"), idle]});
        if let Some(board) = board {
            puzzle["board"] = board;
        }
        let lesson = json!({"version": 1, "title": "Mine", "cluster": {"nodes": 3}, "clients": ["Alice", "Bob"], "script": [],
            "lesson": {"question": "How?", "minutes": 1, "steps": [step], "puzzle": puzzle}});
        let mut teacher = Browser::at("homework");
        teacher.send(HomeworkMsg::AddOwnLesson(lesson.to_string().into()));
        assert_eq!(teacher.model.notices(), []);
        let mut student = Browser::student(&own_lesson(&lesson.to_string()), "Ann");
        student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
        while !matches!(student.part(), LessonPart::Puzzles(_)) {
            student.send(LessonMsg::Onward);
        }
        let run = &student.model.run;
        let keys = run.editor.drafts().iter().map(|it| &*it.key).chain([&*run.selection.key]);
        assert_eq!(Vec::from_iter(keys), ["x"; 3], "{lesson}");
    }
}

#[test]
fn a_mistyped_counter_in_a_lesson_is_not_recorded() {
    let lesson = json!({"version": 1, "title": "Mine", "cluster": {"nodes": 3}, "clients": ["Alice"], "script": [],
        "lesson": {"question": "Which?", "minutes": 1, "steps": [{"ask": "Which clock?", 
            "do": [{"put": {"key": "x", "value": "1", "via": "A"}}, {"run_until": "idle"}],
            "measure": {"node": "A", "key": "x", "of": "clock"},
            "others": [{"answer": {"B": 1}, "because": "No."}]}]}});
    let mut teacher = Browser::at("homework");
    teacher.send(HomeworkMsg::AddOwnLesson(lesson.to_string().into()));
    assert_eq!(teacher.model.notices(), []);
    let assignment = own_lesson(&lesson.to_string());
    let mut student = Browser::student(&assignment, "Ann");
    student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    let set = |actor: &str, typed: &str| LessonMsg::SetCounter {
        actor: actor.into(),
        typed: typed.into(),
    };
    for msg in [set("B", "1"), set("A", "1.0"), LessonMsg::Onward] {
        student.send(msg);
    }
    let LessonPart::Asks(AnswerForm::Clock(fields)) = student.part() else { panic!("answered") };
    assert_eq!(Vec::from_iter(fields.iter().map(|it| &*it.typed)), ["1.0", "1", "0"]);
    student.send(set("B", ""));
    assert!(student.answer(""));
    assert_eq!(marks(&assignment, &[&student.hand_in()]), [[1]]);
}

#[test]
fn the_cluster_cannot_change_before_the_answer_that_counts() {
    let mut student = Browser::student(&own_lesson(OWN), "Ann");
    student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    let before = student.model.saved_run();
    student.send(ClusterMsg::wipe(0));
    assert_eq!(student.model.saved_run(), before);
    student.send(LessonMsg::ShowTab(Tab::Lessons));
    assert!(matches!(student.model.homework(), Some(HomeworkView::Checklist(_))));
}

#[test]
fn an_altered_lesson_and_an_edited_score_earn_nothing() {
    let assignment = own_lesson(OWN);
    let altered =
        OWN.replace(r#"["milk"]}}"#, SECOND_SIBLING).replace(r#""answer": 2"#, r#""answer": 3"#);
    let mut student = Browser::student(&own_lesson(&altered), "Eve");
    student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    assert!(student.answer("2"));
    let hand_in = student.hand_in();
    let real: Value =
        serde_json::from_str(&link::unpack(&assignment).expect("a code")).expect("JSON");
    let key = real["lessons"][0]["key"].as_str().expect("a key");
    let disguised = edited(&hand_in, |json| {
        let work = json["work"]["lessons"].as_object().and_then(|it| it.values().next());
        let mut work = work.expect("a lesson").clone();
        work["score"] = json!(1);
        json["work"]["lessons"] = json!({key: work});
        json["work"]["total"] = json!(1);
        json["assignment"]["lessons"] = json!([{"key": key, "own": "Mine", "text": altered}]);
    });
    assert_eq!(marks(&assignment, &[&hand_in, &disguised]), [vec![], vec![0]]);
    assert_eq!(marks("", &[&disguised]), [[0_usize; 0]], "only the teacher's copy counts");
}

#[test]
fn paper_has_a_picture_an_answer_and_working_for_every_kind() {
    let practice = PracticeKind::ALL.map(|kind| HomeworkMsg::SetPractice(kind, 2));
    let assignment = set(practice.into_iter().chain([HomeworkMsg::ToggleLesson("ring".into())]));
    let mut teacher = Browser::at(&TeachingPage::Print.link(&assignment));
    for _ in 0..=PracticeKind::ALL.len() {
        teacher.send(HomeworkMsg::Work);
    }
    let Some(HomeworkView::Print(_, paper)) = teacher.model.homework() else { panic!("no paper") };
    let counts: Vec<usize> = paper.parts.iter().map(|part| part.versions[1].len()).collect();
    assert_eq!(counts, [4, 2, 2, 2, 2, 2, 2, 2]);
    let pictures = paper
        .parts
        .iter()
        .map(|part| part.versions[1].iter().filter(|it| it.picture.contains("<svg")).count());
    assert_eq!(
        Vec::from_iter(pictures),
        [1, 2, 2, 2, 2, 2, 2, 2],
        "a lesson's later pictures would give answers away"
    );
    for question in paper.parts.iter().flat_map(|part| part.versions.iter().flatten()) {
        assert!(!question.working.is_empty(), "{question:?}");
        assert!(question.options.contains(&question.answer) || !question.blank.is_empty());
        assert!(!question.answer.is_empty() && !question.working.contains('…'), "{question:?}");
    }
    let mut clocks = paper.parts[2].versions.iter().flatten();
    let tells = |it: &PaperQuestion| {
        let verdicts = ["came first", "concurrent", "Conflict", "sibling", "replace"];
        verdicts.iter().any(|verdict| it.picture.contains(verdict))
    };
    assert!(!clocks.any(tells), "it shows the answer");
    let mut last_writes = paper.parts[6].versions.iter().flatten();
    assert!(last_writes.all(|question| !question.picture.contains(">has ")), "it shows the copies");
    for [a, b] in paper.parts[1..].iter().map(|part| &part.versions) {
        assert!(a.iter().zip(b).any(|(a, b)| (&a.story, &a.asks) != (&b.story, &b.asks)));
    }
}

#[test]
fn the_revision_sheet_has_every_point_and_agrees_with_the_manual() {
    let reader = Browser::at("revision");
    let Some(HomeworkView::Revision(points)) = reader.model.homework() else { panic!("no sheet") };
    assert!(points.len() > 20 && points.iter().all(|(_, point)| !point.is_empty()));
    let (terms, systems) = (read("docs/reference/terms.md"), read("docs/reference/systems.md"));
    for (term, meaning) in TERMS {
        assert!(terms.contains(&format!("| {term} | {meaning}")), "{term}");
    }
    for (at, preset) in (1..).zip(["dynamo", "riak", "cassandra", "dynamodb", "mysql"]) {
        let row = systems.lines().find(|line| line.starts_with(&format!("| `{preset}` |")));
        let facts = format!("| {} | {} |", SYSTEMS[1][at], SYSTEMS[2][at]);
        assert!(row.is_some_and(|row| row.ends_with(&facts)), "{preset}");
    }
}

#[test]
fn the_revision_sheets_merge_is_what_the_engine_does() {
    let [base, eggs, jam, merged] = MERGE.map(|[_, cart, clock]| {
        let counters = clock.split(' ').filter_map(|it| it.split_once(':'));
        let counters =
            counters.map(|(node, count)| (node, count.parse::<u8>().expect("a counter")));
        (Vec::from_iter(cart.split(", ")), serde_json::Value::from_iter(counters))
    });
    let put = |id: &str, client: &str, via: &str, cart: &[&str]| json!({"put": {"id": id, "client": client, "key": "cart", "value": cart, "via": via}});
    let get = |client: &str| json!({"get": {"client": client, "key": "cart"}});
    let has_clock = |id: &str, clock| json!({"expect": {"written": {"op": id, "clock": clock}}});
    let steps = [
        put("first", "Alice", "Sx", &["tea"]),
        put("base", "Alice", "Sx", &base.0),
        get("Bob"),
        put("eggs", "Alice", "Sy", &eggs.0),
        put("jam", "Bob", "Sz", &jam.0),
        get("Alice"),
        json!({"merge": {"id": "merged", "client": "Alice", "key": "cart", "rule": "union", "via": "Sx"}}),
        json!({"expect": {"node": "Sy", "key": "cart", "values": [merged.0]}}),
        has_clock("base", base.1),
        has_clock("eggs", eggs.1),
        has_clock("jam", jam.1),
        has_clock("merged", merged.1),
    ];
    let script =
        Vec::from_iter(steps.into_iter().flat_map(|it| [it, json!({"run_until": "idle"})]));
    let cluster = json!({"nodes": ["Sx", "Sy", "Sz"]});
    let file =
        json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script});
    let played = crate::scenario::play(&crate::scenario::parse(&file.to_string()).expect("a run"));
    assert!(played.checked.len() == 5 && played.held(), "{:?}", played.checked);
}

#[test]
fn a_hand_in_continues_on_another_device_without_notes() {
    let assignment = set([HomeworkMsg::ToggleLesson("ring".into())]);
    let mut phone = Browser::student(&assignment, "Ann");
    phone.work_through(Task::Lesson(0));
    let mut laptop = Browser::at(&phone.hand_in());
    assert!(matches!(laptop.model.homework(), Some(HomeworkView::Receipt(_))));
    laptop.send(HomeworkMsg::ContinueReceived);
    assert_eq!(laptop.hand_in(), phone.hand_in());
    laptop.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
    while laptop.model.is_in_lesson() {
        assert!(!laptop.model.has_lesson_note());
        laptop.send(LessonMsg::Onward);
    }
}

#[test]
fn most_missed_puts_wrong_answers_before_missing_ones() {
    let assignment = own_lesson(&OWN.replace(r#""steps""#, PUZZLE));
    let mut teacher = Browser::at(&TeachingPage::Marks.link(&assignment));
    for (name, said) in
        [("a", Some("1")), ("b", Some("2")), ("c", Some("2")), ("d", Some("3")), ("e", None)]
    {
        let mut student = Browser::student(&assignment, name);
        student.send(HomeworkMsg::OpenTask(Task::Lesson(0)));
        said.map(|said| student.answer(said));
        teacher.send(HomeworkMsg::AddFiles(Submission::read(name, student.hand_in().as_bytes())));
    }
    (0..2).for_each(|_| teacher.send(HomeworkMsg::Work));
    let missed = teacher.model.homework.marking.most_missed();
    let counts = Vec::from_iter(missed.iter().map(|it| (it.wrong, it.unanswered, it.commonest())));
    assert_eq!(counts, [(3, 1, Some(("2", 2))), (0, 5, None)]);
}
