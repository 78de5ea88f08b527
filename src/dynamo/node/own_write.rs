//! A coordinator's write to its own store. No message carries it, but it's a job like any other write. On a
//! node with a capacity, the request therefore waits in the queue before it gets a version. Otherwise a
//! single leader would write for free.

use super::{Effect, Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::ClientRequest;
use std::rc::Rc;

/// A put that waits in its coordinator's queue, before the coordinator stores its own copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwnWrite {
    pub(crate) request: Rc<ClientRequest>,
    /// The nodes that have already failed to take this request when it was forwarded to them.
    pub(super) tried: Vec<NodeId>,
}

impl Node {
    /// Adds a write to this node's own job queue, before the node checks or stores it. Returns false if the write needn't
    /// wait in the queue.
    pub(super) fn queue_own_write(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        request: &Rc<ClientRequest>,
        tried: &[NodeId],
        effects: &mut Effects,
    ) -> bool {
        if env.cluster.capacity_of(self.id).is_none() || self.volatile.storing == Some(request.op) {
            return false;
        }
        self.confirm_request(env, from, request, effects);
        // The queue may drop the write, so it isn't applied yet.
        self.volatile.applied_requests.remove(request.write_id());
        let write = OwnWrite { request: Self::accepted(from, request), tried: tried.to_vec() };
        effects.0.push(Effect::Queue(Rc::new(write)));
        true
    }

    /// Coordinates a put that has reached the front of the node's queue. Routing starts over, because the ring or the
    /// leader may have changed.
    pub(super) fn store_own_write(
        &mut self,
        env: Env<'_>,
        write: &OwnWrite,
        effects: &mut Effects,
    ) {
        let OwnWrite { request, tried } = write;
        self.volatile.storing = Some(request.op);
        self.coordinate(env, Endpoint::Client(request.client), request, tried, effects);
        self.volatile.storing = None;
    }
}
