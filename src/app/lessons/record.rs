//! Turns the workbench run into a lesson file. The run's commands become steps, and the teacher adds text and
//! questions.

mod edit;
mod menu;

use crate::app::RecordField;
use crate::app::time_travel::branches::command_name;
use crate::checked::saturate;
use crate::lesson;
use crate::scenario::format::{
    Action, FactWord, File, Lesson, LessonStep, OtherAnswer, Prediction, Step,
};
use crate::scenario::{self, Scenario};
use crate::scene::{RecordedQuestion, RecordedStep, RecordingPanel, StageView};
use crate::sim::history::History;
use crate::text::page::recording as words;
use crate::time::{SimDuration, SimTime};
use menu::Menu;
use serde_json::{Value, json};
use std::rc::Rc;

/// The maximum number of steps in a recorded lesson.
const STEPS_MAX: usize = 24;

/// A lesson being edited.
#[derive(Debug)]
pub(super) struct Recording {
    /// The scenario without its script.
    file: File,
    title: String,
    question: String,
    beats: Vec<Beat>,
    faults: Vec<Rc<str>>,
    /// The number of steps dropped because of `STEPS_MAX`.
    left_out: usize,
}

/// One lesson step: the commands between two idle periods, and the teacher's text.
#[derive(Debug, Default)]
struct Beat {
    action: String,
    script: Vec<Step>,
    /// The question this step can ask, and the ID of its operation.
    asks: Option<(RecordedQuestion, String)>,
    menu: Menu,
    is_asking: bool,
    say: String,
    ask: String,
    wrong: String,
    because: String,
}

impl Recording {
    /// Splits the current branch into steps. Returns `None` if it has no commands.
    fn of(scenario: &Scenario, history: &History, view: StageView) -> Option<Self> {
        let mut file = scenario::saved(scenario, history);
        file.view = Some(view).filter(|view| *view != StageView::default());
        let script = file.script.replace(Vec::new()).unwrap_or_default();
        let mut replay = history.aside();
        let commands = replay.commands().to_vec();
        let (mut beats, mut last): (Vec<Beat>, SimTime) = (Vec::new(), SimTime::ZERO);
        for (number, (logged, mut step)) in commands.iter().zip(script).enumerate() {
            replay.seek(logged.after);
            let is_new = replay.world().is_quiet() || beats.is_empty();
            if is_new {
                beats.push(Beat::default());
            }
            let beat = beats.last_mut()?;
            step.at = None;
            let gap = logged.at.since(last);
            step.after = (!is_new && gap > SimDuration::ZERO).then_some(gap);
            last = logged.at;
            let done = command_name(history, logged);
            beat.action = words::and(&beat.action, &done);
            if let Some(asks) = asked(&mut step.action, number) {
                beat.asks = Some(asks);
            }
            beat.script.push(step);
        }
        for beat in &mut beats {
            beat.say = words::say(&beat.action);
        }
        let left_out = beats.len().saturating_sub(STEPS_MAX);
        beats.truncate(STEPS_MAX);
        let title = file.title.clone().unwrap_or_default();
        let question = words::QUESTION.to_owned();
        let faults = Vec::new();
        let mut recording = Self { file, title, question, beats, faults, left_out };
        recording.fill_menus();
        (!recording.beats.is_empty()).then_some(recording)
    }

    /// Finds the answers by playing a draft with a question at every step.
    fn fill_menus(&mut self) {
        let draft = self.text(words::HEADING, self.beats.iter().map(Beat::draft_step).collect());
        let Ok(draft) = lesson::parse(&draft) else { return };
        let steps = self.beats.iter().flat_map(|beat| &beat.script);
        let written = steps.filter_map(|step| match &step.action {
            Action::Put(put) => put.value.clone(),
            _ => None,
        });
        let menus = menu::menus(&draft, &written.collect::<Vec<_>>());
        for (beat, menu) in self.beats.iter_mut().zip(menus) {
            if let Some((first, _)) = menu.wrong.first() {
                beat.wrong = first.value.to_string();
            }
            beat.ask.clone_from(&menu.ask);
            beat.menu = menu;
        }
    }

    fn set_asking(&mut self, step: usize, is_asking: bool) {
        if let Some(beat) = self.beats.get_mut(step) {
            beat.is_asking = is_asking && !beat.menu.wrong.is_empty();
        }
    }

    fn field(&mut self, field: RecordField) -> Option<&mut String> {
        Some(match field {
            RecordField::Title => &mut self.title,
            RecordField::Question => &mut self.question,
            RecordField::Say(step) => &mut self.beats.get_mut(step)?.say,
            RecordField::Ask(step) => {
                self.set_asking(step, true);
                &mut self.beats.get_mut(step)?.ask
            }
            RecordField::Wrong(step) => &mut self.beats.get_mut(step)?.wrong,
            RecordField::Because(step) => &mut self.beats.get_mut(step)?.because,
        })
    }

    /// Serializes the lesson.
    fn text(&self, title: &str, steps: Vec<LessonStep>) -> String {
        let minutes = saturate::<u8>(self.beats.len().div_ceil(2));
        let lesson =
            Lesson { question: self.question.clone(), minutes, steps, ..Lesson::default() };
        let file =
            File { title: Some(title.to_owned()), lesson: Some(lesson), ..self.file.clone() };
        scenario::written_for_people(&file)
    }

    /// Validates and serializes the lesson. On failure, fills `faults` and returns `None`.
    fn checked(&mut self) -> Option<String> {
        let missing =
            |(beat, number): (&Beat, usize)| Some(words::at_step(number, beat.missing()?).into());
        self.faults = self.beats.iter().zip(1..).filter_map(missing).collect();
        if !self.faults.is_empty() {
            return None;
        }
        let text = self.text(&self.title, self.beats.iter().map(Beat::step).collect());
        let faults = lesson::check(&text, None);
        let told = faults.iter().map(|fault| words::fault(&fault.place(), fault.sentence()).into());
        self.faults = told.collect();
        self.faults.is_empty().then_some(text)
    }

    pub(super) fn panel(&self) -> RecordingPanel {
        let step = |beat: &Beat| RecordedStep {
            deed: beat.action.as_str().into(),
            asks: beat.asks.as_ref().map(|(question, _)| *question),
            say: beat.say.as_str().into(),
            ask: beat.ask.as_str().into(),
            is_asking: beat.is_asking,
            right: Rc::clone(&beat.menu.right),
            wrong_answers: beat.menu.wrong.iter().map(|(entry, _)| entry.clone()).collect(),
            wrong: beat.wrong.as_str().into(),
            because: beat.because.as_str().into(),
        };
        RecordingPanel {
            title: self.title.as_str().into(),
            question: self.question.as_str().into(),
            steps: self.beats.iter().map(step).collect(),
            faults: self.faults.clone(),
        }
    }
}

impl Beat {
    /// Returns an error message if a required field is empty.
    fn missing(&self) -> Option<&'static str> {
        if !self.is_asking {
            self.say.trim().is_empty().then_some(words::NO_TEXT)
        } else if self.ask.trim().is_empty() {
            Some(words::NO_QUESTION)
        } else if self.wrong_answer().is_none() {
            Some(words::NO_WRONG_ANSWER)
        } else {
            self.because.trim().is_empty().then_some(words::NO_REASON)
        }
    }

    fn wrong_answer(&self) -> Option<Value> {
        let chosen = self.menu.wrong.iter().find(|(entry, _)| *entry.value == self.wrong);
        chosen.map(|(_, answer)| answer.clone())
    }

    fn step(&self) -> LessonStep {
        let wrong = self.wrong_answer().filter(|_| self.is_asking);
        self.step_with(&self.say, &self.ask, wrong, &self.because)
    }

    /// Builds the step with placeholder text, including a question if the step supports one.
    fn draft_step(&self) -> LessonStep {
        let wrong = self.asks.as_ref().map(|(question, _)| match question {
            RecordedQuestion::Outcome => json!("unknown"),
            RecordedQuestion::Values => json!([]),
        });
        self.step_with(words::QUESTION, words::QUESTION, wrong, words::QUESTION)
    }

    /// Builds the step from the given text. Omits the question if `wrong` is `None`.
    fn step_with(&self, say: &str, ask: &str, wrong: Option<Value>, because: &str) -> LessonStep {
        let written = |text: &str| (!text.trim().is_empty()).then(|| text.trim().to_owned());
        let script = Some(self.script.clone());
        let step = LessonStep { say: written(say), script, ..LessonStep::default() };
        let (Some(wrong), Some((question, op))) = (wrong, &self.asks) else { return step };
        let fact = match question {
            RecordedQuestion::Outcome => FactWord::Outcome,
            RecordedQuestion::Values => FactWord::Values,
        };
        let measure = Prediction { op: Some(op.clone()), of: Some(fact), ..Prediction::default() };
        let other = OtherAnswer { changed: None, answer: Some(wrong), because: because.to_owned() };
        LessonStep { ask: written(ask), measure: Some(measure), others: Some(vec![other]), ..step }
    }
}

/// Returns the question to ask about a request, assigning the request an ID if it has none.
fn asked(action: &mut Action, number: usize) -> Option<(RecordedQuestion, String)> {
    let (id, question) = match action {
        Action::Put(put) | Action::Delete(put) => (&mut put.id, RecordedQuestion::Outcome),
        Action::Add(it) | Action::Remove(it) => (&mut it.id, RecordedQuestion::Outcome),
        Action::Increment(it) => (&mut it.id, RecordedQuestion::Outcome),
        Action::Merge(merge) => (&mut merge.id, RecordedQuestion::Outcome),
        Action::Get(get) => (&mut get.id, RecordedQuestion::Values),
        _ => return None,
    };
    Some((question, id.get_or_insert_with(|| format!("s{number}")).clone()))
}
