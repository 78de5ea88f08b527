//! Messages that change the view without affecting the run.

use crate::app::Panel;
use crate::depiction::{FlightRole, KeysChoice, Size, StageNeeds, StageView, TreePlace};
use crate::time::SimTime;
use std::rc::Rc;

/// A change to the selection or layout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ViewMsg {
    ShowView(StageView),
    /// Selects the version with this ID as one of the two that are compared.
    CompareVersion(u32),
    ChooseKeys(KeysChoice),
    /// Shows these two replicas in the Repair view.
    ChoosePair([u16; 2]),
    /// Shows which keys a Merkle tree's hash covers, while the pointer is on that hash.
    PointAtHash(Option<TreePlace>),
    /// Pins a hash in a Merkle tree. The page then keeps showing the keys under that hash, and selects one of them. Pinning
    /// the same hash again unpins it.
    PinHash(Option<TreePlace>),
    /// Makes this the key on the stage and in every client's draft.
    SelectKey(Rc<str>),
    SelectNode(Option<u16>),
    SelectMessage(Option<u64>),
    /// Selects the request with this number. With `None`, the page follows the newest request.
    SelectRequest(Option<u32>),
    /// Shows or hides background traffic such as gossip.
    ShowBackground(bool),
    /// Hides this kind of message on the stage and the timeline. With `None`, no kind is hidden.
    Hide(Option<FlightRole>),
    /// Sets the stage's size and layout constraints.
    FitStage(Size, StageNeeds),
    OpenPanel(Panel),
    /// Turns large stage text for projectors on or off.
    Enlarge(bool),
    ResizeTimeline(Size),
    /// Pans or zooms the timeline.
    MoveWindow(WindowMove),
    /// Highlights a message's causes and effects on the timeline.
    PointAtMessage(Option<u64>),
    DismissNotice(u32),
}

/// A change to the timeline's visible range. Positions and widths are in tenths of a pixel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WindowMove {
    /// Zooms the timeline around the position `x` by a factor of `after / before`.
    Zoom {
        /// The position to zoom around, in tenths of a pixel from the timeline's left edge.
        x: i32,
        before: u32,
        after: u32,
    },
    /// Zooms in (true) or out around the playhead, or around the center if the playhead is off screen.
    Closer(bool),
    /// Pans the timeline by this distance, in tenths of a pixel. Negative values go back in time.
    Pan(i32),
    /// Pans so that the range starts at this time.
    Begin(SimTime),
    Span(SimTime, SimTime),
    /// Zooms to fit the selected request. If already zoomed to it, shows the whole run.
    Fit,
}
