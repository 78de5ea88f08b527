//! Starts clusters with racks and data centers, and acts on all nodes of one place.

use crate::app::model::Model;
use crate::dynamo::ids::Endpoint;
use crate::dynamo::policy::{KEYSPACE_PRESET, Policy};
use crate::projection::nodes_at;
use crate::scenario::format::Nodes;
use crate::scenario::{self, Changes};
use crate::scene::{Place, PlaceAction, Places, StageView};
use crate::sim::command::Command;
use crate::sim::world::Health;
use crate::text::log;

const THREE_RACKS: &str = include_str!("../../../runs/three-racks.json");
const TWO_REGIONS: &str = include_str!("../../../runs/two-regions.json");
/// The number of nodes if the user chooses a single data center. With several data centers, each has this many.
const PLAIN_NODES: u16 = 6;

impl Model {
    /// Starts a new run with this arrangement of racks and data centers.
    pub(in crate::app) fn choose_places(&mut self, places: Places) -> bool {
        if self.keeps_cluster() {
            return false;
        }
        let file = match places {
            Places::ThreeRacks => THREE_RACKS,
            Places::TwoRegions => TWO_REGIONS,
            Places::OneDataCenter if self.system().places == Some(places) => {
                return self.start_over();
            }
            Places::OneDataCenter => {
                let changes = Changes {
                    preset: Some(KEYSPACE_PRESET),
                    policy: Some(&Policy::of_new_cluster(KEYSPACE_PRESET)),
                    nodes: Some(Nodes::Count(PLAIN_NODES)),
                    ..Changes::default()
                };
                return self.start_new_run(changes, log::begun_anew());
            }
        };
        let Ok(scenario) = scenario::parse(file) else { unreachable!("a test reads both files") };
        self.begin(scenario, log::begun_anew());
        self.show_view(StageView::Ring);
        true
    }

    /// Acts on a whole rack or data center, for example by killing its nodes. Returns false if the place doesn't exist,
    /// or the action would change nothing.
    pub(in crate::app) fn act_at_place(&mut self, action: PlaceAction) -> bool {
        let world = self.history.world();
        let Some(all) = &world.cluster().data_centers else { return false };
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
        let command = match action {
            PlaceAction::Kill(place) => nodes(place, false).map(self.kill_command()),
            PlaceAction::Restart(place) => nodes(place, true).map(Command::Restart),
            PlaceAction::CutOff(center) => {
                sides(center).map(|(inside, outside)| Command::Partition(vec![inside, outside]))
            }
            PlaceAction::Reconnect(_) if world.faults().cuts.is_empty() => None,
            PlaceAction::Reconnect(center) => {
                sides(center).map(|(inside, _)| Command::HealEnds(inside))
            }
        };
        command.is_some_and(|command| self.act(command))
    }
}
