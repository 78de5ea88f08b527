//! Conditional puts at a leader (DynamoDB's condition expressions, MySQL's `UPDATE … WHERE`). The leader
//! orders all writes to the key, so it checks and writes in one step.
//!
//! While a write is open, the leader has two copies. Checking the visible one would let two puts win, and
//! answering from the newest one would reveal a write that may still be lost. So the put waits for the
//! [row's lock](super::row_lock).

use super::{Coordination, Effects, Env, Node};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::{ClientRequest, Part};
use crate::dynamo::note::DecisionStep;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::get::GetQuorum;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

impl Node {
    /// Returns true if this node may store a put now. Otherwise the put waits for its row's lock, or its client is told
    /// that the condition failed.
    pub(super) fn admit_put(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        effects: &mut Effects,
    ) -> bool {
        if request.condition().is_none() && env.cluster.policy.topology != Topology::SingleLeader {
            return true;
        }
        let found = self.store.get(request.key.id, Replica::own(self.id)).cloned();
        // An earlier term has applied this very attempt.
        if found.as_ref().is_some_and(|copy| copy.has_taken(request.write_id())) {
            return true;
        }
        if self.is_locked(request) {
            self.wait_for_lock(env, from, request, effects);
            return false;
        }
        let Some(condition) = request.condition() else { return true };
        let holds = condition.holds_for(found.as_deref());
        let step = DecisionStep::Checks { found: found.clone(), from: [self.id].into(), holds };
        effects.decides(request.op, step);
        if !holds {
            self.confirm_request(env, from, request, effects);
            self.report_failed_condition(env, request, found, effects);
        }
        holds
    }

    /// Tells the client that its put's condition failed, and sends it the current value. Sending the value counts as a
    /// read, so a leader with a term must first confirm that it still leads.
    fn report_failed_condition(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        found: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let own = Replica::own(self.id);
        let get = GetQuorum::new(&env.cluster.policy, 1, &[own], env.now).without_digests();
        let coordination = Coordination::Get { get, repairing: None };
        self.begin(env, request, Part::Request, &[own], coordination, effects);
        self.confirm_term(env, request, effects);
        self.get_done(env, request.op, Part::Request, own, found, effects);
    }
}
