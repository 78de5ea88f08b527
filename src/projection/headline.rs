//! Picks the headline: the line pinned since somebody acted, or else the newest step.

use super::node_status::reachable;
use super::trace_index::TraceIndex;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::scene::{CardTone, Headline, LostWrite};
use crate::sim::world::World;
use crate::text::{log, page};

/// Returns the headline at the cursor. `lost` are the lost writes of the key on the stage.
pub fn headline(index: &TraceIndex, world: &World, lost: &[LostWrite]) -> Option<Headline> {
    let happened = world.trace_length();
    let pins = &index.pins[..index.pins.partition_point(|one| one.event < happened)];
    let standing = pins.last().filter(|one| one.until.is_none_or(|until| until >= happened));
    let Some(pin) = standing else {
        let steps = &index.steps[..index.steps.partition_point(|line| line.event < happened)];
        return steps.last().map(|line| Headline { text: line.text.clone(), tone: CardTone::Idle });
    };
    let reason = pin.op.and_then(|op| match lost.iter().find(|lost| lost.op == op.0) {
        Some(lost) => page::lost_to_timestamp(lost, worst_clock(world)),
        None => too_few_up(index, world, op),
    });
    let text = reason.map_or_else(|| pin.text.clone(), Into::into);
    Some(Headline { text, tone: pin.tone })
}

/// Returns whose wall clock is furthest off, and by how many microseconds.
fn worst_clock(world: &World) -> Option<(&str, i64)> {
    let names = world.names();
    let nodes =
        world.hosts().iter().map(|host| (&**names.node(host.node.id()), host.node.skew_us()));
    let clients = world.clients().iter().map(|client| (&**names.client(client.id), client.skew_us));
    nodes.chain(clients).filter(|(_, us)| *us != 0).max_by_key(|(_, us)| us.unsigned_abs())
}

/// Explains a refusal by the number of servers that its coordinator sees up.
fn too_few_up(index: &TraceIndex, world: &World, op: OpId) -> Option<String> {
    let operation = index.operations.get(&op)?;
    let client = world.clients().get(usize::from(operation.request.client.0))?;
    client.ended.filter(|ended| ended.op == op && ended.outcome == Outcome::Unavailable)?;
    let coordinator = world.hosts().get(usize::from(operation.coordinator?.0))?;
    let cluster = world.cluster();
    let primaries = cluster.view.ring.primaries(operation.request.key, cluster.policy.quorum.n);
    let (needed, up) = (operation.told?.needed, reachable(world, coordinator, &primaries));
    (up < needed).then(|| log::too_few_up(operation.ask(world.names()), needed, up))
}
