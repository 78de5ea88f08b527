//! Local, lazy failure detection (section 4.8.3). A node suspects a peer that didn't answer and retries it
//! later. Suspicions aren't shared: a global list of dead nodes couldn't show what goes wrong when two nodes
//! disagree about a third.

pub mod phi;

use super::ids::NodeId;
use crate::time::SimTime;
use std::collections::BTreeMap;

/// A belief that a node is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Suspicion {
    pub since: SimTime,
    /// When to retry the node. With `None`, the suspicion lasts until it's cleared.
    pub until: Option<SimTime>,
}

/// One node's suspicions about its peers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Beliefs {
    suspicions: BTreeMap<NodeId, Suspicion>,
}

impl Beliefs {
    /// Returns true if the peer isn't suspected or is due for a retry.
    pub fn trusts(&self, peer: NodeId, now: SimTime) -> bool {
        self.suspicions
            .get(&peer)
            .is_none_or(|suspicion| suspicion.until.is_some_and(|until| until <= now))
    }

    /// Suspects the peer and returns true if it was trusted before. An indefinite suspicion stays indefinite.
    pub fn suspect(&mut self, peer: NodeId, now: SimTime, until: Option<SimTime>) -> bool {
        let is_news = self.trusts(peer, now);
        let suspicion = match self.suspicions.get(&peer) {
            Some(Suspicion { since, until: known }) if !is_news => {
                Suspicion { since: *since, until: known.and(until) }
            }
            _ => Suspicion { since: now, until },
        };
        self.suspicions.insert(peer, suspicion);
        is_news
    }

    /// Returns true if the peer is suspected indefinitely.
    pub fn is_given_up(&self, peer: NodeId) -> bool {
        self.suspicions.get(&peer).is_some_and(|suspicion| suspicion.until.is_none())
    }

    /// Makes all indefinite suspicions end at `then`.
    pub fn reconsider(&mut self, then: SimTime) {
        for suspicion in self.suspicions.values_mut() {
            suspicion.until = suspicion.until.or(Some(then));
        }
    }

    /// Stops suspecting `peer`. Returns true if it was suspected.
    pub fn trust(&mut self, peer: NodeId) -> bool {
        !self.suspicions.is_empty() && self.suspicions.remove(&peer).is_some()
    }

    pub fn retain(&mut self, of: impl Fn(NodeId) -> bool) {
        self.suspicions.retain(|peer, _| of(*peer));
    }

    /// Returns when this node started to suspect the peer.
    pub fn silent_since(&self, peer: NodeId) -> Option<SimTime> {
        self.suspicions.get(&peer).map(|suspicion| suspicion.since)
    }

    /// Returns when the next suspicion expires.
    pub fn next_trial(&self, now: SimTime) -> Option<SimTime> {
        self.trials(now).map(|it| it.1).min()
    }

    /// Lists the suspected peers that will be retried, and when.
    pub(crate) fn trials(&self, now: SimTime) -> impl Iterator<Item = (NodeId, SimTime)> + '_ {
        let due = self.suspicions.iter().filter_map(|(peer, one)| Some((*peer, one.until?)));
        due.filter(move |it| it.1 > now)
    }

    /// Counts the stored suspicions, including expired ones.
    pub fn suspicions(&self) -> usize {
        self.suspicions.len()
    }

    pub fn suspected(&self, now: SimTime) -> impl Iterator<Item = NodeId> + '_ {
        self.suspicions.keys().copied().filter(move |peer| !self.trusts(*peer, now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_suspicion_ends_at_its_retry_time() {
        let (peer, due, told) = (NodeId(1), SimTime(10), NodeId(2));
        let mut failure_detector = Beliefs::default();
        failure_detector.suspect(peer, SimTime(0), Some(due));
        failure_detector.suspect(told, SimTime(0), None);
        assert!(!failure_detector.trusts(peer, SimTime(9)) && failure_detector.trusts(peer, due));
        assert_eq!(failure_detector.next_trial(SimTime(9)), Some(due));
        assert_eq!(failure_detector.next_trial(due), None);
        assert_eq!(failure_detector.suspected(due).collect::<Vec<_>>(), [told]);
        assert_eq!(failure_detector.silent_since(peer), Some(SimTime(0)));
    }

    #[test]
    fn a_repeated_suspicion_keeps_its_start_time() {
        let peer = NodeId(1);
        let mut failure_detector = Beliefs::default();
        assert!(failure_detector.suspect(peer, SimTime(3), Some(SimTime(10))));
        assert!(
            !failure_detector.suspect(peer, SimTime(5), Some(SimTime(12))),
            "already suspected"
        );
        assert_eq!(failure_detector.silent_since(peer), Some(SimTime(3)));
        assert!(
            failure_detector.suspect(peer, SimTime(12), Some(SimTime(20))),
            "the earlier suspicion expired"
        );
        assert_eq!(failure_detector.silent_since(peer), Some(SimTime(12)));
    }

    #[test]
    fn a_timeout_does_not_shorten_an_indefinite_suspicion() {
        let peer = NodeId(1);
        let mut failure_detector = Beliefs::default();
        failure_detector.suspect(peer, SimTime(3), Some(SimTime(10)));
        assert!(!failure_detector.is_given_up(peer));
        failure_detector.suspect(peer, SimTime(5), None);
        failure_detector.suspect(peer, SimTime(6), Some(SimTime(12)));
        assert!(failure_detector.is_given_up(peer) && !failure_detector.trusts(peer, SimTime(99)));
        assert_eq!(failure_detector.silent_since(peer), Some(SimTime(3)));
    }

    #[test]
    fn reconsider_ends_indefinite_suspicions() {
        let (silent, given_up) = (NodeId(1), NodeId(2));
        let mut failure_detector = Beliefs::default();
        failure_detector.suspect(silent, SimTime(3), Some(SimTime(10)));
        failure_detector.suspect(given_up, SimTime(3), None);
        failure_detector.reconsider(SimTime(20));
        assert!(
            failure_detector.trusts(silent, SimTime(10))
                && !failure_detector.trusts(given_up, SimTime(19))
        );
        assert!(failure_detector.trusts(given_up, SimTime(20)));
    }

    #[test]
    fn former_members_are_not_suspected() {
        let (stays, leaves) = (NodeId(1), NodeId(2));
        let mut failure_detector = Beliefs::default();
        failure_detector.suspect(stays, SimTime(0), None);
        failure_detector.suspect(leaves, SimTime(0), None);
        failure_detector.retain(|peer| peer == stays);
        assert_eq!(failure_detector.suspected(SimTime(0)).collect::<Vec<_>>(), [stays]);
    }
}
