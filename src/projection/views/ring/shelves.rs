//! A node's shelf: its carts and its note, just outside its disc. Carts wrap, then show what differs, then are
//! counted.

use super::geometry::Geometry;
use super::outside::{Block, Flank, Outside, Reach, Spot};
use crate::checked::narrow;
use crate::projection::cast::cart::{Chip, ChipStyle, Listing};
use crate::projection::cast::note::{self, Remark};
use crate::projection::cast::{GAP_SMALL, TEXT, TEXT_LARGE, TEXT_SMALL, disc};
use crate::projection::chip::CART_LINES_MAX;
use crate::projection::facts::{Facts, NodeRow, StoredCart};
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::projection::views::sketch::{anchored, line};
use crate::scene::{Anchor, Area, HeldValue, Mark, Piece, Point, Role, Size, Subject};
use crate::text::page::{self, cast as words};

/// One way to write a shelf.
#[derive(Clone, Copy)]
struct Style {
    chip: ChipStyle,
    /// More carts than this are counted. With 0, each is a square without words.
    carts: usize,
    note: NoteLength,
}

#[derive(Clone, Copy, PartialEq)]
enum NoteLength {
    Full,
    /// Only the essential remarks.
    Brief,
    /// The disc's and the carts' own looks have to do.
    Silent,
}

const fn style(letters: f64, width: f64, listing: Listing, carts: usize) -> Style {
    Style {
        chip: ChipStyle { letters, width, listing, is_flat: false },
        carts,
        note: NoteLength::Full,
    }
}

impl Style {
    /// Smaller type is better than a long tether, but that is better than leaving something out.
    fn adapted_to(mut self, carts: &[StoredCart]) -> (Self, Reach) {
        let is_short = matches!(carts, [only] if only.value.difference.is_empty() && only.value.items.len() <= CART_LINES_MAX);
        let reach = match (self.note, self.chip.listing) {
            (NoteLength::Full, _) => Reach::Near,
            (_, Listing::Difference) if is_short => {
                self.chip.listing = Listing::Whole;
                Reach::Anywhere
            }
            (NoteLength::Silent, Listing::Least) => Reach::Anywhere,
            _ => Reach::Far,
        };
        (self, reach)
    }

    const fn brief(self) -> Self {
        Self { note: NoteLength::Brief, ..self }
    }

    const fn silent(self) -> Self {
        Self { note: NoteLength::Silent, ..self }
    }

    const fn flat(self) -> Self {
        Self { chip: ChipStyle { is_flat: true, ..self.chip }, ..self }
    }
}

/// The fullest comes first.
const STYLES: [Style; 18] = [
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

/// How many orders of the holders are tried in one style.
const TRIES_MAX: usize = 3;

struct Shelf {
    chips: Vec<Chip>,
    note: Vec<(String, Role)>,
    font: Font,
    gap: i32,
}

/// A node with something to show.
struct Tenant<'a> {
    node: usize,
    row: &'a NodeRow,
    remarks: Vec<Remark>,
    placed: Option<(Shelf, Spot)>,
}

/// Returns each node's pieces. All holders first get the fullest style that they can share, so that none crowds
/// out another. Then each takes a fuller one if there's room.
pub(super) fn draw(geometry: &Geometry, facts: &Facts, taken: &[Area]) -> Vec<Vec<Piece>> {
    let layout = &geometry.layout;
    let mut tenants: Vec<Tenant<'_>> =
        facts.nodes.iter().filter_map(|row| Tenant::of(layout, facts, row)).collect();
    let place = |tenants: &mut [Tenant<'_>], at: usize, style: &Style| {
        let others = tenants.iter().filter(|it| it.node != tenants[at].node);
        let others: Vec<Area> = others.filter_map(|it| Some(it.placed.as_ref()?.1.area)).collect();
        let tenant = &mut tenants[at];
        let (style, reach) = style.adapted_to(&tenant.row.carts);
        let Some(shelf) = Shelf::of(layout, facts, tenant, style) else { return false };
        let outside =
            Outside { geometry, around: layout.nodes[tenant.node], taken: [&others, taken], reach };
        let Some(spot) = outside.find(&shelf.sizes()) else { return false };
        tenant.placed = Some((shelf, spot));
        true
    };
    let mut holders: Vec<usize> =
        (0..tenants.len()).filter(|at| !tenants[*at].row.carts.is_empty()).collect();
    // On a narrow stage, few shelves could keep the largest type.
    let styles = &STYLES[usize::from(layout.size.width < layout.units(480.0))..];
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
    for style in styles[..shared.unwrap_or(styles.len())].iter().rev() {
        let mut stuck = holders.clone();
        stuck.retain(|at| !place(&mut tenants, *at, style));
        // A neighbor that has just changed its shape may have made room.
        for at in stuck {
            place(&mut tenants, at, style);
        }
    }
    for at in (0..tenants.len()).filter(|at| !holders.contains(at)) {
        styles[..5].iter().find(|style| place(&mut tenants, at, style));
    }
    let mut pieces = vec![Vec::new(); facts.nodes.len()];
    for Tenant { node, row, placed, .. } in tenants {
        if let Some((shelf, spot)) = placed {
            pieces[node] = shelf.pieces(layout, row, layout.nodes[node], spot);
        }
    }
    pieces
}

impl<'a> Tenant<'a> {
    fn of(layout: &Layout, facts: &Facts, row: &'a NodeRow) -> Option<Self> {
        let node = usize::from(row.glyph.id);
        let name = &row.glyph.name;
        let written = disc::name(layout, name, layout.nodes[node], Role::DiscName);
        let mut remarks = note::remarks(facts, row);
        let has_news =
            row.is_holder() || row.coordinates || remarks.iter().any(|it| it.is_essential);
        if written.is_none() && !has_news {
            return None;
        }
        if written.is_none_or(|label| label.text != *name)
            && (has_news || facts.nodes.len() <= super::seats::FULL_DISCS_MAX)
        {
            let texts = [120.0, 60.0]
                .map(|room| layout.font(TEXT, 650).fitted_name(name, layout.units(room)));
            remarks.insert(0, Remark::essential(texts.into(), Role::Keepers));
        }
        (!remarks.is_empty() || !row.carts.is_empty()).then_some(Self {
            node,
            row,
            remarks,
            placed: None,
        })
    }
}

/// Where a node's carts differ in more than their versions, each chip says how.
fn annotated(facts: &Facts, row: &NodeRow, cart: &StoredCart) -> HeldValue {
    let mut parts: Vec<String> = cart.value.clock.iter().map(|clock| clock.to_string()).collect();
    if !cart.kept_for.is_empty() && row.has_mixed_carts() {
        parts.push(words::meant_for(&facts.names(&cart.kept_for)));
    }
    if cart.is_old && row.carts.iter().any(|other| !other.is_old) {
        parts.push(words::OLD.to_owned());
    }
    HeldValue {
        clock: (!parts.is_empty()).then(|| parts.join(words::BETWEEN_NOTES).into()),
        ..cart.value.clone()
    }
}

impl Shelf {
    /// Returns `None` if the style leaves nothing to show.
    fn of(layout: &Layout, facts: &Facts, tenant: &Tenant<'_>, style: Style) -> Option<Self> {
        let carts = &tenant.row.carts;
        let chip = |cart: &StoredCart| {
            Chip::of(layout, &annotated(facts, tenant.row, cart), cart.is_old, style.chip)
        };
        let font = layout.font(style.chip.letters.min(TEXT), 650);
        let mut shelf =
            Self { chips: Vec::new(), note: Vec::new(), font, gap: layout.units(GAP_SMALL) };
        if style.carts == 0 {
            shelf.chips = carts.iter().take(2).map(|cart| chip(cart).swatch(layout)).collect();
            return Some(shelf);
        }
        shelf.chips = carts.iter().take(style.carts).map(chip).collect();
        let hidden = carts.len() - shelf.chips.len();
        let more = (hidden > 0)
            .then(|| Remark::essential(page::more_rows(narrow(hidden), true), Role::Status));
        let is_said = |remark: &&Remark| match style.note {
            NoteLength::Full => true,
            NoteLength::Brief => remark.is_essential,
            NoteLength::Silent => false,
        };
        let remarks = more.iter().chain(tenant.remarks.iter().filter(is_said));
        shelf.note =
            note::lines(&Vec::from_iter(remarks), font, layout.units(style.chip.width + 8.0));
        (!shelf.chips.is_empty() || !shelf.note.is_empty()).then_some(shelf)
    }

    fn pitch(&self) -> i32 {
        tenths(self.font.size * 1.2)
    }

    fn carts_size(&self, is_row: bool) -> Size {
        let mut size = Size::default();
        for (at, chip) in self.chips.iter().enumerate() {
            let gap = if at == 0 { 0 } else { self.gap };
            size = if is_row {
                Size {
                    width: size.width + gap + chip.size.width,
                    height: size.height.max(chip.size.height),
                }
            } else {
                Size {
                    width: size.width.max(chip.size.width),
                    height: size.height + gap + chip.size.height,
                }
            };
        }
        size
    }

    /// Returns its shapes: with the carts in a column, and if there are several, in a row.
    fn sizes(&self) -> Vec<Block> {
        let note_width = self.note.iter().map(|(text, _)| self.font.width(text)).max().unwrap_or(0);
        let note_height = self.pitch() * narrow::<i32>(self.note.len());
        let block = |is_row| {
            let carts = self.carts_size(is_row);
            let gap = if carts.height > 0 && note_height > 0 { self.gap / 2 } else { 0 };
            let size = Size {
                width: carts.width.max(note_width),
                height: carts.height + gap + note_height,
            };
            // The carts stay level with the disc when a note comes or goes.
            Block { size, level: carts.height.max(self.pitch().min(size.height)) / 2, is_row }
        };
        [false, true].into_iter().take(self.chips.len().max(1)).map(block).collect()
    }

    fn pieces(&self, layout: &Layout, row: &NodeRow, disc: Area, spot: Spot) -> Vec<Piece> {
        let Spot { area, flank, is_row, needs_tether } = spot;
        let anchor = match flank {
            Flank::Right => Anchor::Start,
            Flank::Left => Anchor::End,
            Flank::Above | Flank::Below => Anchor::Middle,
        };
        let left = |width: i32| {
            anchored(anchor, [area.left, area.middle().x - width / 2, area.right() - width])
        };
        let carts = self.carts_size(is_row);
        let note_height = self.pitch() * narrow::<i32>(self.note.len());
        let (carts_top, note_top) = match flank {
            Flank::Above => (area.bottom() - carts.height, area.top),
            _ => (area.top, area.bottom() - note_height),
        };
        let mut pieces = Vec::new();
        let mut next = Point { x: left(carts.width), y: carts_top };
        for (chip, cart) in self.chips.iter().zip(&row.carts) {
            let corner = if is_row {
                Point { y: carts_top, ..next }
            } else {
                Point { x: left(chip.size.width), ..next }
            };
            let subject =
                Subject::Cart { write: cart.write.0, is_old: cart.is_old, is_merge: cart.is_merge };
            let area = chip.area(corner);
            pieces.push(Piece {
                subject,
                area,
                marks: chip.marks(corner),
                origin: Some(disc.middle()),
            });
            next = Point { x: area.right() + self.gap, y: area.bottom() + self.gap };
        }
        for ((text, role), at) in self.note.iter().zip(0..) {
            let start = Point { x: left(0), y: note_top + self.pitch() * at + self.pitch() / 2 };
            let label = self.font.label(text, start, anchor, *role);
            pieces.push(Piece::new(Subject::Note, label.area, vec![Mark::Text(label)]));
        }
        let middle = PointF::from(disc.middle());
        let way_to = |piece: &Piece| Route {
            from: middle,
            to: piece.area.grown(self.gap / 2).nearest(disc.middle()).into(),
        };
        if needs_tether
            && let Some(nearest) =
                pieces.iter_mut().min_by_key(|it| tenths(middle.distance(way_to(it).to)))
        {
            let way = way_to(nearest);
            let start = way.beside(middle, f64::from(disc.width) / 20.0 + layout.scale, 0.0);
            nearest.marks.push(line(start.point(), way.to.point(), Role::Tether));
        }
        pieces
    }
}
