//! What a picture leaves out: answers to open questions, and things that a lesson hasn't taught.

use super::Withheld;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Omit {
    /// Hides a view's conclusion, such as which version is newer.
    Verdict,
    /// Hides the 99th-percentile latency of the shoppers' visits since their traffic last started.
    Tail,
    /// Hides what merging the copies would give.
    Merge,
    /// Hides the sentences that a view writes in its picture. Screen readers still get them.
    Sentences,
    /// Hides the headline and the cards around the picture. The picture itself then shows their information.
    Panels,
    /// Hides the quorum counter in the ring's center. The center then names the replicas.
    Quorum,
    Coordinator,
    Suspicion,
    Forwarding,
    Handoff,
    /// Hides the arrows and notes that remain after a repair.
    Repair,
    /// Hides read repair's messages.
    RepairMessages,
    /// Hides predictions about later requests, which could give a puzzle's solution away.
    Outlook,
    /// Hides the requests of a lesson's earlier steps.
    EarlierRequests,
    /// Hides the lanes of clients that have no request.
    IdleClients,
    /// Hides writes that don't use Paxos. The Quorum view then keeps showing a Paxos proposal.
    PlainPuts,
    /// Hides which client wrote each copy, and which copies went into the last merge. It applies to the Versions view of a
    /// set or a counter.
    Meetings,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Omissions {
    /// One bit for each [`Omit`].
    bits: u32,
    /// What a practice question asks for, which the picture must not give away.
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
