//! The **Text** panel, which shows the story as editable text. Typing replays the story, and any other change to the
//! run rewrites the lines that it affects.

use crate::app::document::{Description, Edit, Original, Revised};
use crate::app::state::story_text::{Stamp, StoryText, TextChange, TextPanel, TypedSteps};
use crate::app::story::{Outline, StoryEditor};
use crate::app::{Panel, Tone};
use crate::load;
use crate::notation::Reading;
use crate::scenario::{Problem, ProblemKind};
use crate::scene::{Lock, StageView};
use crate::text::page::story_text as words;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TextMsg {
    Open,
    Close,
    /// Opens the panel with the text that version 0.8 stored beside the run. Where they differ, the run wins.
    Recall(Rc<str>),
    Type(Rc<str>),
    /// Typing has paused.
    Pause,
    /// Sets the text typed under **Add a step**.
    TypeSteps(Rc<str>),
    AddSteps,
    ClearSteps,
}

impl Outline<'_> {
    pub(crate) fn text_panel(&self) -> Option<TextPanel> {
        self.run.steps.text.as_ref().map(|it| it.panel(self.run.text_lock()))
    }

    #[cfg(target_arch = "wasm32")]
    pub(crate) fn shows_text(&self) -> bool {
        self.run.steps.text.is_some()
    }
}

impl StoryEditor<'_> {
    /// Handles a message of the **Text** panel, or of the field under **Add a step**. Returns true if the run or its text
    /// changed.
    pub(super) fn update_text(&mut self, msg: TextMsg) -> bool {
        match msg {
            TextMsg::Open => {
                self.show_text();
                return self.run.steps.text.as_ref().is_some_and(|it| it.is_mended)
                    && self.replay_text();
            }
            TextMsg::Close => {
                let has_changed = self.replay_text();
                self.run.steps.text = None;
                return has_changed;
            }
            TextMsg::Recall(text) => {
                self.run.apply(Edit::SetText(load::story(&text).typed_text()), self.outbox);
                self.show_text();
                return true;
            }
            TextMsg::Type(text) => self.type_text(text),
            TextMsg::Pause => return self.replay_text(),
            TextMsg::TypeSteps(text) => _ = self.type_steps(text),
            TextMsg::ClearSteps => self.run.steps.typed = TypedSteps::default(),
            TextMsg::AddSteps => return self.add_typed_steps().is_some(),
        }
        false
    }

    pub(in crate::app) fn type_text(&mut self, text: Rc<str>) {
        if self.run.text_lock().is_none()
            && let Some(own) = &mut self.run.steps.text
        {
            own.text = text;
        }
    }

    fn show_text(&mut self) {
        if self.run.steps.text.is_none() {
            self.write_text();
        }
        self.run.panel = Panel::Home;
        // The ring shows only the last moment.
        if self.run.selection.view == StageView::Ring && self.run.lock().is_none() {
            self.run.show_view(StageView::Sequence);
        }
    }

    /// Fills the panel with the run's text.
    #[inline(never)]
    fn write_text(&mut self) {
        let (run, lock) = (self.run.document.history(), self.run.lock());
        let story = match lock {
            Some(Lock::Traffic | Lock::ManualDelivery) => {
                Rc::new(self.run.document.header().scenario().story_of(run))
            }
            _ => self.run.document.story(),
        };
        self.run.steps.text =
            Some(Box::new(StoryText::of(self.run.document.header(), run, &story, lock)));
    }

    /// Reports the `remarks` on a story from a link or a file. If a line has an error, it shows the text in the **Text**
    /// panel. The presenter view and an embedded figure have no panels, so they show a notice instead.
    pub(in crate::app) fn show_remarks(&mut self, remarks: &[Problem], presents: bool) {
        let error = remarks.iter().find(|it| it.kind() == ProblemKind::Error);
        let shows_text =
            error.is_some() && !presents && !self.run.selection.is_figure && !self.run.is_opening();
        if shows_text {
            self.show_text();
        } else if let Some(first) = error.or(remarks.first()) {
            let tone = if error.is_some() { Tone::Error } else { Tone::Warning };
            self.outbox.notify(tone, words::on_line(first.line(), first.sentence()));
        }
    }

    /// Updates the open text panel to match the run, unless the change came from typing there.
    pub(in crate::app) fn follow_text(&mut self) {
        let own = self.run.steps.text.as_ref();
        if own.is_some_and(|it| {
            !it.stamp.is_current(self.run.document.header(), self.run.document.history())
        }) {
            self.write_text();
        }
    }

    /// Keeps the typed text, and plays the story up to its first invalid line. Returns false if nothing was typed.
    fn replay_text(&mut self) -> bool {
        let Some(mut own) = self.run.steps.text.take_if(|it| it.text != it.read || it.is_mended)
        else {
            return false;
        };
        let old_view = own.reading.scenario.view();
        let change = own.pause();
        let has_edition = own.edition == Some(self.run.document.history().root());
        // New words for the same steps are an edit too, so that Undo takes them back.
        if change != TextChange::Comments || !has_edition {
            let reworded = self.reworded(&own.reading, change);
            if has_edition {
                self.reviser().travel(Edit::DiscardReplay);
            }
            let shown = match reworded {
                Some((original, revised)) => {
                    let shown =
                        self.reviser().show_edition(Edit::Replay(&original, revised.into()));
                    // Discarding the last edition may have selected another key.
                    if has_edition {
                        self.run.use_key(own.reading.values, &own.reading.key);
                    }
                    shown.map(|()| self.run.solved(|it| own.note_answers(it)))
                }
                None => {
                    own.forget_results();
                    let shown = self.play_text(&mut own.reading);
                    shown.map(|()| self.run.solved(|it| own.note_results(it)))
                }
            };
            own.edition = shown.map(|()| self.run.document.history().root());
        }
        if let Some(view) = own.reading.scenario.view()
            && Some(view) != old_view
        {
            self.run.show_view(view);
        }
        self.run.apply(Edit::SetText(own.text_to_keep()), self.outbox);
        own.stamp = Stamp::of(self.run.document.header(), self.run.document.history());
        self.run.steps.text = Some(own);
        true
    }

    /// Returns the edit that gives the run the words of `reading`, or `None` if the text has to be played.
    fn reworded(&self, reading: &Reading, change: TextChange) -> Option<(Original, Revised)> {
        if change == TextChange::Steps {
            return None;
        }
        let original = self.run.original()?;
        let description =
            Description { is_unspoken: true, ..Description::new(words::TYPING.into()) };
        let mut revised = original.revised(original.story().clone(), description);
        if change == TextChange::Words {
            revised.header =
                original.header.with_scenario_and_lines(reading.scenario.clone()).into();
            // The teacher's lines count the text's steps, and the text may leave something out.
            let has_same_steps = reading.lines.len() == revised.story.steps().len();
            if !has_same_steps || revised.header.setup != original.header.setup {
                return None;
            }
        }
        Some((original, revised))
    }

    /// Shows the run of the setup and the steps that the user typed. It counts as an edit of the current run.
    pub(super) fn play_text(&mut self, reading: &mut Reading) -> Option<()> {
        self.run.steps.open = None;
        self.reviser().show_edition(Edit::PlayText(reading))?;
        self.run.use_key(reading.values, &reading.key);
        Some(())
    }
}
