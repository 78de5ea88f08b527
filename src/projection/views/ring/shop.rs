//! The ring under traffic: the arcs whose carts have no quorum, and their number in the middle.

use super::band::sector;
use crate::dynamo::ids::{Key, KeyId, Position};
use crate::dynamo::ring::Ring;
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::shop::Outage;
use crate::scene::{Anchor, Drawing, Hue, Label, Role, Shape};
use crate::sim::traffic::Shop;
use crate::sim::world::World;
use crate::text::page::shop as words;

#[derive(Debug, PartialEq)]
pub(super) struct ShopFacts {
    sides: Vec<Outage>,
    carts: Vec<Key>,
}

impl ShopFacts {
    pub fn of(world: &World, shop: &Shop) -> Self {
        Self { sides: Outage::by_side(world), carts: shop.carts().collect() }
    }

    /// Returns true if no side has a quorum for the key.
    fn fails(&self, ring: &Ring, key: Key) -> bool {
        self.sides.iter().all(|side| side.fails(ring, key))
    }

    /// Returns the working arcs, and the failing ones, which are thicker.
    pub fn arcs(&self, ring: &Ring, layout: &Layout) -> Vec<Shape> {
        let (mut working, mut failing) = (String::new(), String::new());
        for (at, token) in ring.tokens().iter().enumerate() {
            let last =
                Key { id: KeyId(u32::MAX), position: Position(token.position.0.wrapping_sub(1)) };
            match self.fails(ring, last) {
                true => failing += &sector(ring, at, layout, layout.thickness * 1.8),
                false => working += &sector(ring, at, layout, layout.thickness),
            }
        }
        let arcs = [(Hue::Good, Role::Faint, working), (Hue::Bad, Role::Solid, failing)];
        let arcs = arcs.into_iter().filter(|(.., path)| !path.is_empty());
        arcs.map(|(hue, role, path)| Shape { hue, marks: vec![role.path(path)] }).collect()
    }

    /// Returns the longest words that fit within `room` CSS pixels of the center.
    pub fn middle(
        &self,
        ring: &Ring,
        layout: &Layout,
        room: f64,
        drawing: &mut Drawing,
    ) -> Vec<Label> {
        let carts = self.carts.iter().copied();
        let failing = match &self.sides[..] {
            [whole] => whole.failing(ring, carts),
            _ => carts.filter(|key| self.fails(ring, *key)).count(),
        };
        drawing.description = words::describe(self.carts.len(), failing).into();
        let (choices, role) = match failing {
            0 => (words::visited(self.carts.len()).to_vec(), Role::KeptBy),
            _ => (words::without_quorum(failing).to_vec(), Role::StatusBad),
        };
        let fonts = [layout.font(14.0, 650), layout.font(11.0, 650)];
        let mut options = choices.iter().flat_map(|lines| fonts.map(|font| (lines, font)));
        let fitting = options.find(|(lines, font)| {
            let (y, widths) =
                (font.size * 0.65 * lines.len() as f64, lines.iter().map(|it| font.width(it)));
            let corner = PointF { x: f64::from(widths.max().unwrap_or(0)) / 20.0, y };
            tenths(corner.distance(PointF::default())) <= tenths(room)
        });
        let Some((lines, font)) = fitting else { return Vec::new() };
        let label = |(row, text): (usize, &String)| {
            let y =
                layout.center.y + font.size * 1.25 * (row as f64 + 0.5 - lines.len() as f64 / 2.0);
            font.label(text, PointF { y, ..layout.center }.point(), Anchor::Middle, role)
        };
        lines.iter().enumerate().map(label).collect()
    }
}
