//! Caches the timeline's overlay, and fits the window to an explanation.

use crate::app::model::Model;
use crate::app::state::timeline::DrawnOverlay;
use crate::projection::{Focus, OverlayDrawing, TimeWindow, View, times_of_steps};
use crate::scene::TimelineOverlay;
use std::rc::Rc;

impl Model {
    /// Returns the overlay that is drawn over the timeline's lanes. If the timeline is the main view, it includes
    /// labels and counters.
    pub fn timeline_overlay(&self, is_main_view: bool) -> Rc<TimelineOverlay> {
        let picture = Rc::clone(&self.scene().timeline);
        let state = &self.timeline;
        let focus = Focus { message: state.pointed.or(self.selection.message), is_main_view };
        let mut drawn = state.drawn.borrow_mut();
        let before =
            drawn.take_if(|drawn| drawn.focus != focus || !Rc::ptr_eq(&drawn.picture, &picture));
        // Panning and pointing keep the overview; new events and filters replace it.
        let before = before.filter(|it| Rc::ptr_eq(&it.picture.overview, &picture.overview));
        let drawn = drawn.get_or_insert_with(|| {
            let view = View { history: &self.history, time: self.time, selection: &self.selection };
            let mut cache = self.cache.borrow_mut();
            let drawing = OverlayDrawing {
                index: cache.index(&self.history),
                view,
                picture: &picture,
                steps: &state.steps,
                counts: before.and_then(|it| it.overlay.counts),
            };
            DrawnOverlay { overlay: Rc::new(drawing.draw(focus)), picture, focus }
        });
        Rc::clone(&drawn.overlay)
    }

    /// Zooms the timeline to a new explanation's steps, and restores the earlier zoom when the explanation closes.
    pub(in crate::app) fn follow_steps(&mut self) {
        let steps = self.why.as_ref().map_or(&[][..], |why| &why.panel.light.causes);
        let state = &mut self.timeline;
        let window = &mut self.selection.window;
        if state.steps == steps {
            return;
        }
        state.steps = steps.to_vec();
        state.drawn.take();
        if let Some((from, to)) = times_of_steps(self.history.whole_trace(), steps) {
            state.window_before.get_or_insert(*window);
            *window = TimeWindow::Around(from, to);
        } else if let Some(before) = state.window_before.take() {
            *window = before;
            self.turn_page(None);
        }
    }
}
