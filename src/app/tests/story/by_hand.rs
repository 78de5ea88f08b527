//! Random edits, checked against the same steps entered in a new workbench, and against the saved story.

use super::acts::{Act, Dice, NAMES, Request, by_hand, empty, enter, has_via, replies};
use super::saved::{listed, reopened};
use super::{carts, edit, rows, set_up, with_nodes, workbench};
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::depiction::{Route, ValueKind, written_in};
use crate::dynamo::policy::{Knob, KnobValue, PRESETS};
use crate::effort;
use crate::notation::{self, Ending};
use crate::sim::random::{Stream, StreamPurpose};
use crate::sim::story::PlayedRun;
use crate::sim::story::{Direction, Timing};
use crate::time::SimDuration;
use std::collections::BTreeSet;
use strum::VariantArray;

type Acts = Vec<(Act, Timing)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
enum Kind {
    Removal,
    Move,
    Node,
    Value,
    Length,
    Timing,
    Sides,
    Insertion,
    StoredCarts,
    System,
    Rule,
    Network,
    Nodes,
}

fn change_setup(model: &mut Model, kind: Kind, dice: &mut Dice) {
    let msg: Msg = match (kind, dice.below(4)) {
        (Kind::System, _) if model.system().has_log => return,
        (Kind::System, at) => FileMsg::ChoosePreset(["dynamo", "riak", "cassandra"][at % 3]).into(),
        (Kind::Nodes, more) => with_nodes(&(NAMES.len() + more % 3).to_string()).into(),
        (Kind::Network, longest) => {
            let text = format!("{} ms", 20 + longest);
            ClusterMsg::TypeLatency { route: Route::Nodes, place: 1, text }.into()
        }
        (_, 0) => ClusterMsg::SetSloppy(dice.below(2) == 0).into(),
        (_, 1) => {
            ClusterMsg::SetKnob(Knob::HintedHandoff, KnobValue::Flag(dice.below(2) == 0)).into()
        }
        _ => ClusterMsg::SetQuorum { n: 3, r: 1 + dice.below(3) as u8, w: 1 + dice.below(3) as u8 }
            .into(),
    };
    set_up(model, msg);
}

fn insert(model: &mut Model, acts: &mut Acts, at: usize, act: Act) {
    update(model, StoryMsg::AddAfter(rows(model)[at].id));
    // Before its first request, a client shows the cart that it will put.
    if let Act::Ask { client, request: Request::Put(_), .. } = act {
        let draft = model.drafts()[usize::from(client)].clone();
        let is_written = |item| {
            written_in(model.history().done(), &draft.key).any(|it| it.items().contains(item))
        };
        for item in Vec::from_iter(draft.items.iter().filter(|it| !is_written(it))) {
            update(model, Msg::Client(client, ClientMsg::RemoveItem(item.to_string())));
        }
    }
    let branch = model.history().current();
    enter(model, act);
    if model.history().current() != branch {
        acts.insert(at + 1, (act, Timing::WhenQuiet));
    }
}

/// Makes the same edit to the step at index `at`, both on the page and in `acts`. Returns `None` if this kind of edit
/// doesn't apply to that step.
fn edit_step(
    model: &mut Model,
    acts: &mut Acts,
    (kind, at): (Kind, usize),
    dice: &mut Dice,
) -> Option<()> {
    let node = dice.node();
    let name = NAMES[usize::from(node)];
    let is_plain =
        acts.iter().all(|it| it.1 == Timing::WhenQuiet) && super::skipped(model).is_empty();
    let can_insert = is_plain && at + 1 < acts.len();
    let (act, timing) = &mut acts[at];
    let row_edit = match (kind, act) {
        (Kind::Removal, _) => {
            acts.remove(at);
            RowEdit::Remove
        }
        (Kind::Move, _) if at > 0 => {
            acts.swap(at - 1, at);
            RowEdit::Move(Direction::Earlier)
        }
        (Kind::Node, Act::Kill(own) | Act::Restart(own) | Act::Wipe(own)) => {
            *own = node;
            RowEdit::ChooseNode(name.into())
        }
        (Kind::Node, Act::Ask { via, .. }) if has_via(model) => {
            *via = node;
            RowEdit::ChooseNode(name.into())
        }
        (Kind::Length, Act::Wait(seconds)) => {
            *seconds += 30;
            RowEdit::ChooseLength(SimDuration::from_s(*seconds))
        }
        (Kind::Value, Act::Ask { request: Request::Put(number), .. })
            if model.values() == ValueKind::Numbers =>
        {
            *number = dice.0.next_u32();
            RowEdit::TypeValue(number.to_string())
        }
        (Kind::Timing, Act::Ask { .. } | Act::Kill(_)) if at > 0 => {
            let delay = SimDuration::from_ms(1 + dice.below(30) as u64);
            *timing = [Timing::RightAfter, Timing::During(delay)][dice.below(2)];
            RowEdit::Retime(*timing)
        }
        (Kind::Sides, Act::Split(far)) if (1..=2).contains(&(*far ^ 1 << node).count_ones()) => {
            *far ^= 1 << node;
            RowEdit::MoveAcross(name.into())
        }
        (Kind::Insertion | Kind::StoredCarts, previous) if can_insert => {
            let act = if kind == Kind::Insertion {
                dice.act_after(Some(*previous))
            } else {
                Act::StoreCarts
            };
            insert(model, acts, at, act);
            return Some(());
        }
        _ => return None,
    };
    edit(model, at, row_edit);
    Some(())
}

/// Makes an edit of this `kind` both on the page and in `acts`, the test's own list of steps. The search starts at a random
/// step, and edits the first one that allows it.
fn edit_both(model: &mut Model, acts: &mut Acts, kind: Kind, dice: &mut Dice) {
    if kind >= Kind::System {
        return change_setup(model, kind, dice);
    }
    let (first, count) = (dice.below(acts.len()), acts.len());
    (0..count).find_map(|offset| edit_step(model, acts, (kind, (first + offset) % count), dice));
}

fn random_story(preset: &str, dice: &mut Dice) -> (Model, Acts) {
    let values = ["carts", "numbers"][dice.below(2)];
    let mut model = empty(&format!("preset={preset}&nodes={}&values={values}", NAMES.len()));
    let mut acts = Acts::new();
    while acts.len() < 9 {
        let act = dice.act_after(acts.last().map(|it| it.0));
        acts.extend(enter(&mut model, act).then_some((act, Timing::WhenQuiet)));
    }
    (model, acts)
}

/// Makes random edits to a random list of steps, and checks the run after each. Returns the kinds of the edits that changed
/// the run.
fn check(preset: &str, seed: u64) -> Vec<Kind> {
    let mut dice = Dice(Stream::new(seed, StreamPurpose::Link(0, 0)));
    let (mut model, mut acts) = random_story(preset, &mut dice);
    let (saved_at, mut copies, mut reached) = (dice.below(ROUNDS), Vec::new(), Vec::new());
    for round in 0..ROUNDS {
        update(&mut model, TimeMsg::JumpToEnd);
        let place = format!("{preset}, seed {seed}, edit {round}: {acts:?}");
        if round == saved_at {
            copies = reopened(&model).into();
        }
        let state =
            |it: &Model| (it.history().fingerprint_when_over(), carts(it), it.header().preset);
        let (branch, before) = (model.history().current(), state(&model));
        let kind = Kind::VARIANTS[dice.below(Kind::VARIANTS.len())];
        for copy in &mut copies {
            update(copy, TimeMsg::JumpToEnd);
            assert_eq!(listed(copy), listed(&model), "{place}\n{}", model.saved_run());
            edit_both(copy, &mut acts.clone(), kind, &mut dice.clone());
        }
        let mut edited = acts.clone();
        edit_both(&mut model, &mut edited, kind, &mut dice);
        let place = format!("{place}, {kind:?} to {edited:?}");
        if model.history().current() == branch {
            continue;
        }
        reached.push(kind);
        acts = edited;
        model.run.playhead().seek_to_edge();
        model.player().follow_story();
        assert_eq!(replies(&model), by_hand(&model, &acts), "{place}\n{}", model.saved_run());
        let after = state(&model);
        for copy in &copies {
            assert_eq!(replies(copy), replies(&model), "{place}");
        }
        assert_eq!(workbench(&model.link()).history().fingerprint(), after.0, "{place}");
        update(&mut model, BranchMsg::Undo);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(state(&model), before, "{place}");
        update(&mut model, BranchMsg::Redo);
        assert_eq!(state(&model), after, "{place}");
    }
    reached
}

const ROUNDS: usize = 6;

#[test]
fn an_edited_story_ends_as_its_steps_do_by_hand_and_after_reopening() {
    let (seeds, mut kinds) = (effort::small_or(4, 40), BTreeSet::new());
    for (preset, first) in PRESETS.iter().zip((0..).step_by(1_000)) {
        let reached =
            Vec::from_iter((first..first + seeds).flat_map(|seed| check(preset.name, seed)));
        assert!(reached.len() as u64 >= 2 * seeds, "{}: only {reached:?}", preset.name);
        kinds.extend(reached);
    }
    assert_eq!(Vec::from_iter(kinds), Kind::VARIANTS);
}

/// Prints the run's setup and steps as text. Checks that playing the text gives the same run, and that printing that run
/// gives the same text.
fn printed(model: &mut Model) -> String {
    update(model, TimeMsg::JumpToEnd);
    update(model, TimeMsg::JumpToEnd);
    let run = model.run().editing().original().expect("a run").run.history;
    let own = notation::print(
        model.header().scenario(),
        &run,
        &model.document().story_of(&run),
        Ending::AsPlayed,
    );
    let mut reading = notation::read(&own.text);
    assert_eq!(reading.remarks.first_error(), None, "{}", own.text);
    let PlayedRun { history: again, played, .. } = reading.play();
    assert_eq!(
        again.fingerprint(),
        run.fingerprint_when_over(),
        "{}\n{}",
        own.text,
        model.saved_run()
    );
    assert_eq!(
        notation::print(&reading.scenario, &again, &played, Ending::AsPlayed).text,
        own.text
    );
    own.text
}

#[test]
fn an_edited_story_reads_back_from_its_text() {
    for (preset, first) in PRESETS.iter().zip((0..).step_by(1_000)) {
        for seed in first..first + effort::small_or(3, 15) {
            let mut dice = Dice(Stream::new(seed, StreamPurpose::Link(0, 1)));
            let (mut model, mut acts) = random_story(preset.name, &mut dice);
            let text = printed(&mut model);
            assert!(!text.contains('{') && !text.contains("Meanwhile, "), "{text}");
            for _ in 0..ROUNDS {
                let kind = Kind::VARIANTS[dice.below(Kind::VARIANTS.len())];
                edit_both(&mut model, &mut acts, kind, &mut dice);
                printed(&mut model);
            }
        }
    }
}

#[test]
fn the_check_fails_for_a_skipped_step() {
    for preset in &PRESETS {
        let differs = |seed| {
            let mut dice = Dice(Stream::new(seed, StreamPurpose::Link(0, 0)));
            let (mut model, acts) = random_story(preset.name, &mut dice);
            assert_eq!(replies(&model), by_hand(&model, &acts));
            let matters = |it: &(Act, Timing)| {
                matches!(it.0, Act::Kill(_) | Act::Ask { request: Request::Put(_), .. })
            };
            acts.iter().position(matters).is_some_and(|at| {
                edit(&mut model, at, RowEdit::Remove);
                replies(&model) != by_hand(&model, &acts)
            })
        };
        assert!((0..3).any(differs), "{}", preset.name);
    }
}
