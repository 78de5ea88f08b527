//! Reads values that have several forms, such as a number or a keyword. Dispatching on the JSON type
//! preserves the location of nested errors. Other spellings are tried last (see `words`).

use super::words::{Number, known_word, number, truth};
use serde::de::value::SeqAccessDeserializer;
use serde::de::{Deserializer, Error, MapAccess, SeqAccess, Unexpected, Visitor};
use std::fmt;
use std::marker::PhantomData;

/// A type that accepts several JSON types. Each method rejects its input by default.
pub(super) trait FromJson<'de>: Sized {
    /// Describes the accepted values in error messages.
    const EXPECTED: &'static str;
    /// The accepted keywords, used to match other spellings.
    const WORDS: &'static [&'static str] = &[];

    fn from_bool(_: bool) -> Option<Self> {
        None
    }

    fn from_number(_: u64) -> Option<Self> {
        None
    }

    fn from_negative(_: i64) -> Option<Self> {
        None
    }

    fn from_fraction(_: f64) -> Option<Self> {
        None
    }

    fn from_text(_: &str) -> Option<Self> {
        None
    }

    /// Parses a string or number in a nonstandard format that the schema doesn't allow.
    fn from_spelling(_: &str) -> Option<Self> {
        None
    }

    fn from_list<D: Deserializer<'de>>(_: D) -> Option<Result<Self, D::Error>> {
        None
    }

    fn from_object<M: MapAccess<'de>>(_: M) -> Option<Result<Self, M::Error>> {
        None
    }
}

/// Deserializes a value according to its JSON type.
pub(super) fn read<'de, T: FromJson<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    let is_strict = !deserializer.is_human_readable();
    deserializer.deserialize_any(KindVisitor { is_strict, kind: PhantomData })
}

/// Implements `Deserialize` through [`FromJson`]. The orphan rule forbids a blanket implementation.
macro_rules! deserialize {
    ($type:ty) => {
        impl<'de> serde::Deserialize<'de> for $type {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                $crate::scenario::kinds::read(deserializer)
            }
        }
    };
}
pub(super) use deserialize;

struct KindVisitor<T> {
    /// Whether to accept only the spelling that the schema describes.
    is_strict: bool,
    kind: PhantomData<T>,
}

impl<'de, T: FromJson<'de>> KindVisitor<T> {
    fn spelled(&self, text: &str) -> Option<T> {
        if self.is_strict {
            return None;
        }
        let word = known_word(text, T::WORDS).and_then(T::from_text);
        let by_number = || match number(text)? {
            Number::Whole(number) => T::from_number(u64::try_from(number).ok()?),
            Number::Fraction(number) => T::from_fraction(number),
        };
        let by_truth = || truth(text).and_then(T::from_bool);
        word.or_else(by_number).or_else(by_truth).or_else(|| T::from_spelling(text))
    }
}

impl<'de, T: FromJson<'de>> Visitor<'de> for KindVisitor<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(T::EXPECTED)
    }

    fn visit_bool<E: Error>(self, given: bool) -> Result<T, E> {
        T::from_bool(given).ok_or_else(|| E::invalid_value(Unexpected::Bool(given), &self))
    }

    fn visit_u64<E: Error>(self, number: u64) -> Result<T, E> {
        let read = T::from_number(number).or_else(|| self.spelled(&number.to_string()));
        read.ok_or_else(|| E::invalid_value(Unexpected::Unsigned(number), &self))
    }

    fn visit_i64<E: Error>(self, number: i64) -> Result<T, E> {
        T::from_negative(number).ok_or_else(|| E::invalid_type(Unexpected::Signed(number), &self))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<T, E> {
        // `{:?}` keeps the decimal point on whole numbers.
        let read = T::from_fraction(number).or_else(|| self.spelled(&format!("{number:?}")));
        read.ok_or_else(|| E::invalid_value(Unexpected::Float(number), &self))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<T, E> {
        let read = T::from_text(text).or_else(|| self.spelled(text));
        read.ok_or_else(|| E::invalid_value(Unexpected::Str(text), &self))
    }

    fn visit_seq<S: SeqAccess<'de>>(self, items: S) -> Result<T, S::Error> {
        T::from_list(SeqAccessDeserializer::new(items))
            .unwrap_or_else(|| Err(S::Error::invalid_type(Unexpected::Seq, &self)))
    }

    fn visit_map<M: MapAccess<'de>>(self, fields: M) -> Result<T, M::Error> {
        T::from_object(fields)
            .unwrap_or_else(|| Err(M::Error::invalid_type(Unexpected::Map, &self)))
    }
}
