//! Chooses the key to display when a lesson opens.

use crate::app::Model;
use crate::lesson::Lesson;
use std::rc::Rc;

impl Model {
    /// Shows the lesson's first key on the ring and in every client's key field.
    pub(super) fn show_first_key(&mut self) {
        let open = self.lessons.current.open.as_ref();
        let Some(key) = open.and_then(|open| first_key(&open.lesson)) else { return };
        for client in (0..).take(self.editor.drafts().len()) {
            self.type_key(client, &key);
        }
    }
}

/// Plays the lesson until it uses a key, and returns that key.
fn first_key(lesson: &Lesson) -> Option<Rc<str>> {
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
