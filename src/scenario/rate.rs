//! Parses and formats the rate at which a clock drifts.

use super::duration::{read_signed_us, read_us, write_us};
use super::kinds::{self, FromJson};
use super::words::{is_grouped, seen};
use crate::dynamo::wall_clock::{DAY_US, RATE_MAX, whole_ppm};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Serialize, Serializer};
use std::borrow::Cow;

/// How fast a clock gains time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DriftRate {
    /// The microseconds that the clock gains a day. Negative if it loses time.
    pub us_per_day: i64,
}

impl DriftRate {
    /// Parses a rate such as "4 s a day", "-1ms/min" or "50 ppm". Returns `None` unless it's a whole number of microseconds
    /// a day, and at most `RATE_MAX` in either direction.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let text = seen(text).to_lowercase();
        let in_ppm = text.strip_suffix("ppm").or(text.strip_suffix("parts per million"));
        let (gained_us, during_us) = match in_ppm {
            // A million seconds make each part a second, which leaves room for decimals.
            Some(parts) if parts.contains(char::is_alphabetic) => return None,
            Some(parts) => (read_signed_us(&format!("{parts} s"))?, 1_000_000_000_000),
            None if text.trim() == "0" => (0, 1),
            None => {
                let (length, unit) = ["/", " a ", " an ", " per ", " every ", " each "]
                    .iter()
                    .find_map(|it| text.split_once(it))?;
                let unit = unit.trim();
                let count = if unit.starts_with(char::is_alphabetic) { "1" } else { "" };
                (read_signed_us(length)?, read_us(&format!("{count}{unit}"))?)
            }
        };
        let (daily, during_us) =
            (i128::from(gained_us) * i128::from(DAY_US), i128::from(during_us));
        let us_per_day = i64::try_from(daily.checked_div(during_us)?).ok()?;
        let is_exact = daily % during_us == 0 && !is_grouped(&text);
        (is_exact && (-RATE_MAX..=RATE_MAX).contains(&us_per_day)).then_some(Self { us_per_day })
    }
}

impl<'de> FromJson<'de> for DriftRate {
    const EXPECTED: &'static str =
        "a rate such as \"4s/day\", \"-4s/day\" or \"50ppm\", of at most 12 hours a day";

    fn from_text(text: &str) -> Option<Self> {
        Self::read(text)
    }
}

kinds::deserialize!(DriftRate);

impl Serialize for DriftRate {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let sign = if self.us_per_day < 0 { "-" } else { "" };
        serializer.serialize_str(&match whole_ppm(self.us_per_day) {
            Some(parts) => format!("{sign}{parts}ppm"),
            None => format!("{sign}{}/day", write_us(self.us_per_day.unsigned_abs())),
        })
    }
}

impl JsonSchema for DriftRate {
    fn schema_name() -> Cow<'static, str> {
        "DriftRate".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "pattern": "^-?[0-9]+(ppm|(us|ms|s|m|h)/day)$"})
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::wall_clock::PPM;

    #[test]
    fn both_notations_are_exact() {
        for (text, us_per_day) in [
            ("4 s a day", 4_000_000),
            ("-4s/day", -4_000_000),
            ("1 ms per minute", 1_440_000),
            ("1 s every 2 days", 500_000),
            ("50 ppm", 50 * PPM),
            ("0.5PPM", PPM / 2),
            ("12h/day", RATE_MAX),
            ("0", 0),
        ] {
            let rate = DriftRate { us_per_day };
            assert_eq!(DriftRate::read(text), Some(rate), "{text}");
            let saved = serde_json::to_value(rate).unwrap();
            assert_eq!(DriftRate::read(saved.as_str().unwrap()), Some(rate), "{saved}");
        }
        for text in
            ["", "4 s", "4/day", "ppm", "4 s a", "13h/day", "1 us a week", "1 s/0", "5 ms ppm"]
        {
            assert_eq!(DriftRate::read(text), None, "{text}");
        }
    }
}
