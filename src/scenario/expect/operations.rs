//! Checks the `some`, `stored`, `written` and `order` expectations.

use super::comparison::FieldComparison;
use super::verify::values;
use super::{Observed, OperationFilter, Subject};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::scenario::duration::write_us;
use crate::scenario::format::{Clock, KindWord, OutcomeWord};

use crate::sim::ledger::OpRecord;

impl OperationFilter {
    /// Returns the matching operations in the order they started.
    pub fn of<'a>(&'a self, run: Observed<'a>) -> impl Iterator<Item = &'a OpRecord> + 'a {
        run.ledger.iter().filter(move |op| self.includes(run, op))
    }

    fn includes(&self, run: Observed<'_>, op: &OpRecord) -> bool {
        let is_of_key = |name: &str| run.world().names().key(op.key).as_ref() == name;
        KindWord::from(op.kind) == self.kind
            && self.client.is_none_or(|client| op.client == client)
            && self.key.as_deref().is_none_or(is_of_key)
            && self.outcome.is_none_or(|outcome| OutcomeWord::from(op.outcome) == outcome)
            && self.values.as_ref().is_none_or(|expected| values(op.record.as_deref()) == *expected)
    }
}

/// Describes an operation without its id, as in "Alice's put at 5ms".
pub(super) fn described(run: Observed<'_>, op: &OpRecord) -> String {
    let kind = op.kind.name();
    let client = run.world().names().client(op.client);
    format!("{client}'s {kind} at {}", write_us(op.invoked_at.as_us()))
}

/// Checks that all of `nodes` store the write.
pub(super) fn stored(
    run: Observed<'_>,
    op: Subject,
    nodes: &[NodeId],
    comparison: &mut FieldComparison,
) {
    let Some(op) = run.meant(op) else { return comparison.fail("the operation never started") };
    let holders = run.holders(op);
    let fits = nodes.iter().all(|node| holders.contains(node));
    comparison.field("nodes", fits, &run.names(&holders), &run.names(nodes));
}

pub(super) fn written(
    run: Observed<'_>,
    op: Subject,
    clock: &Clock,
    comparison: &mut FieldComparison,
) {
    match run.meant(op).and_then(|op| op.written.as_ref()) {
        Some(version) => comparison.of("clock", &run.clock(&version.clock()), Some(clock)),
        None => comparison.fail("the operation has no known version"),
    }
}

/// Checks that `first` returned before `second` started.
pub(super) fn order(
    run: Observed<'_>,
    first: Subject,
    second: Subject,
    comparison: &mut FieldComparison,
) {
    let (Some(first), Some(second)) = (run.meant(first), run.meant(second)) else {
        return comparison.fail("one of the operations never started");
    };
    let is_answer = !matches!(first.outcome, None | Some(Outcome::Unknown));
    let asked = write_us(second.invoked_at.as_us());
    let answered = first.completed_at.zip(first.completed_event).filter(|_| is_answer);
    let (fits, answer) = match answered {
        Some((at, event)) => {
            let answer = format!("the first returned at {}", write_us(at.as_us()));
            (event < second.invoked_event, answer)
        }
        None => (false, "the first got no answer".to_owned()),
    };
    comparison.part(fits, format!("{answer}, and the second started at {asked}"));
}
