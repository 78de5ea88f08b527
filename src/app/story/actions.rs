//! Lists the possible targets of each action under "Add a step", such as nodes and clients.

use crate::app::change::ChangeMsg;
use crate::app::open_run::OpenRun;
use crate::app::{ClientMsg, ClusterMsg, LoadMsg, MergeChoice, Msg, ShopMsg, WaitMsg};
use crate::depiction::Action;
use crate::dynamo::ids::NodeId;
use crate::dynamo::policy::Topology;
use crate::limits::NODES_MAX;
use crate::sim::client::Client;
use crate::sim::world::{Health, World};
use crate::text::page::{self, actions as words};
use std::rc::Rc;

/// How many carts to store when the user fills the cluster with data. The Keys view stores the same number.
const CARTS: u16 = 300;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Offered {
    /// The action needs no choice, and sends this message at once.
    AtOnce(Msg),
    /// The action's possible targets, each with its label and message. If there are none, the action isn't possible
    /// now.
    Choices(Vec<(Rc<str>, Msg)>),
    /// The action opens a form.
    Form,
}

impl Offered {
    fn at_once(is_possible: bool, msg: impl Into<Msg>) -> Self {
        if is_possible { Self::AtOnce(msg.into()) } else { Self::Choices(Vec::new()) }
    }
}

/// One node's or client's clock, as listed in the form for setting a clock.
#[cfg(target_arch = "wasm32")]
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ClockChoice {
    pub of: crate::depiction::End,
    pub name: Rc<str>,
    pub offset_us: i64,
    pub us_per_day: i64,
}

impl Offered {
    pub(crate) fn of(run: &OpenRun, action: Action) -> Self {
        let world = run.document.world();
        let (policy, is_split) = (&world.cluster().policy, !world.faults().cuts.is_empty());
        let is = |wanted: Health| move |_, health| health == wanted;
        let is_follower = |node, health| {
            policy.topology == Topology::SingleLeader
                && health == Health::Up
                && world.newest_leader() != Some(node)
        };
        match action {
            Action::Put => Self::for_clients(world, &|_| true, &ClientMsg::PutProposed),
            Action::Get => Self::for_clients(world, &|_| true, &ClientMsg::Get),
            Action::Delete => Self::for_clients(world, &|_| true, &ClientMsg::Delete),
            Action::Merge => Self::for_clients(
                world,
                &|it| it.key_to_merge().is_some(),
                &ClientMsg::Merge(MergeChoice::Union),
            ),
            Action::Kill => {
                Self::for_nodes(world, &|_, health| health != Health::Down, ClusterMsg::Crash)
            }
            Action::Restart => Self::for_nodes(world, &is(Health::Down), ClusterMsg::restart),
            Action::Pause => Self::for_nodes(world, &is(Health::Up), ClusterMsg::pause),
            Action::Resume => Self::for_nodes(world, &is(Health::Paused), ClusterMsg::resume),
            Action::Slow => Self::for_nodes(world, &|_, _| !world.is_manual(), LoadMsg::ToggleSlow),
            Action::Wipe => Self::for_nodes(world, &|_, _| true, ClusterMsg::wipe),
            Action::CutOff => {
                Self::for_nodes(world, &|_, _| true, |node| ClusterMsg::CutOff(vec![node]))
            }
            Action::Leave => Self::for_nodes(world, &|_, _| true, ClusterMsg::Leave),
            Action::Replace => Self::for_nodes(world, &is(Health::Down), ClusterMsg::Replace),
            Action::CleanUp => Self::for_nodes(world, &is(Health::Up), ClusterMsg::clean_up),
            Action::Promote => {
                Self::for_nodes(world, &is_follower, |node| ClusterMsg::promote(node, true))
            }
            Action::Follow => Self::for_nodes(world, &is_follower, ClusterMsg::Follow),
            Action::Split => Self::at_once(!is_split && world.hosts().len() > 1, ClusterMsg::Split),
            Action::Heal => Self::at_once(is_split, ClusterMsg::heal()),
            Action::Join => {
                Self::at_once(world.hosts().len() < usize::from(NODES_MAX), ClusterMsg::AddNode)
            }
            Action::StoreCarts => {
                Self::at_once(world.filled().count < CARTS, ClusterMsg::Fill(CARTS))
            }
            Action::AddClient => {
                Self::at_once(run.editing().can_add_client(), ChangeMsg::AddClient)
            }
            Action::Shop => match world.shop().filter(|it| it.is_open()) {
                Some(_) => Self::AtOnce(ShopMsg::Close.into()),
                None => Self::AtOnce(
                    ShopMsg::Open(world.shop().map(|it| it.traffic()).unwrap_or_default()).into(),
                ),
            },
            Action::Wait => Self::Choices(
                page::WAITS.map(|(length, name)| (name.into(), Msg::Wait(WaitMsg(length)))).into(),
            ),
            Action::Compare => Self::for_pairs(world, &run.selection.key),
            Action::Place => Self::for_places(world),
            Action::Restore if world.hosts().iter().all(|it| it.health != Health::Down) => {
                Self::Choices(Vec::new())
            }
            Action::AskClass if !run.editing().can_edit() => Self::Choices(Vec::new()),
            Action::AskClass
            | Action::Restore
            | Action::Clock
            | Action::Partition
            | Action::Link
            | Action::Network
            | Action::Messages
            | Action::Rule => Self::Form,
        }
    }

    fn for_clients(world: &World, fits: &dyn Fn(&Client) -> bool, msg: &ClientMsg) -> Self {
        let choice = |it: &Rc<Client>| {
            (Rc::clone(world.names().client(it.id)), Msg::Client(it.id.0, msg.clone()))
        };
        Self::Choices(world.clients().iter().filter(|it| fits(it)).map(choice).collect())
    }

    fn for_nodes<M: Into<Msg>>(
        world: &World,
        fits: &dyn Fn(NodeId, Health) -> bool,
        msg: fn(u16) -> M,
    ) -> Self {
        let members = world.cluster().view.members.iter();
        let members = members.filter(|it| fits(**it, world.hosts()[usize::from(it.0)].health));
        Self::Choices(
            members.map(|it| (Rc::clone(world.names().node(*it)), msg(it.0).into())).collect(),
        )
    }

    /// Offers pairs of nodes to run anti-entropy between. Each pair is two running replicas of `key`.
    fn for_pairs(world: &World, key: &str) -> Self {
        let (cluster, names) = (world.cluster(), world.names());
        let mut replicas =
            cluster.view.ring.primaries(names.key_or_unused(key), cluster.policy.quorum.n);
        replicas.retain(|it| {
            cluster.policy.compares_copies()
                && world.hosts()[usize::from(it.0)].health == Health::Up
        });
        let mut choices = Vec::new();
        for (at, node) in replicas.iter().enumerate() {
            for peer in replicas[at + 1..].iter().filter(|it| *it != node) {
                let label = words::pair(names.node(*node), names.node(*peer));
                choices.push((
                    label.into(),
                    ClusterMsg::Compare { node: node.0, peer: peer.0 }.into(),
                ));
            }
        }
        Self::Choices(choices)
    }

    fn for_places(world: &World) -> Self {
        let buttons = crate::projection::place_buttons(world, &|node| world.is_down(node));
        Self::Choices(
            buttons
                .into_iter()
                .map(|it| (it.label, ClusterMsg::AtPlace(it.action).into()))
                .collect(),
        )
    }
}

#[cfg(target_arch = "wasm32")]
impl ClockChoice {
    /// Lists each client's and member's clock, with its name and its offset in microseconds.
    pub(crate) fn all(run: &OpenRun) -> Vec<Self> {
        let world = run.document.world();
        let all = world.clocks().map(|(of, clock)| Self {
            of: crate::projection::why::end(of),
            name: Rc::clone(world.names().endpoint(of)),
            offset_us: clock.rounded_offset_us(world.now()),
            us_per_day: clock.drift.us_per_day,
        });
        all.collect()
    }
}
