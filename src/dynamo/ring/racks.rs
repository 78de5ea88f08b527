//! Cassandra's `NetworkTopologyStrategy`: one clockwise walk fills all data centers. A node from a new rack
//! is always taken while its data center needs replicas. A rack repeats only if there are fewer racks than
//! replicas, and then the earliest nodes take the repeats.

use super::Token;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{NodeId, by_number};
use crate::limits::DATA_CENTERS_MAX;
use std::rc::Rc;

/// One data center's allowance during a walk around the ring. It says how many more replicas the data center may supply,
/// and how many of those may share a rack with an earlier one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Quota {
    replicas: usize,
    rack_repeats: usize,
}

/// Chooses replicas by data center and rack. It's only valid while the same nodes own tokens.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct RackAware {
    pub centers: Rc<DataCenters>,
    quotas: [Quota; DATA_CENTERS_MAX],
}

impl RackAware {
    pub fn new(centers: &Rc<DataCenters>, tokens: &[Token]) -> Self {
        let mut quotas = [Quota::default(); DATA_CENTERS_MAX];
        let mut has_owner = vec![false; centers.racks.len()];
        for (quota, center) in quotas.iter_mut().zip(&centers.centers) {
            quota.rack_repeats = center.n.into();
        }
        for node in by_number(tokens.iter().map(|token| token.owner).collect()) {
            let center = usize::from(centers.center_of(node));
            let quota = &mut quotas[center];
            quota.replicas = (quota.replicas + 1).min(centers.centers[center].n.into());
            if !std::mem::replace(&mut has_owner[centers.rack_of(node)], true) {
                quota.rack_repeats = quota.rack_repeats.saturating_sub(1);
            }
        }
        Self { centers: Rc::clone(centers), quotas }
    }

    /// Returns the first `most` replicas, given the token owners clockwise from the key.
    #[cold]
    pub fn replicas(&self, owners: &mut dyn Iterator<Item = NodeId>, most: u8) -> Vec<NodeId> {
        let (centers, mut quotas) = (&self.centers, self.quotas);
        let count = quotas.iter().map(|quota| quota.replicas).sum::<usize>().min(most.into());
        let mut replicas = Vec::with_capacity(count);
        while replicas.len() < count
            && let Some(node) = owners.next()
        {
            let quota = &mut quotas[usize::from(centers.center_of(node))];
            if quota.replicas == 0 || replicas.contains(&node) {
                continue;
            }
            if replicas.iter().any(|other| centers.rack_of(*other) == centers.rack_of(node)) {
                let Some(left) = quota.rack_repeats.checked_sub(1) else { continue };
                quota.rack_repeats = left;
            }
            quota.replicas -= 1;
            replicas.push(node);
        }
        replicas
    }
}
