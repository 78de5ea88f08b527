//! The nodes and clients that a candidate can use, and the commands that they perform.

use super::Margins;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::policy::{Policy, ReadContacts, Topology};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, Invocation, Seed, WriteContext};
use crate::sim::fill;
use crate::sim::setup::Setup;
use crate::sim::world::World;

pub(crate) const NUMBER_KEY: &str = "x";
/// The key for the example runs that have two writers. It holds a cart, because only a cart shows what one writer has lost.
pub(crate) const CART_KEY: &str = "cart:42";

#[derive(Debug)]
pub(super) struct Roles {
    pub preset: &'static str,
    pub setup: Setup,
    pub first: World,
    pub margins: Margins,
    /// All members, in the order of the preference list of `NUMBER_KEY`.
    pub walk: Vec<NodeId>,
    replicas: usize,
}

impl Roles {
    pub fn new(preset: &'static str, setup: &Setup) -> Self {
        let first = World::new(setup);
        let (view, key) = (&first.cluster().view, first.names().key_or_unused(NUMBER_KEY));
        let replicas = view.ring.primaries(key, setup.policy.quorum.n).len();
        let (walk, margins) = (view.ring.walk(key).collect(), Margins::of(&first));
        Self { preset, setup: setup.clone(), first, margins, walk, replicas }
    }

    pub fn policy(&self) -> &Policy {
        &self.first.cluster().policy
    }

    pub fn replicas(&self) -> &[NodeId] {
        &self.walk[..self.replicas]
    }

    pub fn stand_ins(&self) -> &[NodeId] {
        if self.policy().uses_stand_ins() { &self.walk[self.replicas..] } else { &[] }
    }

    /// Returns how many replicas must elect a leader before it takes its first put.
    pub fn voters(&self) -> usize {
        if self.policy().topology == Topology::LeaderPerPartition {
            self.replicas / 2 + 1
        } else {
            0
        }
    }

    pub fn all_but(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        self.walk.iter().copied().filter(|it| !nodes.contains(it)).collect()
    }

    pub fn cart_replicas(&self) -> Vec<NodeId> {
        let key = self.first.names().key_or_unused(CART_KEY);
        self.first.cluster().view.ring.primaries(key, self.policy().quorum.n)
    }

    /// Lists the orders in which the replicas may get a put, or go down. There is one order for each data center, and it
    /// begins with that data center's replicas.
    pub fn replica_orders(&self) -> Vec<Vec<NodeId>> {
        let (policy, mut replicas) = (self.policy(), self.replicas().to_vec());
        // Such a get asks the first replicas, so those are the ones to miss the put.
        if policy.read_contacts == ReadContacts::Needed && !policy.has_leaders() {
            replicas.reverse();
        }
        let Some(all) = &self.first.cluster().data_centers else { return vec![replicas] };
        let starting_in = |center| {
            let (near, far): (Vec<NodeId>, _) =
                replicas.iter().partition(|it| all.center_of(**it) == center);
            [near, far].concat()
        };
        policy.quorum.centers.ids().map(starting_in).collect()
    }

    /// Returns (order, count) for each order from `replica_orders`. A put succeeds once the first `count` replicas of that
    /// order store it.
    pub fn write_orders(&self) -> Vec<(Vec<NodeId>, usize)> {
        let quorum = self.policy().quorum;
        let all = self.first.cluster().data_centers.as_ref();
        let saving = |mut order: Vec<NodeId>| {
            let center = all.map_or(0, |it| it.center_of(order[0]));
            if let Some(all) = all.filter(|_| quorum.w == Level::EachQuorum) {
                let mut open = Vec::from_iter(all.centers.iter().map(|it| quorum.w.of(it.n)));
                let (first, rest): (Vec<NodeId>, _) = order.iter().partition(|it| {
                    let open = &mut open[usize::from(all.center_of(**it))];
                    std::mem::replace(open, open.saturating_sub(1)) > 0
                });
                order = [first, rest].concat();
            }
            let primaries = quorum.pw.map_or(0, |it| it.of(quorum.n));
            (order, quorum.at(center).writes().max(primaries).into())
        };
        self.replica_orders().into_iter().map(saving).collect()
    }

    /// Returns two different clients, each in its node's data center if possible.
    pub fn clients(&self, [first, second]: [NodeId; 2]) -> [ClientId; 2] {
        let near = |node: NodeId, taken: Option<ClientId>| {
            let free = self.first.clients().iter().map(|it| it.id).filter(|it| Some(*it) != taken);
            let is_far = |it: &ClientId| self.first.are_apart(Endpoint::Client(*it), node.into());
            free.min_by_key(is_far).unwrap_or_default()
        };
        let one = near(first, None);
        [one, near(second, Some(one))]
    }
}

fn number(value: u8) -> Value {
    Value::Text(value.to_string().into())
}

fn request(client: ClientId, via: NodeId, key: &str, operation: ClientOp) -> Command {
    let (key, via, needed) = (key.into(), Some(via), Needed::default());
    Command::Invoke(Invocation { client, key, via, fails_over: false, operation, needed })
}

fn write(value: Value) -> ClientOp {
    ClientOp::put(value, WriteContext::Last)
}

/// Stores x = 1 on all replicas, with a clock that any put replaces.
pub(super) fn seed() -> Command {
    Command::Seed(Seed { value: number(1), ..fill::blank(NUMBER_KEY.into()) })
}

pub(super) fn put(client: ClientId, via: NodeId, value: u8) -> Command {
    request(client, via, NUMBER_KEY, write(number(value)))
}

pub(super) fn put_cart(client: ClientId, via: NodeId, item: &str) -> Command {
    request(client, via, CART_KEY, write(Value::cart([item])))
}

pub(super) fn get(client: ClientId, via: NodeId, key: &str) -> Command {
    request(client, via, key, ClientOp::GET)
}
