//! Compiles script steps.

use super::cluster;
use super::network;
use super::scope::Scope;
use super::{capacity, expect, fault, manual, message, request, traffic, update};
use crate::checked::saturate;
use crate::dynamo::crdt::Update;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::{Policy, Topology};
use crate::limits::RUN_US_MAX;
use crate::scenario::compiled::{PlannedStep, Task, When};
use crate::scenario::duration::write_us;
use crate::scenario::error::Problems;
use crate::scenario::format::{Action, Cluster, Quorum, RunUntil, ScenarioStep, Until};
use crate::scenario::kinds::FromJson;
use crate::scenario::place::Place;
use crate::sim::command::Command;
use crate::time::{SimDuration, SimTime};
use std::num::NonZeroU8;

/// Compiles one step and reports any errors in it. Returns `None` if it can't be compiled.
pub(super) fn step(
    scope: &mut Scope<'_>,
    step: &ScenarioStep,
    place: &Place<'_>,
) -> Option<PlannedStep> {
    let when = when(scope, step, place);
    let name: &'static str = (&step.action).into();
    let mut task = task(scope, &step.action, &place.field(name))?;
    super::direct::check_step(scope, &mut task, &place.field(name));
    update::check_type(scope, &task, &place.field(name));
    Some(PlannedStep { when, task })
}

fn when(scope: &mut Scope<'_>, step: &ScenarioStep, place: &Place<'_>) -> When {
    match (step.at, step.after) {
        (Some(at), after) => {
            if after.is_some() {
                scope.error(place, "use either \"at\" or \"after\", not both");
            }
            let at = within_a_run(scope, at, &place.field("at"));
            if at < scope.latest_at {
                let latest = write_us(scope.latest_at.as_us());
                let sentence = format!(
                    "an earlier step is already at {latest}; write a later time, or use \"after\""
                );
                scope.error(&place.field("at"), sentence);
            }
            scope.latest_at = scope.latest_at.max(at);
            When::At(SimTime(at.as_us()))
        }
        (None, after) => {
            let after = after.unwrap_or_default();
            When::After(within_a_run(scope, after, &place.field("after")))
        }
    }
}

/// Reports an error if the duration exceeds the maximum length of a run.
pub(super) fn within_a_run(
    scope: &mut Scope<'_>,
    length: SimDuration,
    place: &Place<'_>,
) -> SimDuration {
    if length.as_us() > RUN_US_MAX {
        scope.error(place, "this exceeds the maximum length of a run; use a shorter duration");
    }
    length
}

pub(super) fn task(scope: &mut Scope<'_>, action: &Action, place: &Place<'_>) -> Option<Task> {
    let command = match action {
        Action::Put(put) => return Some(request::put(scope, put, place)),
        Action::Delete(put) => return Some(request::delete(scope, put, place)),
        Action::Get(get) => return Some(request::get(scope, get, place)),
        Action::Merge(merge) => return request::merge(scope, merge, place),
        Action::Add(add) => return Some(update::item(scope, (add, Update::Add), place)),
        Action::Remove(it) => return Some(update::item(scope, (it, Update::Remove), place)),
        Action::Increment(by) => return Some(update::increment(scope, by, place)),
        Action::Seed(seed) => request::seed(scope, seed, place),
        Action::Fill(count) => request::fill(scope, *count, place)?,
        Action::Traffic(shop) => traffic::traffic(scope, shop, place),
        Action::Capacity(given) => capacity::of_node(scope, given, place),
        Action::Crash(nodes) => Command::Crash(crashed(scope, nodes, place)),
        Action::Kill(nodes) => Command::Kill(crashed(scope, nodes, place)),
        Action::Restart(nodes) => Command::Restart(restarted(scope, nodes, place)),
        Action::Pause(nodes) => Command::Pause(named(scope, nodes, place)),
        Action::Resume(nodes) => Command::Resume(named(scope, nodes, place)),
        Action::Cleanup(nodes) => Command::Cleanup(named(scope, nodes, place)),
        Action::Compact(nodes) => Command::Compact(named(scope, nodes, place)),
        Action::Wipe(wipe) => fault::wipe(scope, wipe, place)?,
        Action::Restore(restore) => return Some(fault::restore(scope, restore, place)),
        Action::Partition(partition) => fault::partition(scope, partition, place),
        Action::Heal(heal) => fault::heal(scope, heal, place),
        Action::Network(given) => network::change(scope, given, place)?,
        Action::Lag(lag) => fault::lag(scope, lag, place),
        Action::Link(link) => fault::link(scope, link, place)?,
        Action::Suspect(belief) => fault::belief(scope, belief, Command::Suspect, place),
        Action::Trust(belief) => fault::belief(scope, belief, Command::Trust, place),
        Action::Skew(skew) => fault::skew(scope, skew, place)?,
        Action::Drift(drift) => fault::drift(scope, drift, place)?,
        Action::Join(names) => Command::Join(scope.join(names, place)),
        Action::Leave(names) => Command::Leave(scope.leave(names, place)),
        Action::Replace(replace) => {
            let (node, name) = scope.replace(replace, place);
            Command::Replace(node, name)
        }
        Action::Set(cluster) => return Some(set(scope, cluster, place)),
        Action::Wait(length) => Command::Wait(within_a_run(scope, *length, place)),
        Action::Story(_) => return Some(Task::Advance(SimDuration::ZERO)),
        Action::Advance(length) => {
            return Some(Task::Advance(within_a_run(scope, *length, place)));
        }
        Action::RunUntil(RunUntil::Idle(_)) => {
            traffic::check_idle_wait(scope, place);
            return Some(Task::UntilIdle);
        }
        Action::RunUntil(RunUntil::Until(until)) => return run_until(scope, until, place),
        Action::Expect(expect) => {
            let claim = Box::new(expect::claim(scope, expect, place)?);
            return Some(Task::Expect { claim, written: Some(expect.clone()) });
        }
        Action::Deliver(deliver) => return manual::deliver(scope, deliver, place),
        Action::Reply(reply) => return manual::reply(scope, reply, place),
        Action::Drop(drop) => return manual::drop(scope, drop, place),
        Action::Hold(of) => message::hold(scope, *of, place)?,
        Action::Release(of) => message::release(scope, *of, place)?,
        Action::Duplicate(of) => message::duplicate(*of),
        Action::Delay(delay) => message::delay(scope, *delay, place)?,
        Action::Timeout(operation) => return manual::time_out(scope, operation, place),
        Action::Finish(finish) => return manual::finish(scope, finish, place),
        Action::Handoff(handoff) => manual::hand_off(scope, handoff, place),
        Action::Promote(promote) => manual::promote(scope, promote, place),
        Action::Follow(follow) => manual::follow(scope, follow, place),
        Action::AntiEntropy(exchange) => manual::anti_entropy(scope, exchange, place)?,
    };
    Some(Task::Command(command))
}

/// Resolves a step's nodes and warns if the list is empty.
fn named(scope: &mut Scope<'_>, nodes: &[String], place: &Place<'_>) -> Vec<NodeId> {
    if nodes.is_empty() {
        scope.problems.warn(
            place,
            "the list is empty, so this step does nothing; list nodes, such as [\"A\"]",
        );
    }
    scope.nodes(nodes, place)
}

fn crashed(scope: &mut Scope<'_>, nodes: &[String], place: &Place<'_>) -> Vec<NodeId> {
    let nodes = named(scope, nodes, place);
    scope.down.extend(&nodes);
    nodes
}

fn restarted(scope: &mut Scope<'_>, nodes: &[String], place: &Place<'_>) -> Vec<NodeId> {
    let nodes = named(scope, nodes, place);
    scope.down.retain(|node| !nodes.contains(node));
    nodes
}

fn set(scope: &mut Scope<'_>, cluster: &Cluster, place: &Place<'_>) -> Task {
    let fixed = [
        ("preset", cluster.preset.is_some()),
        ("nodes", cluster.nodes.is_some()),
        ("data_centers", cluster.data_centers.is_some()),
        ("preference", cluster.preference.is_some()),
        ("ring", cluster.ring.is_some()),
        ("tokens", cluster.tokens.is_some()),
        ("positions", cluster.positions.is_some()),
        ("placement", cluster.placement.is_some()),
        ("partitions", cluster.partitions.is_some()),
        ("hash", cluster.hash.is_some()),
        ("boundary", cluster.boundary.is_some()),
        ("virtual_nodes", cluster.virtual_nodes.is_some()),
        ("topology", cluster.topology.is_some()),
        ("leader", cluster.leader.is_some()),
    ];
    for (field, _) in fixed.into_iter().filter(|(_, is_given)| *is_given) {
        let sentence = match field {
            "leader" => "\"set\" can't change the leader; write {\"promote\": {\"node\": \"B\"}}",
            _ => "this can't change during a run; set it in \"cluster\"",
        };
        scope.error(&place.field(field), sentence);
    }
    if scope.is_manual && capacity::is_limited(cluster) {
        scope.cluster_error(&place.field("capacity"), capacity::NEEDS_NETWORK);
    }
    let nodes = saturate::<u16>(scope.members());
    let n = scope.policy.quorum.n;
    let whole = with_whole_quorum(cluster, &scope.policy, nodes);
    cluster::rules(&whole, &mut scope.policy, (nodes, scope.is_keyspace), place, scope.problems);
    if scope.policy.quorum.n != n {
        cluster::warn_of_few_nodes(&scope.policy, nodes, place, scope.problems);
    }
    Task::Set { rules: Box::new(cluster.clone()), policy: Box::new(scope.policy.clone()) }
}

/// Returns the `rules` of a `set` step, with the quorum's missing parts taken from the current `policy`.
fn with_whole_quorum(rules: &Cluster, policy: &Policy, nodes: u16) -> Cluster {
    let mut old = Quorum::of(policy.quorum);
    if policy.topology == Topology::SingleLeader {
        // N follows the members.
        old.n = NonZeroU8::new(saturate(nodes));
    }
    Cluster { quorum: rules.quorum.map(|given| given.or(old)), ..rules.clone() }
}

/// Returns `policy` with `rules` applied, or `None` if they conflict.
pub(in crate::scenario) fn changed_policy(
    rules: &Cluster,
    policy: &Policy,
    nodes: u16,
) -> Option<Policy> {
    let (mut policy, mut problems) = (policy.clone(), Problems::default());
    let exceeds = u16::from(policy.quorum.n) > nodes;
    let whole = with_whole_quorum(rules, &policy, nodes);
    cluster::rules(&whole, &mut policy, (nodes, exceeds), &Place::Root, &mut problems);
    (!problems.has_errors()).then_some(policy)
}

fn run_until(scope: &mut Scope<'_>, until: &Until, place: &Place<'_>) -> Option<Task> {
    Some(match until {
        Until { op: Some(op), time: None, converged: None, within: None } => {
            Task::UntilOp(scope.op(op, &place.field("op")))
        }
        Until { op: None, time: Some(time), converged: None, within: None } => {
            let time = within_a_run(scope, *time, &place.field("time"));
            Task::UntilTime(SimTime(time.as_us()))
        }
        Until { op: None, time: None, converged: Some(key), within: Some(within) } => {
            let key = scope.used_named_key(key, &place.field("converged"));
            let within = within_a_run(scope, *within, &place.field("within"));
            Task::UntilConverged { key, within }
        }
        _ => {
            scope.error(place, format!("expected {}", <RunUntil as FromJson<'_>>::EXPECTED));
            return None;
        }
    })
}
