//! The few buttons that a puzzle or a task needs.

use std::rc::Rc;

#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Pad {
    /// Each of these clients gets a row of `buttons`.
    pub clients: Vec<u16>,
    pub buttons: Vec<PadButton>,
    /// Whether to let the user choose each client's coordinator, because the choice matters for the task.
    pub has_via: bool,
    /// The keys to switch between. Empty if there's only one, or if the user picks the key in the picture.
    pub keys: Vec<Rc<str>>,
    /// Whether each row of buttons names its key, because the user picks the key in the picture.
    pub names_key: bool,
    pub has_settings: bool,
    /// Whether to offer a button for a partition. It's set if the task needs several nodes on each side, since a node's
    /// menu can't create such a partition.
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
