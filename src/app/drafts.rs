//! Client input that hasn't been submitted yet.

use crate::depiction::ValueKind;
use crate::dynamo::crdt::DataType;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The contents of one client's form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draft {
    pub key: Rc<str>,
    /// The cart's items, in insertion order.
    pub items: Vec<Rc<str>>,
    /// The cart that the client starts from until the run gives it one. `None` stands for the client's usual first item.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) first_cart: Option<Vec<Rc<str>>>,
    /// The items that the user has added since the client's last put.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) added: Vec<Rc<str>>,
    /// The items that the user has removed since the client's last put.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) removed: Vec<Rc<str>>,
    /// The node that the client asks first. `None` lets it pick one at random.
    pub coordinator: Option<u16>,
    /// Whether the page chose the coordinator, and not the user. If so, the page chooses again when the cluster is
    /// replaced.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_assigned: bool,
    /// Whether puts succeed only if the key is still as the client last saw it. It applies only if the database can check
    /// that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_conditional: bool,
    /// Whether puts and deletes carry no context.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_blind: bool,
    /// The data type that the user chose. The key gets this type if the client is the first to write it.
    #[serde(default, with = "StoredType")]
    pub(crate) wanted: DataType,
    /// The item that the next add sends, or the text that the next put sends instead of a number.
    #[serde(default)]
    pub(crate) item: Rc<str>,
    /// The kind of value that the key holds. A key without a value inherits the kind of the client's previous key.
    #[serde(default)]
    pub(crate) values: ValueKind,
    /// What `values` was before the user chose a set or a counter.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) values_before: Option<ValueKind>,
    /// The highest number that any client has put to the key.
    #[serde(skip)]
    pub(crate) last_number: u32,
}

/// How the browser's storage names a `DataType`.
#[derive(Serialize, Deserialize)]
#[serde(remote = "DataType", rename_all = "lowercase")]
enum StoredType {
    Plain,
    Set,
    Counter,
}

impl Draft {
    /// Returns the text that the next put writes. Returns `None` if the key holds a cart.
    pub(crate) fn next_text(&self) -> Option<String> {
        (self.values == ValueKind::Numbers).then(|| match self.item.trim() {
            "" => (u64::from(self.last_number) + 1).to_string(),
            typed => typed.to_owned(),
        })
    }
}
