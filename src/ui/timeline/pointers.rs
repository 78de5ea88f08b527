//! Recognizes clicks, drags and pinches on the timeline.

use crate::app::WindowMove;
use crate::ui::browser;
use crate::ui::swipe::Swipe;
use web_sys::Element;
use yew::prelude::*;

/// The drag threshold, in tenths of a pixel.
const STILL: u32 = 40;

#[derive(Clone, Copy, Debug)]
struct Pointer {
    id: i32,
    x: i32,
}

/// The pointers that are down on an element.
#[derive(Debug, Default)]
pub(crate) struct Pointers {
    down: Vec<Pointer>,
    /// The first pointer's starting x coordinate.
    began: i32,
    swipe: Swipe,
    /// Whether the gesture has become a drag or pinch.
    has_moved: bool,
    has_pinched: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Gesture {
    /// The horizontal distance moved, positive to the right.
    Drag(i32),
    /// A zoom followed by a pan.
    Pinch(WindowMove, WindowMove),
}

impl Pointers {
    /// Tracks and captures a pointer, so that a drag can continue outside the element. Returns true if it is
    /// the first pointer.
    pub(crate) fn press(&mut self, event: &PointerEvent, room: &Element) -> bool {
        if event.button() != 0 {
            return false;
        }
        // Capturing can't fail while the pointer is down.
        let _ = room.set_pointer_capture(event.pointer_id());
        let (id, x) = (event.pointer_id(), browser::place_in(event, room).x);
        self.down.retain(|pointer| pointer.id != id);
        self.down.truncate(1);
        self.down.push(Pointer { id, x });
        let is_first = self.down.len() == 1;
        if is_first {
            self.began = x;
            self.swipe = Swipe::begin(event);
        }
        (self.has_moved, self.has_pinched) = (!is_first, !is_first);
        is_first
    }

    /// Updates a pointer's position and returns the resulting gesture.
    pub(crate) fn drag(&mut self, event: &PointerEvent, room: &Element) -> Option<Gesture> {
        if !self.has_pinched {
            self.swipe.follow(event);
            if self.swipe.is_across() {
                self.down.clear();
            }
        }
        let x = browser::place_in(event, room).x;
        let place = self.down.iter().position(|pointer| pointer.id == event.pointer_id())?;
        let before = std::mem::replace(&mut self.down[place].x, x);
        if let Some(other) = self.down.get(1 - place) {
            return Some(pinch((before, other.x), (x, other.x)));
        }
        if !self.has_moved && (x.abs_diff(self.began) < STILL || self.swipe != Swipe::Along) {
            self.down[place].x = before;
            return None;
        }
        self.has_moved = true;
        Some(Gesture::Drag(x - before))
    }

    /// Returns the start and current x coordinates of a single-pointer drag.
    pub(crate) fn span(&self) -> Option<(i32, i32)> {
        let [only] = self.down[..] else { return None };
        (self.has_moved && !self.has_pinched).then_some((self.began, only.x))
    }

    /// Stops tracking a pointer. Returns true if the gesture was a click.
    pub(crate) fn release(&mut self, event: &PointerEvent) -> bool {
        let count = self.down.len();
        self.down.retain(|pointer| pointer.id != event.pointer_id());
        self.down.len() < count && !self.has_moved
    }
}

/// Returns the zoom and pan that keep the content under both fingers.
fn pinch(before: (i32, i32), after: (i32, i32)) -> Gesture {
    let middle = |(one, other): (i32, i32)| one.midpoint(other);
    let apart = |(one, other): (i32, i32)| one.abs_diff(other).max(100);
    let zoom = WindowMove::Zoom { x: middle(before), before: apart(before), after: apart(after) };
    Gesture::Pinch(zoom, WindowMove::Pan(middle(before) - middle(after)))
}
