//! What the setup's panel shows.

use crate::app::state::header::Header;
use crate::app::state::steps::{KnownSetup, SetupPanel};
use crate::app::story::Outline;
use crate::dynamo::policy::{Coordinator, Knob, KnobValue, Policy, System};
use crate::projection;
use crate::sim::ledger::Resolution;
use crate::sim::world::World;
use crate::text::page::setup as words;
use std::rc::Rc;

const SWITCHES: [Knob; 3] = [Knob::ReadRepair, Knob::HintedHandoff, Knob::AntiEntropy];

/// Returns the state of a rule's on/off switch: the rule, whether it's on, and the value that pressing the switch sets.
/// Switching on sets the preset's value, or Dynamo's if the preset has the rule off. Returns `None` if the system has no
/// such rule.
fn switch(knob: Knob, preset: &str, policy: &Policy) -> Option<(Knob, bool, KnobValue)> {
    if policy.has_leaders() {
        return None;
    }
    let off = words::off(knob);
    let usual = [preset, System::Dynamo.name()].map(|it| knob.value(&Policy::of_new_cluster(it)));
    let on = usual.into_iter().find(|it| *it != off)?;
    let is_on = knob.value(policy) != off;
    Some((knob, is_on, if is_on { off } else { on }))
}

/// Returns the switch that lets clients send requests straight to the replicas. Only Dynamo has it.
fn coordinator_switch(preset: &str, policy: &Policy) -> Option<(Knob, bool, KnobValue)> {
    if System::named(preset) != Some(System::Dynamo) || policy.has_leaders() {
        return None;
    }
    let is_on = policy.clients_ask_replicas();
    let coordinator = if is_on { Coordinator::Node } else { Coordinator::Client };
    let next = Knob::Topology.value(&Policy { coordinator, ..Policy::default() });
    Some((Knob::Topology, is_on, next))
}

impl Outline<'_> {
    pub(crate) fn setup_panel(&self) -> Rc<SetupPanel> {
        let (run, lock) = (self.document.history(), self.editing().lock());
        let world = if lock.is_some() { run.world() } else { run.beginning() };
        let made_at =
            (run.current(), if lock.is_some() { run.done() } else { run.commands() }.len(), lock);
        let mut known = self.steps.setup.borrow_mut();
        known.take_if(|it| {
            it.made_at != made_at
                || !Rc::ptr_eq(&it.header, self.document.header())
                || !Rc::ptr_eq(&it.cluster, world.cluster())
        });
        let known = known.get_or_insert_with(|| KnownSetup {
            header: Rc::clone(self.document.header()),
            cluster: Rc::clone(world.cluster()),
            made_at,
            panel: Rc::new(self.describe_setup(world)),
        });
        Rc::clone(&known.panel)
    }

    fn describe_setup(&self, world: &World) -> SetupPanel {
        let (Header { preset, setup, .. }, policy) =
            (&**self.document.header(), &world.cluster().policy);
        let (lock, has_levels) = (self.editing().lock(), self.document.has_levels());
        let latest = if lock.is_some() { world } else { self.document.history().edge_world() };
        let fast = latest.clients().iter().map(|it| it.skew_us > 0);
        let has_timestamps = Resolution::of_policy(policy) == Resolution::Timestamp;
        let mut system = projection::system(preset, policy, setup);
        system.knobs.iter_mut().for_each(|row| row.begins_anew &= lock.is_some());
        SetupPanel {
            system: Rc::new(system),
            switches: SWITCHES
                .iter()
                .filter_map(|knob| switch(*knob, preset, policy))
                .chain(coordinator_switch(preset, policy))
                .collect(),
            nodes: [-1, 1].map(|change| self.document.header().resized(change)),
            quorum: Rc::new(projection::quorum_panel(world)),
            network: Rc::new(projection::network_panel(world, Rc::default())),
            has_levels,
            idle_sloppy: crate::app::document::why_sloppy_is_idle(policy),
            summary: words::summary(preset, world.cluster().view.members.len(), policy, has_levels),
            clocks: if has_timestamps {
                world.names().clients.iter().cloned().zip(fast).collect()
            } else {
                Vec::new()
            },
            no_fast_clock: words::no_fast_clock(latest),
            lock,
            has_steps: self.document.has_steps(),
        }
    }
}
