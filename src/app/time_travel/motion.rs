//! What moves on the stage. Playback takes its pace from that, and stops when nothing does.

use crate::app::Speed;
use crate::app::document::Document;
use crate::app::lessons::state::open::ScriptState;
use crate::app::mode::Mode;
use crate::app::state::playback::PlaybackState;
use crate::depiction::StageView;
use crate::dynamo::message::{ExchangeStep, Message};
use crate::projection::shop::in_real_time;
use crate::projection::{DepictionCache, Selection};
use crate::sim::flight::Flight;
use crate::sim::trace::TraceKind;
use crate::sim::traffic::Shop;
use crate::time::{SimDuration, SimTime};
use std::cell::RefCell;

/// How long a lost message stays visible. Playback continues for that long.
const CROSS: SimDuration = crate::projection::CROSS;

/// The multiplier that turns the default playback speed into real time: one simulated second per real second.
const REAL_TIME: u64 = 1_000_000 / Speed::COMMON_US_A_SECOND;

/// The extra speed multiplier while a lesson waits for the last shoppers to finish after the shop has closed. The lesson's
/// chart hardly changes during that wait.
const AFTER_CLOSING: u64 = 4;

pub(crate) struct Motion<'a> {
    pub(in crate::app) document: &'a Document,
    pub(in crate::app) mode: &'a Mode,
    pub(in crate::app) selection: &'a Selection,
    pub(in crate::app) playback: &'a PlaybackState,
    pub(in crate::app) cache: &'a RefCell<DepictionCache>,
}

impl Motion<'_> {
    /// Returns the time of the next simulated or scripted event.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        if self.is_performing() {
            self.mode.next_performed(self.document.history(), self.document.time())
        } else {
            self.document.history().next_at()
        }
    }

    /// Returns true if a lesson script is driving the run.
    pub(in crate::app) fn is_performing(&self) -> bool {
        let open = self.mode.lesson();
        let plays = |branch| {
            branch == self.document.history().current() && self.document.history().is_at_edge()
        };
        open.is_some_and(
            |open| matches!(open.script_state, ScriptState::Plays(_, branch) if plays(branch)),
        )
    }

    /// Returns true if the message is drawn. Background traffic is hidden by default.
    pub(in crate::app) fn shows(&self, flight: &Flight) -> bool {
        let message = &flight.envelope.message;
        self.document.history().shows(message)
            && (self.selection.show_background || !message.kind().is_background())
            && !(message.kind().is_read_repair() && self.mode.hides_repairs())
    }

    /// Returns true while the cross that marks a lost message is fading. In the Sequence view the cross stays, so
    /// playback needn't wait for it.
    pub(in crate::app) fn shows_loss(&self) -> bool {
        if self.selection.view == StageView::Sequence {
            return false;
        }
        let recent = self.document.history().trace().iter().rev();
        recent
            .take_while(|event| event.at + CROSS > self.document.time())
            .any(|event| matches!(event.kind, TraceKind::Lost(..)))
    }

    /// Returns true if nothing moves on the stage until the next event.
    pub(in crate::app) fn is_waiting(&self) -> bool {
        let moves = self.document.world().flights().any(|flight| self.shows(flight));
        !moves && !self.shows_loss()
    }

    /// Returns true if nothing will move until the user delivers a message.
    pub(in crate::app) fn awaits_delivery(&self) -> bool {
        let world = self.document.world();
        world.faults().holds_all
            && self.document.history().is_at_edge()
            && world.held().any(|flight| self.shows(flight))
            && self.is_waiting()
    }

    /// Returns true if the run is idle, ignoring routine gossip.
    pub(in crate::app) fn is_quiet(&self) -> bool {
        let world = self.document.world();
        let is_idle = world.is_quiet()
            && !world.is_spreading()
            && world.wait_end().is_none()
            && !self.is_performing()
            && self.playback.hurry.is_none();
        // A lesson's script decides how long the nodes wait.
        self.document.history().is_at_edge()
            && is_idle
            && (self.mode.is_lesson() || !self.is_deciding())
    }

    pub(super) fn has_finished_step(&self) -> bool {
        self.playback.until.is_some_and(|until| self.document.history().cursor() >= until.cursor)
    }

    /// Returns true if playback has reached the end of a demo's cue, or of a newly inserted step. Playback must stop there
    /// explicitly, because a run with traffic never goes idle.
    pub(in crate::app) fn has_finished_cue(&self) -> bool {
        let until = self.mode.demo().and_then(|demo| demo.until);
        until.is_some_and(|until| self.document.here() >= until) || self.has_finished_step()
    }

    /// Returns true if further playback would show nothing new.
    pub(super) fn is_over(&self) -> bool {
        self.is_quiet() && !self.shows_loss()
    }

    /// Returns true while a client waits for a reply, or while a message that won't be lost is carrying data to a node.
    pub(super) fn has_something_to_watch(&self) -> bool {
        let world = self.document.world();
        let is_routine = |flight: &Flight| match &flight.envelope.message {
            Message::Compare { step, .. } => {
                matches!(step, ExchangeStep::Ask(_) | ExchangeStep::Answer(..))
            }
            message => message.kind().is_background() || world.loss_ahead(flight).is_some(),
        };
        world.clients().iter().any(|client| !client.pending.is_empty())
            || world.flights().any(|flight| !is_routine(flight))
    }

    /// Returns the playback speed multiplier while shop traffic makes the run play in real time, and otherwise `None`.
    pub(in crate::app) fn traffic_pace(&self) -> Option<u64> {
        let hurries = |shop: &Shop| self.mode.is_lesson() && !shop.is_open();
        in_real_time(self.document.history())
            .map(|shop| REAL_TIME * if hurries(shop) { AFTER_CLOSING } else { 1 })
    }
}
