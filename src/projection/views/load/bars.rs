//! Draws one cluster's bars, queues and dropped jobs.

use super::columns::{Columns, DOTS_IN_A_ROW};
use super::{LETTERS, paint, text};
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Focus, Hue, Load, Mark, NodeLoad, Point, Role, point_attr, px,
};
use crate::projection::layout::Layout;
use crate::projection::views::sheet::add_dots;
use crate::sort::Sorted;
use crate::text::page::load as words;
use std::cmp::Reverse;
use std::fmt::Write;

pub(super) struct Chart<'a> {
    pub load: &'a Load,
    pub layout: &'a Layout,
    pub columns: &'a Columns,
    pub is_split: bool,
    pub focus: &'a Focus,
}

impl Chart<'_> {
    /// Draws one cluster's chart. `reason` holds wordings of one explanatory sentence, the longest first.
    pub fn draw(&self, name: Option<&str>, mut reason: Option<Vec<String>>, drawing: &mut Drawing) {
        let font = |weight| self.layout.font(15.0, weight);
        let rows = self.columns;
        let heading = |weight, texts: &[String], row: Area, role| {
            let smaller = self.layout.font(LETTERS + 1.0, weight);
            [font(weight), smaller]
                .into_iter()
                .find_map(|it| text(it, texts, row, Anchor::Start, role))
        };
        let score = self.load.score;
        if self.focus.chart.is_some() {
            let title =
                words::score(name, score, self.focus.upcoming_traffic().map(|(_, next)| next));
            let hue =
                score.map_or(Hue::Neutral, |it| if it.failed > 0 { Hue::Bad } else { Hue::Good });
            let role = if score.is_some() { Role::Hued } else { Role::Ink };
            paint(drawing, hue, heading(700, &title, rows.title, role));
            drawing.description = format!("{}{}. ", drawing.description, title[0]).into();
        }
        let mut tone = match &self.load.bottleneck {
            None => Hue::Neutral,
            Some(_) if score.is_some() => Hue::Neutral,
            Some(_) if self.load.is_overloaded() => Hue::Warning,
            Some(_) if self.is_split || self.load.has_outage() => Hue::Neutral,
            Some(_) => Hue::Good,
        };
        if let Some(goal) = self.focus.goal {
            let found = score.and_then(|it| it.latency);
            reason = Some(words::against_goal(goal, found));
            // Queues take a while to grow, so a figure from the open shop decides nothing yet.
            tone = match found {
                Some(latency) if self.load.is_over => {
                    let rounded_ms = (latency.as_us() + 500) / 1_000;
                    if rounded_ms > goal.most_ms { Hue::Bad } else { Hue::Good }
                }
                _ => Hue::Neutral,
            };
        }
        let reason = if self.load.has_capacity() { reason } else { Some(words::unlimited()) };
        paint(drawing, tone, heading(650, &reason.unwrap_or_default(), rows.reason, Role::Hued));
        self.draw_bars(drawing);
        self.draw_queues(drawing);
        self.draw_names(drawing);
        self.draw_key(drawing);
    }

    fn nodes(&self) -> impl Iterator<Item = (i32, &NodeLoad)> {
        (0..).zip(&self.load.nodes)
    }

    /// Returns the filled part of a bar: from its bottom up to this many thousandths of its height.
    fn filled(&self, column: i32, thousandths: u32) -> Area {
        let bar = self.columns.bar(column);
        let height = bar.height * narrow::<i32>(thousandths.min(1_000)) / 1_000;
        Area { top: bar.bottom() - height, height, ..bar }
    }

    fn draw_bars(&self, drawing: &mut Drawing) {
        let corner = self.layout.units(3.0).min(self.columns.bar_width / 4);
        let track = |(at, node): (i32, &NodeLoad)| {
            if node.is_working { Role::Panel } else { Role::Ghost }
                .boxed(self.columns.bar(at), corner)
        };
        paint(drawing, Hue::Neutral, self.nodes().map(track));
        let parts = self.nodes().flat_map(|(at, node)| {
            let parts = [(Role::Faint, node.busy()), (Role::Solid, node.writes)];
            parts.map(|(role, share)| role.boxed(self.filled(at, share), corner))
        });
        paint(drawing, Hue::Accent, parts);
    }

    /// Draws each node's queue as dots, one for each waiting job. If the queue can hold more than 25 jobs, a dot stands for
    /// a 25th of its limit. A cross marks dropped jobs.
    fn draw_queues(&self, drawing: &mut Drawing) {
        let Columns { queue, dropped, .. } = *self.columns;
        let pitch = queue.height.min(self.columns.bar_width) / DOTS_IN_A_ROW;
        let most = narrow::<usize>(DOTS_IN_A_ROW.pow(2));
        let mut short = String::new();
        let mut long = String::new();
        let mut crosses = String::new();
        for (at, node) in self.nodes() {
            let dots = (node.waiting * most).div_ceil(node.queue_limit.max(most)).min(most);
            let middle = self.columns.bar(at).middle().x;
            let path = if node.is_full { &mut long } else { &mut short };
            let place = |dot: i32| {
                let x = middle + (dot % DOTS_IN_A_ROW - DOTS_IN_A_ROW / 2) * pitch;
                let y = queue.bottom() - dot / DOTS_IN_A_ROW * pitch - pitch / 2;
                Point { x, y }
            };
            add_dots(path, &Vec::from_iter((0..narrow(dots)).map(place)), pitch * 2 / 5);
            let arm = (dropped.height / 4).min(self.columns.bar_width / 3);
            if node.dropped > 0 && arm > 0 {
                let corner = point_attr(Point { x: middle - arm, y: dropped.middle().y - arm });
                let _ = write!(crosses, "M{corner}l{0} {0}m0 -{0}l-{0} {0}", px(2 * arm));
            }
        }
        paint(drawing, Hue::Neutral, [Role::Solid.path(short)]);
        paint(drawing, Hue::Warning, [Role::Solid.path(long), Role::Line.path(crosses)]);
    }

    /// Writes tags below each node's bar, such as that the node leads or has the most requested cart. Also writes the
    /// node's name, unless the node is drawn as a disc.
    fn draw_names(&self, drawing: &mut Drawing) {
        let columns = self.columns;
        let mut marks = Vec::new();
        let mut taken = Vec::<Area>::new();
        // Where tags compete for room, the busier node keeps its own.
        let mut nodes: Vec<_> = self.nodes().collect();
        nodes.order_by_key(|(_, node)| Reverse((node.leads, node.keeps_hot_cart, node.busy())));
        for (at, node) in nodes {
            let font = self.layout.font(LETTERS + 1.0, 700);
            let name = columns.name(at);
            if !columns.has_discs {
                marks.extend(text(
                    font,
                    &[&node.name],
                    columns.cell(Area { left: columns.bars.left, ..name }, at),
                    Anchor::Middle,
                    Role::Ink,
                ));
            }
            // A tag may be wider than its column, as long as it meets no other.
            let cell = columns.cell(columns.tags, at);
            let room = cell.width.max(self.layout.units(48.0));
            let left =
                (cell.middle().x - room / 2).clamp(0, (self.layout.size.width - room).max(0));
            let font = self.layout.font(LETTERS, 600);
            let area = Area { left, width: room, ..cell };
            let tag = words::tag(self.load, node);
            if let Some(Mark::Text(label)) =
                text(font, tag.as_slice(), area, Anchor::Middle, Role::Muted)
                && taken.iter().all(|other| !other.meets(label.area))
            {
                taken.push(label.area.grown(self.layout.units(2.0)));
                marks.push(Mark::Text(label));
            }
        }
        paint(drawing, Hue::Neutral, marks);
    }

    /// Draws the legend beside the last bar. If there's no room there, the footer explains the bars instead.
    fn draw_key(&self, drawing: &mut Drawing) {
        let Columns { key, footer, dropped, queue, bars, .. } = self.columns;
        let font = self.layout.font(LETTERS, 650);
        let texts = words::footer(self.load, key.is_some());
        let plain = self.layout.font(LETTERS, 500);
        paint(drawing, Hue::Neutral, text(plain, &texts, *footer, Anchor::Start, Role::Muted));
        if !self.load.has_capacity() {
            return;
        }
        let Some(width) = *key else { return };
        let left = self.columns.cell(*bars, narrow(self.load.nodes.len())).left + width / 16;
        let line = self.layout.units(LETTERS + 3.0);
        let beside = |word: &str, y: i32| {
            let area = Area { left, top: y - line / 2, width, height: line };
            text(font, &[word], area, Anchor::Start, Role::Hued)
        };
        let working = || self.load.nodes.iter().filter(|node| node.busy() > 0);
        let mean = |of: fn(&NodeLoad) -> u32| {
            let sum = working().map(of).sum::<u32>();
            self.filled(0, sum / narrow::<u32>(working().count().max(1))).top
        };
        let middle = mean(|node| node.writes);
        let top = mean(NodeLoad::busy);
        let writes = middle
            .midpoint(bars.bottom())
            .min(bars.bottom() - line / 2)
            .max(bars.top + line * 3 / 2);
        let reads = top.midpoint(middle).min(writes - line).max(bars.top + line / 2);
        let parts = [beside(words::READS, reads), beside(words::WRITES, writes)];
        paint(drawing, Hue::Accent, parts.into_iter().flatten());
        let hue =
            if self.load.nodes.iter().any(|it| it.is_full) { Hue::Warning } else { Hue::Neutral };
        let has_drops = self.load.nodes.iter().any(|node| node.dropped > 0);
        let waiting = beside(words::WAITING, queue.middle().y);
        let dropped = if has_drops { beside(words::DROPPED, dropped.middle().y) } else { None };
        paint(drawing, hue, waiting.into_iter().chain(dropped));
    }
}
