//! The picture of a moment: `scene(history, time, selection)` as plain values of `crate::scene`. What
//! the engine counted is read here and never counted again.
//!
//! `trace_index` reads the trace once, event by event; the rest projects the world at the cursor, the
//! index and the selection. `cache` keeps what two moments have in common.

mod cache;
mod client_card;
mod clients;
mod clocks;
mod flights;
mod headline;
mod labels;
mod layout;
mod links;
mod live_versions;
mod message_panel;
mod messages;
mod network;
mod node_card;
mod node_status;
mod nodes;
mod panels;
mod partition;
mod path;
mod pen;
mod request;
mod ring;
mod stale;
mod system;
mod timeline;
mod tolerance;
mod trace_index;
mod tree;
mod typeset;
mod version_graph;
mod view;
mod waits;
mod way;

pub use cache::{SceneCache, scene, whole_account};
pub use clocks::clock_entry;
pub use flights::CROSS;
pub use messages::role;
pub use ring::color;
pub use system::system;
pub use timeline::{FoldedTime, Stretch, TimeWindow, Zoom};
pub use view::{Selection, View};
