//! Resolves operation ids.

use super::scope::Scope;
use crate::checked::narrow;
use crate::scenario::error::did_you_mean;
use crate::scenario::expect::OpIndex;
use crate::scenario::place::Place;
use serde_json::Value;

impl Scope<'_> {
    /// Resolves an earlier operation's id, or reports an error and returns a placeholder.
    pub fn op(&mut self, name: &str, place: &Place<'_>) -> OpIndex {
        self.find_op(name).unwrap_or_else(|| {
            let known: Vec<&str> = self.ops.keys().map(String::as_str).collect();
            let meant = did_you_mean(name, &known);
            let sentence = format!("no earlier step starts an operation \"{name}\"{meant}");
            self.error(place, sentence);
            OpIndex::MAX
        })
    }

    /// Looks up an operation without reporting an error.
    pub fn find_op(&self, name: &str) -> Option<OpIndex> {
        self.ops.get(name).copied()
    }

    /// Resolves an earlier operation's id, and reports an error if it's a get.
    pub fn writing_op(&mut self, name: &str, place: &Place<'_>) -> OpIndex {
        if self.is_read(name) {
            let sentence = format!(
                "\"{name}\" is a get, which writes nothing; name a put, a delete or a merge"
            );
            self.error(place, sentence);
        }
        self.op(name, place)
    }

    pub fn is_read(&self, name: &str) -> bool {
        self.reads.contains(name)
    }

    /// Registers an operation and marks it as a read.
    pub(super) fn begin_read(&mut self, id: Option<&str>, place: &Place<'_>) {
        self.begin_op(id, place);
        self.reads.extend(id.map(str::to_owned));
    }

    pub(super) fn begin_op(&mut self, id: Option<&str>, place: &Place<'_>) {
        let index = narrow::<u32>(self.op_names.len());
        self.op_names.push(id.unwrap_or_default().to_owned());
        let Some(id) = id else { return };
        // A separate list of steps may have used this id for a read.
        self.reads.remove(id);
        let place = &place.field("id");
        self.name(id, place);
        if matches!(id, "last" | "none") {
            let sentence = format!("\"{id}\" is reserved for \"context\"; choose another id");
            self.error(place, sentence);
        } else if self.ops.insert(id.to_owned(), index).is_some() {
            self.error(
                place,
                format!("\"{id}\" is already the id of an earlier operation; choose another"),
            );
        }
    }

    /// Prevents follow-on errors from an unreadable step: registers its operation id, and marks the cluster
    /// as unknown if the step would change it.
    pub(super) fn skip_unreadable(&mut self, step: &str) {
        let step: Value = serde_json::from_str(step).unwrap_or_default();
        if ["join", "leave", "replace", "set"].iter().any(|action| step.get(action).is_some()) {
            self.unread.cluster = true;
        }
        let ids = step
            .as_object()
            .into_iter()
            .flatten()
            .filter_map(|(_, action)| action.get("id").and_then(Value::as_str));
        for id in ids {
            self.ops.entry(id.to_owned()).or_insert(OpIndex::MAX);
        }
    }
}
