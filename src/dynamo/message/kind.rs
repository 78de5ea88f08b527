//! The table of message kinds and their serialized and display names.

/// The purpose of a message. Determines its color and dash pattern on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageRole {
    /// A request, from client to coordinator or from coordinator to replica.
    Request,
    Reply,
    /// A write that carries a hint, or a hinted handoff.
    Hint,
    /// Read repair or anti-entropy.
    Repair,
    /// Gossip and other membership traffic.
    Gossip,
}

/// Declares the message kinds. Each row is `Kind: role, serialized name, log noun, stage label`. The label
/// defaults to the noun.
macro_rules! message_kinds {
    ($($(#[$doc:meta])* $kind:ident: $role:ident, $name:literal, $noun:literal $(, $label:literal)?;)+) => {
        /// The type of a message, as used in faults and counts.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum MessageKind { $($(#[$doc])* $kind,)+ }

        impl MessageKind {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$kind),+];

            /// Returns the name that scenarios, counts and the trace use.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$kind => $name,)+ }
            }

            /// Returns the noun used in log entries and other prose.
            pub const fn noun(self) -> &'static str {
                match self { $(Self::$kind => $noun,)+ }
            }

            /// Returns the stage label, used when the message's payload isn't shown.
            pub const fn label(self) -> &'static str {
                match self {
                    $($(Self::$kind => $label,)?)+
                    _ => self.noun(),
                }
            }

            /// Returns the default role for this message kind.
            pub(crate) const fn role(self) -> MessageRole {
                match self { $(Self::$kind => MessageRole::$role,)+ }
            }
        }
    };
}

message_kinds! {
    /// A client's request.
    Request: Request, "request", "request";
    /// An answer to a client.
    Reply: Reply, "reply", "reply";
    /// A write to a replica.
    Put: Request, "put", "write", "put";
    PutAck: Reply, "put-done", "acknowledgement", "ack";
    /// A read from a replica.
    Get: Request, "get", "read", "get";
    GetReply: Reply, "get-done", "copy";
    Digest: Request, "digest", "digest request";
    DigestReply: Reply, "digest-done", "digest";
    /// A read repair.
    Repair: Repair, "repair", "repair";
    RepairAck: Repair, "repair-done", "repair acknowledgement", "ack";
    Handoff: Hint, "handoff", "hinted copy", "handoff";
    HandoffAck: Hint, "handoff-done", "handoff acknowledgement", "ack";
    /// A request to remove a tombstone.
    Reap: Repair, "reap", "purge request", "purge";
    ForwardAck: Reply, "heard", "receipt";
    /// A node announces that it's the leader, and sends its data.
    LeaderAnnounce: Request, "lead", "leadership announcement";
    LeaderAnnounceAck: Reply, "lead-done", "confirmation";
    /// A node asks to become a leader's follower, and requests the leader's data.
    FollowRequest: Request, "follow", "data request";
    /// A node starts a term and asks for a promise.
    TakeOver: Request, "take-over", "new term";
    Promise: Reply, "promise", "promise";
    /// A node tells a leader that it has promised a later term.
    Deposed: Reply, "deposed", "term rejection", "deposed";
    /// A leader checks that its term is still current.
    Confirm: Request, "confirm", "leader check", "still leader?";
    Confirmed: Reply, "confirmed", "leader confirmation", "still leader";
    /// A new leader's copy, sent to a replica that lacks it.
    CatchUp: Repair, "catch-up", "catch-up";
    CatchUpAck: Repair, "catch-up-done", "catch-up acknowledgement", "ack";
    TreeHash: Repair, "tree-hash", "hash request";
    TreeHashReply: Repair, "tree-hash-done", "hash";
    TreeKeys: Repair, "tree-keys", "key list request";
    TreeKeysReply: Repair, "tree-keys-done", "key list";
    /// A copy of a key that differs between two Merkle trees.
    AntiEntropy: Repair, "anti-entropy", "copy to compare";
    AntiEntropyReply: Repair, "anti-entropy-done", "comparison reply";
    /// A key streamed to its new owner.
    Transfer: Repair, "transfer", "transfer";
    TransferAck: Repair, "transfer-done", "transfer acknowledgement", "ack";
    /// A coordinator's view of the ring is too old.
    StaleRing: Reply, "refused", "refusal";
    /// The ring has changed.
    Ring: Gossip, "ring", "new ring";
    GossipSyn: Gossip, "gossip-syn", "gossip";
    GossipAck: Gossip, "gossip-ack", "gossip reply";
    GossipAck2: Gossip, "gossip-ack2", "gossip ack";
    /// Asks a replica to promise a Paxos ballot.
    Prepare: Request, "prepare", "prepare request", "prepare";
    PrepareReply: Reply, "prepare-done", "answer to a prepare", "promise";
    /// Asks a replica to accept an update under a ballot.
    Propose: Request, "propose", "proposal", "propose";
    ProposeReply: Reply, "propose-done", "answer to a proposal", "accepted";
    /// An update that a majority has accepted.
    Commit: Request, "commit", "commit";
    CommitAck: Reply, "commit-done", "commit acknowledgement", "ack";
}

impl MessageKind {
    pub(crate) const fn is_read_repair(self) -> bool {
        matches!(self, Self::Repair | Self::RepairAck)
    }

    /// Returns true if this kind arrives immediately even with manual delivery: requests, replies and per-key
    /// leadership messages.
    pub(crate) const fn is_immediate_if_manual(self) -> bool {
        matches!(
            self,
            Self::Request
                | Self::Reply
                | Self::TakeOver
                | Self::Promise
                | Self::Deposed
                | Self::Confirm
                | Self::Confirmed
                | Self::CatchUp
                | Self::CatchUpAck
        )
    }

    pub(crate) const fn is_anti_entropy(self) -> bool {
        matches!(
            self,
            Self::TreeHash
                | Self::TreeHashReply
                | Self::TreeKeys
                | Self::TreeKeysReply
                | Self::AntiEntropy
                | Self::AntiEntropyReply
        )
    }

    /// Returns true if the receiver stores what this kind of message brings.
    pub(crate) const fn brings_copy(self) -> bool {
        matches!(
            self,
            Self::Put
                | Self::Repair
                | Self::Handoff
                | Self::CatchUp
                | Self::AntiEntropy
                | Self::AntiEntropyReply
                | Self::Transfer
                | Self::Commit
        )
    }

    /// Returns true for periodic gossip. It runs forever, so nothing waits for it to finish.
    pub const fn is_background(self) -> bool {
        matches!(self, Self::GossipSyn | Self::GossipAck | Self::GossipAck2)
    }
}
