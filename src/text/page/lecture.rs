//! Titles and buttons for the lecture scenes. Each scene's prompt is the `about` field of its file in
//! `runs/`.

/// A title, and the label of each cue.
pub(crate) type SceneWords = (&'static str, &'static [&'static str]);

pub(crate) const QUORUM: SceneWords = ("A quorum", &["Alice puts milk"]);
pub(crate) const STALE_READ: SceneWords = ("A stale read", &["Alice puts, Bob gets"]);
pub(crate) const WRITE_ALL: SceneWords = ("All copies needed", &["Alice adds eggs"]);
pub(crate) const VECTOR_CLOCKS: SceneWords =
    ("Siblings and a merge", &["Both put at once", "Alice merges"]);
pub(crate) const FAST_CLOCK: SceneWords = ("A fast clock loses a write", &["Bob puts bread, jam"]);
pub(crate) const FAILOVER: SceneWords = ("The leader dies", &["Kill the leader", "Promote B"]);
pub(crate) const JOIN: SceneWords = ("A node joins", &["G joins"]);
pub(crate) const PARTITION: SceneWords =
    ("Both sides write", &["Split, both put", "Heal, Alice gets"]);
pub(crate) const SHOP: SceneWords = ("A strict quorum under load", &["Kill B", "Kill C too"]);
pub(crate) const HANDOFF: SceneWords =
    ("A stand-in hands off", &["Kill C, Alice puts", "Restart C"]);
pub(crate) const MERKLE: SceneWords =
    ("Two trees find one cart", &["Alice adds eggs", "B is back: compare"]);
pub(crate) const REGIONS: SceneWords =
    ("A region goes dark", &["Alice adds eggs", "Virginia dies, add tea"]);
pub(crate) const ONE_SEAT: SceneWords =
    ("Two people, one seat", &["Both book seat 11", "Seat 12, only if free"]);

pub(crate) const MERGING: SceneWords = ("The cart merges itself", &["Split, both edit", "Heal"]);
pub(crate) const GROW: SceneWords =
    ("The shop fills up", &["Double the visits", "Three nodes join"]);

/// The headline at the end of each cue. `None` keeps the run's own, which already makes the point.
pub(crate) type Points = &'static [Option<&'static str>];

pub(crate) const PARTITION_POINTS: Points = &[Some(
    "Both sides saved the cart, and they disagree. D stood in for A, so Bob reached W = 2 too.",
)];
pub(crate) const HANDOFF_POINTS: Points =
    &[Some("D keeps C's copy as a hint. C is down, so the next node stands in.")];
pub(crate) const MERKLE_POINTS: Points =
    &[Some("One put changed every hash up to the root. B is down, so its hashes stay the same.")];
pub(crate) const ONE_SEAT_POINTS: Points = &[
    Some("Both heard “Saved”, but only Bob has the seat. A quorum doesn't check what it replaces."),
    Some("Only Bob got the seat, and Alice knows it. That cost him four round trips."),
];

pub(crate) const GROW_MEANWHILE: &[&str] = &[
    "The visits have doubled. Watch the queues above the bars.",
    "Three nodes join. Watch them take over carts.",
];
pub(crate) const GROW_POINTS: Points = &[
    None,
    Some("Six nodes save every visit. Each new node took over some carts, and their jobs."),
];
pub(crate) const MERGING_POINTS: Points = &[
    Some("Both sides saved an edit. Alice removed the eggs, and Bob added jam."),
    Some("The nodes merged both edits by themselves. No client had to choose."),
];

pub const SCENES: &str = "Scenes";
pub const MENU_TITLE: &str = "A lecture, scene by scene";
pub const MENU_NOTE: &str = "V opens the presenter view. A clicker steps through every scene.";
pub const NEXT: &str = "Next scene";
pub const AGAIN: &str = "Replay scene";
pub(crate) const BACK: &str = "Back to the scene";
pub(crate) const BACK_TO_LESSON: &str = "Back to the lesson";
pub const SKIP: &str = "Skip ahead";

/// Prefixes a scene's title with its number. `number` is zero-based.
pub fn numbered(number: usize, title: &str) -> String {
    format!("{}. {title}", number + 1)
}
