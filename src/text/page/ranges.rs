//! Positions and ranges on a ring.

/// The most digits that a shortened number shows in full.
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
