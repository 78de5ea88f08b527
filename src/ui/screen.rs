//! The kinds of screen that get other controls, and not only other styles.

use super::browser;

/// Matches screens large enough to show client buttons on the stage. Touchscreens and small screens use a
/// panel instead.
pub(crate) const DESK: &str = "(not (pointer: coarse)) and (height >= 30rem) and ((width >= 60rem) or ((width >= 45rem) and (orientation: landscape)))";
/// Matches phones, upright or sideways.
pub(crate) const PHONE: &str = "(width < 37rem), (width < 75rem) and (height < 30rem)";

pub(crate) fn is(query: &str) -> bool {
    browser::media(query).is_some_and(|list| list.matches())
}
