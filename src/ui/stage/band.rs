//! Draws the hash ring as a band of virtual nodes.

use super::marks::label;
use super::press::to_node;
use crate::scene::{Arc, ArcPart, Band, Label, px};
use crate::ui::attributes::color_class;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct BandLayerProps {
    pub band: Rc<Band>,
}

#[component]
pub(crate) fn BandLayer(props: &BandLayerProps) -> Html {
    let band = &props.band;
    let well = (band.radius - band.thickness / 2).max(0);
    html! {
        <g class="band" stroke-width={px(band.thickness)}>
            <circle class="well" cx={px(band.center.x)} cy={px(band.center.y)} r={px(well)} />
            <g>{ for band.arcs.iter().zip(&band.owners).map(arc) }</g>
        </g>
    }
}

/// Draws one virtual node's range.
fn arc((arc, owner): (&Arc, &Option<Label>)) -> Html {
    let part = match arc.part {
        ArcPart::Outside => "part-outside",
        ArcPart::Replica(_) => "part-replica",
        ArcPart::Skipped => "part-skipped",
        ArcPart::StandIn => "part-stand-in",
    };
    let part = classes!("arc", part, arc.is_broken.then_some("is-broken"));
    let is_hatched = matches!(arc.part, ArcPart::Skipped | ArcPart::StandIn);
    let hatch = is_hatched.then(|| html! { <path class="arc-hatch" d={arc.path.clone()} /> });
    html! {
        <g key={arc.id} class={color_class(arc.color)} data-leads-to={to_node(arc.node)}>
            <path class={part} d={arc.path.clone()} />
            { for hatch.into_iter().chain(owner.as_ref().map(label)) }
        </g>
    }
}
