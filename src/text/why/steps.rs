//! One sentence for each step of an explanation.

use super::{Wording, clock, quoted};
use crate::check::why::{Cargo, Fact, Obstacle, Rule, Step, removed_items, returned_items};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::message::{MessageKind, Outcome};
use crate::dynamo::note::HintFate;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::command::Command;
use crate::text::log;
use crate::time::SimDuration;

impl Wording<'_> {
    pub fn step(self, step: &Step) -> String {
        let (who, node) = (self.ends(&step.places), |node| self.names.node(node));
        let either = |one, many| if step.places.len() == 1 { one } else { many };
        match &step.fact {
            Fact::Wrote(op) => self.wrote(*op),
            Fact::NeverWritten => "Nobody had written this key.".to_owned(),
            Fact::Acknowledged { write, needed } => self.acknowledged(*write, *needed),
            Fact::Stored { needed } => {
                format!("{who} stored it, which is enough for W = {needed}.")
            }
            Fact::Answered { needed, behind } => self.answered(&step.places, *needed, behind),
            Fact::TooFew { op, filled, needed, shortfall } => {
                self.too_few(&who, *op, (*filled, *needed), *shortfall)
            }
            Fact::NotLeader => {
                format!("{who} wasn't the leader, and only the leader can take this request.")
            }
            Fact::NoReply(_) => format!("{who} got no confirmation from any node."),
            Fact::Unreached { peer, cargo, obstacle } => {
                self.unreached(&step.places, *peer, *cargo, *obstacle)
            }
            Fact::Received { from, kind } => received(&who, self.names.endpoint(*from), *kind),
            Fact::NotReplica => {
                format!("{who} {} this key's replicas.", either("isn't among", "aren't among"))
            }
            Fact::EmptyStandIn => {
                format!("{who} stood in for the read without ever seeing the write.")
            }
            Fact::Placement => format!(
                "{who} {} first, going clockwise from the key's hash.",
                either("comes", "come")
            ),
            Fact::Clocked(op) => self.clocked(&who, *op),
            Fact::OverlappingFaults => {
                "Several faults overlapped, so fixing one wouldn't have been enough.".to_owned()
            }
            Fact::NotSent => format!("Nobody had sent the write to {who}."),
            Fact::Hinted { targets } => {
                format!("{who} kept the write as a hint for {}.", self.nodes(targets))
            }
            Fact::HintDropped { target, fate: HintFate::Refused } => {
                format!("{who} kept no hint, because {} had been down too long.", node(*target))
            }
            Fact::HintDropped { target, .. } => {
                format!("The hint expired before it reached {}.", node(*target))
            }
            Fact::HintWaits { target } => {
                format!("{who} hadn't handed the hint to {} yet.", node(*target))
            }
            Fact::Concurrent { other, .. } => self.concurrent(&who, *other),
            Fact::FalseConflict => {
                format!("{who} had seen the other version, but the clocks don't show that.")
            }
            Fact::OlderTimestamp { write, winner } => self.discarded(&who, *write, *winner, true),
            Fact::Overwritten { write, winner } => self.discarded(&who, *write, *winner, false),
            Fact::Ignored => format!("{who} received the write, but didn't accept it."),
            Fact::Purged => format!("{who} purged the tombstone, the only record of the delete."),
            Fact::Survived => format!("{who} still had the old value, and no tombstone hid it."),
            Fact::Expired => format!("The value's time to live ran out on {who}."),
            Fact::Suspected(peer) => format!("{who} heard nothing from {} in time.", node(*peer)),
            Fact::Commanded(command) => self.commanded(&who, command),
            Fact::Without(rule) => without(&who, *rule),
        }
    }

    fn wrote(self, op: OpId) -> String {
        let (client, Some(write)) = (self.client(op), self.ledger.get(op)) else {
            return String::new();
        };
        let Some(value) = write.value.as_ref().and_then(|value| value.living()).map(quoted) else {
            return format!("{client} deleted the key “{}”.", self.names.key(write.key));
        };
        let (returned, removed) =
            (returned_items(self.ledger, write), removed_items(self.ledger, write));
        if !returned.is_empty() {
            format!(
                "{client} merged all items of the siblings, which brought “{}” back.",
                returned.join(", ")
            )
        } else if !removed.is_empty() {
            format!("{client} removed “{}” and put {value}.", removed.join(", "))
        } else {
            format!("{client} put {value}.")
        }
    }

    fn concurrent(self, who: &str, other: OpId) -> String {
        let client = self.client(other);
        if client == who {
            return format!(
                "{who} didn't send the earlier write's context, so both versions were kept."
            );
        }
        let put = self.ledger.get(other).filter(|write| !write.is_delete());
        let unseen = match &put.map(|put| removed_items(self.ledger, put)).unwrap_or_default()[..] {
            [] => self.written(other),
            removed => format!("{client} remove “{}”", removed.join(", ")),
        };
        format!("{who} wrote without having seen {unseen}, so both versions were kept as siblings.")
    }

    fn discarded(self, who: &str, write: OpId, winner: OpId, by_timestamp: bool) -> String {
        let (write, winner) = (self.written(write), self.written(winner));
        match by_timestamp {
            true => format!("{who} discarded {write}, because {winner} won by timestamp."),
            false => format!("{who} kept {winner} and discarded {write}."),
        }
    }

    fn clocked(self, who: &str, op: OpId) -> String {
        let version = self.ledger.get(op).and_then(|write| write.written.as_ref());
        let dot =
            version.and_then(|it| it.dot).map(|dot| (self.names.actor(dot.actor), dot.counter));
        let (dot, client) = (clock(dot.as_slice()), self.client(op));
        match version.filter(|it| !it.context.is_empty()) {
            Some(it) => format!(
                "{who} took {client}'s context, {}, and added its own count, {dot}.",
                clock(&self.names.clock(&it.context))
            ),
            None => format!("{client} sent no context, so {who} wrote only {dot}."),
        }
    }

    fn acknowledged(self, write: OpId, needed: u8) -> String {
        let replicas = self.ledger.get(write).into_iter().flat_map(|write| &write.told_by);
        let (what, by) = (self.written(write), by_number(replicas.map(|it| it.holder).collect()));
        match &by[..] {
            [] => format!("{what} was acknowledged with only a hint stored."),
            _ => format!(
                "With W = {needed}, {what} was acknowledged once {} confirmed it.",
                self.nodes(&by)
            ),
        }
    }

    fn answered(self, places: &[Endpoint], needed: u8, behind: &[NodeId]) -> String {
        let who = self.ends(places);
        let mut current = places.to_vec();
        current.retain(|end| !behind.iter().any(|node| *end == (*node).into()));
        match (places.len(), &current[..]) {
            (1, _) => format!("With R = {needed}, {who}'s answer was enough."),
            (_, []) => {
                format!("With R = {needed}, the read combined the different answers of {who}.")
            }
            _ if current == places => {
                format!("With R = {needed}, the answers from {who} were enough.")
            }
            _ => format!(
                "With R = {needed}, {who} answered, and {} had the newest version.",
                self.ends(&current)
            ),
        }
    }

    fn too_few(
        self,
        who: &str,
        op: OpId,
        (filled, needed): (u8, u8),
        shortfall: Shortfall,
    ) -> String {
        let letter = self.letter(op);
        let is_refusal =
            self.ledger.get(op).is_some_and(|it| it.outcome == Some(Outcome::Unavailable));
        match shortfall {
            Shortfall::MoreThanN { n, asked } => {
                format!("The request needed {asked} replicas, but N is only {n}.")
            }
            Shortfall::Majority => {
                format!("{who} couldn't reach a majority, so the key had no leader.")
            }
            Shortfall::Primaries { filled, needed } => {
                format!(
                    "P{letter} = {needed} doesn't count stand-ins, and {who} reached only {filled} of the replicas."
                )
            }
            Shortfall::Answers if is_refusal => {
                format!("{who} saw too few replicas up for {letter} = {needed}, so it didn't try.")
            }
            Shortfall::Answers if filled == 0 => {
                format!("{who} got no answers, and needed {letter} = {needed}.")
            }
            Shortfall::Answers => {
                format!("{who} needed {letter} = {needed} answers, and got only {filled}.")
            }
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
            Cargo::Copy => "missed the write",
            Cargo::Tombstone => "missed the delete",
            Cargo::Hint => "couldn't take the hint",
            Cargo::Request | Cargo::Answer => "couldn't answer",
        };
        match obstacle {
            Obstacle::Down => format!("{who} {was} down and {missed}."),
            Obstacle::Paused => format!("{who} {was} paused and {missed}."),
            Obstacle::PeerDown => format!("{peer} went down, so the {message} never arrived."),
            Obstacle::PeerPaused => format!("{peer} was paused, so the {message} had to wait."),
            Obstacle::Partition => format!("The partition blocked the {message}."),
            Obstacle::Lost => format!("The {message} {was} lost."),
            Obstacle::Late => format!("The {message} {was} still on the way."),
            Obstacle::Held => format!("The {message} {was} held back."),
            Obstacle::Suspected => format!("{peer} thought {who} {was} down, and sent nothing."),
        }
    }

    /// Returns a noun such as "copies for B and C", and the form of "was" that goes with it.
    pub(super) fn messages(self, places: &[Endpoint], cargo: Cargo) -> (String, &'static str) {
        let (one, many) = match cargo {
            Cargo::Copy => ("copy for", "copies for"),
            Cargo::Tombstone => ("tombstone for", "tombstones for"),
            Cargo::Hint => ("hint for", "hints for"),
            Cargo::Request => ("request to", "requests to"),
            Cargo::Answer => ("answer from", "answers from"),
        };
        let (noun, was) = if places.len() == 1 { (one, "was") } else { (many, "were") };
        (format!("{noun} {}", self.ends(places)), was)
    }

    fn commanded(self, who: &str, command: &Command) -> String {
        let node = |node| self.names.node(node);
        match *command {
            Command::Seed(ref seed) => format!("{who} started with {}.", quoted(&seed.value)),
            Command::Wipe(..) => format!("{who} lost the write in a disk wipe."),
            Command::Restore(_) => format!("{who} went back to a backup from before the write."),
            Command::Partition(_) | Command::Cut(..) => {
                format!("The partition separated the coordinators {who}.")
            }
            Command::Skew(_, us) => {
                let by = log::length(SimDuration::from_us(us.unsigned_abs()));
                format!(
                    "{who}'s clock, which sets timestamps, was {by} {}.",
                    if us < 0 { "slow" } else { "fast" }
                )
            }
            Command::Suspect(_, peer) => format!("{who} was told that {} is down.", node(peer)),
            Command::Join(_) => format!("{who} joined the ring."),
            Command::Leave(_) => format!("{who} left the ring."),
            Command::Promote(..) => format!("{who} became the leader."),
            Command::Follow(_, leader) => {
                format!("{who} dropped its own writes to follow {}.", node(leader))
            }
            _ => format!("{who} was replaced by an empty node."),
        }
    }
}

fn without(who: &str, rule: Rule) -> String {
    match rule {
        Rule::Sloppy => "The quorum was strict, so no other node could stand in.".to_owned(),
        Rule::Hints => format!("Hinted handoff was off, so nobody kept the write for {who}."),
        Rule::KeepTombstones => "The tombstone had expired, so reads ignored it.".to_owned(),
        _ => format!("Read repair was off, so earlier reads didn't update {who}."),
    }
}

fn received(who: &str, from: &str, kind: MessageKind) -> String {
    match kind {
        MessageKind::Request => format!("{who} coordinated the write and stored it first."),
        MessageKind::Put if who == from => {
            format!("{who} coordinated the write and stored it too.")
        }
        MessageKind::Put => format!("The coordinator, {from}, sent {who} a copy."),
        MessageKind::Repair => format!("Read repair brought the value to {who}."),
        MessageKind::Handoff => format!("{from} handed its hint to {who}."),
        MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => {
            format!("Anti-entropy copied {from}'s value to {who}.")
        }
        _ => format!("{from} passed its copy to {who}."),
    }
}
