//! An assignment on paper. A model of its own plays each question, so a picture withholds what the page would.

use super::state::{Paper, PaperPart, PaperQuestion};
use crate::app::Model;
use crate::app::lessons::state::open::{OpenLesson, Part};
use crate::app::open_run::OpenRun;
use crate::checked::narrow;
use crate::depiction::{AnswerForm, Depiction, Extras, LessonCard, LessonPart, Size};
use crate::export;
use crate::homework::assignment::Assignment;
use crate::homework::exercises;
use crate::homework::library::Library;
use crate::homework::practice::Exercise;
use crate::homework::problem::{PrintedQuestion, StoryProblem};
use crate::homework::statement::{Given, StatedSetup};
use crate::lesson::Act;
use crate::projection::{Selection, View};
use crate::question::Blank;
use crate::sim::history::{History, Logged};
use crate::text::forms::{Context, Style};
use crate::text::page::{self, homework, paper as words};
use std::rc::Rc;

/// The size of a question's picture, in tenths of a pixel. Three pictures of this shape fit on a page.
const STAGE: Size = Size { width: 5_200, height: 4_000 };

impl Paper {
    pub(crate) fn parts_of(assignment: &Assignment) -> usize {
        assignment.lessons.len() + assignment.practice().count()
    }

    /// Prepares the questions of the assignment's next part, in versions A and B. Version B has different practice
    /// questions, and lists a lesson's options in reverse.
    pub(super) fn work(&mut self, assignment: &Assignment, library: &Library) {
        let at = self.parts.len();
        if let Some(set) = assignment.lessons.get(at) {
            let lesson = library.copy(set).map(|copy| {
                let name = if set.own.is_some() { "" } else { &set.key };
                (copy.lesson.title(), questions(name, &copy.text, None))
            });
            let problem = library
                .problem(set)
                .map(|it| (set.own.as_deref().unwrap_or_default(), problem_questions(it)));
            let part = problem.or(lesson).map(|(title, first)| {
                let mut second = first.clone();
                second.iter_mut().for_each(|question| question.options.reverse());
                PaperPart { title: title.to_owned(), versions: [first, second] }
            });
            self.parts.push(part.unwrap_or_default());
        } else if let Some((kind, count)) = assignment.practice().nth(at - assignment.lessons.len())
        {
            let version = |name| {
                let generated = exercises(kind, name, assignment.edition).take(count.into());
                generated.flat_map(|(it, file)| questions("", &file, Some(it))).collect()
            };
            let versions = words::VERSIONS.map(version);
            self.parts.push(PaperPart { title: homework::practice_title(kind), versions });
        }
    }
}

/// Returns a story's questions. They have no picture of the run, which could give an answer away.
fn problem_questions(problem: &StoryProblem) -> Vec<PaperQuestion> {
    let question = |(at, printed): (usize, PrintedQuestion<'_>)| {
        let setup = if at == 0 { problem.setup_on_paper() } else { StatedSetup::default() };
        let given = Vec::from_iter(printed.given.into_iter().map(|line| match line {
            Given::Step { number, text, .. } => page::problem::step(number, &text),
            Given::Say(words) | Given::OpenQuestion(words) => words,
        }));
        let own =
            PaperQuestion { setup, given, asks: printed.asks.into(), ..PaperQuestion::default() };
        let Some((number, solution)) = printed.marked else {
            return PaperQuestion { is_open: true, answer: page::problem::UNMARKED.into(), ..own };
        };
        let (options, blank) = match &solution.blank {
            Blank::Choice(all) => (all.iter().map(|it| it.text.as_str().into()).collect(), ""),
            Blank::Nodes(_) => (Vec::new(), words::NODES),
            Blank::Clock(_) => (Vec::new(), words::CLOCK),
            Blank::Number => (Vec::new(), words::NUMBER),
        };
        let working = problem.reasons()[number - 1].as_deref().unwrap_or_default().into();
        PaperQuestion {
            options,
            blank,
            answer: solution.right.text.as_str().into(),
            working,
            ..own
        }
    };
    problem.on_paper().into_iter().enumerate().map(question).collect()
}

/// Plays a lesson's steps and returns its questions. A later picture or explanation could answer an earlier question, so
/// those after the first list their steps instead.
fn questions(name: &str, text: &str, exercise: Option<Exercise>) -> Vec<PaperQuestion> {
    let Ok((mut open, document)) = OpenLesson::read(name, text) else { return Vec::new() };
    open.exercise = exercise;
    let lesson = Rc::clone(&open.lesson);
    let mut model = Model::new();
    model.close_lesson();
    model.show_opened(open, document, 1);
    let (mut questions, mut story, mut listed) = (Vec::new(), Vec::new(), 0);
    let last = lesson.steps().iter().rposition(|step| matches!(step.act, Act::Ask(_)));
    for at in 0..last.map_or(0, |last| last + 1) {
        model.tutor().begin_at(narrow(at + 1));
        model.run.refresh();
        let Some(card) = step_card(&model) else { break };
        let (is_first, is_question) =
            (questions.is_empty(), matches!(card.part, LessonPart::Asks(_)));
        if is_first || is_question {
            story.extend(card.say.clone());
        }
        // Our own questions state what they need, and some ask for R or W.
        if name.is_empty() && exercise.is_none() && is_question {
            let system = model.system();
            story.push(
                format!("({})", page::badge(system.preset, system.quorum, system.mode, 0)).into(),
            );
        }
        let picture = if is_first && is_question {
            picture(&model.run, model.extras())
        } else {
            String::new()
        };
        model.tutor().perform();
        model.player().skip_ahead();
        let Some(played) = step_card(&model) else { break };
        match (&card.part, &played.part) {
            (LessonPart::Asks(form), LessonPart::Reveals(reveal)) => {
                let (options, blank) = match form {
                    AnswerForm::Choice(all) => (all.iter().map(|it| it.text.clone()).collect(), ""),
                    AnswerForm::Nodes(_) => (Vec::new(), words::NODES),
                    AnswerForm::Clock(_) => (Vec::new(), words::CLOCK),
                    AnswerForm::Number(_) => (Vec::new(), words::NUMBER),
                };
                let run = model.document().history();
                questions.push(PaperQuestion {
                    story: std::mem::take(&mut story).join(" "),
                    given: if is_first { Vec::new() } else { steps_since(run, listed) },
                    setup: StatedSetup::default(),
                    asks: card.asks.clone().unwrap_or_default(),
                    picture: picture.into(),
                    options,
                    blank,
                    is_open: false,
                    answer: reveal.was.clone().unwrap_or_default(),
                    working: reveal.after.clone().unwrap_or_default(),
                });
                listed = run.done().len();
            }
            (_, LessonPart::Tells { after, .. }) if is_first => story.extend(after.clone()),
            (_, LessonPart::Acts(task)) if is_first => {
                story.extend(card.asks.as_deref().map(|task| words::done_for_you(task).into()));
                story.extend(task.after.clone());
            }
            _ => {}
        }
    }
    questions
}

/// Words the commands that `run` has played after its first `listed`, without their results.
fn steps_since(run: &History, listed: usize) -> Vec<String> {
    let new = run.done().iter().skip(listed).filter(|it| it.command.message().is_none());
    let line = |logged: &Logged| {
        let world = run.world_at(logged.after);
        Context::new(world.names(), Style::Exact)
            .within(&world, &logged.command)
            .line(&logged.command)
            .text()
    };
    new.map(line).collect()
}

/// Draws the open question of `run`, and returns the picture as SVG.
fn picture(run: &OpenRun, extras: Extras) -> String {
    let selection = Selection { stage: STAGE, ..run.selection.clone() };
    let mut cache = run.caches.depiction.borrow_mut();
    cache.show(extras);
    let depiction = cache.depiction(&View { selection: &selection, ..run.view() });
    // The headline would go into the picture's title, and may tell the answer.
    export::svg(&Depiction { headline: None, ..depiction })
}

fn step_card(model: &Model) -> Option<Rc<LessonCard>> {
    let open = model.run.mode.lesson().filter(|open| matches!(open.part(), Part::Step(_)))?;
    Some(open.depiction(&model.run, &model.lessons).card)
}

#[cfg(test)]
mod tests {
    use super::questions;

    #[test]
    fn a_later_question_does_not_show_how_an_earlier_one_ended() {
        let all = questions("quorum", include_str!("../../../lessons/quorum.json"), None);
        assert!(
            !all[0].picture.is_empty()
                && all[1..].iter().all(|it| it.picture.is_empty() && !it.given.is_empty())
        );
        let text = format!("{} {:?}", all[2].story, all[2].given).to_lowercase();
        for result in ["timed out", "gave up", "2 of 3"] {
            assert!(!text.contains(result), "{result}");
        }
    }
}
