//! The words for watching one of the shop's visits.

use crate::sim::traffic::Fate;

#[cfg(target_arch = "wasm32")]
pub(crate) const BACK: &str = "Back to the shop";
#[cfg(target_arch = "wasm32")]
pub(crate) const AGAIN: &str = "Replay";

pub(crate) fn watching(fate: Fate, cart: &str) -> String {
    let what = match fate {
        Fate::Saved => "A saved visit to",
        Fate::Stale => "A stale reload of",
        Fate::NotSaved => "A failed visit to",
        Fate::Lost => "A lost put to",
    };
    format!("{what} {cart}")
}

pub(crate) fn lost_write(written: &str) -> String {
    format!("Lost: {written} was acknowledged, but no node has it now.")
}

pub(crate) fn lost_item(written: &str) -> String {
    format!("Lost: an item of {written} is gone. No shopper removed it.")
}
