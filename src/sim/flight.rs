//! A flight is a message in the network. Its send and arrival times determine its position on screen.

use crate::checked::narrow;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::Envelope;
use crate::dynamo::message::MessageKind;
use crate::time::SimTime;
use std::fmt;

/// Identifies a message. IDs increase in send order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FlightId(pub u64);

/// Why a message never arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// Random packet loss.
    Chance,
    Partition,
    /// The receiver was down, or either endpoint crashed.
    Down,
    /// A command or link rule dropped the message.
    Dropped,
    /// The receiver's queue had no room.
    Overload,
}

impl fmt::Display for Loss {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Chance => "chance",
            Self::Partition => "partition",
            Self::Down => "down",
            Self::Dropped => "dropped",
            Self::Overload => "overload",
        })
    }
}

/// A manual action on one outstanding message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    /// Holds the message until it's released or delivered, even if link rules change.
    Hold,
    /// Lets the message arrive at its original time, or immediately if that has passed.
    Release,
    /// Adds a second copy of the message, at the same point of its journey.
    Duplicate,
    /// Reschedules the message to arrive at this time.
    Delay(SimTime),
}

impl fmt::Display for Handling {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Hold => "hold",
            Self::Release => "release",
            Self::Duplicate => "duplicate",
            Self::Delay(_) => "delay",
        })
    }
}

/// A message in the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    pub id: FlightId,
    pub envelope: Envelope,
    pub sent_at: SimTime,
    /// When the message arrives or is lost. `None` while it's held.
    pub ends_at: Option<SimTime>,
    /// When the message would have arrived or been lost, had it not been held. Set only for a message that is held
    /// individually.
    pub due_at: Option<SimTime>,
    /// When the message was last held, released or delayed, and how far it had traveled by then, in thousandths of the
    /// distance to its receiver.
    pub resumed: Option<(SimTime, u16)>,
    /// Why the message will be lost, if that is already decided.
    pub drop_reason: Option<Loss>,
    /// The sequence number of the message's `Sent` event.
    pub event: u32,
}

/// Describes a message by its sender, receiver and kind. Unlike an ID, this still applies in another run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MessageName {
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
}

impl Flight {
    pub(crate) fn name(&self) -> MessageName {
        let envelope = &self.envelope;
        MessageName { from: envelope.from, to: envelope.to, kind: envelope.message.kind() }
    }

    /// Returns true unless delivery is instant. An instant message can't be lost in transit.
    pub(crate) fn takes_time(&self) -> bool {
        self.ends_at.is_none_or(|ends| ends > self.sent_at)
    }

    /// The full distance from sender to receiver, in thousandths.
    pub(crate) const WHOLE_WAY: u16 = 1_000;
    const HALF_WAY: u16 = 500;
    /// Where a message is drawn if it was held as soon as it was sent, in thousandths of the way to its receiver. The value
    /// keeps the message visible.
    const HELD: u16 = 420;

    /// Returns how far the message travels before it arrives or is lost, in thousandths of the distance to its receiver.
    pub(crate) fn way(&self) -> u16 {
        if self.drop_reason.is_some() { Self::HALF_WAY } else { Self::WHOLE_WAY }
    }

    /// Returns how far the message has traveled at time `at`, in thousandths of the distance to its receiver.
    pub(crate) fn gone_at(&self, at: SimTime) -> u16 {
        let Some(ends) = self.ends_at else {
            return self.resumed.map_or(Self::HELD, |(_, gone)| gone);
        };
        let (since, gone) = self.resumed.unwrap_or((self.sent_at, 0));
        let (whole, left) = (ends.since(since).as_us(), self.way().saturating_sub(gone));
        if whole == 0 {
            return self.way();
        }
        let passed = at.since(since).as_us().min(whole);
        let more = u128::from(passed) * u128::from(left) / u128::from(whole);
        gone + narrow::<u16>(more)
    }
}
