//! The claims of an explanation.

use super::{Claims, has_answered, has_stored, holds, notes};
use quorumscope::check::why::{Fact, Inquiry, Obstacle, Question, Setting, Step};
use quorumscope::dynamo::ids::{Endpoint, NodeId, OpId};
use quorumscope::dynamo::note::Note;
use quorumscope::sim::history::History;
use quorumscope::sim::trace::TraceKind;
use quorumscope::sim::world::{Health, World};
use quorumscope::text::why::Wording;

pub fn check_explanation(place: &str, history: &History, inquiry: &Inquiry, claims: &mut Claims) {
    let words = Wording { names: history.world().names(), ledger: inquiry.ledger() };
    let run = Run { history, inquiry, now: history.world().trace_length() };
    let mut texts = vec![words.question(inquiry.question(), inquiry.answer())];
    for step in inquiry.steps().unwrap() {
        texts.push(words.step(step));
        if let Some(is_true) = run.judge(step) {
            claims.check((&step.fact).into(), is_true, place, &words.step(step));
        }
    }
    if let Some(setting) = inquiry.setting() {
        texts.push(words.setting(&setting));
        claims.check("setting", run.judge_setting(&setting), place, &words.setting(&setting));
    }
    for text in texts {
        claims.check_words(history, place, &text);
    }
}

struct Run<'a> {
    history: &'a History,
    inquiry: &'a Inquiry,
    now: u32,
}

fn is(world: &World, end: Endpoint, health: Health) -> bool {
    world.hosts().iter().any(|host| end == host.node.id().into() && host.health == health)
}

fn is_cut(world: &World, one: Endpoint, other: Endpoint) -> bool {
    world.faults().blocks(one, other) || world.faults().blocks(other, one)
}

impl Run<'_> {
    /// A step joins places that had the same fault at different times. It carries the time of the first.
    fn had_fault(&self, step: &Step, has: impl Fn(&World, Endpoint) -> bool) -> bool {
        let then = self.history.world_with_events(step.event + 1);
        let ever = |end: Endpoint| {
            let mut commands = self.history.commands().iter();
            has(&then, end) || commands.any(|logged| has(&self.history.world_at(logged.after), end))
        };
        step.places.iter().any(|end| has(&then, *end)) && step.places.iter().all(|end| ever(*end))
    }

    /// Returns `None` for a fact that says nothing about who had what, was down, or answered.
    fn judge(&self, step: &Step) -> Option<bool> {
        let (history, asked, write) =
            (self.history, self.inquiry.question().op(), self.inquiry.write());
        let all = |fits: &dyn Fn(NodeId) -> bool| {
            step.places.iter().all(|end| matches!(end, Endpoint::Node(node) if fits(*node)))
        };
        let version = |op: OpId| self.inquiry.ledger().get(op)?.written.clone();
        let then = || history.world_with_events(step.event + 1);
        Some(match step.fact {
            Fact::Unreached { peer, obstacle, .. } => match obstacle {
                Obstacle::Down => self.had_fault(step, |world, end| is(world, end, Health::Down)),
                Obstacle::Paused => {
                    self.had_fault(step, |world, end| is(world, end, Health::Paused))
                }
                Obstacle::PeerDown => is(&then(), peer, Health::Down),
                Obstacle::PeerPaused => is(&then(), peer, Health::Paused),
                Obstacle::Partition => self.had_fault(step, |world, end| is_cut(world, peer, end)),
                _ => return None,
            },
            Fact::LeaderOut(_) => all(&|node| !is(&then(), node.into(), Health::Up)),
            Fact::Stored { .. } | Fact::KeptAnyway => {
                all(&|node| has_stored(history, node, asked.unwrap(), self.now))
            }
            Fact::Answered { .. }
            | Fact::NoOverlap { .. }
            | Fact::FromLeader { .. }
            | Fact::FromFollower { .. }
            | Fact::Confirmed { .. } => {
                all(&|node| has_answered(history, node, asked.unwrap(), step.event))
            }
            Fact::OlderTimestamp { write, winner } => {
                // A request that was coordinated twice can have two timestamps.
                self.timestamps(write).min()? <= self.timestamps(winner).max()?
                    && all(&|node| has_stored(history, node, winner, self.now))
            }
            Fact::Concurrent { write, other } => !version(write)?.has_seen(&*version(other)?),
            Fact::EmptyStandIn | Fact::NotSent => {
                let write = write?;
                all(&|node| !self.was_delivered(node, write, step.event))
            }
            Fact::PromotedWithout(write) => all(&|node| {
                let world = then();
                let node = world.node(node).unwrap();
                node.leads() && !node.store().own().any(|(_, copy)| holds(copy, write))
            }),
            Fact::Hinted { .. } => all(&|holder| {
                notes(history, self.now).any(|(node, note)| match note {
                    Note::Stored { op, replica, .. } => {
                        node == holder && replica.is_stand_in() && op.is_some()
                    }
                    Note::Hint { op, .. } => node == holder && op.is_some(),
                    _ => false,
                })
            }),
            Fact::Purged => all(&|holder| {
                notes(history, self.now).any(|(node, note)| {
                    node == holder && matches!(note, Note::Purged { .. } | Note::Reaped { .. })
                })
            }),
            _ => return None,
        })
    }

    fn timestamps(&self, write: OpId) -> impl Iterator<Item = i64> {
        let copies = notes(self.history, self.now).filter_map(move |(_, note)| match note {
            Note::Coordinates { request, writes, .. } if request.op == write => writes.as_ref(),
            _ => None,
        });
        copies.flat_map(|copy| &copy.siblings).map(|version| version.timestamp_us)
    }

    fn was_delivered(&self, node: NodeId, write: OpId, until: u32) -> bool {
        self.history.trace().iter().take_while(|event| event.number < until).any(|event| {
            matches!(&event.kind, TraceKind::Delivered(flight) if flight.envelope.to == node.into()
                && flight.envelope.message.kind().role() != quorumscope::dynamo::message::MessageRole::Reply
                && flight.envelope.message.record().is_some_and(|copy| holds(copy, write)))
        })
    }

    /// The setting must hold at one moment: now, or while the request in question was open.
    fn judge_setting(&self, setting: &Setting) -> bool {
        let fits = |world: &World| {
            let (cluster, from) = (world.cluster(), setting.viewpoint.map(Endpoint::Node));
            let mut replicas =
                cluster.view.ring.primaries(self.inquiry.key().unwrap(), cluster.policy.quorum.n);
            replicas.sort();
            replicas == setting.replicas
                && setting.down.iter().all(|node| is(world, (*node).into(), Health::Down))
                && setting.paused.iter().all(|node| is(world, (*node).into(), Health::Paused))
                && setting.cut_off.iter().all(|node| is_cut(world, from.unwrap(), (*node).into()))
        };
        let Question::Reply(op) = self.inquiry.question() else {
            return fits(self.history.world());
        };
        let request = self.inquiry.ledger().get(op).unwrap();
        let open = request.invoked_event..=request.completed_event.unwrap_or(self.now - 1);
        open.rev().any(|event| fits(&self.history.world_with_events(event + 1)))
    }
}
