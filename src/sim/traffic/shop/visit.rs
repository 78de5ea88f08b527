//! One visit, from its first read to its reload.

use super::{Closing, Shop, Trip};
use crate::checked::saturate;
use crate::dynamo::ids::{ClientId, Key, NodeId, OpId};
use crate::dynamo::message::{ClientReply, Outcome, ReadsFirst, RequestBody};
use crate::dynamo::version::Record;
use crate::limits::{CART_CLOCK_MAX, CART_SIBLINGS_MAX};
use crate::sim::traffic::stale::SentPut;
use crate::sim::traffic::{Fate, Phase, Sample, shopper_of, visit_of};
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// The most visits a second that are drawn as moving dots.
const TRIPS_A_SECOND: u16 = 50;

/// One shopper's get, put and reload of a cart. The reload is a second get.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Visit {
    /// The index of this shopper's cart in the shop's `carts`.
    cart: usize,
    key: Key,
    began: SimTime,
    /// When the shopper's current request began.
    asked_at: SimTime,
    /// The number of the earliest visit whose write this visit read or should have read. A visit is one shopper's get, put
    /// and reload.
    first_visit: u32,
    put: Option<SentPut>,
}

impl Visit {
    fn sample(&self, op: OpId, ended: SimTime) -> Sample {
        Sample { op, key: self.key.id, first_visit: self.first_visit, began: self.began, ended }
    }
}

/// A shopper's request, which the simulator still has to send.
pub(in crate::sim) struct Request {
    pub op: OpId,
    pub client: ClientId,
    pub key: Key,
    pub body: RequestBody,
}

impl Request {
    fn get(visit: u32, phase: Phase, key: Key) -> Self {
        let body = RequestBody::Get { contact: None, cells: None };
        Self { op: phase.op(visit), client: shopper_of(visit), key, body }
    }
}

/// What a shopper does after a request.
pub(in crate::sim) enum Next {
    Ask(Request),
    /// A shopper waits before reloading the cart. Holds the number of the shopper's visit and the length of the wait.
    Pause(u32, SimDuration),
    Leave,
}

impl Shop {
    /// Starts the next visit. Returns its first request, which reads the cart.
    pub(in crate::sim) fn begin_visit(&mut self, now: SimTime) -> Request {
        let (number, cart) = (self.begun, self.draw_cart());
        let (key, first_visit) = (self.carts[cart].key, self.carts[cart].last_saved);
        self.begun += 1;
        self.seconds.at(now).totals.visits += 1;
        let first_visit = first_visit.unwrap_or(number);
        self.visits
            .insert(number, Visit { cart, key, began: now, asked_at: now, first_visit, put: None });
        Request::get(number, Phase::Read, key)
    }

    pub(in crate::sim) fn reload(&mut self, number: u32, now: SimTime) -> Option<Request> {
        let visit = self.visits.get_mut(&number)?;
        visit.asked_at = now;
        Some(Request::get(number, Phase::Reload, visit.key))
    }

    /// Notes that a request was sent to a node. A shopper's put counts as begun the first time that it's sent.
    pub(super) fn note_sent(&mut self, op: OpId, now: SimTime) {
        let Some((number, Phase::Save)) = visit_of(op) else { return };
        let Some(visit) = self.visits.get_mut(&number).filter(|it| it.put.is_none()) else {
            return;
        };
        visit.put = Some(SentPut::new(op, now, self.carts[visit.cart].open_puts(number)));
    }

    /// Records the end of a request that went to `node`, and returns what the shopper does next. `reply` is `None` if
    /// the shopper gave up.
    pub(in crate::sim) fn end_request(
        &mut self,
        (op, node): (OpId, NodeId),
        reply: Option<&ClientReply>,
        now: SimTime,
    ) -> Next {
        let Some((number, phase)) = visit_of(op) else { return Next::Leave };
        let Some(mut visit) = self.visits.remove(&number) else { return Next::Leave };
        self.front.held.remove(&visit.key.id);
        let (fate, next) = match reply.filter(|reply| reply.outcome == Outcome::Ok) {
            Some(reply) => self.succeed(&mut visit, number, phase, reply.record.as_ref(), now),
            None => {
                if phase == Phase::Save {
                    self.cart_mut(visit.cart).end_put(number, false);
                }
                let second = self.seconds.at(visit.began);
                match phase {
                    Phase::Reload => second.totals.failed_reloads += 1,
                    Phase::Read | Phase::Save => {
                        second.count(Fate::NotSaved, visit.sample(op, now))
                    }
                }
                (Fate::NotSaved, Next::Leave)
            }
        };
        self.observed.digest(now, op, fate);
        self.remember(number, Trip { ended: now, node, key: visit.key, phase, fate });
        if !matches!(next, Next::Leave) {
            self.visits.insert(number, Visit { asked_at: now, ..visit });
        }
        next
    }

    fn succeed(
        &mut self,
        visit: &mut Visit,
        number: u32,
        phase: Phase,
        copy: Option<&Rc<Record>>,
        now: SimTime,
    ) -> (Fate, Next) {
        let versions = copy.into_iter().flat_map(|copy| &copy.siblings);
        let writers = versions.filter_map(|version| Some(visit_of(version.origin)?.0));
        visit.first_visit = writers.fold(visit.first_visit, u32::min);
        let latency_us = saturate::<u32>(now.since(visit.asked_at).as_us());
        let (second, op) = (self.seconds.at(visit.began), phase.op(number));
        match phase {
            Phase::Read => {
                second.totals.gets_us.push(latency_us);
                if let Some(limit) = copy.and_then(|copy| limit_of(copy)) {
                    self.close(now, limit);
                }
                (Fate::Saved, Next::Ask(self.save(visit, number, copy.map(Rc::as_ref))))
            }
            Phase::Save => {
                second.totals.puts_us.push(latency_us);
                second.count(Fate::Saved, visit.sample(op, now));
                visit.put.iter_mut().for_each(|put| put.reply = copy.cloned());
                self.saved.insert(op);
                self.cart_mut(visit.cart).end_put(number, true);
                self.observed.doubt(visit.cart);
                match self.traffic.pause {
                    SimDuration::ZERO => {
                        (Fate::Saved, Next::Ask(Request::get(number, Phase::Reload, visit.key)))
                    }
                    pause => (Fate::Saved, Next::Pause(number, pause)),
                }
            }
            Phase::Reload => {
                second.totals.gets_us.push(latency_us);
                second.totals.reloads += 1;
                let versions = copy.map_or(&[][..], |copy| &copy.siblings);
                if visit
                    .put
                    .as_ref()
                    .is_some_and(|put| put.is_missed_by(versions, &|op| self.saved.contains(op)))
                {
                    second.count(Fate::Stale, visit.sample(op, now));
                    return (Fate::Stale, Next::Leave);
                }
                (Fate::Saved, Next::Leave)
            }
        }
    }

    fn save(&mut self, visit: &Visit, number: u32, read: Option<&Record>) -> Request {
        let (op, items) = (Phase::Save.op(number), Rc::clone(&self.items));
        let sample = visit.sample(op, visit.began);
        let body = RequestBody::Put {
            value: self.cart_mut(visit.cart).change(number, read, &items, sample),
            context: read.map(|copy| copy.clock.clone()).unwrap_or_default(),
            timestamp_us: None,
            ttl: None,
            reads_first: ReadsFirst::No,
        };
        Request { op, client: shopper_of(number), key: visit.key, body }
    }

    fn remember(&mut self, visit: u32, trip: Trip) {
        while self.trips.front().is_some_and(|old| old.ended + Trip::KEPT < trip.ended) {
            self.trips.pop_front();
        }
        if visit.is_multiple_of(self.traffic.visits_per_second.div_ceil(TRIPS_A_SECOND).into()) {
            self.trips.push_back(trip);
        }
    }
}

/// Returns the limit that a cart exceeds, if any: too many siblings, or too many clock entries. The limits exist because
/// every request costs time and memory in proportion to both counts.
fn limit_of(cart: &Record) -> Option<Closing> {
    let siblings = (cart.siblings.len() > CART_SIBLINGS_MAX).then_some(Closing::Siblings);
    siblings.or((cart.clock.entries().len() > CART_CLOCK_MAX).then_some(Closing::Clock))
}
