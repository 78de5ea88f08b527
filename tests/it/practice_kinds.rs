//! Questions on partitions, Merkle trees and last write wins, against solvers that read only their text.

use crate::app::{LessonMsg, update};
use crate::depiction::{AnswerForm, LessonPart};
use crate::tests::it::app_lessons::reveal;
use crate::tests::it::practice::{KINDS, assert_agrees, look_up, numbers, question, text};

/// Returns the node names in a text. They're single capitals up to J.
fn nodes(text: &str) -> Vec<&str> {
    let words = text.split(|letter: char| !letter.is_alphabetic());
    words.filter(|word| word.len() == 1 && ("A"..="J").contains(word)).collect()
}

fn solve_partition(say: &str, ask: &str) -> (String, Vec<String>) {
    let parts: Vec<&str> = say.split(" with ").collect();
    let replicas = nodes(parts[0].split_once(" are ").expect("replicas").1);
    let [r, w] = numbers(parts[1])[..] else { panic!("R and W in {say}") };
    let needed = (r * i64::from(ask.contains("read"))).max(w * i64::from(ask.contains("write")));
    let can = |side| nodes(side).iter().filter(|it| replicas.contains(it)).count() as i64 >= needed;
    let answer = match (can(parts[2]), can(parts[3])) {
        (true, true) => "Alice and Bob",
        (true, false) => "Alice",
        (false, true) => "Bob",
        (false, false) => "nobody",
    };
    (answer.to_owned(), vec![answer.to_owned(), ask.to_owned()])
}

fn solve_merkle(say: &str, _: &str) -> (String, Vec<String>) {
    let given = numbers(say.split_once(". ").expect("two sentences").0);
    let differing = &given[2..];
    let (mut compared, mut next) = (vec![(given[0], given[1])], 0);
    while let Some(&(first, last)) = compared.get(next) {
        if first < last && differing.iter().any(|cart| first <= *cart && *cart <= last) {
            let middle = (first + last) / 2;
            compared.extend([(first, middle), (middle + 1, last)]);
        }
        next += 1;
    }
    let name =
        |(a, b): &(i64, i64)| if a == b { a.to_string() } else { format!("{a}–\u{2060}{b}") };
    (Vec::from_iter(compared.iter().map(name)).join(", "), vec![compared.len().to_string()])
}

fn solve_last_write(say: &str, ask: &str) -> (String, Vec<String>) {
    let (asked, writes) = (nodes(ask), say.split_once("First").expect("writes").1.split("; then"));
    let heard = writes.enumerate().filter(|(_, write)| {
        write.contains("all") || nodes(write).iter().any(|node| asked.contains(node))
    });
    let (at, write) = heard.max_by_key(|(_, write)| numbers(write)[0]).expect("a write");
    let stamp = numbers(write)[0];
    let is_stale = numbers(say).iter().any(|other| *other > stamp);
    let value = write.split_whitespace().next().expect("a value");
    (value.to_owned(), vec![format!("write {at}"), format!("stale: {is_stale}")])
}

#[test]
fn partition_questions_agree_with_a_count_of_replicas() {
    assert_agrees("partition", solve_partition, (7, 100), 700);
}

#[test]
fn merkle_questions_agree_with_a_descent() {
    assert_agrees("merkle", solve_merkle, (5, 40), 90);
}

#[test]
fn last_write_questions_agree_with_the_highest_timestamp_heard() {
    assert_agrees("lww", solve_last_write, (5, 50), 990);
}

#[test]
fn every_wrong_option_is_explained() {
    for (kind, seed) in KINDS[3..].iter().flat_map(|kind| (0..10).map(move |seed| (kind, seed))) {
        let mut model = question(kind, seed);
        let card = model.lesson().expect("a lesson").card.clone();
        let LessonPart::Asks(AnswerForm::Choice(options)) = &card.part else { panic!("options") };
        assert_eq!(options.len(), if *kind == "consistency" { 5 } else { 4 }, "{kind} {seed}");
        for option in (0..).take(options.len()) {
            update(&mut model, LessonMsg::Choose(option));
            update(&mut model, LessonMsg::Onward);
            assert_ne!(reveal(&model).is_same, reveal(&model).because.is_some(), "{kind} {seed}");
            update(&mut model, LessonMsg::Again);
        }
    }
}

/// The question generators write the worked solution themselves, so this test checks that it leads to the engine's answer.
#[test]
fn the_working_leads_to_the_answer() {
    let kinds = ["ring", "quorum", "partition", "merkle", "lww"];
    for (kind, seed) in kinds.iter().flat_map(|kind| (0..60).map(move |seed| (*kind, seed))) {
        let mut model = question(kind, seed);
        let ((say, ask), answer) = (text(&model), look_up(&mut model));
        let working = reveal(&model).after.expect("the working").replace('\u{a0}', " ");
        let sentences: Vec<&str> = working.split(". ").collect();
        let holds = match kind {
            "ring" => {
                let mut passed = nodes(sentences[0]);
                passed.sort_unstable();
                passed.dedup();
                passed == nodes(&answer)
            }
            "quorum" if ask.contains("smallest") => working.contains(&format!("+ 1 = {answer}.")),
            "quorum" => {
                let sum = numbers(sentences[1]);
                (sum[0] - sum[1]).to_string() == answer && sum[0] - sum[1] == sum[2]
            }
            "partition" => ["Alice", "Bob"].iter().zip(&sentences).all(|(client, sentence)| {
                let fails = |verb, letter| ask.contains(verb) && sentence.contains(letter);
                answer.contains(client) != (fails("read", "< R") || fails("write", "< W"))
            }),
            "merkle" => working.contains(&format!("= {} hashes", answer.split(',').count())),
            _ => {
                let highest = numbers(&working).into_iter().max().expect("timestamps");
                working.contains(&format!("{answer} ({highest})"))
            }
        };
        assert!(holds, "{say} {ask} {answer}: {working}");
    }
}
