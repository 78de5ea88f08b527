//! The words of `quorumscope why`.

pub(crate) use super::plain::step;
use crate::text::log::list;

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

/// The most ids that an error lists.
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
