//! How many nodes, racks and data centers can fail in a cluster that has them. The numbers hold for any ring
//! that NetworkTopologyStrategy can fill, and for clients in any data center that is still up.

use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Policy;
use crate::dynamo::quorum::level::Level;

/// The failures of whole racks or data centers that one kind of request tolerates in the worst case.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outages {
    /// `None` unless there are several racks.
    pub racks: Option<usize>,
    /// `None` unless there are several data centers. Their own clients fail with them.
    pub data_centers: Option<usize>,
    /// Whether the level needs more replicas than there are nodes for.
    pub lacks_nodes: bool,
}

/// Returns how many of these places can fail, the largest first, without losing more than `spare` replicas.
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

/// Returns the replicas of one key in each rack of a data center, if they are as uneven as they can be.
/// Every rack gets one before any gets two.
fn worst_spread(mut sizes: Vec<usize>, replicas: usize) -> Vec<usize> {
    let (mut repeats, mut spread) = (replicas.saturating_sub(sizes.len()), Vec::new());
    while let Some(size) = take_largest(&mut sizes).filter(|_| spread.len() < replicas) {
        let more = repeats.min(size - 1);
        repeats -= more;
        spread.push(1 + more);
    }
    spread
}

/// Returns the number of nodes that requests at this level can lose, and the same for larger places.
pub(super) fn spare(
    all: &DataCenters,
    members: &[NodeId],
    policy: &Policy,
    level: Level,
) -> (usize, Outages) {
    // Any node can store a hint.
    let is_hint_enough = level == Level::Any && policy.hinted_handoff;
    let (mut centers, mut racks, mut rack_count) = (Vec::new(), Vec::new(), 0);
    let (mut least_nodes, mut least_racks, mut is_enough) = (usize::MAX, usize::MAX, true);
    for (id, center) in (0..).zip(&all.centers) {
        let mut sizes = vec![0; all.racks.len()];
        for node in members.iter().filter(|node| all.center_of(**node) == id) {
            sizes[all.rack_of(*node)] += 1;
        }
        sizes.retain(|size| *size > 0);
        rack_count += sizes.len();
        let nodes: usize = sizes.iter().sum();
        let replicas = if is_hint_enough { nodes } else { nodes.min(center.n.into()) };
        let (spread, needed) = (worst_spread(sizes, replicas), level.of(center.n).into());
        is_enough &= replicas >= needed;
        least_nodes = least_nodes.min(replicas.saturating_sub(needed));
        least_racks = least_racks.min(affordable(spread.clone(), replicas.saturating_sub(needed)));
        centers.push(replicas);
        racks.extend(spread);
    }
    let (nodes, racks, centers) = match level {
        // Some client's request needs each data center, so the one with the least to spare decides.
        Level::EachQuorum => (least_nodes, least_racks, 0),
        Level::LocalOne | Level::LocalQuorum => (least_nodes, least_racks, centers.len() - 1),
        _ => {
            let (replicas, needed) = (centers.iter().sum::<usize>(), level.of(policy.quorum.n));
            is_enough = replicas >= needed.into();
            let spare = replicas.saturating_sub(needed.into());
            (spare, affordable(racks, spare), affordable(centers, spare))
        }
    };
    let outages = Outages {
        racks: (rack_count > 1).then_some(racks),
        data_centers: (all.centers.len() > 1).then_some(centers),
        lacks_nodes: !is_enough,
    };
    (nodes, outages)
}
