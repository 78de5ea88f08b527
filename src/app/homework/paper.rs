//! An assignment on paper. A model of its own plays each question, so a picture withholds what the page would.

use super::state::{Paper, PaperPart, PaperQuestion};
use crate::app::Model;
use crate::app::lessons::state::open::{OpenLesson, Part};
use crate::app::open_run::OpenRun;
use crate::checked::narrow;
use crate::export;
use crate::homework::assignment::Assignment;
use crate::homework::exercise;
use crate::homework::library::Library;
use crate::homework::practice::Exercise;
use crate::lesson::Act;
use crate::projection::{Selection, View};
use crate::scene::{AnswerForm, Extras, LessonCard, LessonPart, Scene, Size, StageView};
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
    let Ok((mut open, document)) = OpenLesson::read(name, text) else { return Vec::new() };
    open.exercise = exercise;
    let lesson = Rc::clone(&open.lesson);
    let mut model = Model::new();
    model.close_lesson();
    model.show_opened(open, document, 1);
    let mut questions = Vec::new();
    let mut story = Vec::new();
    let mut asked = Vec::new();
    let last = lesson.steps().iter().rposition(|step| matches!(step.act, Act::Ask(_)));
    for at in 0..last.map_or(0, |last| last + 1) {
        model.tutor().begin_at(narrow(at + 1));
        model.run.refresh();
        let Some(card) = step_card(&model) else { break };
        story.extend(card.say.clone());
        // Our own questions state what they need, and some ask for R or W.
        if name.is_empty() && exercise.is_none() && matches!(card.part, LessonPart::Asks(_)) {
            let system = model.system();
            story.push(
                format!("({})", page::badge(system.preset, system.quorum, system.mode, 0)).into(),
            );
        }
        let picture = matches!(card.part, LessonPart::Asks(_))
            .then(|| picture(&model.run, model.extras(), &asked));
        let first_command = model.document().history().done().len();
        model.tutor().perform();
        model.player().skip_ahead();
        let Some(played) = step_card(&model) else { break };
        match (&card.part, &played.part) {
            (LessonPart::Asks(form), LessonPart::Reveals(reveal)) => {
                asked.extend(first_command..model.document().history().done().len());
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

/// Draws the open question of `run`, and returns the picture as SVG. `asked` has the indices of the commands that earlier
/// questions played. The picture avoids showing how those commands ended.
fn picture(run: &OpenRun, extras: Extras, asked: &[usize]) -> String {
    let mut selection = Selection { stage: STAGE, ..run.selection.clone() };
    // The ring shows the same copies, but not how an earlier request ended.
    if selection.view == StageView::Quorum && has_band_of(run, asked) {
        selection.view = StageView::Ring;
    }
    let mut cache = run.cache.borrow_mut();
    cache.show(extras);
    let scene = cache.scene(&View { selection: &selection, ..run.view() });
    // The headline would go into the picture's title, and may tell the answer.
    export::svg(&Scene { headline: None, ..scene })
}

/// Returns true if the Quorum view still shows the request of one of these commands, as the key's last read or last
/// write.
fn has_band_of(run: &OpenRun, commands: &[usize]) -> bool {
    let key = &run.selection.key;
    let focus = run.focus();
    let keeps_last = |is_read: bool| {
        let last = run.document.history().done().iter().rposition(|logged| {
            let request = logged.command.request();
            request.is_some_and(|it| it.key == *key && it.operation.is_read() == is_read)
        });
        last.is_some_and(|at| commands.contains(&at)) && !focus.replaces_earlier(key, is_read)
    };
    keeps_last(false) || keeps_last(true)
}

fn step_card(model: &Model) -> Option<Rc<LessonCard>> {
    let open = model.run.mode.lesson().filter(|open| matches!(open.part(), Part::Step(_)))?;
    Some(open.scene(&model.run, &model.lessons).card)
}

#[cfg(test)]
mod tests {
    use super::questions;

    #[test]
    fn a_picture_does_not_say_how_an_earlier_questions_put_ended() {
        let all = questions("quorum", include_str!("../../../lessons/quorum.json"), None);
        let picture = all[2].picture.to_lowercase();
        assert!(picture.contains("eggs"), "the copies still show");
        for result in ["timed out", "gave up", "2 of 3"] {
            assert!(!picture.contains(result), "{result}");
        }
    }
}
