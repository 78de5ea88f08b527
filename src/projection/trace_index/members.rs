//! Logs membership changes.

use super::notes::names;
use super::{EventContext, TraceIndex};
use crate::dynamo::ids::NodeId;
use crate::dynamo::note::Note;
use crate::scene::{Importance, LandmarkKind};
use crate::sim::command::Command;
use crate::text::log;

impl TraceIndex {
    /// Logs a join, leave or replace command and ignores any other.
    pub(super) fn on_change(&mut self, context: &EventContext<'_>, command: &Command) {
        let text = match command {
            Command::Join(names) => {
                self.outages.resize_with(self.outages.len() + names.len(), Vec::new);
                log::joins(names)
            }
            Command::Replace(node, name) => {
                self.outages.push(Vec::new());
                log::replaces(context.node(*node), name)
            }
            Command::Leave(nodes) if nodes.iter().all(|node| self.is_down(*node)) => {
                log::is_removed(&context.nodes(nodes))
            }
            Command::Leave(nodes) => log::leaves(&context.nodes(nodes)),
            _ => return,
        };
        self.changes.extend(match command {
            Command::Join(names) => Some(log::has_joined(names)),
            Command::Replace(node, _) => Some(log::was_replaced(context.node(*node))),
            Command::Leave(nodes) => Some(log::has_left(&context.nodes(nodes))),
            _ => None,
        });
        self.push_landmark(context, Importance::Outcome, LandmarkKind::Members, text);
    }

    /// Logs a note about a membership change and ignores any other.
    pub(super) fn on_members(&mut self, context: &EventContext<'_>, node: NodeId, note: &Note) {
        let name = context.node(node);
        let (importance, text) = match note {
            Note::GoesOn { op, asked, filled, needed, .. } => {
                let Some(operation) = self.operations.get_mut(op) else { return };
                let (filled, needed) = (*filled, *needed);
                operation.tally = log::Tally { filled, needed, mends: false, ..operation.tally };
                let Some(named) = self.attach_event(context, *op) else { return };
                let asked = names(context, asked.iter());
                (Importance::Step, log::goes_on(name, named.ask, &asked, named.tally))
            }
            Note::Moved { key, to } => {
                let text = log::moved(name, context.names.key(*key), context.node(*to));
                self.last_move = Some(text.clone());
                (Importance::Step, text)
            }
            Note::MovesDone(_) => (Importance::Detail, log::moves_done(name)),
            Note::Forgot { key, .. } => {
                (Importance::Detail, log::forgot(name, context.names.key(*key)))
            }
            Note::LearnsRing { version, is_settled } => {
                (Importance::Detail, log::learns_ring(name, version.0, *is_settled))
            }
            Note::ChangeWaits(nodes) => {
                (Importance::Outcome, log::change_waits(&context.nodes(nodes)))
            }
            Note::RingChanged { is_settled, .. } => {
                let text = match (self.changes.len(), self.last_move.take()) {
                    (1, _) if *is_settled => self.changes.remove(0),
                    (_, Some(moved)) => format!("{moved} {}", log::ring_changed(*is_settled)),
                    _ => log::ring_changed(*is_settled).to_owned(),
                };
                return self.push_landmark(
                    context,
                    Importance::Outcome,
                    LandmarkKind::Members,
                    text,
                );
            }
            _ => return,
        };
        self.push_line(context, importance, text);
    }
}
