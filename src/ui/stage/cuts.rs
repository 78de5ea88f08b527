//! Draws partitions: a shaded area behind each group, lines between disconnected neighbors, and a tag in the
//! middle of the ring.

use super::marks::marks;
use crate::scene::{CutLine, GroupArea, PartitionTag};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct GroupLayerProps {
    pub groups: Rc<Vec<GroupArea>>,
    pub cuts: Rc<Vec<CutLine>>,
}

/// Draws the groups and their dividing lines as the bottom layer.
#[component]
pub(crate) fn GroupLayer(props: &GroupLayerProps) -> Html {
    html! {
        <g class="groups">
            <g>{ for props.groups.iter().map(area) }</g>
            <g>{ for props.cuts.iter().map(cut) }</g>
        </g>
    }
}

/// Returns the class that tints a group's area and its cards.
pub(super) fn group_class(number: u16) -> &'static str {
    ["in-group group-3", "in-group group-1", "in-group group-2"][usize::from(number % 3)]
}

/// Draws the outline under the fill, which hides the inner edges of overlapping boxes.
fn area(area: &GroupArea) -> Html {
    let outline = match area.number % 3 {
        1 => "group-outline pattern-1",
        2 => "group-outline pattern-2",
        _ => "group-outline pattern-3",
    };
    html! {
        <g key={area.id} class={group_class(area.number)}>
            <path class={outline} d={area.path.clone()} />
            <path class="group-area" d={area.path.clone()} />
        </g>
    }
}

fn cut(cut: &CutLine) -> Html {
    html! {
        <g key={cut.id}>
            <path class="cut-line" d={cut.path.clone()} />
            <path class="cut-arrow" d={cut.arrows.clone()} />
        </g>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct TagLayerProps {
    pub tag: Option<Rc<PartitionTag>>,
}

#[component]
pub(crate) fn TagLayer(props: &TagLayerProps) -> Html {
    html! { <g class="partition-tag">{ for props.tag.iter().map(|tag| marks(&tag.marks)) }</g> }
}
