//! One text for each step of an explanation.

use super::quorums::no_overlap;
use super::{Wording, quoted};
use crate::check::why::{Cargo, Fact, Obstacle, Rule, Step};
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::HintFate;
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::time::SimDuration;

impl Wording<'_> {
    pub fn step(self, step: &Step) -> String {
        let who = self.ends(&step.places);
        let of = |op: &OpId, say: &dyn Fn(&OpRecord) -> String| {
            self.ledger.get(*op).map(say).unwrap_or_default()
        };
        match &step.fact {
            Fact::Wrote(op) => of(op, &|write| self.wrote(write)),
            Fact::Removed(op) => of(op, &|write| self.removed(write)),
            Fact::Merged(op) => of(op, &|write| self.merged(write)),
            Fact::Clocked(op) => of(op, &|write| self.clocked(&who, write)),
            Fact::Concurrent { write, other } => of(write, &|write| self.concurrent(write, *other)),
            Fact::Unseen { put, write, items } => of(put, &|put| self.unseen(put, *write, items)),
            Fact::TtlRanOut { write, cells } => of(write, &|write| self.ttl_ran_out(write, cells)),
            Fact::OlderTimestamp { write, winner } => self.outranked(&who, *write, *winner),
            Fact::Overwritten { write, winner } => self.overwritten(&who, *write, *winner),
            Fact::OwnTimestamp(op) => self.own_timestamp(*op),
            Fact::Acknowledged { write, needed } => self.acknowledged(*write, *needed),
            Fact::Answered { needed, behind } => self.answered(&step.places, *needed, behind),
            Fact::NoOverlap { r, w, n } => no_overlap(&who, *r, *w, *n),
            Fact::TooFew { op, filled, needed, shortfall } => {
                self.too_few(&who, *op, (*filled, *needed), *shortfall)
            }
            Fact::Unreached { peer, cargo, obstacle } => {
                self.unreached(&step.places, *peer, *cargo, *obstacle)
            }
            Fact::Received { from, kind } => self.received(&who, self.names.endpoint(*from), *kind),
            Fact::Commanded(command) => self.commanded(&who, command),
            Fact::Without(rule) => without(&who, *rule),
            fact => self.plain(&who, step.places.len(), fact),
        }
    }

    /// Returns the text of a fact that needs little more than the names of its `count` places.
    #[expect(clippy::too_many_lines, reason = "a table with one entry for each fact")]
    fn plain(self, who: &str, count: usize, fact: &Fact) -> String {
        let (node, terms) = (|node| self.names.node(node), self.terms());
        let either = |one, many| if count == 1 { one } else { many };
        let (is, was) = (either("is", "are"), either("was", "were"));
        match *fact {
            Fact::NeverWritten => "Nobody had written this key.".to_owned(),
            Fact::Stored { needed } => format!("{who} stored it, which is enough for W = {needed}."),
            Fact::Confirmed { needed } => {
                format!("{who} confirmed it, which is enough for W = {needed}. A node also confirms a write that loses.")
            }
            Fact::KeptAnyway => format!("{who} had stored the write. A time-out doesn't roll that back."),
            Fact::TooFewStandIns { op, needed } => format!(
                "{who} needed {} nodes, and saw fewer up even with stand-ins. So it didn't try.",
                self.count(op, needed)
            ),
            Fact::NoReply(_) => format!("{who} got no reply."),
            Fact::NotLeader => format!("{who} wasn't the leader, and only the leader takes writes."),
            Fact::LeaderOut(obstacle) => format!(
                "The leader, {who}, was {}, and nobody had promoted a follower.",
                if obstacle == Obstacle::Paused { "paused" } else { "down" }
            ),
            Fact::FromFollower { leader } => format!(
                "The read asked only {who}, not the leader, {}. A follower can lag behind.",
                node(leader)
            ),
            Fact::Elected { old } => format!("A majority elected {who} as leader in place of {}.", node(old)),
            Fact::PromotedWithout(op) => format!("{who} was promoted to leader without having {}.", self.written(op)),
            Fact::StoppedWaiting => {
                format!("No follower answered in time, so {who} stopped waiting for followers.")
            }
            Fact::TwoLeaders => format!("{who} each took a write as leader, without the other's."),
            Fact::NotReplica => format!("{who} {} among this key's replicas.", either("isn't", "aren't")),
            Fact::NewReplica => format!("{who} became {} only after the write.", either("a replica", "replicas")),
            Fact::PassedOn => format!("{who} passed the write on and kept no copy."),
            Fact::EmptyStandIn => format!("{who} stood in for the read, but had never received the write."),
            Fact::Placement => {
                format!("{who} {} first, going clockwise from the key's hash.", either("comes", "come"))
            }
            Fact::FixedList => format!("The scenario fixes this key's preference list, and {who} {} first.", either("comes", "come")),
            Fact::FullCopies => "With one leader, every node stores every key.".to_owned(),
            Fact::Unmoved => "That left this key's replicas as they were, so the key didn't move.".to_owned(),
            Fact::ChangeUnderWay => format!("Reads stay with {who} until the data has moved."),
            Fact::ChangeWaits => format!("The change can't finish while {who} {is} down."),
            Fact::OverlappingFaults => {
                "Several faults overlapped, so fixing one wouldn't have been enough.".to_owned()
            }
            Fact::NotSent => format!("Nobody had sent the write to {who}."),
            Fact::Hinted { ref targets } => {
                let kept_as = if count == 1 { terms.kept_as } else { "as hints" };
                format!("{who} kept the write {kept_as} for {}.", self.nodes(targets))
            }
            Fact::HintDropped { target, fate: HintFate::Refused } => {
                format!("{who} kept no hint, because {} had been silent for longer than the hint window.", node(target))
            }
            Fact::HintDropped { target, .. } => format!("The hint expired before it reached {}.", node(target)),
            Fact::HintWaits { target } => {
                format!("{who} hadn't sent the {} to {} yet.", terms.backlog, node(target))
            }
            Fact::Repaired(read) => {
                format!("{} found {who} behind, so read repair sent the newest data there.", self.request(read))
            }
            Fact::Retried(op) => {
                format!("{} ran twice, and each run made a version of its own.", self.detailed(op))
            }
            Fact::FalseConflict => {
                "One write had seen the other, but without dots a node can't tell which siblings a put replaces.".to_owned()
            }
            Fact::CellsCombined => {
                "A put changes only the cells that it names, and each cell keeps its latest timestamp.".to_owned()
            }
            Fact::Ignored => format!("{who} received the write, but {was} not ready to apply it."),
            Fact::Purged => format!("{who} purged the {} after its grace period.", terms.deletion),
            Fact::Survived => format!("{who} still had the old value, and no {} hid it there.", terms.deletion),
            Fact::Suspected(peer) => format!("{who} heard nothing from {} in time.", node(peer)),
            _ => format!("The value's TTL ran out on {who}."),
        }
    }

    fn unreached(
        self,
        places: &[Endpoint],
        peer: Endpoint,
        cargo: Cargo,
        obstacle: Obstacle,
    ) -> String {
        let (who, peer) = (self.ends(places), self.names.endpoint(peer));
        let (message, was) = self.messages(places, cargo);
        let missed = match cargo {
            Cargo::Copy => "missed the write".to_owned(),
            Cargo::Tombstone => "missed the delete".to_owned(),
            Cargo::Hint => format!("couldn't take the {}", self.terms().backlog),
            Cargo::Request | Cargo::Answer => "couldn't answer".to_owned(),
        };
        match obstacle {
            Obstacle::Down => format!("{who} {was} down and {missed}."),
            Obstacle::Paused => format!("{who} {was} paused and {missed}."),
            Obstacle::PeerDown => format!("{peer} went down before the {message} got through."),
            Obstacle::PeerPaused => format!("{peer} was paused, so the {message} had to wait."),
            Obstacle::Partition if cargo == Cargo::Answer => {
                format!("A partition blocked the {message} to {peer}.")
            }
            Obstacle::Partition => {
                format!("{who} {was} cut off from {peer} by a partition, and {missed}.")
            }
            Obstacle::Lost => format!("The {message} {was} lost."),
            Obstacle::Late => format!("The {message} {was} still on the way."),
            Obstacle::Held => format!("The {message} {was} held back."),
            Obstacle::Suspected => format!("{peer} thought {who} {was} down, and sent nothing."),
        }
    }

    /// Returns a noun such as "copies for B and C", and the form of "was" that goes with it.
    pub(super) fn messages(self, places: &[Endpoint], cargo: Cargo) -> (String, &'static str) {
        let (noun, preposition) = match cargo {
            Cargo::Copy => ("copy", "for"),
            Cargo::Tombstone => (self.terms().deletion, "for"),
            Cargo::Hint => (self.terms().backlog, "for"),
            Cargo::Request => ("request", "to"),
            Cargo::Answer => ("answer", "from"),
        };
        let plural =
            noun.strip_suffix('y').map_or_else(|| format!("{noun}s"), |stem| format!("{stem}ies"));
        let (noun, was) = if places.len() == 1 { (noun, "was") } else { (&*plural, "were") };
        (format!("{noun} {preposition} {}", self.ends(places)), was)
    }

    fn commanded(self, who: &str, command: &Command) -> String {
        let node = |node| self.names.node(node);
        match *command {
            Command::Seed(ref seed) => format!("{who} started with {}.", quoted(&seed.value)),
            Command::Wipe(..) => format!("{who} lost the write in a disk wipe."),
            Command::Restore(_) => format!("{who} went back to a backup from before the write."),
            Command::Partition(_) | Command::Cut(..) => {
                format!("A partition separated {who}, the nodes that took the two writes.")
            }
            Command::Skew(_, us) => {
                let by = log::length(SimDuration::from_us(us.unsigned_abs()));
                format!(
                    "{who}'s clock, which set the timestamp, was {by} {}.",
                    if us < 0 { "slow" } else { "fast" }
                )
            }
            Command::Suspect(_, peer) => format!("{who} was told that {} is down.", node(peer)),
            Command::Join(_) => format!("{who} joined the cluster."),
            Command::Leave(_) => format!("{who} left the cluster."),
            Command::Promote(..) => format!("{who} became the leader."),
            Command::Follow(_, leader) => {
                format!(
                    "{who} was rebuilt from {}, which discarded {who}'s own data.",
                    node(leader)
                )
            }
            _ => format!("{who} was replaced by an empty node."),
        }
    }

    fn received(self, who: &str, from: &str, kind: MessageKind) -> String {
        match kind {
            MessageKind::Put | MessageKind::Request if who == from => {
                format!("{who} coordinated the write and stored it too.")
            }
            MessageKind::Put => format!("The coordinator, {from}, sent {who} a copy."),
            MessageKind::Repair => format!("Read repair brought the value to {who}."),
            MessageKind::Handoff => {
                format!("{from} delivered its {} to {who}.", self.terms().backlog)
            }
            MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => {
                format!("Anti-entropy found the difference, and copied {from}'s data to {who}.")
            }
            MessageKind::Transfer => format!("{from} streamed its copy to {who}, a new replica."),
            _ => format!("{from} passed its copy to {who}."),
        }
    }
}

fn without(who: &str, rule: Rule) -> String {
    match rule {
        Rule::Sloppy => "The quorum was strict, so no other node could stand in.".to_owned(),
        Rule::Hints => format!("Hinted handoff was off, so nobody kept the write for {who}."),
        Rule::KeepTombstones => {
            format!("The tombstone on {who} had outlived its grace period, so the read ignored it.")
        }
        _ => format!("Read repair was off, so earlier reads didn't update {who}."),
    }
}
