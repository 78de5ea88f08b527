//! Reads, scales and writes the numbers in a gradebook's cells.

use crate::homework::roster::is_number;

/// A mark or a maximum, in hundredths of a point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
pub(super) struct Points(u64);

impl Points {
    pub fn whole(points: usize) -> Self {
        Self((points as u64).saturating_mul(100))
    }

    /// Reads a number such as "7", "07.50", "7,5" or "1,000.00", rounded to hundredths.
    pub fn read(cell: &str) -> Option<Self> {
        let (whole, fraction) = cell.rsplit_once(['.', ',']).unwrap_or((cell, "0"));
        let whole = whole.replace(if decimal_mark(cell) == Some(',') { '.' } else { ',' }, "");
        if !is_number(&whole) || !is_number(fraction) {
            return None;
        }
        let thousandths: u64 = format!("{whole}{fraction:0<3.3}").parse().ok()?;
        Some(Self(thousandths.saturating_add(5) / 10))
    }

    /// Returns the share `marks / out_of` of these points, rounded to hundredths.
    pub fn share(self, marks: usize, out_of: usize) -> Self {
        let [marks, out_of] = [marks, out_of.max(1)].map(|it| it as u64);
        Self(self.0.saturating_mul(marks).saturating_add(out_of / 2) / out_of)
    }

    /// Writes the number without trailing zeros.
    pub fn text(self, decimal_mark: char) -> String {
        let text = format!("{}{decimal_mark}{:02}", self.0 / 100, self.0 % 100);
        text.trim_end_matches('0').trim_end_matches(decimal_mark).to_owned()
    }
}

/// Returns the point or comma before a number's fraction.
pub(super) fn decimal_mark(number: &str) -> Option<char> {
    number.chars().rfind(|it| matches!(it, '.' | ','))
}
