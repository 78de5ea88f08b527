//! A run that waits to be stored. Taking a snapshot copies pointers; the JSON is written only when
//! the browser stores it, or after a panic.

use super::header::Header;
use super::model::Model;
use crate::scenario::CommandLog;
use crate::time::SimTime;
use std::rc::Rc;

/// A run and its playhead, independent of what happens to the model afterwards.
#[derive(Debug)]
pub struct Snapshot {
    header: Rc<Header>,
    log: CommandLog,
    time: SimTime,
}

impl Snapshot {
    /// Returns the text that `FileMsg::OpenText` opens at the same moment.
    #[must_use]
    pub fn text(&self) -> String {
        format!("at={}&run={}", self.time.as_us(), self.log.text(self.header.scenario()))
    }
}

impl Model {
    /// Returns the run on the stage as it is now.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        let header = Rc::clone(&self.header);
        Snapshot { header, log: CommandLog::of(&self.history), time: self.time }
    }

    /// Asks the browser to store the run as it is now.
    pub(super) fn remember(&mut self) {
        self.to_store = Some(self.snapshot());
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use crate::app::{ClientMsg, FileMsg, Model, Msg, Request, update, update_lazily};

    #[test]
    fn a_snapshot_keeps_its_run_when_another_replaces_it() {
        let put = || Msg::Client(0, ClientMsg::Put);
        let mut model = Model::new();
        let (requests, snapshot) = update_lazily(&mut model, put());
        assert_eq!(requests, []);
        update(&mut model, FileMsg::ChoosePreset("riak"));
        let text = snapshot.expect("a put changes the run").text();
        assert_eq!(update(&mut Model::new(), put()), [Request::Remember(text)]);
    }
}
