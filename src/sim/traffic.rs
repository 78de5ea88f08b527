//! Traffic: a steady stream of visits to a shop. In a visit, a shopper reads a cart, adds an item, saves the
//! cart and reloads it, each time through any node.
//!
//! A run can't hold the events of thousands of visits, so they never enter its trace. The world counts them
//! instead (`Shop`), and a replay recovers the events of one cart when someone asks (`Watch`).

mod carts;
pub(crate) mod kills;
mod shop;
mod stale;
mod subject;
mod totals;
mod watch;

pub(in crate::sim) use carts::has_item;
pub(crate) use shop::{Closing, Shop, Trip};
pub(in crate::sim) use shop::{Next, Request};
pub(crate) use stale::missed_own_put;
pub(in crate::sim) use subject::Subject;
pub(crate) use totals::{Fate, LatencyGoal, Percentiles, Sample, Second, Totals};
pub(crate) use watch::{Watch, request_of};

use crate::checked::narrow;
use crate::dynamo::ids::{ClientId, OpId};
use crate::limits::{CLIENTS_MAX, SHOPPERS_MAX, VISITS_MAX};
use crate::time::SimDuration;
use std::rc::Rc;

/// The settings of the shop, a steady stream of background traffic. In each visit, a shopper gets, puts and reloads a cart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Traffic {
    pub visits_per_second: u16,
    /// The number of carts, named `shop:1`, `shop:2` and so on.
    pub keys: u16,
    /// How long a shopper waits after an acknowledged put before reading the cart again.
    pub pause: SimDuration,
    /// The percentage of the traffic that goes to the hot key `shop:1`. At zero, that key gets its normal share.
    pub hot_percent: u8,
}

impl Default for Traffic {
    fn default() -> Self {
        Self { visits_per_second: 50, keys: 300, pause: SimDuration::ZERO, hot_percent: 0 }
    }
}

const PREFIX: &str = "shop:";

/// Returns the name of the cart with this number, counted from 1.
pub(crate) fn cart_name(cart: u16) -> Rc<str> {
    Rc::from(format!("{PREFIX}{cart}"))
}

/// Returns the number in a background traffic key, such as 7 for `shop:7`. Returns `None` for any other key.
pub(crate) fn cart_number(key: &str) -> Option<u16> {
    key.strip_prefix(PREFIX).filter(|digits| !digits.starts_with(['0', '+']))?.parse().ok()
}

/// One of the three requests in a shopper's visit: the first get, the put, or the reload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Read,
    Save,
    Reload,
}

/// The first request ID in the range reserved for background traffic. With a separate range, a request keeps its ID in a
/// changed replay, and the named clients' requests are numbered as they would be without traffic.
const FIRST_OP: u32 = 1 << 31;
const _: () = assert!(VISITS_MAX < FIRST_OP / 4);

impl Phase {
    pub(crate) fn op(self, visit: u32) -> OpId {
        OpId(FIRST_OP + 4 * visit + self as u32)
    }
}

/// Maps a request to its visit, as (visit number from 0, which of the three it is). Returns `None` if a named client made
/// the request.
pub(crate) fn visit_of(op: OpId) -> Option<(u32, Phase)> {
    let number = op.0.checked_sub(FIRST_OP)?;
    let phase = [Phase::Read, Phase::Save, Phase::Reload].get(number as usize % 4)?;
    Some((number / 4, *phase))
}

/// The first client ID for background traffic. Each visit takes the next ID in turn, so it has its own client.
pub(crate) const FIRST_SHOPPER: ClientId = ClientId(1 << 15);
const _: () = assert!(CLIENTS_MAX < FIRST_SHOPPER.0 && SHOPPERS_MAX < FIRST_SHOPPER.0);

fn shopper_of(visit: u32) -> ClientId {
    ClientId(FIRST_SHOPPER.0 + narrow::<u16>(visit % u32::from(SHOPPERS_MAX)))
}

/// Returns the shopper who made the request `op`. Works even if the request isn't in the trace.
pub(crate) fn shopper_behind(op: OpId) -> Option<ClientId> {
    visit_of(op).map(|(visit, _)| shopper_of(visit))
}

pub(crate) fn is_shopper(client: ClientId) -> bool {
    client >= FIRST_SHOPPER
}
