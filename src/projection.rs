//! Turns a history, a time and a selection into the plain values of `crate::depiction`. Counts come from the
//! engine and are never recomputed here.
//!
//! `trace_index` reads each trace event once. The other modules combine that index with the selection and the
//! world at the cursor. `cache` reuses unchanged parts between frames.

mod block;
mod cache;
mod cargo;
mod client_card;
mod clients;
mod clocks;
pub(crate) mod compare;
mod curve;
mod facts;
mod flights;
pub(crate) mod headline;
mod key_count;
mod latest_versions;
mod layout;
mod links;
mod live_versions;
pub(crate) mod load;
mod merging;
mod message_panel;
mod messages;
mod network;
pub(crate) mod news;
mod node_status;
mod nodes;
mod overlap;
mod panels;
mod partition;
mod path;
mod picture;
mod pieces;
pub(crate) mod placed_ring;
mod ranges;
mod request;
mod ring;
mod route;
pub(crate) mod scale;
pub(crate) mod shop;
mod stale;
mod system;
pub(crate) mod systems;
mod timeline;
mod trace_index;
mod typeset;
mod view;
mod views;
mod voters;
mod waits;
mod ways;
pub(crate) mod why;

pub use cache::{DepictionCache, whole_log};
pub(crate) use cargo::arrow_texts;
pub use clocks::clock_entry;
pub use flights::CROSS;
pub(crate) use headline::Headlines;
pub(crate) use network::panel as network_panel;
pub(crate) use overlap::caveat;
pub(crate) use panels::quorum as quorum_panel;
pub use ring::color;
pub use system::system;
pub(crate) use timeline::{Focus, OverlayDrawing, times_of_steps};
pub use timeline::{Stretch, TimeWindow};
pub use view::{Selection, View};
pub(crate) use views::{nodes_at, place_buttons, versions::lanes};
#[cfg(test)]
pub(crate) use {cache::depiction, timeline::Zoom};
