//! Places the sentence, the lanes and the ladder. Time runs to the right if the bars fit, and downward otherwise,
//! because only the stage's height can grow. Sizes are in unscaled CSS pixels.

use super::bars::Bar;
use super::{Subject, axis, ladder, replicas};
use crate::checked::narrow;
use crate::depiction::{Area, HistoryFocus, Point};
use crate::projection::layout::Layout;
use crate::projection::typeset::Font;
use crate::text::page::history as words;

/// The height of a line of text.
pub(super) const LINE: f64 = 15.0;
pub(super) const CAPTION_LINE: f64 = 18.0;
/// The space between a bar's outline and its label. The disc with the request's number reaches into it.
pub(super) const PADDING: f64 = 11.0;
/// The size of the area in which the pointer can grab a knob. A knob is the handle for dragging the start or end of a
/// request's bar.
pub(super) const KNOB: f64 = 24.0;
const GAP: f64 = 8.0;
const LABEL_MAX: f64 = 230.0;
/// The minimum and maximum width of a column of bars, in unscaled CSS pixels.
const COLUMN: (f64, f64) = (64.0, 200.0);
/// The width up to which a bar grows, unless its text needs more. The rest of its column is left for the arrows between
/// bars.
const BAR_WIDE: f64 = 124.0;
const GUTTER: f64 = 26.0;
/// The minimum and maximum space between two rows of bars, in unscaled CSS pixels.
const BETWEEN: (f64, f64) = (14.0, 46.0);

const NARROW: f64 = 480.0;

/// The texts that a request's bar shows. The choice depends on how much room the bar has.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Texts {
    /// The bar's label, above a note on the nodes that served the request.
    Note,
    /// The bar's label, with the names of the nodes that served the request.
    Nodes,
    Label,
    /// The bar's label, broken into two lines.
    Halves,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Time {
    /// Time runs to the right, and the replicas' bands are below the lanes.
    AboveReplicas,
    Right,
    Down,
}

#[derive(Clone, Copy)]
struct Detail {
    time: Time,
    texts: Texts,
}

/// The levels of detail that also show the replicas' data. To fit one of them, the drawing may be scaled down, but its area
/// may not grow.
const WITH_REPLICAS: [Detail; 2] = [
    Detail { time: Time::AboveReplicas, texts: Texts::Note },
    Detail { time: Time::AboveReplicas, texts: Texts::Nodes },
];
const DETAILS: [Detail; 7] = [
    Detail { time: Time::Right, texts: Texts::Note },
    Detail { time: Time::Right, texts: Texts::Nodes },
    Detail { time: Time::Right, texts: Texts::Label },
    Detail { time: Time::Right, texts: Texts::Halves },
    Detail { time: Time::Down, texts: Texts::Note },
    Detail { time: Time::Down, texts: Texts::Nodes },
    Detail { time: Time::Down, texts: Texts::Label },
];

pub(super) struct PlacedBar {
    /// The bar's index among all bars.
    pub at: usize,
    pub area: Area,
    pub lines: Vec<String>,
    pub note: Option<String>,
}

impl PlacedBar {
    /// Fits a bar's texts into the width `room`. `all` has the words of every bar, so that a shortened text can be kept
    /// distinct from them. The bar's area is set later.
    fn of(layout: &Layout, bar: &Bar, all: &[&str], at: usize, texts: Texts, room: i32) -> Self {
        let font = label_font(layout);
        let named = if texts == Texts::Nodes {
            Some(words::with_nodes(&bar.label(), &bar.nodes))
        } else {
            None
        };
        let whole = named.into_iter().chain([bar.label()]).find(|it| font.width(it) <= room);
        let halves = bar
            .words
            .iter()
            .filter(|it| !it.is_empty())
            .map(|it| font.shortened_among(it, all, room));
        let lines = match whole {
            Some(line) if texts != Texts::Halves => vec![line],
            _ => halves.collect(),
        };
        let notes = Vec::from_iter([&bar.note, &bar.nodes].into_iter().filter(|it| !it.is_empty()));
        let note = (texts == Texts::Note && !bar.note.is_empty())
            .then(|| layout.fitted(note_font(layout), &notes, room));
        Self { at, area: Area::default(), lines, note }
    }
}

#[derive(Default)]
pub(super) struct Parts {
    pub is_upright: bool,
    pub has_knobs: bool,
    pub caption: Vec<(String, Point)>,
    pub faults: Vec<(String, Point)>,
    pub remarks: Vec<(String, Point)>,
    pub bars: Vec<PlacedBar>,
    /// Each client's index, and the area for its name.
    pub names: Vec<(usize, Area)>,
    pub tracks: Vec<[Point; 2]>,
    /// The client's index for each track (a row of request bars). A client has several tracks if its requests overlap.
    pub clients: Vec<usize>,
    /// The area below the lanes that shows the replicas' data.
    pub replicas: Area,
    /// Where the arrow of time ends.
    pub axis: Point,
    pub rungs: Vec<Area>,
}

pub(super) fn label_font(layout: &Layout) -> Font {
    layout.font(12.5, 650)
}

pub(super) fn note_font(layout: &Layout) -> Font {
    layout.font(11.0, 500)
}

pub(super) fn name_font(layout: &Layout) -> Font {
    layout.font(13.5, 700)
}

pub(super) fn caption_font(layout: &Layout) -> Font {
    layout.font(13.5, 650)
}

pub(super) fn place(
    stage: &Layout,
    subject: &Subject,
    shown: &[usize],
    focus: &HistoryFocus,
) -> Option<(Layout, Parts)> {
    let has_knobs = focus.is_editable && subject.bars.has_times;
    let sentence = match subject.proof() {
        Some(proof) if focus.has_caption => &*proof.sentence,
        _ => "",
    };
    let faults = subject.bars.faults.join(" ");
    let remarks = remarks(subject, shown.len());
    let attempt = |layout: &mut Layout, detail: Detail| {
        let whole = layout.region;
        let gap = layout.units(GAP);
        let caption = caption_font(layout).lines(sentence, whole.width);
        // The sentence's room is kept while a question hides it.
        let lines = if focus.has_caption { caption.len().max(2) } else { 0 };
        let above =
            narrow::<i32>(lines) * layout.units(CAPTION_LINE) + if lines > 0 { gap } else { 0 };
        let size = ladder::size(layout, subject);
        let width = whole.width - size.beside;
        let [faults, remarks] = [(label_font(layout), &faults), (note_font(layout), &remarks)]
            .map(|(font, text)| if text.is_empty() { Vec::new() } else { font.lines(text, width) });
        let line = layout.units(LINE);
        let reserved = subject.ending.as_ref().map_or(0, |it| it.fault_lines);
        let heading = narrow::<i32>(faults.len().max(reserved) + remarks.len()) * line;
        let lanes = Lanes::measure(layout, subject, shown, detail, has_knobs, width)?;
        let lacking = above + (heading + lanes.height + size.below).max(size.height) - whole.height;
        if lacking > 0 {
            if !layout.may_grow || detail.time == Time::AboveReplicas {
                return None;
            }
            layout.grow(lacking);
        }
        let body = Area { top: whole.top + above, height: layout.region.height - above, ..whole };
        let height = body.height - heading - size.below;
        let room = Area { top: body.top + heading, width, height, ..body };
        let rows = |lines: Vec<&str>, top: i32, height: i32| {
            let place = |row: i32| Point { x: whole.left, y: top + row * height + height / 2 };
            Vec::from_iter(lines.into_iter().map(str::to_owned).zip((0..).map(place)))
        };
        Some(Parts {
            caption: rows(caption, whole.top, layout.units(CAPTION_LINE)),
            remarks: rows(remarks, body.top + narrow::<i32>(faults.len()) * line, line),
            faults: rows(faults, body.top, line),
            rungs: ladder::place(
                layout,
                subject,
                body,
                focus.has_caption || !focus.rungs.is_empty(),
            ),
            has_knobs,
            ..lanes.place(layout, room)
        })
    };
    // Some histories of three clients fit a phone only downward, and a lesson keeps one direction.
    let is_narrated = !focus.rungs.is_empty() && !focus.has_caption;
    if is_narrated && subject.bars.clients.len() > 2 && stage.size.width < stage.units(NARROW) {
        let downward = Vec::from_iter(DETAILS.into_iter().filter(|it| it.time == Time::Down));
        return stage.fit(&downward, 1, attempt);
    }
    if subject.replicas.is_some()
        && let Some(fitted) = stage.fit(&WITH_REPLICAS, 1, attempt)
    {
        return Some(fitted);
    }
    stage.fit(&DETAILS, 1, attempt)
}

/// Returns the notes above the History view's lanes, such as that some requests are left out. `shown` is the number of
/// requests that are drawn.
fn remarks(subject: &Subject, shown: usize) -> String {
    let count = subject.bars.all.len();
    let mut remarks = Vec::from_iter(subject.bars.remark.iter().cloned());
    if shown < count {
        remarks.push(words::undrawn(shown, count));
    }
    if count == 0 && subject.ending.is_none() {
        remarks.push(words::EMPTY.to_owned());
    }
    remarks.join(" ")
}

/// Returns two parallel lists. The first has the bars that need a place reserved. The second has the index of the bar drawn
/// in each place, or `None` if the place stays empty.
fn slots<'a>(subject: &'a Subject, shown: &[usize]) -> (Vec<&'a Bar>, Vec<Option<usize>>) {
    let all = &subject.bars.all;
    match subject.ending.as_ref().filter(|_| shown.len() == all.len()) {
        Some(ending) => {
            ending.bars.iter().map(|bar| (bar, all.iter().position(|it| it.op == bar.op))).unzip()
        }
        None => shown.iter().map(|at| (&all[*at], Some(*at))).unzip(),
    }
}

/// A layout of the lanes and their bars, with every bar at its smallest size.
struct Lanes {
    is_upright: bool,
    bars: Vec<(PlacedBar, axis::Stretch)>,
    /// The client's index for each track (a row of request bars). A client has several tracks if its requests overlap.
    tracks: Vec<usize>,
    /// The room for the clients' names, measured along the time axis.
    head: i32,
    length: i32,
    thickness: i32,
    /// The space between two columns of bars.
    between: i32,
    /// The part of `height` that is reserved for showing what the replicas hold.
    foot: i32,
    height: i32,
}

impl Lanes {
    fn measure(
        layout: &Layout,
        subject: &Subject,
        shown: &[usize],
        Detail { time, texts }: Detail,
        has_knobs: bool,
        width: i32,
    ) -> Option<Self> {
        let is_upright = time == Time::Down;
        let (bars, drawn) = slots(subject, shown);
        let lanes = if subject.bars.has_idle_lanes { subject.bars.clients.len() } else { 0 };
        let (tracks, of_bar) = axis::tracks(&bars, lanes);
        let font = label_font(layout);
        let [gap, line, padding, gutter] = [GAP, LINE, PADDING, GUTTER].map(|it| layout.units(it));
        let count = narrow::<i32>(tracks.len()).max(1);
        let pitch = ((width - gutter) / count).min(layout.units(COLUMN.1));
        let widest = bars
            .iter()
            .map(|bar| font.width(&bar.label()) + padding + gap)
            .fold(layout.units(BAR_WIDE), i32::max);
        let between = (pitch - widest).clamp(2 * gap, layout.units(BETWEEN.1));
        let column = pitch - between;
        let room = if is_upright { column - padding - gap / 2 } else { layout.units(LABEL_MAX) };
        let all =
            Vec::from_iter(subject.bars.all.iter().flat_map(|bar| &bar.words).map(String::as_str));
        let written = |bar: &Bar, at| PlacedBar::of(layout, bar, &all, at, texts, room);
        let current = |at: usize| written(&subject.bars.all[at], at);
        let placed = Vec::from_iter(drawn.into_iter().map(|at| at.map(current)));
        let ending = bars.iter().filter(|_| subject.ending.is_some());
        let ending = Vec::from_iter(ending.map(|bar| written(bar, 0)));
        let forms = || placed.iter().enumerate().map(|(at, it)| it.iter().chain(ending.get(at)));
        let height = |bar: &PlacedBar| {
            narrow::<i32>(bar.lines.len() + usize::from(bar.note.is_some())) * line
        };
        let length = |bar: &PlacedBar| {
            let note = bar.note.as_ref().map_or(0, |it| note_font(layout).width(it));
            let widest = bar.lines.iter().map(|it| font.width(it)).fold(note, i32::max);
            let least = layout.units(if has_knobs { 2.0 * KNOB } else { KNOB });
            least.max(if is_upright { height(bar) + gap } else { widest + 3 * gap / 2 })
        };
        let lengths = Vec::from_iter(forms().map(|it| it.map(length).fold(0, i32::max)));
        let stretches = axis::stretches(&bars, of_bar, &lengths, 3 * gap / 4);
        let length = stretches.iter().map(|it| it.end).max().unwrap_or(0);
        let names = tracks.iter().map(|it| name_font(layout).width(&subject.bars.clients[*it]));
        let foot = if time == Time::AboveReplicas { replicas::height(layout, subject) } else { 0 };
        let (head, thickness, height) = match is_upright {
            true => (line + gap, column, line + gap + length + gap),
            false => {
                let thickness =
                    forms().flatten().map(height).max().unwrap_or(line) + 2 * padding - gap / 2;
                let head = names.max().unwrap_or(0).min(width / 4) + gap;
                (head, thickness, count * (thickness + layout.units(BETWEEN.0)) + foot + line)
            }
        };
        let fits =
            if is_upright { pitch >= layout.units(COLUMN.0) } else { head + length <= width };
        let bars = placed.into_iter().zip(stretches).filter_map(|it| Some((it.0?, it.1)));
        fits.then_some(Self {
            is_upright,
            bars: bars.collect(),
            tracks,
            head,
            length,
            thickness,
            between,
            foot,
            height,
        })
    }

    fn place(self, layout: &Layout, room: Area) -> Parts {
        let Self { is_upright, head, thickness, foot, .. } = self;
        let [gap, line, gutter] = [GAP, LINE, GUTTER].map(|it| layout.units(it));
        let count = narrow::<i32>(self.tracks.len()).max(1);
        // Both are measured from the room's corner: along the time axis, and across it.
        let (along, pitch, first) = match is_upright {
            true => (room.height - gap, thickness + self.between, gutter + self.between / 2),
            false => {
                let height = room.height - foot - line;
                let pitch = (height / count).min(thickness + layout.units(BETWEEN.1));
                (room.width, pitch, (height - count * pitch + pitch - thickness) / 2)
            }
        };
        let area = |start: i32, length: i32, track: usize| {
            let across = first + narrow::<i32>(track) * pitch;
            let (left, top, width, height) = if is_upright {
                (across, start, thickness, length)
            } else {
                (start, across, length, thickness)
            };
            Area { left: room.left + left, top: room.top + top, width, height }
        };
        let length = (along - head).min(self.length * if is_upright { 3 } else { 5 } / 2);
        let stretched = |place: i32| {
            head + narrow::<i32>(
                i64::from(place) * i64::from(length) / i64::from(self.length.max(1)),
            )
        };
        let bar = |(bar, stretch): (PlacedBar, axis::Stretch)| {
            let start = stretched(stretch.start);
            let end = stretched(stretch.end);
            PlacedBar { area: area(start, end - start, stretch.track), ..bar }
        };
        let tracks = 0..self.tracks.len();
        let firsts =
            tracks.clone().filter(|at| *at == 0 || self.tracks[at - 1] != self.tracks[*at]);
        let lowest =
            room.top + first + (count - 1) * pitch + thickness + layout.units(BETWEEN.0) / 2;
        Parts {
            is_upright,
            names: firsts.map(|at| (self.tracks[at], area(0, head - gap, at))).collect(),
            tracks: tracks
                .map(|at| [head - gap / 2, along].map(|end| area(end, 0, at).middle()))
                .collect(),
            axis: match is_upright {
                true => Point { x: room.left + gutter / 2, y: room.top + head + 2 * line },
                false => Point { x: room.right(), y: lowest + foot + line / 2 },
            },
            replicas: Area { top: lowest, height: foot, ..room },
            clients: self.tracks,
            bars: self.bars.into_iter().map(bar).collect(),
            ..Parts::default()
        }
    }
}
