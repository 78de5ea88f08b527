//! Finds out what the cluster can really do, by trying requests in copies of the run. Nothing here knows how a quorum
//! is counted.

use crate::app::Model;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::history::History;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::trace::Trace;
use crate::sim::traffic::Totals;
use crate::sim::world::{Health, World};
use crate::time::SimDuration;
use std::ops::Range;

/// How many times a request is tried. A coordinator may need a few failed requests to notice which nodes are down.
const TRIES: u32 = 4;

/// A copy of the world at the playhead, with its shop closed. A test can act on it without changing the run.
#[derive(Clone)]
pub(super) struct Fork(World);

impl Fork {
    pub fn of(model: &Model) -> Self {
        let mut fork = Self(World::clone(model.history().world()));
        if fork.0.shop().is_some() {
            fork.apply(&Command::Traffic(None));
        }
        fork
    }

    pub fn without(mut self, nodes: Vec<NodeId>) -> Self {
        self.apply(&Command::Crash(nodes));
        self
    }

    pub fn is_split(&self) -> bool {
        !self.0.faults().cuts.is_empty()
    }

    /// Returns true if no message is dropped by chance, and no change of members raises the quorums.
    pub fn is_calm(&self) -> bool {
        let is_calm = |it| NetworkPreset::of(it) != Some(NetworkPreset::Rain);
        self.0.network().is_some_and(is_calm) && self.0.cluster().view.is_settled()
    }

    pub fn can_read(&self, key: &str) -> bool {
        self.running().any(|via| self.clone().succeeds(key, via, &ClientOp::GET))
    }

    /// Returns true if some running node can both read and write the key.
    pub fn serves(&self, key: &str) -> bool {
        let (value, context) = (Value::cart(["tea"]), WriteContext::Last);
        let put = ClientOp::put(value, context);
        self.running().any(|via| {
            let mut fork = self.clone();
            fork.succeeds(key, via, &ClientOp::GET) && fork.succeeds(key, via, &put)
        })
    }

    /// Heals the network, runs anti-entropy, and returns what the key's first replica then holds.
    pub fn repaired(mut self, key: &str) -> Option<Value> {
        let (key, cluster) = (self.0.names().key_or_unused(key), self.0.cluster());
        let first = cluster.view.ring.primaries(key, cluster.policy.quorum.n)[0];
        let peers = self.running().filter(|peer| *peer != first);
        let repairs: Vec<_> = peers.map(|peer| Command::AntiEntropy(first, peer)).collect();
        for (command, seconds) in
            [(Command::Heal, 15)].into_iter().chain(repairs.into_iter().map(|it| (it, 1)))
        {
            self.apply(&command);
            let until = self.0.now() + SimDuration::from_s(seconds);
            while self.0.next_event_at().is_some_and(|at| at < until) {
                self.0.step(&mut Trace::new());
            }
        }
        Some(self.0.copy_in_use(self.0.node(first)?, key.id)?.siblings.first()?.value.clone())
    }

    fn running(&self) -> impl Iterator<Item = NodeId> {
        self.0.hosts().iter().filter(|host| host.health == Health::Up).map(|host| host.node.id())
    }

    fn apply(&mut self, command: &Command) {
        self.0.apply(self.0.now(), &command.clone().into(), &mut Trace::new());
    }

    fn succeeds(&mut self, key: &str, via: NodeId, operation: &ClientOp) -> bool {
        let request = Command::Invoke(Invocation {
            client: ClientId(0),
            key: key.into(),
            via: Some(via),
            fails_over: false,
            operation: operation.clone(),
            needed: Needed::default(),
        });
        (0..TRIES).any(|attempt| {
            // A partition needs time to elect a new leader.
            let until = self.0.now() + SimDuration::from_s(if attempt == 2 { 12 } else { 0 });
            while self.0.next_event_at().is_some_and(|at| at < until) {
                self.0.step(&mut Trace::new());
            }
            let op = self.0.next_op();
            self.apply(&request);
            while self.0.clients()[0].pending.contains_key(&op) {
                self.0.step(&mut Trace::new()).expect("a request ends");
            }
            self.0.clients()[0].ended.is_some_and(|it| (it.op, it.outcome) == (op, Outcome::Ok))
        })
    }
}

/// Replays the run without crashes, pauses and partitions. Returns the totals of the shop's traffic in `seconds`.
pub(super) fn without_faults(run: &History, seconds: Range<u64>) -> Totals {
    let mut replay = run.restarted();
    for logged in run.done() {
        if !matches!(
            *logged.command,
            Command::Crash(_) | Command::Kill(_) | Command::Pause(_) | Command::Partition(_)
        ) {
            replay.act(logged.at, Command::clone(&logged.command));
        }
    }
    while replay.next_at().is_some_and(|at| at <= run.world().now()) && replay.step() {}
    let all = replay.world().shop().expect("a shop").seconds();
    Totals::of(all.iter().filter(|second| seconds.contains(&second.number)))
}

/// Returns true if the run can't have lost a write: it keeps concurrent writes as siblings, and no wipe or membership
/// change can have destroyed a copy.
pub(super) fn keeps_every_write(run: &History) -> bool {
    let policy = &run.world().cluster().policy;
    let is_harmless = |it: &Command| !matches!(it, Command::Wipe(..)) && !it.changes_members();
    policy.has_clocks()
        && !policy.has_leaders()
        && run.done().iter().all(|it| is_harmless(&it.command))
}
