//! Translates a story's question into one that `check::why` can explain.

use super::measure::StoryMeasure;
use super::readings::Reader;
use super::scope::find_node;
use super::{Solver, StoryQuestion};
use crate::check::why::Question;
use crate::scenario::TeacherLine;

impl Solver<'_> {
    /// Returns the **Why?** question that explains the answer to `question`. A count or a comparison has none.
    pub fn why(&self, question: &StoryQuestion, lines: &[TeacherLine]) -> Option<Question> {
        let reader = Reader { solver: self, lines, ask: question.ask, answer: question.answer };
        let (measure, picked) = StoryMeasure::read(reader.measures())?;
        let (picked, scope) =
            (picked.map(|it| self.find_key(&it)).transpose().ok()?, reader.scope(question.moment));
        let measurement = self.measurement(question.steps.end, picked, &scope);
        let world = &*measurement.world;
        match &measure {
            StoryMeasure::Read(get) => Some(Question::Reply(measurement.finished(get).ok()?.op)),
            StoryMeasure::Success(request) => {
                let request = measurement.finished(request).ok()?;
                // For a get that succeeds, **Why?** explains the value instead.
                (request.is_write() || !request.is_acknowledged())
                    .then_some(Question::Reply(request.op))
            }
            StoryMeasure::Clock(write) => Some(Question::Clock(measurement.write(write).ok()?.op)),
            StoryMeasure::Held(node) => {
                let (node, key) = (find_node(node, world).ok()?, measurement.key().ok()?);
                let mut all =
                    Question::about(node, key, self.ledger, world, world.now()).into_iter();
                let missing = all.find(|it| matches!(it, Question::Missing { .. }));
                missing.or(Some(Question::Copy { node, key }))
            }
            StoryMeasure::Hints(target) => {
                let target = find_node(target, world).ok()?;
                let [holder] = measurement.hint_holders(target)[..] else { return None };
                Some(Question::Hint { holder, target, key: measurement.key().ok()? })
            }
            StoryMeasure::Replicas => Some(Question::Replicas(measurement.key().ok()?)),
            StoryMeasure::Gainers
            | StoryMeasure::Losers
            | StoryMeasure::Answerers(_)
            | StoryMeasure::Holders(_)
            | StoryMeasure::Order(..)
            | StoryMeasure::Siblings
            | StoryMeasure::Quorum(_)
            | StoryMeasure::Overlap => None,
        }
    }
}
