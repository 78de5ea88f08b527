//! Drives playback with animation frames, or with one tick per second under reduced motion. Frame durations
//! are capped so that a background tab resumes where it left off.

use super::hooks::{use_frame, use_media};
use super::link::use_link;
use crate::app::{CompareMsg, TimeMsg, WhyMsg};
use crate::checked::truncate;
use gloo_timers::callback::Interval;
use yew::prelude::*;

const FRAME_LONGEST_MS: f64 = 100.0;
/// The time between two events under reduced motion.
const BEAT_MS: u32 = 1_000;

#[derive(Properties, PartialEq)]
pub(crate) struct MotionProps {
    pub is_moving: bool,
    /// Whether what-if replays of the run are being computed. That work needs animation frames, even under reduced motion.
    pub has_forks: bool,
    /// Whether a long computation is running: **Compare settings**, the search for risks, or "How far does it scale?".
    /// These always need animation frames, as what-if replays do.
    pub is_comparing: bool,
}

/// Sends frames or ticks while `is_moving`. Renders nothing.
#[component]
pub(crate) fn Motion(props: &MotionProps) -> Html {
    let link = use_link();
    let is_reduced = use_media("(prefers-reduced-motion: reduce)");
    let (has_frames, has_beats) = (props.is_moving && !is_reduced, props.is_moving && is_reduced);
    let last = use_mut_ref(|| None);
    let forgotten = last.clone();
    use_effect_with(has_frames, move |_| {
        forgotten.replace(None);
    });
    let on_frame = use_callback(link.clone(), move |time: f64, link| {
        // The first frame has no previous timestamp.
        if let Some(last) = last.replace(Some(time)) {
            link.send(TimeMsg::Frame(microseconds(time - last)));
        }
    });
    use_frame(has_frames, on_frame);
    let on_work = use_callback(link.clone(), |_: f64, link| link.send(WhyMsg::Work));
    use_frame(props.has_forks, on_work);
    let on_compare = use_memo(link.clone(), |link| link.sends(CompareMsg::Work));
    use_frame(props.is_comparing, Callback::clone(&on_compare));
    use_effect_with((has_beats, link), |(has_beats, link)| {
        let link = link.clone();
        let beats = has_beats.then(|| Interval::new(BEAT_MS, move || link.send(TimeMsg::Tick)));
        move || drop(beats)
    });
    html! {}
}

/// Clamps a frame's duration and converts it to microseconds.
fn microseconds(milliseconds: f64) -> u64 {
    truncate(milliseconds.clamp(0.0, FRAME_LONGEST_MS) * 1_000.0)
}
