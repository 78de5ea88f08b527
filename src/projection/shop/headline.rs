//! Writes the headline while the shop has traffic: the cluster's state, its effect on the visits, and the reason. A
//! reason is given only if the cluster's state proves it, and a fault is named only if it's the cause.

use super::Outage;
use super::centers::Centers;
use crate::check::sweep::Setting;
use crate::depiction::{CardTone, Cure, Headline, MemberStatus};
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::policy::Topology;
use crate::dynamo::policy::Versioning;
use crate::dynamo::quorum::level::Level;
use crate::projection::load::load;
use crate::projection::nodes::member_status;
use crate::sim::command::{Area, Command};
use crate::sim::history::History;
use crate::sim::latency::Latency;
use crate::sim::setup::{Network, Probability};
use crate::sim::traffic::{Closing, Shop, Totals};
use crate::sim::world::{Health, World};
use crate::text::log;
use crate::text::page::load as load_words;
use crate::text::page::shop::{self as words, Effect, Reason, State};

pub(super) struct HeadlineFacts<'a> {
    pub history: &'a History,
    pub shop: &'a Shop,
    /// The last command that has a marker on the traffic chart.
    pub change: Option<&'a Command>,
    /// The nodes that were told to leave by the latest consecutive leave commands.
    pub leavers: Vec<NodeId>,
    /// The shoppers' results since the command in `change`. `None` if it's too early to tell, or a lesson is asking a
    /// question.
    pub totals: Option<&'a Totals>,
    /// The range of seconds that `totals` covers, as (start, end). The end is exclusive.
    pub seconds: (u64, u64),
    /// Whether the headline may invite the user to act, for example on a node.
    pub invites: bool,
    /// Whether `totals` runs on across random kills, and covers one.
    pub spans_kills: bool,
    /// Whether the stage shows the Load view.
    pub shows_load: bool,
}

impl HeadlineFacts<'_> {
    pub fn headline(&self) -> Headline {
        let effect = self.totals.map_or(Effect::Unknown, |it| effect(it, self.seconds));
        let tone = match effect {
            Effect::Unknown | Effect::AllSaved => CardTone::Idle,
            Effect::Lost { .. } => CardTone::Bad,
            Effect::Waiting | Effect::Fail { .. } | Effect::Stale { .. } => CardTone::Warning,
        };
        let mut cure = None;
        let (text, tone) = match (self.shop.closed(), self.totals) {
            (Some((_, Closing::Command)), Some(totals)) => (words::closed(totals), CardTone::Idle),
            (Some((_, Closing::Command)), None) => (log::traffic_set(None), CardTone::Idle),
            (Some((_, limit)), _) => (log::shop_closed(limit), CardTone::Warning),
            (None, Some(totals)) if self.spans_kills && is_unharmed(totals) => {
                cure = Some(Cure::StrictFromNow);
                (words::despite_kills(totals), CardTone::Idle)
            }
            (None, _) => self.bottleneck(effect, tone).unwrap_or_else(|| {
                let reason = self.reason(effect);
                cure = match reason {
                    Some(Reason::Overwrites) => Some(Cure::Conditions),
                    Some(Reason::StandIns) => Some(Cure::StrictFromNow),
                    _ => None,
                };
                let state = Some(self.state(reason)).filter(|it| self.explains(it, effect, reason));
                (words::headline(state.as_ref(), effect, reason), tone)
            }),
        };
        Headline { text: text.into(), tone, question: None, cure }
    }

    /// Returns a headline that names the bottleneck, and then its effect on the shoppers. Outside the Load view, returns
    /// `None` unless the bottleneck harms shoppers.
    fn bottleneck(&self, effect: Effect, tone: CardTone) -> Option<(String, CardTone)> {
        self.totals.filter(|_| self.world().cluster().has_capacity())?;
        let load = load(self.history);
        let suffers = !matches!(effect, Effect::Unknown | Effect::AllSaved);
        let fails = matches!(effect, Effect::Fail { .. } | Effect::Waiting);
        let has_other_cause = !load.is_overloaded() || fails && self.why_failing().is_some();
        let is_told = if suffers { !has_other_cause } else { self.shows_load };
        if !is_told {
            return None;
        }
        let mut text = load_words::bottleneck(&load, load.bottleneck.as_ref()?);
        if effect != Effect::Unknown {
            text = format!("{text} {}", words::headline(None, effect, None));
        }
        Some((text, if load.is_overloaded() && !suffers { CardTone::Warning } else { tone }))
    }

    fn world(&self) -> &World {
        self.history.world()
    }

    fn centers(&self) -> Option<Centers<'_>> {
        Centers::of(self.world())
    }

    fn members(&self, health: Health) -> Vec<NodeId> {
        let world = self.world();
        let nodes = world.hosts().iter().filter(|it| it.health == health).map(|it| it.node.id());
        nodes.filter(|node| member_status(world, *node) != MemberStatus::Left).collect()
    }

    /// Names the nodes, or the data center that they make up.
    fn named(&self, nodes: &[NodeId]) -> Vec<&str> {
        match self.centers().and_then(|centers| centers.name_of(nodes)) {
            Some(center) => vec![center],
            None => nodes.iter().map(|node| &**self.world().names().node(*node)).collect(),
        }
    }

    /// Returns true if a partition separates nodes. A partition that only cuts off a client doesn't count, because it
    /// doesn't affect the simulated shoppers.
    fn is_split(&self) -> bool {
        let has_node = |ends: &[Endpoint]| ends.iter().any(|end| matches!(end, Endpoint::Node(_)));
        self.world().faults().cuts.iter().any(|cut| has_node(&cut.from) && has_node(&cut.to))
    }

    fn state(&self, reason: Option<Reason<'_>>) -> State<'_> {
        let (down, paused) = (self.members(Health::Down), self.members(Health::Paused));
        let quorum = self.world().cluster().policy.quorum;
        match self.change {
            _ if self.is_split()
                && !matches!(reason, Some(Reason::NoLeader | Reason::HomeDown(_))) =>
            {
                State::Split(self.named(&down))
            }
            _ if !down.is_empty() && !paused.is_empty() => {
                State::DownOrPaused(self.named(&[down, paused].concat()))
            }
            _ if !down.is_empty() => State::Down(self.named(&down)),
            _ if !paused.is_empty() => State::Paused(self.named(&paused)),
            Some(Command::Restart(nodes) | Command::Resume(nodes)) if !nodes.is_empty() => {
                State::Back(self.named(nodes))
            }
            Some(Command::Leave(_)) if !self.leavers.is_empty() => {
                let has_left =
                    |node: &NodeId| member_status(self.world(), *node) == MemberStatus::Left;
                match self.leavers.iter().all(has_left) {
                    true => State::Left(self.named(&self.leavers)),
                    false => State::Leaving(self.named(&self.leavers)),
                }
            }
            Some(Command::Heal | Command::HealEnds(_)) => State::Healed,
            Some(Command::Set(_)) if quorum.centers.has_any() => {
                State::Levels(Setting { r: quorum.r, w: quorum.w })
            }
            Some(Command::Set(_)) => State::Quorum { r: quorum.r, w: quorum.w },
            _ => State::AllUp,
        }
    }

    /// Returns true if `state` can be the cause of `effect`, so the headline may name them together.
    fn explains(&self, state: &State<'_>, effect: Effect, reason: Option<Reason<'_>>) -> bool {
        let is_setting = matches!(state, State::Quorum { .. } | State::Levels(_));
        let is_fault = matches!(
            state,
            State::Down(_) | State::Paused(_) | State::DownOrPaused(_) | State::Split(_)
        );
        match (effect, reason) {
            (Effect::Unknown | Effect::AllSaved, _) => true,
            (Effect::Lost { .. }, _) => false,
            (_, Some(Reason::NoOverlap | Reason::Followers)) => is_setting,
            (Effect::Stale { .. }, None | Some(Reason::AskVisit)) => false,
            // A running leader needs no follower.
            (_, None | Some(Reason::AskVisit))
                if matches!(state, State::Down(_))
                    && self.world().cluster().policy.topology == Topology::SingleLeader =>
            {
                false
            }
            // A bad network makes visits fail and brings in stand-ins by itself.
            (_, None | Some(Reason::AskVisit | Reason::SloppyMiss | Reason::PausedNode)) => {
                is_fault && self.is_network_sound()
            }
            // Heavy loss fails as many visits as the fault does.
            (_, Some(Reason::NoQuorum { .. } | Reason::TooFewNodes { .. }))
                if self.world().network().is_some_and(|it| it.loss != Probability::NONE) =>
            {
                false
            }
            // Where R + W isn't above N, reloads are stale without the partition too.
            (_, Some(Reason::OtherSide)) => self.world().cluster().policy.quorum.overlap() > 0,
            _ => is_fault || is_setting,
        }
    }

    fn is_network_sound(&self) -> bool {
        let faults = self.world().faults();
        let is_steady = |it: &Network| {
            it.loss == Probability::NONE
                && matches!(it.latency, Latency::Fixed(_) | Latency::Uniform(..))
        };
        !faults.has_link_faults()
            && !faults.holds_all
            && self.world().network().is_some_and(is_steady)
    }

    fn reason(&self, effect: Effect) -> Option<Reason<'_>> {
        let reason = match effect {
            Effect::Unknown => return None,
            Effect::AllSaved => return self.why_saved(),
            Effect::Fail { .. } | Effect::Waiting => self.why_failing(),
            Effect::Stale { .. } => self.why_stale(),
            Effect::Lost { .. } => self.why_lost(),
        };
        reason.or((self.invites && effect != Effect::Waiting).then_some(Reason::AskVisit))
    }

    fn why_saved(&self) -> Option<Reason<'_>> {
        let policy = &self.world().cluster().policy;
        let is_whole =
            self.members(Health::Down).is_empty() && self.members(Health::Paused).is_empty();
        if is_whole && !self.is_split() {
            return self.invites.then_some(Reason::Invitation);
        }
        if let Some(reason) = self.centers().and_then(Centers::why_unaffected) {
            return Some(reason);
        }
        if policy.uses_stand_ins() && self.has_hinted_copies() {
            return Some(Reason::StandIns);
        }
        let has_enough = !self.is_split() && !policy.uses_stand_ins() && self.failing() == 0;
        has_enough.then_some(Reason::EnoughReplicas)
    }

    fn has_hinted_copies(&self) -> bool {
        self.world().hosts().iter().any(|host| host.node.store().hinted().next().is_some())
    }

    fn failing(&self) -> usize {
        Outage::of(self.world()).failing(&self.world().cluster().view.ring, self.shop.carts())
    }

    fn why_failing(&self) -> Option<Reason<'_>> {
        let (world, policy) = (self.world(), &self.world().cluster().policy);
        if policy.topology == Topology::SingleLeader {
            let leads =
                |health| world.hosts().iter().any(|it| it.health == health && it.node.leads());
            let reason = if leads(Health::Paused) { Reason::PausedNode } else { Reason::NoLeader };
            return (!leads(Health::Up)).then_some(reason);
        }
        if let Some(centers) = self.centers() {
            let reason = centers.why_failing(self.shop);
            if reason.is_some() || centers.why_unaffected().is_some() {
                return reason;
            }
        }
        let (carts, needed) = (self.failing(), Outage::of(world).needed());
        let is_plain = policy.quorum.pr.is_none() && policy.quorum.pw.is_none();
        let (of, has_paused) =
            (self.shop.traffic().keys.into(), !self.members(Health::Paused).is_empty());
        match (carts, policy.uses_stand_ins()) {
            (0, false) if self.is_split() => Some(Reason::OwnSide),
            (0, _) => has_paused.then_some(Reason::PausedNode),
            // Visits to the other carts fail too, whenever they go through the paused node.
            (_, false) if has_paused && carts < of => Some(Reason::PausedNode),
            (_, false) if is_plain => Some(Reason::NoQuorum { carts, of, needed }),
            _ => (self.members(Health::Up).len() < needed.into())
                .then_some(Reason::TooFewNodes { needed }),
        }
    }

    fn why_stale(&self) -> Option<Reason<'_>> {
        let policy = &self.world().cluster().policy;
        if self.has_other_losses() {
            None
        } else if self.centers().map_or_else(|| self.is_split(), Centers::is_home_split) {
            Some(Reason::OtherSide)
        } else if policy.has_leaders() {
            (policy.quorum.r != Level::Leader).then_some(Reason::Followers)
        } else if policy.quorum.counts_by_center() && policy.quorum.overlap_between(0, 0) > 0 {
            None
        } else if policy.quorum.reads() + policy.quorum.writes() <= policy.quorum.n {
            Some(Reason::NoOverlap)
        } else {
            self.has_hinted_copies().then_some(Reason::SloppyMiss)
        }
    }

    fn why_lost(&self) -> Option<Reason<'_>> {
        let policy = &self.world().cluster().policy;
        let reason = match policy.versioning {
            _ if policy.has_leaders() || !policy.has_clocks() => Reason::Overwrites,
            Versioning::ClockPerVersion => Reason::HigherCounters,
            _ => return None,
        };
        (!self.has_other_losses()).then_some(reason)
    }

    /// Returns true if something besides a later put could have lost a write: a membership change, a wipe, a restore, a
    /// promotion or a wrong clock.
    fn has_other_losses(&self) -> bool {
        self.history.done().iter().any(|logged| {
            matches!(logged.command.area(), Area::Members | Area::Disk | Area::Clock)
                || matches!(*logged.command, Command::Promote(..))
        })
    }
}

/// Returns true if at least 19 of 20 visits were saved, and no saved item was lost.
fn is_unharmed(totals: &Totals) -> bool {
    totals.saved > 0 && totals.not_saved * 19 <= totals.saved && totals.lost == 0
}

/// Picks the problem that affects the most shoppers: failures, lost writes or stale reads. Failures win a tie.
fn effect(totals: &Totals, seconds: (u64, u64)) -> Effect {
    let Totals { visits, saved, not_saved, reloads, stale, lost, .. } = *totals;
    let ended = saved + not_saved;
    match not_saved.max(lost).max(stale) {
        _ if visits == 0 => Effect::Unknown,
        _ if 2 * ended < visits => Effect::Waiting,
        // More visits hang than a second's end leaves open, and they may still fail.
        _ if 5 * ended < 4 * visits => Effect::Unknown,
        0 => Effect::AllSaved,
        most if most == not_saved => Effect::Fail { count: not_saved, of: ended },
        most if most == lost => Effect::Lost { count: lost, seconds },
        _ => Effect::Stale { count: stale, of: reloads },
    }
}
