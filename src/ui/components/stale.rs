//! Links a stale read to the write it missed and the nodes that answered.

use super::clock::pip_button;
use crate::app::ViewMsg;
use crate::depiction::StaleReadPanel;
use crate::text::page::{self, labels};
use crate::ui::link::AppLink;
use yew::prelude::*;

pub(crate) fn stale_note(stale: &StaleReadPanel, link: &AppLink) -> Html {
    let show = link.inspects(ViewMsg::SelectRequest(Some(stale.missed)));
    html! {
        <div key="stale" class="stale-note" data-testid="stale">
            <div class="row">
                <button class="button is-small" title={page::stale(stale)} data-testid="show-missed" onclick={show}>
                    { labels::SHOW_MISSED }
                </button>
                <span class="spring"></span>
                <span class="answered-by">
                    <span class="muted">{ labels::ANSWERED_BY }</span>
                    <span class="pips">
                        { for stale.answered.iter().map(|(node, name, color)| pip_button(*node, name, *color, link)) }
                    </span>
                </span>
            </div>
        </div>
    }
}
