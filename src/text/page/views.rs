//! The names of the stage's views.

use crate::depiction::StageView;

pub(crate) const SWITCH: &str = "View";
pub(crate) const OTHERS: &str = "More";
pub(crate) const OTHERS_TIP: &str = "More views";

/// What the first view of the cluster shows: the ring, a leader with its followers, or racks and data centers.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Picture {
    Ring,
    Leader,
    Places,
}

/// Returns a view's name and the question that it answers.
pub(crate) const fn name(view: StageView, picture: Picture) -> (&'static str, &'static str) {
    match view {
        StageView::Ring => match picture {
            Picture::Ring => ("Ring", "Who keeps this key?"),
            Picture::Leader => ("Leader", "How far behind is each follower?"),
            Picture::Places => ("Places", "Where are the copies of this key?"),
        },
        StageView::Sequence => ("Sequence", "What happened, and in what order?"),
        StageView::Quorum => ("Quorum", "Did the read meet the write?"),
        StageView::Versions => ("Versions", "Which came first, or neither?"),
        StageView::Keys => ("Keys", "How are many keys spread, and what moves?"),
        StageView::Repair => ("Repair", "How do replicas catch up?"),
        StageView::Gossip => ("Gossip", "How does news travel?"),
        StageView::Load => ("Load", "Which node is full, and will more nodes help?"),
        StageView::History => ("History", "What did the clients see, and how consistent is that?"),
    }
}
