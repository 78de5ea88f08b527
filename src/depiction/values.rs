//! Detects whether a key holds carts or other values. A run needs no setting for that, because its writes show it.

use crate::dynamo::crdt::DataType;
use crate::dynamo::value::Value;
use crate::sim::command::{ClientOp, Command, MergeRule};
use crate::sim::history::{History, Logged};
use crate::sim::{fill, traffic};
use serde::{Deserialize, Serialize};

/// What a key holds. It decides the clients' controls and the page's words.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum ValueKind {
    #[default]
    Carts,
    /// Any values other than carts. A put replaces the whole value, with the next number or any text.
    Numbers,
}

impl ValueKind {
    pub const ALL: [Self; 2] = [Self::Carts, Self::Numbers];

    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the key that clients begin with.
    pub const fn usual_key(self) -> &'static str {
        match self {
            Self::Carts => "cart:42",
            Self::Numbers => "x",
        }
    }

    pub const fn other(self) -> Self {
        match self {
            Self::Carts => Self::Numbers,
            Self::Numbers => Self::Carts,
        }
    }

    /// Returns the kind of value in the key's first write, even if playback hasn't reached that write yet.
    pub fn of_key(history: &History, key: &str) -> Option<Self> {
        history.commands().iter().find_map(|logged| match &*logged.command {
            Command::Fill(count) => (fill::number(key)? <= *count).then_some(Self::Carts),
            Command::Traffic(Some(shop)) => {
                (traffic::cart_number(key)? <= shop.keys).then_some(Self::Carts)
            }
            other => Self::of_write(other).filter(|it| it.0 == key).map(|it| it.1),
        })
    }

    /// Returns the kind of value that best describes all the run's keys, for sentences that count keys. A run with
    /// bulk-loaded carts or shopper traffic counts as carts, even if a few keys hold other values.
    pub fn of_all_keys(history: &History) -> Option<Self> {
        let mut found = None;
        for logged in history.commands() {
            if matches!(*logged.command, Command::Fill(_) | Command::Traffic(Some(_))) {
                return Some(Self::Carts);
            }
            if found != Some(Self::Numbers) {
                found = Self::of_write(&logged.command).map(|it| it.1).or(found);
            }
        }
        found
    }

    fn of_write(command: &Command) -> Option<(&str, Self)> {
        if let Some(request) = command.request()
            && let ClientOp::Update(update) = &request.operation
        {
            let is_set = update.data_type() == DataType::Set;
            return Some((&request.key, if is_set { Self::Carts } else { Self::Numbers }));
        }
        match written(command)? {
            (key, Value::Cart(_)) => Some((key, Self::Carts)),
            (key, Value::Text(_) | Value::Row(_)) => Some((key, Self::Numbers)),
            (_, Value::Tombstone) => None,
        }
    }
}

/// Lists the values that these commands have sent to a key.
pub(crate) fn written_in<'a>(
    commands: &'a [Logged],
    key: &'a str,
) -> impl Iterator<Item = &'a Value> {
    let writes = commands.iter().filter_map(|logged| written(&logged.command));
    writes.filter(move |it| it.0 == key).map(|it| it.1)
}

fn written(command: &Command) -> Option<(&str, &Value)> {
    if let Command::Seed(seed) = command {
        return Some((&seed.key, &seed.value));
    }
    let request = command.request()?;
    match &request.operation {
        ClientOp::Put { value, .. } | ClientOp::Merge(MergeRule::Keep(value)) => {
            Some((&request.key, value))
        }
        _ => None,
    }
}
