//! What can be pressed in the picture and has a card of its own, besides nodes, messages and requests:
//! those go into an inspector.

/// What a press leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shown {
    /// The card of the client with this number.
    Client(u16),
    /// Who holds the key.
    Key,
    /// The partitions that stand.
    Partition,
    /// The links that have rules of their own.
    Links,
}
