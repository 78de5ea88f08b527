//! The partition card: a form that splits nodes and clients into groups, and the current groups with buttons
//! to heal them.

use super::clock_offset::end_handle;
use super::data::variant;
use super::icons::{Icon, icon};
use crate::app::{ClusterMsg, MoveWord, PartitionDraft};
use crate::depiction::{NamedEnd, PartitionPanel, StandingGroup};
use crate::text::page::{self, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The ID of the button that heals all partitions. Clicking the stage's partition tag focuses it.
pub(crate) const HEAL_ALL: &str = "partition-heal-all";

#[derive(Properties, PartialEq)]
pub(crate) struct PartitionCardProps {
    pub panel: Rc<PartitionPanel>,
    pub draft: PartitionDraft,
    pub on_draft: Callback<PartitionDraft>,
}

#[component]
pub(crate) fn PartitionCard(props: &PartitionCardProps) -> Html {
    let link = use_link();
    let PartitionCardProps { panel, draft, on_draft } = props;
    let standing = panel.groups.len();
    let row = |end: &NamedEnd| choice(end, draft, on_draft);
    html! {
        <section class="card partition-card" hidden={!link.offers(MoveWord::Partition) && !link.offers(MoveWord::Heal)}
            aria-labelledby="partition-title" data-testid="partition-card">
            <div class="card-head">
                <h2 id="partition-title" class="card-title">{ labels::PARTITION_TITLE }</h2>
                <span class="spring"></span>
                <span class="tag tag-wait" hidden={standing == 0} data-testid="partition-count">
                    { page::groups_standing(standing) }
                </span>
            </div>
            <div class="standing-slot">
                { for (standing > 0).then(|| current_groups(&panel.groups, &link)) }
            </div>
            <p class="partition-how">{ labels::PARTITION_HOW }</p>
            <div class="partition-ends">{ for panel.ends.iter().map(row) }</div>
            { one_way(draft, on_draft) }
            { apply(draft, panel, &link) }
        </section>
    }
}

/// Renders the group selector for one node or client.
fn choice(end: &NamedEnd, draft: &PartitionDraft, on_draft: &Callback<PartitionDraft>) -> Html {
    let (id, chosen) = (end_handle("group", end.end), draft.group_of(end.end));
    let part = |group: u8| {
        let (draft, end) = (draft.clone(), end.end);
        let onchange = on_draft.reform(move |_: Event| draft.with(end, group));
        html! {
            <label key={group} class="segment" data-testid={format!("{id}-{group}")}>
                <input type="radio" class="visually-hidden" name={id.clone()}
                    aria-label={page::group(u16::from(group))} checked={chosen == group} {onchange} />
                <span>{ group }</span>
            </label>
        }
    };
    html! {
        <div key={id.clone()} class="partition-end" role="radiogroup" aria-label={page::group_of(end)}>
            <span class="partition-name" translate="no" title={end.name.clone()}>{ end.name.clone() }</span>
            <span class="segments">{ for PartitionDraft::GROUPS.into_iter().map(part) }</span>
        </div>
    }
}

fn one_way(draft: &PartitionDraft, on_draft: &Callback<PartitionDraft>) -> Html {
    let is_one_way = draft.is_one_way;
    let draft = draft.clone();
    let onclick = on_draft.reform(move |_: MouseEvent| draft.one_way(!is_one_way));
    html! {
        <button class="switch" role="switch" aria-checked={aria_bool(is_one_way)}
            data-testid="one-way" {onclick}>
            <span class="switch-words">
                <b>{ labels::ONE_WAY }</b>
                <span class="muted">{ labels::ONE_WAY_MEANING }</span>
            </span>
            <span class="switch-track" aria-hidden="true"></span>
        </button>
    }
}

/// Renders the submit button with a summary or a validation error.
fn apply(draft: &PartitionDraft, panel: &PartitionPanel, link: &AppLink) -> Html {
    let problem = draft.problem_of_sides(panel);
    let said = match problem {
        Some(problem) => AttrValue::from(page::partition_problem(problem)),
        None => page::partition_meaning(&draft.used(panel), draft.is_one_way).into(),
    };
    html! {
        <>
            <button class="button is-primary is-wide" hidden={!link.offers(MoveWord::Partition)} disabled={problem.is_some()}
                aria-describedby="partition-said" data-testid="partition-apply"
                onclick={link.sends(draft.sides(panel))}>
                { icon(Icon::CutOff) }{ labels::PARTITION_APPLY }
            </button>
            <p id="partition-said" class="partition-said" data-testid="partition-said"
                data-problem={problem.map(variant)}>{ said }</p>
        </>
    }
}

fn current_groups(groups: &[StandingGroup], link: &AppLink) -> Html {
    html! {
        <div class="standing" role="group" aria-labelledby="standing-title">
            <div class="row">
                <h3 id="standing-title" class="standing-title">{ labels::PARTITION_STANDS }</h3>
                <span class="spring"></span>
                <button id={HEAL_ALL} class="button is-small" hidden={!link.offers(MoveWord::Heal)} data-testid="partition-heal-all"
                    onclick={link.sends(ClusterMsg::heal())}>
                    { icon(Icon::Heal) }{ labels::HEAL_ALL }
                </button>
            </div>
            <ul>{ for groups.iter().map(|group| current_group(group, link)) }</ul>
        </div>
    }
}

fn current_group(group: &StandingGroup, link: &AppLink) -> Html {
    let members = group.members.iter().map(|member| member.end).collect();
    html! {
        <li key={group.number} class="standing-group" data-testid={format!("standing-{}", group.number)}>
            <span class="standing-words">
                <b>{ page::group(group.number) }</b>{ " " }<span>{ page::members(group) }</span>
                <span class="muted standing-reach">{ page::reach(group) }</span>
            </span>
            <button class="button is-small" hidden={!link.offers(MoveWord::Heal)} aria-label={page::heal_group(group)}
                data-testid={format!("heal-group-{}", group.number)}
                onclick={link.sends(ClusterMsg::heal_ends(members))}>
                { labels::HEAL_ONE }
            </button>
        </li>
    }
}
