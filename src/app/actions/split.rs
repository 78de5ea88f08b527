//! Splits the network in one press, so that the first two clients are on different sides.

use crate::app::state::editor::Editor;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::sim::command::Command;
use crate::sim::world::World;

/// Splits the network in two. Returns `None` if it's partitioned already, or has a single node.
pub(in crate::app) fn split(world: &World, editor: &Editor) -> Option<Command> {
    let key = editor.drafts().first().map_or("", |draft| &draft.key);
    let coordinators: Vec<Option<NodeId>> =
        world.clients().iter().map(|client| editor.via(client.id.0, world)).collect();
    if !world.faults().cuts.is_empty() {
        return None;
    }
    let sides = between_data_centers(world).or_else(|| halves(world, key, &coordinators));
    sides.map(|sides| Command::Partition(sides.into()))
}

/// Returns the two sides of a split that cuts the first node's data center off from the other data centers, if there
/// are any.
fn between_data_centers(world: &World) -> Option<[Vec<Endpoint>; 2]> {
    let members = &world.cluster().view.members;
    let first = Endpoint::Node(*members.first()?);
    let nodes = members.iter().copied().map(Endpoint::Node);
    let clients = world.clients().iter().map(|client| Endpoint::Client(client.id));
    let (far, near): (Vec<_>, Vec<_>) =
        nodes.chain(clients).partition(|end| world.are_apart(first, *end));
    (!far.is_empty()).then_some([near, far])
}

/// Returns the two sides of a split: two arcs of the ring, each with its clients. A client stays with its coordinator,
/// unless that would leave a side without a client.
fn halves(world: &World, key: &str, coordinators: &[Option<NodeId>]) -> Option<[Vec<Endpoint>; 2]> {
    let cluster = world.cluster();
    let mut nodes = cluster.view.nodes_from(world.names().key_or_unused(key));
    if nodes.len() < 2 {
        return None;
    }
    let asked = |client: usize| coordinators.get(client).copied().flatten();
    let first = asked(0).unwrap_or(nodes[0]);
    let replicas = &nodes[..usize::from(cluster.policy.quorum.n).clamp(2, nodes.len())];
    let second =
        asked(1).into_iter().chain(replicas.iter().rev().copied()).find(|it| *it != first)?;

    let start = nodes.iter().position(|node| *node == second)?;
    nodes.rotate_left(start);
    let half = nodes.len() / 2;
    // The far arc grows backward if it would reach the first client's coordinator.
    let room = nodes.iter().position(|node| *node == first)?;
    nodes.rotate_right(half.saturating_sub(room));
    let (far, near) = nodes.split_at(half);

    let mut sides =
        [near, far].map(|side| Vec::from_iter(side.iter().copied().map(Endpoint::Node)));
    for (place, client) in world.clients().iter().enumerate() {
        let side = match asked(place) {
            Some(node) if place >= 2 => usize::from(far.contains(&node)),
            _ => place % 2,
        };
        sides[side].push(Endpoint::Client(client.id));
    }
    Some(sides)
}

#[cfg(test)]
mod tests {
    use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, update};
    use crate::dynamo::ids::{ClientId, Endpoint, NodeId};

    /// Returns the nodes that each of the first two clients reaches after a split.
    fn reached(model: &mut Model) -> [Vec<u16>; 2] {
        update(model, ClusterMsg::Split);
        let world = model.history().world();
        [0, 1].map(|client| {
            let from = Endpoint::Client(ClientId(client));
            let is_reached = |node: &&NodeId| !world.faults().blocks(from, Endpoint::Node(**node));
            world.cluster().view.members.iter().filter(is_reached).map(|node| node.0).collect()
        })
    }

    fn opened(link: String) -> Model {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(link));
        assert_eq!(model.notices(), []);
        model
    }

    #[test]
    fn two_clients_get_half_the_nodes_each_and_keep_their_coordinators() {
        for nodes in [3, 6, 7] {
            for (first, second) in (0..nodes * nodes).map(|pair| (pair / nodes, pair % nodes)) {
                let mut model = opened(format!("preset=dynamo&nodes={nodes}"));
                update(&mut model, Msg::Client(0, ClientMsg::ChooseCoordinator(Some(first))));
                update(&mut model, Msg::Client(1, ClientMsg::ChooseCoordinator(Some(second))));
                let [near, far] = reached(&mut model);
                assert_eq!(far.len(), usize::from(nodes / 2));
                assert!((0..nodes).all(|node| near.contains(&node) != far.contains(&node)));
                assert!(near.contains(&first));
                assert!(first == second || far.contains(&second));
            }
        }
    }

    #[test]
    fn every_system_splits_once() {
        for preset in ["riak", "cassandra", "dynamodb", "mysql"] {
            let mut model = opened(format!("preset={preset}"));
            assert!(reached(&mut model).iter().all(|side| !side.is_empty()), "{preset}");
            update(&mut model, ClusterMsg::Split);
            assert_eq!(model.history().done().len(), 1, "{preset}");
        }
    }
}
