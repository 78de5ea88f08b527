//! Opens runs from links, files and the browser's storage.

use crate::app::document::Edit;
use crate::app::examples::{LECTURE, QUORUM_LIMITS, meant_example};
use crate::app::homework::hand_in_link;
use crate::app::homework::problem::checked_problem;
use crate::app::lectures::notes::NotesFile;
use crate::app::lectures::plan::{LecturePlan, Source};
use crate::app::lectures::state::Slot;
use crate::app::runs::figure::full_page_link;
use crate::app::runs::open::{StopLoading, is_lesson};
use crate::app::runs::place::{Place, split_stored};
use crate::app::state::header::Header;
use crate::app::state::notices::Topic;
use crate::app::state::run::Opening;
use crate::app::{Model, Msg, Panel, Request, TeachMsg, Tone};
use crate::depiction::{KeysChoice, ValueKind};
use crate::limits::{RUN_BYTES_MAX, RUN_STEPS_MAX};
use crate::link::{self, Opens, PageLink, TeachingLink, TeachingPage};
use crate::load::{self, Input, LoadedStory, ReadLink, TypedWords};
use crate::scenario::{self, LecturePart, Player, Problem, RunLimits, Scenario};
use crate::sim::history::History;
use crate::text::{self, log};
use std::rc::Rc;

/// The maximum number of steps to simulate while blocking the page.
pub(super) const STEPS_AT_ONCE: u64 = 100_000;

fn is_beside_workbench(opens: &Opens) -> bool {
    matches!(opens, Opens::Nothing | Opens::Clocks(_) | Opens::History(_)) || is_lesson(opens)
}

impl Model {
    /// Opens a link or a saved run, paused. Keeps the current run if the text is invalid.
    pub(in crate::app) fn open_text(&mut self, text: &str) {
        let (place, link) = split_stored(text);
        self.open_link(load::link(link));
        if let Some(place) = place
            && !self.outbox.notices.has_error()
        {
            self.return_to(&place);
        }
    }

    pub(super) fn open_link(&mut self, read: Result<ReadLink, String>) {
        if !read.as_ref().is_ok_and(|read| read.link.opens == Opens::Nothing) {
            self.outbox.notices.dismiss_errors();
        }
        let ReadLink { mut link, mut advice, values, story, .. } = match read {
            Ok(ReadLink { problem: Some(story), .. }) => {
                return self
                    .open_link(checked_problem(&story).and_then(|it| load::link(&it.link())));
            }
            Ok(read) => {
                self.full_page = full_page_link(&read);
                read
            }
            Err(why) => {
                self.outbox.notify(Tone::Error, log::not_opened(&why));
                return;
            }
        };
        if let Some(preview) = link.preview.take_if(|it| KeysChoice::read(it).is_none()) {
            link.left_out.extend(link::listed(&[&format!("preview={preview}")]));
            advice = [&advice, text::page::keys::LINK_ADVICE].join(" ").trim().to_owned();
        }
        let remarks = story.as_ref().map(|it| it.remarks());
        match story {
            Some(story) => self.open_story(*story, &link),
            None => self.open(&link),
        }
        let has_failed = link.opens != Opens::Nothing && self.outbox.notices.has_error();
        if let Some(kind) = values
            && !has_failed
        {
            let has_run = !is_beside_workbench(&link.opens) && !self.run.is_opening();
            if has_run
                && ValueKind::of_key(self.run.document.history(), &self.run.selection.key).is_none()
            {
                self.run.begin_with_values(kind);
            } else if !has_run || kind != self.run.values() {
                link.left_out.push(format!("values={}", kind.name()));
                advice = [&advice, text::values::ALREADY_WRITTEN].join(" ").trim().to_owned();
            }
        }
        if !link.left_out.is_empty() && !has_failed {
            let ignored = log::left_out(&link.left_out.join(", "));
            self.outbox.notify(Tone::Warning, format!("{ignored} {advice}"));
        }
        if link.view.is_some() && is_lesson(&link.opens) && !has_failed {
            self.outbox.notify(Tone::Warning, text::link::VIEW_IN_LESSON);
        }
        let is_whole = link.at.is_none() || self.run.document.history().is_at_edge();
        if link.presents && is_whole && !is_beside_workbench(&link.opens) && !has_failed {
            self.present_story();
        }
        if let Some(remarks) = remarks
            && !has_failed
        {
            self.story_editor().show_remarks(&remarks, link.presents);
        }
        self.outbox.requests.extend(link.theme.map(Request::ShowTheme));
        if link.presents {
            self.outbox.requests.push(Request::Present);
        }
    }

    /// Opens a file containing a run, a story, a lesson, a hand-in or a URL fragment.
    pub(in crate::app) fn open_file(&mut self, bytes: &[u8]) {
        self.outbox.notices.dismiss_errors();
        let text = scenario::text_of(bytes);
        if let Some(link) = text.as_deref().ok().and_then(hand_in_link) {
            return self.open_text(&link);
        }
        match text {
            Ok(text) => {
                let link = PageLink::to(Opens::Run(String::new()));
                self.open_input(load::load(&text), &text, &link);
            }
            Err(problem) => self.outbox.notify(Tone::Error, log::not_opened(&problem.to_string())),
        }
    }

    fn open(&mut self, link: &PageLink) {
        match &link.opens {
            Opens::Run(run) => self.open_input(load::json(run), run, link),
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
                Err(why) => self.outbox.notify(Tone::Error, log::not_opened(&why)),
            },
            Opens::Lessons => self.show_list(),
            Opens::Lesson { name, step } => self.open_lesson(name, *step),
            Opens::Practice { kind, seed } => self.open_practice_link(kind, *seed),
            Opens::Receipt(code) => self.open_receipt(code),
            Opens::Clocks(text) => {
                self.leave_lesson();
                self.clocks_form.open(text);
                self.run.close_panels();
                self.run.panel = Panel::OwnClocks;
            }
            Opens::History(text) => {
                self.leave_lesson();
                self.history_form.open(text, &mut self.run);
            }
            Opens::Teaching(TeachingLink { page: TeachingPage::Lecture, code, part }) => {
                self.open_lecture(LecturePlan::from_code(code), part.unwrap_or(1), link);
            }
            Opens::Teaching(homework) => self.open_homework(homework),
            Opens::Nothing => {
                self.leave_lesson();
                self.run.show_view(link.view.unwrap_or(self.run.selection.view));
                self.run.selection.is_figure = link.embeds;
                self.show_preview(link);
            }
        }
    }

    /// Opens `input`, which was loaded from `text`. `link` says how to show a file.
    fn open_input(&mut self, input: Input, text: &str, link: &PageLink) {
        match input {
            Input::Link(read) => self.open_link(read.map(|it| *it)),
            Input::Story(story) => self.open_link(ReadLink::of_story("", *story)),
            Input::Scenario(parsed) => self.open_parsed(parsed.map(|it| *it), link, None),
            Input::Notes => {
                let file = NotesFile { name: String::new(), text: text.to_owned() };
                self.update_teach(TeachMsg::OpenNotes(file));
            }
            Input::Lesson => self.open_own_lesson(text, link.step.unwrap_or(1), None),
            Input::Lecture => self.open_lecture(LecturePlan::parse(text), 1, link),
        }
    }

    fn open_story(&mut self, story: LoadedStory, link: &PageLink) {
        match story.scenario(TypedWords::Kept) {
            Err(error) => self.outbox.notify(Tone::Error, log::not_opened(&error.to_string())),
            Ok(scenario) => {
                let mut header = Header::of(scenario);
                header.text = Some(story.typed_text());
                self.show_played(
                    header,
                    story.run.history.at_most(RUN_STEPS_MAX),
                    link,
                    None,
                    None,
                );
                self.show_loading();
            }
        }
    }

    pub(in crate::app) fn open_scenario(
        &mut self,
        run: &str,
        link: &PageLink,
        slot: Option<Rc<Slot>>,
    ) {
        self.open_parsed(scenario::parse(run), link, slot);
    }

    fn open_parsed(
        &mut self,
        parsed: Result<Scenario, Problem>,
        link: &PageLink,
        slot: Option<Rc<Slot>>,
    ) {
        match parsed {
            Err(error) => self.outbox.notify(Tone::Error, log::not_opened(&error.to_string())),
            Ok(scenario) => {
                let player = Player::new(&scenario, RunLimits::of_bytes(RUN_BYTES_MAX));
                let opening =
                    Opening { scenario, player, link: link.clone(), slot, place: None, part: None };
                self.continue_opening(Box::new(opening), STEPS_AT_ONCE);
                self.show_loading();
            }
        }
    }

    /// Opens the lecture's part with the number `part`, counted from 1.
    fn open_lecture(&mut self, plan: Result<LecturePlan, String>, part: usize, link: &PageLink) {
        let at = part.saturating_sub(1);
        let (slot, plan) = match plan.and_then(|plan| Ok((Rc::new(plan.slot(at)?), plan))) {
            Ok(found) => found,
            Err(why) => return self.outbox.notify(Tone::Error, why),
        };
        self.close_lesson();
        self.leave_lesson();
        let step = link.step.unwrap_or(1);
        match &plan.parts[at].plays {
            Source::Demo(name) => self.open_scenario(
                meant_example(name).map_or("", |it| it.text),
                link,
                Some(Rc::clone(&slot)),
            ),
            Source::Run(run) => self.open_scenario(run.get(), link, Some(Rc::clone(&slot))),
            Source::Lesson(name) => self.open_lesson(name, step),
            Source::OwnLesson(text) => {
                if let Some((open, document)) = self.read_own_lesson(text.get()) {
                    self.close_lesson();
                    self.load_lesson(open, document, step);
                    self.lessons.fetch_list(&mut self.outbox.requests);
                }
            }
        }
        self.outbox.requests.push(Request::ShowAddress(slot.link.clone()));
        self.lessons.current.slot = Some(slot);
        // A lesson begins only once it has its slot, so that it doesn't resume the teacher's own answers.
        self.tutor().begin_at(step);
    }

    /// Shows a notice for as long as a run is loading.
    pub(super) fn show_loading(&mut self) {
        self.outbox.notices.withdraw(Topic::Loading);
        if self.run.is_opening() {
            self.outbox.notices.show_about(Topic::Loading, Tone::Warning, log::opening().into());
            let stop = vec![Msg::Loading(StopLoading)];
            self.outbox.notices.add_button(text::page::workbench::STOP_LOADING, stop);
        }
    }

    /// Advances the loading run by up to `steps`. If it finishes, shows it.
    pub(in crate::app) fn continue_opening(&mut self, mut opening: Box<Opening>, steps: u64) {
        if !opening.player.go_on(&opening.scenario, steps) {
            self.run.opening = Some(opening);
            return;
        }
        let Opening { scenario, player, link, slot, place, part } = *opening;
        let history = player.played(&scenario).history;
        self.show_played(Header::of(scenario), history, &link, slot, part);
        if let Some(place) = place {
            self.return_to(&place);
        }
    }

    /// Puts a run that has been played on the stage, where `link` says.
    fn show_played(
        &mut self,
        mut header: Header,
        history: History,
        link: &PageLink,
        slot: Option<Rc<Slot>>,
        part: Option<Rc<LecturePart>>,
    ) {
        let replays_differently =
            link.fingerprint.is_some_and(|made| made != history.fingerprint());
        let is_quorum_example = matches!(&link.opens,
            Opens::Example(name) if QUORUM_LIMITS.iter().any(|example| example.name == name));
        header.is_quorum_example = is_quorum_example;
        header.is_opened = true;
        if let (Opens::Run(file), false) = (&link.opens, history.is_full()) {
            header.loaded_from = Some(file.as_str().into());
        }
        self.replace(header, history);
        self.bookmark = None;
        if let Some(slot) = slot {
            self.demo_player().begin_demo(slot);
        }
        self.run.document.edit(Edit::RestoreStory, &mut self.outbox);
        if let Some(part) = part {
            self.begin_editing(part);
        }
        self.run.show_view(link.view.unwrap_or(self.run.opening_view()));
        self.run.selection.is_figure = link.embeds;
        if let Some(at) = link.at {
            self.run.playhead().stop_at_time(at);
            // The end of a recovery or of a suspicion leaves no event in the file.
            let lapses = self
                .run
                .document
                .world()
                .next_lapse(self.run.document.time())
                .is_some_and(|it| it <= at);
            if self.run.document.time() < at
                && (lapses || self.run.document.outage_ended(at).is_some())
            {
                self.run.playhead().run_on_to(at);
            }
            self.demo_player().seek_to_cue();
            self.run.editor.recall_carts(self.run.document.history(), self.run.document.time());
        }
        self.demo_player().show_linked_screen(link.at, link.step);
        self.show_preview(link);
        if replays_differently {
            self.outbox.notify(Tone::Warning, log::made_by_another_version());
        }
    }

    fn show_preview(&mut self, link: &PageLink) {
        if let Some(choice) = link.preview.as_deref().and_then(KeysChoice::read) {
            self.run.choose_keys(choice);
        }
    }

    /// Restores what `text`, which `place` produced, says about the run. If a run is still loading, that waits until it has
    /// loaded. Ignores invalid text.
    pub(in crate::app) fn return_to(&mut self, text: &str) {
        if let Some(opening) = &mut self.run.opening {
            opening.place = Some(text.to_owned());
            return;
        }
        let Ok(mut place) = serde_json::from_str::<Place>(text) else { return };
        if let Some(example) = place.example.take() {
            if !example.is_of(&self.run.document) {
                return;
            }
            let mut behind = Self::new();
            behind.open_text(example.own_run());
            let own = Box::new(behind.run);
            self.replaced = Some(self.risks.note_reopened(example, &self.run.document, own));
        }
        if self.run.mode.is_workbench()
            && let Some(mut scene) = place.reopen_scene(&self.run.document)
        {
            self.exchange(&mut scene);
        }
        place.restore(&mut self.run, &mut self.bookmark, &mut self.outbox);
    }
}
