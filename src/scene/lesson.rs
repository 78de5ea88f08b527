//! Lessons: the list of them, and the card that asks, lets act and tells.

use super::{ClockEntry, End, FlightRole, NodeColor, NodeName};
use std::rc::Rc;

/// The list of lessons, as far as it has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonList {
    /// It is being fetched.
    Coming,
    /// What was to be fetched did not come: this says so.
    Failed(Rc<str>),
    /// It is there.
    There {
        /// Which of the lessons are shown.
        path: LessonPath,
        /// Those lessons, in the order in which they are taken.
        rows: Rc<[LessonRow]>,
    },
    /// One is being made.
    Recording(Rc<RecordingPanel>),
}

/// The lesson that is made of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordingPanel {
    /// What it is called.
    pub title: Rc<str>,
    /// What it answers.
    pub question: Rc<str>,
    /// Its steps.
    pub steps: Vec<RecordedStep>,
    /// What keeps it from being saved.
    pub faults: Vec<Rc<str>>,
}

/// A step of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedStep {
    /// What was done in the run.
    pub deed: Rc<str>,
    /// What can be asked about it, if anything.
    pub asks: Option<RecordedQuestion>,
    /// What is told.
    pub say: Rc<str>,
    /// Whether the learner guesses before the step plays.
    pub is_asking: bool,
    /// The wording of the question.
    pub ask: Rc<str>,
    /// The right answer, computed from the run.
    pub right: Rc<str>,
    /// The wrong answers to choose from.
    pub wrong_answers: Vec<RecordedAnswer>,
    /// The `value` of the chosen wrong answer.
    pub wrong: Rc<str>,
    /// The explanation for a learner who picks it.
    pub because: Rc<str>,
}

/// An entry in the editor's menu of wrong answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedAnswer {
    /// Identifies the entry.
    pub value: Rc<str>,
    /// What the learner will read.
    pub text: Rc<str>,
}

/// What can be asked about a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordedQuestion {
    /// How a write ends.
    Outcome,
    /// What a read returns.
    Values,
}

/// Lessons for an occasion.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LessonPath {
    /// The tour.
    FiveMinutes,
    /// What fills a lecture.
    OneLecture,
    /// All of them.
    #[default]
    Everything,
}

impl LessonPath {
    /// Every path, the shortest first.
    pub const ALL: [Self; 3] = [Self::FiveMinutes, Self::OneLecture, Self::Everything];
}

/// A lesson in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRow {
    /// The name by which links know it.
    pub name: Rc<str>,
    /// Its title.
    pub title: Rc<str>,
    /// The question that it answers.
    pub question: Rc<str>,
    /// How long it takes.
    pub minutes: u32,
    /// The titles of those that come before it.
    pub needs: Vec<Rc<str>>,
    /// How far this learner has come in it.
    pub progress: LessonProgress,
    /// Whether this is the lesson to take next on the path.
    pub is_next: bool,
}

/// How far a learner has come in a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LessonProgress {
    /// Not opened yet.
    #[default]
    New,
    /// Up to this step, from 1.
    Begun(u32),
    /// To its end.
    Done,
}

/// A lesson on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonScene {
    /// Its card.
    pub card: Rc<LessonCard>,
    /// What is lit now.
    pub light: Spotlight,
    /// How much time passes, while nothing new can be seen and time runs fast.
    pub passing: Option<Rc<str>>,
    /// The panels that this step needs.
    pub uses: Vec<LessonPanel>,
    /// The one that is open.
    pub panel: Option<LessonPanel>,
    /// Whether the timeline is unfolded.
    pub has_diagram: bool,
}

/// What is highlighted. Everything else stays as readable as before.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    /// Nodes, by number.
    pub nodes: Vec<u16>,
    /// Clients, by number.
    pub clients: Vec<u16>,
    /// Parts of the page.
    pub panels: Vec<LessonPanel>,
    /// The messages that led to an answer, in their order, while that is asked.
    pub story: Vec<StoryMessage>,
    /// The events of that story.
    pub events: Rc<[u32]>,
}

/// A message that led to an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoryMessage {
    /// From whom.
    pub from: End,
    /// To whom.
    pub to: End,
    /// What it was for.
    pub role: FlightRole,
}

impl Spotlight {
    /// Whether anything is lit.
    #[must_use]
    pub fn is_on(&self) -> bool {
        !(self.nodes.is_empty() && self.clients.is_empty() && self.panels.is_empty())
    }
}

/// A part of the page that a lesson can look at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LessonPanel {
    /// The cart and buttons of the client with this number.
    Client(u16),
    /// The key on the ring.
    Key,
    /// The messages on their way.
    Messages,
    /// N, R and W.
    Quorum,
    /// The request.
    Request,
    /// The versions of the key.
    Versions,
    /// Who holds the key.
    Replicas,
    /// The diagram of time.
    Diagram,
    /// The rules of the cluster.
    Rules,
    /// Partitions and links.
    Network,
}

impl LessonPanel {
    /// Returns true if it opens beside the stage.
    #[must_use]
    pub const fn is_card(self) -> bool {
        !matches!(self, Self::Key | Self::Diagram)
    }
}

/// The card of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonCard {
    /// The title of the lesson.
    pub title: Rc<str>,
    /// The step that it is at, from 1; behind the last one is the end.
    pub step: u32,
    /// How many there are.
    pub steps: u32,
    /// What is told.
    pub say: Option<Rc<str>>,
    /// What is asked, or asked for.
    pub asks: Option<Rc<str>>,
    /// What a receipt has answered here that no longer fits the lesson.
    pub outdated: Option<Rc<str>>,
    /// Whether what is for the speaker alone is shown.
    pub is_speaking: bool,
    /// For the speaker alone.
    pub note: Option<Rc<str>>,
    /// What a screen reader hears of it, once.
    pub heard: Rc<str>,
    /// What the learner can do here.
    pub part: LessonPart,
    /// What the button that leads on does.
    pub onward: Onward,
    /// Whether the learner has done what is asked, so that this button invites.
    pub is_ready: bool,
    /// Whether the learner is told to try first, and can go on all the same.
    pub is_nudged: bool,
}

impl LessonCard {
    /// The nodes that are part of the answer, while one is given by pressing nodes.
    #[must_use]
    pub fn chosen_nodes(&self) -> Option<Rc<[u16]>> {
        match &self.part {
            LessonPart::Asks(AnswerForm::Nodes(nodes)) => {
                let chosen = nodes.iter().filter(|choice| choice.is_chosen);
                Some(chosen.map(|choice| choice.node.id).collect())
            }
            _ => None,
        }
    }
}

/// What a learner can do at a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonPart {
    /// Read and watch.
    Tells {
        /// What is to be kept in mind. Its room is kept until it has happened.
        after: Option<Rc<str>>,
        /// Whether it has.
        is_over: bool,
    },
    /// Say what will happen.
    Asks(AnswerForm),
    /// Compare that with what has happened.
    Reveals(Reveal),
    /// Act with the ordinary controls.
    Acts(TaskCard),
    /// Find a way to a goal.
    Puzzles(PuzzleCard),
    /// Look back.
    Ends(LessonEnd),
    /// Read a receipt.
    Reviews(LessonReview),
}

/// What the button that leads on does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Onward {
    /// To the next step.
    Next,
    /// Plays what the step shows.
    Play,
    /// To the end of what is being played.
    SkipAhead,
    /// Plays what was asked about.
    Reveal,
    /// Does what the learner was to do.
    ShowMe,
    /// To the list of lessons.
    ToList,
}

/// How an answer is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerForm {
    /// One of these.
    Choice(Vec<AnswerOption>),
    /// Some of the nodes.
    Nodes(Vec<NodeChoice>),
    /// A counter for each of those that may count; 0 is no entry.
    Clock(Vec<ClockEntry>),
    /// A number.
    Number(Rc<str>),
}

/// An answer that can be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerOption {
    /// What it says.
    pub text: Rc<str>,
    /// Whether it is the one.
    pub is_chosen: bool,
    /// How many hands were raised for it, where the speaker counts them.
    pub hands: Option<u32>,
}

/// A node that can be part of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeChoice {
    /// Which.
    pub node: NodeName,
    /// Its color.
    pub color: NodeColor,
    /// Whether it is part of the answer.
    pub is_chosen: bool,
}

/// What was said, beside what has happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reveal {
    /// What the learner said, if anything.
    pub said: Option<Rc<str>>,
    /// What has happened; nothing while it is still being played.
    pub was: Option<Rc<str>>,
    /// Whether both are the same.
    pub is_same: bool,
    /// What stands behind the answer that was chosen. Its room is kept while it is being played.
    pub because: Option<Rc<str>>,
    /// What is to be kept in mind, likewise.
    pub after: Option<Rc<str>>,
    /// Whether the events that led to it are lit.
    pub is_asking_why: bool,
    /// The hands that were raised, an option each; none where nobody counted.
    pub hands: Vec<HandsRow>,
}

/// The hands that were raised for an option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandsRow {
    /// What it said.
    pub text: Rc<str>,
    /// How many.
    pub hands: u32,
    /// Of so many in all.
    pub of: u32,
    /// Whether it was so.
    pub was_so: bool,
}

/// What the learner is to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskCard {
    /// The hint, once it was asked for.
    pub hint: Option<Rc<str>>,
    /// Whether there is one to ask for.
    pub has_hint: bool,
    /// What is to be kept in mind, once it is done.
    pub after: Option<Rc<str>>,
    /// Whether it is done.
    pub is_done: bool,
    /// Whether the page did it, and not the learner.
    pub is_shown: bool,
    /// Whether the learner has acted, and it is not.
    pub is_missed: bool,
}

/// A puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PuzzleCard {
    /// Moves that were made.
    pub moves: u32,
    /// Moves that may be made.
    pub moves_most: u32,
    /// What may be done.
    pub allowed: Rc<str>,
    /// Whether messages are under way that can still change the answer.
    pub is_checking: bool,
    /// What still keeps the goal from being reached; nothing once it is, or while that is being checked.
    pub still: Vec<Rc<str>>,
    /// Whether the learner has reached the goal.
    pub is_solved: bool,
    /// Whether the page has shown a solution on this board.
    pub is_shown: bool,
    /// Hints that were asked for.
    pub hints: Vec<Rc<str>>,
    /// Whether there are further ones.
    pub has_more_hints: bool,
}

/// The end of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonEnd {
    /// Questions that it asks.
    pub questions: u32,
    /// Predictions that were made.
    pub predictions: u32,
    /// Those that were as it came.
    pub as_predicted: u32,
    /// Whether the learner has solved the puzzle, where there is one.
    pub is_solved: Option<bool>,
    /// The lesson that comes after it: its name and its title.
    pub next: Option<(Rc<str>, Rc<str>)>,
}

/// What a receipt holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonReview {
    /// All of it in numbers.
    pub total: LessonEnd,
    /// Each question of the lesson.
    pub rows: Vec<ReviewRow>,
}

/// A question of a lesson with its answer in a receipt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRow {
    /// The step that asks it, from 1.
    pub step: u32,
    /// The question.
    pub asks: Rc<str>,
    /// The answer, if there is one.
    pub said: Option<Rc<str>>,
    /// The right one.
    pub was: Rc<str>,
    /// Whether they are the same. `None` where the answer no longer fits the question, or is missing.
    pub is_right: Option<bool>,
}
