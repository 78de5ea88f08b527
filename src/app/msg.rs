//! The closed list of things that a user, a frame or the browser can do to the application, by area.
//! Each area is matched to its end by one function of `update`: a message that nobody handles does
//! not compile.

mod view;

pub use view::{ViewMsg, WindowMove};

use super::{ClusterDraft, LessonFile, Tab};
use crate::dynamo::policy::{Knob, KnobValue, QuorumCount};
use crate::dynamo::quorum::level::Level;
use crate::scene::{Chance, End, LessonPanel, LessonPath, LinkChange, Route};
use crate::sim::latency::LatencyLaw;
use crate::sim::weather::Weather;
use crate::time::{SimDuration, SimTime};
use std::rc::Rc;

/// Everything that can be done to the application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Msg {
    /// How the run is played, and where the playhead stands.
    Time(TimeMsg),
    /// What the client with this number does and is about to write.
    Client(u16, ClientMsg),
    /// What is done to the nodes, to the network and to the policy.
    Cluster(ClusterMsg),
    /// What is done to the message with this number.
    Message(u64, MessageMsg),
    /// What is taken back and done again, and the branches that come of it.
    Branch(BranchMsg),
    /// What is looked at, and how much room there is for it.
    View(ViewMsg),
    /// Runs that come and go, and what the browser could not do.
    File(FileMsg),
    /// What is done about lessons.
    Lesson(LessonMsg),
    /// What a visitor does in the first minute.
    FirstMinute(FirstMinuteMsg),
}

/// How the run is played, and where the playhead stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeMsg {
    /// This much real time has passed since the frame before, in microseconds.
    Frame(u64),
    /// The clock of reduced motion has ticked: playback stands at the next event at once, without the
    /// way in between, and goes on playing.
    Tick,
    /// Play where the run stands still, and stand still where it plays.
    TogglePlay,
    /// Play from here; at the end of the past this follows the live edge.
    Play,
    /// Play the next cue of a lecture's scene, or skip to the end of the one that is playing.
    Cue,
    /// Stand still.
    Pause,
    /// To the next event.
    StepForward,
    /// To the event before.
    StepBack,
    /// To the beginning of the run.
    JumpToStart,
    /// So much time passes while nobody does anything.
    LetPass(SimDuration),
    /// To the live edge; once there, on until nothing is under way.
    JumpToEnd,
    /// To this time of the run (the scrubber).
    SeekTo(SimTime),
    /// To just after this trace event (a landmark).
    SeekToEvent(u32),
    /// The same, and the message of which it tells or from which it followed goes into the inspector (a
    /// line of the account, the cause of a message).
    InspectEvent(u32),
    /// One gear up.
    Faster,
    /// One gear down.
    Slower,
    /// To this gear.
    SetSpeed(super::Speed),
}

/// What is taken back and done again, and the branches that come of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    /// Take back the last thing that was done before the playhead.
    Undo,
    /// Do again what was taken back last.
    Redo,
    /// Show this branch at its live edge.
    Switch(u32),
    /// The field for the name of this branch holds this text.
    Rename(u32, String),
    /// Forget this branch, and with it its future.
    Delete(u32),
}

/// What is done to one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageMsg {
    /// It arrives now.
    Deliver,
    /// It is lost.
    Drop,
    /// It waits until it is released or delivered.
    Hold,
    /// It goes on.
    Release,
    /// A second copy of it is under way.
    Duplicate,
    /// The field for its arrival holds this text: a moment of the run, or after a plus how much later.
    TypeArrival(String),
    /// It is one of the past, and there is to be a branch on which it was lost as soon as it was sent.
    NeverHappened,
}

/// What a client does and is about to write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientMsg {
    /// Read the key.
    Get,
    /// Write the cart.
    Put,
    /// Write a tombstone.
    Delete,
    /// Write the merge of the siblings that it holds, with their merged context.
    Merge(MergeChoice),
    /// The key field now holds this text.
    TypeKey(String),
    /// One item more in the cart.
    AddItem(String),
    /// One item less.
    RemoveItem(String),
    /// Talk to this node; `None`: the client picks one.
    ChooseCoordinator(Option<u16>),
    /// Do this through that node, this once.
    AskOnce(u16, Box<ClientMsg>),
    /// Forget the context, so that the next put is blind.
    ForgetContext,
}

/// What is done to the nodes, to the network and to the policy. Nodes go by their numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterMsg {
    /// The node loses its memory and timers and keeps what it stored.
    Crash(u16),
    /// A crashed node comes back.
    Restart(u16),
    /// The node stalls.
    PauseNode(u16),
    /// A stalled node goes on.
    ResumeNode(u16),
    /// The node loses all that it stored.
    Wipe(u16),
    /// The node is gone for good: an empty one takes its name and its tokens.
    Replace(u16),
    /// A node that is down gets back the disk that it had at a time of the run.
    Restore {
        /// Whose.
        node: u16,
        /// When: a length of time since the run began.
        text: String,
    },
    /// A fresh node joins.
    AddNode,
    /// The node leaves for good.
    Leave(u16),
    /// The node leads from now on.
    Promote {
        /// Who leads.
        node: u16,
        /// Whether the old leader steps down.
        fence: bool,
    },
    /// The node forgets what it holds and takes what the leader does.
    Follow(u16),
    /// These nodes can no longer reach the others, nor any client.
    CutOff(Vec<u16>),
    /// A node compares all it holds with a peer, and they mend what differs.
    Compare {
        /// Who begins.
        node: u16,
        /// With whom.
        peer: u16,
    },
    /// These groups can no longer reach each other; one way, the first cannot reach the second.
    Partition {
        /// Who is in which.
        groups: Vec<Vec<End>>,
        /// Whether the second still reaches the first.
        one_way: bool,
    },
    /// All partitions end.
    HealPartitions,
    /// For these all partitions end; what else is cut stays so.
    HealEnds(Vec<End>),
    /// The network is as rough as this.
    ChooseWeather(Weather),
    /// Messages take as long as this kind of law says, with the least delay and the mean of now.
    ChooseLaw(Route, LatencyLaw),
    /// A field of a delay holds this text.
    TypeLatency {
        /// Between whom.
        route: Route,
        /// Which of its bounds.
        place: usize,
        /// A length of time with its unit.
        text: String,
    },
    /// From now on the messages of one link travel otherwise.
    ChangeLink {
        /// From whom.
        from: End,
        /// To whom.
        to: End,
        /// What becomes of them.
        change: LinkChange,
        /// What is needed besides: a length of time or a share.
        text: String,
    },
    /// The messages of this link travel again as all others do.
    ClearLink {
        /// From whom.
        from: End,
        /// To whom.
        to: End,
    },
    /// The field of a chance holds this text: a share in percent.
    TypeShare(Chance, String),
    /// The wall clock is off by this many microseconds from now on.
    SetClock {
        /// Whose.
        of: End,
        /// By how much: ahead where it is positive.
        offset_us: i64,
    },
    /// The field of the clock's offset holds this text.
    TypeClock {
        /// Whose.
        of: End,
        /// A length of time with its unit.
        text: String,
    },
    /// Every message between nodes waits for the user from now on, or none does any more.
    HoldAll(bool),
    /// The message that has waited longest arrives now.
    DeliverNext,
    /// N, R and W from now on.
    SetQuorum {
        /// Replicas of a key.
        n: u8,
        /// Replies a get waits for.
        r: u8,
        /// Acknowledgements a put waits for.
        w: u8,
    },
    /// A count of the quorum asks for this from now on; `None`: for nothing of the kind.
    SetCount(QuorumCount, Option<Level>),
    /// Whether stand-ins count.
    SetSloppy(bool),
    /// A rule says this from now on. One that a running cluster cannot change begins a new run.
    SetKnob(Knob, KnobValue),
    /// Every rule is the preset's again, N, R and W too.
    ResetKnobs,
}

/// Runs that come and go, and what the browser could not do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileMsg {
    /// A link's fragment or a saved run's text: replaces the run, or leaves a notice.
    OpenText(String),
    /// Opens the bytes of a file that was chosen or dropped.
    OpenFile(Vec<u8>),
    /// A fresh run under this preset, with the same nodes, clients and network.
    ChoosePreset(&'static str),
    /// A fresh run of this cluster.
    BuildCluster(ClusterDraft),
    /// An empty run under the rules of now.
    StartOver,
    /// The run as it was opened.
    Replay,
    /// Back to where somebody was in this run, by the text of `Model::place`.
    ReturnTo(String),
    /// The link to this run and moment, to be copied.
    Share,
    /// The link to this run and moment, to be read off the screen by phones.
    ShowCode,
    /// The run as a file.
    Save,
    /// The link is on the clipboard.
    LinkCopied,
    /// The browser could not do what was asked of it.
    BrowserFailed(BrowserFailure),
}

/// What is done about lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMsg {
    /// The sandbox, or the lessons: the one that was left, and from that the list of all.
    ShowTab(Tab),
    /// The list shows these.
    ChoosePath(LessonPath),
    /// Fetch once more what did not come.
    TryAgain,
    /// A file has come, or has not.
    Fetched(LessonFile, Option<String>),
    /// What an earlier visit has left of how far the learner had come.
    RecallProgress(String),
    /// What the button says that leads on.
    Onward,
    /// To the step before.
    Back,
    /// The step from its beginning.
    Again,
    /// Into the sandbox, with a copy of the run.
    GoFreely,
    /// Whether notes are shown, and hands counted.
    Speak(bool),
    /// The answer is the one with this number.
    Choose(u8),
    /// A node is part of the answer, or no longer.
    ToggleNode(u16),
    /// The answer's clock has this counter.
    SetCounter {
        /// Whose, by name.
        actor: Rc<str>,
        /// Nought is no entry.
        counter: u64,
    },
    /// The field for a number holds this text.
    TypeNumber(String),
    /// A hand more or less for an answer.
    CountHand {
        /// Which answer.
        option: u8,
        /// Or one less.
        is_more: bool,
    },
    /// Light the events that led to what came, or no longer.
    Why,
    /// A hint, or one more.
    Hint,
    /// Opens a panel for the rest of this step.
    OpenPanel(LessonPanel),
    /// Unfolds the timeline, or folds it.
    ShowDiagram(bool),
    /// The link to what was answered and done, to be copied.
    CopyReceipt,
    /// A lesson is made of the run in the sandbox.
    Record(RecordMsg),
}

/// What is done to the lesson that is made of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordMsg {
    /// Make steps of all that was done.
    Begin,
    /// Leave it.
    Close,
    /// A field holds this text.
    Type(RecordField, String),
    /// Turns the question of this step on or off.
    SetAsking(usize, bool),
    /// Offer it as a file, once nothing is wrong with it.
    Save,
    /// Open it as a learner does, once nothing is wrong with it.
    Try,
}

/// A field of the lesson that is made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordField {
    /// What it is called.
    Title,
    /// What it answers.
    Question,
    /// What is told at the step with this number.
    Say(usize),
    /// What is asked there.
    Ask(usize),
    /// A wrong answer to that.
    Wrong(usize),
    /// What is told to whoever gave it.
    Because(usize),
}

/// How siblings become one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeChoice {
    /// All items of all siblings.
    Union,
    /// The sibling with this number, as its reader sees it.
    Keep(u32),
}

/// What the browser could not do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BrowserFailure {
    /// Storage is full or forbidden: the run can still be saved as a file.
    Storage,
    /// The clipboard is forbidden: the link stands in the address bar.
    Clipboard,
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

/// What a visitor does in the first minute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstMinuteMsg {
    /// Starts the story for a new visitor, who keeps its run afterwards.
    Begin,
    /// Starts it again. Afterwards the workbench is as it was.
    Replay,
    /// Kills this node, if it has a copy.
    Kill(u16),
    /// Presses the one button.
    Onward,
    /// Opens the workbench.
    Skip,
}
