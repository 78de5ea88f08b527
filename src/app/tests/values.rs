use crate::app::tests::run_forks;
use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, MergeChoice, Model, Msg, TimeMsg, UpdateMsg,
    ViewMsg, WhyMsg, update,
};
use crate::depiction::ValueKind::{Carts, Numbers};
use crate::depiction::{Size, StageView, written_in};
use rand_core::RngCore;
use rand_pcg::Pcg32;

fn opened(link: &str) -> Model {
    let mut model = Model::new();
    play(&mut model, FileMsg::OpenText(link.to_owned()));
    model
}

fn play(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
    update(model, TimeMsg::JumpToEnd);
}

fn put(client: u16) -> Msg {
    Msg::Client(client, ClientMsg::PutOrAsk)
}

fn typed(text: &str) -> Msg {
    Msg::Client(0, UpdateMsg::TypeItem(text.to_owned()).into())
}

fn written(model: &Model) -> Vec<String> {
    written_in(model.history().done(), &model.run.selection.key).map(ToString::to_string).collect()
}

#[test]
fn puts_count_up_across_clients_typing_undo_and_reopening() {
    let mut model = opened("values=numbers");
    for msg in [put(0), put(1), typed(" on "), put(0), put(0), typed("10"), put(0), put(1)] {
        play(&mut model, msg);
    }
    assert_eq!(written(&model), ["1", "2", "on", "3", "10", "11"]);
    update(&mut model, BranchMsg::Undo);
    let reopened = opened(&model.saved_run().replace("\"x\"", "\"flag\""));
    for draft in model.drafts().iter().chain(reopened.drafts()) {
        assert_eq!(draft.next_text().as_deref(), Some("11"));
    }
}

#[test]
fn links_choose_values_unless_the_run_has_its_own() {
    for (link, kind, has_notice) in [
        ("values=numbers", Numbers, false),
        ("preset=cassandra&Values=Numbers.", Numbers, false),
        ("values=numbers&present=1&nodes=3", Numbers, false),
        ("values=carts", Carts, false),
        ("values=numbers&values=carts", Numbers, true),
        ("values=letters&nodes=3", Carts, true),
        ("values=numbers&example=two-carts", Carts, true),
    ] {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(link.to_owned()));
        assert_eq!((model.values(), !model.notices().is_empty()), (kind, has_notice), "{link}");
        let shared = opened(&model.link());
        assert_eq!(
            (shared.values(), &shared.run.selection.key),
            (kind, &model.run.selection.key),
            "{link}"
        );
    }
}

#[test]
fn switching_keeps_the_replicas_and_can_be_undone() {
    let mut model = Model::new();
    play(&mut model, put(0));
    let replicas =
        |model: &Model| Vec::from_iter(model.depiction().stage.nodes.iter().map(|it| it.replica));
    let before = (model.saved_run(), replicas(&model));
    update(&mut model, Msg::Values(Numbers));
    assert_eq!((&*model.drafts()[1].key, replicas(&model)), ("x", before.1));
    update(&mut model, BranchMsg::Undo);
    assert_eq!((model.saved_run(), model.values()), (before.0, Carts));
}

#[test]
fn a_new_run_resets_the_drafts_and_keeps_their_kind() {
    for (link, first) in [("values=carts", ["[milk]", "[bread]"]), ("values=numbers", ["1", "2"])] {
        for anew in [FileMsg::StartOver, FileMsg::ChoosePreset("cassandra")] {
            let mut model = opened(link);
            let add = Msg::Client(0, ClientMsg::AddItem("tea".into()));
            for msg in [
                add,
                put(0),
                Msg::Client(1, ClientMsg::Get),
                typed("7"),
                anew.into(),
                put(0),
                put(1),
            ] {
                play(&mut model, msg);
            }
            assert_eq!(written(&model), first);
        }
    }
}

#[test]
fn siblings_end_by_keeping_or_typing_one() {
    let keep = Msg::Client(0, ClientMsg::Merge(MergeChoice::Keep(1)));
    for (resolve, left) in [(keep, "2"), (put(0), "7")] {
        let mut model = opened("values=numbers");
        let get = Msg::Client(0, ClientMsg::Get);
        [put(0), put(1), get.clone()].into_iter().for_each(|msg| play(&mut model, msg));
        assert!(model.depiction().clients[0].can_merge);
        [typed("7"), resolve, get].into_iter().for_each(|msg| play(&mut model, msg));
        let depiction = opened(&model.link()).depiction();
        assert_eq!(
            Vec::from_iter(depiction.clients[0].siblings.iter().map(|it| it.items.concat())),
            [left]
        );
    }
}

#[test]
fn a_presenter_puts_another_cart_unless_it_was_edited() {
    let mut model = Model::new();
    let remove = Msg::Client(0, ClientMsg::RemoveItem("eggs".into()));
    for msg in [ViewMsg::Enlarge(true).into(), put(0), put(0), remove, put(0), put(0), put(1)] {
        play(&mut model, msg);
    }
    assert_eq!(written(&model), ["[milk]", "[milk, eggs]", "[milk]", "[milk, jam]", "[bread]"]);
}

#[test]
fn a_number_names_its_key_on_copies_and_clients() {
    let mut model = opened("values=numbers");
    play(&mut model, put(0));
    let depiction = model.depiction();
    for shown in [format!("{:?}", depiction.stage.pieces), format!("{:?}", depiction.stage.clients)]
    {
        assert!(shown.contains("x = 1"));
    }
}

#[test]
fn a_join_gives_shares_only_of_many_keys() {
    for (store, has_shares) in [(put(0), false), (ClusterMsg::Fill(30).into(), true)] {
        let mut model = opened("values=numbers&view=keys");
        play(&mut model, store);
        play(&mut model, ClusterMsg::AddNode);
        let depiction = model.depiction();
        assert_eq!(
            format!("{:?}", (&depiction.headline, &depiction.stage.drawing)).contains('%'),
            has_shares
        );
    }
}

/// Asserts that no string in a value's debug output mentions carts or items. That covers fields that are added later
/// too.
fn assert_no_carts(shown: &dyn std::fmt::Debug) {
    for text in format!("{shown:?}").replace("\\\"", "").split('"').skip(1).step_by(2) {
        let lower = text.to_ascii_lowercase();
        assert!(
            !["cart", "item", "milk", "eggs"].iter().any(|word| lower.contains(word)),
            "{text}"
        );
    }
}

fn read_every_view(model: &mut Model) {
    for view in StageView::ALL {
        update(model, ViewMsg::ShowView(*view));
        let depiction = model.depiction();
        assert_no_carts(&(&depiction.stage, &depiction.headline));
    }
    assert_no_carts(&(
        model.depiction(),
        model.verdicts(),
        model.system(),
        model.document().quorum_caveat(),
    ));
}

fn random_move(dice: &mut Pcg32) -> Msg {
    let mut below = |end: u32| u16::try_from(dice.next_u32() % end).unwrap();
    let (client, node) = (below(2), below(4));
    match below(16) {
        0..=4 => put(client),
        5..=7 => Msg::Client(client, ClientMsg::Get),
        8 => Msg::Client(client, ClientMsg::Delete),
        9 => ClusterMsg::Crash(node).into(),
        10 => ClusterMsg::RestartAll.into(),
        11 => ClusterMsg::CutOff(vec![node]).into(),
        12 => ClusterMsg::wipe(node).into(),
        13 => ClusterMsg::AddNode.into(),
        14 => ClusterMsg::Compare { node, peer: (node + 1) % 4 }.into(),
        _ => Msg::Client(client, ClientMsg::Merge(MergeChoice::Keep(node.into()))),
    }
}

fn sweep(link: &str, stream: u64) {
    for seed in 0..crate::effort::small_or(1, 8) {
        let mut dice = Pcg32::new(seed, stream);
        let mut model = opened(link);
        assert_eq!(model.values(), Numbers, "{:?}", model.notices());
        let width = [10_000, 3_600][dice.next_u32() as usize % 2];
        model.resize_stage(Size { width, height: width * 2 / 3 + 1_000 });
        read_every_view(&mut model);
        for step in 0..8 {
            update(&mut model, random_move(&mut dice));
            update(&mut model, ViewMsg::SelectNode(Some(step % 4)));
            update(&mut model, TimeMsg::StepForward);
            let newest = model.history().world().next_flight().0.checked_sub(1);
            update(&mut model, ViewMsg::SelectMessage(newest));
            assert_no_carts(&(
                model.depiction(),
                model.notices(),
                model.run().forms().put_choice(),
            ));
            update(&mut model, TimeMsg::JumpToEnd);
            read_every_view(&mut model);
            update(&mut model, ViewMsg::ShowView(StageView::Ring));
            update(&mut model, WhyMsg::AskAboutStage);
            run_forks(&mut model);
            assert_no_carts(&(model.run().overlays().why(), model.run().prompts(step % 4)));
            update(&mut model, WhyMsg::Close);
        }
    }
}

#[test]
fn nothing_speaks_of_carts_with_vector_clocks() {
    sweep("values=numbers&nodes=4&r=1&w=1", 1);
}

#[test]
fn nothing_speaks_of_carts_with_timestamps() {
    sweep("values=numbers&nodes=4&preset=cassandra", 2);
}

#[test]
fn nothing_speaks_of_carts_with_a_leader() {
    sweep("values=numbers&nodes=4&preset=mysql", 3);
}

#[test]
fn nothing_speaks_of_carts_in_a_file_with_text() {
    sweep(
        r#"{"version": 1, "cluster": {"preset": "riak", "nodes": 4}, "clients": ["Ann", "Ben"],
        "script": [{"put": {"client": "Ann", "key": "door", "value": "open"}}]}"#,
        4,
    );
}
