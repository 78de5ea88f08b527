//! Builds a lesson's scene: its card and highlights.

use super::state::board::PuzzleStatus;
use super::state::open::{Answered, OpenLesson, Part, ScriptState};
use crate::app::Model;
use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::homework::spoken::spoken;
use crate::lesson::{Act, Missing, Press, Step, Text};
use crate::scenario::Moment;
use crate::scenario::format::MoveWord;
use crate::scene::{
    HandsRow, Invitation, LessonCard, LessonEnd, LessonPart, LessonScene, Pad, PuzzleCard, Reveal,
    TaskCard, ValueKind,
};
use crate::text::page::lesson as words;
use std::rc::Rc;

impl Model {
    pub(in crate::app) fn lesson_scene(&self, open: &OpenLesson) -> LessonScene {
        let moment = self.described_moment(open);
        let fill = |text: &Text| Rc::from(text.fill(&moment));
        let recap = if open.has_recap { open.lesson.recap.as_ref() } else { None };
        let (say, asks): (Option<Rc<str>>, Option<Rc<str>>) = match open.part() {
            Part::Step(step) => {
                let asks = match &step.act {
                    Act::Ask(question) => Some(&question.text),
                    Act::You(task) => Some(&task.text),
                    Act::Tell | Act::Do(_) => None,
                };
                (step.say.as_ref().map(fill), asks.map(fill))
            }
            _ if open.review.is_some() => (None, None),
            Part::Puzzle(puzzle) => (None, Some(fill(&puzzle.goal))),
            Part::End if open.has_recap => (None, recap.map(|it| fill(&it.title))),
            Part::End => {
                (Some(words::ended(open.counted_from()).into()), open.lesson.point().map(fill))
            }
        };
        let note = if open.is_speaking { self.lesson_note() } else { None };
        let part = self.lesson_part(open, &moment);
        let light = self.spotlight(open, &part);
        let outdated = words::outdated(&open.outdated).map(Rc::from);
        let step = open.lesson.steps().get(open.at);
        let held = match step.and_then(|step| step.stop.as_ref()) {
            Some(stop) if open.hold.message().is_some() => Some(fill(&stop.say)),
            _ => None,
        };
        let card = LessonCard {
            title: open.lesson.title().into(),
            step: if open.review.is_some() { 1 } else { narrow(open.at + 1) },
            steps: narrow(open.parts()),
            is_speaking: open.is_speaking,
            note,
            heard: held.clone().unwrap_or_else(|| heard(&[&say, &asks, &outdated], &part)),
            held,
            invitation: open.press().map(|press| self.invitation(press)),
            seen: self.lessons.seen(open),
            may_skip: open.may_skip(),
            see: step.and_then(|it| self.lessons.catalog.titled(it.see.as_deref()?)),
            recap: recap.iter().flat_map(|it| &it.lines).map(fill).collect(),
            say,
            asks,
            outdated,
            part,
            onward: open.onward(),
            is_ready: open.is_ready(),
            is_nudged: open.is_nudged && !open.is_ready(),
            practice: open.exercise.map(|exercise| self.lessons.sitting.card(exercise)),
        };
        // Reviewing a receipt is read-only.
        let is_review = open.review.is_some();
        let uses = if is_review { Vec::new() } else { open.panels.clone() };
        let panel = if is_review { None } else { open.panel.or(open.panels.first().copied()) };
        LessonScene {
            card: Rc::new(card),
            light,
            passing: self.fast_forward_caption(),
            uses,
            panel,
            has_diagram: open.has_diagram,
            pad: if is_review { None } else { open.pad.clone() },
            has_counts: open.has_counts(),
        }
    }

    fn invitation(&self, press: &Press) -> Invitation {
        let names = self.history.world().names();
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

    /// Returns the table that the open lesson ends with, if it's at its end.
    pub(crate) fn lesson_table(&self) -> Option<Rc<[Vec<String>]>> {
        let open = self.lessons.current.open.as_ref().filter(|open| open.review.is_none())?;
        if matches!(open.part(), Part::End) { open.lesson.table.clone() } else { None }
    }

    pub(crate) fn has_lesson_note(&self) -> bool {
        self.lessons
            .current
            .open
            .as_ref()
            .is_some_and(|open| open.speaker_note().is_some() || self.lecture_note(open).is_some())
    }

    /// Returns the teacher's note for this part of a lecture. It belongs to the lesson's first step.
    fn lecture_note(&self, open: &OpenLesson) -> Option<&str> {
        if open.at > 0 {
            return None;
        }
        self.lessons.current.slot.as_ref()?.note.as_deref()
    }

    /// Returns the step's speaker note, whether or not the card shows it.
    pub(in crate::app) fn lesson_note(&self) -> Option<Rc<str>> {
        let open = self.shown_lesson()?;
        let own = open.speaker_note().map(|note| note.fill(&self.described_moment(open)));
        let notes = Vec::from_iter(self.lecture_note(open).into_iter().chain(own.as_deref()));
        if notes.is_empty() { None } else { Some(notes.join(" ").into()) }
    }

    fn lesson_part(&self, open: &OpenLesson, moment: &Moment<'_>) -> LessonPart {
        if let Some(review) = &open.review {
            return LessonPart::Reviews(review.clone());
        }
        match open.part() {
            Part::Step(step) => match &step.act {
                Act::Tell | Act::Do(_) => LessonPart::Tells {
                    after: explanation(open, step, moment),
                    is_over: open.is_over(),
                },
                Act::Ask(_) => self.question_part(open, step, moment),
                Act::You(task) => {
                    let hint = if open.hints > 0 { task.hint.as_ref() } else { None };
                    let after = if open.is_over() { step.after.as_ref() } else { None };
                    LessonPart::Acts(TaskCard {
                        hint: hint.map(|hint| hint.fill(moment).into()),
                        has_hint: task.hint.is_some() && open.hints == 0 && !open.is_over(),
                        after: after.map(|after| after.fill(moment).into()),
                        is_done: open.is_over(),
                        is_shown: open.is_shown,
                        is_missed: open.has_missed
                            && matches!(open.script_state, ScriptState::Ready),
                    })
                }
            },
            Part::Puzzle(puzzle) => {
                let board = open.board.as_ref();
                let verdict = board.and_then(|board| board.verdict.as_ref());
                let still = match verdict {
                    Some(PuzzleStatus::Known(judgment)) => &judgment.still[..],
                    Some(PuzzleStatus::Checking) | None => &[],
                };
                let can_go_on =
                    !puzzle.has_tests() && self.moves_made() < usize::from(puzzle.moves);
                let hints = puzzle.hints.iter().take(open.hints);
                LessonPart::Puzzles(PuzzleCard {
                    moves: narrow(self.moves_made()),
                    moves_most: puzzle.moves.into(),
                    allowed: words::allowed(puzzle.allow.iter().map(Into::into)).into(),
                    in_menu: open
                        .pad
                        .as_deref()
                        .map(|pad| menu_moves(pad, &puzzle.allow, self.values())),
                    is_checking: matches!(verdict, Some(PuzzleStatus::Checking)),
                    is_shown: open.is_shown && open.is_over(),
                    still: still.iter().map(missing).collect(),
                    met: still
                        .first()
                        .filter(|next| can_go_on && !next.is_mistake)
                        .map_or(0, |next| next.index),
                    fresh_hint: if open.is_hint_fresh {
                        (open.hints - 1).checked_rem(puzzle.hints.len())
                    } else {
                        None
                    },
                    goals: puzzle.not_yet.len(),
                    test: open.test().map(|test| test.title().into()),
                    is_solved: board.is_some_and(|board| board.is_solved()),
                    after: puzzle.after.as_ref().map(|after| after.fill(moment).into()),
                    hints: hints.map(|hint| hint.fill(moment).into()).collect(),
                    has_more_hints: open.hints < puzzle.hints.len(),
                })
            }
            Part::End => LessonPart::Ends(self.lesson_end(open)),
        }
    }

    /// Returns the answer form, or the result once the learner has answered.
    fn question_part(&self, open: &OpenLesson, step: &Step, moment: &Moment<'_>) -> LessonPart {
        let Some(prediction) = &open.prediction else {
            return LessonPart::Tells { after: None, is_over: false };
        };
        let hands = if open.is_speaking { Some(&open.hands[..]) } else { None };
        // Moving in time must not reorder the items in an answer.
        let observed = moment.observed();
        let world = observed.world();
        if matches!(open.script_state, ScriptState::Ready) {
            return LessonPart::Asks(open.draft.form(prediction, hands, world));
        }
        let given = open.draft.answer(prediction.form, world);
        let answered = if open.is_over() { open.answers.get(&open.at) } else { None };
        let was = answered.map(|answered| &answered.was);
        let fill = |text: &Text| text.fill(moment).into();
        let because = given.as_ref().and_then(|given| prediction.because(given));
        let of = hands.map_or(0, |hands| hands.iter().sum());
        let hands_row = |(place, choice): (usize, &crate::lesson::Choice)| HandsRow {
            text: spoken(&choice.answer, prediction, world),
            hands: open.hands.get(place).copied().unwrap_or_default(),
            of,
            was_so: was == Some(&choice.answer),
        };
        let counted = if of > 0 { &prediction.choices[..] } else { &[] };
        // A wrong cart may be on no card any more.
        let asked_in = open.begun.get(&open.at).map(|run| &**run.history.world());
        LessonPart::Reveals(Reveal {
            said: given.as_ref().map(|said| {
                let world = if was == Some(said) { world } else { asked_in.unwrap_or(world) };
                spoken(said, prediction, world)
            }),
            was: was.map(|was| spoken(was, prediction, world)),
            is_same: was.is_some() && given.as_ref() == was,
            because: if open.is_off_script() { None } else { because.map(fill) },
            after: explanation(open, step, moment),
            has_why: matches!(&step.act, Act::Ask(question) if question.has_why()),
            is_asking_why: self.why.is_some(),
            hands: counted.iter().enumerate().map(hands_row).collect(),
        })
    }

    fn lesson_end(&self, open: &OpenLesson) -> LessonEnd {
        let said = open.answers.values().filter(|answered| answered.said.is_some());
        let as_said = |answered: &&Answered| answered.said.as_ref() == Some(&answered.was);
        let next = self.lessons.next();
        let asks = |step: &&Step| matches!(step.act, Act::Ask(_));
        let questions = open.lesson.steps().iter().filter(asks).count();
        let is_retired = open.receipt.as_ref().is_some_and(|receipt| receipt.has_retired_solution);
        let has_puzzle = open.lesson.puzzle().is_some() && !is_retired;
        LessonEnd {
            questions: narrow(questions),
            is_solved: if has_puzzle { Some(open.solution.is_some()) } else { None },
            predictions: narrow(said.clone().count()),
            as_predicted: narrow(said.filter(as_said).count()),
            next_problem: next.and_then(|_| self.lessons.catalog.problem_after(&open.name)),
            cure: self.lessons.catalog.cure_for(&open.name),
            next: next.map(|next| (Rc::clone(&next.name), Rc::clone(&next.title))),
        }
    }
}

fn menu_moves(pad: &Pad, allowed: &[MoveWord], values: ValueKind) -> Rc<str> {
    let moves = allowed.iter().filter(|word| super::pad::is_in_menu(pad, **word));
    words::in_menu(moves.map(Into::into), pad, values).into()
}

/// Returns the text that follows a step's script.
fn explanation(open: &OpenLesson, step: &Step, moment: &Moment<'_>) -> Option<Rc<str>> {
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
