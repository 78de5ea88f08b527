//! The first-minute intro, a short guided story on the default cluster. It uses ordinary user actions, so the
//! run can continue in the workbench. It doesn't load any scenario or lesson files.

use crate::app::model::Model;
use crate::app::state::first_minute::FirstMinute;
use crate::app::state::run::InactiveRun;
use crate::app::{FirstMinuteMsg, MergeChoice};
use crate::dynamo::ids::{ClientId, NodeId};
use crate::scene::{Beat, FirstMinuteScene, Spotlight};
use crate::sim::command::Command;
use crate::text::page::first_minute::{self as words, Facts};

const ALICE: u16 = 0;
const BOB: u16 = 1;
/// The step limit for skipping ahead until suspicions expire. It's far more than the few idle timers that fire
/// meanwhile.
const WAIT_STEPS_MAX: u64 = 1_000;

impl Model {
    /// Returns the text and highlights of the first-minute intro, or `None` if the intro isn't showing.
    pub fn first_minute(&self) -> Option<FirstMinuteScene> {
        let FirstMinute { beat, ref replicas, pressed, stand_in, is_replay, .. } =
            *self.first_minute.as_ref()?;
        let world = self.history.world();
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
        Some(FirstMinuteScene { beat, headline, detail, onward, light })
    }

    /// Returns true while the first-minute intro is showing.
    pub fn is_in_first_minute(&self) -> bool {
        self.first_minute.is_some()
    }

    pub(in crate::app) fn update_first_minute(&mut self, msg: FirstMinuteMsg) {
        match (msg, self.beat()) {
            (FirstMinuteMsg::Begin, _) => self.begin_first_minute(false),
            (FirstMinuteMsg::Replay, _) => self.begin_first_minute(true),
            (FirstMinuteMsg::Kill(node), Some(Beat::Invite)) => {
                self.kill_replica(Some(NodeId(node)))
            }
            (FirstMinuteMsg::Onward, Some(Beat::Invite)) => self.kill_replica(None),
            (_, None) | (FirstMinuteMsg::Kill(_), _) => {}
            (FirstMinuteMsg::Skip, _) => self.leave_first_minute(),
            (FirstMinuteMsg::Onward, Some(Beat::Merged)) => {
                self.leave_first_minute();
                self.show_lessons();
            }
            (FirstMinuteMsg::Onward, Some(beat)) if beat.waits() => self.next_beat(),
            (FirstMinuteMsg::Onward, Some(_)) => {
                while self.beat().is_some_and(|beat| !beat.waits()) {
                    self.jump_to_end();
                    self.next_beat();
                }
            }
        }
    }

    /// Advances to the intro's next beat (one part of its story) once the current one has finished.
    pub(in crate::app) fn follow_first_minute(&mut self) {
        if self.playback.is_paused()
            && self.beat().is_some_and(|beat| !beat.waits())
            && self.is_quiet()
        {
            self.next_beat();
        }
    }

    /// Ends the first-minute intro. Keeps and stores the run if a new visitor has interacted with it.
    pub(in crate::app) fn leave_first_minute(&mut self) {
        self.selection.key_alias = None;
        match self.first_minute.take() {
            Some(mut story) if story.is_replay || story.beat == Beat::Invite => {
                self.exchange(&mut story.before)
            }
            Some(_) => {
                self.assign_coordinators();
                self.remember();
            }
            None => {}
        }
    }

    fn beat(&self) -> Option<Beat> {
        self.first_minute.as_ref().map(|story| story.beat)
    }

    fn begin_first_minute(&mut self, is_replay: bool) {
        self.leave_first_minute();
        self.show_workbench();
        let mut before = Box::new(InactiveRun::of_default_cluster());
        self.exchange(&mut before);
        self.selection.key_alias =
            Some(words::cart(&self.history.world().names().clients[0]).into());
        self.put(ALICE);
        self.jump_to_end();
        let hosts = self.history.world().hosts().iter();
        let holders = hosts.filter(|host| host.node.store().own().next().is_some());
        let replicas = holders.map(|host| host.node.id()).collect();
        self.first_minute = Some(FirstMinute {
            beat: Beat::Invite,
            replicas,
            pressed: None,
            stand_in: None,
            before,
            is_replay,
        });
    }

    /// Kills `node` if it is a replica. Defaults to the first replica, since a presenter's remote control can't select one.
    fn kill_replica(&mut self, node: Option<NodeId>) {
        let Some(story) = &mut self.first_minute else { return };
        let node = node.or(story.replicas.first().copied());
        story.pressed = node.filter(|node| self.history.world().node(*node).is_some());
        if node.is_some_and(|node| story.replicas.contains(&node)) {
            self.next_beat();
        }
    }

    /// Advances the intro to its next part (a `Beat`), and performs that part's actions, such as killing a node.
    fn next_beat(&mut self) {
        let Some(mut story) = self.first_minute.take() else { return };
        let victim = Vec::from_iter(story.pressed);
        story.beat = match story.beat {
            Beat::Invite => {
                self.act(Command::Kill(victim));
                self.add_item(ALICE, words::FIRST_ITEM);
                self.ask_replica(&story, ALICE, Self::put);
                Beat::Saving
            }
            Beat::Saving => {
                let mut nodes = self.history.world().hosts().iter().map(|host| &host.node);
                story.stand_in = nodes.find(|node| node.store().has_hints()).map(|node| node.id());
                Beat::Saved
            }
            Beat::Saved => {
                self.act(Command::Restart(victim));
                Beat::Returning
            }
            Beat::Returning => {
                self.outwait_suspicions();
                Beat::Returned
            }
            Beat::Returned => {
                self.ask_replica(&story, BOB, Self::get);
                self.editor.await_read(BOB, self.history.world());
                Beat::Opening
            }
            Beat::Opening => {
                for (client, item) in [ALICE, BOB].into_iter().zip(words::RIVAL_ITEMS) {
                    self.add_item(client, item);
                    self.ask_replica(&story, client, Self::put);
                }
                Beat::Editing
            }
            Beat::Editing => {
                self.ask_replica(&story, ALICE, Self::get);
                Beat::Reading
            }
            Beat::Reading => Beat::Conflict,
            Beat::Conflict => {
                self.ask_replica(&story, ALICE, |model, client| {
                    model.merge(client, &MergeChoice::Union)
                });
                Beat::Merging
            }
            Beat::Merging | Beat::Merged => Beat::Merged,
        };
        self.first_minute = Some(story);
        self.lessons.reset_pace();
    }

    /// Skips ahead until no node suspects another. Otherwise the restarted node would have caught up, but its card would
    /// still say that others think it's down.
    fn outwait_suspicions(&mut self) {
        let hosts = self.history.world().hosts().iter();
        let ends = hosts.filter_map(|host| host.node.failure_detector().next_trial(self.time));
        if let Some(until) = ends.max() {
            self.wait_on(until, WAIT_STEPS_MAX);
        }
    }

    /// Sends a client's request directly to a replica, to save a hop in the intro. While the killed node is down, the first
    /// surviving replica coordinates. After the restart, Alice uses the restarted node, and Bob uses the last survivor.
    fn ask_replica(&mut self, story: &FirstMinute, client: u16, ask: fn(&mut Self, u16) -> bool) {
        let mut survivors =
            story.replicas.iter().copied().filter(|node| Some(*node) != story.pressed);
        self.editor.coordinator_override = match (story.beat, client) {
            (Beat::Invite, _) => survivors.next(),
            (_, ALICE) => story.pressed,
            _ => survivors.next_back(),
        };
        ask(self, client);
        self.editor.coordinator_override = None;
    }
}
