//! Quorum sizes: a number, or a level such as `quorum` that depends on N. The type of each field determines
//! which levels it accepts.

use crate::dynamo::quorum::level::Level;
use crate::limits::REPLICAS_MAX;
use crate::scenario::kinds::{self, FromJson};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::marker::PhantomData;

/// A kind of count in scenario files, such as R or W, and the values that it accepts.
pub trait CountWords {
    /// The type's name in the schema.
    const NAME: &'static str;
    const WORDS: &'static [&'static str];
    const LEAST: u8;
    /// Describes the accepted values in error messages.
    const EXPECTED: &'static str;
}

/// Marks a count as R, the number of replies that a get waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replies;

/// Marks a count as W, the number of acknowledgments that a put waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acknowledgements;

/// Marks a count as PR, PW or DW: how many of the answers must come from primaries, or be durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Among;

impl CountWords for Replies {
    const NAME: &'static str = "ReadCount";
    const WORDS: &'static [&'static str] = &[
        "one",
        "two",
        "three",
        "quorum",
        "all",
        "leader",
        "local_one",
        "local_quorum",
        "each_quorum",
    ];
    const LEAST: u8 = 1;
    const EXPECTED: &'static str = "a number, or \"one\", \"two\", \"three\", \"quorum\", \"all\", \"leader\", \
         \"local_one\", \"local_quorum\" or \"each_quorum\"";
}

impl CountWords for Acknowledgements {
    const NAME: &'static str = "WriteCount";
    const WORDS: &'static [&'static str] = &[
        "one",
        "two",
        "three",
        "quorum",
        "all",
        "any",
        "local_one",
        "local_quorum",
        "each_quorum",
    ];
    const LEAST: u8 = 1;
    const EXPECTED: &'static str = "a number, or \"one\", \"two\", \"three\", \"quorum\", \"all\", \"any\", \
         \"local_one\", \"local_quorum\" or \"each_quorum\"";
}

impl CountWords for Among {
    const NAME: &'static str = "AmongCount";
    const WORDS: &'static [&'static str] = &["one", "two", "three", "quorum", "all"];
    const LEAST: u8 = 0;
    const EXPECTED: &'static str =
        "a number, or \"one\", \"two\", \"three\", \"quorum\" or \"all\"";
}

/// The number of answers that a request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Count<K> {
    pub level: Level,
    kind: PhantomData<K>,
}

/// A request's R: how many replies a read waits for.
pub type ReadCount = Count<Replies>;

/// A request's W: how many acknowledgments a write waits for.
pub type WriteCount = Count<Acknowledgements>;

/// A request's PR, PW or DW: how many of its answers must come from primaries, or be durable.
pub type AmongCount = Count<Among>;

impl<K> Count<K> {
    pub(crate) const fn of(level: Level) -> Self {
        Self { level, kind: PhantomData }
    }
}

impl<K: CountWords> Serialize for Count<K> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.level.word() {
            Some(word) => serializer.serialize_str(word),
            None => serializer.serialize_u8(self.level.of(0)),
        }
    }
}

impl<'de, K: CountWords> FromJson<'de> for Count<K> {
    const EXPECTED: &'static str = K::EXPECTED;
    const WORDS: &'static [&'static str] = K::WORDS;

    fn from_number(count: u64) -> Option<Self> {
        u8::try_from(count).ok().map(|count| Self::of(Level::Count(count)))
    }

    fn from_text(word: &str) -> Option<Self> {
        let level = Level::named(word).filter(|_| K::WORDS.contains(&word));
        level.map(Self::of)
    }
}

impl<'de, K: CountWords> Deserialize<'de> for Count<K> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        kinds::read(deserializer)
    }
}

impl<K: CountWords> JsonSchema for Count<K> {
    fn schema_name() -> Cow<'static, str> {
        K::NAME.into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"anyOf": [
            {"type": "integer", "minimum": K::LEAST, "maximum": REPLICAS_MAX},
            {"type": "string", "enum": K::WORDS},
        ]})
    }
}
