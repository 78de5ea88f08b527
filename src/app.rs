//! The application model: what the page knows besides the run itself, and the one closed list of
//! things a user can do to it. It has no browser: every test of it runs natively.
//!
//! `update` is the only way in. What the browser must do (copy, save, remember) comes out as
//! `Request` values, so that this layer decides and the page only obeys.

pub use crate::link::{Theme, WORKBENCH};
use std::rc::Rc;

mod act;
mod act_faults;
mod branches;
mod cluster_draft;
pub mod drafts;
pub mod examples;
mod first_minute;
mod header;
pub mod lecture;
mod lessons;
mod link_draft;
mod messages;
mod model;
mod msg;
mod network;
mod open;
mod panels;
mod partition;
mod place;
mod play;
pub mod playback;
mod shelf;
pub mod shortcuts;
mod snapshot;
mod system;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests_of_branches;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests_of_messages;
mod update;
mod wait;
mod window;

pub use cluster_draft::ClusterDraft;
pub use drafts::Draft;
pub use examples::Example;
pub use first_minute::FirstMinuteMsg;
pub use lessons::{LessonFile, Listed, Tab};
pub use link_draft::LinkDraft;
pub use model::{Model, PageView, Playhead};
pub use msg::{
    BranchMsg, BrowserFailure, ClientMsg, ClusterMsg, FileMsg, LessonMsg, MergeChoice, MessageMsg,
    Msg, RecordField, RecordMsg, TimeMsg, ViewMsg, WindowMove,
};
pub use open::{keeps_sandbox, opens_lessons};
pub use panels::Panel;
pub use partition::PartitionDraft;
pub use playback::{Playback, Speed};
pub use shortcuts::{KeyChoice, SHORTCUTS};
pub use snapshot::Snapshot;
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
