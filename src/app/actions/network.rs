//! Changes the rules of one link.

use crate::app::actions::faults::endpoint;
use crate::app::model::Model;
use crate::app::setup_edit::{read_delay, read_share};
use crate::scene::{End, LinkChange};
use crate::sim::command::Command;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::latency::Latency;
use crate::time::SimDuration;

impl Model {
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
            LinkChange::Hold => Ok(LinkEffect::Hold),
            LinkChange::Drop => Ok(LinkEffect::Drop),
            LinkChange::Delay => read_delay(text).map(LinkEffect::Delay),
            LinkChange::Latency => read_delay(text).map(|delay| {
                travel(LinkConditions { latency: Some(Latency::Fixed(delay)), ..usual() })
            }),
            LinkChange::Loss => read_share(text)
                .map(|share| travel(LinkConditions { loss: Some(share), ..usual() })),
            LinkChange::Duplicate => read_share(text)
                .map(|share| travel(LinkConditions { duplicate: Some(share), ..usual() })),
        };
        let Ok(effect) = effect.map_err(|it| self.notify(it.tone, it.text)) else { return false };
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

    pub(in crate::app) fn read_delay(&mut self, text: &str) -> Option<SimDuration> {
        read_delay(text).map_err(|it| self.notify(it.tone, it.text)).ok()
    }
}
