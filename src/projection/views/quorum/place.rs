//! Divides the stage from top to bottom. No stored value has a say, so a new one moves no disc. Sizes are in unscaled
//! CSS pixels.

use crate::depiction::{Area, Omit};
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{ClientStyle, Layout, Rank};
use crate::projection::pieces::cart_stack::Flank;
use crate::projection::views::ViewMoment;

#[derive(Default)]
pub(super) struct Places {
    pub write_bar: Area,
    pub read_bar: Area,
    /// The height of the line in a request's bar that names the data centers.
    pub centers: i32,
    pub verdict: Area,
}

/// One level of detail: how the clients are drawn, and the least heights for messages, discs and carts.
#[derive(Clone, Copy)]
struct Detail {
    clients: ClientStyle,
    air: f64,
    disc: f64,
    cart_stack: f64,
}

const FULL: Detail = Detail { clients: ClientStyle::Left, air: 46.0, disc: 36.0, cart_stack: 90.0 };
const DETAILS: [Detail; 5] = [
    FULL,
    Detail { clients: ClientStyle::Short, ..FULL },
    Detail { clients: ClientStyle::Line, air: 38.0, disc: 32.0, cart_stack: 70.0 },
    Detail { clients: ClientStyle::Line, air: 24.0, disc: 28.0, cart_stack: 66.0 },
    Detail { clients: ClientStyle::Line, air: 20.0, disc: 26.0, cart_stack: 40.0 },
];
/// A figure has no messages to leave room for. The stalls deepen as their carts need.
const FIGURE: Detail =
    Detail { clients: ClientStyle::Line, air: 12.0, disc: 34.0, cart_stack: 30.0 };
const BAR_LEAST: f64 = 440.0;
const CENTERS: f64 = 21.0;
/// The width below which the Quorum view gives its verdict three lines of text instead of two.
const NARROW: f64 = 320.0;

pub(super) fn arrange(
    stage: &Layout,
    row: &[NodeId],
    moment: ViewMoment<'_>,
) -> Option<(Layout, Places)> {
    let has_centers = moment.history.world().several_centers().is_some();
    let has_verdict = !moment.omitted.has(Omit::Sentences);
    let (details, least_bar, least_foot) = if moment.extras.purpose.is_figure() {
        (&[FIGURE][..], 32.0, 12.0)
    } else {
        (&DETAILS[..], 24.0, 4.0)
    };
    stage.fit(details, details.len().min(2), |layout, detail| {
        layout.place_clients(detail.clients)?;
        let room = layout.region.width;
        let gap = layout.units(4.0);
        let mut rank = Rank::of(layout, row);
        let mut places = Places {
            centers: if has_centers { layout.units(CENTERS) } else { 0 },
            ..Places::default()
        };
        let width = rank.width().max(layout.units(BAR_LEAST).min(room));
        let band =
            |least: f64, most: f64| Block::leaf(0..=ALL, layout.units(least)..=layout.units(most));
        let bar = || {
            Block::leaf(
                width..=width,
                layout.units(least_bar) + places.centers..=layout.units(40.0) + places.centers,
            )
        };
        let lines = if !has_verdict {
            0.0
        } else if room < layout.units(NARROW) {
            3.0
        } else {
            2.0
        };
        let [mut air, mut discs, mut cart_stacks] = [Area::default(); 3];
        let below_others = if rank.above.0.is_empty() { 0 } else { gap };
        let rows = vec![
            rank.above.block(room, gap..=9 * gap, gap),
            Block::line(below_others),
            bar().at(&mut places.write_bar),
            band(detail.air, 84.0).at(&mut air),
            band(detail.disc, 46.0).at(&mut discs),
            band(detail.cart_stack, 126.0).at(&mut cart_stacks),
            band(least_foot, 18.0),
            bar().at(&mut places.read_bar),
            band(2.0, 10.0),
            band(14.5 * lines, 20.0 * lines).at(&mut places.verdict),
        ];
        layout.arrange(Block::column(0, rows))?;
        layout.headroom = air.height;
        rank.place(
            layout,
            Area { height: cart_stacks.bottom() - discs.top, ..discs },
            discs.height,
            Flank::Below,
        );
        (rank.pitch >= gap).then_some(places)
    })
}
