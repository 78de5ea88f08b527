//! One text for each kind of fact. It states only what the step carries: its fields, its recorded event and the
//! requests that it names.

use super::quorums::{count, no_overlap, write_quorum};
use super::{Wording, agree};
use crate::check::why::{Counted, Fact, ForkResult, Obstacle, Rule, Step};
use crate::dynamo::ids::OpId;
use crate::dynamo::note::Reason;
use crate::sim::ledger::OpRecord;
use crate::text::log;

const LATE_HINTS: &str = "A hint for a silent replica satisfies ANY only at the time-out.";
const FALSE_CONFLICT: &str =
    "One write had seen the other, but without dots a node can't tell which sibling that was.";
const CELLS_COMBINED: &str =
    "A put changes only the cells that it names. In each cell, the latest timestamp wins.";
const FALLS_BACK: &str = "stopped waiting, and fell back to asynchronous replication.";

impl Wording<'_> {
    pub fn step(self, step: &Step) -> String {
        let who = self.ends(&step.places);
        let text = self.across_centers(&who, step).unwrap_or_else(|| self.fact(&who, step));
        let text = self.with_asides(&text, step);
        match step.fact {
            Fact::Stored { needed }
            | Fact::Confirmed { needed }
            | Fact::Answered { needed, .. }
            | Fact::NoOverlap { r: needed, .. }
                if step.places.len() < step.moments.len().min(needed.into()) =>
            {
                text + " One node counted for several replicas."
            }
            _ => text,
        }
    }

    #[expect(clippy::too_many_lines, reason = "a table with one arm for each kind of fact")]
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn fact(self, who: &str, step: &Step) -> String {
        let of = |op: OpId, say: &dyn Fn(&OpRecord) -> String| {
            self.ledger.get(op).map(say).unwrap_or_default()
        };
        let (node, terms, cargo) = (|node| self.names.node(node), self.terms(), self.cargo(step));
        let (is, [strong, weak]) = (agree(step, "is", "are"), terms.reads);
        let quorum = |needed| write_quorum(step.counted, needed);
        match step.fact {
            Fact::Commanded(ref command) => self.commanded(step, command),
            Fact::Without(rule) => without(who, rule),
            Fact::OverlappingFaults => {
                "Several faults overlapped, so fixing one wouldn't have been enough.".to_owned()
            }

            Fact::Wrote(op) => of(op, &|write| self.wrote(write)),
            Fact::Removed(op) => of(op, &|write| self.removed(write)),
            Fact::Merged(op) => of(op, &|write| self.merged(write)),
            Fact::Clocked(op) => of(op, &|write| self.clocked(who, write)),
            Fact::Concurrent { write, other } => of(write, &|write| self.concurrent(write, other)),
            Fact::Unseen { put, write, ref items } => {
                of(put, &|put| self.unseen(put, write, items))
            }
            Fact::TtlRanOut { write, ref cells } => {
                of(write, &|write| self.ttl_ran_out(write, cells))
            }
            Fact::OlderTimestamp { write, winner } => self.outranked(who, write, winner),
            Fact::Overwritten { write, winner } => self.overwritten(who, write, winner),
            Fact::OwnTimestamp(op) => self.own_timestamp(op),
            Fact::Unacknowledged(op) => of(op, &|write| self.unacknowledged(write)),
            Fact::NeverWritten => "No write of this key had been stored.".to_owned(),
            Fact::Retried(op) => format!(
                "{} ran more than once, and each run made its own version.",
                self.detailed(op)
            ),
            Fact::FalseConflict => FALSE_CONFLICT.to_owned(),
            Fact::CellsCombined => CELLS_COMBINED.to_owned(),

            Fact::Acknowledged { write, needed } => self.acknowledged(write, &quorum(needed)),
            Fact::Stored { .. } if step.counted == Counted::LeaderAlone => {
                format!("{who} stored it, and the leader no longer waited for followers.")
            }
            Fact::Stored { needed } => {
                format!("{who} stored it, which is enough for {}.", quorum(needed))
            }
            Fact::Confirmed { needed } => format!(
                "{who} confirmed it, which is enough for {}. Even a write that changes nothing counts.",
                quorum(needed)
            ),
            Fact::Answered { needed, ref behind } => self.answered(&step.places, needed, behind),
            Fact::NoOverlap { r, w, n } => {
                let read = self.ledger.iter().find(|it| it.met_event == Some(step.event));
                no_overlap(who, &self.stand_ins(read), (r, w, n))
            }
            Fact::TooFew { op, filled, needed, shortfall } => {
                self.too_few(step, op, (filled, needed), shortfall)
            }
            Fact::TooFewStandIns { needed, .. } => format!(
                "{who} needed {} nodes, and couldn't find them even with stand-ins. So it refused.",
                count(step, needed)
            ),
            Fact::NoReply(op) if self.ledger.get(op).is_some_and(|it| it.sent.is_none()) => {
                format!("{who} couldn't connect, so nothing was sent.")
            }
            Fact::NoReply(_) => format!("{who} got no reply."),
            Fact::ReadBefore(op) => of(op, &|read| self.read_before(read)),
            Fact::KeptAnyway
                if step.write.and_then(|op| self.ledger.get(op)?.told_by.first()).is_some() =>
            {
                format!(
                    "{who} had stored the write. It met its quorum, but the client couldn't know."
                )
            }
            Fact::KeptAnyway => format!("{who} had stored the write. {}", terms.time_out_rule),
            Fact::LateHints => format!("{who} stored hints. {LATE_HINTS}"),
            Fact::Distant { op, one_way } => self.distant(step, op, one_way),
            Fact::Relayed { relay, one_way } => self.relayed(relay, one_way),

            Fact::Unreached { peer, cargo, obstacle } => {
                self.unreached(step, peer, cargo, obstacle) + "."
            }
            Fact::Received { from, kind } => {
                self.received(who, self.names.endpoint(from), kind) + "."
            }
            Fact::Suspected(peer) => {
                format!("{who} didn't hear from {0} in time, so it thinks {0} is down.", node(peer))
            }
            Fact::NotSent => format!("The coordinator hadn't sent {cargo} to {who}."),
            Fact::PassedOn => format!("{who} passed {cargo} on, and dropped that copy."),
            Fact::Ignored => format!("{who} received {cargo}, but didn't keep it."),
            Fact::Hinted { ref targets } => self.hinted(who, step, targets),
            Fact::HintDropped { target, fate } if step.unhinted.is_some() => {
                self.hint_dropped(step, target, fate) + ". That's the hint window."
            }
            Fact::HintDropped { target, fate } => self.hint_dropped(step, target, fate) + ".",
            Fact::HintWaits { target } => {
                format!("{who} hadn't delivered the {} to {} yet.", terms.backlog, node(target))
            }
            Fact::OldHint { from, write } => format!(
                "{} had kept {} {}, and delivered it to {who} after the purge.",
                self.names.endpoint(from),
                self.written(write),
                terms.kept_as
            ),
            Fact::Repaired(read) => format!(
                "{} found {who} behind, so read repair sent {} the newer data.",
                self.request(read),
                agree(step, "it", "them")
            ),
            Fact::Purged => format!("{who} purged the {} after its grace period.", terms.deletion),
            Fact::Survived => format!("{who} had the old value, and no tombstone hid it there."),

            Fact::FewerThanN(n) => {
                format!("N is {n}, but there are too few nodes: only {who} can store the key.")
            }
            Fact::NotReplica => format!("{who} {is}n't among this key's replicas."),
            Fact::NewReplica => format!(
                "{who} {} yet when {cargo} was written.",
                agree(step, "wasn't a replica", "weren't replicas")
            ),
            Fact::EmptyStandIn => {
                format!("{who} stood in for a replica in the read, but didn't have {cargo}.")
            }
            Fact::Placement => self.placement(who, step.places.len()),
            Fact::FixedList => format!(
                "The scenario fixes this key's preference list, and {who} {} first.",
                agree(step, "comes", "come")
            ),
            Fact::FullCopies => "With one leader, every node stores every key.".to_owned(),
            Fact::Unmoved => {
                "That left this key's replicas as they were, so the key didn't move.".to_owned()
            }
            Fact::ChangeUnderWay => format!("Reads stay with {who} until the data has moved."),
            Fact::ChangeWaits => format!("The change can't finish while {who} {is} down."),

            Fact::NotLeader => {
                format!("{who} wasn't the leader, and only the leader takes writes.")
            }
            Fact::LeaderOut(obstacle) => format!(
                "The leader, {who}, was {}, and no follower had taken its place.",
                outage(obstacle)
            ),
            Fact::FromLeader { is_strong: true } => {
                format!("The {strong} went to the leader, {who}.")
            }
            Fact::FromLeader { .. } => {
                format!("The read heard only from {who}, which acted as leader.")
            }
            Fact::FromFollower { leader } => {
                format!("The {weak} heard only from {who}, not from the leader, {}.", node(leader))
            }
            Fact::Elected { old } => {
                format!("{who} was elected leader by a majority, in place of {}.", node(old))
            }
            Fact::Unconfirmed => format!(
                "{who} couldn't confirm with a majority that it still led, so it didn't answer."
            ),
            Fact::Withheld => format!(
                "{who} had a newer write, but a leader shows a write only once enough replicas confirm it."
            ),
            Fact::PromotedWithout(op) => {
                format!("{who} was promoted to leader without having {}.", self.written(op))
            }
            Fact::Unfenced { old } => format!(
                "{who} was promoted, but nobody stopped the old leader, {}. Both acted as leader.",
                node(old)
            ),
            Fact::StoppedWaiting => match step.reason() {
                Some(Reason::Heard(roll)) => {
                    format!("{}. {who} {FALLS_BACK}", log::too_few_confirmed(self.names, roll))
                }
                _ => format!("{who} {FALLS_BACK}"),
            },
            Fact::WaitedInVain(op) => format!(
                "The leader waited for followers, gave up, and acknowledged {} anyway.",
                self.written(op)
            ),
            Fact::Refilled { leader } => format!(
                "The simulator rebuilt {who} from {}. In real MySQL, an operator has to do that.",
                node(leader)
            ),
            Fact::TwoLeaders => format!("{who} each took a write as leader, without the other's."),
            Fact::Deferred => {
                format!("{cargo} reached {who}, but had to wait for an earlier write in the log.")
            }

            Fact::Decided(ref deciding) => self.deciding(who, step, deciding),
            Fact::ElectedWithout(op) => {
                format!("{who} was elected leader without having {}.", self.written(op))
            }
            Fact::Detached(leader) => format!(
                "{who} had writes that {0} lacked, so {who} couldn't follow {0} without a rebuild.",
                self.names.node(leader)
            ),
            Fact::ReadMissed { read, write } => {
                let got =
                    self.ledger.get(read).map(|read| self.read_before(read)).unwrap_or_default();
                format!("{got} That read missed {}.", self.written(write))
            }
            Fact::RepairedStandIn { read, primary } => format!(
                "{who} stood in for {} during {}. Read repair filled the extra copy that {who} keeps for that.",
                self.names.node(primary),
                self.request(read)
            ),
            Fact::Unnoticed { by, ref recovery } => format!(
                "{}, but {} hadn't noticed that yet.",
                self.happened(recovery, None),
                self.names.node(by)
            ),
            Fact::NotServing { has_copy, ref down } => {
                let has = if has_copy { " and already had a copy" } else { "" };
                let waits = down.first().map(|_| {
                    format!(" The change of members was waiting for {}.", self.nodes(down))
                });
                format!(
                    "{who} {} taking over this key{has}, but served no reads yet.{}",
                    agree(step, "was", "were"),
                    waits.unwrap_or_default()
                )
            }
            Fact::Action(ref action, ForkResult::Obvious) => {
                format!("{}.", self.action(who, action))
            }
            Fact::Action(ref action, ref fork_result) => {
                let is_request = action.scripted().is_some_and(|it| it.op.is_some());
                let without = if is_request { "Without that request" } else { "Otherwise" };
                format!(
                    "{}. {}{without}, {}.",
                    self.action(who, action),
                    self.silences(action),
                    self.fork_result(fork_result)
                )
            }
            Fact::Actions(ref all) => format!(
                "{}. The result also depends on {}.",
                self.action(who, &all[0]),
                self.actions(all, 1)
            ),
            Fact::Truncated { write, other } => format!(
                "{} followed {}, but the clock limit erased that from its clock.",
                self.written(write),
                self.written(other)
            ),
            Fact::Remembered(write) => format!(
                "By its clock, {} would be a sibling. But {who}'s copy has a clock of its own, which remembers replacing it.",
                self.written(write)
            ),
            Fact::OverlappingActions(ref all) => format!(
                "These overlapped: {}. Undoing just one wouldn't have been enough.",
                self.actions(all, 0)
            ),
            Fact::Queue { waiting, kind, effect } => {
                super::queues::queue(who, waiting, self.terms().message(kind), effect)
            }
            Fact::Waited { ref wait, length } => self.waited(who, step, wait, length),
            Fact::ExtraRounds { digests_differed, ref repaired } => {
                let again = "The digests differed, so the read took another round trip.";
                let repair = format!("The reply waited for a repair of {}.", self.nodes(repaired));
                let parts = [(digests_differed, again), (!repaired.is_empty(), &repair)];
                Vec::from_iter(parts.iter().filter(|it| it.0).map(|it| it.1)).join(" ")
            }
            Fact::Merging(ref fact) => self.merging(who, fact),
            Fact::Leftover => format!(
                "The key's range came back to {who}. No cleanup had removed the old copy there."
            ),
            Fact::ExpiredByClock(op) => {
                format!("By {who}'s clock, the TTL of {} had run out.", self.written(op))
            }
            Fact::ExpiredButKept(op) => format!(
                "The TTL of {} had run out. Reads still return it until it's deleted, much later.",
                self.written(op)
            ),
            Fact::HiddenByExpired { older, expired } => format!(
                "{who} still had {}. But {} is newer, and an expired write hides older ones like a tombstone.",
                self.written(older),
                self.written(expired)
            ),
            Fact::GraceOver { write, is_purged } => format!(
                "Once expired, {} hid older values only for the grace period. After that, {who} {} it.",
                self.written(write),
                if is_purged { "purged" } else { "ignored" }
            ),
            Fact::Unmerged { put, siblings, has_context } => {
                let left = match siblings {
                    1 => "the stored version".to_owned(),
                    count => format!("the {count} siblings"),
                };
                let context = if has_context { "an old" } else { "no" };
                format!(
                    "{} had {context} context, so it couldn't replace {left}.",
                    self.request(put)
                )
            }
            Fact::CellsOutranked { write, winner, ref lost, ref kept } => format!(
                "Each cell keeps its latest timestamp. {} has the later one for {}, so {} set only {}.",
                self.written(winner),
                log::list(lost),
                self.request(write),
                log::list(kept)
            ),
            Fact::Uncounted { needed, is_early } => {
                let end = if is_early {
                    "With basic_quorum, a majority of those ends the read"
                } else {
                    "Too few replicas were left to reach the quorum"
                };
                format!(
                    "With notfound_ok off, “not found” from {who} didn't count toward R = {needed}. {end}."
                )
            }
            Fact::HintCounted => "No replica had confirmed it, but ANY counts a hint.".to_owned(),
            Fact::NothingToDelete => {
                format!("{who} read the key first and found no value, so the delete wrote nothing.")
            }
            Fact::NotAsked => format!(
                "The read never asked {who}. It replaces at most one silent replica per round."
            ),
            Fact::Unrepaired { filled, needed } => format!(
                "{who} needed {}, and had only {filled} at the time-out.",
                log::many(usize::from(needed), "up-to-date replica")
            ),
            Fact::PendingReplica(needed) => format!(
                "While members change, a write also waits for the future replica. That raised W to {needed}."
            ),
            Fact::FromCurrentFollower => {
                format!("The {} heard only from {who}, not the leader.", self.terms().reads[1])
            }
            Fact::Drifted { write, offset_us, wait } => format!(
                "{} {who}'s clock had drifted to {} when it stamped {}.",
                wait.map_or("By then,".to_owned(), |it| format!(
                    "After the wait of {},",
                    log::length(it)
                )),
                crate::text::page::clock_offset(offset_us),
                self.written(write)
            ),
            Fact::ReusedCount(op) => format!(
                "{who} had forgotten its counter, so it gave {} a count that was already used.",
                self.written(op)
            ),
            Fact::AheadOfLeader(leader) => format!(
                "The read heard only from {who}, which is ahead of the leader, {}.",
                self.names.node(leader)
            ),
        }
    }
}

pub(super) fn outage(obstacle: Obstacle) -> &'static str {
    if obstacle == Obstacle::Paused { "paused" } else { "down" }
}

fn without(who: &str, rule: Rule) -> String {
    match rule {
        Rule::Sloppy => "The quorum was strict, so no other node could stand in.".to_owned(),
        Rule::Hints => {
            format!("Hinted handoff was off, so nobody handed the write to {who} later.")
        }
        Rule::ReadRepair => format!("Read repair was off, so earlier reads didn't update {who}."),
        Rule::KeepTombstones => format!(
            "{who} had stored the tombstone, but a tombstone counts only during its grace period."
        ),
        Rule::Strict => "The quorum was sloppy.".to_owned(),
        Rule::BlockingRepair => "Reads didn't wait for their repairs.".to_owned(),
        Rule::NoHintWindow => "Hints were kept only for short outages.".to_owned(),
        Rule::AntiEntropy(_) => {
            format!("Anti-entropy was off, so nothing repaired {who} in the background.")
        }
        Rule::VectorClocks => "The store had no dotted vector clocks.".to_owned(),
    }
}
