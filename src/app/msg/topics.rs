//! Named constructors for the messages that the public enums wrap in their `Internal` variants.

use super::{
    ClientMsg, ClocksMsg, ClusterMsg, FileMsg, HomeworkMsg, IntentMsg, LessonMsg, NodeMsg,
};
use crate::scene::conditions::CrashAt;

impl ClientMsg {
    pub(crate) const SERIAL_GET: Self = Self::Internal(IntentMsg::SerialGet);
    pub(crate) const PUT_PROPOSED: Self = Self::Internal(IntentMsg::PutProposed);
    pub(crate) const TRY_AGAIN: Self = Self::Internal(IntentMsg::TryAgain);

    pub(crate) const fn intent(msg: IntentMsg) -> Self {
        Self::Internal(msg)
    }
}

impl ClusterMsg {
    pub(crate) const RESTART_ALL: Self = Self::Internal(NodeMsg::RestartAll);
    pub(crate) const SPLIT: Self = Self::Internal(NodeMsg::Split);

    pub(crate) const fn clean_up(node: u16) -> Self {
        Self::Internal(NodeMsg::CleanUp(node))
    }

    pub(crate) const fn crash_at(crash: CrashAt) -> Self {
        Self::Internal(NodeMsg::CrashAt(crash))
    }
}

impl FileMsg {
    pub(crate) const fn clocks(msg: ClocksMsg) -> Self {
        Self::Internal(msg)
    }
}

impl LessonMsg {
    pub(crate) const fn homework(msg: HomeworkMsg) -> Self {
        Self::Internal(msg)
    }
}
