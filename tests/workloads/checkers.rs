//! Histories of one register, built from a sequential order so that they're linearizable.

use crate::check::{
    Ending, KeyHistory, Moment, Operation, OperationId, OperationKind, OperationOutcome, ValueId,
    VersionOrder, linearizable, verdict,
};
use crate::time::SimTime;
use std::collections::BTreeSet;
use std::hint::black_box;

pub struct Plan {
    pub name: &'static str,
    pub operations: u32,
    pub clients: u32,
    /// A client's longest pause between operations. An operation takes up to 10 units.
    pub pause: u64,
    /// Number of distinct values. `None` makes every written value unique.
    pub values: Option<u32>,
}

/// An operation in plain numbers, for another checker.
pub struct Access {
    pub client: u32,
    pub invoked: u64,
    pub completed: u64,
    pub is_write: bool,
    pub value: Option<u32>,
}

impl Plan {
    /// Lists the operations, in the order of their starts.
    pub fn accesses(&self) -> Vec<Access> {
        let access = |operation: Operation| {
            let (is_write, value) = match operation.kind {
                OperationKind::Write { value } => (true, value),
                OperationKind::Read { values } => (false, values.first().copied()),
            };
            Access {
                client: operation.client,
                invoked: operation.invoked.sequence,
                completed: operation.completed.expect("every operation completes").sequence,
                is_write,
                value: value.map(|value| value.0),
            }
        };
        operations(self).into_iter().map(access).collect()
    }

    /// Returns a function that checks whether the history is linearizable.
    pub fn linearizability(&self) -> impl Fn() -> bool {
        let history = KeyHistory::new(None, operations(self)).expect("a well-formed history");
        move || linearizable(black_box(&history)).holds()
    }

    /// Returns a function that runs all checkers, for versions in causal order or else under last write wins.
    pub fn whole_verdict(&self, is_causal: bool) -> impl Fn() {
        let operations = operations(self);
        let ending = Ending {
            surviving: operations.last().map(|operation| operation.id).into_iter().collect(),
            has_converged: true,
            order: if is_causal { VersionOrder::Causal } else { VersionOrder::LastWriteWins },
        };
        let history = KeyHistory::new(None, operations).expect("a well-formed history");
        move || drop(black_box(verdict(black_box(&history), &ending)))
    }
}

/// A small deterministic generator, so every run gets the same histories.
struct Numbers(u64);

impl Numbers {
    fn up_to(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) % (limit + 1)
    }
}

fn operations(plan: &Plan) -> Vec<Operation> {
    let mut numbers = Numbers(7);
    let mut free_from: Vec<u64> = (0..plan.clients).map(|_| numbers.up_to(plan.pause)).collect();
    let mut rows: Vec<(u64, Operation)> = Vec::new();
    for name in 0..plan.operations {
        let (client, invoked) = (0..)
            .zip(free_from.iter().copied())
            .min_by_key(|&(_, free)| free)
            .expect("there are clients");
        let effect = invoked + 1 + numbers.up_to(4);
        let completed = effect + 1 + numbers.up_to(4);
        free_from[client as usize] = completed + 1 + numbers.up_to(plan.pause);
        let operation = Operation {
            id: OperationId(name),
            client,
            kind: OperationKind::Read { values: BTreeSet::new() },
            invoked: moment(invoked),
            made: moment(effect),
            completed: Some(moment(completed)),
            outcome: OperationOutcome::Ok,
            context: Vec::new(),
        };
        rows.push((effect, operation));
    }
    rows.sort_by_key(|&(effect, _)| effect);
    let mut held = None;
    for (_, operation) in &mut rows {
        let name = operation.id.0;
        operation.kind = if numbers.up_to(2) == 0 {
            held = Some(ValueId(plan.values.map_or(name, |values| {
                u32::try_from(numbers.up_to(u64::from(values - 1))).expect("few values")
            })));
            OperationKind::Write { value: held }
        } else {
            OperationKind::Read { values: held.into_iter().collect() }
        };
    }
    let mut operations: Vec<Operation> = rows.into_iter().map(|(_, operation)| operation).collect();
    operations.sort_by_key(|operation| operation.invoked.sequence);
    operations
}

fn moment(sequence: u64) -> Moment {
    Moment { at: SimTime(sequence), sequence }
}
