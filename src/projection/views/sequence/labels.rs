//! What bands and bars say, and how much room that takes. A label's room never depends on what comes later.

use super::excerpt::Excerpt;
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::RequestBody;
use crate::dynamo::value::Value;
use crate::dynamo::version::{Record, Version};
use crate::projection::cast::{TEXT, TEXT_LARGE};
use crate::projection::clocks;
use crate::projection::facts::chronicle::{Call, Chronicle, Column, Custody, Entry, Holding};
use crate::projection::layout::Layout;
use crate::projection::live_versions::{self, LiveVersions};
use crate::projection::trace_index::Subject;
use crate::projection::typeset::Font;
use crate::projection::views::Moment;
use crate::projection::views::sheet::{NAME, NOTE, Style};
use crate::scene::{HeldValue, Hue, NodeState, Omit, Order, QuorumResult, RequestKind};
use crate::text::page::sequence::Incident;
use crate::text::page::{cast, sequence as words};
use crate::text::{log, page};
use std::rc::Rc;

pub(super) const LARGE: Style = Style { size: TEXT_LARGE, ..NAME };
pub(super) const SMALL: Style = Style { size: TEXT, weight: 650, ..NOTE };
/// The space before and after a label.
pub(super) const PADDING: f64 = 7.0;
pub(super) const WORD_GAP: f64 = 5.0;
pub(super) const SLOT: f64 = 20.0;
const VALUE_WIDTH_MAX: f64 = 140.0;
pub(super) const CLOCK_WIDTH_MAX: f64 = 130.0;
/// A band with more rows counts the rest in its last.
pub(super) const ROWS_MAX: usize = 3;

/// Measures a text, with a little slack for rounding.
pub(super) fn width(style: Style, text: &str) -> f64 {
    f64::from(Font { size: style.size, weight: style.weight }.width(text) + 4) / 10.0
}

/// A value with words around it, and then small print.
#[derive(Default)]
pub(super) struct Label {
    pub before: String,
    pub value: Option<HeldValue>,
    pub after: &'static str,
    /// For whom a copy is kept.
    pub custody: Option<String>,
    /// How a copy came.
    pub source: Option<String>,
    /// Outside an excerpt it always has its room, so that nothing moves when siblings make it show.
    pub clock: Option<String>,
}

impl Label {
    pub fn plain(text: impl Into<String>) -> Self {
        Self { before: text.into(), ..Self::default() }
    }

    pub fn value_width(&self) -> f64 {
        self.value.as_ref().map_or(0.0, |it| width(LARGE, &page::held(it)).min(VALUE_WIDTH_MAX))
    }

    /// Includes the padding.
    pub fn width(&self) -> f64 {
        let small = self.custody.iter().chain(&self.source).chain(&self.clock);
        let small: f64 = small.map(|it| WORD_GAP + width(SMALL, it).min(CLOCK_WIDTH_MAX)).sum();
        2.0 * PADDING
            + width(LARGE, &self.before)
            + self.value_width()
            + width(LARGE, self.after)
            + small
    }
}

/// A few words above a lane.
pub(super) struct Note {
    pub place: Endpoint,
    pub text: String,
    /// A cause ends at its column, and an effect begins there. So neither covers that column's arrows.
    pub is_cause: bool,
    /// Whether later arrows keep clear of it.
    pub takes_room: bool,
}

impl Note {
    /// Returns its left and right, relative to its column.
    pub fn extent(&self) -> (f64, f64) {
        let width = width(SMALL, &self.text);
        if self.is_cause { (-width, 0.0) } else { (PADDING, PADDING + width) }
    }
}

#[derive(Clone, Copy)]
pub(super) struct Labels<'a> {
    pub moment: Moment<'a>,
    pub chronicle: &'a Chronicle,
    pub layout: &'a Layout,
    pub excerpt: Option<Excerpt>,
}

impl Labels<'_> {
    pub fn hue(self, write: OpId) -> Hue {
        self.chronicle.colors.get(&write).map_or(Hue::Neutral, |it| Hue::Version(*it))
    }

    /// Returns true if an acknowledged write is gone, or a put that never saw it has dropped its items.
    pub fn is_lost(self, write: OpId) -> bool {
        let Moment { index, history, lost, .. } = self.moment;
        let pins = index.pins.before(history.world().trace_length());
        lost.contains(&write) || pins.iter().any(|pin| pin.subject == Subject::LostUpdate(write))
    }

    pub fn has_timestamps(self) -> bool {
        clocks::order(self.moment.history.world()) == Order::Time
    }

    pub fn of_value(self, verb: &str, value: &Value) -> Label {
        let mut before = verb.to_owned();
        if matches!(value, Value::Text(_)) {
            before += &words::assignment(&self.moment.selection.key);
        }
        Label { before, value: Some(LiveVersions::default().bare(value)), ..Label::default() }
    }

    /// `copy` is the record that holds the version, if a node does.
    fn clock(self, version: &Version, copy: Option<&Record>) -> Option<String> {
        let Moment { history, index, key, .. } = self.moment;
        let shared = copy.and_then(|it| clocks::shared(history.world(), it));
        let clock = shared
            .map(|it| clocks::counters(history.world(), it).into())
            .or_else(|| live_versions::clock(history.world(), version))
            .filter(|_| !index.ledger.is_merging(key.id))?;
        if self.has_timestamps() {
            return Some(words::stamped(&clock));
        }
        let parts =
            Vec::from_iter([clock].into_iter().chain(clocks::saw(history.world(), version)));
        Some(self.layout.with_short_names(&parts.join(cast::BETWEEN_NOTES)))
    }

    /// Labels each of a node's versions.
    pub fn versions(self, holding: &Holding) -> Vec<(Label, Hue)> {
        let name = |node| [Rc::clone(self.moment.history.world().names().node(node))];
        let has_clocks = self.excerpt.is_none()
            || self.has_timestamps()
            || self.chronicle.first_siblings.is_some_and(|it| it <= holding.span.start);
        let entries = &self.chronicle.columns[holding.span.start].entries;
        let mut source = entries.iter().find_map(|entry| match *entry {
            Entry::Incident(place, it) if place == holding.node.into() && self.is_on_band(it) => {
                Some(words::incident(it, self.moment.history.world().names()))
            }
            _ => None,
        });
        let mut rows = Vec::new();
        for held in &holding.versions {
            let custody = match held.custody {
                Custody::Own => None,
                Custody::StandsInFor(node) => Some(cast::meant_for(&name(node))),
                Custody::HintFor(node) => cast::hint_for(&name(node)).into_iter().next(),
            };
            let label = Label {
                custody: custody.map(|it| self.layout.with_short_names(&it)),
                source: source.take(),
                clock: self.clock(&held.version, Some(&held.copy)).filter(|_| has_clocks),
                ..self.of_value("", &held.version.value)
            };
            rows.push((label, self.hue(held.version.origin)));
        }
        rows
    }

    pub fn rows(self, holding: &Holding) -> Vec<(Label, Hue)> {
        let outage = |hue| vec![(Label::plain(words::state(holding.state)), hue)];
        let mut rows = match holding.state {
            NodeState::Up => self.versions(holding),
            NodeState::Down => outage(Hue::Bad),
            NodeState::Paused => outage(Hue::Warning),
        };
        if rows.len() > ROWS_MAX {
            let rest = rows.split_off(ROWS_MAX - 1).len();
            rows.push((Label::plain(words::more_versions(rest)), Hue::Neutral));
        }
        rows
    }

    pub fn band_width(self, holding: &Holding) -> f64 {
        self.rows(holding).iter().map(|(label, _)| label.width()).fold(0.0, f64::max)
    }

    /// Says what a client asked, with the timestamp that its write got in the first `past` columns.
    pub fn asked(self, call: &Call, past: usize) -> Label {
        let of_key = |kind| Label::plain(words::asked(log::verb(kind), &self.moment.selection.key));
        let label = match (&call.request.ask, call.request.update()) {
            (_, Some(update)) => {
                let (verb, item) = words::update(update);
                Label { value: Some(HeldValue::plain(item)), ..Label::plain(verb) }
            }
            (RequestBody::Get { .. }, _) => of_key(RequestKind::Get),
            (RequestBody::Put { value: Value::Tombstone, .. }, _) => of_key(RequestKind::Delete),
            _ if call.is_merge => Label::plain(words::MERGE),
            (RequestBody::Put { value, .. }, _) => {
                self.of_value(words::put(call.request.condition().is_some()), value)
            }
        };
        let written =
            call.written.as_ref().filter(|(_, column)| *column < past && self.has_timestamps());
        Label { clock: written.and_then(|(version, _)| self.clock(version, None)), ..label }
    }

    /// Says how a request ended.
    pub fn result(self, call: &Call) -> Label {
        let Some(result) = call.quorum.as_ref().map(|it| it.result) else {
            return Label::default();
        };
        let reply = self.moment.index.ledger.get(call.request.op).and_then(|it| it.record.as_ref());
        let versions = reply.filter(|it| !it.is_deleted()).map_or(&[][..], |it| &it.siblings);
        let [before, after] = words::read(result == QuorumResult::Stale);
        match (result, versions) {
            (QuorumResult::Found(_) | QuorumResult::Stale, [only]) => {
                Label { before: before.to_owned(), after, ..self.of_value("", &only.value) }
            }
            (QuorumResult::Stale, _) => {
                Label { after, ..Label::plain(words::result(QuorumResult::Found(versions.len()))) }
            }
            _ => Label::plain(words::result(result)),
        }
    }

    /// Returns true if the incident is written on the copy that it brought, where no arrow has to avoid it.
    const fn is_on_band(self, incident: Incident) -> bool {
        self.excerpt.is_some()
            && self.tells(incident)
            && matches!(incident, Incident::ReadRepair | Incident::Handoff | Incident::AntiEntropy)
    }

    /// Returns the words on a request's bar. An excerpt has the rest in a caption.
    pub fn on_bar(self, call: &Call, past: usize) -> Label {
        if self.excerpt.is_none() {
            return self.asked(call, past);
        }
        Label::plain(log::verb(match call.request.ask {
            RequestBody::Get { .. } => RequestKind::Get,
            RequestBody::Put { value: Value::Tombstone, .. } => RequestKind::Delete,
            RequestBody::Put { .. } => RequestKind::Put,
        }))
    }

    /// Returns the room for a quorum's slots, or for the count that replaces a long row.
    pub fn slots_width(self, needed: u8) -> f64 {
        if self.moment.omitted.has(Omit::Quorum) {
            return 0.0;
        }
        f64::from(needed.min(5)) * (SLOT + 2.0) + 3.0
    }

    /// Returns one note for each lane that has incidents in this column.
    pub fn notes(self, column: &Column) -> Vec<Note> {
        let mut notes: Vec<Note> = Vec::new();
        for entry in &column.entries {
            let Entry::Incident(place, incident) = *entry else { continue };
            if !self.tells(incident) || self.is_on_band(incident) {
                continue;
            }
            let takes_room = self.excerpt.is_none()
                || !matches!(incident, Incident::Leads | Incident::Rebuilt(_));
            let text = self
                .layout
                .with_short_names(&words::incident(incident, self.moment.history.world().names()));
            match notes.iter_mut().find(|it| it.place == place) {
                Some(note) => note.text = words::joined(&note.text, &text),
                None => notes.push(Note { place, text, is_cause: incident.is_cause(), takes_room }),
            }
        }
        notes
    }
}
