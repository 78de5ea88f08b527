//! Runs a script step by step and records the history.

mod held;
mod live;
mod moment;
mod performance;
mod performer;
mod player;
mod remarks;
mod trial;

pub(crate) use live::LiveScript;
pub use moment::ScriptMoment;
pub use performance::Performance;
pub use player::{Player, RunLimits};
pub(super) use trial::trial;

use super::compile;
use super::compiled::{ContextSource, Scenario, Task, Traffic, When};
use super::duration::write_us;
use super::error::{Problem, ProblemKind};
use super::expect::{Finding, Observed, OpIndex, Watches, finished};
use super::format;
use super::place::{Path, Segment};
use crate::checked::narrow;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::Policy;
use crate::dynamo::value::Value;
use crate::limits::PLAYED_BYTES_MAX;
use crate::sim::command::{ClientOp, Command, Invocation, Restoration, WriteContext};
use crate::sim::history::{History, Limit};
use crate::sim::ledger::Ledger;
use crate::sim::trace::{TraceKind, place};
use crate::sim::traffic::Shop;
use crate::sim::world::Health;
use crate::time::SimTime;
use performer::Goal;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The result of running a script.
#[non_exhaustive]
pub struct Played {
    /// The run, with its cursor at the end.
    pub history: History,
    /// When the script ended, which may be after the last event.
    pub ended_at: SimTime,
    /// The results of the expectations, in order.
    pub checked: Vec<CheckedExpectation>,
    /// Warnings about the file, followed by warnings from the run.
    pub warnings: Vec<Problem>,
    /// The script's name for each operation.
    pub op_names: BTreeMap<OpId, String>,
}

/// An expectation that was checked.
#[derive(Clone, Debug)]
pub struct CheckedExpectation {
    /// The 0-based index of the script step.
    pub step: usize,
    /// The expectation, or `None` for a step's implicit check.
    pub(crate) expected: Option<format::Expect>,
    pub finding: Finding,
}

impl Played {
    /// Returns true if every expectation held.
    pub fn held(&self) -> bool {
        self.checked.iter().all(|checked| checked.finding.held)
    }
}

/// Runs the whole script and checks its expectations.
pub fn play(scenario: &Scenario) -> Played {
    play_within(scenario, PLAYED_BYTES_MAX)
}

/// Runs until exactly `until`, skipping any steps that would come later.
pub fn play_until(scenario: &Scenario, until: SimTime) -> Played {
    run(scenario, RunLimits { until: Some(until), ..RunLimits::of_bytes(PLAYED_BYTES_MAX) })
}

/// Runs the script with a memory limit in bytes.
pub fn play_within(scenario: &Scenario, bytes_most: u64) -> Played {
    run(scenario, RunLimits::of_bytes(bytes_most))
}

/// Works like [`play`], but ends the run after `steps_most` steps of the simulation. Use it for files that you don't trust
/// to end soon.
pub fn play_at_most(scenario: &Scenario, steps_most: u64) -> Played {
    run(scenario, RunLimits { steps: steps_most, ..RunLimits::of_bytes(PLAYED_BYTES_MAX) })
}

fn run(scenario: &Scenario, limits: RunLimits) -> Played {
    let mut player = Player::new(scenario, limits);
    while !player.go_on(scenario, u64::MAX) {}
    player.played(scenario)
}

/// Applies script steps to a history.
struct Runner<'r> {
    history: &'r mut History,
    script: &'r mut ScriptState,
}

/// A running script's progress and the operations it has started.
#[derive(Clone, Debug, Default)]
struct ScriptState {
    ledger: Ledger,
    /// The script's operations, indexed by [`OpIndex`].
    ops: Vec<OpId>,
    /// The time that the script has reached, which is that of the previous step.
    at: SimTime,
    /// The state of the `once`, `always` and `most_siblings` expectations.
    watches: Watches,
    /// The time at which the run is cut off.
    until: Option<SimTime>,
    /// Whether the script tried to go past `until`.
    is_cut: bool,
    /// The time at which to pause and return to the caller.
    pauses_at: Option<SimTime>,
    /// The location of the steps in the file.
    place: Path,
    warnings: Vec<Problem>,
}

impl ScriptState {
    fn observed<'a>(&'a self, history: &'a History) -> Observed<'a> {
        let Self { ledger, ops, at, watches, .. } = self;
        Observed {
            history,
            ledger,
            ops,
            at: *at,
            chosen: &[],
            watches,
            is_moment: false,
            work: None,
        }
    }
}

impl Runner<'_> {
    fn observed(&self) -> Observed<'_> {
        self.script.observed(self.history)
    }

    /// Checks the expectations that apply after every event, such as `once` and `always`.
    fn watch(&mut self) {
        if self.script.watches.is_empty() {
            return;
        }
        self.script.ledger.catch_up(self.history.trace());
        let mut watches = std::mem::take(&mut self.script.watches);
        let now = self.history.world().now();
        watches.look(Observed { at: self.script.at.max(now), ..self.observed() });
        self.script.watches = watches;
    }

    fn warn(&mut self, step: usize, field: &str, sentence: String) {
        let mut path = self.script.place.clone();
        path.0.extend([Segment::Item(step), Segment::Field(field.to_owned())]);
        self.script.warnings.push(Problem::new(ProblemKind::Warning, path, sentence));
    }

    fn time_of(&mut self, when: When, step: usize) -> SimTime {
        if let When::At(at) = when
            && at < self.script.at
        {
            let (at, now) = (write_us(at.as_us()), write_us(self.script.at.as_us()));
            self.warn(step, "at", format!("{at} had already passed, so the step ran at {now}"));
        }
        match when {
            When::At(at) => at.max(self.script.at),
            When::After(length) => self.script.at + length,
        }
    }

    /// Returns what the task waits for, or `None` if it isn't a wait.
    fn goal_of(&self, task: &Task) -> Option<Goal> {
        match task {
            Task::Advance(length) => Some(Goal::Time(self.script.at + *length)),
            Task::UntilTime(time) => Some(Goal::Time(*time)),
            Task::UntilIdle => Some(Goal::Idle),
            Task::UntilOp(op) => self.script.ops.get(*op as usize).copied().map(Goal::End),
            Task::UntilConverged { key, within } => {
                Some(Goal::Converged(key.clone(), self.script.at + *within))
            }
            Task::UntilHolds(claim) => Some(Goal::Holds(Rc::clone(claim))),
            _ => None,
        }
    }

    /// Advances the run toward `goal`. Returns `None` if it stops early, because it runs out of `steps` or has to pause.
    /// Otherwise returns `Some`. That holds a finding if the goal was unreachable, or was a convergence check.
    fn advance_to(&mut self, goal: &Goal, steps: &mut u64) -> Option<Option<Finding>> {
        let last = match goal {
            Goal::Time(time) | Goal::Converged(_, time) => *time,
            Goal::Idle | Goal::End(_) | Goal::Holds(_) => SimTime(u64::MAX),
        };
        let is_ended = loop {
            if self.is_met(goal) {
                break false;
            }
            let next = self.history.next_at();
            if next.is_none_or(|next| next > last) {
                break true;
            }
            let pause = next.zip(self.script.pauses_at);
            if *steps == 0 || pause.is_some_and(|(next, pause)| next > pause) {
                return None;
            }
            *steps -= 1;
            if !self.step() {
                break true;
            }
        };
        self.script.ledger.catch_up(self.history.trace());
        if let Goal::Time(time) = goal {
            if self.script.pauses_at.is_some_and(|pause| *time > pause) {
                return None;
            }
            self.script.is_cut |= self.script.until.is_some_and(|until| *time > until);
            let time = self.script.until.map_or(*time, |until| until.min(*time));
            self.script.at = self.script.at.max(time);
            return Some(None);
        }
        if is_ended && matches!(goal, Goal::Idle | Goal::End(_) | Goal::Holds(_)) {
            let is_manual = self.history.world().cluster().manual;
            return Some(Some(Finding::failed(unreached_goal(goal, is_manual))));
        }
        self.script.at = self.script.at.max(self.history.world().now());
        let finding = match goal {
            Goal::Converged(key, _) => {
                let held = self.observed().has_converged(key);
                let found = if held { "converged" } else { "diverged" };
                let at = write_us(self.script.at.as_us());
                Some(Finding::of(held, format!("{found} at {at}")))
            }
            _ => None,
        };
        Some(finding)
    }

    fn is_met(&mut self, goal: &Goal) -> bool {
        match goal {
            Goal::Time(_) => false,
            Goal::Idle => self.history.world().is_quiet(),
            Goal::End(op) => {
                let clients = self.history.world().clients();
                !clients.iter().any(|client| client.pending.contains_key(op))
            }
            Goal::Converged(key, _) => self.observed().has_converged(key),
            Goal::Holds(claim) => {
                self.script.ledger.catch_up(self.history.trace());
                let at = self.script.at.max(self.history.world().now());
                claim.finding(Observed { at, ..self.observed() }).0.held
            }
        }
    }

    /// Processes the next event. Returns false if there is none before the cutoff.
    fn step(&mut self) -> bool {
        let next = self.history.next_at();
        if next.zip(self.script.until).is_some_and(|(next, until)| next > until) {
            self.script.is_cut = true;
            return false;
        }
        let has_gone_on = self.history.step();
        if has_gone_on {
            self.watch();
        }
        has_gone_on
    }

    fn command(&mut self, command: Command) {
        // Process due events one at a time first, so that the watches see every event.
        while self.history.next_at().is_some_and(|next| next <= self.script.at) && self.step() {}
        self.history.act(self.script.at, command);
        self.watch();
        // Finish zero-delay events before the next script step.
        if self.history.world().is_manual() {
            let mut steps = u64::MAX;
            self.advance_to(&Goal::Time(self.script.at), &mut steps);
        }
        self.script.ledger.catch_up(self.history.trace());
    }

    fn perform(&mut self, task: &Task, step: usize) -> Option<Finding> {
        match task {
            Task::Command(command) => {
                self.check_replacement(command, step);
                if let Some(finding) = self.check_message(command, step) {
                    return Some(finding);
                }
                let before = self.history.world().trace_length();
                self.command(command.clone());
                self.check_handoff(command, before, step);
            }
            Task::Set { rules, policy } => {
                let now = self.history.world().cluster();
                let nodes = narrow::<u16>(now.view.members.len());
                let changed = compile::changed_policy(rules, &now.policy, nodes);
                let policy = changed.map_or_else(|| policy.clone(), Box::new);
                self.command(Command::Set(policy));
            }
            Task::Invoke { invocation, context } => self.invoke(invocation, context, step),
            Task::Expect { claim, .. } => {
                let (finding, work) = claim.finding(self.observed());
                self.script.warnings.append(&mut work.warnings.into_inner());
                return Some(finding);
            }
            Task::Restore { nodes, as_of, key } => {
                return self.restore(nodes, *as_of, key.as_ref(), step);
            }
            Task::Deliver { op, to, with_reply, traffic } => {
                return self.deliver(*op, to, *with_reply, *traffic);
            }
            Task::Reply { op, from } => {
                return self.each_held(*op, from, Traffic::Request, true, Command::Deliver);
            }
            Task::DropRequests { op, to, traffic } => {
                return self.each_held(*op, to, *traffic, false, Command::Drop);
            }
            Task::DropAnswers { op, from, traffic } => {
                return self.each_held(*op, from, *traffic, true, Command::Drop);
            }
            Task::TimeOut(op) => {
                let op = self.script.ops.get(*op as usize).copied()?;
                self.command(Command::TimeOut(op));
            }
            // `goal_of` handles waits.
            Task::Advance(_)
            | Task::UntilIdle
            | Task::UntilOp(_)
            | Task::UntilTime(_)
            | Task::UntilConverged { .. }
            | Task::UntilHolds(_) => {}
            Task::Finish { op, repairs, reaps, nothing } => {
                let expected = if *nothing { Some(&[][..]) } else { repairs.as_deref() };
                let reaps = if *nothing { Some(false) } else { *reaps };
                return self.finish(*op, expected, reaps);
            }
        }
        None
    }

    fn invoke(&mut self, invocation: &Invocation, context: &ContextSource, step: usize) {
        let mut invocation = invocation.clone();
        if let (
            ContextSource::Operation(op),
            ClientOp::Put { context, value, condition: None, .. },
        ) = (context, &mut invocation.operation)
        {
            let known = self.observed().op(*op).and_then(|op| op.record.as_ref());
            *context =
                WriteContext::Given(known.map(|record| record.clock.clone()).unwrap_or_default());
            self.check_context(*op, *value == Value::Tombstone, step);
            if let Some(source) = self.observed().op(*op).map(|it| it.op) {
                self.history.name_context(invocation.clone(), source);
            }
        }
        self.script.ops.push(self.history.world().next_op());
        self.command(Command::Invoke(invocation));
    }

    fn finish(
        &mut self,
        op: OpIndex,
        repairs: Option<&[NodeId]>,
        reaps: Option<bool>,
    ) -> Option<Finding> {
        let number = self.script.ops.get(op as usize).copied()?;
        let before = self.history.world().trace_length();
        self.command(Command::Finish(number));
        let (mut repaired, mut reaped) = (Vec::new(), false);
        let happened = self.history.trace();
        for event in &happened[place(happened, before)..] {
            match &event.kind {
                TraceKind::Noted(_, Note::Repairs { replicas, .. }) => {
                    repaired.extend(replicas.iter().map(|replica| replica.holder));
                }
                TraceKind::Noted(_, Note::Reaps { .. }) => reaped = true,
                _ => {}
            }
        }
        finished(self.observed(), (&repaired, repairs), (reaped, reaps))
    }

    /// Rolls the nodes' disks back to `as_of`. Fails if that's in the future, and skips nodes that aren't
    /// down.
    fn restore(
        &mut self,
        nodes: &[NodeId],
        as_of: SimTime,
        key: Option<&Rc<str>>,
        step: usize,
    ) -> Option<Finding> {
        if as_of > self.script.at {
            let (then, now) = (write_us(as_of.as_us()), write_us(self.script.at.as_us()));
            let found =
                format!("can't restore from {then}: the time is only {now}; write an earlier time");
            return Some(Finding::failed(found));
        }
        let mut restoration =
            Restoration::of(&self.history.world_as_of(as_of), nodes, as_of, key.cloned());
        restoration.disks.retain(|(node, backup)| {
            let obstacle = self.obstacle(*node, as_of, backup.is_some());
            let is_free = obstacle.is_none();
            obstacle.into_iter().for_each(|sentence| self.warn(step, "restore", sentence));
            is_free
        });
        if !restoration.disks.is_empty() {
            self.command(Command::Restore(restoration));
        }
        None
    }

    /// Returns the reason why a node's disk can't be restored, if any.
    fn obstacle(&self, node: NodeId, as_of: SimTime, has_backup: bool) -> Option<String> {
        let world = self.history.world();
        let name = world.names().node(node);
        let health = world.hosts().get(usize::from(node.0)).map(|host| host.health);
        if health != Some(Health::Down) {
            let is = if health == Some(Health::Paused) { "is paused" } else { "is up" };
            return Some(format!(
                "\"{name}\" {is}, so its disk is in use; crash it, restore it, then restart it"
            ));
        }
        let then = write_us(as_of.as_us());
        (!has_backup)
            .then(|| format!("\"{name}\" didn't exist at {then}, so its disk is unchanged"))
    }
}

const LESS_TRAFFIC: &str = "use fewer visits or carts, or close the shop earlier";

/// Returns a message if the run hit its step or memory limit.
fn ended_by(history: &History) -> Option<String> {
    let limit = history.limit()?;
    let world = history.edge_world();
    let (at, steps) = (write_us(world.now().as_us()), history.edge().0);
    Some(match limit {
        Limit::Steps => {
            let cure = if world.shop().is_some_and(Shop::is_busy) {
                LESS_TRAFFIC.to_owned()
            } else {
                rounds(&world.cluster().policy)
            };
            format!("the run hit the limit of {steps} steps at {at}; {cure}")
        }
        Limit::Bytes => {
            let what = match history.bytes_of_copies() > history.bytes() / 2 {
                true if world.shop().is_some() => LESS_TRAFFIC,
                true => "cluster snapshots take most of it, so use fewer nodes or keys",
                false => "the trace takes most of it, so use fewer requests or a shorter script",
            };
            let size = history.bytes() >> 20;
            format!("the run hit the memory limit (about {size} MB) at {at}; {what}")
        }
    })
}

/// Returns the message for a run that ran out of events before reaching `goal`.
fn unreached_goal(goal: &Goal, is_manual: bool) -> String {
    let still = match goal {
        Goal::End(_) => "the operation hasn't finished",
        Goal::Holds(_) => "the condition was never met",
        _ => "the cluster isn't idle",
    };
    match is_manual {
        true => format!("{still}, and a manual network delivers nothing automatically"),
        false => format!("{still}, and no events are left"),
    }
}

/// Returns advice on using fewer steps: to run gossip and anti-entropy less often if they're on, or else to shrink the
/// run.
fn rounds(policy: &Policy) -> String {
    let all = [
        (policy.gossip.is_some(), "\"gossip\""),
        (policy.anti_entropy.is_some(), "\"anti_entropy\""),
    ];
    let names: Vec<&str> =
        all.into_iter().filter(|(is_on, _)| *is_on).map(|(_, name)| name).collect();
    match names.as_slice() {
        [] => "use fewer requests, fewer nodes or a shorter script".to_owned(),
        names => {
            let names = names.join(" and ");
            format!("run {names} less often, or use fewer nodes")
        }
    }
}
