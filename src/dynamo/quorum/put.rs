//! Counts the acknowledgements of a write and decides when there are enough (section 4.5;
//! `riak_kv_put_core`). It sends no messages and sets no timers.
//!
//! Writes are never rolled back. If too few replicas answer, the stored copies remain and the client is told
//! that the outcome is unknown.

use super::centers::CenterQuorum;
use super::level::{Required, Shortfall};
use super::plan::Replica;
use crate::checked::saturate;
use crate::dynamo::ids::NodeId;
use crate::time::SimTime;

/// The state of a request to one replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    Waiting,
    Answered,
    /// Timed out, but the answer may still arrive.
    Silent,
    Refused,
}

/// A replica that the coordinator has contacted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AskedReplica {
    pub replica: Replica,
    pub state: Asked,
    pub asked_at: SimTime,
    pub answered_at: Option<SimTime>,
}

impl AskedReplica {
    pub const fn new(replica: Replica, now: SimTime) -> Self {
        Self { replica, state: Asked::Waiting, asked_at: now, answered_at: None }
    }
}

/// The quorum state of one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutQuorum {
    n: u8,
    needed: u8,
    primaries_needed: u8,
    stand_ins_count: bool,
    /// Whether a hint has been stored. `None` unless the level is `ANY`.
    any_hint: Option<bool>,
    /// Whether a hint was stored for a replica that stayed silent.
    has_late_hint: bool,
    asked: Vec<AskedReplica>,
    by_center: Option<Box<CenterQuorum>>,
}

impl PutQuorum {
    /// Creates a write to `n` replicas that waits for `needed` acknowledgements.
    pub fn new(n: u8, needed: u8, stand_ins_count: bool, plan: &[Replica], now: SimTime) -> Self {
        let asked = plan.iter().map(|replica| AskedReplica::new(*replica, now)).collect();
        Self {
            n,
            needed,
            primaries_needed: 0,
            stand_ins_count,
            any_hint: None,
            has_late_hint: false,
            asked,
            by_center: None,
        }
    }

    /// Sets which data centers the acknowledgements must come from.
    pub(crate) fn count_by_center(&mut self, by_center: Option<Box<CenterQuorum>>) {
        self.by_center = by_center;
    }

    /// Returns the nodes that have acknowledged.
    fn holders(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.asked.iter().filter(|one| one.state == Asked::Answered).map(|one| one.replica.holder)
    }

    /// Sets how many primaries must acknowledge (Riak's `pw`).
    #[must_use]
    pub fn with_primaries(self, primaries_needed: u8) -> Self {
        Self { primaries_needed, ..self }
    }

    /// Lets a coordinator's hint satisfy the quorum (Cassandra's `ANY`), even though reads can't see it.
    #[must_use]
    pub fn or_any_hint(self, any: bool) -> Self {
        Self { any_hint: any.then_some(false), ..self }
    }

    /// Records that the coordinator stored a hint for this write.
    pub fn add_hint(&mut self) {
        self.any_hint = self.any_hint.map(|_| true);
    }

    /// Records that a hint was stored for a replica that hasn't answered. The hint counts only when the request times out,
    /// since the replica may still answer.
    pub(crate) fn add_late_hint(&mut self) {
        self.has_late_hint = true;
    }

    /// Handles the request's time-out: a hint for a silent replica now counts (`StorageProxy.mutate` turns a time-out
    /// at `ANY` into a success).
    pub(crate) fn time_out(&mut self) {
        if self.has_late_hint {
            self.add_hint();
        }
    }

    pub fn needed(&self) -> u8 {
        self.needed
    }

    /// Switches to a new ring. From now on, only `primaries` and their stand-ins count.
    pub fn go_on(&mut self, n: u8, required: Required, primaries: &[NodeId]) {
        (self.n, self.needed, self.primaries_needed) = (n, required.answers, required.primaries);
        self.asked
            .retain(|one| one.state != Asked::Refused && primaries.contains(&one.replica.primary));
    }

    /// Lowers the quorum to at most `needed`.
    pub fn settle_for(&mut self, needed: u8) {
        self.needed = self.needed.min(needed);
        self.primaries_needed = self.primaries_needed.min(needed);
    }

    /// Raises or lowers the quorum.
    pub(crate) fn wait_for(&mut self, needed: u8) {
        (self.n, self.needed) = (self.n.max(needed), needed);
    }

    /// Records that another replica was contacted.
    pub fn ask(&mut self, replica: Replica, now: SimTime) {
        self.asked.push(AskedReplica::new(replica, now));
    }

    /// Records an acknowledgement or a refusal. Returns false if the replica wasn't asked or has already
    /// answered.
    pub fn add_answer(&mut self, replica: Replica, stored: bool, now: SimTime) -> bool {
        let state = if stored { Asked::Answered } else { Asked::Refused };
        note_answer(&mut self.asked, replica, state, now)
    }

    /// Marks as timed out the unanswered replicas that were contacted at or before `asked_by`, and returns them.
    pub fn give_up_on_waiting(&mut self, asked_by: SimTime) -> Vec<Replica> {
        silence(&mut self.asked, asked_by)
    }

    /// Returns the contacted replicas and their states.
    pub fn asked(&self) -> &[AskedReplica] {
        &self.asked
    }

    /// Returns true if this replica's acknowledgement counts toward W, given the others so far.
    pub fn counts(&self, replica: Replica) -> bool {
        match &self.by_center {
            Some(each) => {
                let mut others = self.holders().filter(|node| *node != replica.holder);
                each.has_room(replica.holder, &mut others)
            }
            None => self.stand_ins_count || !replica.is_stand_in(),
        }
    }

    /// Returns the number of acknowledgements that count toward W.
    #[inline]
    pub fn filled(&self) -> u8 {
        if let Some(each) = &self.by_center {
            return each.filled(&mut self.holders());
        }
        let counts =
            |asked: &&AskedReplica| asked.state == Asked::Answered && self.counts(asked.replica);
        saturate(self.asked.iter().filter(counts).count())
    }

    /// Counts the primaries that have acknowledged.
    pub fn primaries(&self) -> u8 {
        let stored = self.asked.iter().filter(|asked| asked.state == Asked::Answered);
        let primaries = stored.filter(|asked| !asked.replica.is_stand_in());
        saturate(primaries.count())
    }

    /// Returns why the write failed. Reports missing primaries if W is met, or if PW can't be met and PW >= W
    /// (`riak_kv_put_core:response`).
    pub fn shortfall(&self) -> Shortfall {
        if let Some(each) = &self.by_center {
            return each.shortfall(&mut self.holders()).unwrap_or(Shortfall::Answers);
        }
        let (filled, needed) = (self.primaries(), self.primaries_needed);
        let refused = self.asked.iter().filter(|asked| asked.state == Asked::Refused).count();
        let is_hopeless = refused + usize::from(needed) > usize::from(self.n);
        let is_enough = self.filled() >= self.needed;
        match filled < needed && (is_enough || is_hopeless && needed >= self.needed) {
            true => Shortfall::Primaries { filled, needed },
            false => Shortfall::Answers,
        }
    }

    /// Returns true if the write has reached its quorum.
    pub fn is_met(&self) -> bool {
        let is_stored = self.filled() >= self.needed && self.primaries() >= self.primaries_needed;
        is_stored || self.any_hint == Some(true)
    }

    /// Returns true if the quorum is unreachable, so there's no point in waiting. Either too many replicas
    /// refused, or all N answered and too few count (`riak_kv_put_core:enough`).
    pub fn is_hopeless(&self) -> bool {
        let count = |state: Asked| self.asked.iter().filter(|asked| asked.state == state).count();
        let (stored, refused) = (count(Asked::Answered), count(Asked::Refused));
        let (n, primaries) = (usize::from(self.n), usize::from(self.primaries_needed));
        let needed = usize::from(self.needed);
        // A primary that timed out may still answer after its stand-in.
        let heard = || if self.filled() < self.needed { n } else { n.max(self.asked.len()) };
        let all_answered = stored + refused >= n && stored + refused >= heard();
        (refused + needed.max(primaries) > n || all_answered) && !self.is_met()
    }

    /// Returns true if a replica has neither answered nor timed out.
    pub fn is_waiting(&self) -> bool {
        self.asked.iter().any(|asked| asked.state == Asked::Waiting)
    }
}

/// Records an answer. Returns false if the replica wasn't asked or has already answered.
pub(super) fn note_answer(
    asked: &mut [AskedReplica],
    replica: Replica,
    state: Asked,
    now: SimTime,
) -> bool {
    let open = asked
        .iter_mut()
        .find(|one| one.replica == replica && matches!(one.state, Asked::Waiting | Asked::Silent));
    open.is_some_and(|one| {
        one.state = state;
        one.answered_at = Some(now);
        true
    })
}

/// Marks as timed out the unanswered replicas that were contacted at or before `asked_by`, and returns them.
pub(super) fn silence(asked: &mut [AskedReplica], asked_by: SimTime) -> Vec<Replica> {
    let mut silent = Vec::new();
    let is_overdue =
        |one: &&mut AskedReplica| one.state == Asked::Waiting && one.asked_at <= asked_by;
    for one in asked.iter_mut().filter(is_overdue) {
        one.state = Asked::Silent;
        silent.push(one.replica);
    }
    silent
}
