//! Delays showing a view's shapes while its nodes move into place, so that nodes don't overlap text or look misaligned.

use crate::depiction::{NodeGlyph, Size};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct BackdropProps {
    pub nodes: Rc<[Rc<NodeGlyph>]>,
    pub size: Size,
    /// Whether this is the Ring view. Other views hide their shapes until the nodes' discs have moved into place. In the
    /// Ring view the discs only slide along the ring, so its shapes show at once.
    pub is_ring: bool,
    pub children: Html,
}

#[component]
pub(super) fn Backdrop(props: &BackdropProps) -> Html {
    let now = || (Rc::clone(&props.nodes), props.size, props.is_ring);
    let (nodes, size, was_ring) = use_mut_ref(now).replace(now());
    let class = use_mut_ref(|| None);
    let has_moved = nodes
        .iter()
        .zip(&*props.nodes)
        .any(|(old, new)| !old.area.meets(new.area.grown(-new.area.width / 2)));
    if has_moved && size == props.size && !(was_ring && props.is_ring) {
        // A CSS animation restarts only if its name changes.
        class.replace_with(|last| {
            Some(if *last == Some("awaits") { "awaits-again" } else { "awaits" })
        });
    }
    let class = *class.borrow();
    html! { <g {class}>{ props.children.clone() }</g> }
}
