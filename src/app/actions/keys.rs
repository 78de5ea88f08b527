//! The Keys view's card, and the key placements that it previews.

use crate::app::open_run::OpenRun;
use crate::checked::narrow;
use crate::depiction::KeysChoice;
use crate::limits::NODES_MAX;
use crate::sim::preview::Members;
use crate::sim::world::World;
use std::ops::RangeInclusive;

/// The most nodes that a preview adds.
const ADDED_MAX: u16 = 32;

/// What the Keys view's card shows.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct KeysPanel {
    pub choice: KeysChoice,
    pub nodes: u16,
    pub nodes_range: RangeInclusive<u16>,
    pub slider: TokenSlider,
    /// How many carts the fill command has stored in the run.
    pub filled: u16,
}

/// The slider for the tokens per node.
#[cfg(any(test, target_arch = "wasm32"))]
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TokenSlider {
    /// The number of tokens per node that each slider position previews. `None` stands for the run's own ring.
    pub stops: Vec<Option<u16>>,
    /// The slider's position, as an index into `stops`.
    pub at: usize,
    pub label: String,
}

#[cfg(any(test, target_arch = "wasm32"))]
impl TokenSlider {
    /// Returns the slider that sets the tokens per node. If the scenario specifies its own ring, the slider's first
    /// position stands for that ring. Moving to the second position then changes only how tokens are picked.
    pub(in crate::app) fn of(run: &OpenRun) -> Self {
        /// The slider's token counts. They're densest at the low end, where one more token makes the most difference.
        const TOKENS: [u16; 16] = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256];
        let world = run.document.world();
        let (given, now) = (world.positions().given_ring(), Members::of(world));
        let stops = Vec::from_iter(given.map(|_| None).into_iter().chain(TOKENS.map(Some)));
        if let (Some(given), None) = (given, run.selection.keys.tokens) {
            let label = crate::text::page::keys::own_tokens(!given.tokens.is_empty()).to_owned();
            return Self { stops, at: 0, label };
        }
        let average = now.ring.tokens().len().div_ceil(now.nodes.len().max(1));
        let tokens = run.selection.keys.tokens.unwrap_or(narrow(average));
        let at = stops.iter().rposition(|stop| *stop <= Some(tokens)).unwrap_or(0);
        Self { stops, at, label: tokens.to_string() }
    }
}

#[cfg(target_arch = "wasm32")]
impl KeysPanel {
    pub(crate) fn of(run: &OpenRun) -> Self {
        let choice = run.selection.keys;
        let now = Members::of(run.document.world());
        Self {
            choice,
            nodes: choice.nodes.unwrap_or(narrow(now.nodes.len())),
            nodes_range: previewable_nodes(run.document.world(), &now),
            slider: TokenSlider::of(run),
            filled: run.document.world().filled().count,
        }
    }
}

pub(in crate::app) fn previewable_nodes(world: &World, now: &Members) -> RangeInclusive<u16> {
    let count = narrow::<u16>(now.nodes.len());
    // A preview starts from the current change's ring, which isn't the last one if others are queued.
    if !world.waiting().is_empty() {
        return count..=count;
    }
    let room = NODES_MAX - narrow::<u16>(world.hosts().len());
    u16::from(world.cluster().policy.members_min()).min(count)..=count + room.min(ADDED_MAX)
}
