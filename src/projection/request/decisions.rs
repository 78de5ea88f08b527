//! Shows a transaction's current round trip in the request inspector.

use super::{Coordinated, RequestView};
use crate::depiction::ReplicaAnswer;
use crate::depiction::conditions::Undecided;
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Part;
use crate::dynamo::note::DecisionStep;
use crate::dynamo::quorum::plan::Replica;
use crate::time::SimTime;

impl RequestView<'_> {
    pub(super) fn take_decision(&mut self, at: SimTime, node: NodeId, step: &DecisionStep) {
        match step {
            DecisionStep::Begins { phase, asked, needed, .. } => {
                self.coordinations.retain(|one| one.node != node || one.phase.is_none());
                let mut begun = Coordinated::new(node, Part::Request, *needed);
                begun.phase = Some(*phase);
                begun.ask(&Vec::from_iter(asked.iter().copied().map(Replica::own)), at);
                self.coordinations.push(begun);
            }
            DecisionStep::Counts { from, filled } => {
                if let Some(one) = self.by(node)
                    && let Some(phase) = one.phase
                {
                    one.filled = *filled;
                    one.in_quorum.push(Replica::own(*from));
                    one.answer(Replica::own(*from), true, |asked| {
                        ReplicaAnswer::Agreed(phase, at.since(asked).as_us())
                    });
                }
            }
            DecisionStep::Rejected { from, .. } => {
                if let Some(one) = self.by(node) {
                    one.answer(Replica::own(*from), true, |_| ReplicaAnswer::Rejected);
                }
            }
            DecisionStep::LeavesQueue => self.undecided = Some(Undecided::Queued),
            _ => {}
        }
    }
}
