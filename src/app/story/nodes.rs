//! Changes the number of nodes in the setup. Fewer nodes and back restores their names, N, R and W.

use crate::app::ClusterDraft;
use crate::app::state::header::Header;
use crate::checked::saturate;
use crate::dynamo::policy::{Policy, Quorum};
use crate::limits::NODES_MAX;
use crate::scenario::{MoreNodes, Scenario};
use std::rc::Rc;

impl Header {
    /// Returns the node names and the quorum that the setup had before the user removed nodes. Returns `None` if the
    /// remaining nodes have been renamed since.
    fn earlier_nodes(&self) -> Option<&MoreNodes> {
        self.more_nodes.as_ref().filter(|it| it.names.starts_with(&self.setup.names.nodes))
    }

    /// Returns the quorum from before nodes were taken away, unless the user has chosen another since.
    fn wanted_quorum(&self) -> Quorum {
        let (own, nodes) = (self.setup.policy.quorum, saturate(self.setup.names.nodes.len()));
        self.earlier_nodes()
            .map(|it| it.quorum)
            .filter(|it| it.at_most(nodes) == own)
            .unwrap_or(own)
    }

    /// Returns the cluster form with the node count changed by `change`. The remaining nodes keep their names. Returns
    /// `None` if the count is out of range, or if the cluster's data centers and racks determine it.
    pub(super) fn resized(&self, change: isize) -> Option<ClusterDraft> {
        let names = &self.setup.names;
        let count = names.nodes.len().checked_add_signed(change);
        let count = count.filter(|it| (1..=NODES_MAX.into()).contains(it))?;
        let known = self.earlier_nodes().map_or(&names.nodes, |it| &it.names);
        let known = known.iter().filter(|it| !names.clients.contains(it)).cloned();
        let nodes =
            Vec::from_iter(known.chain(self.setup.positions.free_node_names(names)).take(count));
        let draft = ClusterDraft { nodes: nodes.join(", "), ..ClusterDraft::default() };
        if self.setup.data_centers.is_none() { Some(draft) } else { None }
    }

    /// Returns a header for `scenario`, like [`Self::with`]. If nodes were removed, it also remembers their names and the
    /// quorum. If they were added back, it restores that quorum.
    pub(in crate::app) fn with_nodes_of(&self, scenario: Scenario) -> Self {
        let (old, new) = (&self.setup.names.nodes, scenario.setup().names.nodes.clone());
        if old.len() == new.len() {
            return self.with(scenario);
        }
        let quorum = self.wanted_quorum();
        let policy = Policy {
            quorum: quorum.at_most(saturate(new.len())),
            ..scenario.setup().policy.clone()
        };
        let is_restored = new.len() > old.len() && quorum != self.setup.policy.quorum;
        let restored = is_restored.then(|| scenario.starting_with(&policy, None).ok()).flatten();
        let names: &Vec<Rc<str>> = self.earlier_nodes().map_or(old, |it| &it.names);
        let mut header = self.with(restored.unwrap_or(scenario));
        header.more_nodes =
            (names.len() > new.len()).then(|| MoreNodes { names: names.clone(), quorum });
        header
    }
}
