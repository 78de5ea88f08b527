//! The sentences of an explanation that name what the user did, and what a request waited for.

use super::{NAMES_MAX, Wording, moment, quoted};
use crate::check::why::{
    Action, ActionKind, Adjustment, Answer, Finding, Origin, Otherwise, Parameter, Question,
    Scripted, Step, Undo, Wait,
};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue, Policy};
use crate::dynamo::quorum::level::Level;
use crate::sim::command::Command;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::flight::Handling;
use crate::sim::latency::Latency;
use crate::sim::ledger::OpRecord;
use crate::sim::setup::{Network, Probability};
use crate::text::{log, page};
use crate::time::SimDuration;
use std::rc::Rc;

impl Wording<'_> {
    /// `who` names the step's places.
    pub(super) fn finding(self, who: &str, finding: &Finding) -> String {
        match finding {
            Finding::Decided(step) => self.deciding(who, step),
            Finding::Action(action, Otherwise::Obvious) => {
                format!("{}.", self.action(who, action))
            }
            Finding::Action(action, otherwise) => {
                format!("{}. Otherwise, {}.", self.action(who, action), self.otherwise(otherwise))
            }
            Finding::Actions(all) => format!(
                "{}. The result also depends on {}.",
                self.action(who, &all[0]),
                self.actions(&all[1..])
            ),
            Finding::Truncated { write, other } => format!(
                "{} followed {}, but the clock limit erased that from its clock. Both were kept as siblings.",
                self.written(*write),
                self.written(*other)
            ),
            Finding::OverlappingFaults(all) => format!(
                "These overlapped: {}. Undoing just one wouldn't have been enough.",
                self.actions(all)
            ),
            Finding::Queue { waiting, kind, effect } => {
                super::queues::queue(who, *waiting, self.terms().message(*kind), *effect)
            }
            Finding::Waited { wait, length } => self.waited(who, wait, *length),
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
            Finding::NotAsked => format!(
                "The read never asked {who}. It replaces one silent replica per round, and none at EACH_QUORUM."
            ),
            Finding::Unrepaired { filled, needed } => format!(
                "{who} needed {needed} up-to-date replicas, and had only {filled} at the time-out."
            ),
            Finding::PendingReplica(needed) => format!(
                "While members change, a write also waits for the future replica. That raised W to {needed}."
            ),
            Finding::FromFollower => {
                format!("The {} asked only {who}, a follower.", self.terms().reads[1])
            }
            Finding::ReusedCount(op) => format!(
                "{who} had forgotten its counter, so it gave {} a count that was already used.",
                self.written(*op)
            ),
            Finding::AheadOfLeader(leader) => format!(
                "The read asked only {who}, a follower that is ahead of the leader, {}.",
                self.names.node(*leader)
            ),
        }
    }

    /// Surrounds a step's text with the actions that it mentions in passing.
    pub(super) fn with_asides(self, text: &str, step: &Step) -> String {
        let (mut before, mut after) = (String::new(), String::new());
        for scripted in step.asides.iter().filter_map(|action| action.scripted()) {
            let did = self.command(scripted);
            match *scripted.command {
                _ if scripted.event > step.event => after += &format!(" {did} later."),
                Command::Invoke(_) => before += &format!("Earlier, {did}. "),
                _ => before += &format!("{did}. "),
            }
        }
        format!("{before}{text}{after}")
    }

    /// Says what the user did, without a full stop.
    fn action(self, who: &str, action: &Action) -> String {
        match &action.kind {
            ActionKind::Command(scripted, before) => match (&*scripted.command, before) {
                (Command::Network(new), Some(old)) => network_changed(old, new),
                _ => self.command(scripted),
            },
            ActionKind::Setting(adjustment) => adjusted(who, adjustment),
        }
    }

    fn waited(self, who: &str, wait: &Wait, length: SimDuration) -> String {
        let (long, node) = (log::length(length), |node| self.names.node(node));
        let what = match wait {
            Wait::Message { from, kind } => {
                let (message, from) = (self.terms().message(*kind), self.names.endpoint(*from));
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

    fn otherwise(self, otherwise: &Otherwise) -> String {
        let (question, answer) = match otherwise {
            Otherwise::Answer(question, answer) => (*question, answer),
            Otherwise::Obvious => return String::new(),
            Otherwise::Sooner(op, took) => {
                return format!("{} would take only {}", self.request(*op), log::length(*took));
            }
        };
        let (node, is) = (|node| self.names.node(node), self.spelled_out(question, answer));
        let request = question.op().map(|op| self.request(op)).unwrap_or_default();
        match (question, answer) {
            (_, Answer::Absent) => "this wouldn't happen".to_owned(),
            (Question::Reply(op), Answer::Values(_)) => {
                format!("{} would get {is}", self.client(op))
            }
            (Question::Copy { node: of, .. }, _) => format!("{} would have {is}", node(of)),
            (Question::Missing { .. }, Answer::Outcome(_)) => {
                format!("{request} would write nothing")
            }
            (_, Answer::Outcome(None)) => format!("{request} would still be waiting"),
            (_, Answer::Outcome(Some(Outcome::Ok))) => format!("{request} would succeed"),
            (_, Answer::Outcome(Some(Outcome::Unknown))) => format!("{request} would time out"),
            (_, Answer::Outcome(_)) => format!("{request} would fail"),
            (_, Answer::Clock(_)) => format!("the clock would be {is}"),
            (_, Answer::Nodes(_)) => format!("the key would be on {is}"),
            (Question::Missing { node: of, .. }, _) => format!("{} would have it", node(of)),
            (Question::CatchUp { node: of, .. }, _) => format!("{} would get it at once", node(of)),
            (Question::Hint { .. }, _) => format!("there would be {is}"),
            (Question::Suspicion { peer, .. }, _) => {
                format!("{} wouldn't be suspected", node(peer))
            }
            (Question::LostUpdate(_), _) => is,
            (Question::LostWrite(_), _) => "the write wouldn't be lost".to_owned(),
            _ => format!("the result would be {is}"),
        }
    }

    /// Names a few siblings by their values, because their number may be the same as in the run.
    pub(super) fn spelled_out(self, question: Question, answer: &Answer) -> String {
        match answer {
            Answer::Values(all) if (2..=3).contains(&all.len()) => {
                let values = log::list(&Vec::from_iter(all.iter().map(quoted)));
                format!("the {} {values}", self.terms().versions)
            }
            _ => self.answer(question, answer),
        }
    }

    /// Says what a command did, without a full stop.
    fn command(self, scripted: &Scripted) -> String {
        let (node, end) = (|node: &NodeId| self.names.node(*node), |end| self.names.endpoint(end));
        let message = scripted.flight.as_ref().map_or_else(String::new, |flight| {
            let noun = self.terms().message(flight.envelope.message.kind());
            log::the_named_message(self.names, flight, noun)
        });
        if let Some(request) = scripted.op.and_then(|op| self.ledger.get(op)) {
            return self.requested(request);
        }
        let did = match &*scripted.command {
            Command::Seed(seed) => {
                return format!("{} started out as {}", seed.key, quoted(&seed.value));
            }
            Command::Crash(nodes) => format!("crashed {}", self.nodes(nodes)),
            Command::Restart(nodes) => format!("restarted {}", self.nodes(nodes)),
            Command::Pause(nodes) => format!("paused {}", self.nodes(nodes)),
            Command::Resume(nodes) => format!("resumed {}", self.nodes(nodes)),
            Command::Wipe(nodes, _) => format!("wiped the data on {}", self.nodes(nodes)),
            Command::Restore(disks) => {
                format!(
                    "restored {} from a backup taken at {}",
                    self.nodes(&disks.nodes()),
                    moment(disks.as_of)
                )
            }
            Command::Partition(groups) => {
                let sides: Vec<_> = groups.iter().map(|group| self.ends(group)).collect();
                format!("made a partition: {}", sides.join(" | "))
            }
            Command::Cut(from, to) => {
                format!("made a one-way partition from {} to {}", self.ends(from), self.ends(to))
            }
            Command::Heal | Command::HealEnds(_) => "healed the partition".to_owned(),
            Command::Link(rule) => self.link(rule),
            Command::ClearLink(from, to) => {
                format!("reset the link from {} to {}", end(*from), end(*to))
            }
            Command::HoldAll => "held all messages between nodes".to_owned(),
            Command::ReleaseAll => "released the held messages".to_owned(),
            // Only files can do these two.
            Command::Suspect(of, peer) => {
                return format!("{} was told that {} is down", node(of), node(peer));
            }
            Command::Trust(of, peer) => {
                return format!("{} was told that {} is up", node(of), node(peer));
            }
            Command::Skew(of, us) => skewed(end(*of), *us),
            Command::Join(names) => format!("added {} to the cluster", log::list(names)),
            Command::Leave(nodes) => format!("removed {} from the cluster", self.nodes(nodes)),
            Command::Replace(old, _) => format!("replaced {} with an empty node", node(old)),
            Command::Deliver(_) => format!("delivered {message}"),
            Command::Drop(_) => format!("dropped {message}"),
            Command::Handle(_, handling) => format!("{} {message}", handled(*handling)),
            Command::Promote(leader, _) => format!("promoted {}", node(leader)),
            Command::Follow(of, leader) => {
                format!("rebuilt {} from {}", node(of), node(leader))
            }
            Command::Cleanup(nodes) => format!("ran cleanup on {}", self.nodes(nodes)),
            Command::Compact(nodes) => format!("ran compaction on {}", self.nodes(nodes)),
            Command::Capacity(of, Some(jobs)) => {
                format!("limited {} to {}", node(of), log::jobs_a_second(*jobs))
            }
            Command::Capacity(of, None) => format!("gave {} its usual capacity", node(of)),
            Command::Fill(_) => "stored the carts".to_owned(),
            Command::Traffic(Some(_)) => "opened the shop".to_owned(),
            Command::Traffic(None) => "closed the shop".to_owned(),
            other => format!("asked for {}", log::command_name(self.names, other, None)),
        };
        format!("You {did}")
    }

    fn requested(self, request: &OpRecord) -> String {
        let key = self.names.key(request.key);
        let has_other_keys = self.ledger.iter().any(|other| other.key != request.key);
        match request.value {
            None => format!("{} read {key}", self.client(request.op)),
            Some(_) if has_other_keys && !request.is_delete() => {
                format!("{} in {key}", self.did(request))
            }
            Some(_) => self.did(request),
        }
    }

    fn link(self, rule: &LinkRule) -> String {
        let (from, to) = (self.names.endpoint(rule.from), self.names.endpoint(rule.to));
        let only = rule.kind.map(|kind| format!(" ({} only)", self.terms().message(kind)));
        let link = format!("the link from {from} to {to}{}", only.unwrap_or_default());
        match &rule.effect {
            LinkEffect::Delay(by) => format!("slowed {link} by {}", log::length(*by)),
            LinkEffect::Hold => format!("made {link} hold messages"),
            LinkEffect::Usual => format!("reset {link}"),
            LinkEffect::Drop => format!("made {link} drop messages"),
            LinkEffect::Travel(LinkConditions { loss: Some(loss), .. }) if loss.of > 0 => {
                format!("made {link} drop messages at random")
            }
            LinkEffect::Travel(LinkConditions { latency: Some(latency), .. }) => {
                format!("made {link} take {}", log::delay(latency))
            }
            LinkEffect::Travel(_) => format!("changed {link}"),
        }
    }

    /// Lists actions as noun phrases.
    fn actions(self, all: &[Rc<Action>]) -> String {
        let name = |action: &Rc<Action>| match &action.kind {
            ActionKind::Setting(it) => setting(it.parameter, &it.after),
            ActionKind::Command(one, _) => match one.op.filter(|op| self.ledger.get(*op).is_some())
            {
                Some(op) => self.detailed(op),
                None => log::command_name(self.names, &one.command, None),
            },
        };
        let shown = if all.len() > NAMES_MAX { NAMES_MAX / 2 } else { all.len() };
        let rest = (shown < all.len()).then(|| format!("{} more actions", all.len() - shown));
        log::list(&all[..shown].iter().map(name).chain(rest).collect::<Vec<_>>())
    }

    /// Labels a what-if.
    pub(super) fn undone(self, undo: &Undo) -> String {
        match (&undo.actions[..], undo.adjustments().next(), undo.commands().next()) {
            ([_], Some(adjustment), _) => {
                format!("With {}", setting(adjustment.parameter, &adjustment.before))
            }
            ([_], _, Some(one)) => self.without(&one.command),
            (all, ..) => format!("Without {}", self.actions(all)),
        }
    }
}

/// Says what a command changed about the network, without a full stop.
fn network_changed(old: &Network, new: &Network) -> String {
    let latency = |name: &str, old: Option<&Latency>, new: Option<&Latency>| {
        Some(format!("made messages {name}take {}", log::delay(new.filter(|it| Some(*it) != old)?)))
    };
    let share = |does: &str, old: Probability, new: Probability| {
        let made = match (old.of, new.of) {
            (_, 0) => "stopped",
            (0, _) => "started",
            _ => "changed the rate of",
        };
        (old != new).then(|| format!("{made} {does} messages at random"))
    };
    let client =
        Some(&new.client_latency).filter(|it| **it != new.latency || old.latency == new.latency);
    let parts = [
        latency("", Some(&old.latency), Some(&new.latency)),
        latency("of clients ", Some(&old.client_latency), client),
        latency("between data centers ", old.remote_latency.as_ref(), new.remote_latency.as_ref()),
        share("dropping", old.loss, new.loss),
        share("duplicating", old.duplicate, new.duplicate),
    ];
    let parts: Vec<_> = parts.into_iter().flatten().collect();
    format!("You changed the network, which {}", log::list(&parts))
}

fn skewed(whose: &str, us: i64) -> String {
    let by = log::length(SimDuration::from_us(us.unsigned_abs()));
    match us {
        0 => format!("corrected {whose}'s clock"),
        ..0 => format!("set {whose}'s clock {by} behind"),
        1.. => format!("set {whose}'s clock {by} ahead"),
    }
}

const fn handled(handling: Handling) -> &'static str {
    match handling {
        Handling::Hold => "held",
        Handling::Release => "released",
        Handling::Duplicate => "duplicated",
        Handling::Delay(_) => "delayed",
    }
}

/// Says how a setting got its value, without a full stop.
fn adjusted(who: &str, adjustment: &Adjustment) -> String {
    let Adjustment { parameter, origin, before, after, .. } = adjustment;
    let (name, old, new) = (name(*parameter), value(*parameter, before), value(*parameter, after));
    let numbers = number(*parameter, before).zip(number(*parameter, after));
    match (origin, *parameter, numbers) {
        (Origin::Preset, Parameter::Knob(Knob::NotfoundOk), _) => {
            format!("With notfound_ok, a “not found” from {who} counted toward R")
        }
        (Origin::Preset, ..) => format!("{name} was {new}"),
        (_, Parameter::Knob(knob), _) if matches!(knob.value(after), KnobValue::Flag(_)) => {
            format!("You turned {name} {new}")
        }
        (_, Parameter::Count(count), _) if count.level(before.quorum).is_none() => {
            format!("You set {name} to {new}")
        }
        (Origin::Setup, ..) => format!("You set {name} to {new} instead of {old}"),
        (.., Some((from, to))) if from < to => format!("You raised {name} from {old} to {new}"),
        (.., Some(_)) => format!("You lowered {name} from {old} to {new}"),
        _ => format!("You changed {name} from {old} to {new}"),
    }
}

/// Names a setting with its value, as in "N = 3".
fn setting(parameter: Parameter, policy: &Policy) -> String {
    let (name, value) = (name(parameter), value(parameter, policy));
    match parameter {
        Parameter::Knob(knob) if matches!(knob.value(policy), KnobValue::Flag(_)) => {
            format!("{name} {value}")
        }
        Parameter::Count(count) if count.level(policy.quorum).is_none() => format!("no {name}"),
        _ => format!("{name} = {value}"),
    }
}

fn name(parameter: Parameter) -> String {
    match parameter {
        Parameter::N => "N".to_owned(),
        Parameter::Capacity => "capacity".to_owned(),
        Parameter::Count(count) => page::quorum_count_name(count).0.to_owned(),
        // Its label has quotation marks of its own.
        Parameter::Knob(Knob::NotfoundOk) => Knob::NotfoundOk.name().to_owned(),
        Parameter::Knob(knob) => format!("“{}”", page::knob(knob).0),
    }
}

fn value(parameter: Parameter, policy: &Policy) -> String {
    match parameter {
        Parameter::N => policy.quorum.n.to_string(),
        Parameter::Capacity => {
            policy.capacity.map_or_else(|| "unlimited".to_owned(), log::jobs_a_second)
        }
        Parameter::Count(count) => {
            count.level(policy.quorum).map_or("0".to_owned(), log::level_name)
        }
        Parameter::Knob(knob) => match knob.value(policy) {
            KnobValue::Flag(is_on) => if is_on { "on" } else { "off" }.to_owned(),
            word @ KnobValue::Word(_) => format!("“{}”", page::knob_value(knob, word)),
            other => page::knob_value(knob, other).into_owned(),
        },
    }
}

fn number(parameter: Parameter, policy: &Policy) -> Option<u8> {
    match parameter {
        Parameter::N => Some(policy.quorum.n),
        Parameter::Count(count) => match count.level(policy.quorum) {
            Some(Level::Count(count)) => Some(count),
            _ => None,
        },
        Parameter::Knob(_) | Parameter::Capacity => None,
    }
}
