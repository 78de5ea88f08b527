//! Draws the lanes, the bars and the chosen proof. Lines pass behind the bars, so they never cross a label.

use super::Subject;
use super::place::{self, KNOB, LINE, PADDING, Parts, PlacedBar};
use crate::check::consistency::{Consistency, Link};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, BarEnd, Drawing, Guarantee, Handle, HistoryAction, Hue, Label, Mark, Point, Role,
    Shape, StageAction, StageButton,
};
use crate::projection::layout::Layout;
use crate::projection::typeset::Font;
use crate::projection::views::sheet::{add, arrow, line, polyline};
use crate::text::page::history as words;
use crate::text::short_names::ShortNames;

/// The radius of the disc around the number that shows a request's position in an order, in unscaled CSS pixels.
const DISC: f64 = 9.0;
const GRIP: f64 = 5.0;

/// The color of a text.
#[derive(Clone, Copy)]
struct Ink {
    hue: Hue,
    role: Role,
}

impl Ink {
    const PLAIN: Self = Self { hue: Hue::Neutral, role: Role::Ink };
    const MUTED: Self = Self { hue: Hue::Neutral, role: Role::Muted };

    fn hued(hue: Hue) -> Self {
        Self { hue, role: Role::Hued }
    }
}

struct Painter<'a> {
    layout: &'a Layout,
    subject: &'a Subject,
    parts: &'a Parts,
    drawing: &'a mut Drawing,
}

pub(super) fn draw(layout: &Layout, subject: &Subject, parts: &Parts, drawing: &mut Drawing) {
    let mut painter = Painter { layout, subject, parts, drawing };
    painter.words();
    painter.lanes();
    if subject.is_about_partition {
        painter.partition();
    }
    for bar in &parts.bars {
        painter.bar(bar);
    }
    if let Some(proof) = subject.proof() {
        painter.order(&proof.order);
        for (from, to, link) in &proof.arrows {
            painter.link(*from, *to, *link);
        }
    }
}

impl Painter<'_> {
    fn text(&mut self, font: Font, text: &str, at: Point, anchor: Anchor, ink: Ink) {
        add(&mut self.drawing.above, ink.hue, Mark::Text(font.label(text, at, anchor, ink.role)));
    }

    /// Returns an area's start and end along the time axis, and then its start and end across that axis.
    fn ends(&self, area: Area) -> ([i32; 2], [i32; 2]) {
        let x = [area.left, area.right()];
        let y = [area.top, area.bottom()];
        if self.parts.is_upright { (y, x) } else { (x, y) }
    }

    fn point(&self, along: i32, across: i32) -> Point {
        if self.parts.is_upright {
            Point { x: across, y: along }
        } else {
            Point { x: along, y: across }
        }
    }

    fn area(&self, at: usize) -> Option<Area> {
        self.parts.bars.iter().find(|bar| bar.at == at).map(|bar| bar.area)
    }

    fn words(&mut self) {
        let ink = if self.subject.has_failed() { Ink::hued(Hue::Warning) } else { Ink::PLAIN };
        let layout = self.layout;
        let parts = self.parts;
        for (lines, font, ink) in [
            (&parts.caption, place::caption_font(layout), ink),
            (&parts.faults, place::label_font(layout), Ink::hued(Hue::Bad)),
            (&parts.remarks, place::note_font(layout), Ink::MUTED),
        ] {
            for (text, at) in lines {
                self.text(font, text, *at, Anchor::Start, ink);
            }
        }
    }

    fn lanes(&mut self) {
        let layout = self.layout;
        let parts = self.parts;
        let font = place::name_font(self.layout);
        for [from, to] in &parts.tracks {
            add(&mut self.drawing.below, Hue::Neutral, line(*from, *to, Role::ThinLine));
        }
        let names = ShortNames::of(self.subject.bars.clients.iter().cloned());
        for (client, area) in &parts.names {
            let name = font.name_among(&self.subject.bars.clients[*client], &names, area.width);
            if parts.is_upright {
                self.text(font, &name, area.middle(), Anchor::Middle, Ink::PLAIN);
            } else {
                let at = Point { x: area.left, ..area.middle() };
                self.text(font, &name, at, Anchor::Start, Ink::PLAIN);
            }
        }
        if !self.subject.bars.has_times || parts.bars.is_empty() {
            return;
        }
        let tip = parts.axis;
        let length = layout.units(22.0);
        let tail = if parts.is_upright {
            Point { y: tip.y - length, ..tip }
        } else {
            Point { x: tip.x - length, ..tip }
        };
        self.drawing.below.push(Shape {
            hue: Hue::Neutral,
            marks: arrow(layout, tail, tip, Role::ThinLine).into(),
        });
        let font = place::note_font(layout);
        if parts.is_upright {
            let at = Point { y: tail.y - length / 2, ..tip };
            self.text(font, words::TIME, at, Anchor::Middle, Ink::MUTED);
        } else {
            let at = Point { x: tail.x - length / 4, ..tip };
            self.text(font, words::TIME, at, Anchor::End, Ink::MUTED);
        }
    }

    /// Draws a dashed line between two neighboring clients' lanes if their requests went to different sides of a partition.
    fn partition(&mut self) {
        let parts = self.parts;
        let font = self.layout.font(11.0, 650);
        for (clients, tracks) in parts.clients.windows(2).zip(parts.tracks.windows(2)) {
            if !self.subject.bars.are_apart(clients[0], clients[1]) {
                continue;
            }
            let [mut from, to] = [0, 1].map(|end| {
                let one = tracks[0][end];
                let other = tracks[1][end];
                Point { x: one.x.midpoint(other.x), y: one.y.midpoint(other.y) }
            });
            if !parts.is_upright {
                let at = Point { x: self.layout.region.left, ..from };
                self.text(font, words::PARTITION, at, Anchor::Start, Ink::hued(Hue::Bad));
                from.x = at.x + font.width(words::PARTITION) + self.layout.units(4.0);
            } else if let Some((_, head)) = parts.names.first() {
                let names = self
                    .subject
                    .bars
                    .clients
                    .iter()
                    .map(|it| place::name_font(self.layout).width(it));
                let between = tracks[1][0].x - tracks[0][0].x - names.max().unwrap_or(0);
                if font.width(words::PARTITION) + self.layout.units(8.0) <= between {
                    let at = Point { y: head.middle().y, ..from };
                    self.text(font, words::PARTITION, at, Anchor::Middle, Ink::hued(Hue::Bad));
                }
            }
            add(&mut self.drawing.below, Hue::Bad, line(from, to, Role::DashedLine));
        }
    }

    fn bar(&mut self, PlacedBar { at, area, lines, note }: &PlacedBar) {
        let layout = self.layout;
        let bar = &self.subject.bars.all[*at];
        let proof = self.subject.proof();
        let is_culprit = proof.is_some_and(|it| it.culprits.contains(at));
        let omits = |requests: &[usize]| !requests.is_empty() && !requests.contains(at);
        let is_aside = proof.is_some_and(|it| {
            omits(&it.clash) || omits(&it.order) && !bar.has_failed && !bar.is_void
        });
        let corner = layout.units(7.0);
        if is_culprit {
            let halo = layout.units(2.5);
            add(
                &mut self.drawing.above,
                Hue::Warning,
                Role::Solid.boxed(area.grown(halo), corner + halo),
            );
        }
        let (hue, role) = match bar.hue() {
            _ if is_culprit => (Hue::Warning, Role::Frame),
            _ if bar.has_failed => (Hue::Bad, if is_aside { Role::Panel } else { Role::Frame }),
            _ if bar.is_void => (Hue::Neutral, Role::Ghost),
            hue if bar.end.is_none() => (if is_aside { Hue::Neutral } else { hue }, Role::Ghost),
            _ if is_aside => (Hue::Neutral, Role::Panel),
            hue => (hue, Role::Frame),
        };
        add(&mut self.drawing.above, hue, role.boxed(*area, corner));
        let ink = match bar.hue() {
            _ if bar.has_failed && !is_aside => Ink::hued(Hue::Bad),
            _ if is_aside || bar.is_void => Ink::MUTED,
            Hue::Neutral => Ink::PLAIN,
            hue => Ink::hued(hue),
        };
        let line = layout.units(LINE);
        let count = narrow::<i32>(lines.len() + usize::from(note.is_some()));
        let x = area.left + layout.units(if self.parts.is_upright { PADDING } else { 6.0 });
        let place = |row: i32| Point { x, y: area.middle().y + line * (2 * row + 1 - count) / 2 };
        for (text, row) in lines.iter().zip(0..) {
            self.text(place::label_font(layout), text, place(row), Anchor::Start, ink);
        }
        if let Some(note) = note {
            self.text(place::note_font(layout), note, place(count - 1), Anchor::Start, Ink::MUTED);
        }
        self.buttons(*at, *area);
    }

    fn buttons(&mut self, at: usize, area: Area) {
        let layout = self.layout;
        let bar = &self.subject.bars.all[at];
        let client = &self.subject.bars.clients[bar.client];
        let label = bar.label();
        let button = |area, label: String, face, action| StageButton {
            area,
            label: label.into(),
            face,
            is_pressed: None,
            is_enabled: true,
            action: StageAction::History(action),
        };
        if let Some(action) = bar.action {
            let is_question = matches!(action, HistoryAction::Ask(_));
            let name = if is_question { words::why_button } else { words::value_button };
            self.drawing.buttons.push(button(area, name(client, &label), Vec::new(), action));
        }
        if !self.parts.has_knobs {
            return;
        }
        let ([start, stop], [_, edge]) = self.ends(area);
        let knob = layout.units(KNOB);
        let ends = [
            (BarEnd::Call, Some(bar.call), start + knob / 2),
            (BarEnd::Reply, bar.end, stop - knob / 2),
        ];
        for ((end, time, middle), place) in ends.into_iter().zip([start, stop]) {
            let Some(time) = time else { continue };
            let size = layout.units(2.0 * GRIP);
            let grip = Area::around(self.point((place + middle) / 2, edge), size, size);
            let face =
                vec![Shape { hue: Hue::Accent, marks: vec![Role::Solid.boxed(grip, size / 2)] }];
            let handle =
                Handle { request: at, end, time, place, is_upright: self.parts.is_upright };
            let area = Area::around(self.point(middle, edge), knob, knob);
            let name = words::handle(client, &label, end);
            self.drawing.buttons.push(button(area, name, face, HistoryAction::Move(handle)));
        }
    }

    /// Numbers the requests in the given order. If that order respects real time, the numbers also follow each other
    /// along the time axis.
    fn order(&mut self, order: &[usize]) {
        let layout = self.layout;
        let radius = self.layout.units(DISC);
        let drawn = order
            .iter()
            .zip(1_usize..)
            .filter_map(|(at, number)| Some((self.ends(self.area(*at)?), number)));
        let drawn = Vec::from_iter(drawn);
        let place = |at: usize| {
            let ([start, end], [edge, _]) = drawn[at].0;
            let earliest = drawn[..at].iter().map(|it| it.0.0[0]).fold(start, i32::max);
            let latest = drawn[at..].iter().map(|it| it.0.0[1]).fold(end, i32::min);
            self.point(
                if earliest <= latest { (earliest + latest) / 2 } else { (start + end) / 2 },
                edge,
            )
        };
        let points = Vec::from_iter((0..drawn.len()).map(place));
        // Against the clock, a line would ink like a message or a cause.
        let chosen = self.subject.chosen.map(|(row, _)| self.subject.rows[row].guarantee);
        if points.len() > 1 && chosen == Some(Guarantee::Model(Consistency::Linearizable)) {
            add(&mut self.drawing.below, Hue::Good, polyline(points.iter().copied(), Role::Line));
        }
        for (point, (_, number)) in points.into_iter().zip(drawn) {
            let font = layout.font(11.0, 700);
            let text = number.to_string();
            let disc =
                Area::around(point, (font.width(&text) + radius / 2).max(2 * radius), 2 * radius);
            add(&mut self.drawing.above, Hue::Good, Role::Solid.boxed(disc, radius));
            self.text(
                font,
                &text,
                point,
                Anchor::Middle,
                Ink { hue: Hue::Good, role: Role::OnSolid },
            );
        }
    }

    /// Draws the arrow that shows why one request must come before another.
    fn link(&mut self, from: usize, to: usize, link: Link) -> Option<()> {
        let layout = self.layout;
        let inset = self.layout.units(10.0);
        let (times, sides) = self.ends(self.area(from)?);
        let (later_times, later_sides) = self.ends(self.area(to)?);
        if sides == later_sides {
            let tip = later_times[0] - inset / 8;
            if tip <= times[0] {
                return None;
            }
            // Between close neighbors, the arrow begins on the first bar.
            let is_close = tip - times[1] < 3 * inset / 2;
            let tail = times[1].min(tip - 3 * inset / 2);
            let [tail, tip] = [tail, tip].map(|it| self.point(it, sides[0].midpoint(sides[1])));
            let shapes = if is_close { &mut self.drawing.above } else { &mut self.drawing.below };
            shapes.push(Shape {
                hue: Hue::Warning,
                marks: arrow(layout, tail, tip, Role::Line).into(),
            });
            return Some(());
        }
        let forward = usize::from(sides[0] < later_sides[0]);
        let clear = layout.units(3.0);
        let clear = if forward == 1 { clear } else { -clear };
        let (tail, tip) = match times[0] < later_times[1] {
            true => {
                let tip = later_times[0] + inset;
                ((tip - 2 * inset).min(times[1] - inset).max(times[0] + inset), tip)
            }
            // The arrow points back in time.
            false => (times[0] + 2 * inset, later_times[1] - 2 * inset),
        };
        let tail = self.point(tail, sides[forward] + clear);
        let tip = self.point(tip, later_sides[1 - forward] - clear);
        let (hue, word) = match link {
            Link::RealTime => (Hue::Warning, Some(words::ENDED_BEFORE)),
            // Two such arrows cross, and one word does for both.
            Link::Missed => (Hue::Warning, (forward == 1).then_some(words::MISSED)),
            Link::Source | Link::OwnOrder => (self.subject.bars.all[from].hue(), None),
        };
        self.drawing.below.push(Shape { hue, marks: arrow(layout, tail, tip, Role::Line).into() });
        self.name_link(word?, [tail, tip], hue)
    }

    /// Writes a word beside an arrow, where it covers nothing. If there is no room, tries beside the bars at the arrow's
    /// ends.
    fn name_link(&mut self, word: &str, [tail, tip]: [Point; 2], hue: Hue) -> Option<()> {
        if self.parts.is_upright {
            return None;
        }
        let font = self.layout.font(11.5, 650);
        let gap = self.layout.units(8.0);
        let inward = if tail.y < tip.y { gap } else { -gap };
        let places = [
            (tail.x.max(tip.x) + gap / 2, tail.y.midpoint(tip.y), Anchor::Start),
            (tail.x + 2 * gap, tail.y - inward, Anchor::Start),
            (tip.x - 2 * gap, tip.y + inward, Anchor::End),
        ];
        let lanes = self.parts.tracks.iter().map(|[from, to]| Area {
            left: from.x,
            top: from.y,
            width: to.x - from.x,
            height: 1,
        });
        let shapes = self.drawing.above.iter().flat_map(|shape| &shape.marks);
        let drawn = shapes.filter_map(|mark| match mark {
            Mark::Box { area, .. } | Mark::Text(Label { area, .. }) => Some(*area),
            Mark::Path { .. } => None,
        });
        let taken = Vec::from_iter(drawn.chain(lanes));
        let is_free = |label: &Label| {
            (self.layout.region.left..=self.parts.axis.x - label.area.width)
                .contains(&label.area.left)
                && !taken.iter().any(|it| it.meets(label.area))
        };
        let labels =
            places.map(|(x, y, anchor)| font.label(word, Point { x, y }, anchor, Role::Hued));
        let label = labels.into_iter().find(is_free)?;
        add(&mut self.drawing.above, hue, Mark::Text(label));
        Some(())
    }
}
