//! Loads a scenario, a story, a lecture or course notes from a file, standard input or a link.

use super::needs;
use crate::app::examples::meant_example;
use crate::app::lectures::plan::LecturePlan;
use crate::app::{FileKind, ReadLink, decode_fragment, read_link};
use crate::lesson;
use crate::limits::{FILE_BYTES_MAX, LECTURE_PARTS_MAX, SCENARIO_BYTES_MAX};
use crate::link::{LinkFault, Opens, TeachingLink, TeachingPage};
use crate::notation;
use crate::notes::{self, Notes};
use crate::scenario::{self, Problem, ProblemKind, Scenario};
use crate::sim::names::contained;
use crate::text::program;
use std::fmt;
use std::fs::File;
use std::io::{self, ErrorKind, Read, Write, stdin};
use std::path::Path;

/// Input text that hasn't been parsed yet.
pub(super) struct Source {
    /// The name used in messages.
    pub name: String,
    pub text: String,
    /// The link that contained the text, if any.
    pub link: Option<ReadLink>,
    /// The warnings from a story (steps written as plain text), or `None` if the input wasn't one. For a story, `text`
    /// holds the scenario made from it.
    pub story: Option<Vec<Problem>>,
    /// The story as it was typed, if the input was one.
    typed: Option<String>,
    /// Whether the file begins with UTF-8's byte order mark, which `text` lacks.
    pub has_byte_order_mark: bool,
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
    /// Reads the source like [`Self::read_quietly`]. If it's a story (steps written as plain text), also prints its
    /// warnings.
    pub fn read(argument: &str) -> Result<Self, LoadError> {
        let source = Self::read_quietly(argument)?;
        source.warn(source.story.as_deref().unwrap_or_default());
        Ok(source)
    }

    /// Prints `problems` as warnings.
    pub fn warn(&self, problems: &[Problem]) {
        for warning in problems {
            let line = format!("{}: {}", self.name, program::warning(&warning.to_string()));
            // There is nowhere left to report an error.
            let _ = writeln!(io::stderr(), "{}", contained(&line));
        }
    }

    /// Reads the source like [`Self::read_text`]. If the text is a story (steps written as plain text), plays it and
    /// converts it to a scenario. Doesn't print the story's warnings.
    pub fn read_quietly(argument: &str) -> Result<Self, LoadError> {
        Self::read_text(argument)?.converted()
    }

    /// Converts a story to a scenario. Refuses course notes, unless they're one story block and nothing else.
    pub fn converted(self) -> Result<Self, LoadError> {
        let typed = match FileKind::of(&self.text) {
            _ if self.link.is_some() => return Ok(self),
            FileKind::Story => self.text.clone(),
            FileKind::Notes => notes::only_story(&self.text).ok_or_else(|| self.not_one_run())?,
            _ => return Ok(self),
        };
        let (text, warnings) = notation::to_file(&typed).map_err(|it| self.mistakes(it))?;
        Ok(Self { text, story: Some(warnings), typed: Some(typed), ..self })
    }

    pub fn is_notes(&self) -> bool {
        self.link.is_none() && notes::has_story(&self.text)
    }

    /// Returns the error for a command that can't take course notes.
    pub fn not_one_run(&self) -> LoadError {
        self.refusal(program::notes::NOT_ONE_RUN.to_owned())
    }

    pub fn mistakes(&self, problems: Vec<Problem>) -> LoadError {
        LoadError { name: self.name.clone(), why: Why::Faults(problems) }
    }

    /// Lists the mistakes in a story's teacher's lines. If `tries_seeds`, an answer that depends on the seed is one.
    pub fn teacher_faults(&self, tries_seeds: bool) -> Vec<Problem> {
        let Some(typed) = &self.typed else { return Vec::new() };
        let mut reading = notation::read(typed);
        let review = notes::review(&mut reading, tries_seeds);
        reading.faults(&review)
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

    /// Parses the scenario, or returns all its errors.
    pub fn scenario(&self) -> Result<Scenario, LoadError> {
        let parsed = scenario::parse(&self.text);
        // The file's own warnings would point into a text that the user never saw.
        let parsed =
            parsed.map(|it| if self.story.is_some() { it.with_warnings(Vec::new()) } else { it });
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
        FileKind::of(&self.text) == FileKind::Lecture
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
        if let Some(warnings) = &self.story {
            return in_order([warnings.clone(), self.teacher_faults(true)].concat());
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
        Ok(Self {
            name: name.to_owned(),
            text,
            link: None,
            story: None,
            typed: None,
            has_byte_order_mark,
        })
    }

    fn of_link(argument: &str) -> Result<Self, LoadError> {
        let name = program::THE_LINK;
        let refuse = |sentence| LoadError { name: name.to_owned(), why: Why::Unread(sentence) };
        // A story's comments begin with # too.
        let address = argument.split_once('#').filter(|_| !argument.starts_with("story="));
        let fragment = address.map_or(argument, |(_, fragment)| fragment);
        let read = read_link(&decode_fragment(fragment)).map_err(refuse)?;
        let remarks = read.story.as_ref().map(|it| &it.1);
        if let Some(remarks) = remarks.filter(|it| it.first_error().is_some()) {
            return Err(LoadError {
                name: name.to_owned(),
                why: Why::Faults(remarks.errors().cloned().collect()),
            });
        }
        let story = remarks.map(|it| it.0.clone());
        let typed = read.story.as_ref().map(|it| it.0.clone());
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
        Ok(Self {
            name: name.to_owned(),
            text,
            link: Some(read),
            story,
            typed,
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
