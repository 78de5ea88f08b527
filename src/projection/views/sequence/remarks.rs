//! Draws what concerns all lanes: breaks in time, changed settings, and how many requests are out of sight.

use super::context::DiagramContext;
use super::labels::{PADDING, SMALL, width};
use super::painter::{LINE, Painter};
use crate::depiction::{Anchor, Hue, Purpose, Role, StageAction};
use crate::projection::facts::key_trace::{Column, Entry};
use crate::projection::pieces::disc::TARGET;
use crate::projection::views::ViewMoment;
use crate::projection::views::sheet::{Slot, Style};
use crate::text::page::sequence::{self as words, remarks};

/// The width of the zigzag that marks a break in time.
pub(super) const BREAK: f64 = 22.0;
const TOOTH: f64 = 11.0;

impl DiagramContext<'_> {
    /// Returns the label that says how much time passes before `column`, or `None` if the diagram has no break in time
    /// there.
    pub fn gap(self, column: &Column) -> Option<String> {
        column.entries.iter().find_map(|entry| match entry {
            Entry::Gap(passed) => Some(remarks::later(*passed)),
            _ => None,
        })
    }

    /// Returns the remark that says what the user changed at `column`. A lesson's excerpt of the diagram has no remarks,
    /// because the lesson's text describes the changes.
    pub fn remark(self, column: &Column) -> Option<String> {
        column.entries.iter().filter(|_| self.excerpt.is_none()).find_map(|entry| match entry {
            Entry::Remark(at) => Some(self.layout.with_short_names(&self.key_trace.remarks[*at])),
            _ => None,
        })
    }
}

impl Painter<'_> {
    /// Counts the requests that are scrolled wholly out of view, as `[to the left, to the right]`.
    pub fn hidden_requests(&self) -> [usize; 2] {
        let calls = &self.context.key_trace.calls;
        let begun = |column: usize| calls.partition_point(|it| it.span.start < column);
        let before = calls[..begun(self.visible.start)].iter();
        let earlier = before.filter(|it| it.span.end.is_some_and(|end| end < self.visible.start));
        [earlier.count(), begun(self.window.columns.end).saturating_sub(begun(self.visible.end))]
    }

    pub fn draw_remarks(&mut self) {
        let (Some(first), Some(last)) = (self.lanes.all.first(), self.lanes.all.last()) else {
            return;
        };
        let ends = [first.top(), last.bottom()];
        if self.context.excerpt.is_none() && !self.context.moment.extras.purpose.is_figure() {
            self.mark_edges();
        }
        for at in self.visible.clone() {
            let column = &self.context.key_trace.columns[at];
            if let Some((text, right)) = self.context.gap(column).zip(self.window.break_end(at))
                && right - BREAK >= self.window.left
            {
                self.draw_break(right, ends);
                let style = SMALL.hued(Hue::Accent);
                self.heading(&text, style, right - (BREAK + width(style, &text)) / 2.0);
            }
            let is_restated = self.visible.contains(&(at + 1))
                && self.context.key_trace.restating.contains(&(at + 1));
            if let Some(text) = self.context.remark(column).filter(|_| !is_restated) {
                let x = self.window.x(at);
                self.ground.line(
                    &[(x, ends[0] - LINE), (x, ends[1])],
                    Role::ThinDashes,
                    Hue::Accent,
                );
                self.heading(&text, SMALL.hued(Hue::Accent), x + PADDING / 2.0);
            }
        }
    }

    fn mark_edges(&mut self) {
        let [earlier, later] = words::out_of_sight(self.hidden_requests());
        if let Some(text) = earlier {
            self.heading(&text, SMALL, self.window.left);
            self.offer_figure(self.window.left + width(SMALL, &text) + PADDING);
        }
        if let Some(text) = later {
            self.heading(&text, SMALL, self.window.right);
        }
    }

    /// Adds the button that shows the whole figure, if the page has room for it above the first lane.
    fn offer_figure(&mut self, left: f64) {
        let (ViewMoment { extras, selection, .. }, layout) =
            (self.context.moment, self.context.layout);
        let Some(first) = self.lanes.all.first() else { return };
        let style = SMALL.hued(Hue::Accent);
        let top = first.top() - LINE - 2.0;
        let slot = Slot { left, top, width: width(style, words::SHOW_ALL) + PADDING, height: LINE };
        let is_free =
            slot.right() <= self.window.right && !self.taken.iter().any(|it| it.meets(slot));
        if extras.purpose == Purpose::Workbench && !selection.is_figure && is_free {
            self.taken.push(slot);
            let target = TARGET / layout.scale;
            let target = Slot { top: (slot.bottom() - target).max(0.0), height: target, ..slot };
            self.top.action(
                target,
                words::SHOW_ALL_NAME.to_owned(),
                StageAction::ShowFigure,
                |sheet| {
                    sheet.boxed(slot, 3.0, Role::Backing, style.hue);
                    sheet.text(slot, Anchor::Middle, style, &[words::SHOW_ALL]);
                },
            );
        }
    }

    /// Writes a text above the first lane, or else between the topmost lanes that have room for it.
    fn heading(&mut self, text: &str, style: Style, left: f64) {
        let left = left.min(self.window.right - width(style, text) - 1.0).max(self.window.left);
        let heights = Vec::from_iter(self.lanes.all.iter().map(|it| it.top() - LINE / 2.0 - 2.0));
        self.note(text, style, left, &heights);
    }

    fn draw_break(&mut self, right: f64, [top, bottom]: [f64; 2]) {
        let slot = Slot { left: right - BREAK, top, width: BREAK, height: bottom - top };
        self.ground.boxed(slot.inset(2.0, 0.0), 0.0, Role::Backing, Hue::Neutral);
        for x in [slot.left + 2.0, right - 4.0] {
            let heights = (0..).map(|tooth| top + TOOTH * f64::from(tooth));
            let sides = [-2.0, 2.0].into_iter().cycle();
            let points = sides.zip(heights.take_while(|y| *y <= bottom)).map(|(by, y)| (x + by, y));
            self.ground.line(&Vec::from_iter(points), Role::ThinLine, Hue::Accent);
        }
    }
}
