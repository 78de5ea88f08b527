//! Racks and data centers: which ones a new cluster has, and what can be done to them.

use std::rc::Rc;

/// The layouts of racks and data centers that the system panel offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Places {
    OneDataCenter,
    ThreeRacks,
    TwoRegions,
}

/// A rack or a data center, by its index in the order of the scenario file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// A rack. The index counts the racks of all data centers together.
    Rack(u16),
    DataCenter(u8),
}

/// An action on all nodes of a rack or a data center.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaceAction {
    Kill(Place),
    Restart(Place),
    /// Cuts a data center's nodes and clients off from all others.
    CutOff(u8),
    /// Reconnects a data center's nodes and clients.
    Reconnect(u8),
}

/// A button for a [`PlaceAction`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlaceButton {
    /// The data center that it belongs to.
    pub center: u8,
    /// The visible text, next to the data center's other buttons.
    pub text: Rc<str>,
    /// The accessible name.
    pub label: Rc<str>,
    pub action: PlaceAction,
}
