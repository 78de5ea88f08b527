//! Candidates that save a put on as few disks as possible, wipe those, and end with a get that finds nothing.

use crate::check::risks::candidate::Candidate;
use crate::check::risks::roles::{NUMBER_KEY, Roles, get, put};
use crate::check::risks::{Cause, Fault};
use crate::dynamo::ids::{Endpoint, NodeId, by_number};
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::{Repeats, Topology};
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::story::Pace;
use crate::sort::Sorted;
use crate::time::SimDuration;

/// The most dead nodes that an example run marks as suspected by its coordinator. Each suspicion takes one step, so with
/// more dead nodes, the run marks none.
const SUSPICIONS_MAX: usize = 32;
/// The most replicas for which an example run drops the put's message. Each drop takes one step, so for more replicas it's
/// shorter to take their nodes down.
const LOST_COPIES_MAX: usize = 2;

/// The first part of a short run that may show a risk. This part ends once the run's put is acknowledged.
struct Saved {
    candidate: Candidate,
    holders: Vec<NodeId>,
    down: Vec<NodeId>,
}

/// The moment at which an example run wipes the disks that hold its acknowledged put.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Loss {
    AtOnce,
    /// The nodes also crash and restart when their disks are lost. Without the crash, the coordinator would send a stand-in
    /// another copy from its memory.
    WithOutage,
    WhenQuiet,
}

fn start(cause: Cause, down: &[NodeId]) -> Candidate {
    Candidate::new(Fault::LostDisks, cause).then_kill(down)
}

fn put_via(via: NodeId, value: u8, roles: &Roles) -> Command {
    put(roles.clients([via, via])[0], via, value)
}

impl Saved {
    fn wiped(&self, loss: Loss, roles: &Roles) -> Candidate {
        let (candidate, disks) = (self.candidate.clone(), by_number(self.holders.clone()));
        let candidate = if disks.len() == roles.margins.disks {
            candidate.counting(disks.len())
        } else {
            candidate
        };
        let wipe = Command::Wipe(disks.clone(), None);
        match loss {
            Loss::AtOnce => candidate.then(wipe),
            Loss::WithOutage => {
                candidate.then(wipe).then_kill(&disks).then(Command::Restart(disks))
            }
            Loss::WhenQuiet => candidate.paced(Pace::WhenQuiet, wipe),
        }
    }

    /// Lists the runs to try next. Each wipes the disks and then gets the key. If nodes are down, a second run restarts
    /// them before the get, which may need them.
    fn read(&self, loss: Loss, roles: &Roles) -> Vec<Candidate> {
        let (candidate, via) = (self.wiped(loss, roles), self.holders[0]);
        let get = get(roles.clients([via, via])[1], via, NUMBER_KEY);
        let mut candidates = vec![candidate.clone().then(get.clone())];
        if !self.down.is_empty() {
            let restart = Command::Restart(by_number(self.down.clone()));
            candidates.push(candidate.then(restart).paced(Pace::WhenQuiet, get));
        }
        candidates
    }
}

pub(super) fn lost(roles: &Roles) -> Vec<Candidate> {
    let (policy, fewest) = (roles.policy(), roles.margins.disks);
    let shortcut = match policy.topology {
        _ if fewest >= policy.quorum.stored().into() || policy.quorum.centers.has_any() => None,
        Topology::SingleLeader => Some(Cause::SemiSyncTimeout),
        _ if policy.repeats == Repeats::Kept => Some(Cause::NodeCountsTwice),
        _ => Some(Cause::ReplicaCountsTwice),
    };
    let mut orders = roles.write_orders();
    orders.order_by_key(|it| it.1);
    let mut all = match shortcut {
        Some(Cause::ReplicaCountsTwice) => Vec::from_iter(counted_twice(roles)),
        Some(cause) => with_others_down(cause, &orders[0].0, fewest, roles),
        None => Vec::new(),
    };
    let (order, count) = (&orders[0].0, orders[0].1.max(1));
    all.extend(with_copies_lost(order, count, roles));
    all.extend(with_others_down(Cause::FewCopies(count), order, count, roles));
    let losses: &[Loss] = match policy.uses_stand_ins() {
        true => &[Loss::AtOnce, Loss::WithOutage, Loss::WhenQuiet],
        false => &[Loss::AtOnce, Loss::WhenQuiet],
    };
    let mut candidates = Vec::new();
    for saved in &all {
        for loss in losses {
            candidates.extend(saved.read(*loss, roles));
        }
    }
    // Some settings let no get succeed.
    candidates.extend(all.iter().map(|it| it.wiped(Loss::WhenQuiet, roles)));
    candidates
}

/// Builds a run to try, in which a put succeeds but reaches only the first `count` replicas in `order`. Its messages to the
/// others are dropped. Returns `None` if that would drop no message, or more than `LOST_COPIES_MAX`.
fn with_copies_lost(order: &[NodeId], count: usize, roles: &Roles) -> Option<Saved> {
    let (holders, others) = order.split_at(count.min(order.len()));
    let (via, kind) = (holders[0], Some(MessageKind::Put));
    let sender = match roles.policy().client_coordinates(false) {
        true => Endpoint::Client(roles.clients([via, via])[0]),
        false => via.into(),
    };
    let drop = |to: &NodeId| {
        let (from, to) = (sender, (*to).into());
        Command::Link(LinkRule { from, to, kind, effect: LinkEffect::Drop })
    };
    (1..=LOST_COPIES_MAX).contains(&others.len()).then(|| {
        let candidate =
            others.iter().map(drop).fold(start(Cause::FewCopies(count), &[]), Candidate::then);
        let candidate = candidate.then(put_via(via, 1, roles));
        Saved { candidate, holders: holders.to_vec(), down: Vec::new() }
    })
}

/// Returns runs to try, in which a put succeeds with only the first `count` replicas in `order` up. Some of the runs take
/// the stand-ins down too.
fn with_others_down(cause: Cause, order: &[NodeId], count: usize, roles: &Roles) -> Vec<Saved> {
    let (holders, others) = order.split_at(count.min(order.len()));
    let (via, policy) = (holders[0], roles.policy());
    let mut outages = vec![others.to_vec()];
    if !others.is_empty() && !roles.stand_ins().is_empty() {
        outages.push([others, roles.stand_ins()].concat());
    }
    let mut all = Vec::new();
    for down in outages {
        let mut add = |candidate| {
            all.push(Saved { candidate, holders: holders.to_vec(), down: down.clone() })
        };
        let first_put = |candidate: Candidate| candidate.then(put_via(via, 1, roles));
        if count < roles.voters() {
            add(first_put(start(cause, &[])).then_kill(&down).then(put_via(via, 2, roles)));
        }
        add(first_put(start(cause, &down)));
        // The coordinator may need longer than the client waits to give up on all the others. It may also
        // send another data center's copies through a dead node.
        if let Some(timeout) = policy.semi_sync_timeout.filter(|_| cause == Cause::SemiSyncTimeout)
        {
            let candidate = first_put(start(cause, &down)).then(Command::Wait(timeout));
            add(candidate.then(put_via(via, 2, roles)));
        } else if (1..=SUSPICIONS_MAX).contains(&down.len()) {
            let suspicions = down.iter().map(|peer| Command::Suspect(via, *peer));
            add(first_put(suspicions.fold(start(cause, &down), Candidate::then)));
        }
    }
    all
}

/// Builds a run to try, in which one replica counts toward W more than once. The replica is so slow that a stand-in takes
/// its place, and that stand-in is so slow that another takes over. They all acknowledge in the end, and the stand-ins hand
/// their copies to the slow replica.
fn counted_twice(roles: &Roles) -> Option<Saved> {
    let (policy, fewest) = (roles.policy(), roles.margins.disks);
    let holders = roles.replicas().get(..fewest)?;
    let stand_ins = roles.stand_ins().get(..usize::from(policy.quorum.writes()) - fewest)?;
    let (&slow, (&last, waiting)) = (holders.last()?, stand_ins.split_last()?);
    // A coordinator that needn't be a replica is the last stand-in, so that it keeps no copy of its own.
    let via = if fewest > 1 { holders[0] } else { last };
    let timeout_us = policy.replica_timeout.as_us();
    let down = roles.all_but(&[holders, stand_ins].concat());
    let mut candidate = start(Cause::ReplicaCountsTwice, &down);
    for to in [slow].iter().chain(waiting) {
        let effect = LinkEffect::Delay(policy.replica_timeout);
        candidate = candidate.then(Command::Link(LinkRule {
            from: via.into(),
            to: (*to).into(),
            kind: None,
            effect,
        }));
    }
    // The dead replicas would take the later stand-ins, so each is suspected until its turn.
    let later = Vec::from_iter(stand_ins[1..].iter().filter(|_| fewest < roles.replicas().len()));
    candidate = later
        .iter()
        .fold(candidate, |candidate, peer| candidate.then(Command::Suspect(via, **peer)));
    candidate = candidate.then(put_via(via, 1, roles));
    for (turn, peer) in later.into_iter().enumerate() {
        let gap = SimDuration::from_us(if turn == 0 { timeout_us * 3 / 2 } else { timeout_us });
        candidate = candidate.paced(Pace::DuringPut(gap), Command::Trust(via, *peer));
    }
    Some(Saved { candidate, holders: holders.to_vec(), down })
}
