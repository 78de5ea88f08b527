//! What a [`Run`](super::Run) returns, with names in place of the engine's ids.

use crate::dynamo::ids::OpId;
use crate::dynamo::message::RequestOutcome;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::scenario::Observed;
use crate::sim::ledger::OpRecord;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// How a request ended for its client.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reply {
    /// Whether it succeeded. A write with an unknown outcome may still be stored.
    pub outcome: RequestOutcome,
    /// What a get found: nothing, one version, or several in a conflict. After a write, the coordinator's copy,
    /// even if the write missed its quorum.
    pub siblings: Vec<Sibling>,
    /// The node that asked the replicas, if the request got that far.
    pub coordinator: Option<String>,
    /// The replicas and stand-ins that had answered by the time the coordinator replied. The list can be empty after a
    /// failure. In that case, [`Run::why`](super::Run::why) says who answered.
    pub answered: Vec<String>,
    /// How long the client waited, in simulated time. `None` while it still waits.
    pub latency: Option<Duration>,
    pub(super) op: OpId,
}

/// One version of a key. Deleted versions are never listed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sibling {
    /// The version's value. A cart prints as `[milk, eggs]`.
    pub value: Value,
    /// The vector clock, by actor. It's empty in systems that have none.
    pub clock: BTreeMap<String, u64>,
}

impl Reply {
    pub(super) fn of(request: &OpRecord, run: Observed<'_>) -> Self {
        let latency = request.completed_at.map(|end| end.since(request.invoked_at));
        Self {
            outcome: request.outcome.into(),
            siblings: request.record.iter().flat_map(|record| Sibling::all(record, run)).collect(),
            coordinator: request.coordinator.map(|node| run.name(node)),
            answered: request.told_by.iter().map(|replica| run.name(replica.holder)).collect(),
            latency: latency.map(|time| Duration::from_micros(time.as_us())),
            op: request.op,
        }
    }

    /// Returns true if the request succeeded. A get that finds nothing succeeds too.
    pub fn is_ok(&self) -> bool {
        self.outcome == RequestOutcome::Ok
    }
}

impl Sibling {
    pub(super) fn all(record: &Record, run: Observed<'_>) -> Vec<Self> {
        let sibling = |version: &Rc<Version>| Self {
            value: version.value.clone(),
            clock: run.clock(&version.clock()),
        };
        record
            .siblings
            .iter()
            .filter(|version| !version.value.is_tombstone())
            .map(sibling)
            .collect()
    }

    /// Returns the items of a cart or a set. A text, a row and a counter have none.
    pub fn items(&self) -> Vec<&str> {
        self.value.items().iter().map(AsRef::as_ref).collect()
    }
}
