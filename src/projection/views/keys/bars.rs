//! Draws each node's load as a bar, next to the fair share and to its load before a change of members.

use super::place::{Chart, LETTERS, LINE};
use super::stats::KeyStats;
use crate::checked::{ExpectOrDefault, truncate};
use crate::depiction::{Anchor, Area, Copies, Drawing, Hue, LoadBar, Mark, Point, Role, Shape};
use crate::dynamo::ids::NodeId;
use crate::dynamo::ring::spread::Spread;
use crate::projection::layout::Layout;
use crate::projection::pieces::disc;
use crate::projection::ring::color;
use crate::projection::typeset::Font;
use crate::projection::views::sheet::{line, text};
use crate::text::page::keys as words;

/// The minimum length of a load bar's track, in unscaled CSS pixels. A label beside the track is dropped if it would make
/// the track shorter.
const TRACK_LEAST: f64 = 26.0;

/// The widths of the parts of one node's row in the load chart: its disc, its count, its bar's track and a remark.
struct Columns<'a> {
    layout: &'a Layout,
    chart: &'a Chart,
    count: i32,
    track: i32,
    remark: i32,
    /// The load at which a bar reaches its full length.
    most: usize,
}

/// Draws the bars. Empty shapes stay in the list, because the page matches shapes by their position in it. If a shape came
/// and went as the tokens slider moved, the page would rebuild all the shapes after it.
pub(super) fn draw(stats: &KeyStats<'_>, layout: &Layout, chart: &Chart, drawing: &mut Drawing) {
    let placed = stats.placed;
    let loads = |spread: &Spread| spread.loads(placed.choice.copies, placed.names.len());
    let before = placed.change.as_ref().map(|change| loads(&change.before));
    // Dashed bars need the note that explains them.
    let with_one = if chart.note.is_some() { stats.with_one_token.as_ref() } else { None };
    let on_disk: Vec<usize> = (0..stats.loads.len()).map(|at| on_disk(stats, at)).collect();
    // The final loads are included, so the scale holds still during a transfer.
    let all = [&on_disk, &loads(&placed.spread)]
        .into_iter()
        .chain(&before)
        .chain(with_one)
        .flatten()
        .copied()
        .max();
    let most = all.expect_or_default().max(stats.fair_share * 3 / 2).max(1);
    let columns = Columns::new(layout, chart, stats.copies, most);
    for (node, (row, load)) in (0..).map(NodeId).zip(chart.rows.iter().zip(&stats.loads)) {
        let before = before.as_ref().map(|loads| loads[usize::from(node.0)]);
        let larger = with_one.map(|loads| loads[usize::from(node.0)]).filter(|it| it > load);
        let dashed =
            larger.map(|load| Role::Ghost.boxed(columns.bar(*row, load), layout.units(3.0)));
        drawing.below.push(Shape { hue: Hue::Node(color(node)), marks: Vec::from_iter(dashed) });
        columns.draw_row(stats, node, *row, *load, before, drawing);
        drawing.bars.push(LoadBar { node: node.0, keys: *load });
    }
    let titles = words::bars_title(placed.choice.copies).map(|it| stats.values.about_keys(it));
    let mut marks = Vec::from_iter(text(
        layout.font(13.0, 650),
        &titles,
        chart.title,
        Anchor::Start,
        Role::Muted,
    ));
    if stats.fair_share > 0 {
        marks.extend(columns.fair_share(stats));
    }
    drawing.below.push(Shape { hue: Hue::Neutral, marks });
    if let Some(area) = chart.note {
        let marks = note(stats, layout, area).unwrap_or_default();
        drawing.below.push(Shape { hue: Hue::Warning, marks });
    }
}

/// Returns a node's load. If the bars count all copies, it includes leftovers (copies that the node kept after handing
/// their keys over).
fn on_disk(stats: &KeyStats<'_>, at: usize) -> usize {
    let counts_all = stats.placed.choice.copies == Copies::All;
    stats.loads[at] + if counts_all { stats.leftovers[at] } else { 0 }
}

impl<'a> Columns<'a> {
    fn new(layout: &'a Layout, chart: &'a Chart, copies: usize, most: usize) -> Self {
        let row = chart.rows[0];
        let gap = layout.units(6.0);
        let mut track = row.width - chart.disc - gap.min(chart.disc / 3);
        let mut take = |font: Font, text: &str| {
            let width = font.width(text) + gap;
            let is_high_enough = font.size * 10.5 <= f64::from(row.height);
            let fits = is_high_enough && track - width >= layout.units(TRACK_LEAST);
            let width = if fits { width } else { 0 };
            track -= width;
            width
        };
        // Zero is among the widest digits.
        let widest = words::number(copies.max(100)).replace(|it: char| it.is_ascii_digit(), "0");
        let count = take(count_font(layout), &widest);
        let remark = words::was(0).replace('0', &widest);
        let remark = if count > 0 { take(layout.font(LETTERS, 500), &remark) } else { 0 };
        Self { layout, chart, count, track, remark, most }
    }

    fn bar(&self, row: Area, load: usize) -> Area {
        let height = (self.chart.disc * 3 / 4).max(1);
        Area {
            left: row.right() - self.remark - self.track,
            top: row.middle().y - height / 2,
            width: truncate(f64::from(self.track) * load as f64 / self.most as f64),
            height,
        }
    }

    fn draw_row(
        &self,
        stats: &KeyStats<'_>,
        node: NodeId,
        row: Area,
        load: usize,
        before: Option<usize>,
        drawing: &mut Drawing,
    ) {
        let placed = stats.placed;
        let layout = self.layout;
        let is_down = placed.is_down(node);
        let corner = layout.units(3.0);
        let is_member = placed.members.nodes.binary_search(&node).is_ok();
        let before = before.filter(|before| *before != load && *before > 0);
        let mut marks = Vec::new();
        let with_leftovers = Some(on_disk(stats, node.0.into())).filter(|all| *all > load);
        let larger = with_leftovers.or(before.filter(|before| *before > load));
        if let Some(larger) = larger {
            marks.push(Role::Ghost.boxed(self.bar(row, larger), corner));
        }
        let role = if is_down { Role::Faint } else { Role::Solid };
        if load > 0 {
            marks.push(role.boxed(self.bar(row, load), corner));
        }
        let at = |x: i32| Point { x, ..row.middle() };
        if self.count > 0 && stats.copies > 0 {
            let at = at(self.bar(row, 0).left - layout.units(6.0));
            marks.push(Mark::Text(count_font(layout).label(
                &words::number(load),
                at,
                Anchor::End,
                Role::Ink,
            )));
        }
        let remark = match before {
            _ if is_down && is_member => Some(words::DOWN.to_owned()),
            _ if with_leftovers.is_some() => with_leftovers.map(|all| words::old(all - load)),
            Some(before) => Some(words::was(before)),
            None if placed.world.waiting().iter().any(|change| change.joins.contains(&node)) => {
                Some(words::WAITING.to_owned())
            }
            None => (!is_member && load == 0).then(|| words::GONE.to_owned()),
        };
        if let Some(remark) = remark
            && self.remark > 0
        {
            // It starts past the fair share's line, so that the line never crosses it.
            let longest = larger.unwrap_or(load).max(stats.fair_share);
            let at = at(self.bar(row, longest).right() + layout.units(6.0));
            marks.push(Mark::Text(layout.font(LETTERS, 500).label(
                &remark,
                at,
                Anchor::Start,
                Role::Muted,
            )));
        }
        let hue = if is_down { Hue::Neutral } else { Hue::Node(color(node)) };
        drawing.below.push(Shape { hue, marks });
        // No piece draws a node that exists only in the preview.
        if usize::from(node.0) >= layout.nodes.len() {
            let area = self.chart.disc(row);
            let mut marks = vec![disc::circle(Role::Disc, area)];
            marks
                .extend(disc::name(layout, stats.name(node), area, Role::DiscName).map(Mark::Text));
            drawing.above.push(Shape { hue, marks });
        }
    }

    /// Returns a dashed line through each column of bars at the fair share (each node's load in an even split), and one
    /// label for the lines.
    fn fair_share(&self, stats: &KeyStats<'_>) -> Vec<Mark> {
        let rows = &self.chart.rows[..stats.loads.len()];
        let fair = stats.fair_share;
        let ends = rows.chunk_by(|one, next| one.left == next.left).map(|column| {
            let x = self.bar(column[0], fair).right();
            [Point { x, y: column[0].top }, Point { x, y: column[column.len() - 1].bottom() }]
        });
        let ends: Vec<[Point; 2]> = ends.collect();
        let mut marks: Vec<Mark> =
            ends.iter().map(|[from, to]| line(*from, *to, Role::DashedLine)).collect();
        let font = self.layout.font(LETTERS, 550);
        let room = self.chart.title;
        let foot = ends[0][1];
        if let Some(text) = words::fair_share(fair).iter().find(|it| font.width(it) <= room.width) {
            let half = font.width(text) / 2 + 1;
            let x = foot.x.min(room.right() - half).max(room.left + half);
            let at = Point { x, y: foot.y + self.layout.units(LINE / 2.0) };
            marks.push(Mark::Text(font.label(text, at, Anchor::Middle, Role::Muted)));
        }
        marks
    }
}

fn count_font(layout: &Layout) -> Font {
    layout.font(13.0, 650)
}

/// Draws a box that compares the nodes' loads with an alternative: hash mod N, one token per node, or the typical result of
/// many rings. If there's nothing to compare, the box counts any leftover copies.
fn note(stats: &KeyStats<'_>, layout: &Layout, note: Area) -> Option<Vec<Mark>> {
    let (title, counts) = match (&stats.with_one_token, stats.all_leftovers()) {
        _ if stats.typical.is_some() => (words::TYPICAL, stats.typical?.counts()),
        (None, Some(count)) if stats.by_modulo.is_none() => {
            (words::LEFTOVERS, words::until_cleanup(count).to_vec())
        }
        (Some(loads), _) => (words::ONE_TOKEN, words::busiest_has(*loads.iter().max()?).to_vec()),
        (None, _) => {
            (words::UNDER_MODULO, stats.moves.as_ref()?.under_modulo(stats.by_modulo?).to_vec())
        }
    };
    let note =
        Area { top: note.top + layout.units(2.0), height: note.height - layout.units(3.0), ..note };
    let padding = layout.units(8.0);
    let height = note.height * 2 / 5;
    let row =
        |top| Area { left: note.left + padding, top, width: note.width - 2 * padding, height };
    let marks = vec![
        Role::Panel.boxed(note, padding),
        text(
            layout.font(LETTERS, 500),
            &title,
            row(note.middle().y - height),
            Anchor::Start,
            Role::Muted,
        )?,
        text(layout.font(14.0, 700), &counts, row(note.middle().y), Anchor::Start, Role::Hued)?,
    ];
    Some(marks)
}
