//! Lays out a client's card in one to three lines.

use super::CardText;
use crate::projection::cast::client::person;
use crate::projection::facts::ClientRow;
use crate::projection::layout::{Layout, clients};
use crate::projection::pen::Pen;
use crate::scene::{Anchor, Area, ClientForm, Mark, Point, Role};
use crate::sim::traffic::FIRST_SHOPPER;
use crate::text::page;

pub(in crate::projection) fn marks(layout: &Layout, area: Area, row: &ClientRow) -> Vec<Mark> {
    let ClientRow { text: ref content, button, .. } = *row;
    let name = &row.glyph.name;
    let skew_us = row.glyph.offset_us;
    let mut pen = Pen::new(layout, area);
    pen.ground(if area.height > layout.units(40.0) { 12.0 } else { 7.0 });
    let is_shrunk = area.height == layout.units(clients::NAME.1);
    match if is_shrunk { ClientForm::Name } else { layout.client_form } {
        ClientForm::Controls if row.glyph.id != FIRST_SHOPPER.0 => {
            // The first line ends with the coordinator and an icon button. The cart and its buttons go between the
            // name and the result.
            let first = pen.line(17.0);
            pen.head(Line { width: first.width - layout.units(96.0), ..first }, name, 0);
            let (line, button) = (pen.line(107.0), layout.units(button));
            pen.result(Line { width: line.width - button, ..line }, 13.0, content);
            let last = pen.line(127.0);
            let rest = if content.why.is_empty() { pen.clock(last, skew_us) } else { last };
            pen.detail(rest, content);
        }
        ClientForm::Controls | ClientForm::Card => {
            // Cards above the cluster are shorter than cards beside it.
            let is_low = area.height < layout.units(70.0);
            let lines = if is_low { [15.0, 33.0, 50.0] } else { [18.0, 38.0, 58.0] };
            let [first, second, third] = lines.map(|y| pen.line(y));
            pen.head(first, name, skew_us);
            pen.result(second, 13.0, content);
            pen.detail(third, content);
        }
        ClientForm::Short => {
            pen.row(pen.line(14.0), name, content);
            let second = pen.line(31.0);
            let rest = if content.why.is_empty() { pen.clock(second, skew_us) } else { second };
            pen.detail(rest, content);
        }
        ClientForm::Row => pen.row(pen.line(13.0), name, &content.in_one_line()),
        ClientForm::Name => {
            let line = pen.line(11.0);
            pen.client_name(line, 12.0, name, line.width);
        }
        ClientForm::Dot => {}
    }
    pen.marks
}

/// The remaining space on a line of text.
#[derive(Clone, Copy)]
struct Line {
    start: Point,
    width: i32,
}

impl Line {
    const fn after(self, taken: i32) -> Self {
        Self {
            start: Point { x: self.start.x + taken, y: self.start.y },
            width: self.width - taken,
        }
    }
}

impl Pen<'_> {
    /// Returns the line `y` CSS pixels below the top of the card.
    fn line(&self, y: f64) -> Line {
        let padding = self.units(10.0).min(self.area.width / 10);
        let start = Point { x: self.area.left + padding, y: self.area.top + self.units(y) };
        Line { start, width: self.area.width - 2 * padding }
    }

    fn head(&mut self, line: Line, name: &str, skew_us: i64) {
        let rest = if skew_us == 0 { self.person(line) } else { self.clock(line, skew_us) };
        self.client_name(rest, 14.5, name, rest.width);
    }

    /// Draws a person icon to distinguish clients from servers. Returns the rest of the line.
    fn person(&mut self, line: Line) -> Line {
        self.marks.extend(person(self.layout, line.start));
        line.after(self.units(16.0))
    }

    /// Draws the name, and returns the rest of the line.
    fn client_name(&mut self, line: Line, size: f64, name: &str, room: i32) -> Line {
        let font = self.font(size, 700);
        let name = font.fitted_name(name, room);
        self.text(font, &name, line.start, Anchor::Start, Role::ClientName);
        line.after(font.width(&name) + self.units(7.0))
    }

    /// Draws any clock skew at the end of the line, and returns the rest.
    fn clock(&mut self, line: Line, skew_us: i64) -> Line {
        if skew_us == 0 {
            return line;
        }
        let font = self.font(12.0, 600);
        let text = font.shortened(&page::clock_badge(skew_us), line.width);
        let end = line.after(line.width).start;
        self.text(font, &text, end, Anchor::End, Role::ClockOffset);
        Line { width: line.width - font.width(&text) - self.units(8.0), ..line }
    }

    fn result(&mut self, line: Line, size: f64, content: &CardText) {
        let role = Role::status(content.tone);
        let font = self.font(size, 650);
        self.text(font, &font.fitted(&content.result, line.width), line.start, Anchor::Start, role);
    }

    fn row(&mut self, line: Line, name: &str, content: &CardText) {
        // A long name may take the room that the shortest wording of the result leaves.
        let shortest = content.result.last().map_or(0, |text| self.font(12.0, 650).width(text));
        let room = (line.width - shortest - self.units(8.0))
            .clamp(line.width * 40 / 100, line.width * 60 / 100);
        let rest = self.client_name(line, 12.5, name, room);
        self.result(rest, 12.0, content);
    }

    /// Draws the reason for a failure, or up to two carts side by side.
    fn detail(&mut self, line: Line, content: &CardText) {
        if !content.why.is_empty() {
            let font = self.font(12.0, 500);
            return self.text(
                font,
                &font.fitted(&content.why, line.width),
                line.start,
                Anchor::Start,
                Role::Why,
            );
        }
        let height = self.units(15.0);
        let room =
            Area { left: line.start.x, top: line.start.y - height / 2, width: line.width, height };
        match &content.carts[..] {
            [] => {}
            [only] if only.color.is_none() => {
                let font = self.font(12.0, 600);
                let text = font.fitted_version(only, line.width);
                self.text(font, &text, line.start, Anchor::Start, Role::Value);
            }
            carts => self.chips_in_row(&carts[..carts.len().min(2)], room),
        }
    }
}
