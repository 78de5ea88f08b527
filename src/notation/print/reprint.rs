//! Brings a typed text up to date with its run. It prints both the text's own run and the current one, and carries the
//! differences between those two prints over to the typed lines.

use super::{Ending, Owner, Printed, Printer, changed_setup, head, line_of, print_with_steps};
use crate::notation::tokens::{Label, has_words, label_of, split_comment};
use crate::notation::variants::first_variant;
use crate::notation::{Reading, read};
use crate::scenario::{Scenario, format};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::sim::story::{EVENTS_MAX, PlayedStory, Story};
use crate::time::SimTime;
use std::ops::Range;

/// How much of the typed text is replaced by printed lines. The title, the caption, comments and waiting lines
/// always stay.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rewrite {
    ChangedSteps,
    /// The changed steps, and the setup gains the printed lines that are new.
    LongerSetup,
    /// The changed steps, and the lines of the setup that have a changed setting.
    ChangedSetup,
    WholeSetup,
    Everything,
}

/// A printed run, cut into its setup and its steps.
struct Print<'a> {
    setup: Vec<&'a str>,
    steps: Vec<&'a str>,
}

impl<'a> Print<'a> {
    /// Leaves out a title or a caption that `typed` has too.
    fn of(printed: &'a Printed, owners: &[Owner], typed: &str) -> Self {
        let is_typed =
            |line| is_heading(line) && typed.lines().any(|it| label_of(it) == label_of(line));
        let mut print = Self { setup: Vec::new(), steps: Vec::new() };
        let lines = printed.text.lines().zip(owners);
        for (line, owner) in lines.filter(|it| !it.0.is_empty() && !is_typed(it.0)) {
            if *owner == Owner::Setup { print.setup.push(line) } else { print.steps.push(line) }
        }
        print
    }
}

/// A typed line that has one or more steps.
struct StepLine<'a> {
    /// The comments and blank lines between the previous step and this one.
    above: Vec<&'a str>,
    text: &'a str,
    /// The indices of its steps in the print of the typed text.
    printed: Vec<usize>,
}

/// A typed text, cut into the parts that an edit treats differently.
struct Typed<'a> {
    setup: Vec<&'a str>,
    steps: Vec<StepLine<'a>>,
    below: Vec<&'a str>,
    /// The first bad line and all that follow it.
    waiting: Vec<&'a str>,
}

impl<'a> Typed<'a> {
    /// `owners` has the step of each line in the text's print.
    fn of(text: &'a str, reading: &Reading, owners: &[Owner]) -> Self {
        let mut lines = Vec::from_iter(text.lines());
        let bad = reading.remarks.first_error().map(|it| it.line().saturating_sub(1));
        let waiting = lines.split_off(bad.map_or(lines.len(), |it| it.min(lines.len())));
        let source = |owner: &Owner| match *owner {
            Owner::Setup => None,
            Owner::Step(id) => Some(reading.story.index_of(id).map(|at| reading.lines[at] - 1)),
            Owner::Teacher(at) => Some(Some(reading.teacher_lines[at].0 - 1)),
        };
        let sources = Vec::from_iter(owners.iter().filter_map(source));
        // A key's first value may stand among the settings.
        let mut steps = reading.story.steps().iter().zip(&reading.lines);
        let first = steps.find(|it| !matches!(*it.0.command, Command::Seed(_)));
        let mut setup_end = first.map_or(lines.len(), |it| it.1 - 1);
        let is_comment = |line: &str| !has_words(line) && !line.trim().is_empty();
        while first.is_some() && lines[..setup_end].last().is_some_and(|it| is_comment(it)) {
            setup_end -= 1;
        }
        let mut typed = Self { setup: Vec::new(), steps: Vec::new(), below: Vec::new(), waiting };
        for (at, text) in lines.into_iter().enumerate() {
            let printed = Vec::from_iter((0..sources.len()).filter(|it| sources[*it] == Some(at)));
            if !printed.is_empty() {
                let above = std::mem::take(&mut typed.below);
                typed.steps.push(StepLine { above, text, printed });
            } else if at < setup_end {
                typed.setup.push(text);
            } else {
                typed.below.push(text);
            }
        }
        while typed.waiting.is_empty() && typed.below.last().is_some_and(|it| it.is_empty()) {
            typed.below.pop();
        }
        typed
    }

    fn setup_lines(
        &self,
        [old, new]: [&Print<'_>; 2],
        setup: &Setup,
        rewrite: Rewrite,
    ) -> Vec<String> {
        let not_in = |known: &[&str]| {
            Vec::from_iter(new.setup.iter().filter(|it| !known.contains(it)).map(|it| (*it).into()))
        };
        let (outdated, missing): (Vec<&str>, Vec<String>) = match rewrite {
            Rewrite::ChangedSteps => Default::default(),
            Rewrite::LongerSetup => (Vec::new(), not_in(&old.setup)),
            Rewrite::ChangedSetup => {
                changed_setup::lines(&self.setup, [&old.setup, &new.setup, &new.steps], setup)
            }
            Rewrite::WholeSetup | Rewrite::Everything => {
                let others = self.setup.iter().filter(|it| !new.setup.contains(it));
                (others.copied().collect(), not_in(&self.setup))
            }
        };
        let (mut lines, mut end, mut missing) = (Vec::new(), 0, missing.into_iter());
        for line in &self.setup {
            if !outdated.contains(line) || is_never_rewritten(line) {
                lines.push((*line).to_owned());
            } else if let Some(printed) = missing.next() {
                lines.push(with_comment_of(line, &printed));
            } else {
                lines.extend(comment_alone(line));
            }
            if has_words(line) {
                end = lines.len();
            }
        }
        lines.splice(end..end, missing);
        lines
    }

    /// `origins` has, for each step in `new`, the step in `old` that it comes from.
    fn step_lines(
        &self,
        [old, new]: [&[&str]; 2],
        origins: &[Option<usize>],
        rewrite: Rewrite,
    ) -> Vec<String> {
        let kept = |line: &&str| match rewrite == Rewrite::Everything && !is_never_rewritten(line) {
            true => comment_alone(line),
            false => Some((*line).to_owned()),
        };
        // The comments above a removed step stay where they are.
        let (mut unwritten, mut above) = (Vec::new(), Vec::new());
        for step in &self.steps {
            above.extend(step.above.iter().filter_map(kept));
            if step.printed.iter().any(|it| origins.contains(&Some(*it))) {
                unwritten.push((step, std::mem::take(&mut above)));
            }
        }
        above.extend(self.below.iter().filter_map(kept));
        let (mut lines, mut at) = (Vec::new(), 0);
        while at < new.len() {
            if unwritten.is_empty() {
                lines.append(&mut above);
            }
            let is_origin = |it: &usize| origins[at] == Some(*it);
            let Some(found) = unwritten.iter().position(|it| it.0.printed.iter().any(is_origin))
            else {
                lines.push(new[at].to_owned());
                at += 1;
                continue;
            };
            let (step, comments) = unwritten.remove(found);
            lines.extend(comments);
            let is_same = (at..).zip(&step.printed).all(|(at, own)| new.get(at) == old.get(*own));
            if is_same && rewrite != Rewrite::Everything {
                lines.push(step.text.to_owned());
                at += step.printed.len();
            } else {
                lines.push(with_comment_of(step.text, new[at]));
                at += 1;
            }
        }
        lines.extend(unwritten.into_iter().flat_map(|it| it.1).chain(above));
        lines
    }
}

/// Returns true for a title or a caption. Only typing changes them.
fn is_heading(line: &str) -> bool {
    matches!(label_of(line), Some(Label::Title | Label::Caption))
}

fn is_never_rewritten(line: &str) -> bool {
    !has_words(line) || is_heading(line) || label_of(line) == Some(Label::Vary)
}

fn with_comment_of(typed: &str, printed: &str) -> String {
    let comment = split_comment(typed).1;
    let gap = if comment.starts_with(['#', '/']) { " " } else { "" };
    [printed, gap, comment].concat()
}

fn comment_alone(line: &str) -> Option<String> {
    let comment = split_comment(line).1.trim();
    if comment.is_empty() { None } else { Some(comment.to_owned()) }
}

/// Returns, for each line of `new`, its place in `old` if it's in their longest common subsequence.
pub(in crate::notation) fn unmoved(old: &[&str], new: &[&str]) -> Vec<Option<usize>> {
    let mut common = vec![vec![0_usize; new.len() + 1]; old.len() + 1];
    for from in (0..old.len()).rev() {
        for to in (0..new.len()).rev() {
            common[from][to] = if old[from] == new[to] {
                common[from + 1][to + 1] + 1
            } else {
                common[from + 1][to].max(common[from][to + 1])
            };
        }
    }
    let (mut places, mut from, mut to) = (vec![None; new.len()], 0, 0);
    while from < old.len() && to < new.len() {
        if old[from] == new[to] {
            places[to] = Some(from);
            (from, to) = (from + 1, to + 1);
        } else if common[from + 1][to] >= common[from][to + 1] {
            from += 1;
        } else {
            to += 1;
        }
    }
    places
}

/// Returns, for each line of `new`, the line of `old` that it comes from: unchanged, moved or reworded.
fn origins(old: &[&str], new: &[&str]) -> Vec<Option<usize>> {
    let unmoved = unmoved(old, new);
    let mut origins = unmoved.clone();
    let mut claim = |at: usize, mut among: Range<usize>, fits: &dyn Fn(&str) -> bool| {
        if origins[at].is_none() {
            origins[at] = among.find(|it| fits(old[*it]) && !origins.contains(&Some(*it)));
        }
    };
    for (at, line) in new.iter().enumerate() {
        claim(at, 0..old.len(), &|it| it == *line);
    }
    for (at, line) in new.iter().enumerate() {
        let start = unmoved[..at].iter().flatten().next_back().map_or(0, |it| it + 1);
        let end = unmoved[at..].iter().flatten().next().map_or(old.len(), |it| *it);
        let has_word = |word: &str| line.split_whitespace().any(|it| it == word);
        claim(at, start..end, &|it| {
            label_of(it) == label_of(line) && it.split_whitespace().any(has_word)
        });
    }
    origins
}

/// A run's commands with their times, as a file has them. Two runs of one setup are the same if these are.
#[derive(Debug, PartialEq)]
pub(in crate::notation) struct TimedActions(Vec<(SimTime, format::Action)>);

impl TimedActions {
    pub fn of(run: &History) -> Self {
        Self((0..run.commands().len()).filter_map(|at| Printer::action(run, at)).collect())
    }
}

/// Returns true if the first `lines` lines of `text` can be read, and play as `run`.
fn plays_as(text: &str, lines: usize, scenario: &Scenario, run: &History) -> bool {
    let mut reading = read(text);
    reading.story.truncate(reading.lines.partition_point(|it| *it <= lines));
    reading.remarks.first_error().is_none_or(|it| it.line() > lines)
        && head::is_same(scenario.setup(), reading.scenario.setup())
        && head::idle_rounds(scenario.setup(), run)
            == head::idle_rounds(reading.scenario.setup(), run)
        && reading.teacher_lines.iter().filter(|it| it.0 <= lines).count() == scenario.lines().len()
        && TimedActions::of(run) == TimedActions::of(&reading.story.play(2 * EVENTS_MAX).history)
}

/// Prints `run` in the words of `text`, wherever those still describe it. `known` is what `text` plays as, if the caller
/// knows. An unchanged run then needs no replay.
pub(in crate::notation) fn reprint(
    text: &str,
    known: Option<&TimedActions>,
    scenario: &Scenario,
    run: &History,
    played: &PlayedStory,
) -> Printed {
    let filled = first_variant(text);
    let printed = reprint_variant(&filled, known, scenario, run, played);
    if filled == text {
        printed
    } else {
        Printed { text: with_variables(text, &filled, &printed.text), ..printed }
    }
}

/// Puts the variables back into each line of `printed` that is as it was in `filled`, the first variant of `typed`.
fn with_variables(typed: &str, filled: &str, printed: &str) -> String {
    let [typed, old, new] = [typed, filled, printed].map(|it| Vec::from_iter(it.split('\n')));
    let restored = |(line, origin): (&&str, Option<usize>)| {
        origin.filter(|at| old[*at] == *line).map_or(*line, |at| typed[at]).to_owned()
    };
    Vec::from_iter(new.iter().zip(origins(&old, &new)).map(restored)).join("\n")
}

fn reprint_variant(
    text: &str,
    known: Option<&TimedActions>,
    scenario: &Scenario,
    run: &History,
    played: &PlayedStory,
) -> Printed {
    let mut reading = read(text);
    let actions = TimedActions::of(run);
    let rows = |story: &Story| Vec::from_iter(story.steps().iter().map(|it| line_of(it, true)));
    let has_same_rows = |reading: &Reading| {
        head::is_same(scenario.setup(), reading.scenario.setup())
            && rows(&played.story) == rows(&reading.story)
            && scenario.lines() == reading.scenario.lines()
    };
    let unchanged = || Printed { text: text.to_owned(), omitted: Vec::new(), is_faithful: true };
    if known == Some(&actions) && has_same_rows(&reading) {
        return unchanged();
    }
    let typed = reading.play();
    if TimedActions::of(&typed.history) == actions && has_same_rows(&reading) {
        return unchanged();
    }
    let (before, old_owners, _) =
        print_with_steps(&reading.scenario, &typed.history, &typed.played, Ending::ForEditing);
    let (now, new_owners, _) = print_with_steps(scenario, run, played, Ending::ForEditing);
    if before.text == now.text {
        return Printed { text: text.to_owned(), ..now };
    }
    let (old, new) = (Print::of(&before, &old_owners, text), Print::of(&now, &new_owners, text));
    let (typed, origins) =
        (Typed::of(text, &reading, &old_owners), origins(&old.steps, &new.steps));
    let written = |rewrite| {
        let mut lines = typed.setup_lines([&old, &new], scenario.setup(), rewrite);
        lines.extend(typed.step_lines([&old.steps, &new.steps], &origins, rewrite));
        let readable = lines.len();
        lines.extend(typed.waiting.iter().map(|it| (*it).to_owned()));
        (lines.join("\n") + "\n", readable)
    };
    let is_longer = old.setup != new.setup && old.setup.iter().all(|it| new.setup.contains(it));
    let gentlest =
        [Rewrite::ChangedSteps, Rewrite::LongerSetup, Rewrite::ChangedSetup, Rewrite::WholeSetup]
            .into_iter()
            .filter(|it| is_longer || *it != Rewrite::LongerSetup)
            .map(written)
            .find(|(text, readable)| plays_as(text, *readable, scenario, run));
    let text = gentlest.unwrap_or_else(|| written(Rewrite::Everything)).0;
    Printed { text, ..now }
}
