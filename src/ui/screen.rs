//! Detects the screen sizes that need different controls, not just different CSS.

use super::browser;

/// The media query for screens with a mouse and a side column. On other screens, clicking a node opens a short menu.
pub(crate) const DESK: &str = "(not (pointer: coarse)) and (height >= 30rem) and ((width >= 60rem) or ((width >= 45rem) and (orientation: landscape)))";
/// Matches phones, upright or sideways.
const PHONE: &str = "(width < 37rem), (width < 75rem) and (height < 30rem)";
const TINY: &str = "(width < 22.5rem)";
const NARROW: &str = "(width < 60rem)";
const WIDE: &str = "(width >= 80rem)";
const LOW: &str = "(height < 30rem)";

/// The queries that decide a [`Screen`].
pub(crate) const QUERIES: [&str; 5] = [PHONE, TINY, NARROW, WIDE, LOW];

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Screen {
    pub is_phone: bool,
    pub views: ViewsPlace,
    /// Whether the header has room for the **Present** button.
    pub has_present: bool,
    /// Whether an embedded figure has room for the control bar.
    pub fits_bar: bool,
}

/// Where the control that switches between the stage's views is placed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ViewsPlace {
    /// The view switch is beside the headline, with a button for each main view.
    Row,
    /// The view switch is one menu, beside the headline.
    Menu,
    /// The view switch is in the page header, because a phone needs the whole width for the headline.
    Header,
}

impl Screen {
    pub(crate) fn now() -> Self {
        let is_phone = is(PHONE);
        let views = match is(WIDE) {
            true => ViewsPlace::Row,
            false if is_phone && !is(TINY) => ViewsPlace::Header,
            false => ViewsPlace::Menu,
        };
        let has_present = !is_phone && !is(NARROW);
        Self { is_phone, views, has_present, fits_bar: !is(NARROW) && !is(LOW) }
    }
}

pub(crate) fn is(query: &str) -> bool {
    browser::media(query).is_some_and(|list| list.matches())
}
