//! What each replica of one key held, as bands on the requests' time axis. An arrow leads from a band to each
//! read that it answered. Sizes are in unscaled CSS pixels.

mod held;

use super::Subject;
use super::place::{self, Parts};
use crate::checked::narrow;
use crate::depiction::{Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape};
use crate::projection::layout::Layout;
use crate::projection::views::sheet::{add, arrow};
use crate::sort::Sorted;
use crate::text::page::history as words;
pub(super) use held::Replicas;
use held::{Holding, State};

/// The height of the strip that shows one replica's data.
const BAND: f64 = 16.0;
/// The space below a replica's strip.
const GAP: f64 = 2.0;
/// The room for arrowheads above the first replica's strip.
const ABOVE: f64 = 4.0;
const DOT: f64 = 3.5;

pub(super) fn height(layout: &Layout, subject: &Subject) -> i32 {
    let height = |it: &Replicas| narrow::<i32>(it.bands.len()) * layout.units(BAND + GAP);
    subject.replicas.as_ref().map_or(0, |it| layout.units(ABOVE) + height(it))
}

/// The events that begin or end a bar, as (event number, position on the time axis), in ascending order.
struct Ticks(Vec<(u64, i32)>);

impl Ticks {
    fn of(subject: &Subject, parts: &Parts, now: u32) -> Self {
        let mut ticks = Vec::new();
        for placed in &parts.bars {
            let bar = &subject.bars.all[placed.at];
            ticks.push((bar.call, placed.area.left));
            ticks.extend(bar.end.map(|end| (end, placed.area.right())));
        }
        ticks.order();
        let last = ticks.last().map_or(0, |it| it.0).max(now.into());
        ticks.extend(parts.bars.iter().map(|it| (last + 1, it.area.right())).max());
        Self(ticks)
    }

    /// Returns an event's position on the time axis, interpolated between the ticks before and after it.
    fn place(&self, event: u32) -> i32 {
        let event = u64::from(event);
        let next = self.0.partition_point(|it| it.0 <= event);
        match (next.checked_sub(1).map(|at| self.0[at]), self.0.get(next)) {
            (Some((from, left)), Some(&(to, right))) => {
                let part = i64::from(right - left) * narrow::<i64>(event - from);
                left + narrow::<i32>(part / narrow::<i64>(to - from))
            }
            (Some((_, place)), None) | (None, Some(&(_, place))) => place,
            (None, None) => 0,
        }
    }
}

pub(super) fn draw(layout: &Layout, subject: &Subject, parts: &Parts, drawing: &mut Drawing) {
    let room = parts.replicas;
    let Some(replicas) = subject.replicas.as_ref().filter(|_| room.height > 0) else { return };
    let ticks = Ticks::of(subject, parts, replicas.now);
    let row = |band: usize| Area {
        top: room.top + layout.units(ABOVE) + narrow::<i32>(band) * layout.units(BAND + GAP),
        height: layout.units(BAND),
        ..room
    };
    // Each answer's band, and the two ends of its arrow.
    let answers = Vec::from_iter(replicas.answers.iter().filter_map(|answer| {
        let bar = parts.bars.iter().find(|it| it.at == answer.request)?.area;
        let inset = layout.units(9.0).min(bar.width / 2);
        // The arrow may avoid the bar's corner, but has to start from the copy that was read.
        let holdings = &replicas.bands[answer.band].holdings;
        let read = holdings.iter().find(|it| it.events.contains(&answer.event))?;
        let [first, last] = [read.events.start, read.events.end].map(|it| ticks.place(it));
        let x = ticks.place(answer.event).clamp(bar.left + inset, bar.right() - inset);
        let x = x.clamp(first, last);
        let tip = Point { x, y: bar.bottom() + layout.units(2.0) };
        Some((answer.band, Point { x, y: row(answer.band).middle().y }, tip))
    }));
    let left = ticks.place(0);
    for (at, band) in replicas.bands.iter().enumerate() {
        let (font, gap) = (layout.font(12.0, 700), layout.units(6.0));
        let name = font.name_among(&band.name, &layout.node_names, left - gap - room.left);
        let end = Point { x: left - gap, y: row(at).middle().y };
        add(
            &mut drawing.above,
            Hue::Neutral,
            Mark::Text(font.label(&name, end, Anchor::End, Role::Ink)),
        );
        let crossings = Vec::from_iter(answers.iter().filter(|it| it.0 >= at).map(|it| it.1.x));
        for holding in &band.holdings {
            let [left, right] =
                [holding.events.start, holding.events.end].map(|it| ticks.place(it));
            let area = Area { left, width: right - left, ..row(at) };
            let end = (holding.events.end == replicas.now).then_some(room.right());
            draw_holding(layout, subject, holding, area, end, &crossings, drawing);
        }
    }
    for (_, tail, tip) in answers {
        let size = layout.units(2.0 * DOT);
        let mut marks = Vec::from(arrow(layout, tail, tip, Role::ThinLine));
        marks.push(Role::Solid.boxed(Area::around(tail, size, size), size / 2));
        drawing.below.push(Shape { hue: Hue::Neutral, marks });
    }
    let at = Point { x: left, y: parts.axis.y };
    let heading = place::note_font(layout).label(words::REPLICAS, at, Anchor::Start, Role::Muted);
    add(&mut drawing.above, Hue::Neutral, Mark::Text(heading));
}

/// Draws one segment of a replica's strip: a period in which the replica holds one value. The text goes in the widest part
/// that no arrow crosses. The last segment's text may instead go to its right, as far as `end`.
fn draw_holding(
    layout: &Layout,
    subject: &Subject,
    holding: &Holding,
    area: Area,
    end: Option<i32>,
    crossings: &[i32],
    drawing: &mut Drawing,
) {
    if area.width <= 0 {
        return;
    }
    let own = holding.written_by.map_or(Hue::Neutral, |at| subject.bars.all[at].hue());
    let (hue, role) = match holding.state {
        State::Down => (Hue::Bad, Role::Ghost),
        State::Lagging => (Hue::Warning, Role::Soft),
        State::Unconfirmed => (own, Role::Ghost),
        State::Current if holding.written_by.is_none() => (own, Role::Panel),
        State::Current => (own, Role::Wash),
    };
    add(&mut drawing.below, hue, role.boxed(area, layout.units(3.0).min(area.width / 2)));
    let (font, margin) = (layout.font(11.5, 650), layout.units(6.0));
    let mut edges = vec![area.left, area.right()];
    edges.extend(crossings.iter().filter(|x| (area.left..area.right()).contains(x)));
    edges.order();
    let inside = edges.windows(2).map(|it| (it[0], it[1])).max_by_key(|(from, to)| to - from);
    let texts = holding.texts(end.is_some());
    let fitted =
        inside.into_iter().chain(end.map(|end| (area.right(), end))).find_map(|(from, to)| {
            Some((from, texts.iter().find(|it| font.width(it) <= to - from - 2 * margin)?))
        });
    let Some((from, text)) = fitted else { return };
    let role = if hue == Hue::Neutral { Role::Muted } else { Role::Hued };
    let at = Point { x: from + margin, y: area.middle().y };
    add(&mut drawing.above, hue, Mark::Text(font.label(text, at, Anchor::Start, role)));
}
