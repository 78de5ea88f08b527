//! Draws the parts of the Gossip view that membership changes and failures share. A text that doesn't fit is left out.

use super::place::{LETTERS, LINE, Places, TITLE, caption_font};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Hue, Mark, MemberStatus, NodeState, Omissions, Omit, Role, point_attr,
};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::MessageKind;
use crate::projection::facts::Facts;
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::news::period;
use crate::projection::nodes::member_status;
use crate::projection::route::Route;
use crate::projection::typeset::Font;
use crate::projection::views::sheet;
use crate::projection::views::sheet::take_top;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use crate::text::page::{self, gossip as words};
use crate::time::SimTime;

/// The most nodes for which gossip calls are drawn. With more nodes, the calls' lines would fill the circle.
const CALLERS_MAX: usize = 32;

pub(super) struct Painter<'a> {
    pub layout: &'a Layout,
    pub places: Places,
    pub world: &'a World,
    pub facts: &'a Facts,
    pub drawing: Drawing,
    pub description: String,
    omitted: Omissions,
    /// The nodes that have a caption, by ID.
    captioned: Vec<bool>,
}

impl<'a> Painter<'a> {
    pub fn new(
        layout: &'a Layout,
        places: Places,
        world: &'a World,
        facts: &'a Facts,
        omitted: Omissions,
    ) -> Self {
        let (drawing, description) = (Drawing::default(), String::new());
        let captioned = vec![false; world.hosts().len()];
        Self { layout, places, world, facts, drawing, description, omitted, captioned }
    }

    pub fn name(&self, node: NodeId) -> &'a str {
        self.world.names().node(node)
    }

    pub fn add(&mut self, hue: Hue, mark: Mark) {
        sheet::add(&mut self.drawing.below, hue, mark);
    }

    /// Writes the first of `texts` that fits on one line of `room`.
    pub fn line(
        &mut self,
        font: Font,
        texts: &[&str],
        room: Area,
        anchor: Anchor,
        ink: (Hue, Role),
    ) {
        if let Some(mark) = sheet::text(font, texts, room, anchor, ink.1) {
            self.add(ink.0, mark);
        }
    }

    /// Writes the first of `texts` that fits in `room` when wrapped. A text is cut off after the first line that has a word
    /// too wide for `room`.
    pub fn paragraph(&mut self, font: Font, texts: &[String], mut room: Area, role: Role) {
        let height = tenths(font.size * 1.25);
        let fits = |lines: &Vec<&str>| narrow::<i32>(lines.len()) * height <= room.height;
        let mut wrapped = texts.iter().map(|text| {
            let mut lines = font.lines(text, room.width);
            let too_wide = lines.iter().position(|line| font.width(line) > room.width);
            lines.truncate(too_wide.map_or(usize::MAX, |at| at + 1));
            lines
        });
        let lines = wrapped.find(fits);
        for line in lines.unwrap_or_default() {
            let row = take_top(&mut room, height);
            self.line(font, &[line], row, Anchor::Start, (Hue::Neutral, role));
        }
    }

    pub fn heading(&mut self, titles: &[String], rules: &[String]) {
        let (font, room) = (self.layout.font(18.0, 700), self.places.title);
        let title = self.layout.fitted(font, titles, room.width);
        self.line(font, &[&title], room, Anchor::Start, (Hue::Neutral, Role::Ink));
        self.description.clone_from(&titles[0]);
        // The rule could answer a lesson's open question.
        if self.omitted.has(Omit::Verdict) {
            return;
        }
        if !self.omitted.has(Omit::Sentences) {
            let font = self.layout.font(LETTERS + 0.5, 500);
            self.paragraph(font, rules, self.places.rule, Role::Muted);
        }
        self.description = format!("{} {}", self.description, rules[0]);
    }

    /// Writes the picture's main count at the top of the panel, and returns the rest of the panel. `texts` has a
    /// wording and a fallback for when that doesn't fit.
    pub fn count(&mut self, texts: &[String; 2], hue: Hue) -> Area {
        let mut panel = self.places.panel;
        let row = take_top(&mut panel, self.layout.units(TITLE));
        let fonts = [20.0, 17.0, 15.0].map(|size| self.layout.font(size, 700));
        let font = fonts.into_iter().find(|font| font.width(&texts[0]) <= row.width);
        let ink = (hue, if hue == Hue::Neutral { Role::Ink } else { Role::Hued });
        self.line(font.unwrap_or(fonts[2]), &[&texts[0], &texts[1]], row, Anchor::Start, ink);
        self.description = format!("{} {}.", self.description, texts[0]);
        panel
    }

    pub fn disc(&self, node: NodeId) -> Area {
        self.layout.area(node.into())
    }

    pub fn halo(&mut self, node: NodeId, hue: Hue) {
        let halo = self.disc(node).grown(self.places.halo);
        self.add(hue, Role::Faint.boxed(halo, halo.width / 2));
    }

    /// Writes a node's caption, unless it has one.
    pub fn caption(&mut self, node: NodeId, texts: &[&str], hue: Hue) {
        let at = usize::from(node.0);
        let Some(room) = self.places.captions.get(at).copied() else { return };
        if !std::mem::replace(&mut self.captioned[at], true) {
            let role = if hue == Hue::Neutral { Role::Muted } else { Role::Hued };
            self.line(caption_font(self.layout), texts, room, Anchor::Middle, (hue, role));
        }
    }

    /// Captions a node that is down or paused.
    pub fn caption_outage(&mut self, node: NodeId) {
        let state = self.facts.row(node).glyph.state;
        if state != NodeState::Up {
            self.caption(node, &[page::node_state(state)], Hue::Bad);
        }
    }

    /// Returns the line between two nodes, from the edge of one disc's halo to the edge of the other's.
    pub fn between(&self, from: NodeId, to: NodeId) -> Route {
        let (from, to) = (self.disc(from), self.disc(to));
        let reach = f64::from(from.width / 2 + self.places.halo) / 10.0 + 1.0;
        let line = Route { from: PointF::from(from.middle()), to: to.middle().into() };
        Route { from: line.beside(line.from, reach, 0.0), to: line.beside(line.to, -reach, 0.0) }
    }

    /// Draws a pale line for each gossip call that got through within the last period.
    pub fn calls(&mut self, trace: &[TraceEvent], now: SimTime) {
        let Some(every) = period(self.world).filter(|_| self.captioned.len() <= CALLERS_MAX) else {
            return;
        };
        for event in trace.iter().rev().take_while(|event| event.at + every > now) {
            if let TraceKind::Delivered(flight) = &event.kind
                && flight.envelope.message.kind() == MessageKind::GossipSyn
                && let (Endpoint::Node(from), Endpoint::Node(to)) =
                    (flight.envelope.from, flight.envelope.to)
            {
                let line = self.between(from, to);
                self.add(Hue::Neutral, stroke(line, 0.6 * self.layout.scale, Role::Faint));
            }
        }
    }

    /// Adds captions to the nodes that have none yet and have left, are joining, or are down or paused. Returns the
    /// finished drawing.
    pub fn finish(mut self) -> Drawing {
        for host in self.world.hosts() {
            let node = host.node.id();
            match member_status(self.world, node) {
                MemberStatus::Left => self.caption(node, &[words::LEFT], Hue::Neutral),
                MemberStatus::Joining { .. } => self.caption(node, &[words::QUEUED], Hue::Neutral),
                _ => self.caption_outage(node),
            }
        }
        Drawing { description: self.description.into(), ..self.drawing }
    }

    pub fn line_height(&self) -> i32 {
        self.layout.units(LINE)
    }
}

/// Returns a line as a filled shape, so that it can have any width and a fill's pale color.
pub(super) fn stroke(line: Route, half_width: f64, role: Role) -> Mark {
    let corner = |end, side: f64| point_attr(line.beside(end, 0.0, side * half_width).point());
    let (from, to) = (line.from, line.to);
    let [a, b, c, d] = [corner(from, 1.0), corner(to, 1.0), corner(to, -1.0), corner(from, -1.0)];
    role.path(format!("M{a}L{b}L{c}L{d}z"))
}
