//! The page's state: the run on the stage, the runs behind it, and the features that outlive a run. The page changes it
//! only through `update`.
//!
//! The model decides which run is on the stage, and hands each message to the handler that it concerns. No handler sees
//! the model.

mod exchange;
mod lessons;
mod new_run;
mod open;
mod page;
mod presenting;
mod share;
mod teaching;

use crate::app::actions::commands::Commander;
use crate::app::actions::faults::Operator;
use crate::app::first_minute::Intro;
use crate::app::homework::state::Homework;
use crate::app::lectures::demo::DemoPlayer;
use crate::app::lectures::state::Bookmark;
use crate::app::lessons::state::Lessons;
use crate::app::lessons::step::Tutor;
use crate::app::open_run::OpenRun;
use crate::app::outbox::Outbox;
use crate::app::own_clocks::ClocksForm;
use crate::app::own_history::HistoryForm;
use crate::app::own_ring::RingForm;
use crate::app::risks::Risks;
use crate::app::state::run::ReplacedRun;
use crate::app::story::StoryEditor;
use crate::app::teach::desk::Desk;
use crate::app::time_travel::play::RunPlayer;
use crate::app::time_travel::travel::Reviser;
use crate::app::{ExportSettings, Snapshot};
use presenting::Presented;

#[derive(Debug)]
pub struct Model {
    pub(super) run: OpenRun,
    /// The previous run, kept for undo if it had any commands.
    pub(super) replaced: Option<ReplacedRun>,
    /// Where to resume a prepared lecture run after the user has tried a change. It's kept in the model, not with that run,
    /// because switching systems replaces the run.
    pub(super) bookmark: Option<Bookmark>,
    pub(super) presented: Option<Presented>,
    pub(super) ring_form: RingForm,
    pub(super) clocks_form: ClocksForm,
    pub(super) history_form: HistoryForm,
    pub(super) risks: Risks,
    pub(super) export_settings: ExportSettings,
    pub(super) lessons: Lessons,
    pub(super) homework: Homework,
    /// The teacher's drafts.
    pub(super) desk: Desk,
    pub(super) outbox: Outbox,
    /// The run that this update asks the browser to store.
    pub(super) to_store: Option<Snapshot>,
    /// The link to the full page, if the last link opened an embedded figure.
    pub(super) full_page: Option<String>,
}

impl Model {
    /// Creates an empty workbench with six nodes and two clients.
    pub(crate) fn new() -> Self {
        let mut run = *OpenRun::of_default_cluster();
        run.assign_coordinators();
        Self {
            run,
            replaced: None,
            bookmark: None,
            presented: None,
            ring_form: RingForm::default(),
            clocks_form: ClocksForm::default(),
            history_form: HistoryForm::default(),
            risks: Risks::default(),
            export_settings: ExportSettings::default(),
            lessons: Lessons::default(),
            homework: Homework::default(),
            desk: Desk::default(),
            outbox: Outbox::default(),
            to_store: None,
            full_page: None,
        }
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn full_page_link(&self) -> Option<&str> {
        self.full_page.as_deref()
    }

    pub(super) fn player(&mut self) -> RunPlayer<'_> {
        self.run.player(&mut self.outbox)
    }

    pub(super) fn reviser(&mut self) -> Reviser<'_> {
        self.run.reviser(&mut self.outbox)
    }

    pub(super) fn commander(&mut self) -> Commander<'_> {
        self.run.commander(&mut self.outbox)
    }

    pub(super) fn story_editor(&mut self) -> StoryEditor<'_> {
        self.run.story_editor(&mut self.outbox)
    }

    pub(super) fn demo_player(&mut self) -> DemoPlayer<'_> {
        self.run.demo_player(&mut self.outbox)
    }

    pub(super) fn intro(&mut self) -> Intro<'_> {
        Intro { commander: self.commander() }
    }

    pub(super) fn tutor(&mut self) -> Tutor<'_> {
        Tutor {
            run: &mut self.run,
            lessons: &mut self.lessons,
            homework: &mut self.homework,
            outbox: &mut self.outbox,
        }
    }

    pub(super) fn operator(&mut self) -> Operator<'_> {
        Operator { document: &self.run.document, mode: &self.run.mode, outbox: &mut self.outbox }
    }
}

impl Default for Model {
    fn default() -> Self {
        Self::new()
    }
}
