//! Tracks cluster membership at compile time.

use super::scope::Scope;
use crate::dynamo::data_centers::DataCenter;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::limits::NODES_MAX;
use crate::scenario::format::Replace;
use crate::scenario::place::Place;
use std::rc::Rc;

impl Scope<'_> {
    /// Adds the joining nodes to the scope.
    pub(super) fn join(&mut self, names: &[String], place: &Place<'_>) -> Vec<Rc<str>> {
        self.has_first_ring = false;
        let mut joined = Vec::with_capacity(names.len());
        for (at, name) in names.iter().enumerate() {
            let place = &place.item(at);
            let name = self.name(name, place);
            if self.find_endpoint(&name).is_some() {
                let sentence =
                    format!("the name \"{name}\" is taken; a joining node needs a new name");
                self.cluster_error(place, sentence);
            } else if self.names.nodes.len() >= usize::from(NODES_MAX) {
                self.cluster_error(place, too_many());
            } else if self.names.add_node(&name).is_some()
                && let Some(centers) = &mut self.data_centers
            {
                Rc::make_mut(centers).add_node(&name);
            }
            joined.push(name);
        }
        self.policy.count_replicas(self.members());
        joined
    }

    /// Adds a replacement to the scope. Returns the old node and the new node's name.
    pub(super) fn replace(&mut self, given: &Replace, place: &Place<'_>) -> (NodeId, Rc<str>) {
        self.has_first_ring = false;
        let at = &place.field("node");
        let is_known = matches!(self.find_endpoint(&given.node), Some(Endpoint::Node(_)));
        let node = self.node(&given.node, at);
        let name = given.by.as_ref().filter(|by| **by != given.node);
        let place = &if name.is_some() { place.field("by") } else { *at };
        let name = match name {
            Some(name) if name.is_empty() => {
                let sentence = format!(
                    "a name cannot be empty; write one, or omit \"by\" to reuse \"{}\"",
                    given.node
                );
                self.error(place, sentence);
                return (node, Rc::default());
            }
            Some(name) => self.name(name, place),
            None => Rc::from(given.node.as_str()),
        };
        if !is_known {
            return (node, name);
        }
        if self.has_left(node) {
            let sentence =
                format!("\"{}\" has already left; use \"join\" to add a node", given.node);
            self.error(at, sentence);
        } else if *name != *given.node && self.find_endpoint(&name).is_some() {
            let sentence = format!(
                "the name \"{name}\" is taken; choose another, or omit \"by\" to reuse \"{}\"",
                given.node
            );
            self.cluster_error(place, sentence);
        } else if self.names.nodes.len() >= usize::from(NODES_MAX) {
            self.cluster_error(place, too_many());
        } else {
            if self.names.replace_node(node, &name).is_some()
                && let Some(centers) = &mut self.data_centers
            {
                Rc::make_mut(centers).replace(node);
            }
            self.leaves(node);
        }
        (node, name)
    }

    /// Removes nodes and checks that enough remain.
    pub(super) fn leave(&mut self, names: &[String], place: &Place<'_>) -> Vec<NodeId> {
        self.has_first_ring = false;
        let leaves = self.nodes(names, place);
        for (at, node) in leaves.iter().enumerate() {
            // Unknown names have already been reported.
            if self.find_endpoint(&names[at]).is_none() {
                continue;
            }
            if self.has_left(*node) {
                let sentence = format!("\"{}\" has already left", self.names.node(*node));
                self.error(&place.item(at), sentence);
            } else {
                self.leaves(*node);
            }
        }
        if let Some(changed) = &mut self.data_centers {
            let centers = Rc::clone(changed);
            Rc::make_mut(changed).vacate(&leaves);
            let before = centers.staying();
            let after: Vec<NodeId> =
                before.iter().copied().filter(|it| !self.left.contains(it)).collect();
            if let Some(DataCenter { name, n }) = centers.too_small(&before, &after) {
                let sentence =
                    format!("\"{name}\" would shrink below its n = {n}; add a node there first");
                self.cluster_error(place, sentence);
            }
            return leaves;
        }
        let (stay, least) = (self.members(), self.policy.members_min());
        self.policy.count_replicas(stay);
        if stay < usize::from(least) {
            self.cluster_error(
                place,
                format!(
                    "the cluster would shrink to {stay}, below n = {least}; \
                keep more nodes or lower n"
                ),
            );
        }
        leaves
    }

    /// Returns true if the node has left the cluster and isn't down. A node that crashed while leaving may need to leave
    /// again.
    fn has_left(&self, node: NodeId) -> bool {
        self.left.contains(&node) && !self.down.contains(&node)
    }

    fn leaves(&mut self, node: NodeId) {
        if !self.left.contains(&node) {
            self.left.push(node);
        }
    }

    /// Returns a key's primaries, or `None` if membership has changed or the setup is invalid.
    pub(super) fn primaries(&mut self, key: &str) -> Option<Vec<NodeId>> {
        if !self.has_first_ring || self.unread.cluster || !self.has_sound_setup {
            return None;
        }
        let (ring, names) = self.ring.get_or_insert_with(|| self.setup.ring());
        let key = names.add_key(key);
        Some(ring.primaries(key, self.policy.quorum.n))
    }

    pub(super) fn members(&self) -> usize {
        self.names.nodes.len().saturating_sub(self.left.len())
    }
}

fn too_many() -> String {
    format!("too many nodes; the limit is {NODES_MAX}, including nodes that have left")
}

#[cfg(test)]
mod tests {
    use crate::scenario::check;

    #[test]
    fn an_unreadable_cluster_takes_no_names() {
        for step in [r#"{"join": ["D"]}"#, r#"{"replace": {"node": "A", "by": "D"}}"#] {
            let problems = |cluster: &str| {
                check(&format!(r#"{{"version": 1, "cluster": {cluster}, "script": [{step}]}}"#))
            };
            let typo = problems(r#"{"nodes": 3, "gosip": null}"#);
            assert!(typo.len() == 1 && typo[0].to_string().contains("gosip"), "{step}: {typo:?}");
            assert_eq!(problems(r#"{"nodes": 4}"#).len(), 1, "{step}");
        }
    }
}
