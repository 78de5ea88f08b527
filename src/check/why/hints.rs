//! The facts about a write that was kept for a replica: as a hint, or in a leader's log.

use super::candidates::{Candidate, Candidates};
use super::question::hint;
use super::{Cargo, Change, Fact, Obstacle, Rule};
use crate::dynamo::ids::{NodeId, by_number};
use crate::dynamo::message::MessageKind;
use crate::dynamo::note::{HintFate, Note};
use crate::sim::flight::Flight;
use crate::sim::ledger::OpRecord;
use std::rc::Rc;

impl Candidates<'_> {
    /// Adds the facts that explain why `node` received `write` neither directly nor through a hint.
    pub fn explain_non_delivery(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        self.explain_first_copy(node, write, until);
        // A leader's log says nothing new about a write that is simply slow.
        let is_slow = |it: &&Candidate| {
            matches!(
                it.step.fact,
                Fact::Unreached { obstacle: Obstacle::Late | Obstacle::Held, .. } | Fact::Deferred
            )
        };
        if self.policy.has_leaders()
            && self.list.iter().filter(is_slow).any(|it| it.step.places.contains(&node.into()))
        {
            return;
        }
        self.add_missing_rule(Rule::Hints, until - 1, node);
        self.add_hint(node, write, until);
        if let Some((since, holder, HintFate::Kept)) = self.hint_for(node, write, until) {
            self.explain_waiting_hint(holder, node, write, since..until);
        }
    }

    fn explain_waiting_hint(
        &mut self,
        holder: NodeId,
        target: NodeId,
        write: &OpRecord,
        span: std::ops::Range<u32>,
    ) {
        let (since, until) = (span.start, span.end);
        let dropped = self.notes(span).find_map(|(event, by, note)| match *note {
            Note::Hint {
                key,
                target: of,
                fate: fate @ (HintFate::Expired | HintFate::TooLate),
                ..
            } => ((key, of) == (write.key, target)).then_some((event, by, fate)),
            _ => None,
        });
        let is_hint = |flight: &&Rc<Flight>| flight.envelope.message.kind() == MessageKind::Handoff;
        let last = self.copies(target, write, until).rfind(is_hint);
        let blockage = self.fault(holder.into(), target.into(), Cargo::Hint, until - 1);
        let blockage = blockage.or_else(|| self.undelivered(last?, Cargo::Hint, until));
        if let Some((event, by, fate)) = dropped {
            let test = Change::Rule(Rule::KeepTombstones);
            self.add(event, by, Fact::HintDropped { target, fate }, [test]);
        } else if let Some(event) = self.removal(holder, write, since, until) {
            self.add_removal(holder, write, event, until);
        } else {
            match blockage {
                // A fault that stopped the copy and still stops the hint is told once.
                Some(blockage) if self.is_told(&blockage) => {}
                Some(blockage) => self.add_blockage(blockage),
                None if last.is_some() || !self.keeps_hint(holder, target, until) => {}
                None => _ = self.add(until - 1, holder, Fact::HintWaits { target }, []),
            }
        }
    }

    fn keeps_hint(&self, holder: NodeId, target: NodeId, until: u32) -> bool {
        let world = self.history.world_with_events(until);
        self.run.key.is_some_and(|key| hint(&world, holder, target, key).is_some())
    }

    /// Finds what happened to the hint of `write` for `node`. Returns (trace event, node that kept or refused the hint, the
    /// hint's fate).
    pub fn hint_for(
        &self,
        node: NodeId,
        write: &OpRecord,
        until: u32,
    ) -> Option<(u32, NodeId, HintFate)> {
        let fate = |note: &Note| match *note {
            Note::Stored { op, replica, .. } if replica.is_stand_in() => {
                ((op, replica.primary) == (Some(write.op), node)).then_some(HintFate::Kept)
            }
            Note::Hint { op, target, fate, .. } => {
                ((op, target) == (Some(write.op), node)).then_some(fate)
            }
            _ => None,
        };
        let mut notes = self.notes(write.invoked_event..until);
        notes.find_map(|(event, by, note)| Some((event, by, fate(note)?)))
    }

    /// Adds an explanation step that says `holder` stored no hint for `target`. If a write's coordinator skipped several
    /// hints, they share one step.
    fn add_skipped_hint(&mut self, event: u32, holder: NodeId, target: NodeId) {
        let (write, places) = (self.followed, [holder.into()]);
        let steps = self.list.iter_mut().map(|it| &mut it.step);
        let mut own = steps.filter(|it| it.write == write && it.places == places);
        if let Some((_, all)) = own.find_map(|it| it.unhinted.as_mut()) {
            *all = by_number([&all[..], &[target]].concat());
            all.dedup();
            return;
        }
        let window = self.history.world_with_events(event).cluster().policy.hint_window();
        let fact = Fact::HintDropped { target, fate: HintFate::Refused };
        let added = self.add(event, holder, fact, [Change::Rule(Rule::NoHintWindow)]);
        added.step.unhinted = window.map(|window| (window, vec![target]));
    }

    /// Adds the facts that explain why a failed write at level ANY left no hint. One hint would have made the write
    /// succeed.
    pub fn add_missing_hints(&mut self, write: &OpRecord, coordinator: NodeId, until: u32) {
        self.followed = Some(write.op);
        for node in self.replicas(until) {
            self.add_missing_rule(Rule::Hints, until - 1, node);
            if self
                .hint_for(node, write, self.end)
                .is_some_and(|it| (it.1, it.2) == (coordinator, HintFate::Refused))
            {
                self.add_hint(node, write, self.end);
            }
        }
    }

    pub fn add_hint(&mut self, node: NodeId, write: &OpRecord, until: u32) {
        let Some((event, holder, fate)) = self.hint_for(node, write, until) else { return };
        self.followed = Some(write.op);
        if fate == HintFate::Refused {
            return self.add_skipped_hint(event, holder, node);
        }
        // All hints of a write share one step.
        let mut all = vec![node];
        for known in self.list.iter_mut().filter(|it| it.step.write == Some(write.op)) {
            if let Fact::Hinted { targets } = &mut known.step.fact {
                *targets = by_number([&targets[..], &[node]].concat());
                all.clone_from(targets);
            }
        }
        let test = self.could_switch_on(Rule::Strict).then_some(Change::Rule(Rule::Strict));
        self.add(event, holder, Fact::Hinted { targets: all }, test);
    }
}
