//! The application model: what the page knows besides the run itself, and the one closed list of
//! things a user can do to it. It has no browser: every test of it runs natively.
//!
//! `update` is the only way in. What the browser must do (copy, save, remember) comes out as
//! `Request` values, so that this layer decides and the page only obeys.

pub use crate::link::{Theme, WORKBENCH};
use std::rc::Rc;

mod actions;
pub mod drafts;
pub mod examples;
mod forms;
mod lessons;
mod model;
mod msg;
pub mod playback;
mod runs;
pub mod shortcuts;
mod state;
mod stories;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod time_travel;
mod update;

pub use drafts::Draft;
pub use examples::Example;
pub use forms::cluster::ClusterDraft;
pub use forms::link::LinkDraft;
pub use forms::partition::PartitionDraft;
pub use lessons::Listed;
pub use lessons::state::{LessonFile, Tab};
pub use model::{Model, PageView, Playhead};
pub use msg::{
    BranchMsg, BrowserFailure, ClientMsg, ClusterMsg, FileMsg, FirstMinuteMsg, LessonMsg,
    MergeChoice, MessageMsg, Msg, RecordField, RecordMsg, TimeMsg, ViewMsg, WindowMove,
};
pub use playback::{Playback, Speed};
pub use runs::open::{keeps_sandbox, opens_lessons};
pub use shortcuts::{KeyChoice, SHORTCUTS};
pub use state::panel::Panel;
pub use state::snapshot::Snapshot;
pub use update::{update, update_lazily};

/// What the browser is asked to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Put this fragment behind the page's address and copy the whole link.
    CopyLink(String),
    /// Show the ring and time alone, as for a room.
    Present,
    /// Show the whole link with this fragment as a code that fills the screen.
    ShowCode(String),
    /// Offer this text as a file of this name.
    SaveFile {
        /// The file's name.
        name: String,
        /// Its text.
        text: String,
    },
    /// Look like this, for as long as the page is open.
    ShowTheme(Theme),
    /// Keep this text, so that a reload finds the run again.
    Remember(String),
    /// Fetch this file, and say what has come.
    Fetch(LessonFile),
    /// Put this fragment behind the page's address, or nothing.
    ShowAddress(String),
    /// Keep how far the learner has come.
    KeepProgress(String),
}

/// Something the user should read once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Its number.
    pub id: u32,
    /// How grave it is.
    pub tone: Tone,
    /// The sentence.
    pub text: Rc<str>,
}

/// How grave a notice is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Good to know.
    Information,
    /// Something was done otherwise than asked.
    Warning,
    /// Something asked for was not done.
    Error,
}
