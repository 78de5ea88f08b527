//! Names and items that the user types as a list.

use super::{ALICE, add_and_put, edit, requests, set_up, with_nodes, workbench};
use crate::app::story::RowEdit;
use crate::app::{ClusterDraft, FileMsg, Model};
use crate::text::page::labels;
use serde_json::{Value, json};

fn opened(file: &Value) -> Model {
    workbench(&format!("run={file}"))
}

fn names(model: &Model) -> Value {
    let names = model.history().world().names();
    json!([names.nodes, names.clients])
}

#[test]
fn a_new_seed_changes_no_name() {
    for (nodes, clients) in [
        (vec!["Node 1", "Node 2", "Node 3"], vec!["Mary Ann", "Bob"]),
        (vec!["Big box"], vec!["Mary Ann"]),
        (vec!["7"], vec!["Ng, Li", "Ng", "a; b"]),
    ] {
        let cluster = json!({"nodes": nodes, "preference": {"*": nodes}});
        let script = json!([{"get": {"client": clients[0], "key": "x"}}]);
        let mut model = opened(
            &json!({"version": 1, "cluster": cluster, "clients": clients, "script": script}),
        );
        let before = (names(&model), model.header().setup.preference.clone());
        let (nodes, clients, seed) = (nodes.join(", "), clients.join(", "), "7".to_owned());
        let draft = ClusterDraft { nodes, clients, seed, ..ClusterDraft::default() };
        set_up(&mut model, FileMsg::BuildCluster(draft));
        assert_eq!(model.header().setup.seed, 7, "{:?}", model.notices());
        assert_eq!((names(&model), model.header().setup.preference.clone()), before);
    }
}

#[test]
fn spaces_separate_names_only_without_commas() {
    for (typed, nodes) in [
        ("P Q  R", json!(["P", "Q", "R"])),
        (" Old box ,, P; Q,", json!(["Old box", "P", "Q"])),
        ("three", json!(["A", "B", "C"])),
    ] {
        let mut model = workbench("workbench");
        set_up(&mut model, with_nodes(typed));
        assert_eq!(names(&model)[0], nodes);
    }
}

#[test]
fn a_refusal_names_the_field_and_no_place_in_a_file() {
    let draft = ClusterDraft::default;
    for (field, draft) in [
        (labels::NODE_NAMES, ClusterDraft { nodes: "P, Q, P".to_owned(), ..draft() }),
        (labels::CLIENT_NAMES, ClusterDraft { clients: "Jo Jo".to_owned(), ..draft() }),
        (labels::TOKENS, ClusterDraft { tokens: "0".to_owned(), ..draft() }),
    ] {
        let mut model = workbench("workbench");
        set_up(&mut model, FileMsg::BuildCluster(draft));
        let text = &model.notices().last().expect("a notice").text;
        assert!(text.contains(field) && !text.contains("column") && !text.contains('['), "{text}");
    }
}

fn first_cart(model: &Model) -> Value {
    json!(requests(model)[0].written.as_ref().expect("a version").value.items())
}

#[test]
fn commas_separate_items_in_the_bar_as_in_a_step() {
    let mut model = workbench("workbench");
    add_and_put(&mut model, ALICE, "oil, rice");
    assert_eq!(first_cart(&model), json!(["milk", "oil", "rice"]));
}

#[test]
fn an_edit_keeps_a_files_item_with_a_comma() {
    let script = json!([{"put": {"key": "k", "value": ["nuts, salted"]}}, {"advance": "1s"}]);
    let mut model = opened(&json!({"version": 1, "clients": ["Ida"], "script": script}));
    edit(&mut model, 0, RowEdit::TypeValue("nuts, salted, tea".to_owned()));
    assert_eq!(first_cart(&model), json!(["nuts, salted", "tea"]));
}
