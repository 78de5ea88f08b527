//! Finds the questions that a student who follows the Dynamo paper would answer differently from the engine.
//!
//! In the paper, a client's next put covers its own last one (section 4.4), and a put sends only the new version (4.5).
//! Here a context can't skip a number, and a put sends the coordinator's whole copy, as in Riak.

use super::measure::StoryMeasure;
use super::solve::Measurement;
use crate::check::judge;
use crate::dynamo::clock::{Relation, VectorClock};
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::note::Note;
use crate::dynamo::policy::System;
use crate::dynamo::version::Version;
use crate::sim::command::{ClientOp, Seed, WriteContext};
use crate::sim::ledger::OpRecord;
use crate::sim::trace::{TraceKind, place};
use crate::text::question as words;
use std::rc::Rc;

/// The writes of one key, oldest first, each with the clock that the paper gives it.
struct PaperClocks(Vec<(Rc<Version>, VectorClock)>);

impl PaperClocks {
    fn of(&self, version: &Version) -> VectorClock {
        let own = self.0.iter().find(|it| it.0.origin == version.origin);
        own.map_or_else(|| version.clock(), |it| it.1.clone())
    }

    /// Returns true if the paper's clocks order the two versions as ours do.
    fn agree_on(&self, one: &Version, other: &Version) -> bool {
        self.of(one).relation(&self.of(other)) == one.clock().relation(&other.clock())
    }
}

impl Measurement<'_> {
    /// Fails with the cause if the paper gives `measure` another answer.
    pub(super) fn check_against_paper(&self, measure: &StoryMeasure) -> Result<(), String> {
        if let StoryMeasure::Holders(write) = measure
            && self.write(write)?.expired.is_some_and(|it| it.1 < self.world.trace_length())
        {
            return Err(words::has_expired(&write.name()));
        }
        let policy = &self.world.cluster().policy;
        if !policy.has_clocks() || policy.has_leaders() {
            return Ok(());
        }
        match measure {
            StoryMeasure::Clock(write) => {
                let (version, key) = (self.version(write)?, self.write(write)?.key);
                let entries = self.world.names().clock(&version.clock());
                if entries.iter().any(|it| *it.0 == *Seed::WRITER) {
                    return Err(words::CLOCK_OF_FIRST_VALUE.to_owned());
                }
                require(
                    self.paper_clocks(key).of(version).relation(&version.clock())
                        == Relation::Equal,
                )
            }
            StoryMeasure::Order(one, other) => {
                let clocks = self.paper_clocks(self.write(one)?.key);
                require(clocks.agree_on(self.version(one)?, self.version(other)?))
            }
            StoryMeasure::Read(get) => {
                let get = self.finished(get)?;
                let found = Vec::from_iter(get.record.iter().flat_map(|it| &it.siblings).cloned());
                let holders = Vec::from_iter(get.told_by.iter().map(|it| it.holder));
                self.check_siblings(get.key, &found)?;
                self.check_not_carried(&found, &holders, get.completed_event.unwrap_or_default())
            }
            StoryMeasure::Held(node) => {
                let (node, key) = (super::scope::find_node(node, &self.world)?, self.key()?.id);
                self.check_copy(node, key)
            }
            StoryMeasure::Holders(write) => {
                let write = self.write(write)?;
                let mut holders = write.holders(&self.world).into_iter();
                holders.try_for_each(|node| self.check_copy(node, write.key))
            }
            StoryMeasure::Siblings => {
                let key = self.key()?;
                let whole = judge::whole(&self.world, key);
                whole.map_or(Ok(()), |it| self.check_siblings(key.id, &it.siblings))
            }
            _ => Ok(()),
        }
    }

    fn paper_clocks(&self, key: KeyId) -> PaperClocks {
        let mut clocks = PaperClocks(Vec::new());
        // The requests that were acknowledged. A failed one leaves its client's context as it was.
        let mut earlier: Vec<&OpRecord> = Vec::new();
        for (at, step) in self.solver.played.story.steps().iter().enumerate() {
            let (Some(request), Some(record)) = (step.command.request(), self.solver.record(at))
            else {
                continue;
            };
            if record.key != key {
                continue;
            }
            if let Some(version) = &record.written {
                let mut clock = version.clock();
                for (_, seen) in clocks.0.iter().filter(|it| version.has_seen(&it.0)) {
                    clock.merge(seen);
                }
                let sends_last =
                    matches!(request.operation, ClientOp::Put { context: WriteContext::Last, .. });
                let last = earlier.iter().rfind(|it| {
                    it.client == record.client && it.completed_event < Some(record.invoked_event)
                });
                if let Some(own) = last.and_then(|it| it.written.as_ref()).filter(|_| sends_last) {
                    clock.merge(&clocks.of(own));
                }
                clocks.0.push((Rc::clone(version), clock));
            }
            if record.is_acknowledged() {
                earlier.push(record);
            }
        }
        clocks
    }

    fn check_siblings(&self, key: KeyId, siblings: &[Rc<Version>]) -> Result<(), String> {
        let clocks = self.paper_clocks(key);
        require(siblings.iter().all(|one| siblings.iter().all(|other| clocks.agree_on(one, other))))
    }

    fn check_copy(&self, node: NodeId, key: KeyId) -> Result<(), String> {
        let copies = self.evaluator().copies(node, key);
        let held = Vec::from_iter(copies.iter().flat_map(|it| &it.siblings).cloned());
        self.check_siblings(key, &held)?;
        self.check_not_carried(&held, &[node], self.world.trace_length())
    }

    /// Fails if, before the event `until`, one of `versions` reached `nodes` only inside other puts.
    fn check_not_carried(
        &self,
        versions: &[Rc<Version>],
        nodes: &[NodeId],
        until: u32,
    ) -> Result<(), String> {
        if System::named(self.solver.played.story.preset) != Some(System::Dynamo) {
            return Ok(());
        }
        for write in versions.iter().filter_map(|it| self.solver.ledger.get(it.origin)) {
            let stores =
                write.stores.iter().filter(|it| nodes.contains(&it.node) && it.event < until);
            let mut stores = stores.peekable();
            if stores.peek().is_some() && stores.all(|it| self.is_carried(write.op, it.event)) {
                return Err(words::CAME_ALONG.to_owned());
            }
        }
        Ok(())
    }

    /// Returns true if another put brought the write `op` along, when a node stored it at `event`.
    fn is_carried(&self, op: OpId, event: u32) -> bool {
        let trace = self.solver.run.whole_trace();
        let Some(TraceKind::Noted(_, Note::Stored { op: Some(cause), .. })) =
            trace.get(place(trace, event)).map(|it| &it.kind)
        else {
            return false;
        };
        *cause != op && self.solver.ledger.get(*cause).is_some_and(OpRecord::is_write)
    }
}

fn require(agrees_with_paper: bool) -> Result<(), String> {
    if agrees_with_paper { Ok(()) } else { Err(words::CONTEXT_DIFFERS.to_owned()) }
}
