//! Checks a fork's result by playing its script from the start, in a plain world.

use super::witness::{Run, Witness};
use crate::check::why::{Action, ActionKind, Answer, Fact, ForkResult, Inquiry, Trial, Undo};
use crate::dynamo::value::Value;
use crate::sim::command::Command;
use crate::sim::ledger::Ledger;
use crate::sim::trace::Trace;
use crate::sim::world::World;
use crate::time::SimDuration;

/// Returns the answer in a fork, and how long its request took.
fn replay(run: &Run<'_>, trial: &Trial) -> (Answer, Option<SimDuration>) {
    let (mut world, mut trace) = (World::clone(run.history.beginning()), Trace::new());
    let commands = trial.commands.iter().map(|(at, command)| (*at, Some(command)));
    for (at, command) in commands.chain([(trial.end, None)]) {
        while world.next_event_at().is_some_and(|next| next <= at) {
            world.step(&mut trace);
        }
        if let Some(command) = command {
            world.apply(at, command, &mut trace);
        }
    }
    let ledger = Ledger::of(trace.events());
    let request = trial.question.and_then(|it| ledger.get(it.op()?));
    let took = request.and_then(|it| Some(it.completed_at?.since(it.invoked_at)));
    (
        by_name(
            trial.question.map_or(Answer::Absent, |it| it.answer(&ledger, &world, trial.end)),
            &world,
        ),
        took,
    )
}

/// Replaces the node IDs in an answer with the nodes' names. IDs can't be compared, because a replay that leaves out a join
/// numbers the nodes differently.
fn by_name(answer: Answer, world: &World) -> Answer {
    let Answer::Nodes(nodes) = answer else { return answer };
    // A node that was replaced under its name is "old D" or "old D 2".
    let name = |node| {
        Value::Text(world.names().node(node).split(' ').find(|it| *it != "old").unwrap().into())
    };
    Answer::Values(nodes.into_iter().map(name).collect())
}

/// Lists what is wrong with the alternatives that an explanation suggests. One may change nothing, or need an invalid
/// setting.
pub(super) fn faults(run: &Run<'_>, inquiry: &Inquiry) -> impl Iterator<Item = &'static str> {
    let has_conditions = run.requests.values().any(|it| it.1.needs_agreement());
    let is_refused = move |command: &Command| {
        matches!(command, Command::Set(policy) if run.policies().all(|own| own != &**policy)
            && (has_conditions && !policy.checks_conditions()
                || policy.conflict_with_clients().is_some()
                || policy.quorum.centers.has_any() && policy.conflict_with_data_centers().is_some()))
    };
    inquiry.alternatives().filter_map(move |(_, trial)| {
        let trial = trial?;
        let is_same =
            trial.answer.as_ref() == Some(inquiry.answer()) && trial.slower_by == trial.faster_by;
        let faults = [
            (is_same, "a what-if changes nothing"),
            (trial.commands.iter().any(|it| is_refused(&it.1)), "a what-if can't be set"),
        ];
        faults.into_iter().find(|it| it.0).map(|it| it.1)
    })
}

impl Witness<'_> {
    /// Plays the fork that proves this step of the explanation. Returns the fork's answer, and how long its request took.
    pub fn fork(self) -> Option<(Answer, Option<SimDuration>)> {
        let change = match &self.step.fact {
            Fact::Action(action, _) => Undo::test(std::slice::from_ref(action)),
            _ => self.step.proof.clone()?,
        };
        Some(replay(self.run, self.inquiry.trial(&change)?))
    }

    pub fn has_happened(self, action: &Action) -> bool {
        match &action.kind {
            ActionKind::Command(one, _) => self.at(action.event).command() == Some(&one.command),
            ActionKind::Setting(it) => {
                it.before != it.after
                    && (self.run.policies().any(|own| *own == *it.after)
                        || self.world().cluster().policy == *it.after)
            }
        }
    }

    pub fn ends(self, fork_result: &ForkResult) -> Option<bool> {
        let (answer, took) = self.fork()?;
        Some(match fork_result {
            ForkResult::Answer(_, told) => {
                answer == by_name(told.clone(), self.inquiry.world())
                    && told != self.inquiry.answer()
            }
            ForkResult::Obvious => answer != *self.inquiry.answer(),
            ForkResult::Sooner(_, told) => took == Some(*told),
        })
    }
}
