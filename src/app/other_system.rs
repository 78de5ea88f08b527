//! Replays the run on another system, next to itself.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::app::Tone;
use crate::app::forms::cluster::refusal;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::other_system::OtherSystem;
use crate::dynamo::policy::PRESETS;
use crate::text::log;

/// Lists the systems that the run can be replayed on. A run without commands has none.
pub(crate) fn other_systems(run: &OpenRun) -> Vec<&'static str> {
    let is_offered = !run.document.history().commands().is_empty() && !run.mode.is_lesson();
    let names = PRESETS.iter().map(|preset| preset.name);
    names.filter(|name| is_offered && *name != run.document.header().preset).collect()
}

/// Starts to replay the run on the system `preset`, beside itself.
pub(super) fn replay_on(run: &mut OpenRun, preset: &'static str, outbox: &mut Outbox) {
    run.return_from_visit();
    run.playback.pause();
    run.overlays.why = None;
    let selection = run.selection.without_picks();
    match OtherSystem::new(
        run.document.header(),
        run.document.history(),
        run.document.time(),
        preset,
        selection,
    ) {
        Ok(replay) => {
            run.overlays.other_system.insert(Box::new(replay)).build(run.document.history())
        }
        Err(_) if run.document.header().setup.data_centers.is_some() => {
            outbox.notify(Tone::Warning, log::CENTERS_NEED_CASSANDRA);
        }
        Err(problem) => outbox.notify(Tone::Error, refusal(&problem)),
    }
}
