//! Finds what went wrong with each of a list of requests, whatever its key.

use super::{Finding, check, success};
use crate::check::durability::lost_writes;
use crate::check::lost_updates::recent_lost_updates;
use crate::check::merging;
use crate::check::why::key_of;
use crate::dynamo::ids::{KeyId, OpId};
use crate::sim::history::{BranchId, History};
use crate::sim::ledger::Ledger;
use crate::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug, Default)]
pub(crate) struct Judged {
    pub findings: BTreeMap<OpId, Finding>,
    /// The acknowledged writes that are lost, entirely or in some of their items.
    pub lost: BTreeSet<OpId>,
}

/// Caches the findings for one branch's replies, so that each reply is checked only once.
#[derive(Debug, Default)]
pub(crate) struct Verdicts {
    branch: BranchId,
    checked: BTreeMap<OpId, Option<Finding>>,
}

/// Returns true if the consistency checkers can judge the key's requests. They can't for a simulated shopper's cart. They
/// need all of a key's requests, and the ledger keeps only a few of those.
fn can_judge(world: &World, key: KeyId) -> bool {
    world.shop().is_none_or(|shop| !shop.has_key(key))
}

/// Lists the acknowledged writes of a key that `world` has lost, wholly or in part.
pub(crate) fn lost_requests(ledger: &Ledger, world: &World, key: KeyId) -> BTreeSet<OpId> {
    let mut judged = Judged::default();
    judged.add_losses(ledger, world, key);
    judged.lost
}

impl Judged {
    fn add_losses(&mut self, ledger: &Ledger, world: &World, id: KeyId) {
        let Some(key) = key_of(world, id).filter(|_| can_judge(world, id)) else { return };
        // A lost update says more than the lost write that it causes.
        for update in recent_lost_updates(ledger, id, 0..world.trace_length()) {
            self.lost.insert(update.write);
            let finding = Finding::LostUpdate { write: update.write, items: update.items };
            self.findings.entry(update.put).or_insert(finding);
        }
        for write in lost_writes(ledger, world, world.now(), key) {
            if self.lost.insert(write) {
                self.findings.insert(write, Finding::LostWrite);
            }
        }
        if ledger.is_merging(id) {
            let faults = merging::faults(ledger, world, world.now(), id);
            self.findings
                .extend(faults.into_iter().map(|(op, fault)| (op, Finding::Merging(fault))));
        }
    }
}

impl Verdicts {
    /// Returns the verdicts on `requests` as of `world`. `world` must belong to the current branch of `history`.
    pub fn judge(
        &mut self,
        history: &History,
        ledger: &Ledger,
        world: &World,
        requests: &[OpId],
    ) -> Judged {
        if std::mem::replace(&mut self.branch, history.current()) != self.branch {
            self.checked.clear();
        }
        let (mut judged, mut keys) = (Judged::default(), BTreeSet::new());
        let requests = requests.iter().filter_map(|op| ledger.get(*op)).filter(|it| !it.is_partial);
        for request in
            requests.filter(|it| success(it).is_some_and(|end| end < world.trace_length()))
        {
            if keys.insert(request.key) {
                judged.add_losses(ledger, world, request.key);
            }
            let known = self
                .checked
                .entry(request.op)
                .or_insert_with(|| check(history, world, ledger, request));
            if let Some(finding) = known.clone().filter(|_| can_judge(world, request.key)) {
                judged.findings.entry(request.op).or_insert(finding);
            }
        }
        judged
    }
}
