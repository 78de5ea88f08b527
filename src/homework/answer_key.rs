//! A lesson's right answers and its puzzle's board, computed once to check any number of receipts.

use super::answer::AnswerDraft;
use super::receipt::Receipt;
use super::spoken::spoken;
use crate::checked::narrow;
use crate::depiction::ReviewRow;
use crate::dynamo::ids::OpId;
use crate::lesson::{Act, Answer, Lesson, Prediction, Puzzle};
use crate::limits::LESSON_STEPS_MAX;
use crate::scenario::{self, Played};
use crate::sim::world::World;
use serde_json::value::{RawValue, to_raw_value};
use std::collections::BTreeMap;
use std::rc::Rc;

const SCRIPT: &str = "script";

#[derive(Debug)]
pub(crate) struct AnswerKey {
    lesson: Rc<Lesson>,
    pub questions: Vec<Asked>,
    board: Option<SavedBoard>,
}

/// A lesson's question, and the state of the simulation when it's asked. Only the lesson's own scripts have acted on that
/// state.
#[derive(Debug)]
pub(crate) struct Asked {
    /// The number of the question's lesson step, counted from 1.
    pub step: usize,
    /// The narration before the question.
    pub says: String,
    asks: Rc<str>,
    prediction: Prediction,
    world: Rc<World>,
}

/// A puzzle's run before the first move, as a saved file.
#[derive(Debug)]
pub(crate) struct SavedBoard {
    file: String,
    /// How many commands set up the puzzle before the first move. The file has the same number of steps, one for each
    /// command.
    commands: usize,
    operations: Vec<OpId>,
}

impl AnswerKey {
    pub fn of(lesson: Rc<Lesson>) -> Self {
        let steps = lesson.steps().iter().enumerate();
        let questions = steps.filter_map(|(at, step)| {
            let Act::Ask(question) = &step.act else { return None };
            let run = lesson.begin(at);
            let moment = run.moment(&lesson);
            Some(Asked {
                step: at + 1,
                says: step.say.as_ref().map(|say| say.fill(&moment)).unwrap_or_default(),
                asks: question.text.fill(&moment).into(),
                prediction: lesson.predict(question, &moment),
                world: Rc::clone(run.history.world()),
            })
        });
        let questions = questions.collect();
        let board = lesson.puzzle().map(|puzzle| SavedBoard::of(&lesson, puzzle));
        Self { lesson, questions, board }
    }

    /// Returns one review row per question, each with the answer that the student's `receipt` records.
    pub fn rows(&self, receipt: &Receipt) -> Vec<ReviewRow> {
        self.questions.iter().map(|asked| asked.row(receipt.answers.get(&asked.step))).collect()
    }

    pub fn has_puzzle(&self) -> bool {
        self.board.is_some()
    }

    /// Checks whether the moves in `receipt`, a student's submitted result, solve the puzzle. Returns `None` if there is no
    /// puzzle or it has changed.
    pub fn is_solved(&self, receipt: &Receipt) -> Option<bool> {
        let puzzle = self.lesson.puzzle().filter(|_| !receipt.has_retired_solution)?;
        let board = self.board.as_ref()?;
        let Some(played) = receipt.solution.as_deref().and_then(|run| board.replay(run)) else {
            return Some(false);
        };
        let moves = played.history.done().get(board.commands..).unwrap_or_default();
        let are_legal = (1..=usize::from(puzzle.moves)).contains(&moves.len())
            && moves.iter().all(|logged| puzzle.allows(&logged.command));
        let moment = self.lesson.moment(&played.history, played.ended_at, &board.operations);
        Some(are_legal && puzzle.foresee(&self.lesson, &moment).is_solved)
    }
}

impl Asked {
    pub fn row(&self, said: Option<&Answer>) -> ReviewRow {
        let Self { prediction, world, .. } = self;
        let fits = said.and_then(|said| AnswerDraft::of(said, prediction, world));
        let fits = fits.and_then(|draft| draft.answer(prediction.form, world));
        ReviewRow {
            step: narrow(self.step),
            asks: Rc::clone(&self.asks),
            said: said.map(|said| spoken(said, prediction, world)),
            was: spoken(prediction.right(), prediction, world),
            is_right: fits.map(|said| said == *prediction.right()),
        }
    }
}

impl SavedBoard {
    pub fn of(lesson: &Lesson, puzzle: &Puzzle) -> Self {
        let run = lesson.board(puzzle);
        Self {
            file: scenario::save(lesson.scenario(), &run.history),
            commands: run.history.done().len(),
            operations: run.operations,
        }
    }

    /// Plays the moves from `solution`, a saved file, on this puzzle's starting run. Ignores the solution's own
    /// cluster, network, seed and starting steps, since a learner can edit them.
    pub fn replay(&self, solution: &str) -> Option<Played> {
        let (mut file, mut script) = split(&self.file)?;
        script.truncate(self.commands);
        script.extend(split(solution)?.1.into_iter().skip(self.commands));
        let script = to_raw_value(&script).ok()?;
        file.insert(SCRIPT, &script);
        let run = scenario::parse(&serde_json::to_string(&file).ok()?).ok()?;
        Some(scenario::play_at_most(&run, LESSON_STEPS_MAX))
    }
}

/// Splits a saved file into (its fields, its script's steps).
fn split(file: &str) -> Option<(BTreeMap<&str, &RawValue>, Vec<&RawValue>)> {
    let fields: BTreeMap<&str, &RawValue> = serde_json::from_str(file).ok()?;
    let script: &RawValue = fields.get(SCRIPT)?;
    Some((fields, serde_json::from_str(script.get()).ok()?))
}
