//! Candidates in which a put reaches only some nodes, and a get asks the others.

use crate::check::risks::candidate::Candidate;
use crate::check::risks::margins::is_hint_enough;
use crate::check::risks::roles::{NUMBER_KEY, Roles, get, put, seed};
use crate::check::risks::{Cause, Fault};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::policy::{Repeats, Topology, Versioning};
use crate::sim::command::Command;
use crate::sim::story::Pace;
use crate::time::SimDuration;

/// How far a wrong clock is ahead, in microseconds. This lead must be longer than the time-outs that pass during a
/// candidate run.
const LEAD_US: i64 = 60_000_000;

/// The roles in a run with one put and one get. They are the nodes that receive the put (`insiders`), the two clients, and
/// the node that each client asks.
struct Sides {
    insiders: Vec<NodeId>,
    writer: ClientId,
    reader: ClientId,
    inside: NodeId,
    /// A node that doesn't get the put. If every node gets the put, this is one of those nodes instead.
    outside: NodeId,
}

impl Sides {
    /// Assigns the nodes and clients so that only the first `count` nodes of `order` receive the put.
    fn new(order: &[NodeId], count: usize, roles: &Roles) -> Self {
        let insiders = order[..count.clamp(1, order.len())].to_vec();
        let is_free = |it: &&NodeId| !insiders.contains(it) && roles.replicas().contains(it);
        let replica = match roles.policy().uses_stand_ins() {
            true => order.iter().find(is_free),
            false => order.iter().rfind(is_free),
        };
        let stand_in = roles.stand_ins().iter().find(|it| !insiders.contains(it));
        let outside = *replica.or(stand_in).or(order.last()).unwrap_or(&order[0]);
        let [writer, reader] = roles.clients([order[0], outside]);
        Self { insiders, writer, reader, inside: order[0], outside }
    }

    fn put(&self, value: u8) -> Command {
        put(self.writer, self.inside, value)
    }

    fn get(&self, via: NodeId) -> Command {
        get(self.reader, via, NUMBER_KEY)
    }
}

/// Lists the sets of nodes that are just enough to save a put: replicas alone, and then with stand-ins.
fn write_quorums(roles: &Roles) -> Vec<(Sides, Cause)> {
    let policy = roles.policy();
    let (quorum, replicas) = (policy.quorum, roles.replicas());
    let cause = match () {
        () if policy.has_leaders() => Cause::FollowerBehind,
        () if quorum.overlap() == 0 => Cause::Gap,
        () if policy.uses_stand_ins() => Cause::StandIns,
        () => Cause::OlderCopyWins,
    };
    let mut all = Vec::new();
    for (order, count) in roles.write_orders() {
        let sides = Sides::new(&order, count.max(roles.voters()), roles);
        let is_far = |it: &NodeId| roles.first.are_apart((*it).into(), sides.outside.into());
        let crosses = quorum.counts_by_center() && sides.insiders.iter().all(is_far);
        all.push((sides, if crosses { Cause::OtherCenter } else { cause }));
    }
    if let Some(&other) = roles.all_but(replicas).first().filter(|_| is_hint_enough(policy)) {
        all.push((Sides::new(&[&[other], replicas].concat(), 1, roles), Cause::OnlyHint));
    }
    if !policy.uses_stand_ins() {
        return all;
    }
    let needed = usize::from(quorum.writes());
    let own = usize::from(quorum.pw.map_or(0, |it| it.of(quorum.n))).min(replicas.len());
    let mut sloppy = Vec::new();
    for own in [own.max(1), own] {
        let order = [&replicas[..own], roles.stand_ins(), &replicas[own..]].concat();
        sloppy.push((Sides::new(&order, needed, roles), cause));
    }
    if policy.repeats == Repeats::Kept {
        sloppy.push((Sides::new(replicas, own, roles), cause));
    }
    // If replicas alone would overlap, the story is that a stand-in counts toward W.
    if cause == Cause::StandIns {
        sloppy.into_iter().chain(all).collect()
    } else {
        all.into_iter().chain(sloppy).collect()
    }
}

fn has_timestamps(roles: &Roles) -> bool {
    !roles.policy().has_leaders() && roles.policy().versioning == Versioning::LastWriteWins
}

/// Starts a candidate run in which the writer's clock is set ahead, and the writer then puts the value 1.
fn with_fast_clock(sides: &Sides) -> Candidate {
    Candidate::new(Fault::WrongClock, Cause::OlderPutWins)
        .then(Command::Skew(Endpoint::Client(sides.writer), LEAD_US))
        .then(sides.put(1))
}

/// Builds a run that may show the risk. It saves a put while only the insiders (the nodes meant to receive it) are up. Then
/// it runs `between` and kills the insiders.
fn with_nodes_down(
    sides: &Sides,
    cause: Cause,
    between: Option<Command>,
    roles: &Roles,
) -> Candidate {
    let others = roles.all_but(&sides.insiders);
    let fails_over = roles.policy().topology == Topology::SingleLeader;
    let candidate = match cause {
        Cause::SemiSyncTimeout => Candidate::new(Fault::Failover, cause),
        _ if fails_over => Candidate::new(Fault::Failover, Cause::LeaderBehind),
        _ => Candidate::new(Fault::NodesDown, cause),
    };
    let mut candidate = candidate.then(seed()).then_kill(&others).then(sides.put(2));
    // The client gives up before the leader does, and tries again.
    let policy = roles.policy();
    if let Some(timeout) = policy.semi_sync_timeout.filter(|it| *it >= policy.request_timeout)
        && cause == Cause::SemiSyncTimeout
    {
        candidate = candidate.then(Command::Wait(timeout)).then(sides.put(2));
    }
    let candidate = between.into_iter().fold(candidate, Candidate::then);
    let mut candidate = candidate.then_kill(&sides.insiders).then(Command::Restart(others));
    if fails_over {
        candidate = candidate.then(Command::Promote(sides.outside, true));
    }
    candidate.paced(Pace::WhenQuiet, sides.get(sides.outside))
}

/// Lists runs that may show the risk by taking nodes down. There is one run for each way to save a put. For example, a
/// single leader may save the put alone, once semi-sync has timed out.
fn outages(roles: &Roles, between: impl Fn(&Sides) -> Option<Command>) -> Vec<Candidate> {
    let mut all = write_quorums(roles);
    if roles.policy().topology == Topology::SingleLeader && roles.policy().quorum.writes() > 1 {
        all.push((Sides::new(roles.replicas(), 1, roles), Cause::SemiSyncTimeout));
    }
    all.retain(|(sides, _)| !sides.insiders.contains(&sides.outside));
    all.iter().map(|(sides, cause)| with_nodes_down(sides, *cause, between(sides), roles)).collect()
}

pub(super) fn stale(roles: &Roles) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    for (sides, cause) in write_quorums(roles) {
        let candidate = Candidate::new(Fault::Mild, cause).then(seed()).then(sides.put(2));
        candidates.push(candidate.then(sides.get(sides.outside)).kept_among(&sides.insiders));
    }
    for (sides, _) in write_quorums(roles).iter().filter(|_| !roles.policy().notfound_ok) {
        let candidate = Candidate::new(Fault::Mild, Cause::EarlyNotFound).then(sides.put(2));
        candidates.push(candidate.then(sides.get(sides.outside)).kept_among(&sides.insiders));
    }
    if roles.policy().versioning == Versioning::ClockPerVersion {
        candidates.extend(super::two_writers(roles));
    }
    candidates.extend(outages(roles, |_| None));
    if has_timestamps(roles) {
        let sides = Sides::new(roles.replicas(), 1, roles);
        let candidate =
            with_fast_clock(&sides).paced(Pace::WhenQuiet, put(sides.reader, sides.outside, 2));
        candidates.push(candidate.paced(Pace::WhenQuiet, sides.get(sides.outside)));
    }
    candidates
}

pub(super) fn backward(roles: &Roles) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let start = |fault, sides: &Sides| {
        Candidate::new(fault, Cause::OtherReplicas).then(seed()).then(sides.put(2))
    };
    if roles.policy().quorum.writes() > 1 && !roles.policy().has_leaders() {
        // The first get must arrive after the put, although it may travel faster.
        let latency = roles.setup.network.as_ref().map(|it| it.client_latency.mean());
        let gap = latency.map_or(SimDuration::ZERO, |it| it + it);
        for order in roles.replica_orders() {
            let sides = Sides::new(&order, 1, roles);
            let candidate = start(Fault::PutUnderWay, &sides)
                .paced(Pace::DuringPut(gap), sides.get(sides.inside))
                .paced(Pace::DuringPut(SimDuration::ZERO), sides.get(sides.outside));
            candidates.push(candidate.kept_among(&sides.insiders));
        }
    }
    let quorums = write_quorums(roles);
    for (sides, _) in &quorums {
        let candidate = start(Fault::Mild, sides).then(sides.get(sides.inside));
        candidates.push(candidate.then(sides.get(sides.outside)).kept_among(&sides.insiders));
    }
    candidates.extend(outages(roles, |sides| Some(sides.get(sides.inside))));
    for (sides, _) in quorums.iter().filter(|_| has_timestamps(roles)) {
        let candidate = with_fast_clock(sides).then(put(sides.reader, sides.outside, 2));
        let candidate = candidate.then(sides.get(sides.outside)).kept_among(&sides.insiders);
        candidates.push(candidate.then(sides.get(sides.inside)));
    }
    let hinted = quorums.iter().filter(|it| it.1 == Cause::OnlyHint && has_timestamps(roles));
    candidates.extend(hinted.map(|(sides, _)| with_late_hint(sides, roles)));
    candidates
}

/// Builds a run that may show the risk. A client with a fast clock makes a put, which is saved as a hint. The hint reaches
/// the replicas only after a later put has been read.
fn with_late_hint(sides: &Sides, roles: &Roles) -> Candidate {
    Candidate::new(Fault::WrongClock, Cause::OlderPutWins)
        .then(Command::Skew(Endpoint::Client(sides.writer), LEAD_US))
        .then_kill(roles.replicas())
        .then(sides.put(1))
        .then_kill(&sides.insiders)
        .then(Command::Restart(roles.replicas().to_vec()))
        .paced(Pace::WhenQuiet, put(sides.reader, sides.outside, 2))
        .then(sides.get(sides.outside))
        .then(Command::Restart(sides.insiders.clone()))
        .paced(Pace::WhenQuiet, sides.get(sides.outside))
}
