//! The report's totals of the shop's visits.

use crate::sim::traffic::{Percentiles, Second, Shop, Totals};
use crate::sim::world::World;
use serde::Serialize;
use std::collections::BTreeMap;

/// The report lists every second of a run up to this limit, without gaps. Programs can then index the list by second.
const LISTED_SECONDS_MAX: u64 = 86_400;

#[derive(Debug, Serialize)]
pub(super) struct TrafficReport {
    #[serde(flatten)]
    totals: TotalsReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    busy: Option<Busy>,
    closed_at_limit: Option<LimitReport>,
    seconds: Vec<SecondReport>,
}

#[derive(Debug, Serialize)]
struct LimitReport {
    at_us: u64,
    limit: &'static str,
}

#[derive(Debug, Serialize)]
struct SecondReport {
    second: u64,
    #[serde(flatten)]
    totals: TotalsReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    busy: Option<Busy>,
}

/// Maps each node's name to the fraction of time that it was busy serving jobs.
type Busy = BTreeMap<String, f64>;

/// Returns the fraction of `seconds` that each node spent serving jobs. Returns `None` if no node ever had a capacity
/// limit.
fn busy(world: &World, seconds: impl Iterator<Item = u64>) -> Option<Busy> {
    if world.usage().is_empty() && !world.cluster().has_capacity() {
        return None;
    }
    let (length, now) = (Second::LENGTH.as_us(), world.now().as_us());
    let (mut served, mut elapsed_us) = (BTreeMap::new(), 0);
    for second in seconds {
        let passed = now.saturating_sub(second * length).min(length);
        elapsed_us += passed;
        let used = match passed < length {
            true => world.usage_so_far(second..second + 1),
            false => world.usage().during(second..second + 1, world.hosts().len()),
        };
        // A replacement may have the name of the node that it replaced.
        for (name, used) in world.names().nodes.iter().zip(used) {
            *served.entry(name).or_insert(0) += used.busy_us();
        }
    }
    let share = |us: u64| (us.min(elapsed_us) * 1_000 / elapsed_us.max(1)) as f64 / 1_000.0;
    Some(served.into_iter().map(|(name, us)| (name.to_string(), share(us))).collect())
}

#[derive(Debug, Serialize)]
struct TotalsReport {
    visits: u32,
    saved: u32,
    not_saved: u32,
    reloads: u32,
    failed_reloads: u32,
    stale: u32,
    lost: u32,
    put: Option<LatencyReport>,
    get: Option<LatencyReport>,
}

#[derive(Debug, Serialize)]
pub(crate) struct LatencyReport {
    typical_us: u64,
    p99_us: u64,
}

impl LatencyReport {
    pub(crate) fn of(latency: Percentiles) -> Self {
        Self { typical_us: latency.typical.as_us(), p99_us: latency.p99.as_us() }
    }
}

impl TotalsReport {
    fn of(totals: &Totals) -> Self {
        let Totals { visits, saved, not_saved, reloads, failed_reloads, stale, lost, .. } = *totals;
        let put = totals.put_latency().map(LatencyReport::of);
        let get = totals.get_latency().map(LatencyReport::of);
        Self { visits, saved, not_saved, reloads, failed_reloads, stale, lost, put, get }
    }
}

impl TrafficReport {
    /// Summarizes the simulated shoppers' results. Returns `None` if their traffic never started.
    pub(super) fn of(world: &World) -> Option<Self> {
        let (shop, mut seconds): (&Shop, Vec<SecondReport>) = (world.shop()?, Vec::new());
        let report = |second: u64, totals: &Totals| SecondReport {
            second,
            totals: TotalsReport::of(totals),
            busy: busy(world, std::iter::once(second)),
        };
        for second in shop.seconds() {
            if second.number <= LISTED_SECONDS_MAX {
                let empty = |second| report(second, &Totals::default());
                seconds.extend((seconds.len() as u64..second.number).map(empty));
            }
            seconds.push(report(second.number, &second.totals));
        }
        let limit = shop.closed_at_limit();
        let closed_at_limit =
            limit.map(|(at, why)| LimitReport { at_us: at.as_us(), limit: why.into() });
        let busy = busy(world, shop.seconds().iter().map(|second| second.number));
        Some(Self { totals: TotalsReport::of(&shop.totals()), busy, closed_at_limit, seconds })
    }
}
