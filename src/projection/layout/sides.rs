//! Moves the clients to their sides of a partition, so that one straight cut can show it.

use super::clients::{self, APART, Strip};
use super::{Layout, MARGIN, nodes};
use crate::checked::narrow;
use crate::scene::{Area, ClientForm};

/// One way to seat the clients.
struct Seating {
    strip: Strip,
    /// Which clients cross to the opposite edge: those on the first one's side, or the others.
    crosses: Option<bool>,
}

impl Layout {
    /// Returns the layout with the largest cards that `is_clean` accepts. `is_with_first` says which clients
    /// are on the first one's side.
    pub(in crate::projection) fn parted(
        &self,
        is_with_first: &[bool],
        is_clean: &dyn Fn(&Self) -> bool,
    ) -> Option<Self> {
        let seated = |layout: &Self, seating: &Seating| {
            let orders = [false, true].into_iter();
            orders.map(|swaps| layout.seated(seating, is_with_first, swaps)).find(is_clean)
        };
        let strip =
            Strip { form: self.client_form, clients: self.clients.clone(), rest: self.region };
        let mut seatings = Vec::from(self.seatings(strip));
        if let Some(layout) = seated(self, &seatings[0]) {
            return Some(layout);
        }
        let own = seatings.len();
        for strip in self.in_top_corners() {
            seatings.extend(self.seatings(strip));
        }
        let best = |seatings: &[Seating]| {
            self.smaller_cards().find_map(|card| {
                seatings.iter().find_map(|seating| {
                    let with =
                        |it: &nodes::Placed| seated(&self.with_nodes(card, it.clone()), seating);
                    let (room, suits) =
                        (seating.strip.rest, |it: &nodes::Placed| with(it).is_some());
                    with(&nodes::around_where(room, self.nodes.len(), card, &suits)?)
                })
            })
        };
        // Cards at the top have no buttons, so clients that have some go there only as a last resort.
        let with_buttons = if self.client_form == ClientForm::Controls { own } else { 0 };
        best(&seatings[..with_buttons]).or_else(|| best(&seatings[with_buttons..]))
    }

    fn seated(&self, Seating { strip, crosses }: &Seating, sides: &[bool], swaps: bool) -> Self {
        let mut clients = strip.clients.clone();
        if swaps {
            clients[..sides.len()].reverse();
        }
        for (card, _) in clients.iter_mut().zip(sides).filter(|(_, side)| *crosses == Some(**side))
        {
            match card.right() <= strip.rest.left {
                true => card.left = self.size.width - card.right(),
                false => card.top = self.size.height - card.bottom(),
            }
        }
        Self { clients, client_form: strip.form, region: strip.rest, ..self.clone() }
    }

    /// Returns a strip as it is, and then with either side's clients on the opposite edge.
    fn seatings(&self, strip: Strip) -> [Seating; 3] {
        let (rest, right) = (strip.rest, strip.clients.iter().map(|it| it.right()).max());
        let between = match right.filter(|right| *right <= rest.left) {
            Some(right) => {
                let left = right + self.units(APART);
                Area { left, width: (self.size.width - 2 * left).max(0), ..rest }
            }
            None => Area { height: (self.size.height - 2 * rest.top).max(0), ..rest },
        };
        let [others, first] = [false, true].map(|side| Seating {
            strip: Strip { form: strip.form, clients: strip.clients.clone(), rest: between },
            crosses: Some(side),
        });
        [Seating { strip, crosses: None }, others, first]
    }

    /// Returns the top strips of cards, spread out so that a cut fits between them.
    fn in_top_corners(&self) -> Vec<Strip> {
        let stage = self.stage().grown(-self.units(MARGIN));
        let gaps = (narrow::<i32>(self.clients.len()) - 1).max(1);
        let mut strips = clients::above(stage, self.clients.len(), self.scale);
        strips.retain(|strip| matches!(strip.form, ClientForm::Card | ClientForm::Short));
        for strip in &mut strips {
            for (card, at) in strip.clients.iter_mut().zip(0..) {
                card.width -= self.units(MARGIN);
                card.left = stage.left + (stage.width - card.width) * at / gaps;
            }
        }
        strips
    }
}
