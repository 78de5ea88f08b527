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

/// Renders a dropdown. It resets the selection to `chosen` after every render and every choice, because otherwise the
/// browser would keep showing a selection that the model rejected.
#[component]
pub(crate) fn Choice(props: &ChoiceProps) -> Html {
    let list = use_node_ref();
    let (shown, chosen) = (list.clone(), props.chosen.clone());
    use_effect(move || {
        if let Some(list) = shown.cast::<HtmlSelectElement>() {
            list.set_value(&chosen);
        }
    });
    let (on_choose, render) = (props.on_choose.clone(), use_force_update());
    let onchange = move |event: Event| {
        on_choose.emit(browser::value_of(&event));
        // A refusal changes no props.
        render.force_update();
    };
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

/// Renders a dropdown of `options`, each a text and its value. Calls `on_choose` with the chosen value.
pub(crate) fn choice_of<T: Clone + PartialEq + 'static>(
    label: &'static str,
    name: &str,
    options: Vec<(String, T)>,
    chosen: &T,
    on_choose: Callback<T>,
) -> Html {
    let chosen = options.iter().position(|it| it.1 == *chosen).unwrap_or_default();
    let (texts, values): (Vec<String>, Vec<T>) = options.into_iter().unzip();
    let on_place = Callback::from(move |place: usize| {
        values.get(place).cloned().into_iter().for_each(|it| on_choose.emit(it))
    });
    numbered_choice(label, name, texts, chosen, on_place)
}

/// Renders a dropdown that reports the chosen index. It's the non-generic part of [`choice_of`], so it's compiled only
/// once.
fn numbered_choice(
    label: &'static str,
    name: &str,
    texts: Vec<String>,
    chosen: usize,
    on_place: Callback<usize>,
) -> Html {
    let option = |(place, text): (usize, String)| SelectOption {
        value: place.to_string().into(),
        text: text.into(),
    };
    let options = Vec::from_iter(texts.into_iter().enumerate().map(option));
    let on_choose = move |place: String| place.parse().into_iter().for_each(|it| on_place.emit(it));
    html! { <Choice {label} name={name.to_owned()} chosen={chosen.to_string()} {options} {on_choose} /> }
}
