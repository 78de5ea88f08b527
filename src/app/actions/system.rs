//! Changes the preset, policy and cluster. Changes that a running cluster supports are ordinary commands. The
//! others start a new run and notify the user.

use crate::app::model::Model;
use crate::app::setup_edit::{Edited, SetupEdit, blank_run, has_levels};
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::run::played;
use crate::app::{ClusterMsg, Tone};
use crate::dynamo::policy::{HintHolder, Knob, Policy, QuorumMode};
use crate::projection;
use crate::scenario::{Changes, Scenario};
use crate::scene::SystemPanel;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::text::page::controls::{NEEDS_HINTS, NEEDS_STAND_INS, SLOPPY_IS_OFF};
use crate::text::{log, page};
use std::rc::Rc;

/// Says why the sloppy switch has no effect, if it has none.
pub(in crate::app) fn why_sloppy_is_idle(policy: &Policy) -> Option<&'static str> {
    let sloppy = Policy { quorum_mode: QuorumMode::Sloppy, ..policy.clone() };
    let reason =
        if sloppy.hint_holder == HintHolder::StandIn { NEEDS_HINTS } else { NEEDS_STAND_INS };
    (!sloppy.uses_stand_ins()).then_some(reason)
}

impl Model {
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn why_sloppy_is_idle(&self) -> Option<&'static str> {
        why_sloppy_is_idle(&self.history.world().cluster().policy)
    }

    /// Returns the System panel, cached until the policy changes.
    pub fn system(&self) -> Rc<SystemPanel> {
        let policy = &self.history.world().cluster().policy;
        let mut kept = self.system.borrow_mut();
        match &*kept {
            Some((made_for, panel)) if made_for == policy => Rc::clone(panel),
            _ => {
                let preset = self.header.preset;
                let setup = &self.header.setup;
                let panel = projection::system(preset, policy, setup);
                let panel = Rc::new(panel);
                *kept = Some((policy.clone(), Rc::clone(&panel)));
                panel
            }
        }
    }

    pub(crate) fn has_levels(&self) -> bool {
        has_levels(&self.header, self.history.world())
    }

    /// Returns true if the run uses last write wins although its preset uses vector clocks.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_other_rule(&self) -> bool {
        let versioning = self.history.world().cluster().policy.versioning;
        versioning == crate::dynamo::policy::Versioning::LastWriteWins
            && Policy::named(self.header.preset).is_some_and(|it| it.has_clocks())
    }

    /// Returns the quorum card's caveat about how the real database behaves at the current W.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn quorum_caveat(&self) -> Option<&'static str> {
        self.caveat_in(self.history.world())
    }

    pub(in crate::app) fn caveat_in(
        &self,
        world: &crate::sim::world::World,
    ) -> Option<&'static str> {
        let policy = &world.cluster().policy;
        let up =
            world.hosts().iter().filter(|it| it.health == crate::sim::world::Health::Up).count();
        let may_repeat =
            policy.repeats == crate::dynamo::policy::Repeats::Kept && policy.uses_stand_ins();
        let repeats =
            (may_repeat && up < policy.quorum.n.into()).then_some(page::workbench::STANDS_IN_TWICE);
        repeats.or_else(|| projection::caveat(self.header.preset, policy))
    }

    /// Returns the message that switches `knob` on. Returns `None` unless the real database has it on and this run has it
    /// off.
    pub(crate) fn switch_on(&self, knob: Knob) -> Option<ClusterMsg> {
        let value = self.history.world().cluster().policy.switched_off(self.header.preset, knob)?;
        Some(ClusterMsg::SetKnob(knob, value))
    }

    /// Makes `edit` at the playhead, or starts a new run if a running cluster can't take it. Returns true if the run changed.
    pub(in crate::app) fn change_setting(&mut self, edit: SetupEdit<'_>) -> bool {
        let world = self.history.world();
        let ends_sloppy = edit.ends_sloppy(world);
        let has_changed = match edit.result(&self.header, world) {
            Ok(Some(Edited::Rules(rules))) => self.set_policy(|policy| *policy = *rules),
            Ok(Some(Edited::Network(network, rules))) => {
                let has_other_rules = *rules != world.cluster().policy;
                let has_changed =
                    world.network() != Some(&*network) && self.act(Command::Network(network));
                if has_changed && has_other_rules {
                    self.set_policy(|policy| *policy = *rules);
                }
                has_changed
            }
            Ok(Some(Edited::Cluster(scenario))) => {
                let may_begin = !self.keeps_cluster();
                if may_begin {
                    self.begin(*scenario, log::begun_anew());
                }
                may_begin
            }
            Ok(None) => false,
            Err(refusal) => {
                self.notify(refusal.tone, refusal.text);
                false
            }
        };
        if has_changed && ends_sloppy {
            self.notices.show_about(Topic::Sloppy, Tone::Information, SLOPPY_IS_OFF.into());
        }
        has_changed
    }

    /// Starts a new run with this preset.
    pub(in crate::app) fn choose_preset(&mut self, preset: &str) -> bool {
        let mut policy = Policy::of_new_cluster(preset);
        if let Some(given) = self.header.setup.positions.numbered_ring() {
            // The tokens stay, so the same nodes must own the keys on them.
            policy.boundary = given.boundary;
        }
        let changes = Changes { preset: Some(preset), policy: Some(&policy), ..Changes::default() };
        let values = self.editor.draft(0).map(|it| it.plain_values()).unwrap_or_default();
        let has_begun = self.start_new_run(changes, log::new_system());
        if has_begun {
            // Don't carry carts over from the previous system.
            self.begin_drafts();
            self.begin_with_values(values);
        }
        has_begun
    }

    /// Starts an empty run with the current policy.
    pub(in crate::app) fn start_over(&mut self) -> bool {
        let policy = self.history.world().cluster().policy.clone();
        let changes = Changes { policy: Some(&policy), ..Changes::default() };
        let has_begun = self.start_new_run(changes, log::emptied());
        if has_begun {
            self.editor.reset_values(self.history.world());
        }
        has_begun
    }

    /// Returns true if the current run was opened with a script and isn't a lesson.
    pub fn can_replay(&self) -> bool {
        self.header.has_script && !self.is_in_lesson()
    }

    /// Resets the run to the state it was opened in.
    pub(in crate::app) fn replay(&mut self) -> bool {
        if !self.can_replay() {
            return false;
        }
        let history = played(self.header.scenario());
        self.replace(Header::clone(&self.header), history);
        self.notify(Tone::Information, log::started_over());
        true
    }

    /// Starts a new run. If the changes are invalid, keeps the old run and shows the error.
    pub(in crate::app) fn start_new_run(
        &mut self,
        changes: Changes<'_>,
        notice: &'static str,
    ) -> bool {
        self.start_run_from(Rc::clone(&self.header).scenario(), changes, notice)
    }

    pub(in crate::app) fn start_run_from(
        &mut self,
        source: &Scenario,
        changes: Changes<'_>,
        notice: &'static str,
    ) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        match blank_run(source, self.history.world(), changes) {
            Err(refusal) => {
                self.notify(refusal.tone, refusal.text);
                false
            }
            Ok(scenario) => {
                self.begin(scenario, notice);
                true
            }
        }
    }

    /// Returns true, and warns the user, if a lesson is open. The cluster can't be switched during a lesson.
    pub(in crate::app) fn keeps_cluster(&mut self) -> bool {
        let keeps = self.is_in_lesson();
        if keeps {
            self.notify(Tone::Warning, page::lesson::CLUSTER_STAYS);
        }
        keeps
    }

    /// Starts an empty run of `scenario`. The clients that are also in the new run keep their drafts.
    pub(super) fn begin(&mut self, scenario: Scenario, notice: &'static str) {
        let history = History::new(scenario.setup());
        let typed = self.editor.drafts().to_vec();
        let is_used = !self.history.commands().is_empty();
        self.replace(Header::of(scenario), history);
        self.keep_drafts(&typed);
        if is_used {
            self.notices.show_about(Topic::NewRun, Tone::Information, notice.into());
        }
    }
}
