//! Shows each replica's copy of the selected key.

use super::clock::{card_head, pip_button, shared_clock, sibling_lines};
use super::data::variant;
use crate::depiction::{Agreement, NodeState, ReplicaRow, ReplicasPanel};
use crate::text::page::{self, labels};
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ReplicasCardProps {
    pub panel: Rc<ReplicasPanel>,
}

#[component]
pub(crate) fn ReplicasCard(props: &ReplicasCardProps) -> Html {
    let link = use_link();
    let panel = &props.panel;
    let class = match panel.agreement {
        Agreement::Nothing => "tag tag-idle",
        Agreement::Converged => "tag tag-good",
        Agreement::Diverged => "tag tag-wait",
    };
    let agreement = page::who_is_behind(panel.agreement, &panel.behind);
    let tag = html! {
        <span {class} data-testid="agreement" data-agreement={variant(panel.agreement)}>{ agreement }</span>
    };
    html! {
        <section class="card replicas-card" aria-labelledby="replicas-title" data-testid="replicas">
            { card_head("replicas-title", labels::REPLICAS, &panel.key, tag) }
            <p class="empty" hidden={!panel.rows.is_empty()}>{ labels::REPLICAS_EMPTY }</p>
            <ul class="replica-rows">{ for panel.rows.iter().map(|one| row(one, &link)) }</ul>
        </section>
    }
}

fn row(row: &ReplicaRow, link: &AppLink) -> Html {
    let is_away = row.state != NodeState::Up;
    let away = if is_away { page::node_state_since(row.state, row.since) } else { String::new() };
    let stands_in = row.stands_in_for.as_ref().map(|primary| page::stands_in_for(primary));
    let class = classes!("replica-row", is_away.then_some("is-away"));
    html! {
        <li key={row.node} {class} data-holder={row.node.to_string()} data-state={variant(row.state)}
            data-stands-in-for={row.stands_in_for.clone()}>
            { pip_button(row.node, &row.name, row.color, link) }
            <span class="replica-holds">
                { note(away) }
                { note(stands_in.unwrap_or_default()) }
                <span class="muted" hidden={!row.siblings.is_empty()}>{ labels::HOLDS_NOTHING }</span>
                { sibling_lines(&row.siblings) }
                { shared_clock(&row.shared_clock) }
            </span>
        </li>
    }
}

fn note(text: String) -> Html {
    html! { <span class="replica-note" hidden={text.is_empty()}>{ text }</span> }
}
