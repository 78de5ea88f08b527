//! Numeric ids. The simulator maps them to readable names.

use crate::sort::Sorted;
use std::fmt;

/// A node's number: from 0 in the scenario's order, and then in the order of joining.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u16);

impl NodeId {
    /// The first ID for clients' nodes. A client that coordinates its own requests runs a node that isn't a member.
    const FIRST_OF_CLIENTS: u16 = 1 << 15;

    pub(crate) const fn of_client(client: ClientId) -> Self {
        Self(Self::FIRST_OF_CLIENTS | client.0)
    }

    /// Returns the client, if this id stands for one that coordinates its own requests.
    pub const fn client(self) -> Option<ClientId> {
        match self.0.checked_sub(Self::FIRST_OF_CLIENTS) {
            Some(client) => Some(ClientId(client)),
            None => None,
        }
    }
}

/// Sorts nodes by id and removes duplicates.
pub(crate) fn by_number(mut nodes: Vec<NodeId>) -> Vec<NodeId> {
    nodes.order();
    nodes.dedup();
    nodes
}

/// A client's number, from 0 in the scenario's order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u16);

/// A key's id, assigned in order of first use.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyId(pub u32);

/// The id of a client operation. It also identifies the version that the operation wrote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OpId(pub u32);

/// A position on the ring of 2^128 hashes. Aligned to 8 bytes, because the native alignment of `u128` would
/// make every message a quarter larger.
#[repr(Rust, packed(8))]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position(pub u128);

/// A key and its ring position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    pub id: KeyId,
    /// The hash of the key's name.
    pub position: Position,
}

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Endpoint {
    Node(NodeId),
    Client(ClientId),
}

impl Endpoint {
    /// Returns the node itself or, for a client, the node that it runs to coordinate its own requests.
    pub(crate) const fn acting_node(self) -> NodeId {
        match self {
            Self::Node(node) => node,
            Self::Client(client) => NodeId::of_client(client),
        }
    }
}

impl From<NodeId> for Endpoint {
    fn from(node: NodeId) -> Self {
        node.client().map_or(Self::Node(node), Self::Client)
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.client() {
            Some(client) => client.fmt(formatter),
            None => write!(formatter, "n{}", self.0),
        }
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "c{}", self.0)
    }
}

impl fmt::Display for KeyId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "k{}", self.0)
    }
}

impl fmt::Display for OpId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "o{}", self.0)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => node.fmt(formatter),
            Self::Client(client) => client.fmt(formatter),
        }
    }
}
