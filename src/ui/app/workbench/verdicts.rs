//! The verdicts card. It sits at the foot of the side column, so it moves nothing when it appears.

use crate::app::verdicts::{CURE_LESSON, Interval, VerdictLine};
use crate::app::{Panel, WhyMsg};
use crate::text::page::workbench as words;
use crate::text::page::{conditions, lesson};
use crate::text::why::WHY;
use crate::ui::attributes::aria_bool;
use crate::ui::link::use_link;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct VerdictsCardProps {
    pub lines: Vec<VerdictLine>,
    /// Without room, the card starts as one row that names the newest finding.
    pub has_room: bool,
    /// Switching panels folds the card, so that it doesn't cover the new one.
    pub panel: Panel,
}

#[component]
pub(super) fn VerdictsCard(props: &VerdictsCardProps) -> Html {
    let line = |line: &VerdictLine| html! { <Line key={line.op} line={line.clone()} /> };
    let card = props.lines.first().map(|newest| {
        html! {
            <details key={format!("{:?}", props.panel)} class="card" open={props.has_room && props.panel == Panel::Cards}
                data-testid="verdicts">
                <summary>
                    <b>{ words::VERDICTS }</b>{ " " }
                    <span>{ words::newest_finding(newest.title, props.lines.len() - 1) }</span>
                </summary>
                <ul>{ for props.lines.iter().map(line) }</ul>
            </details>
        }
    });
    html! { <div class="verdicts">{ for card }</div> }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    line: VerdictLine,
}

#[component]
fn Line(LineProps { line }: &LineProps) -> Html {
    let ask = use_link().sends(WhyMsg::Ask(line.question));
    let is_open = use_state(|| false);
    let expanded = (!line.intervals.is_empty()).then_some(*is_open);
    let drawing = (expanded == Some(true)).then(|| drawing(line, &ask));
    let onclick = expanded.map_or(ask, |was_open| Callback::from(move |_| is_open.set(!was_open)));
    let cure = line.has_cure().then(|| html! {
        <a class="text-button cure-link" href={lesson::address(CURE_LESSON)} data-testid="cure">{ conditions::CURE }</a>
    });
    let id = format!("finding-{}", line.op);
    html! {
        <li class="finding" data-testid="finding" data-kind={line.kind}>
            <p id={id.clone()}><b>{ line.title }</b>{ " " }{ line.text.clone() }</p>
            <button class="text-button why-link" aria-describedby={id} aria-expanded={expanded.map(aria_bool)}
                data-testid="why-finding" {onclick}>{ WHY }</button>
            { for drawing }
            { for cure }
        </li>
    }
}

fn drawing(line: &VerdictLine, ask: &Callback<MouseEvent>) -> Html {
    let row = |interval: &Interval| {
        let is_misfit = interval.op == line.op;
        let style = format!("--start:{}%;--end:{}%", interval.start, interval.end.unwrap_or(100));
        html! {
            <li key={interval.op} {style} data-misfit={is_misfit.then_some("")}
                data-unfinished={interval.end.is_none().then_some("")}>
                { interval.label.clone() }{ if is_misfit { words::CANNOT_FIT } else { "" } }
            </li>
        }
    };
    html! {
        <div class="intervals" data-testid="intervals">
            <ol>{ for line.intervals.iter().map(row) }</ol>
            <button class="text-button why-link" data-testid="explain-misfit" onclick={ask}>{ words::EXPLAIN_MISFIT }</button>
            <p>{ words::INTERVALS_HELP }</p>
        </div>
    }
}
