//! What every part of the diagram reads. The other files add their own methods to it.

use super::excerpt::Excerpt;
use crate::projection::facts::key_trace::KeyTrace;
use crate::projection::layout::Layout;
use crate::projection::views::ViewMoment;

#[derive(Clone, Copy)]
pub(super) struct DiagramContext<'a> {
    pub moment: ViewMoment<'a>,
    pub key_trace: &'a KeyTrace,
    pub layout: &'a Layout,
    pub excerpt: Option<Excerpt>,
    /// Whether repeated labels and faint arrows are left out, to save room.
    pub is_thin: bool,
}
