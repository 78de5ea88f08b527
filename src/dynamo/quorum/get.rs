//! Collects the answers to a read (sections 4.5 and 5; `riak_kv_get_core`). It decides when there are enough,
//! and reconciles them. `read_repair.rs` finds the stale copies.
//!
//! With `notfound_ok`, "not found" counts toward R. Without it, the read ends after N - R + 1 such answers,
//! or after a majority with `basic_quorum`.
//!
//! To save bandwidth, Cassandra asks one replica for its copy and the others for digests. If any digest
//! differs, even by just a timestamp or a tombstone, it requests full copies from all of them
//! (`AbstractReadExecutor`, `DigestResolver`).

use super::centers::CenterQuorum;
use super::level::{Required, Shortfall};
use super::plan::Replica;
use super::put::{Asked, AskedReplica, note_answer, silence};
use crate::checked::saturate;
use crate::dynamo::ids::NodeId;
use crate::dynamo::merkle::object_hash;
use crate::dynamo::policy::{Policy, Versioning};
use crate::dynamo::reconcile;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::rc::Rc;

pub use super::read_repair::Repair;

/// The state of a read, given the answers so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Waiting,
    /// The quorum is met.
    Enough,
    /// The quorum is met, but a digest differs, so full copies are needed.
    Mismatch,
    /// Enough replicas lack the key to answer "not found".
    NotFound,
    /// The read fails: R can't be reached, and the answers don't justify "not found" either (`r_val_unsatisfied`).
    Hopeless,
}

/// The quorum state of one read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GetQuorum {
    n: u8,
    needed: u8,
    primaries_needed: u8,
    stand_ins_count: bool,
    notfound_ok: bool,
    basic_quorum: bool,
    versioning: Versioning,
    asked: Vec<AskedReplica>,
    copies: Vec<(Replica, Option<Rc<Record>>)>,
    wants_digests: bool,
    digests: Vec<(Replica, Option<u64>)>,
    by_center: Option<Box<CenterQuorum>>,
    /// Whether this round of reads has asked an extra replica that wasn't in its plan (a speculative retry).
    has_speculated: bool,
}

impl GetQuorum {
    /// Creates a read that waits for `needed` replies.
    pub fn new(policy: &Policy, needed: u8, plan: &[Replica], now: SimTime) -> Self {
        Self {
            n: policy.quorum.n,
            needed,
            primaries_needed: 0,
            stand_ins_count: policy.uses_stand_ins(),
            notfound_ok: policy.notfound_ok,
            basic_quorum: policy.basic_quorum,
            versioning: policy.versioning_of_copies(),
            asked: plan.iter().map(|replica| AskedReplica::new(*replica, now)).collect(),
            copies: Vec::with_capacity(plan.len()),
            wants_digests: policy.digest_reads && plan.len() > 1,
            digests: Vec::new(),
            by_center: None,
            has_speculated: false,
        }
    }

    /// Sets which data centers the replies must come from.
    pub(crate) fn count_by_center(&mut self, by_center: Option<Box<CenterQuorum>>) {
        self.by_center = by_center;
    }

    pub(crate) fn by_center(&self) -> Option<&CenterQuorum> {
        self.by_center.as_deref()
    }

    /// Returns the nodes that have replied.
    pub(crate) fn holders(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.answers().map(|(replica, _)| replica.holder)
    }

    /// Sets how many primaries must answer (Riak's `pr`).
    #[must_use]
    pub fn with_primaries(self, primaries_needed: u8) -> Self {
        Self { primaries_needed, ..self }
    }

    /// Overrides the policy's N.
    #[must_use]
    pub fn of_replicas(self, n: u8) -> Self {
        Self { n, ..self }
    }

    /// Restarts the read with a new plan and quorum, without digests. The counting rules don't change.
    pub fn begin_anew(&mut self, n: u8, required: Required, plan: &[Replica], now: SimTime) {
        (self.n, self.needed, self.primaries_needed) = (n, required.answers, required.primaries);
        self.asked = plan.iter().map(|replica| AskedReplica::new(*replica, now)).collect();
        self.begin_round();
    }

    /// Forgets all answers, for a round that reads full copies.
    fn begin_round(&mut self) {
        (self.wants_digests, self.has_speculated) = (false, false);
        self.digests.clear();
        self.copies.clear();
    }

    /// Requests full copies from the start, as manual delivery requires.
    #[must_use]
    pub fn without_digests(self) -> Self {
        Self { wants_digests: false, ..self }
    }

    /// Returns true for a digest read, in which only one replica sends a full copy.
    pub fn wants_digests(&self) -> bool {
        self.wants_digests
    }

    pub fn needed(&self) -> u8 {
        self.needed
    }

    /// Returns the received copies, in arrival order.
    pub fn copies(&self) -> &[(Replica, Option<Rc<Record>>)] {
        &self.copies
    }

    /// Records that another replica was contacted.
    pub fn ask(&mut self, replica: Replica, now: SimTime) {
        self.asked.push(AskedReplica::new(replica, now));
        self.has_speculated = true;
    }

    pub(crate) fn has_speculated(&self) -> bool {
        self.has_speculated
    }

    /// Records a copy. Returns false if the replica wasn't asked or has already answered.
    pub fn add_copy(&mut self, replica: Replica, record: Option<Rc<Record>>, now: SimTime) -> bool {
        let is_open = note_answer(&mut self.asked, replica, Asked::Answered, now);
        if is_open {
            self.copies.push((replica, record));
        }
        is_open
    }

    /// Records a digest. Returns false if it's unexpected or no longer needed.
    pub fn add_digest(&mut self, replica: Replica, digest: Option<u64>, now: SimTime) -> bool {
        let is_open =
            self.wants_digests && note_answer(&mut self.asked, replica, Asked::Answered, now);
        if is_open {
            self.digests.push((replica, digest));
        }
        is_open
    }

    /// Restarts the read without digests. Returns the replicas to ask again, skipping those that timed out.
    pub fn ask_again(&mut self, now: SimTime) -> Vec<Replica> {
        self.begin_round();
        let mut again = Vec::with_capacity(self.asked.len());
        for asked in self.asked.iter_mut().filter(|asked| asked.state != Asked::Silent) {
            *asked = AskedReplica::new(asked.replica, now);
            again.push(asked.replica);
        }
        again
    }

    /// Marks as timed out the unanswered replicas that were contacted at or before `asked_by`, and returns them.
    pub fn give_up_on_waiting(&mut self, asked_by: SimTime) -> Vec<Replica> {
        silence(&mut self.asked, asked_by)
    }

    /// Records a refusal. Returns false if the replica wasn't asked or has already answered.
    pub fn refuse(&mut self, replica: Replica, now: SimTime) -> bool {
        note_answer(&mut self.asked, replica, Asked::Refused, now)
    }

    /// Returns the contacted replicas and their states.
    pub fn asked(&self) -> &[AskedReplica] {
        &self.asked
    }

    /// Returns true if this reply counts toward R, given the others so far.
    pub fn counts(&self, replica: Replica, found: bool) -> bool {
        if let Some(each) = &self.by_center {
            let mut others = self.holders().filter(|node| *node != replica.holder);
            return each.has_room(replica.holder, &mut others);
        }
        (self.notfound_ok || found) && (self.stand_ins_count || !replica.is_stand_in())
    }

    /// Returns the number of replies that count toward R.
    pub fn filled(&self) -> u8 {
        if let Some(each) = &self.by_center {
            return each.filled(&mut self.holders());
        }
        let counts = |(replica, found): &(Replica, bool)| self.counts(*replica, *found);
        saturate(self.answers().filter(counts).count())
    }

    /// Returns the number of replies that count toward PR.
    pub fn primaries(&self) -> u8 {
        let counts = |(replica, found): &(Replica, bool)| {
            !replica.is_stand_in() && self.counts(*replica, *found)
        };
        saturate(self.answers().filter(counts).count())
    }

    /// Returns why the read failed. Reports missing primaries if R is met or PR is at least R
    /// (`riak_kv_get_core:response`).
    pub fn shortfall(&self) -> Shortfall {
        if let Some(each) = &self.by_center {
            return each.shortfall(&mut self.holders()).unwrap_or(Shortfall::Answers);
        }
        let (filled, needed) = (self.primaries(), self.primaries_needed);
        let is_enough = self.filled() >= self.needed;
        match filled < needed && (is_enough || needed >= self.needed) {
            true => Shortfall::Primaries { filled, needed },
            false => Shortfall::Answers,
        }
    }

    pub fn decision(&self) -> Decision {
        // N may have shrunk since the read started.
        if self.needed.max(self.primaries_needed) > self.n {
            return Decision::Hopeless;
        }
        if self.filled() >= self.needed && self.primaries() >= self.primaries_needed {
            // Digests alone aren't enough. Wait for the full copy.
            return match self.copies.is_empty() {
                true => Decision::Waiting,
                false if self.digests_agree() => Decision::Enough,
                false => Decision::Mismatch,
            };
        }
        let nothing = self.answers().filter(|(_, found)| !found).count();
        let too_few = !self.notfound_ok && nothing >= usize::from(self.not_found_limit());
        let heard = self.answers().count();
        if too_few || heard >= usize::from(self.n).max(self.asked.len()) {
            let mut found = self.copies.iter().filter_map(|(_, record)| record.as_ref());
            let is_nothing = found.all(|record| record.is_deleted());
            // If "not found" already counted and the quorum still failed, report a failure.
            let is_absence = is_nothing && !(self.notfound_ok && nothing > 0);
            return if is_absence { Decision::NotFound } else { Decision::Hopeless };
        }
        Decision::Waiting
    }

    /// Returns each replica that sent a copy or a digest, and whether it has the key.
    pub fn answers(&self) -> impl Iterator<Item = (Replica, bool)> + '_ {
        let copies = self.copies.iter().map(|(replica, copy)| (*replica, copy.is_some()));
        copies.chain(self.digests.iter().map(|(replica, digest)| (*replica, digest.is_some())))
    }

    /// Returns true if every digest matches the reconciled copies.
    fn digests_agree(&self) -> bool {
        if self.digests.is_empty() {
            return true;
        }
        let whole = self.reconciled().map(|whole| object_hash(&whole));
        self.digests.iter().all(|(_, digest)| *digest == whole)
    }

    /// Returns how many replicas must answer "not found" for the read to end with that result.
    fn not_found_limit(&self) -> u8 {
        let most = self.needed.max(self.primaries_needed);
        let unreachable = (self.n + 1).saturating_sub(most).max(1);
        if self.basic_quorum { unreachable.min(self.n / 2 + 1) } else { unreachable }
    }

    /// Merges the received copies. Returns `None` if no replica had the key.
    pub fn reconciled(&self) -> Option<Rc<Record>> {
        let found = self.copies.iter().filter_map(|(_, record)| record.as_ref());
        reconcile::of_answers(self.versioning, found)
    }

    /// Returns the tombstone if all N primaries hold it and nothing else. Only then can it be removed without
    /// resurrecting an older copy.
    pub fn reapable(&self) -> Option<Rc<Record>> {
        let whole = self.reconciled()?;
        let agrees = |(replica, copy): &(Replica, Option<Rc<Record>>)| {
            !replica.is_stand_in() && copy.as_ref().is_some_and(|copy| copy.same_as(&whole))
        };
        let everywhere = self.copies.len() == usize::from(self.n) && self.copies.iter().all(agrees);
        (everywhere && whole.is_deleted()).then_some(whole)
    }

    /// Returns true if a replica has neither answered nor timed out.
    pub fn is_waiting(&self) -> bool {
        self.asked.iter().any(|asked| asked.state == Asked::Waiting)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::value::Value;
    use crate::dynamo::version::plain;

    fn record(value: Value) -> Option<Rc<Record>> {
        Some(Rc::new(Record::single(plain(1, value))))
    }

    fn policy(name: &str) -> Policy {
        Policy::named(name).expect("a preset")
    }

    /// Builds a Riak read that has received these three copies.
    fn read(copies: [(Replica, Option<Rc<Record>>); 3]) -> GetQuorum {
        let mut get = GetQuorum::new(
            &policy("riak"),
            2,
            &copies.clone().map(|(from, _)| from),
            SimTime::ZERO,
        );
        for (replica, copy) in copies {
            assert!(get.add_copy(replica, copy, SimTime::ZERO), "it was asked");
        }
        get
    }

    #[test]
    fn a_tombstone_is_reapable_only_if_all_primaries_agree() {
        let own = |node| Replica::own(NodeId(node));
        let dead = || record(Value::Tombstone);
        let whole = read([(own(0), dead()), (own(1), dead()), (own(2), dead())]);
        assert_eq!(whole.reapable(), dead());
        let stand_in = Replica { holder: NodeId(3), primary: NodeId(2) };
        assert_eq!(read([(own(0), dead()), (own(1), dead()), (stand_in, dead())]).reapable(), None);
        assert_eq!(read([(own(0), dead()), (own(1), dead()), (own(2), None)]).reapable(), None);
        let living = || record(Value::cart(["milk"]));
        let copies = [(own(0), living()), (own(1), living()), (own(2), living())];
        assert_eq!(read(copies).reapable(), None);
        let mut two = GetQuorum::new(&policy("riak"), 2, &[own(0), own(1), own(2)], SimTime::ZERO);
        two.add_copy(own(0), dead(), SimTime::ZERO);
        two.add_copy(own(1), dead(), SimTime::ZERO);
        assert_eq!(two.reapable(), None);
    }

    #[test]
    fn duplicate_and_unrequested_digests_are_ignored() {
        let own = |node| Replica::own(NodeId(node));
        let mut get = GetQuorum::new(&policy("cassandra"), 2, &[own(0), own(1)], SimTime::ZERO);
        assert!(get.wants_digests());
        assert!(!get.add_digest(own(2), None, SimTime::ZERO), "it was not asked");
        assert!(get.add_digest(own(1), None, SimTime::ZERO));
        assert!(!get.add_digest(own(1), None, SimTime::ZERO), "it has answered");
        assert_eq!(get.answers().count(), 1);
    }
}
