//! What the steps of a script have changed, as far as the compiler knows.

use super::scope::Scope;
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::{ClientId, NodeId};
use crate::dynamo::policy::Policy;
use crate::scenario::expect::OpIndex;
use crate::sim::key_types::KeyTypes;
use crate::sim::setup::Network;
use crate::time::SimDuration;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The compiler's state after some steps, from which it can compile more. Each field is a copy of the [`Scope`]'s.
#[derive(Clone, Debug)]
pub(in crate::scenario) struct SoFar {
    nodes: Vec<Rc<str>>,
    data_centers: Option<Rc<DataCenters>>,
    policy: Policy,
    network: Option<Network>,
    ops: BTreeMap<String, OpIndex>,
    reads: BTreeSet<String>,
    /// The number of operations so far, including those without an id.
    op_count: usize,
    left: Vec<NodeId>,
    down: BTreeSet<NodeId>,
    rows: BTreeSet<Rc<str>>,
    types: KeyTypes,
    asked_for: BTreeSet<(ClientId, Rc<str>)>,
    is_shop_open: bool,
    latest_at: SimDuration,
    has_first_ring: bool,
    is_keyspace: bool,
    fills: bool,
}

impl Scope<'_> {
    pub(super) fn so_far(&self) -> SoFar {
        SoFar {
            nodes: self.names.nodes.clone(),
            data_centers: self.data_centers.clone(),
            policy: self.policy.clone(),
            network: self.network.clone(),
            ops: self.ops.clone(),
            reads: self.reads.clone(),
            op_count: self.op_names.len(),
            left: self.left.clone(),
            down: self.down.clone(),
            rows: self.rows.clone(),
            types: self.types.clone(),
            asked_for: self.asked_for.clone(),
            is_shop_open: self.is_shop_open,
            latest_at: self.latest_at,
            has_first_ring: self.has_first_ring,
            is_keyspace: self.is_keyspace,
            fills: self.fills,
        }
    }

    pub(super) fn go_on_from(&mut self, so_far: SoFar) {
        // Actors stay, because a run and its copies share one list of them.
        self.names.nodes = so_far.nodes;
        self.data_centers = so_far.data_centers;
        self.policy = so_far.policy;
        self.network = so_far.network;
        self.ops = so_far.ops;
        self.reads = so_far.reads;
        self.op_names.resize(so_far.op_count, String::new());
        self.left = so_far.left;
        self.down = so_far.down;
        self.rows = so_far.rows;
        self.types = so_far.types;
        self.asked_for = so_far.asked_for;
        self.is_shop_open = so_far.is_shop_open;
        self.latest_at = so_far.latest_at;
        self.has_first_ring = so_far.has_first_ring;
        self.is_keyspace = so_far.is_keyspace;
        self.fills |= so_far.fills;
    }
}
