//! Kills and restarts nodes at random while the shop's traffic plays at the run's end.

use super::play::RunPlayer;
use crate::app::Tone;
use crate::sim::command::Command;
use crate::sim::traffic::kills::{COMMANDS_MAX, next_kill};
use crate::text::page::shop as words;
use crate::time::SimTime;

impl RunPlayer<'_> {
    pub(in crate::app) fn set_random_kills(&mut self, is_on: bool) {
        self.selection.has_random_kills =
            is_on && self.document.is_shop_open() && self.selection.offers_settings;
        if self.selection.has_random_kills && self.playback.is_paused() {
            self.play();
        }
    }

    /// Returns the random kill or restart that playback will come to next, with its time.
    pub(super) fn coming_kill(&self) -> Option<(SimTime, Command)> {
        let history = self.document.history();
        let is_live = self.selection.has_random_kills
            && history.is_at_edge()
            && history.world().wait_end().is_none()
            && self.motion().traffic_pace().is_some();
        let seed = self.document.header().setup.seed;
        if is_live { next_kill(history, seed, self.document.time()) } else { None }
    }

    pub(super) fn kill_at_random(&mut self, command: Command) {
        if self.document.history().commands().len() >= COMMANDS_MAX {
            self.selection.has_random_kills = false;
            self.outbox.notify(Tone::Information, words::KILLS_ENDED);
        } else if self.apply_at_playhead(vec![command]) {
            self.outbox.remember();
        } else {
            self.selection.has_random_kills = false;
        }
    }
}
