//! The root component. It owns the model, applies messages, performs browser requests and passes the depiction
//! down as props.

use super::components::announcer::{self, Announcer};
use super::components::{
    Blank, DELIVER_NEXT, DIALOG, MESSAGE_CARD, MORE_BUTTON, ONWARD, SHARE_BUTTON, Shared,
};
use super::folds::{Fold, Unfolded};
use super::keyboard::Keyboard;
use super::screen::Screen;
use super::settings::{Settings, store_keys, stored_keys};
use super::shown::Shown;
use super::{browser, crash};
use crate::app::KeysPanel;
use crate::app::change::ChangeLine;
use crate::app::story::TextMsg;
use crate::app::{
    self, CompareMsg, EarlierRuns, FileMsg, FirstMinuteMsg, KeyChoice, LessonMsg, LinkDraft, Model,
    Msg, Panel, PartitionDraft, PracticeMsg, Snapshot, Tab, TimeMsg, ViewMsg, WhyMsg,
};
use crate::depiction::{Action, StandingGroup};
use crate::text::page::help::ShortcutAction;
use callbacks::Callbacks;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::Date;
use notes::{Notes, NotesMsg};
use std::ops::Range;
use std::rc::Rc;
use web_sys::File;
use yew::prelude::*;

mod bar;
mod callbacks;
mod earlier_runs;
mod embed;
mod first_minute;
mod lesson;
mod listeners;
mod notes;
mod present;
mod requests;
mod shortcuts;
mod show;
mod timeline;
mod view;
mod work;
mod workbench;

/// How long an explanation's forks may run in each frame. The rest of its 16 ms is for the last slice, and for the browser.
const SEARCH_MS: f64 = 11.0;

/// The storage key for the run.
const RUN: &str = "quorumscope.run";
/// The storage key for whether the **Text** panel is open.
const SHOWS_TEXT: &str = "quorumscope.shows-text";
/// The storage key under which version 0.8 kept the **Text** panel's text.
const OLD_TEXT: &str = "quorumscope.text";

pub(crate) enum PageMsg {
    App(Msg),
    /// Applies a message that selects something, and shows the panel for that selection.
    Inspect(Msg),
    /// A shortcut's action and the key that triggered it.
    Act(ShortcutAction, String),
    Panel(Panel),
    LeavePanel,
    /// Opens an action's form in the "Add a step" panel.
    Action(Option<Action>),
    /// Highlights these trace events in the Sequence view.
    Point(Option<Range<u32>>),
    Toggle(Fold),
    Help(bool),
    /// Opens a node's menu. `None` closes it.
    Menu(Option<u16>),
    /// Closes a node's inspector.
    CloseNode,
    /// The window was resized past a breakpoint, so the `Screen` may have changed.
    Resized,
    /// Switches the control bar on a phone to this client.
    TurnTo(u16),
    /// Shows the details card for whatever the user clicked in the cluster's picture.
    Show(Shown),
    LinkDraft(LinkDraft),
    PartitionDraft(PartitionDraft),
    /// Turns the presenter view on or off.
    Present(bool),
    Notes(NotesMsg),
    /// Closes the QR code or another dialog under Share.
    CloseCode,
    /// Sets whether the log lists every message.
    Details(bool),
    Settings(Settings),
    Keys(KeyChoice),
    /// Blanks the screen. `None` restores it.
    Blank(Option<Blank>),
    FileChosen(File),
    /// A file's contents, or `None` if reading failed.
    FileRead(String, Option<Vec<u8>>),
    /// Whether copying the link succeeded.
    Copied(bool),
    /// The debounce timer for storing the run fired.
    Remember,
    /// Opens an earlier run, given as its stored text.
    Reopen(Rc<str>),
    /// Another tab has written to storage.
    StorageChanged,
    /// The page is being hidden or unloaded.
    Leave,
    /// The pause after a screen-reader announcement is over.
    Said,
    /// The fragment changed. Holds the new URL.
    LinkFollowed(String),
    /// Someone followed an assignment's link, even if it's the one that is open. Holds its fragment.
    AssignmentFollowed(String),
}

pub(crate) struct App {
    model: Model,
    callbacks: Callbacks,
    settings: Settings,
    keyboard: Rc<Keyboard>,
    menu: Option<u16>,
    screen: Screen,
    /// The client whose controls appear in the bar on a phone.
    phone_client: u16,
    unfolded: Unfolded,
    /// The action whose form is open in the "Add a step" panel.
    action: Option<Action>,
    /// The trace events that belong to the step under the mouse pointer.
    pointed: Option<Range<u32>>,
    /// What the user has entered in the form for link rules. It's kept here so that it isn't lost when the card is hidden.
    link_draft: LinkDraft,
    partition_draft: PartitionDraft,
    /// The network partition that the partition form was last filled from.
    current_groups: Vec<StandingGroup>,
    /// Whether the presenter view is on.
    presents: bool,
    notes: Notes,
    /// Whether the page is an embedded figure.
    is_figure: bool,
    /// Whether the help dialog has been opened at least once.
    wants_help: bool,
    /// The link currently shown as a QR code.
    code: Option<String>,
    shared: Option<Shared>,
    blank: Option<Blank>,
    has_details: bool,
    announcer: Announcer,
    announcement: Rc<str>,
    speech: Option<Timeout>,
    unsaved: Option<(Rc<Snapshot>, Timeout)>,
    earlier_runs: EarlierRuns,
    storage_failed: bool,
    work_storage: work::WorkStorage,
    /// Set while navigating back after leaving the lessons, so that the resulting `hashchange` is ignored.
    goes_back: bool,
    _listeners: Vec<EventListener>,
}

impl Component for App {
    type Message = PageMsg;
    type Properties = ();

    fn create(context: &Context<Self>) -> Self {
        let settings = Settings::stored();
        let keyboard = Rc::new(Keyboard::new(stored_keys()));
        let mut app = Self {
            model: Model::new(),
            callbacks: Callbacks::new(context),
            settings,
            menu: None,
            screen: Screen::now(),
            phone_client: 0,
            unfolded: Unfolded::stored(),
            action: None,
            pointed: None,
            link_draft: LinkDraft::default(),
            partition_draft: PartitionDraft::default(),
            current_groups: Vec::new(),
            presents: false,
            notes: Notes::default(),
            is_figure: false,
            wants_help: false,
            code: None,
            shared: None,
            blank: None,
            has_details: false,
            announcer: Announcer::default(),
            announcement: Rc::from(""),
            speech: None,
            unsaved: None,
            earlier_runs: EarlierRuns::default(),
            storage_failed: false,
            work_storage: work::WorkStorage::default(),
            goes_back: false,
            _listeners: listeners::listen(context, &keyboard),
            keyboard,
        };
        app.show_settings(settings);
        crash::note_run(Rc::new(app.model.snapshot()));
        if let Some(progress) = browser::stored(requests::PROGRESS) {
            app.apply(LessonMsg::RecallProgress(progress), context);
        }
        app.recall_work();
        app.recall_earlier_runs();
        app.begin(context);
        if present::was_on_before_reload() {
            app.show_presenter_view();
        }
        app
    }

    fn update(&mut self, context: &Context<Self>, msg: PageMsg) -> bool {
        match msg {
            PageMsg::App(msg @ Msg::Client(..)) if self.presents => {
                self.apply_for_client(msg, context)
            }
            PageMsg::App(msg @ Msg::Risk(_)) => {
                self.apply(msg, context);
                // On a phone, the list may have pushed the stage out of sight.
                browser::after_render(browser::scroll_to_top);
            }
            PageMsg::App(Msg::Why(WhyMsg::Work)) if self.model.run().overlays().is_searching() => {
                let until = Date::now() + SEARCH_MS;
                self.model.search_causes(|| Date::now() < until);
                return false;
            }
            PageMsg::App(msg) => self.apply(msg, context),
            PageMsg::Inspect(msg) => self.inspect(msg, context),
            PageMsg::LeavePanel => self.leave_panel(context),
            PageMsg::Action(action) => self.action = action,
            PageMsg::Point(events) => {
                return std::mem::replace(&mut self.pointed, events) != self.pointed;
            }
            PageMsg::Act(act, key) => self.act(act, &key, context),
            PageMsg::Panel(panel) => self.open_panel(panel, context),
            PageMsg::Toggle(fold) => self.toggle(fold, context),
            PageMsg::Help(is_open) => self.show_help(is_open),
            PageMsg::Menu(node) => self.open_menu(node, context),
            PageMsg::CloseNode => self.show_actions(None, context),
            PageMsg::Resized => self.screen = Screen::now(),
            PageMsg::TurnTo(client) => self.turn_to(client, context),
            PageMsg::Show(shown) => self.show(shown, context),
            PageMsg::LinkDraft(draft) => self.link_draft = draft,
            PageMsg::PartitionDraft(draft) => self.partition_draft = draft,
            PageMsg::Present(presents) => self.present(presents, context),
            PageMsg::Notes(msg) => self.update_notes(msg, context),
            PageMsg::CloseCode => self.close_code(),
            PageMsg::Details(has_details) => {
                self.has_details = has_details;
                self.apply(ViewMsg::ShowBackground(has_details), context);
            }
            PageMsg::Settings(settings) => self.set_settings(settings),
            PageMsg::Keys(choice) => {
                store_keys(&choice);
                self.keyboard.choose(choice);
            }
            PageMsg::Blank(blank) => self.blank = blank,
            PageMsg::FileChosen(file) => self.read(file, context),
            PageMsg::FileRead(name, bytes) => self.opened(name, bytes, context),
            PageMsg::Copied(is_copied) => self.copied(is_copied, context),
            PageMsg::Remember => self.remember(context),
            PageMsg::Reopen(text) => self.reopen(&text, context),
            PageMsg::StorageChanged => {
                self.recall_drafts();
                self.recall_earlier_runs();
                self.recall_answers();
            }
            PageMsg::Leave => self.leave(context),
            PageMsg::Said => {
                self.speech = None;
                self.speak(context);
            }
            PageMsg::LinkFollowed(_) if std::mem::take(&mut self.goes_back) => return false,
            PageMsg::LinkFollowed(address) => self.follow_link(&address, context),
            PageMsg::AssignmentFollowed(fragment) => {
                app::update(&mut self.model, app::homework::HomeworkMsg::ForgetStudent);
                self.open(fragment, context);
            }
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.layout()
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if is_first {
            browser::mark_ready();
        }
    }
}

impl App {
    fn follow_link(&mut self, address: &str, context: &Context<Self>) {
        match browser::fragment_of(address) {
            Some(text) => self.open(text, context),
            // The user navigated back from the lessons.
            None if self.model.tab() == Tab::Lessons => {
                self.apply(LessonMsg::ShowTab(Tab::Sandbox), context);
            }
            None => {}
        }
    }

    /// Updates the model with `msg`, and then performs the side effects that the update requests.
    fn apply(&mut self, msg: impl Into<Msg>, context: &Context<Self>) {
        let msg = msg.into();
        if msg.uses_drafts() {
            self.recall_drafts();
        }
        if requests::leaves_run(&msg) {
            self.store_screen(context);
        }
        let opens = matches!(msg, Msg::File(FileMsg::OpenText(_) | FileMsg::OpenFile(_)));
        if matches!(msg, Msg::File(_) | Msg::Lesson(_) | Msg::FirstMinute(_)) {
            // The menu's node may not exist in the next run.
            self.menu = None;
        }
        if opens {
            // What was said about the last run would be false of the next.
            self.announcer.hush();
            self.announcement = Rc::default();
        }
        let (was_in_first_minute, had_onward) =
            (self.model.is_in_first_minute(), self.has_onward());
        let goes_on = matches!(msg, Msg::Lesson(_) | Msg::FirstMinute(_)) || !had_onward;
        if let Msg::View(looks) = &msg {
            show::reveal(looks);
            // A message's panel would hide the node's.
            if matches!(looks, ViewMsg::SelectNode(Some(_))) && !self.model.is_in_lesson() {
                app::update(&mut self.model, ViewMsg::SelectMessage(None));
            }
        }
        if !matches!(
            msg,
            Msg::Time(TimeMsg::Frame(_) | TimeMsg::Tick) | Msg::Compare(CompareMsg::Work)
        ) {
            browser::keep_focus();
        }
        let message = if let Msg::Message(id, _) = msg { Some(id) } else { None };
        let why_focus = self.why_focus();
        let (requests, changed_run) = app::update_lazily(&mut self.model, msg);
        self.follow_why(why_focus);
        if let Some(run) = changed_run.filter(|_| !self.is_figure) {
            self.remember_soon(run, context);
        }
        for request in requests {
            self.perform(request, context);
        }
        self.drop_edited_link(context);
        self.follow_partition();
        self.follow_notes();
        if opens {
            crash::note_run(Rc::new(self.model.snapshot()));
            crash::keep_run(&self.model.saved_run());
        }
        if was_in_first_minute && !self.model.is_in_first_minute() {
            first_minute::note_visit();
        }
        if self.has_onward() && goes_on {
            // The focused lesson link or answer form may have been removed.
            browser::after_event(|| browser::focus_if_lost(ONWARD));
        }
        if let Some(id) = message {
            let is_selected =
                self.model.depiction().message.as_ref().is_some_and(|one| one.id == id);
            let near = if is_selected { MESSAGE_CARD } else { DELIVER_NEXT };
            // The focused button may disappear along with its message.
            browser::after_event(move || browser::focus_if_lost(near));
        }
        self.keyboard.rest(self.model.shows_list() || self.is_figure);
        self.announce(context);
    }

    /// Returns true if a lesson or the first-visit introduction is open. Both show a main button.
    fn has_onward(&self) -> bool {
        self.model.is_in_lesson() || self.model.is_in_first_minute()
    }

    /// Announces changes to screen readers.
    fn announce(&mut self, context: &Context<Self>) {
        match self.model.first_minute() {
            Some(depiction) => {
                self.announcer.tell([depiction.headline, depiction.detail].join(" ").into())
            }
            None => self.announcer.listen(&self.model),
        }
        if let Some(lesson) = self.model.lesson() {
            self.announcer.tell(lesson.card.heard.clone());
        } else if let Some(line) = ChangeLine::of(self.model.run()) {
            self.announcer.tell(line.text);
        } else if self.model.page_view() == crate::depiction::StageView::Keys
            && let Some(headline) = &self.model.depiction().headline
            && KeysPanel::of(self.model.run()).choice.is_preview()
        {
            // Previews aren't in the log.
            self.announcer.tell(headline.text.clone());
        } else if !self.model.is_in_first_minute() {
            // Neither is the traffic. Its numbers keep changing, so say them once after each change.
            let depiction = self.model.depiction();
            let is_news = depiction.strip.as_ref().is_some_and(|strip| strip.is_news);
            if let Some(headline) =
                depiction.headline.as_ref().filter(|it| is_news && it.question.is_none())
            {
                self.announcer.tell(headline.text.clone());
            }
        }
        if self.speech.is_none() {
            self.speak(context);
        }
    }

    /// Syncs the partition form with the current partition.
    fn follow_partition(&mut self) {
        if self.model.is_in_first_minute() {
            return;
        }
        let panel = &self.model.depiction().partition;
        if panel.groups != self.current_groups {
            self.partition_draft = PartitionDraft::standing(panel);
            self.current_groups.clone_from(&panel.groups);
        }
    }

    /// Opens the stored run first, and then any link in the URL. That way, Undo goes back from the linked run to the stored
    /// one.
    fn begin(&mut self, context: &Context<Self>) {
        let fragment = browser::fragment().or_else(requests::unfinished_lesson);
        if fragment.is_none()
            && first_minute::is_first_visit()
            && requests::remembered_run().is_none()
        {
            return self.apply(FirstMinuteMsg::Begin, context);
        }
        if let Some(text) = fragment.as_ref().filter(|text| app::opens_figure(text)) {
            return self.open(text.clone(), context);
        }
        first_minute::note_visit();
        if let Some(stored) = requests::remembered_run() {
            self.open_stored_run(stored, context);
        }
        if let Some(text) = fragment {
            self.open(text, context);
        }
        let shows_run = !self.model.is_in_lesson()
            && !self.model.shows_list()
            && self.model.own_history().is_none();
        if let Some(place) = requests::place_before_reload().filter(|_| shows_run) {
            self.apply(FileMsg::ReturnTo(place), context);
            if let Some(text) = browser::kept_in_tab(OLD_TEXT)
                && !text.is_empty()
            {
                self.apply(TextMsg::Recall(text.into()), context);
                browser::forget_in_tab(OLD_TEXT);
            } else if browser::kept_in_tab(SHOWS_TEXT).is_some_and(|it| !it.is_empty()) {
                self.apply(TextMsg::Open, context);
            }
        }
    }

    /// Opens a run, paused.
    fn open(&mut self, text: String, context: &Context<Self>) {
        self.is_figure = app::opens_figure(&text);
        let shuffle = PracticeMsg::Shuffle(browser::random());
        app::update(&mut self.model, LessonMsg::Practice(shuffle));
        self.apply(FileMsg::OpenText(text), context);
        self.apply(TimeMsg::Pause, context);
    }

    /// Announces the next sentence and schedules the one after it.
    fn speak(&mut self, context: &Context<Self>) {
        if let Some(text) = self.announcer.next() {
            self.announcement = announcer::audible(text, &self.announcement);
            let scope = context.link().clone();
            let announcement = move || scope.send_message(PageMsg::Said);
            self.speech = Some(Timeout::new(announcer::BETWEEN_MS, announcement));
        }
    }

    fn close_code(&mut self) {
        self.code = None;
        self.shared = None;
        // The menu that had focus is closed by now.
        browser::after_event(|| {
            [SHARE_BUTTON, MORE_BUTTON].into_iter().for_each(browser::focus_if_lost)
        });
    }

    fn show_help(&mut self, is_open: bool) {
        self.wants_help |= is_open;
        browser::show_dialog(DIALOG, is_open);
    }

    /// Applies and stores the display settings.
    fn set_settings(&mut self, settings: Settings) {
        settings.store_changes(self.settings);
        self.show_settings(settings);
    }

    fn show_settings(&mut self, settings: Settings) {
        self.settings = settings;
        settings.apply();
        app::update(&mut self.model, ViewMsg::Enlarge(settings.is_projected));
    }
}
