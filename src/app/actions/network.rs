//! Changes the rules of one link.

use crate::app::actions::commands::Commander;
use crate::app::actions::faults::{Operator, endpoint};
use crate::app::form_edit::{read_delay, read_share};
use crate::depiction::{End, LinkChange};
use crate::sim::command::Command;
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::latency::Latency;

impl Operator<'_> {
    /// Returns the rule for one link. Returns `None` if the link doesn't exist or `text` is invalid.
    pub(in crate::app) fn link_rule(
        &mut self,
        from: End,
        to: End,
        change: LinkChange,
        text: &str,
    ) -> Option<LinkRule> {
        if !(from.sends_to(to) && self.exists(from) && self.exists(to)) {
            return None;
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
        let effect = self.outbox.accept(effect)?;
        Some(LinkRule { from: endpoint(from), to: endpoint(to), kind: None, effect })
    }
}

impl Commander<'_> {
    /// Makes `rule` its link's only one. Returns true if the run changed.
    pub(in crate::app) fn set_link(&mut self, rule: LinkRule) -> bool {
        let rules = &self.document.world().faults().rules;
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
}
