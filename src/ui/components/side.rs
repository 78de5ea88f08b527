//! The frame of the side column's panel, and the buttons at its foot.

use super::icons::{Icon, icon};
use crate::text::page::{labels, lesson, steps, workbench};
use crate::ui::attributes::aria_bool;
use crate::ui::folds::{Fold, Unfolded};
use web_sys::Element;
use yew::prelude::*;

/// What a panel's close button does: go back to the Steps panel, or close the whole column.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Exit {
    ToSteps,
    /// Closes the side column. The presenter view uses this, because it shows the column only on demand.
    Close,
}

#[derive(Properties, PartialEq)]
pub(crate) struct SideProps {
    /// The panel's name. When it changes, the new panel starts scrolled to its top.
    pub name: &'static str,
    pub exit: Option<Exit>,
    pub on_exit: Callback<()>,
    pub children: Html,
}

#[component]
pub(crate) fn Side(props: &SideProps) -> Html {
    let column = use_node_ref();
    // A new column is at its top already, and scrolling it would force a layout of the whole page.
    let is_new = use_mut_ref(|| true);
    use_effect_with((props.name, column.clone()), move |(_, column)| {
        if !is_new.replace(false)
            && let Some(column) = column.cast::<Element>()
        {
            column.set_scroll_top(0);
        }
    });
    let exit = props.exit.map(|exit| {
        let (label, content) = match exit {
            Exit::ToSteps => (steps::BACK, html! { <>{ icon(Icon::Earlier) }{ steps::TITLE }</> }),
            Exit::Close => (labels::CLOSE, icon(Icon::Close)),
        };
        html! { <button id="close-panel" class="plain-button side-exit" aria-label={label} data-testid="close-panel" onclick={props.on_exit.reform(|_| ())}>{ content }</button> }
    });
    html! {
        <div ref={column} class="right" role="group" aria-label={workbench::DETAILS}>
            <>{ for exit }</>
            { props.children.clone() }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct FoldButtonsProps {
    pub unfolded: Unfolded,
    pub shows_log: bool,
    /// Whether the cluster's picture shows the key. If so, clicking the key opens the Replicas panel, and that panel's
    /// button is only for keyboard users.
    pub has_key_on_stage: bool,
    pub on_fold: Callback<Fold>,
    /// Content shown at the end of the row of buttons.
    pub children: Html,
}

#[component]
pub(crate) fn FoldButtons(props: &FoldButtonsProps) -> Html {
    let button = |fold: Fold, title: &'static str, is_open: bool| {
        html! {
            <button class="panel-tab" aria-pressed={aria_bool(is_open)} data-testid={format!("unfold-{}", fold.name())}
                onclick={props.on_fold.reform(move |_| fold)}>{ title }</button>
        }
    };
    html! {
        <div class="fold-buttons" role="group" aria-label={workbench::SHOW}>
            { button(Fold::Log, labels::LOG, props.shows_log) }
            { button(Fold::Timeline, lesson::TIMELINE, props.unfolded.has(Fold::Timeline)) }
            <span class={classes!(props.has_key_on_stage.then_some("for-keyboard"))}>{ button(Fold::Replicas, labels::REPLICAS, props.unfolded.has(Fold::Replicas)) }</span>
            { props.children.clone() }
        </div>
    }
}
