//! Network settings and link faults.

use super::Mark;
use super::partition::NamedEnd;
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;
use crate::sim::setup::Probability;
use crate::time::SimDuration;
use std::rc::Rc;

/// A class of links that share a latency setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// From node to node.
    Nodes,
    /// Between a client and a node.
    Clients,
    /// From one data center to another. Without data centers, it means [`Self::Nodes`].
    DataCenters,
}

/// A random message fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chance {
    Loss,
    Duplicate,
}

/// A fault that can be applied to one link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LinkChange {
    /// Holds messages until the link is cleared.
    #[default]
    Hold,
    /// Drops every message.
    Drop,
    /// Adds a delay.
    Delay,
    /// Overrides the network's latency.
    Latency,
    /// Overrides the loss rate.
    Loss,
    /// Overrides the duplication rate.
    Duplicate,
}

impl LinkChange {
    pub const ALL: [Self; 6] =
        [Self::Hold, Self::Drop, Self::Delay, Self::Latency, Self::Loss, Self::Duplicate];

    /// Returns an example argument, if the change takes one.
    pub const fn example(self) -> Option<&'static str> {
        match self {
            Self::Hold | Self::Drop => None,
            Self::Delay | Self::Latency => Some("100 ms"),
            Self::Loss | Self::Duplicate => Some("20 %"),
        }
    }
}

/// The network settings. Empty if a script delivers the messages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NetworkPanel {
    /// The available presets, calmest first.
    pub weathers: Vec<NetworkPreset>,
    /// The preset that matches the current settings, if any.
    pub weather: Option<NetworkPreset>,
    /// Latency settings.
    pub routes: Vec<RouteRow>,
    /// Loss and duplication rates.
    pub chances: Vec<(Chance, Probability)>,
    /// The nodes that haven't left, followed by the clients.
    pub ends: Rc<[NamedEnd]>,
    /// Links with fault rules.
    pub links: Vec<LinkRow>,
    /// Whether the network holds every message until the user delivers or drops it.
    pub is_yours: bool,
}

/// A directed link with fault rules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkRow {
    pub from: NamedEnd,
    pub to: NamedEnd,
    /// A description of each rule.
    pub effects: Vec<Rc<str>>,
}

/// The effect of a link's rules, ordered by increasing severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LinkFate {
    /// Some messages are duplicated.
    Twice,
    /// The latency differs from other links.
    Slow,
    /// Some messages are lost.
    Lossy,
    Held,
    /// All messages are lost.
    Silent,
}

/// The arrow and label that mark a faulty network link in the cluster's picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkMark {
    pub id: u32,
    pub fate: LinkFate,
    /// An SVG arrow from sender to receiver.
    pub path: Rc<str>,
    /// The label. Empty if it doesn't fit.
    pub word: Vec<Mark>,
}

/// The latency setting for one class of links.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RouteRow {
    pub route: Route,
    /// The distribution that these links' latencies are drawn from.
    pub law: LatencyKind,
    /// The available distributions.
    pub laws: Vec<LatencyKind>,
    /// The distribution's parameters.
    pub bounds: Vec<SimDuration>,
}
