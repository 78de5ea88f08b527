//! The Load view: one bar for each node, with its queue above it. Beside the bars it can show the same run
//! with one leader, or the plot of visits against nodes.

mod bars;
mod columns;
mod plot;

use super::{Arranged, Moment, RingParts};
use crate::projection::layout::{Layout, MARGIN, clients, tenths};
use crate::projection::load::load;
use crate::projection::partition::Ground;
use crate::projection::typeset::Font;
use crate::scene::{Anchor, Area, CardForm, Drawing, Hue, Load, Mark, Point, Role, Shape};
use crate::text::page::{load as words, scale};
use bars::Chart;
use columns::Columns;

/// The stage at which the scale is 1. Like all sizes in this view, it's in unscaled CSS pixels.
const ORDINARY: (f64, f64) = (780.0, 400.0);
const SCALE_MAX: f64 = 1.3;
/// The view's smallest font size.
const LETTERS: f64 = 12.0;
/// The height of a line of text.
const LINE: f64 = 19.0;
/// Two pictures stand side by side from this width on.
const WIDE: f64 = 560.0;
/// Two systems' bars are easier to compare above each other, which takes this height.
const TALL: f64 = 380.0;

pub(super) fn draw(moment: Moment<'_>, around_ring: &Layout) -> Arranged {
    let Moment { history, selection, extras, .. } = moment;
    let mut layout = Layout { form: CardForm::Count, ..around_ring.clone() };
    let mut room = below_clients(&mut layout);
    let (own, mut drawing) = (load(history), Drawing::default());
    let mut description = words::description(&own);
    if let Some(plot) = &extras.plot {
        let is_wide = room.width >= layout.units(WIDE);
        let [bars, rest] = split(&layout, room, is_wide, if is_wide { 52 } else { 34 });
        plot::draw(plot, &layout, rest, &mut drawing);
        (room, description) = (bars, format!("{description} {}", scale::description(plot)));
    }
    // Nodes that join later have their columns from the start.
    let count = history.edge_world().hosts().len();
    let is_split = !history.world().faults().cuts.is_empty();
    let story = |load: &Load| {
        let is_told = load.has_capacity() && !selection.hides_verdict;
        // The workbench's headline already says what becomes of the visits.
        let reason = is_told.then(|| words::reason(load, !selection.offers_settings));
        if is_split { Some(words::split()) } else { reason }
    };
    let mut title = None;
    if let Some((preset, twin)) = &extras.twin {
        let is_wide = room.width >= layout.units(WIDE) && room.height < layout.units(TALL);
        let [first, second] = split(&layout, room, is_wide, 47);
        let (columns, title_of_twin) =
            (Columns::new(&layout, first, count, 2, false), words::twin_title());
        Chart { load: twin, layout: &layout, columns: &columns, is_split }.draw(
            Some(title_of_twin.clone()),
            story(twin),
            &mut drawing,
        );
        description = format!("{title_of_twin}: {} {description}", words::description(twin));
        (room, title) = (second, Some(words::own_title(preset)));
    }
    let columns = Columns::new(&layout, room, count, 1 + i32::from(title.is_some()), true);
    Chart { load: &own, layout: &layout, columns: &columns, is_split }.draw(
        title,
        story(&own),
        &mut drawing,
    );
    for (at, card) in (0..).zip(&mut layout.nodes) {
        *card = columns.name(at);
    }
    // Messages between the discs pass in front of the bars.
    layout.center = columns.bars.middle().into();
    drawing.description = description.into();
    Arranged {
        ring: RingParts::none(&layout),
        layout: layout.into(),
        drawing: drawing.into(),
        ground: Ground::Cards,
        headline: None,
    }
}

/// Sets the scale, lines the clients up at the top, and returns the room below them.
fn below_clients(layout: &mut Layout) -> Area {
    let stage = layout.stage().grown(-tenths(MARGIN));
    let grown = (f64::from(stage.width) / ORDINARY.0).min(f64::from(stage.height) / ORDINARY.1);
    layout.scale = (grown / 10.0).clamp(1.0, SCALE_MAX).max(layout.least_letters / LETTERS);
    let Some(strip) = clients::in_rows(stage, layout.clients.len(), layout.scale) else {
        return stage;
    };
    (layout.client_form, layout.clients) = (strip.form, strip.clients);
    let side = strip.rest.width / 60;
    Area { left: strip.rest.left + side, width: strip.rest.width - 2 * side, ..strip.rest }
}

/// Divides an area in two, with a gap. The first part gets this percentage.
fn split(layout: &Layout, all: Area, is_wide: bool, percent: i32) -> [Area; 2] {
    if is_wide {
        let (width, gap) = (all.width * percent / 100, layout.units(24.0));
        [
            Area { width, ..all },
            Area { left: all.left + width + gap, width: all.width - width - gap, ..all },
        ]
    } else {
        let (height, gap) = (all.height * percent / 100, layout.units(6.0));
        [
            Area { height, ..all },
            Area { top: all.top + height + gap, height: all.height - height - gap, ..all },
        ]
    }
}

/// Takes a strip off the top of an area.
fn take_top(area: &mut Area, height: i32) -> Area {
    let taken = Area { height, ..*area };
    (area.top, area.height) = (area.top + height, area.height - height);
    taken
}

/// Takes a strip off the bottom of an area.
fn take_bottom(area: &mut Area, height: i32) -> Area {
    area.height -= height;
    Area { top: area.bottom(), height, ..*area }
}

/// Returns the first of these texts that fits into `area`.
fn text(
    font: Font,
    texts: &[impl AsRef<str>],
    area: Area,
    anchor: Anchor,
    role: Role,
) -> Option<Mark> {
    let fits = |text: &&str| font.width(text) <= area.width && area.height > 0;
    let text = texts.iter().map(AsRef::as_ref).find(fits)?;
    let x = super::sketch::anchored(anchor, [area.left, area.middle().x, area.right()]);
    Some(Mark::Text(font.label(text, Point { x, ..area.middle() }, anchor, role)))
}

fn paint(drawing: &mut Drawing, hue: Hue, marks: impl IntoIterator<Item = Mark>) {
    drawing.below.push(Shape { hue, marks: marks.into_iter().collect() });
}
