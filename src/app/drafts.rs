//! Client input that hasn't been submitted yet.

use crate::dynamo::crdt::DataType;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The contents of one client's form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draft {
    pub key: Rc<str>,
    /// The cart's items, in insertion order.
    pub items: Vec<Rc<str>>,
    /// The node that the client asks first. `None` lets it pick one at random.
    pub coordinator: Option<u16>,
    /// Whether the page chose the coordinator, and not the user. Another cluster then gets another.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_assigned: bool,
    /// Whether puts require the key to be as the client last saw it, where the system can check that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_conditional: bool,
    /// The type that the first write gives the key.
    #[serde(skip)]
    pub(crate) wanted: DataType,
    /// The item that the next add sends.
    #[serde(skip)]
    pub(crate) item: Rc<str>,
}
