//! Buttons above the lanes for jumping to notable events.

use crate::app::TimeMsg;
use crate::depiction::{Landmark, LandmarkKind, px};
use crate::text::page::{labels, timeline};
use crate::ui::components::icons::{Icon, icon};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LandmarksProps {
    pub landmarks: Rc<[Landmark]>,
}

#[component]
pub(crate) fn Landmarks(props: &LandmarksProps) -> Html {
    let link = use_link();
    html! {
        <ul class="landmarks" aria-label={labels::LANDMARKS}>
            { for props.landmarks.iter().map(|landmark| button(landmark, &link)) }
        </ul>
    }
}

/// Renders a button for one landmark, or for several that are too close to separate.
fn button(landmark: &Landmark, link: &AppLink) -> Html {
    let (class, picture) = mark(landmark.kind);
    let text = AttrValue::from(timeline::landmark_tip(landmark));
    let count = match landmark.count {
        count @ 0..100 => count.to_string(),
        _ => timeline::MANY.to_string(),
    };
    html! {
        <li key={landmark.event}>
            <button class={classes!("landmark", class)} ~style={format!("--x:{}px", px(landmark.x))}
                aria-label={text.clone()} title={text} onclick={link.sends(TimeMsg::SeekToEvent(landmark.event))}>
                <span class="landmark-face">{ icon(picture) }</span>
                <span class="landmark-count" hidden={landmark.count < 2}>{ count }</span>
            </button>
        </li>
    }
}

/// Returns the CSS color class and the icon for a marker on the timeline.
pub(super) fn mark(kind: LandmarkKind) -> (&'static str, Icon) {
    match kind {
        LandmarkKind::QuorumMet => ("is-good", Icon::Check),
        LandmarkKind::QuorumFailed => ("is-bad", Icon::Cross),
        LandmarkKind::HintStored => ("is-warn", Icon::Hint),
        LandmarkKind::HintDelivered => ("is-good", Icon::Hint),
        LandmarkKind::Repaired => ("is-good", Icon::Repair),
        LandmarkKind::ConflictBorn => ("is-warn", Icon::Fork),
        LandmarkKind::ConflictMerged => ("is-good", Icon::Merge),
        LandmarkKind::Fault => ("is-warn", Icon::Kill),
        LandmarkKind::Healed => ("is-good", Icon::Restart),
        LandmarkKind::StaleRead => ("is-warn", Icon::Stale),
        LandmarkKind::LostWrite => ("is-bad", Icon::Delete),
        LandmarkKind::Members => ("is-quiet", Icon::Restart),
    }
}
