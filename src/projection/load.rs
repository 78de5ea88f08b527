//! How busy each node is, and what the bottleneck is. Both come from the jobs that the engine has counted.

use super::nodes::member_status;
use crate::checked::narrow;
use crate::depiction::{Bottleneck, Focus, Load, MemberStatus, NodeLoad, Score};
use crate::dynamo::capacity::queue_limit;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Topology;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::traffic::{Second, Shop, Totals};
use crate::sim::usage::NodeUsage;
use crate::sim::world::{Health, Host, World};
use std::ops::Range;

/// The load bars show an average over at most this many whole seconds.
pub(super) const SECONDS: u64 = 3;
/// A node counts as full once it's busy for this many thousandths of its time. A node that drops jobs already counts as
/// full at `FULL_IF_DROPPING`.
const FULL: u32 = 970;
const FULL_IF_DROPPING: u32 = 800;
/// The shortest period that a load bar averages over. A shorter one would make the bar jump with every job.
const MEASURED_MS_MIN: u64 = 200;
/// The hot key gets the blame for a node at capacity if it causes at least `1 / HOT_PART` of the node's jobs.
const HOT_PART: u32 = 4;
/// Extra jobs, such as retries, get the blame for an overload only if the plain traffic needs at most this percentage of
/// the capacity.
const NEEDED_PERCENT_MAX: u64 = 90;

pub(crate) fn load(history: &History) -> Load {
    let (seconds, is_settled) = period(history);
    during(history, seconds.clone(), (seconds.end - seconds.start) * 1_000, is_settled)
}

/// Returns the load for a lesson's chart. The load is empty if the cluster has changed since the background traffic
/// stopped, or if that traffic belongs to the lesson's previous step.
pub(crate) fn scored(history: &History, focus: &Focus) -> Load {
    let is_open = history.world().shop().is_some_and(Shop::is_open);
    let is_current =
        is_open || history.last_done().is_some_and(|it| matches!(*it.command, Command::Traffic(_)));
    if !is_current || !is_open && focus.upcoming_traffic().is_some() {
        return during(history, 0..0, 0, false);
    }
    let totals = history.visits_of_opening(0);
    let latency = focus.goal.and_then(|goal| goal.measured(&totals));
    let score = Score { saved: totals.saved, failed: totals.not_saved, latency };
    let bars = since_opening(history).unwrap_or_else(|| load(history));
    Load { score: (score.saved + score.failed > 0).then_some(score), ..bars }
}

/// Returns the load since background traffic started. Returns `None` once the traffic has run for a whole second, or has
/// stopped.
fn since_opening(history: &History) -> Option<Load> {
    let now = history.world().now();
    let last = history.done().iter().rfind(|it| matches!(*it.command, Command::Traffic(_)))?;
    let is_early = matches!(*last.command, Command::Traffic(Some(_)))
        && Second::number_at(now) <= last.at.as_us().div_ceil(Second::LENGTH.as_us());
    let seconds = Second::number_at(last.at)..Second::number_at(now) + 1;
    let ms = (now.since(last.at).as_us() / 1_000).max(MEASURED_MS_MIN);
    is_early.then(|| during(history, seconds, ms, false))
}

/// Returns the load during `seconds`. `ms` is how many milliseconds of that range were measured.
fn during(history: &History, seconds: Range<u64>, ms: u64, is_settled: bool) -> Load {
    let world = history.world();
    let (cluster, shop) = (world.cluster(), world.shop());
    let is_over = shop.is_some_and(|shop| !shop.is_open());
    let used = world.usage().during(seconds.clone(), world.hosts().len());
    let nodes =
        world.hosts().iter().zip(&used).map(|(host, used)| node(world, host, *used, ms, is_over));
    let all = shop.map_or(&[][..], Shop::seconds).iter().rev();
    let all =
        all.skip_while(|it| it.number >= seconds.end).take_while(|it| it.number >= seconds.start);
    let Totals { visits, saved, not_saved, .. } = Totals::of(all);
    let mut load = Load {
        nodes: nodes.collect(),
        capacity: cluster.policy.capacity,
        has_leader: cluster.policy.topology == Topology::SingleLeader,
        copies: cluster.policy.quorum.n,
        visits_per_second: shop.map_or(0, |shop| shop.traffic().visits_per_second),
        seconds,
        is_over,
        visits: [visits, saved, not_saved],
        bottleneck: None,
        score: None,
    };
    // The bars may be from before the hot cart moved to other replicas.
    let from = load.seconds.start * Second::LENGTH.as_us();
    let mut since = history.done().iter().rev().take_while(|it| it.at.as_us() > from);
    if since.any(|it| it.command.changes_members()) {
        load.nodes.iter_mut().for_each(|node| node.is_hot = false);
    }
    if is_settled && visits > 0 {
        load.bottleneck = bottleneck(
            &load,
            &used,
            cluster.policy.jobs_per_visit(),
            only_hot_key_explains_load(history),
        );
    }
    load
}

/// Returns the range of seconds over which to measure the load: the traffic's last whole seconds. The flag is true if no
/// command changed the run during or after that range.
fn period(history: &History) -> (Range<u64>, bool) {
    let world = history.world();
    let until = world.shop().and_then(Shop::closed).map_or(world.now(), |(at, _)| at);
    let changes =
        history.done().iter().rev().filter(|logged| {
            !matches!(*logged.command, Command::Invoke(_) | Command::Traffic(None))
        });
    let is_open = world.shop().is_none_or(Shop::is_open);
    let changed = changes.clone().find(|it| is_open || it.at < until).map_or(0, |it| it.at.as_us());
    let end = Second::number_at(until);
    let start = changed.div_ceil(Second::LENGTH.as_us()).max(end.saturating_sub(SECONDS));
    let is_latest = changes.take(1).all(|it| is_open || it.at < until);
    if start < end { (start..end, is_latest) } else { (end.saturating_sub(1)..end, false) }
}

fn node(world: &World, host: &Host, used: NodeUsage, ms: u64, is_over: bool) -> NodeLoad {
    let id = host.node.id();
    let capacity = world.cluster().capacity_of(id);
    let share = |us: u64| narrow::<u32>(us.checked_div(ms).unwrap_or(0).min(1_000));
    let (reads, writes) = (share(used.reads_us), share(used.writes_us));
    let typical = (used.met_waiting + u64::from(used.jobs / 2)).checked_div(used.jobs.into());
    let is_member = member_status(world, id) != MemberStatus::Left;
    let is_working = host.health == Health::Up && is_member;
    NodeLoad {
        name: world.names().node(id).clone(),
        center: world.several_centers().map(|all| all.name(all.center_of(id)).into()),
        reads,
        writes,
        waiting: if is_over { narrow(typical.unwrap_or(0)) } else { host.jobs.waiting() },
        queue_limit: capacity.map_or(1, queue_limit),
        dropped: used.dropped,
        capacity,
        is_member,
        is_working,
        is_full: is_working
            && reads + writes >= if used.dropped > 0 { FULL_IF_DROPPING } else { FULL },
        is_hot: used.hot > 0 && used.hot * HOT_PART >= used.jobs,
        keeps_hot_cart: world.shop().and_then(Shop::hot_cart).is_some_and(|cart| {
            world.cluster().view.ring.primaries(cart, world.cluster().policy.quorum.n).contains(&id)
        }),
        leads: host.node.leads(),
    }
}

/// Returns true if only the hot key can explain why nodes are at capacity. No node may be slowed, and no jobs may have been
/// dropped just before the key got hot. Dropped jobs would show an earlier overload, which retries can keep going.
fn only_hot_key_explains_load(history: &History) -> bool {
    let world = history.world();
    let rates = history.done().iter().rev().filter_map(|logged| match *logged.command {
        Command::Traffic(Some(traffic)) => Some((logged.at, traffic.hot_percent > 0)),
        _ => None,
    });
    let heated =
        rates.take_while(|(_, is_hot)| *is_hot).last().map_or(0, |(at, _)| Second::number_at(at));
    let before = world.usage().during(heated.saturating_sub(1)..heated, world.hosts().len());
    world.cluster().capacities.is_empty() && before.iter().all(|it| it.dropped == 0)
}

/// Returns true if the nodes would have spare capacity under an even load of `usual` jobs per visit. A visit is one
/// shopper's get, put and reload.
fn has_room(load: &Load, usual: u32) -> bool {
    let slowest = load.nodes.iter().filter(|it| it.is_member).filter_map(|it| it.capacity).min();
    let seconds = load.seconds.end - load.seconds.start;
    let room = u64::from(slowest.unwrap_or(0)) * load.members() as u64 * seconds;
    u64::from(load.visits[0]) * u64::from(usual) * 100 <= room * NEEDED_PERCENT_MAX
}

fn bottleneck(
    load: &Load,
    used: &[NodeUsage],
    usual: u32,
    only_hot_key_explains_load: bool,
) -> Option<Bottleneck> {
    let working = || (0..).map(NodeId).zip(&load.nodes).filter(|(_, it)| it.is_working);
    let full = || working().filter(|(_, it)| it.is_full);
    let ids: Vec<NodeId> = full().map(|(id, _)| id).collect();
    let Some((_, first)) = full().next() else {
        let limited = working().filter(|(_, it)| it.capacity.is_some());
        return Some(Bottleneck::None { busiest: limited.max_by_key(|(_, it)| it.busy())?.0 });
    };
    let speed = |it: &NodeLoad| it.capacity.unwrap_or(u32::MAX);
    let fastest_full = full().map(|(_, it)| speed(it)).max();
    // A hot cart may fill a slow node even at full speed.
    let is_hot = full().any(|(_, it)| it.is_hot && !load.has_leader);
    let mut others = working().filter(|(_, it)| !it.is_full && !is_hot).peekable();
    let is_one_center = first.center.is_some() && full().all(|(_, it)| it.center == first.center);
    let is_most = 2 * ids.len() > working().count();
    Some(if others.peek().is_some() && others.all(|(_, it)| Some(speed(it)) > fastest_full) {
        Bottleneck::Slow(ids)
    } else if !load.has_leader
        && load.members() > load.copies.into()
        && full().all(|(_, it)| it.is_hot)
        && only_hot_key_explains_load
        && !load.has_outage()
        && has_room(load, usual)
    {
        Bottleneck::HotCart(ids)
    } else if let Some(extra) = extra_jobs(load, used, usual).filter(|_| is_most) {
        extra
    } else if is_most && !is_one_center {
        Bottleneck::Cluster { is_all: ids.len() == working().count() }
    } else if ids.len() == 1 && first.leads {
        Bottleneck::Leader(ids[0])
    } else {
        Bottleneck::Nodes(ids)
    })
}

/// Returns a bottleneck if only extra jobs, from retries or hinted handoff, keep the nodes at capacity. `usual` is the
/// normal number of jobs per visit.
fn extra_jobs(load: &Load, used: &[NodeUsage], usual: u32) -> Option<Bottleneck> {
    let [visits, _, failed] = load.visits.map(u64::from);
    let mut members = load.nodes.iter().filter(|it| it.is_member);
    // Stand-ins and hot carts concentrate the work, so then the total proves nothing.
    if members.any(|it| !it.is_working || it.is_hot && !load.has_leader) {
        return None;
    }
    let needed = visits * u64::from(usual);
    let sum = |of: fn(&NodeUsage) -> u32| used.iter().map(|it| u64::from(of(it))).sum::<u64>();
    let (jobs, hints) = (sum(|it| it.jobs), sum(|it| it.handoffs));
    let each = narrow::<u32>((jobs + visits / 2) / visits);
    if !has_room(load, usual) || each <= usual {
        return None;
    }
    let is_catching_up = failed == 0 && sum(|it| it.dropped) == 0 && 2 * hints > jobs - needed;
    Some(if is_catching_up { Bottleneck::CatchingUp } else { Bottleneck::Retries { each, usual } })
}
