//! Two exam questions (Wisconsin CS 544, fall 2023 and spring 2024), typed into the page.

use crate::app::{
    BranchMsg, ClientMsg, ClusterMsg, FileMsg, Model, Msg, PageView, Request, TimeMsg, ViewMsg,
    update,
};

const FIRST: &str = "ring: −8 to 7\nn1: −6\nn2: −5, 7\nn3: −2, 4\nkey row: −5\ncopies: 2";
const SECOND: &str = "n1: 5, 8; n2: 11, 15; n3: -2, 12; n4: -5, 20\nRF=3\nkey: -1\njoin n5: -4, 9";

fn use_ring(model: &mut Model, text: &str) {
    update(model, FileMsg::TypeRing(text.to_owned()));
    update(model, FileMsg::UseRing);
}

fn typed(text: &str) -> Model {
    let mut model = Model::new();
    use_ring(&mut model, text);
    assert_eq!(model.own_ring().problem, None);
    model
}

fn replicas(model: &Model) -> Vec<String> {
    model.depiction().replicas.rows.iter().map(|row| row.name.to_string()).collect()
}

fn ranges(model: &mut Model, node: u16) -> Vec<String> {
    update(model, ViewMsg::SelectNode(Some(node)));
    model.depiction().node.as_ref().expect("a panel").ranges.clone()
}

/// Plays the run to its end, and asserts that the headline contains every string in `parts`.
fn ends_with_headline(model: &mut Model, parts: &[&str]) {
    update(model, TimeMsg::JumpToEnd);
    let headline =
        model.depiction().headline.as_ref().expect("a headline").text.replace('\u{a0}', " ");
    assert!(parts.iter().all(|part| headline.contains(part)), "{headline}");
}

#[test]
fn a_node_owns_the_key_on_its_token() {
    for preset in ["dynamo", "riak", "cassandra", "dynamodb", "mysql"] {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset(preset));
        use_ring(&mut model, FIRST);
        assert_eq!(replicas(&model), ["n2", "n3"], "{preset}");
        assert_eq!(ranges(&mut model, 1), ["(−6, −5]", "(4, 7]"]);
        assert!(ranges(&mut model, 0)[0].starts_with("(7, −6] "));
        assert_eq!((model.depiction().quorum.r, model.depiction().quorum.w), (2, 2));
    }
}

#[test]
fn a_join_and_a_leave_say_who_hands_over_which_range() {
    let mut model = typed(SECOND);
    assert_eq!(replicas(&model), ["n1", "n2", "n3"]);
    assert!(model.own_ring().join.is_some_and(|label| label.contains("n5")));
    update(&mut model, ClusterMsg::AddNode);
    ends_with_headline(&mut model, &["n5 takes", "(−5, −4] from n3", "(8, 9] from n2"]);
    assert_eq!(ranges(&mut model, 4), ["(−5, −4]", "(8, 9]"]);
    assert_eq!(model.own_ring().join, None);
    update(&mut model, ClusterMsg::Leave(2));
    ends_with_headline(&mut model, &["n3 hands", "(−4, −2] to n1", "(11, 12] to n2"]);
}

#[test]
fn a_queued_join_splits_the_ring_that_the_first_one_left() {
    for preset in ["dynamo", "cassandra"] {
        let mut model = Model::new();
        update(&mut model, FileMsg::ChoosePreset(preset));
        use_ring(&mut model, "A=10, B=40, key: 15, join C=30, join D=20");
        update(&mut model, Msg::Client(0, ClientMsg::Put));
        update(&mut model, TimeMsg::JumpToEnd);
        update(&mut model, ClusterMsg::AddNode);
        update(&mut model, ClusterMsg::AddNode);
        ends_with_headline(&mut model, &["D takes (10, 20] from C"]);
    }
}

#[test]
fn a_link_reopens_the_ring_with_its_key() {
    let mut model = Model::new();
    update(&mut model, ViewMsg::ShowView(PageView::Quorum));
    use_ring(&mut model, FIRST);
    let [Request::CopyLink(link)] = &update(&mut model, FileMsg::Share)[..] else {
        panic!("no link")
    };
    let mut other = Model::new();
    update(&mut other, FileMsg::OpenText(link.clone()));
    assert_eq!((other.page_view(), &*other.depiction().replicas.key), (PageView::Ring, "row"));
    assert_eq!(replicas(&other), ["n2", "n3"]);
    assert_eq!(other.own_ring().text, FIRST.replace('−', "-"));
}

#[test]
fn undo_brings_back_the_old_run() {
    let mut used = Model::new();
    update(&mut used, Msg::Client(0, ClientMsg::Put));
    for mut model in [Model::new(), used, typed(SECOND)] {
        let before = model.saved_run();
        use_ring(&mut model, FIRST);
        update(&mut model, BranchMsg::Undo);
        assert_eq!(model.saved_run(), before);
    }
}

#[test]
fn a_mistake_keeps_the_run_and_the_text() {
    let mut model = typed(FIRST);
    let before = model.saved_run();
    use_ring(&mut model, "A: 1\nB: 1");
    let card = model.own_ring();
    assert!(card.problem.is_some_and(|problem| problem.starts_with("Line 2")));
    assert_eq!((card.text.as_str(), model.saved_run()), ("A: 1\nB: 1", before));
}

#[test]
fn nodes_may_have_the_names_of_the_clients() {
    assert_eq!(replicas(&typed("Alice: 1, Bob: 5, key: 3")), ["Bob", "Alice"]);
}

#[test]
fn a_hashed_ring_sums_up_many_ranges() {
    for (tokens, entries) in [(2, 2), (64, 1)] {
        let mut model = Model::new();
        let file = format!(r#"{{"version": 1, "cluster": {{"virtual_nodes": {tokens}}}}}"#);
        update(&mut model, FileMsg::OpenText(file));
        assert_eq!(ranges(&mut model, 0).len(), entries);
    }
}
