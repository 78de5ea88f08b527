//! Places the cards and reserves room for the bands and their texts. Nothing here depends on the cursor.

use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::block::{ALL, Block};
use crate::projection::layout::{Layout, MARGIN, clients, tenths};
use crate::scene::{Area, CardForm, ClientForm, Point};

/// What the stage has to hold.
#[derive(Clone, Copy)]
pub(super) struct Wanted<'a> {
    pub row: &'a [NodeId],
    /// The label of the other nodes, longest first.
    pub others: &'a [&'static str],
    pub has_steppers: bool,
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
    pub steppers: Option<Area>,
}

/// Heights in unscaled CSS pixels, and numbers of lines.
#[derive(Clone, Copy)]
pub(super) struct Spacing {
    bar: f64,
    /// Room for messages between the write's bar and the cards.
    lane: f64,
    gap: f64,
    stepper: f64,
    pub note_lines: i32,
    pub verdict_lines: i32,
    pub letters: f64,
}

const ROOMY: Spacing = Spacing {
    bar: 32.0,
    lane: 34.0,
    gap: 12.0,
    stepper: 32.0,
    note_lines: 2,
    verdict_lines: 2,
    letters: 14.5,
};
const SNUG: Spacing =
    Spacing { bar: 24.0, lane: 26.0, gap: 5.0, stepper: 26.0, letters: 13.0, ..ROOMY };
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
/// A touch target's size, and the maximum width of a phone's stage.
const TOUCH: f64 = 44.0;
const PHONE: f64 = 500.0;
/// Below this width, the verdict gets a third line.
const NARROW: f64 = 320.0;

/// Returns the most detailed arrangement that fits. If none does, the clients shrink to one line, and then the
/// stage grows. Replicas become discs only if their row is too narrow. Returns `None` if even that is.
pub(super) fn arrange(ring: &Layout, wanted: Wanted<'_>) -> Option<Places> {
    let least = match ring.client_form {
        // The page lays its controls over these cards, so they keep their scale.
        ClientForm::Controls => ring.scale,
        _ => (ring.least_letters / 12.0).max(1.0),
    };
    let scales = (0..).map(|step| ring.scale - 0.1 * f64::from(step));
    let scales = scales.take_while(|scale| *scale > least).chain([least]);
    let frames: Vec<Frame> = scales.flat_map(|scale| frames(ring, scale)).collect();
    let lowest = match ring.client_form {
        ClientForm::Controls => frames.last()?.clone(),
        _ => {
            let scaled = Layout { scale: least, ..ring.clone() };
            let stage = ring.stage().grown(-scaled.units(MARGIN));
            Frame::beside(&scaled, clients::in_rows(stage, ring.clients.len(), least)?)
        }
    };
    let cards = [
        (CardForm::Card, ROOMY),
        (CardForm::Card, SNUG),
        (CardForm::Card, TIGHT),
        (CardForm::Small, SNUG),
        (CardForm::Small, TIGHT),
    ];
    let discs = [ROOMY, SNUG, TIGHT].map(|spacing| (CardForm::Dot, spacing));
    [&cards[..], &discs].into_iter().find_map(|details| {
        let fitting = details.iter().find_map(|detail| {
            let mut named = frames.iter().filter(|it| it.layout.client_form != ClientForm::Dot);
            named.find_map(|frame| frame.fit(wanted, *detail, false))
        });
        fitting.or_else(|| lowest.fit(wanted, *details.last()?, true))
    })
}

/// A choice of scale and of places for the clients.
#[derive(Clone)]
struct Frame {
    layout: Layout,
    /// Whether the first client goes above the bands and the others below, as in a textbook.
    is_split: bool,
}

fn frames(ring: &Layout, scale: f64) -> Vec<Frame> {
    if ring.client_form == ClientForm::Controls {
        // The row needs the width that the ring leaves for messages.
        let left = ring.clients.first().map_or(0, |card| card.right()) + ring.units(ARROW);
        let left = left.min(ring.region.left);
        let region = Area { left, width: ring.region.right() - left, ..ring.region };
        return vec![Frame { layout: Layout { region, ..ring.clone() }, is_split: false }];
    }
    let scaled = Layout { scale, ..ring.clone() };
    let (stage, count) = (ring.stage().grown(-scaled.units(MARGIN)), ring.clients.len());
    let split = (1..=3).contains(&count).then(|| Frame {
        layout: Layout { client_form: ClientForm::Card, region: stage, ..scaled.clone() },
        is_split: true,
    });
    let strips = [clients::above, clients::left].into_iter().flat_map(|at| at(stage, count, scale));
    let beside = strips.map(|strip| Frame::beside(&scaled, strip));
    // Clients on the left mustn't squeeze the row.
    let least = stage.width.min(scaled.units(BAR_LEAST));
    split.into_iter().chain(beside.filter(|frame| frame.layout.region.width >= least)).collect()
}

impl Frame {
    fn beside(layout: &Layout, clients::Strip { form, clients, rest }: clients::Strip) -> Self {
        Self {
            layout: Layout { client_form: form, clients, region: rest, ..layout.clone() },
            is_split: false,
        }
    }

    fn fit(
        &self,
        wanted: Wanted<'_>,
        (form, spacing): (CardForm, Spacing),
        may_grow: bool,
    ) -> Option<Places> {
        let (region, units) = (self.layout.region, |length| self.layout.units(length));
        let count = i32::try_from(wanted.row.len()).ok()?.max(1);
        let column = (region.width / count).min(units(CARD_WIDTHS.1 + GAPS.1));
        let (width, height, gap) = card_size(&self.layout, form, column)?;
        let verdict_lines = spacing.verdict_lines + i32::from(region.width < units(NARROW));
        let heading = units(spacing.bar);
        let bar = spacing.bar + if wanted.has_centers { NOTE_LINE + 1.0 } else { 0.0 };
        let spacing = Spacing { bar, verdict_lines, ..spacing };
        let [mut write_bar, mut row, mut read_bar, mut verdict] = [Area::default(); 4];
        let wide = (column * count).max(units(BAR_LEAST).min(region.width));
        let clients = if self.is_split { self.layout.clients.len() } else { 0 };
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
        let all =
            footer.around(Block::column(0, bands).filling(), &self.layout, wanted, spacing)?;
        if all.least_width() > region.width || !may_grow && all.overflow(region) > 0 {
            return None;
        }
        let mut layout = Layout { form, radius: 0.0, thickness: 0.0, ..self.layout.clone() };
        layout.size.height += all.arrange(region);
        let mut discs = footer.discs.iter().copied();
        for (card, node) in layout.nodes.iter_mut().zip((0..).map(NodeId)) {
            *card = match wanted.row.iter().position(|it| *it == node).map(narrow::<i32>) {
                Some(at) => {
                    Area { left: row.left + column * at + (column - width) / 2, width, ..row }
                }
                None => discs.next()?,
            };
        }
        layout.center =
            Point { y: write_bar.bottom() + units(spacing.lane / 2.0), ..region.middle() }.into();
        if self.is_split {
            split_clients(&mut layout, write_bar, read_bar);
        }
        let others =
            footer.text.map(|text| (text, Point { x: footer.label.left, ..footer.label.middle() }));
        let (steppers, notes) =
            (wanted.has_steppers.then_some(footer.steppers), row.bottom() + units(6.0));
        Some(Places {
            layout,
            spacing,
            column,
            gap,
            write_bar,
            read_bar,
            heading,
            notes,
            verdict,
            others,
            steppers,
        })
    }
}

/// Returns a card's width and height, and the gap between cards. Returns `None` if the column is too narrow.
fn card_size(layout: &Layout, form: CardForm, column: i32) -> Option<(i32, i32, i32)> {
    let (least, widest_gap) = (layout.units(CARD_WIDTHS.0), layout.units(GAPS.1));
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

/// The nodes outside the row with their label, and the steppers.
#[derive(Default)]
struct Footer {
    text: Option<&'static str>,
    label: Area,
    discs: Vec<Area>,
    steppers: Area,
}

impl Footer {
    /// Adds these below the bands, on one line if they fit. With data centers the other nodes often coordinate,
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
        let is_phone = layout.size.width <= tenths(PHONE);
        let height = if is_phone { tenths(TOUCH) } else { layout.units(spacing.stepper) };
        let steppers = match (wanted.has_steppers, wanted.has_centers) {
            (false, _) => Block::fixed(0, 0),
            (true, true) => Block::fixed(super::steppers::levels_width(layout), height),
            (true, false) => Block::fixed(super::steppers::width(layout, height), height),
        };
        let steppers = Block::row(0, vec![Block::line(0), steppers.at(&mut self.steppers)]);
        self.discs = vec![Area::default(); layout.nodes.len().checked_sub(wanted.row.len())?];
        if self.discs.is_empty() {
            return Some(Block::column(gap, vec![bands, steppers]));
        }
        let discs = (disc + disc / 6) * narrow::<i32>(self.discs.len());
        let indent = |label: &str| layout.font(12.5, 500).width(label) + layout.units(MARGIN);
        let fitting = |room: i32| wanted.others.iter().find(|it| indent(it) + discs <= room);
        let beside = fitting(room - steppers.least_width() - gap);
        let text = *beside.or_else(|| fitting(room)).or(wanted.others.last())?;
        self.text = Some(text);
        let label = Block::fixed(indent(text), disc).at(&mut self.label).at_top();
        let discs = Block::grid(disc / 6, room - indent(text), (disc, disc), &mut self.discs);
        let others = Block::row(0, vec![label, discs, Block::line(0)]);
        let mut parts = match beside {
            Some(_) => vec![Block::row(gap, vec![others, steppers])],
            None => vec![others, steppers],
        };
        parts.insert(usize::from(wanted.has_centers), bands);
        Some(Block::column(gap, parts))
    }
}
