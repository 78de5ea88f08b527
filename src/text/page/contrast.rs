//! Text for the line that says how a what-if changed the result.

use crate::check::contrast::{Contrast, Ending};
use crate::check::why::{Answer, Question};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::dynamo::value::Value;
use crate::sim::traffic::Totals;
use crate::text::log;
use crate::text::why::Wording;
use crate::time::SimDuration;

pub(crate) fn line(contrast: &Contrast, original: &Ending<'_>) -> String {
    let words = Wording::new(original.world, original.ledger);
    match contrast {
        Contrast::Answer { op, answers: [before, now] } => {
            let request = words.request(*op);
            format!(
                "{request}: now {}. Before: {}.",
                answer(words, *op, now),
                answer(words, *op, before)
            )
        }
        Contrast::Version { op, is_older } => {
            let age = if *is_older { "an older" } else { "a newer" };
            format!("{} now reads {age} version.", words.request(*op))
        }
        Contrast::Loss { op, is_lost: true } => format!("{} is now lost.", words.request(*op)),
        Contrast::Loss { op, is_lost: false } => {
            format!("{} is no longer lost.", words.request(*op))
        }
        Contrast::Written { op, values } => {
            let [before, now] = values.each_ref().map(log::quoted);
            format!("{} now writes {now}. Before: {before}.", words.request(*op))
        }
        Contrast::Copies { key, nodes, values, delay } => {
            let [before, now] = values.each_ref().map(|it| copy(it));
            let verb = if nodes.len() == 1 { "ends" } else { "end" };
            let of_key = match original.world.names().key_count() {
                0 | 1 => String::new(),
                _ => format!(" for {key}"),
            };
            let nodes = log::list(nodes);
            let delay = delay.map(|(op, took)| format!(" {}.", duration(words, op, took)));
            let delay = delay.unwrap_or_default();
            format!("{nodes} now {verb} with {now}{of_key}. Before: {before}.{delay}")
        }
        Contrast::Duration { op, took } => {
            format!("Same result, but {}.", duration(words, *op, *took))
        }
        Contrast::Visits(totals) => visits(totals),
        Contrast::Placement(1) => "1 key now has other replicas.".to_owned(),
        Contrast::Placement(keys) => format!("{keys} keys now have other replicas."),
        Contrast::Same => "Same result as without your change.".to_owned(),
    }
}

fn duration(words: Wording<'_>, op: OpId, [before, now]: [SimDuration; 2]) -> String {
    let gap = log::length(SimDuration::from_us(now.as_us().abs_diff(before.as_us())));
    let way = if now > before { "longer" } else { "less" };
    format!("{} took {gap} {way}", words.request(op))
}

/// Describes what a node holds for one key.
fn copy(values: &[Value]) -> String {
    match values {
        [] => "no copy".to_owned(),
        [only] => log::quoted(only),
        [one, other] => format!("both {} and {}", log::quoted(one), log::quoted(other)),
        _ => format!("{} versions", values.len()),
    }
}

fn answer(words: Wording<'_>, op: OpId, answer: &Answer) -> String {
    match answer {
        Answer::Outcome(Some(Outcome::Ok)) => "saved".to_owned(),
        Answer::Outcome(Some(Outcome::Unknown)) => "timed out".to_owned(),
        Answer::Absent => "skipped".to_owned(),
        _ => words.answer(Question::Reply(op), answer),
    }
}

/// Compares how many shoppers' visits were stale, failed or lost in two runs. Reports only the count that changed most.
fn visits([before, now]: &[Totals; 2]) -> String {
    let counts = [
        ("Stale", before.stale, now.stale),
        ("Failed", before.not_saved, now.not_saved),
        ("Lost", before.lost, now.lost),
    ];
    let most = counts.into_iter().max_by_key(|(_, before, now)| before.abs_diff(*now));
    let (what, before, now) = most.unwrap_or(counts[0]);
    format!("{what} visits: now {now}. Before: {before}.")
}
