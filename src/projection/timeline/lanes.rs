//! Timeline lanes: names, positions, outages and traffic histograms.

use super::viewport::{BAR_WIDTH, Viewport, bars};
use crate::checked::narrow;
use crate::depiction::{Lane, NodeState, Size};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::ring::color;
use crate::projection::trace_index::Outage;
use crate::sim::history::History;
use crate::sim::traffic::FIRST_SHOPPER;
use crate::text::page::shop::SHOPPERS;
use std::rc::Rc;

/// Maximum number of bars across all lanes. More lanes mean fewer, wider bars.
const BARS_MAX: i32 = 12_000;
/// Minimum spacing between drawn outages, in tenths of a pixel.
const OUTAGE_ROOM: i32 = 10;

/// Returns an endpoint's lane index. While the user watches one shopper's requests, all shoppers share the lane after the
/// named clients.
pub fn place(history: &History, end: Endpoint) -> usize {
    let clients = history.edge_world().clients().len();
    match end {
        Endpoint::Client(client) => usize::from(client.0).min(clients),
        Endpoint::Node(node) => {
            clients + usize::from(history.watched().is_some()) + usize::from(node.0)
        }
    }
}

/// Returns one lane per client, then one per node.
pub fn lanes(
    viewport: &Viewport<'_>,
    history: &History,
    size: Size,
    is_crowded: bool,
) -> Rc<[Lane]> {
    let world = history.edge_world();
    let names = world.names();
    let count = place(history, NodeId(0).into()) + world.hosts().len();
    let shoppers = history
        .watched()
        .map(|_| (Endpoint::Client(FIRST_SHOPPER), Rc::from(SHOPPERS), None, Vec::new()));
    let clients = names
        .clients
        .iter()
        .zip(0..)
        .map(|(name, id)| (Endpoint::Client(ClientId(id)), Rc::clone(name), None, Vec::new()));
    let nodes = world.hosts().iter().map(|host| {
        let id = host.node.id();
        (id.into(), Rc::clone(names.node(id)), Some(color(id)), outages(viewport, id))
    });
    let lanes = clients.chain(shoppers).chain(nodes).enumerate();
    let lanes = lanes.map(|(at, (end, name, color, outages))| {
        let (y, waits) =
            (height(size, count, at), if is_crowded { Vec::new() } else { waits(viewport, end) });
        (end, Lane { name, color, y, outages, bars: Vec::new(), waits })
    });
    let mut lanes: Vec<(Endpoint, Lane)> = lanes.collect();
    if is_crowded {
        fill_bars(viewport, &mut lanes);
    }
    lanes.into_iter().map(|(_, lane)| lane).collect()
}

/// Returns the y coordinate of the middle of lane number `at`, with `lanes` lanes spaced evenly over `size`.
fn height(size: Size, lanes: usize, at: usize) -> i32 {
    let lanes = narrow::<i32>(lanes.max(1));
    let at = narrow::<i32>(at);
    let each = size.height.max(lanes) / lanes;
    each * at + each / 2
}

fn fill_bars(viewport: &Viewport<'_>, lanes: &mut [(Endpoint, Lane)]) {
    let each = BARS_MAX / narrow::<i32>(lanes.len().max(1));
    let width = BAR_WIDTH.max(viewport.width / each.max(1));
    let counts = lanes.iter().map(|(end, _)| {
        viewport.counts(width, |time| viewport.activity.touched_before(*end, time))
    });
    let counts: Vec<Vec<(i32, usize)>> = counts.collect();
    let highest = counts.iter().flatten().map(|(_, count)| *count).max().unwrap_or(0);
    for ((_, lane), counts) in lanes.iter_mut().zip(counts) {
        lane.bars = bars(&counts, highest);
    }
}

/// Returns a node's visible outages as (left, right, state).
fn outages(viewport: &Viewport<'_>, node: NodeId) -> Vec<(i32, i32, NodeState)> {
    let outages = viewport.index.outages.get(usize::from(node.0)).map_or(&[][..], Vec::as_slice);
    let right_of = |outage: &Outage| {
        let end = outage.to.zip(outage.events.1);
        end.map_or(viewport.width, |(at, event)| viewport.x_of_event(at, event))
    };
    let left_of = |outage: &Outage| viewport.x_of_event(outage.from, outage.events.0);
    let is_over = |outage: &Outage| right_of(outage) < 0;
    let mut rest = &outages[outages.partition_point(is_over)..];
    let mut seen = Vec::new();
    while let Some(outage) = rest.first().filter(|outage| left_of(outage) <= viewport.width) {
        let (left, right) = (left_of(outage), right_of(outage));
        seen.push((left.max(-100), right.min(viewport.width + 100), outage.state));
        let next = viewport.time_at(right + OUTAGE_ROOM);
        let is_near = |other: &Outage| other.to.is_some_and(|to| to < next);
        rest = &rest[rest.partition_point(is_near).max(1)..];
    }
    seen
}

/// Returns the visible periods in which a node had a job queued or running, as (left, right).
fn waits(viewport: &Viewport<'_>, end: Endpoint) -> Vec<(i32, i32)> {
    let Endpoint::Node(node) = end else { return Vec::new() };
    let stays = viewport.index.stays.get(&node).map_or(&[][..], Vec::as_slice);
    let (from, to) = viewport.edges();
    let first = stays.partition_point(|stay| stay.to.is_some_and(|to| to < from));
    let mut seen: Vec<(i32, i32)> = Vec::new();
    for stay in stays[first..].iter().take_while(|stay| stay.from <= to) {
        let left = viewport.x_of(stay.from).max(-100);
        let right =
            stay.to.map_or(viewport.width, |to| viewport.x_of(to)).min(viewport.width + 100);
        match seen.last_mut() {
            Some(last) if left <= last.1 => last.1 = right,
            _ => seen.push((left, right)),
        }
    }
    seen
}
