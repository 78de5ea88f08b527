//! The form for a new cluster: nodes, clients, tokens and random seed.

use crate::app::change::ChangeMsg;
use crate::app::{ClusterDraft, FileMsg};
use crate::text::page::{change, labels};
use crate::ui::browser;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct ClusterFormProps {
    /// The nodes' names, separated by commas.
    pub nodes: String,
    /// The clients' names, separated by commas.
    pub clients: String,
    /// Tokens per node.
    pub tokens: u16,
    pub seed: u64,
}

#[component]
pub(super) fn ClusterForm(props: &ClusterFormProps) -> Html {
    let link = use_link();
    let (nodes, clients) = (use_node_ref(), use_node_ref());
    let (tokens, seed) = (use_node_ref(), use_node_ref());
    let fields = [nodes.clone(), clients.clone(), tokens.clone(), seed.clone()];
    let add_client = link.sends(ChangeMsg::AddClient);
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let [nodes, clients, tokens, seed] =
            fields.each_ref().map(|field| browser::text_in(field).unwrap_or_default());
        link.send(FileMsg::BuildCluster(ClusterDraft { nodes, clients, tokens, seed }));
    };
    html! {
        <form class="names" {onsubmit}>
            { field(labels::NODE_NAMES, labels::NODE_NAMES_TIP, "node-names", nodes, &props.nodes) }
            { field(labels::CLIENT_NAMES, labels::CLIENT_NAMES, "client-names", clients, &props.clients) }
            <button class="button is-small" type="button" data-testid="form-add-client" onclick={add_client}>{ change::ADD_CLIENT }</button>
            <div class="numbers">
                { field(labels::TOKENS, labels::TOKENS_TIP, "tokens", tokens, &props.tokens.to_string()) }
                { field(labels::SEED, labels::SEED_TIP, "seed", seed, &props.seed.to_string()) }
            </div>
            <button class="button is-small" type="submit" data-testid="build-cluster">{ labels::BUILD_CLUSTER }</button>
        </form>
    }
}

fn field(
    label: &'static str,
    title: &'static str,
    name: &'static str,
    node: NodeRef,
    value: &str,
) -> Html {
    html! {
        <label {title}>
            <span>{ label }</span>
            <input ref={node} class="field" value={value.to_owned()} data-testid={name} />
        </label>
    }
}
