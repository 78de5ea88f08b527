//! A run that is not on the stage, as it was left: that of a lesson or of the sandbox beside it, and the one
//! that another has taken the place of. Whoever starts over, chooses another system or opens a file can take
//! that back.

use crate::app::model::Model;
use crate::app::state::run::{ReplacedRun, Shelved};
use crate::app::{Playback, Tone};
use crate::text::log;
use std::mem::swap;

impl Model {
    /// The run on the shelf comes onto the stage, paused, and that on the stage onto the shelf.
    pub(in crate::app) fn exchange(&mut self, shelf: &mut Shelved) {
        swap(&mut self.opening, &mut shelf.opening);
        swap(&mut self.header, &mut shelf.header);
        swap(&mut self.history, &mut shelf.history);
        swap(&mut self.time, &mut shelf.time);
        swap(&mut self.drafts, &mut shelf.drafts);
        swap(&mut self.readings, &mut shelf.readings);
        swap(&mut self.selection, &mut shelf.selection);
        swap(&mut self.undone, &mut shelf.undone);
        swap(&mut self.lecture, &mut shelf.lecture);
        // The room is the page's, whatever is shown in it.
        let left = &shelf.selection;
        (self.selection.stage, self.selection.timeline) = (left.stage, left.timeline);
        (self.selection.versions, self.selection.is_large) = (left.versions, left.is_large);
        self.selection.needs = left.needs;
        self.selection.show_background = left.show_background;
        self.playback = Playback::Paused;
        self.carry = 0;
        self.lets_pass = false;
        self.waits_until = None;
        self.name_first_branch();
        self.forget_pictures();
        if self.drafts.is_empty() {
            self.begin_drafts();
        }
    }

    /// Keeps a run that this one has taken the place of, if anything was done in it. This one began with so
    /// many commands.
    pub(in crate::app) fn keep_replaced(&mut self, run: Box<Shelved>, begun_with: usize) {
        if run.has_deeds() {
            self.replaced = Some(ReplacedRun { run, begun_with });
        } else if let Some(earlier) = &mut self.replaced {
            earlier.begun_with = begun_with;
        }
    }

    /// Whether undo brings back the run that was here before: nothing was done in this one yet, or all of
    /// it is ahead of the playhead.
    pub(in crate::app) fn has_replaced_run(&self) -> bool {
        let is_untouched = |replaced: &ReplacedRun| {
            self.history.branches().count() == 1
                && self.history.commands().len() == replaced.begun_with
        };
        let is_at_start = self.history.last_done().is_none();
        let replaced = self.replaced.as_ref().filter(|_| !self.is_in_lesson());
        replaced.is_some_and(|replaced| is_at_start || is_untouched(replaced))
    }

    /// Brings back the run that was here before, and keeps this one in its place. False if there is none.
    pub(in crate::app) fn bring_back_run(&mut self) -> bool {
        let Some(ReplacedRun { mut run, .. }) = self.replaced.take() else { return false };
        self.exchange(&mut run);
        // What is undone next is of the run that has come back.
        self.keep_replaced(run, usize::MAX);
        self.notify(Tone::Information, log::run_brought_back());
        true
    }
}
