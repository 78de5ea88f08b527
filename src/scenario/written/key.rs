//! Deserializes object keys, which are either leniently matched field names or map keys.

use super::super::place::Place;
use super::super::words::field_name;
use super::{ReadError, is_data};
use crate::sim::names::composed;
use serde::de::{Deserializer, Visitor};
use serde::forward_to_deserialize_any;

/// A key of the object at `place`.
pub(super) struct WrittenKey<'k, 'p> {
    pub name: &'k str,
    pub place: &'k Place<'p>,
    pub is_strict: bool,
}

impl<'de> Deserializer<'de> for WrittenKey<'_, '_> {
    type Error = ReadError;

    /// Reads a user-defined map key.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match is_data(self.place) {
            true => visitor.visit_str(self.name),
            false => visitor.visit_str(&composed(self.name)),
        }
    }

    /// Reads a struct field name.
    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.is_strict {
            true => visitor.visit_str(self.name),
            false => visitor.visit_str(&field_name(self.name)),
        }
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map struct enum ignored_any
    }
}
