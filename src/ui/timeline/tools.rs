//! Buttons for zooming and panning the timeline.

use crate::app::{ViewMsg, WindowMove};
use crate::text::page::timeline;
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ToolsProps {
    /// The width of the lanes, in tenths of a pixel.
    pub width: i32,
}

#[component]
pub(crate) fn Tools(props: &ToolsProps) -> Html {
    let link = use_link();
    let step = props.width / 2;
    let button = |title: &'static str, name: &'static str, picture, change| {
        html! {
            <button class={classes!("timeline-tool", name)} aria-label={title} {title} data-testid={name}
                onclick={link.sends(ViewMsg::MoveWindow(change))}>
                { icon(picture) }
            </button>
        }
    };
    html! {
        <div class="timeline-tools" role="group" aria-label={timeline::TOOLS}>
            { button(timeline::CLOSER, "zoom-in", Icon::Plus, WindowMove::Closer(true)) }
            { button(timeline::FURTHER, "zoom-out", Icon::Minus, WindowMove::Closer(false)) }
            { button(timeline::FIT, "fit", Icon::Fit, WindowMove::Fit) }
            { button(timeline::EARLIER, "pan-earlier", Icon::Earlier, WindowMove::Pan(-step)) }
            { button(timeline::LATER, "pan-later", Icon::Later, WindowMove::Pan(step)) }
        </div>
    }
}
