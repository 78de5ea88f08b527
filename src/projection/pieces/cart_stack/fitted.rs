//! Fits each cart stack into the room that its view has given it.

use super::{Block, CartStack, Flank, NoteLength, Spot, Style, is_one_short_cart, remarks};
use crate::depiction::{Area, Piece};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{Facts, NodeRow};
use crate::projection::layout::{Layout, Stall};
use crate::projection::pieces::cart::{ChipStyle, Listing};
use crate::projection::pieces::note::Remark;
use crate::projection::pieces::{TEXT, TEXT_LARGE, TEXT_SMALL};

/// The number of styles, at the start of the list, that differ only in font size. One of those sizes is picked for all
/// nodes' carts.
const TYPE_SIZES: usize = 3;
/// The index of the first style in `styles` that leaves out something important, such as the node's note. All later styles
/// do too.
const FIRST_LOSSY: usize = 8;

pub(in crate::projection) struct CartStacks<'a> {
    pub layout: &'a Layout,
    pub facts: &'a Facts,
    /// The view's remarks about nodes, which are shown in addition to each node's own note.
    pub remarks: &'a [(NodeId, Remark)],
}

/// Lists the styles to try for a node's stack of carts, the most detailed first. `width` is the stack's width in unscaled
/// CSS pixels.
fn styles(row: &NodeRow, width: f64) -> [Style; 14] {
    let style = |letters, listing, carts| Style {
        chip: ChipStyle { listing, ..ChipStyle::within(width, letters) },
        carts,
        note: NoteLength::Full,
    };
    let whole = style(TEXT_SMALL, Listing::Whole, 3);
    let short = if is_one_short_cart(&row.carts) {
        whole
    } else {
        style(TEXT_SMALL, Listing::Difference, 2)
    };
    let least = |carts| style(TEXT_SMALL, Listing::Least, carts);
    [
        style(TEXT_LARGE, Listing::Whole, 3),
        style(TEXT, Listing::Whole, 3),
        whole,
        whole.flat(),
        whole.brief(),
        whole.brief().flat(),
        short.brief(),
        short.brief().flat(),
        short.silent(),
        short.silent().flat(),
        least(2).brief(),
        least(2).silent(),
        least(1).silent(),
        least(0),
    ]
}

/// One possible style for drawing a node's stack of carts. It's narrow enough for the area set aside for those carts.
struct Candidate {
    style: usize,
    cart_stack: CartStack,
    block: Block,
}

impl CartStacks<'_> {
    fn tenants(&self) -> impl Iterator<Item = (&NodeRow, Stall)> {
        self.facts
            .nodes
            .iter()
            .zip(&self.layout.stalls)
            .filter_map(|(row, stall)| Some((row, (*stall)?)))
    }

    /// Picks the most detailed style of a node's stack of carts that `accepts` allows. Tries the styles from index `first`
    /// on.
    fn find(
        &self,
        row: &NodeRow,
        stall: Stall,
        first: usize,
        accepts: &mut dyn FnMut(usize, Block) -> bool,
    ) -> Option<Candidate> {
        let Self { layout, facts, .. } = *self;
        let room = stall.cart_stack.width;
        let mut remarks = remarks(layout, facts, row);
        remarks.extend(
            self.remarks
                .iter()
                .filter(|(node, _)| node.0 == row.glyph.id)
                .map(|(_, it)| it.clone()),
        );
        let smallest = layout.font(TEXT_SMALL, 650);
        remarks.retain(|it| it.texts.iter().any(|text| smallest.width(text) <= room));
        for (at, style) in styles(row, layout.unscaled(room)).into_iter().enumerate().skip(first) {
            let cart_stack = CartStack::of(layout, facts, row, &remarks, style)?;
            // A long item takes the stall's margins rather than be left out.
            let may_overhang =
                stall.flank == Flank::Below && at + 1 >= TYPE_SIZES && !style.chip.is_flat;
            let most = |block: &Block| {
                if may_overhang && !block.is_row {
                    room.max(stall.ground.width - layout.units(2.0))
                } else {
                    room
                }
            };
            if let Some(block) = cart_stack
                .sizes()
                .into_iter()
                .find(|it| it.size.width <= most(it) && accepts(at, *it))
            {
                return Some(Candidate { style: at, cart_stack, block });
            }
        }
        None
    }

    fn fitting(&self, row: &NodeRow, stall: Stall, first: usize) -> Option<Candidate> {
        self.find(row, stall, first, &mut |_, block| block.size.height <= stall.cart_stack.height)
    }

    /// Returns how much taller the stalls (the areas for the nodes' carts) must be to show everything important. Returns 0
    /// on a projector: a presenter's remote can't scroll, so details are left out instead.
    pub fn lacking_height(&self) -> i32 {
        let lacking = |(row, stall): (&NodeRow, Stall)| {
            let mut least: Option<i32> = None;
            self.find(row, stall, TYPE_SIZES - 1, &mut |style, block| {
                if style < FIRST_LOSSY || least.is_none() {
                    least = Some(least.unwrap_or(i32::MAX).min(block.size.height));
                }
                block.size.height <= stall.cart_stack.height
            });
            least.unwrap_or(0) - stall.cart_stack.height
        };
        if self.layout.is_large { 0 } else { self.tenants().map(lacking).fold(0, i32::max) }
    }

    /// Draws each node's cart stack, and returns the drawn pieces indexed by node ID.
    pub fn draw(&self) -> Vec<Vec<Piece>> {
        let holders = self.tenants().filter(|(row, _)| !row.carts.is_empty());
        let styles =
            holders.filter_map(|(row, stall)| self.fitting(row, stall, 0)).map(|it| it.style);
        let shared = styles.max().unwrap_or(0).min(TYPE_SIZES - 1);
        let mut pieces = vec![Vec::new(); self.facts.nodes.len()];
        for (row, stall) in self.tenants() {
            let Some(Candidate { cart_stack, block, .. }) = self.fitting(row, stall, shared) else {
                continue;
            };
            let node = usize::from(row.glyph.id);
            let disc = self.layout.nodes[node];
            let room = stall.cart_stack;
            let height = block.size.height;
            let top = match stall.flank {
                Flank::Below => room.top,
                _ => (disc.middle().y - block.level).clamp(room.top, room.bottom() - height),
            };
            let spot = Spot {
                area: Area { top, height, ..room },
                flank: stall.flank,
                is_row: block.is_row,
                needs_tether: false,
            };
            pieces[node] = cart_stack.pieces(self.layout, disc, spot);
        }
        pieces
    }
}
