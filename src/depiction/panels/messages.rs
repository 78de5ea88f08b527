//! The message inspector.

use super::{ClockEntry, Sibling};
use crate::depiction::FlightLabel;
use crate::sim::flight::Loss;
use crate::time::SimTime;
use std::rc::Rc;

/// A message's actual or expected delivery result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageEnd {
    Arrives(SimTime),
    Arrived(SimTime),
    Held,
    /// Queued at a paused node.
    Waits,
    /// The message will be lost unless network conditions change.
    Doomed(Loss),
    Lost(Loss),
}

/// A message in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePanel {
    pub id: u64,
    pub label: FlightLabel,
    pub from: Rc<str>,
    pub to: Rc<str>,
    pub sent: SimTime,
    pub end: MessageEnd,
    /// Whether the user can deliver or drop it now.
    pub in_hand: bool,
    /// The versions it carries.
    pub carries: Vec<Sibling>,
    /// The clock that all the siblings share. Empty if they don't share one.
    pub shared_clock: Vec<ClockEntry>,
    /// Whether it's held individually, rather than by a link or network rule, and can be released.
    pub is_held_by_itself: bool,
    /// Whether the message has arrived after spending time in flight. If so, the user can replay the run with the message
    /// dropped on the way.
    pub has_happened: bool,
    /// An explanation of why it was sent.
    pub why: Option<Rc<str>>,
    /// The triggering event, if it's still in the trace.
    pub cause: Option<MessageCause>,
}

/// The event that triggered a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageCause {
    pub event: u32,
    pub at: SimTime,
    /// A noun phrase describing the event.
    pub text: Rc<str>,
}
