//! Picks the headline: the currently pinned line, or the latest step.

use super::messages::role;
use super::node_status::reachable;
use super::trace_index::TraceIndex;
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::QuorumMode;
use crate::scene::{CardTone, FlightRole, Headline, LostWrite};
use crate::sim::command::Command;
use crate::sim::flight::Loss;
use crate::sim::history::History;
use crate::sim::trace::{TraceKind, find};
use crate::sim::world::{Health, World};
use crate::text::{log, page};

/// Returns the headline at the cursor. `lost` lists the selected key's lost writes.
pub fn headline(index: &TraceIndex, history: &History, lost: &[LostWrite]) -> Option<Headline> {
    let world = history.world();
    let happened = world.trace_length();
    let pins = &index.pins[..index.pins.partition_point(|one| one.event < happened)];
    let standing = pins.last().filter(|one| one.until.is_none_or(|until| until >= happened));
    let Some(pin) = standing else {
        let steps = &index.steps[..index.steps.partition_point(|line| line.event < happened)];
        let line = steps.last()?;
        return Some(match crashed_leader(history, line.event) {
            Some(leader) => {
                Headline { text: log::leader_crashed(leader).into(), tone: CardTone::Warning }
            }
            None => Headline { text: line.text.clone(), tone: CardTone::Idle },
        });
    };
    let reason = pin.op.and_then(|op| match lost.iter().find(|lost| lost.op == op.0) {
        Some(lost) => page::lost_to_timestamp(lost, worst_clock(world)),
        None => too_few_up(index, world, op).or_else(|| {
            let (first, rest) = page::workbench::split(&pin.text);
            cause_of_time_out(index, history, op, pin.event)
                .map(|cause| format!("{first} {cause}{rest}"))
        }),
    });
    let text = reason.map_or_else(|| pin.text.clone(), Into::into);
    Some(Headline { text, tone: pin.tone })
}

/// Returns the single leader's name if `event` crashed it and no other node takes writes.
fn crashed_leader(history: &History, event: u32) -> Option<&str> {
    let TraceKind::Commanded(command) = &find(history.trace(), event)?.kind else { return None };
    let Command::Crash(nodes) = &**command else { return None };
    let world = history.world();
    if world.hosts().iter().any(|host| host.node.leads() && host.health != Health::Down) {
        return None;
    }
    let leader = nodes.iter().find(|node| world.node(**node).is_some_and(|node| node.leads()))?;
    Some(world.names().node(*leader))
}

/// Returns the node or client with the largest clock skew, and the skew in microseconds.
fn worst_clock(world: &World) -> Option<(&str, i64)> {
    let names = world.names();
    let nodes =
        world.hosts().iter().map(|host| (&**names.node(host.node.id()), host.node.skew_us()));
    let clients = world.clients().iter().map(|client| (&**names.client(client.id), client.skew_us));
    nodes.chain(clients).filter(|(_, us)| *us != 0).max_by_key(|(_, us)| us.unsigned_abs())
}

/// Explains that a request was refused because its coordinator saw too few servers up.
fn too_few_up(index: &TraceIndex, world: &World, op: OpId) -> Option<String> {
    let operation = index.operations.get(&op)?;
    let client = world.clients().get(usize::from(operation.request.client.0))?;
    client.ended.filter(|ended| ended.op == op && ended.outcome == Outcome::Unavailable)?;
    let coordinator = world.hosts().get(usize::from(operation.coordinator?.0))?;
    let cluster = world.cluster();
    let primaries = cluster.view.ring.primaries(operation.request.key, cluster.policy.quorum.n);
    let (needed, up) = (operation.final_tally?.needed, reachable(world, coordinator, &primaries));
    let is_sloppy = cluster.policy.quorum_mode == QuorumMode::Sloppy;
    (up < needed).then(|| log::too_few_up(operation.ask(world.names()), needed, up, is_sloppy))
}

/// Describes the fault that caused the client's time-out at event `until`.
fn cause_of_time_out(
    index: &TraceIndex,
    history: &History,
    op: OpId,
    until: u32,
) -> Option<String> {
    let (world, operation) = (history.world(), index.operations.get(&op)?);
    let client = world.clients().get(usize::from(operation.request.client.0))?;
    client.ended.filter(|ended| ended.op == op && ended.outcome == Outcome::Unknown)?;
    let cluster = world.cluster();
    let mut down = cluster.view.ring.primaries(operation.request.key, cluster.policy.quorum.n);
    down.retain(|node| world.hosts()[usize::from(node.0)].health == Health::Down);
    let up = usize::from(cluster.policy.quorum.n).saturating_sub(down.len());
    if up < operation.tally.needed.into() && !down.is_empty() && !cluster.policy.uses_stand_ins() {
        let names: Vec<_> = down.iter().map(|node| world.names().node(*node)).collect();
        return Some(log::down_without_stand_in(&names));
    }
    let coordinator = Endpoint::Node(operation.coordinator?);
    let since =
        &index.losses[index.losses.partition_point(|(event, _)| *event < operation.event)..];
    since.iter().take_while(|(event, _)| *event < until).find_map(|(event, _)| {
        let TraceKind::Lost(flight, Loss::Partition) = &find(history.trace(), *event)?.kind else {
            return None;
        };
        let (envelope, role) = (&flight.envelope, role(&flight.envelope.message));
        let matters = matches!(role, FlightRole::Request | FlightRole::Reply)
            && [envelope.from, envelope.to].contains(&coordinator);
        matters.then(|| log::dropped_by_partition(role == FlightRole::Reply).to_owned())
    })
}
