//! Messages about the shop's traffic.

use super::Msg;
use crate::sim::traffic::Traffic;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShopMsg {
    /// Opens the shop, or changes its settings.
    Open(Traffic),
    Close,
}

impl From<ShopMsg> for Msg {
    fn from(msg: ShopMsg) -> Self {
        Self::Shop(msg)
    }
}
