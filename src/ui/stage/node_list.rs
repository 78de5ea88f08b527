//! A fallback node list, shown when the nodes on the stage are too small to read or tap.

use crate::depiction::NodeGlyph;
use crate::sort::Sorted;
use crate::text::page::{self, labels};
use crate::ui::components::choice::{Choice, SelectOption};
use std::rc::Rc;
use yew::prelude::*;

/// The minimum target size from WCAG 2.5.8, in tenths of a pixel.
const TARGET: i32 = 240;

pub(super) fn is_needed(nodes: &[Rc<NodeGlyph>]) -> bool {
    nodes.iter().any(|node| node.area.height < TARGET)
}

#[derive(Properties, PartialEq)]
pub(super) struct NodeListProps {
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub on_menu: Callback<Option<u16>>,
}

/// Renders a list of the nodes, with the key's replicas first and the nodes that have a status next. Choosing a node opens
/// its menu.
#[component]
pub(super) fn NodeList(props: &NodeListProps) -> Html {
    let mut nodes = props.nodes.to_vec();
    nodes.order_by_key(|node| (node.replica.unwrap_or(u8::MAX), node.status.is_none()));
    let title = SelectOption { value: "".into(), text: page::node_list(&nodes).into() };
    let rows = nodes.iter().map(|node| SelectOption {
        value: node.id.to_string().into(),
        text: page::node_row(node).into(),
    });
    let options: Vec<SelectOption> = std::iter::once(title).chain(rows).collect();
    html! {
        <Choice label={labels::NODE_NAMES} name="node-list" chosen="" {options}
            on_choose={props.on_menu.reform(|id: String| id.parse().ok())} />
    }
}
