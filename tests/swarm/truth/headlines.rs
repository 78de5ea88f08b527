//! The claims of a headline, read from its text.

use super::{Claims, check_explanation, has_answered, has_stored, holds};
use crate::check::why::{Answer, Inquiry, Question};
use crate::depiction::{Depiction, Headline, Importance};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::projection::{DepictionCache, Selection, View, whole_log};
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::world::{Health, World};
use std::collections::BTreeSet;

pub(super) const KINDS: [&str; 6] =
    ["are down", "separates", "had it", "didn't have", "keeps siblings", "gets"];

/// Checks every headline of a run. Also requests an explanation for the first headline of each kind, except for headlines
/// about a reply.
pub fn check_headlines(name: &str, run: &History, claims: &mut Claims) {
    let (mut history, mut cache) = (run.aside(), DepictionCache::default());
    let key = run.world().names().keys().next().map(|(name, _)| name.clone()).unwrap_or_default();
    let client_keys = vec![key.clone(); run.world().clients().len()];
    let selection = Selection { key, client_keys, ..Selection::default() };
    let (ledger, mut explained, mut last) = (Ledger::of(run.trace()), BTreeSet::new(), None);
    let mut ledger_so_far = Ledger::default();
    for line in whole_log(run).iter().filter(|line| line.importance >= Importance::Step) {
        claims.check_words(run, name, &line.text);
        if line.importance == Importance::Step && !line.text.contains(" gets ") {
            continue;
        }
        history.seek_event(line.event);
        let now = history.world().now();
        let depiction =
            cache.depiction(&View { history: &history, time: now, selection: &selection });
        let Some(headline) = depiction.headline.clone().filter(|it| last.as_ref() != Some(it))
        else {
            continue;
        };
        let place = format!("{name}, event {}", line.event);
        claims.check_words(run, &place, &headline.text);
        let moment = ShownHeadline {
            history: &history,
            ledger: &ledger,
            depiction: &depiction,
            headline: &headline,
        };
        for (kind, is_true) in headline.text.split(". ").filter_map(|it| moment.judge(it)) {
            claims.check(kind, is_true, &place, &headline.text);
        }
        if let Some(question) = headline.question {
            ledger_so_far.catch_up(history.trace());
            let answer = question.answer(&ledger_so_far, history.world(), now);
            let is_so = !matches!(answer, Answer::Absent | Answer::Holds(false));
            claims.check("asks about the past", is_so, &place, &headline.text);
        }
        let question = headline.question.filter(|it| !matches!(it, Question::Reply(_)));
        if let Some(question) = question.filter(|it| explained.insert(<&str>::from(it))) {
            let inquiry = Inquiry::explain(&history, now, question);
            let inquiry = inquiry.filter(|it| it.steps().is_some_and(|steps| !steps.is_empty()));
            claims.check("has an answer", inquiry.is_some(), &place, &headline.text);
            inquiry.iter().for_each(|it| check_explanation(&place, &history, it, claims));
        }
        last = Some(headline);
    }
}

struct ShownHeadline<'a> {
    history: &'a History,
    ledger: &'a Ledger,
    depiction: &'a Depiction,
    headline: &'a Headline,
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.strip_prefix(start)?.split_once(end)?.0)
}

impl ShownHeadline<'_> {
    fn world(&self) -> &World {
        self.history.world()
    }

    /// Reads "A, B and C". Returns `None` unless all of them are nodes.
    fn nodes(&self, list: &str) -> Option<Vec<NodeId>> {
        let names = &self.world().names().nodes;
        let find =
            |name: &str| (0..).map(NodeId).zip(names).find(|(_, it)| &***it == name).map(|it| it.0);
        list.split(", ").flat_map(|part| part.split(" and ")).map(find).collect()
    }

    fn judge(&self, sentence: &str) -> Option<(&'static str, bool)> {
        let (world, now) = (self.world(), self.world().trace_length());
        let op = self.headline.question.and_then(Question::op);
        let down = between(sentence, "The leader, ", ", is down");
        let down =
            down.or(between(sentence, "", " is down")).or(between(sentence, "", " are down"));
        if let Some(nodes) = down.and_then(|list| self.nodes(list)) {
            let is_down = |node: &NodeId| world.hosts()[usize::from(node.0)].health == Health::Down;
            return Some(("are down", nodes.iter().all(is_down)));
        }
        if let Some((from, to)) =
            sentence.strip_prefix("A partition separates ").and_then(|it| it.split_once(" from "))
        {
            let (from, faults) = (Endpoint::Node(self.nodes(from)?[0]), world.faults());
            let is_cut = |node: &NodeId| {
                faults.blocks(from, (*node).into()) || faults.blocks((*node).into(), from)
            };
            return Some(("separates", self.nodes(to.trim_end_matches('.'))?.iter().all(is_cut)));
        }
        if let Some(count) =
            between(sentence.trim_start_matches("Delete "), "Saved as soon as ", " node")
        {
            let all = world.hosts().iter().map(|host| host.node.id());
            let holders = all.filter(|node| {
                has_stored(self.history, *node, op.unwrap(), now)
                    && has_answered(self.history, *node, op.unwrap(), now)
            });
            return Some(("had it", holders.count() >= count.parse::<usize>().ok()?));
        }
        if let Some(list) = between(sentence, "", " didn't have the latest") {
            return Some(("didn't have", self.had_missed(&self.nodes(list)?, op?)?));
        }
        if let Some((node, count)) =
            between(sentence, "", " siblings of ").and_then(|it| it.split_once(" keeps "))
        {
            let (store, count) =
                (world.node(self.nodes(node)?[0])?.store(), count.parse::<usize>().ok()?);
            let mut copies = store.own().map(|it| it.1).chain(store.hinted().map(|it| it.2));
            return Some(("keeps siblings", copies.any(|copy| copy.siblings.len() == count)));
        }
        let repaired = between(sentence, "Read repair: ", " gets ").or(between(
            sentence,
            "Anti-entropy: ",
            " gets ",
        ))?;
        Some(("gets", has_stored(self.history, self.nodes(repaired)?[0], op?, now)))
    }

    /// Returns true if all `nodes` answered the stale `read`, and none of them had the missed write when the read began.
    /// Returns `None` unless the page shows `read` as stale.
    fn had_missed(&self, nodes: &[NodeId], read: OpId) -> Option<bool> {
        let request = self.depiction.request.as_ref().filter(|request| request.op == read.0)?;
        let missed = OpId(request.stale.as_ref()?.missed);
        let then = self.history.world_with_events(self.ledger.get(read)?.invoked_event);
        Some(nodes.iter().all(|node| {
            has_answered(self.history, *node, read, self.world().trace_length())
                && then
                    .node(*node)
                    .is_none_or(|it| !it.store().own().any(|(_, copy)| holds(copy, missed)))
        }))
    }
}
