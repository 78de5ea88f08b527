//! Checks that the live detectors for stale reads and lost writes agree with the final verdict.

use crate::check::durability::lost_writes;
use crate::check::judge;
use crate::check::staleness::missed_by;
use crate::dynamo::ids::OpId;
use crate::dynamo::value::Value;
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// Checks that two ways of finding stale reads agree: flagging each read as it completes, and judging the finished run. The
/// final judgment must include every flagged read, and must exactly match a recheck of all reads at the end. Returns the
/// number of stale reads, or describes a mismatch.
pub fn compare(
    events: &[TraceEvent],
    world: &World,
    initial: impl Fn(&str) -> Option<Value>,
) -> Result<usize, String> {
    let mut ledger = Ledger::default();
    let (mut reads, mut told) = (Vec::new(), BTreeMap::new());
    for (number, event) in events.iter().enumerate() {
        ledger.catch_up(&events[..=number]);
        if let TraceKind::Answered(_, reply, true) = &event.kind
            && let Some(read) = ledger.get(reply.op)
            && let Some((name, _)) = world.names().keys().find(|(_, key)| key.id == read.key)
        {
            let missed = missed_by(&ledger, reply.op, initial(name).as_ref());
            told.extend(missed.map(|missed| (reply.op, missed.write)));
            reads.push((reply.op, initial(name)));
        }
    }
    let at_the_end = |(read, initial): &(OpId, Option<Value>)| {
        missed_by(&ledger, *read, initial.as_ref()).map(|missed| (*read, missed.write))
    };
    let in_all: BTreeMap<OpId, OpId> = reads.iter().filter_map(at_the_end).collect();
    let mut judged = BTreeMap::new();
    for (name, key) in world.names().keys() {
        let verdict = judge::judge(&ledger, world, world.now(), key, initial(name).as_ref());
        let verdict = verdict.ok_or("no verdict")?;
        let stale = verdict.stale_reads.iter();
        judged.extend(stale.map(|stale| (OpId(stale.read.0), OpId(stale.missed.0))));
        let lost: Vec<OpId> =
            verdict.lost_acknowledged_writes.iter().map(|lost| OpId(lost.0)).collect();
        let walked = lost_writes(&ledger, world, world.now(), key);
        if walked != lost {
            return Err(format!("lost writes to {name}: live {walked:?}, verdict {lost:?}"));
        }
    }
    // A delete that found nothing counts as an empty read, unless a duplicate later found a value.
    told.retain(|read, _| ledger.get(*read).is_some_and(|op| !op.is_write()));
    // If that happened after the reply, the delete becomes a write retroactively. It may then explain reads
    // that looked stale at the time.
    let keys_written_late: BTreeSet<_> =
        ledger.iter().filter(|op| is_late(op)).map(|op| op.key).collect();
    let is_certain =
        |read: OpId| ledger.get(read).is_some_and(|op| !keys_written_late.contains(&op.key));
    let stands =
        told.iter().all(|(read, missed)| judged.get(read) == Some(missed) || !is_certain(*read));
    if stands && in_all == judged {
        Ok(judged.len())
    } else {
        Err(format!("stale reads: live {told:?}, rechecked {in_all:?}, verdict {judged:?}"))
    }
}

/// Returns true if the write's version was created after its acknowledgment.
fn is_late(op: &OpRecord) -> bool {
    let made = op.made.map(|(_, event)| event);
    op.is_write() && made.is_some_and(|made| op.completed_event.is_some_and(|end| end < made))
}
