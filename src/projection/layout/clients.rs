//! Lines the clients up along an edge of the stage. Sizes are in unscaled CSS pixels.

use super::{Layout, client_end};
use crate::checked::narrow;
use crate::scene::{Area, ClientForm, Point};

/// Where the clients go and how much they say. Cards with buttons always go left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strip {
    Left,
    NarrowLeft,
    /// This and the rest are at the top.
    Cards,
    Short,
    /// Takes any number of clients.
    Line,
}

/// With more clients than this, each gets one line.
const CARDS_MAX: usize = 3;
const CARD: (f64, f64) = (176.0, 74.0);
pub(crate) const ROW: (f64, f64) = (176.0, 26.0);
pub(crate) const NAME: (f64, f64) = (72.0, 22.0);
/// A card with a cart and buttons, and the least width of its stage. `www/workbench.css` places the buttons.
const CONTROLS: (f64, f64) = (188.0, 140.0);
pub(crate) const CONTROLS_STAGE: f64 = 560.0;
/// The least width of a card that says more than its name.
const WIDTH_LEAST: f64 = 108.0;
const GAP: f64 = 8.0;
/// The space between a column of clients and the cluster.
const APART: f64 = 18.0;

impl Layout {
    /// Seats the clients and takes their room from the region. With `crosses`, those beyond a partition go to
    /// the opposite edge.
    pub(crate) fn seat_clients(&mut self, strip: Strip, crosses: bool) -> Option<()> {
        let (count, room) = (self.clients.len(), self.region);
        let is_few = (1..=CARDS_MAX).contains(&count);
        let holds = |(width, height): (f64, f64)| {
            let cells =
                room.width / self.units(width + GAP) * (room.height / 3 / self.units(height + GAP));
            narrow::<i32>(count) <= cells
        };
        let is_left = self.is_left(strip);
        let (form, size) = match strip {
            _ if self.has_controls() => (is_few && room.width >= self.units(CONTROLS_STAGE))
                .then_some((ClientForm::Controls, CONTROLS))?,
            Strip::Left if is_few => (ClientForm::Card, CARD),
            Strip::NarrowLeft if is_few => (ClientForm::Card, (148.0, CARD.1)),
            Strip::Cards if is_few => (ClientForm::Card, (236.0, 62.0)),
            Strip::Short if is_few => (ClientForm::Short, (236.0, 44.0)),
            Strip::Line if is_few => (ClientForm::Row, (210.0, ROW.1)),
            Strip::Left => (ClientForm::Row, ROW),
            Strip::Cards => holds(ROW).then_some((ClientForm::Row, ROW))?,
            Strip::Line if !holds(NAME) => (ClientForm::Dot, (11.0, 11.0)),
            Strip::Short => holds(NAME).then_some((ClientForm::Name, NAME))?,
            Strip::NarrowLeft | Strip::Line => (ClientForm::Name, NAME),
        };
        self.client_form = form;
        let stays = |id: &usize| !crosses || self.sides.side(client_end(*id)).unwrap_or(0) == 0;
        let (near, far): (Vec<_>, Vec<_>) =
            self.sides.order(count, client_end).into_iter().partition(stays);
        for (ids, is_far) in [(near, false), (far, true)] {
            match is_left {
                _ if ids.is_empty() => {}
                true => self.seat_in_column(ids, size, is_far)?,
                false => self.seat_in_rows(&ids, size, is_far),
            }
        }
        (self.region.width > 0).then_some(())
    }

    /// Seats the clients for a view whose sides of a partition are left and right.
    pub(crate) fn seat_clients_by_side(&mut self, strip: Strip) -> Option<()> {
        self.seat_clients(strip, self.is_left(strip))
    }

    fn is_left(&self, strip: Strip) -> bool {
        self.has_controls() || matches!(strip, Strip::Left | Strip::NarrowLeft)
    }

    /// Returns the strips in which clients show their values, best first.
    pub(crate) fn full_strips(&self) -> &'static [Strip] {
        match self.size.width * 10 > self.size.height * 12 && self.size.width >= self.units(450.0) {
            _ if self.has_controls() => &[Strip::Left],
            true => &[Strip::Left, Strip::NarrowLeft, Strip::Cards, Strip::Short],
            false => &[Strip::Cards, Strip::Short],
        }
    }

    fn seat_in_column(
        &mut self,
        mut ids: Vec<usize>,
        size: (f64, f64),
        is_right: bool,
    ) -> Option<()> {
        let [width, height, gap] = [size.0, size.1, GAP].map(|it| self.units(it));
        let (room, count, shoppers) = (self.region, ids.len(), self.contents.is_idle.len());
        let most = height + if count <= CARDS_MAX { self.units(44.0) } else { gap };
        let pitch = Some((room.height / narrow::<i32>(count)).min(most))
            .filter(|it| *it >= height + gap)?;
        // The shoppers talk to every node, so they go in the middle. They have no buttons.
        if ids.last() == Some(&shoppers) {
            ids[count / 2..].rotate_right(1);
        }
        let x = if is_right { room.right() - width / 2 } else { room.left + width / 2 };
        for (id, at) in ids.into_iter().zip(0..) {
            let y = room.middle().y + pitch * (2 * at + 1 - narrow::<i32>(count)) / 2;
            let height = if id == shoppers { height.min(self.units(CARD.1)) } else { height };
            self.clients[id] = Area::around(Point { x, y }, width, height);
        }
        let taken = width + self.units(APART);
        self.region.left += if is_right { 0 } else { taken };
        self.region.width -= taken;
        Some(())
    }

    fn seat_in_rows(&mut self, ids: &[usize], size: (f64, f64), is_below: bool) {
        let [most, height, gap, name] = [size.0, size.1, GAP, NAME.0].map(|it| self.units(it));
        let (room, is_few) = (self.region.width + gap, self.clients.len() <= CARDS_MAX);
        let least = if is_few { self.units(WIDTH_LEAST) } else { most };
        for row in ids.chunks(narrow((room / (least + gap)).max(1))) {
            let (count, contents) = (narrow::<i32>(row.len()), self.contents.clone());
            // In a tight row, idle clients keep only their names.
            let is_tight = is_few && room / count < self.units(ROW.0);
            let shrinks = |id: usize| is_tight && contents.is_idle.get(id) == Some(&true);
            let idle = narrow::<i32>(row.iter().filter(|id| shrinks(**id)).count());
            let width = ((room - idle * (name + gap)) / (count - idle).max(1) - gap).min(most);
            let spare = room - idle * name - (count - idle) * width - count * gap;
            // Spread out, they leave more ways for a cut between them.
            let more = if self.sides.is_split() && count > 1 { spare / (count - 1) } else { 0 };
            let mut left = self.region.left + (spare - more * (count - 1)) / 2;
            let top = if is_below { self.region.bottom() - height } else { self.region.top };
            for id in row {
                let (width, own) =
                    if shrinks(*id) { (name, self.units(NAME.1)) } else { (width, height) };
                self.clients[*id] =
                    Area { left, top: top + (height - own) / 2, width, height: own };
                left += width + gap + more;
            }
            self.region.top += if is_below { 0 } else { height + gap };
            self.region.height -= height + gap;
        }
    }
}
