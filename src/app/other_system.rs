//! Replays the run on another system, next to itself.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::app::forms::cluster::refusal;
use crate::app::model::Model;
use crate::app::state::header::Header;
use crate::app::state::other_system::OtherSystem;
use crate::app::{ReplayMsg, Tone};
use crate::dynamo::policy::PRESETS;
use crate::projection::systems;
use crate::scene::SystemReplay;
use crate::text::log;
use crate::text::page::other_system as words;
use std::rc::Rc;

impl Model {
    /// Returns the titles, totals and notes that the side-by-side view shows for a replay on another system.
    pub(crate) fn system_replay(&self) -> Option<SystemReplay> {
        let it = self.other_system.as_deref()?;
        let worlds = it.sides.runs.each_ref().map(|run| &**run.history.world());
        let is_built = it.sides.scene.is_some();
        let has_traffic = it.sides.runs[0].history.edge_world().shop().is_some();
        Some(SystemReplay {
            presets: it.presets,
            percent: it.percent(),
            titles: systems::titles(it.presets, worlds),
            totals: if is_built && has_traffic { systems::totals(worlds) } else { Vec::new() },
            notes: Rc::clone(&it.notes),
            skipped: Rc::clone(&it.skipped),
        })
    }

    /// Lists the systems that the run can be replayed on. A run without commands has none.
    pub(crate) fn other_systems(&self) -> Vec<&'static str> {
        let is_offered = !self.history.commands().is_empty() && !self.is_in_lesson();
        let names = PRESETS.iter().map(|preset| preset.name);
        names.filter(|name| is_offered && *name != self.header.preset).collect()
    }

    pub(crate) fn shows_other_system(&self) -> bool {
        self.other_system.is_some()
    }

    /// Starts a replay on another system, or makes that replay the current run. Returns true if the current run was
    /// replaced.
    pub(in crate::app) fn update_replay(&mut self, msg: ReplayMsg) -> bool {
        match msg {
            ReplayMsg::On(preset) if self.other_systems().contains(&preset) => {
                self.replay_on(preset)
            }
            ReplayMsg::On(_) => {}
            ReplayMsg::Continue => return self.continue_on_other_system(),
        }
        false
    }

    fn replay_on(&mut self, preset: &'static str) {
        self.return_from_visit();
        self.pause();
        self.why = None;
        let selection = self.selection.without_picks();
        match OtherSystem::new(&self.header, &self.history, self.time, preset, selection) {
            Ok(replay) => self.other_system.insert(Box::new(replay)).build(&self.history),
            Err(_) if self.header.setup.data_centers.is_some() => {
                self.notify(Tone::Warning, log::CENTERS_NEED_CASSANDRA);
            }
            Err(problem) => self.notify(Tone::Error, refusal(&problem)),
        }
    }

    fn continue_on_other_system(&mut self) -> bool {
        let Some(it) = self.other_system.take_if(|it| it.sides.scene.is_some()) else {
            return false;
        };
        let OtherSystem { presets: [_, preset], scenario, sides, .. } = *it;
        let ([_, other], key) = (sides.runs, sides.selection.key);
        self.replace(Header::of(scenario), other.history);
        self.seek_to(sides.end);
        self.select_key(key);
        self.editor.recall_carts(&self.history, self.time);
        self.close_panels();
        self.notify(Tone::Information, words::continued(preset, self.has_replaced_run()));
        true
    }
}
