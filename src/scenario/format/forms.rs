//! Deserializes JSON objects whose single field names an enum variant.

use crate::scenario::json;
use crate::scenario::words::FieldName;
use serde::Serialize;
use serde::de::value::{MapAccessDeserializer, StringDeserializer};
use serde::de::{DeserializeSeed, Error, IntoDeserializer, MapAccess};
use serde_json::{Map, Value};

/// Returns an object's JSON field names, or an empty list if it is nested too deeply to parse.
///
/// # Panics
/// If serializing fails, which is a bug.
pub fn field_names(object: &impl Serialize) -> Vec<String> {
    // Round-tripping through a string keeps a second serializer per type out of the Wasm binary.
    let written = json::or_panic(json::compact(object));
    let written: Map<String, Value> = serde_json::from_str(&written).unwrap_or_default();
    written.into_iter().map(|(name, _)| name).collect()
}

/// Reads an externally tagged enum, with a clear error if the object doesn't have exactly one field.
pub(super) fn one_form<'de, M: MapAccess<'de>, T>(
    mut map: M,
    expected: &str,
    read: impl FnOnce(MapAccessDeserializer<FirstField<'_, M>>) -> Result<T, M::Error>,
) -> Result<T, M::Error> {
    let Some(FieldName(name)) = map.next_key()? else {
        return Err(M::Error::custom(format!("expected {expected}, found {{}}")));
    };
    let form = read(variant(name.clone(), &mut map))?;
    match map.next_key()? {
        None => Ok(form),
        Some(FieldName(second)) => {
            Err(M::Error::custom(format!("use either {name} or {second}, not both")))
        }
    }
}

/// Returns a deserializer for the enum variant `name`, whose value is next in `map`.
pub(super) fn variant<'a, 'de, M: MapAccess<'de>>(
    name: String,
    map: &'a mut M,
) -> MapAccessDeserializer<FirstField<'a, M>> {
    MapAccessDeserializer::new(FirstField { name: Some(name), map })
}

/// A single-entry map whose key was already read from the underlying map.
pub(super) struct FirstField<'a, M> {
    name: Option<String>,
    map: &'a mut M,
}

impl<'de, M: MapAccess<'de>> MapAccess<'de> for FirstField<'_, M> {
    type Error = M::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, M::Error> {
        let name = self.name.take();
        let name = name.map(|name| -> StringDeserializer<M::Error> { name.into_deserializer() });
        name.map(|name| seed.deserialize(name)).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, M::Error> {
        self.map.next_value_seed(seed)
    }
}
