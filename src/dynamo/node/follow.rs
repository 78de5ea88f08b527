//! The follower side of single-leader replication: a full sync from the leader, then each new write. Only an
//! operator can make a follower discard a write. If a new leader is missing one of the follower's writes, the
//! follower keeps the write and detaches, as it would under Orchestrator. Otherwise a promotion could delete
//! acknowledged writes.

use super::leader::Following;
use super::{Effects, Env, Leadership, Node};
use crate::checked::narrow;
use crate::dynamo::ids::{Endpoint, Key, KeyId, NodeId};
use crate::dynamo::message::Message;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::{Record, TAKEN_MAX};
use std::rc::Rc;

/// The contents of a message that tells a node who the leader is. It also carries the sender's copies.
struct LeaderAnnouncement<'a> {
    leader: NodeId,
    term: u32,
    leader_term: u32,
    asked: Option<u32>,
    /// The sender's copies, sorted by key.
    copies: &'a [(Key, Rc<Record>)],
    /// The first copy of each key that the receiver missed, sorted by key. Only includes keys whose current copy lists just
    /// its latest writes.
    first_missed: &'a [(Key, Rc<Record>)],
}

impl LeaderAnnouncement<'_> {
    fn copy_of(&self, key: KeyId) -> Option<&Rc<Record>> {
        find(self.copies, key)
    }

    /// Returns the copy of `key` in which the receiver should look for its own writes. That's the first copy that it
    /// missed, or else the sender's current copy.
    fn oldest_copy_of(&self, key: KeyId) -> Option<&Rc<Record>> {
        find(self.first_missed, key).or_else(|| self.copy_of(key))
    }
}

fn find(copies: &[(Key, Rc<Record>)], key: KeyId) -> Option<&Rc<Record>> {
    let at = copies.binary_search_by_key(&key, |(key, _)| key.id).ok()?;
    Some(&copies[at].1)
}

impl Node {
    /// Handles leader announcements, their acknowledgements and follow requests.
    pub(super) fn on_leader_message(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        message: &Message,
        effects: &mut Effects,
    ) {
        match message {
            Message::LeaderAnnounce { leader, term, leader_term, asked, copies, first_missed } => {
                let (leader, term) = (*leader, *term);
                let (leader_term, asked) = (*leader_term, *asked);
                let word =
                    LeaderAnnouncement { leader, term, leader_term, asked, copies, first_missed };
                self.on_leader_announce(env, from, &word, effects);
            }
            Message::LeaderAnnounceAck { term, follows, asked } => {
                self.on_leader_announce_ack(env, from, *term, *follows, *asked, effects);
            }
            Message::FollowRequest { number } => self.serve_follow(from, *number, effects),
            _ => {}
        }
    }

    /// Follows `leader` at an operator's request. Once the leader's copies arrive, discards any writes that
    /// the leader doesn't have.
    pub(super) fn follow(&mut self, env: Env<'_>, leader: NodeId, effects: &mut Effects) {
        if leader == self.id {
            return;
        }
        self.step_down(leader, effects);
        self.leadership.leader = Some(leader);
        self.ask_for_copies_of_leader(true);
        self.ask_leader_for_copy(effects);
        self.arm_handoff(env, effects);
    }

    /// Flags this node for a resync from the leader. The request goes out once the node is running.
    pub(super) fn ask_for_copies_of_leader(&mut self, discards: bool) {
        self.leadership.asked += 1;
        self.leadership.following = Following::Asks { discards };
    }

    pub(super) fn ask_leader_for_copy(&self, effects: &mut Effects) {
        let Leadership { leader: Some(leader), asked: number, .. } = self.leadership else {
            return;
        };
        if self.leadership.is_asking() && !self.has_left() {
            effects.send(self.id, Endpoint::Node(leader), Message::FollowRequest { number });
        }
    }

    /// Answers a follow request with all copies. If this node is a follower, the requester follows the same
    /// leader and gets all later writes, like a chained replica in MySQL (`log_replica_updates`). Doesn't
    /// answer while waiting for the leader's copies, or before the requester is a known member, because later
    /// writes only go to members.
    fn serve_follow(&mut self, from: Endpoint, number: u32, effects: &mut Effects) {
        let Endpoint::Node(node) = from else { return };
        if !self.leadership.is_awaiting() && self.view.members.binary_search(&node).is_ok() {
            self.leadership.detached.retain(|other| *other != node);
            self.leadership.served.insert(node, number);
            self.announce_leader(node, Some(number), effects);
        }
    }

    pub(super) fn announce_leader(&self, node: NodeId, asked: Option<u32>, effects: &mut Effects) {
        // A copy only lists its most recent writes, so a node that is further behind can't tell whether the
        // copy includes its writes. It checks them against the first copy that it missed.
        let first_missed = |(key, record): (Key, &Rc<Record>)| {
            let has_forgotten = asked.is_none() && record.taken_count() == TAKEN_MAX;
            let missed =
                has_forgotten.then(|| self.store.hints().of(node).find(|hint| hint.key == key));
            Some((key, Rc::clone(&missed??.record)))
        };
        let first_missed = self.store.placed().filter_map(first_missed).collect();
        let copies = self.store.placed().map(|(key, record)| (key, Rc::clone(record))).collect();
        let Leadership { leader: Some(leader), term, leader_term, .. } = self.leadership else {
            return;
        };
        effects.send(
            self.id,
            Endpoint::Node(node),
            Message::LeaderAnnounce { leader, term, leader_term, asked, copies, first_missed },
        );
    }

    /// Handles a leader announcement. A node that still acts as leader ignores it. A node that already follows the
    /// announced leader ignores the enclosed copies, which may be older than its own by now.
    fn on_leader_announce(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        word: &LeaderAnnouncement<'_>,
        effects: &mut Effects,
    ) {
        let leader = word.leader;
        let mine = &self.leadership;
        let is_answer = mine.is_asking() && word.asked == Some(mine.asked);
        let is_newer =
            from == Endpoint::Node(leader) && (word.term, Some(leader)) > (mine.term, mine.leader);
        let is_known = mine.follows(leader) && mine.leader_term == word.leader_term;
        // If a follow request to this leader is pending, wait for its reply. This message may be stale.
        let is_asked = mine.leader == Some(leader) && mine.is_asking();
        if is_answer {
            self.take_leaders_answer(env, from, word, effects);
        } else if is_newer && !self.leads() {
            if mine.is_detached() {
                (self.leadership.leader, self.leadership.term) = (Some(leader), word.term);
            } else if is_known {
                self.leadership.term = word.term;
            } else if !is_asked {
                self.take_copies(word, false, effects);
            }
        }
        self.arm_handoff(env, effects);
        let follows = !self.leads() && !self.leadership.is_detached();
        let asked = self.leadership.asked;
        effects.send(self.id, from, Message::LeaderAnnounceAck { term: word.term, follows, asked });
    }

    fn take_leaders_answer(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        word: &LeaderAnnouncement<'_>,
        effects: &mut Effects,
    ) {
        if word.leader == self.id {
            // This node was told to follow its own follower, so it stays leader and keeps its data.
            effects.note(Note::Follows { leader: self.id, dropped: 0 });
            return self.promote(env, word.term.max(self.leadership.term) + 1, effects);
        }
        let discards = self.leadership.following == Following::Asks { discards: true };
        self.take_copies(word, discards, effects);
        if from != Endpoint::Node(word.leader) && !self.leadership.is_detached() {
            // The sender may lack writes that the leader thinks this node has.
            self.ask_for_copies_of_leader(false);
            self.ask_leader_for_copy(effects);
        }
    }

    /// Replaces this node's copies with the sender's and follows the sender's leader. If the sender is
    /// missing one of this node's writes, the node keeps its copies and detaches, unless `discards` is set.
    fn take_copies(
        &mut self,
        word: &LeaderAnnouncement<'_>,
        discards: bool,
        effects: &mut Effects,
    ) {
        let LeaderAnnouncement { leader, term, leader_term, .. } = *word;
        let writes = self.store.writes_beyond_copies(|key| word.oldest_copy_of(key));
        let following = match writes > 0 && !discards {
            true => Following::Detached,
            false => Following::Follows,
        };
        // Term numbers are never reused.
        let (asked, term) = (self.leadership.asked, term.max(self.leadership.term));
        self.leadership = Leadership {
            leader: Some(leader),
            term,
            leader_term,
            following,
            asked,
            ..Leadership::default()
        };
        if following == Following::Detached {
            return effects.note(Note::Detaches { leader, writes });
        }
        if writes > 0 {
            effects.note(Note::DiscardsLog { leader, dropped: writes });
        }
        effects.note(Note::Follows { leader, dropped: self.replaced_by(word) });
        self.replace_copies(word, effects);
    }

    /// Detaches this node if it holds writes that are missing from the leader's copy. That means the leader
    /// has lost them, for example in a restore from an old backup. MySQL also stops a replica that has more
    /// transactions than its source.
    pub(super) fn has_more_than_leader(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        key: Key,
        copy: &Record,
        effects: &mut Effects,
    ) -> bool {
        let Endpoint::Node(leader) = from else { return false };
        if env.cluster.policy.topology != Topology::SingleLeader || leader == self.id {
            return false;
        }
        let Some(own) = self.store.get(key.id, Replica::own(self.id)) else { return false };
        let writes = own.writes_beyond(Some(copy));
        // A copy with no new writes is just a delayed message.
        if writes == 0 || copy.writes_beyond(Some(own)) == 0 {
            return false;
        }
        self.leadership.following = Following::Detached;
        effects.note(Note::Detaches { leader, writes });
        let Leadership { term, asked, .. } = self.leadership;
        effects.send(self.id, from, Message::LeaderAnnounceAck { term, follows: false, asked });
        true
    }

    /// Counts this node's copies that differ from those in the leader announcement `word`.
    fn replaced_by(&self, word: &LeaderAnnouncement<'_>) -> u32 {
        let is_other = |(key, record): &(Key, &Rc<Record>)| {
            !word.copy_of(key.id).is_some_and(|copy| copy.same_as(record))
        };
        narrow(self.store.placed().filter(is_other).count())
    }

    fn replace_copies(&mut self, word: &LeaderAnnouncement<'_>, effects: &mut Effects) {
        let replica = Replica::own(self.id);
        let before: Vec<_> =
            word.copies.iter().map(|(key, _)| self.store.get(key.id, replica).cloned()).collect();
        self.store.wipe(None);
        for ((key, record), before) in word.copies.iter().zip(before) {
            self.store.put(*key, replica, Rc::clone(record));
            if !before.as_ref().is_some_and(|before| before.same_as(record)) {
                let (key, record) = (key.id, Rc::clone(record));
                effects.note(Note::Stored { op: None, key, replica, before, record });
            }
        }
    }

    /// Handles the acknowledgement of a leader announcement.
    fn on_leader_announce_ack(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        term: u32,
        follows: bool,
        asked: u32,
        effects: &mut Effects,
    ) {
        let Endpoint::Node(node) = from else { return };
        if term != self.leadership.term || !self.leads() {
            return;
        }
        self.leadership.unconfirmed.retain(|other| *other != node);
        // The acknowledgement may predate a follow request that was already answered.
        let is_late = self.leadership.served.get(&node).is_some_and(|served| asked < *served);
        if !follows && !is_late && !self.leadership.detached.contains(&node) {
            self.leadership.detached.push(node);
            // The node gets a full copy if it follows again.
            self.store.hints_mut().take_where(|hint| hint.target == node);
        }
        if follows && !self.leadership.leaves_out(node) && self.view.members.contains(&node) {
            self.send_open_writes(env, node, effects);
        }
        self.resume_semi_sync(env, effects);
    }

    /// Resends unanswered announcements and follow requests.
    pub(super) fn resend_leader_messages(&mut self, effects: &mut Effects) {
        for node in self.leadership.unconfirmed.clone() {
            self.announce_leader(node, None, effects);
        }
        self.ask_leader_for_copy(effects);
    }
}
