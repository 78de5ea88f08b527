//! The sentences of an explanation that are about leaders.

use super::Wording;
use crate::check::why::{Fact, Obstacle};

impl Wording<'_> {
    /// Returns `None` for a fact about something else. `who` names its places.
    pub(super) fn about_leaders(self, who: &str, fact: &Fact) -> Option<String> {
        let (node, [strong, weak]) = (|node| self.names.node(node), self.terms().reads);
        Some(match *fact {
            Fact::NotLeader => {
                format!("{who} wasn't the leader, and only the leader takes writes.")
            }
            Fact::LeaderOut(obstacle) => {
                let state = if obstacle == Obstacle::Paused { "paused" } else { "down" };
                format!("The leader, {who}, was {state}, and nobody had promoted a follower.")
            }
            Fact::FromLeader { is_strong: true } => {
                format!("The {strong} went to the leader, {who}.")
            }
            Fact::FromLeader { .. } => format!("The read asked only {who}, which acted as leader."),
            Fact::FromFollower { leader } => {
                let leader = node(leader);
                format!("The {weak} asked only {who}, a follower that can lag behind {leader}.")
            }
            Fact::Elected { old } => {
                format!("{who} was elected leader by a majority, in place of {}.", node(old))
            }
            Fact::Unconfirmed => format!(
                "{who} couldn't confirm with a majority that it still led, so it didn't answer."
            ),
            Fact::Withheld => format!(
                "{who} had that write, but a leader shows a write only once enough replicas have it."
            ),
            Fact::PromotedWithout(op) => {
                format!("{who} was promoted to leader without having {}.", self.written(op))
            }
            Fact::Unfenced { old } => {
                let old = node(old);
                format!("{who} was promoted without fencing {old}, so both acted as leader.")
            }
            Fact::StoppedWaiting => format!(
                "No follower answered in time, so {who} fell back to asynchronous replication."
            ),
            Fact::WaitedInVain(op) => format!(
                "The leader waited for followers, gave up, and acknowledged {} asynchronously.",
                self.written(op)
            ),
            Fact::Refilled { leader } => format!(
                "The simulator rebuilt {who} from {}. In real MySQL, an operator has to do that.",
                node(leader)
            ),
            Fact::TwoLeaders => format!("{who} each took a write as leader, without the other's."),
            Fact::Deferred => {
                format!("The write reached {who}, but had to wait for an earlier one in the log.")
            }
            Fact::Ignored => {
                format!("{who} received the write, but didn't keep it.")
            }
            Fact::FullCopies => "With one leader, every node stores every key.".to_owned(),
            _ => return None,
        })
    }
}
