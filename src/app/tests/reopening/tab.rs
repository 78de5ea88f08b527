//! A tab that stores its run, and reopens it, as the page does.

use crate::app::runs::earlier::EarlierRuns;
use crate::app::state::header::Reader;
use crate::app::state::story_text::StoryText;
use crate::app::story::TextMsg;
use crate::app::tests::live::{click, workbench};
use crate::app::{FileMsg, Model, Msg, Request, Snapshot, TimeMsg, update_lazily};
use crate::depiction::Lock;
use strum::VariantArray;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub(super) enum Reopening {
    Reload,
    NewTab,
    Link,
}

#[derive(Default)]
pub(super) struct Tab {
    pub model: Model,
    pub earlier: EarlierRuns,
    pub stored: Option<String>,
    /// The link that Share has put in the address.
    pub address: Option<String>,
    /// How often the page has pointed to Earlier runs.
    pub notices_of_kept_runs: usize,
}

impl Tab {
    fn store(&mut self, run: &Snapshot, text: String) {
        let is_news = self.earlier.make_room(Some(run), &text, self.stored.as_deref());
        self.notices_of_kept_runs += usize::from(is_news);
        self.stored = Some(text);
    }

    pub fn send(&mut self, msg: impl Into<Msg>) {
        let (requests, run) = update_lazily(&mut self.model, msg.into());
        if let Some(run) = run {
            self.store(&run, run.text());
            self.address = None;
        }
        if let Some(Request::CopyLink(link)) = requests.last() {
            self.address = Some(link.clone());
        }
    }

    pub fn play(&mut self, msg: impl Into<Msg>) {
        self.send(msg);
        click(&mut self.model, TimeMsg::JumpToEnd);
    }

    pub fn store_screen(&mut self) {
        let run = self.model.snapshot();
        if let Some(text) = self.earlier.newer_text(&run, self.stored.as_deref()) {
            self.store(&run, text);
        }
    }

    pub fn reopened(&mut self, how: Reopening) -> Self {
        self.store_screen();
        let stored = self.stored.clone().expect("a stored run");
        let text = if how == Reopening::Link { self.model.link() } else { stored.clone() };
        let mut tab = Self { model: workbench(&text), ..Self::default() };
        if how == Reopening::Reload {
            if let Some(link) = &self.address {
                tab.send(FileMsg::OpenText(link.clone()));
            }
            tab.send(FileMsg::ReturnTo(self.model.place()));
            tab.address.clone_from(&self.address);
        }
        tab.earlier.recall(&self.earlier.write());
        tab.earlier.adopt(&stored);
        tab.stored = Some(stored);
        tab
    }

    pub fn type_text(&mut self, text: &str) {
        for msg in [TextMsg::Open, TextMsg::Type(text.into()), TextMsg::Close] {
            self.send(msg);
        }
    }

    pub fn type_line(&mut self, line: &str) {
        self.type_text(&format!("{}\n{line}\n", text_of(&self.model).trim_end()));
        assert!(text_of(&self.model).contains(line));
    }
}

/// Returns what the **Text** panel would show.
pub(super) fn text_of(model: &Model) -> String {
    let story = model.document().story();
    // A locked text isn't played, which spares time.
    StoryText::of(model.header(), model.history(), &story, Some(Lock::TooLong), Reader::ThisBrowser)
        .text
        .to_string()
}
