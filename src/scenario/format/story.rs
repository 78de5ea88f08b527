//! The file format of a story: the user's steps behind a saved run's commands. Only the page writes and reads this.

use super::given::given;
use super::{Cluster, Conditions, File, Step};
use crate::scenario::json;
use crate::sim::summary::hash_of;
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The rows of Steps, as far as the script alone doesn't give them.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a story as the page saved it")]
pub struct Story {
    /// Of the setup and the script that the story belongs to.
    pub(crate) digest: String,
    pub(crate) origins: Vec<Origin>,
    pub(crate) steps: Vec<StoryStep>,
    /// The cluster before the user chose another system.
    pub(crate) first_system: Option<Box<Cluster>>,
    /// The index of the origin that has the nodes and the quorum from before the user took nodes away.
    pub(crate) more_nodes: Option<u32>,
    /// Only the browser's stored run has this.
    pub(crate) part: Option<LecturePart>,
}

/// The part of a lecture that a run was opened from. It still finds that part after the parts have moved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct LecturePart {
    /// The number of the lecture's draft.
    pub draft: u32,
    /// Of the part's file.
    pub digest: String,
    /// How many earlier parts have the same file.
    pub copy: u32,
    pub title: String,
}

/// The cluster in which steps were made. An omitted field is as in the file's setup.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct Origin {
    pub preset: Option<String>,
    pub nodes: Option<Vec<String>>,
    pub clients: Option<Vec<String>>,
    /// Default: all nodes.
    pub members: Option<u32>,
    /// The differences from the setup's rules, or from those of another preset.
    pub rules: Option<Box<Cluster>>,
}

/// One row. Steps name each other by their index, and a removed one by the number of steps.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct StoryStep {
    /// With its origin's names.
    pub step: Step,
    /// An index into the story's origins. Default: 0.
    pub origin: Option<u32>,
    /// The index of its command in the script, unless it's struck out.
    pub played: Option<u32>,
    /// Default: when all is quiet.
    pub start: Option<Start>,
    pub source: Option<u32>,
    /// At most one of the fields from here to `message` is given. They are the variants of `sim::story::Basis`.
    pub cart: Option<CartChange>,
    pub own_carts: Option<Vec<Step>>,
    pub network_before: Option<Box<Conditions>>,
    pub unfit_contact: Option<bool>,
    pub versions: Option<u32>,
    pub seeds: Option<Vec<Step>>,
    pub backup: Option<SimDuration>,
    pub message: Option<Message>,
    pub expects_last_seen: Option<bool>,
    pub was_hindered: Option<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct CartChange {
    pub adds: Vec<String>,
    pub removes: Vec<String>,
}

/// It has `overlaps`, and one of the other fields. They are the variants of `sim::story::Start`.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct Start {
    pub quiet: Option<SimDuration>,
    pub after: Option<SimDuration>,
    pub scheduled: Option<SimDuration>,
    pub during: Option<SimDuration>,
    pub behind: Option<Message>,
    pub midway: Option<bool>,
    pub overlaps: Option<Vec<u32>>,
}

#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct Message {
    pub number: u64,
    pub from: String,
    pub to: String,
    pub kind: String,
    pub op: Option<u32>,
    /// The step whose request it belongs to.
    pub request: Option<u32>,
    pub can_catch_early: bool,
    pub typed: Option<NamedEnds>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum NamedEnds {
    Sender,
    Receiver,
    Both,
}

/// Returns the digest of a file's setup and of `script`. Titles, comments and the view don't count.
pub(crate) fn digest<'a>(head: &File, script: impl Iterator<Item = &'a Step>) -> String {
    let script = Some(script.map(|step| Step { comment: None, ..step.clone() }).collect());
    let (schema, comment, title, about, view, lesson) = Default::default();
    let file: File = File { schema, comment, title, about, view, lesson, script, ..head.clone() };
    format!("{:016x}", hash_of(&json::or_panic(json::compact(&file))))
}

/// People don't write a story, so the schema leaves its fields out.
impl JsonSchema for Story {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Story".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        schemars::json_schema!({"type": "object"})
    }
}
