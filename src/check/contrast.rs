//! Finds what a what-if changed, by comparing its run with the original.

use super::durability::lost_writes;
use super::why::{Answer, Question};
use crate::dynamo::ids::OpId;
use crate::sim::history::History;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::traffic::Totals;
use crate::sim::world::World;
use crate::time::SimDuration;
use std::collections::BTreeMap;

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
    /// Every request had the same result in both runs. `op` is the one whose duration changed most.
    Duration {
        op: OpId,
        took: [SimDuration; 2],
    },
    /// The simulated shoppers' results in each run.
    Visits(Box<[Totals; 2]>),
    /// Neither run has a request, and this many keys have different replicas.
    Placement(usize),
    Same,
}

/// The final state of one of the two runs being compared.
pub(crate) struct Ending<'a> {
    pub world: &'a World,
    pub ledger: Ledger,
    /// Maps request IDs in the original run to those in the changed replay. It covers the requests whose steps the replay
    /// kept. Without this map, requests are paired by client and kind.
    pub counterparts: Option<BTreeMap<OpId, Option<OpId>>>,
}

impl<'a> Ending<'a> {
    pub fn of(run: &'a History) -> Self {
        Self { world: run.edge_world(), ledger: Ledger::of(run.whole_trace()), counterparts: None }
    }

    fn answer(&self, op: OpId) -> Answer {
        Question::Reply(op).answer(&self.ledger, self.world, self.world.now())
    }

    /// Lists the acknowledged writes that are gone.
    fn lost(&self) -> Vec<OpId> {
        let keys = self
            .world
            .names()
            .keys()
            .filter(|(_, key)| self.ledger.iter().any(|it| it.key == key.id));
        keys.flat_map(|(_, key)| lost_writes(&self.ledger, self.world, self.world.now(), key))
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
            return Contrast::Visits(Box::new([before.totals(), after.totals()]));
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
        match durations.max_by_key(|(_, took)| gap(took)) {
            Some((op, took)) if gap(&took) >= NOTICEABLE.as_us() => Contrast::Duration { op, took },
            _ => Contrast::Same,
        }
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
            0 => Contrast::Same,
            moved => Contrast::Placement(moved),
        }
    }
}
