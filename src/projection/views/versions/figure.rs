//! Draws the whole version graph for a figure. It runs from left to right if that fits, and otherwise downward, as figure 3
//! of the Dynamo paper does. Sizes are in unscaled CSS pixels.

use super::entry::Entry;
use super::family::Family;
use super::lineage::Lineage;
use crate::depiction::{Anchor, Hue, Role};
use crate::projection::curve::bezier;
use crate::projection::layout::PointF;
use crate::projection::pieces::TEXT_LARGE;
use crate::projection::pieces::cart::{Chip, ChipStyle};
use crate::projection::views::sheet::{Sheet, Slot, Style};
use crate::text::page::version_view::{self as words, Fate};

/// The widths at which a version's box wraps its lines, in the order to try them.
const WIDTHS: [f64; 3] = [190.0, 130.0, 100.0];
const LINE: f64 = 16.0;
/// The room for arrows between two generations, at least and at most.
const GENERATION_GAP: (f64, f64) = (28.0, 56.0);
const LANE_GAP: f64 = 14.0;
const HEAD: f64 = 7.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Right,
    Down,
}

impl Direction {
    /// Converts (along the generations, across them) to (x, y), or back.
    const fn turned(self, (along, across): (f64, f64)) -> (f64, f64) {
        match self {
            Self::Right => (along, across),
            Self::Down => (across, along),
        }
    }
}

/// A version's box, with its writer above, and any warning and its fate below.
struct Card {
    chip: Chip,
    slot: Slot,
    above: (String, Style),
    below: Vec<(String, Style)>,
    /// The width of the widest of these.
    width: f64,
}

impl Card {
    fn of(
        sheet: &Sheet<'_>,
        lineage: &Lineage<'_>,
        (family, at): (&Family<'_>, usize),
        most: f64,
    ) -> Self {
        let entry = &family.entries[at];
        let style = ChipStyle::within(most, TEXT_LARGE);
        let chip = Chip::of(sheet.layout, &lineage.cart(entry), entry.is_old(), style);
        let slot = sheet.chip_slot(&chip, (0.0, 0.0));
        let worded = |(texts, style): (Vec<String>, Style)| {
            let fitting = texts.iter().find(|it| sheet.width(style, it) <= most.max(WIDTHS[1]));
            (fitting.or(texts.last()).cloned().unwrap_or_default(), style)
        };
        let above = worded(family.writer(lineage, at));
        let below = Vec::from_iter(
            family.warning(lineage, at).map(worded).into_iter().chain(fate_of(lineage, family, at)),
        );
        let widths = below.iter().chain([&above]).map(|(text, style)| sheet.width(*style, text));
        Self { width: widths.fold(slot.width, f64::max), chip, slot, above, below }
    }

    /// Returns the height that the card takes when its box is centered.
    fn height(&self) -> f64 {
        self.slot.height + 2.0 * LINE * self.below.len().max(1) as f64
    }

    fn draw(&self, sheet: &mut Sheet<'_>) {
        sheet.chip(&self.chip, self.slot);
        let column = Slot::around(self.slot.middle(), self.width + 2.0, self.slot.height);
        let below =
            self.below.iter().zip(0..).map(|(it, at)| (it, column.height + LINE * f64::from(at)));
        for ((text, style), down) in below.chain([(&self.above, -LINE)]) {
            sheet.text(column.band(down, LINE), Anchor::Middle, *style, &[text]);
        }
    }

    /// Returns where arrows arrive and leave, along the generations. Downward, they keep clear of the words.
    fn edges(&self, direction: Direction) -> [f64; 2] {
        match direction {
            Direction::Right => [self.slot.left, self.slot.right()],
            Direction::Down => {
                [self.slot.top - LINE, self.slot.bottom() + LINE * self.below.len() as f64]
            }
        }
    }
}

/// Words a version's fate, unless it's current or replaced. Two siblings are false if one's clock has forgotten the other.
fn fate_of(lineage: &Lineage<'_>, family: &Family<'_>, at: usize) -> Option<(String, Style)> {
    let entry = &family.entries[at];
    let is_false = |other: &Entry<'_>| {
        other.fate == Fate::Sibling
            && (lineage.has_forgotten(entry, other) || lineage.has_forgotten(other, entry))
    };
    let word = match entry.fate {
        Fate::Current | Fate::Replaced | Fate::Unknown => return None,
        Fate::Sibling if family.entries.iter().any(is_false) => words::FALSE_SIBLING,
        fate => words::fate(fate),
    };
    Some((word.to_owned(), entry.fate_style()))
}

/// Bands that lie side by side, such as the graph's generations or its lanes.
struct Bands {
    sizes: Vec<f64>,
    gap: f64,
}

impl Bands {
    /// Makes each band as large as its largest member. `members` has each one's band and size.
    fn of(members: impl Iterator<Item = (usize, f64)>, gap: f64) -> Self {
        let mut sizes = Vec::<f64>::new();
        for (band, size) in members {
            sizes.resize(sizes.len().max(band + 1), 0.0);
            sizes[band] = sizes[band].max(size);
        }
        Self { sizes, gap }
    }

    fn start(&self, band: usize) -> f64 {
        self.sizes[..band].iter().map(|size| size + self.gap).sum()
    }

    fn middle(&self, band: usize) -> f64 {
        self.start(band) + self.sizes[band] / 2.0
    }

    fn length(&self) -> f64 {
        self.start(self.sizes.len()) - self.gap
    }
}

pub(super) struct WholeGraph<'a> {
    family: Family<'a>,
    cards: Vec<Card>,
    direction: Direction,
    /// Where each generation begins.
    starts: Vec<f64>,
    gap: f64,
    pub height: f64,
}

impl<'a> WholeGraph<'a> {
    /// Lays out every version that has been written. Returns `None` if the sheet is too narrow.
    pub fn fit(sheet: &Sheet<'_>, lineage: &Lineage<'a>) -> Option<Self> {
        let mut plans =
            WIDTHS.into_iter().flat_map(|it| [(it, Direction::Right), (it, Direction::Down)]);
        plans.find_map(|(width, direction)| Self::arrange(sheet, lineage, width, direction))
    }

    fn arrange(
        sheet: &Sheet<'_>,
        lineage: &Lineage<'a>,
        most: f64,
        direction: Direction,
    ) -> Option<Self> {
        let (family, room) = (Family::of(lineage, lineage.count(), &[]), sheet.whole().width);
        let all = 0..family.entries.len();
        let mut cards = Vec::from_iter(all.map(|at| Card::of(sheet, lineage, (&family, at), most)));
        let sizes = || cards.iter().map(|it| direction.turned((it.width, it.height())));
        let steps = family.steps.iter().copied().zip(sizes().map(|it| it.0));
        let mut steps = Bands::of(steps, GENERATION_GAP.0);
        let lanes = Bands::of(family.lanes.iter().copied().zip(sizes().map(|it| it.1)), LANE_GAP);
        if direction == Direction::Right {
            let spare = (room - steps.length()) / steps.sizes.len() as f64;
            steps.gap = (steps.gap + spare).clamp(GENERATION_GAP.0, GENERATION_GAP.1);
        }
        let (width, height) = direction.turned((steps.length(), lanes.length()));
        if width > room {
            return None;
        }
        let (along, across) = direction.turned(((room - width) / 2.0, 0.0));
        for (at, card) in cards.iter_mut().enumerate() {
            let lane = if family.is_alone(at) {
                lanes.length() / 2.0
            } else {
                lanes.middle(family.lanes[at])
            };
            let middle = direction.turned((along + steps.middle(family.steps[at]), across + lane));
            card.slot = Slot::around(middle, card.slot.width, card.slot.height);
        }
        let starts = (0..steps.sizes.len()).map(|it| along + steps.start(it)).collect();
        Some(Self { family, cards, direction, starts, gap: steps.gap, height })
    }

    pub fn draw(&self, sheet: &mut Sheet<'_>, lineage: &Lineage<'_>) {
        let Family { entries, parents, .. } = &self.family;
        for (at, entry) in entries.iter().enumerate().filter(|it| it.1.is_written) {
            for &parent in &parents[at] {
                let style = if lineage.has_forgotten(&entries[parent], entry) {
                    (Role::DashedLine, Hue::Bad)
                } else {
                    self.family.arrow_style(at)
                };
                sheet.hued_arrow(&self.route(parent, at), HEAD, style);
            }
            self.cards[at].draw(sheet);
        }
    }

    /// Returns an arrow's points. It runs level with the parent, and turns in the gap before the child's generation.
    fn route(&self, parent: usize, child: usize) -> Vec<(f64, f64)> {
        let ([from, to], direction) = ([parent, child].map(|it| &self.cards[it]), self.direction);
        let [own, other] = [from, to].map(|it| direction.turned(it.slot.middle()).1);
        // Arrows that split or join stay apart.
        let lean = ((other - own) / 4.0).clamp(-7.0, 7.0);
        let gap_end = self.starts[self.family.steps[child]];
        let start = PointF { x: gap_end - self.gap + 2.0, y: own + lean };
        let end = PointF { x: gap_end - HEAD - 2.0, y: other - lean };
        let x = start.towards(end, 0.5).x;
        let mut points = vec![(from.edges(direction)[1] + 2.0, start.y)];
        let curve = bezier([start, PointF { x, ..start }, PointF { x, ..end }, end]);
        points.extend(curve.step_by(3).map(|it| (it.x, it.y)));
        points.extend([(end.x, end.y), (to.edges(direction)[0] - 2.0, end.y)]);
        points.into_iter().map(|it| direction.turned(it)).collect()
    }
}
