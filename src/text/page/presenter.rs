//! The words of the presenter view's bar and menu.

use crate::dynamo::policy::System;

pub(crate) const RUN: &str = "Run";
pub(crate) const VIEW_CONTROLS: &str = "Controls";
pub(crate) const REDO: &str = "Redo";
pub(crate) const SCREEN: &str = "Screen";
pub(crate) const BLANK: &str = "Black screen (B)";

/// Returns the label of the presenter bar's menu, which names the rules in force. `is_sloppy` is `None` if stand-ins don't
/// matter, and the label then names only the system.
pub(crate) fn rules(preset: &str, is_sloppy: Option<bool>, is_last_write_wins: bool) -> String {
    let system = super::preset(preset).0;
    let Some(is_sloppy) = is_sloppy else { return system.to_owned() };
    let mut words = Vec::new();
    if System::named(preset) != Some(System::Dynamo) {
        words.push(system);
    }
    words.push(if is_sloppy { "sloppy" } else { "strict" });
    if is_last_write_wins {
        words.push("LWW");
    }
    words.join(", ")
}
