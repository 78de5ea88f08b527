//! Text for the line that says how a what-if changed the result.

use crate::check::contrast::{Contrast, Ending};
use crate::check::why::{Answer, Question};
use crate::dynamo::ids::OpId;
use crate::dynamo::message::Outcome;
use crate::sim::traffic::Totals;
use crate::text::log;
use crate::text::why::Wording;
use crate::time::SimDuration;

pub(crate) fn line(contrast: &Contrast, original: &Ending<'_>) -> String {
    let words = Wording::new(original.world, &original.ledger);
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
        Contrast::Duration { op, took: [before, now] } => {
            let gap = log::length(SimDuration::from_us(now.as_us().abs_diff(before.as_us())));
            let way = if now > before { "longer" } else { "less" };
            format!("Same result, but {} took {gap} {way}.", words.request(*op))
        }
        Contrast::Visits(totals) => visits(totals),
        Contrast::Placement(1) => "1 key now has other replicas.".to_owned(),
        Contrast::Placement(keys) => format!("{keys} keys now have other replicas."),
        Contrast::Same => SAME.to_owned(),
    }
}

const SAME: &str = "Same result as without your change.";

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
    match counts.into_iter().max_by_key(|(_, before, now)| before.abs_diff(*now)) {
        Some((what, before, now)) if before != now => {
            format!("{what} visits: now {now}. Before: {before}.")
        }
        _ => SAME.to_owned(),
    }
}
