//! A request counts by one rule: the N under which it asks, the R or W that it waits for, and the replicas
//! that it asks are those of one N, R and W that was in force when a node took the request up from its
//! client. Where it goes on under a newer ring and N is smaller by then, all three are those of that moment.
//!
//! Asked by a new N and counted by an old R, a read could miss what all replicas had acknowledged.

use super::observer::{Kept, Violation};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::message::{ClientRequest, Message, Part, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{Policy, Quorum, Repeats, Topology};
use crate::dynamo::quorum::level::{Needed, Required};
use crate::dynamo::quorum::plan::Replica;
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::sim::world::World;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A part of a request at one of its coordinators.
struct Asking {
    request: Rc<ClientRequest>,
    part: Part,
    /// The rules that explain all that was seen of it.
    rules: Vec<Quorum>,
    /// The replicas of its key under its N.
    primaries: Rc<[NodeId]>,
    /// While members change a write is brought to these, too.
    besides: Vec<NodeId>,
}

/// What was seen so far.
#[derive(Default)]
pub struct OneRule {
    /// N, R and W each time that a node took a request up from its client.
    begun: BTreeMap<OpId, Vec<Quorum>>,
    asking: BTreeMap<(OpId, NodeId), Asking>,
}

/// Returns the N, R and W by which a request goes on under a newer ring.
pub fn goes_on_by(quorum: Quorum, policy: &Policy) -> Quorum {
    if policy.quorum.n < quorum.n { policy.quorum } else { quorum }
}

impl OneRule {
    /// Reads what happened since the last call, and checks it.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> Kept {
        let policy = &world.cluster().policy;
        // Elsewhere a leader is asked, whoever the replicas are, and N does not change.
        if policy.topology != Topology::Masterless {
            return Ok(());
        }
        for event in news {
            match &event.kind {
                TraceKind::Delivered(flight) => {
                    if let (Endpoint::Client(_), Message::Request(request)) =
                        (flight.envelope.from, &flight.envelope.message)
                    {
                        self.begun.entry(request.op).or_default().push(policy.quorum);
                    }
                }
                TraceKind::Noted(node, note) => self.read_note(*node, note, world)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// The rules by which any node counts a request.
    fn rules_of(&self, op: OpId) -> impl Iterator<Item = Quorum> {
        let asking = self.asking.iter().filter(move |((asked, _), _)| *asked == op);
        asking.flat_map(|(_, asking)| asking.rules.iter().copied())
    }

    fn read_note(&mut self, node: NodeId, note: &Note, world: &World) -> Kept {
        let policy = &world.cluster().policy;
        match note {
            Note::Coordinates { request, part, plan, primaries, needed, .. } => {
                let begun = &self.begun[&request.op];
                let is_later_part = !matches!(part, Part::Request | Part::ReadsFirst);
                let rules = match self.asking.get(&(request.op, node)) {
                    // The parts of a delete go by one rule, unless it came to this node twice.
                    Some(before) if is_later_part && begun.len() == 1 => before.rules.clone(),
                    // Whoever had it before may have gone on with a smaller N.
                    _ => begun.iter().copied().chain(self.rules_of(request.op)).collect(),
                };
                let (request, primaries) = (Rc::clone(request), Rc::clone(primaries));
                let (part, besides) = (*part, Vec::new());
                let asking = Asking { request, part, rules, primaries, besides };
                self.asks(node, asking, plan, *needed, world)
            }
            Note::GoesOn { op, asked, primaries, needed, .. } => {
                let Some(mut asking) = self.asking.remove(&(*op, node)) else { return Ok(()) };
                asking.rules.iter_mut().for_each(|rule| *rule = goes_on_by(*rule, policy));
                asking.primaries = Rc::clone(primaries);
                self.asks(node, asking, asked, *needed, world)
            }
            Note::AsksStandIn { op, replica } => {
                let Some(asking) = self.asking.get(&(*op, node)) else { return Ok(()) };
                let stands_in = replica.is_stand_in() && policy.repeats == Repeats::Skipped;
                let is_replica = asking.primaries.contains(&replica.holder);
                // With one leader, a server that has joined since is a replica too.
                let has_joined = policy.topology == Topology::SingleLeader && asking.is_write();
                if (asking.is_for(replica) || has_joined) && !(stands_in && is_replica) {
                    return Ok(());
                }
                Err(asking.broken(&format!("asks {replica:?} instead of another")))
            }
            Note::Repairs { op, replicas, is_extra: true, .. } => {
                let Some(asking) = self.asking.get(&(*op, node)) else { return Ok(()) };
                let is_replica = |one: &Replica| asking.primaries.contains(&one.holder);
                if replicas.iter().all(is_replica) {
                    return Ok(());
                }
                Err(asking.broken(&format!("mends {replicas:?} besides")))
            }
            _ => Ok(()),
        }
    }

    /// A coordinator asks these, and waits for so many answers.
    fn asks(
        &mut self,
        node: NodeId,
        mut asking: Asking,
        asked: &[Replica],
        needed: u8,
        world: &World,
    ) -> Kept {
        let Some(view) = world.node(node).map(|node| node.view()) else { return Ok(()) };
        let (op, key) = (asking.request.op, asking.request.key);
        // A rule with those to whom its N brings a write besides, while members change.
        let explained = asking.rules.iter().filter_map(|rule| {
            let besides = if asking.is_write() { view.besides(key, rule.n) } else { Vec::new() };
            let is_explained = *asking.primaries == *view.ring.primaries(key, rule.n)
                // It waits for as many more.
                && usize::from(needed) == usize::from(asking.required(*rule)) + besides.len();
            is_explained.then_some((*rule, besides))
        });
        let (rules, besides): (Vec<Quorum>, Vec<Vec<NodeId>>) = explained.unzip();
        asking.besides = besides.concat();
        if rules.is_empty() || !asked.iter().all(|replica| asking.is_for(replica)) {
            return Err(asking.broken(&format!("asks {asked:?} and waits for {needed}")));
        }
        // Each rule once: otherwise the list doubles whenever the request comes again.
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
    /// True if a copy is one that the key has, whoever holds it.
    fn is_for(&self, copy: &Replica) -> bool {
        self.primaries.contains(&copy.primary) || self.besides.contains(&copy.primary)
    }

    fn is_write(&self) -> bool {
        let writes = matches!(self.request.ask, RequestBody::Put { .. });
        writes && !self.part.is_read_of_delete()
    }

    /// How many answers a rule has it wait for.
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
        let detail = format!("{} {what}, of {primaries:?} under {rules:?}", request.op);
        Violation::new("one rule", detail)
    }
}
