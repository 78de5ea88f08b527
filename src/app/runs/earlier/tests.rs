use super::{EarlierRuns, RUNS_MAX};
use crate::app::story::StoryMsg;
use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, TimeMsg, update};
use crate::depiction::StageView;
use std::collections::BTreeSet;

/// The browser's storage, which all tabs share.
#[derive(Default)]
struct Storage {
    run: Option<String>,
    earlier: String,
}

#[derive(Default)]
struct Tab {
    model: Model,
    earlier: EarlierRuns,
}

impl Tab {
    fn at(link: &str) -> Self {
        let mut tab = Self::default();
        update(&mut tab.model, FileMsg::OpenText(link.to_owned()));
        tab
    }

    fn reloaded(storage: &Storage) -> Self {
        let text = storage.run.as_deref().expect("a stored run");
        let mut tab = Self::at(text);
        tab.earlier.adopt(text);
        tab
    }

    fn finish_loading(&mut self) {
        while self.model.run().is_opening() {
            assert!(self.model.notice_button().is_some(), "a notice with a button stays");
            update(&mut self.model, TimeMsg::Tick);
        }
        assert_eq!(self.model.notices(), []);
    }

    /// Sends a message and stores the run as the page does. Returns the stored text, and whether the user is told that
    /// another run was displaced.
    fn act(&mut self, msg: impl Into<Msg>, storage: &mut Storage) -> (String, bool) {
        update(&mut self.model, msg);
        let run = self.model.snapshot();
        self.earlier.recall(&storage.earlier);
        let is_news = self.earlier.make_room(Some(&run), &run.text(), storage.run.as_deref());
        *storage = Storage { run: Some(run.text()), earlier: self.earlier.write() };
        (run.text(), is_news)
    }
}

fn offered_after_reload(storage: &Storage) -> Vec<String> {
    let mut earlier = EarlierRuns::default();
    earlier.recall(&storage.earlier);
    earlier.others().iter().map(|run| run.text.to_string()).collect()
}

const PUT: Msg = Msg::Client(0, ClientMsg::Put);

#[test]
fn acting_in_a_link_keeps_the_stored_run_and_says_so_once() {
    let storage = &mut Storage::default();
    let mut workbench = Tab::default();
    workbench.act(PUT, storage);
    let (own, _) = workbench.act(PUT, storage);
    assert_eq!(offered_after_reload(storage), [""; 0]);
    let mut linked = Tab::at("example=quorum");
    assert!(linked.act(ClusterMsg::Crash(2), storage).1);
    assert!(!linked.act(ClusterMsg::Crash(1), storage).1);
    assert_eq!(offered_after_reload(storage), [own]);
}

#[test]
fn changing_the_setup_goes_on_with_the_same_run() {
    let from_start = |msg: Msg| Msg::from(StoryMsg::FromStart(Box::new(msg)));
    let changes = ["riak", "cassandra", "dynamo"].map(|it| FileMsg::ChoosePreset(it).into());
    for is_reloaded in [false, true] {
        let (storage, mut tab) = (&mut Storage::default(), Tab::default());
        tab.act(PUT, storage);
        for change in changes.clone().map(from_start) {
            if is_reloaded {
                tab = Tab::reloaded(storage);
            }
            let before = storage.run.clone();
            assert!(!tab.act(change, storage).1);
            assert_ne!(storage.run, before);
            assert_eq!(offered_after_reload(storage), [""; 0]);
        }
    }
}

#[test]
fn two_tabs_keep_the_latest_state_of_each_run() {
    let storage = &mut Storage::default();
    let (mut one, mut other) = (Tab::default(), Tab::at("preset=riak"));
    for _ in 0..3 {
        let (first, _) = one.act(PUT, storage);
        let (second, _) = other.act(PUT, storage);
        assert_eq!(offered_after_reload(storage), [first]);
        assert_eq!(storage.run, Some(second));
    }
}

#[test]
fn a_lecture_full_of_what_ifs_crowds_out_no_run() {
    let storage = &mut Storage::default();
    let mut tab = Tab::default();
    let (own, _) = tab.act(PUT, storage);
    for demo in 1..=RUNS_MAX + 1 {
        update(&mut tab.model, FileMsg::OpenText(format!("example={demo}")));
        tab.act(ClusterMsg::wipe(0), storage);
    }
    assert_eq!(offered_after_reload(storage), [own]);
}

/// A link to a run that takes more steps than the page simulates at once.
const LONG: &str = r#"at=0&run={"version": 1, "cluster": {"preset": "cassandra", "nodes": 3}, "network": {"loss": "1/50"},
    "clients": ["Ida"], "script": [{"put": {"key": "k", "value": "7"}}, {"wait": "150m"}]}"#;

fn holding(text: &str) -> Storage {
    Storage { run: Some(text.to_owned()), ..Storage::default() }
}

#[test]
fn no_press_replaces_a_run_that_is_loading_or_failed_to() {
    let presses = [
        PUT,
        ClusterMsg::Crash(1).into(),
        FileMsg::StartOver.into(),
        StoryMsg::FromStart(Box::new(FileMsg::ChoosePreset("riak").into())).into(),
    ];
    for text in [LONG, r#"at=0&run={"version": 2}"#, "at=0&run={"] {
        for press in &presses {
            let storage = &mut holding(text);
            let mut tab = Tab::reloaded(storage);
            assert_eq!(tab.model.run().is_opening(), text == LONG);
            assert!(tab.act(press.clone(), storage).1, "{press:?}");
            assert_eq!(offered_after_reload(storage), [text], "{press:?}");
            assert_eq!(tab.model.notice_button(), None);
        }
    }
}

#[test]
fn a_run_that_has_loaded_goes_on_where_it_was() {
    let storage = &mut holding(LONG);
    let mut tab = Tab::reloaded(storage);
    let place = r#"{"at_us":5000,"drafts":[],"view":"sequence"}"#;
    update(&mut tab.model, FileMsg::ReturnTo(place.to_owned()));
    assert_eq!(tab.model.place(), place, "a second reload finds the same place");
    tab.finish_loading();
    assert_eq!((tab.model.time().as_us(), tab.model.page_view()), (5_000, StageView::Sequence));
    assert!(!tab.act(PUT, storage).1);
    assert_eq!(offered_after_reload(storage), [""; 0]);
}

#[test]
fn reopening_a_long_run_and_giving_up_keeps_both_runs() {
    let (storage, mut tab) = (&mut Storage::default(), Tab::default());
    let (own, _) = tab.act(PUT, storage);
    update(&mut tab.model, FileMsg::OpenText(LONG.to_owned()));
    tab.earlier.make_room(None, LONG, storage.run.as_deref());
    *storage = Storage { run: Some(LONG.to_owned()), earlier: tab.earlier.write() };
    assert_eq!(offered_after_reload(storage), [own]);
    let stop = tab.model.notice_button().expect("a button").messages.pop().expect("a message");
    tab.act(stop, storage);
    assert!(!tab.model.run().is_opening());
    assert!(offered_after_reload(storage).contains(&LONG.to_owned()));
}

#[test]
fn a_run_that_only_this_tab_has_stored_is_kept() {
    let mut tab = Tab::default();
    let (own, _) = tab.act(PUT, &mut Storage::default());
    let storage = &mut Storage::default();
    tab.act(FileMsg::StartOver, storage);
    assert_eq!(offered_after_reload(storage), [own]);
}

#[test]
fn full_storage_never_costs_the_run_that_is_being_displaced() {
    let storage = &mut Storage::default();
    let mut last = Tab::default();
    for link in ["preset=riak", "preset=mysql", "preset=cassandra"] {
        last = Tab::at(link);
        last.act(PUT, storage);
    }
    let offered = offered_after_reload(storage);
    while last.earlier.drop_oldest() {}
    storage.earlier = last.earlier.write();
    assert_eq!((offered.len(), &offered_after_reload(storage)[..]), (2, &offered[..1]));
}

#[test]
fn runs_of_one_size_are_named_by_what_differs() {
    let storage = &mut Storage::default();
    let runs = [("", "figs"), ("", "plums"), ("&w=3", "figs"), ("&w=3", "plums"), ("", "dates")];
    for (setup, item) in runs {
        let mut tab = Tab::at(&format!("nodes=5{setup}"));
        update(&mut tab.model, Msg::Client(0, ClientMsg::AddItem(item.to_owned())));
        tab.act(PUT, storage);
    }
    let mut earlier = EarlierRuns::default();
    earlier.recall(&storage.earlier);
    let labels = Vec::from_iter(earlier.others().into_iter().rev().map(|it| it.label));
    assert_eq!(BTreeSet::from_iter(&labels).len(), 4, "{labels:?}");
    assert!(labels[1].contains("plums") && labels[2].contains('W'), "{labels:?}");
}

#[test]
fn a_damaged_entry_costs_no_other() {
    let storage = &mut Storage::default();
    for link in ["preset=riak", "preset=mysql", "preset=cassandra"] {
        Tab::at(link).act(PUT, storage);
    }
    let (whole, offered) = (storage.earlier.clone(), offered_after_reload(storage));
    assert_eq!(offered.len(), 2);
    for (damaged, left) in [
        (whole.replacen('[', r#"[null,{"label":7},"#, 1), &offered[..]),
        (whole.replacen("label", "lapel", 1), &offered[..]),
        (whole.replacen("text", "test", 1), &offered[1..]),
        (whole[..whole.len() - 9].to_owned(), &offered[..1]),
    ] {
        storage.earlier = damaged;
        assert_eq!(offered_after_reload(storage), left, "{}", storage.earlier);
    }
}
