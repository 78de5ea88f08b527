//! The sentences of an explanation that are about replicas and quorums.

use super::Wording;
use crate::check::why::{Counted, Setting, Step};
use crate::dynamo::ids::{Endpoint, NodeId, OpId, by_number};
use crate::dynamo::note::{Goal, Reason, RollCall};
use crate::dynamo::quorum::level::Shortfall;
use crate::sim::ledger::{OpRecord, Resolution};
use crate::text::log;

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

    pub(super) fn placement(self, who: &str, count: usize) -> String {
        match (self.centers.is_some(), count) {
            (true, _) => format!(
                "Going clockwise, each data center takes nodes from as many racks as it can: {who}."
            ),
            (false, 1) => format!("Going clockwise from the key's hash, {who} comes first."),
            (false, _) => format!(
                "Going clockwise from the key's hash, {who} are the first {count} different nodes."
            ),
        }
    }

    pub(super) fn acknowledged(self, write: OpId, quorum: &str) -> String {
        let replicas = self.ledger.get(write).into_iter().flat_map(|write| &write.told_by);
        let by = by_number(replicas.map(|it| it.holder).collect());
        let what = self.written(write);
        let has_leader =
            self.ledger.get(write).is_some_and(|it| it.resolution == Some(Resolution::Leader));
        match &by[..] {
            [leader] if has_leader => format!(
                "{what} was acknowledged once {} had it. Replication was asynchronous.",
                self.names.node(*leader)
            ),
            [] => format!(
                "At level ANY, {what} was acknowledged before any replica had confirmed it."
            ),
            _ => format!(
                "With {quorum}, {what} was acknowledged once {} confirmed it.{}",
                self.nodes(&by),
                self.stand_ins(self.ledger.get(write))
            ),
        }
    }

    /// Returns a sentence to append that names the stand-ins that counted toward the request's quorum, or an empty string
    /// if none did.
    pub(super) fn stand_ins(self, request: Option<&OpRecord>) -> String {
        let replicas = request.into_iter().flat_map(|it| &it.told_by);
        let stand_ins = replicas.clone().filter(|it| it.is_stand_in());
        let missing = by_number(stand_ins.clone().map(|it| it.primary).collect());
        let stand_ins = by_number(stand_ins.map(|it| it.holder).collect());
        let is_own =
            |node: &NodeId| replicas.clone().any(|it| it.holder == *node && !it.is_stand_in());
        let role = match &stand_ins[..] {
            [] => return String::new(),
            [only] if is_own(only) => "counted for itself, and again as a stand-in",
            _ => "stood in",
        };
        format!(" {} {role} for {}.", self.nodes(&stand_ins), self.nodes(&missing))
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
        if places.len() == 1 || current == places {
            format!("With R = {needed}, the read heard from {who}.")
        } else if current.is_empty() {
            format!("With R = {needed}, the read combined the different answers of {who}.")
        } else {
            format!(
                "With R = {needed}, {who} answered, and {} had the newest data.",
                self.ends(&current)
            )
        }
    }

    pub(super) fn too_few(
        self,
        step: &Step,
        op: OpId,
        (filled, needed): (u8, u8),
        shortfall: Shortfall,
    ) -> String {
        let (who, count) = (self.ends(&step.places), count(step, needed));
        let (goal, needed) =
            roll(step).map_or((None, needed), |roll| (Some(roll.goal), roll.needed));
        let had = |filled| self.had(step, filled);
        match shortfall {
            Shortfall::Siblings { most } => {
                format!(
                    "The put would have left more than {most} siblings on {who}. A put replaces only the versions that its context covers."
                )
            }
            Shortfall::MoreThanN { n, asked } => {
                format!("The request needed {asked} replicas, but N is only {n}.")
            }
            Shortfall::PendingReplicas => {
                format!("{who} refused, because {}.", log::conditions::TOO_MANY_PENDING)
            }
            Shortfall::Commit => {
                format!("{who} thought that too few replicas were up for W, so it sent no commit.")
            }
            Shortfall::Majority if goal.is_none() => format!(
                "{who} wasn't elected leader in time. That takes a majority of the replicas."
            ),
            Shortfall::Majority if goal == Some(Goal::Leadership) => {
                format!("A leader needs a majority, {needed} of the replicas, but {}.", had(filled))
            }
            Shortfall::Majority => format!(
                "Paxos needs a majority, {needed} of the replicas, whatever {} is. But {}.",
                self.letter(op),
                had(filled)
            ),
            Shortfall::Primaries { filled, needed } => {
                let had = if matches!(step.reason(), Some(Reason::Believed(_))) {
                    "could use"
                } else {
                    "heard from"
                };
                format!(
                    "P{} = {needed} counts only the key's own replicas, and {who} {had} {filled} of them.",
                    if goal == Some(Goal::Read) { 'R' } else { 'W' }
                )
            }
            Shortfall::DataCenter { center, filled, needed } => {
                let center = self.centers.map_or("?", |all| all.name(center));
                let level =
                    step.counting.map_or_else(|| self.request(op), |it| log::level_name(it.level));
                format!("{level} needed {needed} of the replicas in {center}, but {}.", had(filled))
            }
            Shortfall::Answers if goal == Some(Goal::Forward) => {
                format!("{who} forwarded the request to a replica, and heard nothing back.")
            }
            Shortfall::Answers if filled >= needed => format!(
                "{who} had enough digests, but the full copy that it had asked for didn't arrive in time."
            ),
            Shortfall::Answers if step.counted == Counted::Any && goal != Some(Goal::Read) => {
                format!("ANY needs one replica or one hint, and {who} got neither in time.")
            }
            Shortfall::Answers => match step.counting.filter(|it| it.level.word().is_some()) {
                Some(it) => format!(
                    "{} needed {needed} of the replicas, but {}.",
                    log::level_name(it.level),
                    had(filled)
                ),
                None => {
                    let nodes = if needed == 1 { "node" } else { "nodes" };
                    format!("{} needed {count} {nodes}, but {}.", self.request(op), had(filled))
                }
            },
        }
    }

    /// Says why a coordinator refused or gave up: which nodes it thought were down, or which answered in time. `filled`
    /// is how many answers counted.
    pub(super) fn had(self, step: &Step, filled: u8) -> String {
        let who = self.ends(&step.places);
        match (step.reason(), step.places[0]) {
            (Some(Reason::Believed(roll)), by) => {
                let belief = log::thinks_down(self.names, by.acting_node(), roll, log::Tense::Past);
                belief.unwrap_or_else(|| format!("{who} couldn't use that many"))
                    + ". So it refused"
            }
            (Some(Reason::Heard(roll)), _) if roll.present.len() == usize::from(filled) => {
                format!("{} answered in time", log::only_present(self.names, roll))
            }
            _ => format!("{who} could count only {filled} in time"),
        }
    }
}

fn roll(step: &Step) -> Option<&RollCall> {
    if let Reason::Believed(roll) | Reason::Heard(roll) = step.reason()? {
        Some(roll)
    } else {
        None
    }
}

/// Returns "W = 2", or "R = 2" if the coordinator was reading, as it does before a delete.
pub(super) fn count(step: &Step, needed: u8) -> String {
    match roll(step).is_some_and(|roll| roll.goal == Goal::Read) {
        true => format!("R = {needed}"),
        false => write_quorum(step.counted, needed),
    }
}

pub(super) fn write_quorum(counted: Counted, needed: u8) -> String {
    match counted {
        Counted::W | Counted::LeaderAlone => format!("W = {needed}"),
        Counted::Any => "W = ANY".to_owned(),
        Counted::Dw => format!("DW = {needed}"),
        Counted::Pending(more) => {
            format!("W = {} (plus {more} while members change)", needed.saturating_sub(more))
        }
    }
}

pub(super) fn no_overlap(who: &str, stand_ins: &str, (r, w, n): (u8, u8, u8)) -> String {
    let sum = u16::from(r) + u16::from(w);
    let why = match sum <= u16::from(n) {
        true => format!("R + W = {sum} isn't more than N = {n}, so a read can miss a write"),
        false => "R + W > N doesn't help, because stand-ins count too".to_owned(),
    };
    format!("With R = {r}, the read heard only from {who}.{stand_ins} {why}.")
}
