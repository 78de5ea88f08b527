//! A client request and the N, R and W that apply to it.
//!
//! The first node that accepts a request resolves all three together, and they hold until it ends (Riak's
//! `riak_kv_get_fsm`; Cassandra's `ReplicaPlans.forRead`). A read that mixed a new N with an old R could miss
//! a write that all replicas had acknowledged.

use super::RequestBody;
use crate::dynamo::crdt::Update;
use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::ids::{ClientId, Key, OpId};
use crate::dynamo::intent::{Condition, Intent};
use crate::dynamo::policy::{Policy, Quorum};
use crate::dynamo::quorum::level::{Level, Needed, Required};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequest {
    pub op: OpId,
    pub client: ClientId,
    pub key: Key,
    pub ask: RequestBody,
    /// Per-request overrides of the cluster's R or W.
    pub needed: Needed,
    /// The cluster's N, R and W when a node first accepted the request. `None` until then.
    pub quorum: Option<Quorum>,
    /// The number of nodes that the client has already tried.
    pub attempt: u8,
    /// Whether a node that never answered may have started the request. If so, a refusal can't guarantee that
    /// nothing happened.
    pub may_have_begun: bool,
    /// What the request asks for beyond a plain put or get.
    pub intent: Option<Rc<Intent>>,
}

impl ClientRequest {
    pub(crate) fn update(&self) -> Option<&Update> {
        self.intent.as_ref()?.update()
    }

    /// Returns true if this write's coordinator must be one of the key's replicas, and must store the write before
    /// sending it on.
    pub(crate) fn stores_first(&self, policy: &Policy) -> bool {
        policy.stores_first() || self.update().is_some()
    }

    pub(crate) fn condition(&self) -> Option<&Condition> {
        self.intent.as_ref()?.condition()
    }

    /// Returns true for a conditional put or a serial read. Without a leader, they need Paxos.
    pub(crate) fn needs_agreement(&self) -> bool {
        matches!(self.intent.as_deref(), Some(Intent::If(_) | Intent::Serial))
    }

    /// Returns true for a Paxos put at level ANY. Such a put succeeds once a majority has accepted it, without waiting for
    /// the commit (Cassandra's `commitPaxos`).
    pub(crate) fn skips_commit_wait(&self, policy: &Policy) -> bool {
        self.condition().is_some() && !policy.has_leaders() && self.required(policy).hint_is_enough
    }

    /// Returns true if a forwarding node tries no second replica after silence. Cassandra never repeats an
    /// increment (`StorageProxy.mutateCounter`), since both replicas might count it.
    pub(crate) fn is_forwarded_once(&self, policy: &Policy) -> bool {
        self.update().is_some() && policy.counter_rule() == Some(CounterRule::HigherVersion)
    }

    /// Returns the ID by which nodes recognize a repeat of this request. A plain put's retries share one ID. A request with
    /// an `intent`, such as a conditional put, gets a new ID for each attempt, so a retry runs again but a duplicated
    /// message doesn't.
    pub(crate) fn write_id(&self) -> OpId {
        if self.intent.is_some() { self.op.with_attempt(self.attempt) } else { self.op }
    }

    /// Returns the request's N, R and W. Until a node accepts it, they come from the policy.
    pub fn counts_by(&self, policy: &Policy) -> Quorum {
        self.quorum.unwrap_or(policy.quorum)
    }

    /// Returns true if the request must go to the key's leader, in topologies that have one.
    pub fn is_for_leader(&self, policy: &Policy) -> bool {
        matches!(self.ask, RequestBody::Put { .. }) || self.reads_from_leader(policy)
    }

    /// Returns true if the request is limited to an explicit list of replicas.
    pub fn names_replicas(&self) -> bool {
        matches!(self.ask, RequestBody::Get { contact: Some(_), .. })
    }

    pub fn reads_from_leader(&self, policy: &Policy) -> bool {
        matches!(self.ask, RequestBody::Get { .. }) && self.level(policy) == Level::Leader
    }

    /// Returns the request's R or W.
    pub(crate) fn level(&self, policy: &Policy) -> Level {
        let quorum = self.counts_by(policy);
        self.needed.answers.unwrap_or(match self.ask {
            RequestBody::Put { .. } => quorum.w,
            RequestBody::Get { .. } => quorum.r,
        })
    }

    /// Returns the number of answers the request needs under this policy.
    pub(crate) fn required(&self, policy: &Policy) -> Required {
        let quorum = self.counts_by(policy);
        match self.ask {
            RequestBody::Put { .. } => Required::of_write(self.needed, quorum),
            RequestBody::Get { .. } => Required::of_read(self.needed, quorum),
        }
    }
}
