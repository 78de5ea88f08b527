//! Finds the request, the node and the key that an `Answer:` line names.

use super::Solver;
use super::measure::{RequestKind, StoryMeasure, Subject};
use crate::dynamo::ids::NodeId;
use crate::dynamo::value::Value;
use crate::scenario::{LineLabel, TeacherLine};
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::sim::story::RecordedStep;
use crate::sim::world::World;
use crate::sort::Gather;
use crate::text::question as words;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

/// The steps that a question can be about, as indices into the story.
pub(super) struct Scope {
    /// The steps between the question and the next stop.
    pub own: Range<usize>,
    /// The steps that it may name. Consecutive questions share those below the last of them.
    pub shared: Range<usize>,
    /// Whether the teacher chose the end of its steps, so that it waits for all of them.
    pub has_fixed_end: bool,
}

impl Scope {
    /// Returns the scope of a question that follows `start` of a story's `steps`. `later` has the lines below it.
    pub fn below(start: usize, later: &[TeacherLine], steps: usize) -> Self {
        let end = |stop: Option<&TeacherLine>| stop.map_or(steps, |it| it.after.min(steps));
        let mut stops = later.iter().filter(|it| it.is_stop());
        let own = end(stops.clone().next());
        let shared = end(stops.find(|it| it.after > start || it.label != LineLabel::Ask));
        Self { own: start.min(steps)..own, ..Self::of(start.min(steps)..shared) }
    }

    /// Returns the scope of a question that has all of `steps` to itself.
    pub fn of(steps: Range<usize>) -> Self {
        Self { own: steps.clone(), shared: steps, has_fixed_end: false }
    }

    /// Lists the steps in the order in which a name is looked for: down from the question, and then up from it.
    pub fn search_order(&self) -> impl Iterator<Item = usize> {
        self.shared.clone().chain((0..self.shared.start).rev())
    }
}

pub(super) fn key_of(step: &RecordedStep) -> Option<&Rc<str>> {
    match &*step.command {
        Command::Seed(seed) => Some(&seed.key),
        command => command.request().map(|it| &it.key),
    }
}

/// Finds `typed` among `names`: as it's spelled, or else in any letter case.
fn find_name<'a>(typed: &str, names: &[&'a Rc<str>]) -> Option<&'a Rc<str>> {
    let exact = names.iter().find(|it| ****it == *typed);
    exact.or_else(|| names.iter().find(|it| it.to_lowercase() == typed.to_lowercase())).copied()
}

fn is_value(value: &Value, typed: &str) -> bool {
    match value {
        Value::Text(text) => **text == *typed,
        Value::Cart(items) => {
            let listed = typed.split(',').flat_map(|it| it.split(" and ")).map(str::trim);
            let (own, listed): (BTreeSet<&str>, BTreeSet<&str>) =
                (items.iter().map(|it| &**it).gather(), listed.gather());
            own == listed || items.join(", ") == typed
        }
        Value::Row(_) | Value::Tombstone => false,
    }
}

pub(super) fn find_node(typed: &str, world: &World) -> Result<NodeId, String> {
    let nodes = Vec::from_iter(&world.names().nodes);
    let name = find_name(typed, &nodes).ok_or_else(|| words::no_node(typed, &nodes))?;
    // A replacement may have its predecessor's name.
    Ok(NodeId(crate::checked::narrow(nodes.iter().rposition(|it| *it == name).unwrap_or_default())))
}

impl Solver<'_> {
    /// Returns the record of the request that the step at index `at` made.
    pub(super) fn record(&self, at: usize) -> Option<&OpRecord> {
        self.ledger.get(self.played.steps.get(at)?.op?)
    }

    /// Returns the value that the step at index `at` wrote, or tried to.
    pub(super) fn written(&self, at: usize) -> Option<&Value> {
        match &*self.played.story.steps()[at].command {
            Command::Seed(seed) => Some(&seed.value),
            _ => self.record(at)?.value.as_ref(),
        }
    }

    /// Lists the keys that the story uses or places on the ring.
    pub(super) fn keys(&self) -> Vec<&Rc<str>> {
        let story = &self.played.story;
        let placed = story.setup.positions.given_ring().into_iter().flat_map(|it| &it.positions);
        let mut keys = Vec::new();
        for key in story.steps().iter().filter_map(key_of).chain(placed.map(|it| &it.0)) {
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
        keys
    }

    pub(super) fn find_key(&self, typed: &str) -> Result<&Rc<str>, String> {
        let keys = self.keys();
        find_name(typed, &keys).ok_or_else(|| words::no_key(typed, &keys))
    }

    /// Returns the key of a question that names none: that of the nearest request.
    pub(super) fn usual_key(&self, scope: &Scope) -> Result<&Rc<str>, String> {
        let steps = self.played.story.steps();
        let nearest = scope.search_order().find_map(|at| key_of(&steps[at]));
        nearest.or(self.keys().first().copied()).ok_or_else(|| words::NO_KEYS.to_owned())
    }

    /// Lists the steps that an `Answer:` line with the words `text` names.
    pub(super) fn named_steps(&self, text: &str, scope: &Scope) -> Vec<usize> {
        let Some((measure, key)) = StoryMeasure::read(text) else { return Vec::new() };
        let key = key.and_then(|it| self.find_key(&it).ok());
        measure.subjects().iter().filter_map(|it| self.find_step(it, key, scope).ok()).collect()
    }

    /// Returns the index of the step that `subject` names.
    pub(super) fn find_step(
        &self,
        subject: &Subject,
        key: Option<&Rc<str>>,
        scope: &Scope,
    ) -> Result<usize, String> {
        let steps = self.played.story.steps();
        let has_key = |at: &usize| key.is_none_or(|key| key_of(&steps[*at]) == Some(key));
        match subject {
            Subject::Request(client, kind) => {
                let clients = Vec::from_iter(&self.run.edge_world().names().clients);
                let client = find_name(client, &clients)
                    .ok_or_else(|| words::no_client(client, &clients))?;
                let fits = |at: &usize| {
                    let RecordedStep { command, origin, .. } = &steps[*at];
                    command.request().is_some_and(|it| {
                        RequestKind::of(it) == *kind && origin.names.client(it.client) == client
                    })
                };
                scope
                    .search_order()
                    .filter(has_key)
                    .find(fits)
                    .ok_or_else(|| words::no_request(&subject.name()))
            }
            Subject::NewMembers => scope
                .search_order()
                .find(|at| steps[*at].command.changes_members())
                .ok_or_else(|| words::NO_JOIN.to_owned()),
            Subject::Value(typed) => {
                let writes_it =
                    |at: &usize| self.written(*at).is_some_and(|it| is_value(it, typed));
                match Vec::from_iter((0..steps.len()).filter(has_key).filter(writes_it))[..] {
                    [] => Err(words::never_written(typed)),
                    [only] if only < scope.shared.end => Ok(only),
                    [_] => Err(words::written_later(typed)),
                    _ => Err(words::written_twice(typed)),
                }
            }
        }
    }
}
