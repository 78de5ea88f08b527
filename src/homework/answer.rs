//! The form for answering a question.

use super::clock_fields::clock_fields;
use super::entry;
use super::spoken::spoken;
use crate::depiction::{AnswerForm, AnswerOption, ClockEntry, CounterField, NodeChoice, NodeName};
use crate::lesson::{Answer, AnswerForm as Form, Prediction};
use crate::projection::color;
use crate::scenario::format::Clock;
use crate::sim::world::World;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// An answer that hasn't been submitted yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct AnswerDraft {
    /// The selected multiple-choice option.
    pub chosen: Option<Answer>,
    pub nodes: BTreeSet<u16>,
    /// The text in each counter's field of a vector clock, by actor. Empty until a counter is edited.
    pub counters: BTreeMap<String, String>,
    pub number: String,
}

impl AnswerDraft {
    /// Fills the form with an answer. Returns `None` if it doesn't fit the question.
    pub(crate) fn of(answer: &Answer, prediction: &Prediction, world: &World) -> Option<Self> {
        let mut draft = Self::default();
        match (prediction.form, answer) {
            (Form::Choice, _) => {
                let choice = prediction.choices.iter().find(|choice| choice.answer == *answer)?;
                draft.chosen = Some(choice.answer.clone());
            }
            (Form::Nodes, Answer::Nodes(names)) => {
                let members = &world.cluster().view.members;
                let find = |name: &String| {
                    let mut members = members.iter();
                    members.find(|node| **world.names().node(**node) == **name).map(|node| node.0)
                };
                draft.nodes = names.iter().map(find).collect::<Option<_>>()?;
            }
            (Form::Clock, Answer::Clock(clock)) => {
                let fields = clock_fields(prediction, clock, world);
                let has_field = |name: &String| fields.iter().any(|field| *field.actor == **name);
                if !clock.keys().all(has_field) {
                    return None;
                }
                for field in fields {
                    draft.counters.insert(field.actor.to_string(), field.counter.to_string());
                }
            }
            (Form::Number, Answer::Number(number)) => draft.number = number.to_string(),
            _ => return None,
        }
        Some(draft)
    }

    pub(crate) fn toggle_node(&mut self, node: u16) {
        if !self.nodes.remove(&node) {
            self.nodes.insert(node);
        }
    }

    /// Returns true if the form holds a complete answer.
    pub(crate) fn is_given(&self, prediction: Option<&Prediction>) -> bool {
        prediction.is_some_and(|prediction| match prediction.form {
            Form::Choice => self.chosen.is_some(),
            Form::Nodes => !self.nodes.is_empty(),
            Form::Clock => self.clock().is_some(),
            Form::Number => self.number().is_some(),
        })
    }

    fn clock(&self) -> Option<Clock> {
        entry::clock(&self.counters).filter(|_| !self.counters.is_empty())
    }

    fn number(&self) -> Option<u64> {
        self.number.trim().parse().ok()
    }

    pub(crate) fn answer(&self, form: Form, world: &World) -> Option<Answer> {
        let name = |node: u16| world.names().node(crate::dynamo::ids::NodeId(node)).to_string();
        match form {
            Form::Choice => self.chosen.clone(),
            Form::Nodes => {
                let nodes = self.nodes.iter().map(|node| name(*node)).collect();
                (!self.nodes.is_empty()).then_some(Answer::Nodes(nodes))
            }
            Form::Clock => self.clock().map(Answer::Clock),
            Form::Number => self.number().map(Answer::Number),
        }
    }

    /// Builds the form for display. `hands` holds the audience's votes in speaker mode.
    pub(crate) fn form(
        &self,
        prediction: &Prediction,
        hands: Option<&[u32]>,
        world: &World,
    ) -> AnswerForm {
        let nodes = || {
            let members = &world.cluster().view.members;
            members.iter().map(|node| {
                let name = Rc::clone(world.names().node(*node));
                (NodeName { id: node.0, name }, color(*node))
            })
        };
        match prediction.form {
            Form::Choice => AnswerForm::Choice(
                prediction
                    .choices
                    .iter()
                    .enumerate()
                    .map(|(place, choice)| AnswerOption {
                        text: spoken(&choice.answer, prediction, world),
                        is_chosen: self.chosen.as_ref() == Some(&choice.answer),
                        hands: hands.map(|hands| hands.get(place).copied().unwrap_or_default()),
                    })
                    .collect(),
            ),
            Form::Nodes => AnswerForm::Nodes(
                nodes()
                    .map(|(node, color)| {
                        let is_chosen = self.nodes.contains(&node.id);
                        NodeChoice { node, color, is_chosen }
                    })
                    .collect(),
            ),
            Form::Clock => {
                let field = |ClockEntry { actor, color, .. }| {
                    let typed = self.counters.get(&*actor).map_or("0", String::as_str).into();
                    CounterField { actor, color, typed }
                };
                let fields = clock_fields(prediction, &Clock::new(), world);
                AnswerForm::Clock(fields.into_iter().map(field).collect())
            }
            Form::Number => AnswerForm::Number(self.number.as_str().into()),
        }
    }
}
