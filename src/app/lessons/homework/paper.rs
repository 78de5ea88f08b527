//! An assignment on paper. A model of its own plays each question, so a picture withholds what the page would.

use super::{Assignment, Library, exercise};
use crate::app::Model;
use crate::app::lessons::open::{OpenLesson, Part};
use crate::checked::narrow;
use crate::export;
use crate::homework::practice::Exercise;
use crate::lesson::Act;
use crate::scene::{AnswerForm, LessonPart, Scene, Size};
use crate::text::page::{self, homework, paper as words};
use std::rc::Rc;

/// In tenths of a pixel. Three pictures of this shape fit on a page.
const STAGE: Size = Size { width: 5_200, height: 4_000 };

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Sheet {
    #[default]
    A,
    B,
    Key,
}

#[derive(Debug, Default)]
pub(crate) struct Paper {
    /// The lessons and kinds of practice drawn so far.
    pub parts: Vec<PaperPart>,
    pub shown: Sheet,
}

#[derive(Debug, Default)]
pub(crate) struct PaperPart {
    pub title: String,
    /// The questions of versions A and B.
    pub versions: [Vec<PaperQuestion>; 2],
}

#[derive(Clone, Debug, Default)]
pub(crate) struct PaperQuestion {
    /// What has happened since the question before.
    pub story: String,
    pub asks: Rc<str>,
    /// An SVG document.
    pub picture: Rc<str>,
    /// Empty unless the answer is a choice.
    pub options: Vec<Rc<str>>,
    /// Says what to write otherwise.
    pub blank: &'static str,
    pub answer: Rc<str>,
    pub working: Rc<str>,
}

impl Paper {
    pub(crate) fn parts_of(assignment: &Assignment) -> usize {
        assignment.lessons.len() + assignment.practice().count()
    }

    /// Draws the next part. Version B has other practice questions, and a lesson's options in reverse.
    pub(super) fn work(&mut self, assignment: &Assignment, library: &Library) {
        let at = self.parts.len();
        if let Some(set) = assignment.lessons.get(at) {
            let part = library.copy(set).map(|copy| {
                let name = if set.own.is_some() { "" } else { &set.key };
                let first = questions(name, &copy.text, None);
                let mut second = first.clone();
                second.iter_mut().for_each(|question| question.options.reverse());
                PaperPart { title: copy.lesson.title().to_owned(), versions: [first, second] }
            });
            self.parts.push(part.unwrap_or_default());
        } else if let Some((kind, count)) = assignment.practice().nth(at - assignment.lessons.len())
        {
            let version = |name| {
                let generated = (1..=count).map(|number| exercise(kind, name, number));
                generated.flat_map(|(it, file)| questions("", &file, Some(it))).collect()
            };
            let versions = words::VERSIONS.map(version);
            self.parts.push(PaperPart { title: homework::practice_title(kind), versions });
        }
    }
}

/// Plays a lesson's steps and returns its questions.
fn questions(name: &str, text: &str, exercise: Option<Exercise>) -> Vec<PaperQuestion> {
    let Ok((mut open, run)) = OpenLesson::read(name, text) else { return Vec::new() };
    open.exercise = exercise;
    let lesson = Rc::clone(&open.lesson);
    let mut model = Model::new();
    model.close_lesson();
    model.show_opened(open, run, 1);
    let (mut questions, mut story) = (Vec::new(), Vec::new());
    let last = lesson.steps().iter().rposition(|step| matches!(step.act, Act::Ask(_)));
    for at in 0..last.map_or(0, |last| last + 1) {
        model.begin_at(narrow(at + 1));
        model.selection.stage = STAGE;
        model.changed();
        let Some(card) = model.paper_card() else { break };
        story.extend(card.say.clone());
        // Our own questions state what they need, and some ask for R or W.
        if name.is_empty() && exercise.is_none() && matches!(card.part, LessonPart::Asks(_)) {
            let system = model.system();
            story.push(
                format!("({})", page::badge(system.preset, system.quorum, system.mode, 0)).into(),
            );
        }
        // The headline would go into the picture's title, and may tell the answer.
        let picture = matches!(card.part, LessonPart::Asks(_))
            .then(|| export::svg(&Scene { headline: None, ..Scene::clone(&model.scene()) }));
        model.perform();
        model.skip_ahead();
        let Some(played) = model.paper_card() else { break };
        match (&card.part, &played.part) {
            (LessonPart::Asks(form), LessonPart::Reveals(reveal)) => {
                let (options, blank) = match form {
                    AnswerForm::Choice(all) => (all.iter().map(|it| it.text.clone()).collect(), ""),
                    AnswerForm::Nodes(_) => (Vec::new(), words::NODES),
                    AnswerForm::Clock(_) => (Vec::new(), words::CLOCK),
                    AnswerForm::Number(_) => (Vec::new(), words::NUMBER),
                };
                questions.push(PaperQuestion {
                    story: std::mem::take(&mut story).join(" "),
                    asks: card.asks.clone().unwrap_or_default(),
                    picture: picture.unwrap_or_default().into(),
                    options,
                    blank,
                    answer: reveal.was.clone().unwrap_or_default(),
                    working: reveal.after.clone().unwrap_or_default(),
                });
            }
            (_, LessonPart::Tells { after, .. }) => story.extend(after.clone()),
            (_, LessonPart::Acts(task)) => {
                story.extend(card.asks.as_deref().map(|task| words::done_for_you(task).into()));
                story.extend(task.after.clone());
            }
            _ => {}
        }
    }
    questions
}

impl Model {
    fn paper_card(&self) -> Option<Rc<crate::scene::LessonCard>> {
        let open =
            self.lessons.open.as_ref().filter(|open| matches!(open.part(), Part::Step(_)))?;
        Some(self.lesson_scene(open).card)
    }
}
