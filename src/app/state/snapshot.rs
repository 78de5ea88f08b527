//! Snapshots of a run for deferred storage. Taking one only copies pointers. It is serialized when the
//! browser stores it, or after a panic.

use crate::app::lectures::state::Bookmark;
use crate::app::open_run::OpenRun;
use crate::app::runs::place::Place;
use crate::app::state::header::{Header, Reader};
use crate::scenario::CommandLog;
use crate::sim::story::PlayedStory;
use std::rc::Rc;

/// A copy of a run and the user's place in it, unaffected by later changes to the model.
#[derive(Debug)]
pub struct Snapshot {
    pub(in crate::app) header: Rc<Header>,
    pub(in crate::app) log: CommandLog,
    pub(in crate::app) story: Option<Rc<PlayedStory>>,
    pub(in crate::app) place: Place,
    pub(in crate::app) is_demo: bool,
}

impl Snapshot {
    /// `bookmark` is the way back to the lecture's scene that was last on the stage.
    pub(in crate::app) fn of(run: &OpenRun, bookmark: Option<&Bookmark>) -> Self {
        Self {
            header: Rc::clone(run.document.header()),
            log: CommandLog::of(run.document.history()),
            story: run.story_to_save(),
            place: Place::of(run, bookmark),
            is_demo: run.mode.is_demo(),
        }
    }

    /// Serializes the run and the place in the format that `FileMsg::OpenText` accepts.
    pub fn text(&self) -> String {
        self.place.stored_with(&self.run(Reader::ThisBrowser))
    }

    /// Serializes the run as a scenario.
    pub(in crate::app) fn run(&self, reader: Reader) -> String {
        self.header.file_text(&self.log, self.story.as_deref(), reader)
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
