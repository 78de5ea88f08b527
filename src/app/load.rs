//! The Load view's controls: capacities, a slow node, and "How far does it scale?".

use crate::app::model::Model;
use crate::app::state::header::Header;
use crate::app::state::load::Measurement;
use crate::app::{LoadMsg, Panel, Tone};
use crate::check::scale::CARTS;
use crate::checked::saturate;
use crate::dynamo::capacity::WATCHABLE;
use crate::dynamo::ids::NodeId;
use crate::scenario::scale::ScalePlan;
use crate::scene::{Extras, SequenceFocus, StageView};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::traffic::{Shop, Traffic};
use crate::text::page::{scale, shop};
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
    pub plot: Option<Rc<crate::scene::ScalePlot>>,
    pub is_outdated: bool,
    /// Whether nodes can be added to measure scaling. False with racks or data centers, where there's no single way to
    /// add them.
    pub can_grow: bool,
}

#[cfg(target_arch = "wasm32")]
impl LoadPanel {
    pub(crate) const RATE_STEP: u16 = RATE_STEP;
}

impl Model {
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn load_panel(&self) -> LoadPanel {
        let world = self.history.world();
        let measurement = self.load.measurement.as_ref();
        let cluster = world.cluster();
        let members = &cluster.view.members;
        let slowed = &cluster.capacities;
        let mut candidates = (self.selection.node.map(NodeId).into_iter())
            .chain(slowed.keys().copied())
            .chain(members.iter().copied().skip(1).chain(members.first().copied()));
        let slowable = candidates.find(|node| members.contains(node));
        let is_outdated = measurement.is_some_and(|it| {
            let mut policy = it.policy.clone();
            policy.count_replicas(members.len());
            policy != cluster.policy
        });
        LoadPanel {
            shop: self.shop_panel(),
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

    /// Returns true once the run has traffic or a capacity, so that the Load view has something to show.
    pub(crate) fn offers_load(&self) -> bool {
        let world = self.history.edge_world();
        world.shop().is_some() || world.cluster().has_capacity()
    }

    /// Returns true while the scaling plot is being measured, which takes animation frames.
    pub(crate) fn is_measuring(&self) -> bool {
        self.load.measurement.as_ref().is_some_and(|it| !it.scaling.is_done())
    }

    pub(in crate::app) fn work_on_plot(&mut self) {
        if self.load.measurement.as_mut().is_some_and(|it| it.work()) {
            self.changed();
        }
    }

    pub(in crate::app) fn extras(&self) -> Extras {
        Extras { purpose: self.purpose(), ..self.extras_of_view() }
    }

    fn extras_of_view(&self) -> Extras {
        let focus = self.focus();
        if self.selection.view == StageView::History {
            return Extras { focus, history: self.history_focus(), ..Extras::default() };
        } else if self.selection.view == StageView::Sequence {
            let offset = self.scroll.and_then(|it| it.offset(&self.history));
            let old_arrival =
                self.editions.latest(&self.history).and_then(|it| it.summary.old_arrival);
            let is_example = self.is_on_risk_example();
            let sequence =
                SequenceFocus { offset, old_arrival, is_example, ..SequenceFocus::default() };
            return Extras { focus, sequence, ..Extras::default() };
        } else if self.selection.view != StageView::Load {
            return Extras { focus, ..Extras::default() };
        }
        let measurement =
            if self.selection.offers_settings { self.load.measurement.as_ref() } else { None };
        let leader_replay = if self.lessons.shows_leader_replay() {
            let run = self.load.leader_replay(&self.history, self.time, &focus);
            Some((self.header.preset, Rc::new(run)))
        } else {
            None
        };
        Extras {
            plot: measurement.map(|it| Rc::clone(&it.plot)),
            leader_replay,
            focus,
            ..Extras::default()
        }
    }

    /// Handles a control of the Load view. Returns true if the run changed.
    pub(in crate::app) fn update_load(&mut self, msg: LoadMsg) -> bool {
        match msg {
            LoadMsg::Begin => return self.begin_load(),
            LoadMsg::SetCapacity(per_second) => return self.set_capacity(per_second),
            LoadMsg::ToggleSlow(node) => return self.toggle_slow(NodeId(node)),
            LoadMsg::RunPoint(index) => return self.run_point(index),
            LoadMsg::Measure => self.measure(),
            LoadMsg::ClosePlot => self.load.measurement = None,
        }
        false
    }

    fn begin_load(&mut self) -> bool {
        let has_changed =
            !self.history.world().cluster().has_capacity() && self.set_capacity(Some(WATCHABLE));
        let world = self.history.world();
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
        if self.history.world().is_manual() {
            self.notify(Tone::Warning, shop::NEEDS_NETWORK);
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
        let world = self.history.world();
        let slow = (world.cluster().policy.capacity.unwrap_or(WATCHABLE) / SLOWDOWN).max(1);
        let is_slowed = world.cluster().capacities.contains_key(&node);
        let own = if is_slowed { None } else { Some(slow) };
        world.node(node).is_some() && !world.is_manual() && self.act(Command::Capacity(node, own))
    }

    fn measure(&mut self) {
        let policy = &self.history.world().cluster().policy;
        match ScalePlan::new(self.header.scenario(), policy) {
            Ok(plan) => {
                self.load.measurement = Some(Box::new(Measurement::new(plan, policy.clone())))
            }
            Err(sentence) => self.notify(Tone::Warning, sentence),
        }
    }

    fn run_point(&mut self, index: usize) -> bool {
        let is_known = |it: &mut Box<Measurement>| index < it.scaling.rates.len();
        let Some(mut it) = self.load.measurement.take_if(is_known) else { return false };
        let traffic = it.scaling.candidates[index].traffic(it.scaling.rates[index].max(1));
        let scenario = it.plan.cluster_of(index).clone();
        let history = History::new(scenario.setup());
        let is_used = !self.history.commands().is_empty();
        it.policy = scenario.setup().policy.clone();
        self.replace(Header::of(scenario), history);
        self.load.measurement = Some(it);
        self.open_shop(traffic);
        self.panel = Panel::Cards;
        if is_used {
            self.notify(Tone::Information, scale::card::BEGUN);
        }
        true
    }
}
