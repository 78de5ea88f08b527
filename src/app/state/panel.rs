//! The panels beside the stage.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    /// The default panel. It shows the same cards as `Cards`, except on a phone, where the panel is folded away.
    #[default]
    Home,
    /// The cards for the request, the versions, and the selected node or message. Empty cards are left out.
    Cards,
    Client(u16),
    /// The Setup panel: the system, N, R and W, and all other protocol settings.
    Rules,
    /// Partitions, delays and losses.
    Network,
    /// The form for typing a ring.
    OwnRing,
    /// The table that compares settings of R and W.
    Compare,
    /// The form for typing vector clocks.
    OwnClocks,
    /// The form for typing a history, which the stage then shows instead of the run.
    OwnHistory,
    /// What can go wrong with the settings.
    Risks,
}
