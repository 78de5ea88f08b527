//! Static labels. A `_TIP` constant is a tooltip, and an `_EMPTY` constant is an empty state.

pub const PRODUCT: &str = "Quorumscope";
pub const SHARE: &str = "Share";
pub const SHARE_TIP: &str = "Copy a link to this point in the run";
pub const SAVE: &str = "Save";
pub const SAVE_TIP: &str = "Save this run as a file";
pub const OPEN: &str = "Open a file";
pub const THEME_SYSTEM: &str = "Match system";
pub const THEME_LIGHT: &str = "Light";
pub const THEME_DARK: &str = "Dark";
pub const THEME: &str = "Theme";
pub const PROJECTOR: &str = "Projector: larger text, thicker lines";
pub(crate) const AVAILABLE_OFFLINE: &str = "Available offline";
pub const HELP: &str = "Help";
pub const PRESENT: &str = "Presenter view (V)";
pub const PRESENT_END: &str = "Exit presenter view (V)";
pub const BLANK_BEGIN: &str = "Black screen (B): press any key to return";
pub const BLANK: &str = "Blank screen";
pub const BLANK_END: &str = "Unblank the screen";
pub const CLOSE: &str = "Close";
pub const CANCEL: &str = "Cancel";

pub const STAGE: &str = "The cluster";
pub const RIGHT: &str = "Inspectors";
pub const TIME: &str = "Time";
pub const PANELS: &str = "Panels";

pub const KEY: &str = "Key";
pub const CART: &str = "Cart";
pub const ADD_ITEM: &str = "Add an item";
pub const ADD_ITEM_PLACEHOLDER: &str = "+ item";
pub const COORDINATOR: &str = "Coordinator";
pub const VIA: &str = "via";
pub const COORDINATOR_AUTO: &str = "any node";
pub const GET: &str = "Get";
pub const PUT: &str = "Put";
pub const ASK_TIP: &str = "Click, or drag onto a node to send the request there";
/// The words that follow a request's name while the user drags the request onto a node.
pub const DRAG_ONTO: &str = "through a node";
/// Heading for the list of clients in a node's menu.
pub const ASKED_BY: &str = "Ask this node";
pub const DELETE: &str = "Delete";
pub const DELETE_TIP: &str = "Delete the cart: writes a tombstone";
pub const CONTEXT: &str = "context";
pub const CONTEXT_TIP: &str = "The clock of the versions that this client has read or written. Its next put replaces only those.";
pub const CONTEXT_EMPTY: &str = "none";
pub const FORGET: &str = "Forget";
pub const FORGET_TIP: &str = "Forget the context: the next put replaces nothing";
pub const MERGE_UNION: &str = "Merge them";
pub const KEEP: &str = "Keep only this";
pub const EMPTY_CART: &str = "empty cart";
/// The label for a deleted value.
pub const TOMBSTONE: &str = "deleted";
pub(crate) const EXPIRED_TOMBSTONE: &str = "tombstone expired";

pub const QUORUM: &str = "Quorum";
pub const N_MEANING: &str = "copies";
/// The caption for N in a single-leader cluster.
pub const N_IS_ALL: &str = "all nodes";
pub const W_MEANING: &str = "to write";
pub const R_MEANING: &str = "to read";
pub const COUNTS: &str = "Consistency levels, PW, PR, DW";
pub const SLOPPY: &str = "Sloppy quorum";
pub const SLOPPY_MEANING: &str =
    "If a replica is down, the next node stands in and counts toward R and W.";

pub const REQUEST: &str = "Request";
pub const REQUEST_EMPTY: &str =
    "No requests yet. Press Put or Get on a client to see which nodes answer.";
pub const STALE: &str = "ok, but stale";
pub const SHOW_MISSED: &str = "Show the missed write";
pub const ANSWERED_BY: &str = "answered by";
pub const VERSIONS_EMPTY: &str = "No versions yet. A put creates one.";
/// Stands in for a number while the class is asked for it.
pub(crate) const ASKED_FOR: &str = "?";
pub const REPLICAS: &str = "Replicas";
pub const HOLDS_NOTHING: &str = "no copy";
pub const REPLICAS_EMPTY: &str = "Enter a key for a client to see its replicas.";
pub const SHARE_OF_RING: &str = "share of the ring";
pub const NODE_RING: &str = "ring view";
pub const NODE_CLOCK: &str = "clock offset";
pub const CLOCK_TIP: &str =
    "Each entry counts the writes one node coordinated: C:1 B:2 means one by C and two by B";
pub const EVENT_TIP: &str = "The writer's context. The clock skipped a number, so this version replaces only what is listed here";
pub const TIME_STAMP: &str = "Timestamp from the client's or the coordinator's clock";
pub const SHARED_CLOCK: &str = "shared clock:";
/// The label of a node's phi values. They're shown multiplied by log10(e).
pub const NODE_PHI: &str = "suspicion (phi)";
pub const NODE_KEYS: &str = "stores";
pub const NODE_NO_KEYS: &str = "nothing yet";
pub const NODE_HINTS: &str = "keeps hints for";
pub const NODE_LOG: &str = "keeps its log for";
pub const NODE_NO_HINTS: &str = "nobody";
pub const NODE_SUSPECTS: &str = "suspects";
pub const NODE_NO_SUSPECTS: &str = "nobody";
pub const SENT: &str = "sent";
pub const ARRIVES: &str = "arrives";
pub const CARRIES: &str = "carries";
pub const CARRIES_NOTHING: &str = "no version";
pub const WHY: &str = "because";
pub const IN_FLIGHT: &str = "In flight";
pub const IN_FLIGHT_EMPTY: &str = "No messages in flight.";
pub(crate) const LOG: &str = "Log";
pub(crate) const LOG_EMPTY: &str = "Events will appear here.";
pub(crate) const LOG_DETAILS: &str = "every message";

pub const KILL: &str = "Kill";
pub const KILL_TIP: &str = "Crashes the node: memory and timers are gone, but the disk is safe";
pub const RESTART: &str = "Restart";
pub const RESTART_TIP: &str = "Brings the node back with the data on its disk";
pub const NODE_LEADER: &str = "known leader";
pub(crate) const CLEANUP: &str = "Run cleanup";
pub(crate) const CLEANUP_TIP: &str = "Delete the copies that this node no longer owns";
pub const WIPE: &str = "Wipe the disk";
pub const WIPE_TIP: &str = "Erases all data, including hints. The node keeps running";
pub const CLOCK: &str = "Clock";
pub const CLOCK_OFFSET_TIP: &str =
    "Clock offset: 5 s runs ahead, -200 ms runs behind. This matters when the last write wins";
pub const CLOCK_FASTER: &str = "Set clock forward one second";
pub const CLOCK_SLOWER: &str = "Set clock back one second";
pub const CLOCK_OFFSET: &str = "Clock offset, with a unit";
pub const PROMOTE: &str = "Promote";
pub const PROMOTE_TIP: &str = "Makes this node the leader and fences the old one";
pub const PROMOTE_UNFENCED: &str = "Promote, no fence";
pub const PROMOTE_UNFENCED_TIP: &str =
    "Makes this node a leader, but the old one may keep taking writes";
pub const FOLLOW: &str = "Rebuild from the leader";
pub const FOLLOW_TIP: &str =
    "Replaces the node's data with the leader's. Writes the leader doesn't have are lost";
pub const PAUSE_NODE: &str = "Pause";
pub const PAUSE_NODE_TIP: &str =
    "Freezes the node: nothing is lost, but its replies will be delayed";
pub const RESUME_NODE: &str = "Resume";
pub const RESUME_NODE_TIP: &str = "The node picks up where it left off";
pub const COMPARE_WITH: &str = "Compare and repair with";
pub const COMPARE_WITH_TIP: &str =
    "The two nodes compare Merkle trees and repair the keys that differ";
pub const LEAVE: &str = "Leave the cluster";
pub const LEAVE_TIP: &str = "Hands its data to other nodes and leaves for good";
pub const ADD_NODE: &str = "Add a node";
pub const CUT_OFF: &str = "Cut off";
pub const CUT_OFF_TIP: &str = "Blocks all messages to and from this node, even a client's";
pub const HEAL: &str = "Heal the network";
pub const HEAL_TIP: &str = "Removes all partitions";
pub const SUSPECTED: &str = "suspected";
pub const PARTITION: &str = "partition";
pub const PARTITION_SHOW: &str = "Partition: show how to heal it";
pub const PARTITION_TITLE: &str = "Partition";
pub const PARTITION_HOW: &str =
    "Draw a line across the ring, or put nodes into groups that can't reach each other.";
pub const ONE_WAY: &str = "One way";
pub const ONE_WAY_MEANING: &str = "Only messages from group 1 to 2 are dropped, replies included.";
pub const PARTITION_APPLY: &str = "Apply";
pub const PARTITION_STANDS: &str = "Cut off now";
pub const HEAL_ONE: &str = "Heal";
pub const HEAL_ALL: &str = "Heal all";
pub const NODES: &str = "Nodes";

pub const TO_START: &str = "To the start";
pub const STEP_BACK: &str = "Step back";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause";
pub const STEP_FORWARD: &str = "Step forward";
pub const TO_END: &str = "To the end";
pub const SPEED: &str = "Speed";
pub const IN_PAST: &str = "You're in the past. If you act here, the run as it is remains a branch.";
pub const IN_PAST_SHORT: &str = "in the past";
pub const SCRUBBER: &str = "Playback position";
pub const LANDMARKS: &str = "Key moments";
pub const TIMELINE_EMPTY: &str = "Each message becomes a line here, from sender to receiver. Click to go back in time; drag to look at a span.";

pub const SYSTEM: &str = "System";
pub const SYSTEMS_LINK: &str = "What each system models";
/// The prefix for a preset's description, shown once the user's settings differ from the preset.
pub(crate) const UNCHANGED: &str = "Without changes: ";
pub const RESET_KNOBS: &str = "Reset to preset";
pub const RESET_KNOBS_TIP: &str = "Resets every rule to this system's default";
pub const NODE_NAMES: &str = "Nodes";
pub const NODE_NAMES_TIP: &str = "A number of nodes, or their names separated by commas";
pub const CLIENT_NAMES: &str = "Clients";
pub const TOKENS: &str = "Tokens";
pub const TOKENS_TIP: &str = "Ring positions per node";
pub const SEED: &str = "Seed";
pub const SEED_TIP: &str =
    "Random seed. A different seed changes delays, losses and ring positions";
pub const BUILD_CLUSTER: &str = "Apply";
pub const BEGINS_ANEW: &str = "starts a new run";
pub const START_OVER: &str = "Start over";
pub const REPLAY: &str = "Replay";
pub const RULES: &str = "Rules";
pub const NETWORK_TAB: &str = "Network";
pub const RUN_AHEAD: &str = "Press Play to see what happens.";
pub(crate) const WAIT: &str = "Wait";
pub const WAIT_TITLE: &str = "Let time pass";
pub const WAIT_ABOUT: &str = "Skip ahead until hints and tombstones expire, or anti-entropy runs.";
pub const NETWORK_TITLE: &str = "Network conditions";
pub(crate) const NETWORK_PRESETS: &str = "Weather";
/// Shown when the network settings match no preset.
pub(crate) const CUSTOM_NETWORK: &str = "Custom settings.";
pub(crate) const MANUAL_NETWORK: &str =
    "A script delivers every message in this run. Start a new run to set delays and losses.";
pub const CHANCES: &str = "Message faults";
pub const ONE_LINK: &str = "On one link";
pub const LINK_FROM: &str = "from";
pub const LINK_TO: &str = "to";
pub const LINK_CHANGE: &str = "Effect on messages";
pub const LINK_AMOUNT: &str = "Duration or percentage";
pub const LINK_APPLY: &str = "Set";
pub const NO_LINK: &str = "Clients don't talk to each other. Pick a node and a different endpoint.";
pub const CLEAR: &str = "Clear";
pub const REPLACE: &str = "Replace";
pub const REPLACE_TIP: &str =
    "A new, empty node takes its place and gets the data from other replicas";
pub const DISK_AS_OF: &str = "Backup at";
pub const DISK_AS_OF_TIP: &str = "Restores the node's disk to its state at this time";
pub const RESTORE: &str = "Restore";
