//! The setup: what its panel shows, and how a change to it replays the story.

use super::{Description, Original, StoryMsg};
use crate::app::actions::faults::skew;
use crate::app::document::Document;
use crate::app::form_edit::FormEdit;
use crate::app::outbox::{Outbox, Refusal};
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::story::{Revised, StoryEditor};
use crate::app::{ClusterMsg, FileMsg, Msg, Tone};
use crate::checked::saturate;
use crate::depiction::End;
use crate::dynamo::ids::{ClientId, Endpoint};
use crate::dynamo::policy::Knob;
use crate::scenario::SetupEdit;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::sim::story::{StepId, Story};
use crate::sim::translator::{carry_changes, carry_network};
use crate::text::page::controls::SLOPPY_IS_OFF;
use crate::text::page::setup as words;
use std::rc::Rc;

/// A fast clock is ahead by a multiple of this many microseconds.
const LEAD_US: u64 = 60_000_000;

impl Msg {
    /// Wraps a message that changes a setting, so that it changes the setup and holds from the start. Returns any other
    /// message unchanged.
    pub(crate) fn for_setup(self) -> Self {
        let is_setting = match &self {
            Self::Cluster(msg) => FormEdit::of(msg).is_some(),
            Self::File(msg) => matches!(msg, FileMsg::ChoosePreset(_) | FileMsg::BuildCluster(_)),
            _ => false,
        };
        if is_setting { StoryMsg::FromStart(Box::new(self)).into() } else { self }
    }
}

/// Returns true if `msg` sets a rule that can also change during a run.
fn sets_rule(msg: &ClusterMsg) -> bool {
    match msg {
        ClusterMsg::SetKnob(knob, _) => !knob.is_fixed(),
        ClusterMsg::SetQuorum { .. }
        | ClusterMsg::Classic(_)
        | ClusterMsg::SetCount(..)
        | ClusterMsg::SetSloppy(_)
        | ClusterMsg::ResetKnobs => true,
        _ => false,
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

impl Original {
    /// Returns `story` as an edit that changes the setup to that of `header`.
    fn with_setup(&self, story: Story, header: Rc<Header>) -> Revised {
        let (old, new) = (&*self.header, &*header);
        let difference = words::difference((old.preset, &old.setup), (new.preset, &new.setup));
        let mut description = Description::of_setup(difference);
        description.was =
            Some(words::difference((new.preset, &new.setup), (old.preset, &old.setup)));
        description.old_rules = (old.preset == new.preset).then(|| old.setup.policy.clone());
        if old.preset == new.preset && story == *self.story() {
            description.from_now = from_now(&self.run.history, &old.setup, &new.setup);
        }
        Revised { story, header, description }
    }

    /// Moves the step `id`, which changes a setting, into the setup.
    pub(super) fn with_step_in_setup(
        &self,
        id: StepId,
        document: &Document,
        outbox: &mut Outbox,
    ) -> Option<Revised> {
        let logged = &self.run.history.commands()[self.run.played.step(id)?.command?];
        let scenario = document.setup_with_change(
            &self.run.history.world_at(logged.after),
            &logged.command,
            outbox,
        )?;
        let mut story = self.story().clone();
        story.remove(id)?;
        Some(self.with_setup(story, Rc::new(self.header.with(scenario))))
    }
}

impl StoryEditor<'_> {
    /// Applies a setting to the run's setup, and replays the run's steps with it. Returns whether the run changed, or
    /// `None` if the steps can't be replayed with it.
    pub(in crate::app) fn change_setup(&mut self, msg: &Msg) -> Option<bool> {
        let edit = match msg {
            Msg::Cluster(msg) => FormEdit::of(msg),
            Msg::File(FileMsg::BuildCluster(draft)) => Some(FormEdit::Cluster(draft)),
            _ => None,
        };
        let header = match (msg, edit) {
            _ if !self.editing().can_edit() => None,
            // In a lecture, that's a what-if, wherever the lecturer makes it.
            (Msg::Cluster(msg), _) if sets_rule(msg) && self.editing().cues().asks_again() => None,
            (_, Some(edit)) => {
                let Some(Some(header)) = self.outbox.accept(edit.apply(self.document.header()))
                else {
                    return Some(false);
                };
                if edit.ends_sloppy(self.document.history().beginning()) {
                    self.outbox.notices.show_about(
                        Topic::Sloppy,
                        Tone::Information,
                        SLOPPY_IS_OFF.into(),
                    );
                }
                Some(Rc::new(header))
            }
            // Without steps, a system brings its own ring.
            (Msg::File(FileMsg::ChoosePreset(preset)), None) if self.document.has_steps() => {
                self.document.on_system(preset, &self.selection.key)
            }
            _ => None,
        };
        // The steps may name racks, regions or their distance.
        let has_places = |header: &Header| header.setup.data_centers.is_some();
        let header = header.filter(|it| has_places(it) == has_places(self.document.header()))?;
        let Some(original) = self.editing().original() else { return Some(false) };
        let revised = original.with_setup(original.story().clone(), header);
        Some(self.reviser().replay_story(&original, revised).is_some())
    }

    /// Gives the selected key the position `number` in the setup.
    pub(in crate::app) fn place_key(&mut self, number: i64) -> Option<()> {
        let header = self.document.header();
        let edited = header.scenario().edited(SetupEdit::KeyPosition(&self.selection.key, number));
        let header = Rc::new(header.with(self.outbox.accept(edited.map_err(Refusal::from))?));
        let original = self.editing().original()?;
        let revised = original.with_setup(original.story().clone(), header);
        self.reviser().replay_story(&original, revised)
    }

    pub(super) fn apply_from_now(&mut self) -> Option<()> {
        let command = self.editing().edit_to_undo()?.summary.from_now.clone()?;
        if !self.reviser().undo() {
            return None;
        }
        self.outbox.notices.withdraw(Topic::Branches);
        self.playhead().seek_to_edge();
        if self.commander().act(command) { Some(()) } else { None }
    }

    pub(super) fn set_fast_clock(&mut self, fast: Option<u16>) -> Option<()> {
        let world = Rc::clone(self.document.history().edge_world());
        // The client's first put must beat everyone's last.
        let lead_us = saturate::<i64>((2 * world.now().as_us() + 1).next_multiple_of(LEAD_US));
        let offset_us = |client: ClientId| if fast == Some(client.0) { lead_us } else { 0 };
        let clients = world.clients().iter().map(|it| it.id);
        if !self.editing().can_edit() {
            let changed = clients
                .filter(|it| self.commander().try_command(skew(End::Client(it.0), offset_us(*it))));
            return (changed.count() > 0).then_some(());
        }
        let original = self.editing().original()?;
        let mut story = original.story().clone();
        clients.for_each(|it| story.set_clock(original.run.history.beginning(), it, offset_us(it)));
        let name = fast.map(|it| &**world.names().endpoint(Endpoint::Client(ClientId(it))));
        let change = words::clock_change(name);
        let description = Description::of_setup(change);
        self.reviser().replay_story(&original, original.revised(story, description))
    }
}
