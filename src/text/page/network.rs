//! Labels and field values for the network card.

use crate::depiction::{Chance, LinkChange, LinkFate, LinkRow, Route};
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Probability;
use crate::text::log;
use crate::text::terms::Terms;
use crate::time::SimDuration;

/// The durations and labels of the Wait menu.
pub const WAITS: [(SimDuration, &str); 5] = [
    (SimDuration::from_s(1), "1 s"),
    (SimDuration::from_s(60), "1 min"),
    (SimDuration::from_s(3_600), "1 hour"),
    (SimDuration::from_s(86_400), "1 day"),
    (SimDuration::from_s(864_000), "10 days"),
];

/// Returns a network preset's name and description.
pub(crate) const fn network_preset(preset: NetworkPreset) -> (&'static str, &'static str) {
    match preset {
        NetworkPreset::Calm => ("Calm", "Messages take 5 to 15 ms, and none is lost at random."),
        NetworkPreset::Breeze => (
            "Breeze",
            "Messages take 20 ms on average. A few take much longer and arrive out of order.",
        ),
        NetworkPreset::Rain => (
            "Rain",
            "Messages take 40 ms on average. One in fifty is dropped, and one in a hundred is duplicated.",
        ),
        NetworkPreset::Storm => (
            "Storm",
            "Messages take 100 ms on average. One in ten is dropped, and one in twenty is duplicated.",
        ),
    }
}

pub const fn route(route: Route) -> &'static str {
    match route {
        Route::Nodes => "Between nodes",
        Route::DataCenters => "Between data centers",
        Route::Clients => "To and from clients",
    }
}

pub(crate) const fn latency_kind(kind: LatencyKind) -> &'static str {
    match kind {
        LatencyKind::Fixed => "fixed",
        LatencyKind::Uniform => "within a range",
        LatencyKind::Exponential => "mostly short, some long",
        LatencyKind::Table => "from the file",
    }
}

/// Labels the parameter of a latency distribution at index `place`.
pub const fn bound(kind: LatencyKind, place: usize) -> &'static str {
    match (kind, place) {
        (LatencyKind::Fixed, _) => "takes",
        (LatencyKind::Exponential, 1..) => "on average",
        (_, 0) => "at least",
        (_, 1..) => "at most",
    }
}

/// Returns the accessible name of a latency field.
pub fn bound_of(of: Route, kind: LatencyKind, place: usize) -> String {
    format!("{}: {}", route(of), bound(kind, place))
}

/// Returns the accessible name of a latency distribution menu.
pub(crate) const fn latency_menu(route: Route) -> &'static str {
    match route {
        Route::Nodes => "Latency between nodes",
        Route::DataCenters => "Latency between data centers",
        Route::Clients => "Latency to and from clients",
    }
}

pub const fn link_change(change: LinkChange) -> &'static str {
    match change {
        LinkChange::Hold => "hold all",
        LinkChange::Drop => "drop all",
        LinkChange::Delay => "delay by",
        LinkChange::Latency => "set latency to",
        LinkChange::Loss => "drop some",
        LinkChange::Duplicate => "duplicate",
    }
}

pub(crate) fn link_effect(rule: &LinkRule, terms: &Terms) -> String {
    let effect = match &rule.effect {
        LinkEffect::Hold => "held".to_owned(),
        LinkEffect::Drop => "dropped".to_owned(),
        LinkEffect::Usual => "normal".to_owned(),
        LinkEffect::Delay(delay) => format!("delayed {}", exact_length(delay.as_us())),
        LinkEffect::Travel(LinkConditions { latency, loss, duplicate }) => {
            let parts = [
                latency.as_ref().map(log::delay),
                loss.map(|share| format!("{} dropped", share_field(share))),
                duplicate.map(|share| format!("{} duplicated", share_field(share))),
            ];
            parts.into_iter().flatten().collect::<Vec<String>>().join(", ")
        }
    };
    match rule.kind {
        Some(kind) => format!("{effect} ({})", terms.message(kind)),
        None => effect,
    }
}

/// Returns a faulty link's label on the stage.
pub const fn link_fate(fate: LinkFate) -> &'static str {
    match fate {
        LinkFate::Twice => "twice",
        LinkFate::Slow => "slow link",
        LinkFate::Lossy => "lossy link",
        LinkFate::Held => "held",
        LinkFate::Silent => "silent",
    }
}

pub fn link_name(row: &LinkRow) -> String {
    format!("{} \u{2192} {}", row.from.name, row.to.name)
}

pub fn clear_link(row: &LinkRow) -> String {
    format!("Clear the link from {} to {}", row.from.name, row.to.name)
}

pub const fn chance(chance: Chance) -> &'static str {
    match chance {
        Chance::Loss => "Dropped",
        Chance::Duplicate => "Duplicated",
    }
}

pub fn delay_field(delay: SimDuration) -> String {
    exact_length(delay.as_us())
}

/// Formats microseconds exactly, as in "2 s", "14.165 ms" or "7 µs".
pub(super) fn exact_length(us: u64) -> String {
    match us {
        _ if us.is_multiple_of(1_000_000) => format!("{} s", us / 1_000_000),
        _ if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
        ..1_000 => format!("{us} µs"),
        _ => format!("{}.{} ms", us / 1_000, format!("{:03}", us % 1_000).trim_end_matches('0')),
    }
}

/// Formats a probability as a percentage, or as a fraction if two decimals wouldn't be exact.
pub fn share_field(share: Probability) -> String {
    let hundredths = u64::from(share.of) * 10_000;
    let out_of = u64::from(share.out_of);
    if !hundredths.is_multiple_of(out_of) {
        return format!("{}/{}", share.of, share.out_of);
    }
    let hundredths = hundredths / out_of;
    match (hundredths / 100, hundredths % 100) {
        (whole, 0) => format!("{whole} %"),
        (whole, part) if part % 10 == 0 => format!("{whole}.{} %", part / 10),
        (whole, part) => format!("{whole}.{part:02} %"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn probabilities_are_percentages_when_exact() {
        let said = |of, out_of| share_field(Probability { of, out_of });
        assert_eq!(said(0, 1_000), "0 %");
        assert_eq!(said(20, 1_000), "2 %");
        assert_eq!(said(5, 1_000), "0.5 %");
        assert_eq!(said(125, 10_000), "1.25 %");
        assert_eq!(said(1, 1), "100 %");
        assert_eq!(said(1, 3), "1/3");
    }
}
