//! Plots the most visits a second against the number of nodes.

use super::{LETTERS, LINE, paint, take_bottom, take_top, text};
use crate::check::scale::SIZES;
use crate::checked::narrow;
use crate::depiction::{
    Anchor, Area, Drawing, Hue, Mark, Point, Role, ScaleLine, ScalePlot, ScalePoint, StageAction,
    StageButton,
};
use crate::projection::layout::Layout;
use crate::projection::views::sheet::polyline;
use crate::sort::Sorted;
use crate::text::page::{keys::number, scale as words};

/// The side of a point's button, in tenths of a CSS pixel.
const TARGET: i32 = 240;
const GRID_LINES_MAX: u16 = 4;

struct Axes<'a> {
    layout: &'a Layout,
    area: Area,
    /// The rate at the top of the plot, in shopper visits a second.
    top: u16,
    /// The difference in rate between two grid lines.
    step: u16,
}

pub(super) fn draw(plot: &ScalePlot, layout: &Layout, mut room: Area, drawing: &mut Drawing) {
    let (row, small) = (layout.units(LINE), layout.font(LETTERS, 500));
    let has_room = room.height >= 8 * row;
    let title = take_top(&mut room, if has_room { row * 9 / 8 } else { 0 });
    let mut titles = words::finding(plot);
    titles.push(words::TITLE.to_owned());
    let caption = take_top(&mut room, row);
    let mut marks =
        Vec::from_iter(text(layout.font(15.0, 700), &titles, title, Anchor::Start, Role::Ink));
    marks.extend(text(small, &words::axis(), caption, Anchor::Start, Role::Muted));
    take_top(&mut room, row * 2 / 3);
    let sizes = take_bottom(&mut room, row * 5 / 4);

    let most = plot.lines.iter().flat_map(|it| &it.points).filter_map(|it| it.visits).max();
    let (most, steps) = (most.unwrap_or(0).max(1), [1, 2, 5, 10, 25, 50, 100, 250]);
    let step = steps.into_iter().find(|step| most <= step * GRID_LINES_MAX).unwrap_or(250);
    let (left, right) = (layout.units(38.0), layout.units(140.0).min(room.width * 36 / 100));
    let area = Area { left: room.left + left, width: room.width - left - right, ..room };
    let axes = Axes { layout, area, top: most.next_multiple_of(step), step };
    marks.extend(axes.grid(sizes));
    let beyond = Area { left: area.right() + row * 2 / 3, width: right - row * 2 / 3, ..area };
    marks.extend(text(
        small,
        &[words::NODES],
        Area { top: sizes.top + row / 4, height: row, ..beyond },
        Anchor::Start,
        Role::Muted,
    ));
    paint(drawing, Hue::Neutral, marks);
    // The solid lines come last, because a hot cart may change nothing.
    plot.lines.iter().rev().for_each(|it| paint(drawing, hue(it), axes.curve(it)));
    axes.label_ends(plot, beyond, drawing);
    plot.lines.iter().for_each(|it| axes.add_buttons(it, drawing));
}

fn hue(line: &ScaleLine) -> Hue {
    if line.has_leader { Hue::Warning } else { Hue::Accent }
}

impl Axes<'_> {
    fn place(&self, nodes: u16, visits: u16) -> Point {
        let (first, last, area) = (SIZES[0], SIZES[SIZES.len() - 1], self.area);
        Point {
            x: area.left + area.width * i32::from(nodes - first) / i32::from(last - first),
            y: area.bottom() - area.height * i32::from(visits) / i32::from(self.top),
        }
    }

    fn measured<'a>(
        &'a self,
        of: &'a ScaleLine,
    ) -> impl Iterator<Item = (ScalePoint, u16, Point)> + 'a {
        of.points.iter().filter_map(|it| Some((*it, it.visits?, self.place(it.nodes, it.visits?))))
    }

    fn grid(&self, sizes: Area) -> Vec<Mark> {
        let (font, mut marks) = (self.layout.font(LETTERS, 500), Vec::new());
        let is_tight =
            self.area.height * i32::from(self.step) < self.layout.units(LINE) * i32::from(self.top);
        let levels = (0..=self.top).step_by(if is_tight { self.top } else { self.step }.into());
        for visits in levels {
            let start = self.place(SIZES[0], visits);
            marks.push(Role::Soft.boxed(Area { top: start.y - 5, height: 10, ..self.area }, 0));
            let at = Point { x: start.x - self.layout.units(9.0), ..start };
            marks.push(Mark::Text(font.label(
                &number(visits.into()),
                at,
                Anchor::End,
                Role::Muted,
            )));
        }
        for nodes in SIZES {
            let at =
                Point { y: sizes.bottom() - self.layout.units(LINE / 2.0), ..self.place(nodes, 0) };
            let font = self.layout.font(LETTERS + 1.0, 650);
            marks.push(Mark::Text(font.label(&nodes.to_string(), at, Anchor::Middle, Role::Ink)));
        }
        marks
    }

    fn curve(&self, of: &ScaleLine) -> Vec<Mark> {
        let places: Vec<Point> = self.measured(of).map(|(.., place)| place).collect();
        let (stroke, dot) =
            if of.is_hot { (Role::DashedLine, Role::Frame) } else { (Role::Line, Role::Solid) };
        let size = self.layout.units(if of.is_hot { 8.0 } else { 10.0 });
        let dots = places.iter().map(|place| dot.boxed(Area::around(*place, size, size), size / 2));
        let path = (places.len() > 1).then(|| polyline(places.iter().copied(), stroke));
        path.into_iter().chain(dots).collect()
    }

    /// Names each finished line beside its end. Labels that would meet move apart.
    fn label_ends(&self, plot: &ScalePlot, room: Area, drawing: &mut Drawing) {
        let height = self.layout.units(LETTERS + 4.0);
        let end = |of| Some((self.measured(of).nth(SIZES.len() - 1)?, of));
        let mut ends: Vec<_> = plot
            .lines
            .iter()
            .filter_map(end)
            .map(|((_, visits, at), of)| (at.y, visits, of))
            .collect();
        if narrow::<i32>(ends.len()) * height > room.height + height / 2 {
            ends.retain(|(.., of)| !of.is_hot);
        }
        ends.order_by_key(|(y, _, of)| (y / height, of.is_hot));
        let (mut free, mut left) = (room.top - height / 2, narrow::<i32>(ends.len()) - 1);
        for (y, visits, of) in ends {
            let top =
                (y - height / 2).min(room.bottom() - height * 3 / 4 - left * height).max(free);
            let font = self.layout.font(LETTERS + 1.0, if of.is_hot { 500 } else { 700 });
            let area = Area { top, height, ..room };
            paint(
                drawing,
                hue(of),
                text(font, &words::end(of, visits), area, Anchor::Start, Role::Hued),
            );
            (free, left) = (top + height, left - 1);
        }
    }

    /// Adds a button to each point of a plotted line, unless it would overlap another button. A point without a button can
    /// still be chosen on the card outside the plot.
    fn add_buttons(&self, of: &ScaleLine, drawing: &mut Drawing) {
        for (point, visits, place) in self.measured(of) {
            let area = Area::around(place, TARGET, TARGET);
            if drawing.buttons.iter().all(|other| !other.area.meets(area)) {
                drawing.buttons.push(StageButton {
                    area,
                    label: words::run_point(of, point, visits).into(),
                    face: Vec::new(),
                    is_pressed: None,
                    is_enabled: true,
                    action: StageAction::RunPoint(point.index),
                });
            }
        }
    }
}
