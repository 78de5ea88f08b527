//! The timeline: one lane per node and client, with an overview of the whole run below. The lanes also act as
//! a slider for seeking.

use super::attributes::view_box;
use super::hooks::{use_size, use_wheel_zoom};
use super::link::use_link;
use crate::app::ViewMsg;
use crate::depiction::{self, Size};
use crate::text::page::{labels, timeline};
use crate::time::SimTime;
use std::rc::Rc;
use yew::prelude::*;

mod axis;
mod head;
mod landmarks;
mod lanes;
mod messages;
mod overlay;
mod overview;
mod pointers;
mod scrubber;
mod tools;

use axis::Axis;
use head::Head;
use landmarks::Landmarks;
use lanes::{Gaps, LaneNames, Lanes, Strokes};
use overlay::Overlay;
use overview::Overview;
use scrubber::Scrubber;
use tools::Tools;

#[derive(Properties, PartialEq)]
pub(crate) struct TimelineProps {
    pub picture: Rc<depiction::Timeline>,
    pub now: SimTime,
    pub overlay: Rc<depiction::TimelineOverlay>,
    /// The selected message.
    pub message: Option<u64>,
}

#[component]
pub(crate) fn Timeline(props: &TimelineProps) -> Html {
    let link = use_link();
    let (all, room) = (use_node_ref(), use_node_ref());
    let on_size =
        use_callback(link.clone(), |size: Size, link| link.send(ViewMsg::ResizeTimeline(size)));
    use_size(&room, on_size);
    let on_zoom = use_callback(link, |change, link| link.send(ViewMsg::MoveWindow(change)));
    use_wheel_zoom(&all, &room, on_zoom);
    let (picture, now) = (&props.picture, props.now);
    html! {
        <div ref={all} class="timeline" data-testid="timeline" data-dimmed={props.overlay.lit.as_ref().map(|_| "")}>
            <LaneNames lanes={picture.lanes.clone()} />
            <div class="timeline-track">
                <Landmarks landmarks={picture.landmarks.clone()} />
                <div ref={room} class="timeline-room">
                    { drawing(picture, now) }
                    <p class="timeline-empty" hidden={!picture.overview.bars.is_empty()}>
                        { labels::TIMELINE_EMPTY }
                    </p>
                    <p class="timeline-crowd" data-testid="crowd" hidden={picture.crowd == 0}>
                        { timeline::crowd(picture.crowd) }
                    </p>
                    <Scrubber picture={picture.clone()} {now} message={props.message} />
                    <Overlay picture={picture.clone()} overlay={props.overlay.clone()} />
                </div>
                <Axis ticks={picture.ticks.clone()} gaps={picture.gaps.clone()} />
                <Overview picture={picture.clone()} {now} />
            </div>
            <Tools width={picture.size.width} />
        </div>
    }
}

fn drawing(picture: &Rc<depiction::Timeline>, now: SimTime) -> Html {
    let scale = &picture.scale;
    html! {
        <svg class="timeline-picture" viewBox={view_box(picture.size)} preserveAspectRatio="none"
            aria-hidden="true">
            <Lanes lanes={picture.lanes.clone()} width={picture.size.width} />
            <Gaps gaps={picture.gaps.clone()} height={picture.size.height} />
            <Strokes strokes={picture.strokes.clone()} />
            <Head size={picture.size} edge={scale.end_of(picture.edge)}
                now={scale.shows(now).then(|| scale.x_of(now))} />
        </svg>
    }
}
