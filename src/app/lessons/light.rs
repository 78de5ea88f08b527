//! Chooses a step's highlights: first its `look` targets, then whatever its answer mentions.

use super::open::{OpenLesson, Part};
use super::panels::panel;
use crate::app::Model;
use crate::lesson::Look;
use crate::scene::{LessonPanel, LessonPart, Reveal, Spotlight, TaskCard};
use std::rc::Rc;

impl Model {
    pub(super) fn spotlight(&self, open: &OpenLesson, part: &LessonPart) -> Spotlight {
        if let Some(why) = self.why() {
            return why.light.clone();
        }
        let mut light = Spotlight::default();
        let Part::Step(step) = open.part() else {
            // Keep the key highlighted during the puzzle if most steps focused on the ring.
            let steps = open.lesson.steps();
            let about_ring = steps.iter().filter(|step| step.look.contains(&Look::Key)).count();
            light.panels.extend((2 * about_ring > steps.len()).then_some(LessonPanel::Key));
            return light;
        };
        for look in &step.look {
            match look {
                Look::Node(node) => light.nodes.push(node.0),
                Look::Client(client) => light.clients.push(client.0),
                Look::Messages(_) => light.panels.push(LessonPanel::Messages),
                other => light.panels.extend(panel(*other)),
            }
        }
        let answer = match part {
            _ if !open.is_over() => return light,
            LessonPart::Reveals(Reveal { was, after, .. }) => [was, after],
            LessonPart::Tells { after, .. } | LessonPart::Acts(TaskCard { after, .. }) => {
                [&None, after]
            }
            _ => return light,
        };
        let named = |names: &[Rc<str>], looked_at: &[u16]| -> Vec<u16> {
            let is_named = |(id, name): &(u16, &Rc<str>)| {
                answer
                    .into_iter()
                    .flatten()
                    .any(|text| mentions(text, name, looked_at.contains(id)))
            };
            (0..).zip(names).filter(is_named).map(|(id, _)| id).collect()
        };
        let names = self.history.world().names();
        let (nodes, clients) =
            (named(&names.nodes, &light.nodes), named(&names.clients, &light.clients));
        if nodes.is_empty() && clients.is_empty() {
            light
        } else {
            Spotlight { nodes, clients, ..light }
        }
    }
}

/// Returns true if `text` contains `name` as a whole word. An "A" at the start of a sentence could be the
/// article, so it matches only in a list or if the step already refers to that node.
fn mentions(text: &str, name: &str, is_expected: bool) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        let is_word =
            !before.ends_with(char::is_alphanumeric) && !after.starts_with(char::is_alphanumeric);
        let starts_sentence = before.is_empty() || before.trim_end().ends_with(['.', '?', '!']);
        let may_be_article =
            name == "A" && starts_sentence && after.starts_with(' ') && !after.starts_with(" and ");
        is_word && (is_expected || !may_be_article)
    })
}

#[cfg(test)]
mod tests {
    use super::mentions;

    #[test]
    fn a_name_counts_as_a_whole_word_and_not_as_an_article() {
        for text in ["A", "A and B have it.", "A, B and C", "Only A has it.", "A's copy is old."] {
            assert!(mentions(text, "A", false), "{text}");
        }
        for text in ["Alice waits.", "A read asks two.", "It failed. A retry helps."] {
            assert!(!mentions(text, "A", false), "{text}");
        }
        assert!(mentions("A stands in.", "A", true));
    }
}
