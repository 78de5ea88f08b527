//! Per-operation records in the trace index.

use crate::checked::ExpectOrDefault;
use crate::depiction::RequestKind;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::ClientRequest;
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::level::Shortfall;
use crate::projection::nodes::request_kind;
use crate::sim::client::OpKind;
use crate::sim::names::Names;
use crate::text::log;
use crate::time::SimTime;
use std::rc::Rc;

/// An operation's state as of the last indexed event.
#[derive(Clone, Debug)]
pub struct RequestRecord {
    pub request: Rc<ClientRequest>,
    /// Whether the user chose the request's context, instead of using the one from the client's last reply.
    pub gives_context: bool,
    /// The number of the trace event at which the client invoked the request.
    pub event: u32,
    pub invoked: SimTime,
    /// The nodes that the client contacted, in order.
    pub asked: Vec<NodeId>,
    /// Forwarding hops as (from, to), in order.
    pub path: Vec<(NodeId, NodeId)>,
    /// The node that most recently started coordinating.
    pub begun_by: Option<NodeId>,
    /// For a delete that reads first, the node that most recently started the write.
    pub written_by: Option<NodeId>,
    pub coordinator: Option<NodeId>,
    /// The number of replicas contacted.
    pub planned: usize,
    /// Quorum progress, as reported by the coordinator.
    pub tally: log::Tally,
    /// Whether the request timed out waiting for a leader.
    pub found_no_leader: bool,
    /// Whether the request's Paxos rounds count only the replicas in the coordinator's data center.
    pub(crate) votes_locally: bool,
    /// Why the coordinator gave up or refused.
    pub shortfall: Option<Shortfall>,
    /// The coordinator's answer counts when it reported the outcome.
    pub final_tally: Option<log::Tally>,
    /// The answer counts of the first coordinator that reached its quorum. Another coordinator of the same request may
    /// still fail.
    pub met_tally: Option<log::Tally>,
    /// Related events, such as the coordinator's notes and the reply.
    pub events: Vec<u32>,
    /// The consistency level that the request's last coordinator applied, if there are several data centers.
    pub(crate) counting: Option<Counting>,
    /// The replicas that answered with nothing, because their tombstones had expired.
    pub(super) expired_on: Vec<NodeId>,
}

impl RequestRecord {
    pub fn kind(&self) -> RequestKind {
        request_kind(OpKind::of(&self.request.ask, self.request.update()))
    }

    pub fn asked_last(&self) -> NodeId {
        self.asked.last().copied().expect_or_default()
    }

    /// Returns the node that the client tried before `node`.
    pub fn asked_before(&self, node: NodeId) -> Option<NodeId> {
        let at = self.asked.iter().position(|asked| *asked == node)?;
        self.asked.get(at.checked_sub(1)?).copied()
    }

    /// Returns the node that `from` forwarded to before trying `to`.
    pub fn forwarded_before(&self, from: NodeId, to: NodeId) -> Option<NodeId> {
        let tried = self.path.iter().filter(|(by, _)| *by == from).map(|(_, to)| *to);
        let tried: Vec<NodeId> = tried.collect();
        let at = tried.iter().position(|tried| *tried == to)?;
        tried.get(at.checked_sub(1)?).copied()
    }

    /// Returns the client, request kind and key for use in log lines.
    pub fn ask<'a>(&self, names: &'a Names) -> log::RequestSubject<'a> {
        let client = names.client(self.request.client);
        let key = names.key(self.request.key.id);
        log::RequestSubject { client, kind: self.kind(), key }
    }
}
