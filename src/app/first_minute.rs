//! The first-minute intro, a short guided story on the default cluster. It uses ordinary user actions, so the
//! run can continue in the workbench. It doesn't load any scenario or lesson files.

use crate::app::MergeChoice;
use crate::app::actions::commands::Commander;
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::state::first_minute::FirstMinute;
use crate::depiction::{Beat, FirstMinuteDepiction, Spotlight};
use crate::dynamo::ids::{ClientId, NodeId};
use crate::sim::command::Command;
use crate::sim::world::World;
use crate::text::page::first_minute::{self as words, Facts};

const ALICE: u16 = 0;
const BOB: u16 = 1;
/// The step limit for skipping ahead until suspicions expire. It's far more than the few idle timers that fire
/// meanwhile.
const WAIT_STEPS_MAX: u64 = 1_000;

impl FirstMinute {
    /// Returns the text and highlights of the intro.
    pub(super) fn depiction(&self, world: &World) -> Option<FirstMinuteDepiction> {
        let FirstMinute { beat, ref replicas, pressed, stand_in, is_replay, .. } = *self;
        let names = world.names();
        let quorum = world.cluster().policy.quorum;
        let victim = pressed.filter(|node| replicas.contains(node));
        let facts = Facts {
            copies: replicas.len(),
            needed: quorum.w.of(quorum.n).into(),
            clients: [ALICE, BOB].map(|client| &**names.client(ClientId(client))),
            victim: names.node(victim.or(replicas.first().copied())?),
            stand_in: stand_in.map_or("", |node| names.node(node)),
            is_replay,
            miss: pressed.filter(|_| victim.is_none()).map(|node| &**names.node(node)),
        };
        let (nodes, clients) = match beat {
            Beat::Invite | Beat::Conflict => (replicas.clone(), vec![]),
            Beat::Saved => (Vec::from_iter(stand_in), vec![ALICE]),
            Beat::Returning => (Vec::from_iter(stand_in), vec![]),
            Beat::Returned => (Vec::from_iter(victim), vec![]),
            _ => Default::default(),
        };
        let nodes = nodes.iter().map(|node| node.0).collect();
        let [headline, detail] = words::lines(beat, &facts).map(Into::into);
        let onward = words::onward(beat, &facts).map(Into::into);
        let light = Spotlight { nodes, clients, ..Spotlight::default() };
        Some(FirstMinuteDepiction { beat, headline, detail, onward, light })
    }
}

/// Plays the intro, by acting as a user would.
pub(in crate::app) struct Intro<'a> {
    pub commander: Commander<'a>,
}

impl Intro<'_> {
    /// Begins the intro on a default cluster that has just taken the stage from `before`.
    pub(super) fn begin(&mut self, before: Box<OpenRun>, is_replay: bool) {
        self.commander.selection.key_alias =
            Some(words::cart(&self.commander.document.world().names().clients[0]).into());
        self.commander.put(ALICE);
        self.commander.player().jump_to_end();
        let hosts = self.commander.document.world().hosts().iter();
        let holders = hosts.filter(|host| host.node.store().own().next().is_some());
        let replicas = holders.map(|host| host.node.id()).collect();
        *self.commander.mode = Mode::FirstMinute(Box::new(FirstMinute {
            beat: Beat::Invite,
            replicas,
            pressed: None,
            stand_in: None,
            before,
            is_replay,
        }));
    }

    /// Handles the intro's main button, before its last beat.
    pub(super) fn onward(&mut self) {
        match self.beat() {
            Some(Beat::Invite) => self.kill_replica(None),
            Some(beat) if beat.waits() => self.next_beat(),
            _ => {
                while self.beat().is_some_and(|beat| !beat.waits()) {
                    self.commander.player().jump_to_end();
                    self.next_beat();
                }
            }
        }
    }

    /// Advances to the intro's next beat (one part of its story) once the current one has finished.
    pub(super) fn follow_first_minute(&mut self) {
        if self.commander.playback.is_paused()
            && self.beat().is_some_and(|beat| !beat.waits())
            && self.commander.motion().is_quiet()
        {
            self.next_beat();
        }
    }

    pub(super) fn beat(&self) -> Option<Beat> {
        self.commander.mode.first_minute().map(|story| story.beat)
    }

    /// Kills `node` if it is a replica. Defaults to the first replica, since a presenter's remote control can't select one.
    pub(super) fn kill_replica(&mut self, node: Option<NodeId>) {
        let Mode::FirstMinute(story) = self.commander.mode else { return };
        let node = node.or(story.replicas.first().copied());
        story.pressed = node.filter(|node| self.commander.document.world().node(*node).is_some());
        if node.is_some_and(|node| story.replicas.contains(&node)) {
            self.next_beat();
        }
    }

    /// Advances the intro to its next part (a `Beat`), and performs that part's actions, such as killing a node.
    fn next_beat(&mut self) {
        let Some(mut story) = self.commander.mode.take_first_minute() else { return };
        let victim = Vec::from_iter(story.pressed);
        story.beat = match story.beat {
            Beat::Invite => {
                self.commander.act(Command::Kill(victim));
                self.commander.add_item(ALICE, words::FIRST_ITEM);
                self.ask_replica(&story, ALICE, |commander, client| commander.put(client));
                Beat::Saving
            }
            Beat::Saving => {
                let mut nodes =
                    self.commander.document.world().hosts().iter().map(|host| &host.node);
                story.stand_in = nodes.find(|node| node.store().has_hints()).map(|node| node.id());
                Beat::Saved
            }
            Beat::Saved => {
                self.commander.act(Command::Restart(victim));
                Beat::Returning
            }
            Beat::Returning => {
                self.outwait_suspicions();
                Beat::Returned
            }
            Beat::Returned => {
                self.ask_replica(&story, BOB, |commander, client| commander.get(client));
                self.commander.editor.await_read(BOB, self.commander.document.world());
                Beat::Opening
            }
            Beat::Opening => {
                for (client, item) in [ALICE, BOB].into_iter().zip(words::RIVAL_ITEMS) {
                    self.commander.add_item(client, item);
                    self.ask_replica(&story, client, |commander, client| commander.put(client));
                }
                Beat::Editing
            }
            Beat::Editing => {
                self.ask_replica(&story, ALICE, |commander, client| commander.get(client));
                Beat::Reading
            }
            Beat::Reading => Beat::Conflict,
            Beat::Conflict => {
                self.ask_replica(&story, ALICE, |commander, client| {
                    commander.merge(client, &MergeChoice::Union)
                });
                Beat::Merging
            }
            Beat::Merging | Beat::Merged => Beat::Merged,
        };
        *self.commander.mode = Mode::FirstMinute(story);
        self.commander.playback.pace.reset();
    }

    /// Skips ahead until no node suspects another. Otherwise the restarted node would have caught up, but its card would
    /// still say that others think it's down.
    fn outwait_suspicions(&mut self) {
        let hosts = self.commander.document.world().hosts().iter();
        let ends = hosts.filter_map(|host| {
            host.node.failure_detector().next_trial(self.commander.document.time())
        });
        if let Some(until) = ends.max() {
            self.commander.player().wait_on(until, WAIT_STEPS_MAX);
        }
    }

    /// Sends a client's request directly to a replica, to save a hop in the intro. While the killed node is down, the first
    /// surviving replica coordinates. After the restart, Alice uses the restarted node, and Bob uses the last survivor.
    fn ask_replica(
        &mut self,
        story: &FirstMinute,
        client: u16,
        ask: fn(&mut Commander<'_>, u16) -> bool,
    ) {
        let mut survivors =
            story.replicas.iter().copied().filter(|node| Some(*node) != story.pressed);
        self.commander.editor.coordinator_override = match (story.beat, client) {
            (Beat::Invite, _) => survivors.next(),
            (_, ALICE) => story.pressed,
            _ => survivors.next_back(),
        };
        ask(&mut self.commander, client);
        self.commander.editor.coordinator_override = None;
    }
}
