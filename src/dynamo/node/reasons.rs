//! Records why a coordinator refused or gave up on a request, such as which nodes it thought were down.

use super::{Coordination, Env, Node, RequestInFlight};
use crate::dynamo::ids::{NodeId, by_number};
use crate::dynamo::message::{ClientRequest, ReadsFirst, RequestBody};
use crate::dynamo::note::{Goal, Reason, RollCall};
use crate::dynamo::paxos::Phase;
use crate::dynamo::policy::SerialConsistency;
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::quorum::put::Asked;

impl Node {
    /// Returns a `Reason` that records which of `nodes` this node believes to be up, and which it believes to be down.
    #[cold]
    pub(super) fn belief(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        (goal, needed): (Goal, u8),
        nodes: Vec<NodeId>,
    ) -> Reason {
        let seems_up = |node: &NodeId| {
            *node == self.id || self.volatile.failure_detector.trusts(*node, env.now)
        };
        let (present, absent) = by_number(nodes).into_iter().partition(seems_up);
        Reason::Believed(RollCall { op: request.op, goal, needed, present, absent })
    }

    /// Returns which nodes seemed up and down when a request was refused, or `None` if that played no part in the
    /// refusal.
    pub(super) fn reason_to_refuse(
        &self,
        env: Env<'_>,
        request: &ClientRequest,
        needed: u8,
        shortfall: Shortfall,
    ) -> Option<Reason> {
        let (policy, centers) = (&env.cluster.policy, env.cluster.data_centers.as_deref());
        let n = request.counts_by(policy).n;
        let mut nodes = self.view.ring.primaries(request.key, n);
        let plain = match request.ask {
            RequestBody::Get { .. } => Goal::Read,
            RequestBody::Put { reads_first: ReadsFirst::Yes, .. }
                if policy.reads_before_deletes() =>
            {
                Goal::Read
            }
            RequestBody::Put { .. } => Goal::Write,
        };
        let pending = self.view.besides(request.key, n);
        let wanted = match shortfall {
            Shortfall::MoreThanN { .. }
            | Shortfall::Siblings { .. }
            | Shortfall::PendingReplicas => return None,
            Shortfall::Primaries { needed, .. } => (plain, needed),
            Shortfall::Majority if policy.has_leaders() => (Goal::Leadership, n / 2 + 1),
            Shortfall::Majority => {
                let local =
                    centers.filter(|_| policy.serial_consistency == SerialConsistency::LocalSerial);
                nodes.extend(pending);
                nodes.retain(|node| local.is_none_or(|all| !all.are_apart(self.id, *node)));
                (Goal::Paxos(Phase::Prepare), needed)
            }
            Shortfall::DataCenter { center, needed, .. } => {
                nodes.extend(pending.into_iter().filter(|_| plain == Goal::Write));
                nodes.retain(|node| centers.is_none_or(|all| all.center_of(*node) == center));
                (plain, needed)
            }
            Shortfall::Answers | Shortfall::Commit => {
                nodes.extend(pending.into_iter().filter(|_| plain == Goal::Write));
                nodes.extend(self.view.members.iter().filter(|_| policy.uses_stand_ins()));
                (plain, needed)
            }
        };
        Some(self.belief(env, request, wanted, nodes))
    }
}

impl RequestInFlight {
    /// Returns which replicas had answered when the coordinator gave up, and which hadn't. `awaits_term` is true if the
    /// coordinator is a leader that is still confirming its term for this read.
    pub(super) fn reason_to_give_up(&self, awaits_term: bool) -> Reason {
        let (needed, filled) = self.progress();
        let goal = match self.coordination {
            Coordination::Put { .. } => Goal::Write,
            Coordination::Get { repairing: Some(_), .. } => Goal::Repair,
            Coordination::Get { .. } if awaits_term && filled >= needed => Goal::Leadership,
            Coordination::Get { .. } => Goal::Read,
        };
        let [present, absent] = [true, false].map(|has_answered| {
            let fitting =
                self.asked().iter().filter(|it| (it.state == Asked::Answered) == has_answered);
            by_number(fitting.map(|it| it.replica.holder).collect())
        });
        Reason::Heard(RollCall { op: self.request.op, goal, needed, present, absent })
    }
}
