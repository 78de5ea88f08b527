//! Changes network conditions: presets, latency, loss and per-link rules.

use crate::app::Tone;
use crate::app::actions::faults::endpoint;
use crate::app::model::Model;
use crate::limits::RUN_US_MAX;
use crate::scenario;
use crate::scene::{Chance, End, LinkChange, Route};
use crate::sim::command::Command;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::latency::{Latency, LatencyKind};
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::{Network, Probability};
use crate::text::log;
use crate::time::SimDuration;

impl Model {
    pub(in crate::app) fn choose_network_preset(&mut self, preset: NetworkPreset) -> bool {
        self.set_network(|network| {
            *network =
                Network { remote_latency: network.remote_latency.take(), ..preset.network() };
        })
    }

    pub(in crate::app) fn choose_latency_kind(&mut self, route: Route, kind: LatencyKind) -> bool {
        self.set_network(|network| {
            let latency = latency_of(network, route);
            let next = latency.under(kind);
            let fits = next.bounds().iter().all(|bound| bound.as_us() <= RUN_US_MAX);
            if latency.kind() != kind && fits {
                *latency = next;
            }
        })
    }

    /// Parses `text` and sets it as parameter number `place` of a route's latency distribution. Returns true if the network
    /// changed.
    pub(in crate::app) fn type_latency(&mut self, route: Route, place: usize, text: &str) -> bool {
        let Some(delay) = self.read_delay(text) else { return false };
        let mut is_crossed = false;
        let has_changed = self.set_network(|network| {
            let latency = latency_of(network, route);
            match latency.with_bound(place, delay) {
                Some(next) => *latency = next,
                None => is_crossed = true,
            }
        });
        if is_crossed {
            self.notify(Tone::Warning, log::bounds_crossed(text));
        }
        has_changed
    }

    /// Parses `text` and sets it as the network's loss or duplication rate. Returns true if the network changed.
    pub(in crate::app) fn type_share(&mut self, chance: Chance, text: &str) -> bool {
        let Some(share) = self.read_share(text) else { return false };
        self.set_network(|network| match chance {
            Chance::Loss => network.loss = share,
            Chance::Duplicate => network.duplicate = share,
        })
    }

    /// Sets the rule for one link. Returns false if the link doesn't exist or `text` is invalid.
    pub(in crate::app) fn change_link(
        &mut self,
        from: End,
        to: End,
        change: LinkChange,
        text: &str,
    ) -> bool {
        if !(from.sends_to(to) && self.exists(from) && self.exists(to)) {
            return false;
        }
        let travel = LinkEffect::Travel;
        let usual = LinkConditions::default;
        let effect = match change {
            LinkChange::Hold => Some(LinkEffect::Hold),
            LinkChange::Drop => Some(LinkEffect::Drop),
            LinkChange::Delay => self.read_delay(text).map(LinkEffect::Delay),
            LinkChange::Latency => self.read_delay(text).map(|delay| {
                travel(LinkConditions { latency: Some(Latency::Fixed(delay)), ..usual() })
            }),
            LinkChange::Loss => self
                .read_share(text)
                .map(|share| travel(LinkConditions { loss: Some(share), ..usual() })),
            LinkChange::Duplicate => self
                .read_share(text)
                .map(|share| travel(LinkConditions { duplicate: Some(share), ..usual() })),
        };
        let Some(effect) = effect else { return false };
        let rule = LinkRule { from: endpoint(from), to: endpoint(to), kind: None, effect };
        let rules = &self.history.world().faults().rules;
        let mut of_link = rules.iter().filter(|one| (one.from, one.to) == (rule.from, rule.to));
        let first = of_link.next();
        let second = of_link.next();
        if first == Some(&rule) && second.is_none() {
            return false;
        }
        // Clear the existing rules first, since they could mask the new one.
        if first.is_some() {
            self.act(Command::ClearLink(rule.from, rule.to));
        }
        self.act(Command::Link(rule))
    }

    /// Removes a link's rules. Returns false if it had none.
    pub(in crate::app) fn clear_link(&mut self, from: End, to: End) -> bool {
        let from = endpoint(from);
        let to = endpoint(to);
        let rules = &self.history.world().faults().rules;
        let is_ruled = rules.iter().any(|rule| rule.from == from && rule.to == to);
        is_ruled && self.act(Command::ClearLink(from, to))
    }

    pub(in crate::app) fn read_delay(&mut self, text: &str) -> Option<SimDuration> {
        let us = scenario::read_us(text);
        let delay = us.filter(|us| *us <= RUN_US_MAX).map(SimDuration::from_us);
        if delay.is_none() {
            self.notify(Tone::Warning, log::no_delay(text));
        }
        delay
    }

    fn read_share(&mut self, text: &str) -> Option<Probability> {
        let share = scenario::read_share(text);
        if share.is_none() {
            self.notify(Tone::Warning, log::no_share(text));
        }
        share
    }

    /// Edits the network. Returns false if nothing changed or a script controls delivery.
    fn set_network(&mut self, change: impl FnOnce(&mut Network)) -> bool {
        let Some(now) = self.history.world().network() else { return false };
        let mut next = now.clone();
        change(&mut next);
        let before = now.remote_latency.clone();
        let has_changed = next != *now && self.act(Command::Network(Box::new(next)));
        if let Some(before) = before.filter(|_| has_changed) {
            self.follow_distance(&before);
        }
        has_changed
    }
}

fn latency_of(network: &mut Network, route: Route) -> &mut Latency {
    match route {
        Route::Nodes => &mut network.latency,
        Route::DataCenters => network.remote_latency.as_mut().unwrap_or(&mut network.latency),
        Route::Clients => &mut network.client_latency,
    }
}
