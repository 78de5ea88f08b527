//! Course notes: ordinary Markdown, in which a code block marked `story` holds a story (docs/reference/notes.md).
//!
//! `outline` finds the blocks, `figures` names and draws them, and `publish` writes the Markdown that has the figures.
//! `stamps` lets the program recognize what it wrote.

mod figures;
mod outline;
#[cfg(not(target_arch = "wasm32"))]
mod publish;
#[cfg(not(target_arch = "wasm32"))]
mod stamps;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use {
    figures::commented_svg,
    outline::only_story,
    publish::{Edition, Figure, Published, picture_prefix, publish},
    stamps::{MarkdownStamp, PictureStamp},
};

pub(crate) use figures::FigureZip;

use crate::limits::{NOTES_BYTES_MAX, NOTES_STORIES_MAX};
use crate::notation::{self, Reading};
use crate::question::{Review, Solver};
use crate::scenario::{Problem, ProblemKind};
use crate::sort::Sorted;
use crate::text::notes as words;
use figures::Stems;
use outline::{Block, Outline};
use std::ops::Range;

/// Course notes whose stories have no mistakes.
#[derive(Debug)]
pub(crate) struct Notes {
    /// The front matter's title, or else the first heading. It may be empty.
    pub title: String,
    pub stories: Vec<NotedStory>,
    /// Likely slips, such as a skipped step, each with its line in the Markdown file.
    pub warnings: Vec<Problem>,
    /// The stories in HTML comments that have private lines. No edition includes them.
    hidden: Vec<Range<usize>>,
}

#[derive(Debug)]
pub(crate) struct NotedStory {
    /// Its `Title:`, or else the heading above it. It may be empty.
    pub title: String,
    pub text: String,
    /// The story as a scenario file, which keeps `text`.
    pub file: String,
    pub has_answers: bool,
    /// Its picture's file name, without an extension. No other story has the same.
    stem: String,
    block: Block,
}

/// Returns true if the text has a code block marked `story`. Only a text with such a fence is parsed as Markdown.
pub(crate) fn has_story(text: &str) -> bool {
    outline::has_story_fence(text) && !Outline::of(text).blocks.is_empty()
}

/// Answers the questions of a story without errors. If `tries_seeds`, it refuses an answer that depends on the seed.
pub(crate) fn review(reading: &mut Reading, tries_seeds: bool) -> Review {
    if reading.scenario.lines().is_empty() {
        return Review::default();
    }
    let run = reading.play();
    let mut review = reading.review(&Solver::of(&run));
    if tries_seeds {
        review.refuse_luck(&reading.story, reading.scenario.lines());
    }
    review
}

impl Notes {
    /// Reads notes and plays their stories. Returns every mistake with its line in `text`.
    pub fn read(text: &str) -> Result<Self, Vec<Problem>> {
        Self::play(text, false)
    }

    /// Works like [`Self::read`], and also refuses an answer that depends on the seed.
    pub fn check(text: &str) -> Result<Self, Vec<Problem>> {
        Self::play(text, true)
    }

    fn play(text: &str, tries_seeds: bool) -> Result<Self, Vec<Problem>> {
        if text.len() > NOTES_BYTES_MAX as usize {
            return Err(vec![Problem::without_place(words::too_large(NOTES_BYTES_MAX))]);
        }
        let Outline { title, blocks, hidden, mut errors, mut warnings } = Outline::of(text);
        if let Some(block) = blocks.get(NOTES_STORIES_MAX) {
            return Err(vec![block.error(words::too_many_stories(NOTES_STORIES_MAX))]);
        }
        if blocks.is_empty() && errors.is_empty() {
            warnings.push(Problem::without_place(words::NO_STORY));
            return Err(warnings);
        }
        let (mut stories, mut stems) = (Vec::new(), Stems::default());
        for block in blocks {
            match NotedStory::read(block, tries_seeds, &mut stems, &mut warnings) {
                Ok(story) => stories.push(story),
                Err(found) => errors.extend(found),
            }
        }
        errors.order_by_key(Problem::line);
        warnings.order_by_key(Problem::line);
        if errors.is_empty() { Ok(Self { title, stories, warnings, hidden }) } else { Err(errors) }
    }
}

impl NotedStory {
    fn read(
        mut block: Block,
        tries_seeds: bool,
        stems: &mut Stems,
        warnings: &mut Vec<Problem>,
    ) -> Result<Self, Vec<Problem>> {
        if let Some(fault) = block.fault() {
            return Err(vec![fault]);
        }
        let text = std::mem::take(&mut block.text);
        let mut reading = notation::read(&text);
        let mut file = String::new();
        if reading.remarks.first_error().is_none() {
            file = reading.file(Some(&text));
        }
        // Playing can add an error.
        if reading.remarks.first_error().is_some() {
            return Err(reading.remarks.errors().map(|it| block.placed(it)).collect());
        }
        let review = review(&mut reading, tries_seeds);
        let faults = reading.faults(&review);
        if !faults.is_empty() {
            return Err(faults.iter().map(|it| block.placed(it)).collect());
        }
        warnings.extend(reading.remarks.0.iter().map(|it| block.placed(it)));
        let (own, caption) = (reading.scenario.title().trim(), reading.scenario.caption());
        Ok(Self {
            title: if own.is_empty() { &block.heading } else { own }.to_owned(),
            text,
            file,
            has_answers: !review.questions.is_empty(),
            stem: stems.pick(&[own, caption.unwrap_or_default(), &block.heading]),
            block,
        })
    }
}

impl Block {
    /// Returns an error on the line of the opening fence.
    fn error(&self, sentence: impl Into<String>) -> Problem {
        Problem::on_line(ProblemKind::Error, self.line, sentence)
    }

    /// Moves a problem from its line in the story to its line in the Markdown file.
    fn placed(&self, problem: &Problem) -> Problem {
        Problem::on_line(problem.kind(), self.line + problem.line(), problem.sentence())
    }

    /// Says what is wrong with the block itself.
    fn fault(&self) -> Option<Problem> {
        // A story ignores fences and headings, so it would swallow the next one in silence.
        if !self.is_closed || self.text.lines().any(outline::opens_story) {
            Some(self.error(words::UNCLOSED))
        } else if self.text.trim().is_empty() {
            Some(self.error(words::EMPTY))
        } else {
            None
        }
    }
}
