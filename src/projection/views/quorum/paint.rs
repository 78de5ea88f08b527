//! Draws the bands, the notes under the cards and the verdict.

use super::super::Moment;
use super::super::sketch::{arrow, line};
use super::band::{Answer, Band, Bands};
use super::outline::outline;
use super::place::{NOTE_LINE, Places};
use super::verdict::{Conclusion, holders, hue_of_failure, request, values};
use crate::checked::narrow;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::quorum::counting::Counting;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use crate::projection::route;
use crate::projection::typeset::Font;
use crate::scene::conditions::seat_number;
use crate::scene::{Anchor, Area, CardForm, Drawing, Hue, Mark, Point, Role, Shape, Withheld};
use crate::sim::world::Health;
use crate::text::log;
use crate::text::page::quorum::{self as words, Progress};
use crate::text::page::{self, quorum_centers, seat};

/// A larger quorum is given only as a number.
const SLOTS_MAX: usize = 8;
/// A slot's size and the space between two, in unscaled CSS pixels.
const SLOT: f64 = 10.0;
const SLOT_GAP: f64 = 4.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Write,
    Read,
}

pub(super) struct Painter<'a> {
    pub moment: Moment<'a>,
    pub places: &'a Places,
    pub row: &'a [NodeId],
    pub bands: &'a Bands<'a>,
}

impl Painter<'_> {
    pub fn paint(&self, verdict: &Conclusion, drawing: &mut Drawing) {
        let layout = &self.places.layout;
        let mut outlines = Vec::new();
        for (side, band) in [(Side::Write, &self.bands.write), (Side::Read, &self.bands.read)] {
            let Some(band) = band else {
                self.empty_bar(side, drawing);
                continue;
            };
            // Fade a read that came before the write. Otherwise it looks like an overlap.
            let is_past = side == Side::Read && self.bands.is_read_first();
            let usual = if side == Side::Write { Hue::Accent } else { Hue::Good };
            let hue = hue_of_failure(band.progress).unwrap_or(usual);
            let hue = if is_past { Hue::Neutral } else { hue };
            let path = outline(self.bar(side), &self.reaches(side, band), layout.units(11.0));
            let edge = if band.progress == Progress::Met { Role::Line } else { Role::DashedLine };
            drawing.below.push(Shape { hue, marks: vec![Role::Soft.path(path.as_str())] });
            let mut marks = vec![edge.path(path)];
            marks.extend(self.client_arrow(side, band).into_iter().flatten());
            outlines.push(Shape { hue, marks });
            drawing.above.push(Shape { hue, marks: self.heading(side, band) });
        }
        drawing.below.append(&mut outlines);
        drawing.below.extend(self.borders());
        drawing.below.push(self.cuts());
        drawing.above.extend(self.notes());
        drawing.above.push(self.verdict(verdict));
        if let Some((text, at)) = self.places.others {
            let label = layout.font(12.5, 500).label(text, at, Anchor::Start, Role::Muted);
            drawing.above.push(Shape { hue: Hue::Neutral, marks: vec![Mark::Text(label)] });
        }
    }

    pub(super) const fn bar(&self, side: Side) -> Area {
        match side {
            Side::Write => self.places.write_bar,
            Side::Read => self.places.read_bar,
        }
    }

    fn card(&self, node: NodeId) -> Option<Area> {
        self.places.layout.nodes.get(usize::from(node.0)).copied()
    }

    /// Returns one box around each run of adjacent cards that counted.
    fn reaches(&self, side: Side, band: &Band<'_>) -> Vec<Area> {
        let Places { layout, column, gap, .. } = self.places;
        // The two outlines differ in size, so both stay visible around a shared card.
        let (inset, beyond) = if side == Side::Write { (gap / 3, 4.0) } else { (gap / 6, 8.0) };
        let runs = self.row.chunk_by(|one, next| band.has(*one) == band.has(*next));
        let around = |run: &[NodeId]| {
            let (first, last) = (self.card(*run.first()?)?, self.card(*run.last()?)?);
            let (bar, half) = (self.bar(side), column / 2 - inset);
            // Close to the bar's end, a step in the outline would look like a mistake.
            let flush = |x: i32, end: i32| if (x - end).abs() <= *gap { end } else { x };
            let left = flush(first.middle().x - half, bar.left);
            let right = flush(last.middle().x + half, bar.right());
            Some(Area { left, width: right - left, ..first.grown(layout.units(beyond)) })
        };
        runs.filter(|run| band.has(run[0])).filter_map(around).collect()
    }

    fn is_cut(&self, one: NodeId, other: NodeId) -> bool {
        let faults = self.moment.history.world().faults();
        let (one, other) = (Endpoint::Node(one), Endpoint::Node(other));
        one != other && (faults.blocks(one, other) || faults.blocks(other, one))
    }

    /// Draws a gap between neighbors that a partition separates.
    fn cuts(&self) -> Shape {
        let Places { layout, write_bar, read_bar, gap, .. } = self.places;
        let pairs = self.row.iter().zip(self.row.iter().skip(1));
        let cut = |(one, next): (&NodeId, &NodeId)| {
            let x = self.card(*one)?.middle().x.midpoint(self.card(*next)?.middle().x);
            let (top, bottom) = (write_bar.bottom(), read_bar.top);
            let width = (gap / 3).min(layout.units(8.0));
            let area = Area { left: x - width / 2, top, width, height: bottom - top };
            let dashes = line(Point { x, y: top }, Point { x, y: bottom }, Role::DashedLine);
            Some([Role::Soft.boxed(area, 0), dashes])
        };
        let cuts = pairs.filter(|(one, next)| self.is_cut(**one, **next)).filter_map(cut);
        Shape { hue: Hue::Warning, marks: cuts.flatten().collect() }
    }

    /// Connects a band to its client, if the client's card is right next to the bar.
    fn client_arrow(&self, side: Side, band: &Band<'_>) -> Option<[Mark; 2]> {
        let (layout, bar) = (&self.places.layout, self.bar(side));
        let card = route::area(layout, Endpoint::Client(band.record.client));
        let (from, to) = match side {
            Side::Write => (card.bottom(), bar.top),
            Side::Read => (bar.bottom(), card.top),
        };
        let x = card.middle().x;
        let is_next = (layout.units(18.0)..layout.units(60.0)).contains(&(to - from))
            && (bar.left..bar.right()).contains(&x);
        is_next.then(|| arrow(layout, Point { x, y: from }, Point { x, y: to }, Role::Line))
    }

    fn has_copies(&self) -> bool {
        let (world, key) = (self.moment.history.world(), self.moment.key.id);
        world
            .hosts()
            .iter()
            .any(|it| it.node.store().get(key, Replica::own(it.node.id())).is_some())
    }

    fn empty_bar(&self, side: Side, drawing: &mut Drawing) {
        let (layout, bar) = (&self.places.layout, self.bar(side));
        let quorum = self.moment.history.world().cluster().policy.quorum;
        let (text, letter, level) = match side {
            Side::Write if self.has_copies() => {
                (words::ALREADY_STORED, 'W', quorum.count(quorum.w))
            }
            Side::Write => (words::NO_WRITE, 'W', quorum.count(quorum.w)),
            Side::Read => (words::NO_READ, 'R', quorum.reads()),
        };
        let (level_text, level) = match (self.moment.selection.withheld, side) {
            (Some(Withheld::W), Side::Write) | (Some(Withheld::R), Side::Read) => {
                (words::unknown_level(letter), 0)
            }
            (Some(Withheld::Value), Side::Write) => (String::new(), 0),
            _ if self.moment.history.world().names().several_centers().is_some() => {
                let level = if side == Side::Write { quorum.w } else { quorum.r };
                (quorum_centers::needs(Counting { level, local: 0, quorum }), 0)
            }
            _ => (words::level(letter, level), level),
        };
        let hue = Hue::Neutral;
        drawing.below.push(Shape { hue, marks: vec![Role::Ghost.boxed(bar, layout.units(11.0))] });
        let is_read = side == Side::Read;
        let texts = match super::band::upcoming(self.moment, is_read) {
            Some(client) => words::upcoming(client, is_read),
            None if is_read && self.moment.extras.focus.is_lesson => words::any_read(),
            None => vec![text.to_owned()],
        };
        let mut marks = self.bar_marks(side, &texts, &level_text, (0, level.into()));
        marks.extend(self.shares(side, None));
        drawing.above.push(Shape { hue, marks });
    }

    fn heading(&self, side: Side, band: &Band<'_>) -> Vec<Mark> {
        let (headings, level) = heading(self.moment, self.bands, side, band);
        let slots = match band.counting {
            // Each data center has its own slots.
            Some(it) if it.level.names_data_centers() => (0, 0),
            _ => (band.members.len(), band.needed.into()),
        };
        let mut marks = self.bar_marks(side, &headings, &level, slots);
        marks.extend(self.shares(side, Some(band)));
        marks
    }

    /// Draws a bar's heading, its W or R, and one slot for each answer it needs.
    fn bar_marks(
        &self,
        side: Side,
        headings: &[String],
        level: &str,
        slots: (usize, usize),
    ) -> Vec<Mark> {
        let Places { layout, spacing, heading, .. } = self.places;
        let (font, bar) = (layout.font(spacing.letters.min(13.5), 700), self.bar(side));
        let top = if side == Side::Write { bar.top } else { bar.bottom() - heading };
        let (padding, y) = (layout.units(9.0), top + heading / 2);
        let (left, mut right) = (bar.left + padding, bar.right() - padding);
        let shortest = headings.last().map_or(0, |text| font.width(text));
        let taken =
            self.slots_width(slots, right - left - shortest - font.width(level) - 2 * padding);
        let mut marks = Vec::new();
        self.add_slots(&mut marks, Point { x: right, y }, slots, taken);
        if taken > 0 || slots == (0, 0) {
            right -= taken + padding / 3;
        }
        let level = font.label(level, Point { x: right, y }, Anchor::End, Role::Hued);
        let text = font.fitted(headings, level.area.left - padding - left);
        let heading = font.label(&text, Point { x: left, y }, Anchor::Start, Role::Hued);
        marks.extend((heading.area.right() < level.area.left).then_some(Mark::Text(heading)));
        marks.push(Mark::Text(level));
        marks
    }

    /// Returns the width of one slot for each answer, or 0 if they don't fit.
    pub(super) fn slots_width(&self, (filled, needed): (usize, usize), room: i32) -> i32 {
        let (layout, slots) = (&self.places.layout, needed.max(filled));
        let width = (layout.units(SLOT) + layout.units(SLOT_GAP)) * narrow::<i32>(slots);
        if slots <= SLOTS_MAX && width <= room { width } else { 0 }
    }

    /// Adds the slots that take up `width` to the left of `end`.
    pub(super) fn add_slots(
        &self,
        marks: &mut Vec<Mark>,
        end: Point,
        (filled, _): (usize, usize),
        width: i32,
    ) {
        let (size, gap) = (self.places.layout.units(SLOT), self.places.layout.units(SLOT_GAP));
        for slot in (0..width / (size + gap)).rev() {
            let left = end.x - width + gap + slot * (size + gap);
            let area = Area { left, top: end.y - size / 2, width: size, height: size };
            let role = if narrow::<usize>(slot) < filled { Role::Solid } else { Role::Frame };
            marks.push(role.boxed(area, size / 2));
        }
    }

    fn notes(&self) -> Vec<Shape> {
        let Places { layout, spacing, column, gap, notes: top, .. } = self.places;
        let (font, line) = (layout.font(12.0, 650), layout.units(NOTE_LINE));
        let replicas = super::replicas(self.moment.history.world(), self.moment.key);
        let mut shapes = Vec::new();
        for node in self.row {
            let Some(card) = self.card(*node) else { continue };
            let fitting = |(texts, role): (Vec<String>, Role)| {
                Some((
                    texts
                        .into_iter()
                        .find(|it| font.width(it) <= column - (gap / 2).max(line / 2))?,
                    role,
                ))
            };
            let notes =
                self.notes_of(*node, replicas.contains(node)).into_iter().filter_map(fitting);
            for ((text, role), at) in notes.zip(0..spacing.note_lines) {
                let place = Point { x: card.middle().x, y: top + line * at + line / 2 };
                let marks = vec![Mark::Text(font.label(&text, place, Anchor::Middle, role))];
                shapes.push(Shape { hue: Hue::Warning, marks });
            }
        }
        shapes
    }

    /// Returns what to say under a card, most important first. Each note has wordings, longest first.
    fn notes_of(&self, node: NodeId, is_replica: bool) -> Vec<(Vec<String>, Role)> {
        let (world, bands) = (self.moment.history.world(), self.bands);
        let mut notes = Vec::new();
        let is_current = !bands.is_read_first();
        if is_current && bands.shared().any(|member| member.replica.holder == node) {
            notes.push((words::in_both(), Role::Ink));
        }
        let own =
            |band: &Band<'_>| band.members.iter().filter(|it| it.replica.holder == node).count();
        // In a small cluster, a replica can also stand in for another.
        if let Some(times @ 2..) = bands.both().map(own).max() {
            notes.push((words::counted_times(times), Role::Hued));
        }
        let mut members = bands.both().filter_map(|band| band.member(node));
        let counted = members.find(|it| it.replica.is_stand_in()).map(|it| it.replica.primary);
        let hinted = world.node(node).into_iter().flat_map(|it| it.store().hinted());
        let kept = Vec::from_iter(hinted.filter(|it| it.1 == self.moment.key.id).map(|it| it.0));
        if let Some(primary) = counted.or(kept.first().copied()) {
            // Its card may name another replica by now.
            let is_over = !kept.is_empty() && !kept.contains(&primary);
            let note = if is_over { words::stood_in } else { words::stand_in };
            notes.push((note(world.names().node(primary)), Role::Hued));
        }
        // A repair may have changed the card since, so show what the read got from it.
        match bands.read.as_ref().filter(|_| is_current).and_then(|read| read.member(node)) {
            Some(member) => notes.push(match member.answer {
                Answer::Copy(copy) if self.has_changed_since(node, copy) => {
                    (words::sent_before_change(&values(copy)), Role::Ink)
                }
                Answer::Copy(copy) => (words::sent(&values(copy)), Role::Ink),
                Answer::Digest => (words::sent_digest(), Role::Ink),
            }),
            None if self.places.layout.form == CardForm::Dot => notes.extend(self.holds(node)),
            None => {}
        }
        let present = self.row.iter().filter(|other| self.card(**other).is_some());
        let beyond = present.filter(|other| self.is_cut(node, **other));
        let beyond: Vec<&str> = beyond.map(|other| &**world.names().node(*other)).collect();
        if !beyond.is_empty() {
            notes.push((words::cut_off(&beyond), Role::Hued));
        }
        if !is_replica && notes.is_empty() && !self.moment.selection.key.is_empty() {
            notes.push((words::not_a_replica(), Role::Muted));
        }
        notes
    }

    /// Returns true if a lesson's card no longer shows what its node sent.
    fn has_changed_since(&self, node: NodeId, sent: Option<&Record>) -> bool {
        let now = self
            .moment
            .history
            .world()
            .node(node)
            .and_then(|it| it.store().get(self.moment.key.id, Replica::own(node)));
        self.moment.extras.focus.is_lesson
            && now.is_some_and(|now| values(Some(now)) != values(sent))
    }

    /// Returns what a card would show, for a node that is only a disc.
    fn holds(&self, node: NodeId) -> Option<(Vec<String>, Role)> {
        let host = self.moment.history.world().hosts().get(usize::from(node.0))?;
        if host.health == Health::Down {
            return Some((words::down(), Role::Muted));
        }
        let copy = host.node.store().get(self.moment.key.id, Replica::own(node))?;
        let is_shown = self.moment.selection.withheld.is_none();
        is_shown.then(|| (words::holds(&values(Some(copy))), Role::Muted))
    }

    fn verdict(&self, verdict: &Conclusion) -> Shape {
        let Places { layout, spacing, verdict: area, .. } = self.places;
        let (most, all) = (spacing.verdict_lines, &verdict.sentences);
        let (large, small) = (layout.font(spacing.letters, 650), layout.font(12.0, 600));
        let (whole, first) = (all.join(" "), all.first().map_or("", String::as_str));
        let apart = all.iter().flat_map(|sentence| large.lines(sentence, area.width)).collect();
        let choices = [(large, whole.as_str()), (small, &whole), (large, first), (small, first)];
        let choices = choices.into_iter().map(|(font, text)| (font, font.lines(text, area.width)));
        let fits =
            |(_, lines): &(Font, Vec<&str>)| i32::try_from(lines.len()).is_ok_and(|it| it <= most);
        let found = std::iter::once((large, apart)).chain(choices).find(fits);
        let (font, lines) = found.unwrap_or((small, Vec::new()));
        let role = if verdict.hue == Hue::Neutral { Role::Ink } else { Role::Hued };
        let line = area.height / most;
        let marks = lines.iter().zip(0..).map(|(text, at)| {
            let place = Point { x: area.middle().x, y: area.top + line * at + line / 2 };
            Mark::Text(font.label(&font.shortened(text, area.width), place, Anchor::Middle, role))
        });
        Shape { hue: verdict.hue, marks: marks.collect() }
    }
}

/// Returns a band's headings, longest first, and its W or R.
fn heading(
    moment: Moment<'_>,
    bands: &Bands<'_>,
    side: Side,
    band: &Band<'_>,
) -> (Vec<String>, String) {
    let names = moment.history.world().names();
    let value = band.record.value.as_ref().filter(|value| !value.is_tombstone()).map(log::value);
    let is_past = side == Side::Read && bands.is_read_first();
    let members = holders(names, &band.members);
    let progress = (band.progress, &members[..]);
    let mut headings = words::heading(request(names, band), progress, value.as_deref(), is_past);
    if let Some(seat) = seat_number(&moment.selection.key).map(seat::name) {
        headings = page::of_other_key(&seat, headings);
    }
    let letter = if side == Side::Write { 'W' } else { 'R' };
    let named = band.counting.filter(|_| band.level == band.needed).map(quorum_centers::needs);
    (headings, named.unwrap_or_else(|| words::needs(letter, band.level, band.needed)))
}

pub(super) fn description(moment: Moment<'_>, bands: &Bands<'_>, verdict: &Conclusion) -> String {
    let (world, key) = (moment.history.world(), &moment.selection.key);
    let names = world.names();
    let replicas = super::replicas(world, moment.key);
    let replicas: Vec<&str> = replicas.into_iter().map(|node| &**names.node(node)).collect();
    let mut sentences = Vec::from_iter((!key.is_empty()).then(|| words::replicas(key, &replicas)));
    for (side, band) in [(Side::Write, &bands.write), (Side::Read, &bands.read)] {
        let Some(band) = band else { continue };
        let (_, level) = heading(moment, bands, side, band);
        sentences.push(words::counted(
            request(names, band),
            &level,
            &holders(names, &band.members),
        ));
        sentences.extend(super::centers::described(moment, band));
    }
    sentences.extend_from_slice(&verdict.sentences);
    sentences.join(" ")
}
