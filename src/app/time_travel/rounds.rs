//! Paces the Gossip view by rounds. A round is a hundred times as long as a message's trip, so at the usual
//! speed its picture would hardly change.

use crate::app::Speed;
use crate::app::time_travel::motion::Motion;
use crate::depiction::StageView;
use crate::dynamo::message::MessageKind;
use crate::dynamo::policy::Detector;
use crate::projection::news::{self, Topic};
use crate::time::SimDuration;

/// The real milliseconds that a gossip round takes at the default playback speed, if news spreads in that round.
const SPREADING_MS: u64 = 2_500;
/// The real milliseconds that a gossip round takes at the default playback speed, if no news spreads in that round.
const WAITING_MS: u64 = 500;
/// The length of a round in the Gossip view while nodes have yet to notice a lost connection. It applies only to Riak's
/// `net-tick` failure detector.
const NET_TICK_ROUND: SimDuration = SimDuration::from_ms(2_500);

impl Motion<'_> {
    /// Returns the Gossip view's playback speed multiplier. It applies while news spreads, or while nodes have yet to
    /// notice that a peer is up or down. Returns `None`, for the usual speed, at other times and during any request or
    /// broadcast.
    pub(super) fn rounds_pace(&self) -> Option<u64> {
        if self.selection.view != StageView::Gossip {
            return None;
        }
        let world = self.document.world();
        let is_asked = world.clients().iter().any(|client| !client.pending.is_empty())
            || world
                .all_nodes()
                .any(|node| !node.work().is_empty() || node.undecided().next().is_some());
        let is_announced =
            world.flights().any(|flight| flight.envelope.message.kind() == MessageKind::Ring);
        let (round, ms) = match news::detector(world) {
            _ if is_asked || is_announced => return None,
            _ if news::is_spreading(world) => (news::period(world)?, SPREADING_MS),
            Some(Detector::NetTick) if self.is_deciding() => (NET_TICK_ROUND, WAITING_MS),
            _ if self.is_deciding() || world.is_spreading() => (news::period(world)?, WAITING_MS),
            _ => return None,
        };
        Some((round.as_us() / (Speed::COMMON_US_A_SECOND * ms / 1_000)).max(1))
    }

    /// Returns true while the Gossip view waits for nodes to change their minds about whether a peer is up.
    pub(super) fn is_deciding(&self) -> bool {
        self.selection.view == StageView::Gossip
            && matches!(Topic::of(self.document.history()), Topic::Failure(node)
                if news::awaits_verdict(self.document.history(), node, self.document.time()))
    }
}
