//! Translates requests and initial values.

use super::{Misfit, Port};
use crate::checked::narrow;
use crate::dynamo::clock::{Actor, Dot, VectorClock};
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::policy::{Policy, QuorumCount, Replacing, Versioning};
use crate::dynamo::quorum::level::{Level, Required};
use crate::sim::command::{ClientOp, Command, Invocation, Seed, WriteContext};
use crate::sim::history::{History, Logged};
use crate::sim::world::World;
use crate::time::SimTime;

/// Where the timestamps of initial values begin, if they come from clocks. Writes get later ones.
const SEEDS_FROM_US: i64 = -1_000_000;

fn has_contexts(policy: &Policy) -> bool {
    matches!(policy.replacing(), Replacing::Seen | Replacing::SeenIfNothingElse)
}

/// Counts the versions in the client's last reply for the key.
fn versions_held(asked: &Invocation, world: &World) -> Option<usize> {
    let client = world.clients().get(usize::from(asked.client.0))?;
    Some(client.held.get(&world.names().find_key(&asked.key)?.id)?.siblings.len())
}

impl Port {
    pub(super) fn request(
        &mut self,
        asked: &mut Invocation,
        step: &Logged,
        [run, other]: [&History; 2],
        misfits: &mut Vec<Misfit>,
    ) -> Result<(), Misfit> {
        let world = other.world();
        let policy = &world.cluster().policy;
        if let ClientOp::Merge(_) = asked.operation {
            // A client that got no siblings has nothing to decide, so it writes nothing.
            let held = |world| versions_held(asked, world).unwrap_or(0).min(2);
            if held(world) < held(&run.world_at(step.after)) {
                return Err(Misfit::NoSiblings);
            }
        }
        if self.has_same_rules() {
            let named = run.named_contexts().source(self.next_op, asked);
            if let ClientOp::Put { context: WriteContext::Given(clock), .. } = &mut asked.operation
            {
                *clock = self.context(clock, &asked.key, named, [run, other]);
            }
            return Ok(());
        }
        Self::intent(asked, policy, misfits);
        self.levels(asked, policy.quorum.n, misfits);
        let has_cells = policy.versioning == Versioning::LastWriteWins;
        let required = Required::of_read(asked.needed, policy);
        match &mut asked.operation {
            ClientOp::Get { contact, cells } => {
                let key = world.names().key_or_unused(&asked.key);
                let replicas = world.cluster().view.ring.primaries(key, policy.quorum.n);
                let is_unfit = |nodes: &mut Vec<NodeId>| {
                    nodes.len() < usize::from(required.answers.max(required.primaries))
                        || nodes.iter().any(|node| !replicas.contains(node))
                };
                misfits.extend(contact.take_if(is_unfit).map(|_| Misfit::Contact));
                misfits.extend(cells.take_if(|_| !has_cells).map(|_| Misfit::Cells));
                return Ok(());
            }
            ClientOp::Put { context, timestamp_us, ttl, .. } => {
                misfits.extend(ttl.take_if(|_| !has_cells).map(|_| Misfit::Ttl));
                let is_ignored = policy.replacing() != Replacing::Older;
                misfits.extend(timestamp_us.take_if(|_| is_ignored).map(|_| Misfit::Timestamp));
                match context {
                    WriteContext::Last => {}
                    WriteContext::Given(clock) if has_contexts(policy) => {
                        *clock = self.context(clock, &asked.key, None, [run, other]);
                    }
                    WriteContext::Given(_) => {
                        *context = WriteContext::Last;
                        misfits.extend(has_contexts(&self.policy).then_some(Misfit::Context));
                    }
                }
            }
            ClientOp::PutIf { ttl, .. } => {
                misfits.extend(ttl.take_if(|_| !has_cells).map(|_| Misfit::Ttl));
            }
            ClientOp::SerialGet { .. } => return Ok(()),
            ClientOp::Update(update) if !policy.offers_type(update.data_type()) => {
                return Err(if update.item().is_some() {
                    Misfit::NoSets
                } else {
                    Misfit::NoCounters
                });
            }
            ClientOp::Merge(_) | ClientOp::Update(_) => {}
        }
        // A client of a single leader knows where writes go.
        let leader = world.newest_leader().filter(|_| self.policy.topology != policy.topology);
        let is_follower = |node: &mut NodeId| leader.is_some_and(|leader| leader != *node);
        // A first choice is no part of the story, so dropping it needs no remark.
        if asked.via.take_if(is_follower).is_some() && !std::mem::take(&mut asked.fails_over) {
            misfits.push(Misfit::NotLeader);
        }
        Ok(())
    }

    /// Turns a conditional put or a serial read into the nearest request that the other system has.
    fn intent(asked: &mut Invocation, policy: &Policy, misfits: &mut Vec<Misfit>) {
        match asked.operation.clone() {
            ClientOp::PutIf { value, ttl, .. } if !policy.checks_conditions() => {
                let (context, timestamp_us) = (WriteContext::Last, None);
                asked.operation = ClientOp::Put { value, context, timestamp_us, ttl };
                misfits.push(Misfit::Condition);
            }
            ClientOp::SerialGet { cells } if !policy.runs_paxos() => {
                asked.operation = ClientOp::Get { contact: None, cells };
                asked.needed.answers = policy.has_leaders().then_some(Level::Leader);
                misfits.push(Misfit::Serial { has_leader: policy.has_leaders() });
            }
            _ => {}
        }
    }

    /// Drops the request's own quorum sizes that the other system doesn't offer.
    fn levels(&self, asked: &mut Invocation, n: u8, misfits: &mut Vec<Misfit>) {
        let counts = match asked.operation {
            ClientOp::Get { .. } | ClientOp::SerialGet { .. } => {
                [QuorumCount::R, QuorumCount::Pr, QuorumCount::Dw]
            }
            _ => [QuorumCount::W, QuorumCount::Pw, QuorumCount::Dw],
        };
        let needed = &mut asked.needed;
        let levels = [&mut needed.answers, &mut needed.primaries, &mut needed.stored];
        for (count, level) in counts.into_iter().zip(levels) {
            let dropped = level.take_if(|level: &mut Level| {
                self.rules.as_ref().is_some_and(|it| !it.offers(count, *level, n))
            });
            misfits.extend(dropped.map(|level| Misfit::Count(count, level)));
        }
    }

    /// Returns the clock of the reply that corresponds to the one that `clock` came from. A blind write stays
    /// blind, and a clock that no reply had stays as it is. `named` is that reply's request, if it's known.
    fn context(
        &mut self,
        clock: &VectorClock,
        key: &str,
        named: Option<OpId>,
        runs: [&History; 2],
    ) -> VectorClock {
        if clock.is_empty() && named.is_none() {
            return VectorClock::new();
        }
        for (ledger, run) in self.ledgers.iter_mut().zip(runs) {
            ledger.catch_up(run.whole_trace());
        }
        let [original, other] = &self.ledgers;
        let key = runs[0].edge_world().names().key_or_unused(key).id;
        let source = original.before(self.next_op).rfind(|op| {
            op.key == key && op.record.as_ref().is_some_and(|record| record.clock == *clock)
        });
        let Some(source) = named.or(source.map(|it| it.op)) else { return clock.clone() };
        let reply = self.op(source).and_then(|op| other.get(op)?.record.as_ref());
        reply.map(|record| record.clock.clone()).unwrap_or_default()
    }

    /// Gives an initial value a clock instead of a timestamp, or the reverse, and keeps the values' order.
    pub(super) fn seed(&self, seed: &mut Seed, run: &History, world: &World) -> Option<Misfit> {
        let policy = &world.cluster().policy;
        let seeds = run.commands().iter().filter_map(|logged| match &*logged.command {
            Command::Seed(other) => Some(other).filter(|other| other.key == seed.key),
            _ => None,
        });
        if policy.has_clocks() && seed.clock.is_empty() {
            let older = seeds.filter(|other| other.timestamp_us < seed.timestamp_us).count();
            let writer = world.names().actors.iter().position(|name| **name == *Seed::WRITER)?;
            let dot = Dot { actor: Actor::Named(narrow(writer)), counter: older as u64 + 1 };
            seed.clock.learn(dot, SimTime::ZERO);
            seed.dot = Some(dot);
            return (older > 0).then_some(Misfit::SeedTimestamp);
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
        has_rivals.then_some(Misfit::SeedClock)
    }
}
