//! Converts between a story and its saved form. The script alone decides how a file plays; the story decides how edits
//! change it.

use super::{Edition, LecturePart, Scenario};
use crate::dynamo::policy::{NodeRules, Policy, Quorum};
use crate::sim::history::History;
use crate::sim::story::{Author, EVENTS_MAX, PlayedStory, Story};
use std::rc::Rc;

/// The node names and the quorum from before the user removed nodes. Adding the nodes again restores them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MoreNodes {
    pub names: Vec<Rc<str>>,
    pub quorum: Quorum,
}

#[derive(Clone, Copy)]
pub(crate) struct StoryToSave<'a> {
    pub played: &'a PlayedStory,
    /// The setup from before the user chose another system.
    pub first_system: Option<&'a Scenario>,
    pub more_nodes: Option<&'a MoreNodes>,
    /// The rules from before the user let clients ask the replicas.
    pub node_rules: Option<NodeRules>,
    pub part: Option<&'a LecturePart>,
    pub text: Option<&'a str>,
}

pub(crate) struct ReadStory {
    pub story: Story,
    /// The index of each step's command in the run. `None` if the step was skipped, which the page shows by striking it
    /// out.
    pub commands: Vec<Option<usize>>,
    pub first_system: Option<Scenario>,
    pub more_nodes: Option<MoreNodes>,
    pub node_rules: Option<NodeRules>,
    pub part: Option<LecturePart>,
}

impl Scenario {
    /// Returns the text that the user typed for this file's run, with its edition.
    pub(crate) fn typed_text(&self) -> Option<(&str, Edition)> {
        let story = &self.story.as_ref()?.0;
        Some((story.text.as_deref()?, story.edition.unwrap_or_else(Edition::unnamed)))
    }

    /// Returns the list of steps for `run`, which was played from this file. Uses the file's saved steps if they fit the
    /// run, and guesses a step for each command that they don't cover.
    pub(crate) fn story_of(&self, run: &History) -> PlayedStory {
        let saved = self
            .read_story()
            .and_then(|it| PlayedStory::of_saved(it.story, &it.commands, run, 2 * EVENTS_MAX));
        let mut played = saved.unwrap_or_else(|| PlayedStory::empty(self.preset(), self.setup()));
        let author = if run.edge_world().shop().is_some() { Author::Script } else { Author::File };
        played.record(run, run.commands().len(), author);
        played
    }
}

/// Returns the base policy for `preset`: the scenario's if it uses that preset, or else the preset's own. Saved steps list
/// only the settings that differ from it.
pub(super) fn usual_policy(scenario: &Scenario, preset: &str) -> Policy {
    match preset == scenario.preset() {
        true => scenario.setup.policy.clone(),
        false => Policy::named(preset).unwrap_or_default(),
    }
}
