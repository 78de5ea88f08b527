//! Makes each change that **Why?** names as a user would, and checks that the request then has the result that it stated.

use super::text::type_text;
use super::{add_and_put, requests, rows, set_up};
use crate::app::tests::live::{ALICE, BOB, click, dice, pick, request, workbench};
use crate::app::tests::run_forks;
use crate::app::{ClientMsg, ClusterMsg, Model, WhyMsg, update};
use crate::check::why::{Answer, Change, Fact, Inquiry, Parameter, Rule};
use crate::dynamo::policy::{Knob, KnobValue};
use crate::effort;
use crate::sim::ledger::OpRecord;
use crate::sort::Sorted;
use proptest::test_runner::TestRng;

const SYSTEMS: [&str; 5] = ["Dynamo", "Riak", "Cassandra", "MySQL", "DynamoDB"];
const NODES: [&str; 4] = ["A", "B", "C", "D"];

#[derive(Clone, Debug)]
struct Case {
    setup: String,
    /// One line for each row. A line that the user deleted is empty.
    steps: Vec<String>,
    /// What the user changed in Setup.
    settings: Vec<ClusterMsg>,
}

impl Case {
    fn random(system: &str, dice: &mut TestRng) -> Self {
        let has_leader = ["MySQL", "DynamoDB"].contains(&system);
        let setup = if has_leader {
            format!("{system}, 3 nodes, W = {}", pick(dice, &[1, 1, 2]))
        } else {
            let (w, r) = (pick(dice, &[1, 1, 2, 3]), pick(dice, &[1, 1, 2, 3]));
            let rule = pick(dice, &["", ", strict", ", hinted handoff off", ", read repair off"]);
            format!("{system}, 4 nodes, W = {w}, R = {r}{rule}\nring from 0 to 359\nx at 350")
        };
        let nodes = &NODES[..if has_leader { 3 } else { 4 }];
        let (mut steps, mut down) = (Vec::new(), Vec::new());
        let length = pick(dice, &[3, 4, 5, 6, 7]);
        for value in 1..=length {
            let (client, node) = (pick(dice, &["Ida", "Ida", "Joe"]), pick(dice, nodes));
            let via = if has_leader { String::new() } else { format!(" via {node}") };
            let kind = match value {
                1 => "put",
                _ if value == length => pick(dice, &["get", "get", "get", "put"]),
                _ => pick(dice, &["put", "put", "get", "fault", "fault"]),
            };
            steps.push(match kind {
                "put" => format!("{client} puts {value}{via}"),
                "get" => format!("{client} gets{via}"),
                _ if down.len() > usize::from(pick(dice, &[false, true])) => {
                    format!("Restart {}", down.remove(0))
                }
                _ if down.contains(&node) => format!("{client} gets{via}"),
                _ => {
                    down.push(node);
                    format!("Kill {node}")
                }
            });
        }
        Self { setup, steps, settings: Vec::new() }
    }

    fn play(&self, seed: u64) -> Model {
        let mut model = workbench("workbench");
        let text = format!("{}\nseed = {seed}\n{}", self.setup, self.steps.join("\n"));
        type_text(&mut model, &text);
        let lines = self.steps.iter().filter(|it| !it.is_empty());
        assert_eq!(rows(&model).len(), lines.count(), "{text}");
        self.settings.iter().for_each(|it| set_up(&mut model, it.clone()));
        model
    }

    /// Returns the case with `change`. Returns `None` unless that changes a setting or takes a fault away.
    fn edited(&self, model: &Model, change: &Change) -> Option<Self> {
        let (mut case, rows) = (self.clone(), rows(model));
        let mut delete_fault = |event: u32| {
            let row = rows.iter().position(|it| it.events.contains(&event))?;
            rows[row].request.is_none().then(|| case.steps[row].clear())
        };
        match change {
            Change::Quorum(op, count) => {
                let row = rows.iter().position(|it| it.request == Some(op.0))?;
                let letter = if case.steps[row].contains("gets") { "R" } else { "W" };
                case.steps[row] += &format!(" with {letter} = {count}");
            }
            Change::Skip(events) => events.iter().try_for_each(|it| delete_fault(*it))?,
            Change::KeepUp(kills) => kills.iter().try_for_each(|it| delete_fault(it.0))?,
            Change::NoFaults => case.steps.retain(|it| !it.starts_with("Kill")),
            Change::Rule(rule) => case.settings.push(setting(*rule)),
            Change::Undo(undo) => {
                undo.commands().try_for_each(|it| delete_fault(it.event))?;
                for adjustment in undo.adjustments() {
                    let before = &adjustment.before;
                    case.settings.push(match adjustment.parameter {
                        Parameter::Count(it) => ClusterMsg::SetCount(it, it.level(before.quorum)),
                        Parameter::Knob(it) => ClusterMsg::SetKnob(it, it.value(before)),
                        Parameter::N | Parameter::Capacity => return None,
                    });
                }
            }
            _ => return None,
        }
        Some(case)
    }
}

fn setting(rule: Rule) -> ClusterMsg {
    let (knob, value) = match rule {
        Rule::Strict => return ClusterMsg::SetSloppy(false),
        Rule::Sloppy => return ClusterMsg::SetSloppy(true),
        Rule::ReadRepair => (Knob::ReadRepair, KnobValue::Word("async")),
        Rule::BlockingRepair => (Knob::ReadRepair, KnobValue::Word("blocking")),
        Rule::Hints => (Knob::HintedHandoff, KnobValue::Flag(true)),
        Rule::NoHintWindow => (Knob::MaxHintWindow, KnobValue::Duration(None)),
        Rule::AntiEntropy(every) => (Knob::AntiEntropy, KnobValue::Duration(Some(every))),
        Rule::KeepTombstones => (Knob::TombstoneGrace, KnobValue::Duration(None)),
        Rule::VectorClocks => (Knob::Versioning, KnobValue::Word("dotted-version-vector")),
    };
    ClusterMsg::SetKnob(knob, value)
}

fn ask_about_last_request(model: &mut Model) {
    let last = requests(model).pop().expect("a request");
    update(model, WhyMsg::AskAbout(last.op.0));
    run_forks(model);
}

fn inquiry(model: &Model) -> &Inquiry {
    &model.run.overlays.why.as_ref().expect("an explanation").inquiry
}

/// Lists the changes that the explanation names, in its steps or below them, each with the result that it states.
fn claims(inquiry: &Inquiry) -> Vec<(&Change, &Answer)> {
    let proofs = inquiry.steps().into_iter().flatten().filter_map(|it| it.proof.as_ref());
    let changes = proofs.chain(inquiry.alternatives().map(|it| it.0));
    changes.filter_map(|it| Some((it, inquiry.trial(it)?.answer.as_ref()?))).collect()
}

/// Returns the result of `request`, in the form of `stated`.
fn result(request: &OpRecord, stated: &Answer) -> Answer {
    if request.is_acknowledged() && matches!(stated, Answer::Values(_)) {
        let mut values = Vec::from_iter(request.record.iter().flat_map(|it| it.values()).cloned());
        values.order();
        return Answer::Values(values);
    }
    Answer::Outcome(request.outcome)
}

#[test]
fn an_edit_gives_the_result_that_why_stated() {
    let (mut checked, mut varying, mut wrong) = (0, 0, Vec::new());
    for (seed, system) in (0..effort::small_or(15, 200)).zip(SYSTEMS.into_iter().cycle()) {
        let case = Case::random(system, &mut dice(seed));
        let mut model = case.play(1);
        ask_about_last_request(&mut model);
        for (change, stated) in claims(inquiry(&model)) {
            let Some(edited) = case.edited(&model, change) else { continue };
            if !matches!(stated, Answer::Values(_) | Answer::Outcome(_)) {
                continue;
            }
            let results = [1, 2, 3, 4].map(|seed| {
                result(&requests(&edited.play(seed)).pop().expect("a request"), stated)
            });
            checked += 1;
            if results.iter().any(|it| *it != results[0]) {
                varying += 1;
            } else if results[0] != *stated {
                wrong.push(format!("{case:?}\n{edited:?}\n{stated:?}, not {:?}", results[0]));
            }
        }
    }
    println!("{checked} claims, of which {varying} vary with the seed");
    assert!(wrong.is_empty(), "{} of {checked}:\n{}", wrong.len(), wrong.join("\n\n"));
    assert!(checked >= effort::small_or(5, 100));
    assert!(effort::is_small() || 10 * varying < checked);
}

fn blames_setting(model: &Model) -> bool {
    let mut steps = inquiry(model).steps().expect("steps").iter();
    steps.any(|it| {
        !it.is_background() && matches!(&it.fact, Fact::Action(it, _) if it.adjustment().is_some())
    })
}

#[test]
fn a_low_w_is_not_blamed_for_the_cart_that_alice_put() {
    let mut model = workbench("workbench");
    click(&mut model, ClusterMsg::SetQuorum { n: 3, r: 2, w: 1 });
    request(&mut model, ALICE, ClientMsg::Put);
    add_and_put(&mut model, ALICE, "eggs");
    request(&mut model, BOB, ClientMsg::Get);
    ask_about_last_request(&mut model);
    assert!(!blames_setting(&model));
    let lead = model.run.overlays.why.as_ref().and_then(|it| it.panel.lead.clone());
    assert!(lead.is_some_and(|it| it.contains("Alice put “milk, eggs”")));
}

fn explanation(story: &str) -> (Model, String) {
    let mut model = workbench("workbench");
    type_text(&mut model, story);
    ask_about_last_request(&mut model);
    let panel = &model.run.overlays.why.as_ref().expect("an explanation").panel;
    let causes = panel.light.causes.iter().map(|it| &*it.text);
    let text = Vec::from_iter(panel.lead.as_deref().into_iter().chain(causes)).join(" ");
    (model, text)
}

#[test]
fn a_put_that_replaced_another_across_a_partition_is_explained_by_its_context() {
    let (model, text) = explanation(
        "W = 1\nSplit: A, B | C\nUma puts tea via A\nUma puts jam via C\nHeal\nUma gets with R = 3",
    );
    assert!(!blames_setting(&model) && text.contains("context"), "{text}");
}

#[test]
fn a_deletes_own_timestamp_is_named_as_a_deletes() {
    let (_, text) = explanation("Cassandra\nUma puts 7\nUma deletes with timestamp 9\nUma gets");
    assert!(text.contains("delete's timestamp") && !text.contains("9 µs, or 9 µs"), "{text}");
}
