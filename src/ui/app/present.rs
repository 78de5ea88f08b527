//! The presenter view: the stage, the versions and N, R and W, large enough for a room.

use super::App;
use crate::ui::browser;
use crate::ui::settings::Settings;

/// Whether the presenter view is on, for as long as the tab is open.
const PRESENTS: &str = "quorumscope.presents";
const ON: &str = "on";

/// Keeps whether the view is on, so that a reload in the middle of a lecture does no harm.
pub(super) fn keep(is_on: bool) {
    browser::keep_in_tab(PRESENTS, if is_on { ON } else { "" });
}

/// Whether the view was on before the page was loaded again.
pub(super) fn was_on_before_reload() -> bool {
    browser::was_reloaded() && browser::kept_in_tab(PRESENTS).as_deref() == Some(ON)
}

impl App {
    /// Turns the view on or off, and with it the full screen, where the browser allows that. Who leaves
    /// the full screen by Escape stays in the view.
    pub(super) fn present(&mut self, is_on: bool) {
        browser::keep_focus();
        browser::fill_screen(is_on);
        if is_on {
            return self.show_room();
        }
        self.presents = false;
        self.show_settings(Settings { theme: self.settings.theme, ..Settings::stored() });
    }

    /// Shows the view. The reader's own settings are kept for afterwards.
    pub(super) fn show_room(&mut self) {
        self.presents = true;
        self.show_settings(Settings { is_projected: true, ..self.settings });
    }
}
