//! Compiles the step that opens or closes the shop.

use super::scope::Scope;
use crate::limits::{KEYS_MAX, VISITS_PER_SECOND_MAX};
use crate::scenario::format::Shop;
use crate::scenario::place::Place;
use crate::sim::command::Command;
use crate::sim::traffic::Traffic;
use std::ops::RangeInclusive;

pub(super) fn traffic(scope: &mut Scope<'_>, shop: &Shop, place: &Place<'_>) -> Command {
    let usual = Traffic::default();
    let given = match shop {
        Shop::Switch(is_open) => return Command::Traffic(is_open.then_some(usual)),
        Shop::Open(given) => given,
    };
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
    let hot = number("hot_percent", given.hot_percent, 0..=100);
    Command::Traffic(Some(Traffic {
        visits_per_second: rate.unwrap_or(usual.visits_per_second),
        keys: keys.unwrap_or(usual.keys),
        pause: given.pause.unwrap_or(usual.pause),
        hot_percent: hot.map_or(usual.hot_percent, |percent| percent as u8),
    }))
}
