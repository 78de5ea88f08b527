//! Turns a view's result into the values of a stage.

use crate::projection::facts::Facts;
use crate::projection::flights::pill_font;
use crate::projection::labels::Labels;
use crate::projection::layout::{Layout, tenths};
use crate::projection::node_card::{self, CardContent};
use crate::projection::views::Arranged;
use crate::projection::{Selection, client_card};
use crate::scene::{Band, ClientGlyph, NodeGlyph, Stage};
use std::mem::take;
use std::rc::Rc;

/// Returns the stage without its nodes, clients and messages. It takes the marks out of `labels`.
pub(super) fn empty_stage(
    selection: &Selection,
    arranged: &Arranged,
    labels: &mut Labels,
) -> Stage {
    let layout = &*arranged.layout;
    let ring = arranged.ring.as_ref();
    Stage {
        size: layout.size,
        overflow: (layout.size.height - selection.stage.height).max(0),
        has_controls: layout.has_controls(),
        view: selection.view,
        drawing: Rc::clone(&arranged.drawing),
        band: ring.map_or_else(|| empty_band(layout), |ring| Rc::clone(&ring.backdrop.band)),
        key: ring.and_then(|ring| ring.key.clone()),
        middle: ring.map(|ring| Rc::clone(&ring.middle)).unwrap_or_default(),
        hides_ring_words: false,
        letters: tenths(pill_font(layout).size),
        nodes: Rc::from([]),
        clients: Rc::from([]),
        flight_paths: Rc::from([]),
        is_crowded: false,
        flights: Rc::from([]),
        places: Rc::from([]),
        trips: Rc::from([]),
        links: Rc::new(take(&mut labels.links)),
        cuts: Rc::new(take(&mut labels.cuts)),
        groups: Rc::new(take(&mut labels.grounds)),
        cast: ring.map(|ring| Rc::clone(&ring.cast)).unwrap_or_default(),
        countdown: Rc::from([]),
        is_partitioned: false,
        partition_tag: labels.partition.take().map(Rc::new),
    }
}

pub(super) type Cards = (Rc<[Rc<NodeGlyph>]>, Rc<[Rc<ClientGlyph>]>);

pub(super) fn glyphs(arranged: &Arranged, facts: &Facts, has_ring: bool) -> Cards {
    if let Some(ring) = &arranged.ring {
        return (Rc::clone(&ring.nodes), Rc::clone(&ring.clients));
    }
    let layout = &*arranged.layout;
    let nodes = facts.nodes.iter().map(|row| {
        let area = layout.nodes.get(usize::from(row.glyph.id)).copied().unwrap_or_default();
        row.drawn(area, node_card::marks(layout, area, &CardContent::of(row, has_ring)))
    });
    let clients = facts.clients.iter().zip(&layout.clients);
    let clients =
        clients.map(|(row, area)| row.drawn(*area, client_card::marks(layout, *area, row)));
    (nodes.collect(), clients.collect())
}

fn empty_band(layout: &Layout) -> Rc<Band> {
    Rc::new(Band {
        center: layout.center.point(),
        radius: tenths(layout.radius),
        thickness: tenths(layout.thickness),
        arcs: Vec::new(),
        owners: Vec::new(),
        numbers: Vec::new(),
    })
}
