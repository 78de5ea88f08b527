//! The menu for switching, renaming and deleting branches.

use super::icons::{Icon, icon};
use crate::app::BranchMsg;
use crate::depiction::{BranchPanel, BranchRow};
use crate::text::page;
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use crate::ui::{browser, menu};
use std::rc::Rc;
use yew::prelude::*;

const BRANCHES_MENU: &str = "branches-menu";

#[derive(Properties, PartialEq)]
pub(crate) struct BranchesProps {
    pub panel: Rc<BranchPanel>,
}

/// Renders the branch button and menu. Both are hidden if there is only one branch.
#[component]
pub(crate) fn Branches(props: &BranchesProps) -> Html {
    let panel = &props.panel;
    let count = panel.branches.len();
    let name = panel.shown().map_or("", |shown| &shown.name);
    let title = page::branches(name, count);
    html! {
        <div class="branches" hidden={count < 2}>
            <button class="button branches-button" ~style={menu::anchor(BRANCHES_MENU)} popovertarget={BRANCHES_MENU} aria-label={title.clone()}
                {title} data-testid="branches">
                { icon(Icon::Fork) }<span class="branches-name">{ name }</span>{ " " }
                <span class="tag tag-idle">{ count }</span>
            </button>
            <BranchMenu panel={panel.clone()} />
        </div>
    }
}

/// Renders the menu as a popover, which closes on Escape or an outside click.
#[component]
fn BranchMenu(props: &BranchesProps) -> Html {
    let doomed = use_state(|| None::<u32>);
    let on_confirm = use_callback(doomed.setter(), |branch: Option<u32>, doomed| {
        browser::keep_focus();
        doomed.set(branch);
    });
    let row = |branch: &BranchRow| {
        let is_confirming = *doomed == Some(branch.id);
        html! { <Branch key={branch.id} branch={branch.clone()} {is_confirming} on_confirm={on_confirm.clone()} /> }
    };
    let shown = |shown: &BranchRow| {
        html! { <BranchName key={shown.id} id={shown.id} name={shown.name.clone()} /> }
    };
    html! {
        <div id={BRANCHES_MENU} popover="auto" ~style={menu::anchored(BRANCHES_MENU)} class="menu menu-branches" data-testid="branches-menu">
            <h2 class="menu-title">{ page::BRANCHES }</h2>
            <ul class="branch-rows">{ for props.panel.branches.iter().map(row) }</ul>
            <div>{ for props.panel.shown().map(shown) }</div>
            <p class="menu-note">{ page::BRANCHES_SAVED }</p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct BranchProps {
    branch: BranchRow,
    /// Whether the row is asking to confirm deletion.
    is_confirming: bool,
    on_confirm: Callback<Option<u32>>,
}

/// Renders a branch's row or its delete confirmation.
#[component]
fn Branch(props: &BranchProps) -> Html {
    let link = use_link();
    let BranchRow { id, name, forked_at, last_at, is_shown } = &props.branch;
    let id = *id;
    let delete = link.sends(BranchMsg::Delete(id));
    let keeps = props.on_confirm.reform(|_: MouseEvent| None);
    let deletes = {
        let keeps = keeps.clone();
        Callback::from(move |event: MouseEvent| {
            keeps.emit(event.clone());
            delete.emit(event);
        })
    };
    if props.is_confirming {
        return html! {
            <li>
                <div class="branch-row is-doomed" role="group" aria-label={page::delete_branch(name)}>
                    <p class="branch-question">{ page::ask_to_delete(name) }</p>
                    <button class="button is-small" data-testid={format!("keep-branch-{id}")}
                        onclick={keeps}>{ page::KEEP_BRANCH }</button>
                    <button class="button is-small is-danger" data-testid={format!("delete-branch-{id}")}
                        onclick={deletes}>{ page::DELETE_BRANCH }</button>
                </div>
            </li>
        };
    }
    let doom = props.on_confirm.reform(move |_: MouseEvent| Some(id));
    html! {
        <li class="branch-row">
            <button class="branch-choice" aria-current={aria_bool(*is_shown)} popovertarget={BRANCHES_MENU}
                popovertargetaction="hide" data-testid={format!("branch-{id}")}
                onclick={link.sends(BranchMsg::Switch(id))}>
                <span class="branch-name">{ name.clone() }</span>
                <span class="branch-span">{ page::branch_span(id, *forked_at, *last_at) }</span>
            </button>
            <button class="icon-button" aria-label={page::delete_branch(name)} title={page::delete_branch(name)}
                data-testid={format!("doom-branch-{id}")} onclick={doom}>
                { icon(Icon::Delete) }
            </button>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct BranchNameProps {
    id: u32,
    name: Rc<str>,
}

/// Renders the name field. It is a separate component so that unrelated renders don't discard typed input.
#[component]
fn BranchName(props: &BranchNameProps) -> Html {
    let link = use_link();
    let id = props.id;
    let onchange = link
        .reads(move |event: Event| Some(BranchMsg::Rename(id, browser::value_of(&event)).into()));
    html! {
        <label class="branch-field">
            <span>{ page::BRANCH_NAME }</span>
            <input class="field" maxlength="64" autocomplete="off" enterkeyhint="done"
                data-testid="branch-name" value={props.name.clone()} {onchange} />
        </label>
    }
}
