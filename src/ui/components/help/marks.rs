//! Legend symbols that match the stage and the timeline.

use crate::text::page::help::PictureMark;
use yew::prelude::*;

pub(super) fn picture(mark: PictureMark) -> Html {
    html! {
        <svg class="mark-picture" viewBox="0 0 40 40" aria-hidden="true">{ drawing(mark) }</svg>
    }
}

fn drawing(mark: PictureMark) -> Html {
    match mark {
        PictureMark::Band => html! {
            <g class="hue-accent"><rect class="key-walk" x="8" y="17" width="32" height="6" /><circle class="solid" cx="8" cy="20" r="6" /></g>
        },
        PictureMark::Skipped => html! { <g class="hue-2">{ token("ghost", "hued") }</g> },
        PictureMark::Place => token("quorum-slot is-filled", "disc-name on-disc"),
        PictureMark::Keeper => token("disc is-replica", "disc-name on-disc"),
        PictureMark::Other => token("disc", "disc-name"),
        PictureMark::Leader => {
            html! { <path class="crown" d="M14 25L13 16L17 19L20 14L23 19L27 16L26 25z" /> }
        }
        PictureMark::Down => token("disc is-down", "disc-name is-down"),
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
            <circle class={disc} r="13" /><text class={letter} dy="0.35em">{ "C" }</text>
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
