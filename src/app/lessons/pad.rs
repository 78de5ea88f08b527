//! Chooses the buttons of a puzzle or a task. The author's own attempts show which ones it needs.

use super::state::open::{OpenLesson, Part};
use crate::depiction::{Pad, PadButton, StageView};
use crate::lesson::{Act, NarratedStep};
use crate::scenario::Script;
use crate::scenario::format::MoveWord;
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sort::Sorted;
use std::rc::Rc;

/// The moves that need the simulator's full forms. If a lesson's part allows one, it shows those forms instead of its
/// simple buttons.
const FORM_MOVES: [MoveWord; 11] = [
    MoveWord::Add,
    MoveWord::Increment,
    MoveWord::Network,
    MoveWord::Link,
    MoveWord::Deliver,
    MoveWord::Drop,
    MoveWord::Hold,
    MoveWord::Release,
    MoveWord::Duplicate,
    MoveWord::Delay,
    MoveWord::Capacity,
];

impl OpenLesson {
    /// Chooses the pad: the buttons for the open puzzle or task. Returns `None` if this part of the lesson needs the
    /// simulator's full controls instead.
    pub(super) fn choose_pad(&self) -> Option<Pad> {
        let allowed = self.allowed_moves()?;
        let allows = |word| allowed.contains(&word);
        let needs_form =
            FORM_MOVES.into_iter().any(allows) || allows(MoveWord::Set) && self.rules().is_empty();
        if needs_form || !self.lesson.lists_shown() {
            return None;
        }
        let commands: Vec<Command> = match self.part() {
            Part::Puzzle(puzzle) => [&puzzle.solution]
                .into_iter()
                .chain(&puzzle.near_misses)
                .flat_map(Script::commands)
                .collect(),
            Part::Step(NarratedStep { act: Act::You(task), .. }) => task.show.commands(),
            Part::Step(_) | Part::End => return None,
        };
        let requests: Vec<&Invocation> = commands.iter().filter_map(Command::request).collect();
        let is_cut = |it: &Command| matches!(it, Command::Partition(sides) if sides.iter().all(|side| side.len() > 1));
        let mut pad = Pad {
            clients: requests.iter().map(|it| it.client.0).collect(),
            buttons: buttons(allowed, &requests),
            has_via: requests.iter().any(|it| it.via.is_some()),
            keys: requests.iter().map(|it| Rc::clone(&it.key)).collect(),
            names_key: self.lesson.view(self.at) == StageView::Repair,
            has_settings: allows(MoveWord::Set) || allows(MoveWord::Join),
            has_cut: commands.iter().any(is_cut),
        };
        if pad.clients.is_empty() && !pad.buttons.is_empty() {
            pad.clients.push(0);
        }
        pad.clients.order();
        pad.clients.dedup();
        pad.keys.order();
        pad.keys.dedup();
        if pad.keys.len() == 1 || pad.names_key {
            pad.keys.clear();
        }
        Some(pad)
    }
}

/// Returns true if the learner makes this move from a node's menu. Other moves use `pad`, the lesson's own buttons.
pub(super) fn is_in_menu(pad: &Pad, word: MoveWord) -> bool {
    match word {
        MoveWord::Put
        | MoveWord::Get
        | MoveWord::Delete
        | MoveWord::Merge
        | MoveWord::Remove
        | MoveWord::Set
        | MoveWord::Join => false,
        MoveWord::Partition | MoveWord::Heal => !pad.has_cut,
        _ => true,
    }
}

fn buttons(allowed: &[MoveWord], requests: &[&Invocation]) -> Vec<PadButton> {
    let is_used = |is_it: fn(&ClientOp) -> bool| requests.iter().any(|it| is_it(&it.operation));
    let all = [
        (PadButton::Put, allowed.contains(&MoveWord::Put)),
        (PadButton::PutIf, is_used(ClientOp::has_condition)),
        (PadButton::Get, allowed.contains(&MoveWord::Get)),
        (PadButton::SerialGet, is_used(|it| matches!(it, ClientOp::Get { is_serial: true, .. }))),
        (PadButton::Delete, allowed.contains(&MoveWord::Delete)),
        (PadButton::Remove, allowed.contains(&MoveWord::Remove)),
        (
            PadButton::Forget,
            is_used(|it| matches!(it, ClientOp::Put { context: WriteContext::Given(_), .. })),
        ),
        (PadButton::Merge, allowed.contains(&MoveWord::Merge)),
    ];
    all.into_iter().filter_map(|(button, is_needed)| is_needed.then_some(button)).collect()
}
