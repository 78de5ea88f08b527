//! Checks that a notice ends with its subject.

use super::live::{ALICE, last_notice, request, workbench};
use crate::app::{BranchMsg, BrowserFailure, ClientMsg, ClusterMsg, FileMsg, update};
use crate::depiction::End;
use crate::text::log;

#[test]
fn a_refusal_ends_when_its_field_is_used_again() {
    let drift = |text: &str| ClusterMsg::TypeDrift(End::Node(0), text.to_owned());
    let mut model = workbench("preset=cassandra");
    update(&mut model, drift("4"));
    // Leaving a field for a button sends both of their messages at once.
    update(&mut model, ClusterMsg::Crash(5));
    assert_eq!(last_notice(&model), Some(&*log::no_rate("4")));
    update(&mut model, drift("4 s a day"));
    assert_eq!(model.notices(), []);
}

#[test]
fn a_confirmation_ends_with_the_next_action_or_run() {
    for opens_run in [false, true] {
        let mut model = workbench("workbench");
        request(&mut model, ALICE, ClientMsg::Put);
        update(&mut model, FileMsg::StartOver);
        update(&mut model, BranchMsg::Undo);
        assert_eq!(last_notice(&model), Some(log::run_brought_back()));
        if opens_run {
            update(&mut model, FileMsg::OpenText("preset=riak".to_owned()));
        } else {
            request(&mut model, ALICE, ClientMsg::Get);
        }
        assert!(model.notices().iter().all(|it| *it.text != *log::run_brought_back()));
    }
}

#[test]
fn a_warning_about_the_browser_outlasts_actions_and_runs() {
    let mut model = workbench("workbench");
    update(&mut model, FileMsg::BrowserFailed(BrowserFailure::Storage));
    request(&mut model, ALICE, ClientMsg::Put);
    update(&mut model, FileMsg::StartOver);
    assert_eq!(&*model.notices()[0].text, log::not_remembered());
}
