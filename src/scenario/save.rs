//! Saves a run as a scenario file: the setup plus every command with its time. Replaying the file reproduces
//! the run exactly, so a link needs nothing else.

pub(super) mod network;
mod operations;
mod step;
mod story;
mod update;

pub(crate) use step::action_under;

use super::compiled::Scenario;
use super::format::story::digest;
use super::format::{Action, File, RunUntil, ScenarioStep, Story, Until};
use super::json;
use super::story::StoryToSave;
use crate::sim::command::Command;
use crate::sim::history::{History, Logged, NamedContexts};
use crate::sim::names::Names;
use crate::time::{SimDuration, SimTime};
use operations::Operations;
use std::rc::Rc;

/// Serializes the run's current branch, up to its live edge, as scenario JSON.
pub fn save(scenario: &Scenario, history: &History) -> String {
    json::or_panic(json::compact(&saved(scenario, history)))
}

/// Pretty-prints a file with one field per line.
pub fn written_for_people(file: &File) -> String {
    let compact = json::or_panic(json::compact(file));
    let mut lines = Vec::new();
    let mut reader = serde_json::Deserializer::from_str(&compact);
    let copied =
        serde_transcode::transcode(&mut reader, &mut serde_json::Serializer::pretty(&mut lines));
    // Fall back to compact JSON if the file is nested too deeply to parse.
    copied.ok().and_then(|()| String::from_utf8(lines).ok()).unwrap_or(compact)
}

/// Converts the run's whole current branch to a scenario file. If the run is unchanged, the file keeps its story.
pub fn saved(scenario: &Scenario, history: &History) -> File {
    let file = CommandLog::of(history).file(scenario);
    match &scenario.story {
        Some((story, true)) if story.digest == digest_of(&file) => {
            with_story(file, Story::clone(story))
        }
        _ => file,
    }
}

fn digest_of(file: &File) -> String {
    digest(file, file.script.iter().flatten())
}

fn with_story(mut file: File, story: Story) -> File {
    let action = Action::Story(Box::new(Story { digest: digest_of(&file), ..story }));
    file.script.get_or_insert_default().push(ScenarioStep {
        comment: None,
        at: None,
        after: None,
        action,
    });
    file
}

/// The part of a run that gets saved.
#[derive(Debug)]
pub(crate) struct CommandLog {
    commands: Vec<Logged>,
    contexts: NamedContexts,
    names: Rc<Names>,
    end: SimTime,
}

impl CommandLog {
    /// Copies the commands of the current branch, up to the latest time simulated.
    pub(crate) fn of(history: &History) -> Self {
        let world = history.edge_world();
        Self {
            commands: history.commands().to_vec(),
            contexts: history.named_contexts().clone(),
            names: Rc::clone(world.names()),
            end: world.now(),
        }
    }

    /// Extends the saved run to `end`, so that it includes a wait after the last event.
    pub(crate) fn until(self, end: SimTime) -> Self {
        Self { end: end.max(self.end), ..self }
    }

    /// Serializes `scenario` with these commands as its script.
    pub(crate) fn text(&self, scenario: &Scenario) -> String {
        json::or_panic(json::compact(&self.file(scenario)))
    }

    /// Returns `scenario` with these commands as its script. Also saves `story`, the user's editable list of steps, unless
    /// that can be rebuilt from the commands.
    pub(crate) fn file_with(&self, scenario: &Scenario, story: Option<StoryToSave<'_>>) -> File {
        let file = self.file(scenario);
        match story.and_then(|it| story::story(scenario, it)) {
            Some(story) => with_story(file, story),
            None => file,
        }
    }

    fn file(&self, scenario: &Scenario) -> File {
        let step_at = |at: u64, action| {
            let at = Some(SimDuration::from_us(at));
            ScenarioStep { comment: None, at, after: None, action }
        };
        // A replacement node can reuse a name, so write each step with the names in effect at that time.
        let nodes = scenario.setup.names.nodes.clone();
        let mut names = Names::clone(&self.names);
        names.nodes = nodes;
        let mut operations = Operations::of(&self.commands, &self.contexts);
        let mut script = Vec::new();
        let mut has_clocks = scenario.setup.policy.has_clocks();
        for logged in &self.commands {
            let mut action = step::action_under(&names, &logged.command, has_clocks);
            if let Command::Set(policy) = &*logged.command {
                has_clocks = policy.has_clocks();
            }
            operations.name(&logged.command, &mut action);
            script.push(step_at(logged.at.as_us(), action));
            names.follow(&logged.command);
        }
        let end = self.end.as_us();
        if end > 0 {
            let time = Some(SimDuration::from_us(end));
            let until = RunUntil::Until(Until { time, ..Until::default() });
            script.push(ScenarioStep {
                comment: None,
                at: None,
                after: None,
                action: Action::RunUntil(until),
            });
        }
        File { script: Some(script), ..scenario.head.clone() }
    }
}
