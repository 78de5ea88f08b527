use super::{EarlierRuns, RUNS_MAX};
use crate::app::{ClientMsg, ClusterMsg, FileMsg, Model, Msg, update};

/// What all tabs share.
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

    /// Acts and stores the run as the page does. Returns its text, and whether the user is told of another.
    fn act(&mut self, msg: impl Into<Msg>, storage: &mut Storage) -> (String, bool) {
        update(&mut self.model, msg);
        let run = self.model.snapshot();
        self.earlier.recall(&storage.earlier);
        let is_news = self.earlier.make_room(&run, &run.text(), storage.run.as_deref());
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
        tab.act(ClusterMsg::Wipe(0), storage);
    }
    assert_eq!(offered_after_reload(storage), [own]);
}
