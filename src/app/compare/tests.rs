use crate::app::{BranchMsg, ClusterMsg, CompareMsg, FileMsg, Model, Panel, update};
use crate::depiction::SettingsTable;
use crate::text::page::workbench::{FOLLOWERS_CAN_LAG, RIAK_LOWERS_DW};
use std::rc::Rc;

impl Model {
    /// Starts the "Compare settings" feature, runs its replays to the end, and returns its table.
    pub(crate) fn compare_to_the_end(&mut self) -> Rc<SettingsTable> {
        update(self, CompareMsg::Start);
        while self.run.is_comparing() {
            update(self, CompareMsg::Work);
        }
        Rc::clone(&self.run.compare.as_ref().expect("a comparison").table)
    }

    fn is_table_outdated(&self) -> bool {
        self.run.compare.as_ref().expect("a comparison").is_outdated(self.history())
    }

    fn current_cell(&self) -> Option<usize> {
        self.run.compare.as_ref()?.current_cell(self.history().world())
    }
}

#[test]
fn a_cell_sets_r_and_w_and_only_other_changes_outdate_the_table() {
    let mut model = Model::new();
    update(&mut model, CompareMsg::Start);
    assert_eq!((model.run().panel(), model.current_cell()), (Panel::Compare, Some(4)));
    update(&mut model, CompareMsg::Use(2));
    let quorum = &model.depiction().quorum;
    assert_eq!((quorum.r, quorum.w, model.current_cell()), (1, 3, Some(2)));
    assert!(!model.is_table_outdated());
    for change in [ClusterMsg::Crash(1), ClusterMsg::SetQuorum { n: 4, r: 1, w: 3 }] {
        update(&mut model, change);
        assert!(model.is_table_outdated());
        update(&mut model, BranchMsg::Undo);
        assert!(!model.is_table_outdated());
    }
}

#[test]
fn canceling_or_another_run_stops_the_replays() {
    let mut model = Model::new();
    for stop in [CompareMsg::Cancel.into(), crate::app::Msg::File(FileMsg::ChoosePreset("riak"))] {
        update(&mut model, CompareMsg::Start);
        update(&mut model, CompareMsg::Work);
        assert!(model.run().is_comparing());
        update(&mut model, stop);
        assert!(!model.run().is_comparing());
    }
}

#[test]
fn the_card_has_the_caveat_of_its_own_w_and_the_table_that_of_any_w() {
    // New clusters have six nodes. That is MySQL's N, and its table stops at W = 3 or the run's W.
    let cases = [
        ("riak", 1, Some(RIAK_LOWERS_DW), Some(RIAK_LOWERS_DW)),
        ("riak", 2, None, Some(RIAK_LOWERS_DW)),
        ("mysql", 6, Some(FOLLOWERS_CAN_LAG), Some(FOLLOWERS_CAN_LAG)),
        ("mysql", 2, None, None),
        ("cassandra", 1, None, None),
    ];
    for (preset, w, on_card, in_table) in cases {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset(preset));
        update(&mut model, ClusterMsg::SetQuorum { n: 3, r: 1, w });
        update(&mut model, CompareMsg::Start);
        let notes = &model.run.compare.as_ref().expect("a comparison").table.notes;
        let noted = [RIAK_LOWERS_DW, FOLLOWERS_CAN_LAG]
            .into_iter()
            .find(|text| notes.iter().any(|note| note.as_str() == *text));
        assert_eq!(
            (model.document().quorum_caveat(), noted),
            (on_card, in_table),
            "{preset}, W = {w}"
        );
    }
}
