//! What a picture leaves out: answers to open questions, and things that a lesson hasn't taught.

use super::Withheld;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(serde::Deserialize))]
pub(crate) enum Omit {
    /// A view's judgment, such as which version is newer.
    Verdict,
    /// The 99th-percentile latency of the visits since the shop last opened.
    Tail,
    /// What merging the copies would give.
    Merge,
    /// The sentences that a view writes in its picture. Screen readers still get them.
    Sentences,
    /// The workbench's headline and cards. When they're omitted, the picture itself shows their information.
    Panels,
    /// The quorum's slots in the ring's hub. The hub then names the replicas instead.
    Quorum,
    Coordinator,
    Suspicion,
    Forwarding,
    Handoff,
    /// The arrows and notes that repairs leave.
    Repair,
    /// Read repair's messages.
    RepairMessages,
    /// Predictions about later requests, which could give a puzzle's solution away.
    Outlook,
    /// The requests of a lesson's earlier steps.
    EarlierRequests,
    /// The lanes of clients without a request.
    IdleClients,
    /// Writes that don't use Paxos, so that the Quorum view keeps showing a Paxos proposal instead.
    PlainPuts,
    /// In the Versions view of a set or a counter: which client wrote each copy, and the copies that went into the last
    /// merge.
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
