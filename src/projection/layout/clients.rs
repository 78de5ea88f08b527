//! Places the clients in the views other than the ring. Sizes are in unscaled CSS pixels.

use super::{Layout, PointF};
use crate::checked::narrow;
use crate::depiction::{Area, ClientForm};
use crate::projection::pieces::GAP;
use crate::projection::pieces::client::{ONE_LINE, TWO_LINES};

/// Where the clients' cards go, and how much detail they show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClientStyle {
    /// Full cards in a column.
    Left,
    /// Cards of two lines each, at the top of the stage.
    Short,
    /// One line for each client. This style works for any number of clients.
    Line,
}

const CARD: PointF = PointF { x: 156.0, y: 90.0 };
/// The maximum width of a client's card in a row. A card narrower than `WIDTH_MIN` shows only a name, which needs the width
/// `NAME`.
pub(crate) const WIDTH_MAX: f64 = 220.0;
const WIDTH_MIN: f64 = 108.0;
const NAME: f64 = 64.0;
const DOT: f64 = 11.0;
/// The space between a column of clients and the picture. Their messages travel in it.
pub(crate) const GUTTER: f64 = 14.0;
/// The minimum width that must remain for the picture beside a column of clients' cards, in unscaled CSS pixels.
const BESIDE_CARDS: f64 = 460.0;
/// Where the first four clients go in their column, counted from the top. A large picture reserves these places, so that a
/// new client doesn't move the others.
const SEATS: [i32; 4] = [0, 3, 1, 2];
/// The minimum space reserved for a client's card. `x` is its width if the clients form a row, and `y` is its height if
/// they form a column.
const SEAT: PointF = PointF { x: 180.0, y: 72.0 };

impl Layout {
    /// Counts the clients, leaving out the shoppers of the background traffic.
    pub(crate) fn named_clients(&self) -> usize {
        self.clients.len().saturating_sub(self.has_shoppers.into())
    }

    pub(crate) fn remove_clients(&mut self) {
        self.clients.clear();
        (self.has_shoppers, self.has_senders) = (false, false);
    }

    /// Places the clients' cards, and shrinks `region` by the room that they take. Returns `None` if they don't fit.
    pub(crate) fn place_clients(&mut self, style: ClientStyle) -> Option<()> {
        let count = narrow::<i32>(self.clients.len());
        let holds = |width: f64, rows: i32| {
            count <= rows * ((self.region.width + self.units(GAP)) / self.units(width + GAP))
        };
        match style {
            _ if count == 0 => {}
            ClientStyle::Left => return self.place_in_column(),
            ClientStyle::Short if holds(150.0, 1) => {
                self.place_in_rows(ClientForm::Short, WIDTH_MIN, TWO_LINES)
            }
            ClientStyle::Short if holds(WIDTH_MIN, 1) => {
                self.place_in_rows(ClientForm::Row, WIDTH_MIN, 39.0)
            }
            ClientStyle::Short => return None,
            ClientStyle::Line if holds(WIDTH_MIN, 2) => {
                self.place_in_rows(ClientForm::Row, WIDTH_MIN, ONE_LINE)
            }
            ClientStyle::Line if holds(NAME, 3) => {
                self.place_in_rows(ClientForm::Name, NAME, ONE_LINE)
            }
            ClientStyle::Line => self.place_in_rows(ClientForm::Dot, DOT, DOT),
        }
        Some(())
    }

    /// Returns the distance from one client's reserved position to the next, when all [`SEATS`] share `length`. Returns
    /// `None` if the stage reserves no positions, or if each would be smaller than `least`.
    fn seat(&self, length: i32, least: f64) -> Option<i32> {
        let pitch = (length + self.units(GAP)) / narrow::<i32>(SEATS.len());
        (self.is_desk && self.clients.len() <= SEATS.len() && pitch >= self.units(least + GAP))
            .then_some(pitch)
    }

    fn place_in_column(&mut self) -> Option<()> {
        let [width, height, gap, gutter] = [CARD.x, CARD.y, GAP, GUTTER].map(|it| self.units(it));
        let room = self.region;
        let seat = self.seat(room.height, SEAT.y);
        let height = seat.map_or(height, |it| height.min(it - gap));
        let count = if seat.is_some() { SEATS.len() } else { self.clients.len() };
        let pitch = (room.height - height) / (narrow::<i32>(count) - 1).max(1);
        for (at, card) in self.clients.iter_mut().enumerate() {
            let at = if seat.is_some() { SEATS[at] } else { narrow(at) };
            *card = Area { left: room.left, top: room.top + pitch * at, width, height };
        }
        self.client_form = ClientForm::Card;
        self.region.left += width + gutter;
        self.region.width -= width + gutter;
        (pitch >= height + gap && self.region.width >= self.units(BESIDE_CARDS)).then_some(())
    }

    fn place_in_rows(&mut self, form: ClientForm, least: f64, height: f64) {
        let most = if least < WIDTH_MIN { least } else { WIDTH_MAX };
        let [least, most, height, gap] = [least, most, height, GAP].map(|it| self.units(it));
        let has_seats = self.seat(self.region.width, SEAT.x).is_some();
        let cards = self.clients.as_mut_slice();
        let room = self.region.width + gap;
        let rows = cards.len().div_ceil(narrow((room / (least + gap)).max(1)));
        for row in cards.chunks_mut(cards.len().div_ceil(rows.max(1)).max(1)) {
            let count = narrow::<i32>(if has_seats { SEATS.len() } else { row.len() });
            let pitch = (room / count).min(most + gap);
            let left = self.region.left + (room - pitch * count) / 2;
            for (card, at) in row.iter_mut().zip(0..) {
                *card = Area {
                    left: left + pitch * at,
                    top: self.region.top,
                    width: pitch - gap,
                    height,
                };
            }
            self.region.top += height + gap * 2 / 3;
            self.region.height -= height + gap * 2 / 3;
        }
        self.client_form = form;
    }
}
