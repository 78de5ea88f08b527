//! The three classic settings of W and R. Textbooks state them for a strict quorum.

use crate::app::state::notices::Topic;
use crate::app::{Model, Tone};
use crate::dynamo::policy::QuorumMode;
use crate::dynamo::quorum::level::Level;
use crate::projection;
use crate::scene::Classic;
use crate::text::page::controls as words;

impl Model {
    /// Sets W and R to a textbook choice, such as majorities or write-all, and makes the quorum strict. Returns true if the
    /// run changed.
    pub(in crate::app) fn choose_classic(&mut self, classic: Classic) -> bool {
        let panel = projection::quorum_panel(self.history.world());
        let (w, r) = classic.counts(panel.answers_most);
        let mut quorum = self.quorum_with(panel.n, r, w);
        // A named level of the same number stays, but ANY isn't W = 1.
        if quorum.w == Level::Any {
            quorum.w = Level::One;
        }
        let has_changed = self.set_policy(|policy| {
            (policy.quorum, policy.quorum_mode) = (quorum, QuorumMode::Strict);
        });
        if has_changed && panel.sloppy {
            self.notices.show_about(Topic::Sloppy, Tone::Information, words::SLOPPY_IS_OFF.into());
        }
        has_changed
    }
}
