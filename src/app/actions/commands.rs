//! Turns user actions into simulator commands. Acting in the past creates a branch. Playback then follows the
//! live edge so that the user sees the result.

use super::effect::{has_effect, keep_existing};
use crate::app::Panel;
use crate::app::Tone;
use crate::app::actions::client_forms::ClientForms;
use crate::app::document::Document;
use crate::app::form_edit::check_rules;
use crate::app::mode::Mode;
use crate::app::open_run::Editing;
use crate::app::outbox::Outbox;
use crate::app::state::caches::Caches;
use crate::app::state::editor::Editor;
use crate::app::state::notices::Topic;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::state::steps::Steps;
use crate::app::time_travel::motion::Motion;
use crate::app::time_travel::play::RunPlayer;
use crate::app::time_travel::travel::Reviser;
use crate::depiction::RepairChoice;
use crate::depiction::StageView;
use crate::depiction::conditions::CrashAt;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::plan::Replica;
use crate::limits::KEYS_MAX;
use crate::projection::Selection;
use crate::sim::command::Command;
use crate::sim::world::{Health, Host};
use crate::text::log;
use crate::text::page::{self, practice};
use std::rc::Rc;

/// Applies the commands of the clients and the operator to the open run.
pub(in crate::app) struct Commander<'a> {
    pub document: &'a mut Document,
    pub mode: &'a mut Mode,
    pub editor: &'a mut Editor,
    pub selection: &'a mut Selection,
    pub playback: &'a mut PlaybackState,
    pub opening: &'a mut Option<Box<Opening>>,
    pub caches: &'a mut Caches,
    pub steps: &'a mut Steps,
    pub panel: &'a mut Panel,
    pub outbox: &'a mut Outbox,
}

impl Commander<'_> {
    pub(in crate::app) fn player(&mut self) -> RunPlayer<'_> {
        let Self { document, mode, editor, selection, playback, opening, caches, outbox, .. } =
            self;
        RunPlayer { document, mode, editor, selection, playback, opening, caches, outbox }
    }

    pub(in crate::app) fn reviser(&mut self) -> Reviser<'_> {
        let is_opening = self.opening.is_some();
        let Self { document, mode, editor, selection, playback, steps, caches, outbox, .. } = self;
        Reviser { document, mode, editor, selection, playback, steps, caches, is_opening, outbox }
    }

    pub(in crate::app) fn motion(&self) -> Motion<'_> {
        let Self { document, mode, selection, playback, caches, .. } = self;
        Motion { document, mode, selection, playback, cache: &caches.depiction }
    }

    pub(in crate::app) fn editing(&self) -> Editing<'_> {
        Editing { document: self.document, mode: self.mode, is_opening: self.opening.is_some() }
    }

    pub(super) fn forms(&self) -> ClientForms<'_> {
        let Self { document, mode, editor, selection, caches, .. } = self;
        ClientForms { document, mode, editor, selection, cache: &caches.depiction }
    }

    pub(in crate::app) fn choose_pair(&mut self, pair: [u16; 2]) {
        let picked_after = self.document.history().done().len();
        self.selection.repair =
            RepairChoice { pair: Some(pair), picked_after, ..self.selection.repair };
    }

    /// Applies a command at the playhead. If the playhead is before the run's end, this inserts a step or creates a branch.
    /// Returns false if a puzzle forbids the command or a limit was reached.
    pub(in crate::app) fn act(&mut self, command: Command) -> bool {
        if !self.allows(&command) || !self.fits_types(&command) {
            return false;
        }
        if !self.document.world().has_keys_for(&command) {
            self.outbox.notify(Tone::Warning, log::too_many_keys(KEYS_MAX as usize));
            return false;
        }
        if !self.player().prepare_move(&command) {
            return true;
        }
        if let Some(has_changed) = self.reviser().add_step(&command) {
            return has_changed;
        }
        let before = self.document.history().current();
        let parent = Rc::clone(self.document.history().branch_name());
        let leaves_script = self.editing().cues().is_on_cue();
        let next_message = self.document.world().next_flight().0;
        let mut commands = Vec::new();
        if !self.mode.is_lesson() {
            commands = self.editor.own_carts(&command, self.document.world());
        }
        commands.push(command);
        if !self.player().apply_at_playhead(commands) {
            return false;
        }
        if self.document.history().current() != before {
            // The new branch reuses later message IDs.
            let selected = &mut self.selection.message;
            *selected = selected.filter(|message| *message < next_message);
            // The parent branch is removed if other branches already contain its entire history.
            let stays = self.document.history().branches().any(|branch| branch.name == parent);
            let parent = if stays { Some(&*parent) } else { None };
            // The lecturer didn't rewind, and the demo's card shows the way back.
            if !leaves_script {
                self.outbox
                    .notify_of_branch(log::branched(self.document.history().branch_name(), parent));
            }
        }
        true
    }

    /// Returns true if the command is allowed, and otherwise tells the user why not.
    pub(super) fn allows(&mut self, command: &Command) -> bool {
        if self.must_answer_first() {
            return false;
        }
        let refusal =
            self.mode.lesson().and_then(|open| open.refusal(command, self.document.history()));
        let Some(refusal) = refusal else { return true };
        self.outbox.notify(Tone::Warning, refusal);
        false
    }

    /// Returns true if a practice question is open, and then tells the learner to answer it first. An action could change
    /// or reveal the answer.
    pub(in crate::app) fn must_answer_first(&mut self) -> bool {
        let is_open = self.mode.withheld().is_some() || self.mode.awaits_first_answer();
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
        let world = self.document.world();
        if !(keep_existing(&mut command, world)
            && has_effect(&command, world, self.document.time()))
        {
            return false;
        }
        let is_fault = matches!(
            command,
            Command::Kill(_) | Command::Crash(_) | Command::Pause(_) | Command::Cleanup(_)
        );
        let shows_one_key = !matches!(
            self.selection.view,
            StageView::Keys
                | StageView::Repair
                | StageView::Gossip
                | StageView::Load
                | StageView::History
        ) && self.motion().traffic_pace().is_none();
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
        self.try_command(self.mode.kill(vec![NodeId(node)]))
    }

    pub(in crate::app) fn crash_at(&mut self, CrashAt { node, at }: CrashAt) -> bool {
        self.player().playhead().stop_at_time(at);
        let done = self.kill(node);
        self.player().play();
        done
    }

    /// Returns the selected key if other nodes have a copy of it but this node doesn't.
    fn lacks_shown_key(&self, node: NodeId) -> Option<Rc<str>> {
        let world = self.document.world();
        let name = &self.selection.key;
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
        let hosts = self.document.world().hosts();
        let runs = hosts.get(usize::from(node)).is_some_and(|host| host.health == Health::Up);
        let last = hosts.get(usize::from(node)).and_then(|host| host.node.anti_entropy().last());
        // A new exchange would abandon the running one, and waste a puzzle's move.
        if let Some(running) = last
            && running.is_under_way()
            && self.mode.is_lesson()
        {
            let names = self.document.world().names();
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
        self.choose_pair(shown.unwrap_or([node, peer]));
        self.selection.repair.pinned = None;
        if !self.mode.is_lesson() {
            self.panel.show_view(StageView::Repair, self.selection);
        }
        true
    }

    pub(in crate::app) fn store_carts(&mut self, count: u16) -> bool {
        self.act(Command::Fill(count))
    }

    pub(in crate::app) fn set_policy(&mut self, change: impl FnOnce(&mut Policy)) -> bool {
        let now = &self.document.world().cluster().policy;
        let mut policy = now.clone();
        change(&mut policy);
        if let Err(refusal) = check_rules(now, &policy) {
            self.outbox.notify(refusal.tone, refusal.text);
            return false;
        }
        policy != *now && self.act(Command::Set(Box::new(policy)))
    }
}
