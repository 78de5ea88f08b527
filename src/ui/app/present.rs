//! Enters and leaves the presenter view. `workbench/presenter.rs` renders it.

use super::App;
use crate::app::{self, DemoPanel, FileMsg, Msg, Panel, Tone, ViewMsg};
use crate::ui::browser;
use crate::ui::settings::Settings;
use yew::Context;

/// The per-tab storage key for the presenter view.
const PRESENTS: &str = "quorumscope.presents";
const ON: &str = "on";

/// Stores whether the presenter view is on, so that the view survives a reload mid-lecture.
pub(super) fn keep(is_on: bool) {
    browser::keep_in_tab(PRESENTS, if is_on { ON } else { "" });
}

pub(super) fn was_on_before_reload() -> bool {
    browser::was_reloaded() && browser::kept_in_tab(PRESENTS).as_deref() == Some(ON)
}

impl App {
    /// Turns the presenter view on or off, along with full screen if the browser allows it. Leaving full screen with Escape
    /// keeps the presenter view on.
    pub(super) fn present(&mut self, is_on: bool, context: &Context<Self>) {
        browser::keep_focus();
        browser::set_fullscreen(is_on);
        self.apply(FileMsg::Present(is_on), context);
        if is_on {
            if self.model.run().panel() != Panel::OwnHistory {
                app::update(&mut self.model, ViewMsg::OpenPanel(Panel::Home));
            }
            self.unfolded.close_panel();
            return self.show_presenter_view();
        }
        self.presents = false;
        self.show_settings(Settings { theme: self.settings.theme, ..Settings::stored() });
    }

    /// Applies a client's action. If it starts a request, closes the client's panel and dismisses earlier informational
    /// notices.
    pub(super) fn apply_for_client(&mut self, msg: Msg, context: &Context<Self>) {
        let request = |app: &Self| app.model.depiction().request.as_ref().map(|request| request.op);
        let before = request(self);
        let notices = self.model.notices().to_vec();
        self.apply(msg, context);
        if request(self) <= before {
            return;
        }
        for notice in notices.iter().filter(|notice| notice.tone == Tone::Information) {
            self.apply(ViewMsg::DismissNotice(notice.id), context);
        }
        if matches!(self.model.run().panel(), Panel::Client(_)) {
            self.open_panel(Panel::Home, context);
        }
    }

    /// Returns the panel of the current demo (a prepared run for a lecture). A new run ends the demo, and only the
    /// presenter view keeps the panel after that.
    pub(super) fn demo_panel(&self) -> Option<DemoPanel> {
        self.model.demo_panel().filter(|_| self.presents || self.model.is_in_demo())
    }

    /// Returns true if the lecturer went from a lesson to the workbench while in the presenter view. That view has no tabs
    /// for going back to the lesson.
    pub(super) fn has_left_lesson(&self) -> bool {
        self.presents && self.model.has_inactive_lesson() && self.demo_panel().is_none()
    }

    /// Opens the presenter view without changing the stored settings.
    pub(super) fn show_presenter_view(&mut self) {
        self.presents = true;
        self.show_settings(Settings { is_projected: true, ..self.settings });
    }
}
