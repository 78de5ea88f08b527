//! In-flight messages. Routes and labels are prepared once per step, so each frame only has to interpolate
//! positions.

use super::cargo;
use super::curve::Curve;
use super::layout::{Layout, PointF, tenths};
use super::live_versions::LiveVersions;
use super::messages::{label, role};
use super::trace_index::TraceIndex;
use super::typeset::Font;
use super::view::Selection;
use super::ways::Ways;
use crate::depiction::{
    Area, FlightGlyph, FlightLabel, FlightPath, FlightRole, FlightShape, FlightStatus, HeldValue,
    Omissions, Omit, Point,
};
use crate::dynamo::ids::Endpoint;
use crate::sim::flight::{self as sim, Loss};
use crate::sim::history::History;
use crate::sim::names::Names;
use crate::sim::trace::{TraceKind, find};
use crate::sim::world::World;
use crate::text::page::{self, carts};
use crate::time::{SimDuration, SimTime};
use std::collections::BTreeMap;
use std::rc::Rc;

/// How long the cross for a lost message stays visible.
pub const CROSS: SimDuration = SimDuration::from_ms(15);
/// The font size of a message's pill, in unscaled CSS pixels. `PILL_HEIGHT` and the horizontal `PILL_PADDING` use the same
/// unit.
const LETTERS: f64 = 12.0;
const PILL_HEIGHT: f64 = 23.0;
const PILL_PADDING: f64 = 6.0;
const PILL_WEIGHT: u16 = 600;
/// The maximum width of a message's pill when it shows values, in unscaled CSS pixels.
const PILL_WIDTH_MAX: f64 = 200.0;
/// Decides when a message's label may use a longer text. The longer text must stay readable for at least this share of the
/// distance that the shortest text does.
const READABLE_SHARE: f64 = 0.5;
/// The most messages that are drawn as labeled pills. With more, the labels become unreadable.
const PILLS_MAX: usize = 80;
/// The spacing between held messages on a link, in thousandths of the route's length.
const QUEUE: u16 = 130;
/// The last position in a link's queue of held messages. Any further messages are drawn on top of each other there.
const QUEUE_MAX: u16 = 3;
/// The grid step for finding a free spot for a message's pill beside its route, in unscaled CSS pixels.
const ASIDE_STEP: f64 = 2.0;
const ASIDE_STEPS_MAX: i32 = 30;
/// The presenter view moves overlapping pills aside if there are at most this many messages. With more, it shrinks the
/// pills.
const REFUGEES_MAX: usize = 12;

/// A message with its route and label computed.
#[derive(Clone, Debug)]
pub struct Prepared {
    flight: Rc<sim::Flight>,
    from: Rc<str>,
    to: Rc<str>,
    label: FlightLabel,
    text: Rc<str>,
    values: Vec<HeldValue>,
    cargo: Option<Rc<str>>,
    role: FlightRole,
    course: Curve,
    /// The start and end of the longest stretch of the route on which the message's label overlaps nothing.
    clear: Option<(f64, f64)>,
    status: FlightStatus,
    behind: u16,
    /// Whether a lesson has paused playback at this message.
    is_deciding: bool,
    /// A position beside the route for the message's label. It's used when a lesson has paused at this message and the
    /// route has no room.
    aside: Option<Point>,
    /// Free positions on and beside the message's route, in the presenter view. If the message's pill would overlap
    /// something, it moves to one of them instead of shrinking.
    refuges: Rc<[Point]>,
    /// How far `course` reaches from sender to recipient, in thousandths of the distance. It's less than 1,000 if a
    /// partition stops the message early.
    way: u16,
    /// The width and height of the message's pill, in tenths of a CSS pixel.
    pill: (i32, i32),
}

pub(super) struct Preparing<'a> {
    pub index: &'a TraceIndex,
    pub names: &'a Names,
    pub layout: &'a Layout,
    /// The areas that message labels must not cover.
    pub obstacles: &'a [Area],
    pub live: &'a LiveVersions,
    pub ways: &'a dyn Ways,
    pub omitted: Omissions,
    pub hidden_messages: &'a [u64],
    pub deciding: Option<u64>,
}

impl Preparing<'_> {
    /// Prepares the messages that are in flight, held or unread at the cursor.
    pub fn all(&self, history: &History, selection: &Selection) -> Vec<Prepared> {
        let world = history.world();
        let is_shown = |flight: &&Rc<sim::Flight>| self.is_shown(flight, history, selection);
        let one = |flight: &Rc<sim::Flight>, status: FlightStatus| match world.loss_ahead(flight) {
            Some(loss) => self.one(flight, FlightStatus::Doomed, Some(loss)),
            None => self.one(flight, status, None),
        };
        let mut prepared: Vec<Prepared> = world
            .flights()
            .filter(is_shown)
            .map(|flight| one(flight, FlightStatus::Flying))
            .chain(world.held().filter(is_shown).map(|flight| one(flight, FlightStatus::Held)))
            .chain(
                world
                    .stalled()
                    .chain(world.queued())
                    .filter(is_shown)
                    .map(|flight| self.one(flight, FlightStatus::Waiting, None)),
            )
            .collect();
        let mut queues: BTreeMap<(Endpoint, Endpoint), u16> = BTreeMap::new();
        for this in prepared.iter_mut().filter(|one| one.is_stopped()) {
            let ends = (this.flight.envelope.from, this.flight.envelope.to);
            let queue = queues.entry(ends).or_default();
            this.behind = *queue;
            *queue = (*queue + 1).min(QUEUE_MAX);
        }
        // Skip this if there are too many messages to draw pills.
        if prepared.len() <= PILLS_MAX {
            let keeps_labels =
                self.layout.presents && !self.layout.has_shoppers && prepared.len() <= REFUGEES_MAX;
            for this in &mut prepared {
                self.choose_text(world, &selection.key, this);
                if keeps_labels && this.needs_label() && !this.is_still() {
                    this.refuges = self.find_refuges(this);
                }
                if this.is_deciding && this.clear.is_none() {
                    this.aside = self.find_room_beside(this);
                }
            }
        }
        prepared
    }

    fn is_shown(&self, flight: &sim::Flight, history: &History, selection: &Selection) -> bool {
        let message = &flight.envelope.message;
        history.shows(message)
            && (selection.show_background || !is_background(flight))
            && selection.hidden != Some(role(message))
            && !self.hidden_messages.contains(&flight.id.0)
            && !(message.kind().is_read_repair() && self.omitted.has(Omit::RepairMessages))
    }

    fn one(&self, flight: &Rc<sim::Flight>, status: FlightStatus, loss: Option<Loss>) -> Prepared {
        let envelope = &flight.envelope;
        let label = label(self.index, self.names, envelope);
        let role = role(&envelope.message);
        let text = page::pill(&label, status);
        Prepared {
            pill: pill_size(self.layout, &text),
            text: text.into(),
            values: Vec::new(),
            cargo: None,
            clear: None,
            aside: None,
            refuges: Rc::default(),
            flight: Rc::clone(flight),
            from: Rc::clone(self.names.endpoint(envelope.from)),
            to: Rc::clone(self.names.endpoint(envelope.to)),
            label,
            role,
            course: match loss {
                None => self.ways.way(envelope.from, envelope.to, role),
                Some(loss) => self.ways.lost_way(envelope.from, envelope.to, role, loss),
            },
            status,
            behind: 0,
            is_deciding: self.deciding == Some(flight.id.0),
            way: if loss == Some(Loss::Partition) { flight.way() } else { sim::Flight::WHOLE_WAY },
        }
    }

    /// Sets a message's label to the longest wording that fits on its route. Also records the part of the route where the
    /// label overlaps nothing.
    fn choose_text(&self, world: &World, shown_key: &str, this: &mut Prepared) {
        let message = (&this.flight.envelope.message, &this.label);
        let texts = if let Some(key) = cargo::other_key(world, message.0, shown_key) {
            this.cargo = Some(Rc::clone(key));
            vec![carts::of_other_key(&this.label, key)]
        } else {
            this.values = cargo::carried(self.index, world, self.live, message);
            this.cargo = (!this.values.is_empty()).then(|| cargo::whole(&this.values).into());
            cargo::texts(&this.label, &this.values)
        };
        let clear = |(width, height)| {
            this.course.longest_run(&|point| {
                has_room(Area::around(point, width, height), self.layout.stage(), self.obstacles)
            })
        };
        let length = |clear: Option<(f64, f64)>| clear.map_or(0.0, |(first, last)| last - first);
        let mut options = Vec::new();
        for text in texts {
            let pill = pill_size(self.layout, &text);
            if pill.0 <= self.layout.units(PILL_WIDTH_MAX) {
                options.extend(clear(pill).map(|clear| (text, pill, Some(clear))));
            }
        }
        let most = options.iter().map(|(.., clear)| length(*clear)).fold(0.0, f64::max);
        match options.into_iter().find(|(.., clear)| length(*clear) >= READABLE_SHARE * most) {
            Some((text, pill, clear)) => {
                (this.text, this.pill, this.clear) = (text.into(), pill, clear)
            }
            None => this.clear = clear(this.pill),
        }
    }

    /// Finds a spot where the message's pill covers nothing, as near as possible to the middle of its route.
    fn find_room_beside(&self, this: &Prepared) -> Option<Point> {
        let middle = this.course.at(0.5).point();
        let step = self.layout.units(ASIDE_STEP);
        let offsets = || (-ASIDE_STEPS_MAX..=ASIDE_STEPS_MAX).map(move |count| count * step);
        offsets()
            .flat_map(|x| offsets().map(move |y| Point { x: middle.x + x, y: middle.y + y }))
            .filter(|place| has_room(this.pill_at(*place), self.layout.stage(), self.obstacles))
            .min_by_key(|place| (place.x - middle.x).pow(2) + (place.y - middle.y).pow(2))
    }

    fn find_refuges(&self, this: &Prepared) -> Rc<[Point]> {
        let step = this.pill.1 + self.layout.units(ASIDE_STEP);
        let around = |point: &Point| {
            [(0, 0), (0, -step), (0, step), (-step, 0), (step, 0)]
                .map(|(x, y)| Point { x: point.x + x, y: point.y + y })
        };
        let places = this.course.0.iter().step_by(2).flat_map(around);
        places
            .filter(|it| has_room(this.pill_at(*it), self.layout.stage(), self.obstacles))
            .collect()
    }

    /// Returns the messages lost shortly before `time`, and when each was lost.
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
                TraceKind::Lost(flight, loss) if self.is_shown(flight, history, selection) => {
                    Some((self.one(flight, FlightStatus::Lost, Some(*loss)), *at))
                }
                _ => None,
            })
            .collect()
    }
}

impl Prepared {
    pub fn place(&self, time: SimTime) -> Point {
        self.aside.unwrap_or_else(|| self.course.at(self.part(time)).point())
    }

    /// Returns the fraction of its route that the message has traveled at `time`. A held message stops where its label is
    /// readable.
    fn part(&self, time: SimTime) -> f64 {
        let gone = self.flight.gone_at(time).saturating_sub(self.behind * QUEUE);
        let part = f64::from(gone.min(self.way)) / f64::from(self.way.max(1));
        match self.clear {
            Some((first, last)) if self.status == FlightStatus::Held || self.is_deciding => {
                part.clamp(first, last)
            }
            _ => part,
        }
    }

    pub fn flight(&self, selected: Option<u64>) -> FlightGlyph {
        FlightGlyph {
            id: self.flight.id.0,
            from: Rc::clone(&self.from),
            to: Rc::clone(&self.to),
            label: self.label.clone(),
            text: Rc::clone(&self.text),
            cargo: self.cargo.clone(),
            color: self
                .values
                .first()
                .filter(|_| self.values.len() == 1)
                .and_then(|only| only.color),
            versions: self.values.iter().filter_map(|value| value.letter).collect(),
            role: self.role,
            status: self.status,
            selected: selected == Some(self.flight.id.0),
            shape: FlightShape::Pill,
            width: self.pill.0,
        }
    }

    /// Returns true if the message needs a label. A waiting message doesn't, and routine gossip does only if the user
    /// has to deliver it.
    fn needs_label(&self) -> bool {
        self.status != FlightStatus::Waiting
            && (self.status == FlightStatus::Held || !is_background(&self.flight))
    }

    fn pill_at(&self, place: Point) -> Area {
        Area::around(place, self.pill.0, self.pill.1)
    }

    /// Returns true if the message is stopped, so others may queue behind it.
    fn is_stopped(&self) -> bool {
        self.flight.ends_at.is_none() || self.status == FlightStatus::Waiting
    }

    /// Returns true if the message can still be delivered.
    pub fn is_in_flight(&self) -> bool {
        self.status.is_in_flight()
    }

    /// Returns true if the sender is also the recipient.
    pub fn is_still(&self) -> bool {
        self.flight.envelope.from == self.flight.envelope.to
    }

    /// Returns the line the message travels along.
    pub fn flight_path(&self) -> FlightPath {
        let ends = [0.0, 1.0].map(|part| self.course.at(part).point());
        FlightPath {
            id: self.flight.id.0,
            from: ends[0],
            to: ends[1],
            ends,
            role: self.role,
            curve: Rc::clone(&self.course.0),
        }
    }
}

/// Returns true if there are too many messages to draw each with a label.
pub fn is_crowd(flights: &[FlightGlyph]) -> bool {
    flights.len() > PILLS_MAX
}

/// Moves or shrinks messages that would overlap a node's disc, a text or another message's label. The selected message
/// keeps its label.
pub fn make_room(
    flights: &mut [FlightGlyph],
    places: &mut [Point],
    prepared: &[Prepared],
    stage: Area,
    obstacles: &[Area],
) {
    if is_crowd(flights) {
        for flight in flights.iter_mut().filter(|flight| !flight.selected) {
            let is_plain = flight.status == FlightStatus::Flying;
            flight.shape = if is_plain { FlightShape::Dot } else { FlightShape::Disc };
        }
        return;
    }
    let selected = flights.iter().position(|flight| flight.selected);
    let mut pills: Vec<Area> = Vec::new();
    if let Some(at) = selected {
        pills.push(prepared[at].pill_at(places[at]));
    }
    // The newest message is drawn on top.
    for (at, this) in prepared.iter().enumerate().rev() {
        if flights[at].selected {
            continue;
        }
        let wanted = places[at];
        let is_free = |place: &Point| !pills.iter().any(|other| other.meets(this.pill_at(*place)));
        let place = if !this.needs_label() || flights[at].is_vain_retry() {
            None
        } else if has_room(this.pill_at(wanted), stage, obstacles) && is_free(&wanted) {
            Some(wanted)
        } else {
            let free = this.refuges.iter().copied().filter(is_free);
            free.min_by_key(|it| tenths(PointF::from(*it).distance(wanted.into())))
        };
        match place {
            Some(place) => {
                places[at] = place;
                pills.push(this.pill_at(place));
            }
            None => flights[at].shape = FlightShape::Disc,
        }
    }
}

fn has_room(label: Area, stage: Area, obstacles: &[Area]) -> bool {
    stage.contains(label) && !obstacles.iter().any(|other| other.meets(label))
}

pub fn pill_font(layout: &Layout) -> Font {
    Font { size: LETTERS * layout.scale, weight: PILL_WEIGHT }
}

/// Returns the width and height of a message's pill with this text, in tenths of a CSS pixel.
pub fn pill_size(layout: &Layout, text: &str) -> (i32, i32) {
    let width = pill_font(layout).width(text) + layout.units(2.0 * PILL_PADDING);
    (width, tenths(PILL_HEIGHT * layout.scale))
}

fn is_background(flight: &sim::Flight) -> bool {
    flight.envelope.message.kind().is_background()
}
