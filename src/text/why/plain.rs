//! An explanation as plain text, for the terminal and for other programs.

use super::{Wording, time};
use crate::check::why::Inquiry;
use std::fmt;

pub(crate) fn step(number: u8, text: &str, at: &str, is_background: bool) -> String {
    format!("  {number}. {text} ({at}{})", if is_background { ", background" } else { "" })
}

/// Writes the question, its short answer, the key's replicas and the numbered steps, one to a line. An unfinished
/// inquiry has only its question.
impl fmt::Display for Inquiry {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = Wording::new(self.world(), self.ledger());
        formatter.write_str(&words.asked(self))?;
        if let Some(lead) = words.lead(self) {
            write!(formatter, "\n  {lead}")?;
        }
        if let Some(setting) = self.setting() {
            write!(formatter, "\n  {}", words.setting(&setting))?;
        }
        for (number, it) in (1..).zip(self.steps().into_iter().flatten()) {
            let line =
                step(number, &words.step(it), &time(it.at, it.is_lasting()), it.is_background());
            write!(formatter, "\n{line}")?;
        }
        Ok(())
    }
}
