//! Compares actual and expected values.

use super::Finding;
use crate::scenario::format::Amount;
use crate::scenario::json::unwritten;
use serde::Serialize;
use serde_json::ser::{Formatter, Serializer};
use std::io;

/// Builds a [`Finding`] field by field.
#[derive(Default)]
pub(super) struct FieldComparison {
    differs: bool,
    is_undecided: bool,
    fields: Vec<String>,
}

impl FieldComparison {
    /// Compares a field if it has an expected value.
    pub fn of<T: Serialize + PartialEq>(&mut self, name: &str, found: &T, expected: Option<&T>) {
        if let Some(expected) = expected {
            self.field(name, found == expected, found, expected);
        }
    }

    /// Compares a count if it has an expected value.
    pub fn amount(&mut self, name: &str, found: u64, expected: Option<Amount>) {
        if let Some(expected) = expected {
            self.field(name, expected.includes(found), &found, &expected);
        }
    }

    /// Records a field that the caller has already compared.
    pub fn field<F: Serialize, E: Serialize>(
        &mut self,
        name: &str,
        fits: bool,
        found: &F,
        expected: &E,
    ) {
        let found = json(found);
        if fits {
            self.fields.push(format!("{name}: {found}"));
        } else {
            self.differs = true;
            self.fields.push(format!("{name}: {found}, expected {}", json(expected)));
        }
    }

    /// Records whether one part of the expectation `held`, with `found` as its message.
    pub fn part(&mut self, held: bool, found: String) {
        self.differs |= !held;
        self.fields.push(found);
    }

    /// Records whether a list of expectations held, and includes the details of each item for which `is_reported` returns
    /// true.
    pub fn parts(
        &mut self,
        held: bool,
        list: &str,
        items: Vec<Finding>,
        is_reported: impl Fn(&Finding) -> bool,
    ) {
        self.differs |= !held;
        let items = items.into_iter().enumerate().filter(|(_, item)| is_reported(item));
        self.fields.extend(items.map(|(at, item)| format!("{list}[{at}]: {}", item.found)));
    }

    /// Sets whether a failure counts as inconclusive.
    pub fn leave_undecided(&mut self, is_undecided: bool) {
        self.is_undecided = is_undecided;
    }

    /// Fails the comparison with a reason.
    pub fn fail(&mut self, why: &str) {
        self.differs = true;
        self.fields.push(why.to_owned());
    }

    pub fn finding(self) -> Finding {
        let Self { differs, is_undecided, fields } = self;
        Finding { held: !differs, found: fields.join("; "), is_undecided: differs && is_undecided }
    }
}

/// Formats a value as JSON with spaces after commas and colons, and without exponents.
fn json<T: Serialize>(value: &T) -> String {
    let mut written = Vec::new();
    match value.serialize(&mut Serializer::with_formatter(&mut written, Blanks)) {
        Ok(()) => String::from_utf8_lossy(&written).into_owned(),
        Err(error) => unwritten(&error).to_string(),
    }
}

struct Blanks;

impl Formatter for Blanks {
    fn write_f64<W: ?Sized + io::Write>(&mut self, out: &mut W, value: f64) -> io::Result<()> {
        write!(out, "{value}")
    }

    fn begin_array_value<W: ?Sized + io::Write>(
        &mut self,
        out: &mut W,
        first: bool,
    ) -> io::Result<()> {
        out.write_all(if first { b"" } else { b", " })
    }

    fn begin_object_key<W: ?Sized + io::Write>(
        &mut self,
        out: &mut W,
        first: bool,
    ) -> io::Result<()> {
        out.write_all(if first { b"" } else { b", " })
    }

    fn begin_object_value<W: ?Sized + io::Write>(&mut self, out: &mut W) -> io::Result<()> {
        out.write_all(b": ")
    }
}
