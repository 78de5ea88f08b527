//! Starts a term: collects promises and brings lagging replicas up to date. A leader steps down when it
//! learns of a later term.

use super::super::{Effects, Env, Node};
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId, OpId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::message::{ClientRequest, Message, Purpose};
use crate::dynamo::note::{HintFate, Note};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::reconcile;
use crate::dynamo::store::{Hint, HintLife};
use crate::dynamo::term::Term;
use crate::dynamo::version::Record;
use crate::time::SimTime;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A request that is waiting for a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub request: Rc<ClientRequest>,
    /// The request's deadline.
    pub until: SimTime,
}

/// A node's progress toward becoming a key's leader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum TermPhase {
    #[default]
    Idle,
    /// Collecting promises. Holds the nodes that have promised and their copies.
    Asks(Vec<(NodeId, Option<Rc<Record>>)>),
    /// Replicating the merged copy. Holds the copy and the nodes that have stored it.
    Spreads(Rc<Record>, Vec<NodeId>),
    Leads,
}

/// A node's tenure as the leader of one key. Lost in a crash.
///
/// The name means a leader's office. It's unrelated to the seats that clients book with conditional puts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seat {
    pub key: Key,
    /// The key's latest leadership term, among those that this node started.
    pub term: Term,
    /// The ring version at the time that this node started `term`.
    pub ring: RingVersion,
    pub stage: TermPhase,
    /// Requests queued until this node becomes the leader.
    pub waiting: Vec<Waiting>,
    /// Pending reads, each with the nodes that have confirmed the term.
    pub reads: BTreeMap<OpId, Vec<NodeId>>,
    /// Whether this key's timer is running. The timer retries silent replicas and times out queued requests.
    pub(in crate::dynamo::node) is_armed: bool,
}

/// A node's leadership state for each key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seats(BTreeMap<KeyId, Seat>);

impl Seat {
    /// Returns true if this key's timer is running. The timer retries silent replicas and times out queued requests.
    pub fn is_armed(&self) -> bool {
        self.is_armed
    }

    /// Returns the nodes that have responded in the current phase.
    pub fn have_spoken(&self) -> Vec<NodeId> {
        match &self.stage {
            TermPhase::Asks(promises) => promises.iter().map(|(node, _)| *node).collect(),
            TermPhase::Spreads(_, holders) => holders.clone(),
            TermPhase::Idle | TermPhase::Leads => Vec::new(),
        }
    }

    /// Returns the copy being replicated and the nodes that hold it.
    fn spread(&self) -> Option<(Rc<Record>, Vec<NodeId>)> {
        match &self.stage {
            TermPhase::Spreads(record, holders) => Some((Rc::clone(record), holders.clone())),
            TermPhase::Idle | TermPhase::Asks(_) | TermPhase::Leads => None,
        }
    }
}

impl Seats {
    pub fn get(&self, key: KeyId) -> Option<&Seat> {
        self.0.get(&key)
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = KeyId> {
        self.0.keys().copied()
    }

    /// Finds the queued request of operation `op`, and returns it with this node's leadership state for the request's key.
    pub fn waiting(&self, op: OpId) -> Option<(&Seat, &Waiting)> {
        self.0.values().find_map(|tenure| {
            let waiting = tenure.waiting.iter().find(|waiting| waiting.request.op == op)?;
            Some((tenure, waiting))
        })
    }

    /// Counts keys, queued requests, reads and promises, as a measure of memory use.
    pub fn entries(&self) -> usize {
        let of = |tenure: &Seat| {
            let came = match &tenure.stage {
                TermPhase::Asks(promises) => promises.len(),
                TermPhase::Spreads(_, holders) => holders.len(),
                TermPhase::Idle | TermPhase::Leads => 0,
            };
            // A key's state is the size of two entries.
            2 + tenure.waiting.len() + tenure.reads.len() * 2 + came
        };
        self.0.values().map(of).sum()
    }

    pub fn have_waiting(&self) -> bool {
        self.0.values().any(|tenure| !tenure.waiting.is_empty())
    }

    /// Returns true if the read is waiting for a majority to confirm the term.
    pub(in crate::dynamo::node) fn await_confirmation(&self, op: OpId, key: KeyId) -> bool {
        self.get(key).is_some_and(|tenure| tenure.reads.contains_key(&op))
    }

    pub(in crate::dynamo::node) fn get_mut(&mut self, key: KeyId) -> Option<&mut Seat> {
        self.0.get_mut(&key)
    }

    pub(in crate::dynamo::node) fn of(&mut self, key: Key) -> &mut Seat {
        self.0.entry(key.id).or_insert_with(|| Seat { key, ..Seat::default() })
    }

    pub(in crate::dynamo::node) fn remove(&mut self, key: KeyId) {
        self.0.remove(&key);
    }
}

impl Node {
    /// Returns the replicas that haven't responded in the current phase.
    pub fn awaited_by(&self, tenure: &Seat, n: u8) -> Vec<NodeId> {
        let have_spoken = tenure.have_spoken();
        let mut group = self.group(tenure.key, n);
        group.retain(|node| !have_spoken.contains(node));
        group
    }

    /// Starts a term higher than any this node has seen.
    pub(super) fn begin_term(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let term = self.store.promised(key.id).next(self.id);
        self.store.promise(key.id, term);
        let ring = self.view.version;
        let tenure = self.volatile.tenures.of(key);
        (tenure.term, tenure.ring, tenure.stage) = (term, ring, TermPhase::Asks(Vec::new()));
        effects.note(Note::TakesOver { key: key.id, term });
        self.ask_silent(env, key, effects);
        let own = self.store.get(key.id, Replica::own(self.id)).cloned();
        self.add_promise(env, self.id, key, term, own, effects);
    }

    /// Sends the current phase's message to the replicas that haven't responded.
    pub(super) fn ask_silent(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let Some(tenure) = self.volatile.tenures.get(key.id) else { return };
        let (term, version) = (tenure.term, tenure.ring);
        let record = match &tenure.stage {
            TermPhase::Asks(_) => None,
            TermPhase::Spreads(record, _) => Some(Rc::clone(record)),
            TermPhase::Idle | TermPhase::Leads => return,
        };
        for node in self.awaited_by(tenure, env.cluster.policy.quorum.n) {
            match &record {
                None => {
                    let message = Message::TakeOver { key, term, version };
                    effects.send(self.id, Endpoint::Node(node), message);
                }
                Some(record) => self.send_catch_up(node, key, record, effects),
            }
        }
    }

    fn send_catch_up(&self, to: NodeId, key: Key, record: &Rc<Record>, effects: &mut Effects) {
        let (replica, record) = (Replica::own(to), Rc::clone(record));
        let (purpose, version, leader_term) = (Purpose::CatchUp, self.view.version, 0);
        let message = Message::ReplicaPut {
            op: None,
            key,
            replica,
            record,
            purpose,
            version,
            leader_term,
            after: None,
        };
        effects.send(self.id, Endpoint::Node(to), message);
    }

    /// Answers a `TakeOver` with a promise or a refusal.
    pub(in crate::dynamo::node) fn serve_take_over(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        key: Key,
        term: Term,
        version: RingVersion,
        effects: &mut Effects,
    ) {
        self.heard_of = self.heard_of.max(version);
        let own = Replica::own(self.id);
        if self.view.refuses_write(self.id, key, env.cluster.policy.quorum.n, version) {
            return self.refuse_old(from, None, key, own, effects);
        }
        if !self.observe_term(env, key, term, effects) {
            return self.refuse_term(from, None, key, effects);
        }
        let record = self.store.get(key.id, own).cloned();
        effects.send(self.id, from, Message::Promise { key, term, record });
    }

    /// Records `term` as promised for the key. The node steps down if it's leading, or trying to lead, in an older term.
    /// Returns false, and does nothing, if it has already promised a later term.
    pub(in crate::dynamo::node) fn observe_term(
        &mut self,
        env: Env<'_>,
        key: Key,
        term: Term,
        effects: &mut Effects,
    ) -> bool {
        if term < self.store.promised(key.id) {
            return false;
        }
        self.store.promise(key.id, term);
        let is_deposed = |tenure: &Seat| tenure.term < term && tenure.stage != TermPhase::Idle;
        if self.volatile.tenures.get(key.id).is_some_and(is_deposed) {
            effects.note(Note::Deposed { key: key.id, term });
            self.end_tenure(env, key, effects);
        }
        true
    }

    /// Refuses a message from an outdated term.
    pub(in crate::dynamo::node) fn refuse_term(
        &self,
        to: Endpoint,
        op: Option<OpId>,
        key: Key,
        effects: &mut Effects,
    ) {
        let term = self.store.promised(key.id);
        effects.send(self.id, to, Message::Deposed { op, key, term });
    }

    /// Sends `peer` the current term of each key that this node leads. Used when the peer becomes reachable again under
    /// manual delivery.
    pub(in crate::dynamo::node) fn announce_terms(&self, peer: NodeId, effects: &mut Effects) {
        let keys = self.volatile.tenures.0.values().map(|tenure| tenure.key);
        for key in keys.filter(|key| self.leads_in(key.id).is_some()) {
            self.refuse_term(Endpoint::Node(peer), None, key, effects);
        }
    }

    /// Records a promise. Once a majority has promised, merges their copies for the new term.
    pub(in crate::dynamo::node) fn add_promise(
        &mut self,
        env: Env<'_>,
        node: NodeId,
        key: Key,
        term: Term,
        record: Option<Rc<Record>>,
        effects: &mut Effects,
    ) {
        let ring = self.view.version;
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        let TermPhase::Asks(promises) = &mut tenure.stage else { return };
        if tenure.term != term || tenure.ring != ring || promises.iter().any(|one| one.0 == node) {
            return;
        }
        promises.push((node, record));
        let promises = promises.clone();
        let nodes: Vec<NodeId> = promises.iter().map(|(node, _)| *node).collect();
        if !self.is_majority(key, env.cluster.policy.quorum.n, &nodes) {
            return;
        }
        let versioning = env.cluster.policy.versioning_of_copies();
        let own = self.store.get(key.id, Replica::own(self.id));
        let copies = promises.iter().filter_map(|(_, copy)| copy.as_ref()).chain(own);
        let whole = copies.cloned().reduce(|sum, copy| reconcile::absorb(versioning, &sum, &copy));
        match whole {
            Some(whole) => self.spread_copy(env, key, &whole, effects),
            None => self.begin_to_lead(env, key, effects),
        }
    }

    /// Stores the new term's merged copy and sends it to the replicas. Even a replica with the same data gets it, so
    /// that a late write from an older term can't change that data.
    fn spread_copy(&mut self, env: Env<'_>, key: Key, whole: &Record, effects: &mut Effects) {
        let whole = match whole.siblings.len() {
            0 | 1 => whole.clone(),
            _ => reconcile::one_version(whole),
        };
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        let record = Rc::new(Record { term: tenure.term, ..whole });
        tenure.stage = TermPhase::Spreads(Rc::clone(&record), vec![self.id]);
        let replica = Replica::own(self.id);
        let before = self.store.get(key.id, replica).cloned();
        self.store.put(key, replica, Rc::clone(&record));
        if !before.as_ref().is_some_and(|before| before.same_as(&record)) {
            let (op, of, key, record) = (None, key, key.id, Rc::clone(&record));
            effects.note(Note::Stored { op, key, replica, before, record });
            self.requeue_transfer(env, of, effects);
        }
        self.ask_silent(env, key, effects);
        self.lead_if_spread(env, key, effects);
    }

    /// Records that a replica has stored the new term's copy.
    pub(in crate::dynamo::node) fn on_catch_up_ack(
        &mut self,
        env: Env<'_>,
        node: NodeId,
        key: Key,
        term: Term,
        home: &Record,
        effects: &mut Effects,
    ) {
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        let TermPhase::Spreads(record, holders) = &mut tenure.stage else { return };
        if term == tenure.term && record.same_as(home) && !holders.contains(&node) {
            holders.push(node);
            self.lead_if_spread(env, key, effects);
        }
    }

    fn lead_if_spread(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let Some(tenure) =
            self.volatile.tenures.get(key.id).filter(|tenure| tenure.ring == self.view.version)
        else {
            return;
        };
        let Some((record, holders)) = tenure.spread() else { return };
        if self.is_majority(key, env.cluster.policy.quorum.n, &holders) {
            self.begin_to_lead(env, key, effects);
            self.keep_copy_for_lacking(env, key, &record, &holders, effects);
        }
    }

    /// Abandons this node's attempt to become the key's leader, once no request needs it. If the node had already merged
    /// the replicas' copies, hints still deliver the merged copy to the replicas that lack it.
    pub(super) fn give_up_spreading(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        if let Some((record, holders)) = self.volatile.tenures.get(key.id).and_then(Seat::spread) {
            self.keep_copy_for_lacking(env, key, &record, &holders, effects);
        }
        self.volatile.tenures.remove(key.id);
    }

    /// Saves each new term's merged copy in the leader's log, so that it survives a crash.
    pub(in crate::dynamo::node) fn keep_log_of_new_terms(&mut self, now: SimTime, n: u8) {
        let spread = self.volatile.tenures.0.iter();
        let spread: Vec<_> =
            spread.filter_map(|(_, tenure)| Some((tenure.key, tenure.spread()?))).collect();
        for (key, (record, holders)) in spread {
            for target in self.group(key, n).into_iter().filter(|node| !holders.contains(node)) {
                self.keep_for_lacking(now, key, target, &record, false);
            }
        }
    }

    fn keep_for_lacking(
        &mut self,
        kept_at: SimTime,
        key: Key,
        target: NodeId,
        record: &Rc<Record>,
        is_sent: bool,
    ) {
        let (record, life) = (Rc::clone(record), HintLife { kept_at, grace: None });
        let hint = Hint { target, key, record, life, is_sent };
        self.store.hints_mut().keep(hint);
    }

    /// Starts leading and dispatches the queued requests.
    fn begin_to_lead(&mut self, env: Env<'_>, key: Key, effects: &mut Effects) {
        let Some(tenure) = self.volatile.tenures.get_mut(key.id) else { return };
        tenure.stage = TermPhase::Leads;
        effects.note(Note::LeadsKey { key: key.id, term: tenure.term });
        self.store.unacknowledged_mut().forget(Some(key.id));
        self.begin_waiting(env, key, effects);
    }

    /// Stores `record`, the copy that starts the new term, as a hint for each replica that isn't in `holders`. Does nothing
    /// if a newer write has replaced `record` on this node, because that write already includes its contents.
    fn keep_copy_for_lacking(
        &mut self,
        env: Env<'_>,
        key: Key,
        record: &Rc<Record>,
        holders: &[NodeId],
        effects: &mut Effects,
    ) {
        let own = self.store.get(key.id, Replica::own(self.id));
        let is_newest = own.is_some_and(|own| own.same_as(record));
        if !env.cluster.policy.keeps_hints() || !is_newest {
            return;
        }
        let group = self.group(key, env.cluster.policy.quorum.n);
        for target in group.into_iter().filter(|node| !holders.contains(node)) {
            let fate = HintFate::Kept;
            effects.note(Note::Hint { op: None, key: key.id, target, fate });
            self.keep_for_lacking(env.now, key, target, record, true);
        }
        self.arm_handoff(env, effects);
    }

    /// Ends this leader's term if a copy from another term changed its store. Such a change shows that the leader started
    /// its term with incomplete data.
    pub(in crate::dynamo::node) fn on_copy_changed(
        &mut self,
        env: Env<'_>,
        key: Key,
        term: Term,
        effects: &mut Effects,
    ) {
        if self.leads_in(key.id).is_some_and(|own| own != term) {
            effects.note(Note::BeginsAnew { key: key.id });
            self.end_tenure(env, key, effects);
        }
    }
}
