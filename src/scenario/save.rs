//! A run as a scenario file: the same universe, and every command with its time. Played again it
//! is the same run, bit for bit, which is what makes a link of it enough.

mod network;
mod operations;
mod step;

use super::compiled::Scenario;
use super::format::Action;
use super::format::{File, RunUntil, Step, Until};
use crate::sim::history::History;
use crate::sim::names::Names;
use crate::time::SimDuration;
use operations::Operations;

/// The current branch of a run, up to its edge, as the text of a scenario.
#[must_use]
pub fn save(scenario: &Scenario, history: &History) -> String {
    // All that a file holds can be written: texts, numbers, and maps by text.
    serde_json::to_string(&saved(scenario, history)).unwrap_or_default()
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
    let world = history.edge_world();
    let step_at = |at: u64, action| {
        let at = Some(SimDuration::from_us(at));
        Step { comment: None, at, after: None, action }
    };
    // A name may pass to another node: each step is written in the names of its time.
    let nodes = scenario.setup.names.nodes.clone();
    let mut names = Names::clone(world.names());
    names.nodes = nodes;
    let mut operations = Operations::of(history.commands());
    let mut script = Vec::new();
    for logged in history.commands() {
        let mut action = step::action(&names, &logged.command);
        operations.name(&logged.command, &mut action);
        script.push(step_at(logged.at.as_us(), action));
        names.follow(&logged.command);
    }
    let end = world.now().as_us();
    if end > 0 {
        let time = Some(SimDuration::from_us(end));
        let until = RunUntil::Until(Until { time, ..Until::default() });
        script.push(Step { comment: None, at: None, after: None, action: Action::RunUntil(until) });
    }
    File { script: Some(script), ..scenario.head.clone() }
}
