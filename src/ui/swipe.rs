//! Distinguishes a swipe along a time control from one that only starts on it. On a phone, these controls lie right
//! below the stage, and browsers snap a nearby touch to them.

use super::browser;
use web_sys::{PointerEvent, PointerEventInit};

/// How far a finger moves before its direction counts, in CSS pixels.
const SLOP: i32 = 8;

/// The direction of a swipe that began on a time control. A variant's two numbers are the x and y where the finger
/// started, in the viewport.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Swipe {
    Undecided(i32, i32),
    /// A finger that moves sideways, or any other input.
    #[default]
    Along,
    /// A finger that moves up or down.
    Across(i32, i32),
}

impl Swipe {
    pub(crate) fn begin(event: &PointerEvent) -> Self {
        if is_finger(event) {
            Self::Undecided(event.client_x(), event.client_y())
        } else {
            Self::Along
        }
    }

    pub(crate) fn is_across(self) -> bool {
        matches!(self, Self::Across(..))
    }

    /// Decides the swipe's direction once the finger has moved far enough. If a vertical swipe reaches the cluster's
    /// picture, it's passed on and draws a network partition there.
    pub(crate) fn follow(&mut self, event: &PointerEvent) {
        if !is_finger(event) {
            return;
        }
        if let Self::Undecided(x, y) = *self {
            let (along, across) = ((event.client_x() - x).abs(), (event.client_y() - y).abs());
            if along.max(across) >= SLOP {
                *self = if along > across { Self::Along } else { Self::Across(x, y) };
            }
        }
        if let Self::Across(x, y) = *self {
            hand_to_stage(event, x, y);
        }
    }
}

fn is_finger(event: &PointerEvent) -> bool {
    event.pointer_type() == "touch"
}

/// Hands a swipe over to the stage if the finger is now above it. The stage gets a press at the swipe's start (`x`, `y`),
/// and then the rest of the swipe.
fn hand_to_stage(event: &PointerEvent, x: i32, y: i32) -> Option<()> {
    let stage = browser::closest_at((event.client_x(), event.client_y()), ".stage")?;
    let press = PointerEventInit::new();
    press.set_bubbles(true);
    press.set_is_primary(event.is_primary());
    press.set_client_x(x);
    press.set_client_y(y);
    stage.set_pointer_capture(event.pointer_id()).ok()?;
    let press = PointerEvent::new_with_event_init_dict("pointerdown", &press).ok()?;
    stage.dispatch_event(&press).ok().map(drop)
}
