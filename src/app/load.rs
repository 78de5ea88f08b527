//! The Load view's controls: capacities, a slow node, and "How far does it scale?".

use crate::app::actions::commands::Commander;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::load::Measurement;
use crate::app::{LoadMsg, ShopMsg, Tone};
use crate::check::scale::CARTS;
use crate::checked::saturate;
use crate::dynamo::capacity::WATCHABLE;
use crate::dynamo::ids::NodeId;
use crate::scenario::scale::ScalePlan;
use crate::sim::command::Command;
use crate::sim::traffic::{Shop, Traffic};
use crate::text::page::shop;
use std::rc::Rc;

/// The factor by which slowing a node down divides its capacity.
const SLOWDOWN: u32 = 5;
/// The maximum rate at which background traffic starts, as a percentage of what the nodes could serve.
const OPENING_PERCENT: u64 = 70;
/// The slider's step, in visits a second.
pub(crate) const RATE_STEP: u16 = 5;

/// What the Load view's card shows.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LoadPanel {
    pub shop: super::ShopPanel,
    pub capacity: Option<u32>,
    pub has_capacity: bool,
    /// The target of the slow-down button, as (node ID, name, whether it already has its own capacity).
    pub slowable: Option<(u16, Rc<str>, bool)>,
    pub plot: Option<Rc<crate::depiction::ScalePlot>>,
    pub is_outdated: bool,
    /// Whether nodes can be added to measure scaling. False with racks or data centers, where there's no single way to
    /// add them.
    pub can_grow: bool,
}

#[cfg(target_arch = "wasm32")]
impl LoadPanel {
    pub(crate) const RATE_STEP: u16 = RATE_STEP;

    pub(crate) fn of(run: &OpenRun) -> Self {
        let world = run.document.world();
        let measurement = run.load.measurement.as_ref();
        let cluster = world.cluster();
        let members = &cluster.view.members;
        let slowed = &cluster.capacities;
        let mut candidates = (run.selection.node.map(NodeId).into_iter())
            .chain(slowed.keys().copied())
            .chain(members.iter().copied().skip(1).chain(members.first().copied()));
        let slowable = candidates.find(|node| members.contains(node));
        let is_outdated = measurement.is_some_and(|it| {
            let mut policy = it.policy.clone();
            policy.count_replicas(members.len());
            policy != cluster.policy
        });
        Self {
            shop: super::ShopPanel::of(run),
            capacity: cluster.policy.capacity,
            has_capacity: cluster.has_capacity(),
            slowable: slowable.map(|node| {
                (node.0, Rc::clone(world.names().node(node)), slowed.contains_key(&node))
            }),
            plot: measurement.map(|it| Rc::clone(&it.plot)),
            is_outdated,
            can_grow: !cluster.policy.quorum.centers.has_any(),
        }
    }
}

impl OpenRun {
    /// Opens or closes the shop, or handles a control of the Load view. Returns true if the run changed.
    pub(super) fn run_shop(&mut self, msg: ShopMsg, outbox: &mut Outbox) -> bool {
        match msg {
            ShopMsg::Open(traffic) => return self.commander(outbox).open_shop(traffic),
            ShopMsg::Close => {
                return self.document.is_shop_open()
                    && self.commander(outbox).act(Command::Traffic(None));
            }
            ShopMsg::RandomKills(is_on) => self.player(outbox).set_random_kills(is_on),
            ShopMsg::Load(LoadMsg::Begin) => return self.commander(outbox).begin_load(),
            ShopMsg::Load(LoadMsg::SetCapacity(per_second)) => {
                return self.commander(outbox).set_capacity(per_second);
            }
            ShopMsg::Load(LoadMsg::ToggleSlow(node)) => {
                return self.commander(outbox).toggle_slow(NodeId(node));
            }
            ShopMsg::Load(LoadMsg::Measure) => self.measure(outbox),
            ShopMsg::Load(LoadMsg::ClosePlot) => self.load.measurement = None,
            // This starts another run, so the model handles it.
            ShopMsg::Load(LoadMsg::RunPoint(_)) => {}
        }
        false
    }

    fn measure(&mut self, outbox: &mut Outbox) {
        let policy = &self.document.world().cluster().policy;
        match ScalePlan::new(self.document.header().scenario(), policy) {
            Ok(plan) => {
                self.load.measurement = Some(Box::new(Measurement::new(plan, policy.clone())))
            }
            Err(sentence) => outbox.notify(Tone::Warning, sentence),
        }
    }
}

impl Commander<'_> {
    fn begin_load(&mut self) -> bool {
        let has_changed =
            !self.document.world().cluster().has_capacity() && self.set_capacity(Some(WATCHABLE));
        let world = self.document.world();
        let cluster = world.cluster();
        let usual = world.shop().map(Shop::traffic).unwrap_or_default();
        if !cluster.has_capacity() {
            return has_changed;
        }
        let jobs = u64::from(cluster.policy.capacity.unwrap_or(WATCHABLE))
            * cluster.view.members.len() as u64;
        let fitting = saturate::<u16>(
            jobs * OPENING_PERCENT / 100 / u64::from(cluster.policy.jobs_per_visit()),
        );
        let visits_per_second =
            usual.visits_per_second.min((fitting - fitting % RATE_STEP).max(RATE_STEP));
        self.open_shop(Traffic { visits_per_second, keys: usual.keys.max(CARTS), ..usual })
            || has_changed
    }

    /// Sets how many reads and writes each node serves a second. Setting a capacity for the first time also lengthens
    /// the time-outs, as it does in a file's `cluster`.
    fn set_capacity(&mut self, per_second: Option<u32>) -> bool {
        if self.document.world().is_manual() {
            self.outbox.notify(Tone::Warning, shop::NEEDS_NETWORK);
            return false;
        }
        self.set_policy(|policy| {
            if policy.capacity.is_none() && per_second.is_some() {
                policy.allow_for_queues();
            }
            policy.capacity = per_second;
        })
    }

    fn toggle_slow(&mut self, node: NodeId) -> bool {
        let world = self.document.world();
        let slow = (world.cluster().policy.capacity.unwrap_or(WATCHABLE) / SLOWDOWN).max(1);
        let is_slowed = world.cluster().capacities.contains_key(&node);
        let own = if is_slowed { None } else { Some(slow) };
        world.node(node).is_some() && !world.is_manual() && self.act(Command::Capacity(node, own))
    }
}
