//! One text for each kind of finding.

use super::{Wording, agree};
use crate::check::why::{Finding, ForkResult, Step, Wait};
use crate::dynamo::message::MessageKind;
use crate::text::log;
use crate::time::SimDuration;

impl Wording<'_> {
    /// Describes an explanation's step that states a finding. `who` names the nodes or clients that the step is about.
    #[expect(clippy::too_many_lines, reason = "a table with one arm for each kind")]
    pub(super) fn finding(self, who: &str, step: &Step, finding: &Finding) -> String {
        match finding {
            Finding::Decided(deciding) => self.deciding(who, step, deciding),
            Finding::ElectedWithout(op) => {
                format!("{who} was elected leader without having {}.", self.written(*op))
            }
            Finding::Detached(leader) => format!(
                "{who} had writes that {0} lacked, so {who} couldn't follow {0} without a rebuild.",
                self.names.node(*leader)
            ),
            Finding::ReadMissed { read, write } => {
                let got =
                    self.ledger.get(*read).map(|read| self.read_before(read)).unwrap_or_default();
                format!("{got} That read missed {}.", self.written(*write))
            }
            Finding::RepairedStandIn { read, primary } => format!(
                "{who} stood in for {} during {}. Read repair filled the extra copy that {who} keeps for that.",
                self.names.node(*primary),
                self.request(*read)
            ),
            Finding::Unnoticed { by, recovery } => format!(
                "{}, but {} hadn't noticed that yet.",
                self.happened(recovery, None),
                self.names.node(*by)
            ),
            Finding::NotServing { has_copy, down } => {
                let has = if *has_copy { " and already had a copy" } else { "" };
                let waits = down.first().map(|_| {
                    format!(" The change of members was waiting for {}.", self.nodes(down))
                });
                format!(
                    "{who} {} taking over this key{has}, but served no reads yet.{}",
                    agree(step, "was", "were"),
                    waits.unwrap_or_default()
                )
            }
            Finding::Action(action, ForkResult::Obvious) => {
                format!("{}.", self.action(who, action))
            }
            Finding::Action(action, fork_result) => {
                let is_request = action.scripted().is_some_and(|it| it.op.is_some());
                let without = if is_request { "Without that request" } else { "Otherwise" };
                format!(
                    "{}. {}{without}, {}.",
                    self.action(who, action),
                    self.silences(action),
                    self.fork_result(fork_result)
                )
            }
            Finding::Actions(all) => format!(
                "{}. The result also depends on {}.",
                self.action(who, &all[0]),
                self.actions(all, 1)
            ),
            Finding::Truncated { write, other } => format!(
                "{} followed {}, but the clock limit erased that from its clock.",
                self.written(*write),
                self.written(*other)
            ),
            Finding::Remembered(write) => format!(
                "By its clock, {} would be a sibling. But {who}'s copy has a clock of its own, which remembers replacing it.",
                self.written(*write)
            ),
            Finding::OverlappingFaults(all) => format!(
                "These overlapped: {}. Undoing just one wouldn't have been enough.",
                self.actions(all, 0)
            ),
            Finding::Queue { waiting, kind, effect } => {
                super::queues::queue(who, *waiting, self.terms().message(*kind), *effect)
            }
            Finding::Waited { wait, length } => self.waited(who, step, wait, *length),
            Finding::ExtraRounds { digests_differed, repaired } => {
                let again = "The digests differed, so the read took another round trip.";
                let repair = format!("The reply waited for a repair of {}.", self.nodes(repaired));
                let parts = [(*digests_differed, again), (!repaired.is_empty(), &repair)];
                Vec::from_iter(parts.iter().filter(|it| it.0).map(|it| it.1)).join(" ")
            }
            Finding::Merging(fact) => self.merging(who, fact),
            Finding::Leftover => format!(
                "The key's range came back to {who}. No cleanup had removed the old copy there."
            ),
            Finding::ExpiredByClock(op) => {
                format!("By {who}'s clock, the TTL of {} had run out.", self.written(*op))
            }
            Finding::ExpiredButKept(op) => format!(
                "The TTL of {} had run out. Reads still return it until it's deleted, much later.",
                self.written(*op)
            ),
            Finding::HiddenByExpired { older, expired } => format!(
                "{who} still had {}. But {} is newer, and an expired write hides older ones like a tombstone.",
                self.written(*older),
                self.written(*expired)
            ),
            Finding::GraceOver { write, is_purged } => format!(
                "Once expired, {} hid older values only for the grace period. After that, {who} {} it.",
                self.written(*write),
                if *is_purged { "purged" } else { "ignored" }
            ),
            Finding::Unmerged { put, siblings, has_context } => {
                let left = match siblings {
                    1 => "the stored version".to_owned(),
                    count => format!("the {count} siblings"),
                };
                let context = if *has_context { "an old" } else { "no" };
                format!(
                    "{} had {context} context, so it couldn't replace {left}.",
                    self.request(*put)
                )
            }
            Finding::CellsOutranked { write, winner, lost, kept } => format!(
                "Each cell keeps its latest timestamp. {} has the later one for {}, so {} set only {}.",
                self.written(*winner),
                log::list(lost),
                self.request(*write),
                log::list(kept)
            ),
            Finding::Uncounted { needed, is_early } => {
                let end = if *is_early {
                    "With basic_quorum, a majority of those ends the read"
                } else {
                    "Too few replicas were left to reach the quorum"
                };
                format!(
                    "With notfound_ok off, “not found” from {who} didn't count toward R = {needed}. {end}."
                )
            }
            Finding::HintCounted => {
                "No replica had confirmed it, but ANY counts a hint.".to_owned()
            }
            Finding::NothingToDelete => {
                format!("{who} read the key first and found no value, so the delete wrote nothing.")
            }
            Finding::NotAsked => format!(
                "The read never asked {who}. It replaces at most one silent replica per round."
            ),
            Finding::Unrepaired { filled, needed } => format!(
                "{who} needed {}, and had only {filled} at the time-out.",
                log::many(usize::from(*needed), "up-to-date replica")
            ),
            Finding::PendingReplica(needed) => format!(
                "While members change, a write also waits for the future replica. That raised W to {needed}."
            ),
            Finding::FromFollower => {
                format!("The {} heard only from {who}, not the leader.", self.terms().reads[1])
            }
            Finding::Drifted { write, offset_us, wait } => format!(
                "{} {who}'s clock had drifted to {} when it stamped {}.",
                wait.map_or("By then,".to_owned(), |it| format!(
                    "After the wait of {},",
                    log::length(it)
                )),
                crate::text::page::clock_offset(*offset_us),
                self.written(*write)
            ),
            Finding::ReusedCount(op) => format!(
                "{who} had forgotten its counter, so it gave {} a count that was already used.",
                self.written(*op)
            ),
            Finding::AheadOfLeader(leader) => format!(
                "The read heard only from {who}, which is ahead of the leader, {}.",
                self.names.node(*leader)
            ),
        }
    }

    fn waited(self, who: &str, step: &Step, wait: &Wait, length: SimDuration) -> String {
        let who = if step.places.len() > 1 { &format!("{who} each") } else { who };
        let (long, node) = (log::length(length), |node| self.names.node(node));
        let what = match wait {
            Wait::Message { from, kind } => {
                // A replica's "copy" would read as the write's.
                let is_answer = *kind == MessageKind::GetReply;
                let message = if is_answer { "read's answer" } else { self.terms().message(*kind) };
                let from = self.names.endpoint(*from);
                format!("{who} got the {message} from {from} only after {long}")
            }
            Wait::Connection(to) => {
                format!("{who} spent {long} trying to connect to {}", node(*to))
            }
            Wait::TimeOut(silent) if silent.is_empty() => {
                format!("{who} waited {long} for a time-out")
            }
            Wait::TimeOut(silent) => {
                format!("{who} waited {long} for {}, in vain", self.nodes(silent))
            }
        };
        what + "."
    }
}
