//! Saves a run as a scenario file: the setup plus every command with its time. Replaying the file reproduces
//! the run exactly, so a link needs nothing else.

pub(super) mod network;
mod step;
mod story;

pub(crate) use step::action_under;

use super::compiled::Scenario;
use super::format::story::digest;
use super::format::{Action, File, RunUntil, ScenarioStep, Story, Until};
use super::json;
use super::story::StoryToSave;
use crate::dynamo::crdt::Update;
use crate::dynamo::ids::OpId;
use crate::dynamo::quorum::level::Needed;
use crate::scenario::format::{AmongCount, Context, Increment, ItemUpdate, WriteCount};
use crate::sim::command::Command;
use crate::sim::history::{History, Logged, NamedContexts};
use crate::sim::names::Names;
use crate::time::{SimDuration, SimTime};
use std::collections::{BTreeMap, BTreeSet};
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

/// The operations that later commands refer to, and the number that the next operation gets.
struct Operations {
    meant: BTreeSet<OpId>,
    /// For each write, the earlier request that supplied its context.
    sources: BTreeMap<OpId, OpId>,
    next: u32,
}

impl Operations {
    fn of(commands: &[Logged], contexts: &NamedContexts) -> Self {
        let meant = commands.iter().filter_map(|logged| match *logged.command {
            Command::TimeOut(op) | Command::Finish(op) => Some(op),
            _ => None,
        });
        let mut all = Self { meant: meant.collect(), sources: BTreeMap::new(), next: 0 };
        let numbered = commands.iter().filter(|logged| logged.command.takes_op());
        for (op, logged) in (0..).map(OpId).zip(numbered) {
            if let Some(source) = logged.command.request().and_then(|it| contexts.source(op, it)) {
                all.meant.insert(source);
                all.sources.insert(op, source);
            }
        }
        all
    }

    /// Counts the operation that `command` starts, if any. Gives `action` an ID if a later command refers to that
    /// operation. If a put or delete takes its context from another operation, sets its context to that operation's ID.
    fn name(&mut self, command: &Command, action: &mut Action) {
        if !command.takes_op() {
            return;
        }
        let op = OpId(self.next);
        self.next += 1;
        let name = self.meant.contains(&op).then(|| name_of(op));
        match action {
            Action::Put(put) | Action::Delete(put) => {
                put.id = name;
                if let Some(source) = self.sources.get(&op) {
                    put.context = Some(Context::Word(name_of(*source)));
                }
            }
            Action::Add(update) | Action::Remove(update) => update.id = name,
            Action::Increment(increment) => increment.id = name,
            Action::Get(get) => get.id = name,
            Action::Merge(merge) => merge.id = name,
            _ => {}
        }
    }
}

/// Returns an operation's id in a saved file.
fn name_of(op: OpId) -> String {
    format!("op{}", op.0)
}

fn action(
    update: &Update,
    [client, key, via]: [Option<String>; 3],
    fail_over: Option<bool>,
    needed: Needed,
) -> Action {
    let (id, w) = (None, needed.answers.map(WriteCount::of));
    let (pw, dw) = (needed.primaries.map(AmongCount::of), needed.stored.map(AmongCount::of));
    let item = match update {
        Update::Add(item) | Update::Remove(item) => item.to_string(),
        Update::Increment(by) => {
            let by = Some(*by);
            return Action::Increment(Box::new(Increment {
                id,
                client,
                key,
                by,
                via,
                fail_over,
                w,
                pw,
                dw,
            }));
        }
    };
    let step = if matches!(update, Update::Add(_)) { Action::Add } else { Action::Remove };
    step(Box::new(ItemUpdate { id, client, key, item, via, fail_over, w, pw, dw }))
}
