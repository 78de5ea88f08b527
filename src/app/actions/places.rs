//! The commands that act on all nodes of one rack or data center.

use crate::app::actions::faults::Operator;
use crate::depiction::{Place, PlaceAction};
use crate::dynamo::ids::Endpoint;
use crate::projection::nodes_at;
use crate::sim::command::Command;
use crate::sim::world::Health;

impl Operator<'_> {
    /// Acts on a whole rack or data center, for example by killing its nodes. Returns `None` if the place doesn't exist,
    /// or the action would change nothing.
    pub(in crate::app) fn act_at_place(&self, action: PlaceAction) -> Option<Command> {
        let world = self.document.world();
        let all = world.cluster().data_centers.as_ref()?;
        let nodes = |place: Place, is_down: bool| {
            let hosts = nodes_at(world, all, place);
            let hosts = hosts.filter(|host| (host.health == Health::Down) == is_down);
            Some(hosts.map(|host| host.node.id()).collect::<Vec<_>>()).filter(|it| !it.is_empty())
        };
        let sides = |center: u8| {
            let nodes = world.hosts().iter().map(|host| Endpoint::Node(host.node.id()));
            let ends = nodes.chain(world.clients().iter().map(|it| Endpoint::Client(it.id)));
            let (inside, outside): (Vec<_>, Vec<_>) =
                ends.partition(|end| all.center_of(*end) == center);
            (!inside.is_empty() && !outside.is_empty()).then_some((inside, outside))
        };
        match action {
            PlaceAction::Kill(place) => nodes(place, false).map(|nodes| self.mode.kill(nodes)),
            PlaceAction::Restart(place) => nodes(place, true).map(Command::Restart),
            PlaceAction::CutOff(center) => {
                sides(center).map(|(inside, outside)| Command::Partition(vec![inside, outside]))
            }
            PlaceAction::Reconnect(_) if world.faults().cuts.is_empty() => None,
            PlaceAction::Reconnect(center) => {
                sides(center).map(|(inside, _)| Command::HealEnds(inside))
            }
        }
    }
}
