//! The card for typing a ring, and the run that it starts.

use super::forms::ring::{TypedRing, written_key, written_node};
use crate::app::open_run::OpenRun;
use crate::checked::saturate;
use crate::dynamo::policy::{Boundary, Policy, Quorum, System};
use crate::dynamo::ring::given::GivenRing;
use crate::scenario::format::{Cluster, Nodes, Tokens};
use crate::scenario::{self, Problem, Scenario};
use crate::sim::setup::Setup;
use crate::sim::world::World;
use crate::sort::Sorted;
use crate::text::page::own_ring as words;
use std::rc::Rc;

/// The most keys that the card lists.
const LISTED_KEYS_MAX: usize = 12;

/// What the user has typed in the form for a custom ring. It's kept when the panel closes or the run changes.
#[derive(Debug, Default)]
pub(super) struct RingForm {
    /// The typed ring. `None` until the user types.
    text: Option<String>,
    problem: Option<String>,
    /// The ring with which the user last started a run from this form. `None` once the text has been edited again.
    used: Option<Rc<GivenRing>>,
}

impl RingForm {
    pub fn type_text(&mut self, text: String) {
        self.text = Some(text);
        self.used = None;
    }
}

/// The contents of the card for typing a ring.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OwnRingCard {
    pub text: String,
    /// Why the last attempt to start a run from the typed ring failed.
    pub problem: Option<String>,
    /// The current ring's range and N, as text. `None` unless the setup specifies the ring's tokens.
    pub summary: Option<String>,
    /// Each key whose position the setup specifies: its name, and a line with its position and replicas.
    pub keys: Vec<(Rc<str>, String)>,
    pub selected_key: Rc<str>,
    /// The label of the button that adds a node. It adds the next of the nodes whose tokens are given in the setup.
    pub join: Option<String>,
}

impl RingForm {
    pub fn card(&self, run: &OpenRun) -> OwnRingCard {
        let world = run.document.world();
        let names = world.names();
        let cluster = world.cluster();
        let given = world.positions().numbered_ring();
        let n = cluster.policy.quorum.n;
        let key = |(name, position): &(Rc<str>, i64)| {
            let replicas = cluster.view.ring.primaries(names.key_or_unused(name), n);
            let replicas: Vec<&str> = replicas.iter().map(|node| &**names.node(*node)).collect();
            (Rc::clone(name), words::kept(name, *position, &replicas))
        };
        let keys = given.iter().flat_map(|given| &given.positions).take(LISTED_KEYS_MAX);
        OwnRingCard {
            text: self.ring_text(run),
            problem: self.problem.clone(),
            summary: given.map(|given| words::summary(given.from, given.to, n)),
            keys: keys.map(key).collect(),
            selected_key: Rc::clone(&run.selection.key),
            join: next_given_node(world).map(|name| words::join(name)),
        }
    }

    /// Returns the form's text: what the user typed, or else the current run's ring, or else an example. If the user has
    /// already applied the typed ring and then opened a different ring, returns the opened ring's text.
    fn ring_text(&self, run: &OpenRun) -> String {
        let (Self { text, used, .. }, setup) = (self, &run.document.header().setup);
        match (text, setup.positions.numbered_ring()) {
            (Some(text), None) => text.clone(),
            (Some(text), Some(given)) if used.as_ref().is_none_or(|used| used == given) => {
                text.clone()
            }
            (_, Some(given)) => written(given, setup),
            (None, None) => words::EXAMPLE.to_owned(),
        }
    }

    /// Returns an empty run on the typed ring. If the text has a mistake, the card says so, and keeps the text.
    pub(super) fn submit(&mut self, run: &OpenRun) -> Option<Scenario> {
        let text = self.ring_text(run);
        let typed =
            TypedRing::parse(&text).map_err(|(line, mistake)| words::mistake(line, &mistake));
        let scenario = typed.and_then(|typed| scenario_on(run, typed).map_err(|it| it.to_string()));
        let used = scenario.as_ref().ok().and_then(|it| it.setup().positions.given_ring().cloned());
        *self = Self { text: Some(text), problem: scenario.as_ref().err().cloned(), used };
        scenario.ok()
    }
}

/// Builds an empty scenario on the typed ring. It keeps the current rules, unless they use leaders, in which case
/// it has the default rules.
fn scenario_on(run: &OpenRun, typed: TypedRing) -> Result<Scenario, Problem> {
    let (preset, policy) = match &run.document.world().cluster().policy {
        policy if !policy.has_leaders() => (run.document.header().preset, policy.clone()),
        _ => (System::default().name(), Policy::default()),
    };
    let quorum = quorum(&typed, policy.quorum);
    let tokens = typed.tokens.into_iter().map(|(name, numbers)| (name, Tokens::List(numbers)));
    let cluster = Cluster {
        preset: Some(preset.to_owned()),
        nodes: Some(Nodes::Names(typed.nodes)),
        ring: Some(typed.range),
        tokens: Some(tokens.collect()),
        positions: if typed.keys.is_empty() { None } else { Some(typed.keys) },
        ..Cluster::default()
    };
    let policy = Policy { boundary: Boundary::Own, quorum, ..policy };
    scenario::blank_on_ring(run.document.header().scenario(), cluster, &policy, words::TITLE)
}

/// Returns the first node whose tokens the setup specifies, and that hasn't joined yet.
fn next_given_node(world: &World) -> Option<&Rc<str>> {
    let mut given = world.positions().numbered_ring()?.tokens.iter().map(|(name, _)| name);
    given.find(|name| !world.names().nodes.contains(name))
}

/// Returns the quorum for a ring that the user typed. It stays `now` if N is unchanged and the user typed neither R nor W.
/// Otherwise a missing R or W defaults to a majority of N.
fn quorum(typed: &TypedRing, now: Quorum) -> Quorum {
    let nodes = saturate::<u8>(typed.nodes.len());
    let n = typed.n.unwrap_or(now.n.min(nodes));
    if n == now.n && typed.r.or(typed.w).is_none() {
        return now;
    }
    Quorum::of(n, typed.r.unwrap_or(n / 2 + 1), typed.w.unwrap_or(n / 2 + 1))
}

/// Formats a run's initial ring as text that the ring form can parse.
fn written(given: &GivenRing, setup: &Setup) -> String {
    let initial = &setup.names.nodes;
    let mut tokens: Vec<_> = given.tokens.iter().collect();
    tokens.order_by_key(|(name, _)| initial.iter().position(|it| it == name).unwrap_or(usize::MAX));
    let mut lines = vec![format!("ring: {} to {}", given.from, given.to)];
    for (name, numbers) in tokens {
        let join = if initial.contains(name) { "" } else { "join " };
        let numbers: Vec<String> = numbers.iter().map(i64::to_string).collect();
        lines.push(format!("{join}{}: {}", written_node(name), numbers.join(", ")));
    }
    lines.extend(given.positions.iter().map(|(name, at)| format!("{}: {at}", written_key(name))));
    lines.push(format!("copies: {}", setup.policy.quorum.n));
    lines.join("\n")
}
