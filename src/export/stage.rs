//! Draws the stage: partitions, ring, links, messages and cards.

mod caption;
pub(super) mod roles;

use super::palette::Palette;
use super::picture::label;
use super::{Look, Paint, Picture};
use crate::depiction::{
    Anchor, Area, Depiction, Extras, FlightGlyph, FlightShape, FlightStatus, HistoryFocus,
    LinkFate, Piece, Point, Purpose, SequenceFocus, Shape, Size, Stage, StageNeeds, StageView,
};
use crate::projection::headline::{Medium, Occasion};
use crate::projection::{DepictionCache, Selection, View};
use crate::sim::flight::FlightId;
use crate::text::log;
use crate::time::SimTime;
use roles::Card;

/// How many times a slide may grow. Each time, the slide's `unit`, a ninth of its height, increases by `GROWTH`.
const GROWTHS_MAX: i32 = 12;
const GROWTH: i32 = 300;
/// How many times a still picture may be widened to fit its sequence diagram. Once may not be enough, because a wider
/// stage can have another scale.
const WIDENINGS_MAX: usize = 4;

#[derive(Clone, Debug)]
pub(crate) struct SlideStyle {
    pub look: Look,
    pub has_caption: bool,
    /// The history and the consistency model that the page shows.
    pub history: HistoryFocus,
}

impl From<Look> for SlideStyle {
    fn from(look: Look) -> Self {
        Self { look, has_caption: true, history: HistoryFocus::default() }
    }
}

/// The range of steps that a picture shows, given by the trace events of their commands. The default is the whole run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Part {
    /// The trace event at which a sequence diagram begins.
    pub first: u32,
    /// The trace event of the step that the picture's caption names.
    pub last: Option<u32>,
}

pub(super) fn for_slide(view: &View<'_>, style: SlideStyle) -> Picture {
    still(view, style, Part::default()).0
}

/// Draws a still picture of the cluster. For a sequence diagram, also returns how many requests are left out, as [before,
/// after] the ones shown.
pub(super) fn still(view: &View<'_>, style: SlideStyle, part: Part) -> (Picture, [usize; 2]) {
    let mut slide = Slide::new(style, None, part.first);
    slide.make_room(view);
    let hidden = slide.depiction(view).stage.sequence.map(|it| it.hidden);
    (slide.draw(view, part.last), hidden.unwrap_or_default())
}

/// Returns true if the picture is about one of the run's keys, and so has to say which.
pub(super) fn needs_key(view: &View<'_>) -> bool {
    let (world, Selection { key, view: shown, .. }) = (view.history.edge_world(), view.selection);
    let is_shop = world.shop().is_some() && view.history.watched_visit().is_none();
    let has_others = world.names().keys().any(|(name, _)| name != key);
    shown.shows_one_key() && has_others && !is_shop && !key.is_empty()
}

/// Draws moments of one run as 16:9 slides without controls, whatever the window's size. A slide is wider only if it's a
/// still picture of a long sequence diagram.
pub(super) struct Slide {
    cache: DepictionCache,
    style: SlideStyle,
    /// The slide's unit of length: a ninth of the height that the stage is laid out for.
    unit: i32,
    /// The extra room below the stage for tall carts, which hang over the stage's bottom edge however tall the stage is.
    spare: i32,
    /// A lower bound on the picture's `unit` of length. It's set if the stage fits no slide size. The picture then grows
    /// around the stage.
    outer_unit: i32,
    /// The width beyond 16:9 that a still picture needs for its sequence diagram.
    widening: i32,
    names_key: bool,
    /// Whether the slide is an animation. People watch an animation from afar, but read a still picture.
    pub is_film: bool,
}

impl Slide {
    pub fn new(style: SlideStyle, series_start: Option<u32>, first_event: u32) -> Self {
        let mut cache = DepictionCache::default();
        let history =
            HistoryFocus { is_editable: false, has_caption: false, ..style.history.clone() };
        let sequence = SequenceFocus { series_start, first_event, ..SequenceFocus::default() };
        cache.show(Extras { history, sequence, purpose: Purpose::Slide, ..Extras::default() });
        Self {
            cache,
            style,
            unit: 0,
            spare: 0,
            outer_unit: 0,
            widening: 0,
            names_key: false,
            is_film: false,
        }
    }

    /// Grows the slide until it can also hold the run at the time in `view`. A slide can't scroll.
    pub fn make_room(&mut self, view: &View<'_>) {
        self.names_key |= needs_key(view);
        let least = if view.history.world().hosts().len() <= 8 { 600 } else { 900 };
        let (first, spare) = (self.unit.max(least), self.spare);
        let units = (0..=GROWTHS_MAX).map(|times| least + times * GROWTH);
        if !units
            .filter(|unit| *unit >= first)
            .any(|unit| self.resize(view, unit, spare) <= self.room())
        {
            self.outer_unit = self.outer_unit.max(self.resize(view, first, spare) / 70 * 10);
        }
    }

    /// Lays the stage out again with `unit` as the slide's unit of length and at least `spare` room below the stage.
    /// Returns the stage's new height.
    fn resize(&mut self, view: &View<'_>, unit: i32, spare: i32) -> i32 {
        (self.unit, self.spare, self.widening) = (unit, spare, 0);
        self.widen(view);
        self.spare = spare.max(self.depiction(view).stage.overflow);
        self.widen(view);
        self.depiction(view).stage.size.height
    }

    fn widen(&mut self, view: &View<'_>) {
        for _ in 0..WIDENINGS_MAX {
            match self.depiction(view).stage.sequence.map_or(0, |it| it.lacking_width) {
                ..=0 => return,
                // Whole pixels keep the picture's edge sharp.
                lacking => self.widening += (lacking + 9) / 10 * 10,
            }
        }
    }

    fn room(&self) -> i32 {
        let below = match (self.style.has_caption, self.names_key) {
            (true, _) => caption::height(self.unit),
            (false, true) => caption::height_of_key(self.unit),
            (false, false) => 0,
        };
        9 * self.unit - below
    }

    fn width(&self) -> i32 {
        16 * self.unit + self.widening
    }

    fn selection(&self, view: &View<'_>) -> Selection {
        // The presenter view's ring takes the whole height.
        let presents = self.is_film && view.selection.view == StageView::Ring;
        let least_letters = if presents { self.unit / 5 } else { 0 };
        Selection {
            stage: Size { width: self.width(), height: self.room() - self.spare },
            is_large: presents,
            needs: StageNeeds { controls: false, least_letters },
            offers_settings: false,
            node: None,
            message: None,
            ..view.selection.clone()
        }
    }

    pub fn depiction(&mut self, view: &View<'_>) -> Depiction {
        let selection = self.selection(view);
        self.cache.depiction(&View { selection: &selection, ..*view })
    }

    pub fn hide_messages(&mut self, messages: &[FlightId]) {
        self.cache.hide_messages(messages);
    }

    /// Draws a slide of the run at the time in `view`. `step` is the trace event of the command that is named in the
    /// caption.
    pub fn draw(&mut self, view: &View<'_>, step: Option<u32>) -> Picture {
        let selection = self.selection(view);
        let occasion = Occasion { medium: Medium::Slide(step), ..Occasion::default() };
        let depiction =
            self.cache.depiction_for(&View { selection: &selection, ..*view }, occasion);
        let (unit, look) = (self.unit.max(self.outer_unit), self.style.look);
        let size = Size { width: self.width().max(16 * unit), height: 9 * unit };
        let mut picture = draw_on(size, &depiction, look);
        let key = self.names_key.then_some(&*selection.key);
        if self.style.has_caption {
            let has_run = self.style.history.typed.is_none();
            let policy = has_run.then(|| &view.history.world().cluster().policy);
            caption::draw(&mut picture, &depiction, (policy, key), unit, look.palette());
        } else if let Some(key) = key {
            let middle = size.height - caption::height_of_key(unit) / 2;
            caption::name_key(&mut picture, key, middle, unit, look.palette());
        }
        picture
    }
}

pub(super) fn draw(depiction: &Depiction, look: Look) -> Picture {
    draw_on(depiction.stage.size, depiction, look)
}

/// Draws the stage in the top left corner of a picture.
fn draw_on(size: Size, depiction: &Depiction, look: Look) -> Picture {
    let (stage, colors) = (&depiction.stage, look.palette());
    let moment = log::picture(&log::length(depiction.now.since(SimTime::ZERO)));
    let headline = depiction.headline.as_ref().map_or("", |headline| &headline.text);
    let title = super::printable(format!("{moment}. {headline}").trim_end());
    let title =
        [title, super::printable(&stage.drawing.description)].join(" ").trim_end().to_owned();
    let mut drawing = Drawing { out: Picture::new(size, title, colors.ground), stage, colors };
    drawing.partition();
    drawing.shapes(&stage.drawing.below);
    drawing.shapes(&stage.trips);
    drawing.links();
    drawing.pieces(&stage.pieces.arrows);
    drawing.wires();
    drawing.pieces(&stage.pieces.hub);
    drawing.shapes(&stage.countdown);
    drawing.shapes(&stage.drawing.above);
    for (flight, place) in stage.flights.iter().zip(&*stage.places) {
        drawing.flight(flight, *place);
    }
    drawing.tags();
    let mut out = drawing.out;
    stage.nodes.iter().for_each(|node| Card::node(node, colors).draw(&node.marks, &mut out));
    stage
        .clients
        .iter()
        .for_each(|client| Card::client(client, colors).draw(&client.marks, &mut out));
    out
}

struct Drawing<'a> {
    out: Picture,
    stage: &'a Stage,
    colors: &'static Palette,
}

impl Drawing<'_> {
    fn shapes(&mut self, shapes: &[Shape]) {
        for shape in shapes {
            Card::shape(shape.hue, self.colors).draw(&shape.marks, &mut self.out);
        }
    }

    fn pieces(&mut self, pieces: &[Piece]) {
        for piece in pieces {
            Card::tag(self.colors).draw(&piece.marks, &mut self.out);
        }
    }

    fn partition(&mut self) {
        let Self { out, stage, colors } = self;
        for group in stage.groups.iter() {
            out.path(&group.path, Paint::solid(colors.tint(colors.side(group.number), 12)));
        }
        stage.cuts.iter().for_each(|cut| out.path(&cut.path, Paint::line(colors.warn_line, 20)));
        stage.cuts.iter().for_each(|cut| out.path(&cut.arrows, Paint::line(colors.warn, 30)));
    }

    fn links(&mut self) {
        let Self { out, stage, colors } = self;
        for link in stage.links.iter() {
            let (color, dashes): (_, &[u8]) = match link.fate {
                LinkFate::Twice => (colors.warn_line, &[]),
                LinkFate::Slow => (colors.warn_line, &[12, 4]),
                LinkFate::Lossy => (colors.warn_line, &[2, 3]),
                LinkFate::Held => (colors.warn_line, &[9, 3, 2, 3]),
                LinkFate::Silent => (colors.bad, &[7, 7]),
            };
            out.path(&link.path, Paint::line(color, 20).dashed(dashes));
        }
    }

    /// Draws each message's route with an arrowhead, since a still picture has no motion to show direction.
    fn wires(&mut self) {
        let Self { out, stage, colors } = self;
        for route in stage.flight_paths.iter().filter(|_| !stage.is_crowded) {
            let (color, dashes) = colors.message(route.role);
            let (color, [start, end]) = (colors.tint(color, 70), route.ends);
            out.path(&route.wire(), Paint::line(color, 15).dashed(dashes));
            let straight = if route.to == end { start } else { route.to };
            out.arrowhead(route.curve.iter().nth_back(2).copied().unwrap_or(straight), end, color);
        }
    }

    /// Labels the ring, the network links and the partition.
    fn tags(&mut self) {
        let Self { out, stage, colors } = self;
        let card = Card::tag(colors);
        stage.middle.iter().for_each(|label| out.text(label, card.ink(label.role)));
        stage.links.iter().for_each(|link| card.draw(&link.word, out));
        stage.partition_tag.iter().for_each(|tag| card.draw(&tag.marks, out));
    }

    fn flight(&mut self, flight: &FlightGlyph, place: Point) {
        let Self { out, stage, colors } = self;
        let color =
            flight.color.map_or(colors.message(flight.role).0, |it| colors.version(it.0.into()));
        let outline = match flight.status {
            FlightStatus::Lost if stage.pieces.has_cross_at(place) => return,
            FlightStatus::Lost => return out.cross(place, colors.bad),
            FlightStatus::Flying | FlightStatus::Doomed => Paint::line(color, 13),
            FlightStatus::Held | FlightStatus::Waiting => Paint::line(color, 20).dashed(&[2, 3]),
        };
        let paint = outline.filled(colors.tint(color, 10));
        if flight.shape != FlightShape::Pill {
            return out.disc(place, 50, paint);
        }
        out.rectangle(
            Area::around(place, flight.width, stage.letters * 19 / 10),
            stage.letters * 9 / 20,
            paint,
        );

        out.text(&label(&flight.text, place, Anchor::Middle, stage.letters), colors.ink);
    }
}
