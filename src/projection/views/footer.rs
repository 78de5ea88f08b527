//! Places the clients and a row of nodes below a picture, with room between them so that no message crosses the
//! picture. Sizes are in unscaled CSS pixels.

use super::ViewMoment;
use crate::depiction::Area;
use crate::projection::block::{ALL, Block};
use crate::projection::facts::{Facts, stored};
use crate::projection::layout::{ClientStyle, Layout, Rank, STALL_WITH_BUTTON};
use crate::projection::pieces::cart_stack::{CartStacks, Flank};

/// The height reserved for a node's stack of carts on a projector. The room around a node's disc can't grow there, so it
/// fits three lines from the start.
const PROJECTED_CART_STACK: f64 = 48.0;
const DISC: f64 = 28.0;
/// The least column width at which a node's carts go beside its disc. In a narrower column, they go below it.
const BESIDE_MIN: f64 = 114.0;
const PROJECTED_BESIDE_MIN: f64 = 122.0;

#[derive(Clone, Copy)]
struct Detail {
    clients: ClientStyle,
    headroom: f64,
    cart_stack: f64,
    /// The minimum height that must remain for the view's picture.
    picture: f64,
}

const DETAILS: [Detail; 5] = [
    Detail { clients: ClientStyle::Left, headroom: 40.0, cart_stack: 66.0, picture: 270.0 },
    Detail { clients: ClientStyle::Short, headroom: 32.0, cart_stack: 64.0, picture: 260.0 },
    Detail { clients: ClientStyle::Line, headroom: 28.0, cart_stack: 64.0, picture: 220.0 },
    Detail { clients: ClientStyle::Line, headroom: 20.0, cart_stack: 52.0, picture: 196.0 },
    Detail { clients: ClientStyle::Line, headroom: 16.0, cart_stack: 38.0, picture: 0.0 },
];

/// Lays out a view with its footer. Returns the layout, and the area left for the view's picture. `least` gives the
/// picture's minimum height for a given width.
pub(super) fn place(
    moment: ViewMoment<'_>,
    facts: &Facts,
    stage: &Layout,
    least: &dyn Fn(f64) -> f64,
) -> Option<(Layout, Area)> {
    let holders = stored::holders(moment, facts);
    let (mut layout, picture) = stage.fit(&DETAILS, 3, |layout, detail| {
        let whole = layout.region;
        layout.place_clients(detail.clients)?;
        let clients_height = layout.region.top - whole.top;
        layout.region = Area { top: whole.top, height: whole.height, ..layout.region };
        let room = layout.region.width;
        let mut rank = Rank::of(layout, &holders);
        let least = least(layout.unscaled(room)).max(detail.picture);
        let [gap, disc, headroom, cart_stack, least] =
            [4.0, DISC, detail.headroom, detail.cart_stack, least].map(|it| layout.units(it));
        let cart_stack = if layout.is_large {
            cart_stack.max(layout.units(PROJECTED_CART_STACK))
        } else {
            cart_stack
        };
        let beside = if layout.is_large {
            PROJECTED_BESIDE_MIN
        } else if layout.is_desk {
            STALL_WITH_BUTTON
        } else {
            BESIDE_MIN
        };
        let (flank, height) = if rank.pitch >= layout.units(beside) {
            (Flank::Right, cart_stack)
        } else {
            (Flank::Below, disc + gap + cart_stack)
        };
        let [mut picture, mut clients, mut row] = [Area::default(); 3];
        let rows = vec![
            Block::leaf(0..=ALL, least..=ALL).at(&mut picture),
            Block::line(gap / 2),
            Block::line(clients_height).at(&mut clients),
            rank.above.block(room, gap..=9 * gap, gap),
            Block::line(headroom),
            Block::line(height).at(&mut row),
        ];
        layout.arrange(Block::column(0, rows))?;
        layout.headroom = headroom;
        rank.place(layout, row, disc, flank);
        if clients_height > 0 {
            layout.clients.iter_mut().for_each(|card| card.top += clients.top - whole.top);
        }
        (rank.pitch >= gap).then_some(picture)
    })?;
    let lacking = CartStacks { layout: &layout, facts, remarks: &[] }.lacking_height();
    layout.deepen_stalls(lacking);
    Some((layout, picture))
}
