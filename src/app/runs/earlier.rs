//! Keeps the runs that another has displaced from the browser's storage, which holds only the latest.

use crate::app::Snapshot;
use crate::app::state::header::Header;
use crate::link::{self, Opens};
use crate::scenario::{self, json};
use crate::text::page::workbench as words;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const RUNS_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EarlierRun {
    pub label: Rc<str>,
    /// What [`Snapshot::text`] returned.
    pub text: Rc<str>,
}

/// The run that this tab last stored, or read from storage.
#[derive(Debug)]
struct OwnRun {
    header: Rc<Header>,
    text: Rc<str>,
    /// A demo can be opened again, so its what-ifs don't crowd out the user's runs.
    is_demo: bool,
}

#[derive(Debug, Default)]
pub(crate) struct EarlierRuns {
    /// The newest first.
    runs: Vec<EarlierRun>,
    own: Option<OwnRun>,
}

impl EarlierRuns {
    /// Returns the runs to offer. Another tab may have displaced the one that is open here.
    pub(crate) fn others(&self) -> Vec<EarlierRun> {
        let is_own = |run: &&EarlierRun| self.own.as_ref().is_some_and(|own| own.text == run.text);
        self.runs.iter().filter(|run| !is_own(run)).cloned().collect()
    }

    pub(crate) fn write(&self) -> String {
        json::or_panic(json::compact(&self.runs))
    }

    /// Takes over what this or another tab has stored.
    pub(crate) fn recall(&mut self, stored: &str) {
        self.runs = serde_json::from_str(stored).unwrap_or_default();
    }

    /// Records that `text` in storage is this run.
    pub(crate) fn adopt(&mut self, run: &Snapshot, text: &str) {
        let header = Rc::clone(&run.header);
        self.own = Some(OwnRun { header, text: text.into(), is_demo: run.is_demo });
    }

    /// Prepares to store `run` as `text` in the place of `stored`, and keeps that unless it's the same run's earlier
    /// state. Returns true if a link or a file has just displaced it, which the user doesn't expect.
    pub(crate) fn make_room(&mut self, run: &Snapshot, text: &str, stored: Option<&str>) -> bool {
        let own = self.own.take();
        let is_same_run = own.as_ref().is_some_and(|own| Rc::ptr_eq(&own.header, &run.header));
        let outdated = own.filter(|own| is_same_run || own.is_demo).map(|own| own.text);
        let is_other = |other: &str| other != text && Some(other) != outdated.as_deref();
        let displaced = stored.filter(|stored| is_other(stored)).and_then(EarlierRun::of);
        self.runs.retain(|it| is_other(&it.text) && Some(&*it.text) != stored);
        let is_news = displaced.is_some() && !is_same_run && run.header.is_opened;
        self.runs.splice(..0, displaced);
        self.runs.truncate(RUNS_MAX);
        self.adopt(run, text);
        is_news
    }

    /// Gives up the oldest run, for lack of space. Returns false if there's none.
    pub(crate) fn drop_oldest(&mut self) -> bool {
        self.runs.pop().is_some()
    }
}

impl EarlierRun {
    /// Returns `None` unless the text is a run in which something happened.
    fn of(text: &str) -> Option<Self> {
        let Opens::Run(file) = link::read(text).ok()?.opens else { return None };
        let run = scenario::parse(&file).ok().filter(|run| !run.is_blank())?;
        let header = Header::of(run);
        let title = header.has_own_title.then_some(header.title.as_str());
        let nodes = header.setup.names.nodes.len();
        let label = words::earlier_run(title, header.preset, nodes, header.scenario().actions());
        Some(Self { label: label.into(), text: text.into() })
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
