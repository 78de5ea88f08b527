//! Cassandra's replica placement: `SimpleStrategy` and `NetworkTopologyStrategy`.
//!
//! The Dynamo paper requires a preference list of distinct machines, spread over data centers (sections 4.3
//! and 4.6). The first strategy stops a machine with many tokens from holding every copy, and the second does
//! the same for a rack.
//!
//! Unlike in the paper and in Riak, a node owns its own token: the range is `(previous, token]`.

use std::collections::{BTreeMap, BTreeSet};

/// A cluster's tokens and their hosts, in ascending token order.
///
/// `T` is the token type (`i64` with Murmur3, `i128` with the older partitioner), and `H` identifies a host.
/// A host has one token per virtual node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TokenRing<T, H> {
    tokens: Vec<(T, H)>,
}

/// A host's data center and rack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Location {
    pub data_center: u16,
    /// The rack in that data center; another data center may use the same number.
    pub rack: u16,
}

impl<T: Copy + Ord, H: Copy + Ord> TokenRing<T, H> {
    /// Builds a ring from tokens in any order. If two hosts claim a token, the smaller host gets it, so the
    /// input order doesn't matter.
    pub fn new(tokens: impl IntoIterator<Item = (T, H)>) -> Self {
        let mut tokens: Vec<(T, H)> = tokens.into_iter().collect();
        tokens.sort_unstable();
        tokens.dedup_by_key(|(token, _)| *token);
        Self { tokens }
    }

    /// Walks the ring once, clockwise from the owner of `token`. A host appears once per token.
    pub fn walk(&self, token: T) -> impl Iterator<Item = H> {
        let owner = self.tokens.partition_point(|(start, _)| *start < token);
        let (before, from) = self.tokens.split_at(owner);
        from.iter().chain(before).map(|(_, host)| *host)
    }

    /// Returns the `SimpleStrategy` replicas: up to `copies` distinct hosts, clockwise from the owner.
    pub fn simple(&self, token: T, copies: u16) -> Vec<H> {
        let mut replicas = Vec::new();
        for host in self.walk(token) {
            if replicas.len() == usize::from(copies) {
                break;
            }
            if !replicas.contains(&host) {
                replicas.push(host);
            }
        }
        replicas
    }

    /// Returns the `NetworkTopologyStrategy` replicas in clockwise order.
    ///
    /// `copies` is the replication factor per data center. Hosts with no location or in an unlisted data
    /// center are skipped. A rack repeats only if its data center has fewer racks than copies, and then the
    /// earliest hosts take the repeats.
    pub fn network_topology(
        &self,
        token: T,
        locations: &BTreeMap<H, Location>,
        copies: &BTreeMap<u16, u16>,
    ) -> Vec<H> {
        let hosts: BTreeSet<H> = self.tokens.iter().map(|(_, host)| *host).collect();
        let mut wanted: BTreeMap<u16, DataCenterNeeds> = copies
            .iter()
            .map(|(data_center, number)| {
                let within = hosts.iter().filter_map(|host| locations.get(host));
                let within = within.filter(|location| location.data_center == *data_center);
                (*data_center, DataCenterNeeds::new(*number, within))
            })
            .collect();
        let mut replicas = Vec::new();
        for host in self.walk(token) {
            if replicas.contains(&host) {
                continue;
            }
            let Some(location) = locations.get(&host) else {
                continue;
            };
            if let Some(center) = wanted.get_mut(&location.data_center)
                && center.accepts(location.rack)
            {
                replicas.push(host);
            }
        }
        replicas
    }
}

/// What one data center still needs (Cassandra `NetworkTopologyStrategy.DatacenterEndpoints`).
struct DataCenterNeeds {
    copies_left: u16,
    rack_repeats_left: u16,
    racks_used: BTreeSet<u16>,
}

impl DataCenterNeeds {
    fn new<'a>(copies: u16, hosts: impl Iterator<Item = &'a Location>) -> Self {
        let mut racks = BTreeSet::new();
        let mut hosts_total = 0u16;
        for location in hosts {
            racks.insert(location.rack);
            hosts_total = hosts_total.saturating_add(1);
        }
        let racks_total = u16::try_from(racks.len()).unwrap_or(u16::MAX);
        Self {
            copies_left: copies.min(hosts_total),
            rack_repeats_left: copies.saturating_sub(racks_total),
            racks_used: BTreeSet::new(),
        }
    }

    fn accepts(&mut self, rack: u16) -> bool {
        if self.copies_left == 0 {
            return false;
        }
        if !self.racks_used.insert(rack) {
            if self.rack_repeats_left == 0 {
                return false;
            }
            self.rack_repeats_left -= 1;
        }
        self.copies_left -= 1;
        true
    }
}
