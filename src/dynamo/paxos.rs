//! Paxos for one key, as Cassandra runs it for a lightweight transaction (`PaxosState`; Lamport, "Paxos Made
//! Simple", 2001). This file has the messages and a replica's rules. The coordinator is in
//! `node/transaction.rs`.

use super::ids::{Key, NodeId, OpId};
use super::membership::RingVersion;
use super::message::{CellNames, MessageKind};
use super::version::Record;
use std::fmt;
use std::rc::Rc;

/// A Paxos ballot, which orders the attempts to change a key: by timestamp, then by node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ballot {
    /// From the coordinator's wall clock, in microseconds. It becomes the write's timestamp.
    pub(crate) timestamp_us: i64,
    pub(crate) node: NodeId,
}

impl fmt::Display for Ballot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}us/{}", self.timestamp_us, self.node)
    }
}

/// One round trip of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Phase {
    Prepare,
    Read,
    Propose,
    Commit,
}

impl Phase {
    pub(crate) const ALL: [Self; 4] = [Self::Prepare, Self::Read, Self::Propose, Self::Commit];

    pub(crate) fn name(self) -> &'static str {
        self.into()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Proposal {
    pub ballot: Ballot,
    /// The proposed update. `None` for the empty update of a failed condition or a serial read.
    pub update: Option<Rc<Record>>,
}

/// Returns the put that created an update.
pub(crate) fn writer_of(update: &Record) -> Option<OpId> {
    update.siblings.first().map(|version| version.origin)
}

/// A replica's earlier Paxos proposals, which it reports along with its promise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Past {
    pub accepted: Option<Proposal>,
    pub committed: Option<Proposal>,
}

/// A ballot that a replica promises, and the request that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Claim {
    pub ballot: Ballot,
    pub op: OpId,
}

/// A message of the prepare, read or propose phase. A commit is sent as an ordinary write with a ballot instead.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaxosMessage {
    pub(crate) op: OpId,
    pub(crate) key: Key,
    pub(crate) ballot: Ballot,
    pub(crate) step: PaxosStep,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PaxosStep {
    Prepare,
    /// A replica's answer to a prepare. `Ok` is a promise, with its past proposals. `Err` is a higher ballot that it has
    /// already promised.
    Prepared(Result<Past, Claim>),
    /// Asks a replica for its copy. `clock_us` is the coordinator's wall clock, which decides what has expired.
    Read {
        cells: Option<CellNames>,
        clock_us: i64,
        version: RingVersion,
    },
    Copy(Option<Rc<Record>>),
    Propose(Option<Rc<Record>>),
    Proposed(Result<(), Claim>),
}

impl PaxosMessage {
    pub(crate) const fn kind(&self) -> MessageKind {
        match self.step {
            PaxosStep::Prepare => MessageKind::Prepare,
            PaxosStep::Prepared(_) => MessageKind::PrepareReply,
            PaxosStep::Read { .. } => MessageKind::Get,
            PaxosStep::Copy(_) => MessageKind::GetReply,
            PaxosStep::Propose(_) => MessageKind::Propose,
            PaxosStep::Proposed(_) => MessageKind::ProposeReply,
        }
    }

    pub(crate) const fn record(&self) -> Option<&Rc<Record>> {
        match &self.step {
            PaxosStep::Copy(record) | PaxosStep::Propose(record) => record.as_ref(),
            _ => None,
        }
    }

    pub(crate) const fn is_rejection(&self) -> bool {
        matches!(self.step, PaxosStep::Prepared(Err(_)) | PaxosStep::Proposed(Err(_)))
    }
}

/// How many accepted ballots a replica remembers. That's enough to recognize a duplicate that arrives within a
/// request's time-out. Older proposals get no answer.
const REMEMBERED_BALLOTS: usize = 32;

/// A replica's Paxos state for one key. It's on disk, so it survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Acceptor {
    promised: Option<Claim>,
    past: Past,
    /// The last ballots that the replica accepted, lowest first, to recognize a message that the network duplicated.
    accepted: Vec<Ballot>,
}

impl Acceptor {
    /// Handles a Paxos prepare: promises to reject ballots lower than `claim`'s, and returns this replica's past proposals.
    /// Fails with the conflicting claim if the replica has promised a higher ballot, or has committed a write whose
    /// timestamp is at least as late.
    pub(crate) fn prepare(&mut self, claim: Claim) -> Result<Past, Claim> {
        if let Some(promised) = self.promised.filter(|it| it.ballot >= claim.ballot && *it != claim)
        {
            return Err(promised);
        }
        // A write with the timestamp of the last commit could lose the tie against it.
        if let Some(Proposal { ballot, update: Some(update) }) = &self.past.committed
            && ballot.timestamp_us >= claim.ballot.timestamp_us
        {
            return Err(Claim { ballot: *ballot, op: writer_of(update).unwrap_or(claim.op) });
        }
        self.promised = Some(claim);
        Ok(self.past.clone())
    }

    /// Accepts a proposal, or returns the higher ballot that the replica has promised as an `Err`. Returns `None`, meaning
    /// no answer is sent, if the replica may have accepted the same message earlier. Rejecting such a duplicate would
    /// wrongly tell the coordinator that nobody can finish its proposal.
    pub(crate) fn propose(&mut self, op: OpId, proposal: Proposal) -> Option<Result<(), Claim>> {
        let ballot = proposal.ballot;
        let is_full = self.accepted.len() == REMEMBERED_BALLOTS;
        if self.accepted.contains(&ballot) || is_full && ballot < self.accepted[0] {
            return None;
        }
        if let Some(promised) = self.promised.filter(|it| it.ballot > ballot) {
            return Some(Err(promised));
        }
        self.promised = Some(Claim { ballot, op });
        self.accepted.drain(..usize::from(is_full));
        self.accepted.push(ballot);
        self.past.accepted = Some(proposal);
        Some(Ok(()))
    }

    /// Forgets the promised ballot, but keeps the proposals that the replica has accepted and committed.
    #[cfg(test)]
    pub(crate) fn forget_promise(&mut self) {
        self.promised = None;
    }

    pub(crate) fn commit(&mut self, ballot: Ballot, update: &Rc<Record>) {
        if self.past.committed.as_ref().is_none_or(|last| last.ballot < ballot) {
            self.past.committed = Some(Proposal { ballot, update: Some(Rc::clone(update)) });
        }
    }

    /// Returns the update that this replica has accepted, but not seen committed.
    pub(crate) fn unfinished(&self) -> Option<&Rc<Record>> {
        unfinished([&self.past].into_iter())
    }
}

/// Returns the newest commit that any of these replicas knows.
pub(crate) fn last_commit<'a>(pasts: impl Iterator<Item = &'a Past>) -> Option<&'a Proposal> {
    pasts.filter_map(|past| past.committed.as_ref()).max_by_key(|it| it.ballot)
}

/// Returns the newest proposal's update, unless it's empty or committed. A majority may have accepted it, so
/// it must be finished before anything else.
pub(crate) fn unfinished<'a>(
    pasts: impl Iterator<Item = &'a Past> + Clone,
) -> Option<&'a Rc<Record>> {
    let committed = last_commit(pasts.clone()).map(|it| it.ballot);
    let newest = pasts.filter_map(|past| past.accepted.as_ref()).max_by_key(|it| it.ballot)?;
    newest.update.as_ref().filter(|_| Some(newest.ballot) > committed)
}
