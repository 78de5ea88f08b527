//! The node that each client asks. It stays the same until the user or a failed connection changes it, so the same
//! clicks give the same result.

use super::{Editor, first_cart};
use crate::app::Draft;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::Topology;
use crate::projection::Selection;
use crate::sim::client::Client;
use crate::sim::history::History;
use crate::sim::world::World;
use std::rc::Rc;

impl Editor {
    /// Chooses a coordinator for every client automatically, as the simulator's main page does. This replaces any
    /// coordinator that the user chose.
    pub fn assign_coordinators(&mut self, world: &World) {
        self.drafts.iter_mut().for_each(|draft| Rc::make_mut(draft).is_assigned = true);
        self.reassign_coordinators(world);
    }

    /// Creates the form state of a newly added client. It starts with the selected key and a default coordinator.
    pub fn add_client(&mut self, world: &World, selection: &mut Selection) {
        let Some(client) = world.clients().get(self.drafts.len()) else { return };
        let like = self.drafts.iter().find(|it| it.key == selection.key).or(self.drafts.first());
        self.drafts.push(Rc::new(Draft {
            key: Rc::clone(&selection.key),
            items: first_cart(self.drafts.len()),
            first_cart: None,
            added: Vec::new(),
            removed: Vec::new(),
            item: Rc::default(),
            coordinator: usual_coordinator(world, client, &selection.key).map(|node| node.0),
            is_assigned: true,
            ..like.map(|it| Draft::clone(it)).unwrap_or_default()
        }));
        self.fill_in_names(world);
        self.readings.push(None);
        self.connecting.push(None);
        selection.client_keys.push(Rc::clone(&selection.key));
    }

    /// Lists the requests that may still fail over to another node, each with its client.
    pub fn connections(&self) -> Vec<(u16, u32)> {
        (0..).zip(&self.connecting).filter_map(|(client, op)| Some((client, (*op)?.0))).collect()
    }

    /// Chooses the coordinators again for this run and the clients' keys, except those that the user chose.
    pub fn reassign_coordinators(&mut self, world: &World) {
        for (draft, client) in self.drafts.iter_mut().zip(world.clients()) {
            if draft.is_assigned {
                let node = usual_coordinator(world, client, &draft.key);
                Rc::make_mut(draft).coordinator = node.map(|node| node.0);
            }
        }
    }

    /// Makes each client's automatically assigned coordinator match the script. It uses the node from the client's pending
    /// request, or else from its next request, or else from its last one.
    pub fn follow_script(&mut self, run: &History) {
        let (done, ahead) = run.commands().split_at(run.done().len());
        for (draft, client) in self.drafts.iter_mut().zip(run.world().clients()) {
            let requests =
                ahead.iter().chain(done.iter().rev()).filter_map(|it| it.command.request());
            let named = requests.filter(|it| it.client == client.id).find_map(|it| it.via);
            let asked = client.pending.values().next_back().map(|it| it.asked).or(named);
            let node = asked.filter(|_| draft.is_assigned && draft.coordinator.is_some());
            if let Some(node) = node.filter(|node| draft.coordinator != Some(node.0)) {
                Rc::make_mut(draft).coordinator = Some(node.0);
            }
        }
    }

    pub fn choose_coordinator(&mut self, client: u16, node: Option<u16>, world: &World) {
        let nodes = world.hosts().len();
        let node = node.filter(|node| usize::from(*node) < nodes);
        if let Some(draft) = self.draft_mut(client) {
            draft.coordinator = node;
            draft.is_assigned = false;
            self.connecting[usize::from(client)] = None;
        }
    }

    /// Returns the client's coordinator: the one-off override, or else the one in its draft. Returns `None`
    /// if that node has left.
    pub fn via(&self, client: u16, world: &World) -> Option<NodeId> {
        let chosen = self.draft(client)?.coordinator.map(NodeId);
        let node = self.coordinator_override.or(chosen)?;
        world.cluster().view.members.binary_search(&node).is_ok().then_some(node)
    }

    /// Remembers the request `op`, so that the node that accepts it becomes the client's coordinator.
    pub fn await_connection(&mut self, client: u16, op: OpId) {
        if let Some(awaited) = self.connecting.get_mut(usize::from(client)) {
            *awaited = Some(op);
        }
    }

    /// Updates each client's coordinator: if the client has failed over to another node, that node becomes its coordinator.
    /// This uses only what the client itself knows. A client whose coordinator has left the ring gets a new one.
    pub fn follow_connections(&mut self, world: &World) {
        let members = &world.cluster().view.members;
        for ((draft, awaited), client) in
            self.drafts.iter_mut().zip(&self.connecting).zip(world.clients())
        {
            let is_awaited =
                |op| awaited.is_some_and(|it| op == it || draft.is_assigned && op > it);
            let reached = client.connection.filter(|(op, _)| is_awaited(*op));
            let Some(mut node) = reached.map(|(_, node)| node).or(draft.coordinator.map(NodeId))
            else {
                continue;
            };
            if draft.is_assigned && members.binary_search(&node).is_err() {
                node = usual_coordinator(world, client, &draft.key).unwrap_or(node);
            }
            if draft.coordinator != Some(node.0) {
                Rc::make_mut(draft).coordinator = Some(node.0);
            }
        }
    }
}

/// Returns the client's default coordinator: the node that it last reached, or else a replica of its key. Consecutive
/// clients get different replicas. Returns `None` with a single leader, because a client's puts and gets then go to
/// different nodes.
fn usual_coordinator(world: &World, client: &Client, key: &str) -> Option<NodeId> {
    let policy = &world.cluster().policy;
    if policy.topology == Topology::SingleLeader {
        return None;
    }
    let key = world.names().key_or_unused(key);
    let nodes = world.coordinators_for(client.id, key);
    let reached = client.connection.map(|(_, node)| node).filter(|node| nodes.contains(node));
    reached.or_else(|| world.usual_coordinator(client.id, key))
}
