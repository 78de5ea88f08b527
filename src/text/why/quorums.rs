//! The sentences of an explanation that are about replicas and quorums.

use super::Wording;
use crate::check::why::{Counted, Fact, Setting};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::message::Outcome;
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::ledger::{OpRecord, Resolution};

impl Wording<'_> {
    pub fn setting(self, setting: &Setting) -> String {
        let Setting { key, replicas, leaders, down, paused, cut_off, viewpoint } = setting;
        let plural = |nodes: &[NodeId]| if nodes.len() == 1 { "" } else { "s" };
        let mut sentences = vec![format!(
            "Replica{} of {}: {}.",
            plural(replicas),
            self.names.key(*key),
            self.nodes(replicas)
        )];
        if !leaders.is_empty() {
            sentences.push(format!("Leader{}: {}.", plural(leaders), self.nodes(leaders)));
        }
        let from = viewpoint.map_or("", |node| self.names.node(node));
        let cut = format!("cut off from {from} by a partition");
        for (nodes, state) in [(down, "down"), (paused, "paused"), (cut_off, &cut)] {
            let was = if nodes.len() == 1 { "was" } else { "were" };
            sentences
                .extend(nodes.first().map(|_| format!("{} {was} {state}.", self.nodes(nodes))));
        }
        sentences.join(" ")
    }

    /// Returns `None` for a fact about something else. `who` names its `count` places.
    pub(super) fn about_replicas(self, who: &str, count: usize, fact: &Fact) -> Option<String> {
        let either = |one, many| if count == 1 { one } else { many };
        let (is, come) = (either("is", "are"), either("comes", "come"));
        Some(match *fact {
            Fact::TooFewStandIns { op, needed } => format!(
                "{who} needed {} nodes, and saw fewer up even with stand-ins. So it didn't try.",
                self.count(op, needed)
            ),
            Fact::NoReply(op) if self.ledger.get(op).is_some_and(|it| it.sent.is_none()) => {
                format!("{who} couldn't connect, so nothing was sent.")
            }
            Fact::NoReply(_) => format!("{who} got no reply."),
            Fact::FewerThanN(n) => {
                format!("N is {n}, but there are too few nodes: only {who} can store the key.")
            }
            Fact::NotReplica => format!("{who} {is}n't among this key's replicas."),
            Fact::NewReplica => {
                format!(
                    "{who} became {} after the write, and never got that write.",
                    either("a replica", "replicas")
                )
            }
            Fact::EmptyStandIn => {
                format!("{who} stood in for the read, but had never received the write.")
            }
            Fact::Placement if self.names.data_centers.is_some() => format!(
                "Going clockwise, each data center takes nodes from as many racks as it can: {who}."
            ),
            Fact::Placement if count == 1 => {
                format!("Going clockwise from the key's hash, {who} comes first.")
            }
            Fact::Placement => format!(
                "Going clockwise from the key's hash, {who} are the first {count} different nodes."
            ),
            Fact::FixedList => {
                format!("The scenario fixes this key's preference list, and {who} {come} first.")
            }
            Fact::Unmoved => {
                "That left this key's replicas as they were, so the key didn't move.".to_owned()
            }
            Fact::ChangeUnderWay => format!("Reads stay with {who} until the data has moved."),
            Fact::ChangeWaits => format!("The change can't finish while {who} {is} down."),
            _ => return None,
        })
    }

    pub(super) fn acknowledged(self, write: OpId, quorum: &str) -> String {
        let replicas = self.ledger.get(write).into_iter().flat_map(|write| &write.told_by);
        let by = by_number(replicas.clone().map(|it| it.holder).collect());
        let what = self.written(write);
        let has_leader =
            self.ledger.get(write).is_some_and(|it| it.resolution == Some(Resolution::Leader));
        let stand_ins = replicas.clone().filter(|it| it.is_stand_in());
        let missing = by_number(stand_ins.clone().map(|it| it.primary).collect());
        let stand_ins = by_number(stand_ins.map(|it| it.holder).collect());
        let is_own =
            |node: &NodeId| replicas.clone().any(|it| it.holder == *node && !it.is_stand_in());
        let role = match &stand_ins[..] {
            [only] if is_own(only) => "counted for itself, and again as a stand-in",
            _ => "stood in",
        };
        match &by[..] {
            [leader] if has_leader => format!(
                "Replication was asynchronous, so {what} was acknowledged once {} had it.",
                self.names.node(*leader)
            ),
            [] => format!("{what} was acknowledged with only a hint stored."),
            _ if !stand_ins.is_empty() => format!(
                "With {quorum}, {what} was acknowledged once {} confirmed it. {} {role} for {}.",
                self.nodes(&by),
                self.nodes(&stand_ins),
                self.nodes(&missing)
            ),
            _ => format!(
                "With {quorum}, {what} was acknowledged once {} confirmed it.",
                self.nodes(&by)
            ),
        }
    }

    pub(super) fn read_before(self, read: &OpRecord) -> String {
        let by = by_number(read.told_by.iter().map(|replica| replica.holder).collect());
        let copy = read.record.iter().flat_map(|copy| copy.values());
        let seen = self.values(&Vec::from_iter(copy.filter(|it| !it.is_tombstone()).cloned()));
        format!("Earlier, {} got {seen} from {}.", self.client(read.op), self.nodes(&by))
    }

    pub(super) fn answered(self, places: &[Endpoint], needed: u8, behind: &[NodeId]) -> String {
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
                "With R = {needed}, {who} answered, and {} had the newest data.",
                self.ends(&current)
            ),
        }
    }

    pub(super) fn too_few(
        self,
        who: &str,
        op: OpId,
        (filled, needed): (u8, u8),
        shortfall: Shortfall,
    ) -> String {
        let (letter, count) = (self.letter(op), self.count(op, needed));
        let is_refusal = self.is_refusal(op);
        match shortfall {
            Shortfall::Siblings { most } => {
                format!("The put would have left more than {most} siblings on {who}.")
            }
            Shortfall::MoreThanN { n, asked } => {
                format!("The request needed {asked} replicas, but N is only {n}.")
            }
            Shortfall::PendingReplicas => format!(
                "{who} refused, because {}.",
                crate::text::log::conditions::TOO_MANY_PENDING
            ),
            Shortfall::Commit => {
                format!("{who} thought that too few replicas were up for W, so it sent no commit.")
            }
            Shortfall::Majority => {
                format!(
                    "{who} couldn't reach a majority of the replicas, so it couldn't act as leader."
                )
            }
            Shortfall::Primaries { filled, needed } => format!(
                "P{letter} = {needed} counts only the key's own replicas, and {who} {} of them.",
                if is_refusal {
                    format!("could use {filled}")
                } else {
                    format!("heard from {filled}")
                }
            ),
            Shortfall::DataCenter { center, filled, needed } => {
                let center = self.names.data_centers.as_ref().map_or("?", |all| all.name(center));
                let had = if is_refusal { "could use" } else { "heard from" };
                format!("{who} needed {needed} of the replicas in {center}, and {had} {filled}.")
            }
            Shortfall::Answers if is_refusal => {
                format!(
                    "{who} needed {count} of the key's replicas, and saw fewer up. So it didn't try."
                )
            }
            Shortfall::Answers if filled == 0 => {
                format!("{who} got no answers, and needed {count}.")
            }
            Shortfall::Answers => format!("{who} needed {count} answers, and got only {filled}."),
        }
    }

    pub(super) fn is_refusal(self, op: OpId) -> bool {
        self.ledger.get(op).is_some_and(|it| it.outcome == Some(Outcome::Unavailable))
    }

    /// Returns "W = 2". A delete that wrote nothing may have failed in its read, so it gets no letter.
    pub(super) fn count(self, op: OpId, needed: u8) -> String {
        match self.ledger.get(op).is_some_and(|it| it.is_delete() && it.made.is_none()) {
            true => needed.to_string(),
            false => format!("{} = {needed}", self.letter(op)),
        }
    }
}

pub(super) fn write_quorum(counted: Counted, needed: u8) -> String {
    format!("{} = {needed}", if counted == Counted::Dw { "DW" } else { "W" })
}

pub(super) fn no_overlap(who: &str, r: u8, w: u8, n: u8) -> String {
    let sum = u16::from(r) + u16::from(w);
    let why = match sum <= u16::from(n) {
        true => format!("R + W = {sum} isn't more than N = {n}, so a read can miss a write"),
        false => "R + W > N doesn't help, because stand-ins count too".to_owned(),
    };
    format!("With R = {r}, the read heard only from {who}. {why}.")
}
