//! Decides whether a reload missed its visit's put. These are the rules of `check::staleness`, applied to one
//! put without the cart's history.

use super::{Phase, visit_of};
use crate::dynamo::ids::OpId;
use crate::dynamo::version::{Record, Version};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::time::SimTime;
use std::rc::Rc;

/// Returns the put that `read` missed, if `read` is a shopper's reload and the shop counts it as stale.
pub(crate) fn missed_own_put(ledger: &Ledger, read: &OpRecord) -> Option<OpId> {
    let (visit, _) = visit_of(read.op).filter(|(_, phase)| *phase == Phase::Reload)?;
    let put = ledger.get(Phase::Save.op(visit))?;
    let (sent_at, sent) = put.began();
    // A put that the ledger doesn't know is older than the excerpt.
    let was_saved = |op| {
        ledger.get(op).is_none_or(|it| it.is_acknowledged() && it.completed_event < Some(sent))
    };
    let own = SentPut { op: put.op, sent_at, overlaps: Vec::new(), reply: put.record.clone() };
    let reload = read.record.as_ref().map_or(&[][..], |copy| &copy.siblings);
    own.is_missed_by(reload, &was_saved).then_some(put.op)
}

/// A shopper's put, tracked from the moment it was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SentPut {
    op: OpId,
    sent_at: SimTime,
    /// The cart's other puts that were under way when this one was sent.
    overlaps: Vec<OpId>,
    /// The coordinator's copy after the put. It lacks this put's version if another put had already won at the
    /// coordinator.
    pub reply: Option<Rc<Record>>,
}

impl SentPut {
    pub fn new(op: OpId, sent_at: SimTime, overlaps: Vec<OpId>) -> Self {
        Self { op, sent_at, overlaps, reply: None }
    }

    /// Returns true if the reload missed this put: it returned neither the put nor a version that may replace it.
    /// `is_saved` says if a shopper's put was acknowledged.
    pub fn is_missed_by(&self, reload: &[Rc<Version>], is_saved: &dyn Fn(OpId) -> bool) -> bool {
        let mut versions = self.reply.iter().flat_map(|copy| &copy.siblings);
        let own = versions.rfind(|version| version.origin == self.op);
        let log = self.reply.as_ref().and_then(|copy| copy.taken.as_deref());
        !reload.iter().any(|other| match own {
            _ if other.origin == self.op => true,
            Some(own) if own.dot.is_some() && other.dot.is_some() && log.is_none() => {
                // A truncated clock forgets what its writer saw, but the cart shows it.
                let has_item = |item| other.value.items().contains(item);
                other.written_at >= self.sent_at
                    && (other.has_seen(own) || own.value.items().last().is_some_and(has_item))
            }
            _ => {
                let mut earlier = log.into_iter().flatten().take_while(|op| **op != self.op);
                !self.began_after(other, is_saved) && !earlier.any(|op| *op == other.origin)
            }
        })
    }

    /// Returns true if `other`'s put was acknowledged before this put was sent. Only then is their order certain: a
    /// register may keep either of two overlapping puts, and a timed-out put may take effect at any time.
    fn began_after(&self, other: &Version, is_saved: &dyn Fn(OpId) -> bool) -> bool {
        let has_ended = visit_of(other.origin).is_none() || is_saved(other.origin);
        other.written_at < self.sent_at && has_ended && !self.overlaps.contains(&other.origin)
    }
}
