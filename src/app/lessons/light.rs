//! Chooses a step's highlights: first its `look` targets, then the nodes and clients in its answer. A lesson
//! without `shows` also highlights those that its author names in `after`.

use super::panels::panel;
use super::state::open::{OpenLesson, Part};
use crate::depiction::{LessonPanel, LessonPart, Reveal, Spotlight, TaskCard};
use crate::lesson::{Answer, Look};
use crate::scenario::format::OutcomeWord;
use crate::sim::client::OpKind;
use crate::sim::history::History;
use crate::time::SimTime;
use std::rc::Rc;

impl OpenLesson {
    pub(super) fn spotlight(
        &self,
        part: &LessonPart,
        history: &History,
        time: SimTime,
    ) -> Spotlight {
        let mut light = Spotlight::default();
        if self.hold.message().is_some() {
            return light;
        }
        let Part::Step(step) = self.part() else {
            // Keep the key highlighted during the puzzle if most steps focused on the ring.
            let steps = self.lesson.steps();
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
        let after = match part {
            _ if !self.is_over() => return light,
            LessonPart::Reveals(Reveal { after, .. })
            | LessonPart::Tells { after, .. }
            | LessonPart::Acts(TaskCard { after, .. }) => after.as_deref().unwrap_or(""),
            _ => return light,
        };
        let answered =
            self.answers.get(&self.at).filter(|_| matches!(part, LessonPart::Reveals(_)));
        let names = history.world().names();
        let asker = self.phase.prediction().and_then(|prediction| prediction.about);
        let asker = asker.map(|(kind, client)| (kind, &**names.client(client)));
        let named = |names: &[Rc<str>], looked_at: &[u16]| -> Vec<u16> {
            let is_named = |(id, name): &(u16, &Rc<str>)| {
                answered.is_some_and(|answered| involves(&answered.was, asker, name))
                    || if self.lesson.lists_shown() {
                        looked_at.contains(id)
                    } else {
                        mentions(after, name, looked_at.contains(id))
                    }
            };
            (0..).zip(names).filter(is_named).map(|(id, _)| id).collect()
        };
        let mut looked_at = light.nodes.clone();
        if answered.is_some() && self.lesson.lists_shown() {
            let behind = step.nodes_behind_answer(&self.described_moment(history, time));
            looked_at.extend(behind.iter().map(|node| node.0));
        }
        let nodes = named(&names.nodes, &looked_at);
        let clients = named(&names.clients, &light.clients);
        if nodes.is_empty() && clients.is_empty() {
            light
        } else {
            Spotlight { nodes, clients, ..light }
        }
    }
}

/// Returns true if the answer is about the node or client called `name`. `asker` gives the kind of request that the
/// question is about, and its client's name.
fn involves(answer: &Answer, asker: Option<(OpKind, &str)>, name: &str) -> bool {
    match answer {
        Answer::Nodes(nodes) => nodes.contains(name),
        // An actor's name is that of its node or client, and may have a suffix.
        Answer::Clock(clock) => clock.keys().any(|actor| mentions(actor, name, true)),
        // The point of this answer is that the writer can't tell what happened.
        Answer::Outcome(OutcomeWord::Unknown) => {
            asker.is_some_and(|(kind, client)| kind != OpKind::Get && client == name)
        }
        _ => false,
    }
}

/// Returns true if `text` contains `name` as a whole word. The lesson format promises this rule for a step's `after` text;
/// texts that the page generates are never searched. An "A" that starts a sentence could be the article. It matches only in
/// a list, or if the step already refers to that node (`is_expected`).
fn mentions(text: &str, name: &str, is_expected: bool) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let before = &text[..at];
        let after = &text[at + name.len()..];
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
    use super::*;
    use crate::scenario::format::Value;

    #[test]
    fn an_answer_involves_its_nodes_and_clients_however_it_is_worded() {
        let value = Value::Text("B is for Bob".to_owned());
        let unknown = Answer::Outcome(OutcomeWord::Unknown);
        for (answer, kind, expected) in [
            (
                Answer::Nodes(["A".to_owned(), "B 2".to_owned()].into()),
                OpKind::Put,
                &["A", "B 2"][..],
            ),
            (Answer::Clock([("B".to_owned(), 1)].into()), OpKind::Put, &["B"]),
            (Answer::Values([value].into()), OpKind::Get, &[]),
            (unknown.clone(), OpKind::Put, &["Bob"]),
            (unknown, OpKind::Get, &[]),
        ] {
            let mut names = vec!["A", "B", "B 2", "Bob", "No"];
            names.retain(|name| involves(&answer, Some((kind, "Bob")), name));
            assert_eq!(names, expected, "{answer:?}");
        }
    }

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
