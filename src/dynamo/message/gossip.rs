//! Membership messages (sections 4.8.1 and 4.8.2; the three messages of Cassandra's `Gossiper`). They never
//! say which nodes are down, because each node decides that for itself.

use super::super::ids::{Key, NodeId, OpId};
use super::super::membership::{MembershipView, RingVersion};
use super::super::quorum::plan::Replica;
use super::MessageKind;
use std::rc::Rc;

/// A node's latest known heartbeat, possibly relayed by other nodes. Larger is newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Heartbeat {
    /// The number of times the node has started.
    pub generation: u32,
    /// The number of gossip rounds since the last start.
    pub beat: u32,
}

pub type EndpointState = (NodeId, Heartbeat);

/// A summary of a membership view: its version, and a hash of the nodes that its current change is still waiting for.
pub type RingDigest = (RingVersion, u32);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GossipMessage {
    /// Opens a round with a summary of what the sender knows.
    Syn {
        /// The newest known heartbeat of each member.
        digest: Vec<EndpointState>,
        ring: RingDigest,
    },
    /// Sends the state that the initiator lacks, and requests the state that the sender lacks.
    Ack {
        /// Heartbeats that are newer than the initiator's.
        newer: Vec<EndpointState>,
        /// Members for which the initiator has newer heartbeats.
        wanted: Vec<NodeId>,
        /// The digest from the `Syn`.
        ring: RingDigest,
        /// The sender's membership view, if the receiver's differs.
        view: Option<Rc<MembershipView>>,
    },
    /// Sends the state that the `Ack` requested.
    Ack2 {
        newer: Vec<EndpointState>,
        /// The sender's membership view, if the receiver's differs.
        view: Option<Rc<MembershipView>>,
    },
    /// Broadcasts a ring change.
    Ring(Rc<MembershipView>),
    /// Refuses a request because the coordinator's view of the ring is too old.
    StaleRing {
        op: Option<OpId>,
        key: Key,
        replica: Replica,
        /// The newer view.
        view: Rc<MembershipView>,
    },
}

impl GossipMessage {
    pub const fn kind(&self) -> MessageKind {
        match self {
            Self::Syn { .. } => MessageKind::GossipSyn,
            Self::Ack { .. } => MessageKind::GossipAck,
            Self::Ack2 { .. } => MessageKind::GossipAck2,
            Self::Ring(_) => MessageKind::Ring,
            Self::StaleRing { .. } => MessageKind::StaleRing,
        }
    }

    /// Counts the heartbeats in the message.
    pub fn beats(&self) -> usize {
        match self {
            Self::Syn { digest: beats, .. }
            | Self::Ack { newer: beats, .. }
            | Self::Ack2 { newer: beats, .. } => beats.len(),
            Self::Ring(_) | Self::StaleRing { .. } => 0,
        }
    }

    pub const fn op(&self) -> Option<OpId> {
        match self {
            Self::StaleRing { op, .. } => *op,
            _ => None,
        }
    }

    pub const fn key(&self) -> Option<Key> {
        match self {
            Self::StaleRing { key, .. } => Some(*key),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::ids::KeyId;

    #[test]
    fn a_refusal_names_what_it_refuses() {
        let key = Key { id: KeyId(3), ..Key::default() };
        let (op, view) = (Some(OpId(7)), Rc::new(MembershipView::default()));
        let replica = Replica::own(NodeId(1));
        let refused = GossipMessage::StaleRing { op, key, replica, view: Rc::clone(&view) };
        assert_eq!((refused.op(), refused.key()), (op, Some(key)));
        let told = GossipMessage::Ring(view);
        assert_eq!((told.op(), told.key()), (None, None));
    }
}
