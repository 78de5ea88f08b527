//! Compare settings: runs the replays between frames, and notices when their table is out of date.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::{CompareMsg, Panel, Tone};
use crate::check::sweep::Sweep;
use crate::depiction::SettingsTable;
use crate::projection::compare;
use crate::text::page::compare::MANUAL;
use std::rc::Rc;
#[cfg(any(target_arch = "wasm32", test))]
use {
    crate::check::sweep::Setting,
    crate::sim::command::Command,
    crate::sim::history::{History, Logged},
};

/// How much work the replays do in each frame, in steps. This many take about 10 ms in a browser.
const STEPS_IN_A_FRAME: u32 = 3_500;

#[derive(Debug)]
pub(super) struct Compare {
    sweep: Sweep,
    preset: &'static str,
    table: Rc<SettingsTable>,
    is_canceled: bool,
    /// The run's [`essentials`] when the replays began: its commands, except those that change only R and W.
    #[cfg(any(target_arch = "wasm32", test))]
    essentials: Vec<Logged>,
}

impl Compare {
    pub(super) fn is_running(&self) -> bool {
        !self.is_canceled && !self.sweep.is_done()
    }

    fn work(&mut self) {
        let finished = self.sweep.tallies.len();
        self.sweep.advance(STEPS_IN_A_FRAME);
        if self.sweep.tallies.len() > finished {
            self.table = Rc::new(compare::table(&self.sweep, self.preset));
        }
    }

    #[cfg(any(target_arch = "wasm32", test))]
    fn current_cell(&self, world: &crate::sim::world::World) -> Option<usize> {
        let own = Setting::of(world.cluster().policy.quorum);
        self.table.cells.iter().position(|cell| cell.setting == own)
    }

    #[cfg(any(target_arch = "wasm32", test))]
    fn is_outdated(&self, history: &History) -> bool {
        !essentials(history).eq(&self.essentials)
    }
}

/// Lists the run's commands, except those that change only R and W.
#[cfg(any(target_arch = "wasm32", test))]
fn essentials(history: &History) -> impl Iterator<Item = &Logged> {
    let mut before = history.beginning().cluster().policy.clone();
    history.commands().iter().filter(move |logged| {
        let Command::Set(policy) = &*logged.command else { return true };
        before.quorum.r = policy.quorum.r;
        before.quorum.w = policy.quorum.w;
        // A single leader's N follows its members, without such a command.
        before.count_replicas(policy.quorum.n.into());
        std::mem::replace(&mut before, (**policy).clone()) != **policy
    })
}

#[cfg(target_arch = "wasm32")]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum CompareState {
    #[default]
    Idle,
    Running {
        percent: u32,
    },
    Canceled,
    Done,
}

#[cfg(target_arch = "wasm32")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ComparePanel {
    pub state: CompareState,
    pub table: Option<Rc<SettingsTable>>,
    /// The index of the table's cell whose R and W are in force at the playhead.
    pub current: Option<usize>,
    pub is_outdated: bool,
}

#[cfg(target_arch = "wasm32")]
impl ComparePanel {
    pub(crate) fn of(run: &OpenRun) -> Self {
        let Some(compare) = &run.compare else { return Self::default() };
        let state = match compare.sweep.is_done() {
            true => CompareState::Done,
            false if compare.is_canceled => CompareState::Canceled,
            false => CompareState::Running { percent: compare.sweep.percent_done() },
        };
        Self {
            state,
            table: Some(Rc::clone(&compare.table)),
            current: compare.current_cell(run.document.world()),
            is_outdated: compare.is_outdated(run.document.history()),
        }
    }
}

impl OpenRun {
    /// Starts, advances or cancels the replays, or applies a cell's setting to the run. Returns true if the run
    /// changed.
    pub(super) fn update_compare(&mut self, msg: CompareMsg, outbox: &mut Outbox) -> bool {
        match (msg, self.compare.as_deref_mut()) {
            (CompareMsg::Start, _) => self.start_compare(outbox),
            (CompareMsg::Work, Some(compare)) if compare.is_running() => compare.work(),
            (CompareMsg::Cancel, Some(compare)) => compare.is_canceled = true,
            (CompareMsg::Use(cell), Some(compare)) => {
                let setting = compare.table.cells.get(cell).map(|cell| cell.setting);
                return setting.is_some_and(|it| {
                    self.commander(outbox).set_policy(|policy| it.apply_to(policy))
                });
            }
            _ => {}
        }
        false
    }

    fn start_compare(&mut self, outbox: &mut Outbox) {
        let Some(sweep) = Sweep::new(self.document.history()) else {
            return outbox.notify(Tone::Warning, MANUAL);
        };
        self.close_panels();
        self.panel = Panel::Compare;
        self.overlays.why = None;
        self.compare = Some(Box::new(Compare {
            table: Rc::new(compare::table(&sweep, self.document.header().preset)),
            sweep,
            preset: self.document.header().preset,
            is_canceled: false,
            #[cfg(any(target_arch = "wasm32", test))]
            essentials: essentials(self.document.history()).cloned().collect(),
        }));
    }
}
