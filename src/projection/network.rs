//! The network settings panel.

use super::partition::named;
use crate::depiction::{Chance, LinkRow, NamedEnd, NetworkPanel, Route, RouteRow};
use crate::sim::latency::{Latency, LatencyKind};
use crate::sim::network_preset::NetworkPreset;
use crate::sim::world::World;
use crate::text::page;
use crate::text::terms::Terms;
use std::rc::Rc;

pub fn panel(world: &World, ends: Rc<[NamedEnd]>) -> NetworkPanel {
    let Some(network) = world.network() else { return NetworkPanel::default() };
    let remote = network.remote_latency.iter().map(|far| row(Route::DataCenters, far));
    let near = [row(Route::Nodes, &network.latency), row(Route::Clients, &network.client_latency)];
    NetworkPanel {
        weathers: NetworkPreset::ALL.to_vec(),
        weather: NetworkPreset::of(network),
        routes: remote.chain(near).collect(),
        chances: vec![(Chance::Loss, network.loss), (Chance::Duplicate, network.duplicate)],
        ends,
        links: links(world),
        is_yours: world.faults().holds_all,
    }
}

/// Builds the row with a route's latency settings. Its menu offers a delay table only while one is in use, because such
/// tables only come from files.
fn row(route: Route, latency: &Latency) -> RouteRow {
    let kind = latency.kind();
    let mut kinds = LatencyKind::PLAIN.to_vec();
    if !kinds.contains(&kind) {
        kinds.push(kind);
    }
    RouteRow { route, law: kind, laws: kinds, bounds: latency.bounds() }
}

/// Groups the fault rules by link, in order of first appearance.
fn links(world: &World) -> Vec<LinkRow> {
    let mut rows: Vec<LinkRow> = Vec::new();
    for rule in &world.faults().rules {
        let (from, to) = (named(world, rule.from), named(world, rule.to));
        let effect = Rc::from(page::link_effect(rule, Terms::of_policy(&world.cluster().policy)));
        match rows.iter_mut().find(|row| row.from == from && row.to == to) {
            Some(row) => row.effects.push(effect),
            None => rows.push(LinkRow { from, to, effects: vec![effect] }),
        }
    }
    rows
}
