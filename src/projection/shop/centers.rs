//! What data centers add to the headline under traffic. All shoppers use the first data center, their home.

use super::Outage;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::quorum::level::Level;
use crate::sim::traffic::Shop;
use crate::sim::world::{Health, World};
use crate::text::page::shop::Reason;

/// A view of a world that has several data centers, for questions about how faults affect the shop.
#[derive(Clone, Copy)]
pub(super) struct Centers<'a> {
    world: &'a World,
    centers: &'a DataCenters,
}

impl<'a> Centers<'a> {
    pub fn of(world: &'a World) -> Option<Self> {
        Some(Self { world, centers: world.several_centers()? })
    }

    /// Returns the data center that consists of exactly these nodes.
    pub fn name_of(self, nodes: &[NodeId]) -> Option<&'a str> {
        let center = self.centers.center_of(*nodes.first()?);
        let is_exact = |node| nodes.contains(&node) == (self.centers.center_of(node) == center);
        self.members().all(is_exact).then(|| self.centers.name(center))
    }

    /// Returns true if a partition separates any two of the nodes that shoppers send requests to.
    pub fn is_home_split(self) -> bool {
        self.home().any(|one| self.home().any(|other| self.is_cut(one, other)))
    }

    /// Returns why a fault doesn't affect shoppers. Returns `None` unless their requests wait only for their own data
    /// center and nothing is wrong there.
    pub fn why_unaffected(self) -> Option<Reason<'a>> {
        let quorum = self.world.cluster().policy.quorum;
        let is_whole = self.home().all(|node| self.is_up(node)) && !self.is_home_split();
        (is_whole && quorum.r.is_local() && quorum.w.is_local())
            .then(|| Reason::StaysHome(self.centers.name(0)))
    }

    pub fn why_failing(self, shop: &Shop) -> Option<Reason<'a>> {
        let (cluster, home) = (self.world.cluster(), self.centers.name(0));
        let quorum = cluster.policy.quorum;
        if !self.home().any(|node| self.is_up(node)) {
            return Some(Reason::HomeDown(home));
        }
        let is_in_reach = |node| self.is_up(node) && self.home().any(|it| !self.is_cut(it, node));
        let is_alone =
            !self.members().any(|node| self.centers.center_of(node) > 0 && is_in_reach(node));
        [quorum.w, quorum.r].into_iter().find_map(|level| {
            if is_alone
                && (level == Level::EachQuorum || quorum.count(level) > self.centers.centers[0].n)
            {
                return Some(Reason::NeedsRemote(level, home));
            }
            let carts = Outage::of(self.world).at(level).failing(&cluster.view.ring, shop.carts());
            (carts > 0).then(|| Reason::ShortFor { carts, of: shop.traffic().keys.into(), level })
        })
    }

    fn members(self) -> impl Iterator<Item = NodeId> {
        self.world.cluster().view.members.iter().copied()
    }

    fn home(self) -> impl Iterator<Item = NodeId> {
        self.members().filter(move |node| self.centers.center_of(*node) == 0)
    }

    fn is_up(self, node: NodeId) -> bool {
        self.world.hosts()[usize::from(node.0)].health == Health::Up
    }

    fn is_cut(self, one: NodeId, other: NodeId) -> bool {
        let (one, other) = (Endpoint::Node(one), Endpoint::Node(other));
        self.world.faults().blocks(one, other) || self.world.faults().blocks(other, one)
    }
}
