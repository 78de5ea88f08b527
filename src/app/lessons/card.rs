//! Builds a lesson's depiction: its card, its highlights and its review.

use super::state::Lessons;
use super::state::PuzzleStatus;
use super::state::open::{Answered, OpenLesson, Part, ScriptState};
use super::state::phase::{Phase, Quiz};
use crate::app::open_run::OpenRun;
use crate::checked::narrow;
use crate::depiction::LessonReview;
use crate::depiction::ReviewRow;
use crate::depiction::{
    HandsRow, Invitation, LessonCard, LessonDepiction, LessonEnd, LessonPart, Pad, PuzzleCard,
    Reveal, TaskCard, ValueKind,
};
use crate::dynamo::ids::NodeId;
use crate::homework::answer_key::AnswerKey;
use crate::homework::spoken::spoken;
use crate::lesson::Answer;
use crate::lesson::{Act, Missing, NarratedStep, Press, Text};
use crate::scenario::ScriptMoment;
use crate::scenario::format::MoveWord;
use crate::sim::history::History;
use crate::sim::world::World;
use crate::text::page::{lesson as words, lesson_list};
use crate::time::SimTime;
use std::rc::Rc;

impl OpenLesson {
    pub(in crate::app) fn depiction(&self, run: &OpenRun, lessons: &Lessons) -> LessonDepiction {
        let (history, time) = (run.document.history(), run.document.time());
        let moment = self.described_moment(history, time);
        let fill = |text: &Text| Rc::from(text.fill(&moment));
        let recap = if self.phase.has_recap() { self.lesson.recap.as_ref() } else { None };
        let (say, asks): (Option<Rc<str>>, Option<Rc<str>>) = match self.part() {
            Part::Step(step) => {
                let asks = match &step.act {
                    Act::Ask(question) => Some(&question.text),
                    Act::You(task) => Some(&task.text),
                    Act::Tell | Act::Do(_) => None,
                };
                (step.say.as_ref().map(fill), asks.map(fill))
            }
            _ if self.phase.review().is_some() => (None, None),
            Part::Puzzle(puzzle) => (None, Some(fill(&puzzle.goal))),
            Part::End if self.phase.has_recap() => (None, recap.map(|it| fill(&it.title))),
            Part::End => {
                let ended = words::ended(self.counted_from(), lessons.is_puzzle_left(self));
                (Some(ended.into()), self.lesson.point().map(fill))
            }
        };
        let note = if self.is_speaking { lessons.note(self, history, time) } else { None };
        let part = self.card_part(run, lessons, &moment);
        let light = run
            .overlays
            .why()
            .map_or_else(|| self.spotlight(&part, history, time), |why| why.light.clone());
        let outdated = words::outdated(&self.prompts.outdated).map(Rc::from);
        let step = self.lesson.steps().get(self.at);
        let held = self.held_text().map(fill);
        let card = LessonCard {
            title: self.lesson.title().into(),
            step: if self.phase.review().is_some() { 1 } else { narrow(self.at + 1) },
            steps: narrow(self.parts()),
            is_speaking: self.is_speaking,
            note,
            heard: held.clone().unwrap_or_else(|| heard(&[&say, &asks, &outdated], &part)),
            held,
            invitation: self.press().map(|press| invitation(press, history.world())),
            seen: lessons.seen(self),
            may_skip: self.may_skip(),
            see: step.and_then(|it| lessons.catalog.titled(it.see.as_deref()?)),
            recap: recap.iter().flat_map(|it| &it.lines).map(fill).collect(),
            say,
            asks,
            outdated,
            part,
            onward: self.onward(),
            is_ready: self.is_ready(),
            is_nudged: self.prompts.is_nudged && !self.is_ready(),
            practice: self.exercise.map(|exercise| lessons.sitting.card(exercise)),
        };
        // Reviewing a receipt is read-only.
        let is_review = self.phase.review().is_some();
        let uses = if is_review { Vec::new() } else { self.panels.clone() };
        let panel = if is_review { None } else { self.panel.or(self.panels.first().copied()) };
        LessonDepiction {
            card: Rc::new(card),
            light,
            passing: if run.is_moving() { run.playback.pace.caption(time) } else { None },
            uses,
            panel,
            has_diagram: self.has_diagram,
            pad: if is_review { None } else { self.pad.clone() },
            has_counts: self.has_counts(),
        }
    }

    /// Returns the lesson's sentence about the message at which playback has paused. Returns `None` if it hasn't paused at
    /// one.
    fn held_text(&self) -> Option<&Text> {
        self.hold.message()?;
        Some(&self.lesson.steps().get(self.at)?.stop.as_ref()?.say)
    }

    fn card_part(&self, run: &OpenRun, lessons: &Lessons, moment: &ScriptMoment<'_>) -> LessonPart {
        if let Some(review) = self.phase.review() {
            return LessonPart::Reviews(review.clone());
        }
        match self.part() {
            Part::Step(step) => match &step.act {
                Act::Tell | Act::Do(_) => LessonPart::Tells {
                    after: explanation(self, step, moment),
                    is_over: self.is_over(),
                },
                Act::Ask(_) => self.question_part(step, moment, run.overlays.why.is_some()),
                Act::You(task) => {
                    let hint = if self.prompts.hints > 0 { task.hint.as_ref() } else { None };
                    let after = if self.is_over() { step.after.as_ref() } else { None };
                    LessonPart::Acts(TaskCard {
                        hint: hint.map(|hint| hint.fill(moment).into()),
                        has_hint: task.hint.is_some() && self.prompts.hints == 0 && !self.is_over(),
                        after: after.map(|after| after.fill(moment).into()),
                        is_done: self.is_over(),
                        is_shown: self.phase.is_shown(),
                        is_missed: matches!(self.phase, Phase::Task { has_missed: true, .. })
                            && matches!(self.script_state, ScriptState::Ready),
                    })
                }
            },
            Part::Puzzle(puzzle) => {
                let board = self.phase.board();
                let verdict = board.and_then(|board| board.verdict.as_ref());
                let still = match verdict {
                    Some(PuzzleStatus::Known(judgment)) => &judgment.still[..],
                    Some(PuzzleStatus::Checking) | None => &[],
                };
                let moves = self.moves_made(run.document.history());
                let can_go_on = !puzzle.has_tests() && moves < usize::from(puzzle.moves);
                let hints = puzzle.hints.iter().take(self.prompts.hints);
                LessonPart::Puzzles(PuzzleCard {
                    moves: narrow(moves),
                    moves_most: puzzle.moves.into(),
                    allowed: words::allowed(puzzle.allow.iter().map(Into::into)).into(),
                    in_menu: self
                        .pad
                        .as_deref()
                        .map(|pad| menu_moves(pad, &puzzle.allow, run.values())),
                    is_checking: matches!(verdict, Some(PuzzleStatus::Checking)),
                    is_shown: self.phase.is_shown() && self.is_over(),
                    still: still.iter().map(missing).collect(),
                    met: still
                        .first()
                        .filter(|next| can_go_on && !next.is_mistake)
                        .map_or(0, |next| next.index),
                    fresh_hint: if self.prompts.is_hint_fresh {
                        (self.prompts.hints - 1).checked_rem(puzzle.hints.len())
                    } else {
                        None
                    },
                    goals: puzzle.not_yet.len(),
                    test: self.test().map(|test| test.title().into()),
                    is_solved: board.is_some_and(|board| board.is_solved()),
                    after: puzzle.after.as_ref().map(|after| after.fill(moment).into()),
                    hints: hints.map(|hint| hint.fill(moment).into()).collect(),
                    has_more_hints: self.prompts.hints < puzzle.hints.len(),
                })
            }
            Part::End => LessonPart::Ends(lessons.ending(self)),
        }
    }

    /// Returns the answer form, or the result once the learner has answered.
    fn question_part(
        &self,
        step: &NarratedStep,
        moment: &ScriptMoment<'_>,
        is_asking_why: bool,
    ) -> LessonPart {
        let Some(Quiz { prediction, draft, hands: votes, .. }) = self.phase.quiz() else {
            return LessonPart::Tells { after: None, is_over: false };
        };
        let hands = if self.is_speaking { Some(&votes[..]) } else { None };
        // Moving in time must not reorder the items in an answer.
        let observed = moment.observed();
        let world = observed.world();
        if matches!(self.script_state, ScriptState::Ready) {
            return LessonPart::Asks(draft.form(prediction, hands, world));
        }
        let given = draft.answer(prediction.form, world);
        let answered = if self.is_over() { self.answers.get(&self.at) } else { None };
        let was = answered.map(|answered| &answered.was);
        let fill = |text: &Text| text.fill(moment).into();
        let because = given.as_ref().and_then(|given| prediction.because(given));
        let of = hands.map_or(0, |hands| hands.iter().sum());
        let hands_row = |(place, choice): (usize, &crate::lesson::Choice)| HandsRow {
            text: spoken(&choice.answer, prediction, world),
            hands: votes.get(place).copied().unwrap_or_default(),
            of,
            was_so: was == Some(&choice.answer),
        };
        let counted = if of > 0 { &prediction.choices[..] } else { &[] };
        // A wrong cart may be on no card any more.
        let asked_in = self.begun.get(&self.at).map(|run| &**run.history.world());
        LessonPart::Reveals(Reveal {
            said: given.as_ref().map(|said| {
                let world = if was == Some(said) { world } else { asked_in.unwrap_or(world) };
                spoken(said, prediction, world)
            }),
            was: was.map(|was| spoken(was, prediction, world)),
            is_same: was.is_some() && given.as_ref() == was,
            because: if self.is_off_script() { None } else { because.map(fill) },
            after: explanation(self, step, moment),
            has_why: matches!(&step.act, Act::Ask(question) if question.has_why()),
            is_asking_why,
            hands: counted.iter().enumerate().map(hands_row).collect(),
        })
    }
}

impl Lessons {
    pub(in crate::app) fn has_note(&self, open: &OpenLesson) -> bool {
        open.speaker_note().is_some() || self.lecture_note(open).is_some()
    }

    /// Returns the teacher's note if the lesson is part of a lecture. Only the lesson's first step has it.
    fn lecture_note(&self, open: &OpenLesson) -> Option<&str> {
        if open.at > 0 {
            return None;
        }
        self.current.slot.as_ref()?.note.as_deref()
    }

    /// Returns the step's speaker note, whether or not the card shows it.
    pub(in crate::app) fn note(
        &self,
        open: &OpenLesson,
        history: &History,
        time: SimTime,
    ) -> Option<Rc<str>> {
        let own = open.speaker_note().map(|note| note.fill(&open.described_moment(history, time)));
        let notes = Vec::from_iter(self.lecture_note(open).into_iter().chain(own.as_deref()));
        if notes.is_empty() { None } else { Some(notes.join(" ").into()) }
    }

    fn ending(&self, open: &OpenLesson) -> LessonEnd {
        let said = open.answers.values().filter(|answered| answered.said.is_some());
        let as_said = |answered: &&Answered| answered.said.as_ref() == Some(&answered.was);
        let next = self.next(open);
        let asks = |step: &&NarratedStep| matches!(step.act, Act::Ask(_));
        let questions = open.lesson.steps().iter().filter(asks).count();
        let is_retired = open.receipt.as_ref().is_some_and(|receipt| receipt.has_retired_solution);
        let has_puzzle = open.lesson.puzzle().is_some() && !is_retired;
        LessonEnd {
            questions: narrow(questions),
            is_solved: if has_puzzle { Some(open.solution.is_some()) } else { None },
            predictions: narrow(said.clone().count()),
            as_predicted: narrow(said.filter(as_said).count()),
            next_problem: next.and_then(|_| self.catalog.problem_after(&open.name)),
            cure: self.catalog.cure_for(&open.name),
            next: next.map(|next| (Rc::clone(&next.name), Rc::clone(&next.title))),
        }
    }
}

fn invitation(press: &Press, world: &World) -> Invitation {
    let names = world.names();
    // The script may add the node before it kills it.
    let name = |node: &NodeId| names.nodes.get(usize::from(node.0)).map_or("", AsRef::as_ref);
    match press {
        Press::Request(request) => {
            let button = words::send(&request.operation);
            let sentence = words::press_as(names.client(request.client), &button);
            Invitation { sentence: sentence.into(), button: button.into(), node: None }
        }
        Press::Kill(node) | Press::Restart(node) => Invitation {
            sentence: words::press_power(name(node)).into(),
            button: words::switch(name(node), matches!(press, Press::Restart(_))).into(),
            node: Some(node.0),
        },
    }
}

fn menu_moves(pad: &Pad, allowed: &[MoveWord], values: ValueKind) -> Rc<str> {
    let moves = allowed.iter().filter(|word| super::pad::is_in_menu(pad, **word));
    words::in_menu(moves.map(Into::into), pad, values).into()
}

/// Returns the text that follows a step's script.
fn explanation(
    open: &OpenLesson,
    step: &NarratedStep,
    moment: &ScriptMoment<'_>,
) -> Option<Rc<str>> {
    if open.is_off_script() {
        return Some(words::OFF_SCRIPT.into());
    }
    step.after.as_ref().map(|after| after.fill(moment).into())
}

/// Returns the screen-reader text: the step and its question, or the result after answering.
fn heard(texts: &[&Option<Rc<str>>], part: &LessonPart) -> Rc<str> {
    let join = |texts: &[&Option<Rc<str>>]| {
        let texts = texts.iter().filter_map(|text| text.as_deref());
        texts.collect::<Vec<&str>>().join(" ")
    };
    match part {
        LessonPart::Reviews(review) => words::summary(&review.total).into(),
        LessonPart::Acts(TaskCard { is_done: true, is_shown: false, after, .. }) => {
            [words::DONE, after.as_deref().unwrap_or_default()].join(" ").into()
        }
        LessonPart::Reveals(Reveal { said, was: Some(was), because, after, .. }) => {
            let told = words::told(said.as_deref(), was);
            [told, join(&[because, after])].join(" ").into()
        }
        LessonPart::Puzzles(PuzzleCard { is_solved: true, after, .. }) => {
            words::solved(after.as_deref()).into()
        }
        LessonPart::Puzzles(PuzzleCard { fresh_hint: Some(at), hints, .. }) => {
            Rc::clone(&hints[*at])
        }
        LessonPart::Puzzles(PuzzleCard { still, .. }) if !still.is_empty() => Rc::clone(&still[0]),
        LessonPart::Puzzles(PuzzleCard { test: Some(test), .. }) => Rc::clone(test),
        LessonPart::Tells { after, is_over: true } => join(&[after]).into(),
        LessonPart::Ends(LessonEnd { next_problem: Some(problem), .. }) => {
            [&*join(texts), &**problem].join(" ").into()
        }
        _ => join(texts).into(),
    }
}

/// Describes an unmet puzzle goal, preferring the author's text to the checker's.
fn missing(missing: &Missing) -> Rc<str> {
    missing.told.as_ref().unwrap_or(&missing.found).as_str().into()
}

impl OpenLesson {
    /// Returns a summary of the student's receipt. Also returns the answers that no longer match a question in the lesson.
    pub(super) fn summarize_receipt(&self) -> Option<(LessonReview, Vec<Answer>)> {
        let receipt = self.receipt.as_ref()?;
        let key = AnswerKey::of(Rc::clone(&self.lesson));
        let mut rows = key.rows(receipt);
        let is_solved = key.is_solved(receipt);
        let is_asked = |step: usize| rows.iter().any(|row| row.step as usize == step);
        let others = receipt.answers.iter().filter(|(step, _)| !is_asked(**step));
        let outdated = others.map(|(_, answer)| answer).chain(&receipt.retired).cloned().collect();
        let at = self.lesson.steps().len();
        let retired_puzzle = receipt.has_retired_solution.then(|| retired_puzzle(at));
        let count = |is: fn(&&ReviewRow) -> bool| narrow::<u32>(rows.iter().filter(is).count());
        let total = LessonEnd {
            questions: count(|_| true),
            predictions: count(|row| row.said.is_some()),
            as_predicted: count(|row| row.is_right == Some(true)),
            is_solved,
            next: None,
            cure: None,
            next_problem: None,
        };
        rows.extend(retired_puzzle);
        Some((LessonReview { total, rows }, outdated))
    }
}

/// Returns the row for a solution to an older version of the puzzle.
fn retired_puzzle(at: usize) -> ReviewRow {
    ReviewRow {
        step: narrow(at + 1),
        asks: lesson_list::PUZZLE.into(),
        said: Some(lesson_list::SOLUTION_GIVEN.into()),
        was: Rc::default(),
        is_right: None,
    }
}
