//! Sentences about racks and data centers.

use super::answers::{counted, too_few_answers};
use super::{RequestSubject, Tally, list};
use crate::dynamo::quorum::level::Level;

/// Writes a level as Cassandra does, or as its number.
pub(crate) fn level_name(level: Level) -> String {
    level.word().map_or_else(|| level.of(0).to_string(), str::to_ascii_uppercase)
}

pub(crate) fn counts_only(level: Level, local: &str) -> String {
    format!("{} counts only {local}.", level_name(level))
}

/// Appends a sentence to `text` that says which answers count toward `level`. `local` is the coordinator's data center.
pub(crate) fn with_level(text: &str, level: Level, local: &str) -> String {
    match level {
        Level::LocalOne | Level::LocalQuorum => format!("{text} {}", counts_only(level, local)),
        _ => format!("{text} EACH_QUORUM needs a majority in every data center."),
    }
}

pub(crate) fn sends_across<T: AsRef<str>>(
    node: &str,
    center: &str,
    relay: &str,
    others: &[T],
) -> String {
    format!("{node} sends one copy to {center}, for {relay} to pass on to {}.", list(others))
}

pub(crate) fn passes_on<T: AsRef<str>>(
    relay: &str,
    ask: RequestSubject<'_>,
    others: &[T],
) -> String {
    format!("{relay} passes {} on to {}.", ask.of(), list(others))
}

pub(crate) fn why_across(node: &str, ask: RequestSubject<'_>, relay: &str) -> String {
    format!("{node} coordinates {}. {relay} passes it on inside its own data center.", ask.of())
}

pub(crate) fn why_passed_on(
    relay: &str,
    ask: RequestSubject<'_>,
    coordinator: &str,
    to: &str,
) -> String {
    format!("{relay} passes {} on to {to}, which answers {coordinator} directly.", ask.of())
}

/// Reports a request that fell short in one data center.
pub(crate) fn short_in_center(
    node: &str,
    ask: RequestSubject<'_>,
    is_refusal: bool,
    center: &str,
    filled: u8,
    needed: u8,
) -> String {
    let of = ask.of();
    match is_refusal {
        true => format!(
            "{node} refuses {of}: it needs {needed} up in {center}, and sees {filled}. Nothing was {}.",
            ask.stored_or_read()
        ),
        false => {
            format!("{node} gives up on {of}: it needs {needed} from {center}, and has {filled}.")
        }
    }
}

pub(crate) fn saved_by_center(
    ask: RequestSubject<'_>,
    level: Level,
    filled: u8,
    local: &str,
) -> String {
    let enough = match level {
        Level::EachQuorum => "a majority in every data center".to_owned(),
        _ => format!("{} in {local}", counted(filled, "node", "nodes")),
    };
    format!(
        "Saved as soon as {enough} had it ({}). {} is acknowledged.",
        level_name(level),
        ask.of()
    )
}

/// Says that a write was saved in `local`, and which other data centers are still `lacking` it or were `reached` later.
/// Returns `None` if both lists are empty.
pub(crate) fn saved_locally(local: &str, lacking: &[&str], reached: &[&str]) -> Option<String> {
    let (others, how) = match (lacking, reached) {
        ([], []) => return None,
        ([], _) => (reached, "got it later"),
        ([_], _) => (lacking, "doesn't have it yet"),
        _ => (lacking, "don't have it yet"),
    };
    Some(format!("Saved in {local}. {} {how}.", list(others)))
}

pub(crate) fn saved_without(local: &str, down: &[&str]) -> String {
    let are = if down.len() == 1 { "is" } else { "are" };
    format!("Saved in {local}, although {} {are} down.", list(down))
}

/// Reports that a request timed out with too few answers from `center`. `tally` counts only that data center.
pub(crate) fn timed_out_in_center(ask: RequestSubject<'_>, tally: Tally, center: &str) -> String {
    too_few_answers(ask, tally, &format!(" in {center}"))
}

pub(crate) fn refused_for_center(ask: RequestSubject<'_>, center: &str) -> String {
    format!("Refused: too few replicas seem to be up in {center}. {} changed nothing.", ask.of())
}

pub(crate) fn with_rack(text: &str, node: &str, rack: &str, center: &str) -> String {
    format!("{text} {node} is in {center}, {rack}.")
}

pub(crate) fn center_must_stay(center: &str, n: u8) -> String {
    format!("Too few nodes would stay in {center}, which has N = {n}.")
}

pub(crate) const CENTERS_FIX_N: &str =
    "Each data center has its own N. Change it in the scenario file.";
pub(crate) const CENTERS_NEED_CASSANDRA: &str =
    "Data centers only work with Cassandra's own rules.";
