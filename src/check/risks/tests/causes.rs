//! Takes away the fault and the setting that each example blames, and sees its harm go.

use super::{assess, setup};
use crate::check::risks::search::is_convicted;
use crate::check::risks::{Cause, Fault, Risk, RiskAnswer, STEPS_MAX};
use crate::dynamo::policy::{PRESETS, Policy, QuorumMode, Versioning};
use crate::dynamo::quorum::level::Level;
use crate::sim::command::Command;
use crate::sim::story::Story;

fn shows(risk: Risk, story: &Story) -> bool {
    let played = story.play(STEPS_MAX);
    is_convicted(risk, &played.history, played.ledger())
}

/// Returns `story` without the steps of `fault`, or `None` if it has none.
fn without_fault(story: &Story, fault: Fault) -> Option<Story> {
    let is_fault = |command: &Command| match fault {
        Fault::Mild | Fault::PutUnderWay => matches!(command, Command::Link(_)),
        Fault::NodesDown => matches!(command, Command::Kill(_)),
        Fault::Failover => matches!(command, Command::Kill(_) | Command::Promote(..)),
        Fault::WrongClock => command.clock_owner().is_some(),
        Fault::LostDisks => matches!(command, Command::Wipe(..)),
    };
    let mut edited = story.clone();
    for step in story.steps().iter().filter(|it| is_fault(&it.command)) {
        edited.remove(step.id);
    }
    (edited != *story).then_some(edited)
}

/// Returns `story` without the setting that `cause` names, or `None` if it names only how many nodes a fault must hit.
fn without_setting(story: &Story, cause: Cause) -> Option<Story> {
    let mut edited = story.clone();
    let policy = &mut edited.setup.policy;
    match cause {
        Cause::Gap | Cause::OtherReplicas => policy.quorum.r = Level::All,
        Cause::FollowerBehind => policy.quorum.r = Level::Leader,
        Cause::StandIns | Cause::NodeCountsTwice | Cause::ReplicaCountsTwice => {
            policy.quorum_mode = QuorumMode::Strict;
        }
        Cause::OlderPutWins | Cause::HigherTimestamp | Cause::HigherCounter => {
            policy.versioning = Versioning::DottedVersionVector;
        }
        Cause::EarlyNotFound => policy.notfound_ok = false,
        _ => return None,
    }
    Some(edited)
}

#[test]
fn without_its_cause_an_examples_harm_goes() {
    let (mut checked, mut faults) = (0, Vec::new());
    for preset in PRESETS.iter().map(|it| it.name) {
        let usual = Policy::of_new_cluster(preset);
        let strict = Policy { quorum_mode: QuorumMode::Strict, ..usual.clone() };
        let mut fast = strict.clone();
        (fast.quorum.r, fast.quorum.w) = (Level::Count(1), Level::Count(1));
        for policy in [usual, strict, fast] {
            for it in assess(preset, &setup(policy, 6, 1)) {
                let (RiskAnswer::Yes(fault, cause), Some(story)) = (it.answer, &it.story) else {
                    continue;
                };
                // For a request that fails, the cause says only why it takes so many faults.
                let is_failure = matches!(it.risk, Risk::PutFails | Risk::GetFails);
                let edits = [
                    without_fault(story, fault),
                    without_setting(story, cause).filter(|_| !is_failure),
                ];
                // Two puts at once overwrite each other on a leader, whatever the settings.
                let is_bare = edits.iter().all(Option::is_none) && cause != Cause::LaterArrival;
                let stays = edits
                    .each_ref()
                    .map(|edit| edit.as_ref().is_some_and(|edit| shows(it.risk, edit)));
                checked += edits.iter().flatten().count();
                if is_bare || stays.contains(&true) {
                    faults
                        .push(format!("{preset}, {:?}: {fault:?}, {cause:?}: {stays:?}", it.risk));
                }
            }
        }
    }
    assert!(faults.is_empty() && checked > 50, "{checked}:\n{}", faults.join("\n"));
}
