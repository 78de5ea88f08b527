//! Lays out what goes on top of the lanes. It's computed only while the timeline is shown.

use super::lineage;
use crate::checked::narrow;
use crate::depiction::{
    Area, Cause, End, Point, StepMark, Stroke, StrokeLabel, Timeline, TimelineOverlay,
    TrafficCounts, stroke_at,
};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::projection::layout::tenths;
use crate::projection::trace_index::{self, TraceIndex};
use crate::projection::{View, arrow_texts};
use crate::sim::trace::find;
use crate::text::width::{Weight, shortened, width};
use crate::time::SimTime;
use std::rc::Rc;

/// The most messages for which labels are drawn. With more, the labels would hide the diagram.
const LABELED_MAX: usize = 120;
/// The maximum width of a message's label, in pixels.
const LABEL_WIDTH_MAX: f32 = 150.0;
/// Label positions to try, as percentages of the way from sender to receiver.
const LABEL_STOPS: [i32; 9] = [50, 60, 40, 70, 30, 80, 20, 88, 12];
/// The height of a label, in tenths of a pixel. `DISC` (a step's disc diameter) and `GAP` (the space around a label) use
/// the same unit.
const LABEL_HEIGHT: i32 = 200;
const DISC: i32 = 200;
const GAP: i32 = 40;
/// The maximum number of lanes on which one step of an explanation is marked.
const PLACES_MAX: usize = 3;

/// What the user has picked on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus {
    pub message: Option<u64>,
    pub is_main_view: bool,
}

pub struct OverlayDrawing<'a> {
    pub index: &'a TraceIndex,
    pub view: View<'a>,
    pub picture: &'a Timeline,
    pub steps: &'a [Cause],
    /// The traffic counts from the previous drawing, if they're still valid. Reusing them saves a scan of the whole
    /// run.
    pub counts: Option<TrafficCounts>,
}

impl OverlayDrawing<'_> {
    pub fn draw(&self, Focus { message, is_main_view }: Focus) -> TimelineOverlay {
        let (trace, strokes) = (self.view.history.whole_trace(), &self.picture.strokes);
        let lineage = message.and_then(|message| lineage::of_message(trace, strokes, message));
        let related = lineage.as_ref().map(|lineage| {
            let own = strokes.iter().filter(|stroke| Some(stroke.id) == message);
            own.chain(&lineage.causes).chain(&lineage.effects).cloned().collect()
        });
        let explained = (!self.steps.is_empty()).then(|| self.explained());
        let steps = self.step_marks();
        let labeled = explained.as_ref().unwrap_or(strokes);
        let has_labels = is_main_view && labeled.len() <= LABELED_MAX;
        TimelineOverlay {
            labels: if has_labels { self.labels(labeled, &steps) } else { Vec::new() },
            lit: related.or(explained),
            lineage,
            steps,
            counts: if is_main_view {
                Some(self.counts.unwrap_or_else(|| self.counts(self.picture.edge)))
            } else {
                None
            },
        }
    }

    fn lane_of(&self, end: End) -> usize {
        let end = match end {
            End::Client(id) => Endpoint::Client(ClientId(id)),
            End::Node(id) => Endpoint::Node(NodeId(id)),
        };
        super::lanes::place(self.view.history, end)
    }

    fn has_room(&self, area: Area, mut taken: impl Iterator<Item = Area>) -> bool {
        let size = self.picture.size;
        Area { left: 0, top: 0, width: size.width, height: size.height }.contains(area)
            && !taken.any(|other| other.grown(GAP).meets(area))
    }

    /// Returns the message to or from `place` that a step is about, if any.
    fn subject(&self, step: &Cause, place: End) -> Option<&Stroke> {
        let trace = self.view.history.whole_trace();
        let message = |event| Some(&find(trace, event)?.flight()?.envelope.message);
        let (named, lane) = (message(step.event)?, self.lane_of(place));
        let strokes =
            || self.picture.strokes.iter().filter(|it| it.lanes.0 == lane || it.lanes.1 == lane);
        let is_named = |it: &&Stroke| it.events.0 == step.event || it.events.1 == Some(step.event);
        // One step can stand for a request's messages to several replicas.
        let is_alike = |it: &&Stroke| {
            it.kind == named.kind()
                && named.op().is_some()
                && message(it.events.0).is_some_and(|it| it.op() == named.op())
        };
        strokes().find(is_named).or_else(|| strokes().find(is_alike))
    }

    /// Returns the messages that take part in the explanation.
    fn explained(&self) -> Rc<[Stroke]> {
        let events = lineage::of_steps(self.view.history.whole_trace(), self.steps);
        let mut ids: Vec<u64> =
            events.iter().filter_map(|event| Some(event.flight()?.id.0)).collect();
        for step in self.steps {
            ids.extend(step.places.iter().filter_map(|place| Some(self.subject(step, *place)?.id)));
        }
        self.picture.strokes.iter().filter(|stroke| ids.contains(&stroke.id)).cloned().collect()
    }

    /// Returns the point on the timeline that is marked with an explanation step's number. It's on the step's message if
    /// one is in view, and otherwise on the lane of `place`.
    fn anchor(&self, step: &Cause, place: End) -> Option<Point> {
        let Timeline { lanes, size, .. } = self.picture;
        let on_message = self.subject(step, place).map(|stroke| {
            let Stroke { from, to, .. } = *stroke;
            let visible = i64::from(size.width - from.x) * 100 / i64::from(to.x - from.x).max(1);
            let percent = narrow::<i32>(visible.clamp(0, 100) / 3);
            // Stay short of the next lane, which may be a third node's.
            let percent = percent.min(narrow(50 / stroke.lanes.0.abs_diff(stroke.lanes.1)));
            if stroke.lost || stroke.times.1 == step.at { to } else { along(stroke, percent) }
        });
        let on_lane = Point {
            x: self.picture.x_of_event(step.at, step.event),
            y: lanes.get(self.lane_of(place))?.y,
        };
        Some(on_message.filter(|point| (0..=size.width).contains(&point.x)).unwrap_or(on_lane))
    }

    /// Places the number of each explanation step in the nearest free spot beside the point that it refers to.
    fn step_marks(&self) -> Vec<StepMark> {
        let Timeline { scale, size, .. } = self.picture;
        let mut marks: Vec<StepMark> = Vec::new();
        for step in self.steps.iter().filter(|step| scale.shows(step.at)) {
            let mut anchors: Vec<Point> = step
                .places
                .iter()
                .filter_map(|place| self.anchor(step, *place))
                .take(PLACES_MAX)
                .collect();
            anchors.dedup();
            if anchors.is_empty() {
                anchors.push(Point { x: self.picture.x_of_event(step.at, step.event), y: 0 });
            }
            for anchor in anchors {
                let y = anchor.y.min(size.height - DISC / 2).max(DISC / 2);
                let offsets = (DISC..size.width)
                    .step_by(GAP.unsigned_abs() as usize)
                    .flat_map(|by| [-by, by]);
                let mut discs =
                    offsets.map(|by| Area::around(Point { x: anchor.x + by, y }, DISC, DISC));
                let disc =
                    discs.find(|disc| self.has_room(*disc, marks.iter().map(|mark| mark.disc)));
                let Cause { number, is_background, .. } = *step;
                marks.extend(disc.map(|disc| StepMark { number, is_background, anchor, disc }));
            }
        }
        marks
    }

    /// Labels each message for which there is room. A label never covers another label, an explanation step's number or
    /// either end of a message.
    fn labels(&self, strokes: &[Stroke], steps: &[StepMark]) -> Vec<StrokeLabel> {
        let history = self.view.history;
        let dots = strokes.iter().flat_map(|stroke| [stroke.from, stroke.to]);
        let mut taken: Vec<Area> = dots
            .map(|dot| Area::around(dot, 0, 0))
            .chain(steps.iter().map(|step| step.disc))
            .collect();
        let label = |(place, stroke): (usize, &Stroke)| {
            let envelope = &find(history.whole_trace(), stroke.events.0)?.flight()?.envelope;
            let texts = arrow_texts(self.index, history.edge_world(), envelope);
            let letters = f32::from(StrokeLabel::LETTERS);
            // A label where two lines meet could belong to either.
            let others = [&strokes[..place], &strokes[place + 1..]];
            let is_clear =
                |at| others.iter().all(|others| stroke_at(others, at, LABEL_HEIGHT / 2).is_none());
            // On a lane, a label would look like that lane's event.
            let is_between_lanes = |area: &Area| {
                !self.picture.lanes.iter().any(|lane| (area.top..area.bottom()).contains(&lane.y))
            };
            let placed = |text: &str| {
                let wide = tenths(f64::from(width(text, letters, Weight::REGULAR) + letters));
                let areas =
                    LABEL_STOPS.map(|at| Area::around(along(stroke, at), wide, LABEL_HEIGHT));
                areas.into_iter().filter(is_between_lanes).chain(areas).find(|area| {
                    self.has_room(*area, taken.iter().copied()) && is_clear(area.middle())
                })
            };
            let (plain, values) = texts.split_last()?;
            let fits = |text: &&String| width(text, letters, Weight::REGULAR) <= LABEL_WIDTH_MAX;
            let plain = shortened(plain, letters, Weight::REGULAR, LABEL_WIDTH_MAX);
            let mut texts = values.iter().filter(fits).map(String::as_str).chain([&*plain]);
            let (text, area) = texts.find_map(|text| Some((text, placed(text)?)))?;
            taken.push(area);
            Some(StrokeLabel { message: stroke.id, role: stroke.role, text: text.into(), area })
        };
        strokes.iter().enumerate().filter_map(label).collect()
    }

    /// Counts the requests and messages that start in a time range. Leaves out the kinds of message that the timeline
    /// hides.
    fn counts(&self, edge: SimTime) -> TrafficCounts {
        let (range, selection) = (..=edge, self.view.selection);
        let requests =
            self.index.operations.values().filter(|op| range.contains(&op.invoked)).count();
        let mut counts = TrafficCounts { requests, messages: 0, lost: 0 };
        for track in self.index.tracks.iter().filter(|track| range.contains(&track.sent)) {
            let is_hidden = selection.hidden == Some(track.role)
                || (track.kind.is_background() && !selection.show_background);
            if track.from != track.to && !is_hidden {
                counts.messages += 1;
                counts.lost += usize::from(track.end == trace_index::End::Lost);
            }
        }
        counts
    }
}

fn along(stroke: &Stroke, percent: i32) -> Point {
    let between =
        |from: i32, to: i32| from + (to - from) / 100 * percent + (to - from) % 100 * percent / 100;
    Point { x: between(stroke.from.x, stroke.to.x), y: between(stroke.from.y, stroke.to.y) }
}
