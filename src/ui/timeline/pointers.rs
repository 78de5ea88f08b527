//! The pointers that are down on a part of the timeline: one drags or presses, two pinch.

use crate::app::WindowMove;
use crate::ui::browser;
use web_sys::Element;
use yew::prelude::*;

/// A pointer that has moved less than this, in tenths of a pixel, has pressed and not dragged.
const STILL: u32 = 40;

/// A pointer that is down.
#[derive(Clone, Copy, Debug)]
struct Pointer {
    id: i32,
    x: i32,
}

/// The pointers that are down on an element.
#[derive(Debug, Default)]
pub(crate) struct Pointers {
    down: Vec<Pointer>,
    /// Where the first went down.
    began: i32,
    /// Whether something was dragged or pinched since.
    has_moved: bool,
    has_pinched: bool,
}

/// What the pointers do.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Gesture {
    /// The only one is dragged so far to the right.
    Drag(i32),
    /// Two of them pinch.
    Pinch(WindowMove, WindowMove),
}

impl Pointers {
    /// A pointer goes down. Whatever it does until it goes up comes here: else a drag would end where it
    /// leaves the element. True if it is the first.
    pub(crate) fn press(&mut self, event: &PointerEvent, room: &Element) -> bool {
        if event.button() != 0 {
            return false;
        }
        // A pointer that is down can be captured.
        let _ = room.set_pointer_capture(event.pointer_id());
        let (id, x) = (event.pointer_id(), browser::place_in(event, room).x);
        self.down.retain(|pointer| pointer.id != id);
        self.down.truncate(1);
        self.down.push(Pointer { id, x });
        let is_first = self.down.len() == 1;
        if is_first {
            self.began = x;
        }
        (self.has_moved, self.has_pinched) = (!is_first, !is_first);
        is_first
    }

    /// A pointer moves.
    pub(crate) fn drag(&mut self, event: &PointerEvent, room: &Element) -> Option<Gesture> {
        let x = browser::place_in(event, room).x;
        let place = self.down.iter().position(|pointer| pointer.id == event.pointer_id())?;
        let before = std::mem::replace(&mut self.down[place].x, x);
        if let Some(other) = self.down.get(1 - place) {
            return Some(pinch((before, other.x), (x, other.x)));
        }
        if !self.has_moved && x.abs_diff(self.began) < STILL {
            self.down[place].x = before;
            return None;
        }
        self.has_moved = true;
        Some(Gesture::Drag(x - before))
    }

    /// Returns where the only pointer went down and where it is now, once it has been dragged.
    pub(crate) fn span(&self) -> Option<(i32, i32)> {
        let [only] = self.down[..] else { return None };
        (self.has_moved && !self.has_pinched).then_some((self.began, only.x))
    }

    /// A pointer goes up. True if it was pressed and never dragged.
    pub(crate) fn release(&mut self, event: &PointerEvent) -> bool {
        let count = self.down.len();
        self.down.retain(|pointer| pointer.id != event.pointer_id());
        self.down.len() < count && !self.has_moved
    }
}

/// What was under two fingers stays under them.
fn pinch(before: (i32, i32), after: (i32, i32)) -> Gesture {
    let middle = |(one, other): (i32, i32)| one.midpoint(other);
    let apart = |(one, other): (i32, i32)| one.abs_diff(other).max(100);
    let zoom = WindowMove::Zoom { x: middle(before), before: apart(before), after: apart(after) };
    Gesture::Pinch(zoom, WindowMove::Pan(middle(before) - middle(after)))
}
