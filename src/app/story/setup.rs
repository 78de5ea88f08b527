//! The setup: what its panel shows, and how a change to it replays the story.

use super::{Description, Original, StoryMsg};
use crate::app::actions::faults::skew;
use crate::app::forms::cluster::refusal;
use crate::app::setup_edit::SetupEdit;
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::steps::{KnownSetup, SetupPanel};
use crate::app::update::dispatch;
use crate::app::{FileMsg, Model, Msg, Tone};
use crate::checked::saturate;
use crate::dynamo::ids::{ClientId, Endpoint};
use crate::dynamo::policy::{Coordinator, Knob, KnobValue, Policy, System};
use crate::projection;
use crate::scenario::{self, Scenario};
use crate::scene::End;
use crate::sim::command::Command;
use crate::sim::history::{Cursor, History};
use crate::sim::ledger::Resolution;
use crate::sim::setup::{Network, Setup};
use crate::sim::story::{Step, Story};
use crate::sim::translator::{Rules, carry_changes, carry_network};
use crate::sim::world::World;
use crate::text::page::controls::SLOPPY_IS_OFF;
use crate::text::page::setup as words;
use std::rc::Rc;

/// A fast clock is ahead by a multiple of this many microseconds.
const LEAD_US: u64 = 60_000_000;

const SWITCHES: [Knob; 3] = [Knob::ReadRepair, Knob::HintedHandoff, Knob::AntiEntropy];

/// Returns the state of a rule's on/off switch: the rule, whether it's on, and the value that pressing the switch sets.
/// Switching on sets the preset's value, or Dynamo's if the preset has the rule off. Returns `None` if the system has no
/// such rule.
fn switch(knob: Knob, preset: &str, policy: &Policy) -> Option<(Knob, bool, KnobValue)> {
    let off = words::off(knob);
    let usual = [preset, System::Dynamo.name()].map(|it| knob.value(&Policy::of_new_cluster(it)));
    let on = usual.into_iter().find(|it| *it != off).filter(|_| !policy.has_leaders())?;
    let is_on = knob.value(policy) != off;
    Some((knob, is_on, if is_on { off } else { on }))
}

/// Returns the switch that lets clients send requests straight to the replicas. Only Dynamo has it.
fn coordinator_switch(preset: &str, policy: &Policy) -> Option<(Knob, bool, KnobValue)> {
    let is_on = policy.clients_ask_replicas();
    let coordinator = if is_on { Coordinator::Node } else { Coordinator::Client };
    let next = Knob::Topology.value(&Policy { coordinator, ..Policy::default() });
    let is_offered = System::named(preset) == Some(System::Dynamo) && !policy.has_leaders();
    is_offered.then_some((Knob::Topology, is_on, next))
}

impl Msg {
    /// Wraps a message that changes a setting, so that it changes the setup and holds from the start. Returns any other
    /// message unchanged.
    pub(crate) fn for_setup(self) -> Self {
        let is_setting = match &self {
            Self::Cluster(msg) => SetupEdit::of(msg).is_some(),
            Self::File(msg) => matches!(msg, FileMsg::ChoosePreset(_) | FileMsg::BuildCluster(_)),
            _ => false,
        };
        if is_setting { StoryMsg::FromStart(Box::new(self)).into() } else { self }
    }
}

/// Returns a command that changes the settings from `old` to `new` at the end of `run`, rather than from its start. Returns
/// `None` if no command can do that.
fn from_now(run: &History, old: &Setup, new: &Setup) -> Option<Command> {
    let only_rules = Setup { policy: new.policy.clone(), ..old.clone() };
    let only_network = Setup { network: new.network.clone(), ..old.clone() };
    let moves_keys = old.policy.virtual_nodes != new.policy.virtual_nodes
        || Knob::ALL
            .iter()
            .any(|it| it.is_fixed() && it.value(&old.policy) != it.value(&new.policy));
    if *new == only_rules && !moves_keys {
        let (first, last) = (run.beginning().cluster(), run.edge_world().cluster());
        let policy = carry_changes((&first.policy, first.view.members.len()), &new.policy, last);
        return (policy != last.policy).then(|| Command::Set(Box::new(policy)));
    }
    let now = run.edge_world().network().filter(|_| *new == only_network)?;
    let network = carry_network(old.network.as_ref()?, new.network.as_ref()?, now);
    (network != *now).then(|| Command::Network(Box::new(network)))
}

/// Names the first step of `run` that overrides a rule change. The user has just made that change in the run's setup, and
/// `old` has the rules from before it.
pub(in crate::app) fn overriding_step(old: &Policy, run: &History) -> Option<String> {
    let first = run.beginning().cluster();
    let numbered = run.commands().iter().filter(|it| it.command.is_numbered());
    numbered.zip(1..).find_map(|(logged, number)| {
        let Command::Set(policy) = &*logged.command else { return None };
        let after = run.world_at(Cursor(logged.after.0 + 1));
        let kept = carry_changes((old, first.view.members.len()), &first.policy, after.cluster());
        (kept != **policy).then(|| words::overridden(number, &words::changes(&kept, policy)))
    })
}

impl Model {
    pub(crate) fn setup_panel(&self) -> Rc<SetupPanel> {
        let (run, lock) = (&self.history, self.lock());
        let world = if lock.is_some() { run.world() } else { run.beginning() };
        let made_at =
            (run.current(), if lock.is_some() { run.done() } else { run.commands() }.len(), lock);
        let mut known = self.steps.setup.borrow_mut();
        known.take_if(|it| {
            it.made_at != made_at
                || !Rc::ptr_eq(&it.header, &self.header)
                || !Rc::ptr_eq(&it.cluster, world.cluster())
        });
        let known = known.get_or_insert_with(|| KnownSetup {
            header: Rc::clone(&self.header),
            cluster: Rc::clone(world.cluster()),
            made_at,
            panel: Rc::new(self.describe_setup(world)),
        });
        Rc::clone(&known.panel)
    }

    fn describe_setup(&self, world: &World) -> SetupPanel {
        let (Header { preset, setup, .. }, policy) = (&*self.header, &world.cluster().policy);
        let (lock, has_levels) = (self.lock(), self.has_levels());
        let latest = if lock.is_some() { world } else { self.history.edge_world() };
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
            nodes: [-1, 1].map(|change| self.header.resized(change)),
            quorum: Rc::new(projection::quorum_panel(world)),
            network: Rc::new(projection::network_panel(world, Rc::default())),
            has_levels,
            idle_sloppy: crate::app::actions::system::why_sloppy_is_idle(policy),
            summary: words::summary(preset, world.cluster().view.members.len(), policy, has_levels),
            clocks: world
                .names()
                .clients
                .iter()
                .cloned()
                .zip(fast)
                .filter(|_| has_timestamps)
                .collect(),
            no_fast_clock: words::no_fast_clock(latest),
            lock,
            has_steps: self.has_steps(),
        }
    }

    pub(super) fn has_steps(&self) -> bool {
        let kept = self.editions.first_story(&self.history);
        !self.history.commands().is_empty() || kept.is_some_and(|it| !it.played.steps.is_empty())
    }

    /// Returns true if no step has happened yet, so that changing a setting edits the setup instead of adding a step.
    pub(in crate::app) fn is_before_first_step(&self) -> bool {
        self.history.last_done().is_none() && self.adds_steps()
    }

    /// Applies a setting to the run's setup, and replays the run's steps with it. Returns true if the run changed.
    pub(super) fn change_setup(&mut self, msg: Msg) -> bool {
        let edit = match &msg {
            Msg::Cluster(msg) => SetupEdit::of(msg),
            Msg::File(FileMsg::BuildCluster(draft)) => Some(SetupEdit::Cluster(draft)),
            _ => None,
        };
        let header = match (&msg, edit) {
            _ if !self.can_edit() => None,
            (_, Some(edit)) => {
                let edited = edit.apply(&self.header).map_err(|it| self.notify(it.tone, it.text));
                let Ok(Some(header)) = edited else { return false };
                if edit.ends_sloppy(self.history.beginning()) {
                    self.notices.show_about(Topic::Sloppy, Tone::Information, SLOPPY_IS_OFF.into());
                }
                Some(Rc::new(header))
            }
            // Without steps, a system brings its own ring.
            (Msg::File(FileMsg::ChoosePreset(preset)), None) if self.has_steps() => {
                self.on_system(preset)
            }
            _ => None,
        };
        // The steps may name racks, regions or their distance.
        let has_places = |header: &Header| header.setup.data_centers.is_some();
        let Some(header) = header.filter(|it| has_places(it) == has_places(&self.header)) else {
            dispatch(self, msg);
            return false;
        };
        let Some(original) = self.original() else { return false };
        let story = original.played.story.clone();
        self.replay_with_setup(&original, story, header).is_some()
    }

    fn starting_with(&mut self, policy: &Policy, network: Option<&Network>) -> Option<Scenario> {
        let scenario = self.header.scenario().starting_with(policy, network);
        scenario.map_err(|it| self.notify(Tone::Error, refusal(&it))).ok()
    }

    /// Converts the run's header to another preset, keeping the ring. Returns `None` if that preset needs a new run. It
    /// always converts from the run's first preset, so that switching back restores any settings that the other presets
    /// lack.
    fn on_system(&self, preset: &str) -> Option<Rc<Header>> {
        let preset = System::named(preset)?.name();
        let first = self.header.first_system.as_ref().unwrap_or(&self.header);
        if first.preset == preset {
            return Some(Rc::clone(first));
        }
        let rules = Rules::new(first.preset, preset);
        let policy =
            rules.start(&first.setup.policy, first.setup.names.nodes.len(), &mut Vec::new());
        let scenario =
            scenario::blank_on_system(first.scenario(), preset, &policy, &self.selection.key)
                .ok()?;
        let mut header = first.with(scenario);
        header.first_system = Some(Rc::clone(first));
        Some(Rc::new(header))
    }

    fn replay_with_setup(
        &mut self,
        original: &Original,
        story: Story,
        header: Rc<Header>,
    ) -> Option<()> {
        let (old, new) = (&*self.header, &*header);
        let difference = words::difference((old.preset, &old.setup), (new.preset, &new.setup));
        let mut description = Description::of_setup(difference);
        description.was =
            Some(words::difference((new.preset, &new.setup), (old.preset, &old.setup)));
        description.old_rules = (old.preset == new.preset).then(|| old.setup.policy.clone());
        if old.preset == new.preset && story == original.played.story {
            description.from_now = from_now(&original.run, &old.setup, &new.setup);
        }
        self.replay_story(original, story, header, description)
    }

    /// Returns the run's setup, changed so that the command `setting` holds from the start. `then` is the world that the
    /// command was applied to. Only the fields that the command changed in `then` are copied to the setup.
    pub(in crate::app) fn setup_with_change(
        &mut self,
        then: &World,
        setting: &Command,
    ) -> Option<Scenario> {
        let first = Rc::clone(self.history.beginning());
        match setting {
            Command::Set(policy) => {
                let before = (&then.cluster().policy, then.cluster().view.members.len());
                self.starting_with(&carry_changes(before, policy, first.cluster()), first.network())
            }
            Command::Network(network) => {
                let network = carry_network(then.network()?, network, first.network()?);
                self.starting_with(&first.cluster().policy, Some(&network))
            }
            _ => None,
        }
    }

    pub(super) fn move_to_setup(&mut self, original: Original, step: &Step) -> Option<()> {
        let logged = &original.run.commands()[original.played.step(step.id)?.command?];
        let scenario =
            self.setup_with_change(&original.run.world_at(logged.after), &logged.command)?;
        let mut story = original.played.story.clone();
        story.remove(step.id)?;
        let header = Rc::new(self.header.with(scenario));
        self.replay_with_setup(&original, story, header)
    }

    pub(super) fn apply_from_now(&mut self) -> Option<()> {
        let command = self.edit_to_undo()?.summary.from_now.clone()?;
        self.undo().then_some(())?;
        self.notices.withdraw(Topic::Branches);
        self.seek_to_edge();
        self.act(command).then_some(())
    }

    pub(super) fn set_fast_clock(&mut self, fast: Option<u16>) -> Option<()> {
        let world = Rc::clone(self.history.edge_world());
        // The client's first put must beat everyone's last.
        let lead_us = saturate::<i64>((2 * world.now().as_us() + 1).next_multiple_of(LEAD_US));
        let offset_us = |client: ClientId| if fast == Some(client.0) { lead_us } else { 0 };
        let clients = world.clients().iter().map(|it| it.id);
        if !self.can_edit() {
            let changed =
                clients.filter(|it| self.try_command(skew(End::Client(it.0), offset_us(*it))));
            return (changed.count() > 0).then_some(());
        }
        let original = self.original()?;
        let mut story = original.played.story.clone();
        clients.for_each(|it| story.set_clock(original.run.beginning(), it, offset_us(it)));
        let name = fast.map(|it| &**world.names().endpoint(Endpoint::Client(ClientId(it))));
        let change = words::clock_change(name);
        let description = Description::of_setup(change);
        let header = Rc::clone(&self.header);
        self.replay_story(&original, story, header, description)
    }
}
