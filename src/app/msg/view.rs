//! Messages that change what the page shows, and leave the run as it is.

use crate::app::Panel;
use crate::scene::{FlightRole, Size, StageNeeds};
use crate::time::SimTime;

/// What is looked at, and how much room there is for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ViewMsg {
    /// Put this node into the inspector, or none.
    SelectNode(Option<u16>),
    /// Put this message into the inspector, or none.
    SelectMessage(Option<u64>),
    /// Put this request into the inspector; `None` follows the newest.
    SelectRequest(Option<u32>),
    /// Whether every message is shown and told of, gossip too.
    ShowBackground(bool),
    /// The stage and the timeline leave out this kind of message.
    Hide(Option<FlightRole>),
    /// The stage has this size, and its layout has to meet these needs.
    FitStage(Size, StageNeeds),
    /// The workbench shows this panel.
    OpenPanel(Panel),
    /// Texts on the stage are larger than usual, as for a room, or no longer.
    Enlarge(bool),
    /// The stage has this size.
    ResizeStage(Size),
    /// The timeline has this size.
    ResizeTimeline(Size),
    /// The graph of versions has this size.
    ResizeVersions(Size),
    /// The timeline shows another stretch of the run.
    MoveWindow(WindowMove),
    /// The notice with this number was read.
    DismissNotice(u32),
}

/// How the stretch changes that the timeline shows. Places and widths are tenths of a pixel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WindowMove {
    /// What stands at this place stays there, and what was so wide is as wide as that.
    Zoom {
        /// The place, from the left edge.
        x: i32,
        /// How wide it was.
        before: u32,
        /// How wide it is from now on.
        after: u32,
    },
    /// The playhead stays where it is, or the middle if it is out of sight, and all else comes closer or
    /// goes away.
    Closer(bool),
    /// So much further on; less than nothing goes back.
    Pan(i32),
    /// It begins at this time.
    Begin(SimTime),
    /// It begins and ends at these times.
    Span(SimTime, SimTime),
    /// It shows the selected request; where it does so already, the whole run.
    Fit,
}
