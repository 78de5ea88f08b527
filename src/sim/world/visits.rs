//! Runs the shop: begins visits, sends the shoppers' requests, and closes at a limit.

use super::ask::RequestOptions;
use super::ask::Target;
use super::{Event, World};
use crate::checked::narrow;
use crate::dynamo::data_centers::FAR_CLIENT;
use crate::dynamo::ids::{NodeId, OpId};
use crate::dynamo::message::ClientReply;
use crate::dynamo::node::Timer;
use crate::dynamo::quorum::level::Needed;
use crate::limits::{BACKLOG_MAX, KEYS_MAX, SHOP_SECONDS_MAX, SHOPPERS_MAX, VISITS_MAX};
use crate::sim::trace::Trace;
use crate::sim::traffic::{self, Closing, Next, Phase, Request, Shop, Traffic};
use std::rc::Rc;

/// The number of shopper visits between two calls of `sweep_queue`, which drops the time-outs of finished requests.
const SWEEP_VISITS: u32 = 8;

impl World {
    /// Returns the shop, if it was ever open.
    pub(crate) fn shop(&self) -> Option<&Shop> {
        self.shop.as_deref()
    }

    /// Makes each shopper's reload go to the last data center. No command can record this change, so use it only on a world
    /// that won't be saved.
    pub(crate) fn reload_far_away(&mut self) {
        self.shop.iter_mut().for_each(|shop| shop.reloads_far = true);
    }

    pub(super) fn set_traffic(&mut self, traffic: Option<Traffic>, cause: u32) {
        let is_possible =
            |it: &Traffic| it.visits_per_second > 0 && it.keys > 0 && !self.is_manual();
        let Some(mut traffic) = traffic.filter(is_possible) else {
            return self.shop.iter_mut().for_each(|shop| shop.close(self.now, Closing::Command));
        };
        traffic.keys = traffic.keys.min(narrow(KEYS_MAX));
        let mut shop = self.shop.take().unwrap_or_else(|| {
            Rc::make_mut(&mut self.names).add_shoppers();
            Rc::make_mut(&mut self.cluster).paces_hints = true;
            Box::new(Shop::new(self.seed))
        });
        for cart in shop.cart_count()..traffic.keys {
            shop.add_cart(self.key(&traffic::cart_name(cart + 1)));
        }
        shop.open(traffic, self.now, cause);
        self.queue.insert(shop.draw_start(), Event::Visit { opening: cause });
        self.shop = Some(shop);
    }

    pub(super) fn begin_visit(&mut self, opening: u32, trace: &mut Trace) {
        let limit = self.shop_limit();
        let Some(shop) = &mut self.shop else { return };
        if let Some(limit) = limit {
            return shop.close(self.now, limit);
        }
        let request = shop.begin_visit(self.now);
        self.queue.insert(shop.draw_start(), Event::Visit { opening });
        if shop.begun().is_multiple_of(SWEEP_VISITS.max(narrow(shop.shoppers_inside()))) {
            self.sweep_queue();
        }
        self.ask_for_shopper(request, opening, trace);
    }

    /// Drops the time-outs of the shoppers' finished requests. Each would otherwise stay queued until it's
    /// due, and slow down every insertion and checkpoint.
    fn sweep_queue(&mut self) {
        let mut queue = std::mem::take(&mut self.queue);
        queue.retain(|event| match event {
            Event::ClientTimeout { op, .. }
            | Event::Timer { timer: Timer::Request(op) | Timer::Replicas(op), .. } => {
                traffic::visit_of(*op).is_none() || !self.is_canceled(event)
            }
            _ => true,
        });
        self.queue = queue;
    }

    fn shop_limit(&self) -> Option<Closing> {
        let shop = self.shop()?;
        if shop.begun() >= VISITS_MAX {
            Some(Closing::Visits)
        } else if shop.seconds().len() > SHOP_SECONDS_MAX {
            Some(Closing::Seconds)
        } else if shop.shoppers_inside() >= SHOPPERS_MAX.into() {
            Some(Closing::Shoppers)
        } else {
            (self.backlog() > BACKLOG_MAX).then_some(Closing::Backlog)
        }
    }

    /// Counts the hints, the requests that nodes still work on, and the traffic's outstanding messages.
    pub(super) fn backlog(&self) -> usize {
        let nodes = self.hosts.iter().map(|host| &host.node);
        let waiting = nodes.map(|node| node.work().len() + node.store().hints().len());
        waiting.sum::<usize>() + self.shop().map_or(0, Shop::outstanding_messages)
    }

    /// Starts a shopper's next step after its request to `node` has ended.
    pub(super) fn continue_visit(
        &mut self,
        request: (OpId, NodeId),
        reply: Option<&ClientReply>,
        cause: u32,
        trace: &mut Trace,
    ) {
        let Some(shop) = &mut self.shop else { return };
        match shop.end_request(request, reply, self.now) {
            Next::Ask(request) => self.ask_for_shopper(request, cause, trace),
            Next::Pause(visit, pause) => {
                self.schedule(pause, Event::Reload { visit, event: cause })
            }
            Next::Leave => {}
        }
    }

    pub(super) fn reload(&mut self, visit: u32, cause: u32, trace: &mut Trace) {
        if let Some(request) = self.shop.as_mut().and_then(|shop| shop.reload(visit, self.now)) {
            self.ask_for_shopper(request, cause, trace);
        }
    }

    fn ask_for_shopper(&mut self, request: Request, cause: u32, trace: &mut Trace) {
        let is_far = self.shop().is_some_and(|shop| shop.reloads_far)
            && matches!(traffic::visit_of(request.op), Some((_, Phase::Reload)));
        let client = if is_far { FAR_CLIENT } else { request.client };
        let options =
            RequestOptions { target: Target::Any, needed: Needed::default(), intent: None };
        self.begin_request(Request { client, ..request }, options, cause, trace);
    }

    /// Counts the shoppers' acknowledged cart items that went missing in this simulator step. Call it at the step's end.
    pub(super) fn count_losses(&mut self) {
        let Some(mut shop) = self.shop.take_if(|shop| shop.has_doubts()) else { return };
        shop.count_losses(self.now, |key, item| {
            self.surviving_copies(key.id, self.now).any(|copy| traffic::has_item(copy, item))
        });
        self.shop = Some(shop);
    }
}
