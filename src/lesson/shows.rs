//! Decides what a lesson has introduced so far, and what it has switched off.

use super::{Act, Lesson, LessonQuestion, Task, Text};
use crate::dynamo::policy::{Knob, Policy};
use crate::scenario::Script;
use crate::scenario::format::ShowWord;
use crate::sim::command::Command;

impl Lesson {
    /// Returns true if any step has a `shows` list. The words in the lesson's prose then don't affect the picture.
    pub(crate) fn lists_shown(&self) -> bool {
        self.steps.iter().any(|step| step.shows.is_some())
    }

    /// Returns true if the picture shows the concept `word` in the lesson's part at index `part`. The lesson's `shows`
    /// lists decide, if it has any. Otherwise a lesson from the catalog shows a term once its text has used it. A teacher's
    /// own lesson may assume that students know the terms from class.
    pub(crate) fn shows(&self, word: ShowWord, part: usize, is_in_catalog: bool) -> bool {
        if part >= self.steps.len() && self.puzzle.iter().any(|it| it.shows.contains(&word)) {
            return true;
        }
        if self.lists_shown() {
            return self
                .steps
                .iter()
                .take(part + 1)
                .flat_map(|step| &step.shows)
                .any(|list| list.contains(&word));
        }
        let term = match word {
            ShowWord::Quorum
            | ShowWord::Coordinator
            | ShowWord::Suspicion
            | ShowWord::Sentences => return true,
            ShowWord::Waits => {
                return self.steps.iter().flat_map(|step| &step.after).any(Text::has_duration);
            }
            ShowWord::Serial => return self.has_said("serial", part),
            ShowWord::N => "N",
            ShowWord::R => "R",
            ShowWord::W => "W",
            ShowWord::Strict => "strict",
            ShowWord::Sloppy => "sloppy",
            ShowWord::Forwarding => "forwarded",
            ShowWord::Handoff => "handoff",
            ShowWord::Repair => "repair",
            ShowWord::Context => "context",
            ShowWord::Condition => "condition",
        };
        !is_in_catalog || self.has_said(term, part)
    }

    /// Lists the mechanisms that the lesson's preset has on, but `policy` has off.
    pub(crate) fn switched_off(&self, policy: &Policy) -> Vec<Knob> {
        let usual = Policy::named(self.scenario().preset()).unwrap_or_default();
        Knob::ALL.iter().copied().filter(|it| it.is_off(policy) && !it.is_off(&usual)).collect()
    }

    /// Returns true if any step or the puzzle switches off a mechanism that the lesson's preset has.
    pub(crate) fn switches_any_off(&self) -> bool {
        let of_steps = self.steps.iter().flat_map(|step| step.setup.iter().chain(step.script()));
        let scripts = of_steps.chain(self.puzzle.iter().map(|it| &it.board));
        let lacks_any = |policy: &Policy| !self.switched_off(policy).is_empty();
        lacks_any(&self.scenario().setup().policy)
            || scripts
                .flat_map(Script::commands)
                .any(|it| matches!(it, Command::Set(policy) if lacks_any(&policy)))
    }

    /// Returns true if the text of any step up to and including index `part` contains `word`.
    pub(crate) fn has_said(&self, word: &str, part: usize) -> bool {
        self.steps.iter().take(part + 1).any(|step| {
            let asks = match &step.act {
                Act::Ask(LessonQuestion { text, .. }) | Act::You(Task { text, .. }) => Some(text),
                Act::Tell | Act::Do(_) => None,
            };
            step.say.iter().chain(asks).chain(&step.after).any(|text| text.has_word(word))
        })
    }
}
