//! Chooses the nodes that vote in a transaction (`ReplicaPlans.forPaxos` in Cassandra).

use super::super::{Env, Node};
use crate::checked::saturate;
use crate::dynamo::data_centers::CenterId;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::ClientRequest;
use crate::dynamo::paxos::Phase;
use crate::dynamo::policy::SerialConsistency;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::plan::Replica;
use std::rc::Rc;

/// The participants of one transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Voters {
    /// At `LOCAL_SERIAL`, the one data center whose replicas vote. Otherwise `None`.
    pub center: Option<CenterId>,
    /// The number of replicas that vote: N, or the N of `center` if that is set.
    n: u8,
    /// The number of nodes that are gaining or losing the key in a membership change. They vote, but the transaction
    /// doesn't read their copies.
    pending: u8,
    /// The replicas that seemed to be up at the start.
    live_replicas: Rc<[NodeId]>,
    /// `live_replicas`, followed by the nodes that are gaining or losing the key and seemed to be up.
    live: Rc<[NodeId]>,
}

impl Voters {
    /// Returns the nodes that a phase asks, and how many of them must agree.
    pub fn of_phase(&self, phase: Phase) -> (Rc<[NodeId]>, u8) {
        match phase {
            Phase::Read => (Rc::clone(&self.live_replicas), self.n / 2 + 1),
            Phase::Prepare | Phase::Propose | Phase::Commit => {
                (Rc::clone(&self.live), self.n.saturating_add(self.pending) / 2 + 1)
            }
        }
    }

    /// Returns why Paxos can't begin, or `None` if it can. It can't if too few voters are up, or if more than one node is
    /// gaining or losing the key (CASSANDRA-8346).
    pub fn shortfall(&self) -> Option<Shortfall> {
        let phases = [Phase::Prepare, Phase::Read].map(|phase| self.of_phase(phase));
        match phases.iter().any(|(asked, needed)| asked.len() < usize::from(*needed)) {
            true => Some(Shortfall::Majority),
            false => (self.pending > 1).then_some(Shortfall::PendingReplicas),
        }
    }
}

impl Node {
    pub(super) fn voters(&self, env: Env<'_>, request: &ClientRequest, plan: &[Replica]) -> Voters {
        let policy = &env.cluster.policy;
        let is_local = policy.serial_consistency == SerialConsistency::LocalSerial;
        let centers = env.cluster.data_centers.as_deref().filter(|_| is_local);
        let votes = |node: &NodeId| centers.is_none_or(|all| !all.are_apart(self.id, *node));
        let is_up = |node: &&NodeId| self.volatile.failure_detector.trusts(**node, env.now);
        let (center, n) = (centers.map(|all| all.center_of(self.id)), request.counts_by(policy).n);
        let mut pending = self.view.besides(request.key, n);
        pending.retain(votes);
        let live_replicas: Rc<[NodeId]> = plan.iter().map(|it| it.holder).filter(votes).collect();
        Voters {
            center,
            n: centers.zip(center).map_or(n, |(all, own)| all.centers[usize::from(own)].n),
            pending: saturate(pending.len()),
            live: live_replicas.iter().chain(pending.iter().filter(is_up)).copied().collect(),
            live_replicas,
        }
    }
}
