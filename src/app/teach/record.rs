//! The lesson form. It edits a lesson's file in place, so whatever it has no field for stays as it is.

mod menu;
mod steps;

use crate::app::RecordField;
use crate::checked::saturate;
use crate::lesson;
use crate::limits::OPTIONS_MAX;
use crate::scenario::format::{File, Lesson, LessonStep, OtherAnswer};
use crate::scenario::{self, json};
use crate::scene::{RecordedStep, RecordingPanel};
use crate::sim::history::History;
use crate::text::page::recording as words;
use menu::Menu;
use std::rc::Rc;

/// The maximum number of steps in a recorded lesson.
const STEPS_MAX: usize = 24;

/// A change to a step. Any `usize` in it is the index of one of the step's wrong answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StepEdit {
    Say(String),
    Ask(String),
    After(String),
    Note(String),
    Wrong(usize, String),
    Because(usize, String),
    AddOption,
    RemoveOption(usize),
}

/// A lesson being edited.
#[derive(Debug)]
pub(in crate::app) struct Recording {
    /// The scenario file that is being edited, with its `lesson` field taken out.
    file: File,
    lesson: Lesson,
    /// The steps whose questions are switched off. They keep what was typed.
    pub muted: Vec<usize>,
    /// The answers that the editor offers for each step.
    menus: Vec<Menu>,
    faults: Vec<Rc<str>>,
}

impl Recording {
    /// Creates a lesson from a saved run. Also returns how many steps were cut to stay within `STEPS_MAX`. Returns `None`
    /// if the run has no commands.
    pub fn of(mut file: File, history: &History) -> Option<(Box<Self>, usize)> {
        let mut steps = steps::split(file.script.replace(Vec::new())?, history);
        let left_out = steps.split_off(steps.len().min(STEPS_MAX)).len();
        let minutes = saturate(steps.len().div_ceil(2));
        file.lesson = Some(Lesson {
            question: words::QUESTION.to_owned(),
            minutes,
            steps,
            ..Lesson::default()
        });
        Some((Self::open(file, Vec::new())?, left_out))
    }

    /// Opens a lesson's file for editing. Returns `None` if it has no steps, or if they can't be played.
    pub fn open(mut file: File, muted: Vec<usize>) -> Option<Box<Self>> {
        let lesson = file.lesson.take().filter(|lesson| !lesson.steps.is_empty())?;
        let menus = menu::menus(&file, &lesson)?;
        Some(Box::new(Self { file, lesson, muted, menus, faults: Vec::new() }))
    }

    /// Appends the extra steps of `longer`, a later recording of the same run, and returns their number. Returns `None`
    /// if it's a recording of a different run.
    pub fn append(&mut self, mut longer: Self) -> Option<usize> {
        let own = &mut self.lesson.steps;
        let count = self.menus.len();
        longer.file.title = self.file.title.clone();
        longer.file.view = self.file.view;
        let (same, further) = longer.lesson.steps.split_at_checked(count)?;
        if longer.file != self.file
            || own.iter().zip(same).any(|(own, same)| own.script != same.script)
        {
            return None;
        }
        own.extend_from_slice(further);
        self.menus.extend(longer.menus.drain(count..));
        Some(further.len())
    }

    pub fn title(&self) -> &str {
        self.file.title.as_deref().unwrap_or_default()
    }

    pub fn set_asking(&mut self, at: usize, is_asking: bool) {
        let Some((step, menu)) = self.lesson.steps.get_mut(at).zip(self.menus.get(at)) else {
            return;
        };
        self.muted.retain(|muted| *muted != at);
        match (is_asking, &step.measure) {
            (true, None) if !menu.wrong.is_empty() => {
                step.measure = steps::measure(step, at);
                step.ask = Some(menu.ask.clone());
                self.edit(at, StepEdit::AddOption);
            }
            (false, Some(_)) => self.muted.push(at),
            _ => {}
        }
    }

    pub fn type_text(&mut self, field: RecordField, text: String) {
        match field {
            RecordField::Title => self.file.title = Some(text),
            RecordField::Question => self.lesson.question = text,
        }
    }

    fn is_asking(&self, at: usize) -> bool {
        self.lesson.steps.get(at).is_some_and(|step| step.measure.is_some())
            && !self.muted.contains(&at)
    }

    pub fn edit(&mut self, at: usize, edit: StepEdit) {
        let Some((step, menu)) = self.lesson.steps.get_mut(at).zip(self.menus.get(at)) else {
            return;
        };
        let mut others = step.others.take().unwrap_or_default();
        match edit {
            StepEdit::Say(text) => step.say = Some(text),
            StepEdit::Ask(text) if step.you.is_some() => step.you = Some(text),
            StepEdit::Ask(text) => step.ask = Some(text),
            StepEdit::After(text) => step.after = Some(text),
            StepEdit::Note(text) => step.note = Some(text),
            StepEdit::Wrong(option, value) => {
                if let Some((other, (_, chosen))) =
                    others.get_mut(option).zip(menu.wrong.iter().find(|it| *it.0.value == value))
                {
                    *other = OtherAnswer {
                        because: std::mem::take(&mut other.because),
                        ..chosen.clone()
                    };
                }
            }
            StepEdit::Because(option, text) if option < others.len() => {
                others[option].because = text
            }
            StepEdit::AddOption if others.len() + 1 < OPTIONS_MAX => {
                others.extend(menu.unused(&others).cloned())
            }
            StepEdit::RemoveOption(option) if option < others.len() && others.len() > 1 => {
                drop(others.remove(option))
            }
            StepEdit::Because(..) | StepEdit::AddOption | StepEdit::RemoveOption(_) => {}
        }
        step.others = Some(others).filter(|others| !others.is_empty());
    }

    /// Serializes the form as it is, finished or not.
    pub fn draft(&self) -> String {
        json::or_panic(json::compact(&File {
            lesson: Some(self.lesson.clone()),
            ..self.file.clone()
        }))
    }

    /// Validates and serializes the lesson. On failure, fills `faults` and returns `None`.
    pub fn checked(&mut self) -> Option<String> {
        let mut lesson = self.lesson.clone();
        self.faults.clear();
        for (at, step) in lesson.steps.iter_mut().enumerate() {
            if !self.is_asking(at) {
                step.ask = None;
                step.measure = None;
                step.others = None;
            }
            for text in [&mut step.say, &mut step.ask, &mut step.after, &mut step.note] {
                *text = text.take().map(|it| it.trim().to_owned()).filter(|it| !it.is_empty());
            }
            self.faults.extend(missing(step).map(|fault| words::at_step(at + 1, fault).into()));
        }
        let text =
            scenario::written_for_people(&File { lesson: Some(lesson), ..self.file.clone() });
        if self.faults.is_empty() {
            let faults = lesson::check(&text, None);
            self.faults
                .extend(faults.iter().map(|it| words::fault(&it.place(), it.sentence()).into()));
        }
        self.faults.is_empty().then_some(text)
    }

    pub fn panel(&self) -> RecordingPanel {
        let text = |text: &Option<String>| Rc::from(text.as_deref().unwrap_or_default());
        let step = |(at, (step, menu)): (usize, (&LessonStep, &Menu))| {
            let others = step.others.as_deref().unwrap_or_default();
            let options = Vec::from_iter(
                others
                    .iter()
                    .map(|it| (menu.value_of(it).unwrap_or_default(), it.because.as_str().into())),
            );
            let suggested = || Some((Rc::clone(&menu.wrong.first()?.0.value), Rc::default()));
            let (wrong, because) = options.first().cloned().or_else(suggested).unwrap_or_default();
            RecordedStep {
                deed: menu.action.as_str().into(),
                asks: menu.asks,
                say: text(&step.say),
                ask: step.ask.as_ref().or(step.you.as_ref()).unwrap_or(&menu.ask).as_str().into(),
                is_asking: self.is_asking(at),
                right: Rc::clone(&menu.right),
                wrong_answers: menu.wrong.iter().map(|(entry, _)| entry.clone()).collect(),
                wrong,
                because,
                can_add_option: others.len() + 1 < OPTIONS_MAX && menu.unused(others).is_some(),
                options,
                is_task: step.you.is_some(),
                after: (step.script.is_some() || step.after.is_some()).then(|| text(&step.after)),
                note: text(&step.note),
            }
        };
        RecordingPanel {
            title: self.title().into(),
            question: self.lesson.question.as_str().into(),
            steps: self.lesson.steps.iter().zip(&self.menus).enumerate().map(step).collect(),
            faults: self.faults.clone(),
        }
    }
}

/// Returns an error message if a required field is empty.
fn missing(step: &LessonStep) -> Option<&'static str> {
    match (&step.measure, &step.ask, &step.others) {
        (None, ..) => (step.say.is_none() && step.you.is_none()).then_some(words::NO_TEXT),
        (_, None, _) => Some(words::NO_QUESTION),
        (.., None) => Some(words::NO_WRONG_ANSWER),
        (.., Some(others)) => {
            others.iter().any(|it| it.because.trim().is_empty()).then_some(words::NO_REASON)
        }
    }
}
