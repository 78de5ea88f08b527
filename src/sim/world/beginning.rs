//! The initial state of a node or a client.

use super::{Health, Host, World};
use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::membership::MembershipView;
use crate::dynamo::node::Node;
use crate::sim::client::Client;
use crate::sim::job::JobQueue;
use crate::sim::names::Names;
use crate::sim::random::{Stream, StreamPurpose};
use crate::time::SimTime;
use std::rc::Rc;

impl Host {
    /// Creates a running, empty node. `leader` is the leader to follow and its term.
    pub(super) fn new(
        id: NodeId,
        seed: u64,
        view: &Rc<MembershipView>,
        leader: Option<(NodeId, u32)>,
    ) -> Self {
        let mut node = Node::new(id, Rc::clone(view));
        if let Some((leader, since)) = leader {
            node.set_leader(leader, since);
        }
        Self {
            node: Rc::new(node),
            health: Health::Up,
            since: SimTime::ZERO,
            incarnation: 0,
            backlog: Rc::default(),
            links: Rc::default(),
            jobs: JobQueue::default(),
            gossip_stream: Stream::new(seed, StreamPurpose::Gossip(id.0)),
            back_off_stream: Stream::new(seed, StreamPurpose::BackOff(id.0)),
        }
    }
}

impl World {
    /// Returns a copy of the world with these names. It adds an idle client for each client name that is new.
    pub(in crate::sim) fn with_names(&self, names: Rc<Names>) -> Self {
        let mut world = Self { names, ..self.clone() };
        for id in self.clients.len()..world.names.clients.len() {
            world.clients.push(Rc::new(Client::new(ClientId(narrow(id)), self.seed)));
            world.client_links.push(Rc::default());
        }
        world
    }
}
