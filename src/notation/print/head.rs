//! Writes the lines before the first step.

use crate::depiction::StageView;
use crate::dynamo::message::Message;
use crate::dynamo::policy::Topology;
use crate::dynamo::quorum::level::Level;
use crate::notation::setup::is_usual_for_node;
use crate::scenario::{Scenario, SetupEdit, format, json, letter_name};
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::setup::Setup;
use crate::sim::trace::TraceEvent;
use crate::text::forms::{self, quoted, settings};
use crate::text::notation as words;
use crate::text::page::{self, setup};
use std::rc::Rc;

/// How much detail the cluster's setup needs when it's printed as text. Parsing that text must give the same cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    Words,
    WithPlaces,
    WithTokens,
    WithRing,
    Json,
}

/// Returns true if `read`, the setup parsed back from the printed text, matches `own`, the run's setup. It ignores the
/// order of actors, because clocks refer to actors by name. It also ignores manual delivery, which the text can't express,
/// and idle rounds, which [`idle_rounds`] prints where they matter.
pub(super) fn is_same(own: &Setup, read: &Setup) -> bool {
    let mut own = own.clone();
    own.names.actors.clone_from(&read.names.actors);
    own.skips_idle_rounds = read.skips_idle_rounds;
    own.network = own.network.or_else(|| read.network.clone());
    if own.names.clients.is_empty() {
        own.names.clients.clone_from(&read.names.clients);
    }
    own == *read
}

fn field(name: &str, value: &impl serde::Serialize) -> String {
    format!("{{\"{name}\": {}}}", json::or_panic(json::compact(value)))
}

/// Returns the line that makes a story play the idle rounds of anti-entropy, if the run has a wait that did so.
pub(super) fn idle_rounds(scenario: &Scenario, run: &History) -> Option<String> {
    let waits = run.commands().iter().filter(|it| matches!(*it.command, Command::Wait(_)));
    let mut worlds = waits.map(|it| run.world_at(it.after));
    let plays_them = !scenario.setup().skips_idle_rounds
        && worlds.any(|it| it.cluster().policy.anti_entropy.is_some() && it.loses_at_random());
    if plays_them { Some(field("skip_idle_rounds", &false)) } else { None }
}

/// Returns true if the scenario places keys only where the workbench places its own.
pub(super) fn has_usual_place(scenario: &Scenario) -> bool {
    let workbench = Scenario::of_workbench();
    let usual = workbench.setup().positions.keys();
    scenario.setup().positions.keys().iter().all(|own| usual.iter().any(|it| it.1 == own.1))
}

/// Returns true if `scenario` is a prepared one that leaves the shape of its Merkle trees to the preset, and `run` compares
/// none. In a run of the user's own, that shape may be their choice.
pub(super) fn has_unused_trees(scenario: &Scenario, run: &History) -> bool {
    let head = scenario.head();
    let mut flights = run.whole_trace().iter().filter_map(TraceEvent::flight);
    head.about.is_some()
        && head.cluster.as_ref().is_none_or(|it| it.merkle_tree.is_none())
        && scenario.view() != Some(StageView::Repair)
        && !run.commands().iter().any(|it| matches!(*it.command, Command::Set(_)))
        && !flights.any(|it| matches!(it.envelope.message, Message::Compare { .. }))
}

/// Returns the line that places `key`, in quotes if it could be read as a node.
fn key_position(key: &str, position: i64, nodes: &[Rc<str>]) -> String {
    let is_node_name = key != "x" && nodes.iter().any(|it| it.eq_ignore_ascii_case(key));
    let name =
        if is_node_name || is_usual_for_node(key) { format!("“{key}”") } else { quoted(key) };
    words::positions(&name, &[position])
}

pub(super) fn lines(scenario: &Scenario, detail: Detail, omits_trees: bool) -> Vec<String> {
    let (own, head) = (scenario.setup(), scenario.head());
    // Reading rewrites a cluster as its differences from the preset.
    let rewritten =
        scenario.edited(SetupEdit::Rules(&own.policy)).ok().filter(|it| is_same(own, it.setup()));
    let cluster = rewritten.as_ref().unwrap_or(scenario).head().cluster.clone().unwrap_or_default();
    let nodes = &own.names.nodes;
    let has_letters = nodes.iter().zip(0..).all(|(name, at)| **name == letter_name(at));
    let mut first = vec![page::preset(scenario.preset()).0.to_owned()];
    first.push(match has_letters || detail == Detail::Json {
        true => setup::nodes(nodes.len()),
        false => words::named_nodes(nodes),
    });
    let usual = crate::notation::read(&first.join(", ")).scenario;
    let (mut policy, mut others) = (usual.setup().policy.clone(), Vec::new());
    if detail == Detail::Json {
        others.push(field(
            "cluster",
            &format::Cluster { preset: Some(scenario.preset().to_owned()), ..cluster },
        ));
    } else {
        // N, W and R are always there to change.
        (policy.quorum.w, policy.quorum.r) = (Level::Count(0), Level::Count(0));
        policy.quorum.n =
            if own.policy.topology == Topology::SingleLeader { own.policy.quorum.n } else { 0 };
        if own.positions.given_ring().is_some() {
            policy.placement = own.policy.placement;
        } else if own.policy.virtual_nodes != policy.virtual_nodes {
            first.push(words::tokens(own.policy.virtual_nodes));
        }
        if own.policy.clients_ask_replicas() {
            // The rules that follow from this choice go without saying.
            let coordinator = std::mem::replace(&mut policy.coordinator, own.policy.coordinator);
            policy.fit_to_clients();
            policy.coordinator = coordinator;
        }
        if omits_trees {
            policy.merkle_tree = own.policy.merkle_tree;
        }
        first.extend(settings(&policy, &own.policy));
        others.extend(cluster.leader.as_deref().map(words::leader));
        let places = cluster.positions.iter().flatten().filter(|_| detail >= Detail::WithPlaces);
        others.extend(places.map(|(key, position)| key_position(key, *position, nodes)));
        if detail == Detail::WithTokens {
            others.extend(cluster.ring.map(|it| words::ring(it.from, it.to)));
            let tokens = cluster.tokens.iter().flatten();
            others.extend(tokens.map(|(node, tokens)| words::positions(node, tokens.numbers())));
        }
        let format::Cluster { ring, tokens, preference, .. } = cluster;
        let ring = format::Cluster { ring, tokens, preference, ..format::Cluster::default() };
        others.extend((detail == Detail::WithRing).then(|| field("cluster", &ring)));
    }
    others.extend((own.seed != usual.setup().seed).then(|| words::seed(own.seed)));
    if let (Some(network), Some(given)) = (&own.network, &head.network) {
        let in_words = forms::network(usual.setup().network.as_ref(), network);
        match in_words {
            _ if own.network == usual.setup().network => {}
            Some(changes) => others.push(words::network(&changes)),
            None => others.push(field("network", given)),
        }
    }
    let is_usual = Scenario::of_workbench().title() == scenario.title();
    let title = Some(scenario.title()).filter(|it| !it.trim().is_empty() && !is_usual);
    // A story opens in the Sequence view.
    let has_view_lines = scenario.lines().iter().any(|it| it.view().is_some());
    let view = scenario
        .view()
        .filter(|it| *it != StageView::Sequence && !has_view_lines)
        .map(|it| words::view(it.name()));
    let labeled = [title.map(words::title), view, scenario.caption().map(words::caption)];
    labeled.into_iter().flatten().chain([first.join(", ")]).chain(others).collect()
}
