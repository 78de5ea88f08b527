//! A problem's statement is enough to work out its key.

use super::readings::settled;
use super::stories::SeededProblem;
use super::student::Student;
use crate::homework::problem::StoryProblem;
use crate::homework::statement::Given;
use crate::load;
use crate::question::Moment;
use serde_json::json;
use std::collections::BTreeSet;

fn words(given: &Given) -> &str {
    let (Given::Step { text, .. } | Given::Say(text) | Given::OpenQuestion(text)) = given;
    text
}

/// Returns the sheet of `story`, line by line.
fn sheet(story: &str) -> Vec<String> {
    let problem = StoryProblem::check(&load::story(story)).expect(story);
    let setup = problem.setup_on_paper();
    let mut lines = vec![setup.sentences.join(" ")];
    lines.extend(setup.ring.iter().flat_map(|it| &it.rows).map(|it| it.join(": ")));
    for question in problem.on_paper() {
        lines.extend(question.given.iter().map(words).chain([question.asks]).map(str::to_owned));
    }
    lines
}

/// Leaves the refused questions of `text` open, and returns how many there were. The others state their moments, so that
/// they keep them.
fn drop_refused(text: &mut String) -> usize {
    let story = load::story(text);
    let (mut lines, mut count) = (Vec::from_iter(text.lines().map(str::to_owned)), 0);
    let questions = story.review(true).questions;
    let has_refusal = questions.iter().any(|it| it.solution.is_err());
    for question in questions.iter().filter(|_| has_refusal) {
        let line = &mut lines[story.reading.teacher_lines[question.answer].0 - 1];
        if question.solution.is_err() {
            line.clear();
            count += 1;
        } else if question.moment == Moment::Usual {
            *line = if question.steps.is_empty() { Moment::Here } else { Moment::AfterSteps }
                .added_to(line);
        } else {
            *line = question.moment.added_to(Moment::split(line).0);
        }
    }
    *text = lines.join("\n");
    count
}

#[test]
fn a_student_finds_the_key_from_the_statement_alone() {
    let (mut solved, mut refused, mut forms, mut wrong) = (0, 0, BTreeSet::new(), Vec::new());
    for seed in 0..150 {
        let problem = SeededProblem::of(seed);
        let styles = &problem.styles(seed)[(seed / 3 % 3) as usize];
        let mut text = settled(problem.written(styles), styles);
        refused += drop_refused(&mut text);
        let Ok(problem) = StoryProblem::read(&text) else {
            assert!(!text.contains("Answer:"), "{text}");
            continue;
        };
        let mut student = Student::default();
        let setup = problem.setup_on_paper();
        setup.sentences.iter().for_each(|it| _ = student.read(it));
        setup.ring.iter().flat_map(|it| &it.rows).for_each(|it| student.read_row(it));
        for question in problem.on_paper() {
            for given in &question.given {
                let is_understood = student.read(words(given));
                assert!(is_understood || !matches!(given, Given::Step { .. }), "{given:?}");
            }
            let Some((_, solution)) = question.marked else { continue };
            let (found, key) = (student.answer(question.asks), json!(solution.right.answer));
            if found != key {
                wrong.push(format!("{}: {found}, but the key is {key}\n{text}", question.asks));
            }
            let is_name = |it: &&str| it.starts_with(['A', 'v']) || it.starts_with("Bob");
            forms.insert(
                Vec::from_iter(question.asks.split(' ').filter(|it| !is_name(it))).join(" "),
            );
            solved += 1;
        }
    }
    println!("{solved} questions were solved, and {refused} refused");
    assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n\n"));
    assert_eq!(forms.len(), 18, "{forms:?}");
    assert!(refused * 10 < solved + refused, "{refused} of {}", solved + refused);
}

#[test]
fn the_statement_adds_what_an_answer_depends_on_and_no_more() {
    let late_get =
        "Kill C\nAlice puts 1 via A\nRestart C\nWait 1 min\nAsk: ?\nAnswer: what C holds";
    let reads = "Ask: ?\nAnswer: what Bob reads";
    let split = "5 nodes, W = 3\nSplit: A, B, C | D, E, Bob\nBob gets via D\nBob puts 1 via D\nAsk: ?\nAnswer: what D holds";
    for (story, said, unsaid) in [
        (format!("3 nodes, strict, hinted handoff off\n{late_get}"), "Anti-entropy runs", "Read repair"),
        // Either of the two would do, so neither changes the answer by itself.
        (format!("5 nodes\n{late_get}"), "Hinted handoff is on", "Read repair"),
        (split.to_owned(), "unreachable", "Anti-entropy"),
        (format!("R = 1\nAlice puts 1 via A\nDrop the write to C\nBob gets via C\n{reads}"), "own copy first", "timestamp"),
        (format!("5 nodes\nAlice puts 1 via A\nBob gets via A\n{reads}"), "for the key x", "own copy"),
        (format!("Alice adds tea via A\nBob gets via A\n{reads}"), "sends no get", "union"),
        (format!("Alice adds tea via A\nBob adds jam via B\nBob gets\nBob merges\nBob gets\n{reads}"), "union", "timestamp"),
        (
            format!("last write wins\nSet A's clock to +30 s\nAlice puts 1 via A\nWait 10 s\nBob puts 2 via B\nBob gets\n{reads}"),
            "Apart from the waits, all puts begin within 1 s",
            "union",
        ),
        ("3 nodes\nAlice puts 1 via A\nAsk: ?\nAnswer: what C holds".to_owned(), "3 nodes", "Clients"),
        (
            "ring from 0 to 9\nA at 1, B at 4, C at 7\nx at 2\nAdd D at 3\nAsk: ?\nAnswer: who loses x".to_owned(),
            "D joins at 3",
            "Node D",
        ),
        ("W = 1, R = 2\nAsk: ?\nAnswer: the smallest R".to_owned(), "W = 1", "R = 2"),
        ("W = 1, R = 2\nAsk: ?\nAnswer: the smallest R\nAsk: ?\nAnswer: the smallest W".to_owned(), "W = 1 reply. A get needs R = 2", "Clients"),
    ] {
        let sheet = sheet(&story).join("\n");
        assert!(sheet.contains(said) && !sheet.contains(unsaid), "{sheet}");
    }
}

const RING: &str =
    "5 nodes, N = 3\nring from 0 to 255\nA at 20, B at 75, C at 130, D at 190, E at 240";

#[test]
fn the_statement_has_only_the_settings_that_a_question_needs() {
    let ring = |key: u8, more: &str| {
        format!("{RING}\nk at {key}\n{more}\nAsk: ?\nAnswer: the replicas of k\nAsk: Why?")
    };
    assert_eq!(
        sheet(&ring(76, ""))[0],
        "Each key has N = 3 replicas. Positions run from 0 to 255."
    );
    let saved = "Alice puts 1 via A\nAsk: ?\nAnswer: whether Alice's put is saved";
    for (story, said, unsaid) in [
        (ring(75, ""), "belongs to that node", "W ="),
        (ring(75, "boundary = next"), "belongs to the next node", "boundary"),
        // The open question may be about it.
        (ring(76, "W = 1"), "W = 1", "belongs"),
        ("W = 1, gossip off\nAsk: ?\nAnswer: the smallest R".to_owned(), "W = 1", "sloppy"),
        (
            "strict, last write wins\nAsk: ?\nAnswer: how many may be down for puts".to_owned(),
            "strict",
            "R =",
        ),
        (
            format!("3 nodes, seed = 9, last write wins\nClients: Alice, Zoe\n{saved}"),
            "last write wins",
            "Zoe",
        ),
        (
            format!("3 nodes, seed = 9, request timeout = 7 s\n{saved}"),
            "request timeout = 7 s",
            "seed",
        ),
    ] {
        let sheet = sheet(&story).join("\n");
        assert!(sheet.contains(said) && !sheet.contains(unsaid), "{sheet}");
    }
}

#[test]
fn a_replica_is_among_the_stand_ins_only_where_it_can_be_one() {
    for (system, can_repeat) in [("Dynamo", false), ("Riak", true)] {
        let story =
            format!("{system}, 4 nodes\nKill D\nAlice puts 1 via A\nAsk: ?\nAnswer: who holds 1");
        let sentences = StoryProblem::read(&story).expect(&story).setup_on_paper().sentences;
        let next = sentences.iter().find(|it| it.starts_with("After them")).expect(&story);
        assert_eq!(next.contains("then"), can_repeat, "{next}");
    }
}

#[test]
fn only_a_solution_has_the_reason_and_it_is_that_of_the_questions_moment() {
    let story = "3 nodes, W = 3, R = 1, strict\nKill C\nAlice puts 1 via A\n\
        Ask: Saved?\nAnswer: whether Alice's put is saved before the next step\n\
        Ask: Held?\nAnswer: what C holds before the next step\n\
        Restart C\nBob puts 2 via A\nBob gets via A\nAsk: Read?\nAnswer: whether Bob's get succeeds";
    let problem = StoryProblem::read(story).expect("a problem");
    let [Some(saved), Some(held), None] = problem.reasons() else {
        panic!("{:?}", problem.reasons())
    };
    for reason in [saved, held] {
        assert!(reason.contains("C was down") && !reason.contains("Bob"), "{reason}");
        assert!(!sheet(story).join("\n").contains(reason));
    }
}

#[test]
fn an_open_question_is_printed_in_its_place_and_keeps_the_problems_identity() {
    let marked = "3 nodes\nAlice puts 1 via A\nAsk: Saved?\nAnswer: whether Alice's put is saved\n";
    let story = format!("{marked}Ask: Why?\nKill C");
    assert_eq!(sheet(&story)[1..], ["Alice puts 1 via A", "Saved?", "Kill C", "Why?"]);
    let [with, without] = [format!("{marked}Ask: Why?"), marked.to_owned()]
        .map(|it| StoryProblem::read(&it).expect("a problem"));
    assert_eq!((with.key(), with.questions.len()), (without.key(), 1));
    assert!(with.given_on_screen(None).contains(&Given::OpenQuestion("Why?".to_owned())));
}
