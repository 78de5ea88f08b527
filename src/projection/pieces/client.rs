//! A client: a card with its name, its last result, the carts of that result, and its context.

use super::cart::{Chip, ChipStyle, Listing};
use super::cart_stack::GRID;
use super::{GAP, GAP_SMALL, TEXT, TEXT_HUGE, TEXT_LARGE, TEXT_SMALL, slots};
use crate::depiction::{
    Activity, Anchor, Area, CardTone, ClientForm, HeldValue, Mark, Point, Role,
};
use crate::projection::facts::{ClientRow, Facts};
use crate::projection::layout::Layout;
use crate::text::page::{self, pieces as words};

const LINE: f64 = 15.0;
/// The height of a client's wide card, which shows the request's result beside the client's name. The card's carts need a
/// second line (see `TWO_LINES`).
pub(crate) const ONE_LINE: f64 = 24.0;
pub(crate) const TWO_LINES: f64 = 45.0;

struct Card<'a> {
    layout: &'a Layout,
    /// The card's free area, below what has been written so far.
    rest: Area,
    marks: Vec<Mark>,
}

/// Draws a client's card at the top of `room`, only as tall as its contents. Returns the card's area, and its shapes and
/// texts.
pub(in crate::projection) fn draw(
    layout: &Layout,
    facts: &Facts,
    row: &ClientRow,
    room: Area,
    form: ClientForm,
) -> (Area, Vec<Mark>) {
    let is_roomy = form == ClientForm::Card;
    let across = layout.units(if is_roomy { 10.0 } else { 7.0 });
    let down = layout.units(if is_roomy { GAP } else { GAP_SMALL });
    let rest =
        Area { left: room.left + across, width: room.width - 2 * across, ..room.grown(-down) };
    let mut card = Card { layout, rest, marks: Vec::new() };
    if form == ClientForm::Dot {
        return (room, vec![Role::ClientPlate.boxed(room, down)]);
    }
    let is_wide = matches!(form, ClientForm::Row | ClientForm::Short)
        && room.height <= layout.units(if form == ClientForm::Row { ONE_LINE } else { TWO_LINES });
    let after_name = card.name(row, form, is_wide);
    if form != ClientForm::Name {
        card.result(facts, row, form, is_wide.then_some(after_name));
        card.details(row, is_roomy, (!is_wide).then_some(after_name));
    }
    let area = Area { height: (card.rest.top + down - room.top).min(room.height), ..room };
    card.marks.insert(0, Role::ClientPlate.boxed(area, across));
    (area, card.marks)
}

impl Card<'_> {
    fn take(&mut self, height: i32) -> Area {
        let line = Area { height, ..self.rest };
        self.rest.top += height;
        self.rest.height -= height;
        line
    }

    /// Writes the client's name, after its icon if there is room. Returns the area that's left on that line.
    fn name(&mut self, row: &ClientRow, form: ClientForm, shares_line: bool) -> Area {
        let layout = self.layout;
        let is_roomy = form == ClientForm::Card;
        let line = self.take(layout.units(if is_roomy { 22.0 } else { 17.0 }));
        let mut start = Point { x: line.left, ..line.middle() };
        if form != ClientForm::Name && !(shares_line && line.width < layout.units(130.0)) {
            self.marks.extend(person(layout, start, Role::Person));
            start.x += layout.units(15.0);
        }
        let beside = if shares_line { line.width * 2 / 5 } else { 0 };
        let font = layout.font(if is_roomy { TEXT_LARGE } else { TEXT }, 700);
        let name =
            font.name_among(&row.glyph.name, &layout.client_names, line.right() - start.x - beside);
        self.marks.push(Mark::Text(font.label(&name, start, Anchor::Start, Role::ClientName)));
        let left = start.x + font.width(&name) + layout.units(GAP);
        Area { left, width: line.right() - left, ..line }
    }

    fn result(
        &mut self,
        facts: &Facts,
        row: &ClientRow,
        form: ClientForm,
        beside_name: Option<Area>,
    ) {
        let layout = self.layout;
        if row.text.tone == CardTone::Idle
            && row.text.result == page::client_result(&page::ClientResult::Idle, "")
        {
            return;
        }
        let (height, letters) = match form {
            ClientForm::Card => (18.0, TEXT),
            _ => (LINE, TEXT_SMALL),
        };
        let mut line = beside_name.unwrap_or_else(|| self.take(layout.units(height)));
        if let Some(quorum) = &row.waits_for
            && line.width >= layout.units(80.0)
        {
            let width =
                layout.units(17.0 * f64::from(quorum.needed.clamp(2, 3))).min(line.width * 2 / 5);
            line.width -= width;
            let small =
                slots::draw(layout, facts, quorum, Area { left: line.right(), width, ..line });
            self.marks.extend(small.pieces.into_iter().flat_map(|piece| piece.marks));
            self.marks.extend(small.labels.into_iter().map(Mark::Text));
        }
        let texts = if form == ClientForm::Row {
            row.text.in_one_line().result
        } else {
            row.text.result.clone()
        };
        let large = layout.font(TEXT_LARGE, 650);
        let has_room = layout.presents
            && line.height > layout.units(LINE)
            && texts.first().is_some_and(|it| large.width(it) <= line.width);
        let font = if has_room { large } else { layout.font(letters, 650) };
        let start = Point { x: line.left, ..line.middle() };
        let label = font.label(
            &layout.fitted(font, &texts, line.width),
            start,
            Anchor::Start,
            Role::status(row.text.tone),
        );
        self.marks.push(Mark::Text(label));
    }

    fn details(&mut self, row: &ClientRow, is_roomy: bool, beside_name: Option<Area>) {
        let is_old_value = row.glyph.activity == Activity::Stale && !row.text.carts.is_empty();
        if row.text.why.is_empty() || is_old_value {
            self.carts(&row.text.carts, is_roomy);
        } else {
            self.remark(&row.text.why, Role::Why);
        }
        if row.glyph.offset_us != 0 {
            let texts = [page::clock_badge, page::clock_offset].map(|it| it(row.glyph.offset_us));
            match beside_name.filter(|_| self.rest.height < self.layout.units(LINE)) {
                Some(line) => {
                    let below = std::mem::replace(&mut self.rest, line);
                    self.remark(&texts, Role::ClockOffset);
                    self.rest = below;
                }
                None => self.remark(&texts, Role::ClockOffset),
            }
        }
        if let Some(context) = &row.context
            && !self.layout.is_desk
        {
            self.remark(&[self.layout.with_short_names(&words::context(context))], Role::Place);
        }
    }

    /// Writes the first of `texts` that fits on the card's next line, or nothing if none fits. `texts` are wordings of one
    /// remark, longest first.
    fn remark(&mut self, texts: &[String], role: Role) {
        let font = self.layout.font(TEXT_SMALL, 550);
        let height = self.layout.units(LINE);
        if height <= self.rest.height
            && let Some(text) = texts.iter().find(|it| font.width(it) <= self.rest.width)
        {
            let line = self.take(height);
            self.marks.push(Mark::Text(font.label(
                text,
                Point { x: line.left, ..line.middle() },
                Anchor::Start,
                role,
            )));
        }
    }

    /// Draws the carts side by side, in the most detailed style that fits. It may draw none, since the request's result on
    /// the card already says how many carts there are.
    fn carts(&mut self, carts: &[HeldValue], is_roomy: bool) {
        let layout = self.layout;
        if !(1..=if layout.presents { GRID } else { 3 }).contains(&carts.len()) {
            return;
        }
        let width = f64::from(self.rest.width) / 10.0 / layout.scale / carts.len() as f64 - 10.0;
        let full = ChipStyle {
            letters: if is_roomy { TEXT } else { TEXT_SMALL },
            width,
            listing: Listing::Whole,
            is_flat: false,
        };
        let small = ChipStyle { letters: TEXT_SMALL, ..full };
        let short = ChipStyle { listing: Listing::Difference, width: width.max(54.0), ..small };
        let least = ChipStyle { listing: Listing::Least, ..short };
        let flat = ChipStyle { is_flat: carts.len() == 1, ..small };
        let bare: Vec<HeldValue> =
            carts.iter().map(|it| HeldValue { clock: None, ..it.clone() }).collect();
        let unwrapped = ChipStyle { width: layout.unscaled(self.rest.width), ..flat };
        let mut options = Vec::new();
        if layout.presents {
            options.extend(
                [TEXT_HUGE, TEXT_LARGE].map(|letters| (carts, ChipStyle { letters, ..unwrapped })),
            );
        }
        options.extend([
            (carts, if bare == carts { full } else { flat }),
            (carts, full),
            (carts, small),
        ]);
        if layout.presents {
            // The nodes show the clocks, and a class asks what was read.
            options.extend([unwrapped, small, short, least].map(|style| (&bare[..], style)));
        }
        options.extend([(carts, short), (&bare[..], small), (&bare[..], short), (carts, least)]);
        let fitting = options.into_iter().find_map(|(carts, style)| self.chips(carts, style));
        if let Some((marks, height)) = fitting {
            self.take(height);
            self.marks.extend(marks);
        }
    }

    /// Lays out a label for each cart. Returns the shapes and texts and their total height, or `None` if they don't fit.
    /// The labels may wrap onto several rows only in presentation mode.
    fn chips(&self, carts: &[HeldValue], style: ChipStyle) -> Option<(Vec<Mark>, i32)> {
        let Self { layout, rest, .. } = *self;
        let gap = layout.units(GAP_SMALL);
        let (mut marks, mut next, mut height) = (Vec::new(), Point::default(), 0_i32);
        for chip in carts.iter().map(|cart| Chip::of(layout, cart, false, style)) {
            if layout.presents && next.x + chip.size.width > rest.width {
                next = Point { x: 0, y: height };
            }
            height = height.max(next.y + chip.size.height + gap);
            if next.x + chip.size.width > rest.width || height > rest.height {
                return None;
            }
            marks.extend(
                chip.marks(Point { x: rest.left + next.x, y: rest.top + next.y + gap / 3 }),
            );
            next.x += chip.size.width + gap;
        }
        Some((marks, height))
    }
}

/// Returns the person icon that distinguishes a client from a node. `start` is the middle of the icon's left edge.
pub(crate) fn person(layout: &Layout, start: Point, role: Role) -> [Mark; 2] {
    [(-3.5, 6.0, 6.0), (3.2, 11.0, 5.5)].map(|(y, width, height)| {
        let middle = Point { x: start.x + layout.units(5.5), y: start.y + layout.units(y) };
        role.boxed(
            Area::around(middle, layout.units(width), layout.units(height)),
            layout.units(3.0),
        )
    })
}
