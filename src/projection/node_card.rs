//! Draws a node's card: its name, its copy of the key, a status line and its position in the preference list.
//! Nothing extends outside the card.

mod values;

use super::layout::{LETTERS_LEAST, Layout, nodes};
use super::pen::Pen;
use super::typeset::Font;
use crate::checked::narrow;
use crate::scene::{
    Anchor, Area, CardForm, HeldValue, KeyCount, Mark, MemberStatus, NodeStatus, Point,
    RequestOutcome, Role,
};
use crate::text::page;
use std::rc::Rc;
pub(crate) use values::Metrics;

pub struct CardContent<'a> {
    pub name: &'a str,
    pub holds: &'a [HeldValue],
    /// Number of versions omitted from `holds`.
    pub more: u32,
    pub status: Option<&'a NodeStatus>,
    /// The replicas that it has hints for.
    pub kept_for: &'a [Rc<str>],
    /// Label for the node's position in the preference list.
    pub place: Option<String>,
    /// Whether `place` is a number.
    pub is_ranked: bool,
    pub leads: bool,
    pub key_count: Option<KeyCount>,
    /// The percentage of the traffic. A card that shows it holds nothing else.
    pub load: Option<u32>,
}

impl<'a> CardContent<'a> {
    /// Without a ring, every node stores every key, so replica order is irrelevant.
    pub(super) fn of(row: &'a super::facts::NodeRow, has_ring: bool) -> Self {
        let node = &row.glyph;
        let is_up = node.state != crate::scene::NodeState::Down;
        Self {
            name: &node.name,
            holds: &node.holds,
            more: node.more,
            status: node.status.as_ref(),
            kept_for: &node.hints_for,
            place: if has_ring {
                node.replica.map(page::ordinal)
            } else {
                node.role.leads.then(|| page::leader(is_up).to_owned())
            },
            is_ranked: has_ring,
            leads: node.role.leads,
            key_count: if row.shows_key_count { node.key_count } else { None },
            load: row.load,
        }
    }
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
        NodeStatus::Refused { .. } | NodeStatus::Answered(_) | NodeStatus::UpdatedSince => {
            Role::Status
        }
    }
}

pub fn marks(layout: &Layout, area: Area, content: &CardContent<'_>) -> Vec<Mark> {
    let mut pen = Pen::new(layout, area);
    match pen.form() {
        CardForm::Card => pen.card(content),
        CardForm::Small => pen.small(content),
        CardForm::Count => pen.count(content),
        CardForm::Dot => pen.dot(content),
    }
    pen.marks
}

impl Pen<'_> {
    /// A view may shrink some cards to discs or names.
    fn form(&self) -> CardForm {
        match self.area.height {
            height if height == self.area.width => CardForm::Dot,
            height if height == self.units(nodes::height(CardForm::Count)) => CardForm::Count,
            _ => self.layout.form,
        }
    }

    fn metrics(&self) -> Metrics {
        self.layout.metrics(self.layout.form, self.area.width).unwrap_or(Metrics::SMALL)
    }

    /// Draws the name badge and returns the x coordinate where free space starts.
    fn name(&mut self, name: &str, y: i32, (size, letters): (f64, f64), leads: bool) -> i32 {
        let (font, height) = (self.font(letters, 700), self.units(size));
        // The name may take more of a card that shows only a count beside it.
        let (percent, margins) = match self.form() {
            CardForm::Count => (56, self.units(6.0)),
            _ if self.metrics().is_upright => (54, self.units(10.0)),
            _ => (38, self.units(10.0)),
        };
        let name = font.fitted_name(name, self.area.width * percent / 100 - margins);
        let width = (font.width(&name) + margins).max(height);
        let padding = self.units(if self.form() == CardForm::Card { 7.0 } else { 3.5 });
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

    fn card(&mut self, content: &CardContent<'_>) {
        self.ground(11.0);
        let area = self.area;
        let y = area.top + self.units(23.0);
        let left = self.name(content.name, y, Metrics::CARD.name, content.leads);
        let room = Area {
            left,
            top: 0,
            width: area.right() - self.units(Metrics::CARD.right) - left,
            height: 0,
        };
        if let Some(percent) = content.load {
            self.load(percent, Point { x: left, y: y - self.units(5.0) }, room.right());
            let track = Area { top: y + self.units(6.0), height: self.units(5.0), ..room };
            // Half the load fills the bar, so that differences among a few nodes are visible.
            let width = (track.width * narrow::<i32>(percent.min(50)) / 50).max(track.height);
            self.marks.push(Role::Chip.boxed(track, track.height / 2));
            self.marks.push(Role::PlaceBack.boxed(Area { width, ..track }, track.height / 2));
        }
        if content.holds.is_empty() && content.status.is_some() {
            self.key_count(content, Point { x: left, y }, room.right());
        }
        self.values(content, &Metrics::CARD, left);
        let y = area.bottom() - self.units(11.5);
        if self.data_instead_of_badge(content, Point { x: area.left + self.units(9.0), y }) {
            return;
        }
        let mut right = area.right() - self.units(5.0);
        // Drop the leader badge if the status needs the space. The crown is still shown.
        let is_busy = content.leads
            && content.status.is_some_and(|status| {
                !matches!(
                    status,
                    NodeStatus::Down
                        | NodeStatus::Answered(_)
                        | NodeStatus::UpdatedSince
                        | NodeStatus::KeepsFor(_)
                        | NodeStatus::LogsFor(_)
                )
            });
        let font = self.font(12.0, 600);
        let shortest = content.status.and_then(|it| page::node_status(it).pop());
        let room = area.width - self.units(29.5) - font.width(&shortest.unwrap_or_default());
        if let Some(text) = content.place.as_ref().filter(|it| !is_busy && font.width(it) <= room) {
            let text = &self.place(content, text);
            let (width, height) = (font.width(text) + self.units(12.0), self.units(15.0));
            let badge = Area { left: right - width, top: y - height / 2, width, height };
            self.marks.push(Role::PlaceBack.boxed(badge, height / 2));
            self.text(font, text, badge.middle(), Anchor::Middle, Role::PlaceOnBadge);
            right = badge.left - self.units(3.0);
        }
        self.status(content, font, Point { x: area.left + self.units(9.0), y }, right);
    }

    /// Says what a position counts, if that takes no room from the rest of the line.
    fn place(&self, content: &CardContent<'_>, short: &str) -> String {
        let (font, long) = (self.font(12.0, 600), page::nth_replica(short));
        let beside = match content.status {
            Some(status) => page::status_of(content.name, status).into_iter().next(),
            None => content.key_count.into_iter().flat_map(page::carts::key_counts).next(),
        };
        let width = font.width(&long) + font.width(&beside.unwrap_or_default());
        let fits = content.is_ranked && width + self.units(32.0) <= self.area.width;
        if fits { long } else { short.to_owned() }
    }

    fn status(&mut self, content: &CardContent<'_>, font: Font, at: Point, right: i32) {
        let Some(status) = content.status else { return self.key_count(content, at, right) };
        let texts = match status {
            NodeStatus::KeepsFor(nodes) if content.load.is_some() => {
                page::shop::keeps_for(nodes).into()
            }
            NodeStatus::KeepsFor(nodes) if content.place.is_some() => page::also_keeps_for(nodes),
            NodeStatus::Down => page::down_with_hints(content.kept_for),
            _ => page::status_of(content.name, status),
        };
        let text = font.fitted(&texts, right - at.x);
        // A suspicion is another node's, so a card with no room for it leaves it to the inspector.
        if texts.contains(&text) || !matches!(status, NodeStatus::Suspected(_)) {
            self.text(font, &text, at, Anchor::Start, status_role(status));
        }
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

    fn small(&mut self, content: &CardContent<'_>) {
        self.ground(9.0);
        let area = self.area;
        let metrics = self.metrics();
        let y = area.top + self.units(if metrics.is_upright { 14.5 } else { 19.0 });
        let left = self.name(content.name, y, metrics.name, content.leads);
        let right = area.right() - self.units(metrics.right);
        if let Some(percent) = content.load {
            let y = if content.status.is_some() {
                area.top + self.units(12.0)
            } else {
                area.middle().y
            };
            self.load(percent, Point { x: left + self.units(1.0), y }, right);
        }
        self.values(content, &metrics, left);
        let (font, y) = (self.font(11.0, 600), area.bottom() - self.units(9.5));
        // On a taller card, the last line passes below the name.
        let is_tall = metrics.is_upright || self.rows(&metrics) > 1;
        let at = Point {
            x: if is_tall { area.left + self.units(7.0) } else { left + self.units(1.0) },
            y,
        };
        if self.data_instead_of_badge(content, at) {
            return;
        }
        let status = content
            .status
            .filter(|status| !matches!(status, NodeStatus::Answered(_) | NodeStatus::UpdatedSince));
        match (status, &content.place) {
            (Some(_), _) => {
                self.status(content, font, at, right);
                if content.holds.is_empty() {
                    self.key_count(
                        content,
                        Point { x: left + self.units(1.0), y: area.top + self.units(12.0) },
                        right,
                    );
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
        let font = Font { size: letters.max(LETTERS_LEAST), weight: 700 };
        if letters >= 8.0 && font.width(content.name) <= area.width * 80 / 100 {
            self.text(font, content.name, area.middle(), Anchor::Middle, Role::Name);
        }
    }
}

/// Returns the SVG path of the leader's crown.
pub(super) fn crown_path(area: Area) -> Rc<str> {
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
