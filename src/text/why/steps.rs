//! One text for each step of an explanation.

use super::quorums::{no_overlap, write_quorum};
use super::{Wording, moment, quoted};
use crate::check::why::{Cargo, Counted, Fact, Obstacle, Rule, Step};
use crate::dynamo::ids::{Endpoint, OpId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::HintFate;
use crate::sim::command::Command;
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::time::SimDuration;

const LATE_HINTS: &str = "A hint for a silent replica satisfies ANY only at the time-out.";
const FALSE_CONFLICT: &str =
    "One write had seen the other, but without dots a node can't tell which sibling that was.";
const CELLS_COMBINED: &str =
    "A put changes only the cells that it names. In each cell, the latest timestamp wins.";

impl Wording<'_> {
    pub fn step(self, step: &Step) -> String {
        let who = self.ends(&step.places);
        if let Some(text) = self.across_centers(&who, step) {
            return text;
        }
        let of = |op: &OpId, say: &dyn Fn(&OpRecord) -> String| {
            self.ledger.get(*op).map(say).unwrap_or_default()
        };
        let text = match &step.fact {
            Fact::Internal(finding) => self.finding(&who, finding),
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
            Fact::Acknowledged { write, needed } => {
                self.acknowledged(*write, &write_quorum(step.counted, *needed))
            }
            Fact::Stored { .. } if step.counted == Counted::LeaderAlone => {
                format!("{who} stored it, and no longer needed a follower.")
            }
            Fact::Stored { needed } => format!(
                "{who} stored it, which is enough for {}.",
                write_quorum(step.counted, *needed)
            ),
            Fact::Confirmed { needed } => format!(
                "{who} confirmed it, which is enough for {}. Even a losing write counts.",
                write_quorum(step.counted, *needed)
            ),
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
            Fact::ReadBefore(op) => of(op, &|read| self.read_before(read)),
            Fact::Unacknowledged(op) => of(op, &|write| self.unacknowledged(write)),
            fact => (self.about_leaders(&who, fact))
                .or_else(|| self.about_replicas(&who, step.places.len(), fact))
                .unwrap_or_else(|| self.about_copies(&who, step.places.len(), fact)),
        };
        let text = self.with_asides(&text, step);
        match step.fact {
            Fact::Stored { needed }
            | Fact::Confirmed { needed }
            | Fact::Answered { needed, .. }
            | Fact::NoOverlap { r: needed, .. }
                if step.places.len() < needed.into() =>
            {
                text + " One node counted for several replicas."
            }
            _ => text,
        }
    }

    /// Returns the text of a fact about what happened to the copies on `count` places.
    fn about_copies(self, who: &str, count: usize, fact: &Fact) -> String {
        let (node, terms) = (|node| self.names.node(node), self.terms());
        match *fact {
            Fact::NeverWritten => "Nobody had written this key.".to_owned(),
            Fact::KeptAnyway => format!("{who} had stored the write. {}", terms.time_out_rule),
            Fact::LateHints => format!("{who} stored its hints too late. {LATE_HINTS}"),
            Fact::PassedOn => format!("{who} passed the write on and kept no copy."),
            Fact::NotSent => format!("Nobody had sent the write to {who}."),
            Fact::Hinted { ref targets } => {
                let kept = format!("kept the write {} for {}", terms.kept_as, self.nodes(targets));
                let mut answers = self.ledger.iter().flat_map(|op| &op.answered);
                match answers.any(|it| it.is_stand_in() && targets.contains(&it.primary)) {
                    true => format!("{who} came next on the ring, and {kept}."),
                    false => format!("{who} {kept}."),
                }
            }
            Fact::HintDropped { target, fate: HintFate::Refused } => {
                format!("{who} kept no hint, because {} had been silent too long.", node(target))
            }
            Fact::HintDropped { target, .. } => {
                format!("The hint expired before it reached {}.", node(target))
            }
            Fact::HintWaits { target } => {
                format!("{who} hadn't delivered the {} to {} yet.", terms.backlog, node(target))
            }
            Fact::OldHint { from, write } => format!(
                "{} had kept {} {}, and delivered it to {who} after the purge.",
                self.names.endpoint(from),
                self.written(write),
                terms.kept_as
            ),
            Fact::Repaired(read) => {
                let (read, them) = (self.request(read), if count == 1 { "it" } else { "them" });
                format!("{read} found {who} behind, so read repair sent {them} the newer data.")
            }
            Fact::Retried(op) => {
                format!("{} ran twice, and each run made its own version.", self.detailed(op))
            }
            Fact::FalseConflict => FALSE_CONFLICT.to_owned(),
            Fact::CellsCombined => CELLS_COMBINED.to_owned(),
            Fact::Purged => format!("{who} purged the {} after its grace period.", terms.deletion),
            Fact::Survived => format!("{who} had the old value, and no tombstone hid it there."),
            Fact::Suspected(peer) => format!("{who} heard nothing from {} in time.", node(peer)),
            Fact::OverlappingFaults => {
                "Several faults overlapped, so fixing one wouldn't have been enough.".to_owned()
            }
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
            Obstacle::Lost => format!("The {message} {was} dropped."),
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
            Command::Fill(_) => format!("{who} started with a copy of this cart."),
            Command::Wipe(ref nodes, _) => format!("You wiped the data on {}.", self.nodes(nodes)),
            Command::Restore(ref disks) => {
                format!("{who} went back to a backup taken at {}.", moment(disks.as_of))
            }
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
            MessageKind::Put if self.names.data_centers.is_some() => {
                format!("{who} got its copy with the write, which {from} coordinated.")
            }
            MessageKind::Put => format!("{who} got its copy from the coordinator, {from}."),
            MessageKind::Repair => format!("Read repair brought the value to {who}."),
            MessageKind::Handoff => {
                format!("{from} delivered its {} to {who}.", self.terms().backlog)
            }
            MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => {
                format!("Anti-entropy found the difference, and copied {from}'s data to {who}.")
            }
            MessageKind::Transfer => format!("{from} streamed its copy to {who}, a new replica."),
            MessageKind::LeaderAnnounce => format!("{who} caught up from its leader, {from}."),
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
