//! Turns user actions into simulator commands. Acting in the past creates a branch. Playback then follows the
//! live edge so that the user sees the result.

use super::effect::{has_effect, keep_existing};
use crate::app::model::Model;
use crate::app::setup_edit::check_rules;
use crate::app::state::notices::Topic;
use crate::app::{MergeChoice, Playback, Tone};
use crate::dynamo::clock::VectorClock;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::level::Needed;
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::limits::{BRANCHES_MAX, KEYS_MAX, NODES_MAX};
use crate::scene::StageView;
use crate::sim::command::{self, ClientOp, Command, Invocation, WriteContext};
use crate::sim::story::cut_off_sides;
use crate::sim::world::{Health, Host};
use crate::text::{log, page};
use std::rc::Rc;

impl Model {
    /// Applies a command at the playhead. If the playhead is before the run's end, this inserts a step or creates a branch.
    /// Returns false if a puzzle forbids the command or a limit was reached.
    pub(in crate::app) fn act(&mut self, command: Command) -> bool {
        if !self.allows(&command) || !self.fits_types(&command) {
            return false;
        }
        if !self.history.world().has_keys_for(&command) {
            self.notify(Tone::Warning, log::too_many_keys(KEYS_MAX as usize));
            return false;
        }
        if !self.prepare_move(&command) {
            return true;
        }
        if let Some(has_changed) = self.add_step(&command) {
            return has_changed;
        }
        let before = self.history.current();
        let parent = Rc::clone(self.history.branch_name());
        let leaves_script = self.is_on_cue();
        let next_message = self.history.world().next_flight().0;
        let mut commands = self.own_carts(&command).into_iter().chain([command]);
        if !commands.all(|it| self.apply_at_playhead(it)) {
            return false;
        }
        if self.history.current() != before {
            // The new branch reuses later message IDs.
            let selected = &mut self.selection.message;
            *selected = selected.filter(|message| *message < next_message);
            self.name_branch(&log::branch_with(&self.last_command_name()));
            // The parent branch is removed if other branches already contain its entire history.
            let stays = self.history.branches().any(|branch| branch.name == parent);
            let parent = if stays { Some(&*parent) } else { None };
            // The lecturer didn't rewind, and the demo's card shows the way back.
            if !leaves_script {
                self.notify_of_branch(log::branched(self.history.branch_name(), parent));
            }
        }
        true
    }

    /// Applies a command at the playhead and clears the redo stack. Returns false if a limit was reached.
    pub(in crate::app) fn apply_at_playhead(&mut self, command: Command) -> bool {
        // Acting on the current run cancels loading another.
        if self.stop_opening() {
            self.notify(Tone::Information, log::not_opened_after_all());
        }
        // Stay paused if the user paused mid-request. Resume if the run was idle, waiting for held messages
        // or stopped by a script.
        let is_quiet =
            self.history.world().is_quiet() || self.awaits_delivery() || self.playback.is_holding();
        let stays_paused = self.playback.is_paused() && !is_quiet && !self.is_stopped_by_script();
        let has_room = self.history.is_at_edge() || !self.history.has_all_branches();
        if !self.history.act(self.time, command) {
            let why =
                if has_room { log::full().to_owned() } else { log::no_more_branches(BRANCHES_MAX) };
            self.notify(Tone::Error, why);
            return false;
        }
        self.undone.clear();
        // That stop belongs to the future that this command has left.
        self.steps.until = None;
        self.lessons.note_move();
        self.time = self.time.max(self.history.world().now());
        let mode = if stays_paused { Playback::Paused } else { Playback::Following };
        self.playback.continue_in(mode, false);
        self.notices.withdraw(Topic::Time);
        self.notices.withdraw(Topic::NewRun);
        if !stays_paused {
            self.await_recovery();
        }
        true
    }

    /// Returns true if a lecture scene or a lesson is holding the run here, and the user has no message selected. That
    /// includes a scene with traffic, and a puzzle just after an undo.
    fn is_stopped_by_script(&self) -> bool {
        // Under traffic the run is never idle, wherever the clicker has left it.
        let is_busy_demo = self.open_demo.is_some() && self.traffic_pace().is_some();
        // Undo pauses, but a puzzle's next move has to play.
        let is_after_undo = !self.undone.is_empty() && self.lessons.is_in_puzzle();
        self.selection.message.is_none()
            && (is_busy_demo
                || is_after_undo
                || self.is_at_demo_stop()
                || self.lessons.is_at_step_end(&self.history, self.time))
    }

    /// Starts an operation on the key that the client has selected. Returns true on success.
    pub(in crate::app) fn invoke(&mut self, client: u16, operation: ClientOp) -> bool {
        let Some(draft) = self.editor.draft(client) else { return false };
        let key = Rc::clone(&draft.key);
        if key.is_empty() {
            let name = self.history.world().names().client(ClientId(client));
            self.notify(Tone::Warning, log::no_key(name));
            return false;
        }
        self.look_at(Rc::clone(&key));
        let via = self.editor.via(client, self.history.world());
        // A lesson's move and a request that was dropped on a node mean that very node.
        let fails_over =
            via.is_some() && self.editor.coordinator_override.is_none() && !self.is_in_lesson();
        let op = self.history.world().next_op();
        let is_delete = matches!(operation, ClientOp::Put { value: Value::Tombstone, .. });
        // A lesson's get replaces the cart whole, so that the stage matches the lesson's text.
        let settles_cart = matches!(operation, ClientOp::Put { .. }) || self.is_in_lesson();
        let mut invocation = Invocation {
            client: ClientId(client),
            key,
            via,
            fails_over,
            operation,
            needed: Needed::default(),
        };
        invocation.drop_unused_via(&self.history.world().cluster().policy);
        // Make the inspector show the new request.
        self.selection.request = None;
        self.selection.blind_clients.retain(|blind| *blind != client);
        let is_sent = self.act(Command::Invoke(invocation));
        if is_sent {
            self.editor.note_request(client, settles_cart);
        }
        if is_sent && is_delete && !self.is_in_lesson() {
            self.editor.empty_cart(client);
        }
        if is_sent && fails_over {
            self.editor.await_connection(client, op);
        }
        is_sent
    }

    pub(in crate::app) fn get(&mut self, client: u16) -> bool {
        let is_sent = self.invoke(client, ClientOp::GET);
        if is_sent && self.has_scripted_carts() {
            self.editor.await_read(client, self.history.world());
        }
        is_sent
    }

    pub(in crate::app) fn put(&mut self, client: u16) -> bool {
        if let Some(is_sent) = self.put_update(client) {
            return is_sent;
        }
        if let Some(text) = self.editor.draft(client).and_then(|draft| draft.next_text()) {
            return self.put_text(client, &text);
        }
        // On a projector, two equal carts would look like one version.
        if self.selection.is_large && !self.is_in_lesson() && !self.is_in_first_minute() {
            self.editor.add_proposal(client, &self.history);
        }
        self.lessons.vary_cart(client, &mut self.editor, &self.history);
        let Some(draft) = self.editor.draft(client) else { return false };
        let value = Value::cart(draft.items.iter().map(AsRef::as_ref));
        self.write(client, value)
    }

    pub(in crate::app) fn delete(&mut self, client: u16) -> bool {
        self.write(client, Value::Tombstone)
    }

    pub(in crate::app) fn write(&mut self, client: u16, value: Value) -> bool {
        if let Some(condition) = self.condition(client)
            && !value.is_tombstone()
        {
            return self.invoke(client, ClientOp::put_if(value, condition));
        }
        let is_blind = self.selection.blind_clients.contains(&client);
        let context =
            if is_blind { WriteContext::Given(VectorClock::new()) } else { WriteContext::Last };
        self.invoke(client, ClientOp::put(value, context))
    }

    /// Writes a version that replaces the siblings the client has read.
    pub(in crate::app) fn merge(&mut self, client: u16, rule: &MergeChoice) -> bool {
        let Some(value) = self.merged(client, rule) else {
            let name = self.history.world().names().client(ClientId(client));
            self.notify(Tone::Warning, log::nothing_to_merge(name));
            return false;
        };
        let operation = match rule {
            MergeChoice::Union => ClientOp::Merge(command::MergeRule::Union),
            // Keeping a tombstone means deleting with the context of all siblings.
            MergeChoice::Keep(_) if value.is_tombstone() => {
                ClientOp::put(value.clone(), self.context_of_all_siblings(client))
            }
            MergeChoice::Keep(_) => ClientOp::Merge(command::MergeRule::Keep(value.clone())),
        };
        let loss = match rule {
            MergeChoice::Keep(kept) => self.loss_of_keeping(client, *kept),
            MergeChoice::Union => None,
        };
        let is_sent = self.invoke(client, operation);
        if is_sent && let Some(loss) = loss {
            self.notify(Tone::Warning, loss);
        }
        if is_sent
            && let Value::Cart(items) = value
            && let Some(draft) = self.editor.draft_mut(client)
        {
            draft.items = items.to_vec();
        }
        is_sent
    }

    fn context_of_all_siblings(&self, client: u16) -> WriteContext {
        let world = self.history.world();
        let key = self.editor.draft(client).and_then(|draft| world.names().find_key(&draft.key));
        if let Some(key) = key
            && let Some(client) = world.clients().get(usize::from(client))
            && client.context(key.id) != client.whole_context(key.id)
        {
            return WriteContext::Given(client.whole_context(key.id));
        }
        WriteContext::Last
    }

    /// Returns the value that merging the client's siblings would write.
    fn merged(&self, client: u16, rule: &MergeChoice) -> Option<Value> {
        let world = self.history.world();
        let draft = self.editor.draft(client)?;
        let key = world.names().find_key(&draft.key)?;
        let client = world.clients().get(usize::from(client))?;
        let held = client.held.get(&key.id)?;
        match rule {
            MergeChoice::Keep(id) => held
                .siblings
                .iter()
                .find(|version| version.origin.0 == *id)
                .map(|version| version.value.clone()),
            MergeChoice::Union if held.siblings.is_empty() => None,
            MergeChoice::Union => Some(client.union(key.id)),
        }
    }

    pub(in crate::app) fn forget_context(&mut self, client: u16) {
        let Some(draft) = self.editor.draft(client) else { return };
        let key = Rc::clone(&draft.key);
        self.look_at(key);
        if !self.selection.blind_clients.contains(&client) {
            self.selection.blind_clients.push(client);
        }
    }

    /// Applies a command that the page sent as it is. Returns false if it would have no effect.
    pub(in crate::app) fn try_command(&mut self, mut command: Command) -> bool {
        let world = self.history.world();
        if !(keep_existing(&mut command, world) && has_effect(&command, world, self.time)) {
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
        ) && self.traffic_pace().is_none();
        if is_fault
            && shows_one_key
            && let Some(node) = command.only_node_mut().copied()
            && let Some(key) = self.lacks_shown_key(node)
        {
            let text = log::had_no_copy(world.names().node(node), &key);
            self.notify(Tone::Information, text);
        }
        self.act(command)
    }

    pub(in crate::app) fn kill(&mut self, node: u16) -> bool {
        self.try_command(self.kill_command()(vec![NodeId(node)]))
    }

    /// Returns the constructor of the command that the **Kill** button sends. That's `Kill`, except in a lesson. Lessons
    /// use `Crash`, because puzzles and their marks depend on how it behaves.
    pub(super) fn kill_command(&self) -> fn(Vec<NodeId>) -> Command {
        if self.is_in_lesson() { Command::Crash } else { Command::Kill }
    }

    /// Returns the selected key if other nodes have a copy of it but this node doesn't.
    fn lacks_shown_key(&self, node: NodeId) -> Option<Rc<str>> {
        let world = self.history.world();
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

    /// Rebuilds `node` as a follower of the most recently promoted leader other than itself. Returns false if there is no
    /// such leader.
    pub(in crate::app) fn follow(&mut self, node: u16) -> bool {
        let Some(leader) = self.history.world().leader_besides(NodeId(node)) else { return false };
        self.act(Command::Follow(NodeId(node), leader))
    }

    /// Adds a node with the next free name. Returns false if the cluster is full.
    pub(in crate::app) fn add_node(&mut self) -> bool {
        let world = self.history.world();
        if world.hosts().len() >= usize::from(NODES_MAX) {
            self.notify(Tone::Warning, log::no_more_nodes(NODES_MAX));
            return false;
        }
        let Some(name) = world.free_node_names().next() else { return false };
        self.act(Command::Join(vec![name]))
    }

    /// Removes a node from the ring. Returns false if it isn't a member or too few would remain.
    pub(in crate::app) fn leave(&mut self, node: u16) -> bool {
        let id = NodeId(node);
        let world = self.history.world();
        let members = &world.cluster().view.members;
        let n = world.cluster().policy.members_min();
        if members.binary_search(&id).is_err() || self.is_removal_queued(id) {
            return false;
        }
        if members.len() <= usize::from(n) && world.cluster().data_centers.is_none() {
            let name = world.names().node(id);
            self.notify(Tone::Warning, log::must_stay(name, n));
            return false;
        }
        self.remove_nodes(vec![id])
    }

    /// Removes the nodes from the cluster. Warns and returns false if a data center would become too small.
    pub(in crate::app) fn remove_nodes(&mut self, nodes: Vec<NodeId>) -> bool {
        if let Some(all) = self.history.world().cluster().data_centers.clone() {
            let before = all.staying();
            let mut after = all.staying();
            after.retain(|node| !nodes.contains(node));
            if let Some(center) = all.too_small(&before, &after) {
                self.notify(Tone::Warning, log::center_must_stay(&center.name, center.n));
                return false;
            }
        }
        self.act(Command::Leave(nodes))
    }

    pub(in crate::app) fn cut_off(&mut self, nodes: &[u16]) -> bool {
        let world = self.history.world();
        let ends = Vec::from_iter(nodes.iter().map(|it| Endpoint::Node(NodeId(*it))));
        let sides = cut_off_sides(world.names(), &ends);
        sides.iter().all(|it| !it.is_empty()) && self.act(Command::Partition(sides))
    }

    /// Starts anti-entropy between a running node and a peer. Also switches to the Repair view, unless a lesson is open.
    pub(in crate::app) fn compare(&mut self, node: u16, peer: u16) -> bool {
        let hosts = self.history.world().hosts();
        let runs = hosts.get(usize::from(node)).is_some_and(|host| host.health == Health::Up);
        let last = hosts.get(usize::from(node)).and_then(|host| host.node.anti_entropy().last());
        // A new exchange would abandon the running one, and waste a puzzle's move.
        if let Some(running) = last
            && running.is_under_way()
            && self.is_in_lesson()
        {
            let names = self.history.world().names();
            let why = page::repair::is_busy(names.node(NodeId(node)), names.node(running.peer));
            self.notify(Tone::Warning, why);
            return false;
        }
        let command = Command::AntiEntropy(NodeId(node), NodeId(peer));
        let is_possible = runs && node != peer && usize::from(peer) < hosts.len();
        // Trees that are on the stage already keep their sides.
        let shown = self.shown_trees().map(|trees| trees.pair).filter(|pair| *pair == [peer, node]);
        if !(is_possible && self.act(command)) {
            return false;
        }
        self.choose_pair(shown.unwrap_or([node, peer]));
        self.selection.repair.pinned = None;
        if !self.is_in_lesson() {
            self.show_view(StageView::Repair);
        }
        true
    }

    pub(in crate::app) fn set_policy(&mut self, change: impl FnOnce(&mut Policy)) -> bool {
        let now = &self.history.world().cluster().policy;
        let mut policy = now.clone();
        change(&mut policy);
        if let Err(refusal) = check_rules(now, &policy) {
            self.notify(refusal.tone, refusal.text);
            return false;
        }
        policy != *now && self.act(Command::Set(Box::new(policy)))
    }
}
