//! Stores the lecturer's changes to a demo, and makes them again after a reload.

use crate::app::document::{Document, Edit};
use crate::app::lectures::demo::DemoPlayer;
use crate::app::lectures::progress::Cues;
use crate::app::lectures::state::{Bookmark, OpenDemo};
use crate::app::mode::Mode;
use crate::app::open_run::OpenRun;
use crate::app::state::header::Reader;
use crate::app::state::run::played;
use crate::scenario;
use crate::sim::command::Command;
use crate::sim::story::Stop;
use crate::time::SimTime;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The commands that the lecturer added to a demo's script.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(in crate::app) struct StoredChange {
    /// The run with those commands, as a scenario file.
    file: Rc<str>,
    /// How many of the run's first commands are the script's.
    scripted: usize,
    /// The screen of a teacher's story that was shown.
    #[serde(default)]
    screen: usize,
}

impl StoredChange {
    /// Returns `None` if the run has only the script's commands.
    pub(super) fn of(demo: &OpenDemo, document: &Document) -> Option<Self> {
        let history = document.history();
        let own = demo.own_commands(history).len();
        if own == 0 {
            return None;
        }
        let file = document.file(None, Reader::Audience).into();
        Some(Self { file, scripted: history.commands().len() - own, screen: demo.screens.shown })
    }
}

/// All that the lecturer has changed in a demo.
#[derive(Debug, Serialize, Deserialize)]
pub(in crate::app) struct StoredWhatIf {
    /// The changes that the demo was replayed with, oldest first.
    played: Vec<StoredChange>,
    /// The commands added since.
    pending: Option<StoredChange>,
    has_ended: bool,
    /// The moment at which the lecturer left the demo as it was written.
    left_at_us: u64,
}

impl StoredWhatIf {
    /// Returns `None` unless `run` is a demo that the lecturer has changed without editing its steps.
    pub fn of(run: &OpenRun, bookmark: Option<&Bookmark>) -> Option<Self> {
        let demo = run.mode.demo()?;
        if !run.cues().is_scene_as_opened() {
            return None;
        }
        let left_at_us = run.cues().way_back(bookmark)?.at.as_us();
        let pending = StoredChange::of(demo, &run.document);
        Some(Self { played: demo.changes.clone(), pending, has_ended: demo.has_ended, left_at_us })
    }
}

impl DemoPlayer<'_> {
    /// Makes the stored changes to the demo, which must be as written. Returns the way back to it.
    pub(in crate::app) fn repeat(&mut self, what_if: &StoredWhatIf) -> Option<Bookmark> {
        let slot = Rc::clone(&Cues::of(self.mode, self.document).written_demo()?.slot);
        for change in &what_if.played {
            self.add_commands(change)?;
            self.vary_demo();
        }
        if let Some(change) = &what_if.pending {
            self.add_commands(change)?;
        }
        if let Mode::Demo(demo) = self.mode {
            demo.has_ended = what_if.has_ended;
        }
        Some(Bookmark { slot, at: SimTime(what_if.left_at_us), screen: None })
    }

    fn add_commands(&mut self, change: &StoredChange) -> Option<()> {
        let history = played(&scenario::parse(&change.file).ok()?);
        self.show_screen(change.screen);
        let (stored, own) = (history.commands(), self.document.history().commands());
        let is_as_stored = stored
            .get(..change.scripted)?
            .iter()
            .map(Stop::before)
            .eq(own.iter().take(change.scripted).map(Stop::before))
            && own.get(change.scripted).is_none_or(|next| {
                stored.get(change.scripted).is_none_or(|first| first.at <= next.at)
            });
        for (at, logged) in stored.iter().enumerate().skip(change.scripted) {
            if is_as_stored {
                self.playhead().seek(Stop::before(logged));
            } else {
                // A later release may have added a step to the scene, which shifts the cursors but not the times.
                let simultaneous = stored[..at].iter().rev().take_while(|it| it.at == logged.at);
                self.playhead().seek_among_commands(logged.at, simultaneous.count());
            }
            self.document.edit(Edit::Act(vec![Command::clone(&logged.command)]), self.outbox);
        }
        Some(())
    }
}
