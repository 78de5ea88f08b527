//! Tests the control bar's suggested values and its switches.

use crate::app::state::notices::Topic;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, MergeChoice, Model, Msg, Panel, TimeMsg, ViewMsg,
    update,
};
use crate::depiction::{Classic, QuorumVerdict, Replaces, RequestKind, StageView, written_in};
use crate::text::log::{self, ConflictCause, RequestSubject};
use serde_json::json;
use std::collections::BTreeSet;
use strum::VariantArray;

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    update(&mut model, FileMsg::OpenText(link.to_owned()));
    model
}

fn ask(model: &mut Model, client: u16, msg: ClientMsg) {
    update(model, Msg::Client(client, msg));
    update(model, TimeMsg::JumpToEnd);
}

fn blind(is_on: bool) -> ClientMsg {
    ClientMsg::SetBlind(is_on)
}

#[test]
fn no_two_puts_from_the_bar_look_alike() {
    let mut model = opened("preset=cassandra");
    for turn in 0..24 {
        let client = u16::from(turn % 3 == 0);
        let proposal = model.run().forms().proposed_item(client);
        ask(&mut model, client, ClientMsg::PutProposed);
        let cart = &model.drafts()[usize::from(client)].items;
        assert!(proposal.is_none_or(|item| cart.last() == Some(&item)), "turn {turn}");
        if turn % 5 == 0 {
            ask(&mut model, 1 - client, ClientMsg::Get);
        }
    }
    let carts = written_in(model.history().done(), &model.drafts()[0].key).map(log::value);
    assert_eq!(BTreeSet::from_iter(carts).len(), 24);
}

#[test]
fn a_cart_that_the_user_has_changed_goes_out_as_it_is() {
    let mut model = opened("workbench");
    assert_eq!(model.run().forms().proposed_item(0), None);
    ask(&mut model, 0, ClientMsg::AddItem("kelp".to_owned()));
    ask(&mut model, 0, ClientMsg::PutProposed);
    assert!(model.run().forms().proposed_item(0).is_some());
    ask(&mut model, 0, ClientMsg::RemoveItem("kelp".to_owned()));
    assert_eq!(model.run().forms().proposed_item(0), None);
    ask(&mut model, 0, ClientMsg::PutProposed);
    assert_eq!(model.drafts()[0].items, ["milk".into()]);
}

#[test]
fn a_blind_client_replaces_nothing_until_its_switch_is_off() {
    let mut model = opened("preset=riak&values=numbers");
    ask(&mut model, 0, ClientMsg::Put);
    ask(&mut model, 1, ClientMsg::Put);
    ask(&mut model, 0, blind(true));
    for siblings in [3, 4] {
        assert_eq!(model.depiction().clients[0].replaces, Replaces::Nothing);
        ask(&mut model, 0, ClientMsg::Put);
        assert_eq!(model.depiction().versions.live, siblings);
        let put = RequestSubject { client: "Alice", kind: RequestKind::Put, key: "x" };
        let cause = log::conflict("", "x", 2, ConflictCause::NoContext(put));
        let (headline, cause) =
            (model.depiction().headline.clone().unwrap().text, cause.split('.').next());
        assert_eq!(headline.split('.').next(), cause);
    }
    ask(&mut model, 0, blind(false));
    let Replaces::Seen(replaced) = model.depiction().clients[0].replaces.clone() else { panic!() };
    ask(&mut model, 0, ClientMsg::Put);
    assert_eq!(usize::try_from(model.depiction().versions.live), Ok(5 - replaced.len()));
}

#[test]
fn sloppy_is_dimmed_exactly_where_it_cannot_save_a_put() {
    let clusters = [json!({}), json!({"hinted_handoff": false}), json!({"preset": "cassandra"})];
    for mut cluster in clusters {
        cluster["nodes"] = json!(["A", "B", "C", "D", "E"]);
        cluster["preference"] = json!({"*": ["A", "B", "C"]});
        let file = json!({"version": 1, "cluster": cluster, "clients": ["Alice"], "script": []});
        let mut model = opened(&file.to_string());
        update(&mut model, ClusterMsg::SetSloppy(true));
        for node in [1, 2] {
            update(&mut model, ClusterMsg::Crash(node));
        }
        ask(&mut model, 0, ClientMsg::AskOnce(0, Box::new(ClientMsg::Put)));
        let ended = model.history().world().clients()[0].ended.unwrap();
        let is_saved = ended.outcome == crate::dynamo::message::Outcome::Ok;
        assert_eq!(model.document().why_sloppy_is_idle().is_none(), is_saved, "{cluster}");
        let verdict = model.depiction().quorum.verdict;
        assert_eq!(matches!(verdict, QuorumVerdict::SloppyOverlap { .. }), is_saved, "{cluster}");
    }
}

#[test]
fn a_blind_client_still_merges_with_its_context() {
    let mut model = opened("preset=riak");
    ask(&mut model, 0, blind(true));
    for msg in [ClientMsg::PutProposed, ClientMsg::PutProposed, ClientMsg::Get] {
        ask(&mut model, 0, msg);
    }
    assert_eq!(model.depiction().versions.live, 2);
    ask(&mut model, 0, ClientMsg::Merge(MergeChoice::Union));
    assert_eq!(model.depiction().versions.live, 1);
}

#[test]
fn a_view_with_controls_closes_the_panel_that_would_cover_them() {
    for panel in [Panel::Client(0), Panel::Rules, Panel::Network] {
        let mut model = opened("workbench");
        update(&mut model, ViewMsg::OpenPanel(panel));
        update(&mut model, ViewMsg::ShowView(StageView::Sequence));
        assert_eq!(model.run().panel(), panel);
        update(&mut model, ViewMsg::ShowView(StageView::Keys));
        assert_eq!(model.run().panel(), Panel::Home);
    }
}

#[test]
fn a_classic_setting_is_strict_and_one_undo() {
    let chosen = |model: &Model| {
        let panel = &model.depiction().quorum;
        Vec::from_iter(Classic::VARIANTS.iter().copied().filter(|it| it.is_chosen(panel)))
    };
    for link in ["workbench", "preset=riak"] {
        for (classic, puts) in Classic::VARIANTS.iter().flat_map(|it| [(*it, 0), (*it, 1)]) {
            let mut model = opened(link);
            (0..puts).for_each(|_| ask(&mut model, 0, ClientMsg::Put));
            let before = model.history().world().cluster().policy.clone();
            assert_eq!(chosen(&model), []);
            update(&mut model, ClusterMsg::Classic(classic));
            assert_eq!(chosen(&model), [classic]);
            assert!(!model.history().world().cluster().policy.uses_stand_ins());
            assert!(model.outbox.notices.about(Topic::Sloppy).is_some());
            update(&mut model, BranchMsg::Undo);
            assert_eq!(model.history().world().cluster().policy, before);
            assert!(model.outbox.notices.about(Topic::Sloppy).is_none());
        }
    }
}

#[test]
fn write_all_fails_with_one_replica_down() {
    let mut model = opened("workbench");
    update(&mut model, ClusterMsg::Classic(Classic::WriteAll));
    let replica = super::live::replicas(&model)[1];
    update(&mut model, ClusterMsg::Crash(replica));
    ask(&mut model, 0, ClientMsg::Put);
    let ended = model.history().world().clients()[0].ended.unwrap();
    assert_ne!(ended.outcome, crate::dynamo::message::Outcome::Ok);
}
