//! A replica's part in Paxos.

use super::{Effects, Env, Node};
use crate::dynamo::ids::Endpoint;
use crate::dynamo::message::Message;
use crate::dynamo::note::DecisionStep;
use crate::dynamo::paxos::{Claim, PaxosMessage, PaxosStep, Proposal};
use crate::dynamo::quorum::plan::Replica;
use std::rc::Rc;

impl Node {
    #[cold]
    pub(super) fn on_paxos_message(
        &mut self,
        env: Env<'_>,
        from: Endpoint,
        message: &PaxosMessage,
        effects: &mut Effects,
    ) {
        let &PaxosMessage { op, key, ballot, ref step } = message;
        let step = match step {
            PaxosStep::Prepare => {
                PaxosStep::Prepared(self.store.acceptor_mut(key.id).prepare(Claim { ballot, op }))
            }
            PaxosStep::Read { cells, clock_us, version } => {
                let own = Replica::own(self.id);
                if self.view.refuses_read(self.id, key, env.cluster.policy.quorum.n, *version) {
                    return self.refuse_old(from, None, key, own, effects);
                }
                PaxosStep::Copy(self.read(env, key, own, cells.as_ref(), *clock_us))
            }
            PaxosStep::Propose(update) => {
                let proposal = Proposal { ballot, update: update.clone() };
                let Some(answer) = self.store.acceptor_mut(key.id).propose(op, proposal) else {
                    return;
                };
                if answer.is_ok() {
                    effects.decides(op, DecisionStep::Accepts { update: update.clone() });
                }
                PaxosStep::Proposed(answer)
            }
            PaxosStep::Prepared(_) | PaxosStep::Copy(_) | PaxosStep::Proposed(_) => {
                if let Endpoint::Node(replica) = from {
                    self.on_paxos_answer(env, replica, message, effects);
                }
                return;
            }
        };
        effects.send(
            self.id,
            from,
            Message::Paxos(Rc::new(PaxosMessage { op, key, ballot, step })),
        );
    }
}
