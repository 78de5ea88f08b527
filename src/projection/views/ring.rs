//! The Ring view: nodes on a circle, the key's walk clockwise until it has met N distinct ones (Dynamo paper,
//! section 4.3), and a request's quorum in the middle. It draws only from the table of facts.

mod band;
mod frame;
mod geometry;
mod hub;
mod lanes;
mod lettering;
mod outside;
mod seats;
mod sectors;
mod shelves;
mod track;
mod walk;

pub(in crate::projection) use geometry::Geometry;

use super::{Arranged, Memo};
use crate::projection::cast::{arrow, client, disc};
use crate::projection::facts::{Facts, Hop, RingFacts};
use crate::projection::layout::Layout;
use crate::projection::partition::Ground;
use crate::scene::{
    Area, Band, Cast, ClientGlyph, CutLine, Drawing, GroupArea, Hue, KeyMark, Label, Mark,
    NodeGlyph, PartitionTag, Piece, PowerButton, Role, Shape, Spot, SpotTarget, Subject,
};
use crate::sim::flight::{Flight, Loss};
use crate::time::SimTime;
use lettering::Lettering;
use std::ops::Range;
use std::rc::Rc;
use track::Track;

/// What few steps change. A ring can have thousands of arcs.
#[derive(Debug)]
pub(in crate::projection) struct Backdrop {
    pub geometry: Geometry,
    pub band: Rc<Band>,
    pub grounds: Vec<GroupArea>,
    key: Option<KeyMark>,
    drawing: Drawing,
    power_buttons: Rc<[PowerButton]>,
    /// What nothing may cover, apart from the discs.
    fixtures: Vec<Area>,
    /// The clients' ways to the ring, where only messages go.
    corridors: Vec<Area>,
}

/// The ring at one step.
#[derive(Debug)]
pub(in crate::projection) struct RingPicture {
    pub backdrop: Rc<Backdrop>,
    pub key: Option<Rc<KeyMark>>,
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub clients: Rc<[Rc<ClientGlyph>]>,
    pub cast: Rc<Cast>,
    pub middle: Rc<Vec<Label>>,
    pub cuts: Vec<CutLine>,
    pub tag: Option<PartitionTag>,
    /// What a message's label may not cover.
    pub obstacles: Vec<Area>,
    wait: Option<Range<SimTime>>,
}

type Setting = Rc<(Layout, RingFacts)>;

#[derive(Debug, Default)]
pub(super) struct RingCache {
    backdrop: Memo<Setting, Rc<Backdrop>>,
    picture: Memo<(Setting, Rc<Facts>), Arranged>,
}

impl RingCache {
    pub(super) fn draw(&mut self, ring: RingFacts, facts: &Rc<Facts>, stage: &Layout) -> Arranged {
        // Only cards are sized and ordered by these.
        let stage = Layout { contents: Rc::default(), sides: Rc::default(), ..stage.clone() };
        self.picture.get((Rc::new((stage, ring)), Rc::clone(facts)), |(setting, facts)| {
            let (stage, ring) = &**setting;
            draw(
                &self.backdrop.get(Rc::clone(setting), |_| Rc::new(Backdrop::of(ring, stage))),
                ring,
                facts,
            )
        })
    }
}

impl Backdrop {
    fn of(facts: &RingFacts, stage: &Layout) -> Self {
        let geometry = Geometry::of(facts, stage);
        let track = Track::of(&geometry, facts);
        let mut drawing = track.draw();
        let power_buttons =
            if stage.has_controls() { geometry.power_buttons() } else { Vec::new() };
        let corridors = geometry.lanes.corridors();
        let mut fixtures = geometry.layout.clients.clone();
        fixtures.extend(geometry.frame.banner);
        fixtures.extend(power_buttons.iter().map(|it| it.area.grown(-it.area.width / 8)));
        let lettering = Lettering::of(&track);
        let key_labels = lettering.key_labels(&[&fixtures[..], &corridors].concat());
        fixtures.extend(lettering.labels.iter().chain(key_labels.first()).map(|label| label.area));
        fixtures.extend(track.key_dot());
        if geometry.seats.has_band {
            fixtures.extend(track.stops.iter().map(|stop| stop.area));
        }
        drawing.spots.extend(
            key_labels.first().map(|name| Spot { area: name.area, target: SpotTarget::Key }),
        );
        drawing.above.push(texts(&lettering.labels));
        Self {
            band: Rc::new(band::values(&track)),
            key: band::key_values(&track, key_labels),
            grounds: geometry.grounds(),
            drawing,
            power_buttons: power_buttons.into(),
            fixtures,
            corridors,
            geometry,
        }
    }
}

fn texts(labels: &[Label]) -> Shape {
    Shape { hue: Hue::Accent, marks: labels.iter().cloned().map(Mark::Text).collect() }
}

fn draw(backdrop: &Rc<Backdrop>, ring: &RingFacts, facts: &Facts) -> Arranged {
    let geometry = &backdrop.geometry;
    let layout = &geometry.layout;
    let shelves =
        shelves::draw(geometry, facts, &[&backdrop.fixtures[..], &backdrop.corridors].concat());
    let hub = geometry.hub(ring, facts);
    let mut obstacles: Vec<Area> = shelves.iter().flatten().map(|piece| piece.area).collect();
    let mut key = backdrop.key.clone();
    let mut drawing = Drawing { description: hub.description.into(), ..backdrop.drawing.clone() };
    if let Some(KeyMark { labels, .. }) = &mut key {
        labels.retain(|it| {
            it.role != Role::KeyHash.class() || !obstacles.iter().any(|area| area.meets(it.area))
        });
        obstacles.extend(labels.iter().map(|label| label.area));
        drawing.above.push(texts(labels));
    }
    let rooms = layout.clients.iter().zip(&geometry.client_forms);
    let clients = facts.clients.iter().zip(rooms).map(|(row, (room, form))| {
        let (area, marks) = client::draw(layout, facts, row, *room, *form);
        row.drawn(area, marks)
    });
    let clients: Rc<[Rc<ClientGlyph>]> = clients.collect();
    let cuts = geometry.cuts(ring, &Vec::from_iter(clients.iter().map(|it| it.area)), &obstacles);
    obstacles.extend(backdrop.fixtures.iter().chain(&layout.nodes));
    obstacles.extend(hub.words.iter().map(|label| label.area));
    obstacles.extend(hub.pieces.iter().filter(|it| it.subject != Subject::Hub).map(|it| it.area));
    let tag = geometry.partition_tag(ring, &[&obstacles[..], &backdrop.corridors].concat());
    let tag = tag.or_else(|| geometry.partition_tag(ring, &obstacles));
    obstacles.extend(tag.as_ref().map(|tag| tag.area));
    let mut cast = Cast {
        nodes: Vec::new(),
        arrows: arrows(geometry, &facts.hops).into(),
        hub: hub.pieces.into(),
        power_buttons: Rc::clone(&backdrop.power_buttons),
    };
    let mut nodes = Vec::new();
    for ((row, area), shelf) in facts.nodes.iter().zip(&layout.nodes).zip(shelves) {
        let pieces = [disc::pieces(layout, *area, row), shelf].concat();
        nodes.push(row.drawn(*area, pieces.iter().flat_map(|piece| piece.marks.clone()).collect()));
        cast.nodes.push(pieces.into());
    }
    let picture = RingPicture {
        backdrop: Rc::clone(backdrop),
        key: key.map(Rc::new),
        nodes: nodes.into(),
        clients,
        cast: Rc::new(cast),
        middle: Rc::new(hub.words),
        cuts,
        tag,
        obstacles,
        wait: facts.request.as_ref().and_then(|it| it.wait.clone()),
    };
    Arranged {
        ring: Some(Rc::new(picture)),
        ..Arranged::new(layout.clone(), drawing, Ground::Around)
    }
}

/// Draws the hops. Those that are lost at the same place share a cross, and no arrow runs over one.
fn arrows(geometry: &Geometry, hops: &[Hop]) -> Vec<Piece> {
    let mut arrows = Vec::new();
    let mut crossed: Vec<Piece> = Vec::new();
    for hop in hops {
        let Hop { from, to, role, loss, gone } = *hop;
        let way = match loss {
            None => geometry.way(from, to, role),
            Some(Loss::Partition) => geometry.lost_way(from, to, role, Loss::Partition),
            Some(loss) => geometry
                .lost_way(from, to, role, loss)
                .until(f64::from(gone) / f64::from(Flight::WHOLE_WAY)),
        };
        let mut piece = arrow::draw(&geometry.layout, hop, &way);
        if loss.is_some()
            && !crossed.iter().any(|it| it.area.grown(-it.area.width / 4).meets(piece.area))
        {
            crossed.push(piece);
        } else {
            piece.marks.truncate(1);
            arrows.push(piece);
        }
    }
    arrows.extend(crossed);
    arrows
}

impl RingPicture {
    pub fn countdown(&self, now: SimTime) -> Rc<[Shape]> {
        self.wait.iter().map(|wait| self.backdrop.geometry.countdown(wait, now)).collect()
    }
}
