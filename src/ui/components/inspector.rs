//! Shows the selected node's data and its view of the cluster. Takes no space if no node is selected.

use super::clock::pip;
use super::icons::{Icon, icon};
use super::node_actions::{NODE_ACTIONS, Target, node_actions};
use super::why::prompts;
use crate::app::ViewMsg;
use crate::depiction::{MemberStatus, NodePanel, NodeState, Prompt};
use crate::text::page::{self, labels, ranges};
use crate::ui::link::{AppLink, use_link};
use crate::ui::menu;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct NodeInspectorProps {
    pub panel: Option<Rc<NodePanel>>,
    pub prompts: Vec<Prompt>,
    pub is_partitioned: bool,
    /// Whether this is the presenter view, which leaves out rare actions and the ring's statistics.
    pub presents: bool,
    pub on_close: Callback<()>,
}

#[component]
pub(crate) fn NodeInspector(props: &NodeInspectorProps) -> Html {
    let link = use_link();
    let card = |panel: &Rc<NodePanel>| node_card(panel, props, &link);
    html! { <div class="inspector-slot">{ for props.panel.iter().map(card) }</div> }
}

pub(super) fn close_button(link: &AppLink, msg: ViewMsg) -> Html {
    html! {
        <>
            <span class="spring"></span>
            <button class="icon-button" aria-label={labels::CLOSE} onclick={link.sends(msg)}>
                { icon(Icon::Close) }
            </button>
        </>
    }
}

/// Renders one entry of a description list.
pub(super) fn fact(name: &'static str, value: Html) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value }</dd></> }
}

pub(super) fn text(text: impl Into<AttrValue>) -> Html {
    html! { <span>{ text.into() }</span> }
}

/// Renders a comma-separated list, or `none` if it is empty.
fn listed(texts: impl Iterator<Item = String>, none: &'static str) -> Html {
    let texts: Vec<String> = texts.collect();
    if texts.is_empty() {
        return html! { <span class="muted">{ none }</span> };
    }
    text(texts.join(", "))
}

fn node_card(node: &NodePanel, props: &NodeInspectorProps, link: &AppLink) -> Html {
    let NodePanel { id, ref name, offset_us, state, member_status, role, .. } = *node;
    let (class, status) = match (member_status, state) {
        (MemberStatus::Left, _) => ("tag tag-idle", page::member_status(member_status)),
        (_, NodeState::Up) => ("tag tag-good", page::node_state(state).to_string()),
        _ => ("tag tag-wait", page::node_state(state).to_string()),
    };
    let (clients, peers) = (&node.clients, &node.fellows);
    let can_clean_up = node.can_clean_up;
    let target =
        Target { id, name, offset_us, state, member_status, role, can_clean_up, clients, peers };
    html! {
        <section key={id} id="inspected-node" class="card node-card" data-testid="node-inspector">
            <div class="card-head">
                { pip(&node.name, node.color) }
                <h2 class="card-title">{ page::node_title(&node.name) }</h2>
                <span {class} title={page::node_state_since(state, node.since)}>{ status }</span>
                <span class="spring"></span>
                <button class="icon-button" aria-label={labels::CLOSE} onclick={props.on_close.reform(|_| ())}>{ icon(Icon::Close) }</button>
            </div>
            <div id={NODE_ACTIONS} class="node-menu" role="group" aria-label={page::node_title(name)} data-testid="node-menu"
                onkeydown={|event| menu::on_key(&event)}>
                { node_actions(&target, props.is_partitioned, props.presents, link) }
            </div>
            { prompts(&props.prompts, link) }
            <dl class="facts">
                { node_facts(node, props.presents) }
                { for rare_node_facts(node) }
            </dl>
        </section>
    }
}

/// Renders the inspector's standard rows for a node: ranges, ring share, ring version, keys, hints or log entries, and
/// suspects.
fn node_facts(node: &NodePanel, presents: bool) -> Html {
    let keys = node.keys.iter().map(|(key, siblings)| page::stored_key(key, *siblings));
    let keys = match node.key_count {
        Some(count) => text(page::carts::key_count(count)),
        None => listed(keys, labels::NODE_NO_KEYS),
    };
    let hints = node.hints.iter().map(|(primary, key)| page::kept_hint(primary, key));
    let hints =
        hints.chain((node.more_hints > 0).then(|| page::shop::controls::more(node.more_hints)));
    let suspects = node.suspects.iter().map(|name| name.to_string());
    let owned = match node.ranges.is_empty() {
        true => html! { <span class="muted">{ ranges::NO_RANGE }</span> },
        false => node.ranges.iter().map(|range| text(range.clone())).collect(),
    };
    let ring = [
        fact(ranges::FIRST_REPLICA_FOR, owned),
        fact(labels::SHARE_OF_RING, text(page::share(node.share_thousandths))),
        fact(labels::NODE_RING, text(page::ring_known(node.ring, node.ring_is_old))),
    ];
    let kept_for = if node.has_log { labels::NODE_LOG } else { labels::NODE_HINTS };
    html! {
        <>
            if node.has_ring && !presents {
                { for ring }
            }
            { fact(labels::NODE_KEYS, keys) }
            { fact(kept_for, listed(hints, labels::NODE_NO_HINTS)) }
            { fact(labels::NODE_SUSPECTS, listed(suspects, labels::NODE_NO_SUSPECTS)) }
        </>
    }
}

/// Renders the optional rows: clock skew, phi values and leader.
fn rare_node_facts(node: &NodePanel) -> Vec<Html> {
    let mut facts = Vec::new();
    if node.offset_us != 0 {
        facts.push(fact(labels::NODE_CLOCK, text(page::clock_offset(node.offset_us))));
    }
    if !node.phis.is_empty() {
        let phis = node.phis.iter().map(|(peer, phi)| page::phi(peer, *phi));
        facts.push(fact(labels::NODE_PHI, listed(phis, "")));
    }
    if let Some(leader) = &node.leader {
        facts.push(fact(labels::NODE_LEADER, text(leader.clone())));
    }
    facts
}
