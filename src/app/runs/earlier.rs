//! Keeps earlier runs when a new one overwrites the run in the browser's storage.

use super::labels::distinct_label;
use super::place::{Place, split_stored};
use crate::app::Snapshot;
use crate::app::state::header::Header;
use crate::link::{self, Opens};
use crate::scenario::{self, Scenario, json};
use crate::text::page::workbench as words;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const RUNS_MAX: usize = 8;
/// How many examples that the user has changed are kept. They have places of their own, so they push no other run out.
const EXAMPLES_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EarlierRun {
    #[serde(default)]
    pub label: Rc<str>,
    /// The serialized run and the user's place in it, as returned by [`Snapshot::text`].
    pub text: Rc<str>,
}

/// The run that this tab last stored, or read from storage.
#[derive(Debug)]
struct OwnRun {
    /// The run's header. `None` if the run was only read from storage: it may still be loading, or have failed to load.
    header: Option<Rc<Header>>,
    text: Rc<str>,
    /// Whether the run is a prepared lecture scene. A scene can be opened again, so it isn't kept, and its variations don't
    /// crowd out the user's runs.
    is_demo: bool,
}

impl OwnRun {
    /// Returns true if `run` is a later state of this one, and may take its place.
    fn goes_on_as(&self, run: &Snapshot) -> bool {
        match (&self.header, &run.header.loaded_from) {
            (Some(header), _) => header.is_of_same_run(&run.header),
            (None, Some(file)) => file_in(&self.text).is_some_and(|own| *own == **file),
            (None, None) => false,
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct EarlierRuns {
    /// The earlier runs, newest first.
    runs: Vec<EarlierRun>,
    own: Option<OwnRun>,
    /// How many of the newest `runs` are about to be overwritten in storage. This list will then have their only copy.
    displaced: usize,
}

impl EarlierRuns {
    /// Returns the earlier runs to offer, without the one that is open in this tab. That run can be in the list if another
    /// tab moved it there.
    pub(crate) fn others(&self) -> Vec<EarlierRun> {
        let is_own = |run: &&EarlierRun| self.own.as_ref().is_some_and(|own| own.text == run.text);
        self.runs.iter().filter(|run| !is_own(run)).cloned().collect()
    }

    pub(crate) fn write(&self) -> String {
        json::or_panic(json::compact(&self.runs))
    }

    /// Loads the earlier runs that this or another tab has stored. Each is read by itself, so a damaged one costs no other.
    pub(crate) fn recall(&mut self, stored: &str) {
        self.runs.clear();
        // Inside an entry's text, a quote after a brace is escaped.
        for (start, _) in stored.match_indices("{\"") {
            let mut entry = serde_json::Deserializer::from_str(&stored[start..]);
            let run = match EarlierRun::deserialize(&mut entry) {
                Ok(run) if run.label.is_empty() => EarlierRun::of(&run.text, &self.runs),
                read => read.ok(),
            };
            self.runs.extend(run);
        }
    }

    /// Records that this tab is opening the stored `text`.
    pub(crate) fn adopt(&mut self, text: &str) {
        self.own = Some(OwnRun { header: None, text: text.into(), is_demo: false });
    }

    /// Returns true if this tab has stored a run, or opened a stored one.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_own_run(&self) -> bool {
        self.own.is_some()
    }

    /// Returns the text to store for `run`, if that is this tab's run and the `stored` text is out of date. A link or an
    /// example that the user has only looked at isn't this tab's run.
    pub(crate) fn newer_text(&self, run: &Snapshot, stored: Option<&str>) -> Option<String> {
        if !self.own.as_ref()?.goes_on_as(run) {
            return None;
        }
        let text = run.text();
        if stored? == text { None } else { Some(text) }
    }

    /// Saves the runs that storing `text` would overwrite, by adding them to the earlier runs. Those are the `stored` run
    /// and this tab's previous run. The previous run is skipped if it's a lecture scene or an older state of `run`. `run`
    /// is `None` if `text` is being opened. Returns true if a run was displaced and the user may not expect that.
    pub(crate) fn make_room(
        &mut self,
        run: Option<&Snapshot>,
        text: &str,
        stored: Option<&str>,
    ) -> bool {
        let own = self.own.replace(OwnRun {
            header: run.map(|run| Rc::clone(&run.header)),
            text: text.into(),
            is_demo: run.is_some_and(|run| run.is_demo),
        });
        let is_same_run = own.as_ref().zip(run).is_some_and(|(own, run)| own.goes_on_as(run));
        let was_only_read = own.as_ref().is_some_and(|own| own.header.is_none());
        let (outdated, left) = match own {
            Some(own) if is_same_run || own.is_demo => (Some(own.text), None),
            own => (None, own.map(|own| own.text)),
        };
        let is_other = |other: &&str| *other != text && Some(*other) != outdated.as_deref();
        let left = left.as_deref().filter(|left| Some(*left) != stored);
        let displaced = [stored, left].into_iter().flatten().filter(is_other);
        let displaced = Vec::from_iter(displaced);
        self.runs.retain(|it| is_other(&&*it.text) && !displaced.contains(&&*it.text));
        self.displaced = 0;
        for text in displaced {
            if let Some(run) = EarlierRun::of(text, &self.runs) {
                self.runs.insert(self.displaced, run);
                self.displaced += 1;
            }
        }
        // The run behind an example waits here, in an extra place. Back to my run leads to it, so it needs no notice.
        let stores_example = is_example(text);
        let mut places = [RUNS_MAX + usize::from(stores_example), EXAMPLES_MAX];
        self.runs.retain(|it| {
            let free = &mut places[usize::from(is_example(&it.text))];
            free.checked_sub(1).map(|left| *free = left).is_some()
        });
        let is_opened = run.is_none_or(|run| run.header.is_opened);
        let has_displaced = self.runs[..self.displaced].iter().any(|it| !is_example(&it.text));
        let has_way_back = run.is_some() && stores_example;
        has_displaced && !has_way_back && !is_same_run && (is_opened || was_only_read)
    }

    /// Drops the oldest example, or else the oldest run, to free storage space. Returns false if there is none to drop. A run
    /// that the current save overwrites is never dropped, since this list has its only copy.
    pub(crate) fn drop_oldest(&mut self) -> bool {
        let mut spare = self.displaced..self.runs.len();
        let example = spare.clone().rfind(|at| is_example(&self.runs[*at].text));
        example.or(spare.next_back()).map(|at| self.runs.remove(at)).is_some()
    }
}

/// Returns true if the run stored in `text` began as an example of "What can go wrong?".
fn is_example(text: &str) -> bool {
    let place = split_stored(text).0.and_then(|it| serde_json::from_str::<Place>(&it).ok());
    place.is_some_and(|it| it.is_example)
}

/// Extracts the scenario file from a run that was stored as a link.
fn file_in(text: &str) -> Option<String> {
    let Opens::Run(file) = link::read(split_stored(text).1).ok()?.opens else { return None };
    Some(file)
}

fn run_in(text: &str) -> Option<Scenario> {
    scenario::parse(&file_in(text)?).ok()
}

impl EarlierRun {
    /// Creates the list entry for the run stored in `text`, with a label that none of `others` has. Returns `None` if
    /// nothing happened in the run. An unreadable run is kept, since another version of the page may read it.
    fn of(text: &str, others: &[Self]) -> Option<Self> {
        let label = match run_in(text) {
            Some(run) if run.is_blank() && run.typed_text().is_none() => return None,
            Some(run) => {
                let header = Header::of(run);
                let title = header.has_own_title.then_some(header.title.as_str());
                let nodes = header.setup.names.nodes.len();
                let run = header.scenario();
                let label = words::earlier_run(title, header.preset, nodes, run.actions());
                let others = Vec::from_iter(others.iter().map(|it| (&*it.label, &*it.text)));
                distinct_label(&label, run, &others, run_in)
            }
            None if text.trim().is_empty() => return None,
            None => words::UNREADABLE_RUN.to_owned(),
        };
        Some(Self { label: label.into(), text: text.into() })
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
