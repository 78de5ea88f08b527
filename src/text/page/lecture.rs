//! The titles and buttons of the lecture's scenes. What to watch is the `about` of each file in `runs/`.

/// A title, and the label of each cue.
pub(crate) type SceneWords = (&'static str, &'static [&'static str]);

pub(crate) const QUORUM: SceneWords = ("A quorum", &["Alice puts milk"]);
pub(crate) const STALE_READ: SceneWords = ("A stale read", &["Alice puts, Bob gets"]);
pub(crate) const WRITE_ALL: SceneWords = ("All copies needed", &["Alice adds eggs"]);
pub(crate) const VECTOR_CLOCKS: SceneWords =
    ("Siblings and a merge", &["Both put at once", "Alice merges"]);
pub(crate) const FAST_CLOCK: SceneWords = ("A fast clock loses a write", &["Bob puts bread, jam"]);
pub(crate) const FAILOVER: SceneWords = ("The leader dies", &["Kill the leader", "Promote B"]);

/// Opens the menu.
pub const SCENES: &str = "Scenes";
/// The heading of the menu.
pub const MENU_TITLE: &str = "A lecture in six scenes";
/// Ends the menu.
pub const MENU_NOTE: &str = "V opens the presenter view. A clicker leads through all six.";
/// Opens the following scene.
pub const NEXT: &str = "Next scene";
/// Opens this scene from its start.
pub const AGAIN: &str = "Replay scene";
/// Jumps to the end of the cue that is playing.
pub const SKIP: &str = "Skip ahead";

/// Returns a scene's title with its place, which counts from 0.
#[must_use]
pub fn numbered(number: usize, title: &str) -> String {
    format!("{}. {title}", number + 1)
}
