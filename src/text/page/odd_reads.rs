//! Text for a read that isn't stale but shows another anomaly.

use super::Texts;
use crate::check::findings::Finding;

/// Returns the verdict's name, and a short form.
const fn names(finding: &Finding) -> [&'static str; 2] {
    match finding {
        Finding::BackwardRead { .. } => ["Back in time", "Older"],
        Finding::ReturnedKey { .. } => ["Deleted, but back", "Came back"],
        _ => ["Not linearizable", "Out of order"],
    }
}

/// Returns the read's result for a bar or the hub, longest first.
pub(crate) fn result(finding: &Finding) -> Texts {
    names(finding).map(str::to_owned).into()
}

/// Returns the read's result for its client's card, longest first.
pub(crate) fn on_card(finding: &Finding) -> Texts {
    names(finding).map(str::to_ascii_lowercase).into()
}

/// Puts the verdict in front of the read's headline.
pub(crate) fn headline(finding: &Finding, client: &str, text: &str) -> String {
    let reason = match finding {
        Finding::BackwardRead { .. } => format!("{client} had already read a newer value"),
        Finding::ReturnedKey { .. } => format!("{client} got a value that was gone"),
        _ => format!("no single machine would give {client} this answer"),
    };
    format!("{}: {reason}. {text}", names(finding)[0])
}
