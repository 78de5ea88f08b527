//! Click targets on the stage that open a card. Messages and requests use inspectors instead.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shown {
    Client(u16),
    /// Opens a node's inspector from its short menu.
    Node(u16),
    /// Opens the Replicas card.
    Key,
    /// Opens the shop's card.
    Shop,
    Partition,
    /// Opens the fault rules for single network links.
    Links,
}
