//! The control for a wall clock's offset: a duration field with step buttons.

use super::icons::{Icon, icon};
use crate::app::ClusterMsg;
use crate::depiction::End;
use crate::text::page::{self, labels};
use crate::ui::browser;
use crate::ui::link::use_link;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const STEP_US: i64 = 1_000_000;

#[derive(Properties, PartialEq)]
pub(crate) struct ClockOffsetProps {
    pub of: End,
    pub name: Rc<str>,
    pub offset_us: i64,
}

/// Returns the test ID of a node's or client's control.
pub(crate) fn end_handle(name: &str, end: End) -> String {
    match end {
        End::Node(node) => format!("{name}-node-{node}"),
        End::Client(client) => format!("{name}-client-{client}"),
    }
}

/// Renders the field and step buttons for a wall clock's offset. They re-render only when the props change, so typed input
/// isn't lost. Clicks don't close the enclosing menu.
#[component]
pub(crate) fn ClockOffset(props: &ClockOffsetProps) -> Html {
    let link = use_link();
    let ClockOffsetProps { of, ref name, offset_us } = *props;
    let by = |step: i64| link.sends(ClusterMsg::set_clock(of, offset_us.saturating_add(step)));
    let onchange = link.reads(move |event: Event| {
        Some(ClusterMsg::TypeClock { of, text: browser::value_of(&event) }.into())
    });
    let onclick = Callback::from(|event: MouseEvent| event.stop_propagation());
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    html! {
        <div class={classes!("offset", (offset_us != 0).then_some("is-off"))} role="group"
            aria-label={page::clock_of(name)} title={labels::CLOCK_OFFSET_TIP} {onclick}>
            <span class="offset-word">{ icon(Icon::Stale) }{ labels::CLOCK }</span>
            <button class="stepper-button" aria-label={labels::CLOCK_SLOWER}
                data-testid={end_handle("clock-slower", of)} onclick={by(-STEP_US)}>
                { icon(Icon::Minus) }
            </button>
            <input class="field offset-field" aria-label={labels::CLOCK_OFFSET}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="done"
                data-testid={end_handle("clock", of)} value={page::clock_field(offset_us)} {onchange} {onfocus} />
            <button class="stepper-button" aria-label={labels::CLOCK_FASTER}
                data-testid={end_handle("clock-faster", of)} onclick={by(STEP_US)}>
                { icon(Icon::Plus) }
            </button>
        </div>
    }
}
