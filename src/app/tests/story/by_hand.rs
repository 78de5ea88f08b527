//! Random edits, checked against the same steps entered in a new workbench.

use super::{carts, edit, page, requests, rows, set_up, with_nodes};
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, MergeChoice, Model, Msg, PutAnswer, TimeMsg,
    UpdateMsg, WaitMsg, update,
};
use crate::dynamo::message::Outcome;
use crate::dynamo::policy::{Knob, KnobValue, PRESETS};
use crate::effort;
use crate::scenario;
use crate::scene::{ValueKind, written_in};
use crate::sim::history::History;
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::story::Direction;
use crate::time::SimDuration;

const NODES: u16 = 5;
const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Request {
    /// Holds the number to put, or of the item to add.
    Put(u32),
    Get,
    Delete,
    Merge,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Act {
    Ask { client: u16, via: u16, request: Request },
    Kill(u16),
    Restart(u16),
    Wipe(u16),
    CutOff(u16),
    Heal,
    Wait(u64),
}

struct Dice(Stream);

impl Dice {
    fn below(&mut self, count: usize) -> usize {
        self.0.below(count as u64) as usize
    }

    fn node(&mut self) -> u16 {
        self.below(NODES.into()) as u16
    }

    fn act(&mut self) -> Act {
        let (client, via) = (self.below(2) as u16, self.node());
        let request = match self.below(20) {
            0..6 => Request::Put(self.0.next_u32()),
            6..11 => Request::Get,
            11 => Request::Delete,
            12 => Request::Merge,
            13 | 14 => return Act::Kill(via),
            15 => return Act::Restart(via),
            16 => return Act::Wipe(via),
            17 => return Act::CutOff(via),
            18 => return Act::Heal,
            _ => return Act::Wait([1, 60][self.below(2)]),
        };
        Act::Ask { client, via, request }
    }
}

/// A single leader's clients pick their nodes themselves.
fn has_via(model: &Model) -> bool {
    model.header.preset != "mysql"
}

fn ask(model: &mut Model, client: u16, via: u16, request: Request) {
    let via = Some(via).filter(|_| has_via(model));
    let has_siblings = model.scene().clients[usize::from(client)].siblings.len() > 1;
    let typed = |number: u32| match model.values() {
        ValueKind::Numbers => UpdateMsg::TypeItem(number.to_string()).into(),
        ValueKind::Carts => ClientMsg::AddItem(number.to_string()),
    };
    let messages = match request {
        Request::Put(number) => {
            vec![typed(number), ClientMsg::PutOrAsk, ClientMsg::AnswerPut(PutAnswer::Merge)]
        }
        Request::Get => vec![ClientMsg::Get],
        Request::Delete => vec![ClientMsg::Delete],
        Request::Merge => {
            Vec::from_iter(has_siblings.then_some(ClientMsg::Merge(MergeChoice::Union)))
        }
    };
    for msg in [ClientMsg::ChooseCoordinator(via)].into_iter().chain(messages) {
        update(model, Msg::Client(client, msg));
    }
}

/// Returns true if the act was possible.
fn enter(model: &mut Model, act: Act) -> bool {
    let before = model.history.commands().len();
    match act {
        Act::Ask { client, via, request } => ask(model, client, via, request),
        Act::Kill(node) => _ = update(model, ClusterMsg::Crash(node)),
        Act::Restart(node) => _ = update(model, ClusterMsg::Restart(node)),
        Act::Wipe(node) => _ = update(model, ClusterMsg::Wipe(node)),
        Act::CutOff(node) => _ = update(model, ClusterMsg::CutOff(vec![node])),
        Act::Heal => _ = update(model, ClusterMsg::HealPartitions),
        Act::Wait(seconds) => _ = update(model, Msg::Wait(WaitMsg(SimDuration::from_s(seconds)))),
    }
    let was_possible = model.history.commands().len() > before;
    if was_possible {
        update(model, TimeMsg::JumpToEnd);
    }
    was_possible
}

/// Opens a workbench whose clients have empty carts.
fn empty(link: &str) -> Model {
    let mut model = page(link);
    for (client, item) in [(0, "milk"), (1, "bread")] {
        update(&mut model, Msg::Client(client, ClientMsg::RemoveItem(item.to_owned())));
    }
    model
}

type Reply = (u16, Option<Outcome>, Vec<Vec<String>>);

fn replies(model: &Model) -> Vec<Reply> {
    let reply = |it: crate::sim::ledger::OpRecord| {
        let items = |value| {
            let mut items =
                Vec::from_iter(crate::text::log::value(value).split(", ").map(str::to_owned));
            items.sort();
            items
        };
        let mut values = Vec::from_iter(it.record.iter().flat_map(|it| it.values()).map(items));
        values.sort();
        (it.client.0, it.outcome, values)
    };
    requests(model).into_iter().map(reply).collect()
}

fn by_hand(edited: &Model, acts: &[Act]) -> Vec<Reply> {
    let blank = scenario::save(edited.header.scenario(), &History::new(&edited.header.setup));
    let mut model = empty(&blank);
    model.begin_with_values(edited.values());
    acts.iter().for_each(|act| _ = enter(&mut model, *act));
    replies(&model)
}

fn change_setup(model: &mut Model, dice: &mut Dice) {
    let msg: Msg = match dice.below(5) {
        0 if model.system().has_log => with_nodes("5").into(),
        0 => FileMsg::ChoosePreset(["dynamo", "riak", "cassandra"][dice.below(3)]).into(),
        1 => ClusterMsg::SetSloppy(dice.below(2) == 0).into(),
        2 => ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(dice.below(2) == 0)).into(),
        _ => ClusterMsg::SetQuorum { n: 3, r: 1 + dice.below(3) as u8, w: 1 + dice.below(3) as u8 }
            .into(),
    };
    set_up(model, msg);
}

/// Makes the same edit on the page and in the list of acts.
fn edit_both(model: &mut Model, acts: &mut Vec<Act>, dice: &mut Dice) {
    let (at, node) = (dice.below(acts.len()), dice.node());
    let choice = RowEdit::ChooseNode(NAMES[usize::from(node)].into());
    match (dice.below(6), &mut acts[at]) {
        (0, _) => {
            acts.remove(at);
            edit(model, at, RowEdit::Remove);
        }
        (1, _) if at > 0 => {
            acts.swap(at - 1, at);
            edit(model, at, RowEdit::Move(Direction::Earlier));
        }
        (2, Act::Kill(own) | Act::Restart(own) | Act::Wipe(own)) => {
            *own = node;
            edit(model, at, choice);
        }
        (2, Act::Ask { via, .. }) if has_via(model) => {
            *via = node;
            edit(model, at, choice);
        }
        (2 | 3, Act::Wait(seconds)) => {
            *seconds += 30;
            edit(model, at, RowEdit::ChooseLength(SimDuration::from_s(*seconds)));
        }
        (3, Act::Ask { request: Request::Put(number), .. })
            if model.values() == ValueKind::Numbers =>
        {
            *number = dice.0.next_u32();
            edit(model, at, RowEdit::TypeValue(number.to_string()));
        }
        (3 | 4, _)
            if at + 1 < model.history.commands().len() && super::skipped(model).is_empty() =>
        {
            let (id, act) = (rows(model)[at].id, dice.act());
            update(model, StoryMsg::AddAfter(id));
            // Before its first request, a client shows the cart that it will put.
            if let Act::Ask { client, request: Request::Put(_), .. } = act {
                let draft = model.drafts()[usize::from(client)].clone();
                let is_written = |item| {
                    written_in(model.history.done(), &draft.key).any(|it| it.items().contains(item))
                };
                for item in Vec::from_iter(draft.items.iter().filter(|it| !is_written(it))) {
                    update(model, Msg::Client(client, ClientMsg::RemoveItem(item.to_string())));
                }
            }
            let branch = model.history.current();
            enter(model, act);
            if model.history.current() != branch {
                acts.insert(at + 1, act);
            }
        }
        _ => change_setup(model, dice),
    }
}

/// Returns how many edits changed the run, or else the first whose results differ from those by hand.
fn check(preset: &str, seed: u64, skips_a_step: bool) -> Result<usize, String> {
    let mut dice = Dice(Stream::new(seed, StreamPurpose::Link(0, 0)));
    let values = ["carts", "numbers"][dice.below(2)];
    let mut model = empty(&format!("preset={preset}&nodes={NODES}&values={values}"));
    let (mut acts, mut changes) = (Vec::new(), 0);
    while acts.len() < 9 {
        acts.extend(Some(dice.act()).filter(|act| enter(&mut model, *act)));
    }
    if skips_a_step
        && let Some(at) = acts
            .iter()
            .position(|it| matches!(it, Act::Kill(_) | Act::Ask { request: Request::Put(_), .. }))
    {
        edit(&mut model, at, RowEdit::Remove);
        return Some(0)
            .filter(|_| replies(&model) == by_hand(&model, &acts))
            .ok_or_else(String::new);
    }
    for round in 0..4 {
        update(&mut model, TimeMsg::JumpToEnd);
        let state = |it: &Model| (it.history.fingerprint_when_over(), carts(it), it.header.preset);
        let (branch, before) = (model.history.current(), state(&model));
        let mut edited = acts.clone();
        edit_both(&mut model, &mut edited, &mut dice);
        let place = format!("{preset}, seed {seed}, edit {round}: {acts:?} to {edited:?}");
        if model.history.current() == branch {
            continue;
        }
        (acts, changes) = (edited, changes + 1);
        model.seek_to_edge();
        model.follow_story();
        let (own, other) = (replies(&model), by_hand(&model, &acts));
        if own != other {
            return Err(format!("{place}\n{own:?}\n{other:?}\n{}", model.saved_run()));
        }
        let after = state(&model);
        assert_eq!(page(&model.link()).history.fingerprint(), after.0, "{place}");
        update(&mut model, BranchMsg::Undo);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(state(&model), before, "{place}");
        update(&mut model, BranchMsg::Redo);
        assert_eq!(state(&model), after, "{place}");
    }
    Ok(changes)
}

#[test]
fn an_edited_story_ends_as_its_steps_do_by_hand() {
    let seeds = effort::small_or(4, 40);
    for preset in &PRESETS {
        let checked = (0..seeds)
            .map(|seed| check(preset.name, seed, false).unwrap_or_else(|it| panic!("{it}")));
        let changes: usize = checked.sum();
        assert!(changes as u64 >= 2 * seeds, "{}: only {changes} edits", preset.name);
    }
}

#[test]
fn the_check_fails_for_a_skipped_step() {
    for preset in &PRESETS {
        assert!((0..3).any(|seed| check(preset.name, seed, true).is_err()), "{}", preset.name);
    }
}
