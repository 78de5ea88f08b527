//! A document as the user has it open: with its mode, the clients' forms, the view and playback. Putting another run on
//! the stage swaps this one value, so an example, a scene or a lesson never mixes with the user's own run.

mod editing;
mod forms;
mod showing;

use crate::app::actions::client_forms::ClientForms;
use crate::app::change::Picked;
use crate::app::compare::Compare;
use crate::app::document::Document;
use crate::app::lectures::progress::Cues;
use crate::app::lessons::state::Pace;
use crate::app::lessons::state::open::OpenLesson;
use crate::app::mode::Mode;
use crate::app::overlays::Overlays;
use crate::app::sequence::Scroll;
use crate::app::state::editor::Editor;
use crate::app::state::header::Header;
use crate::app::state::load::LoadTools;
use crate::app::state::panel::Panel;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::Opening;
use crate::app::state::steps::Steps;
use crate::app::state::timeline::TimelineState;
use crate::app::story::Outline;
use crate::app::time_travel::motion::Motion;
use crate::app::visit::Visit;
use crate::check::findings::Findings;
use crate::dynamo::policy::Policy;
use crate::lesson::LessonRun;
use crate::projection::{self, SceneCache, Selection};
use crate::scene::{LessonScene, RungChoice, Scene, SystemPanel};
use crate::sim::history::{History, TakenBack};
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

pub use showing::Playhead;

#[derive(Debug)]
pub(crate) struct OpenRun {
    pub(super) document: Document,
    pub(super) mode: Mode,
    pub(super) editor: Editor,
    pub(super) selection: Selection,
    pub(super) panel: Panel,
    pub(super) playback: PlaybackState,
    pub(super) pace: Pace,
    pub(super) steps: Steps,
    pub(super) timeline: TimelineState,
    pub(super) scroll: Option<Scroll>,
    /// The guarantee that the user has picked in the History view.
    pub(super) history_choice: Option<RungChoice>,
    /// The network message that the user is about to change, and the history's position when they picked it. The pick is
    /// valid only at that position.
    pub(super) picked: Option<(TakenBack, Rc<Picked>)>,
    pub(super) overlays: Overlays,
    pub(super) compare: Option<Box<Compare>>,
    pub(super) load: LoadTools,
    pub(super) visit: Option<Box<Visit>>,
    /// A run that is still loading and will replace this one.
    pub(super) opening: Option<Box<Opening>>,
    pub(super) cache: RefCell<SceneCache>,
    pub(super) findings: RefCell<Findings>,
    system: RefCell<Option<(Policy, Rc<SystemPanel>)>>,
    /// The cached picture. The next change clears it.
    pub(super) drawn: RefCell<Option<Rc<Scene>>>,
    /// The cached card and highlights of a lesson.
    pub(super) drawn_lesson: RefCell<Option<Rc<LessonScene>>>,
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
            pace: Pace::default(),
            steps: Steps::default(),
            timeline: TimelineState::default(),
            scroll: None,
            history_choice: None,
            picked: None,
            overlays: Overlays::default(),
            compare: None,
            load: LoadTools::default(),
            visit: None,
            opening: None,
            cache: RefCell::default(),
            findings: RefCell::default(),
            system: RefCell::default(),
            drawn: RefCell::default(),
            drawn_lesson: RefCell::default(),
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
            run.steps = Steps::default();
            run.playback.reset();
            run.clear_caches();
            run.lesson_changed();
        }
    }

    /// Replaces the document with the run of a script, and pauses playback.
    pub(super) fn load_history(&mut self, header: Rc<Header>, history: History, time: SimTime) {
        self.document = Document::of_script(header, history, time);
        self.steps = Steps::default();
        self.playback.reset();
        self.selection.message = None;
        self.selection.request = None;
        self.clear_caches();
    }

    /// Replaces the document with a lesson's `run`, and pauses playback.
    pub(super) fn load_run(&mut self, run: LessonRun) {
        let LessonRun { history, at, operations } = run;
        self.load_history(Rc::clone(self.document.header()), history, at);
        if let Some(open) = self.mode.lesson_mut() {
            open.operations = operations;
        }
    }

    /// Leaves a puzzle's test, and puts the run with the learner's moves back on the stage. The test is offered again
    /// unless it failed.
    pub(super) fn return_to_moves(&mut self) {
        if let Some(moves) = self.mode.lesson_mut().and_then(OpenLesson::leave_test) {
            self.load_run(moves);
        }
    }

    /// Drops the cached picture, and updates what the forms and the picture take from the run and its mode.
    pub(super) fn refresh(&mut self) {
        *self.drawn.get_mut() = None;
        self.editor.follow_connections(self.document.world());
        self.editor.sees_later_steps = !self.document.history().is_at_edge() && self.adds_steps();
        self.editor.follow_values(self.document.history());
        self.editor.keep_blind(&mut self.selection);
        self.selection.offers_settings =
            !self.mode.is_first_minute() && !self.mode.is_lesson() && !self.selection.is_figure;
        let is_demo_asking = self.cues().hides_verdict() && !self.shows_own_history();
        self.selection.hides_verdict =
            self.mode.hides_verdict(self.document.world()) || is_demo_asking;
        self.selection.withheld = self.mode.withheld().or_else(|| self.cues().withheld());
    }

    /// Invalidates the cached lesson scene.
    pub(super) fn lesson_changed(&mut self) {
        *self.drawn_lesson.get_mut() = None;
    }

    /// Clears the caches after switching runs.
    pub(super) fn clear_caches(&mut self) {
        self.compare = None;
        self.load = LoadTools::default();
        self.clear_trace_caches();
    }

    /// Clears everything that was built from the trace. Watching one shopper's visit adds events to the trace and later
    /// removes them, so both need this call.
    pub(super) fn clear_trace_caches(&mut self) {
        *self.cache.get_mut() = SceneCache::default();
        *self.findings.get_mut() = Findings::default();
        self.timeline = TimelineState::default();
        self.overlays = Overlays::default();
        self.picked = None;
        self.steps.forget_rows();
        self.editor.waiting_put = None;
        *self.system.get_mut() = None;
        self.refresh();
    }

    /// Returns the System panel, cached until the policy changes.
    pub(super) fn system(&self) -> Rc<SystemPanel> {
        let policy = &self.document.world().cluster().policy;
        let mut kept = self.system.borrow_mut();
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

    pub(super) fn motion(&self) -> Motion<'_> {
        let Self { document, mode, selection, playback, cache, .. } = self;
        Motion { document, mode, selection, playback, cache }
    }

    pub(crate) fn forms(&self) -> ClientForms<'_> {
        let Self { document, mode, editor, selection, cache, .. } = self;
        ClientForms { document, mode, editor, selection, cache }
    }

    pub(crate) fn cues(&self) -> Cues<'_> {
        Cues { demo: self.mode.demo(), document: &self.document }
    }

    pub(crate) fn outline(&self) -> Outline<'_> {
        Outline { run: self }
    }

    pub(crate) fn overlays(&self) -> &Overlays {
        &self.overlays
    }
}
