//! The verdicts card. It sits at the foot of the side column, so it moves nothing when it appears.

use crate::app::verdicts::{CURE_LESSON, VerdictLine};
use crate::app::{HistoryMsg, Panel, WhyMsg};
use crate::text::page::{conditions, history, lesson, workbench as words};
use crate::text::why::WHY;
use crate::ui::browser;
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
    let link = use_link();
    // A phone's page may have scrolled past the picture.
    let show = link.sends(HistoryMsg::ShowClash).reform(|_| browser::scroll_to_top());
    let (onclick, label) = match line.intervals.is_empty() {
        true => (link.sends(WhyMsg::Ask(line.question)), WHY),
        false => (show, history::labels::SHOW),
    };
    let cure = line.has_cure().then(|| html! {
        <a class="text-button cure-link" href={lesson::address(CURE_LESSON)} data-testid="cure">{ conditions::CURE }</a>
    });
    let id = format!("finding-{}", line.op);
    html! {
        <li class="finding" data-testid="finding" data-kind={line.kind}>
            <p id={id.clone()}><b>{ line.title }</b>{ " " }{ line.text.clone() }</p>
            <button class="text-button why-link" aria-describedby={id} data-testid="why-finding" {onclick}>{ label }</button>
            { for cure }
        </li>
    }
}
