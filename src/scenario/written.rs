//! A serde deserializer that tracks the location of errors. It accepts other spellings (see `words`), except
//! in strict mode. Unlike serde_json, it rejects a list for a struct and an object for a keyword.

use super::document::{fields, items};
use super::place::{Path, Place, Segment};
use super::words::{Number, field_name, is_grouped, is_one_name, known_word, number, truth};
use crate::checked::ExpectOrDefault;
use crate::sim::names::{composed, is_direction_control, without_overrides};
use serde::de::value::StrDeserializer;
use serde::de::{
    DeserializeSeed, Deserializer, Error, Expected, IntoDeserializer, MapAccess, SeqAccess,
    Unexpected, Visitor,
};
use serde::forward_to_deserialize_any;
use serde_json::Value;
use std::fmt;

/// A raw JSON value and its location in the file.
#[derive(Clone, Copy)]
pub(super) struct WrittenValue<'a, 'p> {
    pub text: &'a str,
    pub place: Place<'p>,
    /// Whether to accept only the spelling that the schema describes.
    pub is_strict: bool,
}

/// The unparsed JSON of a file that is embedded in another file. [`WrittenValue`] recognizes this type by its name.
#[derive(serde::Deserialize)]
pub(crate) struct EmbeddedFile(pub String);

/// Fields that hold stored data. They aren't normalized, because their bytes affect the run's fingerprint.
const DATA: [&str; 5] = ["value", "values", "cells", "initial", "answer"];

/// The fields in which "off" is read as null. Durations and limits aren't listed, because for them "off" could also mean
/// zero.
const SWITCHES: [&str; 2] = ["gossip", "anti_entropy"];
const NOTHING: [&str; 4] = ["none", "never", "disabled", "null"];

/// Returns true if `place` is inside a field that holds stored data.
fn is_data(place: &Place<'_>) -> bool {
    match place {
        Place::Root => false,
        Place::Field(parent, name) => DATA.contains(name) || is_data(parent),
        Place::Item(parent, _) => is_data(parent),
    }
}

/// A deserialization error and its location.
#[derive(Debug)]
pub(super) struct ReadError {
    reason: Reason,
    /// `None` until the error propagates through the deserializer, which knows the location.
    place: Option<Path>,
}

#[derive(Debug)]
pub(super) enum Reason {
    /// A description of the expected value.
    Expected(String),
    /// A description of the expected value, in a case where the author probably meant null.
    ExpectedOrNull(String),
    /// The unknown field and the valid ones.
    UnknownField(String, Vec<&'static str>),
    /// The unknown keyword and the valid ones.
    UnknownWord(String, Vec<&'static str>),
    MissingField(&'static str),
    /// A custom message.
    Sentence(String),
}

impl ReadError {
    pub fn into_parts(self) -> (Reason, Path) {
        (self.reason, self.place.unwrap_or_default())
    }

    fn new(reason: Reason) -> Self {
        Self { reason, place: None }
    }

    fn within(mut self, place: &Place<'_>) -> Self {
        self.place.get_or_insert_with(|| place.path());
        self
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:?}", self.reason)
    }
}

impl std::error::Error for ReadError {}

impl Error for ReadError {
    fn custom<T: fmt::Display>(sentence: T) -> Self {
        Self::new(Reason::Sentence(sentence.to_string()))
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::new(Reason::Expected(expected.to_string()))
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::new(Reason::Expected(expected.to_string()))
    }

    fn invalid_length(_: usize, expected: &dyn Expected) -> Self {
        Self::new(Reason::Expected(expected.to_string()))
    }

    fn unknown_field(name: &str, known: &'static [&'static str]) -> Self {
        Self::new(Reason::UnknownField(name.to_owned(), known.to_vec()))
    }

    fn unknown_variant(name: &str, known: &'static [&'static str]) -> Self {
        Self::new(Reason::UnknownWord(name.to_owned(), known.to_vec()))
    }

    fn missing_field(name: &'static str) -> Self {
        Self::new(Reason::MissingField(name))
    }

    fn duplicate_field(name: &'static str) -> Self {
        let sentence =
            format!("the field \"{name}\" appears twice with different spellings; remove one");
        Self::new(Reason::Sentence(sentence))
    }
}

/// A value parsed one level deep. Its children are still raw JSON.
enum Opened<'a> {
    Scalar(Value),
    List(Vec<&'a str>),
    Object(Vec<(String, &'a str)>),
}

impl<'a> WrittenValue<'a, '_> {
    fn open(self) -> Opened<'a> {
        if let Some(items) = items(self.text) {
            return Opened::List(items);
        }
        match fields(self.text) {
            Some(fields) => Opened::Object(fields),
            // The document was already validated as JSON.
            None => Opened::Scalar(match serde_json::from_str(self.text).unwrap_or_default() {
                Value::String(text)
                    if text.contains(is_direction_control) && !is_prose(&self.place) =>
                {
                    Value::String(without_overrides(&text))
                }
                other => other,
            }),
        }
    }

    fn visit<'de, V: Visitor<'de>>(
        self,
        opened: Opened<'a>,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        let Self { place, is_strict, .. } = self;
        let visited = match opened {
            Opened::Scalar(Value::Bool(given)) => visitor.visit_bool(given),
            Opened::Scalar(Value::String(text)) if text.is_ascii() || is_data(&place) => {
                visitor.visit_string(text)
            }
            Opened::Scalar(Value::String(text)) => visitor.visit_str(&composed(&text)),
            Opened::Scalar(Value::Number(number)) => {
                match (number.as_u64(), number.as_i64(), number.as_f64()) {
                    (Some(number), _, _) => visitor.visit_u64(number),
                    (_, Some(number), _) => visitor.visit_i64(number),
                    (_, _, number) => visitor.visit_f64(number.expect_or_default()),
                }
            }
            Opened::Scalar(_) => visitor.visit_unit(),
            Opened::List(items) => {
                visitor.visit_seq(Items { items: items.into_iter().enumerate(), place, is_strict })
            }
            Opened::Object(fields) => visitor.visit_map(Fields {
                fields: fields.into_iter(),
                next: None,
                place,
                is_strict,
            }),
        };
        visited.map_err(|error| error.within(&place))
    }

    /// Reads an integer, such as `6`, `"6"` or `6.0`.
    fn visit_whole<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let opened = self.open();
        let written = match &opened {
            _ if self.is_strict => None,
            Opened::Scalar(Value::String(text)) => number(text),
            Opened::Scalar(Value::Number(_)) => number(self.text),
            _ => None,
        };
        let Some(Number::Whole(number)) = written else { return self.visit(opened, visitor) };
        let visited = match (u64::try_from(number), i64::try_from(number)) {
            (Ok(number), _) => visitor.visit_u64(number),
            (_, Ok(number)) => visitor.visit_i64(number),
            _ => return self.visit(opened, visitor),
        };
        visited.map_err(|error: ReadError| error.within(&self.place))
    }

    /// Reads a string. Also accepts a number, keeping its digits as typed.
    fn visit_text<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.open() {
            Opened::Scalar(Value::Number(_)) if !self.is_strict => {
                visitor.visit_str(self.text).map_err(|error: ReadError| error.within(&self.place))
            }
            opened => self.visit(opened, visitor),
        }
    }

    fn refuse<T>(self, expected: &dyn Expected) -> Result<T, ReadError> {
        Err(ReadError::new(Reason::Expected(expected.to_string())).within(&self.place))
    }
}

/// Forwards several `Deserializer` methods to one method of `WrittenValue`.
macro_rules! deserialize_by {
    ($($read:ident: $($method:ident)+;)+) => {
        $($(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
            self.$read(visitor)
        })+)+
    };
}

impl<'de> Deserializer<'de> for WrittenValue<'_, '_> {
    type Error = ReadError;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.visit(self.open(), visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let word = self.text.trim_matches('"');
        let means_off = truth(word) == Some(false) || known_word(word, &NOTHING).is_some();
        let is_switch =
            matches!(self.place, Place::Field(_, name) if known_word(name, &SWITCHES).is_some());
        match self.text {
            "null" => visitor.visit_none(),
            _ if means_off && is_switch && !self.is_strict => visitor.visit_none(),
            _ if means_off => visitor.visit_some(self).map_err(|error| match error.reason {
                Reason::Expected(what) => {
                    ReadError { reason: Reason::ExpectedOrNull(what), ..error }
                }
                _ => error,
            }),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        if name == "EmbeddedFile" {
            return visitor.visit_newtype_struct(StrDeserializer::new(self.text));
        }
        visitor.visit_newtype_struct(self)
    }

    /// Returns true if the types in `scenario::kinds` may parse this value leniently. It reuses serde's "human readable"
    /// flag for that purpose. Always false for a number like `1.500`, which could be 1.5 or 1500.
    fn is_human_readable(&self) -> bool {
        !self.is_strict && !is_grouped(self.text)
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.open() {
            Opened::Scalar(Value::String(word)) if !self.is_strict => match truth(&word) {
                Some(given) => visitor.visit_bool(given),
                None => self.refuse(&visitor),
            },
            opened => self.visit(opened, visitor),
        }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let opened = self.open();
        let is_one = match &opened {
            _ if self.is_strict => false,
            Opened::Scalar(Value::String(name)) => is_one_name(name),
            // `{"node": "A"}` in place of a list of names gets a dedicated error message.
            Opened::Object(fields) => {
                !fields.is_empty() && !fields.iter().any(|(name, _)| name.starts_with("node"))
            }
            _ => false,
        };
        self.visit(if is_one { Opened::List(vec![self.text]) } else { opened }, visitor)
    }

    fn deserialize_tuple<V: Visitor<'de>>(
        self,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        match self.open() {
            Opened::List(items) if items.len() != length => self.refuse(&visitor),
            opened => self.visit(opened, visitor),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        match self.open() {
            Opened::List(_) => self.refuse(&visitor),
            opened => self.visit(opened, visitor),
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        words: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ReadError> {
        let Opened::Scalar(Value::String(word)) = self.open() else {
            return self.refuse(&Words(words));
        };
        let known = known_word(&word, words).filter(|_| !self.is_strict);
        let word: StrDeserializer<'_, ReadError> = known.unwrap_or(&word).into_deserializer();
        visitor.visit_enum(word).map_err(|error| error.within(&self.place))
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
        visitor.visit_unit()
    }

    deserialize_by! {
        visit_whole: deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8
            deserialize_u16 deserialize_u32 deserialize_u64;
        visit_text: deserialize_str deserialize_string;
    }

    forward_to_deserialize_any! {
        f32 f64 char bytes byte_buf unit unit_struct tuple_struct map identifier
    }
}

struct Items<'p, I> {
    items: I,
    place: Place<'p>,
    is_strict: bool,
}

impl<'a, 'de, I: Iterator<Item = (usize, &'a str)>> SeqAccess<'de> for Items<'_, I> {
    type Error = ReadError;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, ReadError> {
        let Some((at, text)) = self.items.next() else { return Ok(None) };
        let place = self.place.item(at);
        seed.deserialize(WrittenValue { text, place, is_strict: self.is_strict }).map(Some)
    }
}

struct Fields<'a, 'p, I> {
    fields: I,
    /// The field whose name was read, and whose value is next.
    next: Option<(String, &'a str)>,
    place: Place<'p>,
    is_strict: bool,
}

impl<'a, 'de, I: Iterator<Item = (String, &'a str)>> MapAccess<'de> for Fields<'a, '_, I> {
    type Error = ReadError;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, ReadError> {
        self.next = self.fields.next();
        let Some((name, _)) = &self.next else { return Ok(None) };
        let name = &without_overrides(name);
        seed.deserialize(WrittenKey { name, place: &self.place, is_strict: self.is_strict })
            .map(Some)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, ReadError> {
        let (name, text) = self.next.take().expect_or_default();
        let place = self.place.field(&name);
        seed.deserialize(WrittenValue { text, place, is_strict: self.is_strict })
    }
}

/// The accepted keywords, formatted for an error message.
struct Words(&'static [&'static str]);

impl Expected for Words {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<String> = self.0.iter().map(|word| format!("\"{word}\"")).collect();
        match words.as_slice() {
            [one] => formatter.write_str(one),
            words => write!(formatter, "one of {}", words.join(", ")),
        }
    }
}

/// A key of the object at `place`.
struct WrittenKey<'k, 'p> {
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

/// The fields that hold script steps.
const SCRIPTS: [&str; 8] =
    ["script", "setup", "do", "show", "board", "solution", "against", "near_misses"];

/// Returns true if `place` holds an author's prose. The path decides, since a key or a cell may be called `title`.
fn is_prose(place: &Place<'_>) -> bool {
    let names = Vec::from_iter(place.path().0.iter().filter_map(|segment| match segment {
        Segment::Field(name) => Some(field_name(&without_overrides(name)).into_owned()),
        Segment::Item(_) => None,
    }));
    match Vec::from_iter(names.iter().map(String::as_str))[..] {
        ["title" | "about" | "caption" | "comment"]
        | ["lines", "text"]
        | ["lecture", "title" | "question" | "note"]
        | ["lesson", "question" | "point" | "table"]
        | ["lesson", "recap", "title" | "lines"]
        | ["lesson", "steps", "comment" | "say" | "ask" | "you" | "note" | "hint"]
        | ["lesson", "steps", "stop", "say"]
        | ["lesson", "steps", "others", "because"]
        | ["lesson", "steps" | "puzzle", "after" | "fixed_seed"]
        | ["lesson", "puzzle", "goal" | "tests" | "not_yet" | "hints"]
        | ["lesson", "puzzle", "mistakes", "say"] => true,
        [.., script, "comment"] => SCRIPTS.contains(&script),
        _ => false,
    }
}
