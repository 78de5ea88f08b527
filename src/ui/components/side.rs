//! The workbench's sidebar, with buttons to expand additional cards.

use super::icons::{Icon, icon};
use crate::app::Panel;
use crate::scene::{ClientPanel, RequestPanel, VersionsPanel};
use crate::text::page::{controls, labels, lesson, workbench};
use crate::ui::attributes::aria_bool;
use crate::ui::folds::{Fold, Unfolded};
use crate::ui::hooks::use_scroll_anchor;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The data that can change card heights during playback.
type Step = (Option<Rc<RequestPanel>>, Rc<VersionsPanel>, Vec<Rc<ClientPanel>>);

#[derive(Properties, PartialEq)]
pub(crate) struct SideProps {
    pub panel: Panel,
    pub can_close: bool,
    pub is_empty: bool,
    pub step: Step,
    pub on_panel: Callback<Panel>,
    pub children: Html,
}

/// Scrolls so that nothing moves under the pointer when a card above it grows.
#[component]
pub(crate) fn Side(props: &SideProps) -> Html {
    let column = use_node_ref();
    use_scroll_anchor(&column, props.step.clone());
    // A new column is at its top already, and scrolling it would force a layout of the whole page.
    let is_new = use_mut_ref(|| true);
    use_effect_with((props.panel, column.clone()), move |(_, column)| {
        if !is_new.replace(false)
            && let Some(column) = column.cast::<Element>().filter(|it| it.has_attribute("tabindex"))
        {
            column.set_scroll_top(0);
        }
    });
    let onclick = use_callback(props.on_panel.clone(), |_, on_panel| on_panel.emit(Panel::Home));
    html! {
        <div ref={column} class="right" role="group" aria-label={workbench::DETAILS} tabindex={(!props.is_empty).then_some("0")}>
            <button class="icon-button side-close" hidden={!props.can_close} aria-label={labels::CLOSE}
                data-testid="close-panel" {onclick}>{ icon(Icon::Close) }</button>
            { props.children.clone() }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct FoldButtonsProps {
    pub unfolded: Unfolded,
    /// Whether the cards can show now. The timeline always can.
    pub has_cards: bool,
    pub on_fold: Callback<Fold>,
}

#[component]
pub(crate) fn FoldButtons(props: &FoldButtonsProps) -> Html {
    let button = |fold: Fold, title: &'static str| {
        html! {
            <button class="panel-tab" hidden={fold != Fold::Timeline && !props.has_cards} aria-pressed={aria_bool(props.unfolded.has(fold))}
                data-testid={format!("unfold-{}", fold.name())} onclick={props.on_fold.reform(move |_| fold)}>{ title }</button>
        }
    };
    html! {
        <div class="fold-buttons" role="group" aria-label={workbench::SHOW}>
            { button(Fold::Versions, controls::CLOCKS) }
            { button(Fold::Replicas, labels::REPLICAS) }
            { button(Fold::Log, labels::LOG) }
            { button(Fold::Messages, workbench::MESSAGES) }
            { button(Fold::Timeline, lesson::TIMELINE) }
        </div>
    }
}
