//! A node's cart stack: its carts and its note. Carts wrap, then show what differs, then are counted.

mod fitted;

pub(in crate::projection) use fitted::CartStacks;

use super::cart::{CART_LINES_MAX, Chip, ChipStyle, Listing};
use super::note::{self, Remark};
use super::{GAP_SMALL, TEXT, disc};
use crate::checked::narrow;
use crate::depiction::{Anchor, Area, Mark, Piece, Point, Role, Size, Subject, polyline};
use crate::projection::facts::{Facts, NodeRow, StoredCart};
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::route::Route;
use crate::projection::typeset::{Font, anchored};
use crate::text::page;

/// The largest cluster in which every abbreviated node name is spelled out beside its disc. In a larger one, that happens
/// only if the node holds the key, coordinates, or has an essential remark.
const NAMED_MAX: usize = 12;
/// The value of `Style::carts` that arranges a node's carts two to a row, instead of all in one row.
pub(crate) const GRID: usize = 4;

/// One way to draw a node's stack of carts: how to style them, how many to show, and how long the note is.
#[derive(Clone, Copy)]
pub(crate) struct Style {
    pub chip: ChipStyle,
    /// The most carts to draw; the rest are only counted. With 0, each cart is a small square without text.
    pub carts: usize,
    pub note: NoteLength,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum NoteLength {
    Full,
    /// Only the essential remarks.
    Brief,
    /// The note beside a node has no remarks. The node's state shows only in how its disc and its carts are drawn.
    Silent,
}

impl Style {
    pub const fn brief(self) -> Self {
        Self { note: NoteLength::Brief, ..self }
    }

    pub const fn silent(self) -> Self {
        Self { note: NoteLength::Silent, ..self }
    }

    pub const fn flat(self) -> Self {
        Self { chip: ChipStyle { is_flat: true, ..self.chip }, ..self }
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Block {
    pub size: Size,
    /// The distance from the top of the stack of carts to the point that should line up with the center of its node's disc.
    pub level: i32,
    /// Whether the stack's carts and note stand side by side, which suits the top and the bottom of the ring.
    pub is_row: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Flank {
    Left,
    Right,
    Above,
    Below,
}

#[derive(Clone, Copy)]
pub(crate) struct Spot {
    pub area: Area,
    pub flank: Flank,
    pub is_row: bool,
    /// Whether a line must join the stack of carts to its node's disc, because its owner would otherwise be unclear.
    pub needs_tether: bool,
}

pub(in crate::projection) struct CartStack {
    chips: Vec<(Subject, Chip)>,
    note: Vec<(String, Role)>,
    font: Font,
    gap: i32,
    is_grid: bool,
}

/// Returns true if there's just one cart, and it's short enough that it never needs to be cut to fewer lines.
pub(crate) fn is_one_short_cart(carts: &[StoredCart]) -> bool {
    matches!(carts, [only] if only.value.difference.is_empty() && only.value.items.len() <= CART_LINES_MAX)
}

/// Returns the remarks for the note beside a node. They may start with the node's name, if its disc has no room for the
/// whole name.
pub(in crate::projection) fn remarks(layout: &Layout, facts: &Facts, row: &NodeRow) -> Vec<Remark> {
    let name = &row.glyph.name;
    let written = disc::name(layout, name, layout.nodes[usize::from(row.glyph.id)], Role::DiscName);
    let mut remarks = note::remarks(facts, row);
    remarks
        .iter_mut()
        .flat_map(|it| &mut it.texts)
        .for_each(|it| *it = layout.with_short_names(it));
    let has_news = row.is_holder() || row.coordinates || remarks.iter().any(|it| it.is_essential);
    if written.is_none() && !has_news {
        return Vec::new();
    }
    if written.is_none_or(|label| label.text != *name)
        && (has_news || facts.nodes.len() <= NAMED_MAX)
    {
        let texts = [120.0, 60.0].map(|room| {
            layout.font(TEXT, 650).name_among(name, &layout.node_names, layout.units(room))
        });
        remarks.insert(0, Remark::essential(texts.into(), Role::Keepers));
    }
    remarks
}

/// Picks at most `most` carts to show. The newest is always included, because otherwise its put would seem not to have
/// arrived.
fn shown(carts: &[StoredCart], most: usize) -> Vec<&StoredCart> {
    let mut shown = Vec::from_iter(carts.iter().take(most));
    let newest = (0..carts.len()).max_by_key(|at| carts[*at].write).filter(|at| *at >= most);
    if let Some((last, newest)) = shown.last_mut().zip(newest) {
        *last = &carts[newest];
    }
    shown
}

impl CartStack {
    /// Builds a node's cart stack in a style. Returns `None` if the style leaves nothing to show.
    pub fn of(
        layout: &Layout,
        facts: &Facts,
        row: &NodeRow,
        remarks: &[Remark],
        style: Style,
    ) -> Option<Self> {
        let carts = &row.carts;
        let is_said = |remark: &&Remark| match style.note {
            NoteLength::Full => true,
            NoteLength::Brief => remark.is_essential,
            NoteLength::Silent => false,
        };
        let chip = |cart: &StoredCart| {
            let states = note::states(facts, row, cart);
            // Nothing else says which replica a stand-in's copy is for.
            let said =
                states.iter().filter(|it| is_said(it) || it.is_essential && row.has_mixed_carts());
            let subject =
                Subject::Cart { write: cart.write.0, is_old: cart.is_old, is_merge: cart.is_merge };
            (
                subject,
                Chip::with_states(
                    layout,
                    &cart.value,
                    cart.is_old,
                    &Vec::from_iter(said),
                    style.chip,
                ),
            )
        };
        let font = layout.font(style.chip.letters.min(TEXT), 650);
        let mut cart_stack = Self {
            chips: Vec::new(),
            note: Vec::new(),
            font,
            gap: layout.units(GAP_SMALL),
            is_grid: style.carts == GRID,
        };
        if style.carts == 0 {
            cart_stack.chips = carts
                .iter()
                .take(2)
                .map(chip)
                .map(|(subject, chip)| (subject, chip.swatch(layout)))
                .collect();
            return Some(cart_stack);
        }
        cart_stack.chips = shown(carts, style.carts).into_iter().map(chip).collect();
        let hidden = carts.len() - cart_stack.chips.len();
        let more = (hidden > 0)
            .then(|| Remark::essential(page::more_rows(narrow(hidden), true), Role::Status));
        // Siblings need the room more than an answer does.
        let has_room = style.note != NoteLength::Silent || carts.len() < 2 && !style.chip.is_flat;
        if let Some(answer) = &row.answered
            && has_room
            && style.chip.listing != Listing::Least
        {
            cart_stack
                .chips
                .insert(0, (Subject::Answered, Chip::answered(layout, answer, style.chip)));
        }
        let remarks = more.iter().chain(remarks.iter().filter(is_said));
        cart_stack.note =
            note::lines(&Vec::from_iter(remarks), font, layout.units(style.chip.width + 8.0));
        (!cart_stack.chips.is_empty() || !cart_stack.note.is_empty()).then_some(cart_stack)
    }

    fn pitch(&self) -> i32 {
        tenths(self.font.size * 1.2)
    }

    /// Returns each line of chips, and its size.
    fn lines(&self, is_row: bool) -> impl Iterator<Item = (&[(Subject, Chip)], Size)> {
        let per_line = match is_row {
            true if self.is_grid => 2,
            true => usize::MAX,
            false => 1,
        };
        self.chips.chunks(per_line).map(|line| {
            let sizes = || line.iter().map(|(_, chip)| chip.size);
            let width = sizes().map(|it| it.width + self.gap).sum::<i32>() - self.gap;
            (line, Size { width, height: sizes().map(|it| it.height).fold(0, i32::max) })
        })
    }

    fn carts_size(&self, is_row: bool) -> Size {
        let stacked = |above: Size, line: Size| Size {
            width: above.width.max(line.width),
            height: above.height + self.gap + line.height,
        };
        self.lines(is_row).map(|(_, size)| size).reduce(stacked).unwrap_or_default()
    }

    /// Returns the stack's possible sizes: with the carts in a column and, if there are several, in a row.
    pub fn sizes(&self) -> Vec<Block> {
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

    pub fn pieces(&self, layout: &Layout, disc: Area, spot: Spot) -> Vec<Piece> {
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
        let mut y = carts_top;
        for (line, size) in self.lines(is_row) {
            let mut corner = Point { x: left(size.width), y };
            for (subject, chip) in line {
                pieces.push(Piece {
                    subject: subject.clone(),
                    area: chip.area(corner),
                    marks: chip.marks(corner),
                    origin: Some(disc.middle()),
                });
                corner.x += chip.size.width + self.gap;
            }
            y += size.height + self.gap;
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
            nearest.marks.push(Role::Tether.path(polyline(&[start.point(), way.to.point()])));
        }
        pieces
    }
}
