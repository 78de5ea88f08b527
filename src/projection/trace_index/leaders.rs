//! Logs promotions, elections and what leaders and followers do with writes.

use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::depiction::{CardTone, Importance};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::{Note, Reason};
use crate::text::log;

impl TraceIndex {
    pub(super) fn on_leadership(&mut self, context: &EventContext<'_>, by: NodeId, note: &Note) {
        let node = context.node(by);
        let (importance, text) = match note {
            Note::Leads { .. } => (Importance::Outcome, log::leads(node)),
            Note::StepsDown { .. } => (Importance::Outcome, log::steps_down(node)),
            Note::DiscardsLog { leader, dropped } => {
                (Importance::Outcome, log::discards_log(node, context.node(*leader), *dropped))
            }
            Note::Follows { leader, .. } if *leader == by => {
                (Importance::Outcome, log::leads_on(node))
            }
            Note::Follows { leader, .. } => {
                (Importance::Outcome, log::follows(node, context.node(*leader), 0))
            }
            Note::Detaches { leader, writes } => {
                (Importance::Outcome, log::detaches(node, context.node(*leader), *writes))
            }
            Note::SemiSync { is_on: true } => {
                self.unwaiting.remove(&by);
                (Importance::Outcome, log::semi_sync_on(node))
            }
            Note::SemiSync { is_on: false } => {
                self.unwaiting.insert(by);
                let text = match context.of().reason.as_deref() {
                    Some(Reason::Heard(roll)) => log::stops_waiting(context.names, node, roll),
                    _ => log::semi_sync_off(node, self.policy.semi_sync_timeout),
                };
                (Importance::Outcome, text)
            }
            Note::SettlesFor { op, needed } => {
                if let Some(operation) = self.operations.get_mut(op) {
                    operation.tally.needed = *needed;
                }
                self.attach_event(context, *op);
                return;
            }
            Note::Ignores { key, from } => {
                let (key, from) = (context.names.key(*key), context.node(*from));
                (Importance::Step, log::ignores(node, key, from))
            }
            Note::Defers { op, key, missing } => {
                if let Some(op) = op {
                    self.attach_event(context, *op);
                }
                let (key, missing) = (context.names.key(*key), context.names.key(*missing));
                (Importance::Step, log::defers(node, key, missing))
            }
            _ => return self.on_term(context, by, note),
        };
        self.push_line(context, importance, text);
        match *note {
            Note::Leads { .. } => self.pin(Subject::Standing(by), CardTone::Idle),
            Note::Detaches { leader, .. } => {
                self.pin(Subject::Divergence { node: by, leader }, CardTone::Warning)
            }
            Note::Ignores { from, .. } => {
                self.set_subject(Subject::Divergence { node: from, leader: by });
            }
            Note::DiscardsLog { .. } => self.pin(Subject::Loss(by), CardTone::Warning),
            _ => {}
        }
    }

    fn on_term(&mut self, context: &EventContext<'_>, by: NodeId, note: &Note) {
        let node = context.node(by);
        let (importance, text) = match note {
            Note::TakesOver { key, term } => {
                (Importance::Step, log::takes_over(node, context.names.key(*key), term.number))
            }
            Note::LeadsKey { key, term } => {
                (Importance::Outcome, log::leads_key(node, context.names.key(*key), term.number))
            }
            Note::Deposed { key, term } => {
                let (key, leader) = (context.names.key(*key), context.node(term.leader));
                (Importance::Outcome, log::deposed(node, key, term.number, leader))
            }
            Note::BeginsAnew { key } => {
                (Importance::Step, log::begins_anew(node, context.names.key(*key)))
            }
            Note::Withholds { op, key } => {
                self.attach_event(context, *op);
                (Importance::Step, log::withholds(node, context.names.key(*key)))
            }
            Note::Shows { op, .. } => {
                let Some(named) = self.attach_event(context, *op) else { return };
                (Importance::Outcome, log::shows(node, named.ask))
            }
            _ => return self.on_members(context, by, note),
        };
        self.push_line(context, importance, text);
    }
}
