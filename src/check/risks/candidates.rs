//! Lists the candidates for each risk, with the fewest and mildest faults first.

mod disks;
mod reads;

use super::candidate::Candidate;
use super::roles::{CART_KEY, NUMBER_KEY, Roles, get, put, put_cart, seed};
use super::{Cause, Fault, Risk};
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Versioning;
use crate::sim::story::Pace;

pub(super) fn of(risk: Risk, roles: &Roles) -> Vec<Candidate> {
    match risk {
        Risk::PutFails => failures(risk, roles.margins.puts + 1, roles),
        Risk::GetFails => failures(risk, roles.margins.gets + 1, roles),
        Risk::StaleRead => reads::stale(roles),
        Risk::BackInTime => reads::backward(roles),
        Risk::LostUpdate => two_writers(roles).into_iter().collect(),
        Risk::LostWrite => disks::lost(roles),
    }
}

/// Builds the runs that may demonstrate a failing request: first with all nodes up, and then with `count` nodes down.
fn failures(risk: Risk, count: usize, roles: &Roles) -> Vec<Candidate> {
    let policy = roles.policy();
    let (level, cause) = match risk {
        Risk::PutFails => (policy.quorum.w, roles.margins.causes[0]),
        _ => (policy.quorum.r, roles.margins.causes[1]),
    };
    let request = |cause, down: &[NodeId], via: NodeId| {
        let candidate = Candidate::new(Fault::NodesDown, cause).counting(down.len());
        let [client, _] = roles.clients([via, via]);
        match risk {
            Risk::PutFails => candidate.then_kill(down).then(put(client, via, 1)),
            _ if matches!(cause, Cause::TooFewNotFound(_)) => {
                candidate.then_kill(down).then(get(client, via, NUMBER_KEY))
            }
            _ => candidate.then(seed()).then_kill(down).then(get(client, via, NUMBER_KEY)),
        }
    };
    let orders = roles.replica_orders();
    let mut candidates =
        Vec::from_iter(orders.iter().map(|it| request(Cause::OutOfReach, &[], it[0])));
    for mut order in orders {
        let first = order[0];
        if count > order.len() {
            order.clone_from(&roles.walk);
        }
        // The first replica stays up to coordinate, unless a leader or a data center must go first.
        if !policy.has_leaders() && roles.first.several_centers().is_none() {
            order.reverse();
        }
        let down = &order[..count.min(order.len())];
        let is_far = |it: &NodeId| roles.first.are_apart(first.into(), (*it).into());
        // Another data center doesn't serve a local request, so its client can only try a dead node.
        let can_serve = |it: &NodeId| !(level.is_local() && is_far(it));
        let via = roles.all_but(down).into_iter().filter(can_serve).min_by_key(is_far);
        // A follower would refuse the request even while the leader is up.
        let via = via.filter(|_| cause != Cause::NoLeader);
        candidates.push(request(cause, down, via.unwrap_or(first)));
    }
    candidates
}

/// Builds a run that may demonstrate a risk: two clients put the same cart, and the second hasn't seen the first one's put.
fn two_writers(roles: &Roles) -> Option<Candidate> {
    let (policy, replicas) = (roles.policy(), roles.cart_replicas());
    let cause = match policy.versioning {
        _ if policy.has_leaders() => Cause::LaterArrival,
        Versioning::LastWriteWins => Cause::HigherTimestamp,
        Versioning::LastArrivalWins => Cause::LaterArrival,
        _ => Cause::HigherCounter,
    };
    // A counter outranks only the same node's.
    let shares_node = policy.has_leaders() || policy.versioning == Versioning::ClockPerVersion;
    let first = *replicas.first()?;
    let second = replicas.get(1).copied().filter(|_| !shares_node).unwrap_or(first);
    let [one, other] = roles.clients([first, second]);
    let candidate = Candidate::new(Fault::Mild, cause)
        .then(put_cart(one, first, "milk"))
        .paced(Pace::WhenQuiet, put_cart(other, second, "eggs"))
        .paced(Pace::WhenQuiet, get(one, first, CART_KEY));
    Some(candidate)
}
