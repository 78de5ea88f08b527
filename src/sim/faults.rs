//! Network faults: partitions, per-link rules and lags.

use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::message::{Envelope, MessageKind};
use crate::sim::latency::Latency;
use crate::sim::setup::{Network, Probability};
use crate::time::SimDuration;
use std::collections::{BTreeMap, BTreeSet};

/// A one-way partition that blocks all messages from `from` to `to`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cut {
    pub from: Vec<Endpoint>,
    pub to: Vec<Endpoint>,
}

/// What a rule does to matching messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkEffect {
    /// Adds this much latency.
    Delay(SimDuration),
    Drop,
    /// Holds messages until they are released.
    Hold,
    /// Overrides the network conditions.
    Travel(LinkConditions),
    /// Restores the network's defaults.
    Usual,
}

/// Overrides for one link. Unset fields use the network's values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkConditions {
    pub latency: Option<Latency>,
    pub loss: Option<Probability>,
    pub duplicate: Option<Probability>,
}

/// A rule for one directed link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkRule {
    pub from: Endpoint,
    pub to: Endpoint,
    /// If set, the rule matches only this kind of message.
    pub kind: Option<MessageKind>,
    pub effect: LinkEffect,
}

impl LinkRule {
    fn fits(&self, from: Endpoint, to: Endpoint, kind: MessageKind) -> bool {
        self.from == from && self.to == to && self.kind.is_none_or(|only| only == kind)
    }

    fn is_on_link_of(&self, other: &Self) -> bool {
        self.from == other.from && self.to == other.to
    }

    /// Returns true if this rule matches every message that `other` matches.
    fn covers(&self, other: &Self) -> bool {
        self.is_on_link_of(other) && (self.kind.is_none() || self.kind == other.kind)
    }
}

impl LinkEffect {
    /// Returns what remains of this effect once `later` overrides the parts that conflict. A delay doesn't conflict with
    /// link conditions such as latency, because it adds to them.
    fn before(&self, later: &Self) -> Option<Self> {
        match (self, later) {
            (_, Self::Usual) => None,
            (Self::Travel(earlier), Self::Travel(later)) => {
                earlier.without(later).map(Self::Travel)
            }
            (Self::Travel(_) | Self::Usual, _) | (Self::Delay(_), Self::Travel(_)) => {
                Some(self.clone())
            }
            (Self::Delay(_) | Self::Drop | Self::Hold, _) => None,
        }
    }
}

impl LinkConditions {
    /// Returns these conditions without the fields that `later` overrides, or `None` if no field remains.
    fn without(&self, later: &Self) -> Option<Self> {
        let left = Self {
            latency: self.latency.clone().filter(|_| later.latency.is_none()),
            loss: self.loss.filter(|_| later.loss.is_none()),
            duplicate: self.duplicate.filter(|_| later.duplicate.is_none()),
        };
        (left != Self::default()).then_some(left)
    }
}

/// The network conditions that apply to one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Travel<'a> {
    pub latency: &'a Latency,
    pub loss: Probability,
    pub duplicate: Probability,
}

/// The active network faults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Faults {
    /// Partitions.
    pub cuts: Vec<Cut>,
    /// Oldest first. If two rules match a message, the later one wins.
    pub rules: Vec<LinkRule>,
    /// Whether hold-all is on: every message between nodes is held until it is delivered or released.
    pub holds_all: bool,
    /// How much later each lagging node gets the copies that others send it.
    pub lags: BTreeMap<NodeId, SimDuration>,
}

impl Faults {
    /// Returns the lag that delays this message, if it brings a lagging node a copy.
    pub fn lag_of(&self, envelope: &Envelope) -> Option<SimDuration> {
        let Endpoint::Node(node) = envelope.to else { return None };
        let lag = *self.lags.get(&node)?;
        let is_delayed = envelope.from != envelope.to && envelope.message.kind().brings_copy();
        if is_delayed { Some(lag) } else { None }
    }

    pub fn has_link_faults(&self) -> bool {
        !self.rules.is_empty() || !self.lags.is_empty()
    }

    /// Returns true if a message of this kind on this link should be held.
    pub fn holds(&self, from: Endpoint, to: Endpoint, kind: MessageKind) -> bool {
        self.holds_with(from, to, kind, self.effect(from, to, kind))
    }

    /// Like [`Self::holds`], for a caller that already has the message's [`Self::effect`].
    pub(super) fn holds_with(
        &self,
        from: Endpoint,
        to: Endpoint,
        kind: MessageKind,
        effect: Option<&LinkEffect>,
    ) -> bool {
        let is_between_nodes = matches!((from, to), (Endpoint::Node(_), Endpoint::Node(_)));
        // A client that coordinates takes a node's part.
        let is_internal =
            is_between_nodes || !matches!(kind, MessageKind::Request | MessageKind::Reply);
        (self.holds_all && is_internal && from != to) || matches!(effect, Some(LinkEffect::Hold))
    }

    /// Returns true if a partition blocks messages in this direction.
    pub fn blocks(&self, from: Endpoint, to: Endpoint) -> bool {
        from != to && self.cuts.iter().any(|cut| cut.from.contains(&from) && cut.to.contains(&to))
    }

    /// Adds a rule and removes whatever it overrides.
    pub fn add_rule(&mut self, rule: LinkRule) {
        self.rules.retain_mut(|earlier| {
            if !rule.covers(earlier) {
                return true;
            }
            let left = earlier.effect.before(&rule.effect);
            left.map(|left| earlier.effect = left).is_some()
        });
        let rules = std::mem::take(&mut self.rules);
        for rule in rules.into_iter().chain([rule]) {
            // A `Usual` rule is needed only as an exception to a rule for all message kinds.
            let mut earlier = self.rules.iter().filter(|earlier| earlier.is_on_link_of(&rule));
            if rule.effect != LinkEffect::Usual || earlier.any(|earlier| earlier.kind.is_none()) {
                self.rules.push(rule);
            }
        }
    }

    /// Returns the delay, drop or hold effect for this link and message kind, if any.
    pub fn effect(&self, from: Endpoint, to: Endpoint, kind: MessageKind) -> Option<&LinkEffect> {
        let rules = self.rules.iter().filter(|rule| rule.fits(from, to, kind));
        rules.fold(None, |earlier, rule| match &rule.effect {
            LinkEffect::Usual => None,
            // New conditions cancel an earlier drop or hold.
            LinkEffect::Travel(_) => earlier.filter(|it| matches!(it, LinkEffect::Delay(_))),
            effect => Some(effect),
        })
    }

    /// Returns the network's conditions with the link's overrides applied.
    #[cfg(test)]
    pub fn conditions<'a>(
        &'a self,
        from: Endpoint,
        to: Endpoint,
        kind: MessageKind,
        network: &'a Network,
    ) -> Travel<'a> {
        self.conditions_at((from, to), kind, network, network.local_latency(from, to))
    }

    /// Works like [`Self::conditions`] for a link whose usual latency is `latency`.
    pub(crate) fn conditions_at<'a>(
        &'a self,
        (from, to): (Endpoint, Endpoint),
        kind: MessageKind,
        network: &Network,
        latency: &'a Latency,
    ) -> Travel<'a> {
        let usual = Travel { latency, loss: network.loss, duplicate: network.duplicate };
        let rules = self.rules.iter().filter(|rule| rule.fits(from, to, kind));
        rules.fold(usual, |travel, rule| match &rule.effect {
            LinkEffect::Travel(given) => Travel {
                latency: given.latency.as_ref().unwrap_or(travel.latency),
                loss: given.loss.unwrap_or(travel.loss),
                duplicate: given.duplicate.unwrap_or(travel.duplicate),
            },
            LinkEffect::Usual => usual,
            LinkEffect::Delay(_) | LinkEffect::Drop | LinkEffect::Hold => travel,
        })
    }

    /// Removes these endpoints from all cuts, and drops cuts that have an empty side.
    pub fn reunite(&mut self, ends: &[Endpoint]) {
        for cut in &mut self.cuts {
            cut.from.retain(|end| !ends.contains(end));
            cut.to.retain(|end| !ends.contains(end));
        }
        self.cuts.retain(|cut| !cut.from.is_empty() && !cut.to.is_empty());
    }

    /// Partitions the groups from each other. An endpoint in two groups is a bridge and reaches both.
    pub fn separate(&mut self, groups: &[Vec<Endpoint>]) {
        let bridges = bridges(groups);
        let alone = groups.iter().map(|group| {
            group.iter().filter(|end| !bridges.contains(end)).copied().collect::<Vec<_>>()
        });
        for from in alone.chain(bridges.iter().map(|end| vec![*end])) {
            let Some(first) = from.first() else { continue };
            let is_far = |end: &&Endpoint| {
                !groups.iter().any(|group| group.contains(first) && group.contains(end))
            };
            let to: Vec<Endpoint> = groups.iter().flatten().filter(is_far).copied().collect();
            self.cuts.push(Cut { from, to });
        }
        self.cuts.retain(|cut| !cut.from.is_empty() && !cut.to.is_empty());
    }

    /// Applies the cuts and link rules of `old` to `new` as well.
    pub fn take_place(&mut self, old: Endpoint, new: Endpoint) {
        for ends in self.cuts.iter_mut().flat_map(|cut| [&mut cut.from, &mut cut.to]) {
            if ends.contains(&old) {
                ends.push(new);
            }
        }
        let moved = |end: Endpoint| if end == old { new } else { end };
        let rules = self.rules.iter().filter(|rule| rule.from == old || rule.to == old);
        let rules = rules.map(|rule| LinkRule {
            from: moved(rule.from),
            to: moved(rule.to),
            ..rule.clone()
        });
        let rules: Vec<LinkRule> = rules.collect();
        self.rules.extend(rules);
    }
}

/// Returns the endpoints that belong to more than one group.
pub(crate) fn bridges(groups: &[Vec<Endpoint>]) -> BTreeSet<Endpoint> {
    let count = |end: &Endpoint| groups.iter().filter(|group| group.contains(end)).count();
    groups.iter().flatten().filter(|end| count(end) > 1).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::network_preset::NetworkPreset;
    use LinkEffect::{Delay, Drop, Hold, Usual};

    const FROM: Endpoint = Endpoint::Node(NodeId(0));
    const TO: Endpoint = Endpoint::Node(NodeId(1));
    const PUT: Option<MessageKind> = Some(MessageKind::Put);
    const LONGER: LinkEffect = Delay(SimDuration::from_ms(20));

    fn slow() -> LinkEffect {
        let latency = Some(Latency::Fixed(SimDuration::from_ms(50)));
        LinkEffect::Travel(LinkConditions { latency, ..LinkConditions::default() })
    }

    fn lossy() -> LinkEffect {
        let loss = Some(Probability { of: 1, out_of: 2 });
        LinkEffect::Travel(LinkConditions { loss, ..LinkConditions::default() })
    }

    /// Returns the effect on this kind of message, whether the link is slow, and whether it is lossy.
    fn fate(faults: &Faults, kind: MessageKind) -> (Option<LinkEffect>, bool, bool) {
        let network = NetworkPreset::Calm.network();
        let travel = faults.conditions(FROM, TO, kind, &network);
        let (is_slow, is_lossy) = (*travel.latency != network.latency, travel.loss != network.loss);
        (faults.effect(FROM, TO, kind).cloned(), is_slow, is_lossy)
    }

    /// A test case: the rules to add, what `fate` should return for a write and for a read, and how many rules should
    /// remain.
    type Case = (
        Vec<(Option<MessageKind>, LinkEffect)>,
        (Option<LinkEffect>, bool, bool),
        (Option<LinkEffect>, bool, bool),
        usize,
    );

    #[test]
    fn later_rules_override_earlier_ones() {
        let usual = || (None, false, false);
        let only = |effect| (Some(effect), false, false);
        let cases: Vec<Case> = vec![
            (vec![(None, LONGER), (None, Drop)], only(Drop), only(Drop), 1),
            (vec![(None, Drop), (None, LONGER)], only(LONGER), only(LONGER), 1),
            (vec![(None, Drop), (None, Hold)], only(Hold), only(Hold), 1),
            (vec![(None, Hold), (PUT, LONGER)], only(LONGER), only(Hold), 2),
            (vec![(PUT, Drop), (None, LONGER)], only(LONGER), only(LONGER), 1),
            (vec![(PUT, Drop), (PUT, Hold)], only(Hold), usual(), 1),
            // New conditions keep an earlier delay but cancel a drop or hold.
            (vec![(None, Drop), (None, slow())], (None, true, false), (None, true, false), 1),
            (vec![(None, Hold), (PUT, lossy())], (None, false, true), only(Hold), 2),
            (
                vec![(None, LONGER), (None, slow()), (PUT, lossy())],
                (Some(LONGER), true, true),
                (Some(LONGER), true, false),
                3,
            ),
            (vec![(None, slow()), (None, slow())], (None, true, false), (None, true, false), 1),
            (vec![(PUT, slow()), (None, lossy())], (None, true, true), (None, false, true), 2),
            (vec![(None, slow()), (PUT, Usual)], usual(), (None, true, false), 2),
            (
                vec![(None, slow()), (PUT, Usual), (PUT, LONGER)],
                only(LONGER),
                (None, true, false),
                3,
            ),
            (vec![(None, Drop), (PUT, Usual), (None, LONGER)], only(LONGER), only(LONGER), 1),
            (vec![(PUT, Drop), (PUT, Usual)], usual(), usual(), 0),
        ];
        for (rules, writes, reads, left) in cases {
            let mut faults = Faults::default();
            for (kind, effect) in rules.clone() {
                faults.add_rule(LinkRule { from: FROM, to: TO, kind, effect });
            }
            assert_eq!(fate(&faults, MessageKind::Put), writes, "writes under {rules:?}");
            assert_eq!(fate(&faults, MessageKind::Get), reads, "reads under {rules:?}");
            assert_eq!(faults.rules.len(), left, "{rules:?}");
        }
    }

    #[test]
    fn a_rule_leaves_the_other_links_alone() {
        let mut faults = Faults::default();
        faults.add_rule(LinkRule { from: TO, to: FROM, kind: None, effect: Drop });
        faults.add_rule(LinkRule { from: FROM, to: TO, kind: None, effect: Hold });
        assert_eq!(faults.effect(TO, FROM, MessageKind::Put), Some(&Drop));
        assert_eq!(faults.effect(FROM, TO, MessageKind::Put), Some(&Hold));
    }
}
