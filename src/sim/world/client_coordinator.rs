//! Clients that coordinate their own requests. Each runs the nodes' coordinator in an empty node of its own, with the
//! client's clock and the newest ring. That node is no host, and on the network it is the client.

use super::{Health, World};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::message::{ClientRequest, Envelope, Message};
use crate::dynamo::node::{Effects, Input, Node};
use crate::sim::trace::Trace;
use std::rc::Rc;

impl World {
    pub(super) fn coordinator_of(&self, client: ClientId) -> Option<&Rc<Node>> {
        self.clients.get(usize::from(client.0))?.coordinator.as_ref()
    }

    pub(crate) fn client_coordinators(&self) -> impl Iterator<Item = &Rc<Node>> {
        self.clients.iter().filter_map(|client| client.coordinator.as_ref())
    }

    /// Lists every node that may be coordinating a request, including the clients' own.
    pub(crate) fn all_nodes(&self) -> impl Iterator<Item = &Rc<Node>> {
        self.hosts.iter().map(|host| &host.node).chain(self.client_coordinators())
    }

    /// Lists the nodes that are neither down nor paused, and the clients' own nodes.
    pub(super) fn running_nodes(&self) -> impl Iterator<Item = &Rc<Node>> {
        let running = self.hosts.iter().filter(|host| host.health == Health::Up);
        running.map(|host| &host.node).chain(self.client_coordinators())
    }

    /// Hands a request to the node that runs inside its client. No message is sent.
    pub(super) fn coordinate_at_client(
        &mut self,
        request: Rc<ClientRequest>,
        cause: u32,
        trace: &mut Trace,
    ) {
        let (node, own) = (NodeId::of_client(request.client), Endpoint::Client(request.client));
        let view = Rc::clone(&self.cluster.view);
        let Some(client) = self.client_mut(request.client) else { return };
        if client.coordinator.is_none() {
            client.coordinator = Some(Rc::new(Node::new(node, view)));
            self.introduce(node, cause, trace);
        }
        let envelope = Envelope { from: own, to: own, message: Message::Request(request) };
        self.run_node(node, Input::Delivered(&envelope), cause, trace);
    }

    pub(super) fn step_client(
        &mut self,
        client: ClientId,
        input: Input<'_>,
        effects: &mut Effects,
    ) {
        let Some(client) = self.clients.get_mut(usize::from(client.0)).map(Rc::make_mut) else {
            return;
        };
        let clock = client.clock();
        let Some(node) = client.coordinator.as_mut().map(Rc::make_mut) else { return };
        node.set_clock(clock);
        if !node.adopt_view_if_idle(&self.cluster.view) {
            node.step(self.now, &self.cluster, Input::Learn(&self.cluster.view), effects);
        }
        node.step(self.now, &self.cluster, input, effects);
    }
}
