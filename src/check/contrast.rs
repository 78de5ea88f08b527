//! Finds what a what-if changed, by comparing its run with the original.

use super::durability::lost_writes;
use super::why::{Answer, Question};
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::story::PlayedRun;
use crate::sim::traffic::Totals;
use crate::sim::world::{Host, World};
use crate::time::SimDuration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The smallest change in a request's duration that is worth reporting.
const NOTICEABLE: SimDuration = SimDuration::from_ms(1);

/// The most important difference between the original run and a changed replay of it. Request IDs are those of the original
/// run. Each pair lists the original first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Contrast {
    /// The first request that ended differently.
    Answer {
        op: OpId,
        answers: [Answer; 2],
    },
    /// The first read that returned the same value in both runs, but from different writes.
    Version {
        op: OpId,
        is_older: bool,
    },
    /// An acknowledged write that only one of the runs lost.
    Loss {
        op: OpId,
        is_lost: bool,
    },
    /// The first write that wrote another value.
    Written {
        op: OpId,
        values: [Value; 2],
    },
    /// These nodes end with other values of `key`. They all differ in the same way.
    Copies {
        key: Rc<str>,
        nodes: Vec<Rc<str>>,
        values: [Vec<Value>; 2],
        /// The request whose duration changed most, as in `Duration`.
        delay: Option<(OpId, [SimDuration; 2])>,
    },
    /// The results, the written values and the copies are the same in both runs. `op` is the one whose duration changed most.
    Duration {
        op: OpId,
        took: [SimDuration; 2],
    },
    /// The simulated shoppers' results in each run, if more or fewer visits were stale, failed or lost.
    Visits(Box<[Totals; 2]>),
    /// Neither run has a request, and this many keys have different replicas.
    Placement(usize),
    Same,
}

/// The final state of one of the two runs being compared.
pub(crate) struct Ending<'a> {
    pub world: &'a World,
    pub ledger: &'a Ledger,
    /// Maps request IDs in the original run to those in the changed replay. It covers the requests whose steps the replay
    /// kept. Without this map, requests are paired by client and kind.
    pub counterparts: Option<BTreeMap<OpId, Option<OpId>>>,
}

impl<'a> Ending<'a> {
    pub fn of(run: &'a PlayedRun) -> Self {
        Self { world: run.history.edge_world(), ledger: run.ledger(), counterparts: None }
    }

    fn answer(&self, op: OpId) -> Answer {
        Question::Reply(op).answer(self.ledger, self.world, self.world.now())
    }

    /// Lists the acknowledged writes that are gone.
    fn lost(&self) -> Vec<OpId> {
        let keys = self
            .world
            .names()
            .keys()
            .filter(|(_, key)| self.ledger.iter().any(|it| it.key == key.id));
        keys.flat_map(|(_, key)| lost_writes(self.ledger, self.world, self.world.now(), key))
            .collect()
    }

    /// Returns the latest of the writes that a read returned.
    fn newest_read(&self, read: &OpRecord) -> Option<&OpRecord> {
        self.ledger.get(read.record.as_ref()?.siblings.iter().map(|it| it.origin).max()?)
    }

    /// Returns the request in this run that corresponds to `request` in `original`. Their IDs can differ, because a
    /// skipped step shifts them.
    fn counterpart_of(&self, request: &OpRecord, original: &Self) -> Option<&OpRecord> {
        if let Some(counterparts) = &original.counterparts {
            return self.ledger.get((*counterparts.get(&request.op)?)?);
        }
        let is_alike =
            |other: &&OpRecord| (other.client, other.kind) == (request.client, request.kind);
        let earlier = original.ledger.before(request.op).filter(is_alike).count();
        self.ledger.iter().filter(is_alike).nth(earlier)
    }

    /// Returns how `varied` differs from this run.
    pub fn contrast(&self, varied: &Self) -> Contrast {
        if let (Some(before), Some(after)) = (self.world.shop(), varied.world.shop()) {
            let totals = [before.totals(), after.totals()];
            let [before, after] = totals.each_ref().map(|it| (it.stale, it.not_saved, it.lost));
            if before != after {
                return Contrast::Visits(Box::new(totals));
            }
        }
        let mut pairs = Vec::new();
        let is_kept =
            |it: &&OpRecord| self.counterparts.as_ref().is_none_or(|all| all.contains_key(&it.op));
        for request in self.ledger.iter().filter(is_kept) {
            let counterpart = varied.counterpart_of(request, self);
            let answers = [
                self.answer(request.op),
                counterpart.map_or(Answer::Absent, |it| varied.answer(it.op)),
            ];
            if answers[0] != answers[1] {
                return Contrast::Answer { op: request.op, answers };
            }
            pairs.extend(counterpart.map(|counterpart| (request, counterpart)));
        }
        if pairs.is_empty() && self.counterparts.is_none() {
            return self.placement(varied);
        }
        for (request, counterpart) in pairs.iter().filter(|(request, _)| !request.is_write()) {
            if let Some(before) =
                self.newest_read(request).and_then(|it| varied.counterpart_of(it, self))
                && let Some(now) = varied.newest_read(counterpart).filter(|it| it.op != before.op)
            {
                return Contrast::Version { op: request.op, is_older: now.op < before.op };
            }
        }
        let lost = [self, varied].map(Self::lost);
        for (request, counterpart) in pairs.iter().filter(|(request, _)| request.is_write()) {
            let is_lost = lost[1].contains(&counterpart.op);
            if is_lost != lost[0].contains(&request.op) {
                return Contrast::Loss { op: request.op, is_lost };
            }
        }
        let took = |request: &OpRecord| Some(request.completed_at?.since(request.invoked_at));
        let gap = |took: &[SimDuration; 2]| took[0].as_us().abs_diff(took[1].as_us());
        let durations = pairs
            .iter()
            .filter_map(|(one, counterpart)| Some((one.op, [took(one)?, took(counterpart)?])));
        let most = durations.max_by_key(|(_, took)| gap(took));
        let delay = most.filter(|(_, took)| gap(took) >= NOTICEABLE.as_us());
        match (self.contrast_of_data(varied), delay) {
            (Some(Contrast::Copies { key, nodes, values, .. }), _) => {
                Contrast::Copies { key, nodes, values, delay }
            }
            (Some(written), _) => written,
            (None, Some((op, took))) => Contrast::Duration { op, took },
            (None, None) => Contrast::Same,
        }
    }

    /// Returns the write in `varied` that is no longer lost, if that's what `contrast` says.
    pub fn rescued(&self, contrast: &Contrast, varied: &Self) -> Option<OpId> {
        let Contrast::Loss { op, is_lost: false } = *contrast else { return None };
        Some(varied.counterpart_of(self.ledger.get(op)?, self)?.op)
    }

    /// Returns the first difference in what was written, or else in what the nodes hold at the end.
    pub fn contrast_of_data(&self, varied: &Self) -> Option<Contrast> {
        for write in self.ledger.iter() {
            if let Some(before) = &write.value
                && let Some(now) =
                    varied.counterpart_of(write, self).and_then(|it| it.value.as_ref())
                && before != now
            {
                let values = [before.clone(), now.clone()];
                return Some(Contrast::Written { op: write.op, values });
            }
        }
        let worlds = [self.world, varied.world];
        changed_copies(worlds, Role::Replica).or_else(|| changed_copies(worlds, Role::StandIn))
    }

    fn placement(&self, varied: &Self) -> Contrast {
        let replicas = |world: &World, key| {
            world.cluster().view.ring.primaries(key, world.cluster().policy.quorum.n)
        };
        let keys = self.world.names().keys();
        match keys
            .filter(|(_, key)| replicas(self.world, *key) != replicas(varied.world, *key))
            .count()
        {
            0 => self.contrast_of_data(varied).unwrap_or(Contrast::Same),
            moved => Contrast::Placement(moved),
        }
    }
}

/// Why a node holds a copy.
#[derive(Clone, Copy)]
enum Role {
    Replica,
    StandIn,
}

/// Lists the values of `key` that `host` holds in `role`. A run that lacks the node or the key has none.
fn held(host: Option<&Host>, key: Option<KeyId>, role: Role) -> Vec<Value> {
    let (Some(host), Some(key)) = (host, key) else { return Vec::new() };
    let store = host.node.store();
    match role {
        Role::Replica => {
            let copy = store.get(key, Replica::own(host.node.id()));
            copy.iter().flat_map(|it| it.values()).cloned().collect()
        }
        Role::StandIn => {
            let copies = store.hinted().filter(|(_, of, _)| *of == key);
            copies.flat_map(|(_, _, copy)| copy.values()).cloned().collect()
        }
    }
}

/// Finds the first key whose copies differ between two worlds. Nodes and keys are paired by name, since an edit can change
/// their IDs.
fn changed_copies(worlds: [&World; 2], role: Role) -> Option<Contrast> {
    let mut hosts: Vec<(&Rc<str>, [Option<&Host>; 2])> = Vec::new();
    for (side, world) in worlds.into_iter().enumerate() {
        for host in world.hosts() {
            let name = world.names().node(host.node.id());
            let place = hosts.iter().position(|it| it.0 == name).unwrap_or(hosts.len());
            if place == hosts.len() {
                hosts.push((name, [None; 2]));
            }
            hosts[place].1[side] = Some(host);
        }
    }
    let [old, new] = worlds.map(World::names);
    let added = new.keys().filter(|(name, _)| old.find_key(name).is_none());
    for (key, _) in old.keys().chain(added) {
        let ids = [old, new].map(|names| names.find_key(key).map(|it| it.id));
        let mut changed = hosts.iter().filter_map(|(name, pair)| {
            let [before, now] = [0, 1].map(|side| held(pair[side], ids[side], role));
            let is_same = before.len() == now.len() && before.iter().all(|it| now.contains(it));
            if is_same { None } else { Some((Rc::clone(name), [before, now])) }
        });
        if let Some((first, values)) = changed.next() {
            let mut nodes = vec![first];
            nodes.extend(changed.filter(|it| it.1 == values).map(|it| it.0));
            return Some(Contrast::Copies { key: Rc::clone(key), nodes, values, delay: None });
        }
    }
    None
}
