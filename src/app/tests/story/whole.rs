//! The rows are the whole story: typed again as the list shows them, they give the same results.

use super::text::{panel, type_text, words};
use super::{last_reply, requests, rows, verdicts};
use crate::app::story::TextMsg;
use crate::app::tests::live::{ALICE, BOB, click, dice, pick, request, workbench};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, update};
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::effort;
use crate::sim::command::Command;
use proptest::test_runner::TestRng;

const LINKS: [&str; 4] =
    ["sloppy=off&w=1&r=1", "workbench", "sloppy=off&w=1&r=1&values=numbers", "preset=riak&r=1&w=1"];

/// Returns a few presses. Most leave a replica behind, so that Play has something to repair.
fn presses(dice: &mut TestRng) -> Vec<Msg> {
    let (client, node) = (pick(dice, &[ALICE, BOB]), pick(dice, &[1, 2, 3]));
    let [put, get] = [ClientMsg::Put, ClientMsg::Get].map(|it| Msg::Client(client, it));
    let [kill, restart] = [ClusterMsg::Crash(node), ClusterMsg::restart(node)].map(Msg::from);
    let play = Msg::from(TimeMsg::Play);
    let all = [
        vec![put.clone()],
        vec![get.clone()],
        vec![play.clone()],
        vec![kill.clone()],
        vec![kill.clone(), put.clone(), restart.clone(), get.clone()],
        vec![kill, put.clone(), restart, play.clone(), get.clone()],
        vec![ClusterMsg::Split.into(), put, ClusterMsg::heal().into(), play, get],
    ];
    pick(dice, &all)
}

fn results(model: &Model) -> Vec<(Option<Outcome>, Vec<Value>)> {
    let result = |it: &crate::sim::ledger::OpRecord| {
        let read = it.record.iter().filter(|_| !it.is_write()).flat_map(|it| it.values());
        (it.outcome, read.cloned().collect())
    };
    requests(model).iter().map(result).collect()
}

fn has_wait(model: &Model) -> bool {
    model.history().commands().iter().any(|it| matches!(*it.command, Command::Wait(_)))
}

#[test]
fn the_rows_typed_again_give_the_same_results() {
    let (cases, mut during, mut waits) = (effort::small_or(8, 120), 0, 0);
    for (seed, link) in (0..cases).zip(LINKS.into_iter().cycle()) {
        let (dice, mut model) = (&mut dice(seed), workbench(link));
        request(&mut model, ALICE, ClientMsg::Put);
        for msg in (0..4).flat_map(|_| presses(dice)).collect::<Vec<_>>() {
            let is_hasty =
                matches!(msg, Msg::Client(..)) && pick(dice, &Vec::from_iter(0..40)) == 0;
            if is_hasty { drop(update(&mut model, msg)) } else { click(&mut model, msg) }
        }
        click(&mut model, TimeMsg::Frame(0));
        if rows(&model).iter().any(|it| it.is_during) {
            during += 1;
            continue;
        }
        waits += u8::from(has_wait(&model));
        update(&mut model, TextMsg::Open);
        let text = panel(&model).text;
        let setup = text.split("\n\n").next().unwrap_or_default();
        // The nodes that a client fell back on are a result, like the one at the row's end.
        let lines = words(&model);
        let lines = Vec::from_iter(lines.iter().filter_map(|it| it.split(", then ").next()));
        let typed = format!("{setup}\n\n{}", lines.join("\n"));
        let mut again = workbench("workbench");
        type_text(&mut again, &typed);
        assert_eq!(results(&again), results(&model), "seed {seed}:\n{typed}\n\n{text}");
    }
    println!("{cases} cases: {waits} with a wait, {during} skipped for a press during a request");
    assert!(waits >= effort::small_or(1, cases / 5) && during <= effort::small_or(4, cases / 4));
}

#[test]
fn play_at_rest_adds_a_wait_that_undo_takes_back() {
    let mut model = workbench("sloppy=off&w=1&r=1");
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::Crash(2));
    request(&mut model, ALICE, ClientMsg::Put);
    click(&mut model, ClusterMsg::restart(2));
    click(&mut model, TimeMsg::Play);
    assert!(has_wait(&model) && rows(&model).len() == 5);
    click(&mut model, BranchMsg::Undo);
    request(&mut model, BOB, ClientMsg::Get);
    assert_eq!((last_reply(&model), verdicts(&model)), (vec!["milk".into()], vec!["stale-read"]));
}

#[test]
fn a_row_shows_a_gap_of_a_second_or_more() {
    let mut model = workbench("workbench");
    type_text(&mut model, "Ida puts 1\n30 s later: Ida gets\n20 ms later: Ida gets");
    let later = Vec::from_iter(words(&model).iter().map(|it| it.contains("later")));
    assert_eq!(later, [false, true, false]);
}
