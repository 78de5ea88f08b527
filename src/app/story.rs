//! The run as a story that the user edits. Editing a step or the setup replays it, and any other action adds a step.

#[cfg(any(test, target_arch = "wasm32"))]
mod actions;
mod ask;
pub(super) mod insert;
mod nodes;
mod open_step;
mod replay;
mod row_edit;
mod rows;
mod search;
mod setup;
mod setup_panel;
mod sides;
pub(super) mod teacher_lines;
mod text;
mod typed;

#[cfg(target_arch = "wasm32")]
pub(crate) use actions::ClockChoice;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use actions::Offered;
#[cfg(target_arch = "wasm32")]
pub(crate) use ask::AskForm;
pub(crate) use search::find;
pub(crate) use teacher_lines::LineEdit;
pub(crate) use text::TextMsg;

use super::{Msg, Panel};
use crate::app::actions::commands::Commander;
use crate::app::document::{Description, Original, Revised};
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::time_travel::travel::Reviser;
use crate::dynamo::ids::OpId;
use crate::sim::story::{Direction, StepId, Timing};
use crate::time::SimDuration;
use replay::beside_last_edition;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StoryMsg {
    /// Expands a step's row and moves the playhead to the step's end. If the row is already expanded and the playhead is
    /// there, collapses it.
    Toggle(StepId),
    Edit(StepId, RowEdit),
    /// Expands or collapses the row of the teacher's line with this index.
    ToggleLine(usize),
    EditLine(usize, LineEdit),
    /// Chooses how many steps stand above the question that **Ask the class** adds.
    PlaceQuestion(usize),
    /// Adds a question, with the words of its `Answer:` line if it has one.
    Ask(String, Option<String>),
    /// Moves the playhead to the end of this step, and opens **Add a step**.
    AddAfter(StepId),
    /// Removes the steps after the playhead.
    RemoveLater,
    /// Applies the setting in this message to the setup, so that it holds from the run's start.
    FromStart(Box<Msg>),
    /// Undoes the last change to the setup, and adds it as a step at the run's end instead.
    OnlyFromNow,
    /// Makes this client's clock run ahead from the start, and sets the other clients' clocks right.
    FastClock(Option<u16>),
    SideBySide,
    /// Closes the example run that demonstrates a risk, and brings back the user's own run.
    BackToOwnRun,
    /// Moves the playhead to the run's end, unless the run is a lecture scene that hasn't played that far yet.
    ShowAllResults,
    Text(TextMsg),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RowEdit {
    Remove,
    Move(Direction),
    Retime(Timing),
    /// Sets a step's delay from typed text. It applies to a step that starts while the previous one is still running.
    TypeStart(String),
    TypeValue(String),
    ChooseNode(Rc<str>),
    ChooseLength(SimDuration),
    TypeLength(String),
    TypeOffset(String),
    TypeRate(String),
    /// Moves a node or a client to the next side of a network partition.
    MoveAcross(Rc<str>),
    /// Moves a step that changes a setting into the setup, so that the setting holds from the run's start.
    ToSetup,
}

impl From<StoryMsg> for Msg {
    fn from(msg: StoryMsg) -> Self {
        Self::Story(msg)
    }
}

impl From<TextMsg> for Msg {
    fn from(msg: TextMsg) -> Self {
        StoryMsg::Text(msg).into()
    }
}

/// The list of steps, the setup and the text of a run, as the page shows them.
pub(crate) struct Outline<'a> {
    pub(super) run: &'a OpenRun,
}

/// Handles what the user does in the list of steps, the setup and the text.
pub(in crate::app) struct StoryEditor<'a> {
    pub run: &'a mut OpenRun,
    pub outbox: &'a mut Outbox,
}

impl StoryEditor<'_> {
    fn reviser(&mut self) -> Reviser<'_> {
        Reviser { run: self.run, outbox: self.outbox }
    }

    fn commander(&mut self) -> Commander<'_> {
        Commander { run: self.run, outbox: self.outbox }
    }

    /// Handles a message about the list of steps or the setup. Returns true if the run changed.
    #[inline(never)]
    pub(super) fn update_story(&mut self, msg: StoryMsg) -> bool {
        match msg {
            // These may put another run on the stage, so the model handles them.
            StoryMsg::FromStart(_) | StoryMsg::BackToOwnRun => {}
            _ if self.run.mode.is_lesson() => {}
            StoryMsg::Toggle(id)
                if self.run.steps.open == Some(id) && self.run.outline().is_at_row(id) =>
            {
                self.run.steps.open = None
            }
            StoryMsg::Toggle(id) => self.run.steps.open = self.seek_to_row(id).map(|()| id),
            StoryMsg::AddAfter(id) => {
                self.run.panel = self.seek_to_row(id).map_or(self.run.panel, |()| Panel::Network)
            }
            StoryMsg::ToggleLine(at) if self.run.steps.open_line == Some(at) => {
                self.run.steps.open_line = None
            }
            StoryMsg::ToggleLine(at) => _ = self.open_line(at),
            StoryMsg::PlaceQuestion(after) => self.run.steps.question_place = Some(after),
            StoryMsg::Text(msg) => return self.update_text(msg),
            StoryMsg::SideBySide => {
                if let Some(sides) = beside_last_edition(self.run) {
                    self.run.pause();
                    self.run.overlays.why = None;
                    self.run.overlays.editions = Some(Box::new(sides));
                }
            }
            StoryMsg::ShowAllResults if self.run.cues().has_unplayed_cue() => {}
            StoryMsg::ShowAllResults => self.run.document.seek_to_edge(),
            StoryMsg::FastClock(client) => return self.set_fast_clock(client).is_some(),
            _ if !self.run.can_edit() => {}
            StoryMsg::Edit(id, edit) => return self.edit_step(id, edit).is_some(),
            StoryMsg::EditLine(at, edit) => return self.edit_line(at, edit).is_some(),
            StoryMsg::Ask(question, answer) => {
                return self.ask(&question, answer.as_deref()).is_some();
            }
            StoryMsg::RemoveLater => return self.remove_later_steps().is_some(),
            StoryMsg::OnlyFromNow => return self.apply_from_now().is_some(),
        }
        false
    }

    fn edit_step(&mut self, id: StepId, edit: RowEdit) -> Option<()> {
        let original = self.run.original()?;
        let revised = match edit {
            RowEdit::ToSetup => original.with_step_in_setup(id, &self.run.document, self.outbox)?,
            edit => original.with_row_edit(id, edit, self.outbox)?,
        };
        self.reviser().replay_story(&original, revised)
    }

    fn remove_later_steps(&mut self) -> Option<()> {
        let original = self.run.original()?;
        let revised = original.truncated(self.run.steps_before_playhead(&original.run.played));
        self.reviser().replay_story(&original, revised)
    }

    fn seek_to_row(&mut self, id: StepId) -> Option<()> {
        self.run.return_from_visit();
        let end = self.run.outline().end_of_row(id)?;
        self.run.seek_to_stop(end);
        // The next action plays.
        self.run.playback.hold();
        self.run.selection.request = None;
        self.run.steps.open_line = None;
        let list = self.run.outline().step_list();
        let op = list.rows.iter().find(|it| it.id == id)?.request;
        if let Some(request) = op.and_then(|op| {
            self.run.cache.get_mut().ledger(self.run.document.history()).get(OpId(op))
        }) {
            self.run.selection.key = Rc::clone(self.run.document.world().names().key(request.key));
        }
        Some(())
    }
}
