use super::Moment;
use crate::projection::layout::Layout;
use crate::scene::Drawing;

pub(super) fn draw(_: Moment<'_>, around_ring: &Layout) -> (Layout, Drawing) {
    (around_ring.clone(), Drawing::default())
}
