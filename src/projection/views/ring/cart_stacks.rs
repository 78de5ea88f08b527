//! Finds room for each cart stack, just outside its disc.

use super::geometry::Geometry;
use super::outside::{Outside, Reach};
use crate::depiction::{Area, Piece};
use crate::projection::facts::{Facts, NodeRow, StoredCart};
use crate::projection::layout::Layout;
use crate::projection::pieces::cart::{CART_LINES_MAX, ChipStyle, Listing};
use crate::projection::pieces::cart_stack::{self, CartStack, NoteLength, Spot, Style};
use crate::projection::pieces::note::Remark;
use crate::projection::pieces::{TEXT, TEXT_HUGE, TEXT_LARGE, TEXT_SMALL};
use std::borrow::Cow;

const fn style(letters: f64, width: f64, listing: Listing, carts: usize) -> Style {
    Style {
        chip: ChipStyle { letters, width, listing, is_flat: false },
        carts,
        note: NoteLength::Full,
    }
}

impl Style {
    /// Adapts this style to the carts, and also returns how far the stack may be from its node's disc. A smaller font is
    /// better than a long line from the disc to the stack, but a long line is better than leaving something out.
    fn adapted_to(mut self, carts: &[StoredCart]) -> (Self, Reach) {
        let reach = match (self.note, self.chip.listing) {
            (NoteLength::Full, _) => Reach::Near,
            (_, Listing::Difference) if cart_stack::is_one_short_cart(carts) => {
                self.chip.listing = Listing::Whole;
                Reach::Anywhere
            }
            (NoteLength::Silent, Listing::Least) => Reach::Anywhere,
            _ => Reach::Far,
        };
        (self, reach)
    }
}

/// The styles to try, the most detailed first.
const STYLES: [Style; 19] = [
    style(TEXT_HUGE, 140.0, Listing::Whole, 3),
    style(TEXT_LARGE, 124.0, Listing::Whole, 3),
    style(TEXT, 92.0, Listing::Whole, 3),
    style(TEXT_SMALL, 60.0, Listing::Whole, 3),
    style(TEXT_SMALL, 120.0, Listing::Whole, 3).flat(),
    style(TEXT_SMALL, 60.0, Listing::Whole, 3).brief(),
    style(TEXT_SMALL, 40.0, Listing::Whole, 3).brief(),
    style(TEXT_SMALL, 92.0, Listing::Whole, 3).brief(),
    style(TEXT_SMALL, 130.0, Listing::Whole, 3).brief().flat(),
    style(TEXT_SMALL, 60.0, Listing::Difference, 3).brief(),
    style(TEXT_SMALL, 90.0, Listing::Difference, 2).brief().flat(),
    style(TEXT_SMALL, 60.0, Listing::Difference, 2).silent(),
    style(TEXT_SMALL, 90.0, Listing::Difference, 2).silent().flat(),
    style(TEXT_SMALL, 80.0, Listing::Least, 2).brief(),
    style(TEXT_SMALL, 50.0, Listing::Least, 2).brief(),
    style(TEXT_SMALL, 130.0, Listing::Least, 2).silent(),
    style(TEXT_SMALL, 64.0, Listing::Least, 2).silent(),
    style(TEXT_SMALL, 50.0, Listing::Least, 1).brief(),
    style(TEXT_SMALL, 0.0, Listing::Least, 0).brief(),
];

/// The style of last resort for a node with a single cart. It's used when no other style has room for the cart's items.
const CORNERED: Style = style(TEXT_SMALL, 40.0, Listing::Difference, 1).silent();

/// The gap that keeps two nodes' siblings from looking like one stack, in unscaled CSS pixels.
const BETWEEN_STACKS: f64 = 12.0;

/// How many orders of placing the nodes' cart stacks are tried in one style, before the next style is tried.
const TRIES_MAX: usize = 3;

fn is_narrow(layout: &Layout) -> bool {
    layout.size.width < layout.units(480.0)
}

/// Returns the nodes to draw. On a narrow screen, a stand-in with several carts omits any clock that a replica already
/// shows.
fn rows<'a>(layout: &Layout, facts: &'a Facts) -> Cow<'a, [NodeRow]> {
    let mut rows = Cow::Borrowed(&facts.nodes[..]);
    for (node, row) in facts.nodes.iter().enumerate() {
        for (at, cart) in row.carts.iter().enumerate() {
            let mut all = facts.nodes.iter().flat_map(|it| &it.carts);
            if is_narrow(layout)
                && row.carts.len() > 1
                && !cart.kept_for.is_empty()
                && all.any(|it| it.kept_for.is_empty() && it.write == cart.write)
            {
                rows.to_mut()[node].carts[at].value.clock = None;
            }
        }
    }
    rows
}

fn styles(geometry: &Geometry) -> Vec<Style> {
    let layout = &geometry.layout;
    // On a narrow stage, few cart stacks could keep the largest type.
    let first = usize::from(!layout.presents) + usize::from(is_narrow(layout));
    let mut styles = STYLES[first..].to_vec();
    if geometry.frame.is_wide {
        styles.iter_mut().filter(|it| it.carts > 2).for_each(|it| it.carts = cart_stack::GRID);
    }
    styles
}

/// Returns the styles to try on each stack, the best last, once `styles[shared]` fits them all. Carts that list all their
/// items keep that one size and layout, and only their notes grow. Shortened carts may list more, in the same type.
fn upgrades(styles: &[Style], shared: Option<usize>) -> Vec<Style> {
    match shared.map(|at| styles[at]) {
        Some(Style { note: NoteLength::Full, .. }) => Vec::new(),
        Some(style) if style.chip.listing == Listing::Whole => {
            vec![Style { note: NoteLength::Full, ..style }]
        }
        _ => {
            let richer = styles[..shared.unwrap_or(styles.len())].iter().rev();
            richer.filter(|it| it.chip.letters <= TEXT_SMALL).copied().collect()
        }
    }
}

/// A node whose carts or remarks need room outside the ring, with the spot chosen for them so far.
struct Tenant<'a> {
    node: usize,
    row: &'a NodeRow,
    remarks: Vec<Remark>,
    placed: Option<(CartStack, Spot)>,
    lists_items: bool,
}

/// Returns the drawn pieces of each node's stack of carts. It first finds the most detailed style that fits every node's
/// carts, so that no stack crowds out another. Then each stack says more if there's room.
pub(super) fn draw(geometry: &Geometry, facts: &Facts, taken: &[Area]) -> Vec<Vec<Piece>> {
    let layout = &geometry.layout;
    let rows = rows(layout, facts);
    let mut tenants = Vec::from_iter(rows.iter().filter_map(|row| Tenant::of(layout, facts, row)));
    let place_within = |tenants: &mut [Tenant<'_>], at: usize, style: Style, reach: Reach| {
        let others = tenants.iter().filter(|it| it.node != tenants[at].node);
        let has_room = reach == Reach::Near || reach == Reach::Far && geometry.frame.is_wide;
        let keeps_apart = has_room && tenants[at].row.carts.len() > 1;
        let margin = if keeps_apart { layout.units(BETWEEN_STACKS) } else { 0 };
        let others: Vec<Area> =
            others.filter_map(|it| Some(it.placed.as_ref()?.1.area.grown(margin))).collect();
        let tenant = &mut tenants[at];
        let Some(cart_stack) = CartStack::of(layout, facts, tenant.row, &tenant.remarks, style)
        else {
            return false;
        };
        let outside =
            Outside { geometry, around: layout.nodes[tenant.node], taken: [&others, taken], reach };
        let Some(spot) = outside.find(&cart_stack.sizes()) else { return false };
        tenant.placed = Some((cart_stack, spot));
        tenant.lists_items = style.chip.listing != Listing::Least;
        true
    };
    let place = |tenants: &mut [Tenant<'_>], at: usize, style: &Style| {
        let (style, reach) = style.adapted_to(&tenants[at].row.carts);
        place_within(tenants, at, style, reach)
    };
    let mut holders: Vec<usize> =
        (0..tenants.len()).filter(|at| !tenants[*at].row.carts.is_empty()).collect();
    let styles = styles(geometry);
    let shared = styles.iter().position(|style| {
        // One that finds no room goes first in another try.
        for _ in 0..holders.len().clamp(1, TRIES_MAX) {
            tenants.iter_mut().for_each(|it| it.placed = None);
            match holders.iter().position(|at| !place(&mut tenants, *at, style)) {
                None => return true,
                Some(stuck) if stuck > 0 && style.note != NoteLength::Full => {
                    holders[..=stuck].rotate_right(1)
                }
                Some(_) => break,
            }
        }
        false
    });
    for style in &upgrades(&styles, shared) {
        let mut stuck = holders.clone();
        stuck.retain(|at| !place(&mut tenants, *at, style));
        // A neighbor that has just changed its shape may have made room.
        for at in stuck {
            place(&mut tenants, at, style);
        }
    }
    for &at in &holders {
        for &reach in tenants[at].last_resorts() {
            if !tenants[at].lists_items {
                place_within(&mut tenants, at, CORNERED, reach);
            }
        }
    }
    for at in (0..tenants.len()).filter(|at| !holders.contains(at)) {
        styles[..5 + usize::from(layout.presents)]
            .iter()
            .find(|style| place(&mut tenants, at, style));
    }
    let mut pieces = vec![Vec::new(); facts.nodes.len()];
    for Tenant { node, placed, .. } in tenants {
        if let Some((cart_stack, spot)) = placed {
            pieces[node] = cart_stack.pieces(layout, layout.nodes[node], spot);
        }
    }
    pieces
}

impl<'a> Tenant<'a> {
    fn of(layout: &Layout, facts: &Facts, row: &'a NodeRow) -> Option<Self> {
        let remarks = cart_stack::remarks(layout, facts, row);
        let has_content = !remarks.is_empty() || !row.carts.is_empty() || row.answered.is_some();
        has_content.then_some(Self {
            node: row.glyph.id.into(),
            row,
            remarks,
            placed: None,
            lists_items: false,
        })
    }

    /// Returns the distances from a node's disc at which to try its only cart, best first. They apply to the last-resort
    /// style [`CORNERED`].
    fn last_resorts(&self) -> &'static [Reach] {
        match &self.row.carts[..] {
            [only] if only.value.items.len() <= CART_LINES_MAX => {
                &[Reach::OverRing, Reach::Anywhere]
            }
            [_] => &[Reach::OverRing],
            _ => &[],
        }
    }
}
