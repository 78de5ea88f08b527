//! A story as text: a few settings, and then one step on each line (docs/using/stories.md).
//!
//! `tokens` cuts the text into statements, `parse` matches them against the table in `text::forms`, and `steps` has
//! the compiler of scenario files check them. `print` goes the other way.

mod known;
mod labeled;
mod lines;
mod migrate;
mod parse;
mod print;
mod results;
mod settings;
mod setup;
mod spoken;
mod steps;
mod suggest;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod tokens;
mod typed;

pub(crate) use labeled::with_words;
pub(crate) use migrate::{migrated, migrated_scenario, with_same_run};
pub(crate) use print::{
    Ending, SetupPart, SetupTopic, line_of, print, setup_lines, setup_parts, with_start,
};
pub(crate) use results::{LineResult, StoryResults, skip_reasons};
pub(crate) use typed::{ResultComments, TypedText, WaitingLine, for_students, is_private};

use crate::depiction::ValueKind;
use crate::limits::TEACHER_LINES_MAX;
use crate::limits::{LINK_SETTINGS_MAX, SCENARIO_BYTES_MAX};
use crate::scenario::TeacherLine;
use crate::scenario::{Problem, ProblemKind, Scenario};
use crate::sim::story::{EVENTS_MAX, PlayedRun, RecordedStep, STEPS_MAX, StepId, Story};
use crate::sim::world::World;
use crate::text::forms::Form;
use crate::text::notation as words;

use known::Known;
use labeled::LabeledLines;
use parse::Parsed;
use setup::{Places, Preamble};
use std::rc::Rc;
use steps::Composer;
use tokens::Label;
use tokens::Statement;

/// The errors and warnings of a text, each with its line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Remarks(pub Vec<Problem>);

impl Remarks {
    fn error(&mut self, line: usize, sentence: impl Into<String>) {
        self.0.push(Problem::on_line(ProblemKind::Error, line, sentence));
    }

    fn warn(&mut self, line: usize, sentence: impl Into<String>) {
        self.0.push(Self::warning(line, sentence));
    }

    fn warning(line: usize, sentence: impl Into<String>) -> Problem {
        Problem::on_line(ProblemKind::Warning, line, sentence)
    }

    pub fn errors(&self) -> impl Iterator<Item = &Problem> {
        self.0.iter().filter(|it| it.kind() == ProblemKind::Error)
    }

    pub fn first_error(&self) -> Option<&Problem> {
        self.errors().min_by_key(|it| it.line())
    }
}

/// The result of parsing a story. It holds the setup, the steps up to the first bad line, and the errors and warnings.
#[derive(Clone, Debug)]
pub(crate) struct Reading {
    /// The setup that the text describes, as a scenario without a script.
    pub scenario: Scenario,
    pub story: Story,
    /// The line number of each step, counted from 1.
    pub lines: Vec<usize>,
    /// The teacher's lines, each with its line number.
    pub teacher_lines: Vec<(usize, TeacherLine)>,
    /// The default key, for steps that don't name one.
    pub key: Rc<str>,
    pub values: ValueKind,
    pub remarks: Remarks,
}

/// A point in an existing run, from which typed steps continue.
pub(crate) struct Sequel<'a> {
    pub scenario: &'a Scenario,
    pub world: &'a World,
    /// The steps that the run already has before the typed ones.
    pub earlier: &'a [RecordedStep],
    pub next_id: StepId,
    pub key: &'a str,
    pub values: ValueKind,
    /// Whether the run has no writes yet. If so, the typed steps can still choose between carts and plain values.
    pub is_unwritten: bool,
}

/// Cuts a text into statements, unless it exceeds a limit.
fn statements(text: &str, remarks: &mut Remarks) -> Vec<Statement> {
    if text.len() > SCENARIO_BYTES_MAX as usize {
        remarks.error(1, words::too_large(SCENARIO_BYTES_MAX));
        return Vec::new();
    }
    let most = STEPS_MAX + LINK_SETTINGS_MAX + TEACHER_LINES_MAX as usize;
    let mut all = tokens::statements(text, most + 1, remarks);
    if let Some(last) = all.get(most) {
        remarks.error(last.line, words::too_many_steps(STEPS_MAX));
        all.truncate(most);
    }
    all
}

/// Parses a whole story.
pub(crate) fn read(text: &str) -> Reading {
    let mut remarks = Remarks::default();
    let mut all = statements(text, &mut remarks);
    let mut labeled = LabeledLines::take(&mut all, true, &mut remarks);
    let (preamble, rest) = Preamble::take(all, &mut remarks);
    let cluster = preamble.cluster(&mut remarks);
    let mut known = Known::of(&cluster.setup().names.nodes, &preamble.clients());
    let parsed = lines::read_steps(&rest, &mut known, false, &mut remarks);
    let cluster = preamble.with_usual_quorums(cluster, &parsed);
    let values = preamble.values().or_else(|| values_of(&parsed)).unwrap_or(ValueKind::Numbers);
    let places = Places::of(&preamble, &known, &parsed, &mut remarks);
    let (first_key, key) = keys_of(&parsed, places.first_key(), values);
    let scenario = preamble.finish(&cluster, known.clients(), &mut remarks);
    let mut scenario = places.apply(scenario, &first_key, &mut remarks);
    scenario.set_figure(None, labeled.caption.take());
    let mut composer = Composer::new(scenario, None, &key, values);
    composer.declares_carts = preamble.values() == Some(ValueKind::Carts);
    let mut reading = composer.compose(&parsed, remarks);
    labeled.place_in(&mut reading);
    reading.keep_teacher_lines();
    reading
}

/// Reads typed steps that continue a run. A line with a setting changes it from that point on.
pub(crate) fn read_sequel(text: &str, sequel: &Sequel<'_>) -> Reading {
    let mut remarks = Remarks::default();
    let mut all = statements(text, &mut remarks);
    let labeled = LabeledLines::take(&mut all, false, &mut remarks);
    let (names, mut scenario) = (sequel.world.names(), sequel.scenario.clone());
    let mut known = Known::of(&names.nodes, &names.clients);
    names.keys().for_each(|(key, _)| known.add_key(key));
    let parsed = lines::read_steps(&all, &mut known, true, &mut remarks);
    for client in &known.clients()[names.clients.len()..] {
        scenario.add_client(&Rc::from(client.as_str()));
    }
    let values = values_of(&parsed).filter(|_| sequel.is_unwritten).unwrap_or(sequel.values);
    let (old, new) = (sequel.values.usual_key(), values.usual_key());
    let key = if sequel.key == old { new } else { sequel.key };
    if key != sequel.key {
        let moved = scenario.with_position_of(old, new);
        scenario = Scenario::of_file(moved.head().clone()).unwrap_or(scenario);
    }
    let mut reading = Composer::new(scenario, Some(sequel), key, values).compose(&parsed, remarks);
    labeled.place_in(&mut reading);
    reading
}

/// Returns true if the text begins with a setup line, such as a system's name or a title.
pub(crate) fn has_setup(text: &str) -> bool {
    let remarks = &mut Remarks::default();
    let mut all = statements(text, remarks);
    LabeledLines::take(&mut all, true, remarks);
    Preamble::take(all, remarks).0.is_only_for_start()
}

/// Returns true if the text has a title, a setting or a step. Returns false for a scenario file,
/// even a broken one in JSON or YAML.
pub(crate) fn reads_like_story(text: &str) -> bool {
    const FIELDS: [&str; 5] = ["version", "cluster", "script", "lesson", "parts"];
    let is_of_file = |line: &str| {
        let (name, rest) = line.split_once([':', '=']).unwrap_or_default();
        let name = name.trim_matches(|it: char| !it.is_alphanumeric());
        FIELDS.iter().any(|it| it.eq_ignore_ascii_case(name))
            && (name.eq_ignore_ascii_case("version") || rest.trim().is_empty())
    };
    let start = text.trim_start_matches(|it: char| it.is_whitespace() || it == '\u{feff}');
    // A story can begin with a whole line of JSON.
    let is_file = start.starts_with('{')
        && !start.lines().next().is_some_and(|it| it.trim_end().ends_with('}'));
    if is_file || start.starts_with(['[', '<']) {
        return false;
    }
    let all = tokens::statements(text, STEPS_MAX, &mut Remarks::default());
    if start.starts_with('{') || text.lines().any(is_of_file) {
        return all.iter().any(parse::has_request);
    }
    let is_setting = |it: &Statement| settings::read(&it.tokens).is_some_and(|it| it.is_ok());
    all.iter().any(|it| it.labeled.is_some() || is_setting(it) || parse::is_worded(it))
        || all.iter().any(parse::has_request)
}

/// Returns true if some line of the text is worded like a step. The names in it needn't be valid.
pub(crate) fn has_step(text: &str) -> bool {
    tokens::statements(text, STEPS_MAX, &mut Remarks::default()).iter().any(parse::is_worded)
}

/// Returns the kind of value that the steps write, or `None` if none writes. It's carts if any client adds, removes,
/// merges or lists items.
fn values_of(steps: &[Parsed]) -> Option<ValueKind> {
    let has_fill = steps.iter().any(|it| it.form == Some(Form::Fill));
    let kinds = Vec::from_iter(steps.iter().filter_map(Parsed::values));
    kinds
        .iter()
        .copied()
        .find(|it| *it == ValueKind::Carts)
        .or(kinds.first().copied())
        .or(has_fill.then_some(ValueKind::Carts))
}

/// Returns two keys: the first that the steps use, and the default for steps that name none. The default is `x` or `cart`
/// if some step uses one of these keys, and otherwise the first key.
fn keys_of(steps: &[Parsed], placed: Option<&str>, values: ValueKind) -> (String, String) {
    let named = || steps.iter().filter_map(|it| it.key.as_deref());
    let usual = named().find(|it| {
        it.eq_ignore_ascii_case("x")
            || values == ValueKind::Carts && it.eq_ignore_ascii_case("cart")
    });
    let first = placed.or(steps.iter().find(|it| it.has_key()).and_then(|it| it.key.as_deref()));
    let key = usual.or(first).unwrap_or(values.usual_key());
    (first.unwrap_or(key).to_owned(), key.to_owned())
}

impl Reading {
    /// Plays the parsed steps. If one takes too long, reports an error and drops that step and all later ones.
    pub fn play(&mut self) -> PlayedRun {
        let run = self.story.play(2 * EVENTS_MAX);
        let last = run.played.steps.iter().rposition(|it| it.command.is_some());
        let Some(line) = last.filter(|_| run.history.is_full()).map(|it| self.lines[it]) else {
            return run;
        };
        self.remarks.error(line, words::TOO_LONG);
        self.lines.truncate(self.lines.partition_point(|it| *it < line));
        self.story.truncate(self.lines.len());
        self.story.play(2 * EVENTS_MAX)
    }
}

/// Decodes the text in a link's `story=`. An address can't hold unescaped line breaks or spaces, so a semicolon may stand
/// for a line break, and a plus sign for a space.
pub(crate) fn from_link(value: &str) -> Result<String, &'static str> {
    let text = if value.contains(' ') { value.to_owned() } else { value.replace('+', " ") };
    if text.contains('\n') {
        return Ok(text);
    }
    let mut is_quoted = false;
    let pieces = text.split(|it| {
        is_quoted ^= matches!(it, '"' | '“' | '”');
        it == ';' && !is_quoted
    });
    let lines = Vec::from_iter(pieces.map(str::trim));
    if lines.len() > 1
        && lines.iter().any(|it| tokens::label_of(it).is_some_and(|it| it != Label::Title))
    {
        return Err(crate::text::question::SEMICOLONS_IN_LINK);
    }
    Ok(lines.join("\n"))
}
