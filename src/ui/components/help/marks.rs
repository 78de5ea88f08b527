//! Legend symbols that match the stage and the timeline.

use crate::text::page::help::PictureMark;
use yew::prelude::*;

pub(super) fn picture(mark: PictureMark) -> Html {
    html! {
        <svg class="mark-picture" viewBox="0 0 40 40" aria-hidden="true">{ drawing(mark) }</svg>
    }
}

#[expect(deprecated, reason = "the match must name the released variants")]
fn drawing(mark: PictureMark) -> Html {
    match mark {
        PictureMark::Band => html! {
            <g class="hue-0"><rect class="faint" y="17" width="40" height="6" />{ token("frame", "hued") }</g>
        },
        PictureMark::Skipped => html! { <g class="hue-2">{ token("frame", "hued") }</g> },
        PictureMark::Place | PictureMark::Replica => {
            html! { <g class="hue-2">{ token("solid", "on-solid") }</g> }
        }
        PictureMark::Keeper => card("node is-keeper hue-1", html! {}),
        PictureMark::Other
        | PictureMark::Gauge
        | PictureMark::Hint
        | PictureMark::Paused
        | PictureMark::Suspected => card("node hue-1", html! {}),
        PictureMark::Leader => card(
            "node is-keeper hue-0",
            html! { <path class="crown" d="M25 25L24 16L28 19L31 14L34 19L38 16L37 25z" /> },
        ),
        PictureMark::Down => card("node state-down", html! {}),
        PictureMark::Versions => html! {
            <>
                <rect class="chip version-0" x="5" y="5" width="30" height="13" rx="4" />
                <rect class="chip version-1" x="5" y="22" width="30" height="13" rx="4" />
            </>
        },
        PictureMark::Messages => messages(),
        PictureMark::Lost => html! { <path class="lost-cross" d="M13 13L27 27M27 13L13 27" /> },
    }
}

fn token(disc: &'static str, letter: &'static str) -> Html {
    html! {
        <g class="token" transform="translate(20 20)">
            <circle class={disc} r="10" /><text class={letter} dy="0.35em">{ "C" }</text>
        </g>
    }
}

/// Draws a miniature node card.
fn card(class: &'static str, beside: Html) -> Html {
    html! {
        <g {class}>
            <rect class="card" x="1" y="6" width="38" height="28" rx="7" />
            <rect class="name-back" x="6" y="12" width="16" height="16" rx="8" />
            { beside }
        </g>
    }
}

/// Draws one line per message role.
fn messages() -> Html {
    let stroke = |role: &'static str, way: &'static str| {
        html! { <g class={role}><path class="stroke" d={way} /></g> }
    };
    html! {
        <>
            { stroke("role-request", "M2 6h36") }
            { stroke("role-reply", "M2 13h36") }
            { stroke("role-hint", "M2 20h36") }
            { stroke("role-repair", "M2 27h36") }
            { stroke("role-gossip", "M2 34h36") }
        </>
    }
}
