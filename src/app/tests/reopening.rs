//! Whatever the user does, a reload, a new tab and a link bring back what was on the screen.

mod examples;
mod tab;
mod typed_lines;

use super::live::{ALICE, BOB, pick, workbench};
use crate::app::examples::LECTURE;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterDraft, ClusterMsg, FileMsg, Model, Msg, Panel, TimeMsg, ViewMsg,
    update,
};
use crate::check::risks::Risk;
use crate::depiction::StageView;
use crate::dynamo::policy::QuorumCount;
use crate::dynamo::quorum::level::Level;
use crate::effort;
use crate::sim::story::Direction;
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::collections::BTreeSet;
use strum::VariantArray;
use tab::{Reopening, Tab, text_of};

/// A story in words that the page wouldn't print, so a rewritten line shows.
const STORY: &str = "\
title: Shopping
caption: Two carts meet.
# the cluster
6 nodes
W=2
R=2
clients: Alice, Bob
say: Watch the carts
Alice adds rice  # first
";

/// The steps that the user types later, in such words too.
const TYPED_STEPS: [&str; 2] = ["Bob reads  # aloud", "C goes down"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
enum Action {
    Put,
    Get,
    PendingGet,
    ChangeCart,
    Choose,
    Fault,
    EditRow,
    OpenRow,
    WhatIf,
    Undo,
    Example,
    TypeLine,
    MistypeLine,
    NameBranch,
}

impl Tab {
    /// Does `action`. Returns the typed lines that it may rewrite.
    fn act(&mut self, action: Action, random: &mut TestRng) -> &'static [&'static str] {
        let client = pick(random, &[ALICE, BOB]);
        match action {
            Action::Put => self.play(Msg::Client(client, ClientMsg::PutProposed)),
            Action::Get => self.play(Msg::Client(client, ClientMsg::Get)),
            Action::PendingGet => {
                self.send(Msg::Client(client, ClientMsg::Get));
                self.send(TimeMsg::Pause);
            }
            Action::ChangeCart => {
                let item = pick(random, &["milk", "tea", "figs"]).to_owned();
                let changes = [ClientMsg::AddItem(item.clone()), ClientMsg::RemoveItem(item)];
                self.send(Msg::Client(client, pick(random, &changes)));
            }
            Action::Choose => {
                let choices = [
                    Msg::Client(client, ClientMsg::ChooseCoordinator(Some(3))),
                    Msg::Client(client, ClientMsg::ForgetContext),
                    ViewMsg::ShowView(StageView::Sequence).into(),
                ];
                self.send(pick(random, &choices));
            }
            Action::Fault => {
                self.play(pick(random, &[ClusterMsg::Crash(2), ClusterMsg::RestartAll]));
            }
            Action::EditRow => {
                let row = self.model.run().outline().step_list().rows.get(1).map(|it| it.id);
                let edit = pick(random, &[RowEdit::Remove, RowEdit::Move(Direction::Later)]);
                if let Some(row) = row {
                    self.play(StoryMsg::Edit(row, edit.clone()));
                }
                if edit == RowEdit::Remove {
                    return &TYPED_STEPS;
                }
            }
            Action::OpenRow => {
                if let Some(row) = self.model.run().outline().step_list().rows.first() {
                    self.send(StoryMsg::Toggle(row.id));
                }
            }
            Action::WhatIf => {
                let quorum = ClusterMsg::SetQuorum { n: 3, r: pick(random, &[1, 3]), w: 2 };
                let cluster = ClusterDraft { nodes: "7".to_owned(), ..ClusterDraft::default() };
                let changes: [(Msg, &[&str]); 3] = [
                    (quorum.into(), &["R=2"]),
                    (FileMsg::BuildCluster(cluster).into(), &["6 nodes"]),
                    (ClusterMsg::SetSloppy(false).into(), &[]),
                ];
                let (change, affected) = pick(random, &changes);
                self.play(change.for_setup());
                return affected;
            }
            Action::Undo if self.model.history().commands().len() > 1 => self.send(BranchMsg::Undo),
            Action::Undo => {}
            Action::TypeLine => self.type_line(pick(random, &TYPED_STEPS)),
            Action::MistypeLine => self.type_line(pick(random, &["Alice putts figs", "Kill Z"])),
            Action::NameBranch => {
                let branch = pick(random, &self.model.branches().branches).id;
                self.send(BranchMsg::Rename(branch, format!("mine {}", random.next_u32())));
            }
            Action::Example => {
                self.show(Risk::PutFails);
                self.play(TimeMsg::Pause);
                assert!(self.model.has_run_behind_example());
                self.send(ViewMsg::OpenPanel(Panel::Home));
            }
        }
        &[]
    }
}

fn typed_lines(text: &str) -> Vec<&'static str> {
    let typed = |line| STORY.lines().chain(TYPED_STEPS).find(|it| *it == line);
    text.lines().filter_map(typed).collect()
}

/// Checks that each typed line of `before` is still in `text`, except for one of `affected`.
fn assert_keeps(before: Vec<&str>, text: &str, affected: &[&str], case: &str) {
    let mut lost = before;
    for line in typed_lines(text) {
        lost.iter().position(|it| *it == line).map(|at| lost.remove(at));
    }
    let is_fine = lost.len() <= 1 && lost.iter().all(|it| affected.contains(it));
    assert!(is_fine, "{case} lost {lost:?} in\n{text}");
}

/// Returns the first bad line of the typed text, and those below it.
fn waiting_lines(model: &Model) -> Vec<String> {
    let lines = model.run().outline().step_list().waiting.unwrap_or_default();
    lines.iter().map(|it| it.text.clone()).collect()
}

/// Returns what a link keeps: the setup, the rows with their results, the text and the playhead.
fn shared(model: &Model) -> Vec<String> {
    let list = model.run().outline().step_list();
    let rows = list.rows.iter().map(|it| format!("{:?}", (&it.phrase, &it.cart, &it.result)));
    let rest = format!("{:?}", (&model.header().setup.policy, model.time(), waiting_lines(model)));
    rows.chain([text_of(model), rest]).collect()
}

/// Returns what only this browser keeps: the clients' forms, the view, the key, the named branches and the steps
/// that have begun.
fn private(model: &Model) -> String {
    let (selection, history) = (&model.run.selection, model.history());
    let branches = BTreeSet::from_iter(history.named_branches().map(|(name, end)| {
        let branch = history.copy_of(end).expect("a branch");
        let commands = Vec::from_iter(branch.commands().iter().map(|it| (it.at, it.after)));
        format!("{:?}", (name, &branch.beginning().cluster().policy.quorum, commands))
    }));
    let (view, key, blind) = (selection.view, &selection.key, &selection.blind_clients);
    format!("{:?}", (model.drafts(), view, key, blind, branches, history.done().len()))
}

/// Reopens the tab's run, and checks that it's the same and goes on in the same way.
fn check(tab: &mut Tab, how: Reopening, case: &str) {
    let is_on_example = tab.model.has_run_behind_example();
    let mut copy = tab.reopened(how);
    if is_on_example && how != Reopening::Link {
        tab.send(StoryMsg::BackToOwnRun);
    }
    assert_eq!(shared(&copy.model), shared(&tab.model), "{case}");
    if how == Reopening::Link {
        tab.send(StoryMsg::BackToOwnRun);
        return;
    }
    assert_eq!(private(&copy.model), private(&tab.model), "{case}");
    for tab in [&mut *tab, &mut copy] {
        tab.play(TimeMsg::JumpToEnd);
        tab.play(Msg::Client(BOB, ClientMsg::Put));
    }
    assert_eq!(shared(&copy.model), shared(&tab.model), "after a put, {case}");
    *tab = copy;
}

#[test]
fn what_reopens_is_what_was_on_the_screen() {
    let mut reached = BTreeSet::new();
    for seed in 0..effort::small_or(8, 40) {
        let random = &mut TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
        let (mut tab, mut done) = (Tab::default(), Vec::new());
        if seed % 4 > 0 {
            tab.type_text(STORY);
            assert_eq!(typed_lines(&text_of(&tab.model)).len(), STORY.lines().count());
        }
        tab.play(Msg::Client(ALICE, ClientMsg::Put));
        for _ in 0..16 {
            let action = pick(random, Action::VARIANTS);
            let (waiting, typed) = (waiting_lines(&tab.model), typed_lines(&text_of(&tab.model)));
            let affected = tab.act(action, random);
            done.push(action);
            if !matches!(action, Action::Undo | Action::Example) {
                let text = text_of(&tab.model);
                assert!(waiting.iter().all(|it| text.contains(it)), "seed {seed}: {done:?}");
                assert_keeps(typed, &text, affected, &format!("seed {seed}: {done:?}"));
            }
            if action == Action::Example || pick(random, &[true, false]) {
                let how = pick(random, Reopening::VARIANTS);
                check(&mut tab, how, &format!("seed {seed}: {how:?} after {done:?}"));
                reached.insert((action, how));
            }
        }
    }
    let actions = BTreeSet::from_iter(reached.iter().map(|(action, _)| action));
    assert_eq!(actions.len(), Action::VARIANTS.len(), "{reached:?}");
    if !effort::is_small() {
        assert_eq!(reached.len(), actions.len() * Reopening::VARIANTS.len(), "{reached:?}");
    }
}

#[test]
fn a_step_after_a_reload_goes_in_below_the_open_row() {
    let get = || Msg::Client(BOB, ClientMsg::Get);
    let put = || Msg::Client(ALICE, ClientMsg::PutProposed);
    for (row, how) in (0..3).flat_map(|it| [(it, Reopening::Reload), (it, Reopening::NewTab)]) {
        let mut tab = Tab::default();
        [put(), put(), get()].into_iter().for_each(|it| tab.play(it));
        let list = |tab: &Tab| tab.model.run().outline().step_list();
        tab.send(StoryMsg::Toggle(list(&tab).rows[row].id));
        let mut copy = tab.reopened(how);
        assert_eq!(list(&copy).begun, row + 1, "{how:?}");
        assert_eq!(copy.model.depiction().headline, tab.model.depiction().headline, "{how:?}");
        if how == Reopening::Reload {
            assert_eq!(list(&copy).open.map(|it| it.id), Some(list(&copy).rows[row].id));
        }
        tab.play(get());
        copy.play(get());
        assert_eq!(shared(&copy.model), shared(&tab.model), "{how:?} at row {row}");
    }
}

/// Makes changes to the scene on the stage, and checks after each message that `reload` brings the scene back as it is.
fn check_what_ifs(mut tab: Tab, reload: impl Fn(&mut Tab) -> Model) {
    let seen = |model: &Model| (model.demo_panel(), model.time());
    tab.play(TimeMsg::Cue);
    let quorum = tab.model.history().world().cluster().policy.quorum;
    let w = if quorum.w.of(quorum.n) == 1 { 2 } else { 1 };
    let rule = ClusterMsg::SetCount(QuorumCount::W, Some(Level::Count(w)));
    let (cue, pause) = (TimeMsg::Cue, TimeMsg::Pause);
    let presses: [Vec<Msg>; 5] = [
        vec![ClusterMsg::Crash(1).into(), pause.into()],
        vec![cue.into(), cue.into(), pause.into()],
        vec![rule.into(), pause.into()],
        vec![cue.into(), cue.into(), pause.into()],
        vec![TimeMsg::JumpToEnd.into()],
    ];
    for (at, messages) in presses.into_iter().enumerate() {
        messages.into_iter().for_each(|msg| tab.send(msg));
        let reloaded = reload(&mut tab);
        let (shown, expected) = (seen(&reloaded), seen(&tab.model));
        assert!(expected.0.is_some() && reloaded.is_in_demo(), "press {at}");
        assert_eq!(shown, expected, "press {at}");
        assert_eq!(reloaded.history().commands(), tab.model.history().commands(), "press {at}");
    }
}

#[test]
fn a_scenes_what_if_reopens_at_its_place() {
    let scenes = LECTURE.iter().filter(|it| !it.example.text.contains("\"traffic\""));
    for scene in effort::thinned(scenes, 4) {
        println!("{}", scene.example.name);
        let model = workbench(&format!("example={}", scene.example.name));
        check_what_ifs(Tab { model, ..Tab::default() }, |tab| {
            tab.reopened(Reopening::Reload).model
        });
    }
}

#[test]
fn a_lectures_what_if_reopens_at_its_place() {
    let link = "lecture&part=2";
    check_what_ifs(Tab { model: workbench(link), ..Tab::default() }, |tab| {
        let mut model = workbench(link);
        update(&mut model, FileMsg::ReturnTo(tab.model.place()));
        model
    });
}

#[test]
fn a_what_if_of_a_scene_that_has_changed_since_opens_as_it_was_stored() {
    let mut tab = Tab { model: workbench("example=quorum"), ..Tab::default() };
    tab.play(ClusterMsg::Crash(1));
    let place = tab.model.place().replacen("\"scripted\":", "\"scripted\":10", 1);
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenFile(tab.model.saved_run().into_bytes()));
    update(&mut model, FileMsg::ReturnTo(place));
    assert!(!model.is_in_demo());
    assert_eq!(model.saved_run(), tab.model.saved_run());
    assert_eq!(model.way_back(), tab.model.way_back());
}

#[test]
fn a_damaged_place_leaves_the_run_whole() {
    let mut tab = Tab::default();
    tab.play(Msg::Client(ALICE, ClientMsg::Put));
    tab.store_screen();
    let damaged = tab.stored.expect("a stored run").replacen("place=", "place=!", 1);
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(damaged));
    assert_eq!(shared(&model), shared(&tab.model));
}

#[test]
fn the_first_undo_after_share_and_a_reload_takes_a_step_back() {
    let mut tab = Tab::default();
    tab.play(Msg::Client(ALICE, ClientMsg::Put));
    tab.play(Msg::Client(BOB, ClientMsg::Get));
    tab.address = Some(tab.model.link());
    let mut reloaded = tab.reopened(Reopening::Reload);
    reloaded.send(BranchMsg::Undo);
    assert_eq!(reloaded.model.history().commands().len(), 1);
}
