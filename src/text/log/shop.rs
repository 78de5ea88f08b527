//! Why the shop closed.

use super::many;
use crate::limits::{SHOPPERS_MAX, VISITS_MAX};
use crate::sim::traffic::Closing;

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
        Closing::Backlog => {
            "The shop closed because too many hints and messages piled up. Let the nodes catch up first."
                .to_owned()
        }
    }
}
