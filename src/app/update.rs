//! The single entry point for changing the model.

use super::form_edit::FormEdit;
use super::forms::partition::Sides;
use super::sequence::Scroll;
use super::state::notices::{Control, Topic};
use super::story::{StoryMsg, TextMsg};
use super::{
    BranchMsg, ClientMsg, ClocksMsg, ClusterMsg, CompareMsg, FileMsg, LessonMsg, Msg, Request,
    Snapshot, TimeMsg, Tone, ViewMsg,
};
use crate::app::MessageMsg;
use crate::app::actions::split::split;
use crate::app::mode::Mode;
use crate::app::other_system::{other_systems, replay_on};
use crate::app::risks::ShowRisk;
use crate::app::state::header::Reader;
use crate::app::time_travel::overlay::fit_window_to_explanation;
use crate::app::time_travel::play::{OPENED_IN_A_BEAT, OPENED_IN_A_FRAME};
use crate::app::time_travel::window::Window;
use crate::app::{
    BrowserFailure, ExportPreview, LoadMsg, Model, ReplayMsg, ShopMsg, WaitMsg, WhyMsg, WindowMove,
};
use crate::check::why::Question;
use crate::dynamo::ids::OpId;
use crate::sim::command::Command;
use crate::text::{self, log};

/// Applies a message and returns the side effects for the browser to perform.
pub fn update(model: &mut Model, msg: impl Into<Msg>) -> Vec<Request> {
    let (mut requests, snapshot) = update_lazily(model, msg.into());
    if let Some(run) = snapshot {
        requests.insert(0, Request::Remember(run.text()));
    }
    requests
}

/// Applies a message like [`update`], but returns a snapshot instead of `Request::Remember`. This lets the page serialize
/// only the last of several quick actions.
pub fn update_lazily(model: &mut Model, msg: Msg) -> (Vec<Request>, Option<Snapshot>) {
    model.handle(msg);
    model.store_changed_run();
    model.outbox.notices.answer(None);
    (std::mem::take(&mut model.outbox.requests), model.to_store.take())
}

impl Model {
    /// Runs an explanation's forks while `has_time` returns true, or until they have something to show. Nothing on screen
    /// changes before the next [`WhyMsg::Work`].
    pub(crate) fn search_causes(&mut self, mut has_time: impl FnMut() -> bool) {
        while self.run.overlays.is_searching()
            && has_time()
            && let Some(why) = &mut self.run.overlays.why
        {
            why.search(self.run.document.history());
        }
    }

    fn handle(&mut self, msg: Msg) {
        match msg {
            // A slice of the replays changes nothing else, so the depiction stays cached.
            Msg::Compare(CompareMsg::Work) => {
                self.run.update_compare(CompareMsg::Work, &mut self.outbox);
                if self.run.load.measurement.as_mut().is_some_and(|it| it.work()) {
                    self.run.refresh();
                }
                self.risks.work();
            }
            // The picture follows only when typing pauses.
            Msg::Story(StoryMsg::Text(TextMsg::Type(text))) => self.story_editor().type_text(text),
            Msg::Story(StoryMsg::Text(TextMsg::TypeAt(text, caret))) => {
                self.story_editor().type_text_at(text, caret)
            }
            Msg::Time(msg) if self.run.overlays.shares_clock() => {
                self.run.overlays.move_shared_clock(msg, self.run.playback.speed());
            }
            Msg::Time(TimeMsg::Frame(passed_us)) => self.show_frame(passed_us),
            msg => self.handle_input(msg),
        }
    }

    /// Frames are frequent, and usually change nothing while paused.
    fn show_frame(&mut self, passed_us: u64) {
        let before = self.run.document.time();
        if self.player().move_in_visit(TimeMsg::Frame(passed_us))
            || self.load_more(OPENED_IN_A_FRAME)
            || self.player().frame(passed_us)
        {
            self.follow_script();
            Window::of(&mut self.run).turn_page(Some(before));
            self.risks.refresh(&self.run);
            self.run.refresh();
        }
    }

    fn handle_input(&mut self, msg: Msg) {
        self.outbox.notices.answer(Control::of(&msg));
        self.close_outdated(&msg);
        let before = (self.run.document.time(), self.run.playback.mode);
        // Actions happen at the playhead, so the timeline should show it afterward.
        let is_action = match &msg {
            Msg::Story(StoryMsg::Text(msg)) => matches!(msg, TextMsg::Pause | TextMsg::AddSteps),
            Msg::Client(..) | Msg::Cluster(_) | Msg::Wait(_) | Msg::Story(_) | Msg::Shop(_) => true,
            msg => matches!(msg, Msg::Compare(CompareMsg::Use(_))),
        };
        // Storing carts keeps a preview, because it has nothing to show without them.
        let ends_preview = (is_action && !matches!(msg, Msg::Cluster(ClusterMsg::Fill(_))))
            || matches!(msg, Msg::Time(msg) if msg != TimeMsg::Tick)
            || matches!(msg, Msg::Branch(_) | Msg::View(ViewMsg::ShowView(_)));
        let is_setup = matches!(&msg, Msg::Cluster(it) if FormEdit::of(it).is_some())
            && self.run.editing().is_before_first_step();
        self.dispatch(if is_setup { msg.for_setup() } else { msg });
        if is_action {
            self.demo_player().follow_demo_rule();
        }
        if ends_preview {
            self.run.end_preview();
            self.run.selection.held_key = None;
        }
        self.player().follow_visit();
        self.follow_script();
        if is_action || (self.run.document.time(), self.run.playback.mode) != before {
            Window::of(&mut self.run).turn_page(None);
            self.run.playback.pace.reset();
        }
        self.risks.refresh(&self.run);
        fit_window_to_explanation(&mut self.run);
        self.story_editor().follow_text();
        self.run.caches.lesson_changed();
        self.run.refresh();
    }

    /// Lets the run's mode react to the moment that playback has reached.
    fn follow_script(&mut self) {
        self.run.drop_outdated();
        self.player().follow_story();
        match self.run.mode {
            Mode::Workbench => self.risks.hold_at_end(&mut self.run),
            Mode::FirstMinute(_) => self.intro().follow_first_minute(),
            Mode::Lesson(_) => self.tutor().follow_lesson(),
            Mode::Demo(_) => self.run.demo_player(&mut self.outbox).follow_demo(&mut self.bookmark),
        }
        self.run.drop_outdated();
    }

    /// Simulates up to `steps` more of the run that is loading. Returns false if none is.
    fn load_more(&mut self, steps: u64) -> bool {
        let Some(opening) = self.run.opening.take() else { return false };
        self.continue_opening(opening, steps);
        true
    }

    /// Closes any open explanation or question that `msg` makes out of date.
    fn close_outdated(&mut self, msg: &Msg) {
        let moves_on = matches!(
            msg,
            Msg::View(ViewMsg::OpenPanel(_))
                | Msg::Time(TimeMsg::Cue)
                | Msg::Lesson(
                    LessonMsg::Onward
                        | LessonMsg::Back
                        | LessonMsg::Again
                        | LessonMsg::ShowTab(_)
                        | LessonMsg::Steps(_)
                )
        );
        if moves_on {
            self.run.overlays.why = None;
        }
        if moves_on && !matches!(msg, Msg::View(_)) {
            self.run.return_from_visit();
            if self.is_in_lesson() {
                self.outbox.notices.clear();
            }
        }
        if matches!(msg, Msg::Client(..) | Msg::Cluster(_) | Msg::Branch(_)) {
            self.tutor().return_to_moves();
        }
        if moves_on {
            self.run.overlays.other_system = None;
        }
        if !matches!(msg, Msg::Why(_) | Msg::View(_) | Msg::Time(_)) {
            self.run.overlays.editions = None;
        }
        if matches!(msg, Msg::Cluster(_) | Msg::Story(_) | Msg::Branch(_) | Msg::File(_)) {
            self.outbox.notices.withdraw(Topic::Sloppy);
        }
        if outdates_choice(msg) {
            self.run.editor.waiting_put = None;
        }
    }

    /// Hands `msg` to its handler, and has the run stored if that changed it.
    fn dispatch(&mut self, msg: Msg) {
        let has_changed = match msg {
            Msg::Client(client, msg) => self.commander().act_as_client(client, msg),
            Msg::Cluster(msg) => self.change_cluster(msg),
            Msg::Message(id, msg) => {
                let may_replay =
                    msg == MessageMsg::NeverHappened && self.run.editing().adds_steps();
                may_replay && self.run.vary_message(id, None, &mut self.outbox)
                    || self.commander().change_message(id, &msg)
            }
            Msg::Branch(BranchMsg::Undo)
                if self.run.editing().edit_to_undo().is_none() && self.has_replaced_run() =>
            {
                self.restore_replaced_run()
            }
            Msg::Branch(msg) => self.reviser().change_branches(&msg),
            Msg::Compare(msg) => self.run.update_compare(msg, &mut self.outbox),
            Msg::Replay(ReplayMsg::Continue) => self.continue_on_other_system(),
            Msg::Shop(ShopMsg::Load(LoadMsg::RunPoint(index))) => self.run_point(index),
            Msg::Shop(msg) => self.run.run_shop(msg, &mut self.outbox),
            Msg::Change(msg) => self.run.update_change(msg, &mut self.outbox),
            Msg::Values(kind) => self.choose_values(kind),
            Msg::Wait(WaitMsg(length)) => self.commander().wait(length),
            Msg::Loading(_) => self.player().stop_opening(),
            Msg::Story(StoryMsg::FromStart(msg)) => match self.story_editor().change_setup(&msg) {
                Some(has_changed) => has_changed,
                None => return self.dispatch(*msg),
            },
            Msg::Story(StoryMsg::BackToOwnRun) if !self.is_in_lesson() => {
                self.risks.forget_continued();
                self.has_run_behind_example() && self.restore_replaced_run()
            }
            Msg::Story(msg) => self.story_editor().update_story(msg),
            Msg::File(msg) => self.open_or_save(msg),
            Msg::Time(msg) => return self.move_time(msg),
            Msg::View(msg) => return self.change_view(msg),
            Msg::Why(msg) => return self.update_why(msg),
            Msg::Visit(msg) => return self.run.update_visit(msg, &mut self.outbox),
            Msg::FirstMinute(msg) => return self.update_first_minute(msg),
            Msg::Risk(ShowRisk(risk)) => return self.show_risk(risk),
            Msg::Replay(ReplayMsg::On(preset)) => {
                if other_systems(&self.run).contains(&preset) {
                    replay_on(&mut self.run, preset, &mut self.outbox);
                }
                false
            }
            Msg::Sequence(msg) => {
                self.run.scroll = Scroll::after(msg, self.run.document.history());
                false
            }
            Msg::History(msg) => {
                let depiction = self.depiction();
                return self.history_form.update(msg, &depiction, &mut self.run, &mut self.outbox);
            }
            Msg::Lesson(msg) => {
                if matches!(msg, LessonMsg::ShowTab(_)) {
                    self.leave_first_minute();
                }
                return self.update_lesson(msg);
            }
        };
        self.outbox.has_run_to_store |= has_changed;
    }

    fn move_time(&mut self, msg: TimeMsg) {
        if self.player().move_in_visit(msg)
            || msg == TimeMsg::Tick && self.load_more(OPENED_IN_A_BEAT)
        {
            return;
        }
        match msg {
            TimeMsg::Cue => self.demo_player().play_cue(),
            // The message's card takes the place of an explanation.
            TimeMsg::InspectEvent(event) => {
                if self.player().inspect_event(event) {
                    self.run.overlays.why = None;
                }
            }
            msg => self.player().move_playhead(msg),
        }
    }

    /// Applies a change to the nodes, the network or the policy. Returns true if the run changed.
    fn change_cluster(&mut self, msg: ClusterMsg) -> bool {
        let command = match msg {
            ClusterMsg::RestartAll => self.operator().restart_all(),
            ClusterMsg::Replace(node) => self.operator().replace_node(node),
            ClusterMsg::Restore { node, text } => self.operator().restore(node, &text),
            ClusterMsg::AddNode => self.operator().add_node(),
            ClusterMsg::Leave(node) => self.operator().leave(node),
            ClusterMsg::Follow(node) => self.operator().follow(node),
            ClusterMsg::AtPlace(action) => self.operator().act_at_place(action),
            ClusterMsg::CutOff(nodes) => self.operator().cut_off(&nodes),
            ClusterMsg::Partition { groups, one_way } => {
                self.operator().partition(&groups, one_way)
            }
            ClusterMsg::Split => split(self.run.document.world(), &self.run.editor),
            ClusterMsg::Fill(0) => None,
            ClusterMsg::Fill(count) => Some(Command::Fill(count)),
            ClusterMsg::Crash(node) => return self.commander().kill(node),
            ClusterMsg::Do(command) => return self.commander().try_command(*command),
            ClusterMsg::CrashAt(crash) => return self.commander().crash_at(crash),
            ClusterMsg::DeliverNext => return self.commander().deliver_next(),
            ClusterMsg::UsePreview => return self.use_preview(),
            ClusterMsg::TypeDrift(of, text) => {
                return self
                    .operator()
                    .type_drift(of, &text)
                    .is_some_and(|it| self.commander().try_command(it));
            }
            ClusterMsg::TypeClock { of, text } => {
                return self
                    .operator()
                    .type_clock(of, &text)
                    .is_some_and(|it| self.commander().try_command(it));
            }
            ClusterMsg::ChangeShownKey => {
                return self.shown_trees().is_some_and(|it| self.commander().change_shown_key(&it));
            }
            ClusterMsg::WipeShownKey => {
                return self.shown_trees().is_some_and(|it| self.commander().wipe_shown_key(&it));
            }
            ClusterMsg::Compare { node, peer } => {
                let shown = self.shown_trees().map(|trees| trees.pair);
                return self.commander().compare(node, peer, shown);
            }
            ClusterMsg::Sides(Sides { groups, is_one_way }) => {
                let partition = self.operator().partition(&groups, is_one_way);
                return partition.is_some_and(|it| self.commander().replace_partitions(it));
            }
            ClusterMsg::ChangeLink { from, to, change, text } => {
                let rule = self.operator().link_rule(from, to, change, &text);
                return rule.is_some_and(|it| self.commander().set_link(it));
            }
            ClusterMsg::SetQuorum { .. }
            | ClusterMsg::Classic(_)
            | ClusterMsg::SetCount(..)
            | ClusterMsg::SetSloppy(_)
            | ClusterMsg::SetKnob(..)
            | ClusterMsg::ResetKnobs
            | ClusterMsg::ChooseWeather(_)
            | ClusterMsg::ChooseLaw(..)
            | ClusterMsg::TypeLatency { .. }
            | ClusterMsg::TypeShare(..) => {
                return FormEdit::of(&msg).is_some_and(|it| self.change_setting(it));
            }
        };
        command.is_some_and(|it| self.commander().act(it))
    }

    fn change_view(&mut self, msg: ViewMsg) {
        match msg {
            ViewMsg::ShowView(view) => self.run.show_view(view),
            ViewMsg::CompareVersion(version) => self.run.selection.compare(version),
            ViewMsg::ChooseKeys(choice) => self.run.choose_keys(choice),
            ViewMsg::ChoosePair(pair) => self.commander().choose_pair(pair),
            ViewMsg::PointAtHash(place) => self.run.selection.repair.pointed = place,
            ViewMsg::PinHash(place) => {
                let pinned = if place == self.run.selection.repair.pinned { None } else { place };
                self.run.selection.repair.pinned = pinned;
                if let Some(trees) = self.shown_trees()
                    && pinned.is_some()
                {
                    self.commander().keep_trees(&trees);
                }
            }
            ViewMsg::SelectKey(key) => self.commander().select_key(key),
            ViewMsg::MoveKey(change) => self.run.move_key(change, &mut self.outbox),
            ViewMsg::SelectNode(node) => {
                self.run.selection.node = node;
                self.run.overlays.why.take_if(|_| node.is_some());
            }
            ViewMsg::SelectMessage(message) => {
                let next = self.run.document.history().edge_world().next_flight().0;
                self.run.selection.message = message.filter(|it| *it < next);
                if message.is_some() {
                    self.run.overlays.why = None;
                    // Pause so that the user has time to act on the message.
                    self.run.playback.pause();
                }
            }
            ViewMsg::SelectRequest(request) => self.run.selection.request = request,
            ViewMsg::Hide(role) => self.run.selection.hidden = role,
            ViewMsg::FitStage(size, needs) => {
                self.run.selection.stage = size;
                self.run.selection.needs = needs;
            }
            ViewMsg::OpenPanel(panel) => self.run.panel = panel,
            ViewMsg::Enlarge(is_large) => self.run.enlarge(is_large),
            ViewMsg::ShowBackground(show) => self.run.selection.show_background = show,
            ViewMsg::ResizeTimeline(size) => self.run.selection.timeline = size,
            ViewMsg::MoveWindow(change) => {
                let is_fit = change == WindowMove::Fit;
                let request =
                    if is_fit { self.depiction().request.as_ref().map(|it| it.op) } else { None };
                Window::of(&mut self.run).change(change, request);
            }
            ViewMsg::PointAtMessage(message) => self.run.timeline.pointed = message,
            ViewMsg::DismissNotice(id) => self.outbox.notices.dismiss(id),
        }
    }

    fn update_why(&mut self, msg: WhyMsg) {
        let question = match msg {
            WhyMsg::Ask(question) => Some(question),
            WhyMsg::AskAbout(op) => {
                let ledger =
                    self.run.caches.depiction.get_mut().ledger(self.run.document.history());
                Some(Question::about_request(OpId(op), ledger, self.run.document.world()))
            }
            WhyMsg::AskAboutStage => self.depiction().headline.as_ref().and_then(|it| it.question),
            WhyMsg::Work => return self.run.overlays.run_forks(self.run.document.history()),
            WhyMsg::Close => return self.run.overlays.close(),
            WhyMsg::Compare(index) => {
                self.run.playback.pause();
                self.run.overlays.open_fork(
                    index,
                    self.run.document.history(),
                    &self.run.selection,
                );
                return;
            }
            WhyMsg::FitStages(size, needs) => {
                return self.run.overlays.change_comparison(|it| {
                    (it.selection.stage, it.selection.needs) = (size, needs)
                });
            }
            WhyMsg::Seek(time) => {
                return self
                    .run
                    .overlays
                    .change_comparison(|it| (it.now, it.is_playing) = (time, false));
            }
        };
        self.run.ask_why(question, &mut self.outbox);
    }

    /// Returns true if the run changed.
    fn open_or_save(&mut self, msg: FileMsg) -> bool {
        if matches!(msg, FileMsg::OpenText(_) | FileMsg::OpenFile(_)) {
            // Don't store the first minute's run, since it is about to be replaced.
            self.leave_first_minute();
            self.outbox.has_run_to_store = false;
        }
        match msg {
            FileMsg::OpenText(text) => self.open_text(&text),
            FileMsg::OpenFile(bytes) => self.open_file(&bytes),
            FileMsg::ChoosePreset(preset) => return self.choose_preset(preset),
            FileMsg::BuildCluster(draft) => return self.change_setting(FormEdit::Cluster(&draft)),
            FileMsg::ChoosePlaces(places) => return self.choose_places(places),
            FileMsg::TypeRing(text) => self.ring_form.type_text(text),
            FileMsg::UseRing => return self.use_ring(),
            FileMsg::Clocks(ClocksMsg::Type(text)) => self.clocks_form.type_text(text),
            FileMsg::Clocks(ClocksMsg::Compare) => self.clocks_form.compare(),
            FileMsg::Clocks(ClocksMsg::Share) => {
                self.outbox.requests.push(Request::CopyLink(self.clocks_form.link()));
            }
            FileMsg::StartOver if self.is_in_lesson() => self.update_lesson(LessonMsg::Again),
            FileMsg::StartOver => return self.start_over(),
            FileMsg::OpeningCluster => return self.use_opening_cluster(),
            FileMsg::Replay => return self.replay(),
            FileMsg::ReturnTo(place) => self.return_to(&place),
            FileMsg::Share => self.share(),
            FileMsg::ShareWithStudents => self.share_with_students(),
            FileMsg::Present(true) => self.present_story(),
            FileMsg::Present(false) => self.end_presenting(),
            FileMsg::ShowCode => {
                // The QR code covers the stage.
                self.run.playback.pause();
                let link = self.link_for_class();
                self.outbox.requests.push(Request::ShowCode(link));
            }
            FileMsg::Exports(msg) => {
                self.run.playback.pause();
                let preview = self.export_settings.preview(
                    msg,
                    &self.run.view(),
                    self.history_form.focus(&self.run),
                    self.run.document.header().scenario().caption(),
                );
                let stop = self.unplayed_line().map(text::page::export::stops_before);
                let preview =
                    preview.map(|it| ExportPreview { omission: stop.or(it.omission), ..it });
                self.outbox.requests.extend(preview.map(Request::Exports));
            }
            FileMsg::Embed => self.outbox.requests.push(Request::ShowEmbed(self.embed_link())),
            FileMsg::Save => self.save(Reader::Anyone),
            FileMsg::SaveForStudents => self.save(Reader::Audience),
            FileMsg::LinkCopied => {
                self.outbox.notices.show_copied(Tone::Information, log::copied())
            }
            FileMsg::LocalLinkCopied => {
                self.outbox.notices.show_copied(Tone::Warning, crate::text::link::COPIED_LOCAL)
            }
            FileMsg::FragmentCopied => {
                let text = format!("{} {}", log::copied(), crate::text::link::FROM_FILE);
                self.outbox.notices.show_copied(Tone::Warning, &text);
            }
            FileMsg::BrowserFailed(failure) => {
                self.outbox.notices.show_once(Tone::Warning, failure_text(failure))
            }
        }
        false
    }
}

fn failure_text(failure: BrowserFailure) -> &'static str {
    match failure {
        BrowserFailure::Storage => log::not_remembered(),
        BrowserFailure::Clipboard => log::not_copied(),
        BrowserFailure::ClipboardWithoutAddress => text::link::NOT_COPIED,
        BrowserFailure::File => log::not_read(),
    }
}

/// Returns true if `msg` could change what a pending put would write or replace. A put is pending while the page asks the
/// user to make a choice about it.
fn outdates_choice(msg: &Msg) -> bool {
    !matches!(
        msg,
        Msg::View(_)
            | Msg::Why(_)
            | Msg::Time(TimeMsg::Frame(_) | TimeMsg::Tick)
            | Msg::Client(_, ClientMsg::AnswerPut(_))
    )
}
