//! Tracks a request's hops from the client to its coordinator, including retries.

use super::ring::color;
use crate::depiction::{Hop, HopChain, HopEnd};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::Part;
use crate::dynamo::note::Note;
use crate::sim::flight::{Flight, FlightId};
use crate::sim::trace::{Connection, TraceEvent, TraceKind};
use crate::sim::world::World;
use crate::time::SimTime;
use std::rc::Rc;

/// A request's path so far.
#[derive(Debug, Default)]
pub struct RequestPath(Vec<PathStep>);

#[derive(Debug)]
enum PathStep {
    /// The request is sent or forwarded.
    Passed(Passed),
    /// This node starts coordinating the request.
    Begun(NodeId),
}

#[derive(Debug)]
struct Passed {
    from: Endpoint,
    to: NodeId,
    at: SimTime,
    /// The hop's message, once a connection is established.
    flight: Option<Rc<Flight>>,
    end: HopEnd,
    left_out: bool,
}

impl RequestPath {
    pub fn take(&mut self, event: &TraceEvent) {
        match &event.kind {
            TraceKind::AsksAnother(request, _) => {
                self.leave_out(Endpoint::Client(request.client), None);
            }
            TraceKind::Noted(node, Note::Unheard { peer, .. }) => {
                self.leave_out((*node).into(), Some(*peer));
            }
            TraceKind::Noted(node, Note::Coordinates { part, .. }) => self.begin(*node, *part),
            TraceKind::Connects(Connection { from, to, .. }) => {
                self.pass(*from, *to, event.at, None);
            }
            TraceKind::NoConnection(Connection { from, to, .. }) => {
                let is_meant = |one: &&mut Passed| {
                    (one.from, one.to) == (*from, *to) && one.end == HopEnd::Connecting
                };
                if let Some(passed) = self.passed_mut().find(is_meant) {
                    passed.end = HopEnd::NoConnection;
                }
            }
            TraceKind::Sent(flight) => {
                if let Endpoint::Node(to) = flight.envelope.to {
                    self.pass(flight.envelope.from, to, event.at, Some(Rc::clone(flight)));
                }
            }
            TraceKind::Handled(flight, _) => {
                let is_meant = |one: &&mut Passed| {
                    one.flight.as_ref().is_some_and(|passed| passed.id == flight.id)
                };
                if let Some(passed) = self.passed_mut().find(is_meant) {
                    passed.flight = Some(Rc::clone(flight));
                }
            }
            TraceKind::Delivered(flight) => self.end(flight.id, HopEnd::Arrived),
            TraceKind::Lost(flight, _) => self.end(flight.id, HopEnd::Lost),
            _ => {}
        }
    }

    /// Records that `node` started coordinating the request. Records nothing if the node is only starting a later phase of
    /// a request that it already coordinates.
    fn begin(&mut self, node: NodeId, part: Part) {
        let had_begun =
            || self.0.iter().any(|step| matches!(step, PathStep::Begun(by) if *by == node));
        let goes_on = match part {
            Part::Request | Part::ReadsFirst => false,
            Part::Writes | Part::ReadsBack => had_begun(),
        };
        if !goes_on {
            self.0.push(PathStep::Begun(node));
        }
    }

    fn passed(&self) -> impl Iterator<Item = &Passed> {
        self.0.iter().filter_map(|step| match step {
            PathStep::Passed(passed) => Some(passed),
            PathStep::Begun(_) => None,
        })
    }

    fn passed_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut Passed> {
        self.0.iter_mut().filter_map(|step| match step {
            PathStep::Passed(passed) => Some(passed),
            PathStep::Begun(_) => None,
        })
    }

    fn pass(&mut self, from: Endpoint, to: NodeId, at: SimTime, flight: Option<Rc<Flight>>) {
        let end = if flight.is_some() { HopEnd::UnderWay } else { HopEnd::Connecting };
        self.0.push(PathStep::Passed(Passed { from, to, at, flight, end, left_out: false }));
    }

    fn end(&mut self, id: FlightId, end: HopEnd) {
        let is_it = |one: &&mut Passed| one.flight.as_ref().is_some_and(|flight| flight.id == id);
        if let Some(passed) = self.passed_mut().find(is_it) {
            passed.end = end;
        }
    }

    /// Records that `from` stopped waiting for `to`, or for its latest recipient if `to` is `None`.
    fn leave_out(&mut self, from: Endpoint, to: Option<NodeId>) {
        let mut sent = self.passed_mut().rev().filter(|one| one.from == from);
        let last = sent.find(|one| one.flight.is_some() && to.is_none_or(|to| to == one.to));
        if let Some(passed) = last {
            passed.left_out = true;
        }
    }

    /// Returns the request's route so far, as chains of hops. A duplicated message counts once. A new chain starts when a
    /// sender retries elsewhere, or coordinates a request that it had forwarded.
    pub fn chains(&self, world: &World) -> Vec<HopChain> {
        let names = world.names();
        let mut chains: Vec<HopChain> = Vec::new();
        for (at, step) in self.0.iter().enumerate() {
            match step {
                PathStep::Begun(node) => {
                    let has_forwarded = self.passed_before(at, Endpoint::Node(*node));
                    let name = names.node(*node);
                    let hops =
                        chains.iter_mut().rev().flat_map(|chain| chain.hops.iter_mut().rev());
                    match hops.filter(|_| !has_forwarded).find(|hop| hop.to == *name) {
                        Some(hop) => hop.coordinates = true,
                        None => chains.push(HopChain::of(Rc::clone(name), true)),
                    }
                }
                PathStep::Passed(passed) if !self.is_duplicate(at, passed) => {
                    let from = names.endpoint(passed.from);
                    let hop = Hop {
                        node: passed.to.0,
                        to: Rc::clone(names.node(passed.to)),
                        color: color(passed.to),
                        end: self.end_of(world, passed),
                        coordinates: false,
                        left_out: passed.left_out,
                    };
                    if chains.last().is_none_or(|chain| chain.end() != from) {
                        chains.push(HopChain::of(Rc::clone(from), false));
                    }
                    if let Some(chain) = chains.last_mut() {
                        chain.hops.push(hop);
                    }
                }
                PathStep::Passed(_) => {}
            }
        }
        chains
    }

    /// Returns true if `end` sent or forwarded the request before index `at` of the path.
    fn passed_before(&self, at: usize, end: Endpoint) -> bool {
        let is_from =
            |step: &PathStep| matches!(step, PathStep::Passed(passed) if passed.from == end);
        self.0[..at].iter().any(is_from)
    }

    /// Returns true if this hop is a network duplicate of an earlier one.
    fn is_duplicate(&self, at: usize, passed: &Passed) -> bool {
        let is_copy =
            |step: &PathStep| matches!(step, PathStep::Passed(other) if other.is_copy(passed));
        self.0[..at].iter().any(is_copy)
    }

    /// Returns how a hop ended. If its message was duplicated, returns the best outcome of any copy: arrived, then waiting,
    /// then under way, then lost.
    fn end_of(&self, world: &World, passed: &Passed) -> HopEnd {
        let copies = self.passed().filter(|other| other.is_copy(passed));
        let ends: Vec<HopEnd> = copies.map(|copy| copy.end_at_cursor(world)).collect();
        let best = [HopEnd::Arrived, HopEnd::Waits, HopEnd::UnderWay, HopEnd::Lost];
        best.into_iter().find(|end| ends.contains(end)).unwrap_or(passed.end)
    }
}

impl Passed {
    fn is_copy(&self, other: &Self) -> bool {
        (self.from, self.to, self.at) == (other.from, other.to, other.at)
    }

    fn end_at_cursor(&self, world: &World) -> HopEnd {
        let Some(flight) = self.flight.as_ref().filter(|_| self.end == HopEnd::UnderWay) else {
            return self.end;
        };
        if world.stalled().any(|other| other.id == flight.id) {
            return HopEnd::Waits;
        }
        match world.loss_ahead(flight) {
            Some(_) => HopEnd::Lost,
            None => HopEnd::UnderWay,
        }
    }
}

impl HopChain {
    fn of(from: Rc<str>, coordinates: bool) -> Self {
        Self { from, hops: Vec::new(), coordinates }
    }

    fn end(&self) -> &Rc<str> {
        self.hops.last().map_or(&self.from, |hop| &hop.to)
    }
}
