//! Finds a step's nodes and clients in another run, by their names. Their numbers shift when the setup changes.

use super::{Blocker, RecordedStep};
use crate::checked::narrow;
use crate::dynamo::clock::{Actor, VectorClock};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::sim::command::{ClientOp, Command, Invocation, Named, WriteContext};
use crate::sim::history::History;
use crate::sim::names::Names;
use crate::sim::world::World;
use std::rc::Rc;

#[derive(Clone, Copy)]
pub(super) struct NameLookup<'a> {
    then: &'a Names,
    world: &'a World,
    /// The number of nodes that the target run starts with.
    first_nodes: usize,
}

/// Converts `number`, an index into the old names `then`, to the index of the same name in `now`. If the entry was only
/// renamed and `number` is below `renamable`, returns `number`.
fn find(number: u16, then: &[Rc<str>], now: &[Rc<str>], renamable: usize) -> Option<u16> {
    let (at, name) = (usize::from(number), then.get(usize::from(number))?);
    if now.get(at) == Some(name) {
        return Some(number);
    }
    let is_renamed = || at < renamable && now.get(at).is_some_and(|new| !then.contains(new));
    now.iter().position(|it| it == name).map(narrow).or_else(|| is_renamed().then_some(number))
}

impl<'a> NameLookup<'a> {
    pub fn new(step: &'a RecordedStep, run: &'a History) -> Self {
        Self {
            then: &step.origin.names,
            world: run.world(),
            first_nodes: run.beginning().hosts().len(),
        }
    }

    pub fn end(self, end: Endpoint) -> Option<Endpoint> {
        let (then, now) = (self.then, self.world.names());
        Some(match end {
            Endpoint::Node(node) => {
                NodeId(find(node.0, &then.nodes, &now.nodes, self.first_nodes)?).into()
            }
            Endpoint::Client(client) => {
                Endpoint::Client(ClientId(find(client.0, &then.clients, &now.clients, usize::MAX)?))
            }
        })
    }

    fn endpoint(self, end: &mut Endpoint) -> Result<(), Blocker> {
        *end = self.end(*end).ok_or(Blocker::Absent(*end))?;
        Ok(())
    }

    fn node(self, node: &mut NodeId) -> Result<(), Blocker> {
        let Some(Endpoint::Node(own)) = self.end((*node).into()) else {
            return Err(Blocker::Absent((*node).into()));
        };
        *node = own;
        Ok(())
    }

    /// Converts node IDs to the other run's, and drops the nodes that it lacks. Fails if none remain.
    fn nodes(self, nodes: &mut Vec<NodeId>) -> Result<(), Blocker> {
        let first = nodes.first().copied();
        nodes.retain_mut(|node| self.node(node).is_ok());
        first.filter(|_| nodes.is_empty()).map_or(Ok(()), |it| Err(Blocker::Absent(it.into())))
    }

    fn ends(self, ends: &mut Vec<Endpoint>) -> Result<(), Blocker> {
        let first = ends.first().copied();
        ends.retain_mut(|end| self.endpoint(end).is_ok());
        first.filter(|_| ends.is_empty()).map_or(Ok(()), |it| Err(Blocker::Absent(it)))
    }

    /// Converts a partition's sides to the target run's IDs. Nodes that the step doesn't know about join the largest side.
    /// Otherwise they would bridge the partition.
    fn sides(self, sides: &mut Vec<Vec<Endpoint>>) -> Result<(), Blocker> {
        let mut lacking = Ok(());
        sides.retain_mut(|side| self.ends(side).map_err(|it| lacking = Err(it)).is_ok());
        if sides.len() < 2 {
            return lacking;
        }
        let numbered = |count: usize| (0..narrow(count)).map(|node| Endpoint::Node(NodeId(node)));
        let known = Vec::from_iter(numbered(self.then.nodes.len()).filter_map(|it| self.end(it)));
        if let Some(largest) = sides.iter_mut().rev().max_by_key(|side| side.len()) {
            largest.extend(numbered(self.world.hosts().len()).filter(|it| !known.contains(it)));
        }
        Ok(())
    }

    /// Fails if the vector clock names a node or client that the target run lacks. The clock's IDs aren't converted,
    /// because renumbering a clock from a file would change its order.
    fn clock(self, clock: &VectorClock) -> Result<(), Blocker> {
        let mut owners = clock.entries().iter().filter_map(|entry| match entry.actor {
            Actor::Node(node, _) => Some(Endpoint::Node(node)),
            Actor::Client(client) => Some(Endpoint::Client(client)),
            Actor::Named(_) => None,
        });
        let is_lacking = |end: &Endpoint| match end {
            Endpoint::Node(node) => {
                usize::from(node.0) < self.then.nodes.len() && self.world.node(*node).is_none()
            }
            Endpoint::Client(client) => {
                (self.world.clients().len()..self.then.clients.len()).contains(&client.0.into())
            }
        };
        owners.find(is_lacking).map_or(Ok(()), |end| Err(Blocker::Absent(end)))
    }

    fn request(self, request: &mut Invocation, has_source: bool) -> Result<(), Blocker> {
        let client = Endpoint::Client(request.client);
        let Some(Endpoint::Client(own)) = self.end(client) else {
            return Err(Blocker::Absent(client));
        };
        request.client = own;
        if let Some(via) = &mut request.via
            && let Err(absent) = self.node(via)
        {
            // A first choice is no part of the story.
            let key = self.world.names().key_or_unused(&request.key);
            let usual = self.world.usual_coordinator(own, key).filter(|_| request.fails_over);
            *via = usual.ok_or(absent)?;
        }
        match &mut request.operation {
            ClientOp::Get { contact: Some(nodes), .. } => self.nodes(nodes),
            ClientOp::Put { context: WriteContext::Given(clock), .. } if !has_source => {
                self.clock(clock)
            }
            _ => Ok(()),
        }
    }

    /// Returns the step's command with the other run's node and client IDs.
    pub fn command(self, step: &RecordedStep) -> Result<Command, Blocker> {
        let mut command = Command::clone(&step.command);
        match command.named_mut() {
            Named::Nobody => Ok(()),
            Named::Request(request) => self.request(request, step.origin.source.is_some()),
            Named::Seed(seed) => {
                self.clock(&seed.clock).and(seed.on.as_mut().map_or(Ok(()), |it| self.nodes(it)))
            }
            Named::Node(node) => self.node(node),
            Named::Nodes(nodes) => self.nodes(nodes),
            Named::Disks(backup) => {
                backup.disks.iter_mut().try_for_each(|(node, _)| self.node(node))
            }
            Named::Pair(node, peer) => self.node(node).and(self.node(peer)),
            Named::End(end) => self.endpoint(end),
            Named::Ends(ends) => self.ends(ends),
            Named::Link(from, to) => self.endpoint(from).and(self.endpoint(to)),
            Named::Sides(sides) => self.sides(sides),
            Named::OneWay(from, to) => self.ends(from).and(self.ends(to)),
        }?;
        Ok(command)
    }
}
