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
use crate::app::document::Document;
use crate::app::document::Playhead;
use crate::app::document::{Description, Original, Revised};
use crate::app::mode::Mode;
use crate::app::open_run::Editing;
use crate::app::outbox::Outbox;
use crate::app::overlays::Overlays;
use crate::app::state::caches::Caches;
use crate::app::state::editor::Editor;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::state::steps::Steps;
use crate::app::time_travel::travel::Reviser;
use crate::dynamo::ids::OpId;
use crate::projection::Selection;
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
    pub(super) document: &'a Document,
    pub(super) mode: &'a Mode,
    pub(super) editor: &'a Editor,
    pub(super) selection: &'a Selection,
    pub(super) steps: &'a Steps,
    pub(super) caches: &'a Caches,
    pub(super) is_opening: bool,
}

impl<'a> Outline<'a> {
    fn editing(&self) -> Editing<'a> {
        Editing { document: self.document, mode: self.mode, is_opening: self.is_opening }
    }
}

/// Handles what the user does in the list of steps, the setup and the text.
pub(in crate::app) struct StoryEditor<'a> {
    pub document: &'a mut Document,
    pub mode: &'a mut Mode,
    pub editor: &'a mut Editor,
    pub selection: &'a mut Selection,
    pub playback: &'a mut PlaybackState,
    pub opening: &'a mut Option<Box<Opening>>,
    pub caches: &'a mut Caches,
    pub steps: &'a mut Steps,
    pub panel: &'a mut Panel,
    pub overlays: &'a mut Overlays,
    pub outbox: &'a mut Outbox,
}

impl StoryEditor<'_> {
    fn reviser(&mut self) -> Reviser<'_> {
        let is_opening = self.opening.is_some();
        let Self { document, mode, editor, selection, playback, steps, caches, outbox, .. } = self;
        Reviser { document, mode, editor, selection, playback, steps, caches, is_opening, outbox }
    }

    fn commander(&mut self) -> Commander<'_> {
        let Self {
            document,
            mode,
            editor,
            selection,
            playback,
            opening,
            caches,
            steps,
            panel,
            outbox,
            ..
        } = self;
        Commander {
            document,
            mode,
            editor,
            selection,
            playback,
            opening,
            caches,
            steps,
            panel,
            outbox,
        }
    }

    fn playhead(&mut self) -> Playhead<'_> {
        Playhead { document: self.document, playback: self.playback }
    }

    fn editing(&self) -> Editing<'_> {
        Editing { document: self.document, mode: self.mode, is_opening: self.opening.is_some() }
    }

    fn outline(&self) -> Outline<'_> {
        let Self { document, mode, editor, selection, steps, caches, opening, .. } = self;
        Outline { document, mode, editor, selection, steps, caches, is_opening: opening.is_some() }
    }

    /// Handles a message about the list of steps or the setup. Returns true if the run changed.
    #[inline(never)]
    pub(super) fn update_story(&mut self, msg: StoryMsg) -> bool {
        match msg {
            // These may put another run on the stage, so the model handles them.
            StoryMsg::FromStart(_) | StoryMsg::BackToOwnRun => {}
            _ if self.mode.is_lesson() => {}
            StoryMsg::Toggle(id) if self.steps.open == Some(id) && self.outline().is_at_row(id) => {
                self.steps.open = None
            }
            StoryMsg::Toggle(id) => self.steps.open = self.seek_to_row(id).map(|()| id),
            StoryMsg::AddAfter(id) => {
                *self.panel = self.seek_to_row(id).map_or(*self.panel, |()| Panel::Network)
            }
            StoryMsg::ToggleLine(at) if self.steps.open_line == Some(at) => {
                self.steps.open_line = None
            }
            StoryMsg::ToggleLine(at) => _ = self.open_line(at),
            StoryMsg::PlaceQuestion(after) => self.steps.question_place = Some(after),
            StoryMsg::Text(msg) => return self.update_text(msg),
            StoryMsg::SideBySide => {
                if let Some(sides) = beside_last_edition(self.document, self.selection) {
                    self.playback.pause();
                    self.overlays.why = None;
                    self.overlays.editions = Some(Box::new(sides));
                }
            }
            StoryMsg::ShowAllResults if self.editing().cues().has_unplayed_cue() => {}
            StoryMsg::ShowAllResults => self.playhead().seek_to_edge(),
            StoryMsg::FastClock(client) => return self.set_fast_clock(client).is_some(),
            _ if !self.editing().can_edit() => {}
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
        let original = self.editing().original()?;
        let revised = match edit {
            RowEdit::ToSetup => original.with_step_in_setup(id, self.document, self.outbox)?,
            edit => original.with_row_edit(id, edit, self.outbox)?,
        };
        self.reviser().replay_story(&original, revised)
    }

    fn remove_later_steps(&mut self) -> Option<()> {
        let original = self.editing().original()?;
        let revised =
            original.truncated(self.steps.before_playhead(self.document, &original.run.played));
        self.reviser().replay_story(&original, revised)
    }

    fn seek_to_row(&mut self, id: StepId) -> Option<()> {
        if self.commander().player().return_from_visit() {
            self.steps.forget_rows();
        }
        let end = self.outline().end_of_row(id)?;
        self.playhead().stop_at(end);
        // The next action plays.
        self.playback.hold();
        self.selection.request = None;
        self.steps.open_line = None;
        let list = self.outline().step_list();
        let op = list.rows.iter().find(|it| it.id == id)?.request;
        if let Some(request) = op.and_then(|op| {
            self.caches.depiction.get_mut().ledger(self.document.history()).get(OpId(op))
        }) {
            self.selection.key = Rc::clone(self.document.world().names().key(request.key));
        }
        Some(())
    }
}
