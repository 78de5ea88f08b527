//! What screen readers hear when playback passes an outcome.

use crate::app::open_run::OpenRun;
use crate::depiction::LogLine;
use std::rc::Rc;

/// Returns the text to announce for a log line. For a request's result, it adds the quorum in words, since the page
/// otherwise only draws it.
pub(crate) fn announcement(run: &OpenRun, line: &LogLine) -> Rc<str> {
    let mut cache = run.caches.depiction.borrow_mut();
    match cache.index(run.document.history()).quorum_of(run.document.history(), line) {
        Some(quorum) => format!("{} {quorum}", line.text).into(),
        None => Rc::clone(&line.text),
    }
}
