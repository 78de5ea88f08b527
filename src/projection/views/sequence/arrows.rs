//! Draws the messages. An arrow has the color of the one version that it carries, and no words.

use super::Diagram;
use super::lanes::BAR;
use super::painter::Painter;
use super::spacing::{SLANT, STEP};
use super::window::overlaps;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::Message;
use crate::projection::cast::arrow::{CROSS, cross};
use crate::projection::facts::chronicle::Passage;
use crate::projection::layout::{Layout, PointF};
use crate::projection::route::Route;
use crate::projection::views::sheet::{Slot, add_dot};
use crate::projection::why::end;
use crate::scene::{Hue, Role, SequenceArrow, Shape, polyline};
use crate::sim::flight::{Flight, Loss};
use crate::sort::Sorted;
use crate::time::SimTime;
use std::rc::Rc;

const HEAD: f64 = 8.5;
/// The radius of the dot that tells where an arrow starts from where it only crosses a lane.
const TAIL: f64 = 2.2;

/// In paint order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Faint,
    /// A held message, or a changed one's old way.
    Dashed,
    Plain,
    Strong,
}

/// An arrow on the stage, in CSS pixels.
#[derive(Clone, Copy, Debug)]
struct Stroke {
    tail: PointF,
    tip: PointF,
    has_head: bool,
    weight: Weight,
    hue: Hue,
}

#[derive(Debug)]
pub(super) struct InFlight {
    flight: Rc<Flight>,
    /// Its arrow if it arrived next.
    whole: Stroke,
}

/// Draws what lies between two edges. Arrows that look alike share their paths, which keeps the page's frames cheap.
fn shapes(layout: &Layout, [left, right]: [f64; 2], strokes: &[Stroke]) -> Vec<Shape> {
    let mut kinds: Vec<(Weight, Hue, String, String)> = Vec::new();
    for &Stroke { tail, tip, has_head, weight, hue } in strokes {
        if tip.x <= left || tail.x >= right || tip.x <= tail.x {
            continue;
        }
        let at_x = |x: f64| tail.towards(tip, (x - tail.x) / (tip.x - tail.x));
        let route = Route { from: at_x(tail.x.max(left)), to: at_x(tip.x.min(right)) };
        let at = kinds.iter().position(|it| (it.0, it.1) == (weight, hue)).unwrap_or_else(|| {
            kinds.push((weight, hue, String::new(), String::new()));
            kinds.len() - 1
        });
        let (.., lines, heads) = &mut kinds[at];
        let (length, mut neck) = (HEAD * layout.scale, route.to);
        if has_head && tip.x <= right {
            let barb = |side: f64| route.beside(tip, -length, 0.42 * side * length).point();
            *heads += &polyline(&[barb(1.0), tip.point(), barb(-1.0)]);
            neck = route.beside(tip, -0.9 * length, 0.0);
        }
        if tail.x >= left && weight > Weight::Faint {
            add_dot(heads, tail.point(), layout.units(TAIL));
        }
        *lines += &polyline(&[route.from.point(), neck.point()]);
    }
    kinds.order_by_key(|it| it.0);
    let shape = |(weight, hue, lines, heads): (Weight, Hue, String, String)| {
        let (line, head) = match weight {
            Weight::Faint => (Role::FaintLine, Role::Faint),
            Weight::Dashed => (Role::ThinDashes, Role::Faint),
            Weight::Plain => (Role::ThinLine, Role::Solid),
            Weight::Strong => (Role::Line, Role::Solid),
        };
        Shape { hue, marks: vec![line.path(lines), head.path(heads)] }
    };
    kinds.into_iter().map(shape).collect()
}

impl Diagram {
    /// Draws each message in flight as far as it has come.
    pub fn growing_arrows(&self, layout: &Layout, now: SimTime) -> Rc<[Shape]> {
        let grown = |InFlight { flight, whole }: &InFlight| {
            let part = f64::from(flight.gone_at(now)) / f64::from(Flight::WHOLE_WAY);
            // A slow message keeps up with the events that overtake it.
            let lag = (1.0 - part) * SLANT * layout.scale;
            Stroke {
                tip: PointF { x: whole.tip.x - lag, ..whole.tail.towards(whole.tip, part) },
                ..*whole
            }
        };
        let edges =
            [self.parts.window.left, self.parts.window.right()].map(|x| f64::from(x) / 10.0);
        shapes(layout, edges, &Vec::from_iter(self.in_flight.iter().map(grown))).into()
    }
}

impl Painter<'_> {
    pub fn draw_arrows(&mut self) -> (Vec<SequenceArrow>, Vec<InFlight>) {
        let (layout, window) = (self.labels.layout, self.window);
        let (mut arrows, mut in_flight, mut strokes) = (Vec::new(), Vec::new(), Vec::new());
        for (at, passage) in self.labels.chronicle.passages.iter().enumerate() {
            if !overlaps(passage.span, &self.visible) || passage.appears >= window.columns.end {
                continue;
            }
            let Some(mut stroke) = self.stroke(at, passage) else { continue };
            strokes.extend(self.ghost(passage, stroke));
            let Some(column) = window.end_of(passage.span) else {
                let flight = self.labels.moment.history.world().in_hand(passage.flight.id);
                // Without one, it waits at a paused node or in a queue.
                let is_moving = flight.is_some_and(|it| it.ends_at.is_some());
                stroke.weight = if is_moving { Weight::Plain } else { Weight::Dashed };
                in_flight.push(InFlight {
                    flight: Rc::clone(flight.unwrap_or(&passage.flight)),
                    whole: stroke,
                });
                continue;
            };
            if let Some(loss) = passage.loss {
                stroke = self.cross_out(stroke, loss, column);
            }
            strokes.push(stroke);
            arrows.push(SequenceArrow {
                message: passage.flight.id.0,
                from: end(passage.flight.envelope.from),
                to: end(passage.flight.envelope.to),
                tail: stroke.tail.point(),
                head: stroke.tip.point(),
                is_lost: passage.loss.is_some(),
                is_faint: stroke.weight == Weight::Faint,
            });
        }
        self.arrows =
            shapes(layout, [window.left, window.right].map(|x| x * layout.scale), &strokes);
        (arrows, in_flight)
    }

    /// Returns the arrow from lane to lane, as if the message arrived.
    fn stroke(&self, at: usize, passage: &Passage) -> Option<Stroke> {
        let (envelope, window) = (&passage.flight.envelope, self.window);
        let downward =
            (self.lanes.get(envelope.to)?.middle - self.lanes.get(envelope.from)?.middle).signum();
        let (start, ended) = (window.tail(at, passage.span), window.end_of(passage.span));
        let end = ended.map_or((start + SLANT).max(window.now() + STEP), |column| window.x(column));
        let tail = self.edge(passage, envelope.from, passage.span.start, downward)?;
        let tip =
            self.edge(passage, envelope.to, ended.unwrap_or(window.columns.end - 1), -downward)?;
        let [tail, tip] = [(start, tail), (end, tip)].map(|it| PointF::from(self.top.point(it)));
        let hue = self.hue(&envelope.message);
        Some(Stroke { tail, tip, has_head: true, weight: self.weight(passage, hue), hue })
    }

    /// Returns the height at which an arrow touches a band or a bar. `side` is 1 for its bottom, and -1 for its top.
    fn edge(&self, passage: &Passage, owner: Endpoint, column: usize, side: f64) -> Option<f64> {
        let (lane, chronicle) = (self.lanes.get(owner)?, self.labels.chronicle);
        if let Endpoint::Node(node) = owner {
            let [before, after] =
                [column.saturating_sub(1), column].map(|it| self.band_height(node, it));
            return Some(lane.middle + side * before.max(after) / 2.0);
        }
        let call = passage.flight.envelope.message.op().and_then(|op| chronicle.call_of(op));
        Some(lane.middle_of_bar(call.map_or(0, |at| chronicle.calls[at].row)) + side * BAR / 2.0)
    }

    fn hue(&self, message: &Message) -> Hue {
        let is_write =
            message.op().is_some_and(|op| self.labels.chronicle.colors.contains_key(&op));
        match (message, message.record().map(|it| &it.siblings[..])) {
            (Message::Request(request), _) => self.labels.hue(request.op),
            // A put's reply is only an acknowledgment, whichever copy it has.
            (Message::Reply(_), _) if is_write => Hue::Neutral,
            (_, Some([only])) => self.labels.hue(only.origin),
            _ => Hue::Neutral,
        }
    }

    pub fn has_mattered(&self, passage: &Passage) -> bool {
        passage.has_counted
            || passage.has_changed_copy
            || passage.loss.is_some()
            || passage.answered.is_some_and(|column| column < self.window.columns.end)
            || matches!(passage.flight.envelope.message, Message::Request(_) | Message::Reply(_))
            || self
                .labels
                .moment
                .extras
                .sequence
                .ghost
                .is_some_and(|it| it.message == passage.flight.id.0)
    }

    fn weight(&self, passage: &Passage, hue: Hue) -> Weight {
        if !self.has_mattered(passage) {
            Weight::Faint
        } else if passage.has_counted || matches!(hue, Hue::Version(_)) {
            Weight::Strong
        } else {
            Weight::Plain
        }
    }

    /// Ends an arrow on the first line of the partition that stopped it, or else just before its receiver.
    fn cross_out(&mut self, stroke: Stroke, loss: Loss, column: usize) -> Stroke {
        let (layout, x) = (self.labels.layout, self.window.x(column));
        let [from, to] = [stroke.tail.y, stroke.tip.y].map(|y| y / layout.scale);
        let partitions = self.labels.chronicle.partitions.iter();
        let standing =
            partitions.filter(|it| loss == Loss::Partition && overlaps(it.span, &(column..column)));
        let mut lines = standing
            .flat_map(|it| self.lines(it))
            .filter(|y| from.min(to) < *y && *y < from.max(to));
        let line = if from < to { lines.next() } else { lines.next_back() };
        let y = line.unwrap_or(to - (to - from).signum() * (CROSS + 1.0));
        let tip = self.top.point((x, y));
        if self.visible.contains(&column) {
            self.top.cast(cross(layout, tip).into());
            self.taken.push(Slot::around((x, y), 2.0 * CROSS, 2.0 * CROSS));
        }
        Stroke { tip: tip.into(), has_head: false, ..stroke }
    }

    /// Returns a changed message's old arrow, which ends among the events of its old time.
    fn ghost(&self, passage: &Passage, stroke: Stroke) -> Option<Stroke> {
        let ghost = self
            .labels
            .moment
            .extras
            .sequence
            .ghost
            .filter(|it| it.message == passage.flight.id.0)?;
        let columns = &self.labels.chronicle.columns[..self.window.columns.end];
        let before = columns.partition_point(|it| it.at < ghost.arrived).saturating_sub(1);
        let scale = self.labels.layout.scale;
        let x = (stroke.tail.x + SLANT * scale).max((self.window.x(before) + STEP) * scale);
        Some(Stroke { tip: PointF { x, ..stroke.tip }, weight: Weight::Dashed, ..stroke })
    }
}
