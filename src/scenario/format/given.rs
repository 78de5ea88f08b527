//! Optional and nullable fields.

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize};
use std::borrow::Cow;

/// Reads a field that is present. Unlike a plain `Option`, it doesn't treat null as omitted: only
/// [`Nullable`] accepts null.
pub(super) fn given<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    with_enough_stack(|| T::deserialize(deserializer).map(Some))
}

/// Calls `read`, growing the stack first if little is left. In an unoptimized build, each level of nested expectations
/// takes about 40 KB of stack, and a file may have over 100 levels.
#[cfg(not(target_arch = "wasm32"))]
fn with_enough_stack<T>(read: impl FnOnce() -> T) -> T {
    const LEFT_BYTES_MIN: usize = 256 << 10;
    const GROWTH_BYTES: usize = 2 << 20;
    stacker::maybe_grow(LEFT_BYTES_MIN, GROWTH_BYTES, read)
}

#[cfg(target_arch = "wasm32")]
fn with_enough_stack<T>(read: impl FnOnce() -> T) -> T {
    read()
}

/// A scenario field's value, or null for "off" or "unlimited".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Nullable<T>(pub Option<T>);

impl<T: JsonSchema> JsonSchema for Nullable<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        format!("{}OrNull", T::schema_name()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        json_schema!({"anyOf": [generator.subschema_for::<T>(), {"const": null}]})
    }
}
