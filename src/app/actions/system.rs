//! Changes the preset, policy and cluster. Changes that a running cluster supports are ordinary commands. The
//! others start a new run and notify the user.

use crate::app::forms::cluster::{ClusterDraft, number_in, refusal};
use crate::app::model::Model;
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::run::played;
use crate::app::{ClusterMsg, Tone};
use crate::checked::saturate;
use crate::dynamo::policy::{HintHolder, Knob, KnobValue, Policy, QuorumMode, System};
use crate::projection;
use crate::scenario::format::Nodes;
use crate::scenario::{self, Changes, Scenario};
use crate::scene::SystemPanel;
use crate::sim::history::History;
use crate::text::page::controls::{NEEDS_HINTS, NEEDS_STAND_INS};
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

    /// Returns true if W and R are chosen as named consistency levels: in Cassandra, and with data centers, where a
    /// number can't say which nodes must answer.
    pub(crate) fn has_levels(&self) -> bool {
        System::named(self.header.preset) == Some(System::Cassandra)
            || self.history.world().cluster().data_centers.is_some()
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

    /// Sets a policy knob, starting a new run if it can't change at run time. Returns true if the run
    /// changed.
    pub(in crate::app) fn set_knob(&mut self, knob: Knob, value: KnobValue) -> bool {
        if !knob.is_fixed() {
            return self.set_policy(|policy| knob.set(policy, value));
        }
        let mut policy = self.history.world().cluster().policy.clone();
        knob.set(&mut policy, value);
        if knob == Knob::Topology {
            policy = policy.watchable();
            policy.fit_to_clients();
        }
        // Asking for tokens by number replaces a given ring, which would override the placement.
        let places_anew = knob == Knob::Placement
            && knob.value(&policy) == value
            && self.header.setup.positions.given_ring().is_some();
        let virtual_nodes = places_anew.then_some(policy.virtual_nodes);
        let changes = Changes { policy: Some(&policy), virtual_nodes, ..Changes::default() };
        self.start_new_run(changes, log::begun_anew())
    }

    /// Resets every knob that can change at run time to the preset's value.
    pub(in crate::app) fn reset_knobs(&mut self) -> bool {
        let mut usual = Policy::of_new_cluster(self.header.preset);
        if self.history.world().cluster().policy.capacity.is_some() {
            usual.allow_for_queues();
        }
        usual.adopt_distance(&self.header.setup.policy);
        let nodes = saturate::<u8>(self.history.world().hosts().len());
        self.set_policy(|policy| {
            for knob in Knob::ALL.iter().filter(|knob| !knob.is_fixed()) {
                knob.set(policy, knob.value(&usual));
            }
            policy.fit_to_clients();
            if usual.quorum.n <= nodes {
                policy.quorum = usual.quorum;
            }
        })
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

    /// Starts a new run with the form's cluster and the current policy.
    pub(in crate::app) fn build_cluster(&mut self, draft: &ClusterDraft) -> bool {
        let names = Rc::clone(self.history.edge_world().names());
        let (Ok(nodes), Ok(tokens), Ok(seed)) =
            (draft.nodes(&names.nodes), number_in(&draft.tokens), number_in(&draft.seed))
        else {
            self.notify(Tone::Error, log::not_begun(log::no_whole_number()));
            return false;
        };
        let policy = self.history.world().cluster().policy.clone();
        let first = self.header.setup.names.nodes.iter().map(ToString::to_string).collect();
        let unchanged = Nodes::Names(first);
        let changes = Changes {
            policy: Some(&policy),
            // Other nodes would cost the file's preference lists and leader.
            nodes: nodes.filter(|nodes| *nodes != unchanged),
            clients: draft.clients(&names.clients),
            // Keep the file's partition count unless the user changed the number of tokens.
            virtual_nodes: tokens.filter(|tokens| *tokens != policy.virtual_nodes),
            seed,
            ..Changes::default()
        };
        self.start_new_run(changes, log::begun_anew())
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
        // A run that had only shoppers would leave nobody to put a cart.
        let is_deserted = changes.clients.is_none() && self.history.world().clients().is_empty();
        let usual = is_deserted.then(|| ["Alice", "Bob"].map(str::to_owned).into());
        let changes = Changes { clients: changes.clients.or(usual), ..changes };
        match scenario::blank_from(source, changes) {
            Err(problem) => {
                self.notify(Tone::Error, refusal(&problem));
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
