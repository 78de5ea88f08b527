//! Text for a read that isn't stale but shows another anomaly.

use super::Texts;
use crate::check::findings::Finding;

/// Returns the name of a read's anomaly and a short form of it, such as "Back in time" and "Older".
const fn names(finding: &Finding) -> [&'static str; 2] {
    match finding {
        Finding::BackwardRead { .. } => ["Back in time", "Older"],
        Finding::ReturnedKey { .. } => ["Deleted, but back", "Came back"],
        _ => ["Not linearizable", "Out of order"],
    }
}

/// Returns the names of a read's anomaly, such as "Back in time", longest first. They're shown on a request's bar or in the
/// middle of the ring.
pub(crate) fn result(finding: &Finding) -> Texts {
    names(finding).map(str::to_owned).into()
}

/// Returns the text that a client's card shows for a read's anomaly, in several wordings, longest first.
pub(crate) fn on_card(finding: &Finding) -> Texts {
    names(finding).map(str::to_ascii_lowercase).into()
}

/// Returns the headline for a read that broke a consistency guarantee. It gives the verdict and its reason, and then the
/// read's usual headline `text`.
pub(crate) fn headline(finding: &Finding, client: &str, text: &str) -> String {
    let reason = match finding {
        Finding::BackwardRead { .. } => format!("{client} had already read a newer value"),
        Finding::ReturnedKey { .. } => format!("{client} got a value that was gone"),
        _ => format!("no single machine would give {client} this answer"),
    };
    format!("{}: {reason}. {text}", names(finding)[0])
}
