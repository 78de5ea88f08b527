//! Lays out the version graph in columns sized to their text. Each version appears to the right of those it
//! supersedes, with siblings stacked. Clocks are wrapped, never truncated.

use crate::checked::narrow;
use crate::dynamo::version::Version;
use crate::projection::clocks::order;
use crate::projection::trace_index::WrittenVersion;
use crate::projection::version_graph::{Lineage, NumberedVersion};
use crate::scene::{Order, Point, Size, VersionGlyph, VersionsPanel, point_attr};
use crate::text::page;
use std::rc::Rc;

const BOX_MIN: i32 = 640;
const GAP: i32 = 260;
const GAP_BELOW: i32 = 120;
const BORDER: i32 = 20;
/// The width of one character, in tenths of a pixel.
const LETTER: i32 = 66;
/// A box's total horizontal padding, in tenths of a pixel.
const INSIDE: i32 = 120;
/// The height of a version's box with one line of text, in tenths of a pixel. Each extra line adds `LINE_HEIGHT`.
const TITLE_HEIGHT: i32 = 240;
const LINE_HEIGHT: i32 = 140;
/// Line lengths to try, in characters. The longest that fits is used.
const LETTERS: [usize; 4] = [20, 16, 12, 9];

struct GraphPlan {
    glyphs: Vec<VersionGlyph>,
    edges: Vec<(u32, u32, Rc<str>)>,
    size: Size,
}

impl Lineage<'_> {
    /// Counts the versions that aren't live, superseded or lost.
    fn astray(&self) -> u32 {
        let is_over = |written: &WrittenVersion| {
            let replaced = |live: &Rc<Version>| {
                let is_writer = live.writers().contains(&written.version.origin);
                is_writer || self.replaces(live, &written.version)
            };
            self.is_live(written) || self.is_lost(written) || self.siblings().iter().any(replaced)
        };
        let has_order = order(self.world) != Order::Arrival;
        let astray = self.all.iter().filter(|written| has_order && !is_over(written)).count();
        narrow(astray)
    }

    /// Gives each of the panel's versions a position, and adds the arrows between them. `shown` lists the same
    /// versions. A panel that is too narrow is widened, so no version is dropped.
    pub(in crate::projection) fn laid_out(
        &self,
        panel: VersionsPanel,
        shown: &[NumberedVersion<'_>],
    ) -> VersionsPanel {
        let (parents, width) = (self.parents(shown), panel.size.width);
        let columns = columns(&parents);
        let draft = |letters| {
            let glyphs = panel.versions.iter().map(|one| sized(one.clone(), letters)).collect();
            GraphDraft { glyphs, columns: &columns }
        };
        let fitting = LETTERS.into_iter().map(draft).find(|draft| draft.width() <= width);
        let plan = fitting.unwrap_or_else(|| draft(LETTERS[3])).placed(&parents, width);
        VersionsPanel {
            size: plan.size,
            versions: plan.glyphs,
            edges: plan.edges,
            astray: self.astray(),
            ..panel
        }
    }

    /// Returns each version's parents, as indexes into `shown`. A parent is a version that it directly supersedes.
    fn parents(&self, shown: &[NumberedVersion<'_>]) -> Vec<Vec<usize>> {
        let shares_clock = self.shares_clock();
        let supersedes = |one: &NumberedVersion<'_>, other: &NumberedVersion<'_>| {
            let (one, other) = (one.1, other.1);
            if std::ptr::eq(one, other)
                || (shares_clock && self.is_live(one) && self.is_live(other))
            {
                return false;
            }
            self.replaces(self.drawn(one), self.drawn(other)) || self.is_made_of(one, other)
        };
        let all = |one: &NumberedVersion<'_>| -> Vec<usize> {
            (0..shown.len()).filter(|other| supersedes(one, &shown[*other])).collect()
        };
        let over: Vec<Vec<usize>> = shown.iter().map(all).collect();
        let direct = |over_one: &Vec<usize>| -> Vec<usize> {
            let is_direct =
                |other: &&usize| !over_one.iter().any(|between| over[*between].contains(other));
            over_one.iter().filter(is_direct).copied().collect()
        };
        over.iter().map(direct).collect()
    }

    /// Returns true if `one` is a row that mixes in cells from `other`, or if `one` overwrote `other` in a store where the
    /// last write to arrive wins.
    fn is_made_of(&self, one: &WrittenVersion, other: &WrittenVersion) -> bool {
        let is_parent =
            |place: &usize| self.all.get(*place).is_some_and(|parent| std::ptr::eq(parent, other));
        let has_order = order(self.world) != Order::Arrival;
        // A full-row write that arrives late supersedes a mixed row containing some of its cells.
        let is_over = self.replaces(self.drawn(other), self.drawn(one));
        (one.mixed || !has_order) && !is_over && one.parents.iter().any(is_parent)
    }
}

/// Returns a box's title, wrapped to `room` characters.
fn title(glyph: &VersionGlyph, room: usize) -> Vec<Rc<str>> {
    let has_author = (glyph.live || glyph.lost) && !glyph.mixed;
    let author = has_author.then_some(glyph.author.as_ref());
    page::version_title(&glyph.text, author, room).into_iter().map(Rc::from).collect()
}

/// Returns the lines below the title of a version's box: its clock, wrapped to `room` characters, and its timestamp, if
/// any.
fn lines(glyph: &VersionGlyph, room: usize) -> Vec<Rc<str>> {
    let clock = page::version_clock(&glyph.clock);
    let mut lines: Vec<Rc<str>> = page::wrapped(&clock, room).into_iter().map(Rc::from).collect();
    lines.extend(glyph.stamp_us.map(|stamp| Rc::from(page::time_stamp(stamp))));
    lines
}

/// Wraps a glyph's text and sizes its box to fit.
fn sized(mut glyph: VersionGlyph, letters: usize) -> VersionGlyph {
    glyph.title = title(&glyph, letters);
    glyph.lines = lines(&glyph, letters);
    let length = |line: &Rc<str>| line.chars().count();
    // Long words in the title are truncated, but clocks never are.
    let widest = glyph.title.iter().map(|line| length(line).min(letters)).max().unwrap_or(0);
    let widest = glyph.lines.iter().map(length).fold(widest, usize::max);
    let widest = narrow::<i32>(widest);
    glyph.size.width = (widest * LETTER + INSIDE).max(BOX_MIN);
    let more = glyph.title.len().saturating_sub(1) + glyph.lines.len();
    let more = narrow::<i32>(more);
    glyph.size.height = TITLE_HEIGHT + more * LINE_HEIGHT;
    glyph
}

/// Assigns each version a column to the right of all its parents.
fn columns(parents: &[Vec<usize>]) -> Vec<usize> {
    let mut columns = vec![0; parents.len()];
    // Reused counters can create cycles, so limit the number of passes.
    for _ in parents {
        for (at, parents) in parents.iter().enumerate() {
            let right_of = parents.iter().map(|parent| columns[*parent] + 1).max();
            columns[at] = right_of.unwrap_or(0).min(parents.len().max(columns.len() - 1));
        }
    }
    columns
}

struct GraphDraft<'a> {
    glyphs: Vec<VersionGlyph>,
    columns: &'a [usize],
}

impl GraphDraft<'_> {
    fn in_column(&self, column: usize) -> impl Iterator<Item = &VersionGlyph> {
        let placed = self.glyphs.iter().zip(self.columns);
        placed.filter(move |(_, own)| **own == column).map(|(glyph, _)| glyph)
    }

    fn widths(&self) -> Vec<i32> {
        let count = self.columns.iter().max().map_or(0, |last| last + 1);
        let width = |column| self.in_column(column).map(|glyph| glyph.size.width).max();
        (0..count).map(|column| width(column).unwrap_or(0)).collect()
    }

    fn width(&self) -> i32 {
        let widths = self.widths();
        let gaps = narrow::<i32>(widths.len().saturating_sub(1)) * GAP;
        widths.iter().sum::<i32>() + gaps + 2 * BORDER
    }

    fn placed(mut self, parents: &[Vec<usize>], most: i32) -> GraphPlan {
        let (mut widths, width) = (self.widths(), self.width().max(most));
        let count = narrow::<i32>(widths.len().max(1));
        // Use spare width to give the titles more room.
        let spare = (most - self.width()).max(0) / count;
        widths.iter_mut().for_each(|width| *width += spare.min(300));
        let tall = |column| {
            let heights = self.in_column(column).map(|glyph| glyph.size.height + GAP_BELOW);
            heights.sum::<i32>() - GAP_BELOW
        };
        let heights: Vec<i32> = (0..widths.len()).map(tall).collect();
        let height = heights.iter().max().copied().unwrap_or(TITLE_HEIGHT) + 2 * BORDER;
        let mut next: Vec<i32> = heights.iter().map(|taken| (height - taken) / 2).collect();
        for (glyph, column) in self.glyphs.iter_mut().zip(self.columns) {
            let before = widths[..*column].iter().map(|width| width + GAP).sum::<i32>();
            glyph.place = Point { x: BORDER + before, y: next[*column] };
            glyph.size.width = widths[*column];
            next[*column] += glyph.size.height + GAP_BELOW;
        }
        let edges = edges(&self.glyphs, parents);
        GraphPlan { glyphs: self.glyphs, edges, size: Size { width, height } }
    }
}

fn edges(glyphs: &[VersionGlyph], parents: &[Vec<usize>]) -> Vec<(u32, u32, Rc<str>)> {
    let pairs = parents
        .iter()
        .enumerate()
        .flat_map(|(to, parents)| parents.iter().map(move |from| (&glyphs[*from], &glyphs[to])));
    pairs.map(|(from, to)| (from.id, to.id, Rc::from(arrow(from, to)))).collect()
}

fn arrow(from: &VersionGlyph, to: &VersionGlyph) -> String {
    let start = Point { x: from.place.x + from.size.width, y: from.place.y + from.size.height / 2 };
    let end = Point { x: to.place.x, y: to.place.y + to.size.height / 2 };
    let middle = (start.x + end.x) / 2;
    let [first, second] = [start, end].map(|point| point_attr(Point { x: middle, ..point }));
    format!("M{}C{first} {second} {}", point_attr(start), point_attr(end))
}
