//! Draws the timeline. Labels and a legend replace the page's icons and tooltips.

use super::palette::Palette;
use super::picture::{WEIGHT, label};
use super::{Color, Look, Paint, Picture};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, FlightRole, Label, LandmarkKind, Lane, Point, Size, Stroke, Timeline, stroke_at,
};
use crate::projection::{DepictionCache, Selection, Stretch, TimeWindow, View, arrow_texts};
use crate::sim::trace::find;
use crate::sort::Sorted;
use crate::text::page::timeline::LaneLabels;
use crate::text::page::{self, export, timeline};
use crate::text::terms::Terms;
use crate::text::width::width;
use crate::time::SimTime;

/// The picture's width, in tenths of a pixel. The margins `LEFT_MIN`, `RIGHT`, `TOP` and `BOTTOM` use the same unit.
const WIDTH: i32 = 9_600;
const LEFT_MIN: i32 = 900;
const RIGHT: i32 = 300;
const TOP: i32 = 520;
const BOTTOM: i32 = 680;
const LETTERS: i32 = 130;
const NAME_LETTERS: i32 = 150;
/// The greatest width of a lane's name, in ems.
const NAME_WIDTH_MAX: f32 = 13.0;
/// Messages get labels only if there are at most this many, because more labels would hide the arrows. The limit is doubled
/// for labels that show a value.
const LABELED_MAX: usize = 24;
const LABEL_WIDTH_MAX: f32 = 1_600.0;

/// Draws the run up to the playhead, or the visible range if the user has zoomed or panned.
pub(super) fn for_slide(view: &View<'_>, look: Look) -> Picture {
    let world = view.history.edge_world();
    let mut cache = DepictionCache::default();
    let lanes =
        Vec::from_iter(cache.depiction(view).timeline.lanes.iter().map(|lane| lane.name.clone()));
    let names = LaneLabels::of(&lanes, NAME_WIDTH_MAX);
    let left = LEFT_MIN.max(names.widest * NAME_LETTERS / 10 + 240);
    let size =
        Size { width: WIDTH - left - RIGHT, height: (narrow::<i32>(lanes.len()) * 200).max(4_200) };
    let time = cache.folded_time(view).after_events(view.history.world().trace_length());
    let Selection { window, timeline: on_page, .. } = *view.selection;
    let ends_at_playhead = window == Selection::default().window;
    let (stretch, until) = if ends_at_playhead {
        (Stretch::around(0, time.place_of(view.time).max(10_000), 2), view.time)
    } else {
        (window.stretch(&time, on_page.width, view.time, world.now()), view.time.max(world.now()))
    };
    let window = TimeWindow::of(stretch, &time, size.width);
    let selection = Selection { timeline: size, window, ..view.selection.clone() };
    let timeline = cache.depiction(&View { selection: &selection, ..*view }).timeline;
    let index = cache.index(view.history);
    let texts = |stroke: &Stroke| {
        let sent = find(view.history.whole_trace(), stroke.events.0).and_then(|sent| sent.flight());
        sent.map(|flight| arrow_texts(index, world, &flight.envelope)).unwrap_or_default()
    };
    let held =
        index.tracks.iter().filter(|track| track.ended.is_none() && track.sent <= until).count();
    let colors = look.palette();
    let whole = Size { width: WIDTH, height: TOP + size.height + BOTTOM };
    let out = Picture::new(whole, page::lesson::TIMELINE.to_owned(), colors.ground);
    let end =
        if ends_at_playhead { timeline.scale.x_of(until) } else { timeline.scale.end_of(until) };
    let drawing =
        Drawing { out, timeline: &timeline, colors, left, until, end, held, labels: Vec::new() };
    draw(drawing, &names.texts, Terms::of_policy(&world.cluster().policy), texts)
}

/// Draws the axis, the lanes and the messages. `texts` returns an arrow's possible labels, longest first.
fn draw(
    mut drawing: Drawing<'_>,
    names: &[String],
    terms: &Terms,
    texts: impl Fn(&Stroke) -> Vec<String>,
) -> Picture {
    let Drawing { timeline, colors, until, end, .. } = drawing;
    drawing.axis();
    drawing.landmarks();
    timeline.lanes.iter().zip(names).for_each(|(lane, name)| drawing.lane(lane, name));
    let is_visible =
        |stroke: &&Stroke| stroke.from.x < end || stroke.from.x == end && stroke.times.0 < until;
    let strokes: Vec<&Stroke> = timeline.strokes.iter().filter(is_visible).collect();
    // Values get room before acknowledgments do.
    let mut labeled: Vec<_> = strokes.iter().map(|stroke| (*stroke, texts(stroke))).collect();
    labeled.order_by_key(|(_, texts)| texts.len() == 1);
    for (stroke, texts) in labeled {
        let is_few = strokes.len() <= if texts.len() == 1 { LABELED_MAX } else { 2 * LABELED_MAX };
        drawing.message(stroke, if is_few { &texts } else { &[] });
    }
    drawing.legend(&strokes, terms);
    for (label, color) in &drawing.labels {
        drawing.out.rectangle(label.area.grown(15), 40, Paint::solid(colors.ground));
        drawing.out.text(label, *color);
    }
    drawing.out
}

struct Drawing<'a> {
    out: Picture,
    timeline: &'a Timeline,
    colors: &'static Palette,
    /// The margin for the lanes' names.
    left: i32,
    /// The last time to draw. Its horizontal position is in the `end` field.
    until: SimTime,
    end: i32,
    /// The number of messages that still wait for manual delivery.
    held: usize,
    /// Texts to draw last, on top of the lines.
    labels: Vec<(Label, Color)>,
}

impl Drawing<'_> {
    /// Returns a function that converts a position in the lanes to a position in the picture.
    fn placer(&self) -> impl Fn(i32, i32) -> Point + use<> {
        let left = self.left;
        move |x, y| Point { x: left + x, y: TOP + y }
    }

    /// Adds a centered label, moved inside the picture if necessary. Returns false if another is in the way.
    fn try_label(&mut self, text: &str, place: Point, color: Color) -> bool {
        let reach = label(text, place, Anchor::Middle, LETTERS).area.width / 2 + 80;
        let place = Point { x: place.x.max(reach).min(WIDTH - reach), ..place };
        let new = label(text, place, Anchor::Middle, LETTERS);
        let has_room = !self.labels.iter().any(|(other, _)| other.area.grown(60).meets(new.area));
        self.labels.extend(has_room.then_some((new, color)));
        has_room
    }

    /// Tries to put a label on the line from `from` to `to`, and returns true if there was room. The label avoids lanes,
    /// the X marks of lost messages, and all messages except `own`.
    fn label_along(&mut self, text: &str, [from, to]: [Point; 2], own: Option<u64>) -> bool {
        let (at, Timeline { lanes, strokes, .. }) = (self.placer(), self.timeline);
        let along = |part: i32, whole: i32| Point {
            x: from.x + (to.x - from.x) * part / whole,
            y: from.y + (to.y - from.y) * part / whole,
        };
        let between_lanes = lanes.windows(2).map(|pair| pair[0].y.midpoint(pair[1].y));
        let crossed = between_lanes.filter(|y| from.y.min(to.y) < *y && *y < from.y.max(to.y));
        let spots = [50, 30, 70, 80].map(|percent| along(percent, 100));
        let mut spots = spots.into_iter().chain(crossed.map(|y| along(y - from.y, to.y - from.y)));
        let lane_room = (self.timeline.size.height / narrow::<i32>(lanes.len()) / 2).min(180);
        spots.any(|spot| {
            let area = label(text, spot, Anchor::Middle, LETTERS).area;
            let is_on_lane =
                own.is_some() && lanes.iter().any(|lane| (lane.y - spot.y).abs() < lane_room);
            let is_in_way = |other: &Stroke| {
                other.lost && Area::around(other.to, 160, 160).meets(area)
                    || Some(other.id) != own
                        && stroke_at(std::slice::from_ref(other), spot, 180).is_some()
            };
            !is_on_lane
                && !strokes.iter().any(is_in_way)
                && self.try_label(text, at(spot.x, spot.y), self.colors.ink)
        })
    }

    fn axis(&mut self) {
        let at = self.placer();
        let Self { timeline, colors, end, .. } = *self;
        let height = timeline.size.height;
        for gap in timeline.gaps.iter().filter(|gap| (0..=end).contains(&gap.x)) {
            self.out.line(
                &[at(gap.x, 0), at(gap.x, height)],
                Paint::line(colors.tint(colors.muted, 14), 80),
            );
            self.try_label(&timeline::idle(gap.length), at(gap.x, height + 140), colors.muted);
        }
        for tick in timeline.ticks.iter() {
            if self.try_label(&page::time(tick.at), at(tick.x, height + 140), colors.muted) {
                self.out.line(
                    &[at(tick.x, height - 40), at(tick.x, height + 30)],
                    Paint::line(colors.muted, 10),
                );
            }
        }
    }

    /// Labels the timeline's landmarks (notable events) in two rows above the lanes. The most severe are placed first, and
    /// those that don't fit get no label.
    fn landmarks(&mut self) {
        let at = self.placer();
        let Self { timeline, colors, until, end, .. } = *self;
        for gravity in (0..LandmarkKind::GRAVITIES).rev() {
            for mark in timeline.landmarks.iter().filter(|mark| {
                mark.kind.gravity() == gravity && mark.at <= until && mark.x <= end + 1
            }) {
                let (x, text) =
                    (timeline.x_of_event(mark.at, mark.event), timeline::landmark(mark.kind));
                if let Some(y) =
                    [-120, -330].into_iter().find(|y| self.try_label(text, at(x, *y), colors.ink))
                {
                    let paint = Paint::line(colors.tint(colors.muted, 45), 8);
                    self.out.line(&[at(x, y), at(x, timeline.size.height)], paint);
                }
            }
        }
    }

    fn lane(&mut self, lane: &Lane, name: &str) {
        let at = self.placer();
        let Self { timeline, colors, end, .. } = *self;
        let (y, hue) = (lane.y, lane.color.map_or(colors.ink, |color| colors.node(color)));
        self.labels.push((label(name, at(-100, y), Anchor::End, NAME_LETTERS), hue));
        self.out
            .line(&[at(0, y), at(timeline.size.width, y)], Paint::line(colors.tint(hue, 55), 15));
        for &(left, right) in lane.waits.iter().filter(|(left, _)| *left < end) {
            self.out.line(
                &[at(left.max(0), y), at(right.min(end), y)],
                Paint::line(colors.warn_line, 60),
            );
        }
        for &(left, right, state) in lane.outages.iter().filter(|(left, ..)| *left < end) {
            let (left, right) = (left.max(0), right.min(end));
            let area = Area::around(at(left.midpoint(right), y), (right - left).max(10), 180);
            self.out.rectangle(
                area,
                30,
                Paint::line(colors.warn_line, 12).filled(colors.ground).dashed(&[5, 4]),
            );
            if area.width > 4 * LETTERS {
                self.label_along(
                    page::node_state(state),
                    [left, right].map(|x| Point { x, y }),
                    None,
                );
            }
        }
        for bar in lane.bars.iter().filter(|bar| bar.x <= end) {
            let reach = 10 + bar.height * 80 / 1_000;
            self.out.line(&[at(bar.x, y - reach), at(bar.x, y + reach)], Paint::line(hue, 20));
        }
    }

    fn message(&mut self, stroke: &Stroke, texts: &[String]) {
        let (color, dashes) = self.colors.message(stroke.role);
        let ends = [stroke.from, stroke.to].map(|point| clipped(stroke, point, self.end));
        let [from, to] = ends.map(|Point { x, y }| self.placer()(x, y));
        self.out.line(&[from, to], Paint::line(color, 16).dashed(dashes));
        if stroke.lost && stroke.to.x <= self.end {
            self.out.cross(to, self.colors.bad);
        } else {
            self.out.arrowhead(from, to, color);
        }
        let is_long = (to.x - from.x).abs() > 8 * LETTERS || (to.y - from.y).abs() > 3 * LETTERS;
        let fits =
            |text: &&String| is_long && width(text, LETTERS as f32, WEIGHT) <= LABEL_WIDTH_MAX;
        for text in texts.iter().filter(fits) {
            if self.label_along(text, ends, Some(stroke.id)) {
                break;
            }
        }
    }

    fn legend(&mut self, strokes: &[&Stroke], terms: &Terms) {
        let at = self.placer();
        let Self { out, timeline, colors, until, held, .. } = self;
        let (mut x, y) = (0, timeline.size.height + 450);
        let range = export::range(
            timeline.shown.0,
            timeline.scale.time_at(timeline.size.width).min(*until),
        );
        let range = if *held > 0 { timeline::held(*held) } else { range };
        out.text(&label(&range, at(timeline.size.width, y), Anchor::End, LETTERS), colors.muted);
        if timeline.crowd > 0 {
            out.text(
                &label(&export::crowd(timeline.crowd), at(x, y), Anchor::Start, LETTERS),
                colors.ink,
            );
        }
        for (role, name) in export::ROLES {
            if strokes.iter().any(|stroke| stroke.role == role) {
                let (color, dashes) = colors.message(role);
                let name = if role == FlightRole::Hint { terms.backlog } else { name };
                let name = label(name, at(x + 510, y), Anchor::Start, LETTERS);
                out.line(&[at(x, y), at(x + 440, y)], Paint::line(color, 16).dashed(dashes));
                out.text(&name, colors.ink);
                x += name.area.width + 800;
            }
        }
    }
}

/// Moves `point`, one end of the stroke, along the stroke until its x is between 0 and `end`.
fn clipped(Stroke { from, to, .. }: &Stroke, point: Point, end: i32) -> Point {
    let x = point.x.min(end).max(0);
    let rise = i64::from(to.y - from.y) * i64::from(x - point.x) / i64::from(to.x - from.x).max(1);
    Point { x, y: point.y + i32::try_from(rise).unwrap_or(0) }
}
