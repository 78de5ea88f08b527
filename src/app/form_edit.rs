//! What the user changed in a form of the rules, the network or the cluster. Working out its result changes nothing, so
//! it serves both as a `SetupEdit` and as a step in the middle of a run.

use super::forms::cluster::{ClusterDraft, number_in, refusal};
use super::state::header::Header;
use super::{ClusterMsg, Tone};
use crate::app::outbox::Refusal;
use crate::checked::saturate;
use crate::depiction::{Chance, Classic, Route};
use crate::dynamo::policy::{
    KEYSPACE_PRESET, Knob, KnobValue, Policy, Quorum, QuorumCount, QuorumMode, System, Topology,
};
use crate::dynamo::quorum::level::Level;
use crate::limits::{REPLICAS_MAX, RUN_US_MAX};
use crate::projection;
use crate::scenario::format::Nodes;
use crate::scenario::{self, NewCluster, Problem, Scenario, SetupEdit, why_clients_conflict};
use crate::sim::latency::{Latency, LatencyKind};
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::{Network, Probability};
use crate::sim::world::World;
use crate::text::{log, page};
use crate::time::SimDuration;

/// The messages in [`ClusterMsg`] explain the fields.
#[derive(Clone, Copy)]
pub(super) enum FormEdit<'a> {
    Quorum { n: u8, r: u8, w: u8 },
    Classic(Classic),
    Count(QuorumCount, Option<Level>),
    Sloppy(bool),
    Knob(Knob, KnobValue),
    ResetKnobs,
    NetworkPreset(NetworkPreset),
    LatencyKind(Route, LatencyKind),
    Latency { route: Route, place: usize, text: &'a str },
    Share(Chance, &'a str),
    Cluster(&'a ClusterDraft),
}

/// What an edit leads to. The rules or the network may be the same as before.
pub(super) enum Edited {
    Rules(Box<Policy>),
    /// The network, and the rules with the time-outs that suit it.
    Network(Box<Network>, Box<Policy>),
    /// A running cluster can't make the change, so it takes this new setup.
    Cluster(Box<Scenario>),
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        Self { tone: Tone::Error, text: refusal(&problem) }
    }
}

impl<'a> FormEdit<'a> {
    /// Returns the edit that `msg` asks for, if it changes the rules or the whole network.
    pub(super) fn of(msg: &'a ClusterMsg) -> Option<Self> {
        Some(match *msg {
            ClusterMsg::SetQuorum { n, r, w } => Self::Quorum { n, r, w },
            ClusterMsg::Classic(classic) => Self::Classic(classic),
            ClusterMsg::SetCount(count, level) => Self::Count(count, level),
            ClusterMsg::SetSloppy(is_sloppy) => Self::Sloppy(is_sloppy),
            ClusterMsg::SetKnob(knob, value) => Self::Knob(knob, value),
            ClusterMsg::ResetKnobs => Self::ResetKnobs,
            ClusterMsg::ChooseWeather(preset) => Self::NetworkPreset(preset),
            ClusterMsg::ChooseLaw(route, kind) => Self::LatencyKind(route, kind),
            ClusterMsg::TypeLatency { route, place, ref text } => {
                Self::Latency { route, place, text }
            }
            ClusterMsg::TypeShare(chance, ref text) => Self::Share(chance, text),
            _ => return None,
        })
    }

    /// Returns `header` with the edit made from the start of the run, or `None` if it changes nothing.
    pub(super) fn apply(self, header: &Header) -> Result<Option<Header>, Refusal> {
        let (setup, source) = (&header.setup, header.scenario());
        let is_recount = |tokens: u16| tokens != setup.policy.virtual_nodes;
        let result = match self {
            // Tokens don't change a key's hash.
            Self::Cluster(draft) if draft.tokens.trim().parse().is_ok_and(is_recount) => {
                self.result(&Header::of(source.keeping_positions()), &World::new(setup))
            }
            _ => self.result(header, &World::new(setup)),
        };
        let scenario = match result? {
            Some(Edited::Rules(policy)) if *policy != setup.policy => {
                source.starting_with(&policy, None)?
            }
            Some(Edited::Network(network, policy)) if Some(&*network) != setup.network.as_ref() => {
                source.starting_with(&policy, Some(&network))?
            }
            Some(Edited::Cluster(scenario)) => *scenario,
            Some(Edited::Rules(_) | Edited::Network(..)) | None => return Ok(None),
        };
        let mut edited = header.with_nodes_of(scenario);
        if !edited.setup.policy.clients_ask_replicas() {
            edited.node_rules = None;
        } else if !setup.policy.clients_ask_replicas() {
            let usual = Policy::of_new_cluster(header.preset).node_rules();
            let rules = setup.policy.node_rules();
            edited.node_rules = if rules == usual { None } else { Some(rules) };
        }
        Ok(Some(edited))
    }

    /// Works out the edit for `world`, a moment in the run of `header`. Returns `None` for an edit of the network while a
    /// script delivers the messages.
    pub(super) fn result(self, header: &Header, world: &World) -> Result<Option<Edited>, Refusal> {
        let now = &world.cluster().policy;
        let mut policy = now.clone();
        match self {
            Self::Quorum { n, r, w } => policy.quorum = quorum_with(header, world, n, r, w),
            Self::Classic(classic) => {
                let panel = projection::quorum_panel(world);
                let (w, r) = classic.counts(panel.answers_most);
                policy.quorum = quorum_with(header, world, panel.n, r, w);
                // A named level of the same number stays, but ANY isn't W = 1.
                if policy.quorum.w == Level::Any {
                    policy.quorum.w = Level::One;
                }
                // Textbooks state these settings for a strict quorum.
                policy.quorum_mode = QuorumMode::Strict;
            }
            Self::Count(count, level) => count.set(&mut policy.quorum, level),
            Self::Sloppy(true) => policy.quorum_mode = QuorumMode::Sloppy,
            Self::Sloppy(false) => policy.quorum_mode = QuorumMode::Strict,
            Self::Knob(knob, value) if knob.is_fixed() => {
                return Ok(Some(Edited::Cluster(Box::new(with_fixed_knob(
                    header, world, knob, value,
                )?))));
            }
            Self::Knob(knob, value) => knob.set(&mut policy, value),
            Self::ResetKnobs => policy = usual_rules(header, world),
            Self::NetworkPreset(preset) => {
                return with_network(world, |network| {
                    let remote_latency = network.remote_latency.take();
                    *network = Network { remote_latency, ..preset.network() };
                    Ok(())
                });
            }
            Self::LatencyKind(route, kind) => {
                return with_network(world, |network| {
                    let latency = latency_of(network, route);
                    let next = latency.under(kind);
                    let fits = next.bounds().iter().all(|bound| bound.as_us() <= RUN_US_MAX);
                    if latency.kind() != kind && fits {
                        *latency = next;
                    }
                    Ok(())
                });
            }
            Self::Latency { route, place, text } => {
                let delay = read_delay(text)?;
                return with_network(world, |network| {
                    let latency = latency_of(network, route);
                    let next = latency.with_bound(place, delay);
                    *latency = next.ok_or_else(|| Refusal::warning(log::bounds_crossed(text)))?;
                    Ok(())
                });
            }
            Self::Share(chance, text) => {
                let share = read_share(text)?;
                return with_network(world, |network| {
                    match chance {
                        Chance::Loss => network.loss = share,
                        Chance::Duplicate => network.duplicate = share,
                    }
                    Ok(())
                });
            }
            Self::Cluster(draft) => {
                return Ok(Some(Edited::Cluster(Box::new(with_cluster(header, world, draft)?))));
            }
        }
        check_rules(now, &policy)?;
        Ok(Some(Edited::Rules(Box::new(policy))))
    }

    /// Returns true if the edit makes the sloppy quorum of `world` strict, although the user chose only W and R.
    pub(super) fn ends_sloppy(self, world: &World) -> bool {
        matches!(self, Self::Classic(_)) && projection::quorum_panel(world).sloppy
    }
}

/// Returns true if W and R are chosen as named consistency levels: in Cassandra, and with data centers, where a number
/// can't say which nodes must answer.
pub(super) fn has_levels(header: &Header, world: &World) -> bool {
    System::named(header.preset) == Some(System::Cassandra)
        || world.cluster().data_centers.is_some()
}

/// Fails if a cluster with the rules `now` can't take the rules `next`.
pub(super) fn check_rules(now: &Policy, next: &Policy) -> Result<(), Refusal> {
    if now.quorum.centers.has_any() {
        if next.conflict_with_data_centers().is_some() {
            return Err(Refusal::warning(log::CENTERS_NEED_CASSANDRA));
        }
        if next.quorum.n != now.quorum.n {
            return Err(Refusal::warning(log::CENTERS_FIX_N));
        }
    }
    why_clients_conflict(next).map_or(Ok(()), |why| Err(Refusal::warning(log::not_changed(why))))
}

/// Returns an empty run of `source` with `changes`, to follow the run that reached `world`.
pub(super) fn blank_run(
    source: &Scenario,
    world: &World,
    mut changes: NewCluster<'_>,
) -> Result<Scenario, Refusal> {
    // A run that had only shoppers would leave nobody to put a cart.
    if changes.clients.is_none() && world.clients().is_empty() {
        changes.clients = Some(["Alice", "Bob"].map(str::to_owned).into());
    }
    Ok(source.edited(SetupEdit::Cluster(changes))?)
}

pub(super) fn read_delay(text: &str) -> Result<SimDuration, Refusal> {
    let us = scenario::read_us(text).filter(|us| *us <= RUN_US_MAX);
    us.map(SimDuration::from_us).ok_or_else(|| Refusal::warning(log::no_delay(text)))
}

pub(super) fn read_share(text: &str) -> Result<Probability, Refusal> {
    scenario::read_share(text).ok_or_else(|| Refusal::warning(log::no_share(text)))
}

/// Returns the current quorum with its N, R and W replaced, each clamped to what the cluster allows.
fn quorum_with(header: &Header, world: &World, n: u8, r: u8, w: u8) -> Quorum {
    let nodes = saturate::<u8>(world.hosts().len());
    let policy = &world.cluster().policy;
    let now = policy.quorum;
    let n = match policy.topology {
        // Every node stores every key.
        Topology::SingleLeader => now.n,
        // Cassandra's N may exceed the number of nodes.
        _ => n.clamp(1, nodes.max(now.n).clamp(1, REPLICAS_MAX)),
    };
    let names_levels = has_levels(header, world) && n != now.n;
    // Keep a named level such as "quorum" unless the user changed it, so that it scales with N.
    let level = |level: Level, number: u8| {
        let level = if names_levels { page::setup::named_level(level, now.n) } else { level };
        let is_unchanged = now.count(level).min(n) == number;
        if level.word().is_some() && level.of(n) <= n && is_unchanged {
            level
        } else {
            Level::Count(number.clamp(1, n.min(REPLICAS_MAX)))
        }
    };
    // No count may exceed the new N.
    let among = |level: Option<Level>| {
        level.map(|level| match level {
            Level::Count(count) => Level::Count(count.min(n)),
            word => word,
        })
    };
    Quorum {
        n,
        r: level(now.r, r),
        w: level(now.w, w),
        pr: among(now.pr),
        pw: among(now.pw),
        dw: among(now.dw),
        centers: now.centers,
    }
}

/// Returns the rules of `world`, with the preset's value for every knob that can change at run time.
fn usual_rules(header: &Header, world: &World) -> Policy {
    let mut policy = world.cluster().policy.clone();
    let mut usual = Policy::of_new_cluster(header.preset);
    if policy.capacity.is_some() {
        usual.allow_for_queues();
    }
    usual.adopt_distance(&header.setup.policy);
    for knob in Knob::ALL.iter().filter(|knob| !knob.is_fixed()) {
        knob.set(&mut policy, knob.value(&usual));
    }
    policy.fit_to_clients();
    if usual.quorum.n <= saturate::<u8>(world.hosts().len()) {
        policy.quorum = usual.quorum;
    }
    policy
}

fn with_fixed_knob(
    header: &Header,
    world: &World,
    knob: Knob,
    value: KnobValue,
) -> Result<Scenario, Refusal> {
    let now = &world.cluster().policy;
    let mut policy = now.clone();
    knob.set(&mut policy, value);
    if knob == Knob::Topology {
        if now.clients_ask_replicas() {
            let usual = Policy::of_new_cluster(header.preset).node_rules();
            policy.set_node_rules(header.node_rules.unwrap_or(usual));
        }
        policy = policy.watchable();
        policy.fit_to_clients();
    }
    // Asking for tokens by number replaces a given ring, which would override the placement.
    let places_anew = knob == Knob::Placement
        && knob.value(&policy) == value
        && header.setup.positions.given_ring().is_some();
    let virtual_nodes = if places_anew { Some(policy.virtual_nodes) } else { None };
    let changes = NewCluster { policy: Some(&policy), virtual_nodes, ..NewCluster::default() };
    blank_run(header.scenario(), world, changes)
}

/// Returns an empty run with the form's cluster and the rules of `world`.
fn with_cluster(header: &Header, world: &World, draft: &ClusterDraft) -> Result<Scenario, Refusal> {
    let (names, policy) = (world.names(), &world.cluster().policy);
    let (Ok(nodes), Ok(tokens), Ok(seed)) =
        (draft.nodes(&names.nodes), number_in(&draft.tokens), number_in(&draft.seed))
    else {
        return Err(Refusal { tone: Tone::Error, text: log::not_begun(log::no_whole_number()) });
    };
    let unchanged =
        Nodes::Names(header.setup.names.nodes.iter().map(ToString::to_string).collect());
    let changes = NewCluster {
        policy: Some(policy),
        // Other nodes would cost the file's preference lists and leader.
        nodes: nodes.filter(|nodes| *nodes != unchanged),
        clients: draft.clients(&names.clients),
        // Keep the file's partition count unless the user changed the number of tokens.
        virtual_nodes: tokens.filter(|tokens| *tokens != policy.virtual_nodes),
        seed,
        ..NewCluster::default()
    };
    blank_run(header.scenario(), world, changes)
}

/// Changes the network of `world`. The time-outs follow a new latency between data centers, if they still have their
/// defaults for the old one.
fn with_network(
    world: &World,
    change: impl FnOnce(&mut Network) -> Result<(), Refusal>,
) -> Result<Option<Edited>, Refusal> {
    let Some(now) = world.network() else { return Ok(None) };
    let (mut network, mut policy) = (now.clone(), world.cluster().policy.clone());
    change(&mut network)?;
    let suited = |remote: &Latency| {
        let mut policy = Policy::of_new_cluster(KEYSPACE_PRESET);
        scenario::allow_for_distance(&mut policy, remote);
        (policy.replica_timeout, policy.request_timeout)
    };
    if let (Some(before), Some(after)) = (&now.remote_latency, &network.remote_latency)
        && (policy.replica_timeout, policy.request_timeout) == suited(before)
    {
        (policy.replica_timeout, policy.request_timeout) = suited(after);
    }
    Ok(Some(Edited::Network(Box::new(network), Box::new(policy))))
}

fn latency_of(network: &mut Network, route: Route) -> &mut Latency {
    match route {
        Route::Nodes => &mut network.latency,
        Route::DataCenters => network.remote_latency.as_mut().unwrap_or(&mut network.latency),
        Route::Clients => &mut network.client_latency,
    }
}
