//! Translates requests and initial values.

use super::{Incompatibility, Rules, Translator};
use crate::checked::narrow;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::NodeId;
use crate::dynamo::intent::Condition;
use crate::dynamo::policy::{Policy, QuorumCount, Replacing, Versioning};
use crate::dynamo::quorum::level::{Level, Required};
use crate::dynamo::version::Record;
use crate::sim::command::{ClientOp, Invocation, MergeRule, Seed, WriteContext};
use crate::sim::history::History;
use crate::sim::story::{Basis, RecordedStep};
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// The earliest timestamp that an initial value can get when its vector clock is converted. Writes get later timestamps.
const SEEDS_FROM_US: i64 = -1_000_000;

fn has_contexts(policy: &Policy) -> bool {
    matches!(policy.replacing(), Replacing::Seen | Replacing::SeenIfNothingElse)
}

/// Returns the versions that the client last received for a key. The request `asked` names both the client and the key.
fn held<'a>(asked: &Invocation, world: &'a World) -> Option<&'a Record> {
    let client = world.clients().get(usize::from(asked.client.0))?;
    client.held.get(&world.names().find_key(&asked.key)?.id).map(Rc::as_ref)
}

/// Returns true if a get names the nodes to contact, but names too few for its quorum, or names a node that isn't one of
/// the key's replicas.
pub(in crate::sim) fn has_unfit_contact(asked: &Invocation, world: &World) -> bool {
    let (cluster, names) = (world.cluster(), world.names());
    let ClientOp::Get { contact: Some(nodes), .. } = &asked.operation else { return false };
    let required = Required::of_read(asked.needed, &cluster.policy);
    let replicas =
        cluster.view.ring.primaries(names.key_or_unused(&asked.key), cluster.policy.quorum.n);
    nodes.len() < usize::from(required.answers.max(required.primaries))
        || nodes.iter().any(|node| !replicas.contains(node))
}

impl Translator {
    /// Adapts a merge or a conditional put to what its client has read in this run. Returns an error if the client didn't
    /// get the siblings that the request needs.
    fn follow_read(
        &self,
        asked: &mut Invocation,
        step: &RecordedStep,
        world: &World,
    ) -> Result<(), Incompatibility> {
        let held = held(asked, world);
        let siblings = held.map_or(&[][..], |it| &it.siblings);
        // A client that got no siblings has nothing to decide, so it writes nothing.
        if matches!(step.origin.basis, Basis::Versions(then) if siblings.len() < then.min(2)) {
            return Err(Incompatibility::NoSiblings);
        }
        match (&mut asked.operation, step.origin.source) {
            (ClientOp::Merge(MergeRule::Keep(kept)), Some(source)) => {
                let own = siblings.iter().find(|it| Some(it.origin) == self.op(source));
                let own = own.or_else(|| siblings.iter().find(|it| it.value == *kept));
                *kept = own.ok_or(Incompatibility::NoSuchSibling)?.value.clone();
            }
            (ClientOp::Put { condition: Some(condition), .. }, _)
                if step.origin.expects_last_seen =>
            {
                *condition = Condition::of(held);
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn request(
        &mut self,
        asked: &mut Invocation,
        step: &RecordedStep,
        other: &History,
        incompatibilities: &mut Vec<Incompatibility>,
    ) -> Result<(), Incompatibility> {
        let world = other.world();
        let (then, policy) = (&*step.origin.policy, &world.cluster().policy);
        self.follow_read(asked, step, world)?;
        asked.drop_unused_via(policy);
        let is_same = self.has_same_rules(step, policy);
        if !is_same {
            Self::intent(asked, policy, incompatibilities);
            levels(asked, self.rules(step).as_ref(), policy.quorum.n, incompatibilities);
        }
        // What didn't fit even then is part of the story.
        if has_unfit_contact(asked, world)
            && !(is_same && step.origin.basis == Basis::UnfitContact)
            && let ClientOp::Get { contact, .. } = &mut asked.operation
        {
            *contact = None;
            incompatibilities.push(Incompatibility::Contact);
        }
        if is_same {
            if let ClientOp::Put { context: WriteContext::Given(clock), .. } = &mut asked.operation
            {
                self.follow_context(clock, step, other);
            }
            return Ok(());
        }
        let has_cells = policy.versioning == Versioning::LastWriteWins;
        match &mut asked.operation {
            ClientOp::Get { cells, .. } => {
                incompatibilities
                    .extend(cells.take_if(|_| !has_cells).map(|_| Incompatibility::Cells));
                return Ok(());
            }
            ClientOp::Put { context, timestamp_us, ttl, .. } => {
                incompatibilities.extend(ttl.take_if(|_| !has_cells).map(|_| Incompatibility::Ttl));
                let is_ignored = policy.replacing() != Replacing::Older;
                incompatibilities.extend(
                    timestamp_us.take_if(|_| is_ignored).map(|_| Incompatibility::Timestamp),
                );
                match context {
                    WriteContext::Last => {}
                    WriteContext::Given(clock) if has_contexts(policy) => {
                        self.follow_context(clock, step, other);
                    }
                    WriteContext::Given(_) => {
                        *context = WriteContext::Last;
                        incompatibilities
                            .extend(has_contexts(then).then_some(Incompatibility::Context));
                    }
                }
            }
            ClientOp::Update(update) if !policy.offers_type(update.data_type()) => {
                return Err(if update.item().is_some() {
                    Incompatibility::NoSets
                } else {
                    Incompatibility::NoCounters
                });
            }
            ClientOp::Merge(_) | ClientOp::Update(_) => {}
        }
        // A client of a single leader knows where writes go.
        let leader = world.newest_leader().filter(|_| then.topology != policy.topology);
        let is_follower = |node: &mut NodeId| leader.is_some_and(|leader| leader != *node);
        // A first choice is no part of the story, so dropping it needs no remark.
        if asked.via.take_if(is_follower).is_some() && !std::mem::take(&mut asked.fails_over) {
            incompatibilities.push(Incompatibility::NotLeader);
        }
        Ok(())
    }

    /// Turns a conditional put into a plain put, or a serial read into a get, if `policy` doesn't support it.
    fn intent(
        asked: &mut Invocation,
        policy: &Policy,
        incompatibilities: &mut Vec<Incompatibility>,
    ) {
        match &mut asked.operation {
            ClientOp::Put { condition: condition @ Some(_), .. } if !policy.checks_conditions() => {
                *condition = None;
                incompatibilities.push(Incompatibility::Condition);
            }
            ClientOp::Get { is_serial, .. } if *is_serial && !policy.runs_paxos() => {
                *is_serial = false;
                asked.needed.answers = policy.has_leaders().then_some(Level::Leader);
                incompatibilities
                    .push(Incompatibility::Serial { has_leader: policy.has_leaders() });
            }
            _ => {}
        }
    }

    /// Updates a write's context, `clock`, for the run `other`. The context came from the reply to an earlier request, so
    /// it becomes the clock of that reply in `other`. A write without such a request keeps its clock: either the write is
    /// blind, or no reply had that clock.
    fn follow_context(&mut self, clock: &mut VectorClock, step: &RecordedStep, other: &History) {
        let Some(source) = step.origin.source else { return };
        self.ledger.catch_up(other.whole_trace());
        let reply = self.op(source).and_then(|op| self.ledger.get(op)?.record.as_ref());
        *clock = reply.map(|record| record.clock.clone()).unwrap_or_default();
    }
}

/// Drops any quorum size, such as R or PW, that the request sets for itself but the target system doesn't offer. Records
/// each one in `incompatibilities`.
fn levels(
    asked: &mut Invocation,
    rules: Option<&Rules>,
    n: u8,
    incompatibilities: &mut Vec<Incompatibility>,
) {
    let counts = match asked.operation {
        ClientOp::Get { .. } => [QuorumCount::R, QuorumCount::Pr, QuorumCount::Dw],
        _ => [QuorumCount::W, QuorumCount::Pw, QuorumCount::Dw],
    };
    let needed = &mut asked.needed;
    let levels = [&mut needed.answers, &mut needed.primaries, &mut needed.stored];
    for (count, level) in counts.into_iter().zip(levels) {
        let dropped =
            level.take_if(|level: &mut Level| rules.is_some_and(|it| !it.offers(count, *level, n)));
        incompatibilities.extend(dropped.map(|level| Incompatibility::Count(count, level)));
    }
}

/// Gives an initial value a vector clock instead of a timestamp, or the reverse, and keeps the order among the initial
/// values. Returns an incompatibility if the conversion affects how the value ranks against the others.
pub(super) fn seed(seed: &mut Seed, step: &RecordedStep, world: &World) -> Option<Incompatibility> {
    let policy = &world.cluster().policy;
    let Basis::Seeds(seeds) = &step.origin.basis else { return None };
    let seeds = seeds.iter();
    if policy.has_clocks() && seed.clock.is_empty() {
        let older = seeds.filter(|other| other.timestamp_us < seed.timestamp_us).count();
        let writer = world.names().actors.iter().position(|name| **name == *Seed::WRITER)?;
        let dot = Dot { actor: Actor::Named(narrow(writer)), counter: older as u64 + 1 };
        seed.clock.learn(dot, SimTime::ZERO);
        seed.dot = Some(dot);
        return (older > 0).then_some(Incompatibility::SeedTimestamp);
    }
    if policy.has_clocks() || seed.clock.is_empty() {
        return None;
    }
    let has_rivals = seeds.filter(|other| other.clock != seed.clock).count() > 0;
    if has_rivals && seed.timestamp_us == Seed::OLDEST_US {
        let counters = seed.clock.entries().iter().map(|entry| entry.counter);
        let writes = counters.fold(0, u64::saturating_add);
        seed.timestamp_us = SEEDS_FROM_US.saturating_add_unsigned(writes).min(-1);
    }
    (seed.clock, seed.dot) = (VectorClock::new(), None);
    has_rivals.then_some(Incompatibility::SeedClock)
}
