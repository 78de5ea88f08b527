//! The list of steps: each row in the user's words, its result, and the controls of the open row.

use super::{clock_offset, other_system, setup};
use crate::check::why::{Answer, Question};
use crate::dynamo::crdt::Update;
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::Policy;
use crate::dynamo::value::Value;
use crate::scene::{CardTone, Lock};
use crate::sim::command::{ClientOp, Command, Invocation, MergeRule, WriteContext};
use crate::sim::flight::{Handling, MessageName};
use crate::sim::names::Names;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::port::Misfit;
use crate::sim::story::{CartChange, Hindrance};
use crate::sim::world::World;
use crate::text::why::Wording;
use crate::text::{log, page};
use crate::time::SimDuration;

pub(crate) const TITLE: &str = "Steps";
pub(crate) const BACK: &str = "Back to Steps";
pub(crate) const ADD: &str = "Add a step: wipe, join, clock…";
pub(crate) const ADD_AFTER: &str = "Add a step after this";
pub(crate) const REMOVE: &str = "Remove";
pub(crate) const REMOVE_LATER: &str = "Remove the later steps";
pub(crate) const MOVES: [&str; 2] = ["Move up", "Move down"];
pub(crate) const DETAILS: &str = "Details";
pub(crate) const VALUE: &str = "Value";
pub(crate) const VIA: &str = "Via";
pub(crate) const ANY_NODE: &str = "any node";
pub(crate) const NODE: &str = "Node";
pub(crate) const LENGTH: &str = "Length";
pub(crate) const DELAY: &str = "Delay";
pub(crate) const OFFSET: &str = "Offset";
pub(crate) const STARTS: &str = "Starts";
pub(crate) const WHEN_QUIET: &str = "when all is quiet";
pub(crate) const RIGHT_AFTER: &str = "right after the previous";
pub(crate) const DURING: &str = "during the previous";
pub(crate) const SKIPPED: &str = "skipped";
pub(crate) const MEANWHILE: &str = "Meanwhile: ";
pub(crate) const BEFORE: &str = "before: ";
pub(crate) const NOW: &str = "now: ";
pub(crate) const NO_VALUE: &str = "Type a value to put, such as 1. To drop the step, press Remove.";
pub(crate) const TOO_LONG: &str =
    "That story would take too long to replay, so your run stays as it is.";

pub(crate) const STORY_IS_OUTDATED: &str = "This file was edited by hand, so Steps follows its script. Struck-out steps and chosen timings are left out.";
pub(crate) const SIDES: &str = "Sides";
pub(crate) const SIDES_HOW: &str = "Press a name to move it across.";

pub(crate) fn move_across(name: &str) -> String {
    format!("Move {name} across")
}

pub(crate) fn last_on_its_side(name: &str) -> String {
    format!("{name} is the last on its side. To end the split, press Remove.")
}

pub(crate) const fn lock(lock: Lock) -> &'static str {
    match lock {
        Lock::Scene => "Play the scene to its end to edit its steps.",
        Lock::Traffic => "Steps can't be edited in a run with traffic.",
        Lock::ManualDelivery => "Steps can't be edited in a run with messages delivered by hand.",
        Lock::TooLong => "Steps can't be edited in a run this long.",
    }
}

pub(crate) fn unlisted(count: usize, is_earlier: bool) -> String {
    let (side, ending) =
        (if is_earlier { "earlier" } else { "later" }, if count == 1 { "" } else { "s" });
    format!("{count} {side} step{ending}")
}

/// A row's words. The subject is what the user chose: a value, a node or a length.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Phrase {
    pub before: String,
    pub subject: String,
    pub after: String,
}

fn phrase(before: &str, subject: impl Into<String>, after: &str) -> Phrase {
    Phrase { before: before.to_owned(), subject: subject.into(), after: after.to_owned() }
}

/// What a command's words depend on.
#[derive(Clone, Copy)]
pub(crate) struct Setting<'a> {
    pub names: &'a Names,
    /// The policy before a change of rules.
    pub policy: &'a Policy,
    pub message: Option<MessageName>,
    /// What a put adds and removes, unless it holds its whole value.
    pub change: Option<&'a CartChange>,
    /// The nodes that a request's client tried, in order.
    pub tried: &'a [NodeId],
    pub names_keys: bool,
}

impl Setting<'_> {
    fn ends(self, ends: &[Endpoint]) -> String {
        Vec::from_iter(ends.iter().map(|it| &**self.names.endpoint(*it))).join(", ")
    }

    fn nodes(self, nodes: &[NodeId]) -> String {
        log::list(&Vec::from_iter(nodes.iter().map(|it| self.names.node(*it))))
    }

    fn message(self) -> String {
        log::which_message(self.names, self.message)
    }

    /// Returns the whole cart of a put whose row names only a change, unless that change is all of it.
    pub fn cart(self, command: &Command) -> Option<String> {
        let (ClientOp::Put { value, .. } | ClientOp::PutIf { value, .. }) =
            &command.request()?.operation
        else {
            return None;
        };
        (self.change?.added != value.items() || value.items().is_empty()).then(|| log::value(value))
    }

    /// Returns a put's verb, its subject, what follows them, and the word that leads to its key.
    fn put(self, value: &Value) -> (&'static str, String, String, &'static str) {
        let Some(CartChange { added, removed }) = self.change else {
            return ("puts ", log::value(value), String::new(), " in");
        };
        match (added.join(", "), removed.join(", ")) {
            _ if added.is_empty() && removed.is_empty() => {
                ("puts the cart again", String::new(), String::new(), " in")
            }
            (items, _) if removed.is_empty() => ("adds ", items, String::new(), " to"),
            (_, items) if added.is_empty() => ("removes ", items, String::new(), " from"),
            (items, others) => ("adds ", items, format!(" and removes {others}"), " in"),
        }
    }

    fn request(self, request: &Invocation) -> Phrase {
        let plain = |verb| (verb, String::new(), String::new(), "");
        let of_set = |verb, item: &str, to| (verb, item.to_owned(), format!("{to} the set"), "");
        let (verb, subject, rest, to) = match &request.operation {
            ClientOp::Get { .. } | ClientOp::SerialGet { .. } => plain("gets"),
            ClientOp::Put { value, .. } if value.is_tombstone() => plain("deletes"),
            ClientOp::Put { value, .. } | ClientOp::PutIf { value, .. } => self.put(value),
            ClientOp::Merge(MergeRule::Union) => plain("merges"),
            ClientOp::Merge(MergeRule::Keep(value)) => {
                ("keeps only ", log::value(value), String::new(), " in")
            }
            ClientOp::Update(Update::Add(item)) => of_set("adds ", item, " to"),
            ClientOp::Update(Update::Remove(item)) => of_set("removes ", item, " from"),
            ClientOp::Update(Update::Increment(by)) => {
                ("counts ", format!("{by:+}"), String::new(), " in")
            }
        };
        let remark = match &request.operation {
            ClientOp::SerialGet { .. } => " through Paxos",
            ClientOp::Put { value, context: WriteContext::Given(clock), .. }
                if clock.is_empty() && !value.is_tombstone() =>
            {
                " without a context"
            }
            ClientOp::PutIf { .. } => " on condition",
            _ => "",
        };
        let key = if self.names_keys { format!("{to} {}", request.key) } else { String::new() };
        // A line never ends between "via" and its node.
        let via = match (request.via, self.tried) {
            (Some(first), [_, others @ ..]) if !others.is_empty() => {
                let others = Vec::from_iter(others.iter().map(|it| &**self.names.node(*it)));
                format!(" via\u{a0}{}, then\u{a0}{}", self.names.node(first), others.join(", "))
            }
            (Some(node), _) => format!(" via\u{a0}{}", self.names.node(node)),
            (None, _) => String::new(),
        };
        let before = format!("{} {verb}", self.names.client(request.client));
        Phrase { before, subject, after: format!("{rest}{key}{remark}{via}") }
    }

    #[allow(clippy::too_many_lines, reason = "one table, one row per command")]
    pub fn phrase(self, command: &Command) -> Phrase {
        use Command as C;
        let (node, end) =
            (|it: &NodeId| &**self.names.node(*it), |it: &Endpoint| &**self.names.endpoint(*it));
        match command {
            C::Invoke(request) => self.request(request),
            C::Seed(seed) => {
                phrase(&format!("{} starts as ", seed.key), log::value(&seed.value), "")
            }
            C::Fill(count) => phrase("Store ", count.to_string(), " carts"),
            C::Kill(nodes) | C::Crash(nodes) => phrase("Kill ", self.nodes(nodes), ""),
            C::Restart(nodes) => phrase("Restart ", self.nodes(nodes), ""),
            C::Pause(nodes) => phrase("Pause ", self.nodes(nodes), ""),
            C::Resume(nodes) => phrase("Resume ", self.nodes(nodes), ""),
            C::Wipe(nodes, None) => phrase("Wipe ", self.nodes(nodes), ""),
            C::Wipe(nodes, Some(key)) => {
                phrase(&format!("Wipe {key} from "), self.nodes(nodes), "")
            }
            C::Restore(backup) => phrase("Restore ", self.nodes(&backup.nodes()), " from a backup"),
            C::Partition(sides) => match &sides[..] {
                [alone, _] if alone.len() == 1 => phrase("Cut off ", self.ends(alone), ""),
                _ => phrase(
                    "Split: ",
                    Vec::from_iter(sides.iter().map(|it| self.ends(it))).join(" | "),
                    "",
                ),
            },
            C::Cut(from, to) => {
                phrase("Block ", format!("{} → {}", self.ends(from), self.ends(to)), "")
            }
            C::Heal => phrase("Heal the network", "", ""),
            C::HealEnds(ends) => phrase("Reconnect ", self.ends(ends), ""),
            C::Link(rule) => {
                let link = format!("{} → {}", end(&rule.from), end(&rule.to));
                phrase("Link ", link, &format!(": {}", page::link_effect(rule)))
            }
            C::ClearLink(from, to) => {
                phrase("Reset the link ", format!("{} → {}", end(from), end(to)), "")
            }
            C::HoldAll => phrase("Hold all messages", "", ""),
            C::ReleaseAll => phrase("Release all messages", "", ""),
            C::Network(network) => {
                phrase("Network: ", setup::network(NetworkPreset::of(network)), "")
            }
            C::Suspect(one, peer) => phrase(&format!("{} suspects ", node(one)), node(peer), ""),
            C::Trust(one, peer) => phrase(&format!("{} trusts ", node(one)), node(peer), ""),
            C::Skew(clock, 0) => phrase("Correct ", end(clock), "'s clock"),
            C::Skew(clock, us) => {
                phrase(&format!("Set {}'s clock to ", end(clock)), clock_offset(*us), "")
            }
            C::Join(names) => phrase("Add ", log::list(names), ""),
            C::Leave(nodes) => phrase("Let ", self.nodes(nodes), " leave"),
            C::Replace(old, _) => phrase("Replace ", node(old), ""),
            C::Set(policy) => phrase("From now on: ", setup::changes(self.policy, policy), ""),
            C::Deliver(_) => phrase("Deliver ", self.message(), ""),
            C::Drop(_) => phrase("Drop ", self.message(), ""),
            C::Handle(_, Handling::Hold) => phrase("Hold ", self.message(), ""),
            C::Handle(_, Handling::Release) => phrase("Release ", self.message(), ""),
            C::Handle(_, Handling::Duplicate) => phrase("Duplicate ", self.message(), ""),
            C::Handle(_, Handling::Delay(_)) => phrase("Delay ", self.message(), ""),
            C::TimeOut(_) => phrase("Time a request out", "", ""),
            C::Finish(_) => phrase("Stop waiting for late replies", "", ""),
            C::HandOff(from, to) => {
                phrase("Hand off ", format!("{} → {}", node(from), node(to)), "")
            }
            C::Promote(leader, true) => phrase("Promote ", node(leader), ""),
            C::Promote(leader, false) => phrase("Promote ", node(leader), " without fencing"),
            C::Follow(one, leader) => {
                phrase("Rebuild ", node(one), &format!(" from {}", node(leader)))
            }
            C::AntiEntropy(one, other) => phrase("Anti-entropy: ", self.nodes(&[*one, *other]), ""),
            C::Compact(nodes) => phrase("Compact ", self.nodes(nodes), ""),
            C::Cleanup(nodes) => phrase("Clean up ", self.nodes(nodes), ""),
            C::Traffic(Some(_)) => phrase("Set the shop's traffic", "", ""),
            C::Traffic(None) => phrase("Close the shop", "", ""),
            C::Capacity(one, _) => phrase("Change ", node(one), "'s capacity"),
            C::Wait(length) => phrase("Wait ", setup::length(*length), ""),
        }
    }
}

/// Words a wait that the next step has ended early.
pub(crate) fn shortened_wait(passed: SimDuration, length: SimDuration) -> Phrase {
    phrase("Wait ", log::length(passed), &format!(" (cut short from {})", setup::length(length)))
}

pub(crate) fn wait_too_long(length: SimDuration) -> String {
    format!(
        "Can't replay that: the wait of {} would take too long. Shorten or remove the wait first.",
        setup::length(length)
    )
}

/// Says how a request has ended in `world`.
pub(crate) fn result(
    words: Wording<'_>,
    op: OpId,
    world: &World,
    is_lost: bool,
) -> (String, CardTone) {
    let question = Question::Reply(op);
    let answer = question.answer(words.ledger, world, world.now());
    let (text, tone) = match &answer {
        Answer::Values(values) => match &values[..] {
            [] => ("not found", CardTone::Idle),
            [only] => return (format!("reads {}", log::value(only)), CardTone::Good),
            _ => return (words.answer(question, &answer), CardTone::Warning),
        },
        Answer::Outcome(Some(Outcome::Ok)) if is_lost => ("saved, but lost", CardTone::Bad),
        Answer::Outcome(Some(Outcome::Ok)) => ("saved", CardTone::Good),
        Answer::Outcome(Some(Outcome::Unknown)) => ("timed out", CardTone::Bad),
        Answer::Outcome(Some(_)) => return (words.answer(question, &answer), CardTone::Bad),
        _ => ("waiting", CardTone::Idle),
    };
    (text.to_owned(), tone)
}

/// Says why a step doesn't apply. `own` are the step's names, and `names` the run's.
pub(crate) fn skipped(hindrance: Hindrance, preset: &str, own: &Names, names: &Names) -> String {
    match hindrance {
        Hindrance::Absent(end) => format!("There is no {} here.", own.endpoint(end)),
        Hindrance::NotRunning(node) | Hindrance::Rerouted { from: node, .. } => {
            format!("{} isn't running.", names.node(node))
        }
        Hindrance::NotDown(node) => format!("{} isn't down.", names.node(node)),
        Hindrance::Done => "It would change nothing.".to_owned(),
        Hindrance::Full => "The run has reached its limit.".to_owned(),
        Hindrance::Unfit(Misfit::NoSiblings) => "There are no siblings to merge.".to_owned(),
        Hindrance::Unfit(Misfit::NoMessage) => "That message isn't on its way then.".to_owned(),
        Hindrance::Unfit(misfit) => other_system::reason(preset, misfit),
    }
}
