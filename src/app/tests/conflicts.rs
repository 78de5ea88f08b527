//! What the workbench says and offers when there are siblings.

use super::live::{ALICE, BOB, click, replicas, request, workbench};
use crate::app::{ClientMsg, ClusterMsg, MergeChoice, Model, Msg, ViewMsg, WhyMsg, update};
use crate::check::why::{Fact, Inquiry, Question};
use crate::dynamo::ids::NodeId;
use crate::dynamo::message::Outcome;
use crate::scene::{Mark, RequestKind, StageView};
use crate::text::log;
use crate::text::page::version_view;

fn may_merge(model: &Model) -> Vec<bool> {
    model.scene().clients.iter().map(|client| client.can_merge).collect()
}

#[test]
fn only_a_get_with_siblings_offers_merge() {
    let mut model = workbench("workbench");
    request(&mut model, ALICE, ClientMsg::Put);
    request(&mut model, BOB, ClientMsg::Put);
    assert_eq!(model.scene().clients[1].siblings.len(), 2, "a put's reply lists both");
    assert_eq!(may_merge(&model), [false, false]);
    request(&mut model, ALICE, ClientMsg::Get);
    assert_eq!(may_merge(&model), [true, false]);
    request(&mut model, ALICE, ClientMsg::Merge(MergeChoice::Union));
    assert_eq!(may_merge(&model), [false, false]);
}

fn explained(model: &mut Model, msg: WhyMsg) -> &Inquiry {
    update(model, msg);
    while model.has_forks_to_run() {
        update(model, WhyMsg::Work);
    }
    &model.why.as_ref().expect("an explanation").inquiry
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
    let second = model.why().expect("a panel").related[0].question;
    assert!(matches!(second, Question::Delay(_)));
    assert_eq!(tells(explained(&mut model, WhyMsg::Ask(second))), (false, true));
}

#[test]
fn two_puts_through_one_node_show_the_gap_and_no_inequality() {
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
    for sibling in &model.scene().stage.drawing.buttons[1..] {
        let crate::scene::StageAction::CompareVersion(id) = sibling.action else { continue };
        update(&mut model, ViewMsg::CompareVersion(id));
    }
    let scene = model.scene();
    let marks = scene.stage.drawing.above.iter().flat_map(|group| group.marks.iter());
    let texts: Vec<&str> = marks
        .filter_map(|it| if let Mark::Text(label) = it { Some(&*label.text) } else { None })
        .collect();
    assert!(version_view::never_saw(2).iter().any(|it| texts.contains(&it.as_str())), "{texts:?}");
    assert!(!texts.iter().any(|text| text.contains(['<', '>'])), "{texts:?}");
}

#[test]
fn a_put_after_a_timed_out_one_names_it_as_the_sibling() {
    let mut model = workbench("nodes=3");
    request(&mut model, ALICE, ClientMsg::Put);
    replicas(&model)
        .split_off(1)
        .into_iter()
        .for_each(|node| click(&mut model, ClusterMsg::Crash(node)));
    let headline = |model: &Model| model.scene().headline.clone().expect("a headline").text;
    assert_eq!(request(&mut model, ALICE, ClientMsg::Put), Outcome::Unknown);
    assert!(headline(&model).contains(&log::only_up(1)));
    click(&mut model, ClusterMsg::RESTART_ALL);
    request(&mut model, ALICE, ClientMsg::Put);
    let key = &model.drafts()[0].key;
    let put = log::RequestSubject { client: "Alice", kind: RequestKind::Put, key };
    let node = model.history.world().names().node(NodeId(replicas(&model)[0]));
    assert_eq!(
        *headline(&model),
        log::conflict(node, key, 2, log::ConflictCause::Unconfirmed(put))
    );
    let resolved = log::own_siblings_replaced(put, 2);
    request(&mut model, ALICE, ClientMsg::Put);
    assert_eq!(*headline(&model), resolved);
}
