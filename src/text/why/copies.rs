//! The sentences about how a copy reached a node, or didn't.

use super::{Wording, moment, quoted};
use crate::check::why::{Cargo, Obstacle, Step};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::{HintFate, Note};
use crate::sim::command::Command;
use crate::sim::flight::Loss;
use crate::sim::trace::TraceKind;
use crate::text::log;
use crate::time::SimDuration;

impl Wording<'_> {
    /// Says what stopped a message, without a full stop.
    pub(super) fn unreached(
        self,
        step: &Step,
        peer: Endpoint,
        cargo: Cargo,
        obstacle: Obstacle,
    ) -> String {
        let (who, peer, write) =
            (self.ends(&step.places), self.names.endpoint(peer), self.cargo(step));
        let (message, was) = self.messages(&step.places, cargo);
        let missed = match cargo {
            Cargo::Copy | Cargo::Tombstone => format!("missed {write}"),
            Cargo::Hint => format!("couldn't take the {}", self.terms().backlog),
            Cargo::Request | Cargo::Answer => "couldn't answer".to_owned(),
        };
        let is_write = step.write.is_some() && cargo != Cargo::Hint;
        let is_chance = step.moments.len() == 1
            && step
                .source
                .as_ref()
                .is_some_and(|it| matches!(it.kind, TraceKind::Lost(_, Loss::Chance)));
        let dropped = if is_chance { "lost at random" } else { "dropped" };
        match obstacle {
            Obstacle::Down => format!("{who} {was} down and {missed}"),
            Obstacle::Paused => format!("{who} {was} paused and {missed}"),
            Obstacle::PeerDown if is_write => {
                format!("{peer} went down before {write} reached {who}")
            }
            Obstacle::PeerDown => format!("{peer} went down before the {message} got through"),
            Obstacle::PeerPaused => format!("{peer} was paused, so the {message} had to wait"),
            Obstacle::Partition if cargo == Cargo::Answer => {
                format!("The partition blocked the {message} to {peer}")
            }
            Obstacle::Partition => {
                format!("{who} {was} cut off from {peer} by a partition and {missed}")
            }
            Obstacle::Lost if is_write => format!("{write} was {dropped} on its way to {who}"),
            Obstacle::Lost => format!("The {message} {was} {dropped}"),
            Obstacle::Late if is_write => format!("{write} was still on its way to {who}"),
            Obstacle::Late => format!("The {message} {was} still on the way"),
            Obstacle::Held => format!("The {message} {was} held back"),
            Obstacle::Suspected if is_write => {
                format!("{peer} thought {who} {was} down and didn't send {write} there")
            }
            Obstacle::Suspected => format!("{peer} thought {who} {was} down"),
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

    pub(super) fn hinted(self, who: &str, step: &Step, targets: &[NodeId]) -> String {
        let (kept, targets) =
            (format!("kept {} {}", self.cargo(step), self.terms().kept_as), self.nodes(targets));
        match step
            .source
            .as_ref()
            .is_some_and(|it| matches!(it.kind, TraceKind::Noted(_, Note::Stored { .. })))
        {
            true => format!("{who} stood in for {targets}, and {kept}."),
            false => format!("{who} {kept} for {targets}."),
        }
    }

    /// Says what a command did to the nodes or clients that a step is about.
    pub(super) fn commanded(self, step: &Step, command: &Command) -> String {
        let who = self.ends(&step.places);
        match *command {
            Command::Seed(ref seed) => format!("{who} started with {}.", quoted(&seed.value)),
            Command::Fill(_) => format!("{who} started with a copy of this cart."),
            Command::Restore(ref disks) => {
                format!(
                    "{} went back to a backup taken at {}.",
                    self.nodes(&disks.nodes()),
                    moment(disks.as_of)
                )
            }
            Command::Partition(_) | Command::Cut(..) if step.places.len() == 2 => {
                format!("The partition separated {who}.")
            }
            Command::Skew(_, us) => {
                let by = log::length(SimDuration::from_us(us.unsigned_abs()));
                format!(
                    "{who}'s clock, which set the timestamp, was {by} {}.",
                    if us < 0 { "slow" } else { "fast" }
                )
            }
            Command::Drift(_, us_per_day) => log::drifts(&who, us_per_day),
            Command::Follow(_, leader) => format!(
                "{who} was rebuilt from {}, which discarded {who}'s own data.",
                self.names.node(leader)
            ),
            Command::Replace(_, ref new) => {
                format!("{who} was replaced by {new}, which didn't get {who}'s own data.")
            }
            ref other => self.happened(other, None) + ".",
        }
    }

    /// Names the message that brought a copy, without a full stop.
    pub(super) fn received(self, who: &str, from: &str, kind: MessageKind) -> String {
        match kind {
            MessageKind::Put if who == from => {
                format!("{who} coordinated the write and stored it too")
            }
            MessageKind::Handoff => {
                format!("{from} delivered its {} to {who}", self.terms().backlog)
            }
            MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => {
                format!("{who} got {from}'s data when anti-entropy compared their copies")
            }
            MessageKind::Transfer => format!("{from} streamed its copy to {who}, a new replica"),
            MessageKind::LeaderAnnounce | MessageKind::CatchUp => {
                format!("{who} caught up from its leader, {from}")
            }
            recorded => format!("{who} got its copy with the {} from {from}", recorded.noun()),
        }
    }

    /// Describes what happened to a hint, without a full stop.
    pub(super) fn hint_dropped(self, step: &Step, target: NodeId, fate: HintFate) -> String {
        let (who, name) = (self.ends(&step.places), self.names.node(target));
        match (fate, &step.unhinted) {
            (HintFate::Refused, Some((window, targets))) => format!(
                "{who} kept no hint for {} after more than {} of silence",
                self.nodes(targets),
                log::length(*window)
            ),
            (HintFate::Expired | HintFate::TooLate, _) => {
                format!("The hint expired before it reached {name}")
            }
            _ => format!("The hint for {name} was {fate}"),
        }
    }
}
