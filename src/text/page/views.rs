//! The names of the stage's views.

use crate::scene::StageView;

pub(crate) const SWITCH: &str = "View";

/// Returns a view's name and the question that it answers.
pub(crate) const fn name(view: StageView, has_ring: bool) -> (&'static str, &'static str) {
    match view {
        StageView::Ring if has_ring => ("Ring", "Who keeps this cart?"),
        StageView::Ring => ("Leader", "How far behind is each follower?"),
        StageView::Quorum => ("Quorum", "Did the read meet the write?"),
        StageView::Versions => ("Versions", "Which came first, or neither?"),
        StageView::Keys => ("Keys", "How are many carts spread, and what moves?"),
        StageView::Repair => ("Repair", "How do replicas catch up?"),
        StageView::Gossip => ("Gossip", "How does news travel?"),
    }
}
