//! Follows a run and keeps the newest things that went wrong with one key.
//!
//! Each reply is checked once, against a bounded excerpt of the history before it. `docs/reference/explanations.md` lists
//! the bounds.

mod excerpt;
mod verdicts;

pub(crate) use excerpt::check_read;
pub(crate) use verdicts::{Judged, Verdicts, lost_requests};

use super::judge::initial;
use super::lost_updates::recent_lost_updates;
use super::merging::{self, Fault};
use super::why::returned_items;
use crate::dynamo::ids::{KeyId, OpId};
use crate::dynamo::message::Outcome;
use crate::sim::history::{BranchId, History};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::world::World;
use crate::sort::Sorted;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::rc::Rc;

const FINDINGS_MAX: usize = 3;
/// How many of the most recent replies are checked.
const REPLIES_MAX: usize = 64;

/// What is wrong with a request. A read gets only the first variant that applies.
#[derive(Clone, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Finding {
    ReturnedKey {
        delete: OpId,
    },
    BackwardRead {
        earlier: OpId,
    },
    StaleRead {
        missed: OpId,
    },
    /// No order explains these requests together. They are listed in the order in which they began.
    ImpossibleOrder(Vec<OpId>),
    ReturnedItems(Vec<Rc<str>>),
    LostWrite,
    /// The request is a put that dropped these items of an acknowledged write.
    LostUpdate {
        write: OpId,
        items: Vec<Rc<str>>,
    },
    /// A fault in a set or a counter.
    #[strum(transparent)]
    Merging(Fault),
}

/// The problems found in one run's recent replies, such as stale reads.
#[derive(Debug, Default)]
pub struct Findings {
    /// The branch, key and trace length up to which the findings were last updated.
    position: Option<(BranchId, KeyId, u32)>,
    /// What was found for each reply checked so far, keyed by the reply's trace event and its request.
    checked: BTreeMap<(u32, OpId), Option<Finding>>,
}

impl Findings {
    /// Returns the last few findings (such as stale reads) up to the cursor, newest first, each with its request. The last
    /// of the `lost` writes is always included, however old, because a write can be lost long after its reply.
    pub fn newest(
        &mut self,
        history: &History,
        ledger: &Ledger,
        key: KeyId,
        lost: &[OpId],
    ) -> Vec<(OpId, Finding)> {
        self.catch_up(history, ledger, key);
        let world = history.world();
        let faults =
            ledger.is_merging(key).then(|| merging::faults(ledger, world, world.now(), key));
        let mut faults = faults.unwrap_or_default();
        faults.order_by_key(|(_, fault)| fault.is_loss());
        let faulty: Vec<OpId> = faults.iter().map(|(op, _)| *op).collect();
        let lost = if faults.is_empty() { lost } else { &faulty };
        let loss = |op: OpId| {
            let fault = faults.iter().rfind(|(of, _)| *of == op);
            fault.map_or(Finding::LostWrite, |(_, fault)| Finding::Merging(fault.clone()))
        };
        let updates = recent_lost_updates(ledger, key, 0..history.world().trace_length());
        let updates: Vec<_> = updates.take(FINDINGS_MAX).collect();
        // A lost update says more than the lost write that it causes.
        let is_overwritten = |op: &&OpId| updates.iter().any(|update| update.write == **op);
        let lost: Vec<OpId> = lost.iter().filter(|op| !is_overwritten(op)).copied().collect();
        let replies = self.checked.iter().rev().filter(|((_, op), _)| !lost.contains(op));
        let replies =
            replies.filter_map(|((end, op), finding)| Some((*end, *op, finding.clone()?)));
        let updates = updates
            .into_iter()
            .map(|it| (it.event, it.put, Finding::LostUpdate { write: it.write, items: it.items }));
        let mut found: Vec<_> = replies.take(FINDINGS_MAX).chain(updates).collect();
        found.order_by_key(|(event, ..)| Reverse(*event));
        found.truncate(FINDINGS_MAX - lost.len().min(1));
        let lost = lost.iter().rev().take(FINDINGS_MAX).filter_map(|op| ledger.get(*op));
        found.extend(lost.map(|op| (success(op).unwrap_or(op.invoked_event), op.op, loss(op.op))));
        found.order_by_key(|(event, ..)| Reverse(*event));
        found.into_iter().take(FINDINGS_MAX).map(|(_, op, finding)| (op, finding)).collect()
    }

    fn catch_up(&mut self, history: &History, ledger: &Ledger, key: KeyId) {
        let (branch, until) = (history.current(), history.world().trace_length());
        let before = self.position.replace((branch, key, until));
        if before == self.position {
            return;
        }
        let mut known = std::mem::take(&mut self.checked);
        if before.is_some_and(|(other, ..)| other != branch) {
            known.clear();
        }
        let ops = ledger.iter().rev().filter(|op| op.key == key && !op.is_partial);
        let replies = ops.filter_map(|op| Some((success(op).filter(|end| *end < until)?, op)));
        for (end, op) in replies.take(REPLIES_MAX) {
            let finding = known
                .remove(&(end, op.op))
                .unwrap_or_else(|| check(history, history.world(), ledger, op));
            self.checked.insert((end, op.op), finding);
        }
    }
}

/// Returns the trace event of the reply, if the request succeeded.
fn success(op: &OpRecord) -> Option<u32> {
    op.completed_event.filter(|_| op.outcome == Some(Outcome::Ok))
}

fn check(history: &History, world: &World, ledger: &Ledger, op: &OpRecord) -> Option<Finding> {
    if op.is_write() {
        let items = returned_items(ledger, op);
        return (!items.is_empty()).then_some(Finding::ReturnedItems(items));
    }
    let key = world.names().key(op.key);
    let policy = &world.cluster().policy;
    check_read(ledger, key, policy, op, initial(history.commands(), key).as_ref())
}
