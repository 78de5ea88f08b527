//! Checks that a request uses one *rule* (a setting of N, R and W) for both the replicas it asks and the
//! answers it needs. That is the rule in force when a node received it from the client. If the request moves
//! to a newer ring and N has shrunk, it switches entirely to the current rule.
//!
//! A read that mixed a new N with an old R could miss a write that all replicas had acknowledged.

use super::{CheckResult, Violation};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, Part, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Policy, Quorum, Repeats, Topology};
use crate::dynamo::quorum::level::{Level, Needed, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::BTreeMap;
use std::rc::Rc;

/// One phase of a request at one coordinator.
struct Asking {
    request: Rc<ClientRequest>,
    part: Part,
    /// The settings of N, R and W that are consistent with the request's behavior so far.
    rules: Vec<Quorum>,
    /// The key's replicas under the request's N.
    primaries: Rc<[NodeId]>,
    /// The extra nodes that receive a write during a membership change.
    besides: Vec<NodeId>,
}

/// The state of the check that each request uses a single setting of N, R and W.
#[derive(Default)]
pub struct OneRule {
    /// For each request, the N, R and W in force each time that a node received the request from its client.
    begun: BTreeMap<OpId, Vec<Quorum>>,
    asking: BTreeMap<(OpId, NodeId), Asking>,
}

/// Returns the N, R and W that a request uses after moving to a newer ring.
pub fn quorum_after_ring_change(quorum: Quorum, policy: &Policy) -> Quorum {
    if policy.quorum.n < quorum.n { policy.quorum } else { quorum }
}

impl OneRule {
    /// Checks that each request in `news`, the trace events since the last call, uses a single setting of N, R and W.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> CheckResult {
        let policy = &world.cluster().policy;
        // In other topologies, requests go to a leader and N doesn't change.
        if policy.has_leaders() {
            return Ok(());
        }
        for event in news {
            match &event.kind {
                TraceKind::Delivered(flight) => {
                    if let (Endpoint::Client(_), Message::Request(request)) =
                        (flight.envelope.from, &flight.envelope.message)
                    {
                        let centers = world.cluster().data_centers.as_ref();
                        let local = centers.map_or(0, |it| it.center_of(flight.envelope.to));
                        self.begun.entry(request.op).or_default().push(policy.quorum.at(local));
                    }
                }
                TraceKind::Invoked(request, node) if node.client().is_some() => {
                    self.begun.entry(request.op).or_default().push(policy.quorum);
                }
                TraceKind::Noted(node, note) => self.read_note(*node, note, world)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns the quorum rules that any of the request's coordinators could be using.
    fn rules_of(&self, op: OpId) -> impl Iterator<Item = Quorum> {
        let asking = self.asking.iter().filter(move |((asked, _), _)| *asked == op);
        asking.flat_map(|(_, asking)| asking.rules.iter().copied())
    }

    fn read_note(&mut self, node: NodeId, note: &Note, world: &World) -> CheckResult {
        let policy = &world.cluster().policy;
        match note {
            Note::Coordinates { request, part, plan, primaries, needed, .. } => {
                let begun = &self.begun[&request.op];
                let is_later_part = !matches!(part, Part::Request | Part::ReadsFirst);
                let rules = match self.asking.get(&(request.op, node)) {
                    // All phases of a delete use the same rule, unless the request arrived twice.
                    Some(before) if is_later_part && begun.len() == 1 => before.rules.clone(),
                    // An earlier coordinator may have switched to a smaller N.
                    _ => begun.iter().copied().chain(self.rules_of(request.op)).collect(),
                };
                let (request, primaries) = (Rc::clone(request), Rc::clone(primaries));
                let (part, besides) = (*part, Vec::new());
                let asking = Asking { request, part, rules, primaries, besides };
                self.asks(node, asking, plan, *needed, world)
            }
            Note::GoesOn { op, asked, primaries, needed, .. } => {
                let Some(mut asking) = self.asking.remove(&(*op, node)) else { return Ok(()) };
                asking
                    .rules
                    .iter_mut()
                    .for_each(|rule| *rule = quorum_after_ring_change(*rule, policy));
                asking.primaries = Rc::clone(primaries);
                self.asks(node, asking, asked, *needed, world)
            }
            Note::AsksStandIn { op, replica } => {
                let Some(asking) = self.asking.get(&(*op, node)) else { return Ok(()) };
                let stands_in = replica.is_stand_in() && policy.repeats == Repeats::Skipped;
                let is_replica = asking.primaries.contains(&replica.holder);
                // In a single-leader cluster, a server that joined after the request started is also a
                // replica.
                let has_joined = policy.topology == Topology::SingleLeader && asking.is_write();
                if (asking.is_for(replica) || has_joined) && !(stands_in && is_replica) {
                    return Ok(());
                }
                Err(asking.broken(&format!("asks the wrong stand-in {replica:?}")))
            }
            Note::Repairs { op, replicas, is_extra: true, .. } => {
                let Some(asking) = self.asking.get(&(*op, node)) else { return Ok(()) };
                let is_replica = |one: &Replica| asking.primaries.contains(&one.holder);
                if replicas.iter().all(is_replica) {
                    return Ok(());
                }
                Err(asking.broken(&format!("repairs a non-replica in {replicas:?}")))
            }
            _ => Ok(()),
        }
    }

    /// Checks that a single setting of N, R and W explains both the replicas that `node` asked and the number of answers
    /// that it needs.
    fn asks(
        &mut self,
        node: NodeId,
        mut asking: Asking,
        asked: &[Replica],
        needed: u8,
        world: &World,
    ) -> CheckResult {
        let Some(view) = world.node(node).map(|node| node.view()) else { return Ok(()) };
        let (op, key) = (asking.request.op, asking.request.key);
        // Pair each matching rule with its extra write targets during a membership change.
        let explained = asking.rules.iter().filter_map(|rule| {
            let besides = if asking.is_write() { view.besides(key, rule.n) } else { Vec::new() };
            let level = asking.request.needed.answers.unwrap_or(rule.w);
            let is_local = matches!(level, Level::LocalOne | Level::LocalQuorum);
            let counts =
                |it: &&NodeId| !(is_local && world.are_apart(node.into(), (**it).into()));
            let more = besides.iter().filter(counts).count();
            let is_unawaited = asking.request.condition().is_some()
                && Required::of_write(asking.request.needed, *rule).hint_is_enough;
            let is_explained = *asking.primaries == *view.ring.primaries(key, rule.n)
                // Each extra target that counts adds one required answer.
                && usize::from(needed) == if is_unawaited { 0 } else { usize::from(asking.required(*rule)) + more };
            is_explained.then_some((*rule, besides))
        });
        let (rules, besides): (Vec<Quorum>, Vec<Vec<NodeId>>) = explained.unzip();
        asking.besides = besides.concat();
        if rules.is_empty() || !asked.iter().all(|replica| asking.is_for(replica)) {
            return Err(asking.broken(&format!("asks {asked:?} and waits for {needed}")));
        }
        // Deduplicate, or the list would double each time the request is repeated.
        asking.rules.clear();
        for rule in rules {
            if !asking.rules.contains(&rule) {
                asking.rules.push(rule);
            }
        }
        self.asking.insert((op, node), asking);
        Ok(())
    }
}

impl Asking {
    /// Returns true if the copy is meant for one of the key's replicas, even if a stand-in holds it.
    fn is_for(&self, copy: &Replica) -> bool {
        self.primaries.contains(&copy.primary) || self.besides.contains(&copy.primary)
    }

    fn is_write(&self) -> bool {
        let writes = matches!(self.request.ask, RequestBody::Put { .. });
        writes && !self.part.is_read_of_delete()
    }

    /// Returns the number of answers that this phase of the request needs, given the N, R and W in `rule`.
    fn required(&self, rule: Quorum) -> u8 {
        match self.part {
            Part::ReadsFirst => Required::of_read(Needed::default(), rule).answers,
            Part::ReadsBack => rule.n,
            _ if self.is_write() => Required::of_write(self.request.needed, rule).answers,
            _ => Required::of_read(self.request.needed, rule).answers,
        }
    }

    fn broken(&self, what: &str) -> Violation {
        let Self { request, rules, primaries, .. } = self;
        let detail = format!("{} {what} (primaries {primaries:?}, rules {rules:?})", request.op);
        Violation::new("one rule", detail)
    }
}
