//! What the Sequence view adds to the stage: sideways scrolling, and its story as a list.

use super::node_button::over;
use crate::app::sequence::SequenceMsg;
use crate::depiction::{Area, Sequence, Size, px};
use crate::text::page::sequence as words;
use crate::ui::hooks::{Glide, use_glide, use_rescale};
use crate::ui::link::use_link;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The tolerance when comparing scroll offsets, which browsers round to their pixels. In tenths of a CSS pixel.
const ROUNDING: i32 = 20;

#[derive(Properties, PartialEq)]
pub(super) struct SequenceWindowProps {
    pub sequence: Rc<Sequence>,
    /// Content that stays in place over the window while it scrolls.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(super) fn SequenceWindow(props: &SequenceWindowProps) -> Html {
    let Sequence { window, offset, offset_max, .. } = *props.sequence;
    let scroller = use_node_ref();
    use_effect_with((scroller.clone(), offset), |(scroller, offset)| {
        if let Some(element) = scroller.cast::<Element>()
            && (10 * element.scroll_left() - offset).abs() > ROUNDING
        {
            element.set_scroll_left(offset / 10);
        }
    });
    let onscroll = use_link().reads(move |event: Event| {
        let to = 10 * event.target_dyn_into::<Element>()?.scroll_left();
        if to + ROUNDING >= offset_max {
            return (offset != offset_max).then(|| SequenceMsg::FollowPlayhead.into());
        }
        Some(SequenceMsg::ScrollTo(to).into())
    });
    // After a click, the arrow keys should still step.
    let onclick = {
        let scroller = scroller.clone();
        move |_| _ = scroller.cast::<HtmlElement>().map(|it| it.blur())
    };
    let class = classes!(
        "sequence-window",
        (offset > 0).then_some("has-earlier"),
        (offset < offset_max).then_some("has-later")
    );
    let length = format!("width:calc(100% + {}px)", offset_max / 10);
    html! {
        <div ref={scroller} {class} ~style={over(window)} role="group" aria-label={words::WINDOW}
            tabindex={(offset_max > 0).then_some("0")} data-testid="sequence-window" {onscroll} {onclick}>
            <div class="sequence-length" ~style={length}><div class="sequence-pane">{ props.children.clone() }</div></div>
        </div>
    }
}

pub(super) fn story(sequence: &Sequence) -> Html {
    html! {
        <ol aria-label={words::STORY} data-testid="sequence-story">
            { for sequence.story.iter().map(|(event, text)| html! { <li key={*event}>{ text.clone() }</li> }) }
        </ol>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct FollowProps {
    /// The horizontal scroll offset that keeps the playhead in view.
    pub offset: i32,
    pub zoom: i32,
    /// The x of the window's left edge, which stays in place while the scale changes.
    pub left: i32,
    pub size: Size,
    pub children: Html,
}

/// Wraps the diagram, and animates its sideways scrolling and its changes of zoom.
#[component]
pub(super) fn Follow(props: &FollowProps) -> Html {
    let Glide { class, style } =
        use_glide(Area { left: -props.offset, ..Area::default() }, props.size);
    let rescale = use_rescale(props.zoom, props.size);
    let origin = format!("transform-origin:{}px 0;{}", px(props.left), rescale.style);
    html! {
        <g class={rescale.class} ~style={origin}>
            <g class={classes!("sequence", class)} ~style={style}>{ props.children.clone() }</g>
        </g>
    }
}

/// Tints the part of the Sequence view's window that shows these trace events.
pub(super) fn step_light((sequence, events): (&Sequence, &std::ops::Range<u32>)) -> Html {
    let area = sequence.area_of(events);
    html! { <div class="step-light" hidden={area.width <= 0} ~style={over(area)} data-testid="step-light"></div> }
}
