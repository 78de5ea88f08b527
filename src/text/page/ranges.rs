//! Positions and ranges on a ring.

use crate::dynamo::policy::Boundary;
use crate::dynamo::ring::ranges::Range;
use crate::text::log::list;
use std::cmp::Ordering;

/// A ring position with at most this many digits is shown in full, even where longer numbers are shortened.
const DIGITS_MAX: usize = 6;

/// Formats a position with a real minus sign.
pub(crate) fn number(number: i64) -> String {
    number.to_string().replace('-', "\u{2212}")
}

/// Formats a position, cutting a long one to its first `kept` digits, as in "−9.22e18".
pub(crate) fn short_number(value: i64, kept: usize) -> String {
    let digits = value.unsigned_abs().to_string();
    if digits.len() <= DIGITS_MAX {
        return number(value);
    }
    let sign = if value < 0 { "\u{2212}" } else { "" };
    format!("{sign}{}.{}e{}", &digits[..1], &digits[1..kept], digits.len() - 1)
}

pub(crate) fn key_at(key: &str, position: i64) -> String {
    format!("{key} at {}", short_number(position, 3))
}

#[cfg(target_arch = "wasm32")]
pub(crate) const FIRST_REPLICA_FOR: &str = "first replica for";
#[cfg(target_arch = "wasm32")]
pub(crate) const NO_RANGE: &str = "no range";

/// Formats a range as "(a, b]" or "[a, b)". The square bracket marks the end that the range includes.
fn interval<T>(range: Range<T>, boundary: Boundary, write: impl Fn(T) -> String) -> String {
    // A no-break space keeps a range on one line.
    let ends = format!("{},\u{a0}{}", write(range.start), write(range.end));
    match boundary {
        Boundary::Own => format!("({ends}]"),
        Boundary::Next => format!("[{ends})"),
    }
}

/// Formats a range of the ring for a node's panel, and says if it wraps around or is the whole ring.
pub(crate) fn owned<T: Ord + Copy>(
    range: Range<T>,
    boundary: Boundary,
    write: impl Fn(T) -> String,
) -> String {
    let ends = interval(range, boundary, write).replace('\u{a0}', " ");
    match range.start.cmp(&range.end) {
        Ordering::Less => ends,
        Ordering::Equal => "the whole ring".to_owned(),
        Ordering::Greater => format!("{ends} wraps around"),
    }
}

pub(crate) fn range_count(count: usize) -> String {
    format!("{count} ranges")
}

pub(crate) fn and_more(count: usize) -> String {
    format!("and {count} more")
}

/// A range of the ring that is handed over: its first replica changes from one node to another.
pub(crate) struct Handed<'a> {
    pub range: Range<i64>,
    pub from: &'a str,
    pub to: &'a str,
}

#[derive(Clone, Copy)]
pub(crate) enum Length {
    /// For the log, with exact numbers.
    Full,
    Brief,
}

/// The most ranges that a headline lists.
const HEADLINE_MAX: usize = 3;
/// The most ranges that a line of the log lists.
const LOG_MAX: usize = 32;

/// Describes which nodes hand which ring ranges to which others. `all` must not be empty.
pub(crate) fn handovers(all: &[Handed<'_>], boundary: Boundary, length: Length) -> String {
    let (most, write): (usize, fn(i64) -> String) = match length {
        Length::Full => (LOG_MAX, number),
        Length::Brief => (HEADLINE_MAX, |value| short_number(value, 3)),
    };
    let has_one_taker = all.iter().all(|one| one.to == all[0].to);
    let has_one_giver = all.iter().all(|one| one.from == all[0].from);
    let part = |(at, Handed { range, from, to }): (usize, &Handed<'_>)| {
        let range = interval(*range, boundary, write);
        match (has_one_taker, has_one_giver, at) {
            (true, _, 1..) => format!("{range} from {from}"),
            (false, true, 0) => format!("{from} hands {range} to {to}"),
            (false, true, 1..) => format!("{range} to {to}"),
            _ => format!("{to} takes {range} from {from}"),
        }
    };
    let mut parts: Vec<String> = all.iter().take(most).enumerate().map(part).collect();
    parts.extend((all.len() > most).then(|| format!("{} more", all.len() - most)));
    format!("{}. This counts first replicas only.", list(&parts))
}
