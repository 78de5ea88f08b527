//! The Load view: one bar for each node, with its queue above it. Beside the bars it can show the same run
//! with one leader, or the plot of visits against nodes.

mod bars;
mod columns;
mod plot;

use super::{Arranged, Moment, RingParts};
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, MARGIN, clients, tenths};
use crate::projection::load::load;
use crate::projection::partition::Ground;
use crate::projection::typeset::Font;
use crate::scene::{
    Anchor, Area, CardForm, Drawing, Hue, Load, LoadExtras, Mark, Point, Role, Shape,
};
use crate::text::page::{load as words, scale};
use bars::Chart;
use columns::Columns;

/// The view's smallest font size. Like all sizes in this view, it's in unscaled CSS pixels.
const LETTERS: f64 = 12.0;
/// The height of a line of text.
const LINE: f64 = 19.0;
/// Two pictures stand side by side from this width on.
const WIDE: f64 = 560.0;
/// The plot's least height.
const PLOT: f64 = 130.0;

#[derive(Clone, Copy)]
struct Detail {
    scale: f64,
    has_reason: bool,
    has_footer: bool,
    /// The bars' least height.
    bars: f64,
}

const FULL: Detail = Detail { scale: 1.0, has_reason: true, has_footer: true, bars: 60.0 };
/// Tried in this order. Captions go before the bars get low.
const DETAILS: [Detail; 4] = [
    Detail { scale: 1.3, bars: 120.0, ..FULL },
    Detail { scale: 1.15, bars: 120.0, ..FULL },
    FULL,
    Detail { has_footer: false, bars: 40.0, ..FULL },
];
/// If this doesn't fit either, the stage grows.
const BARE: Detail = Detail { has_reason: false, has_footer: false, bars: 30.0, ..FULL };

struct Places {
    layout: Layout,
    own: Columns,
    twin: Columns,
    plot: Area,
}

impl Places {
    fn of(Moment { selection, extras, .. }: Moment<'_>, around_ring: &Layout) -> Self {
        let mut layout = Layout { form: CardForm::Count, ..around_ring.clone() };
        // The ring may have needed more height than the bars do.
        layout.size.height = selection.stage.height;
        let mut places = Self {
            layout,
            own: Columns::with_cards(),
            twin: Columns::default(),
            plot: Area::default(),
        };
        // Two systems' bars are easier to compare above each other.
        let choices = DETAILS.map(|detail| (detail, false)).into_iter();
        let mut choices = choices.chain(DETAILS[2..].iter().map(|detail| (*detail, true)));
        let fitting = choices.find(|&(detail, is_low)| {
            let (all, room) = places.block(extras, detail, is_low);
            all.overflow(room) == 0
                && (detail.scale <= 1.0 || room.width >= tenths(WIDE * detail.scale))
        });
        let (detail, is_low) = fitting.unwrap_or((BARE, true));
        let (all, room) = places.block(extras, detail, is_low);
        let overflow = all.arrange(room);
        places.layout.size.height += overflow;
        places
    }

    /// Lines the clients up at the top. Returns the rest of the picture, and its room.
    fn block(&mut self, extras: &LoadExtras, detail: Detail, is_low: bool) -> (Block<'_>, Area) {
        let layout = &mut self.layout;
        let mut room = layout.stage().grown(-tenths(MARGIN));
        layout.scale = detail.scale.max(layout.least_letters / LETTERS);
        if let Some(strip) =
            clients::in_rows(Area { height: ALL, ..room }, layout.clients.len(), layout.scale)
        {
            (layout.client_form, layout.clients) = (strip.form, strip.clients);
            let (side, top) = (
                room.width / 60,
                layout.clients.last().map_or(room.top, |it| it.bottom() + tenths(4.0)),
            );
            room = Area {
                left: room.left + side,
                top,
                width: room.width - 2 * side,
                height: room.bottom() - top,
            };
        }
        let pair = |may_be_row: bool, parts| match may_be_row && room.width >= layout.units(WIDE) {
            true => Block::row(layout.units(24.0), parts),
            false => Block::column(layout.units(4.0), parts),
        };
        let mut all = self.own.block(layout, detail, extras.twin.is_some());
        if extras.twin.is_some() {
            all = pair(is_low, vec![self.twin.block(layout, detail, true), all]);
        }
        if extras.plot.is_some() {
            all = pair(
                true,
                vec![all, Block::leaf(0..=ALL, layout.units(PLOT)..=ALL).at(&mut self.plot)],
            );
        }
        (all, room)
    }
}

pub(super) fn draw(moment: Moment<'_>, around_ring: &Layout) -> Arranged {
    let Moment { history, selection, extras, .. } = moment;
    let Places { mut layout, own: mut columns, twin: mut of_twin, plot: room } =
        Places::of(moment, around_ring);
    let (own, mut drawing) = (load(history), Drawing::default());
    let mut description = words::description(&own);
    if let Some(plot) = &extras.plot {
        plot::draw(plot, &layout, room, &mut drawing);
        description = format!("{description} {}", scale::description(plot));
    }
    let is_split = !history.world().faults().cuts.is_empty();
    let story = |load: &Load| {
        let is_told = load.has_capacity() && !selection.hides_verdict;
        // The workbench's headline already says what becomes of the visits.
        let reason = is_told.then(|| words::reason(load, !selection.offers_settings));
        if is_split { Some(words::split()) } else { reason }
    };
    let mut title = None;
    if let Some((preset, twin)) = &extras.twin {
        of_twin.divide(&layout, twin.nodes.len());
        let title_of_twin = words::twin_title();
        Chart { load: twin, layout: &layout, columns: &of_twin, is_split }.draw(
            Some(title_of_twin.clone()),
            story(twin),
            &mut drawing,
        );
        description = format!("{title_of_twin}: {} {description}", words::description(twin));
        title = Some(words::own_title(preset));
    }
    columns.divide(&layout, own.nodes.len());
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
