//! The bar that names the visit being watched, and leads back to the shop.

use crate::app::{VisitMsg, WatchedVisit};
use crate::text::page::visit as words;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct VisitBarProps {
    pub visit: WatchedVisit,
}

#[component]
pub(crate) fn VisitBar(VisitBarProps { visit }: &VisitBarProps) -> Html {
    let link = use_link();
    html! {
        <div class="strip-footer visit-bar" data-testid="visit-bar">
            <span class="visit-title">{ &visit.title }</span>
            <button class="button is-quiet" data-testid="replay-visit" onclick={link.sends(VisitMsg::Watch(visit.second))}>{ words::AGAIN }</button>
            <button class="button is-primary" data-testid="back-to-shop" onclick={link.sends(VisitMsg::Leave)}>{ words::BACK }</button>
        </div>
    }
}
