//! The card of the network: its weather, the laws of delays, and what the fields hold.

use crate::scene::{Chance, LinkChange, LinkFate, LinkRow, Route};
use crate::sim::faults::{LinkConditions, LinkEffect, LinkRule};
use crate::sim::latency::LatencyLaw;
use crate::sim::setup::Probability;
use crate::sim::weather::Weather;
use crate::text::log;
use crate::time::SimDuration;

/// How long time passes at a press, and what stands on the button.
pub const WAITS: [(SimDuration, &str); 5] = [
    (SimDuration::from_s(1), "1 s"),
    (SimDuration::from_s(60), "1 min"),
    (SimDuration::from_s(3_600), "1 hour"),
    (SimDuration::from_s(86_400), "1 day"),
    (SimDuration::from_s(864_000), "10 days"),
];

/// A weather: its name, and what it does to messages.
#[must_use]
pub const fn weather(weather: Weather) -> (&'static str, &'static str) {
    match weather {
        Weather::Calm => ("Calm", "Messages take 5 to 15 ms, and all of them arrive."),
        Weather::Breeze => (
            "Breeze",
            "Messages take 20 ms on average, a few of them much longer, so that they overtake each other.",
        ),
        Weather::Rain => (
            "Rain",
            "Messages take 40 ms on average; one in fifty is lost, and one in a hundred comes twice.",
        ),
        Weather::Storm => (
            "Storm",
            "Messages take 100 ms on average; one in ten is lost, and one in twenty comes twice.",
        ),
    }
}

/// Between whom messages travel.
#[must_use]
pub const fn route(route: Route) -> &'static str {
    match route {
        Route::Nodes => "Between nodes",
        Route::Clients => "To and from clients",
    }
}

/// A law of delays.
#[must_use]
pub const fn law(law: LatencyLaw) -> &'static str {
    match law {
        LatencyLaw::Fixed => "always",
        LatencyLaw::Uniform => "anything between",
        LatencyLaw::Exponential => "mostly short, some long",
        LatencyLaw::Table => "as the file lists",
    }
}

/// What one of the lengths of time says that describe a delay.
#[must_use]
pub const fn bound(law: LatencyLaw, place: usize) -> &'static str {
    match (law, place) {
        (LatencyLaw::Fixed, _) => "takes",
        (LatencyLaw::Exponential, 1..) => "on average",
        (_, 0) => "at least",
        (_, 1..) => "at most",
    }
}

/// The same for who cannot see beside what it stands.
#[must_use]
pub fn bound_of(of: Route, of_law: LatencyLaw, place: usize) -> String {
    format!("{}: {}", route(of), bound(of_law, place))
}

/// The law of a route, for who cannot see beside what it stands.
#[must_use]
pub const fn law_of(route: Route) -> &'static str {
    match route {
        Route::Nodes => "How long messages take between nodes",
        Route::Clients => "How long messages take to and from clients",
    }
}

/// What can be made of the messages on a link.
#[must_use]
pub const fn link_change(change: LinkChange) -> &'static str {
    match change {
        LinkChange::Hold => "hold all back",
        LinkChange::Drop => "lose all",
        LinkChange::Delay => "take longer, by",
        LinkChange::Latency => "always take",
        LinkChange::Loss => "lose",
        LinkChange::Duplicate => "send twice",
    }
}

/// What a rule does to the messages of its link.
#[must_use]
pub fn link_effect(rule: &LinkRule) -> String {
    let effect = match &rule.effect {
        LinkEffect::Hold => "held back".to_owned(),
        LinkEffect::Drop => "lost".to_owned(),
        LinkEffect::Usual => "as usual".to_owned(),
        LinkEffect::Delay(delay) => format!("{} longer", exact_length(delay.as_us())),
        LinkEffect::Travel(LinkConditions { latency, loss, duplicate }) => {
            let parts = [
                latency.as_ref().map(log::delay),
                loss.map(|share| format!("{} lost", share_field(share))),
                duplicate.map(|share| format!("{} twice", share_field(share))),
            ];
            parts.into_iter().flatten().collect::<Vec<String>>().join(", ")
        }
    };
    match rule.kind {
        Some(kind) => format!("{effect} ({})", log::message(kind)),
        None => effect,
    }
}

/// What becomes of the messages of a link, in a word on the stage.
#[must_use]
pub const fn link_fate(fate: LinkFate) -> &'static str {
    match fate {
        LinkFate::Twice => "twice",
        LinkFate::Slow => "slow link",
        LinkFate::Lossy => "lossy link",
        LinkFate::Held => "held",
        LinkFate::Silent => "silent",
    }
}

/// A link, one way.
#[must_use]
pub fn link_name(row: &LinkRow) -> String {
    format!("{} \u{2192} {}", row.from.name, row.to.name)
}

/// The button that clears a link.
#[must_use]
pub fn clear_link(row: &LinkRow) -> String {
    format!("Clear the link from {} to {}", row.from.name, row.to.name)
}

/// What can happen to a message.
#[must_use]
pub const fn chance(chance: Chance) -> &'static str {
    match chance {
        Chance::Loss => "Lost",
        Chance::Duplicate => "Come twice",
    }
}

/// A delay, as its field holds it.
#[must_use]
pub fn delay_field(delay: SimDuration) -> String {
    exact_length(delay.as_us())
}

/// A length of time as a field holds it: exactly, in the largest unit that fits.
pub(super) fn exact_length(us: u64) -> String {
    match us {
        _ if us.is_multiple_of(1_000_000) => format!("{} s", us / 1_000_000),
        _ if us.is_multiple_of(1_000) => format!("{} ms", us / 1_000),
        _ => format!("{us} us"),
    }
}

/// A share in percent, as its field holds it; one that is no round figure as so many of so many.
#[must_use]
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
    fn a_share_is_said_in_percent_where_that_is_exact() {
        let said = |of, out_of| share_field(Probability { of, out_of });
        assert_eq!(said(0, 1_000), "0 %");
        assert_eq!(said(20, 1_000), "2 %");
        assert_eq!(said(5, 1_000), "0.5 %");
        assert_eq!(said(125, 10_000), "1.25 %");
        assert_eq!(said(1, 1), "100 %");
        assert_eq!(said(1, 3), "1/3");
    }
}
