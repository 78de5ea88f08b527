//! Loads runs from links, files and browser storage, and creates links to them.

use super::hand_written::{ReadLink, read_link, read_story, with_values};
use super::place::{Place, split_stored};
use crate::app::examples::{LECTURE, QUORUM_LIMITS, meant_example};
use crate::app::homework::hand_in_link;
use crate::app::lectures::plan::LecturePlan;
use crate::app::lectures::state::Slot;
use crate::app::model::Model;
use crate::app::state::header::{Header, Reader};
use crate::app::state::notices::Topic;
use crate::app::state::run::{Opening, played};
use crate::app::{BrowserFailure, FileKind, Msg, Panel, Request, Snapshot, Tone};
use crate::limits::{RUN_BYTES_MAX, RUN_STEPS_MAX};
use crate::link::{self, Opens, PageLink, TeachingLink, TeachingPage};
use crate::scenario::{self, CommandLog, Player};
use crate::scene::{KeysChoice, StageView, ValueKind};
use crate::text::{self, log};
use std::rc::Rc;

/// The maximum number of steps to simulate while blocking the page.
const STEPS_AT_ONCE: u64 = 100_000;

/// Gives up the run that is loading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StopLoading;

fn is_beside_workbench(opens: &Opens) -> bool {
    matches!(opens, Opens::Nothing | Opens::Clocks(_) | Opens::History(_)) || is_lesson(opens)
}

/// Returns true if a link opens a lesson, a practice question, a receipt or the list of lessons.
pub fn opens_lessons(text: &str) -> bool {
    read_link(text).is_ok_and(|read| is_lesson(&read.link.opens))
}

pub(super) fn is_lesson(opens: &Opens) -> bool {
    match opens {
        Opens::Run(run) => FileKind::of(run) == FileKind::Lesson,
        Opens::Lessons | Opens::Lesson { .. } | Opens::Practice { .. } | Opens::Receipt(_) => true,
        Opens::Teaching(TeachingLink { .. }) => true,
        Opens::Example(_) | Opens::Clocks(_) | Opens::History(_) | Opens::Nothing => false,
    }
}

impl Model {
    /// Opens a link or a saved run, paused. Keeps the current run if the text is invalid.
    pub(in crate::app) fn open_text(&mut self, text: &str) -> Vec<Request> {
        let (place, link) = split_stored(text);
        let requests = self.open_link(read_link(link));
        if let Some(place) = place.filter(|_| !self.notices.has_error()) {
            self.return_to(&place);
        }
        requests
    }

    fn open_link(&mut self, read: Result<ReadLink, String>) -> Vec<Request> {
        if !read.as_ref().is_ok_and(|read| read.link.opens == Opens::Nothing) {
            self.notices.dismiss_errors();
        }
        let ReadLink { mut link, mut advice, values, story } = match read {
            Ok(read) => read,
            Err(why) => {
                self.notify(Tone::Error, log::not_opened(&why));
                return Vec::new();
            }
        };
        if let Some(preview) = link.preview.take_if(|it| KeysChoice::read(it).is_none()) {
            link.left_out.extend(link::listed(&[&format!("preview={preview}")]));
            advice = [&advice, text::page::keys::LINK_ADVICE].join(" ").trim().to_owned();
        }
        self.open(&link);
        let has_failed = link.opens != Opens::Nothing && self.notices.has_error();
        if let Some(kind) = values.filter(|_| !has_failed) {
            let has_run = !is_beside_workbench(&link.opens) && !self.is_opening();
            if has_run && ValueKind::of_key(&self.history, &self.selection.key).is_none() {
                self.begin_with_values(kind);
            } else if !has_run || kind != self.values() {
                link.left_out.push(format!("values={}", kind.name()));
                advice = [&advice, text::values::ALREADY_WRITTEN].join(" ").trim().to_owned();
            }
        }
        if !link.left_out.is_empty() && !has_failed {
            let ignored = log::left_out(&link.left_out.join(", "));
            self.notify(Tone::Warning, format!("{ignored} {advice}"));
        }
        if link.view.is_some() && is_lesson(&link.opens) && !has_failed {
            self.notify(Tone::Warning, text::link::VIEW_IN_LESSON);
        }
        if let Some((text, remarks)) = story.filter(|_| !has_failed) {
            self.keep_opened_text(&text, &remarks, link.presents);
        }
        let presents = link.presents.then_some(Request::Present);
        link.theme.map(Request::ShowTheme).into_iter().chain(presents).collect()
    }

    /// Opens a file containing a run, a story, a lesson, a hand-in or a URL fragment.
    pub(in crate::app) fn open_file(&mut self, bytes: &[u8]) -> Vec<Request> {
        self.notices.dismiss_errors();
        let text = scenario::text_of(bytes);
        if let Some(link) = text.as_deref().ok().and_then(hand_in_link) {
            return self.open_text(&link);
        }
        match text {
            Ok(text) => match FileKind::of(&text) {
                FileKind::Link => return self.open_text(&text),
                FileKind::Story => return self.open_link(read_story("", text.into_owned())),
                FileKind::Lesson | FileKind::Lecture | FileKind::Scenario => {
                    self.open_run(&text, &PageLink::to(Opens::Run(String::new())));
                }
            },
            Err(problem) => self.notify(Tone::Error, log::not_opened(&problem.to_string())),
        }
        Vec::new()
    }

    fn open(&mut self, link: &PageLink) {
        match &link.opens {
            Opens::Run(run) => self.open_run(run, link),
            Opens::Example(name) => match meant_example(name) {
                Ok(example) => {
                    let opens = Opens::Example(example.name.to_owned());
                    let slot = LECTURE
                        .iter()
                        .position(|it| it.example.name == example.name)
                        .and_then(Slot::of_demo);
                    self.open_scenario(
                        example.text,
                        &PageLink { opens, ..link.clone() },
                        slot.map(Rc::new),
                    );
                }
                Err(why) => self.notify(Tone::Error, log::not_opened(&why)),
            },
            Opens::Lessons => self.show_list(),
            Opens::Lesson { name, step } => self.open_lesson(name, *step),
            Opens::Practice { kind, seed } => self.open_practice_link(kind, *seed),
            Opens::Receipt(code) => self.open_receipt(code),
            Opens::Clocks(text) => {
                self.leave_lesson();
                self.clocks_form.open(text);
                self.close_panels();
                self.panel = Panel::OwnClocks;
            }
            Opens::History(text) => {
                self.leave_lesson();
                self.open_history(text);
            }
            Opens::Teaching(TeachingLink { page: TeachingPage::Lecture, code, part }) => {
                self.open_lecture(LecturePlan::from_code(code), part.unwrap_or(1), link);
            }
            Opens::Teaching(homework) => self.open_homework(homework),
            Opens::Nothing => {
                self.leave_lesson();
                self.show_view(link.view.unwrap_or(self.selection.view));
                self.selection.is_figure = link.embeds;
                self.show_preview(link);
            }
        }
    }

    fn open_run(&mut self, run: &str, link: &PageLink) {
        match FileKind::of(run) {
            FileKind::Lesson => self.open_own_lesson(run, link.step.unwrap_or(1), None),
            FileKind::Lecture => self.open_lecture(LecturePlan::parse(run), 1, link),
            FileKind::Scenario | FileKind::Link | FileKind::Story => {
                self.open_scenario(run, link, None)
            }
        }
    }

    pub(in crate::app) fn open_scenario(
        &mut self,
        run: &str,
        link: &PageLink,
        slot: Option<Rc<Slot>>,
    ) {
        match scenario::parse(run) {
            Err(error) => self.notify(Tone::Error, log::not_opened(&error.to_string())),
            Ok(scenario) => {
                let player = Player::new(&scenario, (RUN_BYTES_MAX, RUN_STEPS_MAX), None);
                let opening =
                    Opening { scenario, player, link: link.clone(), slot, place: None, part: None };
                self.continue_opening(Box::new(opening), STEPS_AT_ONCE);
                self.follow_opening();
            }
        }
    }

    /// Shows a notice for as long as a run is loading.
    pub(in crate::app) fn follow_opening(&mut self) {
        self.notices.withdraw(Topic::Loading);
        if self.is_opening() {
            self.notices.show_about(Topic::Loading, Tone::Warning, log::opening().into());
            let stop = vec![Msg::Loading(StopLoading)];
            self.notices.add_button(text::page::workbench::STOP_LOADING, stop);
        }
    }

    /// Cancels the run that is loading. Returns false if there was none.
    pub(in crate::app) fn stop_opening(&mut self) -> bool {
        self.notices.withdraw(Topic::Loading);
        self.opening.take().is_some()
    }

    /// Advances the loading run by up to `steps`. If it finishes, shows it.
    pub(in crate::app) fn continue_opening(&mut self, mut opening: Box<Opening>, steps: u64) {
        if !opening.player.go_on(&opening.scenario, steps) {
            self.opening = Some(opening);
            return;
        }
        let Opening { scenario, player, link, slot, place, part } = *opening;
        let history = player.played(&scenario).history;
        let replays_differently =
            link.fingerprint.is_some_and(|made| made != history.fingerprint());
        let is_quorum_example = matches!(&link.opens,
            Opens::Example(name) if QUORUM_LIMITS.iter().any(|example| example.name == name));
        let mut header = Header::of(scenario);
        header.is_quorum_example = is_quorum_example;
        header.is_opened = true;
        if let (Opens::Run(file), false) = (&link.opens, history.is_full()) {
            header.loaded_from = Some(file.as_str().into());
        }
        self.replace(header, history);
        self.bookmark = None;
        if let Some(slot) = slot {
            self.begin_demo(slot);
        }
        self.read_saved_story();
        if let Some(part) = part {
            self.begin_editing(part);
        }
        self.show_view(link.view.unwrap_or(self.opening_view()));
        self.selection.is_figure = link.embeds;
        if let Some(at) = link.at {
            self.seek_to(at);
            // The end of a recovery or of a suspicion leaves no event in the file.
            let lapses = self.history.world().next_lapse(self.time).is_some_and(|it| it <= at);
            if self.time < at && (lapses || self.outage_ended(at).is_some()) {
                self.run_on_to(at);
            }
            self.seek_to_cue();
            self.editor.recall_carts(&self.history, self.time);
        }
        self.show_preview(&link);
        if replays_differently {
            self.notify(Tone::Warning, log::made_by_another_version());
        }
        if let Some(place) = place {
            self.return_to(&place);
        }
    }

    /// Returns a link to the run and playhead. The fingerprint describes the run as the link will open it,
    /// including events due at its final instant that may not have run here yet.
    pub(in crate::app) fn link(&self) -> String {
        if let Some(link) = self.link_without_run() {
            return link;
        }
        let run = self.saved_run();
        // Replaying a long run is too slow, so use the existing history.
        let fingerprint = match self.history.edge().0 > STEPS_AT_ONCE {
            true => Some(self.history.fingerprint_when_over()),
            false => scenario::parse(&run).ok().map(|scenario| played(&scenario).fingerprint()),
        };
        self.in_current_view(&link::write(&run, Some(self.time), fingerprint))
    }

    fn link_without_run(&self) -> Option<String> {
        self.lesson_link().or_else(|| Some(self.own_history()?.link()))
    }

    fn show_preview(&mut self, link: &PageLink) {
        if let Some(choice) = link.preview.as_deref().and_then(KeysChoice::read) {
            self.choose_keys(choice);
        }
    }

    /// Returns the view in which the run opens if its link names none.
    pub(in crate::app) fn own_view(&self) -> StageView {
        self.header.scenario().view().unwrap_or_default()
    }

    /// Adds the current view to a link to this run, unless the run opens in it anyway.
    pub(super) fn in_current_view(&self, link: &str) -> String {
        let view = self.selection.view;
        let is_implied = view == self.own_view() && view == self.opening_view();
        let link = link::with_view(link, (!is_implied).then_some(view));
        let choice =
            if view == StageView::Keys { self.selection.keys } else { KeysChoice::default() };
        with_values(link::with_preview(link, &choice.written()), self.unwritten_values())
    }

    /// Returns `Numbers` if the user chose numbers as values but hasn't written any yet. In that case the run alone doesn't
    /// reveal the choice.
    fn unwritten_values(&self) -> Option<ValueKind> {
        let is_hidden = |kind: &ValueKind| {
            *kind == ValueKind::Numbers && ValueKind::of_all_keys(&self.history).is_none()
        };
        Some(self.values()).filter(is_hidden)
    }

    /// Returns the shortest link, for QR codes. It needs no fingerprint, since the audience runs the same
    /// version.
    pub(in crate::app) fn shortest_link(&self) -> String {
        self.link_without_run().unwrap_or_else(|| {
            self.in_current_view(&link::write_shortest(
                &self.snapshot().run(Reader::Audience),
                self.time,
            ))
        })
    }

    pub(in crate::app) fn browser_failed(&mut self, failure: BrowserFailure) {
        let text = match failure {
            BrowserFailure::Storage => log::not_remembered(),
            BrowserFailure::Clipboard => log::not_copied(),
            BrowserFailure::ClipboardInFrame => text::link::NOT_COPIED_IN_FRAME,
            BrowserFailure::File => log::not_read(),
        };
        self.notices.show_once(Tone::Warning, text);
    }
}

impl Model {
    /// Returns a snapshot of the current run.
    pub fn snapshot(&self) -> Snapshot {
        let header = Rc::clone(&self.header);
        let log = CommandLog::of(&self.history);
        let story = self.story_to_save(&self.history);
        Snapshot { header, log, story, place: Place::of(self), is_demo: self.is_in_demo() }
    }

    /// Tells the user where to find their earlier run. Storing the current run has displaced it.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn note_kept_run(&mut self) {
        self.notify(Tone::Information, text::page::workbench::RUN_KEPT);
    }

    /// Asks the browser to store the current run.
    pub(in crate::app) fn remember(&mut self) {
        self.risks.note_stored();
        self.to_store = Some(self.snapshot());
    }
}
