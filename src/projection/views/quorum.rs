//! The Quorum view: the key's replicas in a row, one band around the nodes that counted for a write, and one
//! around those that counted for a read.

mod band;
mod centers;
mod outline;
mod paint;
mod place;
mod steppers;
mod verdict;

use super::Moment;
use crate::dynamo::ids::{Key, NodeId};
use crate::projection::layout::Layout;
use crate::scene::Drawing;
use crate::sim::command::Command;
use crate::sim::world::World;
use crate::text::page::quorum as words;
use band::Bands;
use paint::Painter;
use place::Wanted;
use verdict::Conclusion;

pub(super) fn draw(moment: Moment<'_>, around_ring: &Layout) -> (Layout, Drawing) {
    let Moment { history, selection, .. } = moment;
    let (world, edge) = (history.world(), history.edge_world());
    let bands = Bands::of(moment);
    let verdict = Conclusion::of(moment, &bands);
    let row = row(moment, &bands);
    let description = paint::description(moment, &bands, &verdict).into();
    // Leave room for the nodes that join later.
    let (nodes, clients) = (edge.hosts().len(), around_ring.clients.len());
    let ring = match nodes == around_ring.nodes.len() {
        true => around_ring.clone(),
        false => Layout::new(
            selection.stage,
            nodes,
            clients,
            selection.is_large,
            selection.needs,
            &around_ring.contents,
        ),
    };
    let own = replicas(world, edge.names().key_or_unused(&selection.key));
    let others = words::others(&selection.key, row.iter().any(|node| !own.contains(node)));
    let has_centers = world.names().several_centers().is_some();
    let has_links = history.commands().iter().any(|it| matches!(*it.command, Command::Link(_)));
    let has_steppers = selection.offers_settings;
    let wanted = Wanted { row: &row, others: &others, has_steppers, has_centers, has_links };
    let without_steppers = || place::arrange(&ring, Wanted { has_steppers: false, ..wanted });
    let Some(mut places) = place::arrange(&ring, wanted).or_else(without_steppers) else {
        return (around_ring.clone(), Drawing { description, ..Drawing::default() });
    };
    places.layout.nodes.truncate(world.hosts().len());
    let mut drawing = Drawing { description, ..Drawing::default() };
    Painter { moment, places: &places, row: &row, bands: &bands }.paint(&verdict, &mut drawing);
    if let Some(area) = places.steppers {
        let add = if has_centers { steppers::add_levels } else { steppers::add };
        add(&places.layout, area, world.cluster().policy.quorum, &mut drawing);
    }
    (places.layout, drawing)
}

/// Returns the key's replicas in preference order.
fn replicas(world: &World, key: Key) -> Vec<NodeId> {
    let cluster = world.cluster();
    cluster.view.ring.primaries(key, cluster.policy.quorum.n)
}

/// Returns the nodes in the row: the replicas, then every other node that answers for the key anywhere on the
/// branch. Looking ahead keeps the cards still between steps. Each data center's nodes stay together.
fn row(moment: Moment<'_>, bands: &Bands<'_>) -> Vec<NodeId> {
    let Moment { index, history, selection, .. } = moment;
    // The key may not be in use yet at the cursor.
    let key = history.edge_world().names().key_or_unused(&selection.key);
    let centers = history.edge_world().names().several_centers();
    let center = |node: NodeId| centers.map_or(0, |all| all.center_of(node));
    let mut row = Vec::new();
    let mut add = |node| {
        if !row.contains(&node) {
            row.insert(row.partition_point(|it| center(*it) <= center(node)), node);
        }
    };
    if selection.key.is_empty() {
        history.edge_world().hosts().iter().for_each(|host| add(host.node.id()));
        return row;
    }
    let ends = [history.beginning(), history.edge_world()];
    let requests = index.ledger.iter().filter(|record| record.key == key.id);
    let answered = requests.flat_map(|record| &record.answered).map(|replica| replica.holder);
    let members = bands.both().flat_map(|band| &band.members).map(|member| member.replica.holder);
    let all = ends.into_iter().flat_map(|world| replicas(world, key)).chain(answered);
    all.chain(replicas(history.world(), key)).chain(members).for_each(add);
    row
}
