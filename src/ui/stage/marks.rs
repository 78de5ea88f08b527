//! Renders the depiction's boxes, paths and labels as SVG.

use crate::depiction::{Label, Mark, px};
use yew::prelude::*;

/// Renders a card's or badge's marks, using each mark's role as its CSS class.
pub(super) fn marks(marks: &[Mark]) -> Html {
    html! { <>{ for marks.iter().map(mark) }</> }
}

fn mark(mark: &Mark) -> Html {
    match mark {
        Mark::Box { area, corner, role } => html! {
            <rect class={*role} x={px(area.left)} y={px(area.top)} width={px(area.width)}
                height={px(area.height)} rx={px(*corner)} />
        },
        Mark::Path { path, role } => html! { <path class={*role} d={path.clone()} /> },
        Mark::Text(text) => label(text),
    }
}

pub(super) fn label(label: &Label) -> Html {
    html! {
        <text class={label.role} x={px(label.place.x)} y={px(label.place.y)} text-anchor={label.anchor.word()}
            font-size={px(label.size)} font-weight={label.weight.to_string()}>{ label.text.clone() }</text>
    }
}
