//! What the log says when the shop opens or closes.

use super::many;
use crate::limits::{
    CART_CLOCK_MAX, CART_SIBLINGS_MAX, SHOP_SECONDS_MAX, SHOPPERS_MAX, VISITS_MAX,
};
use crate::sim::traffic::{Closing, Traffic};

pub(crate) fn traffic_set(traffic: Option<Traffic>) -> String {
    match traffic.map(|it| it.visits_per_second) {
        Some(1) => "The shop is open, with 1 visit a second.".to_owned(),
        Some(visits) => format!("The shop is open, with {visits} visits a second."),
        None => "The shop closes.".to_owned(),
    }
}

pub(crate) fn shop_closed(why: Closing) -> String {
    match why {
        Closing::Command => "The shop is closed.".to_owned(),
        Closing::Visits => format!(
            "The shop closed after {}, the limit for one run.",
            many(VISITS_MAX as usize, "visit")
        ),
        Closing::Shoppers => format!(
            "The shop closed with {} waiting at once. Try fewer visits or shorter waits.",
            many(SHOPPERS_MAX.into(), "shopper")
        ),
        Closing::Seconds => format!(
            "The shop closed after {}, the limit for one run.",
            many(SHOP_SECONDS_MAX / 3_600, "hour")
        ),
        Closing::Siblings => format!(
            "The shop closed because a cart has over {}. Give each cart fewer visits.",
            many(CART_SIBLINGS_MAX, "sibling")
        ),
        Closing::Clock => format!(
            "The shop closed because a cart's clock has over {}. Set a clock limit.",
            many(CART_CLOCK_MAX, "counter")
        ),
        Closing::Backlog => {
            "The shop closed because too many hints and messages piled up. Let the nodes catch up first."
                .to_owned()
        }
    }
}
