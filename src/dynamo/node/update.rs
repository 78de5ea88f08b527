//! Coordinates an add, a remove or an increment. One replica applies it to its own copy, and the result is
//! then replicated like a put's. That holds for Cassandra too (`StorageProxy.mutateCounter`), although its
//! puts need no copy at the coordinator.

use super::{ActorCounter, Effects, Env, Node};
use crate::dynamo::clock::{Actor, Dot};
use crate::dynamo::crdt::counter::CounterRule;
use crate::dynamo::crdt::{Applied, Crdt, Writer};
use crate::dynamo::message::{ClientRequest, Outcome, RequestBody};
use crate::dynamo::note::Note;
use crate::dynamo::policy::{ActorRule, Versioning};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::version::Record;
use std::rc::Rc;

/// Returns a leader's counter as it was right after `increment`. After a change of leader, `copy` may include later
/// increments. They're left out, because two clients must not get the same total.
pub(super) fn total_after(increment: &ClientRequest, copy: Rc<Record>) -> Rc<Record> {
    let earlier = copy.crdt.as_ref().and_then(|state| state.rewound_to(increment.write_id()));
    let Some((state, newest)) = earlier.zip(copy.siblings.first()) else { return copy };
    Rc::new(Record { term: copy.term, ..state.into_record(increment.op, newest.written_at) })
}

impl Node {
    /// Applies the request's update to this node's copy and replicates the result. `own` says whether the node holds
    /// that copy as a primary or a stand-in.
    pub(super) fn coordinate_update(
        &mut self,
        env: Env<'_>,
        request: &Rc<ClientRequest>,
        plan: Vec<Replica>,
        own: Replica,
        effects: &mut Effects,
    ) {
        // A leader builds on its newest copy, even if readers can't see that yet.
        let local = self.store.get(request.key.id, own).cloned();
        let record = match &local {
            // An earlier term has applied this very attempt.
            Some(copy) if copy.has_taken(request.write_id()) => Some(Rc::clone(copy)),
            _ => self.apply_update(env, request, own, local.as_deref(), effects),
        };
        match record {
            Some(record) => self.replicate(env, request, &record, plan, Some(own), effects),
            None => {
                effects.note(Note::NoItem { op: request.op });
                self.reply(request, Outcome::Refused, None, effects);
            }
        }
    }

    /// Applies the request's set or counter update to the `local` copy, and returns the record to replicate. Returns `None`
    /// for a remove that finds nothing to remove.
    fn apply_update(
        &mut self,
        env: Env<'_>,
        request: &ClientRequest,
        own: Replica,
        local: Option<&Record>,
        effects: &mut Effects,
    ) -> Option<Rc<Record>> {
        let (policy, op, key) = (&env.cluster.policy, request.op, request.key.id);
        let RequestBody::Put { context, .. } = &request.ask else { return None };
        // A node that has lost its copy must not reuse tags or versions, whatever it does for puts.
        let actor = self.actor(ActorRule::NodeEpoch, request, own, local);
        let rule = policy.counter_rule().unwrap_or(CounterRule::Maximum);
        let before = local.and_then(|copy| copy.crdt.as_deref());
        let writer =
            Writer { actor, write: request.write_id(), clock_us: self.wall_clock_us(env.now) };
        let (state, effect) = Crdt::updated(before, (request.update()?, context), writer, rule)?;
        if let Some(Dot { actor: Actor::Node(_, epoch), counter }) = effect.dot() {
            self.counted.insert((key, own.primary), ActorCounter { epoch, counter });
        }
        let sends_subtotal = rule == CounterRule::HigherVersion
            && policy.versioning_of_copies() == Versioning::LastWriteWins;
        let subtotal = state.column_of(actor).filter(|_| sends_subtotal);
        let mut after = state.into_record(op, env.now);
        if policy.has_leaders() {
            after.term = self.leads_in(key).unwrap_or_default();
            after.take_besides(local, [request.write_id()]);
        }
        let after = Rc::new(after);
        let applied = Applied { op, attempt: request.attempt, effect, after: Rc::clone(&after) };
        effects.note(Note::Applied(Rc::new(applied)));
        Some(subtotal.map_or(after, |column| Rc::new(column.into_record(op, env.now))))
    }
}
