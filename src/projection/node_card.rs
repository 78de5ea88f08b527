//! Draws a node's card: its name, its copy of the key, a status line and its position in the preference list.
//! Nothing extends outside the card.

use super::layout::Layout;
use super::pen::Pen;
use super::typeset::Font;
use crate::scene::{
    Anchor, Area, CardForm, HeldValue, Mark, NodeStatus, Point, RequestOutcome, Role, VersionLetter,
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
    pub leads: bool,
}

/// CSS classes for siblings, indexed by letter.
const VERSION_ROLES: [Role; 4] = [Role::Chip0, Role::Chip1, Role::Chip2, Role::Chip3];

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

#[must_use]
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

    /// Draws a version as a chip, with its letter if it has siblings.
    fn chip(&mut self, value: &HeldValue, more: u32, at: Area, letters: f64) {
        let font = self.font(letters, 600);
        // Use less padding for siblings, to show more of how they differ.
        let padding = self.units(if value.letter.is_some() { 3.0 } else { 6.0 });
        let before = self.letter_room(font, value.letter);
        let rest = if more > 0 { page::and_more("", more) } else { String::new() };
        let room = at.width - 2 * padding - before - font.width(&rest);
        let text = font.fitted_version(value, room) + &rest;
        let width = (font.width(&text) + before + 2 * padding).min(at.width);
        let role = value.letter.map_or(Role::Chip, |VersionLetter(at)| {
            VERSION_ROLES[usize::from(at) % VERSION_ROLES.len()]
        });
        let area = Area { width, ..at };
        self.marks.push(role.boxed(area, self.units(5.5)));
        let y = at.middle().y;
        self.letter(font, value.letter, Point { x: at.left + padding, y });
        self.text(
            font,
            &text,
            Point { x: at.left + padding + before, y },
            Anchor::Start,
            Role::Value,
        );
    }

    /// Draws a card's only version, wrapping it onto two lines if that makes it fit.
    fn only_version(&mut self, value: &HeldValue, y: i32, room: Area) {
        let (whole, padding) = (page::held(value), self.units(6.0));
        let (large, font) = (self.font(13.5, 600), self.font(12.0, 600));
        let width = room.width - 2 * padding - self.letter_room(large, value.letter);
        let Some(lines) = font.wrapped(&whole, width).filter(|_| value.letter.is_none()) else {
            let height = self.units(24.0);
            let letters = if large.width(&whole) <= width { 13.5 } else { 12.0 };
            return self.chip(value, 0, Area { top: y - height / 2, height, ..room }, letters);
        };
        let width = font.width(lines[0]).max(font.width(lines[1])) + 2 * padding;
        let height = self.units(34.0);
        let area = Area { top: y - height / 2, height, width, ..room };
        self.marks.push(Role::Chip.boxed(area, self.units(5.5)));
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
        match content.holds {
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
                            &page::more_rows(content.more + 1, value.letter.is_some()),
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
                        self.chip(value, 0, at, 12.0);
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

    fn status(&mut self, content: &CardContent<'_>, font: Font, at: Point, right: i32) {
        let Some(status) = content.status else { return };
        let text = font.fitted(&page::status_of(content.name, status), right - at.x);
        self.text(font, &text, at, Anchor::Start, status_role(status));
    }

    /// Draws only the siblings' letters, because their values don't fit on a small card.
    fn letters(&mut self, content: &CardContent<'_>, at: Area) {
        let (font, mut place) = (self.font(12.0, 600), Point { x: at.left, y: at.middle().y });
        for value in content.holds {
            self.letter(font, value.letter, place);
            place.x += self.letter_room(font, value.letter);
        }
        if content.more > 0 {
            let more =
                font.shortened(page::and_more("", content.more).trim(), at.right() - place.x);
            self.text(font, &more, place, Anchor::Start, Role::Value);
        }
    }

    fn small(&mut self, content: &CardContent<'_>) {
        self.ground(9.0);
        let area = self.area;
        let left = self.name(content.name, area.middle().y, (22.0, 12.5), content.leads);
        let right = area.right() - self.units(4.0);
        if let Some(first) = content.holds.first() {
            let others = u32::try_from(content.holds.len() - 1).unwrap_or(0);
            let height = self.units(16.5);
            let top = area.top + self.units(3.5);
            let at = Area { left, top, width: right - left, height };
            if others == 0 || content.holds.iter().any(|value| value.letter.is_none()) {
                self.chip(first, content.more + others, at, 12.0);
            } else {
                self.letters(content, at);
            }
        }
        let (font, y) = (self.font(11.0, 600), area.top + self.units(28.5));
        let at = Point { x: left + self.units(1.0), y };
        let status = content.status.filter(|status| !matches!(status, NodeStatus::Answered(_)));
        match (status, &content.place) {
            (Some(_), _) => self.status(content, font, at, right),
            (None, Some(place)) => {
                self.text(
                    font,
                    &font.shortened(place, right - at.x),
                    at,
                    Anchor::Start,
                    Role::Place,
                );
            }
            (None, None) => {}
        }
    }

    fn count(&mut self, content: &CardContent<'_>) {
        self.ground(8.0);
        let (area, font) = (self.area, self.font(12.0, 700));
        let left = self.name(content.name, area.middle().y, (19.0, 11.5), false);
        let count = content.holds.len() + usize::try_from(content.more).unwrap_or(0);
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
