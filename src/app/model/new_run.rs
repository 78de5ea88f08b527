//! Starts new runs. Changes that a running cluster supports are ordinary commands. The others start a new run, and tell
//! the user.

use crate::app::form_edit::{Edited, FormEdit, blank_run};
use crate::app::state::header::Header;
use crate::app::state::load::Measurement;
use crate::app::state::notices::Topic;
use crate::app::state::other_system::OtherSystem;
use crate::app::state::run::played;
use crate::app::{FileMsg, Model, Panel, Tone};
use crate::depiction::{Places, StageView, ValueKind};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::{KEYSPACE_PRESET, Placement, Policy};
use crate::scenario::format::Nodes;
use crate::scenario::{self, NewCluster, Scenario};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::preview::Placed;
use crate::text::page::controls::SLOPPY_IS_OFF;
use crate::text::page::{self, other_system as words, scale};
use crate::text::{log, values};
use std::rc::Rc;

const THREE_RACKS: &str = include_str!("../../../runs/three-racks.json");

const TWO_REGIONS: &str = include_str!("../../../runs/two-regions.json");

/// The number of nodes if the user chooses a single data center. With several data centers, each has this many.
const PLAIN_NODES: u16 = 6;

impl Model {
    /// Makes `edit` at the playhead, or starts a new run if a running cluster can't take it. Returns true if the run changed.
    pub(in crate::app) fn change_setting(&mut self, edit: FormEdit<'_>) -> bool {
        let world = self.run.document.world();
        let ends_sloppy = edit.ends_sloppy(world);
        let has_changed = match edit.result(self.run.document.header(), world) {
            Ok(Some(Edited::Rules(rules))) => {
                self.commander().set_policy(|policy| *policy = *rules)
            }
            Ok(Some(Edited::Network(network, rules))) => {
                let has_other_rules = *rules != world.cluster().policy;
                let has_changed = world.network() != Some(&*network)
                    && self.commander().act(Command::Network(network));
                if has_changed && has_other_rules {
                    self.commander().set_policy(|policy| *policy = *rules);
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
                self.outbox.notify(refusal.tone, refusal.text);
                false
            }
        };
        if has_changed && ends_sloppy {
            self.outbox.notices.show_about(Topic::Sloppy, Tone::Information, SLOPPY_IS_OFF.into());
        }
        has_changed
    }

    /// Starts a new run with this preset.
    pub(in crate::app) fn choose_preset(&mut self, preset: &str) -> bool {
        let mut policy = Policy::of_new_cluster(preset);
        if let Some(given) = self.run.document.header().setup.positions.numbered_ring() {
            // The tokens stay, so the same nodes must own the keys on them.
            policy.boundary = given.boundary;
        }
        let changes =
            NewCluster { preset: Some(preset), policy: Some(&policy), ..NewCluster::default() };
        let values = self.run.editor.draft(0).map(|it| it.plain_values()).unwrap_or_default();
        let has_begun = self.start_run_from(None, changes, log::new_system());
        if has_begun {
            // Don't carry carts over from the previous system.
            self.run.begin_drafts();
            self.run.begin_with_values(values);
        }
        has_begun
    }

    /// Starts an empty run with the current policy.
    pub(in crate::app) fn start_over(&mut self) -> bool {
        let policy = self.run.document.world().cluster().policy.clone();
        let changes = NewCluster { policy: Some(&policy), ..NewCluster::default() };
        let has_begun = self.start_run_from(None, changes, log::emptied());
        if has_begun {
            self.run.editor.reset_values(self.run.document.world());
            let ring = |header: &Header| header.setup.ring().0;
            let (own, opening) = (self.run.document.header(), Header::of_default_cluster());
            let is_other =
                own.setup.positions != opening.setup.positions || ring(own) != ring(&opening);
            if is_other && self.outbox.notices.about(Topic::NewRun).is_some() {
                let open = vec![FileMsg::OpeningCluster.into()];
                self.outbox.notices.add_button(page::workbench::OPENING_CLUSTER, open);
            }
        }
        has_begun
    }

    /// Starts an empty run of the cluster that the workbench opens with.
    pub(in crate::app) fn use_opening_cluster(&mut self) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        let header = Header::of_default_cluster();
        let history = History::new(&header.setup);
        self.replace(header, history);
        self.run.show_view(StageView::Ring);
        true
    }

    /// Resets the run to the state it was opened in.
    pub(in crate::app) fn replay(&mut self) -> bool {
        if !self.run.can_replay() {
            return false;
        }
        let history = played(self.run.document.header().scenario());
        self.replace(Header::clone(self.run.document.header()), history);
        self.outbox.notify(Tone::Information, log::started_over());
        true
    }

    /// Starts a new run with this arrangement of racks and data centers.
    pub(in crate::app) fn choose_places(&mut self, places: Places) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        let file = match places {
            Places::ThreeRacks => THREE_RACKS,
            Places::TwoRegions => TWO_REGIONS,
            Places::OneDataCenter if self.run.system().places == Some(places) => {
                return self.start_over();
            }
            Places::OneDataCenter => {
                let changes = NewCluster {
                    preset: Some(KEYSPACE_PRESET),
                    policy: Some(&Policy::of_new_cluster(KEYSPACE_PRESET)),
                    nodes: Some(Nodes::Count(PLAIN_NODES)),
                    ..NewCluster::default()
                };
                return self.start_run_from(None, changes, log::begun_anew());
            }
        };
        let Ok(scenario) = scenario::parse(file) else { unreachable!("a test reads both files") };
        self.begin(scenario, log::begun_anew());
        self.run.show_view(StageView::Ring);
        true
    }

    /// Starts an empty run of the same cluster with values of this `kind`. Returns false if no run started, for example
    /// because `kind` is already in use.
    pub(in crate::app) fn choose_values(&mut self, kind: ValueKind) -> bool {
        if kind == self.run.values() {
            return false;
        }
        let policy = self.run.document.world().cluster().policy.clone();
        let source = self
            .run
            .document
            .header()
            .scenario()
            .with_position_of(kind.other().usual_key(), kind.usual_key());
        let changes = NewCluster { policy: Some(&policy), ..NewCluster::default() };
        let has_begun = self.start_run_from(Some(&source), changes, values::SWITCHED);
        if has_begun {
            self.run.begin_drafts();
            self.run.editor.use_values(kind, kind.usual_key().into(), &mut self.run.selection);
            self.run.assign_coordinators();
        }
        has_begun
    }

    /// Starts a run with the tokens, nodes and carts that the Keys view previews. If only the nodes differ, they join or
    /// leave the current run instead, so that the user can watch the keys move. Returns true if the run changed.
    pub(in crate::app) fn use_preview(&mut self) -> bool {
        let choice = self.run.selection.keys;
        let filled = self.run.document.world().filled().count;
        let Placed { names, members, change, .. } = Placed::of(self.run.document.history(), choice);
        let name = |node: &NodeId| Rc::clone(&names[usize::from(node.0)]);
        let change = if choice.nodes.is_some() { change } else { None };
        match (choice.tokens, change) {
            _ if choice.is_modulo => false,
            (None, None) => false,
            (None, Some(change)) if change.joins.is_empty() => self
                .operator()
                .remove_nodes(change.leaves)
                .is_some_and(|it| self.commander().act(it)),
            (None, Some(change)) => {
                self.commander().act(Command::Join(change.joins.iter().map(name).collect()))
            }
            (Some(tokens), _) => {
                let policy = self.run.document.world().cluster().policy.clone();
                let policy = Policy { placement: Placement::RandomTokens, ..policy };
                let nodes = members.nodes.iter().map(|node| name(node).to_string()).collect();
                let changes = NewCluster {
                    policy: Some(&policy),
                    nodes: Some(Nodes::Names(nodes)),
                    virtual_nodes: Some(tokens),
                    ..NewCluster::default()
                };
                let source = self.run.document.header().scenario().keeping_positions();
                let has_begun = self.start_run_from(Some(&source), changes, log::begun_anew());
                self.run.selection.keys = choice;
                if has_begun && filled > 0 && self.commander().store_carts(filled) {
                    // The carts are part of the new run, so one Undo brings back the old one.
                    let count = self.run.document.history().commands().len();
                    self.replaced.iter_mut().for_each(|replaced| replaced.begun_with = count);
                }
                has_begun
            }
        }
    }

    /// Starts a new run with the ring typed in the form, and returns true if it did.
    pub(in crate::app) fn use_ring(&mut self) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        let Some(scenario) = self.ring_form.submit(&self.run) else { return false };
        let is_used = !self.run.document.history().commands().is_empty();
        let history = History::new(scenario.setup());
        self.replace(Header::of(scenario), history);
        self.run.show_view(StageView::Ring);
        if is_used {
            self.outbox.notify(Tone::Information, crate::text::page::own_ring::BEGUN);
        }
        true
    }

    /// Starts the run behind a point of the scaling plot.
    pub(in crate::app) fn run_point(&mut self, index: usize) -> bool {
        let is_known = |it: &mut Box<Measurement>| index < it.scaling.rates.len();
        let Some(mut it) = self.run.load.measurement.take_if(is_known) else { return false };
        let traffic = it.scaling.candidates[index].traffic(it.scaling.rates[index].max(1));
        let scenario = it.plan.cluster_of(index).clone();
        let history = History::new(scenario.setup());
        let is_used = !self.run.document.history().commands().is_empty();
        it.policy = scenario.setup().policy.clone();
        self.replace(Header::of(scenario), history);
        self.run.load.measurement = Some(it);
        self.commander().open_shop(traffic);
        self.run.panel = Panel::Cards;
        if is_used {
            self.outbox.notify(Tone::Information, scale::card::BEGUN);
        }
        true
    }

    /// Makes the replay on another system the current run.
    pub(in crate::app) fn continue_on_other_system(&mut self) -> bool {
        let Some(it) = self.run.overlays.other_system.take_if(|it| it.sides.depiction.is_some())
        else {
            return false;
        };
        let OtherSystem { presets: [_, preset], scenario, sides, .. } = *it;
        let ([_, other], key) = (sides.runs, sides.selection.key);
        self.replace(Header::of(scenario), other.history);
        self.run.playhead().stop_at_time(sides.end);
        self.commander().select_key(key);
        self.run.editor.recall_carts(self.run.document.history(), self.run.document.time());
        self.run.close_panels();
        self.outbox.notify(Tone::Information, words::continued(preset, self.has_replaced_run()));
        true
    }

    /// Starts an empty run of `source`, or else of the current setup. If the changes are invalid, keeps the old run and shows
    /// the error.
    fn start_run_from(
        &mut self,
        source: Option<&Scenario>,
        changes: NewCluster<'_>,
        notice: &'static str,
    ) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        let source = source.unwrap_or_else(|| self.run.document.header().scenario());
        let Some(scenario) =
            self.outbox.accept(blank_run(source, self.run.document.world(), changes))
        else {
            return false;
        };
        self.begin(scenario, notice);
        true
    }

    /// Returns true, and warns the user, if a lesson is open. The cluster can't be switched during a lesson.
    fn keeps_cluster(&mut self) -> bool {
        let keeps = self.is_in_lesson();
        if keeps {
            self.outbox.notify(Tone::Warning, page::lesson::CLUSTER_STAYS);
        }
        keeps
    }

    /// Starts an empty run of `scenario`. The clients that are also in the new run keep their drafts.
    fn begin(&mut self, scenario: Scenario, notice: &'static str) {
        let history = History::new(scenario.setup());
        let typed = self.run.editor.drafts().to_vec();
        let is_used = !self.run.document.history().commands().is_empty();
        self.replace(Header::of(scenario), history);
        self.run.keep_drafts(&typed);
        if is_used {
            self.outbox.notices.show_about(Topic::NewRun, Tone::Information, notice.into());
        }
    }
}
