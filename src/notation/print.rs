//! Writes a run as text. It begins with each step's row, reads that back, and spells out only what then plays
//! differently: first a step's exact start, and as a last resort the step in JSON.

mod changed_setup;
mod head;
mod reprint;

pub(crate) use head::{SetupPart, SetupTopic, setup_lines};
pub(super) use reprint::{TimedActions, reprint, unmoved};

use super::steps::is_for_story;
use super::{Reading, read};
use crate::depiction::ValueKind;
use crate::notation::spoken;
use crate::question::Solver;
use crate::scenario::LineLabel;
use crate::scenario::TeacherLine;
use crate::scenario::{Scenario, action_under, format, json};
use crate::sim::command::Command;
use crate::sim::history::{History, Logged};
use crate::sim::story::StepId;
use crate::sim::story::Story;
use crate::sim::story::{
    EVENTS_MAX, LONG_GAP, PlayedRun, PlayedStory, RecordedStep, STEPS_MAX, Start, commands_of_step,
};
use crate::sort::Sorted;
use crate::text::forms::{self, Context, Form, Line, Slot, Style};
use crate::text::notation as words;
use crate::time::{SimDuration, SimTime};
use head::Detail;

/// The most times that the printer replays its own text to check it. After that, it writes all remaining steps in full
/// detail at once.
const REPLAYS_MAX: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// The printed steps run on until the cluster is idle, and have no comments.
    ForEditing,
    /// The printed steps end when the run does, and each step's result is added as a comment.
    AsPlayed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Printed {
    pub text: String,
    /// The steps that can't be written as text, each as its row in the Steps panel.
    pub omitted: Vec<String>,
    /// Whether playing the printed text gives the run's commands at the run's times.
    pub is_faithful: bool,
}

impl Printed {
    /// Returns the text, if it says all that the run does.
    pub fn into_whole_text(self) -> Option<String> {
        if self.is_faithful && self.omitted.is_empty() { Some(self.text) } else { None }
    }
}

struct Entry<'a> {
    step: &'a RecordedStep,
    /// The index of the step's last command in the run, or `None` if the step was skipped.
    command: Option<usize>,
    /// Whether a put is printed with its whole cart, rather than with what it adds or removes.
    is_whole: bool,
    is_json: bool,
    has_exact_start: bool,
    is_omitted: bool,
}

struct Printer<'a> {
    scenario: &'a Scenario,
    run: &'a History,
    entries: Vec<Entry<'a>>,
    detail: Detail,
    lists_clients: bool,
    names_values: bool,
    names_keys: bool,
    /// Whether the shape of the Merkle trees is left out, because the run builds none.
    omits_trees: bool,
}

/// Lines of text, each with the index of the `Entry` that it prints, if any.
type Lines = Vec<(String, Option<usize>)>;

fn text_of<T>(lines: &[(String, T)]) -> String {
    lines.iter().map(|it| format!("{}\n", it.0)).collect()
}

fn started(start: &Start, line: &str) -> String {
    match (start, forms::start(start)) {
        (_, Some(words)) => format!("{words} {line}"),
        (Start::Quiet(_), None) => line.to_owned(),
        (_, None) => format!("  {line}"),
    }
}

/// Formats a typed step as one line, to show how it was understood.
pub(crate) fn line_of(step: &RecordedStep, names_keys: bool) -> String {
    let line = Context { names_keys, ..Context::of_origin(step) }.line(&step.command);
    with_start(step, &line.text())
}

/// Puts the words that say when `step` starts before `text`.
pub(crate) fn with_start(step: &RecordedStep, text: &str) -> String {
    started(&step.start, text).trim_start().to_owned()
}

/// Prints the setup and steps of `run` as text. `scenario` provides the setup.
pub(crate) fn print(
    scenario: &Scenario,
    run: &History,
    played: &PlayedStory,
    ending: Ending,
) -> Printed {
    print_with_steps(scenario, run, played, ending).0
}

/// Prints the setup of `run`, without the title, the view and the caption.
pub(crate) fn setup_parts(
    scenario: &Scenario,
    run: &History,
    played: &PlayedStory,
) -> Vec<SetupPart> {
    print_with_steps(scenario, run, played, Ending::ForEditing).2.setup_parts()
}

/// Prints a run. Also returns what each line stands for, and the printer with the detail that it settled on.
fn print_with_steps<'a>(
    scenario: &'a Scenario,
    run: &'a History,
    played: &'a PlayedStory,
    ending: Ending,
) -> (Printed, Vec<Owner>, Printer<'a>) {
    let mut printer = Printer::new(scenario, run, played);
    // The shape is part of a run's fingerprint.
    printer.omits_trees = ending == Ending::ForEditing && head::has_unused_trees(scenario, run);
    let mut replays = 0;
    let (mut lines, mut reading, mut again, is_faithful) = loop {
        let lines = printer.lines();
        let reading = read(&text_of(&lines));
        if printer.mend_head(&reading, &lines) || printer.mend_errors(&reading, &lines) {
            continue;
        }
        replays += 1;
        let again = reading.story.play(2 * EVENTS_MAX);
        let Some(index) = printer.first_difference(&again.history) else {
            break (lines, reading, again, true);
        };
        let culprit = again.played.steps.iter().position(|it| it.command == Some(index));
        let culprit = culprit.and_then(|at| lines[reading.lines[at] - 1].1);
        if !printer.mend_step(index, &again.history, culprit, replays >= REPLAYS_MAX) {
            break (lines, reading, again, false);
        }
    };
    // The first step will choose the key, so the workbench's cart needs no place.
    if ending == Ending::ForEditing
        && scenario.lines().is_empty()
        && printer.entries.is_empty()
        && printer.detail == Detail::WithPlaces
        && head::has_usual_place(scenario)
    {
        printer.detail = Detail::Words;
        lines = printer.lines();
    }
    let mut is_faithful = is_faithful && printer.has_same_setup(&reading);
    let ends_as_played = ending == Ending::AsPlayed;
    let has_same_end = |again: &PlayedRun| again.history.fingerprint() == run.fingerprint();
    let needs_end = ends_as_played && is_faithful && !has_same_end(&again);
    if needs_end {
        let start = Start::Timed(
            run.edge_world().now().since(printer.previous_start(printer.entries.len())),
        );
        lines.push((started(&start, &Line::new(Form::End).text()), None));
    }
    let owner = |entry: Option<usize>| {
        entry.map_or(Owner::Setup, |at| Owner::Step(printer.entries[at].step.id))
    };
    let mut lines = Vec::from_iter(lines.into_iter().map(|(line, entry)| (line, owner(entry))));
    insert_teacher_lines(&mut lines, scenario.lines(), &played.story);
    if ends_as_played {
        // The teacher's lines move the steps down, but only another end changes the run.
        if needs_end || !scenario.lines().is_empty() {
            reading = read(&text_of(&lines));
        }
        if needs_end {
            again = reading.story.play(2 * EVENTS_MAX);
            is_faithful = has_same_end(&again);
        }
        for result in reading.line_results(&reading.results(&Solver::of(&again))) {
            lines[result.line - 1].0 += &result.comment();
        }
    }
    let omitted = printer.entries.iter().filter(|it| it.is_omitted);
    let omitted =
        omitted.map(|it| Context::of_origin(it.step).line(&it.step.command).text()).collect();
    let owners = lines.iter().map(|it| it.1).collect();
    (Printed { text: text_of(&lines), omitted, is_faithful }, owners, printer)
}

impl<'a> Printer<'a> {
    fn new(scenario: &'a Scenario, run: &'a History, played: &'a PlayedStory) -> Self {
        let (mut entries, mut place) = (Vec::new(), 0);
        for (at, (step, own)) in played.iter().enumerate() {
            let is_readable = match step.target() {
                Some(_) => !run.beginning().is_manual(),
                None => is_for_story(&step.command),
            };
            // A message may have been caught before its step's turn.
            place = own.command.filter(|_| step.start != Start::Midway).unwrap_or(place);
            let is_omitted = !is_readable || at >= STEPS_MAX;
            entries.push((
                place,
                Entry {
                    step,
                    command: own.command,
                    is_whole: false,
                    is_json: false,
                    has_exact_start: false,
                    is_omitted,
                },
            ));
        }
        entries.order_by_key(|it| it.0);
        let asks = |client: usize| {
            let mut requests = played.story.steps().iter().filter_map(|it| it.command.request());
            requests.any(|it| usize::from(it.client.0) == client)
        };
        let lists_clients =
            !entries.is_empty() && !(0..scenario.setup().names.clients.len()).all(asks);
        let mut keys =
            played.story.steps().iter().filter_map(|it| it.command.request()).map(|it| &it.key);
        Self {
            scenario,
            run,
            entries: entries.into_iter().map(|it| it.1).collect(),
            detail: Detail::Words,
            lists_clients,
            names_values: false,
            omits_trees: false,
            names_keys: keys.next().is_some_and(|first| keys.any(|it| it != first)),
        }
    }

    fn logged(&self, entry: &Entry<'_>) -> Option<&'a Logged> {
        entry.command.map(|it| &self.run.commands()[it])
    }

    /// Returns when the last printed step before entry `at` began. Steps that act on a single message don't count.
    fn previous_start(&self, at: usize) -> SimTime {
        let earlier = self.entries[..at]
            .iter()
            .rev()
            .filter(|it| !it.is_omitted && it.step.target().is_none());
        earlier.filter_map(|it| self.logged(it)).next().map_or(SimTime::ZERO, |it| it.at)
    }

    fn start(&self, at: usize) -> Start {
        let (entry, own) = (&self.entries[at], &self.entries[at].step.start);
        let is_plain = match own {
            _ if entry.step.target().is_some_and(|it| it.typed.is_none()) => false,
            Start::Quiet(gap) => *gap < LONG_GAP,
            Start::After { overlaps, .. } => overlaps.is_empty(),
            Start::Timed(_) | Start::Midway => true,
            Start::Scheduled { .. } | Start::Behind(_) => false,
        };
        match self.logged(entry) {
            _ if self.run.beginning().is_manual() => Start::WHEN_QUIET,
            _ if is_plain && !entry.has_exact_start => own.clone(),
            Some(logged) => Start::Timed(logged.at.since(self.previous_start(at))),
            None if entry.step.target().is_some() => Start::Midway,
            None => Start::right_after(),
        }
    }

    /// Returns the number of the request whose message is the target of entry `at`, counted from 1. Returns `None` if
    /// that's simply the last request before the entry.
    fn other_request(&self, at: usize) -> Option<usize> {
        let own = self.entries[at].step.target()?.request?;
        let is_request = |it: &&Entry<'_>| !it.is_omitted && it.step.command.request().is_some();
        let earlier =
            Vec::from_iter(self.entries[..at].iter().filter(is_request).map(|it| it.step.id));
        let number = earlier.iter().position(|it| *it == own)? + 1;
        (number < earlier.len()).then_some(number)
    }

    fn words(&self, at: usize) -> Vec<String> {
        let entry = &self.entries[at];
        let world = self.logged(entry).map(|it| self.run.world_at(it.after));
        if let (true, Some(last), Some(world)) = (entry.is_json, entry.command, &world) {
            let has_clocks = world.cluster().policy.has_clocks();
            let step = |it: &Logged| {
                json::or_panic(json::compact(&action_under(world.names(), &it.command, has_clocks)))
            };
            return self.run.commands()[commands_of_step(self.run.commands(), last)]
                .iter()
                .map(step)
                .collect();
        }
        let command = self.logged(entry).map_or(&entry.step.command, |it| &it.command);
        let mut context = match &world {
            Some(world) => {
                Context::new(world.names(), Style::Exact).within(world, command).of_step(entry.step)
            }
            None => Context::of_origin(entry.step),
        };
        context.names_keys = self.names_keys;
        context.change.take_if(|_| entry.is_whole);
        context.message.iter_mut().for_each(|it| it.request = self.other_request(at));
        vec![context.line(command).text()]
    }

    fn setup_parts(&self) -> Vec<SetupPart> {
        let mut all = head::parts(self.scenario, self.detail, self.omits_trees);
        let idle_rounds = head::idle_rounds(self.scenario.setup(), self.run);
        all.extend(idle_rounds.into_iter().map(|it| (SetupTopic::IdleRounds, it)));
        let values = self.values().filter(|_| self.names_values);
        all.extend(values.map(|it| (SetupTopic::Values, words::values(it))));
        let clients = &self.scenario.setup().names.clients;
        all.extend(self.lists_clients.then(|| (SetupTopic::Clients, words::clients(clients))));
        all
    }

    fn lines(&self) -> Lines {
        let mut head = head::labeled_lines(self.scenario);
        head.extend(setup_lines(&self.setup_parts()));
        let mut lines =
            Vec::from_iter(head.into_iter().chain([String::new()]).map(|it| (it, None)));
        let mut is_first = true;
        for (at, entry) in self.entries.iter().enumerate().filter(|it| !it.1.is_omitted) {
            let mut start = self.start(at);
            for line in self.words(at) {
                let mut line = started(&start, &line);
                if start == Start::Timed(SimDuration::ZERO) && entry.step.target().is_some() {
                    // "Meanwhile" alone would wait until the message is halfway.
                    line = format!(
                        "{} {}",
                        Line::new(Form::MeanwhileBy).with(Slot::Later, "0 ms").text(),
                        self.words(at).concat()
                    );
                } else if is_first
                    && start == Start::WHEN_QUIET
                    && matches!(*entry.step.command, Command::Network(_))
                {
                    // It would belong to the setup.
                    line = format!("{} {line}", Line::new(Form::Then).text());
                }
                lines.push((line, Some(at)));
                start = Start::Timed(SimDuration::ZERO);
            }
            is_first &= matches!(*entry.step.command, Command::Seed(_));
        }
        lines
    }

    /// Returns the kind of value that the printed text must declare to be parsed correctly. If the run has both numbers and
    /// carts, returns numbers, because a list is always parsed as a cart.
    fn values(&self) -> Option<ValueKind> {
        let keys = self.entries.iter().filter_map(|it| it.step.command.request()).map(|it| &it.key);
        let kinds = Vec::from_iter(keys.filter_map(|key| ValueKind::of_key(self.run, key)));
        kinds.iter().copied().find(|it| *it == ValueKind::Numbers).or(kinds.first().copied())
    }

    fn has_same_setup(&self, reading: &Reading) -> bool {
        let (mut own, read) = (self.scenario.setup().clone(), reading.scenario.setup());
        if self.omits_trees {
            own.policy.merkle_tree = read.policy.merkle_tree;
        }
        head::is_same(&own, read)
    }

    /// Adds detail to the setup's lines if reading them back gave a different setup. Returns true if it changed
    /// anything.
    fn mend_head(&mut self, reading: &Reading, lines: &Lines) -> bool {
        let (own, read) = (self.scenario.setup(), reading.scenario.setup());
        let has_error = reading.remarks.errors().any(|it| lines[it.line() - 1].1.is_none());
        // "Adds 2" could be a sum, unless the setup says that the values are carts.
        let bad_steps = reading.remarks.errors().filter_map(|it| lines[it.line() - 1].1);
        let mut bad_changes = bad_steps.filter_map(|at| self.entries[at].step.cart_change());
        let has_bad_add = bad_changes.any(|it| !it.added.is_empty());
        let other_key =
            |it: &Entry<'_>| it.step.command.request().is_some_and(|it| it.key != reading.key);
        if !self.lists_clients
            && !own.names.clients.is_empty()
            && own.names.clients != read.names.clients
        {
            self.lists_clients = true;
        } else if !self.names_values
            && self.values().is_some_and(|it| it != reading.values || has_bad_add)
        {
            self.names_values = true;
        } else if self.detail < Detail::Json && (has_error || !self.has_same_setup(reading)) {
            self.detail = match self.detail {
                Detail::Words => Detail::WithPlaces,
                Detail::WithPlaces => Detail::WithTokens,
                Detail::WithTokens => Detail::WithRing,
                Detail::WithRing | Detail::Json => Detail::Json,
            };
        } else if !self.names_keys && self.entries.iter().any(other_key) {
            self.names_keys = true;
        } else {
            return false;
        }
        true
    }

    /// Handles each step whose printed line fails to parse: prints the step as JSON instead, or omits it if its JSON fails
    /// too. Returns true if there were any such steps.
    fn mend_errors(&mut self, reading: &Reading, lines: &Lines) -> bool {
        let mut bad =
            Vec::from_iter(reading.remarks.errors().filter_map(|it| lines[it.line() - 1].1));
        bad.dedup();
        for (order, at) in bad.iter().enumerate() {
            let entry = &mut self.entries[*at];
            let has_json = entry.command.is_some() && entry.step.target().is_none();
            // A later error in JSON may only follow from the first.
            entry.is_omitted = !has_json || entry.is_json && order == 0;
            entry.is_json = has_json;
        }
        !bad.is_empty()
    }

    fn action(run: &History, index: usize) -> Option<(SimTime, format::Action)> {
        let logged = run.commands().get(index)?;
        Some((logged.at, action_under(run.edge_world().names(), &logged.command, true)))
    }

    fn first_difference(&self, again: &History) -> Option<usize> {
        let count = self.run.commands().len().max(again.commands().len());
        // Commands that differ in a cart's order are equal, but give other fingerprints.
        (0..count).find(|it| Self::action(self.run, *it) != Self::action(again, *it))
    }

    /// Adds detail to a printed step that didn't replay correctly. `again` is the replay of the printed text, and it
    /// differs from the original run at command `index`. `culprit` is the index of the entry that produced the differing
    /// command. Returns false if there's no more detail to try.
    fn mend_step(
        &mut self,
        index: usize,
        again: &History,
        culprit: Option<usize>,
        is_last_try: bool,
    ) -> bool {
        if let Some(entry) =
            culprit.map(|at| &mut self.entries[at]).filter(|it| it.command.is_none())
        {
            entry.is_omitted = true;
            return true;
        }
        let owner = self
            .entries
            .iter()
            .enumerate()
            .filter(|it| it.1.command >= Some(index))
            .min_by_key(|it| it.1.command);
        let Some(at) =
            owner.filter(|it| !it.1.is_omitted && !self.run.beginning().is_manual()).map(|it| it.0)
        else {
            return false;
        };
        let [own, other] = [self.run, again].map(|it| Self::action(it, index).map(|it| it.1));
        let skipped =
            self.entries[..at].iter().rposition(|it| it.command.is_none() && !it.is_omitted);
        let last = if is_last_try { self.entries.len() } else { at + 1 };
        let (entry, is_message) = (&self.entries[at], self.entries[at].step.target().is_some());
        let (needs_json, needs_start) =
            (own != other && !entry.is_json && !is_message, !entry.has_exact_start);
        match skipped {
            _ if needs_json
                && !entry.is_whole
                && entry.step.cart_change().is_some()
                && !is_last_try =>
            {
                self.entries[at].is_whole = true;
            }
            _ if needs_json || needs_start => {
                for entry in self.entries[at..last].iter_mut().filter(|it| it.command.is_some()) {
                    entry.is_json |= (needs_json || is_last_try) && entry.step.target().is_none();
                    entry.has_exact_start |= !needs_json || is_last_try;
                }
            }
            // Even a skipped step takes its turn.
            Some(skipped) => self.entries[skipped].is_omitted = true,
            None => return false,
        }
        true
    }
}

/// What a printed line stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Owner {
    Setup,
    Step(StepId),
    /// The teacher's line with this index.
    Teacher(usize),
}

/// Puts each of `lines` above the first printed step that follows it in `story`.
fn insert_teacher_lines(printed: &mut Vec<(String, Owner)>, lines: &[TeacherLine], story: &Story) {
    for (at, line) in lines.iter().enumerate() {
        let follows = |(_, owner): &(String, Owner)| matches!(owner, Owner::Step(id) if story.index_of(*id) >= Some(line.after));
        let indent = if line.label == LineLabel::Answer { "  " } else { "" };
        let place = printed.iter().position(follows).unwrap_or(printed.len());
        let text = spoken::typed(line.label, &line.text.replace(char::is_control, " "));
        let line = TeacherLine { text, ..*line };
        printed.insert(place, (format!("{indent}{line}"), Owner::Teacher(at)));
    }
}
