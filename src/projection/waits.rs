//! Reads from the engine which clients and nodes are waiting, and their deadlines.

use super::nodes::state;
use crate::depiction::{AfterWait, NodeState, Wait};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId, OpId};
use crate::dynamo::node::{Coordination, Node, RequestInFlight, Timer};
use crate::dynamo::quorum::put::Asked;
use crate::sim::traffic::shopper_behind;
use crate::sim::world::{Ahead, Host, World};
use crate::sort::Sorted;
use std::rc::Rc;

/// Returns the clients waiting for a reply, oldest request first.
pub fn of_clients(world: &World) -> Vec<Wait> {
    let ahead = world.ahead();
    let mut waits: Vec<(OpId, Wait)> = Vec::new();
    for client in world.clients() {
        let of_op = |op: &OpId| Some((*op, of_client(world, &ahead, client.id, *op)?));
        waits.extend(client.pending.keys().filter_map(of_op));
    }
    waits.order_by_key(|(op, _)| *op);
    waits.into_iter().map(|(_, wait)| wait).collect()
}

/// Returns a `Wait` for each waiting client. If a simulated shopper is waiting for the request `shown`, adds that shopper's
/// `Wait` last.
pub(super) fn with_shopper(world: &World, shown: Option<OpId>) -> Vec<Wait> {
    let mut waits = of_clients(world);
    waits.extend(shown.and_then(|op| of_client(world, &world.ahead(), shopper_behind(op)?, op)));
    waits
}

/// Returns a `Wait` for each client, forwarder, leader candidate and coordinator waiting on a request.
pub fn of_request(world: &World, op: OpId) -> Vec<Wait> {
    let ahead = &world.ahead();
    let clients = world.clients().iter().map(|client| client.id).chain(shopper_behind(op));
    let clients = clients.filter_map(|client| of_client(world, ahead, client, op));
    let handing = world.hosts().iter().filter_map(|host| of_forwarder(world, ahead, host, op));
    let leading = world.hosts().iter().filter_map(|host| of_tenure(world, host, op));
    let nodes =
        world.hosts().iter().filter_map(|host| of_coordinator(world, ahead, &host.node, op));
    let deciding = world.hosts().iter().filter_map(|host| of_transaction(world, host, op));
    clients.chain(handing).chain(leading).chain(deciding).chain(nodes).collect()
}

fn of_client(world: &World, ahead: &Ahead, client: ClientId, op: OpId) -> Option<Wait> {
    let pending = world.pending(client, op)?;
    if pending.asked.client().is_some() {
        return of_coordinator(world, ahead, world.node(pending.asked)?, op);
    }
    let then = match world.asks_another_next(ahead, client, op) {
        true => AfterWait::TriesAnother,
        false => AfterWait::GivesUp,
    };
    Some(Wait {
        who: Rc::clone(world.names().client(client)),
        whom: vec![named(world, pending.asked)],
        until: ahead.gives_up_at(client, op),
        then,
    })
}

/// Returns a `Wait` if the node's forwarded request hasn't been acknowledged.
fn of_forwarder(world: &World, ahead: &Ahead, host: &Host, op: OpId) -> Option<Wait> {
    let (_, forwarded) = host.node.forwarded_under().find(|(other, _)| *other == op)?;
    let id = host.node.id();
    let tried = ahead.connects(Endpoint::Node(id), op);
    Some(Wait {
        who: Rc::clone(world.names().node(id)),
        whom: vec![named(world, forwarded.to())],
        until: tried.map(|one| one.until).or_else(|| ahead.fires_at(id, Timer::Forward(op))),
        then: match tried.is_none() && forwarded.request.is_forwarded_once(&world.cluster().policy)
        {
            true => AfterWait::GivesUp,
            false => AfterWait::TriesAnother,
        },
    })
}

/// Returns a `Wait` if the node must first become the key's leader.
fn of_tenure(world: &World, host: &Host, op: OpId) -> Option<Wait> {
    let (tenure, waiting) = host.node.seats().waiting(op)?;
    let whom = host.node.awaited_by(tenure, world.cluster().policy.quorum.n).into_iter();
    Some(Wait {
        who: Rc::clone(world.names().node(host.node.id())),
        whom: whom.map(|node| named(world, node)).collect(),
        until: (!world.cluster().manual).then_some(waiting.until),
        then: AfterWait::GivesUp,
    })
}

/// Returns a `Wait` if the node needs answers in a phase of Paxos.
fn of_transaction(world: &World, host: &Host, op: OpId) -> Option<Wait> {
    let transaction = host.node.transaction(op).filter(|it| it.awaited().next().is_some())?;
    Some(Wait {
        who: Rc::clone(world.names().node(host.node.id())),
        whom: transaction.awaited().map(|node| named(world, node)).collect(),
        until: (!world.cluster().manual).then_some(transaction.deadline),
        then: AfterWait::GivesUp,
    })
}

fn of_coordinator(world: &World, ahead: &Ahead, node: &Node, op: OpId) -> Option<Wait> {
    let work = node.work().get(&op).filter(|work| !work.replied)?;
    let id = node.id();
    let suspects_at = ahead.fires_at(id, Timer::Replicas(op)).filter(|_| work.awaits_replicas());
    let (until, then) = match suspects_at.filter(|at| *at < work.deadline) {
        Some(at) if world.cluster().policy.judges_by_heartbeats() => {
            (Some(at), AfterWait::AsksOthers)
        }
        Some(at) => (Some(at), AfterWait::Suspects),
        None => (ahead.fires_at(id, Timer::Request(op)).or(suspects_at), AfterWait::GivesUp),
    };
    let mut whom = awaited(work);
    let n = work.request.counts_by(&world.cluster().policy).n;
    whom.extend(node.unconfirmed(op, work.request.key, n));
    whom.order();
    whom.dedup();
    Some(Wait {
        who: Rc::clone(world.names().node(id)),
        whom: whom.into_iter().map(|node| named(world, node)).collect(),
        until,
        then,
    })
}

/// Returns the nodes that haven't responded yet.
fn awaited(work: &RequestInFlight) -> Vec<NodeId> {
    if let Coordination::Get { repairing: Some(repairing), .. } = &work.coordination {
        return repairing.open.iter().map(|repair| repair.replica.holder).collect();
    }
    let waiting = work.asked().iter().filter(|one| one.state == Asked::Waiting);
    waiting.map(|one| one.replica.holder).collect()
}

fn named(world: &World, node: NodeId) -> (Rc<str>, NodeState) {
    let host = world.hosts().get(usize::from(node.0));
    let how = host.map_or(NodeState::Down, |host| state(host.health));
    (Rc::clone(world.names().node(node)), how)
}
