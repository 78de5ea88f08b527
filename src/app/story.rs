//! The run as a story that the user edits. Editing a step or the setup replays it, and any other action adds a step.

#[cfg(any(test, target_arch = "wasm32"))]
mod actions;
mod document;
pub(super) mod insert;
mod nodes;
mod open_step;
mod replay;
mod rows;
mod search;
mod setup;
mod sides;
mod text;
mod typed;

#[cfg(target_arch = "wasm32")]
pub(crate) use actions::ClockChoice;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use actions::Offered;
pub(in crate::app) use replay::{Description, Original};
pub(crate) use search::find;
pub(in crate::app) use setup::overriding_step;
pub(crate) use text::TextMsg;

use super::forms::list;
use super::{Model, Msg, Panel, Tone};
use crate::dynamo::value::Value;
use crate::limits::{ITEMS_MAX, RUN_US_MAX, VALUE_BYTES_MAX};
use crate::scene::Lock;
use crate::sim::command::{ClientOp, Command};
use crate::sim::story::{Direction, EVENTS_MAX, Revision, STEPS_MAX, Step, StepId, Timing};
use crate::text::log;
use crate::text::page::{setup as words, steps};
use crate::time::SimDuration;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StoryMsg {
    /// Expands a step's row and moves the playhead to the step's end. If the row is already expanded and the playhead is
    /// there, collapses it.
    Toggle(StepId),
    Edit(StepId, RowEdit),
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

impl Model {
    /// Returns true if nothing has happened in this run, on any branch.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn is_blank(&self) -> bool {
        let position = self.position();
        position.at_start && position.at_edge && !self.history.has_commands()
    }

    /// Says why the steps can't be edited, if they can't.
    pub(crate) fn lock(&self) -> Option<Lock> {
        match self.lock_of_run() {
            Some(Lock::Traffic) => Some(Lock::Traffic),
            _ if self.has_unplayed_cue() => Some(Lock::Scene),
            lock => lock,
        }
    }

    /// Returns the reason why the run can't be replayed with edited steps: it has traffic, is too long, or has messages
    /// delivered by hand. Returns `None` if it can be.
    fn lock_of_run(&self) -> Option<Lock> {
        let (run, world) = (&self.history, self.history.edge_world());
        let holds_all = || run.commands().iter().any(|it| *it.command == Command::HoldAll);
        match () {
            () if world.shop().is_some() => Some(Lock::Traffic),
            () if run.commands().len() > STEPS_MAX || run.edge().0 > EVENTS_MAX => {
                Some(Lock::TooLong)
            }
            () if world.is_manual() || holds_all() => Some(Lock::ManualDelivery),
            () => None,
        }
    }

    fn can_edit(&self) -> bool {
        !self.is_in_lesson()
            && !self.is_in_first_minute()
            && !self.is_opening()
            && self.lock().is_none()
    }

    /// Returns true if the user's actions, such as a put or a kill, add steps to the list of steps. In an unedited lecture
    /// scene, an action starts a what-if run instead.
    pub(in crate::app) fn adds_steps(&self) -> bool {
        !self.is_scene_as_opened() && self.can_edit()
    }

    /// Handles a message about the list of steps or the setup. Returns true if the run changed.
    #[inline(never)]
    pub(super) fn update_story(&mut self, msg: StoryMsg) -> bool {
        match msg {
            StoryMsg::FromStart(msg) => return self.change_setup(*msg),
            _ if self.is_in_lesson() => {}
            StoryMsg::Toggle(id) if self.steps.open == Some(id) && self.is_at_row(id) => {
                self.steps.open = None
            }
            StoryMsg::Toggle(id) => self.steps.open = self.seek_to_row(id).map(|()| id),
            StoryMsg::AddAfter(id) => {
                self.panel = self.seek_to_row(id).map_or(self.panel, |()| Panel::Network)
            }
            StoryMsg::Text(msg) => return self.update_text(msg),
            StoryMsg::SideBySide => _ = self.compare_with_last_edition(),
            StoryMsg::BackToOwnRun => {
                self.risks.forget_continued();
                return self.has_run_behind_example() && self.restore_replaced_run();
            }
            StoryMsg::ShowAllResults if self.has_unplayed_cue() => {}
            StoryMsg::ShowAllResults => self.seek_to_edge(),
            StoryMsg::FastClock(client) => return self.set_fast_clock(client).is_some(),
            _ if !self.can_edit() => {}
            StoryMsg::Edit(id, edit) => return self.edit_step(id, edit).is_some(),
            StoryMsg::RemoveLater => return self.remove_later_steps().is_some(),
            StoryMsg::OnlyFromNow => return self.apply_from_now().is_some(),
        }
        false
    }

    fn edit_step(&mut self, id: StepId, edit: RowEdit) -> Option<()> {
        let original = self.original()?;
        let mut story = original.played.story.clone();
        let step = story.steps()[story.index_of(id)?].clone();
        let name = log::step_name(&step.origin.names, &step.command, step.message());
        let mut description = Description::new(words::edit_of(words::CHANGE, &name));
        match edit {
            RowEdit::ToSetup => return self.move_to_setup(original, &step),
            RowEdit::Remove => {
                story.remove(id)?;
                description = Description::new(words::edit_of(words::REMOVAL, &name));
            }
            RowEdit::Move(direction) => {
                story.shift(id, direction)?;
                description = Description::new(words::edit_of(words::MOVE, &name));
            }
            RowEdit::Retime(timing) => story.retime(id, timing)?,
            RowEdit::TypeStart(text) => {
                story.retime(id, Timing::During(self.read_delay(&text)?))?
            }
            edit => {
                let revision = match edit {
                    RowEdit::MoveAcross(name) => self.moved_across(&original, id, &name)?,
                    edit => self.revision(&step, edit)?,
                };
                story = original.played.revised(&original.run, id, revision)?;
            }
        }
        let header = Rc::clone(&self.header);
        self.replay_story(&original, story, header, description)
    }

    /// Converts the user's edit in the list of steps into a revision of `step`. If the typed text is invalid, warns the
    /// user and returns `None`.
    fn revision(&mut self, step: &Step, edit: RowEdit) -> Option<Revision> {
        Some(match edit {
            RowEdit::TypeValue(text) => Revision::Value(self.read_value(step, text.trim())?),
            RowEdit::ChooseNode(name) => Revision::Node(name),
            RowEdit::ChooseLength(length) => Revision::Length(length),
            RowEdit::TypeLength(text) => Revision::Length(self.read_delay(&text)?),
            RowEdit::TypeRate(text) => Revision::Rate(self.read_rate(&text)?),
            RowEdit::TypeOffset(text) => {
                let offset_us = super::actions::faults::read_offset_us(&text)
                    .filter(|it| it.unsigned_abs() <= RUN_US_MAX);
                if offset_us.is_none() {
                    self.notify(Tone::Warning, log::no_offset(&text));
                }
                Revision::Offset(offset_us?)
            }
            _ => return None,
        })
    }

    /// Parses a new value for a put step, with commas between a cart's items. If it's empty or too long, warns the user
    /// and returns `None`.
    fn read_value(&mut self, step: &Step, text: &str) -> Option<Value> {
        let ClientOp::Put { value, .. } = &step.command.request()?.operation else {
            return None;
        };
        let typed = match value {
            // An item of a file may have a comma of its own.
            Value::Cart(items) if items.join(", ") == text => value.clone(),
            Value::Cart(items) => Value::cart(list::items(text, items)),
            _ => Value::Text(text.into()),
        };
        let problem = match () {
            () if text.len() > VALUE_BYTES_MAX as usize
                || typed.items().len() > ITEMS_MAX as usize =>
            {
                log::too_long(VALUE_BYTES_MAX)
            }
            () if typed == Value::Text("".into()) => steps::NO_VALUE.to_owned(),
            () => return Some(typed),
        };
        self.notify(Tone::Warning, problem);
        None
    }

    fn remove_later_steps(&mut self) -> Option<()> {
        let original = self.original()?;
        let mut story = original.played.story.clone();
        story.truncate(self.steps_before_playhead(&original.played));
        let description = Description::new(words::edit_of(words::REMOVAL, words::LATER_STEPS));
        let header = Rc::clone(&self.header);
        self.replay_story(&original, story, header, description)
    }
}
