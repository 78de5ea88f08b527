//! The words of `quorumscope why`, and an explanation as text for other programs.

use super::{Wording, time};
use crate::check::why::Inquiry;
use crate::text::log::list;
use std::fmt;

pub(crate) const ABOUT: &str = "Explain a run's last headline, as Why? does in the browser";
pub(crate) const AT: &str =
    "Explain the run at this simulated time, such as 120ms, instead of its end";
pub(crate) const OP: &str =
    "Explain the request with this id; one without an id is o0, o1 and so on";
pub(crate) const JSON: &str = "Print the explanation as one JSON object";
pub(crate) const NOTHING_TO_EXPLAIN: &str = "There's nothing to explain: no request has ended yet.";
pub(crate) const ONLY_NAMED_CLIENTS: &str = "This command explains only named clients' requests, \
    and none has ended. To ask about a visit, open the run in the page.";
pub(crate) const LAST_REQUEST: &str =
    "That needs no explanation. The last request ended like this:";

/// The error lists this many ids.
const IDS_MAX: usize = 12;

pub(crate) fn no_request(id: &str, known: &[String]) -> String {
    match known {
        [] => {
            format!("there's no request \"{id}\", because the run has no requests; leave out --op")
        }
        _ => {
            let last = &known[known.len().saturating_sub(IDS_MAX)..];
            let which = if last.len() < known.len() { "last requests" } else { "requests" };
            format!("there's no request \"{id}\"; the run's {which} are {}", list(last))
        }
    }
}

pub(crate) fn not_yet(id: &str, at: &str) -> String {
    format!("\"{id}\" only starts at {at}; pass a later time to --at, or leave it out")
}

pub(crate) fn step(number: u8, text: &str, at: &str, is_background: bool) -> String {
    format!("  {number}. {text} ({at}{})", if is_background { ", background" } else { "" })
}

/// Writes the question, its short answer, the key's replicas and the numbered steps, one to a line. An unfinished
/// inquiry has only its question.
impl fmt::Display for Inquiry {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = Wording { names: self.world().names(), ledger: self.ledger() };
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
