//! A change in Setup keeps every typed line that it doesn't affect, and the run's title and caption.

use super::tab::{Reopening, Tab, text_of};
use crate::app::story::{RowEdit, StoryMsg};
use crate::app::tests::live::{ALICE, BOB, workbench};
use crate::app::{ClientMsg, ClusterDraft, ClusterMsg, FileMsg, Model, Msg};
use crate::scenario;
use crate::sim::network_preset::NetworkPreset;

const STORY: &str = "\
title:  A stale read
view: Versions
# the cluster
3 nodes  # few
W=2
R=1
strict quorum
clients: Alice, Bob, Carol
network: breeze
Alice writes 1 via A
Alice writes 2 via A
  drop the write to C
Bob reads via C
caption: C misses the second put.
";

fn cluster(nodes: &str, seed: &str) -> Msg {
    let (nodes, seed) = (nodes.to_owned(), seed.to_owned());
    FileMsg::BuildCluster(ClusterDraft { nodes, seed, ..ClusterDraft::default() }).into()
}

/// Lists changes in Setup, each with the lines of `STORY` that it affects.
fn changes() -> [(Msg, &'static [&'static str]); 6] {
    [
        (ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 }.into(), &["R=1"]),
        (ClusterMsg::SetSloppy(true).into(), &["strict quorum"]),
        (cluster("4", ""), &["3 nodes  # few"]),
        (cluster("", "7"), &[]),
        (ClusterMsg::ChooseWeather(NetworkPreset::Rain).into(), &["network: breeze"]),
        (FileMsg::ChoosePreset("riak").into(), &["strict quorum"]),
    ]
}

fn typed(how: Option<Reopening>) -> Tab {
    let mut tab = Tab::default();
    tab.type_text(STORY);
    assert_eq!(tab.model.run().outline().step_list().rows.len(), 4);
    how.map(|it| tab.reopened(it)).unwrap_or(tab)
}

/// Returns the title, the description and the caption in the run's file.
fn words(model: &Model) -> [String; 3] {
    let file = scenario::parse(&model.saved_run()).expect("a scenario");
    [file.title(), file.about(), file.caption().unwrap_or_default()].map(str::to_owned)
}

#[track_caller]
fn assert_keeps(model: &Model, affected: &[&str]) {
    let text = text_of(model);
    let lost = Vec::from_iter(STORY.lines().filter(|line| text.lines().all(|it| it != *line)));
    assert!(lost.iter().all(|it| affected.contains(it)), "{lost:?} in {text}");
    assert_eq!(words(model), ["A stale read", "", "C misses the second put."]);
    let again = workbench(&format!("story={text}"));
    assert_eq!(again.header().setup.policy, model.header().setup.policy, "{text}");
}

#[test]
fn a_change_in_setup_rewrites_only_its_line() {
    for how in [None, Some(Reopening::Reload), Some(Reopening::Link)] {
        for (change, affected) in changes() {
            println!("{change:?} after {how:?}");
            let mut tab = typed(how);
            let before = tab.model.header().setup.clone();
            tab.send(change.for_setup());
            assert_ne!(tab.model.header().setup, before);
            assert_keeps(&tab.model, affected);
            assert_keeps(&tab.reopened(Reopening::Reload).model, affected);
        }
    }
}

#[test]
fn from_the_start_rewrites_only_its_line() {
    let mut tab = typed(Some(Reopening::Reload));
    tab.play(ClusterMsg::SetQuorum { n: 3, r: 3, w: 2 });
    let last = tab.model.run().outline().step_list().rows[4].id;
    tab.send(StoryMsg::Edit(last, RowEdit::ToSetup));
    assert!(text_of(&tab.model).contains("R = 3"));
    assert_keeps(&tab.model, &["R=1"]);
}

#[test]
fn a_list_of_clients_stays_when_its_last_client_gets_a_step() {
    let mut tab = Tab::default();
    tab.type_text("R=1\nclients: Alice, Bob\nAlice puts 1\n");
    tab.play(Msg::Client(BOB, ClientMsg::Get));
    tab.send(Msg::from(ClusterMsg::SetQuorum { n: 3, r: 2, w: 2 }).for_setup());
    let text = text_of(&tab.model);
    assert!(text.contains("R = 2\nclients: Alice, Bob\n"), "{text}");
}

#[test]
fn going_back_to_the_first_system_keeps_what_was_typed_since() {
    let mut tab = typed(None);
    tab.send(Msg::from(FileMsg::ChoosePreset("riak")).for_setup());
    tab.type_line("# typed on Riak");
    tab.send(Msg::from(FileMsg::ChoosePreset("dynamo")).for_setup());
    assert!(text_of(&tab.model).contains("# typed on Riak"));
}

#[test]
fn a_files_words_stay_with_its_steps() {
    let file = r#"{"version": 1, "title": "T", "about": "A", "caption": "C", "cluster": {"nodes": 3},
        "clients": ["Ann"], "script": [{"put": {"key": "x", "value": "1"}}]}"#;
    let mut tab = Tab { model: workbench(file), ..Tab::default() };
    for (change, _) in changes() {
        tab.send(change.for_setup());
        assert_eq!(words(&tab.model), ["T", "A", "C"]);
    }
    tab.send(FileMsg::StartOver);
    tab.play(Msg::Client(ALICE, ClientMsg::Put));
    assert_eq!(words(&tab.model), ["", "", ""]);
}
