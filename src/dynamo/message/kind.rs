//! The table of message kinds, with every name that files, the log and the stage give them.

/// What a message is for. The picture picks color and dash by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageRole {
    /// A request, from client to coordinator or from coordinator to replica.
    Request,
    /// An answer on its way back.
    Reply,
    /// A write that carries a hint, or a hint on its way home.
    Hint,
    /// A repair: of a read, or of anti-entropy.
    Repair,
    /// Gossip and other talk about members.
    Gossip,
}

/// Declares the kinds. A row is `Kind: role, name in files, noun in the log, label on the stage`.
/// Without a label, the stage shows the noun.
macro_rules! message_kinds {
    ($($(#[$doc:meta])* $kind:ident: $role:ident, $name:literal, $noun:literal $(, $label:literal)?;)+) => {
        /// Kinds of messages, as faults and counts name them.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum MessageKind { $($(#[$doc])* $kind,)+ }

        impl MessageKind {
            /// All kinds.
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$kind),+];

            /// Returns the name that scenarios, counts and the trace use.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$kind => $name,)+ }
            }

            /// Returns the noun that sentences use.
            #[must_use]
            pub const fn noun(self) -> &'static str {
                match self { $(Self::$kind => $noun,)+ }
            }

            /// Returns the label on the stage, for messages that don't show their content there.
            #[must_use]
            pub const fn label(self) -> &'static str {
                match self {
                    $($(Self::$kind => $label,)?)+
                    _ => self.noun(),
                }
            }

            /// Returns what messages of this kind are usually for.
            #[must_use]
            pub const fn role(self) -> MessageRole {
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
    /// A replica has stored a write.
    PutAck: Reply, "put-done", "acknowledgement", "stored";
    /// A read of a replica.
    Get: Request, "get", "read", "get";
    /// A replica's copy.
    GetReply: Reply, "get-done", "copy";
    /// A read of a replica that needs only a digest.
    Digest: Request, "digest", "digest request";
    /// The digest of a replica's copy.
    DigestReply: Reply, "digest-done", "digest";
    /// A read repair.
    Repair: Repair, "repair", "repair";
    /// A replica has stored a repair.
    RepairAck: Repair, "repair-done", "repair's acknowledgement", "stored";
    /// A hinted copy on its way home.
    Handoff: Hint, "handoff", "hinted copy", "handoff";
    /// A hinted copy is home.
    HandoffAck: Hint, "handoff-done", "handoff's acknowledgement", "stored";
    /// A tombstone is forgotten.
    Reap: Repair, "reap", "forget";
    /// A request that was handed on has been taken up.
    ForwardAck: Reply, "heard", "heard";
    /// A leader's word, and its copies.
    LeaderAnnounce: Request, "lead", "leader's copies";
    /// Who leads is known.
    LeaderAnnounceAck: Reply, "lead-done", "confirmation";
    /// A node asks to follow.
    FollowRequest: Request, "follow", "follow";
    /// A node is to lead a key, and asks for a promise.
    TakeOver: Request, "take-over", "new term";
    /// The promise, with a copy.
    Promise: Reply, "promise", "promise";
    /// A later term was promised.
    Deposed: Reply, "deposed", "deposed";
    /// Does this leader's term still stand?
    Confirm: Request, "confirm", "still leader?";
    /// It stands.
    Confirmed: Reply, "confirmed", "still leader";
    /// A new leader's copy, for one that lacks it.
    CatchUp: Repair, "catch-up", "catch-up";
    /// A new leader's copy is stored.
    CatchUpAck: Repair, "catch-up-done", "catch-up's acknowledgement", "stored";
    /// What is the hash of this node of your tree?
    TreeHash: Repair, "tree-hash", "question for a hash";
    /// The hash of a node of a tree.
    TreeHashReply: Repair, "tree-hash-done", "hash";
    /// Which keys are in this leaf of your tree?
    TreeKeys: Repair, "tree-keys", "question for keys";
    /// The keys of a leaf with the hashes of their objects.
    TreeKeysReply: Repair, "tree-keys-done", "list of keys";
    /// A copy of a key in which two trees differ.
    AntiEntropy: Repair, "anti-entropy", "copy to compare";
    /// What the other made of it.
    AntiEntropyReply: Repair, "anti-entropy-done", "answer to a compared copy";
    /// A key on its way to the node that gains it.
    Transfer: Repair, "transfer", "transfer";
    /// A key has arrived where it belongs from now on.
    TransferAck: Repair, "transfer-done", "transfer's acknowledgement", "stored";
    /// A coordinator's view of the ring is too old.
    StaleRing: Reply, "refused", "refusal";
    /// The ring has changed.
    Ring: Gossip, "ring", "new ring";
    /// How far a node knows the others.
    GossipSyn: Gossip, "gossip-syn", "gossip";
    /// What the other did not know.
    GossipAck: Gossip, "gossip-ack", "gossip's answer";
    /// What the first had to add.
    GossipAck2: Gossip, "gossip-ack2", "gossip's end";
}

impl MessageKind {
    /// True for what arrives at once where a script delivers: requests and their answers, and who
    /// leads a key.
    #[must_use]
    pub const fn is_at_once_by_hand(self) -> bool {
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

    /// True for the talk of nodes that never ends: nothing waits for it.
    #[must_use]
    pub const fn is_background(self) -> bool {
        matches!(self, Self::GossipSyn | Self::GossipAck | Self::GossipAck2)
    }
}
