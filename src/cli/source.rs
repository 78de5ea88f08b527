//! Loads a scenario, a story, a lecture or course notes from a file, standard input or a link.

use super::needs;
use crate::app::examples::meant_example;
use crate::app::lectures::plan::LecturePlan;
use crate::lesson;
use crate::limits::{FILE_BYTES_MAX, LECTURE_PARTS_MAX, PLAYED_BYTES_MAX, SCENARIO_BYTES_MAX};
use crate::link::{LinkFault, Opens, TeachingLink, TeachingPage};
use crate::load::{self, Input, LoadedStory, ReadLink, TypedWords, decode_fragment, outline};
use crate::notes::Notes;
use crate::scenario::{self, Played, Player, Problem, ProblemKind, Scenario};
use crate::sim::names::contained;
use crate::sim::story::PlayedStory;
use crate::text::program;
use crate::time::SimTime;
use std::borrow::Cow;
use std::fmt;
use std::fs::File;
use std::io::{self, ErrorKind, Read, Write, stdin};
use std::path::Path;

/// What a command was given, and where it came from.
pub(super) struct Source {
    /// The name used in messages.
    pub name: String,
    pub text: String,
    pub input: Input,
    /// The link that contained the text, if any.
    pub link: Option<ReadLink>,
    /// Whether the file begins with UTF-8's byte order mark, which `text` lacks.
    pub has_byte_order_mark: bool,
}

/// A source with its run.
pub(super) struct PlayedSource {
    pub name: String,
    pub text: String,
    pub link: Option<ReadLink>,
    pub is_lesson: bool,
    pub scenario: Scenario,
    pub played: Played,
    /// The steps, if the source is a story.
    pub steps: Option<PlayedStory>,
}

impl PlayedSource {
    pub fn read(argument: &str) -> Result<Self, LoadError> {
        Source::read(argument)?.play(PLAYED_BYTES_MAX)
    }
}

/// A failure to load a scenario.
pub(super) struct LoadError {
    pub name: String,
    pub why: Why,
}

pub(super) enum Why {
    /// The input couldn't be read.
    Unread(String),
    /// The input isn't a valid scenario.
    Faults(Vec<Problem>),
}

impl fmt::Display for LoadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, why } = self;
        match why {
            Why::Unread(sentence) => writeln!(formatter, "{name}: {sentence}"),
            Why::Faults(problems) => {
                problems.iter().try_for_each(|problem| writeln!(formatter, "{name}: {problem}"))
            }
        }
    }
}

impl Source {
    /// Reads one run like [`Self::read_text`], and prints a story's warnings.
    pub fn read(argument: &str) -> Result<Self, LoadError> {
        let source = Self::read_text(argument)?.one_run()?;
        source.warn_of_story();
        Ok(source)
    }

    pub fn warn_of_story(&self) {
        self.warn(&self.story().map(LoadedStory::remarks).unwrap_or_default());
    }

    /// Prints `problems` as warnings.
    pub fn warn(&self, problems: &[Problem]) {
        for warning in problems {
            let line = format!("{}: {}", self.name, program::warning(&warning.to_string()));
            // There is nowhere left to report an error.
            let _ = writeln!(io::stderr(), "{}", contained(&line));
        }
    }

    /// Refuses a story with errors, and course notes unless they're one story block and nothing else.
    pub fn one_run(mut self) -> Result<Self, LoadError> {
        if self.is_notes() {
            let text = outline::only_story(&self.text).ok_or_else(|| self.not_one_run())?;
            self.input = Input::Story(Box::new(load::story(&text)));
        }
        self.story().map_or(Ok(()), LoadedStory::check).map_err(|it| self.mistakes(it))?;
        Ok(self)
    }

    pub fn story(&self) -> Option<&LoadedStory> {
        if let Input::Story(story) = &self.input { Some(story) } else { None }
    }

    /// A link keeps the text that it has.
    fn typed_words(&self) -> TypedWords {
        if self.link.is_some() { TypedWords::Kept } else { TypedWords::Dropped }
    }

    /// Returns the scenario's file, as JSON that follows the schema if it can be read.
    pub fn json(&self) -> Cow<'_, str> {
        match self.story() {
            Some(story) => story.json(self.typed_words()).into(),
            None => scenario::as_json(&self.text).unwrap_or_else(|_| self.text.as_str().into()),
        }
    }

    /// Plays the script within `bytes_max` of memory. A story has been played already.
    pub fn play(self, bytes_max: u64) -> Result<PlayedSource, LoadError> {
        self.play_with(|scenario, story| match story {
            Some(story) => Player::after(scenario, story.run).played(scenario),
            None => scenario::play_within(scenario, bytes_max),
        })
    }

    pub fn play_until(self, until: SimTime) -> Result<PlayedSource, LoadError> {
        self.play_with(|scenario, _| scenario::play_until(scenario, until))
    }

    fn play_with(
        self,
        play: impl FnOnce(&Scenario, Option<LoadedStory>) -> Played,
    ) -> Result<PlayedSource, LoadError> {
        let scenario = self.scenario()?;
        let Self { name, text, input, link, .. } = self;
        let is_lesson = matches!(input, Input::Lesson);
        let story = if let Input::Story(story) = input { Some(*story) } else { None };
        let steps = story.as_ref().map(|it| it.run.played.clone());
        let played = play(&scenario, story);
        Ok(PlayedSource { name, text, link, is_lesson, scenario, played, steps })
    }

    pub fn is_notes(&self) -> bool {
        matches!(self.input, Input::Notes)
    }

    /// Returns the error for a command that can't take course notes.
    pub fn not_one_run(&self) -> LoadError {
        self.refusal(program::notes::NOT_ONE_RUN.to_owned())
    }

    pub fn mistakes(&self, problems: Vec<Problem>) -> LoadError {
        LoadError { name: self.name.clone(), why: Why::Faults(problems) }
    }

    /// Lists the mistakes in a story's teacher's lines. If `is_for_marks`, an unfair question is one.
    pub fn teacher_faults(&self, is_for_marks: bool) -> Vec<Problem> {
        self.story().map(|it| it.reading.faults(&it.review(is_for_marks))).unwrap_or_default()
    }

    fn lecture_of_notes(&self) -> Result<LecturePlan, LoadError> {
        let notes = Notes::read(&self.text).map_err(|it| self.mistakes(it))?;
        self.warn(&notes.warnings);
        if notes.stories.len() > LECTURE_PARTS_MAX {
            return Err(self.refusal(program::notes::too_many_parts(LECTURE_PARTS_MAX)));
        }
        Ok(LecturePlan::of_notes(&notes))
    }

    /// Reads a file, a link, or standard input for `-`. An existing file takes precedence over a link.
    pub fn read_text(argument: &str) -> Result<Self, LoadError> {
        if argument == "-" {
            return Self::of_bytes(program::STANDARD_INPUT, limited(stdin()));
        }
        if !Path::new(argument).exists() && is_link(argument) {
            return Self::of_link(argument);
        }
        // Opening a folder on Windows fails with "access denied".
        if Path::new(argument).is_dir() {
            let why = Why::Unread(program::A_FOLDER.to_owned());
            return Err(LoadError { name: argument.to_owned(), why });
        }
        Self::of_bytes(argument, File::open(argument).and_then(limited))
    }

    /// Returns the scenario, or all its errors.
    fn scenario(&self) -> Result<Scenario, LoadError> {
        let parsed = match &self.input {
            Input::Story(story) => {
                return story.scenario(self.typed_words()).map_err(|it| self.mistakes(vec![it]));
            }
            Input::Scenario(parsed) => parsed.clone().map(|it| *it),
            _ => scenario::parse(&self.text),
        };
        parsed.map_err(|_| {
            if self.is_lecture() {
                return self.refusal(program::NO_RUN_BUT_A_LECTURE.to_owned());
            }
            let mut problems = in_order(scenario::check(&self.text));
            problems.retain(|problem| problem.kind() == ProblemKind::Error);
            LoadError { name: self.name.clone(), why: Why::Faults(problems) }
        })
    }

    pub fn is_lecture(&self) -> bool {
        matches!(self.input, Input::Lecture)
    }

    /// Returns the lecture that a lecture's file or course notes give, or all their errors.
    pub fn lecture(&self) -> Result<LecturePlan, LoadError> {
        if self.is_notes() {
            return self.lecture_of_notes();
        }
        let mut problems = self.problems(None);
        problems.retain(|problem| problem.kind() == ProblemKind::Error);
        if !problems.is_empty() {
            return Err(LoadError { name: self.name.clone(), why: Why::Faults(problems) });
        }
        LecturePlan::parse(&self.text).map_err(|why| self.refusal(why))
    }

    /// Returns the link that opens `lecture`, at the part that this source's own link names.
    pub fn link_to(&self, lecture: &LecturePlan) -> Result<String, LoadError> {
        let link = lecture.link().map_err(|why| self.refusal(why))?;
        Ok(match self.link.as_ref().map(|read| &read.link.opens) {
            Some(Opens::Teaching(TeachingLink { part: Some(part), .. })) => {
                format!("{link}&part={part}")
            }
            _ => link,
        })
    }

    fn refusal(&self, sentence: String) -> LoadError {
        LoadError { name: self.name.clone(), why: Why::Unread(sentence) }
    }

    /// Returns all problems in line order. Also plays a lesson, using `seed` if given.
    pub fn problems(&self, seed: Option<u64>) -> Vec<Problem> {
        if let Some(story) = self.story() {
            return in_order([story.remarks(), self.teacher_faults(true)].concat());
        }
        if self.is_lecture() {
            return in_order(LecturePlan::check(&self.text, needs::LISTED, seed));
        }
        let mut problems = lesson::check(&self.text, seed);
        problems.extend(needs::problems(self));
        in_order(problems)
    }

    fn of_bytes(name: &str, bytes: io::Result<Vec<u8>>) -> Result<Self, LoadError> {
        let refuse = |why| LoadError { name: name.to_owned(), why };
        let bytes = bytes.map_err(|error| refuse(Why::Unread(unread(&error))))?;
        let too_large = || refuse(Why::Unread(program::too_large(SCENARIO_BYTES_MAX)));
        if bytes.len() > FILE_BYTES_MAX as usize {
            return Err(too_large());
        }
        let text = scenario::text_of(&bytes);
        let text = text.map_err(|problem| refuse(Why::Faults(vec![problem])))?.into_owned();
        if text.len() > SCENARIO_BYTES_MAX as usize {
            return Err(too_large());
        }
        let has_byte_order_mark = bytes.starts_with("\u{feff}".as_bytes());
        let input = load::load(&text);
        Ok(Self { name: name.to_owned(), text, input, link: None, has_byte_order_mark })
    }

    fn of_link(argument: &str) -> Result<Self, LoadError> {
        let name = program::THE_LINK;
        let refuse = |sentence| LoadError { name: name.to_owned(), why: Why::Unread(sentence) };
        // A story's comments begin with # too.
        let address = argument.split_once('#').filter(|_| !argument.starts_with("story="));
        let fragment = address.map_or(argument, |(_, fragment)| fragment);
        let mut read = load::link(&decode_fragment(fragment)).map_err(refuse)?;
        if read.problem.is_some() {
            return Err(refuse(program::NO_RUN_BUT_HOMEWORK.to_owned()));
        }
        if let Some(mut errors) = read.story.as_ref().and_then(|it| it.check().err()) {
            errors.sort_by_key(Problem::line);
            return Err(LoadError { name: name.to_owned(), why: Why::Faults(errors) });
        }
        let text = match &read.link.opens {
            Opens::Run(run) => run.clone(),
            Opens::Example(name) => meant_example(name).map_err(refuse)?.text.to_owned(),
            Opens::Lessons | Opens::Lesson { .. } | Opens::Practice { .. } | Opens::Receipt(_) => {
                return Err(refuse(program::NO_RUN_BUT_A_LESSON.to_owned()));
            }
            Opens::Teaching(TeachingLink { page: TeachingPage::Lecture, code, .. }) => {
                LecturePlan::from_code(code).map_err(refuse)?.text()
            }
            Opens::Teaching(TeachingLink { .. }) => {
                return Err(refuse(program::NO_RUN_BUT_HOMEWORK.to_owned()));
            }
            Opens::Clocks(_) | Opens::History(_) | Opens::Nothing => {
                return Err(refuse(LinkFault::NoRun.to_string()));
            }
        };
        let input = read.story.take().map_or_else(|| load::json(&text), Input::Story);
        Ok(Self {
            name: name.to_owned(),
            text,
            input,
            link: Some(read),
            has_byte_order_mark: false,
        })
    }
}

/// Returns true if the argument looks like a link.
fn is_link(argument: &str) -> bool {
    let names = [
        "run=", "z=", "example=", "lecture=", "at=", "fp=", "theme=", "preset=", "nodes=", "story=",
    ];
    argument.contains('#') || names.iter().any(|name| argument.starts_with(name))
}

/// Reads up to one byte past the size limit, so that oversized files can be detected.
fn limited(from: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    from.take(u64::from(FILE_BYTES_MAX) + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

fn unread(error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => program::NO_FILE.to_owned(),
        _ => program::unread(&error.to_string()),
    }
}

/// Sorts problems by line and column.
fn in_order(mut problems: Vec<Problem>) -> Vec<Problem> {
    problems.sort_by_key(|problem| (problem.line(), problem.column()));
    problems
}
