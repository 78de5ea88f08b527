//! The shop's traffic on the page: dots and loads on the stage, the strip under it, and the headline.

mod centers;
mod headline;
mod marks;
mod period;
mod quorum;
mod strip;
mod trips;

pub(crate) use period::SavedShare;
pub(crate) use quorum::Outage;
pub(super) use strip::StripCache;
pub(super) use trips::trips;

use crate::dynamo::ids::NodeId;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::traffic::Shop;
use crate::sim::world::World;
use crate::time::SimDuration;

/// How long the picture stays on a key after a named client, such as Alice, has used it. It then returns to the shop's
/// background traffic.
const RESULT_SHOWN: SimDuration = SimDuration::from_s(5);

/// Returns the shop if the run should play in real time. Returns `None` during slow motion: while the user watches one
/// shopper, or a named client such as Alice awaits a reply. After the shop closes, real time continues until the next
/// command.
pub(crate) fn in_real_time(history: &History) -> Option<&Shop> {
    let world = history.world();
    let shop = world.shop().filter(|_| history.watched().is_none())?;
    let is_latest = |(closed, _)| history.last_done().is_none_or(|last| last.at <= closed);
    let is_waiting = world.clients().iter().any(|client| !client.pending.is_empty());
    (!is_waiting && (shop.is_busy() || shop.closed().is_some_and(is_latest))).then_some(shop)
}

/// Returns the shop if the picture shows their traffic rather than one key.
pub(crate) fn on_stage(history: &History) -> Option<&Shop> {
    let request = history.last_done().filter(|last| matches!(*last.command, Command::Invoke(_)));
    let shows_result = request.is_some_and(|last| history.world().now() < last.at + RESULT_SHOWN);
    in_real_time(history).filter(|_| !shows_result)
}

/// Returns the node's percentage of the traffic's messages in the last whole second.
pub(super) fn load_percent(world: &World, node: NodeId) -> Option<u32> {
    let load = world.shop().filter(|shop| shop.is_open())?.load(world.now());
    let (own, all) =
        (load.get(usize::from(node.0)).copied().unwrap_or(0), load.iter().sum::<u32>());
    (own * 100 + all / 2).checked_div(all)
}
