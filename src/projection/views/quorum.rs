//! The Quorum view: the key's replicas in a row, one band around the nodes that counted for a write, and one
//! around those that counted for a read.

mod band;
mod centers;
mod outline;
mod paint;
mod place;
mod verdict;

use super::{Arranged, Moment};
use crate::dynamo::ids::{Key, NodeId};
use crate::projection::layout::Layout;
use crate::projection::partition::Ground;
use crate::scene::{Area, Drawing};
use crate::sim::command::Command;
use crate::sim::world::World;
use crate::text::page::quorum as words;
use band::Bands;
use paint::Painter;
use place::Wanted;
use verdict::Conclusion;

pub(super) fn draw(moment: Moment<'_>, stage: &Layout) -> Option<Arranged> {
    let Moment { history, selection, .. } = moment;
    let (world, edge) = (history.world(), history.edge_world());
    let bands = Bands::of(moment);
    let verdict = Conclusion::of(moment, &bands);
    let row = row(moment, stage, &bands);
    let description = paint::description(moment, &bands, &verdict).into();
    // Leave room for the nodes that join later.
    let stage = Layout { nodes: vec![Area::default(); edge.hosts().len()], ..stage.clone() };
    let own = replicas(world, edge.names().key_or_unused(&selection.key));
    let others = words::others(&selection.key, row.iter().any(|node| !own.contains(node)));
    let has_centers = world.names().several_centers().is_some();
    let has_links = history.commands().iter().any(|it| matches!(*it.command, Command::Link(_)));
    let wanted = Wanted { row: &row, others: &others, has_centers, has_links };
    let mut places = place::arrange(&stage, wanted)?;
    places.layout.nodes.truncate(world.hosts().len());
    let mut drawing = Drawing { description, ..Drawing::default() };
    Painter { moment, places: &places, row: &row, bands: &bands }.paint(&verdict, &mut drawing);
    Some(Arranged::new(places.layout, drawing, Ground::Columns(0)))
}

/// Returns the key's replicas in preference order.
fn replicas(world: &World, key: Key) -> Vec<NodeId> {
    let cluster = world.cluster();
    cluster.view.ring.primaries(key, cluster.policy.quorum.n)
}

/// Returns the nodes in the row: the replicas, then every other node that answers for the key anywhere on the
/// branch. Looking ahead keeps the cards still between steps. Each data center's nodes stay together, and
/// each side's.
fn row(moment: Moment<'_>, stage: &Layout, bands: &Bands<'_>) -> Vec<NodeId> {
    let Moment { index, history, selection, .. } = moment;
    // The key may not be in use yet at the cursor.
    let key = history.edge_world().names().key_or_unused(&selection.key);
    let centers = history.edge_world().names().several_centers();
    let group = |node: NodeId| {
        (centers.map(|all| all.center_of(node)), stage.sides.side(node.into()).unwrap_or(u16::MAX))
    };
    let mut row = Vec::new();
    let mut add = |node| {
        if !row.contains(&node) {
            row.insert(row.partition_point(|it| group(*it) <= group(node)), node);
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
