//! Whatever the user does, a reload, a new tab and a link bring back what was on the screen.

use super::live::{ALICE, BOB, click, workbench};
use crate::app::risks::ShowRisk;
use crate::app::runs::earlier::EarlierRuns;
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, CompareMsg, FileMsg, Model, Msg, Panel, Snapshot, TimeMsg,
    ViewMsg, update, update_lazily,
};
use crate::check::risks::Risk;
use crate::scene::StageView;
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::collections::BTreeSet;
use strum::VariantArray;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
enum Action {
    Put,
    Get,
    PendingGet,
    ChangeCart,
    Choose,
    Fault,
    EditRow,
    WhatIf,
    Undo,
    Example,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
enum Reopening {
    Reload,
    NewTab,
    Link,
}

/// A tab that stores its run as the page does.
#[derive(Default)]
struct Tab {
    model: Model,
    earlier: EarlierRuns,
    stored: Option<String>,
}

impl Tab {
    fn store(&mut self, run: &Snapshot, text: String) {
        self.earlier.make_room(Some(run), &text, self.stored.as_deref());
        self.stored = Some(text);
    }

    fn send(&mut self, msg: impl Into<Msg>) {
        if let (_, Some(run)) = update_lazily(&mut self.model, msg.into()) {
            self.store(&run, run.text());
        }
    }

    fn play(&mut self, msg: impl Into<Msg>) {
        self.send(msg);
        click(&mut self.model, TimeMsg::JumpToEnd);
    }

    fn store_screen(&mut self) {
        let run = self.model.snapshot();
        if let Some(text) = self.earlier.newer_text(&run, self.stored.as_deref()) {
            self.store(&run, text);
        }
    }

    fn reopened(&mut self, how: Reopening) -> Self {
        self.store_screen();
        let stored = self.stored.clone().expect("a stored run");
        let text = if how == Reopening::Link { self.model.link() } else { stored.clone() };
        let mut tab = Self { model: workbench(&text), ..Self::default() };
        if how == Reopening::Reload {
            tab.send(FileMsg::ReturnTo(self.model.place()));
        }
        tab.earlier.adopt(&stored);
        tab.stored = Some(stored);
        tab
    }

    fn act(&mut self, action: Action, random: &mut TestRng) {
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
                if let Some(row) = self.model.step_list().rows.get(1) {
                    self.play(StoryMsg::Edit(row.id, RowEdit::Remove));
                }
            }
            Action::WhatIf => {
                let quorum = ClusterMsg::SetQuorum { n: 3, r: pick(random, &[1, 3]), w: 2 };
                self.play(StoryMsg::FromStart(Box::new(quorum.into())));
            }
            Action::Undo if self.model.history.commands().len() > 1 => self.send(BranchMsg::Undo),
            Action::Undo => {}
            Action::Example => {
                self.send(ViewMsg::OpenPanel(Panel::Risks));
                while self.model.risk_panel().is_some_and(|it| it.rows.is_empty()) {
                    self.send(CompareMsg::Work);
                }
                self.store_screen();
                self.play(ShowRisk(Risk::PutFails));
                assert!(self.model.has_run_behind_example());
                self.send(ViewMsg::OpenPanel(Panel::Home));
            }
        }
    }
}

fn pick<T: Clone>(random: &mut TestRng, all: &[T]) -> T {
    all[random.next_u32() as usize % all.len()].clone()
}

/// Returns what a link keeps: the setup, the rows with their results, and the playhead.
fn shared(model: &Model) -> Vec<String> {
    let list = model.step_list();
    let rows = list.rows.iter().map(|it| format!("{:?}", (&it.phrase, &it.cart, &it.result)));
    rows.chain([format!("{:?}", (&model.header.setup.policy, model.time))]).collect()
}

/// Returns what only this browser keeps: the clients' forms, the view and the key.
fn private(model: &Model) -> String {
    let selection = &model.selection;
    format!("{:?}", (model.drafts(), selection.view, &selection.key, &selection.blind_clients))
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
    for seed in 0..24 {
        let random = &mut TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
        let (mut tab, mut done) = (Tab::default(), Vec::new());
        tab.play(Msg::Client(ALICE, ClientMsg::Put));
        for _ in 0..16 {
            let action = pick(random, Action::VARIANTS);
            tab.act(action, random);
            done.push(action);
            if action == Action::Example || pick(random, &[true, false]) {
                let how = pick(random, Reopening::VARIANTS);
                check(&mut tab, how, &format!("seed {seed}: {how:?} after {done:?}"));
                reached.insert((action, how));
            }
        }
    }
    assert_eq!(reached.len(), Action::VARIANTS.len() * Reopening::VARIANTS.len(), "{reached:?}");
}

#[test]
fn a_scenes_what_if_keeps_its_way_back() {
    let mut tab = Tab { model: workbench("example=quorum"), ..Tab::default() };
    tab.play(ClusterMsg::Crash(1));
    let way_back = tab.model.way_back().expect("a way back");
    let panel = tab.reopened(Reopening::Reload).model.demo_panel().expect("the scene's bar");
    assert_eq!(panel.way_back, Some(way_back));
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
