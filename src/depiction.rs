//! A depiction is all that one frame draws, as plain values: shapes, positions and roles, but no colors. `projection`
//! computes it, and equal depictions render identically.
//!
//! Lengths and positions are integer tenths of a CSS pixel, so depictions are `Eq`. The stage is laid out at its
//! displayed size rather than scaled to fit. SVG paths are the exception: they're ready-made strings in CSS
//! pixels, with at most one decimal.

mod badges;
mod branches;
mod cards;
mod classic;
mod compare;
pub(crate) mod conditions;
mod css;
mod dial;
mod drawing;
mod first_minute;
mod flights;
mod focus;
mod headline;
mod history;
mod lesson;
mod load;
mod network;
mod omissions;
mod pad;
mod panels;
mod partition;
mod pieces;
mod placed_ring;
mod places;
mod practice;
mod repair;
mod role;
mod sequence;
mod shapes;
mod shop;
mod stage;
mod steps;
mod stroke;
mod system;
mod time_scale;
mod timeline;
mod timeline_overlay;
mod values;
mod why;

#[cfg(target_arch = "wasm32")]
pub(crate) use crate::check::risks::{Risk, RiskAnswer};
pub(crate) use crate::stage_view::Chart;
pub use branches::{BranchPanel, BranchRow};
pub use cards::*;
pub(crate) use classic::Classic;
pub(crate) use compare::{SettingCell, SettingsTable, ShopperProblem};
pub(crate) use css::{curved_line, polyline};
pub use css::{point_attr, push_point, px};
pub use dial::{Dial, HeldKey};
pub use drawing::{Anchor, Area, Label, Mark};
pub use first_minute::{Beat, FirstMinuteDepiction};
pub(crate) use flights::*;
pub(crate) use focus::{Extras, Focus, Purpose};
pub(crate) use headline::Cure;
pub use headline::{Headline, LectureCard};
pub(crate) use history::{BarEnd, Guarantee, Handle, HistoryAction, HistoryFocus, RungChoice};
pub use lesson::*;
pub(crate) use load::{Bottleneck, Load, NodeLoad, ScaleLine, ScalePlot, ScalePoint, Score};
pub use network::{Chance, LinkChange, LinkFate, LinkMark, LinkRow, NetworkPanel, Route, RouteRow};
pub(crate) use omissions::{Omissions, Omit};
pub(crate) use pad::{Pad, PadButton};
pub use panels::*;
pub use partition::*;
pub(crate) use pieces::{
    NodeLook, OTHER_REQUESTS_ROW, Piece, PowerButton, QuorumResult, StagePieces, Subject, Unheard,
};
pub(crate) use placed_ring::{PlacedRing, Sketch};
pub use places::{Place, PlaceAction, PlaceButton, Places};
pub use practice::{PracticeCard, PracticeKind, Withheld};
pub use repair::{RepairChoice, ShownTrees, TreeFound, TreePlace};
pub(crate) use role::Role;
pub(crate) use sequence::{OldArrival, Sequence, SequenceArrow, SequenceBand, SequenceFocus};
pub use shapes::{
    Drawing, Hue, KeyDot, LoadBar, Shape, Spot, SpotTarget, StageAction, StageButton,
};
pub(crate) use shop::{Figure, Figures, SecondBar, Strip, StripMark};
pub use stage::*;
pub(crate) use steps::{Action, ActionGroup, Lock};
pub use stroke::{Stroke, StrokePart, stroke_at};
pub(crate) use system::RingSizes;
pub use system::{KnobRow, SystemPanel};
pub use time_scale::{Knot, TimeScale};
pub use timeline::*;
pub use timeline_overlay::*;
pub(crate) use values::{ValueKind, written_in};
pub use why::*;
#[cfg(target_arch = "wasm32")]
pub(crate) use {
    crate::dynamo::policy::{Knob, QuorumCount},
    crate::sim::traffic::{FIRST_SHOPPER, Traffic},
    shop::Fate,
};

pub use crate::dynamo::ring::spread::Copies;
pub use crate::sim::preview::KeysChoice;
pub use crate::stage_view::StageView;

use crate::time::SimTime;
use std::rc::Rc;

/// A position in tenths of a CSS pixel from the stage's top-left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Point {
    pub x: i32,
    pub y: i32,
}

/// A size in tenths of a CSS pixel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    pub width: i32,
    pub height: i32,
}

/// One of the style sheet's eight node colors (`--node-0` to `--node-7`). Colors repeat, so nodes are always
/// labeled too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeColor(pub u8);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeName {
    pub id: u16,
    pub name: Rc<str>,
}

/// Everything the page draws at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Depiction {
    /// The depiction's simulated time.
    pub now: SimTime,
    /// The ring, nodes, clients and messages.
    pub stage: Stage,
    /// The number of messages that will arrive or are held.
    pub in_flight: usize,
    /// The nodes a client can pick as coordinator: all that haven't left.
    pub coordinators: Rc<[NodeName]>,
    /// Clients waiting for a reply.
    pub waits: Rc<Vec<Wait>>,
    /// One panel per client, in scenario order.
    pub clients: Vec<Rc<ClientPanel>>,
    pub quorum: Rc<QuorumPanel>,
    pub network: Rc<NetworkPanel>,
    pub partition: Rc<PartitionPanel>,
    /// The inspected request. `None` before the first request.
    pub request: Option<Rc<RequestPanel>>,
    /// The versions of the selected key as a graph.
    pub versions: Rc<VersionsPanel>,
    pub replicas: Rc<ReplicasPanel>,
    /// The node in the inspector, if one is selected.
    pub node: Option<Rc<NodePanel>>,
    /// The message in the inspector, if one is selected and still known.
    pub message: Option<Rc<MessagePanel>>,
    pub timeline: Rc<Timeline>,
    /// The text above the stage. `None` until something happens.
    pub headline: Option<Headline>,
    /// The latest lines of the run's log, newest last.
    pub account: Rc<Vec<LogLine>>,
    /// The chart of shopper traffic under the cluster's picture. `None` unless the branch has traffic.
    pub strip: Option<Rc<Strip>>,
}
