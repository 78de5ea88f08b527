//! The few buttons that a puzzle or a task needs.

use std::rc::Rc;

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Pad {
    /// Each of these clients gets a row of `buttons`.
    pub clients: Vec<u16>,
    pub buttons: Vec<PadButton>,
    /// Whether it matters which node a client asks.
    pub has_via: bool,
    /// The keys to switch between. Empty if there's one, or if the picture picks it.
    pub keys: Vec<Rc<str>>,
    /// Whether the picture picks the key, so that a row has to name it.
    pub names_key: bool,
    pub has_settings: bool,
    /// Whether a partition needs several nodes on each side, which no node's menu can do.
    pub has_cut: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PadButton {
    Put,
    PutIf,
    Get,
    SerialGet,
    Delete,
    Remove,
    Forget,
    Merge,
}
