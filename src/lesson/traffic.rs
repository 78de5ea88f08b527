//! Answers and placeholders about the shop's visits. They count the visits since the shop last opened.

use super::answer::Answer;
use super::estimate::Estimate;
use super::keys::{share_literal, times_literal};
use crate::scenario::format::TrafficWord;
use crate::scenario::{Observed, nearest_names};
use crate::sim::traffic::{Percentiles, Totals};
use crate::time::SimDuration;
use serde_json::Value;

/// Sets the rounding of shares of shoppers' visits: they're multiples of `1 / PARTS`. A few hundred visits can't support a
/// finer guess.
const PARTS: usize = 10;

pub(super) fn answer(run: Observed<'_>, word: TrafficWord) -> Answer {
    let totals = run.history().visits_of_opening(0);
    let share = |count: u32, all: u32| Estimate::share(count as usize, all as usize, PARTS);
    let slowdown = |of: fn(&Totals) -> Option<SimDuration>| {
        let us = |totals: &Totals| of(totals).map_or(0, SimDuration::as_us);
        Estimate::as_long(us(&totals), us(&run.history().visits_of_opening(1)))
    };
    Answer::Estimate(match word {
        TrafficWord::Stale => share(totals.stale, totals.reloads),
        TrafficWord::NotSaved => share(totals.not_saved, totals.saved + totals.not_saved),
        TrafficWord::Lost => share(totals.lost, totals.saved),
        TrafficWord::PutSlowdown => slowdown(|it| Some(it.put_latency()?.typical)),
        TrafficWord::GetSlowdown => slowdown(|it| Some(it.get_latency()?.typical)),
        TrafficWord::PutP99Slowdown => slowdown(|it| Some(it.put_latency()?.p99)),
        TrafficWord::LeaderNotSaved => {
            let Totals { saved, not_saved, .. } = run.visits_with_one_leader();
            share(not_saved, saved + not_saved)
        }
    })
}

/// Returns an error message if the run lacks the shopper traffic needed to answer a question about `word`.
pub(super) fn lack(run: Observed<'_>, word: TrafficWord) -> Option<&'static str> {
    let both = |of: fn(&Totals) -> Option<Percentiles>| {
        of(&run.history().visits_of_opening(0))
            .and(of(&run.history().visits_of_opening(1)))
            .is_some()
    };
    let has_both = match word {
        TrafficWord::PutSlowdown | TrafficWord::PutP99Slowdown => both(Totals::put_latency),
        TrafficWord::GetSlowdown => both(Totals::get_latency),
        _ => true,
    };
    if run.history().visits_of_opening(0).visits == 0 {
        return Some("there were no visits to count; open the shop with a \"traffic\" step");
    }
    (!has_both).then_some("a slowdown compares two openings of the shop; both need saved visits")
}

/// Parses a wrong answer that a lesson file gives. Returns the answer if it's valid, and a description of valid answers for
/// an error message.
pub(super) fn literal(word: TrafficWord, given: &Value) -> (Option<Answer>, &'static str) {
    let (estimate, expected) = match word {
        TrafficWord::PutSlowdown | TrafficWord::GetSlowdown | TrafficWord::PutP99Slowdown => {
            (times_literal(given).map(Estimate::AsLong), "a factor, such as 2 for twice as long")
        }
        _ => (
            share_literal(given).filter(|share| match share {
                Estimate::Share(_, whole) => usize::from(*whole) == PARTS,
                _ => true,
            }),
            "tenths, such as [3, 10] for three visits in ten, or 0",
        ),
    };
    (estimate.map(Answer::Estimate), expected)
}

/// What a placeholder such as `{traffic.stale}` shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub(super) enum TrafficFact {
    Visits,
    Saved,
    NotSaved,
    Reloads,
    Stale,
    Lost,
    Put,
    Get,
    PutP99,
    /// How many shoppers' puts are acknowledged when the same run plays on a cluster with one leader.
    LeaderSaved,
}

impl TrafficFact {
    pub(super) fn named(name: &str) -> Result<Self, String> {
        name.parse().map_err(|_| {
            let known = nearest_names(name, <Self as strum::VariantNames>::VARIANTS);
            format!("unknown placeholder {{traffic.{name}}}; the traffic has {known}")
        })
    }

    /// Formats this fact for one period of shopper traffic. `back` picks the period: 0 is the latest, 1 the one before it,
    /// and so on.
    pub(super) fn said(self, run: Observed<'_>, back: usize) -> String {
        let totals = run.history().visits_of_opening(back);
        let in_ms = |latency: Option<SimDuration>| match latency {
            Some(it) => format!("{} ms", (it.as_us() + 500) / 1_000),
            None => "...".to_owned(),
        };
        let count = match self {
            Self::Put => return in_ms(totals.put_latency().map(|it| it.typical)),
            Self::Get => return in_ms(totals.get_latency().map(|it| it.typical)),
            Self::PutP99 => return in_ms(totals.put_latency().map(|it| it.p99)),

            Self::LeaderSaved => run.visits_with_one_leader().saved,
            Self::Visits => totals.visits,
            Self::Saved => totals.saved,
            Self::NotSaved => totals.not_saved,
            Self::Reloads => totals.reloads,
            Self::Stale => totals.stale,
            Self::Lost => totals.lost,
        };
        count.to_string()
    }
}
