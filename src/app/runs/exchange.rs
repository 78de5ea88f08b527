//! Swaps the current run with an inactive one. This is used to switch between a lesson and the workbench, and to
//! undo starting over, changing the preset or opening a file.

use crate::app::Tone;
use crate::app::model::Model;
use crate::app::state::header::Header;
use crate::app::state::run::{InactiveRun, ReplacedRun};
use crate::sim::command::Command;
use crate::sim::story::step_from;
use crate::text::log;
use std::mem::swap;

impl Model {
    /// Swaps the current run with `inactive`, and pauses playback.
    pub(in crate::app) fn exchange(&mut self, inactive: &mut InactiveRun) {
        self.return_from_visit();
        swap(&mut self.opening, &mut inactive.opening);
        swap(&mut self.header, &mut inactive.header);
        swap(&mut self.history, &mut inactive.history);
        swap(&mut self.time, &mut inactive.time);
        swap(&mut self.editor, &mut inactive.editor);
        swap(&mut self.selection, &mut inactive.selection);
        swap(&mut self.undone, &mut inactive.undone);
        swap(&mut self.editions, &mut inactive.editions);
        self.steps = Default::default();
        swap(&mut self.open_demo, &mut inactive.open_demo);
        // Layout and display options belong to the page, not the run.
        let left = &inactive.selection;
        self.selection.stage = left.stage;
        self.selection.timeline = left.timeline;
        self.selection.is_large = left.is_large;
        self.selection.needs = left.needs;
        self.selection.show_background = left.show_background;
        self.notices.leave_run();
        self.follow_opening();
        self.playback.reset();
        self.name_first_branch();
        self.clear_caches();
        if self.editor.drafts().is_empty() {
            self.begin_drafts();
        }
    }

    /// Keeps `run`, which a new run has just replaced, so that undo can restore it. A run in which the user did nothing
    /// isn't kept. `begun_with` is the new run's initial command count.
    pub(in crate::app) fn keep_replaced(&mut self, run: Box<InactiveRun>, begun_with: usize) {
        // An unchanged example of a risk, or a used preview, must not evict the user's run.
        let commands = run.history.commands();
        let is_only_filled =
            commands.last().is_some_and(|it| matches!(*it.command, Command::Fill(_)))
                && *step_from(commands, 0).end() + 1 == commands.len();
        let is_example = (is_only_filled || run.header.is_quorum_example)
            && run.history.branches().count() == 1
            && self
                .replaced
                .as_ref()
                .is_some_and(|it| it.begun_with == run.history.commands().len());
        // Typing a ring is work too, but it must not evict a run with commands.
        let is_typed = |header: &Header| {
            !header.has_script && header.setup.positions.numbered_ring().is_some()
        };
        let is_worth_keeping = (is_typed(&run.header) || is_typed(&self.header))
            && self.replaced.as_ref().is_none_or(|earlier| !earlier.run.has_commands());
        if (run.has_commands() && !is_example) || is_worth_keeping {
            self.replaced = Some(ReplacedRun { run, begun_with });
        } else if let Some(earlier) = &mut self.replaced {
            earlier.begun_with = begun_with;
        }
    }

    /// Returns true if undo would restore the previous run. It would if the current run is untouched, or is rewound to
    /// before its first command.
    pub(in crate::app) fn has_replaced_run(&self) -> bool {
        let is_untouched = |replaced: &ReplacedRun| {
            (self.history.branches().count() == 1 || self.header.is_quorum_example)
                && self.history.commands().len() == replaced.begun_with
        };
        let is_at_start = self.history.last_done().is_none();
        let replaced = self.replaced.as_ref().filter(|_| !self.is_in_lesson());
        replaced.is_some_and(|replaced| is_at_start || is_untouched(replaced))
    }

    /// Swaps the current run with the one it replaced. Returns false if there isn't one.
    pub(in crate::app) fn restore_replaced_run(&mut self) -> bool {
        if let Some(mut example) = self.risks.take_continued(&self.header) {
            self.exchange(&mut example);
            // The user's own run stays behind it, and the next undo applies to the example.
            self.replaced.iter_mut().for_each(|own| own.begun_with = usize::MAX);
            self.notify(Tone::Information, log::run_brought_back());
            return true;
        }
        let Some(ReplacedRun { mut run, begun_with }) = self.replaced.take() else { return false };
        self.exchange(&mut run);
        // Make the next undo apply to the restored run instead of swapping back.
        if run.has_commands()
            && !(run.header.is_quorum_example && run.history.commands().len() == begun_with)
        {
            self.keep_replaced(run, usize::MAX);
        }
        self.notify(Tone::Information, log::run_brought_back());
        true
    }
}
