//! What the workbench says and offers when there are siblings.

mod plain_clocks;

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, MergeChoice, Model, Msg, ViewMsg, WhyMsg, update};
use crate::check::why::{Change, Fact, Inquiry, Question};
use crate::depiction::{CardTone, Mark, RequestKind, Size, StageView};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::scenario;
use crate::sim::ledger::Ledger;
use crate::text::log;
use crate::text::page::version_view;
use serde_json::json;

fn may_merge(model: &Model) -> Vec<bool> {
    model.depiction().clients.iter().map(|client| client.can_merge).collect()
}

#[test]
fn only_a_get_with_siblings_offers_merge() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    assert_eq!(model.depiction().clients[1].siblings.len(), 2, "a put's reply lists both");
    assert_eq!(may_merge(&model), [false, false]);
    request(&mut model, ALICE, ClientMsg::Get);
    assert_eq!(may_merge(&model), [true, false]);
    request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
    assert_eq!(may_merge(&model), [false, false]);
}

fn explained(model: &mut Model, msg: WhyMsg) -> &Inquiry {
    update(model, msg);
    while model.run().overlays().has_forks_to_run() {
        update(model, WhyMsg::Work);
    }
    &model.run.overlays.why.as_ref().expect("an explanation").inquiry
}

#[test]
fn a_search_in_the_time_given_finds_what_one_without_a_limit_does() {
    let puts = "Ann puts y = 1 via A;".repeat(190);
    let story = format!(
        "story=3 nodes, R = 1, W = 1, strict, anti-entropy off;Cut off C, Bob;Ann puts 1 via A;{puts}Bob gets via C"
    );
    let [mut whole, mut sliced] = [(); 2].map(|()| workbench(&story));
    explained(&mut whole, WhyMsg::AskAboutStage);
    update(&mut sliced, WhyMsg::AskAboutStage);
    assert!(sliced.run().overlays().is_searching());
    while sliced.run().overlays().has_forks_to_run() {
        if sliced.run().overlays().is_searching() {
            let (before, mut slices) = (sliced.run().overlays().why(), 0..2);
            sliced.search_causes(|| slices.next().is_some());
            assert_eq!(sliced.run().overlays().why(), before);
        } else {
            update(&mut sliced, WhyMsg::Work);
        }
    }
    assert_eq!(sliced.run().overlays().why(), whole.run().overlays().why());
}

#[test]
fn why_explains_the_siblings_first_and_their_delay_second() {
    let mut model = workbench("workbench");
    for node in replicas(&model).split_off(1) {
        click(&mut model, ClusterMsg::Crash(node));
    }
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    // This node hasn't found the dead yet.
    request(&mut model, ALICE, ClientMsg::AskOnce(0, Box::new(ClientMsg::Get)));
    let tells = |inquiry: &Inquiry| {
        let facts = || inquiry.steps().expect("steps").iter().map(|step| &step.fact);
        (facts().any(|it| matches!(it, Fact::Concurrent { .. })), facts().any(Fact::is_wait))
    };
    assert_eq!(tells(explained(&mut model, WhyMsg::AskAboutStage)), (true, false));
    let second = model.run().overlays().why().expect("a panel").related[0].question;
    assert!(matches!(second, Question::Delay(_)));
    assert_eq!(tells(explained(&mut model, WhyMsg::Ask(second))), (false, true));
}

#[test]
fn two_puts_through_one_node_compare_as_plain_counters_and_say_what_the_writer_saw() {
    let mut model = workbench("nodes=3");
    let alices = model.drafts()[0].coordinator;
    update(&mut model, Msg::Client(BOB, ClientMsg::ChooseCoordinator(alices)));
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Get);
    for (client, item) in [(ALICE, "eggs"), (BOB, "jam")] {
        update(&mut model, Msg::Client(client, ClientMsg::AddItem(item.to_owned())));
        request(&mut model, client, ClientMsg::Put);
    }
    for sibling in &model.depiction().stage.drawing.buttons[1..] {
        let crate::depiction::StageAction::CompareVersion(id) = sibling.action else { continue };
        update(&mut model, ViewMsg::CompareVersion(id));
    }
    let depiction = model.depiction();
    let marks = depiction.stage.drawing.above.iter().flat_map(|group| group.marks.iter());
    let texts: Vec<&str> = marks
        .filter_map(|it| if let Mark::Text(label) = it { Some(&*label.text) } else { None })
        .collect();
    let node = model.history().world().names().node(NodeId(alices.expect("a coordinator")));
    for text in [format!("{node}:2"), format!("{node}:3"), format!("saw {node}:1")] {
        assert!(texts.contains(&text.as_str()), "{text} in {texts:?}");
    }
    let is_ahead = |it: &&str| *it == version_view::ahead("Bob") || it.contains('<');
    assert!(texts.iter().any(is_ahead), "{texts:?}");
    assert_eq!(texts.join(" ").matches("dotted version vector").count(), 1, "{texts:?}");
}

#[test]
fn a_put_after_a_timed_out_one_names_it_as_the_sibling() {
    let mut model = workbench("nodes=3");
    request(&mut model, ALICE, ClientMsg::Put);
    replicas(&model)
        .split_off(1)
        .into_iter()
        .for_each(|node| click(&mut model, ClusterMsg::Crash(node)));
    let headline = |model: &Model| model.depiction().headline.clone().expect("a headline").text;
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Unknown);
    assert!(headline(&model).contains(&log::only_up(1)));
    click(&mut model, ClusterMsg::RestartAll);
    request(&mut model, ALICE, ClientMsg::Put);
    let key = &model.drafts()[0].key;
    let put = log::RequestSubject { client: "Alice", kind: RequestKind::Put, key };
    let node = model.history().world().names().node(NodeId(replicas(&model)[0]));
    assert_eq!(
        *headline(&model),
        log::conflict(node, key, 2, log::ConflictCause::Unconfirmed(put))
    );
    let resolved = log::own_siblings_replaced(put, 2);
    request(&mut model, ALICE, ClientMsg::Put);
    assert_eq!(*headline(&model), resolved);
}

#[test]
fn a_client_whose_number_skipped_unseen_writes_is_told_to_get() {
    let mut model = workbench("nodes=3");
    let alices = model.drafts()[0].coordinator;
    update(&mut model, Msg::Client(BOB, ClientMsg::ChooseCoordinator(alices)));
    let node = model.history().world().names().node(NodeId(alices.expect("a coordinator"))).clone();
    let headline = |model: &Model| model.depiction().headline.clone().expect("a headline").text;
    for client in [ALICE, ALICE, BOB] {
        request(&mut model, client, ClientMsg::Put);
    }
    let reason = log::despite_counters([&format!("{node}:2"), &format!("{node}:3")]);
    assert_eq!(
        *headline(&model),
        log::conflict_despite_counters(["Alice", "Bob"], "cart", &reason)
    );
    assert!(model.depiction().clients[1].context.is_empty());
    request(&mut model, BOB, ClientMsg::Put);
    let key = &model.drafts()[1].key;
    let put = log::RequestSubject { client: "Bob", kind: RequestKind::Put, key };
    assert_eq!(*headline(&model), log::conflict(&node, key, 3, log::ConflictCause::Skipped(put)));

    let spoken = crate::text::page::node_contents(&model.depiction().stage.nodes[0]);
    for clock in [":2)", ":3, saw nothing)", ":4, saw nothing)"] {
        assert!(spoken.contains(&format!("({node}{clock}")), "{spoken}");
    }
}

#[test]
fn first_versions_fork_from_the_empty_key_and_no_pin_joins_them() {
    let mut model = workbench("workbench");
    update(&mut model, ViewMsg::ShowView(StageView::Versions));
    for (client, msg) in [(ALICE, ClientMsg::Put), (BOB, ClientMsg::Put), (ALICE, ClientMsg::Get)] {
        request(&mut model, client, msg);
    }
    for (width, height) in [(3_900, 4_110), (7_280, 4_240), (10_960, 6_760)] {
        model.resize_stage(Size { width, height });
        let depiction = model.depiction();
        let drawing = &depiction.stage.drawing;
        let [upper, lower] = [0, 1].map(|at| drawing.buttons[at].area);
        let is_origin = |mark: &Mark| matches!(mark, Mark::Text(it) if *it.text == *version_view::ORIGIN && it.area.right() < upper.left);
        assert!(drawing.marks().any(is_origin), "{width}");
        let spanning = Vec::from_iter(drawing.marks().filter_map(|mark| match mark {
            Mark::Box { area, role: "pin", .. }
                if area.top <= upper.bottom() && area.bottom() >= lower.top =>
            {
                Some(area)
            }
            _ => None,
        }));
        assert!(
            matches!(spanning[..], [it] if it.left > upper.right().max(lower.right())),
            "{width}: {spanning:?}"
        );
    }
}

/// Lets Alice and Bob take turns at adding an item through one node, without a get.
pub(super) fn with_three_siblings() -> Model {
    let mut model = workbench("workbench");
    let alices = model.drafts()[0].coordinator;
    update(&mut model, Msg::Client(BOB, ClientMsg::ChooseCoordinator(alices)));
    for (client, next) in [(ALICE, "eggs"), (BOB, "jam"), (ALICE, "tea"), (BOB, "rice")] {
        request(&mut model, client, ClientMsg::Put);
        update(&mut model, Msg::Client(client, ClientMsg::AddItem(next.to_owned())));
    }
    model
}

#[test]
fn reading_first_drops_no_item_that_nobody_removed() {
    let mut model = with_three_siblings();
    request(&mut model, ALICE, ClientMsg::Get);
    let ledger = Ledger::of(model.history().trace());
    let mut tried = 0;
    for (change, _) in explained(&mut model, WhyMsg::AskAboutStage).alternatives() {
        let Change::ReadFirst { context, value, .. } = change else { continue };
        let replaced = ledger.iter().filter(|it| it.dot.is_some_and(|dot| context.contains(dot)));
        let mut items = replaced.flat_map(|it| &it.value).flat_map(|it| it.items());
        assert!(items.all(|item| value.items().contains(item)), "{change:?}");
        tried += 1;
    }
    assert!(tried > 1);
}

#[test]
fn why_suggests_a_merge_only_for_plain_puts_of_carts() {
    let (ann, ben) = (json!(["Ann"]), json!(["Ben"]));
    for (preset, key, values, conditional, should_merge) in [
        ("cassandra", "cart", [&ann, &ben], None, true),
        ("dynamo", "cart", [&ann, &ben], None, true),
        ("cassandra", "cart", [&ann, &ben], Some((0, json!({"absent": true}))), false),
        ("cassandra", "cart", [&ann, &ben], Some((2, json!({"equals": ann}))), false),
        ("cassandra", "seat:1", [&ann, &ben], None, false),
        ("dynamo", "seat:1", [&ann, &ben], None, false),
        ("dynamo", "cart", [&json!("Ann"), &json!("Ben")], None, false),
        ("dynamo", "cart", [&json!("Ann"), &ben], None, false),
    ] {
        let mut script = json!([
            {"put": {"client": "Ann", "key": key, "value": values[0]}}, {"advance": "1s"},
            {"put": {"client": "Ben", "key": key, "value": values[1]}}, {"advance": "1s"},
            {"get": {"client": "Ann", "key": key}}, {"advance": "1s"},
        ]);
        if let Some((step, condition)) = conditional {
            script[step]["put"]["if"] = condition;
        }
        let file = json!({"version": 1, "cluster": {"preset": preset, "nodes": 3},
            "clients": ["Ann", "Ben"], "script": script});
        let played = scenario::play(&scenario::parse(&file.to_string()).unwrap());
        let read = Ledger::of(played.history.trace()).iter().next_back().unwrap().op;
        let why =
            Inquiry::explain(&played.history, played.ended_at, Question::Reply(read)).unwrap();
        let merges = why.alternatives().any(|(change, _)| {
            matches!(change, Change::ReadFirst { value, .. } if value.items().len() > 1)
        });
        assert_eq!(merges, should_merge, "{file}\n{why}");
    }
}

#[test]
fn known_siblings_that_reach_another_node_are_no_new_conflict() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    let absent = replicas(&model)[2];
    click(&mut model, ClusterMsg::Crash(absent));
    request(&mut model, ALICE, ClientMsg::Put);
    let depiction = model.depiction();
    assert_eq!(depiction.stage.nodes.iter().filter(|node| node.holds.len() == 2).count(), 4);
    assert_eq!(depiction.headline.as_ref().map(|it| it.tone), Some(CardTone::Idle));
}
