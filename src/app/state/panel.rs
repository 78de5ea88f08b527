//! The panels beside the stage.

/// What the side of the workbench shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    /// Nothing was chosen: the first client if the stage has no room for its buttons, or else the cards.
    #[default]
    Home,
    /// The cards that have something to say: request, versions, the selected node or message.
    Cards,
    /// The client with this number.
    Client(u16),
    /// The system, N, R and W, and all other rules.
    Rules,
    /// Partitions, delays and losses.
    Network,
}
