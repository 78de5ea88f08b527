//! Swaps the run on the stage with another: for a lesson, an example or the intro, and to undo starting over, changing
//! the preset or opening a file.

use crate::app::document::Document;
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::state::header::Header;
use crate::app::state::run::ReplacedRun;
use crate::app::{FirstMinuteMsg, Model, Tone};
use crate::check::risks::Risk;
use crate::depiction::{Beat, StageView};
use crate::dynamo::ids::NodeId;
use crate::sim::command::Command;
use crate::sim::history::{Cursor, History};
use crate::sim::story::step_from;
use crate::text::log;
use crate::time::SimTime;
use std::rc::Rc;

impl Model {
    /// Swaps the current run with `other`, and pauses playback.
    pub(super) fn exchange(&mut self, other: &mut OpenRun) {
        self.store_changed_run();
        self.run.return_from_visit();
        std::mem::swap(&mut self.run, other);
        self.run.take_over_from(other);
        self.outbox.notices.leave_run();
        self.show_loading();
    }

    /// Replaces the current run with `history`, shown at its start. Undo brings the replaced run back.
    pub(in crate::app) fn replace(&mut self, header: Header, history: History) {
        let before = self.put_on_stage(header, history);
        // After Share, a reload opens the stored run and then its link, and Undo would swap two equal runs.
        if !(before.has_commands() && before.document.is_contained_in(&self.run.document)) {
            self.keep_replaced(before, self.run.document.history().commands().len());
        }
    }

    /// Shows another run at its start, and returns the one that it replaces.
    fn put_on_stage(&mut self, header: Header, history: History) -> Box<OpenRun> {
        self.leave_first_minute();
        self.leave_lesson();
        self.run.opening = None;
        // Errors from earlier attempts to open a run no longer apply.
        self.outbox.notices.dismiss_errors();
        let document = Document::of_script(Rc::new(header.for_new_run()), history, SimTime::ZERO);
        let mut before = OpenRun::new(document, Mode::Workbench);
        before.selection.view = self.run.selection.view;
        self.exchange(&mut before);
        self.run.assign_coordinators();
        self.run.playhead().seek_cursor(Cursor(0));
        before
    }

    /// Keeps `run`, which a new run has just replaced, so that undo can restore it. A run in which the user did nothing
    /// isn't kept. `begun_with` is the new run's initial command count.
    pub(super) fn keep_replaced(&mut self, run: Box<OpenRun>, begun_with: usize) {
        // An unchanged example of a risk, or a used preview, must not evict the user's run.
        let commands = run.document.history().commands();
        let is_only_filled =
            commands.last().is_some_and(|it| matches!(*it.command, Command::Fill(_)))
                && *step_from(commands, 0).end() + 1 == commands.len();
        let is_example = (is_only_filled || run.document.header().is_quorum_example)
            && run.document.history().branches().count() == 1
            && self
                .replaced
                .as_ref()
                .is_some_and(|it| it.begun_with == run.document.history().commands().len());
        // Typing a ring is work too, but it must not evict a run with commands.
        let is_typed = |header: &Header| {
            !header.has_script && header.setup.positions.numbered_ring().is_some()
        };
        let is_worth_keeping = (is_typed(run.document.header())
            || is_typed(self.run.document.header()))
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
            (self.run.document.history().branches().count() == 1
                || self.run.document.header().is_quorum_example)
                && self.run.document.history().commands().len() == replaced.begun_with
        };
        let is_at_start = self.run.document.history().last_done().is_none();
        let Some(replaced) = &self.replaced else { return false };
        !self.is_in_lesson() && (is_at_start || is_untouched(replaced))
    }

    /// Swaps the current run with the one it replaced. Returns false if there isn't one.
    pub(in crate::app) fn restore_replaced_run(&mut self) -> bool {
        if let Some(mut example) = self.risks.take_continued(self.run.document.header()) {
            self.exchange(&mut example);
            // The user's own run stays behind it, and the next undo applies to the example.
            self.replaced.iter_mut().for_each(|own| own.begun_with = usize::MAX);
            self.outbox.notify(Tone::Information, log::run_brought_back());
            return true;
        }
        let Some(ReplacedRun { mut run, begun_with }) = self.replaced.take() else { return false };
        self.exchange(&mut run);
        // Make the next undo apply to the restored run instead of swapping back.
        if run.has_commands()
            && !(run.document.header().is_quorum_example
                && run.document.history().commands().len() == begun_with)
        {
            self.keep_replaced(run, usize::MAX);
        }
        self.outbox.notify(Tone::Information, log::run_brought_back());
        true
    }

    /// Returns true if a "What can go wrong?" example is showing, changed or not, and has replaced a run that had commands.
    pub(crate) fn has_run_behind_example(&self) -> bool {
        self.risks.covers_work(self.run.document.header()) && self.replaced.is_some()
    }

    /// Plays the example of `risk`, in front of the user's own run.
    pub(in crate::app) fn show_risk(&mut self, risk: Risk) {
        let Some((header, history, end)) = self.risks.example(risk) else { return };
        let (place, begun_with) = (self.place(), history.commands().len());
        let replaced = self.replaced.take();
        let before = self.put_on_stage(header, history);
        let run = self.risks.note_shown(risk, &self.run.document, before, place, replaced);
        self.replaced = Some(ReplacedRun { run, begun_with });
        self.bookmark = None;
        self.run.show_view(StageView::Sequence);
        self.player().play();
        self.run.playback.until = Some(end);
    }

    pub(in crate::app) fn update_first_minute(&mut self, msg: FirstMinuteMsg) {
        match (msg, self.intro().beat()) {
            (FirstMinuteMsg::Begin | FirstMinuteMsg::Replay, _) => {
                self.leave_first_minute();
                self.show_workbench();
                let mut before = OpenRun::of_default_cluster();
                self.exchange(&mut before);
                self.intro().begin(before, msg == FirstMinuteMsg::Replay);
            }
            (FirstMinuteMsg::Kill(node), Some(Beat::Invite)) => {
                self.intro().kill_replica(Some(NodeId(node)))
            }
            (_, None) | (FirstMinuteMsg::Kill(_), _) => {}
            (FirstMinuteMsg::Skip, _) => self.leave_first_minute(),
            (FirstMinuteMsg::Onward, Some(Beat::Merged)) => {
                self.leave_first_minute();
                self.show_lessons();
            }
            (FirstMinuteMsg::Onward, Some(_)) => self.intro().onward(),
        }
    }

    /// Ends the first-minute intro. Keeps and stores the run if a new visitor has interacted with it.
    pub(in crate::app) fn leave_first_minute(&mut self) {
        self.run.selection.key_alias = None;
        match self.run.mode.take_first_minute() {
            Some(mut story) if story.is_replay || story.beat == Beat::Invite => {
                self.exchange(&mut story.before)
            }
            Some(_) => {
                self.run.assign_coordinators();
                self.outbox.remember();
            }
            None => {}
        }
    }
}
