//! Checks that a healthy cluster reaps a deleted key with no further client reads, since the delete reads its
//! own tombstone back. This must also work for a client that never read the key.

use super::Harness;
use super::{CheckResult, Violation};
use crate::dynamo::ids::{ClientId, Key, NodeId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::ReadRepair;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::dynamo::version::Version;
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::flight::Flight;
use crate::sim::ledger::Ledger;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::time::SimDuration;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A wait long enough for every node to stop suspecting the others.
const SUSPICION: SimDuration = SimDuration::from_s(1);
/// The maximum number of attempts to get a delete through without time-outs or duplicate messages. Some generated networks
/// cause time-outs and duplicates even after they're healed.
const DELETES_MAX: u32 = 3;

impl Harness {
    /// Deletes every key, preferably from a client that hasn't read it.
    pub(super) fn check_deletes(&mut self) -> CheckResult {
        let policy = &self.world.cluster().policy;
        let forgets = policy.reaps_tombstones && policy.tombstone_grace.is_some();
        // Without read repair or anti-entropy, a delete may miss some versions.
        let agrees = policy.anti_entropy.is_some() || policy.read_repair != ReadRepair::None;
        if !(forgets && agrees) {
            return Ok(());
        }
        let keys: Vec<(Rc<str>, Key)> =
            self.world.names().keys().map(|(name, key)| (Rc::clone(name), key)).collect();
        // Sets and counters can't be deleted.
        let ledger = Ledger::of(self.trace.events());
        for (name, key) in keys.into_iter().filter(|(_, key)| !ledger.is_merging(key.id)) {
            self.check_delete(&name, key)?;
        }
        Ok(())
    }

    fn check_delete(&mut self, name: &Rc<str>, key: Key) -> CheckResult {
        let cluster = self.world.cluster();
        let reads_first = cluster.policy.delete_reads;
        let primaries = cluster.view.ring.primaries(key, cluster.policy.quorum.n);
        let via = primaries.first().copied();
        let invocation = |client: ClientId, operation: ClientOp| {
            let (key, needed) = (Rc::clone(name), Needed::default());
            Command::Invoke(Invocation { client, key, via, fails_over: false, operation, needed })
        };
        let has_read_nothing =
            self.world.clients().iter().find(|client| client.context(key.id).is_empty());
        let fresh = has_read_nothing.map(|client| client.id).filter(|_| reads_first);
        let client = fresh.unwrap_or_default();
        for attempt in 0..DELETES_MAX {
            let before = self.trace.events().len();
            if attempt > 0 {
                // Write a new value, so that there is something to delete.
                let (value, context) =
                    (Value::Text(Rc::from(attempt.to_string())), WriteContext::Last);
                let put = ClientOp::put(value, context);
                self.do_and_rest(invocation(client, put))?;
            }
            if attempt > 0 || fresh.is_none() {
                self.do_and_rest(invocation(client, ClientOp::GET))?;
            }
            let (value, context, timestamp_us) = (Value::Tombstone, WriteContext::Last, None);
            self.do_and_rest(invocation(
                client,
                ClientOp::Put { value, context, timestamp_us, ttl: None, condition: None },
            ))?;
            if is_undisturbed(&self.trace.events()[before..]) {
                return self.check_gone(key, &primaries, before);
            }
        }
        Ok(())
    }

    /// Waits for suspicions to expire, applies the command, and runs until idle.
    fn do_and_rest(&mut self, command: Command) -> CheckResult {
        self.act(self.world.now() + SUSPICION, command)?;
        self.rest()
    }

    fn check_gone(&self, key: Key, primaries: &[NodeId], before: usize) -> CheckResult {
        let notes = self.trace.events()[before..].iter().filter_map(|event| match &event.kind {
            TraceKind::Noted(node, Note::Reaped { key: of, .. }) if *of == key.id => Some(*node),
            _ => None,
        });
        let forgot: BTreeSet<NodeId> = notes.collect();
        for node in primaries.iter().filter_map(|node| self.world.node(*node)) {
            // An exchange in progress may copy the tombstone back from a node that reaps it later.
            if forgot.contains(&node.id()) {
                continue;
            }
            if let Some(record) = node.store().get(key.id, Replica::own(node.id())) {
                let detail =
                    format!("{} still holds {} after its delete: {record}", node.id(), key.id);
                return Err(Violation::new("deletes are forgotten", detail));
            }
        }
        Ok(())
    }
}

/// Returns true if a tombstone was written with no time-outs or duplicate messages.
fn is_undisturbed(happened: &[TraceEvent]) -> bool {
    let deletes = |version: &Rc<Version>| version.value.is_tombstone();
    let has_deleted = happened.iter().any(|event| match &event.kind {
        TraceKind::Noted(_, Note::Coordinates { writes: Some(record), .. }) => {
            record.siblings.iter().any(deletes)
        }
        _ => false,
    });
    let is_silence = |kind: &TraceKind| matches!(kind, TraceKind::Noted(_, Note::Silent { .. }));
    let sent: Vec<&Flight> = happened
        .iter()
        .filter_map(|event| match &event.kind {
            TraceKind::Sent(flight) => Some(flight.as_ref()),
            _ => None,
        })
        .collect();
    let is_duplicate = |pair: &[&Flight]| pair[0].envelope == pair[1].envelope;
    has_deleted
        && !happened.iter().any(|event| is_silence(&event.kind))
        && !sent.windows(2).any(is_duplicate)
}
