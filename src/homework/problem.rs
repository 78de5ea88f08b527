//! A story with answers, as an exam question: a statement and its questions, without a stage.

use super::assignment::digest;
use crate::depiction::ReviewRow;
use crate::lesson::Answer;
use crate::link::{self, TeachingPage};
use crate::load::{self, LoadedStory};
use crate::notation::{self, Ending};
use crate::question::{Blank, Solution, StoryMeasure};
use crate::scenario::format::QuorumWord;
use crate::scenario::{Edition, LineLabel, Problem, TeacherLine, json};
use crate::sim::history::History;
use crate::text::page::{self, problem as words};
use crate::text::question;
use serde::{Deserialize, Serialize};
use std::ops::Range;

#[derive(Debug)]
pub(crate) struct StoryProblem {
    /// The story's title. It may be empty.
    pub title: String,
    /// The story without its comments, caption and notes.
    pub text: String,
    pub questions: Vec<Posed>,
    /// The settings, as in a story's first line.
    settings: Vec<String>,
    /// The setup's other lines, such as those of the ring.
    other_setup: Vec<String>,
    /// Each step as it was typed, without its result.
    steps: Vec<String>,
    lines: Vec<TeacherLine>,
    /// Where each key is stored, if nothing else tells the student.
    placements: Vec<String>,
}

/// A question that is marked.
#[derive(Debug)]
pub(crate) struct Posed {
    pub asks: String,
    pub solution: Solution,
    /// The index of its `Ask:` among the teacher's lines.
    line: usize,
    steps: Range<usize>,
    /// The words of its `Answer:` line.
    measures: String,
}

/// A line of a problem's statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Given {
    Step {
        /// Counted from 1.
        number: usize,
        text: String,
        /// Whether it's one of the question's own steps.
        is_asked: bool,
    },
    Say(String),
}

/// Where students read a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Medium {
    /// One question at a time, and an answer can't be changed afterward.
    Screen,
    /// All questions at once, so a later line must not answer an earlier question.
    Paper,
}

/// What a problem's link holds. A link of the first edition has only the story's text.
#[derive(Serialize, Deserialize)]
struct LinkedStory {
    edition: u32,
    story: String,
}

impl StoryProblem {
    /// Returns the link that opens this problem by itself.
    pub fn link(&self) -> String {
        let linked = LinkedStory { edition: Edition::CURRENT.into(), story: self.text.clone() };
        TeachingPage::Problem.link(&link::pack(&json::or_panic(json::compact(&linked))))
    }

    /// Returns the story in the code of a problem's link, in the current edition.
    pub fn story_in_link(code: &str) -> Result<String, String> {
        let text = link::unpack(code).map_err(|_| words::DAMAGED)?;
        match serde_json::from_str::<LinkedStory>(&text) {
            Ok(linked) => Ok(notation::migrated(&linked.story, linked.edition.try_into()?)),
            Err(_) => Ok(notation::migrated(&text, Edition::unnamed())),
        }
    }

    /// Reads a story that has been set already. Returns every mistake with its line.
    pub fn read(text: &str) -> Result<Self, Vec<Problem>> {
        Self::solve(&load::story(text), false)
    }

    /// Takes a story that a teacher wants to set. It also refuses an answer that depends on the seed.
    pub fn check(story: &LoadedStory) -> Result<Self, Vec<Problem>> {
        Self::solve(story, true)
    }

    fn solve(story: &LoadedStory, tries_seeds: bool) -> Result<Self, Vec<Problem>> {
        story.check()?;
        let (review, lines) = (story.review(tries_seeds), story.reading.scenario.lines());
        let mut faults = story.reading.faults(&review);
        if faults.is_empty() && review.questions.is_empty() {
            faults.push(Problem::without_place(words::NO_ANSWERS));
        }
        if !faults.is_empty() {
            return Err(faults);
        }
        let posed = review.questions.into_iter().filter_map(|it| {
            let (asks, measures) = (lines[it.ask].text.clone(), lines[it.answer].text.clone());
            Some(Posed {
                asks,
                solution: it.solution.ok()?,
                line: it.ask,
                steps: it.steps,
                measures,
            })
        });
        Ok(Self::of(story, posed.collect()))
    }

    fn of(LoadedStory { text, reading, run }: &LoadedStory, questions: Vec<Posed>) -> Self {
        let (run, played) = (&run.history, &run.played);
        let mut other_setup = notation::setup_lines(&reading.scenario, run, played);
        let mut settings = Vec::from_iter(other_setup.remove(0).split(", ").map(str::to_owned));
        // A ring exercise has this rule anyway.
        settings.retain(|it| it != "boundary = own");
        // Students can't be expected to know a system's default.
        let mode =
            reading.story.setup.policy.effective_mode().map(|it| page::quorum_mode(it).to_owned());
        settings.extend(mode.filter(|mode| !settings.contains(mode)));
        let mut keys = Vec::from_iter(
            reading.story.steps().iter().filter_map(|it| it.command.request()).map(|it| &*it.key),
        );
        keys.dedup();
        let names_keys = keys.iter().any(|it| *it != reading.values.usual_key());
        let asks_replicas =
            questions.iter().any(|it| it.solution.measure == StoryMeasure::Replicas);
        let has_own_ring =
            reading.scenario.head().cluster.as_ref().is_some_and(|it| it.tokens.is_some());
        Self {
            title: reading.scenario.title().to_owned(),
            // Some remarks are comments without a #, and only printing drops those.
            text: notation::for_students(&if reading.remarks.0.is_empty() {
                text.to_owned()
            } else {
                notation::print(&reading.scenario, run, played, Ending::ForEditing).text
            }),
            questions,
            settings,
            other_setup,
            steps: reading
                .story
                .steps()
                .iter()
                .map(|it| notation::line_of(it, names_keys))
                .collect(),
            lines: reading.scenario.lines().to_vec(),
            placements: if asks_replicas || has_own_ring {
                Vec::new()
            } else {
                placements(run, &keys)
            },
        }
    }

    /// Returns the digest of the setup, the steps and the questions. Other words don't change it.
    pub fn key(&self) -> String {
        let questions = self
            .questions
            .iter()
            .map(|it| format!("{} {} {} {}", it.steps.start, it.steps.end, it.asks, it.measures));
        let given = self.settings.iter().chain(&self.other_setup).chain(&self.steps).cloned();
        digest(&Vec::from_iter(given.chain(questions)).join("\n"))
    }

    /// Returns the setup's lines. They omit an R or W that the question at index `first`, or a later one, asks for.
    pub fn setup(&self, first: usize) -> Vec<String> {
        let is_asked = |word| {
            self.questions[first..]
                .iter()
                .any(|it| it.solution.measure == StoryMeasure::Quorum(word))
        };
        let is_shown = |setting: &&String| {
            !(setting.starts_with("R = ") && is_asked(QuorumWord::SmallestR)
                || setting.starts_with("W = ") && is_asked(QuorumWord::SmallestW))
        };
        let settings = Vec::from_iter(self.settings.iter().filter(is_shown).cloned()).join(", ");
        [settings]
            .into_iter()
            .chain(self.other_setup.iter().chain(&self.placements).cloned())
            .collect()
    }

    /// Returns the statement for the question at index `at`, up to its last step. On paper, it has only what is new since the
    /// previous question.
    pub fn given(&self, at: usize, medium: Medium) -> Vec<Given> {
        let question = &self.questions[at];
        let earlier = self.questions[..at].iter().map(|it| it.steps.end).max().unwrap_or(0);
        let first = if medium == Medium::Paper { earlier } else { 0 };
        let says = match medium {
            Medium::Screen => &self.lines[..question.line],
            Medium::Paper if at == 0 => {
                self.lines.split(|it| it.label == LineLabel::Ask).next().unwrap_or_default()
            }
            Medium::Paper => &[],
        };
        let mut says = says.iter().filter(|it| it.label == LineLabel::Say).peekable();
        let mut all = Vec::new();
        for step in first..question.steps.end {
            while let Some(line) = says.next_if(|it| it.after <= step) {
                all.push(Given::Say(line.text.clone()));
            }
            all.push(Given::Step {
                number: step + 1,
                text: self.steps[step].clone(),
                is_asked: question.steps.contains(&step),
            });
        }
        all.extend(says.map(|it| Given::Say(it.text.clone())));
        all
    }
}

/// Says which nodes store each of `keys`, unless every node does.
fn placements(run: &History, keys: &[&str]) -> Vec<String> {
    let (world, mut all) = (run.beginning(), Vec::new());
    let cluster = world.cluster();
    for key in keys {
        let replicas =
            cluster.view.ring.primaries(world.names().key_or_unused(key), cluster.policy.quorum.n);
        let names = Vec::from_iter(replicas.iter().map(|it| world.names().node(*it).to_string()));
        let sentence = words::placement(key, &question::nodes(&names));
        if replicas.len() < cluster.view.members.len() && !all.contains(&sentence) {
            all.push(sentence);
        }
    }
    all
}

impl Posed {
    /// Marks a student's answer to this question, which has the number `number`.
    pub fn row(&self, number: usize, said: Option<&Answer>) -> ReviewRow {
        let Solution { right, blank, .. } = &self.solution;
        let wording = |said: &Answer| match (blank, said) {
            (_, said) if *said == right.answer => right.text.clone(),
            (Blank::Choice(all), _) => all
                .iter()
                .find(|it| it.answer == *said)
                .map_or_else(|| said.to_string(), |it| it.text.clone()),
            (_, Answer::Nodes(names)) => question::nodes(&Vec::from_iter(names.iter().cloned())),
            _ => said.to_string(),
        };
        ReviewRow {
            step: crate::checked::narrow(number),
            asks: self.asks.as_str().into(),
            said: said.map(|it| wording(it).into()),
            was: right.text.as_str().into(),
            is_right: said.map(|it| *it == right.answer),
        }
    }
}
