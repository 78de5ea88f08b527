//! A document as the user has it open: with its mode, the clients' forms, the view and playback. Putting another run on
//! the stage swaps this one value, so an example, a scene or a lesson never mixes with the user's own run.

mod editing;
mod showing;

use crate::app::actions::client_forms::ClientForms;
use crate::app::actions::commands::Commander;
use crate::app::change::Picked;
use crate::app::compare::Compare;
use crate::app::document::{Document, Playhead};
use crate::app::lectures::demo::DemoPlayer;
use crate::app::lectures::progress::Cues;
use crate::app::mode::Mode;
use crate::app::outbox::Outbox;
use crate::app::overlays::Overlays;
use crate::app::sequence::Scroll;
use crate::app::state::caches::{Caches, Replaced};
use crate::app::state::editor::Editor;
use crate::app::state::header::Header;
use crate::app::state::load::LoadTools;
use crate::app::state::panel::Panel;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::state::steps::Steps;
use crate::app::state::timeline::TimelineState;
use crate::app::story::Outline;
use crate::app::story::StoryEditor;
use crate::app::time_travel::motion::Motion;
use crate::app::time_travel::play::RunPlayer;
use crate::app::time_travel::travel::Reviser;
use crate::depiction::SystemPanel;
use crate::projection::{self, Selection};
use crate::sim::history::{History, TakenBack};
use crate::sim::traffic::Shop;
use crate::time::SimTime;
use std::rc::Rc;

pub(super) use editing::Editing;
pub use showing::PlayheadState;

#[derive(Debug)]
pub(crate) struct OpenRun {
    pub(super) document: Document,
    pub(super) mode: Mode,
    pub(super) editor: Editor,
    pub(super) selection: Selection,
    pub(super) panel: Panel,
    pub(super) playback: PlaybackState,
    pub(super) steps: Steps,
    pub(super) timeline: TimelineState,
    pub(super) scroll: Option<Scroll>,
    /// The network message that the user is about to change, and the history's position when they picked it. The pick is
    /// valid only at that position.
    pub(super) picked: Option<(TakenBack, Rc<Picked>)>,
    pub(super) overlays: Overlays,
    pub(super) compare: Option<Box<Compare>>,
    pub(super) load: LoadTools,
    /// A run that is still loading and will replace this one.
    pub(super) opening: Option<Box<Opening>>,
    pub(super) caches: Caches,
}

impl OpenRun {
    pub(super) fn new(document: Document, mode: Mode) -> Box<Self> {
        let mut run = Box::new(Self {
            document,
            mode,
            editor: Editor::default(),
            selection: Selection::default(),
            panel: Panel::default(),
            playback: PlaybackState::default(),
            steps: Steps::default(),
            timeline: TimelineState::default(),
            scroll: None,
            picked: None,
            overlays: Overlays::default(),
            compare: None,
            load: LoadTools::default(),
            opening: None,
            caches: Caches::default(),
        });
        run.begin_drafts();
        run
    }

    /// Returns the default cluster in its initial state.
    pub(super) fn of_default_cluster() -> Box<Self> {
        let header = Rc::new(Header::of_default_cluster());
        let history = History::new(&header.setup);
        Self::new(Document::new(header, history, SimTime::ZERO), Mode::Workbench)
    }

    /// Returns true if the run has commands or branches worth keeping.
    pub(super) fn has_commands(&self) -> bool {
        // A lecture demo can be reopened, so it must not evict the user's inactive run.
        let scripted = self.mode.demo().map_or(0, |demo| demo.script.len());
        let history = self.document.history();
        let has_own_lines = !self.mode.is_demo() && !self.document.header().lines().is_empty();
        history.branches().count() > 1 || history.commands().len() > scripted || has_own_lines
    }

    /// Takes the stage from `left`, paused. The layout, the open panel and the speed belong to the page, so they stay.
    pub(super) fn take_over_from(&mut self, left: &mut Self) {
        self.selection.stage = left.selection.stage;
        self.selection.timeline = left.selection.timeline;
        self.selection.is_large = left.selection.is_large;
        self.selection.needs = left.selection.needs;
        self.selection.show_background = left.selection.show_background;
        self.panel = left.panel;
        self.playback.set_speed(left.playback.speed());
        for run in [left, self] {
            run.playback.reset();
            run.editor.waiting_put = None;
            run.caches.clear(Replaced::Document);
            run.caches.lesson_changed();
            run.refresh();
        }
    }

    /// Drops the cached picture, and updates what the forms and the picture take from the run and its mode.
    pub(super) fn refresh(&mut self) {
        self.drop_outdated();
        *self.caches.drawn.get_mut() = None;
        self.editor.sees_later_steps =
            !self.document.history().is_at_edge() && self.editing().adds_steps();
        self.editor.follow(self.document.history(), &mut self.selection);
        self.selection.offers_settings =
            !self.mode.is_first_minute() && !self.mode.is_lesson() && !self.selection.is_figure;
        let is_demo_asking = self.cues().hides_verdict() && !self.shows_own_history();
        self.selection.shows_only_facts =
            self.cues().shows_only_facts() && !self.shows_own_history();
        self.selection.hides_verdict =
            self.mode.hides_verdict(self.document.world()) || is_demo_asking;
        let shop = self.document.history().edge_world().shop();
        self.selection.has_random_kills &= shop.is_some_and(Shop::is_open);
        self.selection.withheld = self.mode.withheld().or_else(|| self.cues().withheld());
    }

    /// Lets the panels go of what belonged to a run, an edition or a command that is no longer on the stage.
    pub(super) fn drop_outdated(&mut self) {
        // The ID of a message that was undone will be reused.
        let next = self.document.history().edge_world().next_flight().0;
        self.selection.message.take_if(|message| *message >= next);
        self.overlays.close_outdated(&self.document);
        let Some(replaced) = self.caches.replaced.take() else { return };
        (self.timeline, self.overlays, self.picked) = Default::default();
        self.steps.forget_rows();
        if replaced >= Replaced::Edition {
            (self.compare, self.load) = Default::default();
        }
        if replaced == Replaced::Document {
            (self.steps, self.editor.followed) = Default::default();
        }
    }

    /// Returns the System panel, cached until the policy changes.
    pub(super) fn system(&self) -> Rc<SystemPanel> {
        let policy = &self.document.world().cluster().policy;
        let mut kept = self.caches.system.borrow_mut();
        match &*kept {
            Some((made_for, panel)) if made_for == policy => Rc::clone(panel),
            _ => {
                let preset = self.document.header().preset;
                let setup = &self.document.header().setup;
                let panel = projection::system(preset, policy, setup);
                let panel = Rc::new(panel);
                *kept = Some((policy.clone(), Rc::clone(&panel)));
                panel
            }
        }
    }

    /// Returns true while a long run is loading.
    pub(crate) fn is_opening(&self) -> bool {
        self.opening.is_some()
    }

    pub(crate) fn overlays(&self) -> &Overlays {
        &self.overlays
    }
}

/// The views and the handlers. Each borrows only the fields that it may read or change.
impl OpenRun {
    pub(super) fn motion(&self) -> Motion<'_> {
        let Self { document, mode, selection, playback, caches, .. } = self;
        Motion { document, mode, selection, playback, cache: &caches.depiction }
    }

    pub(crate) fn forms(&self) -> ClientForms<'_> {
        let Self { document, mode, editor, selection, caches, .. } = self;
        ClientForms { document, mode, editor, selection, cache: &caches.depiction }
    }

    pub(super) fn editing(&self) -> Editing<'_> {
        Editing { document: &self.document, mode: &self.mode, is_opening: self.is_opening() }
    }

    pub(crate) fn cues(&self) -> Cues<'_> {
        self.editing().cues()
    }

    pub(crate) fn outline(&self) -> Outline<'_> {
        let Self { document, mode, editor, selection, steps, caches, .. } = self;
        Outline { document, mode, editor, selection, steps, caches, is_opening: self.is_opening() }
    }

    pub(super) fn playhead(&mut self) -> Playhead<'_> {
        Playhead { document: &mut self.document, playback: &mut self.playback }
    }

    pub(super) fn player<'a>(&'a mut self, outbox: &'a mut Outbox) -> RunPlayer<'a> {
        let Self { document, mode, editor, selection, playback, opening, caches, .. } = self;
        RunPlayer { document, mode, editor, selection, playback, opening, caches, outbox }
    }

    pub(super) fn reviser<'a>(&'a mut self, outbox: &'a mut Outbox) -> Reviser<'a> {
        let is_opening = self.is_opening();
        let Self { document, mode, editor, selection, playback, steps, caches, .. } = self;
        Reviser { document, mode, editor, selection, playback, steps, caches, is_opening, outbox }
    }

    pub(super) fn demo_player<'a>(&'a mut self, outbox: &'a mut Outbox) -> DemoPlayer<'a> {
        let Self { document, mode, editor, selection, playback, opening, caches, panel, .. } = self;
        DemoPlayer { document, mode, editor, selection, playback, opening, caches, panel, outbox }
    }

    pub(super) fn commander<'a>(&'a mut self, outbox: &'a mut Outbox) -> Commander<'a> {
        let Self {
            document, mode, editor, selection, playback, opening, caches, steps, panel, ..
        } = self;
        Commander {
            document,
            mode,
            editor,
            selection,
            playback,
            opening,
            caches,
            steps,
            panel,
            outbox,
        }
    }

    pub(super) fn story_editor<'a>(&'a mut self, outbox: &'a mut Outbox) -> StoryEditor<'a> {
        let Self {
            document,
            mode,
            editor,
            selection,
            playback,
            opening,
            caches,
            steps,
            panel,
            overlays,
            ..
        } = self;
        StoryEditor {
            document,
            mode,
            editor,
            selection,
            playback,
            opening,
            caches,
            steps,
            panel,
            overlays,
            outbox,
        }
    }
}
