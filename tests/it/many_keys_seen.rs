//! The page stays calm with many keys: a short log, counts on the cards, and a transfer that ends soon.

use crate::app::{BranchMsg, ClientMsg, ClusterMsg, Model, Msg, TimeMsg, ViewMsg, update};
use crate::depiction::FlightRole;
use crate::scenario;
use crate::tests::it::playing::opened;
use crate::text::log;

fn filled(carts: u16) -> Model {
    let mut model = Model::new();
    update(&mut model, ClusterMsg::Fill(carts));
    model
}

fn counts(model: &Model) -> Vec<usize> {
    let nodes = model.depiction().stage.nodes.clone();
    nodes.iter().filter_map(|node| Some(node.key_count?.keys)).collect()
}

/// Sends the message `beat` until playback stops, and returns how many times it was sent.
fn beats(model: &mut Model, beat: fn() -> TimeMsg) -> usize {
    (0..10_000)
        .take_while(|_| {
            model.is_moving() && {
                update(model, beat());
                true
            }
        })
        .count()
}

#[test]
fn a_fill_is_one_line_and_can_be_undone() {
    let mut model = filled(300);
    assert_eq!(model.depiction().account.len(), 1);
    assert_eq!(counts(&model).iter().sum::<usize>(), 900);
    update(&mut model, ClusterMsg::Fill(1_000));
    assert_eq!(counts(&model).iter().sum::<usize>(), 3_000);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(counts(&model).iter().sum::<usize>(), 900);
    update(&mut model, BranchMsg::Undo);
    assert_eq!(counts(&model), [0; 0]);
    assert_eq!(counts(&filled(3)), [0; 0]);
}

#[test]
fn a_read_before_the_fill_and_one_after_it_are_both_right() {
    let mut model = Model::new();
    for msg in [
        Msg::Client(0, ClientMsg::Get),
        ClusterMsg::Fill(50).into(),
        Msg::Client(0, ClientMsg::Get),
    ] {
        update(&mut model, msg);
        update(&mut model, TimeMsg::JumpToEnd);
        assert_eq!(model.verdicts(), []);
    }
    assert_eq!(model.drafts()[0].items, model.depiction().replicas.rows[0].siblings[0].items);
}

#[test]
fn a_run_at_the_limit_refuses_new_keys_and_still_saves() {
    let mut model = filled(4_096);
    let before = model.saved_run();
    update(&mut model, ClusterMsg::Fill(4_097));
    update(&mut model, Msg::Client(0, ClientMsg::TypeKey("other".to_owned())));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    assert_eq!(model.saved_run(), before);
    assert!(!model.notices().is_empty());
    update(&mut model, Msg::Client(0, ClientMsg::TypeKey("cart:7".to_owned())));
    update(&mut model, Msg::Client(0, ClientMsg::Put));
    assert_ne!(model.saved_run(), before);
    assert!(scenario::parse(&model.saved_run()).is_ok());
}

#[test]
fn moving_or_repairing_many_carts_takes_seconds_and_a_few_lines() {
    let changes = [
        vec![ClusterMsg::AddNode],
        vec![ClusterMsg::Leave(1)],
        vec![ClusterMsg::wipe(1), ClusterMsg::Compare { node: 1, peer: 2 }],
    ];
    for (carts, change) in
        [300, 1_000].into_iter().flat_map(|carts| changes.iter().map(move |it| (carts, it)))
    {
        let begun = || {
            let mut model = filled(carts);
            change.iter().for_each(|msg| _ = update(&mut model, msg.clone()));
            model
        };
        let mut model = begun();
        let seconds = beats(&mut model, || TimeMsg::Frame(50_000)) / 20;
        let ticks = beats(&mut begun(), || TimeMsg::Tick);
        let depiction = model.depiction();
        assert!((5..=25).contains(&seconds), "{carts} carts, {change:?}: {seconds} s");
        assert!(ticks <= 30, "{carts} carts, {change:?}: {ticks} beats");
        assert!(depiction.account.len() <= 15, "{:#?}", depiction.account);
    }
}

#[test]
fn transfers_of_other_keys_show_their_names() {
    let mut model = opened(r#"{"version": 1, "cluster": {"nodes": 6}, "script": [{"fill": 300}]}"#);
    update(&mut model, TimeMsg::JumpToEnd);
    update(&mut model, ViewMsg::SelectNode(Some(0)));
    update(&mut model, ClusterMsg::AddNode);
    let depiction = model.depiction();
    let transfers =
        depiction.stage.flights.iter().filter(|flight| flight.role == FlightRole::Repair);
    let named =
        transfers.filter(|it| it.cargo.as_ref().is_some_and(|key| key.starts_with("cart:")));
    assert!(named.count() >= 3);
    let panel = depiction.node.as_ref().expect("a panel");
    assert_eq!(panel.key_count.map(|count| count.keys), Some(panel.keys.len()));
}

#[test]
fn a_join_of_many_keys_is_logged_as_complete() {
    let last_line = |mut model: Model| {
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, TimeMsg::JumpToEnd);
        model.depiction().account.last().map(|line| line.text.to_string())
    };
    assert_eq!(last_line(filled(300)), Some(log::has_joined(&["G"])));
}
