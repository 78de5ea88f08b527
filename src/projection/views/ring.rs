//! The Ring view: tokens on a circle, and the key's walk clockwise until it has met N distinct nodes (Dynamo
//! paper, section 4.3).

mod band;
mod discs;
mod numbers;
mod place;
mod seats;
mod shop;
mod trail;
mod walk;
mod words;

use super::sketch::island;
use super::{Arranged, Memo, Moment};
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::ring::Ring;
use crate::dynamo::ring::given::GivenRing;
use crate::projection::layout::{Layout, tenths};
use crate::projection::partition::{Collar, Ground};
use crate::projection::shop::on_stage;
use crate::scene::{Band, Drawing, KeyMark, Label};
use crate::sim::world::{Health, Host, World};
use discs::Discs;
use shop::ShopFacts;
use std::rc::Rc;
use walk::Walk;

/// The ring as values, for library users who draw it themselves, and the words in its middle.
#[derive(Clone, Debug)]
pub(in crate::projection) struct RingParts {
    pub band: Rc<Band>,
    pub key: Option<Rc<KeyMark>>,
    pub middle: Rc<Vec<Label>>,
    pub collar: Option<Rc<Collar>>,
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
        Self { band: Rc::new(band), key: None, middle: Rc::default(), collar: None }
    }
}

/// Everything that the picture depends on, besides the layout.
#[derive(Debug, PartialEq)]
struct Facts {
    ring: Rc<Ring>,
    /// The rings at the branch's two ends, which have the tokens of nodes that have left or are still joining.
    end_rings: [Rc<Ring>; 2],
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
    is_split: bool,
    /// These take the place of the walk's arrow and of the words in the middle.
    hops: Vec<trail::Hop>,
}

impl Facts {
    fn of(moment @ Moment { history, selection, key, .. }: Moment<'_>) -> Self {
        let world = history.world();
        let ring_of = |world: &World| Rc::clone(&world.cluster().view.ring);
        let has_copy = |host: &&Host| host.node.store().hinted().any(|(_, of, _)| of == key.id);
        let down = world.hosts().iter().filter(|host| host.health == Health::Down);
        let shop = on_stage(history).map(|shop| ShopFacts::of(world, shop));
        let key_name = selection.key_alias.as_ref().unwrap_or(&selection.key);
        Self {
            ring: ring_of(world),
            end_rings: [ring_of(history.beginning()), ring_of(history.edge_world())],
            names: world.names().nodes.clone(),
            key,
            key_name: if shop.is_some() { Rc::default() } else { Rc::clone(key_name) },
            key_number: world.names().number_at(key.position),
            numbered: world.names().numbered_ring().filter(|_| shop.is_none()).cloned(),
            n: world.cluster().policy.quorum.n,
            hides_walk: selection.withheld == Some(crate::scene::Withheld::Replicas),
            stand_ins: world.hosts().iter().filter(has_copy).map(|host| host.node.id()).collect(),
            down: down.map(|host| host.node.id()).collect(),
            hops: if shop.is_none() && world.faults().cuts.is_empty() {
                trail::hops(moment)
            } else {
                Vec::new()
            },
            shop,
            is_split: !world.faults().cuts.is_empty(),
        }
    }

    /// Returns the number of the token with this index, if the ring shows numbers.
    fn token_number(&self, token: usize) -> Option<i64> {
        self.numbered.as_ref()?.whole_number_at(self.ring.tokens().get(token)?.position)
    }

    /// Returns true if some node has several tokens, so a walk can meet it twice.
    fn has_virtual_nodes(&self) -> bool {
        let mut is_seen = vec![false; self.names.len()];
        let mut owners = self.ring.tokens().iter().map(|token| usize::from(token.owner.0));
        owners.any(|owner| std::mem::replace(&mut is_seen[owner], true))
    }

    fn name(&self, node: NodeId) -> &Rc<str> {
        &self.names[usize::from(node.0)]
    }
}

/// The last picture. A ring can have thousands of arcs, and few steps change it.
#[derive(Debug, Default)]
pub(super) struct RingCache(Memo<(Layout, Facts), Arranged>);

impl RingCache {
    pub(super) fn draw(&mut self, moment: Moment<'_>, stage: &Layout) -> Arranged {
        self.0.get((stage.clone(), Facts::of(moment)), |(stage, facts)| draw(facts, stage))
    }
}

fn draw(facts: &Facts, stage: &Layout) -> Arranged {
    let mut layout = place::place(facts, stage);
    let walk = Walk::of(facts);
    let discs = Discs::place(facts, &layout, &walk);
    discs.seat(facts, &mut layout);
    let mut drawing = Drawing::default();
    let (rim, has_all) = (1.3 * discs.radius, discs.shown.len() == facts.ring.tokens().len());
    let tokens = discs.shown.iter().map(|disc| (disc.owner, disc.turn));
    let collar = Collar::of(&layout, tokens, rim).filter(|_| facts.is_split && has_all);
    let reach = if collar.is_some() { -rim } else { rim };
    drawing.below.extend(facts.is_split.then(|| island(&layout, reach)));
    drawing.below.extend(discs.stems(facts, &layout));
    drawing.below.extend(band::arcs(facts, &layout, &walk));
    drawing.below.extend(discs.arrow(&layout, &walk).filter(|_| facts.hops.is_empty()));
    discs.draw(facts, &layout, &mut drawing);
    let (key_labels, mut middle) = words::draw(facts, &layout, &walk, &discs, &mut drawing);
    middle.retain(|_| facts.hops.is_empty());
    trail::draw(facts, &layout, &discs, &mut drawing);
    let ring = RingParts {
        band: Rc::new(band::values(facts, &layout, &walk, &discs)),
        key: band::key_values(facts, &layout, &walk, &discs, key_labels).map(Rc::new),
        middle: Rc::new(middle),
        collar: collar.map(Rc::new),
    };
    Arranged { ring, ..Arranged::new(layout, drawing, Ground::Around) }
}
