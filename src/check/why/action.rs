//! A user's actions in a run, and the change that undoes some of them in a fork.

use super::evidence::Scripted;
use super::settings::{Adjustment, Parameter};
use super::{Change, Fact, Obstacle, Step};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::policy::{Knob, QuorumCount};
use crate::sim::command::{Command, LastingFault, Named, Role};
use crate::sim::faults::LinkEffect;
use crate::sim::setup::Network;
use crate::time::SimTime;
use std::rc::Rc;

/// A command, or the value of one setting, that an explanation may name as a cause.
#[derive(Debug, PartialEq, Eq)]
pub struct Action {
    /// The action's trace event, or 0 for a setting that the run started with.
    pub(crate) event: u32,
    pub(crate) at: SimTime,
    /// The nodes or clients at which the explanation shows the action. Never empty.
    pub(crate) places: Vec<Endpoint>,
    pub(crate) kind: ActionKind,
    /// The nodes that didn't answer this action's request, each as (coordinator, silent node). Filled only when explaining
    /// a refused request.
    pub(crate) silences: Vec<(NodeId, NodeId)>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum ActionKind {
    /// A command of the run. If it changed the network's settings, the second field has the settings from before.
    Command(Scripted, Option<Network>),
    Setting(Adjustment),
}

/// The actions to take back in a fork. The fork leaves out their commands, and restores the settings that they changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Undo {
    pub(crate) actions: Vec<Rc<Action>>,
    /// Whether the fork repeats the original run's random draws. Repeating them takes extra commands, so it's off if the
    /// user watches the fork.
    pub(crate) keeps_draws: bool,
}

impl Undo {
    pub(crate) fn test(actions: &[Rc<Action>]) -> Change {
        Change::Undo(Self { actions: actions.to_vec(), keeps_draws: true })
    }

    pub(crate) fn what_if(actions: &[Rc<Action>]) -> Change {
        Change::Undo(Self { actions: actions.to_vec(), keeps_draws: false })
    }

    pub(crate) fn commands(&self) -> impl Iterator<Item = &Scripted> {
        self.actions.iter().filter_map(|action| action.scripted())
    }

    pub(crate) fn adjustments(&self) -> impl Iterator<Item = &Adjustment> {
        self.actions.iter().filter_map(|action| action.adjustment())
    }

    /// Returns true if this undoes only a change to the setting `knob`.
    pub(crate) fn is_only(&self, knob: Knob) -> bool {
        self.actions.len() == 1
            && self.adjustments().any(|it| it.parameter == Parameter::Knob(knob))
    }

    /// Returns the command at `event` as it should be in the replay that undoes these actions. Returns `None` to leave it
    /// out.
    pub(crate) fn edit(&self, event: u32, mut command: Command) -> Option<Command> {
        if let Command::Set(policy) = &mut command {
            let lasting = self.adjustments().filter(|it| it.events.contains(&event));
            lasting.for_each(|it| it.put_back(policy));
        }
        self.commands().all(|one| one.event != event).then_some(command)
    }
}

impl Action {
    pub(crate) fn scripted(&self) -> Option<&Scripted> {
        if let ActionKind::Command(scripted, _) = &self.kind { Some(scripted) } else { None }
    }

    pub(crate) fn adjustment(&self) -> Option<&Adjustment> {
        if let ActionKind::Setting(adjustment) = &self.kind { Some(adjustment) } else { None }
    }

    pub(crate) fn role(&self) -> Role {
        self.scripted().map_or(Role::Setting, |it| it.command.role())
    }

    /// Returns true if the explanation should offer to replay the run without this action. Returns false for changes to R,
    /// W or the versioning, because other suggested replays cover them.
    pub(super) fn needs_what_if(&self) -> bool {
        let parameter = self.adjustment().map(|it| it.parameter);
        self.role() < Role::Work
            && !matches!(
                parameter,
                Some(
                    Parameter::Count(QuorumCount::R | QuorumCount::W)
                        | Parameter::Knob(Knob::Versioning)
                )
            )
    }

    /// Returns true if this action ended the fault behind a `step` of an explanation.
    pub(super) fn ends(&self, step: &Step) -> bool {
        let Some(scripted) = self.scripted().filter(|_| self.event > step.event) else {
            return false;
        };
        let is_shared = self.shares_place(step);
        let Some(undone) = scripted.command.undoes() else { return false };
        match (undone, &step.fact, step.fact.command()) {
            (_, Fact::Unreached { obstacle, peer, .. }, _) => match (undone, obstacle) {
                (LastingFault::Down, Obstacle::Down)
                | (LastingFault::Paused, Obstacle::Paused)
                | (LastingFault::LinkRule, Obstacle::Lost | Obstacle::Late | Obstacle::Held) => {
                    is_shared
                }
                (LastingFault::Down, Obstacle::PeerDown) => self.places.contains(peer),
                (LastingFault::Partition, Obstacle::Partition) => true,
                _ => false,
            },
            (LastingFault::Down, _, Some(Command::Restore(_))) => is_shared,
            (LastingFault::Partition, _, Some(Command::Partition(_) | Command::Cut(..))) => true,
            _ => false,
        }
    }

    /// Returns true if this action began the fault behind a `step` of an explanation. The action may have dropped, delayed,
    /// held or prevented the step's message. It may also be the crash before a step that restores a node.
    pub(super) fn begins(&self, step: &Step) -> bool {
        let Some(scripted) = self.scripted().filter(|_| self.event < step.event) else {
            return false;
        };
        match (&*scripted.command, &step.fact, step.fact.command()) {
            (Command::Link(rule), Fact::Unreached { obstacle, peer, .. }, _) => {
                let is_on_link = |place: &Endpoint| {
                    [(*peer, *place), (*place, *peer)].contains(&(rule.from, rule.to))
                };
                step.places.iter().any(is_on_link)
                    && matches!(
                        (&rule.effect, obstacle),
                        (LinkEffect::Drop, Obstacle::Lost)
                            | (LinkEffect::Delay(_), Obstacle::Late)
                            | (LinkEffect::Hold, Obstacle::Held)
                            | (LinkEffect::Travel(_), Obstacle::Lost | Obstacle::Late)
                    )
            }
            (Command::Lag(_, Some(_)), Fact::Unreached { obstacle: Obstacle::Late, .. }, _) => {
                self.shares_place(step)
            }
            (
                Command::Suspect(_, peer),
                Fact::Unreached { obstacle: Obstacle::Down | Obstacle::Suspected, .. },
                _,
            ) => step.places.contains(&(*peer).into()),
            (Command::Crash(_) | Command::Kill(_), _, Some(Command::Restore(_))) => {
                self.shares_place(step)
            }
            _ => false,
        }
    }

    fn shares_place(&self, step: &Step) -> bool {
        self.places.iter().any(|place| step.places.contains(place))
    }

    /// Returns true if the explanation's step for `fact` already names this action. `tests` are the changes that could
    /// prevent that step in a replay.
    pub(super) fn is_told_by(&self, fact: &Fact, event: u32, tests: &[Change]) -> bool {
        let scripted = match &self.kind {
            ActionKind::Command(scripted, _) => scripted,
            ActionKind::Setting(adjustment) => return adjustment.is_told_by(fact),
        };
        match fact {
            Fact::Action(action, _) => **action == *self,
            Fact::Commanded(command) | Fact::Unnoticed { recovery: command, .. } => {
                Rc::ptr_eq(command, &scripted.command)
            }
            // These name what a node believed, not the fault behind it.
            Fact::Unreached { obstacle: Obstacle::Suspected | Obstacle::Late, .. } => false,
            Fact::Unreached { .. } | Fact::LeaderOut(_) => tests.iter().any(|test| match test {
                Change::Skip(events) => events.contains(&self.event),
                Change::KeepUp(spared) => spared.iter().any(|(event, _)| *event == self.event),
                Change::Deliver(flights) => {
                    flights.iter().any(|it| scripted.flight.as_ref().is_some_and(|f| f.id == it.id))
                }
                _ => false,
            }),
            Fact::PromotedWithout(_) | Fact::Unfenced { .. } if event == self.event => true,
            fact => scripted.op.is_some_and(|op| fact.names_request(op)),
        }
    }
}

/// Returns the nodes or the client that a command acts on. The list is empty for a command that acts on the whole cluster.
pub(super) fn places(scripted: &Scripted) -> Vec<Endpoint> {
    let ends = |nodes: &[NodeId]| nodes.iter().copied().map(Endpoint::Node).collect();
    match Command::clone(&scripted.command).named_mut() {
        Named::Request(request) => vec![Endpoint::Client(request.client)],
        Named::Node(node) | Named::Pair(node, _) => ends(&[*node]),
        Named::Nodes(nodes) => ends(nodes),
        Named::Disks(disks) => ends(&disks.nodes()),
        Named::End(end) | Named::Link(_, end) => vec![*end],
        Named::Seed(_) | Named::Ends(_) | Named::Sides(_) | Named::OneWay(..) | Named::Nobody => {
            scripted.flight.iter().map(|flight| flight.envelope.to).collect()
        }
    }
}
