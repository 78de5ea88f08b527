//! Handles the Keys view's controls: previews other key placements, applies a preview, and stores many carts.

use crate::app::model::Model;
use crate::checked::narrow;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::{Placement, Policy};
use crate::limits::{NODES_MAX, VIRTUAL_NODES_MAX};
use crate::scenario::Changes;
use crate::scenario::format::Nodes;
use crate::scene::KeysChoice;
use crate::sim::command::Command;
use crate::sim::fill;
use crate::sim::preview::{Members, Placed};
use crate::text::log;
use std::ops::RangeInclusive;
use std::rc::Rc;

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

impl Model {
    /// Returns the slider that sets the tokens per node. If the scenario specifies its own ring, the slider's first
    /// position stands for that ring. Moving to the second position then changes only how tokens are picked.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(in crate::app) fn token_slider(&self) -> TokenSlider {
        /// The slider's token counts. They're densest at the low end, where one more token makes the most difference.
        const TOKENS: [u16; 16] = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 192, 256];
        let world = self.history.world();
        let (given, now) = (world.positions().given_ring(), Members::of(world));
        let stops = Vec::from_iter(given.map(|_| None).into_iter().chain(TOKENS.map(Some)));
        if let (Some(given), None) = (given, self.selection.keys.tokens) {
            let label = crate::text::page::keys::own_tokens(!given.tokens.is_empty()).to_owned();
            return TokenSlider { stops, at: 0, label };
        }
        let average = now.ring.tokens().len().div_ceil(now.nodes.len().max(1));
        let tokens = self.selection.keys.tokens.unwrap_or(narrow(average));
        let at = stops.iter().rposition(|stop| *stop <= Some(tokens)).unwrap_or(0);
        TokenSlider { stops, at, label: tokens.to_string() }
    }

    #[cfg(target_arch = "wasm32")]
    pub(crate) fn keys_panel(&self) -> KeysPanel {
        let choice = self.selection.keys;
        let now = Members::of(self.history.world());
        KeysPanel {
            choice,
            nodes: choice.nodes.unwrap_or(narrow(now.nodes.len())),
            nodes_range: self.previewable_nodes(&now),
            slider: self.token_slider(),
            filled: self.history.world().filled().count,
        }
    }

    fn previewable_nodes(&self, now: &Members) -> RangeInclusive<u16> {
        let world = self.history.world();
        let count = narrow::<u16>(now.nodes.len());
        // A preview starts from the current change's ring, which isn't the last one if others are queued.
        if !world.waiting().is_empty() {
            return count..=count;
        }
        let room = NODES_MAX - narrow::<u16>(world.hosts().len());
        u16::from(world.cluster().policy.members_min()).min(count)..=count + room.min(ADDED_MAX)
    }

    pub(in crate::app) fn choose_keys(&mut self, choice: KeysChoice) {
        let now = Members::of(self.history.world());
        let range = self.previewable_nodes(&now);
        let nodes = choice.nodes.map(|nodes| nodes.clamp(*range.start(), *range.end()));
        self.selection.keys = KeysChoice {
            nodes: nodes.filter(|nodes| usize::from(*nodes) != now.nodes.len()),
            tokens: choice.tokens.map(|tokens| tokens.clamp(1, VIRTUAL_NODES_MAX)),
            ..choice
        };
    }

    /// Ends the preview, so that the Keys view shows the run again. Does nothing in a lesson, whose steps control the
    /// preview.
    pub(in crate::app) fn end_preview(&mut self) {
        if !self.is_in_lesson() {
            self.selection.keys = self.selection.keys.without_preview();
        }
    }

    pub(in crate::app) fn store_carts(&mut self, count: u16) -> bool {
        self.act(Command::Fill(count))
    }

    /// Returns the commands that store the clients' own carts before a `Fill` (a bulk insert). Without them, a client's
    /// first put would conflict with the cart that `Fill` stores under the same key. They're added under every preset,
    /// because the run may be replayed on any of them.
    pub(in crate::app) fn own_carts(&self, command: &Command) -> Vec<Command> {
        let (Command::Fill(count), false) = (command, self.is_in_lesson()) else {
            return Vec::new();
        };
        let is_own = |cart: &u16| self.editor.drafts().iter().any(|it| it.key == fill::name(*cart));
        let own = self.history.world().filled().missing(*count).filter(is_own);
        own.map(|cart| Command::Seed(fill::own_cart(cart))).collect()
    }

    pub(in crate::app) fn select_key(&mut self, key: Rc<str>) {
        for client in 0..narrow::<u16>(self.editor.drafts().len()) {
            self.type_key(client, &key);
        }
        self.look_at(key);
    }

    /// Starts a run with the tokens, nodes and carts that the Keys view previews. If only the nodes differ, they join or
    /// leave the current run instead, so that the user can watch the keys move. Returns true if the run changed.
    pub(in crate::app) fn use_preview(&mut self) -> bool {
        let choice = self.selection.keys;
        let filled = self.history.world().filled().count;
        let Placed { names, members, change, .. } = Placed::of(&self.history, choice);
        let name = |node: &NodeId| Rc::clone(&names[usize::from(node.0)]);
        match (choice.tokens, change.filter(|_| choice.nodes.is_some())) {
            _ if choice.is_modulo => false,
            (None, None) => false,
            (None, Some(change)) if change.joins.is_empty() => self.remove_nodes(change.leaves),
            (None, Some(change)) => {
                self.act(Command::Join(change.joins.iter().map(name).collect()))
            }
            (Some(tokens), _) => {
                let policy = self.history.world().cluster().policy.clone();
                let policy = Policy { placement: Placement::RandomTokens, ..policy };
                let nodes = members.nodes.iter().map(|node| name(node).to_string()).collect();
                let changes = Changes {
                    policy: Some(&policy),
                    nodes: Some(Nodes::Names(nodes)),
                    virtual_nodes: Some(tokens),
                    ..Changes::default()
                };
                let source = self.header.scenario().keeping_positions();
                let has_begun = self.start_run_from(&source, changes, log::begun_anew());
                self.selection.keys = choice;
                if has_begun && filled > 0 && self.store_carts(filled) {
                    // The carts are part of the new run, so one Undo brings back the old one.
                    let count = self.history.commands().len();
                    self.replaced.iter_mut().for_each(|replaced| replaced.begun_with = count);
                }
                has_begun
            }
        }
    }
}
