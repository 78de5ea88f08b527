//! Plots that save a put on as few disks as possible, and wipe those.

use crate::check::risks::plot::Plot;
use crate::check::risks::roles::{Roles, put};
use crate::check::risks::{Cause, Fault};
use crate::dynamo::ids::{NodeId, by_number};
use crate::dynamo::policy::{Repeats, Topology};
use crate::sim::command::Command;
use crate::sim::faults::{LinkEffect, LinkRule};
use crate::sim::story::Pace;
use crate::time::SimDuration;

/// Each suspicion is a step, so a larger cluster does without them.
const SUSPICIONS_MAX: usize = 32;

fn start(cause: Cause, down: &[NodeId]) -> Plot {
    Plot::new(Fault::LostDisks, cause).then_kill(down)
}

fn put_via(via: NodeId, value: u8, roles: &Roles) -> Command {
    put(roles.clients([via, via])[0], via, value)
}

fn wipe(plot: Plot, disks: &[NodeId], roles: &Roles) -> Plot {
    let plot = plot.paced(Pace::WhenQuiet, Command::Wipe(by_number(disks.to_vec()), None));
    if disks.len() == roles.margins.disks { plot.counting(disks.len()) } else { plot }
}

pub(super) fn lost(roles: &Roles) -> Vec<Plot> {
    let (policy, fewest) = (roles.policy(), roles.margins.disks);
    let cause = match policy.topology {
        _ if fewest >= policy.quorum.stored().into() || policy.quorum.centers.has_any() => {
            Cause::FewCopies
        }
        Topology::SingleLeader => Cause::SemiSyncTimeout,
        _ if policy.repeats == Repeats::Kept => Cause::NodeCountsTwice,
        _ => Cause::ReplicaCountsTwice,
    };
    let mut plots = match cause {
        Cause::ReplicaCountsTwice => Vec::from_iter(counted_twice(roles)),
        _ => with_others_down(cause, fewest, roles),
    };
    if cause != Cause::FewCopies {
        plots.extend(with_others_down(Cause::FewCopies, policy.quorum.writes().into(), roles));
    }
    plots
}

/// Leaves only `count` nodes up that could take a copy.
fn with_others_down(cause: Cause, count: usize, roles: &Roles) -> Vec<Plot> {
    let mut plots = Vec::new();
    for order in roles.replica_orders() {
        let (holders, others) = order.split_at(count.min(order.len()));
        // A put that all replicas store needs no stand-in.
        let stand_ins = if others.is_empty() { &[] } else { roles.stand_ins() };
        let (down, via) = ([others, stand_ins].concat(), holders[0]);
        if count < roles.voters() {
            let plot = start(cause, &[]).then(put_via(via, 1, roles)).then_kill(&down);
            plots.push(wipe(plot.then(put_via(via, 2, roles)), holders, roles));
        }
        let first_put = |plot: Plot| plot.then(put_via(via, 1, roles));
        plots.push(wipe(first_put(start(cause, &down)), holders, roles));
        // The coordinator may need longer than the client waits to give up on all the others.
        if let Some(timeout) =
            roles.policy().semi_sync_timeout.filter(|_| cause == Cause::SemiSyncTimeout)
        {
            let plot = first_put(start(cause, &down)).then(Command::Wait(timeout));
            plots.push(wipe(plot.then(put_via(via, 2, roles)), holders, roles));
        } else if cause == Cause::NodeCountsTwice && down.len() <= SUSPICIONS_MAX {
            let suspicions = down.iter().map(|peer| Command::Suspect(via, *peer));
            plots.push(wipe(
                first_put(suspicions.fold(start(cause, &down), Plot::then)),
                holders,
                roles,
            ));
        }
    }
    plots
}

/// Makes one replica so slow that a stand-in takes its place, and that stand-in so slow that another does. They all
/// acknowledge in the end, and hand their copies to the same replica.
fn counted_twice(roles: &Roles) -> Option<Plot> {
    let (policy, fewest) = (roles.policy(), roles.margins.disks);
    let holders = roles.replicas().get(..fewest)?;
    let stand_ins = roles.stand_ins().get(..usize::from(policy.quorum.writes()) - fewest)?;
    let (&slow, (&last, waiting)) = (holders.last()?, stand_ins.split_last()?);
    // A coordinator that needn't be a replica is the last stand-in, so that it keeps no copy of its own.
    let via = if fewest > 1 { holders[0] } else { last };
    let timeout_us = policy.replica_timeout.as_us();
    let mut plot = start(Cause::ReplicaCountsTwice, &roles.all_but(&[holders, stand_ins].concat()));
    for to in [slow].iter().chain(waiting) {
        let effect = LinkEffect::Delay(policy.replica_timeout);
        plot = plot.then(Command::Link(LinkRule {
            from: via.into(),
            to: (*to).into(),
            kind: None,
            effect,
        }));
    }
    // The dead replicas would take the later stand-ins, so each is suspected until its turn.
    let later = Vec::from_iter(stand_ins[1..].iter().filter(|_| fewest < roles.replicas().len()));
    plot = later.iter().fold(plot, |plot, peer| plot.then(Command::Suspect(via, **peer)));
    plot = plot.then(put_via(via, 1, roles));
    for (turn, peer) in later.into_iter().enumerate() {
        let gap = SimDuration::from_us(if turn == 0 { timeout_us * 3 / 2 } else { timeout_us });
        plot = plot.paced(Pace::DuringPut(gap), Command::Trust(via, *peer));
    }
    Some(wipe(plot, holders, roles))
}
