//! The Undo and Redo buttons. Their tooltips name the affected command.

use super::icons::{Icon, icon};
use crate::app::BranchMsg;
use crate::depiction::BranchPanel;
use crate::text::page;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct UndoProps {
    pub panel: Rc<BranchPanel>,
    #[prop_or(true)]
    pub has_redo: bool,
}

/// Renders the Undo and Redo buttons. They use `aria-disabled` instead of `disabled`, so that they keep focus and can
/// explain why nothing happens.
#[component]
pub(crate) fn Undo(props: &UndoProps) -> Html {
    let link = use_link();
    let BranchPanel { undo, redo, .. } = &*props.panel;
    let title = page::undo(undo.as_deref());
    let again = page::redo(redo.as_deref());
    let off = |what: &Option<Rc<str>>| what.is_none().then_some("true");
    html! {
        <div class="undo">
            <button class="button undo-button" aria-label={title.clone()} {title} data-testid="undo"
                aria-disabled={off(undo)} onclick={link.sends(BranchMsg::Undo)}>
                { icon(Icon::Undo) }
                <span class="undo-word">{ page::UNDO }</span>
            </button>
            if props.has_redo {
                <button class="button transport-button" aria-label={again.clone()} title={again}
                    data-testid="redo" aria-disabled={off(redo)} onclick={link.sends(BranchMsg::Redo)}>
                    { icon(Icon::Redo) }
                </button>
            }
        </div>
    }
}
