//! The choice that a client gets before its put drops a sibling.

use crate::dynamo::ids::NodeId;
use std::rc::Rc;

/// A put that waits for the user's answer.
#[derive(Debug)]
pub(in crate::app) struct WaitingPut {
    /// The node that the user chose to coordinate this put. The choice applies to this request only.
    pub via: Option<NodeId>,
    /// Whether playback was running when the page asked the user what the put should write.
    pub was_playing: bool,
    pub choice: Rc<PutChoice>,
}

/// The choices of what a put should write when its client has read siblings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutChoice {
    pub client: u16,
    pub title: String,
    pub reason: String,
    pub options: [PutOption; 2],
}

/// One choice of what a put should write, with the items that it keeps and drops.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutOption {
    pub answer: PutAnswer,
    pub label: &'static str,
    /// The items in the cart that this option writes.
    pub items: Vec<Rc<str>>,
    /// The items that other siblings have, but that this option's cart lacks.
    pub dropped: Vec<Rc<str>>,
    /// A sentence that tells the user which items this option saves.
    pub saves: String,
    /// Sentences that tell the user which items this option drops, and which delete it undoes, if any.
    pub drops: String,
}

/// The user's answer to a [`PutChoice`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PutAnswer {
    /// Adds the siblings' items to the cart.
    Merge,
    /// Writes the cart as it is.
    KeepMine,
    Cancel,
}
