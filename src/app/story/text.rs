//! The **Text** panel, which shows the story as editable text. Typing replays the story, and any other change to the
//! run regenerates the text.

use super::replay::Replayed;
use crate::app::state::editions::Summary;
use crate::app::state::story_text::{Stamp, StoryText, TextPanel, TypedSteps};
use crate::app::time_travel::travel::Destination;
use crate::app::{Model, Panel, Tone};
use crate::notation::{self, Ending, Reading, Remarks};
use crate::scene::{Lock, StageView};
use crate::sim::history::History;
use crate::sim::story::{PlayedStory, Stop};
use crate::text::page::story_text as words;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TextMsg {
    Open,
    Close,
    Type(Rc<str>),
    /// Typing has paused.
    Pause,
    /// Sets the text typed under **Add a step**.
    TypeSteps(Rc<str>),
    AddSteps,
    ClearSteps,
}

impl Model {
    pub(crate) fn text_panel(&self) -> Option<TextPanel> {
        self.steps.text.as_ref().filter(|it| it.is_open).map(|it| it.panel(self.text_lock()))
    }

    #[cfg(target_arch = "wasm32")]
    pub(crate) fn shows_text(&self) -> bool {
        self.steps.text.as_ref().is_some_and(|it| it.is_open)
    }

    /// Returns the **Text** panel's text if the panel is open or the text is unfinished, so that it can be kept across a
    /// reload.
    pub(crate) fn text_to_keep(&self) -> Option<&str> {
        self.steps.text.as_ref().filter(|it| it.is_open || it.is_unfinished()).map(|it| &*it.text)
    }

    /// Returns why the **Text** panel is read-only, if it is. A story that the user typed stays editable even if it's too
    /// long, so that they can shorten it.
    fn text_lock(&self) -> Option<Lock> {
        let is_typed =
            self.steps.text.as_ref().is_some_and(|it| it.edition == Some(self.history.root()));
        self.lock().filter(|it| !(is_typed && *it == Lock::TooLong))
    }

    /// Handles a message of the **Text** panel, or of the field under **Add a step**. Returns true if the run changed.
    pub(super) fn update_text(&mut self, msg: TextMsg) -> bool {
        match msg {
            TextMsg::Open => self.show_text(),
            TextMsg::Close => {
                let has_changed = self.replay_text();
                self.steps.text.iter_mut().for_each(|it| (it.is_open, it.edition) = (false, None));
                return has_changed;
            }
            TextMsg::Type(text) => self.type_text(text),
            TextMsg::Pause => return self.replay_text(),
            TextMsg::TypeSteps(text) => _ = self.type_steps(text),
            TextMsg::ClearSteps => self.steps.typed = TypedSteps::default(),
            TextMsg::AddSteps => return self.add_typed_steps().is_some(),
        }
        false
    }

    pub(in crate::app) fn type_text(&mut self, text: Rc<str>) {
        if self.text_lock().is_none()
            && let Some(own) = &mut self.steps.text
        {
            own.text = text;
        }
    }

    fn show_text(&mut self) {
        if self.steps.text.is_none() {
            let (text, omitted) = self.printed();
            self.set_text(text.into(), omitted);
        }
        self.steps.text.iter_mut().for_each(|it| it.is_open = true);
        self.panel = Panel::Home;
        // The ring shows only the last moment.
        if self.selection.view == StageView::Ring && self.lock().is_none() {
            self.show_view(StageView::Sequence);
        }
    }

    /// Returns the run written as text, and the rows of the Steps list that this text leaves out.
    fn printed(&self) -> (String, Vec<String>) {
        let scenario = self.header.scenario();
        let story = match self.lock() {
            Some(Lock::Traffic | Lock::ManualDelivery) => Rc::new(scenario.story_of(&self.history)),
            _ => self.story(),
        };
        let printed = notation::print(scenario, &self.history, &story, Ending::ForEditing);
        (printed.text, printed.omitted)
    }

    /// Sets the panel's text, which describes the run as it is now, without replaying the run.
    fn set_text(&mut self, text: Rc<str>, omitted: Vec<String>) {
        let mut reading = notation::read(&text);
        // A scene must not give its results away, and the text of any other locked run may play differently.
        let played = self.lock().is_none().then(|| reading.play());
        let results =
            played.map(|(run, played)| notation::results(&run, &played)).unwrap_or_default();
        let (is_open, earlier) =
            self.steps.text.take().map(|it| (it.is_open, it.earlier)).unwrap_or_default();
        let (read, stamp) = (Rc::clone(&text), Stamp::of(&self.header, &self.history));
        let own = StoryText {
            is_open,
            text,
            read,
            reading,
            results,
            omitted,
            stamp,
            edition: None,
            earlier,
        };
        self.steps.text = Some(Box::new(own));
    }

    /// Keeps the text that came from a link or a file. If a line has an error, it shows the text in the **Text** panel. The
    /// presenter view and an embedded figure have no panels, so they show a notice instead.
    pub(in crate::app) fn keep_opened_text(
        &mut self,
        text: String,
        remarks: &Remarks,
        presents: bool,
    ) {
        let error = remarks.first_error();
        let shows_text =
            error.is_some() && !presents && !self.selection.is_figure && !self.is_opening();
        if !self.is_opening() {
            self.set_text(text.replace("\r\n", "\n").replace('\r', "\n").into(), Vec::new());
        }
        if shows_text {
            self.show_text();
        } else if let Some(first) = error.or(remarks.0.first()) {
            let tone = if error.is_some() { Tone::Error } else { Tone::Warning };
            self.notify(tone, words::on_line(first.line(), first.sentence()));
        }
    }

    /// Updates the open text panel to match the run, unless the change came from typing there. Keeps the user's own wording
    /// where possible.
    pub(in crate::app) fn follow_text(&mut self) {
        let (header, run) = (&self.header, &self.history);
        let Some(own) = self.steps.text.as_mut().filter(|it| it.is_open) else { return };
        let added = own.stamp.added(header, run);
        if added == Some(0) {
            return;
        }
        own.keep_for_undo();
        let (typed, bad_line) =
            (Rc::clone(&own.text), own.reading.remarks.first_error().map(|it| it.line()));
        if let Some((_, text)) = own.earlier.iter().rfind(|it| it.0.added(header, run) == Some(0)) {
            let text = Rc::clone(text);
            return self.set_text(text, Vec::new());
        }
        let (printed, omitted) = self.printed();
        let extended = added.zip(printed.lines().next_back()).map(|(_, last)| {
            let mut lines = Vec::from_iter(typed.trim_end().lines());
            lines.insert(bad_line.map_or(lines.len(), |it| lines.len().min(it - 1)), last);
            lines.join("\n") + "\n"
        });
        let text = extended.filter(|it| self.is_played_by(it)).unwrap_or(printed);
        self.set_text(text.into(), omitted);
    }

    fn is_played_by(&self, text: &str) -> bool {
        let commands = |run: &History| {
            Vec::from_iter(run.commands().iter().map(|it| (it.at, Rc::clone(&it.command))))
        };
        commands(&notation::read(text).play().0) == commands(&self.history)
    }

    /// Parses the typed text, and plays the story up to its first invalid line. Returns true if the run changed.
    fn replay_text(&mut self) -> bool {
        let Some(mut own) = self.steps.text.take_if(|it| it.text != it.read) else { return false };
        let mut reading = notation::read(&own.text);
        let is_new = reading.story != own.reading.story
            || reading.scenario.head() != own.reading.scenario.head();
        if is_new {
            let (run, played) = reading.play();
            own.results = notation::results(&run, &played);
            let made = self
                .editions
                .latest(&self.history)
                .filter(|_| own.edition == Some(self.history.root()));
            match made.map(|it| it.before.clone()) {
                Some(before) => {
                    let branch = self.history.current();
                    self.travel(Destination::Return(&before)).map(|_| self.history.delete(branch));
                }
                None => own.earlier.push((own.stamp.clone(), Rc::clone(&own.read))),
            }
            own.edition = self.show_reading(&reading, run, played).map(|()| self.history.root());
            own.stamp = Stamp::of(&self.header, &self.history);
        }
        (own.read, own.reading) = (Rc::clone(&own.text), reading);
        self.steps.text = Some(own);
        is_new
    }

    /// Shows `run`, which was played from the setup and steps that the user typed. It counts as an edit of the current run.
    pub(super) fn show_reading(
        &mut self,
        reading: &Reading,
        run: History,
        played: PlayedStory,
    ) -> Option<()> {
        let mut header = self.header.with(reading.scenario.clone());
        (header.more_nodes, header.setup) = (None, reading.story.setup.clone());
        let stop = Stop { at: played.ends_at, cursor: run.edge() };
        let summary = Summary::unspoken(words::TYPING.into(), played.ends_at);
        self.steps.open = None;
        self.show_replay(Replayed { run, played, header: Rc::new(header), stop, summary })?;
        self.use_key(reading.values, &reading.key);
        Some(())
    }
}
