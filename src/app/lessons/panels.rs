//! Chooses the panels for a lesson step. Most steps need none, and only one is open at a time.

use super::state::open::{OpenLesson, Part};
use crate::depiction::LessonPanel;
use crate::dynamo::policy::Policy;
use crate::lesson::{Act, LessonRun, Look, NarratedStep, move_of};
use crate::scenario::format::MoveWord;
use crate::sim::command::Command;
use crate::sim::world::World;
use crate::sort::Sorted;

impl OpenLesson {
    /// Finds the panels that the current part of the lesson needs, and opens one of them. To see which controls are needed,
    /// it plays the lesson's solution on `trial`, a disposable copy of the run.
    pub(super) fn choose_panels(&mut self, mut trial: LessonRun) {
        let world = std::rc::Rc::clone(trial.history.world());
        let looks = |step: &NarratedStep| -> Vec<LessonPanel> {
            step.look.iter().copied().filter_map(panel).collect()
        };
        let before = trial.history.done().len();
        // The author's own solution shows which controls a learner needs.
        let (solution, allowed, looked_at) = match self.part() {
            Part::Step(step @ NarratedStep { act: Act::You(task), .. }) => {
                (Some(&task.show), &[][..], looks(step))
            }
            Part::Step(step) => (None, &[][..], looks(step)),
            Part::Puzzle(puzzle) => (Some(&puzzle.solution), &puzzle.allow[..], Vec::new()),
            Part::End => (None, &[][..], Vec::new()),
        };
        if let Some(solution) = solution {
            trial.play(&self.lesson, solution);
        }
        let commands = trial.history.done()[before..].iter().map(|logged| &logged.command);
        let needed = commands.flat_map(|command| controls_of_command(command, &world));
        let allowed = allowed.iter().flat_map(|word| controls(*word, &world));
        self.panels = needed.chain(allowed).chain(looked_at).collect();
        self.has_diagram = self.panels.contains(&LessonPanel::Diagram);
        // The rules that a puzzle names are on the quorum's card.
        let has_all_rules = self.rules().is_empty();
        self.panels
            .retain(|panel| panel.is_card() && (has_all_rules || *panel != LessonPanel::Rules));
        // Prefer a client panel if the learner has to send requests.
        let client = self.panels.iter().find(|panel| matches!(panel, LessonPanel::Client(_)));
        self.panel = client.or(self.panels.first()).copied();
        // Custom puzzles may also need the Rules panel and the wait buttons for these moves.
        let has_skew =
            matches!(self.part(), Part::Puzzle(puzzle) if puzzle.allow.contains(&MoveWord::Skew));
        if self.name.is_empty()
            && has_all_rules
            && (has_skew || self.panels.contains(&LessonPanel::Network))
        {
            self.panels.extend([LessonPanel::Rules, LessonPanel::Network]);
        }
        self.panels.order();
        self.panels.dedup();
    }
}

fn controls_of_command(command: &Command, world: &World) -> Vec<LessonPanel> {
    let now = &world.cluster().policy;
    let is_rule = |new: &Policy| {
        *now != Policy { quorum: now.quorum, quorum_mode: now.quorum_mode, ..new.clone() }
    };
    match command {
        Command::Invoke(invocation) => vec![LessonPanel::Client(invocation.client.0)],
        Command::Set(policy) if is_rule(policy) => vec![LessonPanel::Rules, LessonPanel::Quorum],
        _ => move_of(command).map(|word| controls(word, world)).unwrap_or_default(),
    }
}

/// Returns the panels that a learner needs for a kind of move. Returns none for actions on a node, which are in the node's
/// menu.
fn controls(word: MoveWord, world: &World) -> Vec<LessonPanel> {
    use MoveWord as Move;
    match word {
        Move::Put
        | Move::Get
        | Move::Delete
        | Move::Merge
        | Move::Skew
        | Move::Add
        | Move::Remove
        | Move::Increment => {
            world.clients().iter().map(|client| LessonPanel::Client(client.id.0)).collect()
        }
        Move::Set | Move::Join => vec![LessonPanel::Quorum],
        Move::Partition | Move::Heal | Move::Network | Move::Link => vec![LessonPanel::Network],
        Move::Deliver | Move::Drop | Move::Hold | Move::Release | Move::Duplicate | Move::Delay => {
            vec![LessonPanel::Messages]
        }
        _ => Vec::new(),
    }
}

/// Returns the panel that shows what a lesson step's `look` points at, or `None` if no panel is needed.
pub(super) fn panel(look: Look) -> Option<LessonPanel> {
    match look {
        Look::Key => Some(LessonPanel::Key),
        Look::Quorum => Some(LessonPanel::Quorum),
        Look::Request => Some(LessonPanel::Request),
        Look::Replicas => Some(LessonPanel::Replicas),
        Look::Diagram => Some(LessonPanel::Diagram),
        Look::Versions | Look::Node(_) | Look::Client(_) | Look::Messages(_) => None,
    }
}
