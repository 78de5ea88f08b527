//! The liveness phase: once all faults are healed, the cluster must go idle, deliver its hints and converge.
//! Without it, a cluster that did nothing would pass.

use super::Harness;
use super::acts;
use super::hints::{is_off_for_good, is_stranded};
use super::{CheckResult, Violation};
use crate::dynamo::ids::{ClientId, Key, NodeId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::ReadRepair;
use crate::dynamo::quorum::level::{Level, Needed};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::sim::command::{ClientOp, Command, Invocation};
use crate::sim::trace::TraceKind;
use crate::sim::world::Host;
use crate::time::SimDuration;
use std::rc::Rc;

/// The time allowed for a healed cluster to go idle.
const REST: SimDuration = SimDuration::from_s(30);
/// The gossip rounds allowed for all nodes to learn the ring.
const ROUNDS_MAX: u64 = 200;
/// The number of steps allowed for a healed cluster to go idle.
const REST_STEPS: u64 = 20_000;
/// The extra steps allowed for going idle, per request that may run Paxos. Competing proposers can overtake each other
/// until they time out.
const TRANSACTION_STEPS: u64 = 2_000;
/// A wait that is long enough for every node's suspicion of a peer to expire.
const SUSPICION: SimDuration = SimDuration::from_s(1);
/// The reads allowed for a key to converge. A read repairs only the replicas that answer in time, so slow
/// networks need several.
const READS_MAX: u32 = 64;

impl Harness {
    pub(super) fn recover(&mut self) -> CheckResult {
        self.heal()?;
        self.keep_tombstones()?;
        self.agree_on_a_leader()?;
        self.rest()?;
        // An announcement from a former leader may still have been in flight.
        self.agree_on_a_leader()?;
        self.rest()?;
        // A join may also have been in flight, from a node that left and shut down before the others learned
        // about it.
        self.heal()?;
        self.settle()?;
        self.rest()?;
        self.let_expire()?;
        self.check_no_hints()?;
        self.check_places()?;
        let keys: Vec<(Rc<str>, Key)> =
            self.world.names().keys().map(|(name, key)| (Rc::clone(name), key)).collect();
        if let Some(every) = self.world.cluster().policy.anti_entropy {
            self.compare_trees(every)?;
            for (_, key) in keys {
                self.check_agreement(key)?;
            }
        } else if self.world.cluster().policy.has_leaders() {
            self.repair_restored_nodes()?;
            self.check_followers()?;
        } else if self.world.cluster().policy.read_repair != ReadRepair::None {
            for (name, key) in keys {
                self.converge(&name, key)?;
            }
        }
        self.check_no_hints()?;
        self.observer.check_messages(&self.world)?;
        match self.observer.open() {
            0 => Ok(()),
            open => Err(Violation::new("messages", format!("{open} are still outstanding"))),
        }
    }

    pub(super) fn heal(&mut self) -> CheckResult {
        if let Some(network) = &self.network
            && self.world.network() != Some(network)
        {
            let network = Box::new(network.clone());
            self.act(self.world.now(), Command::Network(network))?;
        }
        for command in
            super::capacity::healing(&self.world).into_iter().chain(acts::healing(&self.world))
        {
            self.act(self.world.now(), command)?;
        }
        Ok(())
    }

    /// Runs until every value with a TTL has expired, even on the slowest clock.
    fn let_expire(&mut self) -> CheckResult {
        let until = self.world.now() + REST;
        let keeps = |host: &Host| host.node.store().expires_at().is_some();
        while self.remaining_hosts().any(keeps) {
            if self.world.next_event_at().is_none_or(|next| next > until) {
                return Err(Violation::new("values expire", "a value outlived its TTL"));
            }
            self.step()?;
        }
        self.rest()
    }

    /// Returns the nodes that are neither permanently off nor stranded. A stranded node is a former member whose known
    /// peers are all permanently off.
    pub(super) fn remaining_hosts(&self) -> impl Iterator<Item = &Host> {
        let is_off = |host: &&Host| {
            self.retired.contains(&host.node.id())
                || is_off_for_good(&self.world, host)
                || is_stranded(&self.world, &host.node, &self.retired)
        };
        self.world.hosts().iter().filter(move |host| !is_off(host))
    }

    /// Runs until all nodes agree on the ring and no membership change is in progress. A node that has left must agree only
    /// if it still holds hints.
    pub(super) fn settle(&mut self) -> CheckResult {
        let period = self.world.cluster().policy.gossip.unwrap_or_default();
        let until = self.world.now() + REST + SimDuration::from_us(period.as_us() * ROUNDS_MAX);
        while !self.is_settled() {
            if self.world.next_event_at().is_none_or(|next| next > until) {
                let views = self.world.hosts().iter().map(|host| {
                    let (node, view) = (&host.node, host.node.view());
                    let change = view.change.as_ref();
                    let awaited = change.map(|change| (change.stage, &change.awaited));
                    format!("; {} {:?} {awaited:?} {:?}", node.id(), view.version, node.moves())
                });
                return Err(Violation::new("members settle", views.collect::<String>()));
            }
            self.step()?;
        }
        Ok(())
    }

    fn is_settled(&self) -> bool {
        // Use the remaining nodes' newest view. A newer one may have been lost with a departed node.
        let views = self.remaining_hosts().map(|host| host.node.view());
        views.max_by_key(|view| view.version).is_some_and(|newest| {
            newest.is_settled()
                && self.remaining_hosts().all(|host| {
                    let (node, is_idle) = (&host.node, host.node.moves().progress().1 == 0);
                    let needs_none = node.has_left() && !node.store().has_hints();
                    is_idle && (needs_none || node.view().version == newest.version)
                })
        })
    }

    /// Checks that after a membership change, each node holds only keys that it's a replica for or has handed over. Copies
    /// from a larger N may stay until the next change, because lowering N triggers no cleanup (as in Cassandra).
    fn check_places(&self) -> CheckResult {
        let newest = &self.world.cluster().view;
        for host in self.remaining_hosts().filter(|host| host.node.view().version.0 > 0) {
            let node = host.node.id();
            let n = self.largest_n_since_news(node);
            for (key, record) in host.node.store().placed() {
                let is_leftover = host.node.store().is_handed_over(key.id);
                if !newest.ring.primaries(key, n).contains(&node) && !is_leftover {
                    let detail = format!("{node} still holds {}: {record}", key.id);
                    return Err(Violation::new("ranges move", detail));
                }
            }
        }
        Ok(())
    }

    /// Returns the largest value that N has had since the node last updated its ring.
    fn largest_n_since_news(&self, node: NodeId) -> u8 {
        let (mut n, mut largest) = (self.reached.first_n(), self.reached.first_n());
        for event in self.trace.events() {
            match &event.kind {
                TraceKind::Commanded(command) => {
                    if let Command::Set(policy) = command.as_ref() {
                        n = policy.quorum.n;
                        largest = largest.max(n);
                    }
                }
                TraceKind::Noted(by, Note::LearnsRing { .. } | Note::RingChanged { .. })
                    if *by == node =>
                {
                    largest = n;
                }
                _ => {}
            }
        }
        largest
    }

    /// Runs until the cluster is idle.
    pub(super) fn rest(&mut self) -> CheckResult {
        let pending = self.world.clients().iter().flat_map(|client| client.pending.values());
        let transactions = pending.filter(|it| it.request.needs_agreement()).count() as u64;
        let steps = self.world.steps() + REST_STEPS + transactions * TRANSACTION_STEPS;
        let until = self.world.now() + REST;
        while !self.world.is_quiet() || self.is_reaping() {
            let in_time = self.world.next_event_at().is_some_and(|next| next <= until);
            if !in_time || self.world.steps() > steps {
                return Err(Violation::new("rests", self.describe_pending()));
            }
            self.step()?;
        }
        Ok(())
    }

    /// Returns true if any node is waiting to reap a tombstone.
    fn is_reaping(&self) -> bool {
        self.world.hosts().iter().any(|host| host.node.reaping().next().is_some())
    }

    /// Describes the outstanding messages and requests, for a failure report.
    fn describe_pending(&self) -> String {
        let mut text = format!("at {} us", self.world.now().as_us());
        for flight in self.world.flights().chain(self.world.held()) {
            text.push_str(&format!("; {flight:?}"));
        }
        for host in self.world.hosts() {
            for work in host.node.work().values() {
                text.push_str(&format!("; {} works: {work:?}", host.node.id()));
            }
        }
        for client in self.world.clients().iter().filter(|client| !client.pending.is_empty()) {
            text.push_str(&format!("; {} waits: {:?}", client.id, client.pending));
        }
        text
    }

    /// Reads a key until read repair has made its primaries agree.
    fn converge(&mut self, name: &Rc<str>, key: Key) -> CheckResult {
        let n = self.world.cluster().policy.quorum.n;
        let primaries = self.world.cluster().view.ring.primaries(key, n);
        // The ring may have fewer than N members.
        let all = u8::try_from(primaries.len()).unwrap_or(n);
        for _ in 0..READS_MAX {
            if self.agree(key, &primaries) {
                break;
            }
            self.run_to(self.world.now() + SUSPICION)?;
            let get = Invocation {
                client: ClientId(0),
                key: Rc::clone(name),
                via: primaries.first().copied(),
                fails_over: false,
                operation: ClientOp::GET,
                needed: Needed::answers(Level::Count(all)),
            };
            self.act(self.world.now() + SUSPICION, Command::Invoke(get))?;
            self.rest()?;
        }
        self.check_agreement(key)
    }

    fn check_agreement(&self, key: Key) -> CheckResult {
        let cluster = self.world.cluster();
        let primaries = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
        if !self.agree(key, &primaries) {
            let detail = format!("the primaries of {} differ after healing", key.id);
            return Err(Violation::new("converges", detail));
        }
        self.observer.check_whole(key.id, self.copy(key, primaries[0]).as_deref())
    }

    pub(super) fn agree(&self, key: Key, primaries: &[NodeId]) -> bool {
        let copies: Vec<_> = primaries.iter().map(|node| self.copy(key, *node)).collect();
        copies.windows(2).all(|pair| match (&pair[0], &pair[1]) {
            (Some(one), Some(other)) => one.same_as(other),
            (one, other) => one.is_none() == other.is_none(),
        })
    }

    pub(super) fn copy(&self, key: Key, node: NodeId) -> Option<Rc<Record>> {
        let node = self.world.node(node)?;
        node.store().get(key.id, Replica::own(node.id())).cloned()
    }
}
