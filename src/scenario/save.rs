//! A run as a scenario file: the same universe, and every command with its time. Played again it
//! is the same run, bit for bit, which is what makes a link of it enough.

mod network;
mod operations;
mod step;

pub(in crate::scenario) use step::cluster;

use super::compiled::Scenario;
use super::format::Action;
use super::format::{File, RunUntil, Step, Until};
use crate::sim::history::{History, Logged};
use crate::sim::names::Names;
use crate::time::{SimDuration, SimTime};
use operations::Operations;
use std::rc::Rc;

/// The current branch of a run, up to its edge, as the text of a scenario.
#[must_use]
pub fn save(scenario: &Scenario, history: &History) -> String {
    CommandLog::of(history).text(scenario)
}

/// A file as text that people read and change: a line for each field.
#[must_use]
pub fn written_for_people(file: &File) -> String {
    let compact = serde_json::to_string(file).unwrap_or_default();
    let mut lines = Vec::new();
    let mut reader = serde_json::Deserializer::from_str(&compact);
    let copied =
        serde_transcode::transcode(&mut reader, &mut serde_json::Serializer::pretty(&mut lines));
    // What was just written can be read, and what can be read can be written.
    copied.ok().and_then(|()| String::from_utf8(lines).ok()).unwrap_or(compact)
}

/// The same before it is written.
#[must_use]
pub fn saved(scenario: &Scenario, history: &History) -> File {
    CommandLog::of(history).file(scenario)
}

/// The part of a run that its file records.
#[derive(Debug)]
pub(crate) struct CommandLog {
    commands: Vec<Logged>,
    names: Rc<Names>,
    end: SimTime,
}

impl CommandLog {
    /// Copies the current branch, up to its edge.
    pub(crate) fn of(history: &History) -> Self {
        let world = history.edge_world();
        Self {
            commands: history.commands().to_vec(),
            names: Rc::clone(world.names()),
            end: world.now(),
        }
    }

    /// Returns the text of a scenario with these commands as its script.
    pub(crate) fn text(&self, scenario: &Scenario) -> String {
        // All that a file holds can be written: texts, numbers, and maps by text.
        serde_json::to_string(&self.file(scenario)).unwrap_or_default()
    }

    fn file(&self, scenario: &Scenario) -> File {
        let step_at = |at: u64, action| {
            let at = Some(SimDuration::from_us(at));
            Step { comment: None, at, after: None, action }
        };
        // A name may pass to another node: each step is written in the names of its time.
        let nodes = scenario.setup.names.nodes.clone();
        let mut names = Names::clone(&self.names);
        names.nodes = nodes;
        let mut operations = Operations::of(&self.commands);
        let mut script = Vec::new();
        for logged in &self.commands {
            let mut action = step::action(&names, &logged.command);
            operations.name(&logged.command, &mut action);
            script.push(step_at(logged.at.as_us(), action));
            names.follow(&logged.command);
        }
        let end = self.end.as_us();
        if end > 0 {
            let time = Some(SimDuration::from_us(end));
            let until = RunUntil::Until(Until { time, ..Until::default() });
            script.push(Step {
                comment: None,
                at: None,
                after: None,
                action: Action::RunUntil(until),
            });
        }
        File { script: Some(script), ..scenario.head.clone() }
    }
}
