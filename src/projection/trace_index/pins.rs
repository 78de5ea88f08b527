//! Important log lines that stay in the headline instead of being replaced by routine steps.

use super::TraceIndex;
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::scene::CardTone;
use std::rc::Rc;

/// A pinned log line for a refusal, time-out, stale read, lost write, conflict, merge, repair, delete or
/// failover.
#[derive(Clone, Debug)]
pub struct Pin {
    pub event: u32,
    /// The event number of the next command, which unpins the line.
    pub until: Option<u32>,
    pub op: Option<OpId>,
    pub text: Rc<str>,
    pub tone: CardTone,
}

impl TraceIndex {
    /// Pins the last line.
    pub(super) fn pin(&mut self, op: Option<OpId>, tone: CardTone) {
        let Some(line) = self.lines.last() else { return };
        let (event, text) = (line.event, Rc::clone(&line.text));
        self.pins.push(Pin { event, until: None, op, text, tone });
    }

    pub(super) fn pin_if_failed(&mut self, op: OpId, outcome: Outcome) {
        match outcome {
            Outcome::Ok => {}
            Outcome::Unknown => self.pin(Some(op), CardTone::Warning),
            _ => self.pin(Some(op), CardTone::Bad),
        }
    }

    /// Pins the last line, unless another is pinned.
    pub(super) fn pin_quietly(&mut self) {
        if self.pins.last().is_none_or(|last| last.until.is_some()) {
            self.pin(None, CardTone::Idle);
        }
    }

    pub(super) fn unpin(&mut self, event: u32) {
        if let Some(last) = self.pins.last_mut() {
            last.until.get_or_insert(event);
        }
    }
}
