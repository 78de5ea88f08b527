//! Chooses the buttons of a puzzle or a task. The author's own attempts show which ones it needs.

use super::state::open::{OpenLesson, Part};
use crate::app::mode::Mode;
use crate::app::state::editor::Editor;
use crate::dynamo::ids::{Endpoint, NodeId};
use crate::dynamo::value::Value;
use crate::lesson::{Act, NarratedStep};
use crate::scenario::Script;
use crate::scenario::format::MoveWord;
use crate::scene::conditions::seat_number;
use crate::scene::{Pad, PadButton, StageView};
use crate::sim::command::{ClientOp, Command, Invocation, WriteContext};
use crate::sim::history::History;
use crate::sim::world::{Health, World};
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

/// Extra items that make a cart differ from earlier ones. They're short words that no built-in puzzle uses.
const SPARE_ITEMS: [&str; 8] = ["rice", "figs", "ham", "oil", "nuts", "salt", "peas", "corn"];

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

impl Mode {
    fn pad(&self) -> Option<&Pad> {
        self.lesson()?.pad.as_deref()
    }

    /// Gives each client a coordinator that it can reach. Does nothing unless the lesson's buttons let the learner choose
    /// coordinators.
    pub(super) fn prepare_coordinators(&self, editor: &mut Editor, world: &World, view: StageView) {
        if !self.pad().is_some_and(|pad| pad.has_via) {
            return;
        }
        for client in world.clients() {
            let running = world.hosts().iter().filter(|host| host.health == Health::Up);
            let is_near = |node: &NodeId| {
                !world.faults().blocks(Endpoint::Client(client.id), Endpoint::Node(*node))
            };
            // Siblings through one node have clocks with gaps, which no lesson teaches.
            let has_clocks = view == StageView::Versions && !world.cluster().policy.has_leaders();
            let skipped = if has_clocks { usize::from(client.id.0) } else { 0 };
            let node = running.map(|host| host.node.id()).filter(is_near).take(skipped + 1).last();
            editor.choose_coordinator(client.id.0, node.map(|it| it.0), world);
        }
    }

    /// Changes the cart that the client is about to put, if an equal cart was written before. Two equal carts would look
    /// like one version. The learner can't change the cart, because the lesson's buttons include no field for items.
    pub(in crate::app) fn vary_cart(&self, client: u16, editor: &mut Editor, history: &History) {
        let Some(open) = self.lesson().filter(|open| open.pad.is_some()) else { return };
        let solution = open.script().map(|it| it.commands()).unwrap_or_default();
        let written: Vec<&Value> = history
            .done()
            .iter()
            .filter_map(|logged| match &*logged.command {
                Command::Invoke(Invocation {
                    operation: ClientOp::Put { value, condition: None, .. },
                    ..
                }) => Some(value),
                Command::Seed(seed) => Some(&seed.value),
                _ => None,
            })
            .collect();
        let Some(draft) = editor.draft_mut(client) else { return };
        let is_repeated = written.contains(&&Value::cart(draft.items.iter().map(AsRef::as_ref)));
        let is_unused =
            |spare: &&str| written.iter().flat_map(|it| it.items()).all(|item| **item != **spare);
        if !is_repeated || seat_number(&draft.key).is_some() {
            return;
        }
        let mut own =
            solution.iter().filter_map(Command::request).filter(|it| it.client.0 == client);
        // The solution's cart mustn't drop an item that the client has read since.
        let planned = own.find_map(|request| match &request.operation {
            ClientOp::Put { value: value @ Value::Cart(items), condition: None, .. }
                if !written.contains(&value) && draft.items.iter().all(|it| items.contains(it)) =>
            {
                Some(items)
            }
            _ => None,
        });
        if let Some(items) = planned {
            draft.items = items.to_vec();
        } else if let Some(spare) = SPARE_ITEMS.into_iter().find(is_unused) {
            draft.items.truncate(2);
            draft.items.push(spare.into());
        }
    }
}
