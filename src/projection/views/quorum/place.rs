//! Places the cards and reserves room for the bands and their texts.

use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, Lineup, MARGIN, Strip, tenths};
use crate::scene::{Area, CardForm, Point};

/// What the stage has to hold.
#[derive(Clone, Copy)]
pub(super) struct Wanted<'a> {
    pub row: &'a [NodeId],
    /// The label of the other nodes, longest first.
    pub others: &'a [&'static str],
    /// Whether the bars need a second line for the data centers.
    pub has_centers: bool,
    /// Whether the branch has a link with a rule, whose arrow and label go above the cards.
    pub has_links: bool,
}

pub(super) struct Places {
    pub layout: Layout,
    pub spacing: Spacing,
    /// The width that each card and its notes may use.
    pub column: i32,
    /// The space between two cards.
    pub gap: i32,
    pub write_bar: Area,
    pub read_bar: Area,
    /// The height of a bar without its line of data centers.
    pub heading: i32,
    /// The top of the notes under the cards.
    pub notes: i32,
    pub verdict: Area,
    /// The label of the other nodes, and where it starts.
    pub others: Option<(&'static str, Point)>,
}

/// Heights in unscaled CSS pixels, and numbers of lines.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    bar: f64,
    /// Room for messages between the write's bar and the cards.
    lane: f64,
    gap: f64,
    pub note_lines: i32,
    pub verdict_lines: i32,
    pub letters: f64,
}

const ROOMY: Spacing =
    Spacing { bar: 32.0, lane: 34.0, gap: 12.0, note_lines: 2, verdict_lines: 2, letters: 14.5 };
const SNUG: Spacing = Spacing { bar: 24.0, lane: 26.0, gap: 5.0, letters: 13.0, ..ROOMY };
const TIGHT: Spacing = Spacing { bar: 21.0, gap: 3.0, note_lines: 1, letters: 12.0, ..SNUG };

/// Lengths in unscaled CSS pixels.
pub(super) const NOTE_LINE: f64 = 15.0;
const SMALL_LEAST: f64 = 50.0;
const SMALL_GAP: f64 = 6.0;
/// The least and the most.
const CARD_WIDTHS: (f64, f64) = (104.0, 184.0);
const GAPS: (f64, f64) = (10.0, 28.0);
const DISC: f64 = 30.0;
const OTHER_DISC: f64 = 26.0;
const LINK_LANE: f64 = 48.0;
const BAR_LEAST: f64 = 440.0;
const ARROW: f64 = 26.0;
const CLIENT: (f64, f64) = (200.0, 62.0);
/// Below this width, the verdict gets a third line.
const NARROW: f64 = 320.0;

/// Returns the most detailed arrangement that fits. If none does, the clients shrink to one line, and then the
/// stage grows. Replicas become discs only if their row is too narrow. Returns `None` if even that is.
pub(super) fn arrange(stage: &Layout, wanted: Wanted<'_>) -> Option<Places> {
    let cards = [
        (CardForm::Card, ROOMY),
        (CardForm::Card, SNUG),
        (CardForm::Card, TIGHT),
        (CardForm::Small, SNUG),
        (CardForm::Small, TIGHT),
    ];
    let discs = [ROOMY, SNUG, TIGHT].map(|spacing| (CardForm::Dot, spacing));
    let strips = [None, Some(Strip::Cards), Some(Strip::Short), Some(Strip::Left)];
    let found = [&cards[..], &discs].into_iter().find_map(|forms| {
        let full = forms.iter().flat_map(|form| strips.map(|strip| (*form, strip)));
        let details =
            Vec::from_iter(full.chain(forms.last().map(|form| (*form, Some(Strip::Line)))));
        stage.fit(&details, strips.len(), |layout, (form, strip)| {
            seat_clients(layout, strip)?;
            place(layout, wanted, form, strip.is_none())
        })
    });
    found.map(|(_, places)| places)
}

/// Without a strip, the first client will go above the bands and the others below, as in a textbook.
fn seat_clients(layout: &mut Layout, strip: Option<Strip>) -> Option<()> {
    let Some(strip) = strip else {
        return ((1..=3).contains(&layout.clients.len())
            && !layout.has_controls()
            && !layout.sides.is_split())
        .then_some(());
    };
    // Clients beside the row mustn't squeeze it.
    let least = layout.region.width.min(layout.units(if layout.has_controls() {
        NARROW
    } else {
        BAR_LEAST
    }));
    layout.seat_clients_by_side(strip).filter(|()| layout.region.width >= least)
}

fn place(
    layout: &mut Layout,
    wanted: Wanted<'_>,
    (form, spacing): (CardForm, Spacing),
    is_textbook: bool,
) -> Option<Places> {
    let (region, scale) = (layout.region, layout.scale);
    let units = |length: f64| tenths(length * scale);
    let count = i32::try_from(wanted.row.len()).ok()?.max(1);
    let column = (region.width / count).min(units(CARD_WIDTHS.1 + GAPS.1));
    let (width, height, gap) = card_size(layout, form, column)?;
    let verdict_lines = spacing.verdict_lines + i32::from(region.width < units(NARROW));
    let heading = units(spacing.bar);
    let bar = spacing.bar + if wanted.has_centers { NOTE_LINE + 1.0 } else { 0.0 };
    let spacing = Spacing { bar, verdict_lines, ..spacing };
    let [mut write_bar, mut row, mut read_bar, mut verdict] = [Area::default(); 4];
    let wide = (column * count).max(units(BAR_LEAST).min(region.width));
    let clients = if is_textbook { layout.clients.len() } else { 0 };
    let client = |nth: usize| if nth <= clients { units(CLIENT.1 + ARROW) } else { 0 };
    // Spare height gives links a lane of their own, so messages don't pile up on their labels.
    let lane = spacing.lane + if wanted.has_links { LINK_LANE } else { 0.0 };
    let bands = vec![
        Block::line(client(1)),
        Block::fixed(wide, units(bar)).at(&mut write_bar),
        Block::leaf(0..=ALL, units(spacing.lane)..=units(lane)),
        Block::fixed(column * count, height).at(&mut row),
        Block::line(units(6.0 + spacing.gap / 2.0) + units(NOTE_LINE) * spacing.note_lines),
        Block::fixed(wide, units(bar)).at(&mut read_bar),
        Block::line(client(2) + units(spacing.gap)),
        Block::line(units(spacing.letters * 1.3) * verdict_lines).at(&mut verdict),
    ];
    let mut footer = Footer::default();
    let all = footer.around(Block::column(0, bands).filling(), layout, wanted, spacing)?;
    layout.arrange(all)?;
    layout.form = form;
    footer.discs.seat(layout);
    for (node, at) in wanted.row.iter().zip(0..) {
        layout.nodes[usize::from(node.0)] =
            Area { left: row.left + column * at + (column - width) / 2, width, ..row };
    }
    layout.center =
        Point { y: write_bar.bottom() + units(spacing.lane / 2.0), ..region.middle() }.into();
    if is_textbook {
        split_clients(layout, write_bar, read_bar);
    }
    let others =
        footer.text.map(|text| (text, Point { x: footer.label.left, ..footer.label.middle() }));
    let notes = row.bottom() + units(6.0);
    Some(Places {
        layout: layout.clone(),
        spacing,
        column,
        gap,
        write_bar,
        read_bar,
        heading,
        notes,
        verdict,
        others,
    })
}
/// Returns a card's width and height, and the gap between cards. Returns `None` if the column is too narrow.
fn card_size(layout: &Layout, form: CardForm, column: i32) -> Option<(i32, i32, i32)> {
    let (least, widest_gap) =
        (layout.card_size(CardForm::Card, CARD_WIDTHS.0).0, layout.units(GAPS.1));
    if form == CardForm::Dot {
        let gap = (column / 4).min(widest_gap);
        let size = (column - gap).min(layout.units(DISC));
        return (size >= 10).then_some((size, size, gap));
    }
    let narrowest_gap = layout.units(if column < least { SMALL_GAP } else { GAPS.0 });
    let gap = (column / 7).min(column - least).clamp(narrowest_gap, widest_gap);
    let least = if form == CardForm::Small { layout.units(SMALL_LEAST) } else { least };
    (column - gap >= least).then(|| (column - gap, layout.card_height(form, column - gap), gap))
}

fn split_clients(layout: &mut Layout, write_bar: Area, read_bar: Area) {
    let (height, arrow, gap) = (layout.units(CLIENT.1), layout.units(ARROW), layout.units(MARGIN));
    let below = narrow::<i32>(layout.clients.len()) - 1;
    let width = layout.units(CLIENT.0).min((read_bar.width + gap) / below.max(1) - gap);
    let left = read_bar.middle().x - ((width + gap) * below - gap) / 2;
    for (client, at) in layout.clients.iter_mut().zip(-1..) {
        let (left, top) = match at {
            -1 => (write_bar.middle().x - width / 2, write_bar.top - arrow - height),
            _ => (left + (width + gap) * at, read_bar.bottom() + arrow),
        };
        *client = Area { left, top, width, height };
    }
}

/// The nodes outside the row, with their label.
#[derive(Default)]
struct Footer {
    text: Option<&'static str>,
    label: Area,
    discs: Lineup,
}

impl Footer {
    /// Adds these below the bands. With data centers the other nodes often coordinate,
    /// so they go to the top, where their messages miss the verdict.
    fn around<'a>(
        &'a mut self,
        bands: Block<'a>,
        layout: &Layout,
        wanted: Wanted<'_>,
        spacing: Spacing,
    ) -> Option<Block<'a>> {
        let (room, disc, gap) =
            (layout.region.width, layout.units(OTHER_DISC), layout.units(spacing.gap));
        let others =
            (0..).map(NodeId).take(layout.nodes.len()).filter(|node| !wanted.row.contains(node));
        others.for_each(|node| self.discs.add(layout, node.into(), (disc, disc)));
        let (apart, discs) = (disc / 6, self.discs.width(disc / 6));
        if discs <= 0 {
            return Some(Block::column(gap, vec![bands]));
        }
        let indent = |label: &str| layout.font(12.5, 500).width(label) + layout.units(MARGIN);
        let fitting = wanted.others.iter().find(|it| indent(it) + discs <= room);
        let text = *fitting.or(wanted.others.last())?;
        self.text = Some(text);
        let label = Block::fixed(indent(text), disc).at(&mut self.label).at_top();
        let discs = self.discs.block(room - indent(text), apart..=apart, apart);
        let others = Block::row(0, vec![label, discs, Block::line(0)]);
        let mut parts = vec![others];
        parts.insert(usize::from(wanted.has_centers), bands);
        Some(Block::column(gap, parts))
    }
}
