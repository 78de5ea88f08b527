//! Draws partitions: each group's ground, arrows across one-way gaps, and the tag.

use super::marks::marks;
use crate::depiction::{CutLine, GroupArea, PartitionTag};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct GroupLayerProps {
    pub groups: Rc<Vec<GroupArea>>,
    pub cuts: Rc<Vec<CutLine>>,
}

/// Draws the area of each side of a partition, and the lines between the sides. The areas' outlines show only in
/// forced-colors mode, and the fills hide their inner edges.
#[component]
pub(crate) fn GroupLayer(props: &GroupLayerProps) -> Html {
    html! {
        <g class="groups">
            <g>{ for props.groups.iter().map(|group| ground(group, "group-outline")) }</g>
            <g>{ for props.groups.iter().map(|group| ground(group, "group-area")) }</g>
            <g>{ for props.cuts.iter().map(cut) }</g>
        </g>
    }
}

/// Returns the class that tints a group's area and its cards.
pub(super) fn group_class(number: u16) -> &'static str {
    const CLASSES: [&str; 6] = [
        "in-group group-6",
        "in-group group-1",
        "in-group group-2",
        "in-group group-3",
        "in-group group-4",
        "in-group group-5",
    ];
    CLASSES[usize::from(number) % CLASSES.len()]
}

fn ground(area: &GroupArea, role: &'static str) -> Html {
    html! { <path key={area.id} class={classes!(role, group_class(area.number))} d={area.path.clone()} /> }
}

fn cut(cut: &CutLine) -> Html {
    html! { <g key={cut.id}><path class="cut-dashes" d={cut.path.clone()} /><path class="cut-arrow" d={cut.arrows.clone()} /></g> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct TagLayerProps {
    pub tag: Option<Rc<PartitionTag>>,
}

#[component]
pub(crate) fn TagLayer(props: &TagLayerProps) -> Html {
    html! { <g class="partition-tag">{ for props.tag.iter().map(|tag| marks(&tag.marks)) }</g> }
}
