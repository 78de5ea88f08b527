//! Checks who answered, how many were needed, and what stopped a message.

use super::witness::{Witness, stored};
use crate::check::why::{Cargo, Obstacle};
use crate::dynamo::ids::{Endpoint, NodeId, OpId};
use crate::dynamo::note::{Note, Reason};
use crate::dynamo::quorum::level::Shortfall;
use crate::dynamo::version::Record;
use crate::sim::flight::Loss;
use crate::sim::trace::TraceKind;
use crate::sim::world::Health;

impl Witness<'_> {
    /// Returns a `Witness` for the moment when `request` first met its quorum. It's placed at the coordinator, at that
    /// trace event.
    pub fn decider(self, request: OpId) -> Option<Self> {
        let &(event, node, _) = self
            .run
            .notes
            .iter()
            .find(|it| matches!(it.2, Note::QuorumMet { op, .. } if *op == request))?;
        Some(self.at(event).on(node))
    }

    /// Returns true if this coordinator has received `from`'s answer to `request`. A follower that got the write from the
    /// log also counts.
    pub fn has_heard(self, request: OpId, from: Endpoint) -> bool {
        let has_taken = |copy: &Record| {
            copy.taken.iter().flat_map(|all| all.iter()).any(|it| it.split_attempt().0 == request)
        };
        from == self.place
            || self
                .run
                .delivered(request, self.event)
                .any(|it| (it.from, it.to) == (from, self.place))
            || self.on(from).notes().filter_map(stored).any(|(_, copy)| has_taken(copy))
    }

    /// Returns true if this node's answer counted toward the quorum of the request being explained.
    pub fn has_answered(self) -> Option<bool> {
        Some(self.decider(self.asked()?)?.has_heard(self.asked()?, self.place))
    }

    /// Returns how many answers a request needed when it succeeded.
    pub fn quorum(self, request: OpId) -> Option<u8> {
        let decider = self.decider(request)?;
        let world = decider.world();
        let work = world
            .node(decider.node()?)?
            .work()
            .get(&request)
            .filter(|it| !it.part.is_read_of_delete());
        // A coordinator forgets a request once everybody has answered.
        work.map(|it| it.progress().0).or_else(|| {
            decider.notes().rev().find_map(|note| match note {
                Note::Coordinates { request: it, needed, .. } if it.op == request => Some(*needed),
                Note::GoesOn { op, needed, .. } | Note::SettlesFor { op, needed }
                    if *op == request =>
                {
                    Some(*needed)
                }
                _ => None,
            })
        })
    }

    /// Checks that the reason given by this step of the explanation is true: who was suspected, who answered, or which
    /// node was down.
    pub fn reason_holds(self) -> bool {
        let seems_down =
            |node: &NodeId| self.node() != Some(*node) && self.suspects(*node) == Some(true);
        match self.step.reason() {
            Some(Reason::Believed(roll)) => {
                roll.absent.iter().all(seems_down) && !roll.present.iter().any(seems_down)
            }
            Some(Reason::Heard(roll)) => {
                roll.present.iter().all(|node| self.has_heard(roll.op, (*node).into()))
            }
            Some(Reason::Down(node)) => self.on(*node).is(Health::Down),
            Some(Reason::TombstoneExpired) | None => true,
        }
    }

    /// Returns the request that this node gave up on at this event. The tuple is (request, answers received, answers
    /// needed, reason).
    pub fn failure(self) -> Option<(OpId, u8, u8, Shortfall)> {
        match *self.note().filter(|_| self.reason_holds())? {
            Note::QuorumFailed { op, filled, needed, shortfall, .. } => {
                Some((op, filled, needed, shortfall))
            }
            Note::NoTerm { op } => Some((op, 0, 0, Shortfall::Majority)),
            _ => None,
        }
    }

    pub fn is_unreached(self, peer: Endpoint, cargo: Cargo, obstacle: Obstacle) -> Option<bool> {
        let route = if cargo == Cargo::Answer { (self.place, peer) } else { (peer, self.place) };
        let record = self.record();
        let on_route = record
            .and_then(|it| it.flight())
            .filter(|it| (it.envelope.from, it.envelope.to) == route);
        let loss = on_route.and_then(|flight| match record?.kind {
            TraceKind::Lost(_, loss) => Some(loss),
            _ => flight.drop_reason,
        });
        let world = self.world();
        let is_one_way = !matches!(cargo, Cargo::Request);
        let is_cut = world.faults().blocks(route.0, route.1)
            || !is_one_way && world.faults().blocks(route.1, route.0);
        let is_right = match obstacle {
            Obstacle::Down => self.is(Health::Down),
            Obstacle::Paused => self.is(Health::Paused),
            Obstacle::PeerDown => self.on(peer).is(Health::Down),
            Obstacle::PeerPaused => self.on(peer).is(Health::Paused),
            Obstacle::Partition => loss == Some(Loss::Partition) || is_cut && loss.is_none(),
            Obstacle::Lost => matches!(loss?, Loss::Chance | Loss::Dropped),
            Obstacle::Late => {
                loss.is_none()
                    && world
                        .messages()
                        .any(|it| Some(it.id) == on_route.map(|own| own.id) && it.ends_at.is_some())
            }
            Obstacle::Held => on_route?.ends_at.is_none(),
            Obstacle::Suspected => self.on(peer).suspects(self.node()?)?,
        };
        // Only the sentences about a first copy say that the place missed the write.
        Some(
            is_right
                && (cargo == Cargo::Hint || self.step.write.is_none_or(|write| self.lacks(write))),
        )
    }
}
