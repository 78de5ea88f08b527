//! Finds reads that aren't stale but show another anomaly, such as going back in time.

use super::{EventContext, TraceIndex};
use crate::check::findings::{Finding, check_read};
use crate::dynamo::ids::OpId;
use crate::dynamo::value::Value;
use crate::sim::ledger::OpRecord;

/// How many of the key's earlier requests are compared with a read.
const COMPARED_MAX: usize = 12;

fn values(read: &OpRecord) -> impl Iterator<Item = &Value> {
    read.record.iter().flat_map(|record| record.values())
}

impl TraceIndex {
    /// Returns the anomaly in `read`, for anomalies other than a stale read. Returns `None` if the read has no such
    /// anomaly, or while the checkers' results are hidden.
    pub(crate) fn odd_read(&self, read: OpId) -> Option<&Finding> {
        self.odd_reads.get(&read).filter(|_| !self.withholds_verdicts)
    }

    pub(super) fn judge_order(
        &self,
        context: &EventContext<'_>,
        op: OpId,
        initial: Option<&Value>,
    ) -> Option<Finding> {
        let read = self.ledger.get(op).filter(|it| !it.is_partial && !self.is_routine(it))?;
        check_read(&self.ledger, context.names.key(read.key), &self.policy, read, initial)
    }

    /// Returns true if a read returned the key's last write, and so did every read since that write. Such a read skips
    /// the checkers, which saves most of their work.
    fn is_routine(&self, read: &OpRecord) -> bool {
        let earlier = self.ledger.before(read.op).rev().filter(|it| it.key == read.key);
        for other in earlier.take(COMPARED_MAX) {
            if other.is_write() {
                return match other.value.as_ref().and_then(Value::living) {
                    Some(value) => values(read).any(|it| it == value),
                    None => values(read).next().is_none(),
                };
            }
            if other.is_acknowledged() && !values(other).eq(values(read)) {
                return false;
            }
        }
        true
    }
}
