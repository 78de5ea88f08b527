//! What a picture leaves out: answers to open questions, and things that a lesson hasn't taught.

use super::Withheld;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(serde::Deserialize))]
pub(crate) enum Omit {
    /// A view's judgment, such as which version is newer.
    Verdict,
    /// The latest 99th percentile.
    Tail,
    /// What merging the copies would give.
    Merge,
    /// A view's own sentences. Screen readers still get them.
    Sentences,
    /// The workbench's headline and cards. The picture then carries what they would say.
    Panels,
    /// The slots in the ring's hub, which then names the replicas.
    Quorum,
    Coordinator,
    Suspicion,
    Forwarding,
    Handoff,
    /// The arrows and notes that repairs leave.
    Repair,
    /// Read repair's messages.
    RepairMessages,
    /// What later requests can expect, which could solve a puzzle.
    Outlook,
    /// Requests that an earlier step has dealt with.
    EarlierRequests,
    /// The lanes of clients without a request.
    IdleClients,
    /// Plain puts, while a Paxos proposal can be shown instead.
    PlainPuts,
    /// Who made the copies of a set or a counter, and how they last met.
    Meetings,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Omissions {
    /// One bit for each [`Omit`].
    bits: u32,
    /// What a practice question asks for.
    pub answer: Option<Withheld>,
}

impl Omissions {
    pub const fn has(self, part: Omit) -> bool {
        self.bits & (1 << part as u32) != 0
    }

    pub const fn add_if(&mut self, part: Omit, is_omitted: bool) {
        if is_omitted {
            self.bits |= 1 << part as u32;
        }
    }
}
