//! Adds the steps that the user types under **Add a step**. They go in at the playhead, as the bar's steps do.

use super::Description;
use crate::app::state::story_text::TypedSteps;
use crate::app::{Model, Tone};
use crate::notation::{self, Reading, Sequel, TypedText};
use crate::scene::ValueKind;
use crate::sim::command::Command;
use crate::sim::story::{Start, Step};
use crate::text::page::{steps, story_text as words};
use std::rc::Rc;

impl Model {
    pub(crate) fn typed_steps(&self) -> &TypedSteps {
        &self.steps.typed
    }

    /// Returns true if the typed text can replace both the run's setup and its steps. The text must have its own setup, and
    /// the run must have no steps yet.
    fn is_whole_story(&self, text: &str) -> bool {
        !self.has_steps() && notation::has_setup(text)
    }

    fn read_steps(&self, text: &str) -> Reading {
        if self.is_whole_story(text) {
            return notation::read(text);
        }
        let (story, run) = (self.story(), &self.history);
        let sequel = Sequel {
            scenario: self.header.scenario(),
            world: run.world(),
            earlier: &story.story.steps()[..self.steps_before_playhead(&story)],
            next_id: story.story.next_id(),
            key: &self.selection.key,
            values: self.values(),
            is_unwritten: !run.commands().iter().any(|it| it.command.takes_op()),
        };
        notation::read_sequel(text, &sequel)
    }

    pub(super) fn type_steps(&mut self, text: Rc<str>) -> Reading {
        // The next line follows all that was added before.
        self.finish_step();
        let reading = self.read_steps(&text);
        let has_other_key =
            |it: &Step| it.command.request().is_some_and(|it| it.key != reading.key);
        let setup = self.is_whole_story(&text).then(|| words::NEW_SETUP.to_owned());
        let rows = reading.story.steps().iter().map(|it| notation::line_of(it, has_other_key(it)));
        let is_nearly_read = notation::has_step(&text);
        let typed =
            TypedSteps::new(text, setup.into_iter().chain(rows).collect(), &reading.remarks);
        self.steps.typed = TypedSteps { is_nearly_read, ..typed };
        reading
    }

    pub(super) fn add_typed_steps(&mut self) -> Option<()> {
        let text = Rc::clone(&self.steps.typed.text);
        let mut reading = self.type_steps(Rc::clone(&text));
        self.steps.typed.is_refused = self.steps.typed.rows.is_empty();
        let rows = Some(self.steps.typed.rows.clone()).filter(|it| !it.is_empty())?;
        let has_new_client =
            reading.scenario.setup().names.clients.len() > self.history.world().clients().len();
        match (reading.story.steps(), self.lock()) {
            ([only], _) if !self.adds_steps() && !has_new_client && only.target().is_none() => {
                self.act_typed(only)?
            }
            (_, Some(lock)) => {
                self.notify(Tone::Warning, steps::lock(lock));
                return None;
            }
            _ if self.is_whole_story(&text) => {
                let (run, played) = reading.play();
                self.show_reading(&reading, run, played)?;
                self.editions.set_text(
                    self.history.root(),
                    &mut self.header,
                    TypedText::read(&text),
                );
            }
            _ => self.insert_typed(&reading, rows.join("; "))?,
        }
        self.steps.typed = TypedSteps { added: rows, ..TypedSteps::default() };
        Some(())
    }

    /// Applies a step that the user typed, as an ordinary command. This is the fallback for runs without a list of steps.
    fn act_typed(&mut self, step: &Step) -> Option<()> {
        let mut command = Command::clone(&step.command);
        if let (Command::Invoke(put), Some(change)) = (&mut command, step.cart_change()) {
            change.apply(put, self.cache.get_mut().ledger(&self.history), self.history.world());
        }
        self.act(command).then_some(())
    }

    fn insert_typed(&mut self, reading: &Reading, name: String) -> Option<()> {
        let (original, new) = (self.original()?, reading.story.steps());
        let (mut story, at) =
            (original.played.story.clone(), self.steps_before_playhead(&original.played));
        let mut description = Description::new(words::addition(&name));
        description.is_unspoken = at == story.steps().len();
        let ids = story.insert_all(at, new.to_vec());
        // A message's step is watched from its request.
        let request = new
            .first()?
            .target()
            .filter(|_| new[0].start == Start::Midway)
            .and_then(|it| it.request);
        description.shown = request.or(ids.first().copied());
        let mut header = self.header.with(reading.scenario.clone());
        header.setup.names.actors.clone_from(&reading.story.setup.names.actors);
        header.first_system =
            self.header.first_system.clone().filter(|_| header.setup == self.header.setup);
        self.steps.open = None;
        self.replay_story(&original, story, Rc::new(header), description)?;
        let key =
            new.iter().rev().find_map(|it| it.command.request()).map_or(&reading.key, |it| &it.key);
        if (reading.values, key) != (self.values(), &self.selection.key) {
            self.use_key(reading.values, key);
        }
        let story = self.story();
        let skipped = notation::results(&self.history, &story).into_iter().skip(at).take(new.len());
        if let Some(reason) = skipped.flatten().find_map(|it| it.skipped) {
            self.notify(Tone::Warning, words::step_skipped(&reason));
        }
        let next = story
            .iter()
            .skip(at + new.len())
            .filter(|it| it.0.target().is_none())
            .find_map(|it| it.1.command);
        self.play_until_command(next);
        Some(())
    }

    /// Switches every client to this key. Each client gets the cart that it holds at the moment on screen.
    pub(in crate::app) fn use_key(&mut self, values: ValueKind, key: &Rc<str>) {
        self.editor.use_values(values, Rc::clone(key), &mut self.selection);
        self.assign_coordinators();
        self.follow_carts();
    }
}
