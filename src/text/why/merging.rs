//! The questions, steps and verdicts about sets and counters.

use super::Wording;
use crate::check::merging::{Fault, Updates};
use crate::check::why::MergingFact;
use crate::dynamo::clock::Dot;
use crate::dynamo::crdt::Update;
use crate::dynamo::crdt::counter::{Counter, CounterRule};
use crate::dynamo::ids::{NodeId, OpId};
use crate::sim::ledger::OpRecord;
use crate::text::log;
use crate::text::page::actor_name;
use crate::text::page::merging::{number, tag, times};

/// The most columns of a counter that a sum spells out. A longer sum shows only its total.
const COLUMNS_MAX: usize = 6;

impl Wording<'_> {
    /// Returns a question about a read of a counter or a set, such as "Why is “eggs” still there?". For a set, returns
    /// `None` unless an item survived a removal.
    pub(super) fn about_surprise(self, read: OpId) -> Option<String> {
        let read = self.ledger.get(read)?;
        let (state, updates) =
            (read.record.as_ref()?.crdt.as_ref()?, Updates::of_read(self.ledger, read));
        let Some(counter) = state.counter() else {
            let item = updates.survivors(state).first()?.0.update()?.item()?;
            return Some(format!("Why is “{item}” still there?"));
        };
        let (total, expected) = (counter.total(), updates.expected_total(read));
        let other = (total != expected).then(|| format!(", not {}", number(expected)));
        let (client, other) = (self.client(read.op), other.unwrap_or_default());
        Some(format!("Why did {client} get {}{other}?", number(total)))
    }

    /// Says what an update did, without a full stop.
    pub(super) fn updated(self, write: &OpRecord) -> Option<String> {
        let (client, key) = (self.client(write.op), self.names.key(write.key));
        Some(match write.update()? {
            Update::Add(item) => format!("{client} added “{item}”"),
            Update::Remove(item) => format!("{client} removed “{item}”"),
            Update::Increment(by @ 0..) => format!("{client} added {by} to {key}"),
            Update::Increment(by) => {
                format!("{client} subtracted {} from {key}", by.unsigned_abs())
            }
        })
    }

    /// Names an update, as in "Alice's add of “eggs”".
    pub(crate) fn update(self, op: OpId) -> Option<String> {
        Some(log::whose_update(self.client(op), self.ledger.get(op)?.update()?))
    }

    pub(super) fn merging(self, who: &str, fact: &MergingFact) -> String {
        let request = fact.request().and_then(|op| self.ledger.get(op));
        let did = request.and_then(|it| self.updated(it)).unwrap_or_default();
        let client = request.map_or("", |it| self.client(it.op));
        match fact {
            MergingFact::Tagged { tag: dot, .. } => {
                format!("{did}. {who} gave that add the tag {}.", tag(self.names, *dot))
            }
            MergingFact::RemoveMissedTag { seen, unseen, .. } => {
                let unseen = tag(self.names, *unseen);
                let seen = match seen[..] {
                    [] => format!("hadn't seen {unseen}"),
                    _ => format!("had seen only {}, not {unseen}", self.tags(seen)),
                };
                format!("{did}, but {seen}. A remove drops only the tags it has seen.")
            }
            MergingFact::RemoveSawTags { seen, .. } => match seen[..] {
                [] => format!("{did} without having seen an add of it. That dropped nothing."),
                [_] => format!(
                    "{did} after seeing {}. No merge brings that tag back.",
                    self.tags(seen)
                ),
                _ => format!(
                    "{did} after seeing {}. No merge brings those tags back.",
                    self.tags(seen)
                ),
            },
            MergingFact::BlindRemove { unseen: Some(unseen), .. } => format!(
                "{did} with no context, so {who} dropped only the adds that it knew. It hadn't seen the tag {}.",
                tag(self.names, *unseen)
            ),
            MergingFact::BlindRemove { seen, .. } => format!(
                "{did} with no context, so {who} dropped the adds that it knew: {}.",
                self.tags(seen)
            ),
            MergingFact::Amounts { earlier, last, total } => {
                let earlier = earlier.map(|sum| format!("{} from earlier increments", number(sum)));
                let last = last
                    .iter()
                    .map(|(op, amount)| format!("{} from {}", number(*amount), self.client(*op)));
                format!(
                    "The counter has {}, so the total is {}.",
                    log::list(&Vec::from_iter(earlier.into_iter().chain(last))),
                    number(*total)
                )
            }
            MergingFact::NothingToRemove(_) => format!(
                "{client} sent no context, so {who} looked in its own copy. The item wasn't there."
            ),
            MergingFact::RanAgain { update, nodes, is_by_client } => {
                self.ran_again(*update, nodes, *is_by_client)
            }
            MergingFact::Sum(state) => state.counter().map(|it| self.sum(it)).unwrap_or_default(),
        }
    }

    fn tags(self, dots: &[Dot]) -> String {
        let tags: Vec<String> = dots.iter().map(|dot| tag(self.names, *dot)).collect();
        format!("the {} {}", if tags.len() == 1 { "tag" } else { "tags" }, log::list(&tags))
    }

    fn ran_again(self, op: OpId, nodes: &[NodeId], is_by_client: bool) -> String {
        let sender = if is_by_client { self.client(op) } else { "A forwarding node" };
        let place = match nodes {
            [first, rest @ ..] if rest.iter().all(|node| node == first) => {
                format!("{} on {}", times(nodes.len()), self.nodes(&[*first]))
            }
            _ => format!("on {}", self.nodes(nodes)),
        };
        let update = self.update(op).unwrap_or_default();
        format!(
            "{sender} got no answer in time and retried. A retry is a new request, so {update} ran {place}."
        )
    }

    fn sum(self, counter: &Counter) -> String {
        let total = number(counter.total());
        let column = |(actor, column): (_, crate::dynamo::crdt::counter::Column)| {
            format!("{} from {}", number(column.subtotal()), actor_name(self.names, actor))
        };
        let columns: Vec<String> = counter.columns().map(column).collect();
        match (counter.rule(), columns.len()) {
            (CounterRule::Leader, _) => {
                format!(
                    "The leader added each increment to its newest number, which came to {total}."
                )
            }
            (_, 2..=COLUMNS_MAX) => {
                format!("Each node counts in its own column. {} make {total}.", log::list(&columns))
            }
            (_, 1) => {
                format!(
                    "Each node has a column for the increments that it coordinated. There is only one: {}.",
                    columns[0]
                )
            }
            _ => format!("Each node counts in its own column. Together they make {total}."),
        }
    }

    /// Returns the title and the sentence that report what went wrong with the update `op` of a set or a counter.
    pub(crate) fn fault(self, op: OpId, fault: &Fault) -> (&'static str, String) {
        let update = self.update(op).unwrap_or_default();
        let gone = format!("{update} was acknowledged, but it's gone.");
        match fault {
            Fault::MissingAdd => ("Missing add", format!("{gone} No remove had seen it.")),
            Fault::ItemBack => {
                ("Removed, but back", format!("{update} was acknowledged, but no copy records it."))
            }
            Fault::MissingIncrement => ("Lost write", gone),
            Fault::OutOfBounds { total, bounds } => {
                let [total, least, most] =
                    [total, bounds.start(), bounds.end()].map(|it| number(*it));
                let due = if least == most { least } else { format!("from {least} to {most}") };
                (
                    "Total out of bounds",
                    format!("All copies together make {total}. It should be {due}."),
                )
            }
            Fault::AddedAgain => {
                ("Removed, but back", format!("{update} ran again, and a remove saw only one run."))
            }
            Fault::CountedAgain { times: count } => {
                let title = if *count == 2 { "Counted twice" } else { "Counted again" };
                (title, format!("{update} was retried, and the total has it {}.", times(*count)))
            }
        }
    }
}
