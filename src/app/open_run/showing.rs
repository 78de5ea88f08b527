//! What the stage shows of the open run: the moment, the view, the clients' drafts and the panel beside it.

use super::OpenRun;
use crate::app::Draft;
use crate::app::actions::keys::previewable_nodes;
use crate::app::outbox::Outbox;
use crate::app::runs::open::with_values;
use crate::app::state::panel::Panel;
use crate::app::{Offer, Playback, Speed, Tone};
use crate::check::why::{Precomputed, Question};
use crate::depiction::ValueKind;
use crate::depiction::{FlightRole, Focus, KeysChoice, Prompt, StageView, Withheld};
use crate::dynamo::ids::NodeId;
use crate::limits::VIRTUAL_NODES_MAX;
use crate::link;
use crate::projection::{View, why};
use crate::sim::history::Cursor;
use crate::sim::preview::Members;
use crate::time::SimTime;
use std::rc::Rc;

/// The playhead's position and playback state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlayheadState {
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

impl OpenRun {
    pub(in crate::app) fn view(&self) -> View<'_> {
        View {
            history: self.document.history(),
            time: self.document.time(),
            selection: &self.selection,
        }
    }

    pub(in crate::app) fn position(&self) -> PlayheadState {
        let at_edge = self.document.history().is_at_edge();
        PlayheadState {
            now: self.document.time(),
            playback: self.playback.mode,
            speed: self.playback.speed(),
            at_start: self.document.history().cursor() == Cursor(0)
                && self.document.time() == SimTime::ZERO,
            at_edge,
            quiet: self.motion().is_quiet(),
            in_past: !at_edge,
        }
    }

    /// Returns true while the model needs animation frames, for playback or loading.
    pub(in crate::app) fn is_moving(&self) -> bool {
        !self.playback.is_paused()
            || self.is_opening()
            || self.mode.is_between_cases()
            || self.overlays.comparison().is_some_and(|it| it.is_playing)
    }

    pub(in crate::app) fn show_view(&mut self, view: StageView) {
        self.panel.show_view(view, &mut self.selection);
    }

    pub(in crate::app) fn close_panels(&mut self) {
        self.panel.close(&mut self.selection);
    }

    /// Returns the view in which the run opens. On a large screen, a built-in demo may choose a different view from the
    /// run's own.
    pub(in crate::app) fn opening_view(&self) -> StageView {
        let Some(demo) = self.mode.demo() else { return self.document.own_view() };
        if let Some(typed) = demo.screens.view() {
            return typed;
        }
        if self.selection.is_large
            && let Some(projected) = demo.slot.built_in().and_then(|it| it.projected_view)
        {
            return projected;
        }
        self.document.own_view()
    }

    pub(in crate::app) fn is_in_own_view(&self) -> bool {
        [self.document.own_view(), self.opening_view()].contains(&self.selection.view)
    }

    /// Switches projector mode on or off. A demo also switches to its opening view for that mode, unless the lecturer
    /// has chosen another view.
    pub(in crate::app) fn enlarge(&mut self, is_large: bool) {
        // Finding a run's own view parses its file, which the first minute must not do (docs/contributing/performance.md).
        let follows = self.mode.is_demo() && self.selection.view == self.opening_view();
        self.selection.is_large = is_large;
        if follows && self.selection.view != self.opening_view() {
            self.show_view(self.opening_view());
        }
    }

    /// Adds the current view to a link to this run, unless the run opens in it anyway.
    pub(in crate::app) fn in_current_view(&self, link: &str) -> String {
        let view = self.selection.view;
        let is_implied = view == self.document.own_view() && view == self.opening_view();
        let link = link::with_view(link, if is_implied { None } else { Some(view) });
        let choice =
            if view == StageView::Keys { self.selection.keys } else { KeysChoice::default() };
        with_values(link::with_preview(link, &choice.written()), self.unwritten_values())
    }

    /// Returns the open panel.
    pub(crate) fn panel(&self) -> Panel {
        match self.panel {
            // Another run may have fewer clients.
            Panel::Client(client) if usize::from(client) >= self.editor.drafts().len() => {
                Panel::Home
            }
            panel => panel,
        }
    }

    /// Returns true while the card for typing a history is open.
    pub(in crate::app) fn shows_own_history(&self) -> bool {
        self.panel == Panel::OwnHistory && !self.mode.is_lesson()
    }

    /// Lists the **Why?** questions that the page offers about this node and the selected key.
    pub(crate) fn prompts(&self, node: u16) -> Vec<Prompt> {
        let world = self.document.world();
        let mut cache = self.caches.depiction.borrow_mut();
        let key = world.names().key_or_unused(&self.selection.key);
        why::prompts(
            NodeId(node),
            key,
            cache.ledger(self.document.history()),
            world,
            self.document.time(),
        )
    }

    /// Returns true while the scaling plot is being measured, which takes animation frames.
    pub(crate) fn is_measuring(&self) -> bool {
        self.load.measurement.as_ref().is_some_and(|it| !it.scaling.is_done())
    }

    /// Returns true while `CompareMsg::Work` has something to do.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn is_comparing(&self) -> bool {
        self.compare.as_ref().is_some_and(|it| it.is_running())
    }

    /// Returns the controls and terms that the current part of a lesson may show. Outside a lesson, that's all of them.
    pub(crate) fn offer(&self) -> Offer {
        let mut offer = self.mode.offer();
        match self.cues().withheld() {
            Some(Withheld::R) => offer.counts[1] = false,
            Some(Withheld::W) => offer.counts[2] = false,
            _ => {}
        }
        offer.hides_overlap =
            matches!(self.cues().withheld(), Some(Withheld::R | Withheld::W | Withheld::Overlap));
        offer
    }

    /// Returns what the stage must hide while a practice question is open.
    pub(crate) fn withheld(&self) -> Option<Withheld> {
        self.mode.withheld()
    }

    /// Returns the table that the open lesson ends with, if it's at its end.
    pub(crate) fn lesson_table(&self) -> Option<Rc<[Vec<String>]>> {
        self.mode.table()
    }

    /// Returns the message role that is hidden on the stage and the timeline.
    pub(crate) fn hidden_messages(&self) -> Option<FlightRole> {
        self.selection.hidden
    }

    /// Ends the preview, so that the Keys view shows the run again. Does nothing in a lesson, whose steps control the
    /// preview.
    pub(in crate::app) fn end_preview(&mut self) {
        if !self.mode.is_lesson() {
            self.selection.keys = self.selection.keys.without_preview();
        }
    }

    pub(in crate::app) fn choose_keys(&mut self, choice: KeysChoice) {
        let now = Members::of(self.document.world());
        let range = previewable_nodes(self.document.world(), &now);
        let nodes = choice.nodes.map(|nodes| nodes.clamp(*range.start(), *range.end()));
        self.selection.keys = KeysChoice {
            nodes: nodes.filter(|nodes| usize::from(*nodes) != now.nodes.len()),
            tokens: choice.tokens.map(|tokens| tokens.clamp(1, VIRTUAL_NODES_MAX)),
            ..choice
        };
    }

    pub(in crate::app) fn focus(&self) -> Focus {
        let open = self.mode.lesson().filter(|open| open.exercise.is_none());
        match open {
            Some(open) => open.focus(self.document.history()),
            None => {
                Focus { compares_clocks: self.mode.practices_order(), ..self.cues().demo_focus() }
            }
        }
    }

    /// Pauses, and opens the explanation that answers `question`.
    pub(in crate::app) fn ask_why(&mut self, question: Option<Question>, outbox: &mut Outbox) {
        self.playback.pause();
        let story = self.story_to_save();
        let ledger = self.caches.depiction.get_mut().shared_ledger(self.document.history());
        let known = Precomputed { story: story.as_deref(), ledger: Some(ledger) };
        if question.is_some_and(|it| self.overlays.explain(it, &self.document, known)) {
            self.selection.node = None;
            self.selection.message = None;
        } else {
            outbox.notify(Tone::Information, crate::text::why::NOT_NOW);
        }
    }

    pub(in crate::app) fn begin_drafts(&mut self) {
        self.editor.begin(self.document.history().edge_world(), &mut self.selection);
    }

    pub(in crate::app) fn assign_coordinators(&mut self) {
        self.editor.assign_coordinators(self.document.history().edge_world());
    }

    pub(in crate::app) fn keep_drafts(&mut self, typed: &[Rc<Draft>]) {
        self.editor.restore(typed, self.document.world(), &mut self.selection);
        self.editor.reassign_coordinators(self.document.history().edge_world());
        self.editor.keep_carts(
            self.caches.depiction.get_mut().ledger(self.document.history()),
            self.document.world(),
        );
    }

    /// Returns what the key on the stage holds, or will hold after a put.
    pub(in crate::app) fn values(&self) -> ValueKind {
        self.editor.kind_of(self.document.history(), &self.selection.key)
    }

    /// Makes the clients of a new run write this kind of value. If the run already names a key of its own, they use that
    /// key.
    pub(in crate::app) fn begin_with_values(&mut self, kind: ValueKind) {
        let named = self
            .document
            .history()
            .edge_world()
            .first_key()
            .filter(|key| ***key != *kind.other().usual_key());
        let key = named.map_or_else(|| kind.usual_key().into(), Rc::clone);
        self.editor.use_values(kind, key, &mut self.selection);
        self.assign_coordinators();
    }

    /// Returns `Numbers` if the user chose numbers as values but hasn't written any yet. In that case the run alone doesn't
    /// reveal the choice.
    pub(super) fn unwritten_values(&self) -> Option<ValueKind> {
        let kind = self.values();
        let is_hidden =
            kind == ValueKind::Numbers && ValueKind::of_all_keys(self.document.history()).is_none();
        if is_hidden { Some(kind) } else { None }
    }
}
