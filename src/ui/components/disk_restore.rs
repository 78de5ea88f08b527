//! The form that restores a crashed node's disk to an earlier time.

use super::icons::{Icon, icon};
use crate::app::ClusterMsg;
use crate::text::page::labels;
use crate::ui::browser;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct DiskRestoreProps {
    pub node: u16,
}

/// Renders the form that restores a crashed node's disk to an earlier time. Clicks in it don't close the enclosing menu.
#[component]
pub(crate) fn DiskRestore(props: &DiskRestoreProps) -> Html {
    let link = use_link();
    let node = props.node;
    let time = use_node_ref();
    let field = time.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(text) = browser::text_in(&field) {
            link.send(ClusterMsg::Restore { node, text });
        }
    };
    let onclick = Callback::from(|event: MouseEvent| event.stop_propagation());
    html! {
        <form class="offset disk" title={labels::DISK_AS_OF_TIP} {onsubmit} {onclick}>
            <label class="offset-word">
                { icon(Icon::Save) }{ labels::DISK_AS_OF }
                <input ref={time} class="field offset-field" autocomplete="off"
                    spellcheck="false" enterkeyhint="done" data-testid={format!("disk-{node}")} value="0 s" />
            </label>
            <button class="button is-small" type="submit" data-testid={format!("restore-disk-{node}")}>
                { labels::RESTORE }
            </button>
        </form>
    }
}
