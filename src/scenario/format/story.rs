//! The file format of a story: the user's steps behind a saved run's commands. Only the page writes and reads this.

use super::given::given;
use super::{Cluster, Conditions, File, ScenarioStep};
use crate::scenario::{Edition, json};
use crate::sim::summary::hash_of;
use crate::time::SimDuration;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The user's setup and steps, as saved next to a file's script. The page needs them to restore the rows of the Steps list.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a story as the page saved it")]
pub struct Story {
    /// A hash of the file's setup and script at the time these steps were saved.
    pub(crate) digest: String,
    pub(crate) origins: Vec<Origin>,
    pub(crate) steps: Vec<StoryStep>,
    /// The cluster's setup before the user switched to another database.
    pub(crate) first_system: Option<Box<Cluster>>,
    /// The cluster before the user removed nodes, as an index into `origins`. That entry has the earlier nodes and quorum.
    pub(crate) more_nodes: Option<u32>,
    /// The rules before the user let clients ask the replicas, as an index into `origins`.
    pub(crate) node_rules: Option<u32>,
    /// The part of a lecture that the run was opened from. It's saved only in the run that the browser stores.
    pub(crate) part: Option<LecturePart>,
    /// The story as the user typed it, with its comments and any lines that can't be read. It never decides what plays.
    pub(crate) text: Option<String>,
    /// The edition that `text` was typed in.
    pub(crate) edition: Option<Edition>,
}

/// Identifies the part of a lecture that a run was opened from. It stays valid if the lecture's parts are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct LecturePart {
    /// The number of the lecture's draft.
    pub draft: u32,
    /// The digest of the lecture part's file.
    pub digest: String,
    /// How many earlier parts of the lecture have the same file. It tells identical parts apart.
    pub copy: u32,
    pub title: String,
}

/// The cluster as it was when some of the saved steps were recorded. An omitted field has the same value as in the file's
/// setup.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct Origin {
    pub preset: Option<String>,
    pub nodes: Option<Vec<String>>,
    pub clients: Option<Vec<String>>,
    /// How many nodes the ring had. If omitted, all the nodes were members.
    pub members: Option<u32>,
    /// The protocol settings that differ from the file's setup. If this cluster has another preset, they're the settings
    /// that differ from that preset.
    pub rules: Option<Box<Cluster>>,
}

/// One saved row of the Steps list. A step refers to another step by its index. A reference to a removed step is saved as
/// the total number of steps.
#[serde_with::apply(Option => #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")])]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an object")]
pub(crate) struct StoryStep {
    /// The step's action. It uses the node and client names of the cluster that `origin` refers to.
    pub step: ScenarioStep,
    /// An index into `Story::origins`, which describes the cluster as it was when this step was recorded. Default: 0.
    pub origin: Option<u32>,
    /// The index of this step's command in the file's script. `None` if the step was skipped, which the page shows by
    /// striking it out.
    pub played: Option<u32>,
    /// When the step starts. If omitted, it starts once the cluster has settled.
    pub start: Option<Start>,
    pub source: Option<u32>,
    /// The items that a put adds and removes. At most one of the fields from `cart` to `message` is set, because each
    /// stands for a variant of `sim::story::Basis`.
    pub cart: Option<CartChange>,
    pub own_carts: Option<Vec<ScenarioStep>>,
    pub network_before: Option<Box<Conditions>>,
    pub unfit_contact: Option<bool>,
    pub versions: Option<u32>,
    pub seeds: Option<Vec<ScenarioStep>>,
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

/// When a saved step starts. `overlaps` lists the steps that it doesn't wait for. Only one other field is set, and it
/// stands for a variant of `sim::story::Start`.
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
    /// The request that this message belongs to, as the index of the step that made it.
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

/// Returns the digest of a file's setup and of `script`. Titles, comments, the teacher's lines and the view don't count.
pub(crate) fn digest<'a>(head: &File, script: impl Iterator<Item = &'a ScenarioStep>) -> String {
    let script = Some(script.map(|step| ScenarioStep { comment: None, ..step.clone() }).collect());
    let (schema, comment, title, about, caption, view, lines, edition, lesson) = Default::default();
    let file: File = File {
        schema,
        comment,
        title,
        about,
        caption,
        view,
        lines,
        edition,
        lesson,
        script,
        ..head.clone()
    };
    format!("{:016x}", hash_of(&json::or_panic(json::compact(&file))))
}

/// Leaves the fields of `Story` out of the schema, because only the page writes them.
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
