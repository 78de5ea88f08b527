//! Pans and zooms the timeline, and keeps the playhead in view.

use crate::app::WindowMove;
use crate::app::document::Document;
use crate::app::open_run::OpenRun;
use crate::projection::{DepictionCache, Selection, Stretch, TimeWindow, View};
use crate::time::SimTime;

/// The zoom ratio per button press, as a numerator and a denominator.
const STEP: (u32, u32) = (2, 3);
/// The margin on each side when zooming to a request, as a percentage of its duration.
const MARGIN: u64 = 12;

/// The timeline's window on a run.
pub(in crate::app) struct Window<'a> {
    pub document: &'a Document,
    pub selection: &'a mut Selection,
    pub cache: &'a mut DepictionCache,
}

impl<'a> Window<'a> {
    pub(in crate::app) fn of(run: &'a mut OpenRun) -> Self {
        Self {
            document: &run.document,
            selection: &mut run.selection,
            cache: run.caches.depiction.get_mut(),
        }
    }

    /// `request` is the selected request, which [`WindowMove::Fit`] zooms to.
    pub(in crate::app) fn change(&mut self, change: WindowMove, request: Option<u32>) {
        let width = self.selection.timeline.width.max(1);
        let edge = self.document.history().edge_world().now();
        let fit = request.and_then(|op| self.cache.times_of(self.document.history(), op));
        let view = View {
            history: self.document.history(),
            time: self.document.time(),
            selection: self.selection,
        };
        let time = self.cache.folded_time(&view);
        let time = time.after_events(self.document.world().trace_length());
        let shown = self.selection.window.stretch(&time, width, self.document.time(), edge);
        let end = time.end_of(edge.max(self.document.time()));
        let playhead = time.place_of(self.document.time());
        let next = match change {
            WindowMove::Zoom { x, before, after } => shown.zoomed(x, width, before, after),
            WindowMove::Closer(is_closer) => {
                let x = shown.place_in(playhead, width).unwrap_or(width / 2);
                let (before, after) = if is_closer { STEP } else { (STEP.1, STEP.0) };
                shown.zoomed(x, width, before, after)
            }
            WindowMove::Pan(by) => shown.panned(by, width).within(end),
            WindowMove::Begin(from) => {
                Stretch { from: time.start_of(from), length: shown.length }.within(end)
            }
            WindowMove::Span(from, to) => {
                let (from, to) = (time.start_of(from.min(to)), time.end_of(from.max(to)));
                Stretch { from, length: (to - from).max(1) }
            }
            WindowMove::Fit => match fit {
                Some((from, to)) => Stretch::around(time.start_of(from), time.end_of(to), MARGIN),
                None => Stretch::whole(&time, edge.max(self.document.time())),
            },
        };
        let whole = Stretch::whole(&time, edge.max(self.document.time())).length;
        let window = TimeWindow::of(next, &time, width);
        self.selection.window = match change {
            WindowMove::Pan(_) | WindowMove::Begin(_) => window,
            WindowMove::Zoom { .. } | WindowMove::Closer(_) if next.length <= shown.length => {
                window
            }
            // The whole run is already visible.
            WindowMove::Zoom { .. } | WindowMove::Closer(_) if shown.length >= whole => return,
            WindowMove::Fit if window == self.selection.window => TimeWindow::Whole,
            _ if next.length >= whole => TimeWindow::Whole,
            _ => window,
        };
    }

    /// Makes the timeline follow the playhead, a page at a time, once the playhead leaves the zoomed range. During
    /// playback, `moved_from` is the playhead's previous time. The timeline then follows only if that time was in view.
    pub(in crate::app) fn turn_page(&mut self, moved_from: Option<SimTime>) {
        if matches!(self.selection.window, TimeWindow::Whole | TimeWindow::Page(_)) {
            return;
        }
        let edge = self.document.history().edge_world().now();
        let view = View {
            history: self.document.history(),
            time: self.document.time(),
            selection: self.selection,
        };
        let time = self.cache.folded_time(&view);
        let time = time.after_events(self.document.world().trace_length());
        let width = self.selection.timeline.width;
        let shown = self.selection.window.stretch(&time, width, self.document.time(), edge);
        let was_seen = moved_from.is_none_or(|before| shown.shows(time.place_of(before)));
        if was_seen && !shown.shows(time.place_of(self.document.time())) {
            let window = match self.selection.window {
                TimeWindow::Around(..) => TimeWindow::of(shown, &time, width),
                window => window,
            };
            self.selection.window = window.pages();
        }
    }
}
