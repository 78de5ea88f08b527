//! An example of "What can go wrong?" never mixes with the user's run, on the stage or in the browser's storage.

use super::tab::{Reopening, Tab};
use super::{private, shared};
use crate::app::risks::ShowRisk;
use crate::app::story::StoryMsg;
use crate::app::tests::live::{ALICE, BOB, click};
use crate::app::{
    ClientMsg, ClusterMsg, CompareMsg, FileMsg, Model, Msg, Panel, Speed, TimeMsg, ViewMsg,
};
use crate::check::risks::Risk;
use strum::VariantArray;

const PUT: Msg = Msg::Client(ALICE, ClientMsg::Put);
const GET: Msg = Msg::Client(BOB, ClientMsg::Get);

impl Tab {
    /// Presses Show me.
    pub(super) fn show(&mut self, risk: Risk) {
        self.send(ViewMsg::OpenPanel(Panel::Risks));
        while self.model.risk_panel().is_some_and(|it| it.is_searching) {
            self.send(CompareMsg::Work);
        }
        self.store_screen();
        self.send(ShowRisk(risk));
    }

    fn watch(&mut self, risk: Risk) {
        self.show(risk);
        click(&mut self.model, TimeMsg::SetSpeed(Speed(u8::MAX)));
    }

    fn earlier_texts(&self) -> Vec<String> {
        self.earlier.others().iter().map(|it| it.text.to_string()).collect()
    }
}

fn with_puts() -> Tab {
    let mut tab = Tab::default();
    tab.send(ClusterMsg::SetQuorum { n: 3, r: 1, w: 1 });
    tab.play(PUT);
    tab.play(PUT);
    tab
}

fn screen(model: &Model) -> (Vec<String>, String) {
    (shared(model), private(model))
}

#[test]
fn a_reload_opens_a_shared_or_continued_example_in_front_of_the_users_run() {
    let share = || Msg::from(FileMsg::Share);
    for presses in [vec![share()], vec![GET], vec![GET, share()], vec![share(), GET]] {
        let mut tab = with_puts();
        let own = screen(&tab.model);
        tab.watch(Risk::BackInTime);
        presses.iter().for_each(|it| tab.send(it.clone()));
        let example = screen(&tab.model);
        for _ in 0..2 {
            tab = tab.reopened(Reopening::Reload);
            assert_eq!(screen(&tab.model), example, "{presses:?}");
            assert!(tab.model.has_run_behind_example(), "{presses:?}");
        }
        tab.watch(Risk::PutFails);
        assert_eq!(screen(&tab.reopened(Reopening::Reload).model), example, "{presses:?}");
        tab.send(StoryMsg::BackToOwnRun);
        assert_eq!(screen(&tab.model), own, "{presses:?}");
        assert!(tab.earlier_texts().iter().all(|it| !it.contains("eggs")), "{presses:?}");
        assert_eq!(screen(&tab.reopened(Reopening::Reload).model), own, "{presses:?}");
    }
}

#[test]
fn an_examples_place_never_reaches_another_run() {
    let mut tab = with_puts();
    let own = screen(&tab.model);
    tab.watch(Risk::StaleRead);
    tab.send(FileMsg::Share);
    tab.address = None;
    assert_eq!(screen(&tab.reopened(Reopening::Reload).model), own);
}

#[test]
fn a_get_at_an_examples_end_plays_and_leaves_the_way_back() {
    let ways: [fn(&mut Tab, Risk); 3] = [
        Tab::watch,
        |tab, risk| {
            tab.show(risk);
            tab.send(TimeMsg::Pause);
            tab.send(TimeMsg::JumpToEnd);
        },
        |tab, risk| {
            tab.watch(risk);
            tab.send(FileMsg::Share);
            *tab = tab.reopened(Reopening::Reload);
        },
    ];
    for (way, reach_end) in ways.into_iter().enumerate() {
        let mut tab = with_puts();
        let own = screen(&tab.model);
        for &risk in Risk::VARIANTS {
            reach_end(&mut tab, risk);
            tab.send(GET);
            assert!(tab.model.is_moving(), "{risk:?}, way {way}");
            click(&mut tab.model, TimeMsg::Frame(0));
            assert!(tab.model.history().world().clients()[1].pending.is_empty(), "{risk:?}");
            assert!(tab.model.has_run_behind_example(), "{risk:?}, way {way}");
        }
        tab.send(StoryMsg::BackToOwnRun);
        assert_eq!(screen(&tab.model), own, "way {way}");
        assert_eq!(tab.notices_of_kept_runs, 0, "way {way}");
    }
}

#[test]
fn continued_examples_push_no_run_out_of_the_earlier_runs() {
    for reloads in [false, true] {
        let mut tab = Tab::default();
        for run in 0..9 {
            tab.send(FileMsg::StartOver);
            tab.send(Msg::Client(ALICE, ClientMsg::AddItem(format!("item {run}"))));
            tab.play(PUT);
        }
        let runs = tab.earlier_texts();
        assert_eq!(runs.len(), 8);
        for &risk in Risk::VARIANTS {
            tab.watch(risk);
            tab.play(GET);
            if reloads {
                tab = tab.reopened(Reopening::Reload);
            }
            let now = tab.earlier_texts();
            assert!(runs.iter().all(|it| now.contains(it)), "{risk:?}");
            assert!(now.iter().any(|it| it.contains("item 8")), "{risk:?}");
        }
        let last = tab.stored.clone().expect("a stored example");
        tab.send(StoryMsg::BackToOwnRun);
        let now = tab.earlier_texts();
        assert_eq!((&now[0], &now[3..]), (&last, &runs[..]));
        while tab.earlier_texts().len() > runs.len() + 1 {
            assert!(tab.earlier.drop_oldest());
        }
        assert_eq!(tab.earlier_texts()[1..], runs, "full storage costs the examples first");
    }
}
