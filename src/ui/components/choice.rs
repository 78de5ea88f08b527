//! A controlled `select` element.

use crate::ui::browser;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(crate) struct SelectOption {
    pub value: AttrValue,
    pub text: AttrValue,
}

#[derive(Properties, PartialEq)]
pub(crate) struct ChoiceProps {
    pub label: &'static str,
    /// The test ID.
    pub name: AttrValue,
    pub chosen: AttrValue,
    pub options: Vec<SelectOption>,
    pub on_choose: Callback<String>,
}

/// Resets the element to `chosen` after every render. Otherwise the browser would keep showing a selection
/// that the model rejected.
#[component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    let (shown, chosen) = (list.clone(), props.chosen.clone());
    use_effect(move || {
        if let Some(list) = shown.cast::<HtmlSelectElement>() {
            list.set_value(&chosen);
        }
    });
    let onchange = props.on_choose.reform(|event: Event| browser::value_of(&event));
    let option = |option: &SelectOption| {
        html! {
            <option key={&*option.value} value={&option.value}>{ &option.text }</option>
        }
    };
    html! {
        <select ref={list} class="field" aria-label={props.label} data-testid={&props.name} {onchange}>
            { for props.options.iter().map(option) }
        </select>
    }
}
