//! The help dialog: legend, glossary and shortcuts.

pub const TITLE: &str = "Reading the diagram";
pub const INTRODUCTION: &str = "A whole key-value cluster runs on this page. Clients put and get values, and you \
    see exactly what the nodes do.";
#[cfg(target_arch = "wasm32")]
pub(crate) const LICENSES: &str = "Licenses";
pub const MARKS: &str = "Marks";
pub const SHORTCUTS: &str = "Shortcuts";
pub const SINGLE_KEYS: &str = "Single-key shortcuts";
pub const SINGLE_KEYS_MEANING: &str =
    "Turn these off if you use voice input. To turn off just one, click it in this list.";
pub const DOTS_STEP: &str = "Comma and period step back and forward";
pub const DOTS_STEP_MEANING: &str = "Works like a video player. Leave it off if you use a clicker: many send a period to blank the screen.";

/// A symbol in the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureMark {
    /// The ring.
    Band,
    Skipped,
    /// A node's place in a quorum.
    Place,
    /// A replica of the key.
    Keeper,
    /// A node that isn't a replica.
    Other,
    Leader,
    Down,
    Versions,
    Lost,
    Messages,
}

pub const MARK_MEANINGS: [(PictureMark, &str); 10] = [
    (
        PictureMark::Band,
        "The key's place on the hash ring, and its walk clockwise to the first N distinct nodes.",
    ),
    (
        PictureMark::Keeper,
        "A filled disc: a replica of the key. A blue circle marks the request's coordinator.",
    ),
    (
        PictureMark::Other,
        "An outlined disc: not a replica of the key. It turns amber while it stands in for one.",
    ),
    (PictureMark::Down, "A dashed outline: the node is down. The data on its disk is safe."),
    (PictureMark::Leader, "A crown: this node is the key's leader."),
    (
        PictureMark::Place,
        "One slot for each answer that a request needs, filled with the nodes that counted.",
    ),
    (
        PictureMark::Skipped,
        "A dashed token: the walk skips it, because its node is already a replica.",
    ),
    (
        PictureMark::Versions,
        "Two siblings. Each version has its own color, and turns gray when it's old.",
    ),
    (PictureMark::Lost, "A message that never arrives."),
    (PictureMark::Messages, "Messages, from the top: request, reply, hint, repair, gossip."),
];

pub const WORDS: &str = "Terms";

pub const WORD_MEANINGS: [(&str, &str); 10] = [
    (
        "Coordinator",
        "The node that handles a request: it asks the key's replicas and answers the client.",
    ),
    (
        "Clock",
        "A version's history: C:1 B:2 means one write coordinated by C and two by B. A version \
         replaces another only if its clock includes the other's.",
    ),
    (
        "Saw",
        "The writer's context, shown if its clock skipped a number. The version replaces only what it saw. \
         Together, the two lines are a dotted version vector.",
    ),
    (
        "Context",
        "The clock of the versions that a client has seen. Its next put replaces only those. A context \
         can't skip a number, so it may cover a client's own put only after a get.",
    ),
    ("Blind", "A put without a context. It has seen nothing, so it replaces nothing."),
    ("Siblings", "Concurrent versions of one key. A client reads them all and merges them."),
    (
        "Stand-in",
        "A node that keeps a copy for a replica that seems to be down. A hint tells it where to \
         hand the copy off later.",
    ),
    ("Tombstone", "The marker that a delete writes in place of a value. It can be a sibling, too."),
    ("Stale", "A read is stale if it misses a write acknowledged before the read began."),
    (
        "Speed 1\u{d7}",
        "One second on screen is 10 ms of simulated time, about one network hop. Idle time passes faster.",
    ),
];

pub const IN_FILES: &str = "Only in files";

/// Scenario features that have no control on the page.
pub const ONLY_IN_FILES: [&str; 12] = [
    "Per-request options: R, W, PR, PW, DW, timestamp, time to live, context, specific \
     replicas and cells, values other than carts, and an id for other steps to refer to.",
    "Initial data (the seed step).",
    "An explicit preference list for a key (preference), and the number of ring partitions.",
    "Rule values that the menus don't offer.",
    "Latency tables. Per link: variable latency, rules for one kind of message, and combined \
     delay, loss and duplication.",
    "Naming a new node, and adding or removing several nodes at once.",
    "Wiping or restoring a single key, naming a replacement node, and choosing which of two leaders to rebuild from.",
    "Making one node suspect or trust another (suspect, trust), and purging old tombstones (compact).",
    "A scripted network (manual), where each delivery, answer, time-out, repair and handoff is a step.",
    "Expectations about values, clocks, messages, session guarantees and linearizability \
     (expect), and an end time (run_until).",
    "A title for the run, and comments.",
    "In lessons: tasks, hints, notes, extra answers and the puzzle.",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::VariantArray)]
pub enum ShortcutAction {
    TogglePlay,
    StepForward,
    StepBack,
    ToStart,
    ToEnd,
    /// Resets to an empty cluster.
    StartOver,
    Faster,
    Slower,
    SelectNode,
    KillOrRestart,
    PauseOrResume,
    CutOff,
    Heal,
    GetFirst,
    PutFirst,
    GetSecond,
    PutSecond,
    /// Selects the next message in flight.
    NextMessage,
    /// Toggles the mode in which the network holds every message until the user delivers or drops it.
    BeNetwork,
    DeliverNext,
    Undo,
    Redo,
    FitTimeline,
    Darken,
    Whiten,
    Present,
    ShowCode,
    Help,
    Escape,
    AddStep,
}

/// Labels the button that turns a shortcut on or off.
pub fn key_switch(key: &str, meaning: &str) -> String {
    format!("{key}: {meaning}")
}

pub fn act(act: ShortcutAction) -> &'static str {
    match act {
        ShortcutAction::TogglePlay => "Play or pause",
        ShortcutAction::StepForward => "Step to the next event",
        ShortcutAction::StepBack => "Step to the previous event",
        ShortcutAction::ToStart => "Go to the start",
        ShortcutAction::ToEnd => "Go to the end",
        ShortcutAction::StartOver => "Start over with an empty cluster",
        ShortcutAction::Faster => "Faster",
        ShortcutAction::Slower => "Slower",
        ShortcutAction::SelectNode => "Select a node",
        ShortcutAction::KillOrRestart => "Kill or restart the selected node",
        ShortcutAction::PauseOrResume => "Pause or resume the selected node",
        ShortcutAction::CutOff => "Cut the selected node off",
        ShortcutAction::Heal => "Heal the network",
        ShortcutAction::GetFirst => "First client: get",
        ShortcutAction::PutFirst => "First client: put",
        ShortcutAction::GetSecond => "Second client: get",
        ShortcutAction::PutSecond => "Second client: put",
        ShortcutAction::NextMessage => "Select the next message in flight",
        ShortcutAction::BeNetwork => "Turn manual delivery on or off",
        ShortcutAction::DeliverNext => "Deliver the next held message",
        ShortcutAction::Undo => "Undo the last action",
        ShortcutAction::Redo => "Redo",
        ShortcutAction::FitTimeline => "Zoom to the selected request or the whole run",
        ShortcutAction::Darken => "Black screen (press any key to return)",
        ShortcutAction::Whiten => "White screen",
        ShortcutAction::Present => "Presenter view: a large stage, for a projector",
        ShortcutAction::ShowCode => "Show the link as a QR code",
        ShortcutAction::AddStep => "Type a step",
        ShortcutAction::Help => "This help",
        ShortcutAction::Escape => "Close or deselect",
    }
}
