//! Replays an edited story as a new branch, and compares it with the run as it was.

use super::overriding_step;
use super::teacher_lines::follow;
use crate::app::Tone;
use crate::app::document::editions::Summary;
use crate::app::document::{Edit, Replayed};
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::sequence::{Scroll, SequenceMsg};
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::side_by_side::{self, Replay, SideBySide};
use crate::app::time_travel::travel::Reviser;
use crate::check::contrast::{Contrast, Ending};
use crate::check::findings::lost_requests;
use crate::dynamo::ids::OpId;
use crate::dynamo::policy::Policy;
use crate::projection::systems;
use crate::scenario::TeacherLine;
use crate::scene::OldArrival;
use crate::sim::command::Command;
use crate::sim::flight::Flight;
use crate::sim::history::{Cursor, History, Logged};
use crate::sim::story::{EVENTS_MAX, Fate, PlayedStory, StepId, Stop, Story, with_replies};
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
    pub header: Rc<Header>,
}

/// An edited story that is yet to be played.
pub(in crate::app) struct Revised {
    pub story: Story,
    pub header: Rc<Header>,
    pub description: Description,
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
    /// The teacher's lines after the edit. With `None`, they follow their steps.
    pub lines: Option<Vec<TeacherLine>>,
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
            lines: None,
        }
    }

    pub fn of_setup(difference: String) -> Self {
        Self { is_of_setup: true, ..Self::new(difference) }
    }
}

impl Original {
    /// Returns `story` as an edit that leaves the setup alone.
    pub(in crate::app) fn revised(&self, story: Story, description: Description) -> Revised {
        Revised { story, header: Rc::clone(&self.header), description }
    }

    /// Plays the edited story, and compares it with this run. Returns `None` if nothing changed or the replay is too long.
    /// `open` is the place of the teacher's line whose row is open.
    fn replay(
        &self,
        revised: Revised,
        open: Option<usize>,
        outbox: &mut Outbox,
    ) -> Option<Replayed> {
        let Revised { mut story, mut header, mut description } = revised;
        let followed = || follow(self.header.lines(), [&self.played.story, &story], open);
        let lines = description.lines.take().unwrap_or_else(followed);
        if header.lines() != lines {
            header = Rc::new(header.with_lines(lines));
        }
        (story.preset, story.setup) = (header.preset, header.setup.clone());
        if story == self.played.story && header.lines() == self.header.lines() {
            return None;
        }
        let (run, played) = story.play(2 * EVENTS_MAX.max(self.run.edge().0));
        if run.is_full() {
            let wait = run.edge_world().wait_progress().map(|it| steps::wait_too_long(it.1));
            outbox.notify(Tone::Error, wait.as_deref().unwrap_or(steps::TOO_LONG));
            return None;
        }
        let shown =
            description.shown.and_then(|id| played.step(id)?.command).map(|it| &run.commands()[it]);
        let end = Stop { at: played.ends_at, cursor: run.edge() };
        let stop = shown.map_or(end, |it| Stop { at: it.at, cursor: Cursor(it.after.0 + 1) });
        let summary = match description.is_unspoken {
            true => Summary::unspoken(description.name.into(), played.ends_at),
            false => summarize(self, (&run, &played), description),
        };
        Some(Replayed { run, played, header, stop, summary })
    }
}

impl Reviser<'_> {
    /// Plays `revised`, an edit of `original`, and shows the new run. Returns `None` if the current run stays.
    pub(in crate::app) fn replay_story(
        &mut self,
        original: &Original,
        revised: Revised,
    ) -> Option<()> {
        let scroll = self.run.scroll.and_then(|it| it.offset(self.run.document.history()));
        let scroll = if revised.description.message.is_some() { scroll } else { None };
        let replayed = original.replay(revised, self.run.open_line_place(), self.outbox)?;
        self.show_replay(replayed)?;
        // A changed arrow stays in sight.
        self.run.scroll = scroll
            .and_then(|it| Scroll::after(SequenceMsg::ScrollTo(it), self.run.document.history()));
        Some(())
    }

    /// Shows the replayed run as a new branch. Undo leads back to the old one.
    pub(super) fn show_replay(&mut self, replayed: Replayed) -> Option<()> {
        let open = self.run.steps.open.filter(|id| replayed.played.step(*id).is_some());
        if !self.travel(Edit::Replay(Box::new(replayed))) {
            return None;
        }
        // The next action plays on.
        self.run.playback.hold();
        self.outbox.notices.withdraw(Topic::Branches);
        self.outbox.notices.withdraw(Topic::Time);
        self.run.scroll = None;
        self.run.steps.open = open;
        (self.run.steps.open_line, self.run.steps.question_place) = (None, None);
        Some(())
    }
}

/// Returns the run before and after its last edit, side by side.
pub(in crate::app) fn beside_last_edition(run: &OpenRun) -> Option<SideBySide> {
    let edit = Rc::clone(run.document.editions().last_action(run.document.history())?);
    let mut old = with_replies(run.document.history().copy_of(edit.before.position)?);
    // A setting after the last request affected nothing, and its headline would misname the run.
    let is_setting = |it: &Logged| matches!(*it.command, Command::Set(_) | Command::Network(_));
    while old.commands().last().is_some_and(is_setting) && old.retract() {}
    let new = run.document.history().copy_of(run.document.history().position())?;
    let presets = [
        run.document
            .editions()
            .header(run.document.history().root_of(edit.before.position)?)?
            .preset,
        run.document.header().preset,
    ];
    let end = old.world().now().max(new.world().now());
    let selection = run.selection.without_picks();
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
    Some(sides)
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
