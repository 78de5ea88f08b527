//! The Load view: one bar for each node, with its queue above it. Beside the bars it can show the same run
//! with one leader, or the plot of visits against nodes.

mod bars;
mod columns;
mod plot;

use super::sheet::{take_top, text};
use super::{Arranged, Memo, ViewMoment};
use crate::depiction::{Area, Drawing, Hue, Load, Mark, Omit, Shape};
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{ClientStyle, Layout};
use crate::projection::load::{load, scored};
use crate::text::page::{load as words, scale};
use bars::Chart;
use columns::Columns;

/// The view's smallest font size. Like all sizes in this view, it's in unscaled CSS pixels.
const LETTERS: f64 = 12.0;
/// The height of a line of text.
const LINE: f64 = 19.0;
/// The minimum width, in unscaled CSS pixels, at which the Load view draws two pictures side by side.
const WIDE: f64 = 560.0;
/// The plot's least height.
const PLOT: f64 = 130.0;

#[derive(Clone, Copy)]
struct Detail {
    /// Whether two systems' charts are drawn one above the other, which makes their bars easier to compare.
    is_stacked: bool,
    has_reason: bool,
    has_footer: bool,
    /// The bars' least height.
    bars: f64,
}

const FULL: Detail = Detail { is_stacked: true, has_reason: true, has_footer: true, bars: 60.0 };
const LOW: Detail = Detail { has_footer: false, bars: 40.0, ..FULL };
/// The levels of detail, the fullest first. Captions are dropped before the bars get very short.
const DETAILS: [Detail; 7] = [
    Detail { bars: 120.0, ..FULL },
    FULL,
    Detail { bars: 40.0, ..FULL },
    LOW,
    Detail { is_stacked: false, ..FULL },
    Detail { is_stacked: false, ..LOW },
    Detail { is_stacked: false, has_reason: false, bars: 30.0, ..LOW },
];

#[derive(Clone, Copy, Debug, PartialEq)]
struct Wanted {
    has_score: bool,
    has_leader_replay: bool,
    has_plot: bool,
    /// Whether text outside this view already says how many shoppers come.
    is_narrated: bool,
}

#[derive(Clone, Debug, Default)]
struct Places {
    own: Columns,
    leader_replay: Columns,
    plot: Area,
}

#[derive(Debug, Default)]
pub(super) struct LoadCache(Memo<(Layout, Wanted), Option<(Layout, Places)>>);

fn place(layout: &mut Layout, wanted: Wanted, detail: Detail) -> Option<Places> {
    if !layout.has_senders && (wanted.is_narrated || !detail.has_footer) {
        layout.clients.clear();
    }
    layout.place_clients(ClientStyle::Line)?;
    let mut places = Places { own: Columns::with_discs(), ..Places::default() };
    let pair =
        |is_stacked: bool, parts| match is_stacked || layout.region.width < layout.units(WIDE) {
            true => Block::column(layout.units(4.0), parts),
            false => Block::row(layout.units(24.0), parts),
        };
    let mut all = places.own.block(layout, detail, wanted.has_score);
    if wanted.has_leader_replay {
        all = pair(detail.is_stacked, vec![places.leader_replay.block(layout, detail, true), all]);
    }
    if wanted.has_plot {
        all = pair(
            false,
            vec![all, Block::leaf(0..=ALL, layout.units(PLOT)..=ALL).at(&mut places.plot)],
        );
    }
    layout.arrange(all)?;
    Some(places)
}

pub(super) fn draw(
    moment: ViewMoment<'_>,
    stage: &Layout,
    cache: &mut LoadCache,
) -> Option<Arranged> {
    let ViewMoment { history, selection, extras, .. } = moment;
    let is_narrated = !selection.offers_settings;
    let (focus, has_score) = (&extras.focus, extras.focus.chart.is_some());
    let wanted = Wanted {
        has_score,
        has_leader_replay: extras.leader_replay.is_some(),
        has_plot: extras.plot.is_some(),
        is_narrated,
    };
    let fit = |(stage, _): &(Layout, Wanted)| {
        stage.fit(&DETAILS, 1, |layout, detail| place(layout, wanted, detail))
    };
    let (mut layout, Places { own: mut columns, leader_replay: mut of_leader_replay, plot: room }) =
        cache.0.get((stage.clone(), wanted), fit)?;
    let (own, mut drawing) =
        (if has_score { scored(history, focus) } else { load(history) }, Drawing::default());
    let mut description = words::description(&own);
    if let Some(plot) = &extras.plot {
        plot::draw(plot, &layout, room, &mut drawing);
        description = format!("{description} {}", scale::description(plot));
    }
    let is_split = !history.world().faults().cuts.is_empty();
    let story = |load: &Load| {
        let is_told = load.has_capacity() && !moment.omitted.has(Omit::Verdict);
        // The workbench's headline already says what becomes of the visits.
        let reason = is_told.then(|| words::reason(load, is_narrated && !has_score));
        if is_split { Some(words::split()) } else { reason }
    };
    let mut title = None;
    if let Some((preset, leader_replay)) = &extras.leader_replay {
        of_leader_replay.divide(&layout, leader_replay.nodes.len());
        let title_of_leader_replay = words::leader_replay_title();
        Chart { load: leader_replay, layout: &layout, columns: &of_leader_replay, is_split, focus }
            .draw(Some(&title_of_leader_replay), story(leader_replay), &mut drawing);
        description = format!(
            "{title_of_leader_replay}: {} {description}",
            words::description(leader_replay)
        );
        title = Some(words::own_title(preset));
    }
    columns.divide(&layout, own.nodes.len());
    Chart { load: &own, layout: &layout, columns: &columns, is_split, focus }.draw(
        title.as_deref(),
        story(&own),
        &mut drawing,
    );
    for (at, disc) in (0..).zip(&mut layout.nodes) {
        *disc = columns.name(at);
    }
    // Messages between the discs pass in front of the bars.
    layout.headroom = columns.bars.height.min(layout.units(50.0));
    drawing.description = format!("{}{description}", drawing.description).into();
    Some(Arranged::new(layout, drawing))
}

/// Takes a band off the bottom of an area.
fn take_bottom(area: &mut Area, height: i32) -> Area {
    area.height -= height;
    Area { top: area.bottom(), height, ..*area }
}

fn paint(drawing: &mut Drawing, hue: Hue, marks: impl IntoIterator<Item = Mark>) {
    drawing.below.push(Shape { hue, marks: marks.into_iter().collect() });
}
