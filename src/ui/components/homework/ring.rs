//! The ring of a problem's statement. Screen readers get its table, and so does everyone if it has no picture.

use crate::depiction::{PlacedRing, Sketch};
use crate::export;
use crate::text::page::statement as words;
use crate::ui::attributes::view_box;
use crate::ui::stage::shape;
use yew::prelude::*;

/// Renders the ring in the page's theme.
pub(super) fn on_screen(ring: &PlacedRing) -> Html {
    with_table(ring, |Sketch { size, shapes }| {
        html! { <svg class="view-drawing" viewBox={view_box(*size)}>{ for shapes.iter().map(shape) }</svg> }
    })
}

/// Renders the ring on white.
pub(super) fn on_paper(ring: &PlacedRing) -> Html {
    // The export escapes all text.
    with_table(ring, |it| Html::from_html_unchecked(export::sketch(it, words::RING).svg().into()))
}

fn with_table(ring: &PlacedRing, draw: fn(&Sketch) -> Html) -> Html {
    let row = |[name, positions]: &[String; 2]| {
        html! { <tr><th scope="row">{ name }</th><td>{ positions }</td></tr> }
    };
    html! {
        <div class="problem-ring" translate="no" data-testid="problem-ring">
            if let Some(sketch) = &ring.sketch { <div aria-hidden="true">{ draw(sketch) }</div> }
            <div class={classes!(ring.sketch.is_some().then_some("visually-hidden"))}>
                <table aria-label={words::RING}>
                    <thead><tr>{ for words::RING_HEADINGS.map(|it| html! { <th scope="col">{ it }</th> }) }</tr></thead>
                    <tbody>{ for ring.rows.iter().map(row) }</tbody>
                </table>
            </div>
        </div>
    }
}
