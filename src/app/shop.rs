//! Opens and closes the shop, and plays its traffic in real time.

use crate::app::model::Model;
use crate::app::{Panel, Playback, ShopMsg, Speed, Tone};
use crate::projection::shop::in_real_time;
use crate::sim::command::Command;
use crate::sim::traffic::{Shop, Traffic};
use crate::text::page::shop as words;

/// The multiplier that turns the default playback speed into real time: one simulated second per real second.
const REAL_TIME: u64 = 1_000_000 / Speed::COMMON_US_A_SECOND;

/// The extra speed multiplier while a lesson waits for the last shoppers to finish after the shop has closed. The lesson's
/// chart hardly changes during that wait.
const AFTER_CLOSING: u64 = 4;

/// What the shop's card and its button show.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ShopPanel {
    pub traffic: Traffic,
    pub is_open: bool,
}

impl Model {
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn shop_panel(&self) -> ShopPanel {
        let now = self.history.world().shop();
        let edge = self.history.edge_world().shop();
        ShopPanel {
            traffic: now.or(edge).map(Shop::traffic).unwrap_or_default(),
            is_open: self.is_shop_open(),
        }
    }

    pub(in crate::app) fn is_shop_open(&self) -> bool {
        self.history.world().shop().is_some_and(Shop::is_open)
    }

    /// Opens or closes the shop, or handles a control of the Load view. Returns true if the run changed.
    pub(in crate::app) fn run_shop(&mut self, msg: ShopMsg) -> bool {
        match msg {
            ShopMsg::Open(traffic) => self.open_shop(traffic),
            ShopMsg::Load(load) => self.update_load(load),
            ShopMsg::Close => self.is_shop_open() && self.act(Command::Traffic(None)),
        }
    }

    pub(in crate::app) fn open_shop(&mut self, traffic: Traffic) -> bool {
        let world = self.history.world();
        let was_open = self.is_shop_open();
        if world.is_manual() || world.faults().holds_all {
            self.notify(Tone::Warning, words::NEEDS_NETWORK);
            return false;
        }
        if world.cluster().policy.clients_ask_replicas() {
            self.notify(Tone::Warning, crate::text::log::not_changed(crate::scenario::NO_TRAFFIC));
            return false;
        }
        let has_changed = self.act(Command::Traffic(Some(traffic)));
        if has_changed && !was_open {
            self.playback.mode = Playback::Following;
            self.close_panels();
            self.panel = Panel::Cards;
        }
        has_changed
    }

    /// Returns the playback speed multiplier while shop traffic makes the run play in real time, and otherwise `None`.
    pub(in crate::app) fn traffic_pace(&self) -> Option<u64> {
        let hurries = |shop: &Shop| self.is_in_lesson() && !shop.is_open();
        in_real_time(&self.history)
            .map(|shop| REAL_TIME * if hurries(shop) { AFTER_CLOSING } else { 1 })
    }

    /// Stops the shop's traffic when the run nears its size limit. That leaves room for the shoppers who are under way, and
    /// for a **Why?** explanation.
    pub(in crate::app) fn close_shop_if_full(&mut self) {
        if self.is_shop_open() && self.history.is_at_edge() && self.history.is_nearly_full() {
            self.apply_at_playhead(Command::Traffic(None));
            self.notify(Tone::Warning, words::RUN_IS_FULL);
            self.remember();
        }
    }
}
