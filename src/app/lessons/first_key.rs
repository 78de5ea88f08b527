//! Chooses the key to display when a lesson opens.

use crate::lesson::Lesson;
use std::rc::Rc;

/// Plays the lesson until it uses a key, and returns that key.
pub(super) fn first_key(lesson: &Lesson) -> Option<Rc<str>> {
    let mut stand = lesson.begin(0);
    let mut scripts = lesson.steps().iter().enumerate().flat_map(|(at, step)| {
        // The first step's setup has already run.
        step.setup.iter().filter(move |_| at > 0).chain(step.script())
    });
    loop {
        if let Some((key, _)) = stand.history.world().names().keys().next() {
            return Some(Rc::clone(key));
        }
        stand.play(lesson, scripts.next()?);
    }
}
