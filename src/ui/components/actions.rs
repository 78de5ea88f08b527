//! "Add a step": every action, and a field that narrows the list.

use super::choice::choice_of;
use super::clock_offset::ClockOffset;
use crate::app::story::Offered;
use crate::app::{Msg, Panel};
use crate::scene::{Action, End};
use crate::text::page::actions as words;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) const ACTIONS_TITLE: &str = "actions-title";
pub(crate) const ACTION_SEARCH: &str = "action-search";

#[derive(Properties, PartialEq)]
pub(crate) struct ActionsProps {
    pub offers: Vec<(Action, Offered)>,
    /// The action whose choices or form show.
    pub open: Option<Action>,
    pub on_open: Callback<Option<Action>>,
    pub on_panel: Callback<Panel>,
    /// The open action's form.
    pub children: Html,
}

#[component]
pub(crate) fn Actions(props: &ActionsProps) -> Html {
    let link = use_link();
    let query = use_state(String::new);
    let found = words::search(&query);
    let oninput = {
        let (query, on_open) = (query.setter(), props.on_open.clone());
        move |event: InputEvent| {
            let text = browser::value_of(&event);
            on_open.emit(Some(words::search(&text)).filter(|it| it.len() == 1).map(|it| it[0]));
            query.set(text);
        }
    };
    let on_panel = props.on_panel.clone();
    let on_act = Callback::from(move |msg: Msg| {
        on_panel.emit(Panel::Home);
        link.send(msg);
    });
    let listed = Vec::from_iter(props.offers.iter().filter(|it| found.contains(&it.0)));
    let group = |all: &[&(Action, Offered)]| {
        let title = words::group(all[0].0.group());
        html! {
            <div key={title} class="action-group">
                <h3>{ title }</h3>
                <ul>{ for all.iter().map(|(action, offered)| item(*action, offered, props, &on_act)) }</ul>
            </div>
        }
    };
    html! {
        <section class="actions" aria-labelledby={ACTIONS_TITLE} data-testid="actions">
            <div class="panel-head"><h2 id={ACTIONS_TITLE} tabindex="-1">{ words::TITLE }</h2></div>
            <input id={ACTION_SEARCH} class="field" type="search" aria-label={words::SEARCH} placeholder={words::EXAMPLES}
                autocomplete="off" autocapitalize="off" spellcheck="false" data-testid={ACTION_SEARCH} {oninput} />
            <p class="steps-note" role="status">{ listed.is_empty().then_some(words::NOTHING_FOUND) }</p>
            <div>{ for listed.chunk_by(|one, next| one.0.group() == next.0.group()).map(group) }</div>
        </section>
    }
}

fn item(action: Action, offered: &Offered, props: &ActionsProps, on_act: &Callback<Msg>) -> Html {
    let (name, is_open) = (<&str>::from(action), props.open == Some(action));
    let acts = |msg: &Msg| {
        let msg = msg.clone();
        on_act.reform(move |_: MouseEvent| msg.clone())
    };
    let (onclick, expands) = match offered {
        Offered::AtOnce(msg) => (acts(msg), None),
        _ => {
            (props.on_open.reform(move |_| (!is_open).then_some(action)), Some(aria_bool(is_open)))
        }
    };
    let choice = |(at, (label, msg)): (usize, &(Rc<str>, Msg))| {
        html! { <button class="button" data-testid={format!("action-{name}-{at}")} onclick={acts(msg)}>{ label.clone() }</button> }
    };
    let is_possible = *offered != Offered::Choices(Vec::new());
    let body = match offered {
        _ if !is_open => None,
        Offered::AtOnce(_) => None,
        Offered::Choices(_) if !is_possible => {
            Some(html! { <p class="steps-note">{ words::unavailable(action) }</p> })
        }
        Offered::Choices(all) => {
            Some(html! { <div class="row">{ for all.iter().enumerate().map(choice) }</div> })
        }
        Offered::Form => Some(props.children.clone()),
    };
    html! {
        <li key={name} class={classes!("action", body.as_ref().map(|_| "is-open"), (!is_possible).then_some("is-idle"))}>
            <button class="action-title" aria-expanded={expands} data-testid={format!("action-{name}")} {onclick}>{ words::title(action) }</button>
            { for body.map(|body| html! { <div class="action-body" role="group" aria-label={words::title(action)}>{ body }</div> }) }
        </li>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ClockFormProps {
    /// Each clock's owner, its name and its offset in microseconds.
    pub clocks: Vec<(End, Rc<str>, i64)>,
}

#[component]
pub(crate) fn ClockForm(props: &ClockFormProps) -> Html {
    let chosen = use_state_eq(|| 0);
    let Some((of, name, offset_us)) = props.clocks.get(*chosen).or(props.clocks.first()).cloned()
    else {
        return Html::default();
    };
    let options = props.clocks.iter().enumerate().map(|(at, it)| (it.1.to_string(), at)).collect();
    let choose = chosen.setter();
    html! {
        <>
            <label class="step-field">
                <span>{ words::WHOSE_CLOCK }</span>
                { choice_of(words::WHOSE_CLOCK, "clock-owner", options, &*chosen, Callback::from(move |at| choose.set(at))) }
            </label>
            <ClockOffset key={*chosen} {of} {name} {offset_us} />
        </>
    }
}
