//! The lesson list, the lesson card and the lesson editor.

use super::{End, FlightRole, NodeColor, NodeName};
use std::rc::Rc;

/// The state of the lesson list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonList {
    /// The list of lessons is still loading.
    Coming,
    /// Loading failed with this message.
    Failed(Rc<str>),
    /// The list of lessons has loaded.
    There {
        /// The lessons, in order.
        rows: Rc<[LessonRow]>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRow {
    /// The name used in links.
    pub name: Rc<str>,
    /// The lesson's number in old links, such as `3a`. Empty if it has none. The page doesn't show it.
    pub number: Rc<str>,
    pub title: Rc<str>,
    pub question: Rc<str>,
    pub minutes: u32,
    /// The titles of its prerequisites.
    pub needs: Vec<Rc<str>>,
    pub progress: LessonProgress,
    /// Whether this is the lesson to take next on the path.
    pub is_next: bool,
    /// The title of the chapter that begins with this lesson.
    pub chapter: Option<Rc<str>>,
    /// The exam terms that the lesson teaches.
    pub(crate) terms: Vec<Rc<str>>,
    /// The lesson's closing sentence. `None` until the learner has finished it.
    pub(crate) point: Option<Rc<str>>,
    pub(crate) is_core: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LessonProgress {
    #[default]
    New,
    /// Reached this step (one-based).
    Begun(u32),
    Done,
}

/// The lesson in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonDepiction {
    pub card: Rc<LessonCard>,
    pub light: Spotlight,
    /// A caption that says how much time is being skipped, while fast-forwarding.
    pub passing: Option<Rc<str>>,
    /// The panels that this step needs.
    pub uses: Vec<LessonPanel>,
    /// The open panel.
    pub panel: Option<LessonPanel>,
    /// Whether the timeline is expanded.
    pub has_diagram: bool,
    /// The few buttons that a puzzle or a task needs. They're shown instead of the panels.
    pub(crate) pad: Option<Rc<super::Pad>>,
    /// Whether any step of the lesson shows N, R, W or another setting in a line above the cluster's picture. If so, the
    /// other steps leave room for that line.
    pub(crate) has_counts: bool,
}

/// The highlighted elements. The rest of the page isn't dimmed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Spotlight {
    pub nodes: Vec<u16>,
    pub clients: Vec<u16>,
    pub panels: Vec<LessonPanel>,
    /// The numbered causes in the open **Why?** explanation.
    pub causes: Vec<super::Cause>,
    /// The messages in the open **Why?** explanation that never arrived.
    pub story: Vec<StoryMessage>,
    /// The open explanation's trace events.
    pub events: Rc<[u32]>,
}

/// A message that led to the result that **Why?** explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoryMessage {
    pub from: End,
    pub to: End,
    pub role: FlightRole,
}

/// A part of the page that a lesson can highlight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LessonPanel {
    /// This client's cart and buttons.
    Client(u16),
    /// The key on the ring.
    Key,
    Messages,
    /// N, R and W.
    Quorum,
    Request,
    Replicas,
    /// The timeline.
    Diagram,
    /// The cluster's settings.
    Rules,
    /// Partitions and links.
    Network,
}

impl LessonPanel {
    /// Returns true if this is a side panel.
    pub const fn is_card(self) -> bool {
        !matches!(self, Self::Key | Self::Diagram)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonCard {
    pub title: Rc<str>,
    /// The current step (one-based). The summary comes after the last step.
    pub step: u32,
    pub steps: u32,
    /// The narration.
    pub say: Option<Rc<str>>,
    /// The question or task.
    pub asks: Option<Rc<str>>,
    /// A note about an answer in a receipt that no longer matches this step.
    pub outdated: Option<Rc<str>>,
    /// Whether speaker notes are shown.
    pub is_speaking: bool,
    /// The speaker note.
    pub note: Option<Rc<str>>,
    /// Text announced once to screen readers.
    pub heard: Rc<str>,
    pub part: LessonPart,
    pub onward: Onward,
    /// Whether the learner has completed the step, which highlights the main button.
    pub is_ready: bool,
    /// Whether the page prompts the learner to try the step before going on. They can still skip it.
    pub is_nudged: bool,
    /// Set if the lesson is a practice question.
    pub practice: Option<super::PracticeCard>,
    pub(crate) invitation: Option<Invitation>,
    /// The lesson's sentence about the message that decides the step's result. Set only while playback is paused at that
    /// message.
    pub(crate) held: Option<Rc<str>>,
    /// The titles of this lesson's parts, from the first to the furthest that the learner has reached.
    pub(crate) seen: Vec<Rc<str>>,
    pub(crate) may_skip: bool,
    /// The name and title of the lesson that this step links to.
    pub(crate) see: Option<(Rc<str>, Rc<str>)>,
    /// The lines of text that go with the summary picture at the end of a course.
    pub(crate) recap: Vec<Rc<str>>,
}

/// A sentence and a button that ask the learner to start a lesson step's script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Invitation {
    pub sentence: Rc<str>,
    pub button: Rc<str>,
    /// The node whose power button also starts the script, if any.
    pub node: Option<u16>,
}

impl LessonCard {
    /// Returns the selected nodes, if the question is answered by picking nodes.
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

/// What the learner does in one step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonPart {
    /// Read and watch.
    Tells {
        /// The sentence that sums up what the step showed. Space for it is reserved while the step plays.
        after: Option<Rc<str>>,
        /// Whether the step has finished playing.
        is_over: bool,
    },
    /// Make a prediction.
    Asks(AnswerForm),
    /// Compare the prediction with the result.
    Reveals(Reveal),
    /// Complete a task with the normal controls.
    Acts(TaskCard),
    /// Solve a puzzle.
    Puzzles(PuzzleCard),
    /// Read the summary.
    Ends(LessonEnd),
    /// Read a receipt, which holds a learner's saved answers.
    Reviews(LessonReview),
}

/// The action of the lesson's main button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Onward {
    Next,
    /// Plays the step's script, or the puzzle's test.
    Play,
    /// Jumps to the end of the playback.
    SkipAhead,
    /// Plays the step to reveal the answer.
    Reveal,
    /// Performs the task for the learner.
    ShowMe,
    /// Leaves the lesson for the next one, or else for the list.
    ToList,
    /// Continues playback that has stopped midway.
    PlayOn,
}

/// The input for answering a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerForm {
    Choice(Vec<AnswerOption>),
    Nodes(Vec<NodeChoice>),
    /// One counter per possible actor. Zero means no entry.
    Clock(Vec<CounterField>),
    Number(Rc<str>),
}

/// The field for one counter of a vector clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CounterField {
    pub actor: Rc<str>,
    /// Set if the actor is a node.
    pub color: Option<NodeColor>,
    /// The field's text, which may not be a number.
    pub typed: Rc<str>,
}

/// A multiple-choice option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerOption {
    pub text: Rc<str>,
    pub is_chosen: bool,
    /// Audience votes, if the speaker is taking a poll.
    pub hands: Option<u32>,
}

/// A node that can be part of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeChoice {
    pub node: NodeName,
    pub color: NodeColor,
    pub is_chosen: bool,
}

/// A prediction and the actual result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reveal {
    /// The learner's prediction, if any.
    pub said: Option<Rc<str>>,
    /// The result. `None` while the step plays.
    pub was: Option<Rc<str>>,
    pub is_same: bool,
    /// Feedback on the chosen answer. Its space is reserved while the step plays.
    pub because: Option<Rc<str>>,
    /// The sentence that sums up what the step showed. Space for it is reserved while the step plays.
    pub after: Option<Rc<str>>,
    /// Whether **Why?** can explain the result.
    pub has_why: bool,
    /// Whether the events that led to the result are highlighted.
    pub is_asking_why: bool,
    /// Audience votes per option. Empty if none were counted.
    pub hands: Vec<HandsRow>,
}

/// The audience's votes for one option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandsRow {
    pub text: Rc<str>,
    pub hands: u32,
    /// Total votes across all options.
    pub of: u32,
    /// Whether this option was correct.
    pub was_so: bool,
}

/// A task for the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskCard {
    /// The hint, once requested.
    pub hint: Option<Rc<str>>,
    pub has_hint: bool,
    /// The takeaway, shown when the task is done.
    pub after: Option<Rc<str>>,
    pub is_done: bool,
    /// Whether the page performed the task for the learner.
    pub is_shown: bool,
    /// Whether the learner tried the task but didn't complete it.
    pub is_missed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PuzzleCard {
    pub moves: u32,
    /// The move limit.
    pub moves_most: u32,
    /// A description of the allowed moves.
    pub allowed: Rc<str>,
    /// A description of the allowed moves that are available only in menus. The page shows it instead of `allowed` if the
    /// puzzle has a pad of buttons for the other moves.
    pub(crate) in_menu: Option<Rc<str>>,
    /// Whether the result still depends on messages in flight, or on a test.
    pub is_checking: bool,
    /// Unmet goals. Empty when solved or while checking.
    pub still: Vec<Rc<str>>,
    /// How many of the puzzle's goals are met, counting up to the first unmet one. The total is `goals`, which only
    /// includes goals that have a text.
    pub(crate) met: usize,
    pub(crate) goals: usize,
    /// The title of the puzzle's test that's on screen, if any.
    pub(crate) test: Option<Rc<str>>,
    pub is_solved: bool,
    /// The takeaway: what the learner has shown by solving the puzzle.
    pub after: Option<Rc<str>>,
    /// Whether the solution was shown in this attempt.
    pub is_shown: bool,
    /// The hints requested so far.
    pub hints: Vec<Rc<str>>,
    pub has_more_hints: bool,
    /// The index of the hint that the learner has asked for since their last move.
    pub(crate) fresh_hint: Option<usize>,
}

/// The summary at the end of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonEnd {
    pub questions: u32,
    pub predictions: u32,
    /// The number of correct predictions.
    pub as_predicted: u32,
    /// Whether the puzzle was solved. `None` if the lesson has no puzzle.
    pub is_solved: Option<bool>,
    /// The next lesson's name and title.
    pub next: Option<(Rc<str>, Rc<str>)>,
    /// The problem that the next lesson solves.
    pub(crate) next_problem: Option<Rc<str>>,
    /// The name and title of a follow-up lesson, which solves the problem shown in this one.
    pub(crate) cure: Option<(Rc<str>, Rc<str>)>,
}

/// The contents of a receipt, which holds a learner's saved answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonReview {
    pub total: LessonEnd,
    /// One row per question.
    pub rows: Vec<ReviewRow>,
}

/// One question with the learner's answer, taken from a receipt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRow {
    /// The question's step, counted from 1.
    pub step: u32,
    /// The question.
    pub asks: Rc<str>,
    /// The learner's answer, if any.
    pub said: Option<Rc<str>>,
    /// The correct answer.
    pub was: Rc<str>,
    /// Whether the answer was right. `None` if it's missing or no longer matches the question.
    pub is_right: Option<bool>,
}
