//! Text for the picture of a seat booking.

use crate::dynamo::message::Outcome;

pub(crate) const FREE: &str = "free";
pub(crate) const SWITCH: &str = "Put only if free";
pub(crate) const OPEN: &str = "?";
pub(crate) const OVERWRITTEN: [&str; 2] = ["saved, then overwritten", "overwritten"];

/// Returns a seat's name, such as "seat:12". It's also the seat's key, exactly as the user has to type it.
pub(crate) fn name(number: &str) -> String {
    format!("seat:{number}")
}

pub(crate) fn request(client: &str, is_read: bool, has_condition: bool) -> String {
    match (is_read, has_condition) {
        (true, _) => format!("{client} looks"),
        (false, true) => format!("{client} books, only if free"),
        (false, false) => format!("{client} books"),
    }
}

pub(crate) fn cancels(client: &str) -> String {
    format!("{client} frees it")
}

/// Describes the result of a request in the seat-booking example. `holder` is who has the seat according to the reply, or
/// `None` if it's free.
pub(crate) fn result(outcome: Outcome, is_read: bool, holder: Option<&str>) -> String {
    let state = holder.map_or_else(|| "it's free".to_owned(), |holder| format!("{holder} has it"));
    match outcome {
        Outcome::Ok if is_read => state,
        Outcome::Ok => "saved".to_owned(),
        Outcome::Refused => format!("not saved: {state}"),
        Outcome::Unknown => "no answer".to_owned(),
        Outcome::Unavailable | Outcome::NotLeader => "refused".to_owned(),
    }
}

pub(crate) fn hidden(count: usize) -> String {
    format!("{count} earlier hidden")
}
