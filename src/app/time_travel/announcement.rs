//! What screen readers hear when playback passes an outcome.

use crate::app::Model;
use crate::scene::LogLine;
use std::rc::Rc;

impl Model {
    /// Returns a line's text. A request's result also gets its quorum, which the stage only draws.
    pub(crate) fn announcement(&self, line: &LogLine) -> Rc<str> {
        let mut cache = self.cache.borrow_mut();
        match cache.index(&self.history).quorum_of(&self.history, line) {
            Some(quorum) => format!("{} {quorum}", line.text).into(),
            None => Rc::clone(&line.text),
        }
    }
}
