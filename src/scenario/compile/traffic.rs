//! Compiles the step that opens or closes the shop.

use super::scope::Scope;
use super::step::within_a_run;
use crate::limits::{KEYS_MAX, SHOPPERS_MAX, VISITS_PER_SECOND_MAX};
use crate::scenario::duration::write_us;
use crate::scenario::format::{self, Shop};
use crate::scenario::place::Place;
use crate::sim::command::Command;
use crate::sim::traffic::Traffic;
use std::ops::RangeInclusive;

pub(super) fn traffic(scope: &mut Scope<'_>, shop: &Shop, place: &Place<'_>) -> Command {
    let traffic = match shop {
        Shop::Switch(is_open) => is_open.then(Traffic::default),
        Shop::Open(given) => Some(settings(scope, given, place)),
    };
    let was_open = std::mem::replace(&mut scope.is_shop_open, traffic.is_some());
    match traffic {
        Some(_) if scope.is_manual => {
            let sentence =
                "shoppers need a network that delivers by itself; remove \"network\": \"manual\"";
            scope.cluster_error(place, sentence);
        }
        Some(traffic) => check_pause(scope, traffic, &place.field("pause")),
        None if !was_open && scope.knows_steps => {
            let sentence = "the shop isn't open, so this step does nothing; to open it, write true";
            scope.problems.warn(place, sentence);
        }
        None => {}
    }
    Command::Traffic(traffic)
}

/// Rejects a step that waits for an idle cluster while shoppers are sending traffic. Only a resource limit would end that
/// wait.
pub(super) fn check_idle_wait(scope: &mut Scope<'_>, place: &Place<'_>) {
    if scope.is_shop_open && scope.knows_steps {
        let sentence = "the cluster is never idle while the shop is open; use \"advance\", or \
            close the shop first with {\"traffic\": false}";
        scope.error(place, sentence);
    }
}

/// Warns if shoppers pause so long between requests that `SHOPPERS_MAX` of them would be waiting at once. That limit stops
/// their traffic. It isn't an error, since the script may stop the traffic earlier.
fn check_pause(scope: &mut Scope<'_>, traffic: Traffic, place: &Place<'_>) {
    let full_after_ms = u64::from(SHOPPERS_MAX) * 1_000 / u64::from(traffic.visits_per_second);
    if traffic.pause.as_us() >= full_after_ms * 1_000 {
        let time = write_us(full_after_ms * 1_000);
        let sentence = format!(
            "{SHOPPERS_MAX} shoppers will be waiting after {time}, which closes the shop; use a \
            shorter pause or fewer visits per second"
        );
        scope.problems.warn(place, sentence);
    }
}

fn settings(scope: &mut Scope<'_>, given: &format::Traffic, place: &Place<'_>) -> Traffic {
    let usual = Traffic::default();
    let mut number = |field: &'static str, given: Option<u32>, range: RangeInclusive<u32>| {
        let number = given?;
        if !range.contains(&number) {
            let (least, most) = range.into_inner();
            let sentence =
                format!("{number} is out of range; write a number from {least} to {most}");
            scope.error(&place.field(field), sentence);
            return None;
        }
        u16::try_from(number).ok()
    };
    let rate =
        number("visits_per_second", given.visits_per_second, 1..=VISITS_PER_SECOND_MAX.into());
    let keys = number("keys", given.keys, 1..=KEYS_MAX);
    Traffic {
        visits_per_second: rate.unwrap_or(usual.visits_per_second),
        keys: keys.unwrap_or(usual.keys),
        pause: within_a_run(scope, given.pause.unwrap_or(usual.pause), &place.field("pause")),
        hot_percent: given.hot_percent.map_or(usual.hot_percent, |percent| percent.0),
    }
}
