//! How many nodes, racks and data centers can fail in a cluster that has them. The numbers hold for any ring
//! that NetworkTopologyStrategy can fill, and for clients in any data center that is still up.

use super::Cause;
use super::margins::{Spare, is_hint_enough};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::level::Level;

/// How many whole racks or data centers can fail, in the worst case, while one kind of request still succeeds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outages {
    /// How many racks can fail. `None` unless a data center has several racks.
    pub racks: Option<usize>,
    /// How many data centers can fail, or `None` if there aren't several. A failed data center's own clients fail with it.
    pub data_centers: Option<usize>,
    /// Whether the cluster has too few nodes for the number of replicas that the consistency level needs.
    pub lacks_nodes: bool,
}

/// Returns how many racks or data centers can fail before more than `spare` replicas are lost. The largest fail first.
/// `places` has the number of replicas in each.
fn affordable(mut places: Vec<usize>, mut spare: usize) -> usize {
    let mut count = 0;
    while let Some(largest) = take_largest(&mut places).filter(|it| *it <= spare) {
        (count, spare) = (count + 1, spare - largest);
    }
    count
}

fn take_largest(numbers: &mut Vec<usize>) -> Option<usize> {
    let at = (0..numbers.len()).max_by_key(|at| numbers[*at])?;
    Some(numbers.swap_remove(at))
}

/// Returns how many of a key's replicas each rack of a data center holds, in the most uneven placement possible. `sizes`
/// has each rack's number of nodes. Every rack gets one replica before any rack gets two.
fn worst_spread(mut sizes: Vec<usize>, replicas: usize) -> Vec<usize> {
    let (mut repeats, mut spread) = (replicas.saturating_sub(sizes.len()), Vec::new());
    while let Some(size) = take_largest(&mut sizes).filter(|_| spread.len() < replicas) {
        let more = repeats.min(size - 1);
        repeats -= more;
        spread.push(1 + more);
    }
    spread
}

/// Returns how many nodes can be down while requests at `level` still succeed, and how many whole racks and data centers
/// can fail.
pub(super) fn spare(
    all: &DataCenters,
    members: &[NodeId],
    policy: &Policy,
    level: Level,
) -> (Spare, Outages) {
    // Any node can store a hint.
    let is_hint_enough = level == Level::Any && is_hint_enough(policy);
    let (mut centers, mut racks, mut has_racks) = (Vec::new(), Vec::new(), false);
    let (mut least_nodes, mut least_racks) = ((usize::MAX, Cause::OutOfReach), usize::MAX);
    let (mut is_enough, mut own) = (true, 0);
    for (id, center) in (0..).zip(&all.centers) {
        let mut sizes = vec![0; all.racks.len()];
        for node in members.iter().filter(|node| all.center_of(**node) == id) {
            sizes[all.rack_of(*node)] += 1;
        }
        sizes.retain(|size| *size > 0);
        let (nodes, is_one_rack) = (sizes.iter().sum::<usize>(), sizes.len() <= 1);
        has_racks |= !is_one_rack;
        own += nodes.min(center.n.into());
        let replicas = if is_hint_enough { nodes } else { nodes.min(center.n.into()) };
        let (spread, needed) = (worst_spread(sizes, replicas), level.of(center.n).into());
        is_enough &= replicas >= needed;
        let spare = replicas.saturating_sub(needed);
        if spare < least_nodes.0 {
            least_nodes = (spare, Cause::TooFewInCenter { needed, of: replicas });
        }
        // A data center's only rack takes its clients with it.
        if !(is_one_rack && level.is_local()) {
            least_racks = least_racks.min(affordable(spread.clone(), spare));
        }
        centers.push(replicas);
        racks.extend(spread);
    }
    let (nodes, racks, centers) = match level {
        // Some client's request needs each data center, so the one with the least to spare decides.
        Level::EachQuorum if centers.len() > 1 => (least_nodes, least_racks, 0),
        _ if level.is_local() && centers.len() > 1 => (least_nodes, least_racks, centers.len() - 1),
        _ => {
            let (of, needed) = (centers.iter().sum::<usize>(), level.of(policy.quorum.n).into());
            is_enough = of >= needed;
            let spare = of.saturating_sub(needed);
            let cause = match of > own {
                true => Cause::NoHintHolder { replicas: own },
                false => Cause::TooFewReplicas { needed, of },
            };
            ((spare, cause), affordable(racks, spare), affordable(centers, spare))
        }
    };
    let outages = Outages {
        racks: has_racks.then_some(racks),
        data_centers: (all.centers.len() > 1).then_some(centers),
        lacks_nodes: !is_enough,
    };
    (nodes, outages)
}
