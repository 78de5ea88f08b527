//! The table of keyboard shortcuts, used both for dispatch and for the help dialog.
//!
//! Keys use their browser names, with letters in lower case. The prefix `Shift ` means Shift is required, and
//! `Ctrl ` means Ctrl or Command.

use crate::text::page::help::ShortcutAction;
use std::collections::BTreeSet;

/// An action and the keys bound to it.
pub struct Shortcut {
    pub act: ShortcutAction,
    pub keys: &'static [Key],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// The label in the help dialog.
    pub shown: &'static str,
    /// The matching browser key names.
    names: &'static [&'static str],
    /// If set, the binding applies only when `KeyChoice::dots_step` has this value.
    if_dots_step: Option<bool>,
}

pub const SHORTCUTS: &[Shortcut] = &[
    row(ShortcutAction::TogglePlay, &[key("Space", &[" "]), key("K", &["k"])]),
    row(
        ShortcutAction::StepForward,
        &[
            key("→", &["ArrowRight"]),
            key("PageDown", &["PageDown"]),
            key(".", &["."]).if_dots_step(true),
        ],
    ),
    row(
        ShortcutAction::StepBack,
        &[
            key("←", &["ArrowLeft"]),
            key("PageUp", &["PageUp"]),
            key(",", &[","]).if_dots_step(true),
        ],
    ),
    row(ShortcutAction::ToStart, &[key("Home", &["Home"])]),
    row(ShortcutAction::ToEnd, &[key("End", &["End"])]),
    row(ShortcutAction::StartOver, &[key("R", &["r"])]),
    row(ShortcutAction::Faster, &[key("+", &["+", "="])]),
    row(ShortcutAction::Slower, &[key("−", &["-"])]),
    row(ShortcutAction::PutFirst, &[key("U", &["u"])]),
    row(ShortcutAction::GetFirst, &[key("G", &["g"])]),
    row(ShortcutAction::PutSecond, &[key("Shift U", &["Shift u"])]),
    row(ShortcutAction::GetSecond, &[key("Shift G", &["Shift g"])]),
    row(
        ShortcutAction::SelectNode,
        &[key("1 – 9", &["1", "2", "3", "4", "5", "6", "7", "8", "9"])],
    ),
    row(ShortcutAction::KillOrRestart, &[key("X", &["x"])]),
    row(ShortcutAction::PauseOrResume, &[key("P", &["p"])]),
    row(ShortcutAction::CutOff, &[key("C", &["c"])]),
    row(ShortcutAction::Heal, &[key("H", &["h"])]),
    row(ShortcutAction::NextMessage, &[key("M", &["m"])]),
    row(ShortcutAction::BeNetwork, &[key("N", &["n"])]),
    row(ShortcutAction::DeliverNext, &[key("D", &["d"])]),
    row(ShortcutAction::AddStep, &[key("/", &["/"])]),
    row(ShortcutAction::Undo, &[key("Ctrl Z", &["Ctrl z"])]),
    row(
        ShortcutAction::Redo,
        &[key("Ctrl Shift Z", &["Ctrl Shift z"]), key("Ctrl Y", &["Ctrl y"])],
    ),
    row(ShortcutAction::FitTimeline, &[key("F", &["f"])]),
    row(ShortcutAction::Darken, &[key(".", &["."]).if_dots_step(false), key("B", &["b"])]),
    row(ShortcutAction::Whiten, &[key("W", &["w"])]),
    row(ShortcutAction::Present, &[key("V", &["v"])]),
    row(ShortcutAction::ShowCode, &[key("Q", &["q"])]),
    row(ShortcutAction::Help, &[key("?", &["?"])]),
    row(ShortcutAction::Escape, &[key("Esc", &["Escape"])]),
];

const fn row(act: ShortcutAction, keys: &'static [Key]) -> Shortcut {
    Shortcut { act, keys }
}

const fn key(shown: &'static str, names: &'static [&'static str]) -> Key {
    Key { shown, names, if_dots_step: None }
}

impl Key {
    const fn if_dots_step(self, they_do: bool) -> Self {
        Self { if_dots_step: Some(they_do), ..self }
    }

    /// Returns true for character keys, which speech input can trigger by accident.
    pub fn is_single(&self) -> bool {
        let writes = |name: &&str| {
            let name = name.trim_start_matches("Shift ");
            name.chars().count() == 1 && name != " "
        };
        self.names.iter().all(writes)
    }
}

/// The user's shortcut preferences.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyChoice {
    /// The labels of disabled character keys.
    off: BTreeSet<&'static str>,
    /// Whether all character keys are disabled.
    pub all_off: bool,
    /// Whether the comma and period keys step through the run, as in video players. Optional because clickers
    /// send a period to blank the screen.
    pub dots_step: bool,
}

/// The name under which the `all_off` flag is stored.
const ALL_OFF: &str = "all-off";
/// The name under which the `dots_step` flag is stored.
const DOTS_STEP: &str = "dots-step";

impl KeyChoice {
    /// Returns the keys currently bound to a shortcut.
    pub fn keys_of<'a>(&'a self, shortcut: &'a Shortcut) -> impl Iterator<Item = &'a Key> {
        shortcut.keys.iter().filter(|key| self.has(key))
    }

    /// Returns true if the binding applies under the current `dots_step` setting.
    fn has(&self, key: &Key) -> bool {
        key.if_dots_step.is_none_or(|if_so| if_so == self.dots_step)
    }

    pub fn is_on(&self, key: &Key) -> bool {
        !key.is_single() || !(self.all_off || self.off.contains(key.shown))
    }

    /// Toggles the shortcut key whose label is `shown` between enabled and disabled.
    pub fn switch(&mut self, shown: &'static str) {
        if !self.off.remove(shown) {
            self.off.insert(shown);
        }
    }

    /// Returns the action bound to a key, unless the key is disabled.
    pub fn act_of(&self, name: &str, with_shift: bool) -> Option<ShortcutAction> {
        let shifted = with_shift.then(|| format!("Shift {name}"));
        let shifted = shifted.and_then(|name| self.find(&name));
        let (key, act) = shifted.or_else(|| self.find(name))?;
        self.is_on(key).then_some(act)
    }

    fn find(&self, name: &str) -> Option<(&'static Key, ShortcutAction)> {
        let of_row = |shortcut: &'static Shortcut| {
            let mut keys = shortcut.keys.iter();
            let key = keys.find(|key| key.names.contains(&name) && self.has(key));
            key.map(|key| (key, shortcut.act))
        };
        SHORTCUTS.iter().find_map(of_row)
    }

    /// Serializes the preferences. The defaults produce an empty string.
    pub fn to_text(&self) -> String {
        let flags = [(self.all_off, ALL_OFF), (self.dots_step, DOTS_STEP)];
        let flags = flags.into_iter().filter_map(|(is_so, word)| is_so.then_some(word));
        flags.chain(self.off.iter().copied()).collect::<Vec<_>>().join("\n")
    }

    /// Parses stored preferences, ignoring unknown keys.
    pub fn from_text(text: &str) -> Self {
        let keys = SHORTCUTS.iter().flat_map(|shortcut| shortcut.keys);
        let known = keys.filter(|key| key.is_single()).map(|key| key.shown);
        Self {
            off: known.filter(|shown| text.lines().any(|line| line == *shown)).collect(),
            all_off: text.lines().any(|line| line == ALL_OFF),
            dots_step: text.lines().any(|line| line == DOTS_STEP),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::page::help;
    use strum::VariantArray;

    #[test]
    fn no_key_has_two_meanings() {
        for dots_step in [false, true] {
            let choice = KeyChoice { dots_step, ..KeyChoice::default() };
            let mut shown = BTreeSet::new();
            let mut names = BTreeSet::new();
            for shortcut in SHORTCUTS {
                for key in choice.keys_of(shortcut) {
                    assert!(shown.insert(key.shown), "{} is shown twice", key.shown);
                    for name in key.names {
                        assert!(names.insert(name), "{name} does two things");
                        assert_eq!(choice.act_of(name, false), Some(shortcut.act), "{name}");
                    }
                }
            }
        }
    }

    #[test]
    fn each_action_has_one_row_and_a_unique_description() {
        let mut sentences = BTreeSet::new();
        for act in ShortcutAction::VARIANTS {
            let rows = SHORTCUTS.iter().filter(|shortcut| shortcut.act == *act);
            assert_eq!(rows.count(), 1, "{act:?}");
            assert!(sentences.insert(help::act(*act)), "{act:?}");
        }
    }

    #[test]
    fn shift_is_ignored_unless_it_has_a_binding() {
        let choice = KeyChoice::default();
        assert_eq!(choice.act_of("k", true), Some(ShortcutAction::TogglePlay));
        assert_eq!(choice.act_of("u", false), Some(ShortcutAction::PutFirst));
        assert_eq!(choice.act_of("u", true), Some(ShortcutAction::PutSecond));
        assert_eq!(choice.act_of("F5", false), None, "the browser reloads");
    }

    #[test]
    fn character_keys_can_be_disabled_individually_or_together() {
        let mut choice = KeyChoice::default();
        choice.switch("B");
        assert_eq!(choice.act_of("b", false), None);
        assert_eq!(choice.act_of(".", false), Some(ShortcutAction::Darken));
        choice.dots_step = true;
        assert_eq!(choice.act_of(".", false), Some(ShortcutAction::StepForward));
        assert_eq!(KeyChoice::from_text(&choice.to_text()), choice);
        choice.all_off = true;
        assert_eq!(KeyChoice::from_text(&choice.to_text()), choice);
        assert_eq!(choice.act_of("u", true), None);
        assert_eq!(choice.act_of(" ", false), Some(ShortcutAction::TogglePlay));
        assert_eq!(choice.act_of("Ctrl z", false), Some(ShortcutAction::Undo));
        choice.switch("B");
        assert_eq!(KeyChoice::from_text("all-off\ndots-step\nno key\nSpace"), choice);
    }
}
