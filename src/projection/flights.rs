//! Messages on their way. What does not change while only time passes (ends, labels) is prepared
//! once a step; a frame is then a little arithmetic a message.

use super::layout::Layout;
use super::live_versions::LiveVersions;
use super::messages::{label, role};
use super::trace_index::TraceIndex;
use super::typeset::Font;
use super::view::Selection;
use super::way::{Way, area};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::Message;
use crate::scene::{
    Area, FlightGlyph, FlightLabel, FlightPath, FlightRole, FlightShape, FlightStatus, Point,
    Stage, VersionLetter,
};
use crate::sim::flight as sim;
use crate::sim::history::History;
use crate::sim::names::Names;
use crate::sim::trace::{TraceKind, find};
use crate::text::page;
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::rc::Rc;

/// For how long the place of a loss is shown.
pub const CROSS: SimDuration = SimDuration::from_ms(15);
/// The letters of a pill, its height and the air at its ends, in CSS pixels at ordinary letters.
const LETTERS: f64 = 12.0;
const PILL_HEIGHT: f64 = 24.0;
const PILL_AIR: f64 = 9.0;
/// The versions that a pill names at most.
const VERSIONS_MAX: usize = 4;
/// With more messages than these no pill could be read.
const PILLS_MAX: usize = 80;
/// Messages that are held back on one link stand so far apart, in thousandths of the way.
const QUEUE: u16 = 130;
/// Those behind so many others stand at one place.
const QUEUE_MAX: u16 = 3;

/// A message, ready to be placed.
#[derive(Clone, Debug)]
pub struct Prepared {
    flight: Rc<sim::Flight>,
    from: Rc<str>,
    to: Rc<str>,
    label: FlightLabel,
    versions: Vec<VersionLetter>,
    role: FlightRole,
    way: Way,
    cards: [Area; 2],
    /// The longest part of its way on which its pill covers nothing.
    clear: Option<(f64, f64)>,
    status: FlightStatus,
    behind: u16,
    /// The size of its pill, in tenths of a CSS pixel.
    pill: (i32, i32),
}

/// What messages are prepared with.
pub struct Preparing<'a> {
    pub index: &'a TraceIndex,
    pub names: &'a Names,
    pub layout: &'a Layout,
    /// What no pill may cover.
    pub obstacles: &'a [Area],
    pub live: &'a LiveVersions,
}

impl Preparing<'_> {
    /// The messages that are on their way or held back at the cursor.
    #[must_use]
    pub fn all(&self, history: &History, selection: &Selection) -> Vec<Prepared> {
        let world = history.world();
        let is_shown = |flight: &&Rc<sim::Flight>| is_shown(flight, selection);
        let one = |flight: &Rc<sim::Flight>, status: FlightStatus| {
            let is_doomed = world.loss_ahead(flight).is_some();
            self.one(flight, if is_doomed { FlightStatus::Doomed } else { status })
        };
        let mut prepared: Vec<Prepared> = world
            .flights()
            .filter(is_shown)
            .map(|flight| one(flight, FlightStatus::Flying))
            .chain(world.held().filter(is_shown).map(|flight| one(flight, FlightStatus::Held)))
            .chain(
                world
                    .stalled()
                    .filter(is_shown)
                    .map(|flight| self.one(flight, FlightStatus::Waiting)),
            )
            .collect();
        let mut queues: BTreeMap<(Endpoint, Endpoint), u16> = BTreeMap::new();
        for this in prepared.iter_mut().filter(|one| one.stands()) {
            let ends = (this.flight.envelope.from, this.flight.envelope.to);
            let queue = queues.entry(ends).or_default();
            this.behind = *queue;
            *queue = (*queue + 1).min(QUEUE_MAX);
        }
        // Of a crowd no pill could be read.
        if prepared.len() <= PILLS_MAX {
            for this in &mut prepared {
                this.clear = this.way.clear_part(this.pill, self.layout.stage(), self.obstacles);
            }
        }
        prepared
    }

    /// A message.
    #[must_use]
    pub fn one(&self, flight: &Rc<sim::Flight>, status: FlightStatus) -> Prepared {
        let envelope = &flight.envelope;
        let label = label(self.index, self.names, envelope);
        let versions = self.carried(&envelope.message);
        let mut text = page::pill(&label, status);
        for version in &versions {
            text.to_mut().extend([' ', version.letter()]);
        }
        Prepared {
            pill: pill_size(self.layout, &text),
            versions,
            clear: None,
            flight: Rc::clone(flight),
            from: Rc::clone(self.names.endpoint(envelope.from)),
            to: Rc::clone(self.names.endpoint(envelope.to)),
            label,
            role: role(&envelope.message),
            way: Way::between(self.layout, envelope.from, envelope.to),
            cards: [envelope.from, envelope.to].map(|end| area(self.layout, end)),
            status,
            behind: 0,
        }
    }

    /// Returns the letters of the live versions that a message carries, if there are only a few.
    fn carried(&self, message: &Message) -> Vec<VersionLetter> {
        let record = match message {
            Message::ReplicaPut { record, .. } => Some(record),
            Message::ReplicaGetDone { record, .. } => record.as_ref(),
            Message::Reply(reply) => reply.record.as_ref(),
            _ => None,
        };
        let few = record.filter(|record| record.siblings.len() <= VERSIONS_MAX);
        let versions = few.into_iter().flat_map(|record| &record.siblings);
        let mut letters: Vec<_> =
            versions.filter_map(|one| self.live.letter_of_write(one.origin)).collect();
        letters.sort_unstable();
        letters
    }

    /// Messages that were lost a moment before this time, each with the time of its loss.
    #[must_use]
    pub fn lost(
        &self,
        history: &History,
        time: SimTime,
        selection: &Selection,
    ) -> Vec<(Prepared, SimTime)> {
        let trace = history.trace();
        let happened =
            self.index.losses.partition_point(|(event, _)| *event < history.world().trace_length());
        self.index.losses[..happened]
            .iter()
            .rev()
            .take_while(|(_, at)| *at + CROSS > time)
            .filter_map(|(event, at)| match &find(trace, *event)?.kind {
                TraceKind::Lost(flight, _) if is_shown(flight, selection) => {
                    Some((self.one(flight, FlightStatus::Lost), *at))
                }
                _ => None,
            })
            .collect()
    }
}

fn is_shown(flight: &sim::Flight, selection: &Selection) -> bool {
    (selection.show_background || !is_background(flight))
        && selection.hidden != Some(role(&flight.envelope.message))
}

impl Prepared {
    /// Where the message is at this time.
    #[must_use]
    pub fn place(&self, time: SimTime) -> Point {
        self.way.at(self.part(time)).point()
    }

    /// How much of its way is behind it. What is held back waits where its pill can be read.
    fn part(&self, time: SimTime) -> f64 {
        let gone = self.flight.gone_at(time).saturating_sub(self.behind * QUEUE);
        let part = f64::from(gone) / 1_000.0;
        match self.clear {
            Some((first, last)) if self.status == FlightStatus::Held => part.clamp(first, last),
            _ => part,
        }
    }

    /// The message, wherever it is.
    #[must_use]
    pub fn flight(&self, selected: Option<u64>) -> FlightGlyph {
        FlightGlyph {
            id: self.flight.id.0,
            from: Rc::clone(&self.from),
            to: Rc::clone(&self.to),
            label: self.label.clone(),
            versions: self.versions.clone(),
            role: self.role,
            status: self.status,
            selected: selected == Some(self.flight.id.0),
            shape: FlightShape::Pill,
            width: self.pill.0,
        }
    }

    fn pill_at(&self, place: Point) -> Area {
        Area::around(place, self.pill.0, self.pill.1)
    }

    /// True while it stands still, and others may stand behind it.
    fn stands(&self) -> bool {
        self.flight.ends_at.is_none() || self.status == FlightStatus::Waiting
    }

    /// Whether it will arrive, or can be made to.
    #[must_use]
    pub fn is_in_flight(&self) -> bool {
        self.status.is_in_flight()
    }

    /// True if a node sent it to itself.
    #[must_use]
    pub fn is_still(&self) -> bool {
        self.flight.envelope.from == self.flight.envelope.to
    }

    /// The line that it moves along.
    #[must_use]
    pub fn flight_path(&self) -> FlightPath {
        let (from, to) = (self.way.from.point(), self.way.to.point());
        let ends = [self.cards[0].nearest(from), self.cards[1].nearest(to)];
        FlightPath { id: self.flight.id.0, from, to, ends, role: self.role }
    }
}

/// Whether there are too many messages for pills.
#[must_use]
pub fn is_crowd(flights: &[FlightGlyph]) -> bool {
    flights.len() > PILLS_MAX
}

/// Gives each message a shape that leaves room for cards and for the others. The one in the inspector keeps
/// its pill.
pub fn make_room(
    flights: &mut [FlightGlyph],
    places: &[Point],
    prepared: &[Prepared],
    time: SimTime,
) {
    if is_crowd(flights) {
        for flight in flights.iter_mut().filter(|flight| !flight.selected) {
            let is_plain = flight.status == FlightStatus::Flying;
            flight.shape = if is_plain { FlightShape::Dot } else { FlightShape::Disc };
        }
        return;
    }
    let mut pills: Vec<Area> = Vec::new();
    // The newest is drawn over the others.
    for (at, this) in prepared.iter().enumerate().rev() {
        let (pill, part) = (this.pill_at(places[at]), this.part(time));
        let is_clear = this.clear.is_some_and(|(first, last)| (first..=last).contains(&part))
            && this.status != FlightStatus::Waiting
            && !pills.iter().any(|other| other.meets(pill));
        if is_clear || flights[at].selected {
            pills.push(pill);
        } else {
            flights[at].shape = FlightShape::Disc;
        }
    }
}

/// Returns true if a message is over the words in the ring. In a crowd, one nearly always is.
#[must_use]
pub fn covers_ring_words(stage: &Stage) -> bool {
    stage.is_crowded
        || stage.flights.iter().zip(&*stage.places).any(|(flight, place)| {
            let area = match flight.shape {
                FlightShape::Pill => Area::around(*place, flight.width, 2 * stage.letters),
                FlightShape::Disc | FlightShape::Dot => {
                    Area::around(*place, stage.letters, stage.letters)
                }
            };
            stage.ring_words().any(|word| word.area.meets(area))
        })
}

/// The letters of the messages' pills.
#[must_use]
pub fn pill_font(layout: &Layout) -> Font {
    Font { size: LETTERS * layout.scale, weight: 600 }
}

/// Returns the width and height of a pill with this text, in tenths of a CSS pixel.
#[must_use]
pub fn pill_size(layout: &Layout, text: &str) -> (i32, i32) {
    let width = pill_font(layout).width(text) + layout.units(2.0 * PILL_AIR);
    (width, layout.units(PILL_HEIGHT))
}

/// True of what nodes tell each other all the time.
fn is_background(flight: &sim::Flight) -> bool {
    flight.envelope.message.kind().is_background()
}
