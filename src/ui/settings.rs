//! Stored user preferences: theme, size and shortcuts. The style sheets read theme and size from `data-`
//! attributes on the root element.

use super::browser;
use crate::app::{KeyChoice, Theme};
use crate::text::page::labels;

const THEME: &str = "quorumscope.theme";
const SIZE: &str = "quorumscope.size";
const KEYS: &str = "quorumscope.keys";
const PROJECTOR: &str = "projector";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    pub theme: Theme,
    /// Whether to use larger text and thicker lines, as for a projector.
    pub is_projected: bool,
}

pub(crate) fn stored_keys() -> KeyChoice {
    KeyChoice::from_text(&browser::stored(KEYS).unwrap_or_default())
}

/// Stores the shortcut preferences, ignoring failures.
pub(crate) fn store_keys(choice: &KeyChoice) {
    browser::store(KEYS, &choice.to_text());
}

pub(crate) fn theme_title(theme: Theme) -> &'static str {
    match theme {
        Theme::System => labels::THEME_SYSTEM,
        Theme::Light => labels::THEME_LIGHT,
        Theme::Dark => labels::THEME_DARK,
    }
}

impl Settings {
    pub(crate) fn stored() -> Self {
        let theme = browser::stored(THEME).unwrap_or_default();
        let theme = Theme::ALL.into_iter().find(|known| known.name() == theme);
        Self {
            theme: theme.unwrap_or(Theme::System),
            is_projected: browser::stored(SIZE).as_deref() == Some(PROJECTOR),
        }
    }

    /// Stores only the values that differ from `before`, so that a theme set by a link isn't saved. Ignores
    /// failures.
    pub(crate) fn store_changes(self, before: Self) {
        if self.theme != before.theme {
            browser::store(THEME, self.theme.name());
        }
        if self.is_projected != before.is_projected {
            browser::store(SIZE, self.size());
        }
    }

    /// Applies the theme and the text size to the page, by setting `data-theme` and `data-size` on the root element.
    pub(crate) fn apply(self) {
        let root = browser::document().and_then(|document| document.document_element());
        if let Some(root) = root {
            // Both names are valid, so neither call can fail. No rule matches "system" or an empty size.
            let _ = root.set_attribute("data-theme", self.theme.name());
            let _ = root.set_attribute("data-size", self.size());
        }
    }

    fn size(self) -> &'static str {
        if self.is_projected { PROJECTOR } else { "" }
    }
}
