//! Parses a file as JSON, rejects duplicate fields, and finds the line and column of each value.

mod encoding;
mod syntax;
mod tidy;

pub use encoding::text_of;
pub(crate) use encoding::{Decoded, Encoding, decode};

use super::error::{Problem, ProblemKind};
use super::place::{Path, Segment};
use super::words::field_name;
use crate::checked::ExpectOrDefault;
use crate::limits::{FIELDS_MAX, SCENARIO_BYTES_MAX};
use crate::sim::names::{composed, without_overrides};
use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt;

/// The original text and the JSON derived from it.
pub(super) struct WrittenText<'a> {
    written: &'a str,
    json: Cow<'a, str>,
    /// Pairs of an offset in the JSON and the matching offset in the original text: see [`tidy::Tidied`].
    moved: Vec<(usize, usize)>,
}

/// JSON that can map its values back to positions in the original text.
#[derive(Clone, Copy)]
pub(super) struct Document<'a> {
    text: &'a str,
    source: &'a WrittenText<'a>,
}

impl<'a> WrittenText<'a> {
    /// Parses `written` as JSON. Valid JSON is borrowed unchanged; anything else is repaired first.
    pub fn read(written: &'a str) -> Result<Self, Problem> {
        if written.len() > SCENARIO_BYTES_MAX as usize {
            let sentence =
                format!("the file has {} bytes; the limit is {SCENARIO_BYTES_MAX}", written.len());
            return Err(Problem::new(ProblemKind::Error, Path::default(), sentence));
        }
        Self::read_any_size(written)
    }

    pub fn read_any_size(written: &'a str) -> Result<Self, Problem> {
        let text = Self { written, json: Cow::Borrowed(written), moved: Vec::new() };
        match inspect(written) {
            Ok(()) => return Ok(text),
            Err(Fault::Duplicate(offset, sentence)) => return Err(text.broken(offset, sentence)),
            Err(Fault::Syntax(_)) => {}
        }
        let tidy::Tidied { json, moved } = tidy::tidied(written);
        let text = Self { written, json: Cow::Owned(json), moved };
        match inspect(&text.json) {
            Ok(()) => Ok(text),
            Err(Fault::Duplicate(offset, sentence)) => Err(text.broken(offset, sentence)),
            Err(Fault::Syntax(error)) => {
                let kind = syntax::other_format(written, &text.json);
                let (offset, sentence) =
                    kind.unwrap_or_else(|| syntax::explain(&text.json, &error));
                Err(text.broken(offset, sentence))
            }
        }
    }

    pub fn document(&'a self) -> Document<'a> {
        Document { text: &self.json, source: self }
    }

    pub fn into_json(self) -> Cow<'a, str> {
        self.json
    }

    fn broken(&self, offset: usize, sentence: String) -> Problem {
        Problem::new(ProblemKind::Error, Path::default(), sentence).at(self.position(offset))
    }

    /// Maps an offset in the JSON to a line and column in the original text.
    fn position(&self, offset: usize) -> (usize, usize) {
        let next = self.moved.partition_point(|(json, _)| *json <= offset);
        let (json, written) = match next.checked_sub(1) {
            Some(last) => self.moved[last],
            None => (0, 0),
        };
        let most = self.moved.get(next).map_or(self.written.len(), |(_, written)| *written);
        line_and_column(self.written, (written + offset - json).min(most))
    }
}

/// Why the input isn't valid JSON.
enum Fault {
    /// The offset and error message for a duplicate field.
    Duplicate(usize, String),
    Syntax(serde_json::Error),
}

fn inspect(text: &str) -> Result<(), Fault> {
    let duplicate = Cell::new(None);
    let mut reader = serde_json::Deserializer::from_str(text);
    let read = (&Inspection { duplicate: &duplicate }).deserialize(&mut reader);
    read.and_then(|()| reader.end()).map_err(|error| match duplicate.get() {
        Some(name) => {
            let sentence = format!("duplicate field {name}; remove one");
            Fault::Duplicate(offset_of(text, name), sentence)
        }
        None => Fault::Syntax(error),
    })
}

impl<'a> Document<'a> {
    pub fn text(self) -> &'a str {
        self.text
    }

    /// Returns the raw JSON of a top-level field.
    pub fn field(self, name: &str) -> Option<&'a str> {
        field(self.text, name).map(|(_, value)| value)
    }

    /// Returns the raw JSON at `path`, or at its nearest existing ancestor.
    pub fn find(self, path: &Path) -> &'a str {
        self.walk(path).1
    }

    /// Adds the line and column to a problem.
    pub fn locate(self, problem: Problem) -> Problem {
        if problem.line() > 0 {
            return problem;
        }
        let (name, value) = self.walk(problem.path());
        let part = name.filter(|_| problem.is_about_name()).unwrap_or(value);
        problem.at(self.source.position(offset_of(self.text, part)))
    }

    /// Follows `path` as far as it exists, and returns the raw JSON of the last field name and value that it reached. A
    /// list item and the root have no name.
    fn walk(self, path: &Path) -> (Option<&'a str>, &'a str) {
        let (mut name, mut value) = (None, self.text.trim());
        for segment in &path.0 {
            let next = match segment {
                Segment::Field(name) => field(value, name).map(|(name, value)| (Some(name), value)),
                Segment::Item(at) => match items(value) {
                    Some(items) => items.get(*at).copied().map(|item| (None, item)),
                    // A single value in place of a list.
                    None => (*at == 0).then_some((name, value)),
                },
            };
            match next {
                Some(next) => (name, value) = next,
                None => break,
            }
        }
        (name, value)
    }
}

/// Returns the raw JSON of each item in a list.
pub(super) fn items(text: &str) -> Option<Vec<&str>> {
    let items: Vec<&RawValue> = serde_json::from_str(text).ok()?;
    Some(items.into_iter().map(RawValue::get).collect())
}

/// Returns the name and raw JSON of each field in an object.
pub(super) fn fields(text: &str) -> Option<Vec<(String, &str)>> {
    let Fields(fields) = serde_json::from_str(text).ok()?;
    let decoded = fields.into_iter().map(|(name, value)| {
        let name = serde_json::from_str(name.get()).ok()?;
        Some((name, value.get()))
    });
    decoded.collect()
}

/// Returns a field's quoted name and value as slices of `text`.
fn field<'a>(text: &'a str, wanted: &str) -> Option<(&'a str, &'a str)> {
    let Fields(fields) = serde_json::from_str(text).ok()?;
    let named = |is_it: &dyn Fn(&str) -> bool| {
        let is_it = |name: &RawValue| {
            serde_json::from_str::<String>(name.get()).is_ok_and(|name| is_it(&name))
        };
        fields.iter().find(|(name, _)| is_it(name)).map(|(name, value)| (name.get(), value.get()))
    };
    named(&|name| name == wanted).or_else(|| named(&|name| is_named(name, wanted)))
}

/// Returns true if `name` matches `wanted`, either exactly or after normalization.
pub(super) fn is_named(name: &str, wanted: &str) -> bool {
    name == wanted || field_name(name) == wanted || composed(name) == wanted
}

/// A JSON object's fields in their written order, each as its unparsed name and value.
struct Fields<'a>(Vec<(&'a RawValue, &'a RawValue)>);

impl<'de: 'a, 'a> Deserialize<'de> for Fields<'a> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct FieldsVisitor;
        impl<'de> Visitor<'de> for FieldsVisitor {
            type Value = Fields<'de>;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("an object")
            }

            fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Fields<'de>, M::Error> {
                let mut fields = Vec::new();
                while let Some(field) = map.next_entry()? {
                    fields.push(field);
                }
                Ok(Fields(fields))
            }
        }
        deserializer.deserialize_map(FieldsVisitor)
    }
}

/// Returns the byte offset of `part`, which is a slice of `text`.
fn offset_of(text: &str, part: &str) -> usize {
    (part.as_ptr() as usize).saturating_sub(text.as_ptr() as usize).min(text.len())
}

/// Returns the 1-based line and column (in characters) of `offset`. Lines end with LF, CRLF or CR.
fn line_and_column(text: &str, offset: usize) -> (usize, usize) {
    let before = text.get(..offset).unwrap_or(text);
    let before = before.strip_prefix('\u{feff}').unwrap_or(before);
    let of_windows = before.matches("\r\n").count();
    let line = before.matches(['\r', '\n']).count() - of_windows + 1;
    let column = before.rsplit(['\r', '\n']).next().expect_or_default().chars().count() + 1;
    (line, column)
}

/// A visitor that checks for duplicate fields and oversized objects without building a value.
struct Inspection<'c, 'a> {
    /// The quoted name of the first duplicate field.
    duplicate: &'c Cell<Option<&'a str>>,
}

impl<'de> DeserializeSeed<'de> for &Inspection<'_, 'de> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &Inspection<'_, 'de> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_str<E>(self, _: &str) -> Result<(), E> {
        Ok(())
    }

    fn visit_seq<S: SeqAccess<'de>>(self, mut items: S) -> Result<(), S::Error> {
        while items.next_element_seed(self)?.is_some() {}
        Ok(())
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<(), M::Error> {
        let mut names = BTreeSet::new();
        while let Some(raw) = map.next_key::<&'de RawValue>()? {
            let name: String = serde_json::from_str(raw.get()).map_err(M::Error::custom)?;
            if !names.insert(composed(&without_overrides(&name)).into_owned()) {
                self.duplicate.set(Some(raw.get()));
                return Err(M::Error::custom("duplicate field"));
            }
            if names.len() > FIELDS_MAX as usize {
                let sentence = format!("an object can have at most {FIELDS_MAX} fields");
                return Err(M::Error::custom(sentence));
            }
            map.next_value_seed(self)?;
        }
        Ok(())
    }
}
