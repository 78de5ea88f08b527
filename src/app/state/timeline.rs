//! What the user has picked on the timeline.

use crate::depiction::{Cause, Timeline, TimelineOverlay};
use crate::projection::{Focus, TimeWindow};
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Debug, Default)]
pub(in crate::app) struct TimelineState {
    /// The message under the pointer or the keyboard cursor.
    pub pointed: Option<u64>,
    /// The steps of the open explanation.
    pub steps: Vec<Cause>,
    /// The window to restore when the explanation closes.
    pub window_before: Option<TimeWindow>,
    pub drawn: RefCell<Option<DrawnOverlay>>,
}

/// A cached overlay and its inputs.
#[derive(Debug)]
pub(in crate::app) struct DrawnOverlay {
    pub picture: Rc<Timeline>,
    pub focus: Focus,
    pub overlay: Rc<TimelineOverlay>,
}
