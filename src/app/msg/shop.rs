//! Messages about the shop's traffic.

use super::Msg;
use crate::sim::traffic::Traffic;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShopMsg {
    /// Opens the shop, or changes its settings.
    Open(Traffic),
    Close,
    /// An action of the Load view.
    Load(LoadMsg),
}

/// A control of the Load view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LoadMsg {
    /// Starts shopper traffic at a rate that the nodes can handle. First gives the nodes a capacity if they have none.
    Begin,
    SetCapacity(Option<u32>),
    /// Slows a node down, or gives it the cluster's capacity again.
    ToggleSlow(u16),
    /// Starts measuring how far the system scales.
    Measure,
    ClosePlot,
    /// Starts a new run with the cluster and the traffic of one point in the scaling plot, given by its index.
    RunPoint(usize),
}

impl From<LoadMsg> for Msg {
    fn from(msg: LoadMsg) -> Self {
        Self::Shop(ShopMsg::Load(msg))
    }
}

impl From<ShopMsg> for Msg {
    fn from(msg: ShopMsg) -> Self {
        Self::Shop(msg)
    }
}
