//! Logs membership changes.

use super::notes::names;
use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::checked::narrow;
use crate::depiction::{CardTone, Importance, LandmarkKind};
use crate::dynamo::ids::{KeyId, NodeId};
use crate::dynamo::membership::RingVersion;
use crate::dynamo::note::Note;
use crate::dynamo::policy::Topology;
use crate::limits::KEYS_NAMED_MAX;
use crate::sim::command::Command;
use crate::text::log;
use std::collections::BTreeMap;

#[derive(Debug, Default)]
pub struct MemberChanges {
    /// The log text for the end of each pending membership change. If several changes overlap, the log shows a generic line
    /// instead.
    endings: Vec<String>,
    /// The node whose join was canceled. It's cleared once the ring has settled without that node.
    dropped: Option<NodeId>,
    /// The log line for the last key that the current membership change moved.
    last_move: Option<String>,
    /// Each membership command's trace event, and the node that it adds or removes.
    commands: Vec<(u32, NodeId)>,
    /// Each move of a key to a new replica: the trace event of its arrival, the key and the replica.
    moves: Vec<(u32, KeyId, NodeId)>,
    /// The newest ring version that any node has made or learned.
    version: RingVersion,
    /// How many keys each node has handed to each other node since the last summary in the log.
    handed: BTreeMap<NodeId, BTreeMap<NodeId, usize>>,
}

impl MemberChanges {
    /// Returns the node that received `key` in the last membership change before the trace event `happened`. If the key
    /// didn't move, returns the node that joined or left.
    pub fn subject(&self, key: KeyId, happened: u32) -> Option<NodeId> {
        let (since, node) = *self.commands.iter().rfind(|(event, _)| *event < happened)?;
        let recent = self.moves.iter().rev().take_while(|(event, ..)| *event > since);
        let mut moves = recent.filter(|(event, of, _)| *event < happened && *of == key);
        Some(moves.next().map_or(node, |(.., to)| *to))
    }
}

impl TraceIndex {
    fn has_ring(&self) -> bool {
        self.policy.topology != Topology::SingleLeader
    }

    fn has_many_keys(&self) -> bool {
        self.versions.len() > KEYS_NAMED_MAX
    }

    /// Logs a join, leave or replace command and ignores any other.
    pub(super) fn on_change(&mut self, context: &EventContext<'_>, command: &Command) {
        let next = NodeId(narrow(self.outages.len()));
        let (node, text, ending) = match command {
            Command::Join(names) => {
                self.outages.resize_with(self.outages.len() + names.len(), Vec::new);
                let text =
                    if self.has_ring() { log::joins(names) } else { log::join_as_followers(names) };
                (Some(next), context.with_racks(text, next, names.len()), log::has_joined(names))
            }
            Command::Replace(node, name) => {
                self.outages.push(Vec::new());
                let old = context.node(*node);
                (Some(next), log::replaces(old, name), log::was_replaced(old))
            }
            Command::Leave(nodes) => {
                let (names, are_down) =
                    (context.nodes(nodes), nodes.iter().all(|node| self.is_down(*node)));
                let text = match (self.has_ring(), are_down) {
                    (false, _) => log::leave_followers(&names),
                    (true, true) => log::is_removed(&names),
                    (true, false) => log::leaves(&names),
                };
                (nodes.first().copied(), text, log::has_left(&names))
            }
            _ => return,
        };
        let node = node.filter(|node| usize::from(node.0) < context.names.nodes.len());
        if self.members.endings.is_empty() {
            // Stray copies that moved between two changes belong to neither.
            self.members.handed.clear();
        }
        self.members.endings.push(ending);
        self.members.commands.extend(node.map(|node| (context.event, node)));
        self.push_landmark(context, Importance::Outcome, LandmarkKind::Members, text);
        self.set_subject(Subject::Members);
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
                let text =
                    log::goes_on(name, named.ask, &names(context, asked.iter()), named.tally);
                return self.push_line(context, Importance::Step, text);
            }
            Note::Moved { key, to } => self.on_moved(context, node, *key, *to),
            Note::MovesDone(_) => match self.members.handed.remove(&node) {
                Some(handed) => {
                    let heirs: Vec<_> = handed.keys().map(|heir| context.node(*heir)).collect();
                    (Importance::Step, log::moved_many(name, handed.values().sum(), &heirs))
                }
                None => (Importance::Detail, log::moves_done(name)),
            },
            Note::Forgot { key, .. } => {
                (Importance::Detail, log::forgot(name, context.names.key(*key)))
            }
            Note::KeepsLeftover { key } => {
                (Importance::Detail, log::keeps_leftover(name, context.names.key(*key)))
            }
            Note::ServesLeftover { key } => {
                (Importance::Detail, log::serves_leftover(name, context.names.key(*key)))
            }
            Note::DropsJoiner(joiner) => {
                self.members.dropped = Some(*joiner);
                let text = log::drops_joiner(name, context.node(*joiner));
                self.push_line(context, Importance::Outcome, text);
                return self.pin(Subject::Members, CardTone::Idle);
            }
            Note::LearnsRing { .. } if !self.has_ring() => {
                (Importance::Detail, log::learns_members(name))
            }
            Note::LearnsRing { version, is_settled } => {
                // When several nodes finish at once, a change ends where their views merge.
                let is_first = *version > self.members.version;
                self.members.version = self.members.version.max(*version);
                let is_summed_up = self.has_many_keys() || self.members.dropped.is_some();
                if is_first && *is_settled && is_summed_up {
                    return self.on_ring_changed(context, true);
                }
                (Importance::Detail, log::learns_ring(name, version.0, *is_settled))
            }
            Note::ChangeWaits(nodes) => {
                let say = if self.has_ring() { log::change_waits } else { log::members_wait };
                self.push_line(context, Importance::Outcome, say(&context.nodes(nodes)));
                return self.pin(Subject::Members, CardTone::Idle);
            }
            Note::RingChanged { version, is_settled } => {
                if *version <= self.members.version && self.has_many_keys() {
                    return;
                }
                self.members.version = self.members.version.max(*version);
                return self.on_ring_changed(context, *is_settled);
            }
            _ => return,
        };
        self.push_line(context, importance, text);
        self.set_subject(Subject::Members);
    }

    /// Records that `node` moved a key to the node `to`. Returns the log line's importance and text. In a run with many
    /// keys, the line is only a detail, and the move counts toward a summary.
    fn on_moved(
        &mut self,
        context: &EventContext<'_>,
        node: NodeId,
        key: KeyId,
        to: NodeId,
    ) -> (Importance, String) {
        let text = log::moved(context.node(node), context.names.key(key), context.node(to));
        self.members.moves.push((context.event, key, to));
        if self.has_many_keys() {
            *self.members.handed.entry(node).or_default().entry(to).or_default() += 1;
            return (Importance::Detail, text);
        }
        self.members.last_move = Some(text.clone());
        (Importance::Step, text)
    }

    fn on_ring_changed(&mut self, context: &EventContext<'_>, is_settled: bool) {
        self.members.handed.clear();
        let endings =
            if is_settled { std::mem::take(&mut self.members.endings) } else { Vec::new() };
        let dropped = self.members.dropped.take_if(|_| is_settled);
        let text = match (&endings[..], self.members.last_move.take()) {
            _ if !self.has_ring() => log::members_changed(is_settled).to_owned(),
            ([only], _) => only.clone(),
            (_, Some(moved)) => format!("{moved} {}", log::ring_changed(is_settled)),
            _ => log::ring_changed(is_settled).to_owned(),
        };
        let text = dropped.map_or(text, |node| log::settled_without(context.node(node)));
        self.push_landmark(context, Importance::Outcome, LandmarkKind::Members, text);
        match self.handovers.headline.clone() {
            Some(text) => self.pin_again(context.event, Subject::Members, text),
            None => self.pin(Subject::Members, CardTone::Idle),
        }
    }
}
