//! Reads values that a file can write in several ways, such as a number or a word. The kind of JSON decides
//! how to read on, so that an error inside keeps its place. Other spellings are tried last (see `words`).

use super::words::{Number, known_word, number, truth};
use serde::de::value::SeqAccessDeserializer;
use serde::de::{Deserializer, Error, MapAccess, SeqAccess, Unexpected, Visitor};
use std::fmt;
use std::marker::PhantomData;

/// A type that is read from values of several kinds. A kind that it does not name is refused.
pub(super) trait OfKinds<'de>: Sized {
    /// What may stand there, for the sentence that refuses all else.
    const EXPECTED: &'static str;
    /// The words allowed there, to match them in other spellings.
    const WORDS: &'static [&'static str] = &[];

    /// From true or false.
    fn from_bool(_: bool) -> Option<Self> {
        None
    }

    /// From a whole number.
    fn from_number(_: u64) -> Option<Self> {
        None
    }

    /// From a number with a fraction.
    fn from_fraction(_: f64) -> Option<Self> {
        None
    }

    /// From a text.
    fn from_text(_: &str) -> Option<Self> {
        None
    }

    /// From a text, or the text of a number, in a spelling that the schema doesn't have.
    fn from_spelling(_: &str) -> Option<Self> {
        None
    }

    /// From a list.
    fn from_list<D: Deserializer<'de>>(_: D) -> Option<Result<Self, D::Error>> {
        None
    }

    /// From an object.
    fn from_object<M: MapAccess<'de>>(_: M) -> Option<Result<Self, M::Error>> {
        None
    }
}

/// Reads a value by its kind.
pub(super) fn read<'de, T: OfKinds<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    let is_strict = !deserializer.is_human_readable();
    deserializer.deserialize_any(KindVisitor { is_strict, kind: PhantomData })
}

/// Implements `Deserialize` by [`OfKinds`]. The orphan rule forbids one implementation for all.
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
    /// Accepts only the spelling that the schema describes.
    is_strict: bool,
    kind: PhantomData<T>,
}

impl<'de, T: OfKinds<'de>> KindVisitor<T> {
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

impl<'de, T: OfKinds<'de>> Visitor<'de> for KindVisitor<T> {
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

    fn visit_f64<E: Error>(self, number: f64) -> Result<T, E> {
        // With a point, also where nothing stands behind it.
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
