//! Dragging the key around the ring. Before the first step, that places it. Later, it's only a preview, because the steps
//! name nodes.

use super::open_run::OpenRun;
use super::outbox::Outbox;
use super::state::notices::Topic;
use super::{Msg, Tone, ViewMsg};
use crate::checked::narrow;
use crate::depiction::HeldKey;
use crate::text::page::ring;

/// How many presses of an arrow key take the key once around a large ring.
const PRESSES_A_TURN: u128 = 72;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyMove {
    /// Holds the key at this number of the ring.
    To(i64),
    /// Holds the key a little further, clockwise if true.
    Nudge(bool),
    /// Places the key where it's held, if the run allows that. A preview stays.
    Place,
    /// Places the key, or else lets it spring back.
    Release,
    Cancel,
}

impl From<KeyMove> for Msg {
    fn from(change: KeyMove) -> Self {
        ViewMsg::MoveKey(change).into()
    }
}

impl OpenRun {
    pub(super) fn move_key(&mut self, change: KeyMove, outbox: &mut Outbox) {
        let world = self.document.world();
        let Some(given) = world.positions().given_ring() else { return };
        let springs_back = self.document.has_steps() || !self.editing().can_edit();
        let held = self.selection.held_key;
        let number = match change {
            KeyMove::To(number) => number.clamp(given.from, given.to),
            KeyMove::Nudge(is_clockwise) => {
                let home = || given.number_at(world.names().position_of(&self.selection.key));
                let (size, number) = (given.size(), held.map_or_else(home, |it| it.number));
                let step = (size / PRESSES_A_TURN).max(1);
                let step = if is_clockwise { step } else { size - step };
                let offset = (u128::from(number.abs_diff(given.from)) + step) % size;
                given.from.wrapping_add_unsigned(narrow(offset))
            }
            KeyMove::Place if springs_back => return,
            KeyMove::Release if springs_back => {
                if self.selection.held_key.take().is_some() {
                    outbox.notices.show_about(
                        Topic::Key,
                        Tone::Information,
                        ring::KEY_STAYS.into(),
                    );
                }
                return;
            }
            KeyMove::Place | KeyMove::Release | KeyMove::Cancel => {
                self.selection.held_key = None;
                if let Some(held) = held.filter(|_| !springs_back && change != KeyMove::Cancel)
                    && self.story_editor(outbox).place_key(held.number).is_some()
                {
                    outbox.remember();
                }
                return;
            }
        };
        self.selection.held_key =
            self.selection.offers_settings.then_some(HeldKey { number, springs_back });
    }
}
