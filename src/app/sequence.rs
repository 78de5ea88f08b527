//! Where the Sequence view is scrolled to.

use super::Msg;
use crate::sim::history::{BranchId, Cursor, History};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SequenceMsg {
    /// Scrolls to this offset, in tenths of a CSS pixel.
    ScrollTo(i32),
    FollowPlayhead,
}

impl From<SequenceMsg> for Msg {
    fn from(msg: SequenceMsg) -> Self {
        Self::Sequence(msg)
    }
}

/// The Sequence view's scroll position. It stays valid while the run plays on, but not after another action or a step
/// back.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scroll {
    offset: i32,
    branch: BranchId,
    actions: usize,
    since: Cursor,
}

impl Scroll {
    pub fn after(msg: SequenceMsg, history: &History) -> Option<Self> {
        let SequenceMsg::ScrollTo(offset) = msg else { return None };
        let (branch, actions) = (history.current(), history.done().len());
        Some(Self { offset, branch, actions, since: history.cursor() })
    }

    pub fn offset(self, history: &History) -> Option<i32> {
        let holds = self.branch == history.current()
            && self.actions == history.done().len()
            && self.since <= history.cursor();
        holds.then_some(self.offset)
    }
}
