//! Draws a node's card: its name, its copy of the key, a status line and its position in the preference list.
//! Nothing extends outside the card.

use super::chip;
use super::layout::Layout;
use super::pen::Pen;
use super::typeset::Font;
use crate::checked::narrow;
use crate::scene::{
    Anchor, Area, CardForm, HeldValue, KeyCount, Mark, MemberStatus, NodeStatus, Point,
    RequestOutcome, Role,
};
use crate::text::page;
use std::rc::Rc;

pub struct CardContent<'a> {
    pub name: &'a str,
    pub holds: &'a [HeldValue],
    /// Number of versions omitted from `holds`.
    pub more: u32,
    pub status: Option<&'a NodeStatus>,
    /// Label for the node's position in the preference list.
    pub place: Option<String>,
    /// Whether `place` is a number.
    pub is_ranked: bool,
    pub leads: bool,
    pub key_count: Option<KeyCount>,
    /// The percentage of the traffic. A card that shows it holds nothing else.
    pub load: Option<u32>,
}

fn status_role(status: &NodeStatus) -> Role {
    match status {
        NodeStatus::Down => Role::StatusBad,
        NodeStatus::Handles(_, gauge) if gauge.outcome == RequestOutcome::Pending => {
            Role::StatusActive
        }
        NodeStatus::Lacks { is_coming: true, .. } => Role::StatusActive,
        NodeStatus::Handles(..)
        | NodeStatus::Paused(_)
        | NodeStatus::Changes(_)
        | NodeStatus::KeepsFor(_)
        | NodeStatus::LogsFor(_)
        | NodeStatus::Lacks { .. }
        | NodeStatus::AwaitsFollow
        | NodeStatus::OldRing
        | NodeStatus::Suspected(_)
        | NodeStatus::ClockOff(_) => Role::StatusWarning,
        NodeStatus::Refused { .. } | NodeStatus::Answered(_) => Role::Status,
    }
}

pub fn marks(layout: &Layout, area: Area, content: &CardContent<'_>) -> Vec<Mark> {
    let mut pen = Pen::new(layout, area);
    // A view may shrink some cards to discs.
    match if area.width == area.height { CardForm::Dot } else { layout.form } {
        CardForm::Card => pen.card(content),
        CardForm::Small => pen.small(content),
        CardForm::Count => pen.count(content),
        CardForm::Dot => pen.dot(content),
    }
    pen.marks
}

impl Pen<'_> {
    /// Draws the name badge and returns the x coordinate where free space starts.
    fn name(&mut self, name: &str, y: i32, (size, letters): (f64, f64), leads: bool) -> i32 {
        let (font, height) = (self.font(letters, 700), self.units(size));
        // The name may take more of a card that shows only a count beside it.
        let (percent, margins) = match self.layout.form {
            CardForm::Count => (56, self.units(6.0)),
            _ => (38, self.units(10.0)),
        };
        let name = font.fitted_name(name, self.area.width * percent / 100 - margins);
        let width = (font.width(&name) + margins).max(height);
        let padding = self.units(if self.layout.form == CardForm::Card { 7.0 } else { 3.5 });
        let left = self.area.left + padding + self.units(1.0);
        let back = Area { left, top: y - height / 2, width, height };
        self.marks.push(Role::NameBack.boxed(back, height / 2));
        self.text(font, &name, back.middle(), Anchor::Middle, Role::Name);
        if !leads {
            return back.right() + padding;
        }
        let crown = Area {
            left: back.right() + self.units(4.0),
            top: y - self.units(5.5),
            width: self.units(13.0),
            height: self.units(11.0),
        };
        self.marks.push(Role::Crown.path(crown_path(crown)));
        crown.right() + self.units(6.0)
    }

    /// Draws a card's only version. Its clock goes below it, and otherwise it may wrap onto two lines.
    fn only_version(&mut self, value: &HeldValue, y: i32, room: Area) {
        let (whole, padding) = (page::held(value), self.units(6.0));
        let (large, font) = (self.font(13.5, 600), self.font(12.0, 600));
        let note_font = self.note_font();
        let fits = |clock: &&Rc<str>| note_font.width(clock) <= room.width - self.units(3.0);
        if let Some(clock) = value.clock.as_ref().filter(fits) {
            let at = Area { top: y - self.units(18.0), height: self.units(19.0), ..room };
            self.chip(&HeldValue { clock: None, ..value.clone() }, at, 12.0);
            let below = Point { x: room.left + self.units(3.0), y: y + self.units(10.0) };
            return self.text(note_font, clock, below, Anchor::Start, Role::Muted);
        }
        let width = room.width - 2 * padding;
        let Some(lines) = font.wrapped(&whole, width).filter(|_| value.writer.is_none()) else {
            let height = self.units(24.0);
            let is_large = value.writer.is_none() && large.width(&whole) <= width;
            let at = Area { top: y - height / 2, height, ..room };
            return self.chip(value, at, if is_large { 13.5 } else { 12.0 });
        };
        let width = font.width(lines[0]).max(font.width(lines[1])) + 2 * padding;
        let height = self.units(34.0);
        let area = Area { top: y - height / 2, height, width, ..room };
        self.marks.push(chip::roles(value).0.boxed(area, self.units(5.5)));
        for (line, offset) in lines.into_iter().zip([-7.5, 7.0]) {
            let at = Point { x: room.left + padding, y: y + self.units(offset) };
            self.text(font, line, at, Anchor::Start, Role::Value);
        }
    }

    fn card(&mut self, content: &CardContent<'_>) {
        self.ground(11.0);
        let area = self.area;
        let y = area.top + self.units(23.0);
        let left = self.name(content.name, y, (27.0, 14.5), content.leads);
        let room = Area { left, top: 0, width: area.right() - self.units(8.0) - left, height: 0 };
        if let Some(percent) = content.load {
            self.load(percent, Point { x: left, y: y - self.units(5.0) }, room.right());
            let track = Area { top: y + self.units(6.0), height: self.units(5.0), ..room };
            // Half the load fills the bar, so that differences among a few nodes are visible.
            let width = (track.width * narrow::<i32>(percent.min(50)) / 50).max(track.height);
            self.marks.push(Role::Chip.boxed(track, track.height / 2));
            self.marks.push(Role::PlaceBack.boxed(Area { width, ..track }, track.height / 2));
        }
        match content.holds {
            [] if content.status.is_some() => {
                self.key_count(content, Point { x: left, y }, room.right())
            }
            [] => {}
            [only] if content.more == 0 => self.only_version(only, y, room),
            several => {
                let height = self.units(17.0);
                for (value, row) in several.iter().take(2).zip(0..) {
                    let top = area.top + self.units(5.0) + row * self.units(19.5);
                    let at = Area { top, height, ..room };
                    if row == 1 && content.more > 0 {
                        let font = self.font(12.0, 600);
                        let text = font.fitted(
                            &page::more_rows(content.more + 1, value.writer.is_some()),
                            at.width,
                        );
                        self.text(
                            font,
                            &text,
                            Point { x: left, ..at.middle() },
                            Anchor::Start,
                            Role::Value,
                        );
                    } else {
                        self.chip(value, at, 12.0);
                    }
                }
            }
        }
        let y = area.top + self.units(52.5);
        let mut right = area.right() - self.units(5.0);
        // Drop the leader badge if the status needs the space. The crown is still shown.
        let is_busy = content.leads
            && content.status.is_some_and(|status| {
                !matches!(
                    status,
                    NodeStatus::Down
                        | NodeStatus::Answered(_)
                        | NodeStatus::KeepsFor(_)
                        | NodeStatus::LogsFor(_)
                )
            });
        if let Some(text) = content.place.as_ref().filter(|_| !is_busy) {
            let font = self.font(12.0, 600);
            let text = &self.place(content, text);
            let (width, height) = (font.width(text) + self.units(8.0), self.units(15.0));
            let badge = Area { left: right - width, top: y - height / 2, width, height };
            self.marks.push(Role::PlaceBack.boxed(badge, height / 2));
            self.text(font, text, badge.middle(), Anchor::Middle, Role::PlaceOnBadge);
            right = badge.left - self.units(3.0);
        }
        self.status(
            content,
            self.font(12.0, 600),
            Point { x: area.left + self.units(9.0), y },
            right,
        );
    }

    /// Says what a position counts, if that takes no room from the rest of the line.
    fn place(&self, content: &CardContent<'_>, short: &str) -> String {
        let (font, long) = (self.font(12.0, 600), page::nth_replica(short));
        let beside = match content.status {
            Some(status) => page::status_of(content.name, status).into_iter().next(),
            None => content.key_count.into_iter().flat_map(page::carts::key_counts).next(),
        };
        let width = font.width(&long) + font.width(&beside.unwrap_or_default());
        let fits = content.is_ranked && width + self.units(28.0) <= self.area.width;
        if fits { long } else { short.to_owned() }
    }

    fn status(&mut self, content: &CardContent<'_>, font: Font, at: Point, right: i32) {
        let Some(status) = content.status else { return self.key_count(content, at, right) };
        let texts = match status {
            NodeStatus::KeepsFor(nodes) if content.load.is_some() => {
                page::shop::keeps_for(nodes).into()
            }
            _ => page::status_of(content.name, status),
        };
        let text = font.fitted(&texts, right - at.x);
        self.text(font, &text, at, Anchor::Start, status_role(status));
    }

    fn load(&mut self, percent: u32, at: Point, right: i32) {
        let font = self.font(12.0, 600);
        let texts = page::shop::load(percent);
        if let Some(text) = texts.iter().find(|text| font.width(text) <= right - at.x) {
            self.text(font, text, at, Anchor::Start, Role::Value);
        }
    }

    /// Draws the number of keys, if the run has many and the number fits.
    fn key_count(&mut self, content: &CardContent<'_>, at: Point, right: i32) {
        // Its status counts acknowledged keys, which lag behind the stored ones.
        if matches!(content.status, Some(NodeStatus::Changes(MemberStatus::Joining { .. }))) {
            return;
        }
        let font = self.font(if self.layout.form == CardForm::Card { 12.0 } else { 11.0 }, 600);
        let mut texts = content.key_count.into_iter().flat_map(page::carts::key_counts);
        if let Some(text) = texts.find(|text| font.width(text) <= right - at.x) {
            self.text(font, &text, at, Anchor::Start, Role::Status);
        }
    }

    /// Draws several versions or cells in one line: side by side if they fit, or else their number.
    fn several(&mut self, content: &CardContent<'_>, at: Area) {
        let font = self.font(12.0, 600);
        let fits = |value| 2 * (font.width(&chip::gist(value)) + self.units(6.0)) <= at.width;
        if content.more == 0 && content.holds.iter().all(fits) {
            return self.chips_in_row(content.holds, at);
        }
        let count = content.holds.len() + narrow::<usize>(content.more);
        let text = match content.holds {
            [cell, ..] if cell.writer.is_none() => {
                font.fitted(&[format!("{}{}", cell.text, page::carts::REST)], at.width)
            }
            _ => font.fitted(&page::carts::version_count(count), at.width),
        };
        self.text(font, &text, Point { x: at.left, ..at.middle() }, Anchor::Start, Role::Value);
    }

    fn small(&mut self, content: &CardContent<'_>) {
        self.ground(9.0);
        let area = self.area;
        let left = self.name(content.name, area.middle().y, (22.0, 12.5), content.leads);
        let right = area.right() - self.units(4.0);
        if let Some(percent) = content.load {
            let y = if content.status.is_some() {
                area.top + self.units(12.0)
            } else {
                area.middle().y
            };
            self.load(percent, Point { x: left + self.units(1.0), y }, right);
        }
        if let Some(first) = content.holds.first() {
            let height = self.units(16.5);
            let top = area.top + self.units(3.5);
            let at = Area { left, top, width: right - left, height };
            if content.holds.len() == 1 {
                self.chip(first, at, 12.0);
            } else {
                self.several(content, at);
            }
        }
        let (font, y) = (self.font(11.0, 600), area.top + self.units(28.5));
        let at = Point { x: left + self.units(1.0), y };
        let status = content.status.filter(|status| !matches!(status, NodeStatus::Answered(_)));
        match (status, &content.place) {
            (Some(_), _) => {
                self.status(content, font, at, right);
                if content.holds.is_empty() {
                    self.key_count(content, Point { y: area.top + self.units(12.0), ..at }, right);
                }
            }
            (None, Some(place)) => {
                let x = at.x + font.width(place) + self.units(5.0);
                self.key_count(content, Point { x, y }, right);
                self.text(
                    font,
                    &font.shortened(place, right - at.x),
                    at,
                    Anchor::Start,
                    Role::Place,
                );
            }
            (None, None) => self.key_count(content, at, right),
        }
    }

    fn count(&mut self, content: &CardContent<'_>) {
        self.ground(8.0);
        let (area, font) = (self.area, self.font(12.0, 700));
        let left = self.name(content.name, area.middle().y, (19.0, 11.5), false);
        let count = content.holds.len() + narrow::<usize>(content.more);
        if let Some(percent) = content.load {
            self.load(
                percent,
                Point { x: left, y: area.middle().y },
                area.right() - self.units(3.0),
            );
        }
        if count > 0 {
            let room = area.right() - self.units(4.0) - left;
            let text = font.shortened(&count.to_string(), room);
            self.text(
                font,
                &text,
                Point { x: left, y: area.middle().y },
                Anchor::Start,
                Role::Value,
            );
        }
    }

    fn dot(&mut self, content: &CardContent<'_>) {
        let area = self.area;
        self.marks.push(Role::DotCard.boxed(area, area.width / 2));
        let letters = (f64::from(area.width) / 10.0 * 0.46).min(12.0 * self.layout.scale);
        let font = Font { size: letters, weight: 700 };
        if letters >= 9.0 && font.width(content.name) <= area.width * 80 / 100 {
            self.text(font, content.name, area.middle(), Anchor::Middle, Role::Name);
        }
    }
}

/// Returns the SVG path of the leader's crown.
fn crown_path(area: Area) -> Rc<str> {
    let at = |x: i32, y: i32| {
        crate::scene::point_attr(Point {
            x: area.left + area.width * x / 12,
            y: area.top + area.height * y / 12,
        })
    };
    let corners = [(1, 12), (0, 2), (4, 6), (6, 0), (8, 6), (12, 2), (11, 12)];
    let corners: Vec<String> = corners.into_iter().map(|(x, y)| at(x, y)).collect();
    Rc::from(format!("M{}z", corners.join("L")))
}
