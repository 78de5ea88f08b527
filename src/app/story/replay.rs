//! Replays an edited story as a new branch, and compares it with the run as it was.

use super::{EVENTS_MAX, overriding_step};
use crate::app::sequence::{Scroll, SequenceMsg};
use crate::app::state::editions::{Edit, KeptStory, Summary};
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::side_by_side::{self, Replay, SideBySide};
use crate::app::time_travel::travel::Destination;
use crate::app::{Model, Tone};
use crate::check::contrast::{Contrast, Ending};
use crate::check::findings::lost_requests;
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Policy;
use crate::limits::BRANCHES_MAX;
use crate::projection::systems;
use crate::scene::OldArrival;
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::story::{Author, Fate, PlayedStory, StepId, Stop, Story, with_replies};
use crate::text::log;
use crate::text::page::{change, setup as words, steps};
use crate::text::why::Wording;
use crate::time::SimTime;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// The run that an edit starts from, with all its results.
pub(in crate::app) struct Original {
    pub run: History,
    pub played: PlayedStory,
}

/// The name of an edit to the run, and the place to show after the run is replayed.
pub(in crate::app) struct Description {
    /// The edit's name, used for Undo and for the new branch.
    name: String,
    /// The changed setting's old value, as text. Only set for an edit of the setup.
    pub was: Option<String>,
    /// The setup's rules before the edit. `None` if the edit switches to another system.
    pub old_rules: Option<Policy>,
    /// True if the edit changes the setup rather than a step. The text that reports the edit then begins with `name`.
    pub is_of_setup: bool,
    pub message: Option<(Rc<Flight>, Fate, Option<OldArrival>)>,
    pub from_now: Option<Command>,
    /// The step to show after the replay: the playhead moves to its start. With `None`, the playhead moves to the run's
    /// end.
    pub shown: Option<StepId>,
    /// True if the page doesn't report how the replay differs from the old run, such as when a step is added at the end.
    pub is_unspoken: bool,
}

/// A story's new run, and how to show it.
pub(super) struct Replayed {
    pub run: History,
    pub played: PlayedStory,
    pub header: Rc<Header>,
    pub stop: Stop,
    pub summary: Summary,
}

impl Description {
    pub fn new(name: String) -> Self {
        Self {
            name,
            was: None,
            old_rules: None,
            is_of_setup: false,
            message: None,
            from_now: None,
            shown: None,
            is_unspoken: false,
        }
    }

    pub fn of_setup(difference: String) -> Self {
        Self { is_of_setup: true, ..Self::new(difference) }
    }
}

impl Model {
    /// Copies the current branch and its list of steps, as the starting point of an edit. The unplayed parts of a lecture
    /// scene are left out, so that they stay a surprise.
    pub(in crate::app) fn original(&self) -> Option<Original> {
        let run = match self.has_unplayed_cue() && self.has_cue_ahead() {
            true => self.history.aside(),
            false => self.history.copy_of(self.history.position())?,
        };
        let is_by_hand = run.world().held().next().is_some();
        let run = if is_by_hand { run } else { with_replies(run) };
        let mut story = self.story_of(&run);
        // A message can be changed in a run whose steps can't.
        if story.commands < run.commands().len() {
            Rc::make_mut(&mut story).record(&run, run.commands().len(), Author::File);
        }
        let played = story.until_end_of(&run, &self.header.setup);
        Some(Original { run, played })
    }

    /// Replays the steps in `story` with the setup from `header`, and shows the new run. Returns `None` and keeps the
    /// current run if nothing changed or the replay is too long.
    pub(in crate::app) fn replay_story(
        &mut self,
        original: &Original,
        mut story: Story,
        header: Rc<Header>,
        description: Description,
    ) -> Option<()> {
        (story.preset, story.setup) = (header.preset, header.setup.clone());
        if story == original.played.story {
            return None;
        }
        let (run, played) = story.play(2 * EVENTS_MAX.max(original.run.edge().0));
        if run.is_full() {
            let wait = run.edge_world().wait_progress().map(|it| steps::wait_too_long(it.1));
            self.notify(Tone::Error, wait.as_deref().unwrap_or(steps::TOO_LONG));
            return None;
        }
        let shown =
            description.shown.and_then(|id| played.step(id)?.command).map(|it| &run.commands()[it]);
        let end = Stop { at: played.ends_at, cursor: run.edge() };
        let stop = shown.map_or(end, |it| Stop { at: it.at, cursor: Cursor(it.after.0 + 1) });
        let scroll = self
            .scroll
            .and_then(|it| it.offset(&self.history))
            .filter(|_| description.message.is_some());
        let summary = match description.is_unspoken {
            true => Summary::unspoken(description.name.into(), played.ends_at),
            false => summarize(original, (&run, &played), description),
        };
        self.show_replay(Replayed { run, played, header, stop, summary })?;
        // A changed arrow stays in sight.
        self.scroll = scroll.and_then(|it| Scroll::after(SequenceMsg::ScrollTo(it), &self.history));
        Some(())
    }

    /// Shows the replayed run as a new branch. Undo leads back to the old one.
    pub(super) fn show_replay(&mut self, replayed: Replayed) -> Option<()> {
        let Replayed { run, played, header, stop, summary } = replayed;
        let story = KeptStory::new(Rc::new(played), run.commands());
        let Some(before) = self.travel(Destination::Replay { run: Box::new(run), header, stop })
        else {
            self.notify(Tone::Warning, log::no_more_branches(BRANCHES_MAX));
            return None;
        };
        // The next action plays on.
        self.playback.hold();
        self.undone.clear();
        self.notices.withdraw(Topic::Branches);
        self.notices.withdraw(Topic::Time);
        self.scroll = None;
        self.name_branch(&log::branch_with(&summary.name));
        self.steps.open.take_if(|id| story.played.step(*id).is_none());
        self.editions.describe(&self.history, Edit { story, before, summary });
        self.steps.story.take();
        Some(())
    }

    pub(super) fn compare_with_last_edition(&mut self) -> Option<()> {
        let edit = Rc::clone(self.editions.last_action(&self.history)?);
        let mut old = with_replies(self.history.copy_of(edit.before.position)?);
        // A setting after the last request affected nothing, and its headline would misname the run.
        let is_setting = |it: &Logged| matches!(*it.command, Command::Set(_) | Command::Network(_));
        while old.commands().last().is_some_and(is_setting) && old.retract() {}
        let new = self.history.copy_of(self.history.position())?;
        let presets = [
            self.editions.header(self.history.root_of(edit.before.position)?)?.preset,
            self.header.preset,
        ];
        let end = old.world().now().max(new.world().now());
        let selection = self.selection.without_picks();
        let mut sides =
            SideBySide::new([old, new].map(|it| Replay::new(it, VecDeque::new())), end, selection);
        let runs = sides.runs.each_mut().map(|Replay { history, cache, .. }| systems::Side {
            ledger: cache.ledger(history),
            history,
        });
        let both = systems::Both {
            presets,
            sides: runs,
            counterparts: &edit.summary.counterparts,
            remarks: &[],
        };
        let (difference, counterparts) = both.first_difference().unzip();
        let summary = side_by_side::Summary {
            change: words::SIDES_TITLE.into(),
            difference,
            outcomes: both.outcomes(),
        };
        (sides.differing, sides.summary) = (counterparts.unwrap_or_default(), Some(summary));
        sides.draw();
        self.pause();
        self.why = None;
        self.steps.sides = Some(Box::new(sides));
        Some(())
    }
}

fn lost_in(ending: &Ending<'_>) -> BTreeSet<OpId> {
    let mut keys = BTreeSet::new();
    keys.extend(ending.ledger.iter().map(|it| it.key));
    let mut lost = BTreeSet::new();
    lost.extend(keys.into_iter().flat_map(|key| lost_requests(&ending.ledger, ending.world, key)));
    lost
}

fn result(ending: &Ending<'_>, op: OpId, lost: &BTreeSet<OpId>) -> String {
    let words = Wording::new(ending.world, &ending.ledger);
    steps::result(words, op, ending.world, lost.contains(&op)).0
}

/// One side of a before-and-after comparison of an edit: a run, with its steps and its lost writes.
struct Side<'a> {
    played: &'a PlayedStory,
    ending: &'a Ending<'a>,
    lost: &'a BTreeSet<OpId>,
}

impl Side<'_> {
    /// Returns the result to show for the request in step `id`, or `None` if this run has no such step.
    fn result_of(&self, id: StepId) -> Option<String> {
        Some(
            self.played
                .step(id)?
                .op
                .map_or_else(|| steps::SKIPPED.to_owned(), |op| result(self.ending, op, self.lost)),
        )
    }
}

/// Describes the first request whose result differs between the `old` and the `new` run. `run` is the new one.
fn first_change([old, new]: [Side<'_>; 2], run: &History) -> Option<String> {
    let mut requests = new.played.iter().filter(|it| it.0.command.request().is_some());
    requests.find_map(|(step, played)| {
        let results = [old.result_of(step.id)?, new.result_of(step.id)?];
        let numbered = |index| {
            run.commands().iter().take(index + 1).filter(|it| it.command.is_numbered()).count()
        };
        let (command, names) = played.command.map_or((&step.command, &step.origin.names), |it| {
            (&run.commands()[it].command, run.edge_world().names())
        });
        let name = log::command_name(names, command, None);
        (results[0] != results[1])
            .then(|| change::changed_result(&name, played.command.map(numbered), &results))
    })
}

fn summarize(
    original: &Original,
    (run, played): (&History, &PlayedStory),
    description: Description,
) -> Summary {
    let (mut old, new) = (Ending::of(&original.run), Ending::of(run));
    let (mut counterparts, mut old_results, mut kept) =
        (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
    let (was_lost, is_lost) = (lost_in(&old), lost_in(&new));
    for (step, before) in original.played.iter() {
        let (Some(op), Some(now)) =
            (before.op.filter(|it| old.ledger.get(*it).is_some()), played.step(step.id))
        else {
            continue;
        };
        old_results.insert(step.id, result(&old, op, &was_lost).into());
        counterparts.extend(now.op.map(|counterpart| (op, counterpart)));
        kept.insert(op, now.op);
    }
    let is_lost_again = |op: &OpId| was_lost.iter().any(|it| counterparts.get(it) == Some(op));
    let has_new_loss = description.message.is_none() && !is_lost.iter().all(is_lost_again);
    old.counterparts = Some(kept);
    let contrast = old.contrast(&new);
    let last = new.ledger.iter().next_back().map(|it| it.op);
    let changed = match contrast {
        Contrast::Answer { op, .. } | Contrast::Version { op, .. } => {
            counterparts.get(&op).copied()
        }
        _ => description.message.as_ref().and(last),
    };
    // The picture shows the end, where the result of an earlier step would pass for the last one's.
    let changed = changed.filter(|op| description.message.is_some() || Some(*op) == last);
    let comparison = match &description.message {
        Some((flight, fate, _)) => change::comparison(&contrast, &old, flight, fate),
        None => {
            let sides = [
                Side { played: &original.played, ending: &old, lost: &was_lost },
                Side { played, ending: &new, lost: &is_lost },
            ];
            first_change(sides, run).unwrap_or_else(|| {
                let of_data = old.contrast_of_data(&new);
                change::beyond_results(of_data.as_ref().unwrap_or(&contrast), &old)
            })
        }
    };
    let overridden = description.old_rules.as_ref().and_then(|it| overriding_step(it, run));
    let comparison = Vec::from_iter(overridden.into_iter().chain([comparison])).join(" ");
    let comparison = if description.is_of_setup {
        words::replayed(&description.name, &comparison)
    } else {
        comparison
    };
    let decided = new.ledger.iter().filter_map(|it| it.completed_at);
    let last_step = run.commands().last().filter(|_| description.message.is_none()).map(|it| it.at);
    let has_steps = !original.played.steps.is_empty() && !played.steps.is_empty();
    Summary {
        sides: words::sides(description.was.as_deref(), &description.name, description.is_of_setup)
            .map(Into::into),
        name: description.name.into(),
        comparison: has_steps.then(|| comparison.into()),
        ending: decided.chain(last_step).fold(SimTime::ZERO, Ord::max)..=played.ends_at,
        request: changed,
        has_new_loss,
        old_arrival: description.message.and_then(|it| it.2),
        old_results,
        counterparts,
        from_now: description.from_now,
    }
}
