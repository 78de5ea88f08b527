//! An invisible button over the partition tag. It opens the controls for healing the partition.

use super::node_button::over;
use crate::depiction::PartitionTag;
use crate::text::page::labels;
use crate::ui::shown::Shown;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct PartitionButtonProps {
    pub tag: Rc<PartitionTag>,
    pub on_show: Callback<Shown>,
}

#[component]
pub(crate) fn PartitionButton(props: &PartitionButtonProps) -> Html {
    html! {
        <button class="partition-button" ~style={over(props.tag.area)} aria-label={labels::PARTITION_SHOW} title={labels::PARTITION_SHOW}
            data-testid="partition-tag" onclick={props.on_show.reform(|_| Shown::Partition)}></button>
    }
}
