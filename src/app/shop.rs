//! Opens the shop, and shows its card.

use crate::app::actions::commands::Commander;
use crate::app::open_run::OpenRun;
use crate::app::{Panel, Playback, Tone};
use crate::sim::command::Command;
use crate::sim::traffic::{Shop, Traffic};
use crate::text::page::shop as words;

/// What the shop's card and its button show.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ShopPanel {
    pub traffic: Traffic,
    pub is_open: bool,
    pub has_random_kills: bool,
}

#[cfg(target_arch = "wasm32")]
impl ShopPanel {
    pub(crate) fn of(run: &OpenRun) -> Self {
        let now = run.document.world().shop();
        let edge = run.document.history().edge_world().shop();
        Self {
            traffic: now.or(edge).map(Shop::traffic).unwrap_or_default(),
            is_open: run.document.is_shop_open(),
            has_random_kills: run.selection.has_random_kills,
        }
    }
}

impl Commander<'_> {
    pub(super) fn open_shop(&mut self, traffic: Traffic) -> bool {
        let world = self.document.world();
        let was_open = self.document.is_shop_open();
        if world.is_manual() || world.faults().holds_all {
            self.outbox.notify(Tone::Warning, words::NEEDS_NETWORK);
            return false;
        }
        if world.cluster().policy.clients_ask_replicas() {
            self.outbox
                .notify(Tone::Warning, crate::text::log::not_changed(crate::scenario::NO_TRAFFIC));
            return false;
        }
        let has_changed = self.act(Command::Traffic(Some(traffic)));
        if has_changed && !was_open {
            self.playback.mode = Playback::Following;
            self.panel.close(self.selection);
            *self.panel = Panel::Cards;
        }
        has_changed
    }
}
