//! What screen readers hear when playback passes an outcome.

use crate::app::Model;
use crate::scene::LogLine;
use std::rc::Rc;

impl Model {
    /// Returns the text to announce for a log line. For a request's result, it adds the quorum in words, since the page
    /// otherwise only draws it.
    pub(crate) fn announcement(&self, line: &LogLine) -> Rc<str> {
        let mut cache = self.cache.borrow_mut();
        match cache.index(&self.history).quorum_of(&self.history, line) {
            Some(quorum) => format!("{} {quorum}", line.text).into(),
            None => Rc::clone(&line.text),
        }
    }
}
