//! Repeats a run's random draws in a fork. One message more or less shifts every later draw on its link,
//! and an answer that changed only for that reason would blame the wrong action.

use super::action::Undo;
use super::evidence::Evidence;
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::MessageKind;
use crate::sim::command::{Command, Invocation};
use crate::sim::faults::LinkEffect;
use crate::sim::flight::{Flight, Handling, Loss};
use crate::sim::history::History;
use crate::sim::latency::Latency;
use crate::sim::ledger::OpRecord;
use crate::sim::setup::Network;
use crate::sim::trace::{Trace, TraceEvent, TraceKind, place};
use crate::sim::world::{Health, World};
use crate::time::SimTime;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Identifies a message across two runs: its sender, receiver and kind, and its request or else the time it was sent.
type Identity = (Endpoint, Endpoint, MessageKind, Result<OpId, SimTime>);

#[derive(Debug, Default)]
pub(super) struct Draws {
    /// The original run's messages that the replay hasn't sent yet, in order.
    unsent: BTreeMap<Identity, VecDeque<Rc<Flight>>>,
    /// Maps a request's ID in the replay to its ID in the original run, where the two differ.
    requests: BTreeMap<OpId, OpId>,
    /// Commands that drop or delay the replay's newest messages. They make each message get lost or arrive as it did in the
    /// original run.
    pub corrections: VecDeque<Command>,
}

impl Draws {
    /// Collects the original run's messages from event `since` on, so that a replay can repeat their delays and losses.
    /// Skips the links that the replay changes.
    pub fn of(history: &History, run: &Evidence, undo: &Undo, since: u32) -> Self {
        let mut draws = Self::default();
        if !has_chance(history, run) {
            return draws;
        }
        let is_changed = |flight: &Flight| {
            let link = (flight.envelope.from, flight.envelope.to);
            undo.commands().any(|one| match &*one.command {
                Command::Link(rule) => (rule.from, rule.to) == link,
                Command::ClearLink(from, to) => (*from, *to) == link,
                command => matches!(command, Command::Network(_)),
            })
        };
        let trace = history.whole_trace();
        let trace = &trace[..place(trace, run.last_event())];
        for flight in sent(&trace[place(trace, since)..]).filter(|it| !is_changed(it)) {
            draws.unsent.entry(identity(flight, |op| op)).or_default().push_back(Rc::clone(flight));
        }
        draws
    }

    pub fn renumber(&mut self, in_fork: OpId, in_run: OpId) {
        self.requests.insert(in_fork, in_run);
    }

    /// Compares each message that the replay sent in `events` with its counterpart in the original run. If it's lost or
    /// delayed differently, queues a command to correct that.
    pub fn read(&mut self, events: &[TraceEvent]) {
        for flight in sent(events) {
            let id = identity(flight, |op| self.requests.get(&op).copied().unwrap_or(op));
            let original = self.unsent.get_mut(&id).and_then(VecDeque::pop_front);
            self.corrections.extend(original.and_then(|original| correction(flight, &original)));
        }
    }
}

/// Lists the messages sent in `events`, so that a what-if replay can repeat their random delays and losses. Background
/// messages such as gossip are left out: there are too many, and they rarely decide an answer.
fn sent(events: &[TraceEvent]) -> impl Iterator<Item = &Rc<Flight>> {
    events.iter().filter_map(|event| match &event.kind {
        TraceKind::Sent(flight) if !flight.envelope.message.kind().is_background() => Some(flight),
        _ => None,
    })
}

fn identity(flight: &Flight, in_run: impl Fn(OpId) -> OpId) -> Identity {
    let (envelope, message) = (&flight.envelope, &flight.envelope.message);
    (envelope.from, envelope.to, message.kind(), message.op().map(in_run).ok_or(flight.sent_at))
}

/// Returns a command that drops or delays the replayed message `flight`, so that it ends like `original`, its counterpart
/// in the original run. Returns `None` if the two already match, or if a fault rather than chance dropped either one.
fn correction(flight: &Flight, original: &Flight) -> Option<Command> {
    let due = flight.sent_at + original.ends_at?.since(original.sent_at);
    let is_off = flight.ends_at? != due;
    match (flight.drop_reason, original.drop_reason) {
        (None, Some(Loss::Chance)) => Some(Command::Drop(flight.id)),
        (Some(Loss::Chance), None) => Some(Command::Handle(flight.id, Handling::Delay(due))),
        (None, None) if is_off => Some(Command::Handle(flight.id, Handling::Delay(due))),
        _ => None,
    }
}

fn has_chance(history: &History, run: &Evidence) -> bool {
    let is_random = |network: &Network| {
        let mut all =
            [&network.latency, &network.client_latency].into_iter().chain(&network.remote_latency);
        network.loss.of > 0 || all.any(|latency| !matches!(latency, Latency::Fixed(_)))
    };
    history.beginning().network().is_some_and(is_random)
        || run.script.iter().any(|one| match &*one.command {
            Command::Network(network) => is_random(network),
            Command::Link(rule) => matches!(rule.effect, LinkEffect::Travel(_)),
            _ => false,
        })
}

/// Makes a replayed request use the same coordinator as in the original run, where its client picked one at random. Does
/// nothing if the client can't reach that node at once in the replay.
pub(super) fn repeat_pick(request: &mut Invocation, in_run: &OpRecord, world: &World, at: SimTime) {
    let ([node], cluster) = (&in_run.asked[..], world.cluster()) else { return };
    let (client, end) = (Endpoint::Client(request.client), Endpoint::from(*node));
    let is_up = world.hosts().get(usize::from(node.0)).is_some_and(|it| it.health == Health::Up);
    let is_cut = world.faults().blocks(client, end) || world.faults().blocks(end, client);
    let is_for_leader = in_run.is_write() && cluster.policy.has_leaders();
    // A client that is given a node draws nothing and never retries, so it gets one only if it must.
    let draws_another = |request: &Invocation| {
        let (mut world, op) = (world.clone(), world.next_op());
        world.apply(at, &Rc::new(Command::Invoke(request.clone())), &mut Trace::muted());
        world.pending(request.client, op).is_some_and(|pending| pending.asked != *node)
    };
    let is_possible = is_up && !is_cut && !is_for_leader && cluster.view.serves(*node);
    if request.via.is_none() && is_possible && draws_another(request) {
        request.via = Some(*node);
    }
}

#[cfg(test)]
mod tests {
    use crate::check::why::{Inquiry, Question, Undo};
    use crate::lab::swarm;
    use crate::sim::ledger::Ledger;

    #[test]
    fn a_fork_that_undoes_nothing_repeats_its_run() {
        for seed in [0, 1, 2, 3, 22] {
            let history = swarm::history_of(seed);
            for request in Ledger::of(history.trace()).iter().step_by(4) {
                let (now, question) = (history.world().now(), Question::Reply(request.op));
                let inquiry = Inquiry::new(&history, now, question).expect("a request");
                let nothing = Undo::test(&[]);
                let mut fork = super::super::Fork::new(&history, &inquiry.evidence, nothing);
                let trial = loop {
                    if let Some(trial) = fork.advance(&history, &inquiry.evidence, u32::MAX) {
                        break trial;
                    }
                };
                assert!(!trial.differs, "seed {seed}, {question:?}");
            }
        }
    }
}
