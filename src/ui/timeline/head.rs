//! Draws the playhead and shades the area beyond the live edge.

use crate::depiction::{Point, Size, px};
use crate::ui::attributes::line;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct HeadProps {
    pub size: Size,
    /// The x coordinate of the latest time simulated so far, in tenths of a pixel.
    pub edge: i32,
    /// The playhead's x coordinate, if it is visible.
    pub now: Option<i32>,
}

#[component]
pub(crate) fn Head(props: &HeadProps) -> Html {
    let Size { width, height } = props.size;
    html! {
        <g class="beyond">
            <rect class="beyond-shade" x={px(props.edge)} y="0" width={px((width - props.edge).max(0))}
                height={px(height)} />
            <path class="edge-line" d={upright(props.edge, height)} />
            <path class="playhead" d={props.now.map_or_else(String::new, |now| upright(now, height))} />
        </g>
    }
}

/// Returns the SVG path of a vertical line.
fn upright(x: i32, height: i32) -> String {
    let mut path = String::new();
    line(&mut path, Point { x, y: 0 }, Point { x, y: height });
    path
}
