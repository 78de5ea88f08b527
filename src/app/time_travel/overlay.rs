//! Caches the timeline's overlay, and fits the window to an explanation.

use crate::app::open_run::OpenRun;
use crate::app::state::timeline::{DrawnOverlay, TimelineState};
use crate::app::time_travel::window::Window;
use crate::depiction::{Timeline, TimelineOverlay};
use crate::projection::{Focus, OverlayDrawing, TimeWindow, times_of_steps};
use std::rc::Rc;

impl TimelineState {
    /// Returns the overlay that is drawn over the timeline's lanes. If the timeline is the main view, it includes
    /// labels and counters.
    pub(in crate::app) fn overlay(
        &self,
        run: &OpenRun,
        picture: &Rc<Timeline>,
        is_main_view: bool,
    ) -> Rc<TimelineOverlay> {
        let picture = Rc::clone(picture);
        let focus = Focus { message: self.pointed.or(run.selection.message), is_main_view };
        let mut drawn = self.drawn.borrow_mut();
        let before =
            drawn.take_if(|drawn| drawn.focus != focus || !Rc::ptr_eq(&drawn.picture, &picture));
        // Panning and pointing keep the overview; new events and filters replace it.
        let before = before.filter(|it| Rc::ptr_eq(&it.picture.overview, &picture.overview));
        let drawn = drawn.get_or_insert_with(|| {
            let view = run.view();
            let mut cache = run.caches.depiction.borrow_mut();
            let drawing = OverlayDrawing {
                index: cache.index(run.document.history()),
                view,
                picture: &picture,
                steps: &self.steps,
                counts: before.and_then(|it| it.overlay.counts),
            };
            DrawnOverlay { overlay: Rc::new(drawing.draw(focus)), picture, focus }
        });
        Rc::clone(&drawn.overlay)
    }
}

/// Zooms the timeline to a new explanation's steps, and restores the earlier zoom when the explanation closes.
pub(in crate::app) fn fit_window_to_explanation(run: &mut OpenRun) {
    let steps = run.overlays.why.as_ref().map_or(&[][..], |why| &why.panel.light.causes);
    let state = &mut run.timeline;
    let window = &mut run.selection.window;
    if state.steps == steps {
        return;
    }
    state.steps = steps.to_vec();
    state.drawn.take();
    if let Some((from, to)) = times_of_steps(run.document.history().whole_trace(), steps) {
        state.window_before.get_or_insert(*window);
        *window = TimeWindow::Around(from, to);
    } else if let Some(before) = state.window_before.take() {
        *window = before;
        Window::of(run).turn_page(None);
    }
}
