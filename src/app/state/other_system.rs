//! The current run, replayed on another system.

use super::header::Header;
use super::side_by_side::{Replay, SideBySide, Summary};
use crate::depiction::SkippedStep;
use crate::projection::{Selection, systems};
use crate::scenario::{self, Problem, Scenario};
use crate::sim::history::{BranchId, History};
use crate::sim::trace::Trace;
use crate::sim::translator::{CommandFeed, Rules};
use crate::sim::world::World;
use crate::text::page::other_system as words;
use crate::time::SimTime;
use std::collections::VecDeque;
use std::rc::Rc;

const SLICE_STEPS: u32 = 500;
/// The cost of translating one command, in simulation steps, when the run is replayed on another system. Translating can
/// replay the original run from a checkpoint.
const COMMAND_STEPS: u32 = 20;

#[derive(Debug)]
pub(in crate::app) struct OtherSystem {
    /// The preset of the current run, then the preset that it's replayed on.
    pub presets: [&'static str; 2],
    /// The scenario that sets up the other system, without any steps.
    pub scenario: Scenario,
    /// The branch that is replayed, and its number of commands. If either changes, the replay ends.
    pub run: (BranchId, usize),
    pub command_feed: CommandFeed,
    pub sides: SideBySide,
    /// The notes about the replay on the other system. Like `skipped`, it's empty until both runs are complete.
    pub notes: Rc<[Rc<str>]>,
    pub skipped: Rc<[SkippedStep]>,
}

impl OtherSystem {
    /// Prepares to replay the whole current branch of `run`, at least until `now`.
    pub fn new(
        header: &Header,
        run: &History,
        now: SimTime,
        preset: &'static str,
        selection: Selection,
    ) -> Result<Self, Problem> {
        let rules = Rules::new(header.preset, preset);
        let mut incompatibilities = Vec::new();
        let policy = rules.start(
            &header.setup.policy,
            header.setup.names.nodes.len(),
            &mut incompatibilities,
        );
        let scenario =
            scenario::blank_on_system(header.scenario(), preset, &policy, &selection.key)?;
        let end = now.max(run.edge_world().now());
        let runs = [
            Replay::of(run, end, History::new(&header.setup)),
            Replay::new(History::new(scenario.setup()), VecDeque::new()),
        ];
        Ok(Self {
            presets: [header.preset, preset],
            scenario,
            run: (run.current(), run.commands().len()),
            command_feed: CommandFeed::new([header.preset, preset], &incompatibilities),
            sides: SideBySide::new(runs, end, selection),
            notes: Rc::default(),
            skipped: Rc::default(),
        })
    }

    /// Plays a little more of the original run and of its replay on the other system. Once both are complete, prepares
    /// their comparison.
    pub fn build(&mut self, run: &History) {
        let is_built = self.sides.runs[0].build(self.sides.end, SLICE_STEPS);
        if !(self.build_other(run) && is_built) {
            return;
        }
        // The slower system gets the time to answer its last requests.
        let answering = self.sides.runs.iter().filter_map(|it| answered_at(&it.history)).max();
        match answering {
            Some(end) => {
                self.sides.end = end;
                self.build(run);
            }
            None => self.summarize(),
        }
    }

    /// Plays one slice of the replay on the other system. Returns true if that replay has reached its end.
    fn build_other(&mut self, run: &History) -> bool {
        let other = &mut self.sides.runs[1];
        let mut steps = other.slice(SLICE_STEPS);
        while steps > 0 {
            let due = self.command_feed.next_at(run).filter(|_| !other.history.is_full());
            if other.step(due.unwrap_or(self.sides.end)) {
                steps -= 1;
            } else if let Some(at) = due {
                let command = self.command_feed.translate(run, &other.history);
                command.into_iter().for_each(|command| _ = other.history.act(at, command));
                steps = steps.saturating_sub(COMMAND_STEPS);
            } else {
                break;
            }
        }
        other.cache.ledger(&other.history);
        steps > 0
    }

    fn summarize(&mut self) {
        let SideBySide { runs, selection, summary, now, end, differing, .. } = &mut self.sides;
        let sides = runs.each_mut().map(|Replay { history, cache, .. }| systems::Side {
            ledger: cache.ledger(history),
            history,
        });
        let both = systems::Both {
            presets: self.presets,
            sides,
            counterparts: &self.command_feed.ops,
            remarks: &self.command_feed.remarks,
        };
        self.notes = both.notes(&selection.key).into();
        self.skipped = both.skipped().into();
        let (difference, counterparts) = both.first_difference().unzip();
        *differing = counterparts.unwrap_or_default();
        *summary = Some(Summary {
            change: words::title(self.presets[1]).into(),
            difference,
            outcomes: both.outcomes(),
        });
        *now = *end;
        self.sides.draw();
    }

    /// Returns how far both runs have played, as a percentage of the simulated time to play.
    pub fn percent(&self) -> u64 {
        let played = self.sides.runs.iter().map(|run| run.history.edge_world().now().as_us());
        played.min().unwrap_or(0) * 100 / self.sides.end.as_us().max(1)
    }
}

/// Returns the time by which the clients' pending requests will have ended, ignoring the shoppers' background traffic.
/// Returns `None` if none is pending. Also returns `None` if messages are held, since the requests would then only time
/// out.
fn answered_at(run: &History) -> Option<SimTime> {
    let is_waiting =
        |world: &World| world.clients().iter().any(|client| !client.pending.is_empty());
    let mut world = World::clone(run.world());
    if !is_waiting(&world) || world.held().next().is_some() || run.is_full() {
        return None;
    }
    while is_waiting(&world) {
        world.step(&mut Trace::new())?;
    }
    Some(world.now())
}
