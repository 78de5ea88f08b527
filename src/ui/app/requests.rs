//! What the model asks of the browser, and what the browser answers.

use super::{App, PageMsg, RUN};
use crate::app::{self, BrowserFailure, FileMsg, LessonFile, LessonMsg, Request, Snapshot, Tab};
use crate::ui::settings::Settings;
use crate::ui::{browser, crash};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::prelude::*;

/// A run is written to storage once it has been left alone for so long.
const REMEMBER_AFTER_MS: u32 = 400;
/// A saved run is text of some kilobytes; a file beyond this is not one.
const FILE_LARGEST_BYTES: u64 = 8 * 1024 * 1024;

/// Where this reader was in the run, with the fragment of the address that it belongs to.
const PLACE: &str = "quorumscope.place";

/// Keeps where the reader is, for as long as the tab is open.
pub(super) fn keep_place(place: &str) {
    browser::keep_in_tab(PLACE, &format!("{}\n{place}", browser::fragment().unwrap_or_default()));
}

/// Where the reader was before the page was loaded again; nothing on a visit through a link.
pub(super) fn place_before_reload() -> Option<String> {
    let kept = browser::kept_in_tab(PLACE).filter(|_| browser::was_reloaded())?;
    let (fragment, place) = kept.rsplit_once('\n')?;
    (fragment == browser::fragment().unwrap_or_default()).then(|| place.to_owned())
}

/// The run with which a visit goes on: that of this tab, or else the last one, unless another tab is open
/// that may have it.
pub(super) fn remembered_run() -> Option<String> {
    let of_tab = browser::kept_in_tab(RUN);
    of_tab.or_else(|| browser::stored(RUN).filter(|_| !browser::has_other_tabs()))
}

/// The name under which it is remembered how far a learner has come.
pub(super) const PROGRESS: &str = "quorumscope.lessons";

/// Fetches a file of the lessons, which lie beside the page.
fn fetch(file: LessonFile, context: &Context<App>) {
    let path = match &file {
        LessonFile::List => "lessons.json".to_owned(),
        LessonFile::Lesson(name) => format!("lessons/{name}.json"),
    };
    context.link().send_future(async move {
        let text = browser::fetch(&path).await;
        PageMsg::App(LessonMsg::Fetched(file, text).into())
    });
}

impl App {
    /// Does what only the browser can.
    pub(super) fn perform(&mut self, request: Request, context: &Context<Self>) {
        match request {
            Request::CopyLink(fragment) => self.copy_link(&fragment, context),
            Request::Present => self.show_room(),
            Request::ShowCode(fragment) => self.code = browser::whole_link(&fragment),
            Request::SaveFile { name, text } => {
                if !browser::save_file(&name, &text) {
                    self.apply(FileMsg::BrowserFailed(BrowserFailure::File), context);
                }
            }
            // What a link asks for lasts as long as the page: the reader has not chosen it.
            Request::ShowTheme(theme) => self.show_settings(Settings { theme, ..self.settings }),
            Request::Remember(text) => self.store(&text, context),
            Request::Fetch(file) => fetch(file, context),
            Request::ShowAddress(fragment) if fragment.is_empty() => {
                self.goes_back = browser::leave_place();
            }
            Request::ShowAddress(fragment) => {
                let is_in_lessons =
                    browser::fragment().is_some_and(|text| app::opens_lessons(&text));
                match is_in_lessons {
                    true => drop(browser::set_fragment(&fragment)),
                    false => browser::enter_place(&fragment),
                }
            }
            // Where storage is forbidden progress lasts as long as the page.
            Request::KeepProgress(text) => drop(browser::store(PROGRESS, &text)),
        }
    }

    /// Puts a link into the address and onto the clipboard.
    fn copy_link(&mut self, fragment: &str, context: &Context<Self>) {
        // What is remembered later would take the link out of the address again.
        self.remember(context);
        match browser::set_fragment(fragment).and_then(|link| browser::copy(&link)) {
            Some(promise) => context
                .link()
                .send_future(async { PageMsg::Copied(JsFuture::from(promise).await.is_ok()) }),
            None => self.copied(false, context),
        }
    }

    /// The clipboard has taken a link, or refused it.
    pub(super) fn copied(&mut self, is_copied: bool, context: &Context<Self>) {
        let failed = FileMsg::BrowserFailed(BrowserFailure::Clipboard);
        self.apply(if is_copied { FileMsg::LinkCopied } else { failed }, context);
    }

    /// Reads a chosen file.
    pub(super) fn read(&mut self, file: File, context: &Context<Self>) {
        let file = gloo_file::File::from(file);
        if file.size() > FILE_LARGEST_BYTES {
            return self.opened(None, context);
        }
        context.link().send_future(async move {
            PageMsg::FileRead(gloo_file::futures::read_as_bytes(&file).await.ok())
        });
    }

    /// A file was read, unless it could not be.
    pub(super) fn opened(&mut self, bytes: Option<Vec<u8>>, context: &Context<Self>) {
        let failed = FileMsg::BrowserFailed(BrowserFailure::File);
        self.apply(bytes.map_or(failed, FileMsg::OpenFile), context);
    }

    /// Stores the run after a pause, unless a newer one replaces it.
    pub(super) fn remember_soon(&mut self, run: Snapshot, context: &Context<Self>) {
        let run = Rc::new(run);
        crash::note_run(Rc::clone(&run));
        let scope = context.link().clone();
        let wait = Timeout::new(REMEMBER_AFTER_MS, move || scope.send_message(PageMsg::Remember));
        self.unsaved = Some((run, wait));
    }

    /// Stores the run that waits, if there is one.
    pub(super) fn remember(&mut self, context: &Context<Self>) {
        if let Some((run, _)) = self.unsaved.take() {
            self.store(&run.text(), context);
        }
    }

    /// Writes a run to storage, and warns once if that fails.
    fn store(&mut self, text: &str, context: &Context<Self>) {
        crash::keep_run(text);
        browser::keep_in_tab(RUN, text);
        if browser::store(RUN, text) {
            // A link's run is no longer the one on screen, and a reload must not bring it back.
            if self.model.tab() == Tab::Sandbox
                && browser::fragment().as_deref() != Some(app::WORKBENCH)
            {
                browser::forget_fragment();
            }
        } else if !self.storage_failed {
            self.storage_failed = true;
            self.apply(FileMsg::BrowserFailed(BrowserFailure::Storage), context);
        }
    }
}
