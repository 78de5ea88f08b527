//! Explores a forwarded write exhaustively. A client puts through D, but the key's replicas are A, B and C.
//! The search tries every order of deliveries and time-outs; messages take an hour unless it picks them.
//!
//! With early time-outs no node fails, because a late message looks the same as a lost one. Only safety is
//! checked: a refused put is stored nowhere, an acknowledged put is stored W times, and the client always
//! gets an answer.
//!
//! If messages beat all time-outs, one replica may crash, or pause and resume, at any point. The put must
//! then be acknowledged, unless the node that accepted it is the one that failed.

use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::message::Outcome;
use crate::dynamo::note::Note;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::value::Value;
use crate::scenario;
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::trace::{Trace, TraceKind};
use crate::sim::world::{Health, World};
use crate::tests::small_scope::explore::hash;
use crate::time::SimTime;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A time after every time-out. Messages that the search hasn't chosen to deliver arrive later still.
const TIMEOUTS_END: SimTime = SimTime(1_800_000_000);
const W: usize = 2;

/// When time-outs may fire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Up to this many time-outs may fire at any point. The others fire only when no message is in flight. No node fails.
    Early(u8),
    /// Time-outs fire only when no message is in flight.
    Prompt,
}

/// The numbers of states that an exhaustive search found, in total and by the put's outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// Distinct states.
    pub states: u64,
    /// Final states in which the put was acknowledged.
    pub ok: u64,
    /// The number of final states in which the put's outcome is unknown.
    pub unknown: u64,
    /// The number of final states in which the put was refused.
    pub unavailable: u64,
    /// The number of final states in which more than one node coordinated the put.
    pub twice: u64,
}

#[derive(Clone)]
struct State {
    world: World,
    failed: Option<NodeId>,
    coordinators: BTreeSet<NodeId>,
    /// The number of time-outs that fired with a message in flight.
    early: u8,
    path: Vec<String>,
}

/// Tries every interleaving.
///
/// # Errors
/// Returns the violated invariant and the actions that led to it.
pub fn explore(pace: Pace) -> Result<Found, String> {
    let mut found = Found::default();
    let (mut seen, mut open) = (BTreeSet::new(), vec![State::new()]);
    while let Some(state) = open.pop() {
        found.states += 1;
        let next = state.next(pace);
        if next.is_empty() {
            state.end(pace, &mut found)?;
        }
        open.extend(next.into_iter().filter(|after| seen.insert(after.fingerprint())));
    }
    Ok(found)
}

impl State {
    fn new() -> Self {
        let text = r#"{"version": 1, "clients": ["Ann"], "network": {"latency": {"fixed": "1h"}},
            "cluster": {"nodes": 4, "virtual_nodes": 1, "quorum_mode": "strict",
                "quorum": {"n": 3, "r": 2, "w": 2}, "versioning": "dotted-version-vector",
                "preference": {"*": ["A", "B", "C", "D"]}}}"#;
        let scenario = scenario::parse(text).expect("a small cluster");
        let world = World::new(scenario.setup());
        let state =
            Self { world, failed: None, coordinators: BTreeSet::new(), early: 0, path: Vec::new() };
        let value = Value::cart(["milk"]);
        let operation = ClientOp::put(value, WriteContext::Last);
        let (client, via) = (ClientId(0), Some(NodeId(3)));
        let key = Rc::from("cart");
        state.after(Command::Invoke(Invocation {
            client,
            key,
            via,
            fails_over: false,
            operation,
            needed: Needed::default(),
        }))
    }

    /// Returns all successor states.
    fn next(&self, pace: Pace) -> Vec<Self> {
        let mut next: Vec<Self> =
            self.world.flights().map(|flight| self.after(Command::Deliver(flight.id))).collect();
        let times_out = self.world.next_event_at().is_some_and(|at| at < TIMEOUTS_END);
        let is_early = !next.is_empty();
        let may_be_early = matches!(pace, Pace::Early(most) if self.early < most);
        if times_out && (may_be_early || !is_early) {
            let early = self.early + u8::from(is_early);
            next.push(Self { early, ..self.after_timeout() });
        }
        match self.failed {
            None if !next.is_empty() && pace == Pace::Prompt => {
                for node in (0..3).map(NodeId) {
                    for fails in [Command::Crash(vec![node]), Command::Pause(vec![node])] {
                        next.push(Self { failed: Some(node), ..self.after(fails) });
                    }
                }
            }
            Some(node) if self.health(node) == Health::Paused => {
                next.push(self.after(Command::Resume(vec![node])));
            }
            _ => {}
        }
        next
    }

    fn health(&self, node: NodeId) -> Health {
        self.world.hosts()[usize::from(node.0)].health
    }

    fn after(&self, command: Command) -> Self {
        let mut after = self.clone();
        let mut trace = Trace::new();
        after.path.push(format!("{command:?}"));
        after.world.apply(self.world.now(), &Rc::new(command), &mut trace);
        // A resumed node receives its queued messages immediately.
        while after.world.next_event_at() == Some(after.world.now()) {
            after.world.step(&mut trace);
        }
        after.read(&trace);
        after
    }

    fn after_timeout(&self) -> Self {
        let mut after = self.clone();
        let mut trace = Trace::new();
        after.world.step(&mut trace);
        after.path.push(format!("until {:?}", after.world.now()));
        after.read(&trace);
        after
    }

    fn read(&mut self, trace: &Trace) {
        for event in trace.events() {
            if let TraceKind::Noted(node, Note::Coordinates { .. }) = &event.kind {
                self.coordinators.insert(*node);
            }
        }
    }

    /// Counts the nodes that store the value.
    fn holders(&self) -> usize {
        self.world.hosts().iter().filter(|host| host.node.store().own().next().is_some()).count()
    }

    fn end(&self, pace: Pace, found: &mut Found) -> Result<(), String> {
        let ended = self.world.clients()[0].ended.map(|ended| ended.outcome);
        let holders = self.holders();
        found.twice += u64::from(self.coordinators.len() > 1);
        let broken = match ended {
            Some(Outcome::Ok) => {
                found.ok += 1;
                (holders < W).then_some("acknowledged, and not stored W times")
            }
            Some(Outcome::Unavailable) => {
                found.unavailable += 1;
                (holders > 0 || pace == Pace::Prompt).then_some("refused")
            }
            Some(Outcome::Unknown) => {
                found.unknown += 1;
                let failed_with_it =
                    self.failed.is_some_and(|failed| self.coordinators.contains(&failed));
                (pace == Pace::Prompt && !failed_with_it).then_some("unknown for no reason")
            }
            _ => Some("no answer"),
        };
        match broken {
            Some(broken) => Err(format!("{broken}, {holders} hold it:\n{}", self.path.join("\n"))),
            None => Ok(()),
        }
    }

    /// Hashes the state, ignoring how it was reached.
    fn fingerprint(&self) -> u64 {
        let world = &self.world;
        let nodes: Vec<u64> =
            world.hosts().iter().map(|host| hash(&(host.health, &host.node))).collect();
        let clients: Vec<_> =
            world.clients().iter().map(|client| (&client.pending, &client.ended)).collect();
        let mut flights: Vec<u64> = world.flights().map(|flight| hash(&flight.envelope)).collect();
        flights.sort_unstable();
        let waiting = (world.now(), world.ahead());
        hash(&(nodes, clients, flights, waiting, &self.coordinators, self.failed, self.early))
    }
}
