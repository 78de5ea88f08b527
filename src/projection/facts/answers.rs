//! Keeps what the nodes answered to a get. Repair soon changes their copies, and would erase the result's cause.

use super::{Facts, stored};
use crate::depiction::{HeldValue, RequestKind, StageView};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::{Record, Version};
use crate::projection::live_versions::{Source, items};
use crate::projection::request::QuorumProgress;
use crate::projection::views::{ViewMoment, quorum};
use crate::sim::trace::{TraceKind, find};
use crate::text::page::{self, pieces as words, ring::Errand};
use std::rc::Rc;

impl Facts {
    pub(super) fn add_answers(&mut self, moment: ViewMoment<'_>) {
        let ViewMoment { index, history, selection, key, .. } = moment;
        let request = match selection.view {
            StageView::Ring => self.request.clone(),
            StageView::Quorum => quorum::shown_read(moment),
            _ => None,
        };
        let is_plain_get = |it: &QuorumProgress| {
            it.kind == RequestKind::Get
                && !index.is_transaction(it.op)
                && index.ledger.get(it.op).is_some_and(|it| it.value.is_none() && !it.is_partial)
        };
        let Some(get) = request.filter(is_plain_get) else { return };
        let source = Source { index, world: history.world(), key: key.id };
        for (replica, answer) in counted_answers(moment, &get) {
            let copies = stored::copies(source.world, replica.holder, key.id);
            let is_unchanged = match answer {
                Some(answer) => copies.iter().any(|copy| has_same_writes(copy, answer)),
                None => copies.is_empty(),
            };
            if is_unchanged {
                if self.has_rival && selection.view == StageView::Ring && copies.len() == 1 {
                    self.nodes[usize::from(replica.holder.0)].errands.push(Errand::Answer);
                }
                continue;
            }
            let now = Vec::from_iter(copies.iter().flat_map(|copy| &copy.siblings));
            let row = &mut self.nodes[usize::from(replica.holder.0)];
            let value = value_of(moment, source, answer, &now);
            if let ([cart], [version], Some(_)) = (&mut row.carts[..], &now[..], &value.clock) {
                cart.value.clock = moment.live.value(source, version, true).clock;
            }
            row.answered = Some(value);
        }
        self.tell_answers_apart();
    }

    /// Keeps shortened values distinct from the nodes' answers. It adds the answers to each displayed value's `peers`, the
    /// values that it must not look like. `peers` could otherwise miss an answer that no node stores any more.
    fn tell_answers_apart(&mut self) {
        let answers = self.nodes.iter().flat_map(|row| &row.answered);
        let answers = Vec::from_iter(answers.map(|it| (Rc::clone(&it.text), it.items.len())));
        for row in &mut self.nodes {
            for value in row.carts.iter_mut().map(|cart| &mut cart.value).chain(&mut row.answered) {
                for answer in &answers {
                    if !value.peers.contains(answer) {
                        value.peers = value.peers.iter().chain([answer]).cloned().collect();
                    }
                }
            }
        }
    }

    /// Tells screen readers what each node answered. Only covers nodes whose copy has changed since they answered.
    pub fn spoken_answers(&self) -> String {
        let answers =
            self.nodes.iter().filter_map(|row| Some((&row.glyph.name, row.answered.as_ref()?)));
        answers.map(|(node, value)| words::spoken_answer(node, &page::held(value))).collect()
    }
}

/// Returns the last full answer of each replica that counted toward the get's quorum.
fn counted_answers<'a>(
    moment: ViewMoment<'a>,
    get: &QuorumProgress,
) -> Vec<(Replica, Option<&'a Record>)> {
    let events = moment.index.operations.get(&get.op).into_iter().flat_map(|it| &it.events);
    let mut answers: Vec<(Replica, Option<&Record>)> = Vec::new();
    for event in events.filter_map(|event| find(moment.history.trace(), *event)) {
        if let TraceKind::Noted(node, Note::Answered { replica, record, counts: true, .. }) =
            &event.kind
            && Some(*node) == get.coordinator
            && get.counted.contains(replica)
        {
            answers.retain(|(other, _)| other != replica);
            answers.push((*replica, record.as_deref()));
        }
    }
    answers
}

fn has_same_writes(one: &Record, other: &Record) -> bool {
    let [one, other] =
        [one, other].map(|copy| copy.siblings.iter().map(|it| (it.origin, &it.value)));
    one.eq(other)
}

/// Formats a replica's earlier answer to a get. The text differs from that of the node's current versions, `now`.
fn value_of(
    moment: ViewMoment<'_>,
    source: Source<'_>,
    answer: Option<&Record>,
    now: &[&Rc<Version>],
) -> HeldValue {
    let version = match answer.map_or(&[][..], |it| &it.siblings) {
        [only] => only,
        others => return HeldValue::plain(words::answer_of(others.len()).into()),
    };
    let mut value = moment.live.value(source, version, true);
    if !now.iter().any(|it| it.origin != version.origin && it.value == version.value) {
        value.clock = moment.live.stamp(version);
    }
    if let [only] = now {
        let held = items(&only.value);
        let extra = value.items.iter().filter(|item| !held.contains(item));
        let lacking = held.iter().filter(|item| !value.items.contains(item));
        value.difference = match extra.count() {
            0 => lacking.map(|item| words::without(item).into()).collect(),
            _ => Vec::new(),
        };
    }
    value
}
