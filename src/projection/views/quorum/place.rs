//! Places the cards and reserves room for the bands and their texts. Nothing here depends on the cursor.

use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::projection::layout::{Layout, MARGIN, clients, nodes};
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
const BARE: Spacing = Spacing { note_lines: 0, ..TIGHT };

/// Lengths in unscaled CSS pixels.
pub(super) const NOTE_LINE: f64 = 15.0;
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

/// Returns the most detailed arrangement that fits, or `None` on a stage too small for any.
pub(super) fn arrange(ring: &Layout, wanted: Wanted<'_>) -> Option<Places> {
    let least = match ring.client_form {
        // The page lays its controls over these cards, so they keep their scale.
        ClientForm::Controls => ring.scale,
        _ => (ring.least_letters / 12.0).max(1.0),
    };
    let scales = (0..).map(|step| ring.scale - 0.1 * f64::from(step));
    let scales = scales.take_while(|scale| *scale > least).chain([least]);
    let frames: Vec<Frame> = scales.flat_map(|scale| frames(ring, scale)).collect();
    let detailed = [
        (CardForm::Card, ROOMY),
        (CardForm::Card, SNUG),
        (CardForm::Card, TIGHT),
        (CardForm::Small, SNUG),
        (CardForm::Small, TIGHT),
        (CardForm::Dot, ROOMY),
        (CardForm::Dot, SNUG),
        (CardForm::Dot, TIGHT),
    ];
    let detailed = detailed.map(|(form, spacing)| (form, spacing, OTHER_DISC));
    let crowded = [OTHER_DISC, 20.0, 14.0, 9.0, 5.0].map(|disc| (CardForm::Dot, BARE, disc));
    detailed.into_iter().chain(crowded).find_map(|(form, spacing, disc)| {
        let fit = |frame: &Frame, spacing| frame.fit(wanted, form, spacing, disc);
        let names_clients = |frame: &&Frame| frame.layout.client_form != ClientForm::Dot;
        frames.iter().filter(|frame| names_clients(frame) || spacing.note_lines == 0).find_map(
            |frame| {
                let is_phone = f64::from(ring.size.width) <= PHONE * 10.0 && wanted.has_steppers;
                let for_touch = Spacing { stepper: TOUCH / frame.layout.scale, ..spacing };
                fit(frame, if is_phone { for_touch } else { spacing })
            },
        )
    })
}

/// A choice of scale and of places for the clients.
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
    let beside = strips.map(|clients::Strip { form, clients, rest }| Frame {
        layout: Layout { client_form: form, clients, region: rest, ..scaled.clone() },
        is_split: false,
    });
    // Clients on the left mustn't squeeze the row.
    let least = stage.width.min(scaled.units(BAR_LEAST));
    split.into_iter().chain(beside.filter(|frame| frame.layout.region.width >= least)).collect()
}

impl Frame {
    fn fit(
        &self,
        wanted: Wanted<'_>,
        form: CardForm,
        spacing: Spacing,
        disc: f64,
    ) -> Option<Places> {
        let (region, units) = (self.layout.region, |length| self.layout.units(length));
        let count = i32::try_from(wanted.row.len()).ok()?.max(1);
        let column = (region.width / count).min(units(CARD_WIDTHS.1 + GAPS.1));
        let (width, height, gap) = card_size(&self.layout, form, column)?;
        let verdict_lines = spacing.verdict_lines + i32::from(region.width < units(NARROW));
        let heading = units(spacing.bar);
        let bar = spacing.bar + if wanted.has_centers { NOTE_LINE + 1.0 } else { 0.0 };
        let spacing = Spacing { bar, verdict_lines, ..spacing };
        let mut layout = Layout { form, radius: 0.0, thickness: 0.0, ..self.layout.clone() };
        let footer = footer(&mut layout, wanted, spacing, disc)?;
        let client = |least: usize| match self.is_split && layout.clients.len() >= least {
            true => units(CLIENT.1 + ARROW),
            false => 0,
        };
        // Each part's top, relative to the first.
        let write_bar = client(1);
        let cards = write_bar + units(spacing.bar + spacing.lane);
        let notes = cards + height + units(6.0);
        let read_bar = notes + units(NOTE_LINE) * spacing.note_lines + units(spacing.gap / 2.0);
        let verdict = read_bar + units(spacing.bar) + client(2) + units(spacing.gap);
        let end = verdict + units(spacing.letters * 1.3) * verdict_lines;
        let spare = footer.top - footer.ceiling - end;
        if spare < 0 {
            return None;
        }
        // Spare height gives links a lane of their own, so messages don't pile up on their labels.
        let lane = if wanted.has_links { spare.min(units(LINK_LANE)) } else { 0 };
        let (top, middle) = (footer.ceiling + (spare + lane) / 2, region.middle().x);
        for (node, at) in wanted.row.iter().zip(0..) {
            let left = middle - column * count / 2 + column * at + (column - width) / 2;
            *layout.nodes.get_mut(usize::from(node.0))? =
                Area { left, top: top + cards, width, height };
        }
        let wide = (column * count).max(units(BAR_LEAST).min(region.width));
        let bar = |at: i32| Area {
            left: middle - wide / 2,
            top: top + at,
            width: wide,
            height: units(spacing.bar),
        };
        let (write_bar, read_bar) = (bar(write_bar - lane), bar(read_bar));
        layout.center =
            Point { x: middle, y: top + cards - lane - units(spacing.lane / 2.0) }.into();
        if self.is_split {
            split_clients(&mut layout, write_bar, read_bar);
        }
        let verdict = Area { top: top + verdict, height: end - verdict, ..region };
        let (Footer { others, steppers, .. }, notes) = (footer, top + notes);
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
    let gap = (column / 7).min(column - least).clamp(layout.units(GAPS.0), widest_gap);
    (column - gap >= least).then(|| (column - gap, layout.units(nodes::height(form)), gap))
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

struct Footer {
    top: i32,
    /// The top of the room that it leaves.
    ceiling: i32,
    others: Option<(&'static str, Point)>,
    steppers: Option<Area>,
}

/// Places the nodes outside the row and the steppers along the bottom, on one line if they fit. With
/// data centers those nodes often coordinate, so they go to the top, where their messages miss the verdict.
fn footer(layout: &mut Layout, wanted: Wanted<'_>, spacing: Spacing, disc: f64) -> Option<Footer> {
    let region = layout.region;
    let is_other = |node: &usize| wanted.row.iter().all(|it| usize::from(it.0) != *node);
    let nodes: Vec<usize> = (0..layout.nodes.len()).filter(is_other).collect();
    let count = i32::try_from(nodes.len()).ok()?;
    let (size, gap) = (layout.units(disc), layout.units(spacing.gap));
    let pitch = size + size / 6;
    let steppers = wanted.has_steppers.then(|| {
        let height = layout.units(spacing.stepper);
        let width = match wanted.has_centers {
            true => super::steppers::levels_width(layout),
            false => super::steppers::width(layout, height),
        };
        Area { left: region.right() - width, top: region.bottom() - height, width, height }
    });
    if steppers.is_some_and(|area| area.left < region.left) {
        return None;
    }
    let font = layout.font(12.5, 500);
    let margin = layout.units(MARGIN);
    let indent = |label: &str| font.width(label) + margin;
    let fitting = |room: i32| wanted.others.iter().find(|it| indent(it) + pitch * count <= room);
    let beside = steppers.and_then(|area| Some((fitting(area.left - region.left - gap)?, area)));
    let (label, bottom) = match (beside, steppers) {
        (Some((label, area)), _) => (label, area.middle().y + size / 2),
        (None, _) => (
            fitting(region.width).or(wanted.others.last())?,
            steppers.map_or(region.bottom(), |area| area.top - gap),
        ),
    };
    let floor = steppers.map_or(region.bottom(), |area| area.top - gap);
    if count == 0 {
        return Some(Footer { top: floor, ceiling: region.top, others: None, steppers });
    }
    let in_line = Some((region.width - indent(label)) / pitch).filter(|discs| *discs > 0)?;
    let line = layout.units(NOTE_LINE);
    let height = (((count - 1) / in_line) * pitch + size).max(line);
    let top = if wanted.has_centers { region.top } else { bottom - height };
    for (node, at) in nodes.into_iter().zip(0..) {
        let left = region.left + indent(label) + at % in_line * pitch;
        layout.nodes[node] =
            Area { left, top: top + at / in_line * pitch, width: size, height: size };
    }
    let others = Some((*label, Point { x: region.left, y: top + size.max(line) / 2 }));
    Some(match (wanted.has_centers, beside) {
        // Steppers that share the discs' line move with them.
        (true, Some((_, area))) => Footer {
            top: region.bottom(),
            ceiling: top + height.max(area.height) + gap,
            others,
            steppers: Some(Area { top, ..area }),
        },
        (true, None) => Footer { top: floor, ceiling: top + height + gap, others, steppers },
        (false, _) => Footer { top: floor.min(top - gap), ceiling: region.top, others, steppers },
    })
}
