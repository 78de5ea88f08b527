//! Takes the possible causes from the run itself: every command before the answer, and every changed
//! setting. A fork undoes each, and then the faults together.

use super::Role;
use super::action::{self, Action, ActionKind, Undo};
use super::candidates::Candidates;
use super::evidence::Scripted;
use super::fork::EVENTS_PER_STEP;
use super::settings::{Adjustment, Origin, Parameter, nearest_preset};
use super::{Change, Fact, Obstacle, Question, Trial};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Knob, KnobValue, Policy, System};
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::ledger::OpRecord;
use crate::sim::trace::place;
use crate::sort::Sorted;
use crate::time::{SimDuration, SimTime};
use std::cmp::Reverse;
use std::rc::Rc;

/// Runs with at most this many actions get the larger replay budget, `FEW_EVENTS_MAX`. A run made by hand usually has few
/// actions but may be long. A scripted run has more actions.
const FEW_ACTIONS: usize = 16;
/// The most trace events that one explanation's forks (replays with one change) may play in total. Applies if the run has
/// at most `FEW_ACTIONS` actions.
const FEW_EVENTS_MAX: u64 = 80_000;
/// The most trace events that one explanation's forks (replays with one change) may play in total. Applies if the run has
/// more than `FEW_ACTIONS` actions.
const EVENTS_MAX: u64 = 12_000;
const ACTIONS_MAX: usize = 40;
/// The most faults that one replay undoes together.
const GROUP_MAX: usize = 6;
/// The factor by which a replay lengthens a time-out, to see whether that time-out decided the answer.
const PATIENCE: u64 = 20;

/// A default setting that may have decided a result, as (the setting, another value to try, the trace event to try it from,
/// the nodes concerned).
type DecidingDefault = (Knob, KnobValue, u32, Vec<NodeId>);

/// Returns the replay in `trials` that tried `change`. If there is none yet, returns `change` as the error, so that it's
/// tried next.
pub(super) fn tried(trials: &[Trial], change: Change) -> Result<&Trial, Change> {
    trials.iter().find(|trial| trial.change == change).ok_or(change)
}

/// Finds the smallest group of `faults` that changes the answer only when undone as a whole. The group is empty if undoing
/// all of them changes nothing. If `trials` lacks a replay that the search needs, returns `Err` with the change to try.
pub(super) fn overlapping(
    mut faults: Vec<Rc<Action>>,
    trials: &[Trial],
) -> Result<Vec<Rc<Action>>, Change> {
    faults.truncate(GROUP_MAX);
    if faults.len() < 2 || !tried(trials, Undo::test(&faults))?.differs {
        return Ok(Vec::new());
    }
    for fault in faults.clone().iter().rev() {
        let others: Vec<_> = faults.iter().filter(|it| !Rc::ptr_eq(it, fault)).cloned().collect();
        if others.len() > 1 && tried(trials, Undo::test(&others))?.differs {
            faults = others;
        }
    }
    Ok(faults)
}

impl Action {
    /// Returns true if the action is a fault, or a setting that was changed from the preset's value.
    pub(super) fn can_overlap(&self) -> bool {
        self.role() == Role::Fault
            || self.adjustment().is_some_and(|it| it.origin != Origin::Preset)
    }
}

impl Candidates<'_> {
    /// Lists the user's actions to try undoing in replays, the most promising first. The list is empty for a simulated
    /// shopper's request, because any change would also affect the other shoppers.
    pub fn actions(&self) -> Vec<Rc<Action>> {
        if self.run.visit().is_some() {
            return Vec::new();
        }
        let commands = self.run.script.iter().filter(|one| self.could_matter(one));
        let mut all: Vec<Action> = commands.map(|one| self.command_action(one)).collect();
        all.extend(self.setting_actions().into_iter().filter(|action| {
            action.adjustment().is_some_and(|it| {
                let mut policy = Policy::clone(&it.after);
                it.put_back(&mut policy);
                self.can_set(&policy)
            })
        }));
        let is_elsewhere = |action: &Action| {
            let request = action.scripted().and_then(|one| self.ledger.get(one.op?));
            request.zip(self.run.key).is_some_and(|(request, key)| request.key != key.id)
        };
        all.order_by_key(|action| (is_elsewhere(action), Reverse(action.event)));
        let most = if all.len() > FEW_ACTIONS { EVENTS_MAX } else { FEW_EVENTS_MAX };
        let (mut spent, mut chosen) = (0, Vec::new());
        for action in all {
            let shared = place(self.history.trace(), action.event) as u64;
            let cost = u64::from(self.end.saturating_sub(action.event))
                + shared / u64::from(EVENTS_PER_STEP);
            if spent + cost <= most && chosen.len() < ACTIONS_MAX {
                spent += cost;
                chosen.push(Rc::new(action));
            }
        }
        chosen
    }

    fn could_matter(&self, one: &Scripted) -> bool {
        let is_about_ring =
            matches!(self.run.question, Question::Replicas(_) | Question::Replica { .. });
        one.event < self.end
            && match *one.command {
                Command::Set(_) => false,
                // The time would pass without it too, only round by round.
                Command::Wait(_) => false,
                // It goes without saying that a total or a set depends on each of its updates.
                Command::Invoke(Invocation { operation: ClientOp::Update(_), .. }) => false,
                _ if is_about_ring => one.command.changes_members(),
                // With manual delivery, these stand for the passing of time.
                Command::Deliver(_) | Command::Finish(_) | Command::TimeOut(_) => {
                    !self.run.world.is_manual()
                }
                _ => one.op.is_none() || one.op != self.run.question.op(),
            }
    }

    fn command_action(&self, one: &Scripted) -> Action {
        let mut places = action::places(one);
        places.extend(self.added_by(one).map(|id| Endpoint::Node(NodeId(id))));
        let before = matches!(*one.command, Command::Network(_))
            .then(|| self.history.world_with_events(one.event));
        let network = before.and_then(|world| world.network().cloned());
        let action =
            self.action(one.event, one.at, places, ActionKind::Command(one.clone(), network));
        let silences = self.notes(one.event..self.end).filter_map(|(_, by, note)| match note {
            Note::Silent { op, replica } if Some(*op) == one.op => Some((by, replica.holder)),
            _ => None,
        });
        let is_refused = self.request().is_some_and(|it| it.outcome == Some(Outcome::Unavailable));
        Action { silences: if is_refused { silences.collect() } else { Vec::new() }, ..action }
    }

    fn added_by(&self, one: &Scripted) -> impl Iterator<Item = u16> {
        let is_join = matches!(*one.command, Command::Join(_));
        is_join.then(|| super::joins::added_by(self.history, one)).into_iter().flatten()
    }

    /// Creates an `Action`, which happened at the nodes or clients in `places`. Empty `places` mean the whole cluster. The
    /// action is then shown at the same place as the explanation's latest step.
    fn action(
        &self,
        event: u32,
        at: SimTime,
        mut places: Vec<Endpoint>,
        kind: ActionKind,
    ) -> Action {
        if places.is_empty() {
            let last = self.list.iter().max_by_key(|it| it.step.event);
            places.push(last.map_or(NodeId(0).into(), |it| it.step.places[0]));
        }
        Action { event, at, places, kind, silences: Vec::new() }
    }

    fn setting_actions(&self) -> Vec<Action> {
        let is_work = |one: &&Scripted| one.command.role() == Role::Work;
        let first_work = self.run.script.iter().find(is_work).map(|one| one.event);
        let setup_end = first_work.unwrap_or(u32::MAX).min(self.end);
        let settings = self.run.script.iter().filter_map(|one| match &*one.command {
            Command::Set(policy) => Some((one.event, one.at, Rc::new((**policy).clone()))),
            _ => None,
        });
        // Nothing ran under the earlier values, so these are the setup.
        let (setup, changes): (Vec<_>, Vec<_>) = settings.partition(|it| it.0 < setup_end);
        let start = match setup.last() {
            Some((event, ..)) => self.history.world_with_events(event + 1),
            None => Rc::clone(self.history.beginning()),
        };
        let start = start.cluster();
        let (system, usual) = nearest_preset(&start.policy, start.view.members.len());
        let mut policies = vec![(0, SimTime::ZERO, Rc::new(start.policy.clone()))];
        policies.extend(changes);
        let (mut before, mut all) = (Rc::new(usual), Vec::new());
        for (index, (event, at, after)) in policies.iter().enumerate() {
            let origin = if index == 0 { Origin::Setup } else { Origin::Command };
            let is_open = |it: &Parameter| !it.is_fixed() && (index == 0 || *event < self.end);
            for parameter in Parameter::changed(&before, after).filter(is_open) {
                let next = policies[index..].iter().find(|it| parameter.differs(&it.2, after));
                let events = *event..next.map_or(u32::MAX, |it| it.0);
                let (before, after) = (Rc::clone(&before), Rc::clone(after));
                let kind = Adjustment { parameter, origin, events, before, after };
                all.push(self.action(*event, *at, Vec::new(), ActionKind::Setting(kind)));
            }
            before = Rc::clone(after);
        }
        for (knob, value, event, nodes) in self.deciding_defaults(system).unwrap_or_default() {
            let parameter = Parameter::Knob(knob);
            if all.iter().filter_map(Action::adjustment).all(|it| it.parameter != parameter) {
                let mut other = self.policy.clone();
                knob.set(&mut other, value);
                let (before, after) = (Rc::new(other), Rc::new(self.policy.clone()));
                let (origin, events) = (Origin::Preset, event..u32::MAX);
                let kind =
                    ActionKind::Setting(Adjustment { parameter, origin, events, before, after });
                let places = nodes.into_iter().map(Endpoint::from).collect();
                all.push(self.action(event, self.time_of(event), places, kind));
            }
        }
        all
    }

    /// Lists the unchanged default settings that may have decided the request's result, such as a time-out. Each comes with
    /// another value to try in a replay.
    fn deciding_defaults(&self, system: System) -> Option<Vec<DecidingDefault>> {
        let request = self.request()?;
        let (event, mut all) = (self.run.command_of(request.op)?.event, Vec::new());
        let empty = self.empty_answers(request);
        // Only Riak has this setting.
        if system == System::Riak && self.missed.is_some() && !empty.is_empty() {
            all.push((Knob::NotfoundOk, KnobValue::Flag(false), event, empty));
        }
        let is_late =
            |fact: &Fact| matches!(fact, Fact::Unreached { obstacle: Obstacle::Late, .. });
        if request.outcome == Some(Outcome::Unknown) && self.has(is_late) {
            let Policy { request_timeout, replica_timeout, .. } = self.policy;
            for (knob, now) in
                [(Knob::RequestTimeout, request_timeout), (Knob::ReplicaTimeout, replica_timeout)]
            {
                let longer = SimDuration::from_us(now.as_us().saturating_mul(PATIENCE));
                let nodes = Vec::from_iter(request.coordinator);
                all.push((knob, KnobValue::Duration(Some(longer)), event, nodes));
            }
        }
        Some(all)
    }

    /// Returns the nodes whose "not found" counted toward a read's R.
    fn empty_answers(&self, read: &OpRecord) -> Vec<NodeId> {
        let notes = self.notes(read.invoked_event..self.decided_at(read));
        let empty = notes.filter_map(|(_, _, note)| match note {
            Note::Answered { op, replica, record: None, counts: true, .. } if *op == read.op => {
                Some(replica.holder)
            }
            _ => None,
        });
        by_number(empty.collect())
    }
}
