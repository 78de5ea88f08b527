//! Every message the application handles, grouped by area. `update` matches each group exhaustively, so an
//! unhandled message is a compile error.

mod compare;
mod replay;
mod shop;
mod topics;
mod view;
mod visit;
mod why;

pub use compare::CompareMsg;
pub use replay::ReplayMsg;
pub(crate) use shop::LoadMsg;
pub use shop::ShopMsg;
pub use view::{ViewMsg, WindowMove};
pub use visit::VisitMsg;
pub use why::WhyMsg;

use super::{ClusterDraft, LessonFile, PutAnswer, Tab};
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::scene::{Chance, End, LessonPanel, LessonPath, LinkChange, Route};
use crate::sim::latency::LatencyKind;
use crate::sim::network_preset::NetworkPreset;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// An input from the user, the frame loop or the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Msg {
    Time(TimeMsg),
    /// An action by the client with this ID.
    Client(u16, ClientMsg),
    Cluster(ClusterMsg),
    /// An action on the network message with this ID.
    Message(u64, MessageMsg),
    Branch(BranchMsg),
    View(ViewMsg),
    File(FileMsg),
    Lesson(LessonMsg),
    FirstMinute(FirstMinuteMsg),
    Compare(CompareMsg),
    Why(WhyMsg),
    Visit(VisitMsg),
    Replay(ReplayMsg),
    Shop(ShopMsg),
    #[expect(private_interfaces, reason = "new messages are no promise")]
    History(super::HistoryMsg),
}

/// A playback or seek action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeMsg {
    /// Real time since the previous frame, in microseconds.
    Frame(u64),
    /// Advances playback to the next event without animation. Replaces `Frame` under reduced motion.
    Tick,
    TogglePlay,
    /// Plays from the playhead, then follows the live edge.
    Play,
    /// Plays a lecture scene's next cue, or skips to the end of the current one.
    Cue,
    Pause,
    StepForward,
    StepBack,
    JumpToStart,
    /// Fast-forwards by this duration.
    LetPass(SimDuration),
    /// Jumps to the live edge. If already there, runs until idle.
    JumpToEnd,
    SeekTo(SimTime),
    /// Seeks to just after this trace event.
    SeekToEvent(u32),
    /// Seeks like `SeekToEvent`, then selects the event's message or the message that caused it.
    InspectEvent(u32),
    Faster,
    Slower,
    SetSpeed(super::Speed),
}

/// An undo, redo or branch action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    /// Undoes the last command before the playhead.
    Undo,
    Redo,
    /// Shows this branch at its live edge.
    Switch(u32),
    Rename(u32, String),
    Delete(u32),
}

/// An action on one network message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageMsg {
    Deliver,
    Drop,
    /// Holds the message until it is released or delivered.
    Hold,
    Release,
    Duplicate,
    /// Sets the arrival time from user input: an absolute time, or an extra delay prefixed with `+`.
    TypeArrival(String),
    /// Creates a branch in which this past message is dropped as soon as it is sent.
    NeverHappened,
}

/// A client request or an edit to a client's draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientMsg {
    Get,
    /// Writes the draft at once, replacing any siblings in the client's last reply.
    Put,
    Delete,
    /// Writes the merged siblings with their combined context.
    Merge(MergeChoice),
    TypeKey(String),
    AddItem(String),
    RemoveItem(String),
    /// Sets the node that the client asks first. `None` lets it pick one at random.
    ChooseCoordinator(Option<u16>),
    /// Sends one request through this node without changing the draft's coordinator.
    AskOnce(u16, Box<ClientMsg>),
    /// Drops the context so that the next put is a blind write.
    ForgetContext,
    /// Works like `Put`, but first offers a choice if that would drop a sibling. The page's controls send this.
    PutOrAsk,
    /// Answers [`Model::put_choice`](super::Model::put_choice).
    AnswerPut(PutAnswer),
    /// A condition, a serial read, or an update of a set or a counter.
    #[expect(private_interfaces, reason = "new messages are no promise")]
    Internal(IntentMsg),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum IntentMsg {
    SetConditional(bool),
    /// Repeats the change whose condition failed, on the value that the reply showed.
    TryAgain,
    SerialGet,
    Update(super::UpdateMsg),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeMsg {
    /// Deletes the copies that the node no longer owns.
    CleanUp(u16),
    RestartAll,
    CrashAt(crate::scene::conditions::CrashAt),
}

/// A change to the nodes, network or policy. Nodes are identified by ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterMsg {
    /// A cleanup, a restart of all nodes, or a crash in the past.
    #[expect(private_interfaces, reason = "new messages are no promise")]
    Internal(NodeMsg),
    /// Crashes the node: memory and timers are lost, stored data stays.
    Crash(u16),
    Restart(u16),
    PauseNode(u16),
    ResumeNode(u16),
    /// Erases the node's stored data.
    Wipe(u16),
    /// Replaces the node with an empty one that has the same name and tokens.
    Replace(u16),
    /// Restores a crashed node's disk to an earlier state.
    Restore {
        node: u16,
        /// The time to restore, as a duration since the start of the run.
        text: String,
    },
    AddNode,
    /// Makes the Keys view's preview real.
    UsePreview,
    /// Changes the Repair view's key with a put.
    ChangeShownKey,
    /// Wipes the Repair view's key from the right replica.
    WipeShownKey,
    /// Stores the carts `cart:1` up to this number.
    Fill(u16),
    /// Removes the node permanently.
    Leave(u16),
    /// Makes the node the leader.
    Promote {
        node: u16,
        /// Whether the old leader steps down.
        fence: bool,
    },
    /// Rebuilds the node: discards its data and copies the leader's.
    Follow(u16),
    /// Isolates these nodes from all other nodes and all clients.
    CutOff(Vec<u16>),
    /// Kills, restarts or cuts off a whole rack or data center.
    AtPlace(crate::scene::PlaceAction),
    /// Runs anti-entropy between a node and a peer.
    Compare {
        node: u16,
        peer: u16,
    },
    Partition {
        groups: Vec<Vec<End>>,
        /// Whether to cut only traffic from the first group to the second.
        one_way: bool,
    },
    HealPartitions,
    /// Reconnects these endpoints and leaves other partitions in place.
    HealEnds(Vec<End>),
    /// Applies a network preset.
    ChooseWeather(NetworkPreset),
    /// Switches the latency distribution, keeping its minimum and mean.
    ChooseLaw(Route, LatencyKind),
    /// Sets one latency parameter from user input.
    TypeLatency {
        route: Route,
        /// The index into the distribution's bounds.
        place: usize,
        /// A duration with its unit.
        text: String,
    },
    /// Sets the rule for one link.
    ChangeLink {
        from: End,
        to: End,
        change: LinkChange,
        /// A duration or a percentage, if `change` needs one.
        text: String,
    },
    /// Removes a link's rules.
    ClearLink {
        from: End,
        to: End,
    },
    /// Sets the loss or duplication rate from a typed percentage.
    TypeShare(Chance, String),
    /// Sets a wall clock's offset.
    SetClock {
        of: End,
        /// Positive if the clock is ahead.
        offset_us: i64,
    },
    /// Sets a wall clock's offset from user input.
    TypeClock {
        of: End,
        /// A duration with its unit.
        text: String,
    },
    /// Turns hold-all on or off. It holds every message between nodes until the user delivers it.
    HoldAll(bool),
    /// Delivers the oldest held message.
    DeliverNext,
    SetQuorum {
        /// Replicas per key.
        n: u8,
        /// Replies a get waits for.
        r: u8,
        /// Acknowledgments a put waits for.
        w: u8,
    },
    /// Sets one quorum count. `None` removes the requirement.
    SetCount(QuorumCount, Option<Level>),
    /// Sets whether stand-ins count toward a quorum.
    SetSloppy(bool),
    /// Sets a policy knob, starting a new run if it can't change at run time.
    SetKnob(Knob, KnobValue),
    /// Resets the knobs, including N, R and W, to the preset's values.
    ResetKnobs,
}

/// An action that opens, saves or shares a run, or the browser's reply to one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileMsg {
    /// Opens a URL fragment or a saved run. Shows a notice on failure.
    OpenText(String),
    /// Opens the bytes of a file that was chosen or dropped.
    OpenFile(Vec<u8>),
    /// Starts a new run with this preset and the same nodes, clients and network.
    ChoosePreset(&'static str),
    /// Starts a new run of Cassandra with these racks and data centers.
    ChoosePlaces(crate::scene::Places),
    /// Starts a new run with this cluster.
    BuildCluster(ClusterDraft),
    /// Starts an empty run with the current policy.
    StartOver,
    /// Resets the run to the state it was opened in.
    Replay,
    /// Restores the playhead and drafts saved by `Model::place`.
    ReturnTo(String),
    /// Copies a link to this run at the current playhead position.
    Share,
    /// Shows the share link as a QR code.
    ShowCode,
    /// Opens the export dialog with the previous choice.
    Export,
    ChooseExport(super::ExportChoice),
    /// Shows the HTML that embeds the share link.
    Embed,
    /// Downloads the run as a file.
    Save,
    LinkCopied,
    /// The copied link only works on this computer.
    LocalLinkCopied,
    BrowserFailed(BrowserFailure),
    /// Sets the text of the form for your own ring.
    TypeRing(String),
    /// Starts a new run with that ring.
    UseRing,
    /// An action in the form for typed clocks.
    #[expect(private_interfaces, reason = "new messages are no promise")]
    Internal(ClocksMsg),
}

/// An action in the form for your own clocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ClocksMsg {
    Type(String),
    Compare,
    /// Copies a link to the compared clocks.
    Share,
}

impl From<ClocksMsg> for Msg {
    fn from(msg: ClocksMsg) -> Self {
        FileMsg::clocks(msg).into()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// Switches tabs. `Tab::Lessons` returns to the open lesson, or from there to the list.
    ShowTab(Tab),
    /// Filters the lesson list.
    ChoosePath(LessonPath),
    /// Retries a failed fetch.
    TryAgain,
    /// The result of a fetch, or `None` if it failed.
    Fetched(LessonFile, Option<String>),
    /// Loads the progress stored by an earlier visit.
    RecallProgress(String),
    /// Presses the lesson's main button.
    Onward,
    Back,
    /// Restarts the current step.
    Again,
    SkipTwist,
    /// Continues in the workbench with a copy of the run.
    GoFreely,
    /// Turns speaker mode (notes and audience votes) on or off.
    Speak(bool),
    /// Selects the option with this index.
    Choose(u8),
    /// Adds a node to the answer or removes it.
    ToggleNode(u16),
    /// Sets one counter in a vector clock answer.
    SetCounter {
        actor: Rc<str>,
        /// Zero means no entry.
        counter: u64,
    },
    TypeNumber(String),
    /// Adds or removes an audience vote.
    CountHand {
        option: u8,
        is_more: bool,
    },
    /// Toggles highlighting of the events that led to the result.
    Why,
    /// Shows the next hint.
    Hint,
    /// Opens a panel for the rest of this step.
    OpenPanel(LessonPanel),
    /// Expands or collapses the timeline.
    ShowDiagram(bool),
    CopyReceipt,
    Record(RecordMsg),
    Practice(PracticeMsg),
    /// An action of homework.
    #[expect(private_interfaces, reason = "new messages are no promise")]
    Internal(super::homework::HomeworkMsg),
}

/// An action in practice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeMsg {
    /// Supplies the random number that picks the question if a link has no seed.
    Shuffle(u32),
    /// Opens a question of this kind.
    Switch(crate::scene::PracticeKind),
    /// Tries to open something that has to wait for the answer.
    Peek,
}

/// An action in the lesson editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordMsg {
    /// Turns the workbench run into lesson steps.
    Begin,
    Close,
    Type(RecordField, String),
    /// Enables or disables a step's question.
    SetAsking(usize, bool),
    /// Downloads the lesson if it is valid.
    Save,
    /// Previews the lesson if it is valid.
    Try,
}

/// A text field in the lesson editor. The `usize` is a step index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordField {
    Title,
    /// The question the whole lesson answers.
    Question,
    Say(usize),
    Ask(usize),
    /// The wrong answer to offer.
    Wrong(usize),
    /// The explanation shown for the wrong answer.
    Because(usize),
}

/// A way to resolve siblings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeChoice {
    /// Keeps the items of all siblings.
    Union,
    /// Keeps only the sibling with this ID.
    Keep(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrowserFailure {
    /// Storage is full or blocked. The run can still be saved as a file.
    Storage,
    /// Clipboard access is blocked. The link is still in the address bar.
    Clipboard,
    /// Clipboard access is blocked in a frame, which has no address bar.
    ClipboardInFrame,
    /// The file could not be read.
    File,
}

impl From<TimeMsg> for Msg {
    fn from(msg: TimeMsg) -> Self {
        Self::Time(msg)
    }
}

impl From<ClusterMsg> for Msg {
    fn from(msg: ClusterMsg) -> Self {
        Self::Cluster(msg)
    }
}

impl From<BranchMsg> for Msg {
    fn from(msg: BranchMsg) -> Self {
        Self::Branch(msg)
    }
}

impl From<ViewMsg> for Msg {
    fn from(msg: ViewMsg) -> Self {
        Self::View(msg)
    }
}

impl From<LessonMsg> for Msg {
    fn from(msg: LessonMsg) -> Self {
        Self::Lesson(msg)
    }
}

impl From<FileMsg> for Msg {
    fn from(msg: FileMsg) -> Self {
        Self::File(msg)
    }
}

impl From<FirstMinuteMsg> for Msg {
    fn from(msg: FirstMinuteMsg) -> Self {
        Self::FirstMinute(msg)
    }
}

/// A user action in the first-minute intro.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstMinuteMsg {
    /// Starts the first minute for a new visitor. The run carries over to the workbench.
    Begin,
    /// Replays the first minute, then restores the workbench.
    Replay,
    /// Kills the node if it is a replica.
    Kill(u16),
    /// Presses the main button. At the end, it opens the lessons.
    Onward,
    /// Opens the workbench.
    Skip,
}
