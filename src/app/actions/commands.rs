//! Turns user actions into simulator commands. Acting in the past creates a branch. Playback then follows the
//! live edge so that the user sees the result.

use super::effect::{has_effect, keep_existing};
use crate::app::Tone;
use crate::app::form_edit::check_rules;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::state::notices::Topic;
use crate::app::time_travel::play::RunPlayer;
use crate::app::time_travel::travel::Reviser;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::plan::Replica;
use crate::limits::KEYS_MAX;
use crate::scene::StageView;
use crate::scene::conditions::CrashAt;
use crate::sim::command::Command;
use crate::sim::world::{Health, Host};
use crate::text::log;
use crate::text::page::{self, practice};
use std::rc::Rc;

/// Applies the commands of the clients and the operator to the open run.
pub(in crate::app) struct Commander<'a> {
    pub run: &'a mut OpenRun,
    pub outbox: &'a mut Outbox,
}

impl Commander<'_> {
    pub(in crate::app) fn player(&mut self) -> RunPlayer<'_> {
        RunPlayer { run: self.run, outbox: self.outbox }
    }

    pub(in crate::app) fn reviser(&mut self) -> Reviser<'_> {
        Reviser { run: self.run, outbox: self.outbox }
    }

    /// Applies a command at the playhead. If the playhead is before the run's end, this inserts a step or creates a branch.
    /// Returns false if a puzzle forbids the command or a limit was reached.
    pub(in crate::app) fn act(&mut self, command: Command) -> bool {
        if !self.allows(&command) || !self.fits_types(&command) {
            return false;
        }
        if !self.run.document.world().has_keys_for(&command) {
            self.outbox.notify(Tone::Warning, log::too_many_keys(KEYS_MAX as usize));
            return false;
        }
        if !self.player().prepare_move(&command) {
            return true;
        }
        if let Some(has_changed) = self.reviser().add_step(&command) {
            return has_changed;
        }
        let before = self.run.document.history().current();
        let parent = Rc::clone(self.run.document.history().branch_name());
        let leaves_script = self.run.cues().is_on_cue();
        let next_message = self.run.document.world().next_flight().0;
        let mut commands = self.run.own_carts(&command);
        commands.push(command);
        if !self.player().apply_at_playhead(commands) {
            return false;
        }
        if self.run.document.history().current() != before {
            // The new branch reuses later message IDs.
            let selected = &mut self.run.selection.message;
            *selected = selected.filter(|message| *message < next_message);
            // The parent branch is removed if other branches already contain its entire history.
            let stays = self.run.document.history().branches().any(|branch| branch.name == parent);
            let parent = if stays { Some(&*parent) } else { None };
            // The lecturer didn't rewind, and the demo's card shows the way back.
            if !leaves_script {
                self.outbox.notify_of_branch(log::branched(
                    self.run.document.history().branch_name(),
                    parent,
                ));
            }
        }
        true
    }

    /// Returns true if the command is allowed, and otherwise tells the user why not.
    pub(super) fn allows(&mut self, command: &Command) -> bool {
        if self.must_answer_first() {
            return false;
        }
        let refusal = self
            .run
            .mode
            .lesson()
            .and_then(|open| open.refusal(command, self.run.document.history()));
        let Some(refusal) = refusal else { return true };
        self.outbox.notify(Tone::Warning, refusal);
        false
    }

    /// Returns true if a practice question is open, and then tells the learner to answer it first. An action could change
    /// or reveal the answer.
    pub(in crate::app) fn must_answer_first(&mut self) -> bool {
        let is_open = self.run.mode.withheld().is_some() || self.run.mode.awaits_first_answer();
        if is_open {
            self.outbox.notices.show_about(
                Topic::AnswerFirst,
                Tone::Warning,
                practice::ANSWER_FIRST.into(),
            );
        }
        is_open
    }

    /// Applies a command that the page sent as it is. Returns false if it would have no effect.
    pub(in crate::app) fn try_command(&mut self, mut command: Command) -> bool {
        let world = self.run.document.world();
        if !(keep_existing(&mut command, world)
            && has_effect(&command, world, self.run.document.time()))
        {
            return false;
        }
        let is_fault = matches!(
            command,
            Command::Kill(_) | Command::Crash(_) | Command::Pause(_) | Command::Cleanup(_)
        );
        let shows_one_key = !matches!(
            self.run.selection.view,
            StageView::Keys
                | StageView::Repair
                | StageView::Gossip
                | StageView::Load
                | StageView::History
        ) && self.run.motion().traffic_pace().is_none();
        if is_fault
            && shows_one_key
            && let Some(node) = command.only_node_mut().copied()
            && let Some(key) = self.lacks_shown_key(node)
        {
            let text = log::had_no_copy(world.names().node(node), &key);
            self.outbox.notify(Tone::Information, text);
        }
        self.act(command)
    }

    pub(in crate::app) fn kill(&mut self, node: u16) -> bool {
        self.try_command(self.run.mode.kill(vec![NodeId(node)]))
    }

    pub(in crate::app) fn crash_at(&mut self, CrashAt { node, at }: CrashAt) -> bool {
        self.run.seek_to(at);
        let done = self.kill(node);
        self.player().play();
        done
    }

    /// Returns the selected key if other nodes have a copy of it but this node doesn't.
    fn lacks_shown_key(&self, node: NodeId) -> Option<Rc<str>> {
        let world = self.run.document.world();
        let name = &self.run.selection.key;
        let key = world.names().find_key(name)?.id;
        let holds = |host: &Host| {
            let store = host.node.store();
            store.get(key, Replica::own(host.node.id())).is_some()
                || store.hinted().any(|(_, of, _)| of == key)
        };
        let is_held = world.hosts().iter().any(holds);
        let lacks = world.hosts().get(usize::from(node.0)).is_some_and(|host| !holds(host));
        if is_held && lacks { Some(Rc::clone(name)) } else { None }
    }

    /// Starts anti-entropy between a running node and a peer. Also switches to the Repair view, unless a lesson is open.
    /// `shown` is the pair whose trees are on the stage.
    pub(in crate::app) fn compare(
        &mut self,
        node: u16,
        peer: u16,
        shown: Option<[u16; 2]>,
    ) -> bool {
        let hosts = self.run.document.world().hosts();
        let runs = hosts.get(usize::from(node)).is_some_and(|host| host.health == Health::Up);
        let last = hosts.get(usize::from(node)).and_then(|host| host.node.anti_entropy().last());
        // A new exchange would abandon the running one, and waste a puzzle's move.
        if let Some(running) = last
            && running.is_under_way()
            && self.run.mode.is_lesson()
        {
            let names = self.run.document.world().names();
            let why = page::repair::is_busy(names.node(NodeId(node)), names.node(running.peer));
            self.outbox.notify(Tone::Warning, why);
            return false;
        }
        let command = Command::AntiEntropy(NodeId(node), NodeId(peer));
        let is_possible = runs && node != peer && usize::from(peer) < hosts.len();
        // Trees that are on the stage already keep their sides.
        let shown = shown.filter(|pair| *pair == [peer, node]);
        if !(is_possible && self.act(command)) {
            return false;
        }
        self.run.choose_pair(shown.unwrap_or([node, peer]));
        self.run.selection.repair.pinned = None;
        if !self.run.mode.is_lesson() {
            self.run.show_view(StageView::Repair);
        }
        true
    }

    pub(in crate::app) fn store_carts(&mut self, count: u16) -> bool {
        self.act(Command::Fill(count))
    }

    pub(in crate::app) fn set_policy(&mut self, change: impl FnOnce(&mut Policy)) -> bool {
        let now = &self.run.document.world().cluster().policy;
        let mut policy = now.clone();
        change(&mut policy);
        if let Err(refusal) = check_rules(now, &policy) {
            self.outbox.notify(refusal.tone, refusal.text);
            return false;
        }
        policy != *now && self.act(Command::Set(Box::new(policy)))
    }
}
