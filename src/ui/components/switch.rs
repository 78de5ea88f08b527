//! A switch with a line that explains it.

use crate::ui::attributes::aria_bool;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct SwitchProps {
    /// The test ID.
    pub name: AttrValue,
    pub title: &'static str,
    pub meaning: AttrValue,
    pub is_on: bool,
    /// Why the switch currently has no effect, or `None` if it works. A switch without effect is dimmed, but keeps its
    /// setting.
    #[prop_or_default]
    pub idle: Option<&'static str>,
    pub on_press: Callback<MouseEvent>,
}

#[component]
pub(super) fn Switch(props: &SwitchProps) -> Html {
    html! {
        <button class={classes!("switch", props.idle.map(|_| "is-idle"))} role="switch" aria-checked={aria_bool(props.is_on)}
            title={props.meaning.clone()} data-testid={props.name.clone()} onclick={&props.on_press}>
            <span class="switch-words">
                <b>{ props.title }</b>
                <span class="muted">{ props.idle.map_or_else(|| props.meaning.clone(), AttrValue::from) }</span>
            </span>
            <span class="switch-track" aria-hidden="true"></span>
        </button>
    }
}
