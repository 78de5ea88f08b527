//! The Ring view: tokens on a circle, and the key's walk clockwise until it has met N distinct nodes (Dynamo
//! paper, section 4.3).

mod band;
mod discs;
mod numbers;
mod seats;
mod shop;
mod walk;
mod words;

use super::{Arranged, Moment};
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::ring::Ring;
use crate::dynamo::ring::given::GivenRing;
use crate::projection::layout::{Layout, tenths};
use crate::projection::partition::Ground;
use crate::projection::shop::on_stage;
use crate::scene::{Band, Drawing, Hue, KeyMark, Label, Role, Shape};
use crate::sim::world::{Health, Host, World};
use discs::Discs;
use seats::Sides;
use shop::ShopFacts;
use std::rc::Rc;
use walk::Walk;

/// The ring as values, for library users who draw it themselves, and the words in its middle.
#[derive(Clone, Debug)]
pub(in crate::projection) struct RingParts {
    pub band: Rc<Band>,
    pub key: Option<Rc<KeyMark>>,
    pub middle: Rc<Vec<Label>>,
}

impl RingParts {
    pub(super) fn none(layout: &Layout) -> Self {
        let band = Band {
            center: layout.center.point(),
            radius: tenths(layout.radius),
            thickness: tenths(layout.thickness),
            arcs: Vec::new(),
            owners: Vec::new(),
            numbers: Vec::new(),
        };
        Self { band: Rc::new(band), key: None, middle: Rc::default() }
    }
}

/// Everything that the picture depends on, besides the layout.
#[derive(Debug, PartialEq)]
struct Facts {
    ring: Rc<Ring>,
    /// The ring at the end of the branch, which has the tokens of nodes that are still joining.
    last_ring: Rc<Ring>,
    /// Indexed by node ID.
    names: Vec<Rc<str>>,
    key: Key,
    /// Empty if no key is selected.
    key_name: Rc<str>,
    /// The key's position, if the file gave the ring in numbers.
    key_number: Option<i64>,
    /// The given ring, if its numbers are shown.
    numbered: Option<Rc<GivenRing>>,
    n: u8,
    /// Whether to hide who owns the key: the walk, the replicas and the colors of the arcs.
    hides_walk: bool,
    /// The nodes that keep a copy of the key for a replica.
    stand_ins: Vec<NodeId>,
    down: Vec<NodeId>,
    /// Set if the ring shows the shop's carts instead of one key.
    shop: Option<ShopFacts>,
    /// The number of clients, without the shoppers.
    clients: usize,
    is_split: bool,
    /// Set while a partition separates clients.
    sides: Option<Sides>,
}

impl Facts {
    fn of(Moment { history, selection, key, .. }: Moment<'_>) -> Self {
        let world = history.world();
        let ring_of = |world: &World| Rc::clone(&world.cluster().view.ring);
        let has_copy = |host: &&Host| host.node.store().hinted().any(|(_, of, _)| of == key.id);
        let down = world.hosts().iter().filter(|host| host.health == Health::Down);
        let shop = on_stage(history).map(|shop| ShopFacts::of(world, shop));
        let key_name = selection.key_alias.as_ref().unwrap_or(&selection.key);
        Self {
            ring: ring_of(world),
            last_ring: ring_of(history.edge_world()),
            names: world.names().nodes.clone(),
            key,
            key_name: if shop.is_some() { Rc::default() } else { Rc::clone(key_name) },
            key_number: world.names().number_at(key.position),
            numbered: world.names().numbered_ring().filter(|_| shop.is_none()).cloned(),
            n: world.cluster().policy.quorum.n,
            hides_walk: selection.withheld == Some(crate::scene::Withheld::Replicas),
            stand_ins: world.hosts().iter().filter(has_copy).map(|host| host.node.id()).collect(),
            down: down.map(|host| host.node.id()).collect(),
            shop,
            clients: world.clients().len(),
            is_split: !world.faults().cuts.is_empty(),
            sides: Sides::of(world),
        }
    }

    /// Returns the number of the token with this index, if the ring shows numbers.
    fn token_number(&self, token: usize) -> Option<i64> {
        self.numbered.as_ref()?.whole_number_at(self.ring.tokens().get(token)?.position)
    }

    fn name(&self, node: NodeId) -> &Rc<str> {
        &self.names[usize::from(node.0)]
    }
}

/// The last picture. A ring can have thousands of arcs, and few steps change it.
#[derive(Debug, Default)]
pub(in crate::projection) struct RingCache(Option<(Rc<Layout>, Facts, Arranged)>);

impl RingCache {
    pub(super) fn draw(&mut self, moment: Moment<'_>, around_ring: &Rc<Layout>) -> Arranged {
        let facts = Facts::of(moment);
        if let Some((layout, made_for, arranged)) = &self.0
            && Rc::ptr_eq(layout, around_ring)
            && *made_for == facts
        {
            return arranged.clone();
        }
        let arranged = draw(&facts, around_ring);
        self.0 = Some((Rc::clone(around_ring), facts, arranged.clone()));
        arranged
    }
}

/// The radius in CSS pixels below which a ring's numbers matter more than full cards.
const NUMBERED_RADIUS: f64 = 70.0;

/// Shrinks the cards where they would dwarf the ring.
fn with_room(facts: &Facts, layout: &Layout) -> Layout {
    // The shoppers have a card for the whole branch, so stepping doesn't change this.
    let has_traffic = layout.clients.len() > facts.clients;
    match has_traffic && facts.clients == 0 {
        _ if facts.numbered.is_some() => layout.with_ring_of(NUMBERED_RADIUS),
        true => layout.with_narrow_client().with_large_ring(true),
        false => layout.with_large_ring(has_traffic),
    }
}

/// Keeps a partition's grounds off the ring. Tokens lie where their hashes are, not on their nodes' sides.
fn island(layout: &Layout, discs: &Discs) -> Shape {
    let shore = band::along(layout, 'M', (0.0, 1.0), layout.radius + 1.3 * discs.radius);
    Shape { hue: Hue::Neutral, marks: vec![Role::Backing.path(shore)] }
}

fn draw(facts: &Facts, around_ring: &Layout) -> Arranged {
    let roomy = with_room(facts, around_ring);
    let around_ring = &facts.sides.as_ref().and_then(|it| it.part(facts, &roomy)).unwrap_or(roomy);
    let (nodes, radius) =
        (seats::by_token(facts, around_ring), numbers::radius(facts, around_ring));
    let layout = Layout { nodes, radius, ..around_ring.clone() };
    let walk = Walk::of(facts);
    let discs = Discs::place(facts, &layout, &walk);
    let mut drawing = Drawing::default();
    drawing.below.extend(facts.is_split.then(|| island(&layout, &discs)));
    drawing.below.extend(discs.stems(facts, &layout));
    drawing.below.extend(band::arcs(facts, &layout, &walk));
    drawing.below.extend(discs.arrow(&layout, &walk));
    discs.draw(facts, &layout, &mut drawing);
    let (key_labels, middle) = words::draw(facts, &layout, &walk, &discs, &mut drawing);
    let ring = RingParts {
        band: Rc::new(band::values(facts, &layout, &walk, &discs)),
        key: band::key_values(facts, &layout, &walk, &discs, key_labels).map(Rc::new),
        middle: Rc::new(middle),
    };
    Arranged {
        layout: layout.into(),
        drawing: drawing.into(),
        ring,
        ground: Ground::Stage,
        headline: None,
    }
}
