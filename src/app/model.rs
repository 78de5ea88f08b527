//! Application state: the run, playhead, selection and drafts. The page changes it only through `update`.

use super::risks::Risks;
use super::sequence::Scroll;
use super::{Draft, ExportSettings, Notice, Playback, Request, Snapshot, Speed, Tone};
use crate::app::change::Picked;
use crate::app::compare::Compare;
use crate::app::homework::state::Homework;
use crate::app::lectures::state::{Bookmark, OpenDemo};
use crate::app::lessons::state::Lessons;
use crate::app::own_clocks::ClocksForm;
use crate::app::own_history::HistoryForm;
use crate::app::own_ring::RingForm;
use crate::app::state::editions::Editions;
use crate::app::state::editor::Editor;
use crate::app::state::first_minute::FirstMinute;
use crate::app::state::header::{Header, Reader};
use crate::app::state::load::LoadTools;
use crate::app::state::notices::Notices;
use crate::app::state::other_system::OtherSystem;
use crate::app::state::panel::Panel;
use crate::app::state::playback::PlaybackState;
use crate::app::state::run::{InactiveRun, Opening, ReplacedRun, Undone};
use crate::app::state::steps::Steps;
use crate::app::state::timeline::TimelineState;
use crate::app::state::why::Why;
use crate::app::teach::desk::Desk;
use crate::app::visit::Visit;
use crate::check::findings::Findings;
use crate::check::risks::Risk;
use crate::dynamo::policy::{Knob, Policy};
use crate::projection::headline::{Highlight, Occasion};
use crate::projection::{SceneCache, Selection, View};
use crate::scene::{Scene, SystemPanel};
use crate::sim::history::{Cursor, History, TakenBack};
use crate::text::{log, page};
use crate::time::SimTime;
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Debug)]
pub struct Model {
    pub(super) header: Rc<Header>,
    pub(super) history: History,
    /// The playhead. Always between the world's time at the cursor and the next event.
    pub(super) time: SimTime,
    pub(super) playback: PlaybackState,
    pub(super) selection: Selection,
    pub(super) timeline: TimelineState,
    pub(super) scroll: Option<Scroll>,
    /// The network message that the user is about to change, and the history's position when they picked it. The pick is
    /// valid only at that position.
    pub(super) picked: Option<(TakenBack, Rc<Picked>)>,
    pub(super) editions: Editions,
    pub(super) steps: Steps,
    pub(super) panel: Panel,
    pub(super) ring_form: RingForm,
    pub(super) clocks_form: ClocksForm,
    pub(super) history_form: HistoryForm,
    pub(super) compare: Option<Box<Compare>>,
    pub(super) risks: Risks,
    pub(super) load: LoadTools,
    pub(super) why: Option<Box<Why>>,
    pub(super) visit: Option<Box<Visit>>,
    pub(super) other_system: Option<Box<OtherSystem>>,
    pub(super) open_demo: Option<OpenDemo>,
    /// Where to resume a prepared lecture run after the user has tried a change. It's kept in the model, not with that run,
    /// because switching systems replaces the run.
    pub(super) bookmark: Option<Bookmark>,
    pub(super) editor: Editor,
    pub(super) notices: Notices,
    /// The previous run, kept for undo if it had any commands.
    pub(super) replaced: Option<ReplacedRun>,
    /// The redo stack.
    pub(super) undone: Vec<Undone>,
    /// A run that is still loading and will replace this one.
    pub(super) opening: Option<Box<Opening>>,
    /// The run that this update asks the browser to store.
    pub(super) to_store: Option<Snapshot>,
    pub(super) export_settings: ExportSettings,
    pub(super) lessons: Lessons,
    pub(super) homework: Homework,
    /// The teacher's drafts.
    pub(super) desk: Desk,
    /// Pending requests to the browser. They're queued because animation frames can also advance a lesson.
    pub(super) requests: Vec<Request>,
    pub(super) first_minute: Option<FirstMinute>,
    pub(super) cache: RefCell<SceneCache>,
    pub(super) system: RefCell<Option<(Policy, Rc<SystemPanel>)>>,
    pub(super) findings: RefCell<Findings>,
    drawn: RefCell<Option<Rc<Scene>>>,
}

/// The playhead's position and playback state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Playhead {
    pub now: SimTime,
    pub playback: Playback,
    pub speed: Speed,
    pub at_start: bool,
    /// True at the live edge, the latest point simulated so far.
    pub at_edge: bool,
    /// True if the run is idle.
    pub quiet: bool,
    /// True if the playhead is in the run's past, where a new command creates a branch.
    pub in_past: bool,
}

pub use crate::scene::StageView as PageView;

impl Model {
    /// Creates an empty workbench with six nodes and two clients.
    pub fn new() -> Self {
        let header = Rc::new(Header::of_default_cluster());
        let history = History::new(&header.setup);
        let mut model = Self {
            header,
            history,
            time: SimTime::ZERO,
            playback: PlaybackState::default(),
            selection: Selection::default(),
            timeline: TimelineState::default(),
            scroll: None,
            picked: None,
            editions: Editions::default(),
            steps: Steps::default(),
            panel: Panel::default(),
            ring_form: RingForm::default(),
            clocks_form: ClocksForm::default(),
            history_form: HistoryForm::default(),
            compare: None,
            risks: Risks::default(),
            load: LoadTools::default(),
            open_demo: None,
            bookmark: None,
            why: None,
            visit: None,
            other_system: None,
            editor: Editor::default(),
            notices: Notices::default(),
            replaced: None,
            undone: Vec::new(),
            opening: None,
            to_store: None,
            export_settings: ExportSettings::default(),
            lessons: Lessons::default(),
            homework: Homework::default(),
            desk: Desk::default(),
            requests: Vec::new(),
            first_minute: None,
            cache: RefCell::default(),
            system: RefCell::default(),
            findings: RefCell::default(),
            drawn: RefCell::default(),
        };
        model.name_branch(log::first_branch());
        model.begin_drafts();
        model.assign_coordinators();
        model
    }

    /// Returns the current scene, computed at most once per update.
    pub fn scene(&self) -> Rc<Scene> {
        let mut drawn = self.drawn.borrow_mut();
        Rc::clone(drawn.get_or_insert_with(|| {
            let view = View { history: &self.history, time: self.time, selection: &self.selection };
            self.cache
                .borrow_mut()
                .show(crate::scene::Extras { values: self.values(), ..self.extras() });
            let occasion = self.occasion();
            Rc::new(self.cache.borrow_mut().scene_for(&view, occasion))
        }))
    }

    /// Collects what the open scene, the last edit and the shown example have to do with the headline.
    pub(super) fn occasion(&self) -> Occasion {
        let mut occasion = Occasion {
            highlight: self.compared_edit().and_then(|edit| edit.summary.highlight()),
            offers_repair: self.switch_on(Knob::AntiEntropy).is_some(),
            ..Occasion::default()
        };
        if self.is_on_risk_example() && self.shown_risk() == Some(Risk::LostWrite) {
            occasion.highlight.get_or_insert(Highlight::Loss);
        }
        // Other views may have a headline of their own.
        if let Some(demo) = &self.open_demo
            && self.is_in_own_view()
        {
            let (run, here) = (&self.history, self.here());
            if !self.has_chosen_history() {
                occasion.after_cue = demo.point_after_cue(run, here);
            }
            if self.visit.is_none() {
                occasion.during_cue = demo.point_during_cue(run, here);
                occasion.highlight = occasion.highlight.or_else(|| demo.rescue_at(run, here));
            }
        }
        occasion
    }

    /// Returns the stage for the first-minute intro, without computing a scene's panels.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn stage(&self) -> crate::scene::Stage {
        let view = View { history: &self.history, time: self.time, selection: &self.selection };
        use crate::scene::{Extras, Focus};
        // The first put is only setup.
        let focus = Focus { earlier_requests: 1, ..Focus::default() };
        let mut cache = self.cache.borrow_mut();
        cache.show(Extras { focus, ..Extras::default() });
        cache.stage(&view)
    }

    pub fn drafts(&self) -> &[Rc<Draft>] {
        self.editor.drafts()
    }

    pub fn position(&self) -> Playhead {
        let at_edge = self.history.is_at_edge();
        Playhead {
            now: self.time,
            playback: self.playback.mode,
            speed: self.playback.speed(),
            at_start: self.history.cursor() == Cursor(0) && self.time == SimTime::ZERO,
            at_edge,
            quiet: self.is_quiet(),
            in_past: !at_edge,
        }
    }

    pub fn page_view(&self) -> PageView {
        self.selection.view
    }

    pub(super) fn show_view(&mut self, view: PageView) {
        self.selection.view = view;
        self.history_form.forget_choice();
        // These views have their controls among the cards.
        let has_card = matches!(view, PageView::Keys | PageView::Repair | PageView::Load);
        let is_card_covered =
            has_card && matches!(self.panel, Panel::Client(_) | Panel::Rules | Panel::Network);
        if is_card_covered || self.panel == Panel::OwnHistory {
            self.panel = Panel::Home;
        }
    }

    /// Returns the notices, oldest first.
    pub fn notices(&self) -> &[Notice] {
        self.notices.all()
    }

    /// Returns true while the model needs animation frames, for playback or loading.
    pub fn is_moving(&self) -> bool {
        !self.playback.is_paused()
            || self.is_opening()
            || self.lessons.is_between_cases()
            || self.comparison().is_some_and(|it| it.is_playing)
    }

    /// Returns true while a long run is loading.
    pub fn is_opening(&self) -> bool {
        self.opening.is_some()
    }

    /// Serializes the current branch as a scenario.
    pub fn saved_run(&self) -> String {
        let mut snapshot = self.snapshot();
        snapshot.header = self.header.with_current_text(&self.history, snapshot.story.as_deref());
        snapshot.run(Reader::Anyone)
    }

    pub fn title(&self) -> &str {
        match self.header.title.as_str() {
            "" => page::no_title(),
            title => title,
        }
    }

    /// Returns true if the run's author gave it a title.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn has_own_title(&self) -> bool {
        self.header.has_own_title
    }

    /// Invalidates the cached scene.
    pub(super) fn changed(&mut self) {
        *self.drawn.get_mut() = None;
        self.editor.follow_connections(self.history.world());
        self.editor.sees_later_steps = !self.history.is_at_edge() && self.adds_steps();
        self.editor.follow_values(&self.history);
        self.editor.keep_blind(&mut self.selection);
        self.selection.offers_settings =
            self.first_minute.is_none() && !self.is_in_lesson() && !self.selection.is_figure;
        let is_demo_asking = self.demo_question().is_some() && self.own_history().is_none();
        self.selection.hides_verdict =
            self.lessons.hides_verdict(self.history.world()) || is_demo_asking;
        self.selection.withheld = self.withheld();
    }

    /// Replaces the current run with `history`, shown at its start. Undo brings the replaced run back.
    pub(super) fn replace(&mut self, header: Header, history: History) {
        let before = self.put_on_stage(header, history);
        self.keep_replaced(before, self.history.commands().len());
    }

    /// Shows another run at its start, and returns the one that it replaces.
    pub(super) fn put_on_stage(&mut self, header: Header, history: History) -> Box<InactiveRun> {
        self.leave_lesson();
        self.opening = None;
        // Errors from earlier attempts to open a run no longer apply.
        self.notices.dismiss_errors();
        let mut before = Box::new(InactiveRun::with_header(header, history, SimTime::ZERO));
        before.selection.view = self.selection.view;
        self.exchange(&mut before);
        self.note_script();
        self.assign_coordinators();
        self.history.seek(Cursor(0));
        before
    }

    /// Replaces the run with another one of the same cluster, and pauses playback.
    pub(super) fn load_history(&mut self, history: History) {
        self.history = history;
        self.editions = Editions::default();
        self.note_script();
        self.steps = Default::default();
        self.playback.reset();
        self.undone.clear();
        self.name_first_branch();
        self.selection.message = None;
        self.selection.request = None;
        self.clear_caches();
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
        self.why = None;
        self.picked = None;
        self.steps.forget_rows();
        self.other_system = None;
        self.editor.waiting_put = None;
        *self.system.get_mut() = None;
        self.changed();
    }

    /// Drains the queued browser requests.
    pub(super) fn take_requests(&mut self) -> Vec<Request> {
        std::mem::take(&mut self.requests)
    }

    pub(super) fn notify(&mut self, tone: Tone, text: impl Into<Rc<str>>) {
        self.notices.show(tone, text.into());
    }
}

impl Default for Model {
    fn default() -> Self {
        Self::new()
    }
}
