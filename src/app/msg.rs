//! Every message the application handles, grouped by area. `update` matches each group exhaustively, so an
//! unhandled message is a compile error.

mod client;
mod cluster;
mod compare;
mod file;
mod homework;
mod lesson;

mod replay;
mod shop;
mod teach;
mod time;
mod view;
mod visit;
mod why;

pub use client::{ClientMsg, MergeChoice};
pub use cluster::{ClusterMsg, MessageMsg};
pub use compare::CompareMsg;
pub(crate) use file::ClocksMsg;
pub use file::{BrowserFailure, FileMsg};
pub(crate) use homework::HomeworkMsg;
pub(crate) use lesson::StepsMsg;
pub use lesson::{FirstMinuteMsg, LessonMsg, PracticeMsg};

pub use replay::ReplayMsg;
pub(crate) use shop::LoadMsg;
pub use shop::ShopMsg;
pub(crate) use teach::TeachMsg;
pub(crate) use time::WaitMsg;
pub use time::{BranchMsg, TimeMsg};
pub use view::{ViewMsg, WindowMove};
pub use visit::VisitMsg;
pub use why::WhyMsg;

/// An input from the user, the frame loop or the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Msg {
    Time(TimeMsg),
    /// An action by the client with this ID.
    Client(u16, ClientMsg),
    Cluster(ClusterMsg),
    /// An action on the network message with this ID.
    Message(u64, MessageMsg),
    Branch(BranchMsg),
    View(ViewMsg),
    File(FileMsg),
    Lesson(LessonMsg),
    FirstMinute(FirstMinuteMsg),
    Compare(CompareMsg),
    Why(WhyMsg),
    Visit(VisitMsg),
    Replay(ReplayMsg),
    Shop(ShopMsg),
    History(super::HistoryMsg),
    Sequence(super::sequence::SequenceMsg),
    Change(super::change::ChangeMsg),
    /// Chooses whether clients write carts or numbers.
    Values(crate::depiction::ValueKind),
    Wait(WaitMsg),
    Loading(super::runs::open::StopLoading),
    Story(super::story::StoryMsg),
    Risk(super::risks::ShowRisk),
}

impl From<ClocksMsg> for Msg {
    fn from(msg: ClocksMsg) -> Self {
        FileMsg::Clocks(msg).into()
    }
}

impl From<TimeMsg> for Msg {
    fn from(msg: TimeMsg) -> Self {
        Self::Time(msg)
    }
}

impl From<ClusterMsg> for Msg {
    fn from(msg: ClusterMsg) -> Self {
        Self::Cluster(msg)
    }
}

impl From<BranchMsg> for Msg {
    fn from(msg: BranchMsg) -> Self {
        Self::Branch(msg)
    }
}

impl From<ViewMsg> for Msg {
    fn from(msg: ViewMsg) -> Self {
        Self::View(msg)
    }
}

impl From<LessonMsg> for Msg {
    fn from(msg: LessonMsg) -> Self {
        Self::Lesson(msg)
    }
}

impl From<FileMsg> for Msg {
    fn from(msg: FileMsg) -> Self {
        Self::File(msg)
    }
}

impl From<FirstMinuteMsg> for Msg {
    fn from(msg: FirstMinuteMsg) -> Self {
        Self::FirstMinute(msg)
    }
}

impl From<HomeworkMsg> for Msg {
    fn from(msg: HomeworkMsg) -> Self {
        LessonMsg::Homework(msg).into()
    }
}

impl From<TeachMsg> for Msg {
    fn from(msg: TeachMsg) -> Self {
        HomeworkMsg::Teach(msg).into()
    }
}
