//! Rules that the real system runs, and that its preset leaves off.

use super::preset;

pub(crate) const SWITCH_ON: &str = "Switch it on";
#[cfg(target_arch = "wasm32")]
pub(crate) const SWITCH_GOSSIP_ON: &str = "Switch gossip on";

#[cfg(target_arch = "wasm32")]
pub(crate) fn note(preset_name: &str) -> String {
    format!("We switched it off. The real {} runs it.", preset(preset_name).0)
}

pub(crate) fn no_repair(preset_name: &str) -> String {
    let system = preset(preset_name).0;
    format!(
        "No repair will come by itself: we switched anti-entropy off. The real {system} runs it."
    )
}
