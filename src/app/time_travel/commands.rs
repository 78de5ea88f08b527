//! Applies commands at the playhead, and plays on so that the user sees their result.

use crate::app::document::Edit;
use crate::app::lectures::progress::Cues;
use crate::app::state::notices::Topic;
use crate::app::time_travel::play::RunPlayer;
use crate::app::{Playback, Tone};
use crate::sim::command::Command;
use crate::text::log;
use crate::text::page::shop as words;

impl RunPlayer<'_> {
    /// Applies commands at the playhead and clears the redo stack. Returns false if a limit was reached.
    pub(in crate::app) fn apply_at_playhead(&mut self, commands: Vec<Command>) -> bool {
        // Acting on the current run cancels loading another.
        if self.stop_opening() {
            self.outbox.notify(Tone::Information, log::not_opened_after_all());
        }
        // Stay paused if the user paused mid-request. Resume if the run was idle, waiting for held messages
        // or stopped by a script.
        let is_quiet = self.document.world().is_quiet()
            || self.motion().awaits_delivery()
            || self.playback.is_holding();
        let stays_paused = self.playback.is_paused() && !is_quiet && !self.is_stopped_by_script();
        if !self.document.edit(Edit::Act(commands), self.outbox) {
            return false;
        }
        // That stop belongs to the future that this command has left.
        self.playback.until = None;
        self.mode.note_move();
        let mode = if stays_paused { Playback::Paused } else { Playback::Following };
        self.playback.continue_in(mode, false);
        self.outbox.notices.withdraw(Topic::Time);
        self.outbox.notices.withdraw(Topic::NewRun);
        if !stays_paused {
            self.await_recovery();
        }
        true
    }

    /// Returns true if a lecture scene or a lesson is holding the run here, and the user has no message selected. That
    /// includes a scene with traffic, and a puzzle just after an undo.
    fn is_stopped_by_script(&self) -> bool {
        // Under traffic the run is never idle, wherever the clicker has left it.
        let is_busy_demo = self.mode.is_demo() && self.motion().traffic_pace().is_some();
        // Undo pauses, but a puzzle's next move has to play.
        let is_after_undo = self.document.to_redo().is_some() && self.mode.is_in_puzzle();
        self.selection.message.is_none()
            && (is_busy_demo
                || is_after_undo
                || Cues::of(self.mode, self.document).is_at_demo_stop()
                || self.mode.is_at_step_end(self.document.history(), self.document.time()))
    }

    /// Cancels the run that is loading. Returns false if there was none.
    pub(in crate::app) fn stop_opening(&mut self) -> bool {
        self.outbox.notices.withdraw(Topic::Loading);
        self.opening.take().is_some()
    }

    /// Stops the shop's traffic when the run nears its size limit. That leaves room for the shoppers who are under way, and
    /// for a **Why?** explanation.
    pub(super) fn close_shop_if_full(&mut self) {
        if self.document.is_shop_open()
            && self.document.history().is_at_edge()
            && self.document.history().is_nearly_full()
        {
            self.apply_at_playhead(vec![Command::Traffic(None)]);
            self.outbox.notify(Tone::Warning, words::RUN_IS_FULL);
            self.outbox.remember();
        }
    }
}
