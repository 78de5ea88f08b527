//! The card that compares settings of R and W, and the button that opens it.

use crate::app::{CompareMsg, ComparePanel, CompareState};
use crate::depiction::{SettingCell, SettingsTable, ShopperProblem};
use crate::text::page::compare::{MEASURES, labels};
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

/// The index of the stale reads among the measures.
const STALE: usize = 1;
const TITLE_ID: &str = "compare-title";
/// The most columns for which the table shows units.
const ROOMY_COLUMNS: usize = 3;

/// Returns a callback that opens the comparison card and starts its replays.
#[hook]
pub(super) fn use_compare() -> Callback<MouseEvent> {
    use_link().reads(|_: MouseEvent| {
        browser::after_render(|| browser::reveal_and_focus(TITLE_ID));
        Some(CompareMsg::Start.into())
    })
}

#[component]
pub(crate) fn CompareButton() -> Html {
    let onclick = use_compare();
    html! {
        <button class="button is-small" title={labels::TIP} data-testid="compare-settings" {onclick}>{ labels::TITLE }</button>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct CompareCardProps {
    pub panel: ComparePanel,
}

#[component]
pub(crate) fn CompareCard(CompareCardProps { panel }: &CompareCardProps) -> Html {
    let link = use_link();
    let (state, status, percent) = match panel.state {
        CompareState::Idle => ("idle", labels::IDLE, None),
        CompareState::Running { percent } => ("running", labels::RUNNING, Some(percent)),
        CompareState::Canceled => ("canceled", labels::CANCELED, None),
        CompareState::Done if panel.table.as_ref().is_some_and(|it| it.is_by_level) => {
            ("done", labels::DONE_BY_LEVEL, None)
        }
        CompareState::Done => ("done", labels::DONE, None),
    };
    let is_outdated = panel.is_outdated && percent.is_none();
    // One button does all three, so it keeps the focus.
    let (label, id, msg) = match panel.state {
        CompareState::Idle => (labels::START, "compare-again", CompareMsg::Start),
        CompareState::Running { .. } => (labels::CANCEL, "compare-cancel", CompareMsg::Cancel),
        _ => (labels::AGAIN, "compare-again", CompareMsg::Start),
    };
    html! {
        <section class="card compare" aria-labelledby={TITLE_ID} data-testid="compare" data-state={state}
            data-outdated={is_outdated.then_some("")}>
            <div class="card-head">
                <h2 id={TITLE_ID} class="card-title" tabindex="-1">{ labels::TITLE }</h2>
            </div>
            <div class="compare-status">
                <p role="status">{ if is_outdated { labels::OUTDATED } else { status } }</p>
                <progress max="100" value={percent.unwrap_or(0).to_string()} hidden={percent.is_none()}
                    aria-label={labels::RUNNING} />
                <button class={classes!("button", "is-small", is_outdated.then_some("is-primary"))} data-testid={id}
                    onclick={link.sends(msg)}>{ label }</button>
            </div>
            { for panel.table.iter().map(|table| html! { <Results {table} current={panel.current} /> }) }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ResultsProps {
    table: Rc<SettingsTable>,
    current: Option<usize>,
}

#[component]
fn Results(ResultsProps { table, current }: &ResultsProps) -> Html {
    let link = use_link();
    let picked = use_state_eq(|| None);
    let lead = picked.unwrap_or(table.lead);
    let finding = html! { <p class="compare-finding" role="status" data-testid="compare-finding">{ table.finding.clone() }</p> };
    let notes = html! {
        <div class="compare-notes">
            if table.is_by_level { <p>{ table.intro.clone() }</p> }
            { for table.notes.iter().map(|note| html! { <p>{ note.clone() }</p> }) }
            if !table.is_by_level { <p>{ labels::LEGEND }</p> }
        </div>
    };
    if table.is_by_level {
        let mut parts = vec![finding];
        for (index, it) in table.cells.iter().enumerate() {
            parts.push(button(it, index, *current == Some(index), &link, (level(it), it.badness)));
        }
        parts.push(notes);
        return html! { <div class="compare-levels" data-testid="compare-levels">{ parts }</div> };
    }
    let columns = table.cells.iter().filter(|cell| cell.r == table.cells[0].r).count();
    let rows = table.cells.chunks(columns).enumerate().map(|(row, cells)| {
        let buttons = cells.iter().zip(row * columns..);
        html! {
            <tr>
                <th scope="row" class={classes!((cells[0].r.len() > 2).then_some("is-word"))}>{ format!("R = {}", cells[0].r) }</th>
                { for buttons.map(|(it, index)| html! { <td>{ button(it, index, *current == Some(index), &link, cell(it, lead, columns > ROOMY_COLUMNS)) }</td> }) }
            </tr>
        }
    });
    let heading = |cell: &SettingCell| html! { <th scope="col">{ format!("W = {}", cell.w) }</th> };
    let measure = |(at, name): (usize, &'static str)| {
        let pick = picked.setter();
        html! {
            <button class="segment" aria-pressed={aria_bool(at == lead)} data-testid={format!("compare-measure-{at}")}
                onclick={move |_| pick.set(Some(at))}>{ name }</button>
        }
    };
    html! {
        <>
            <div class="compare-lead">
                <p data-testid="compare-intro">{ table.intro.clone() }</p>
                <div class="segments" role="group" aria-label={labels::MEASURE}>{ for MEASURES.into_iter().enumerate().map(measure) }</div>
            </div>
            <table class={classes!("compare-table", (columns > ROOMY_COLUMNS).then_some("is-dense"))}
                aria-labelledby={TITLE_ID} data-testid="compare-table">
                <thead><tr><td></td>{ for table.cells[..columns].iter().map(heading) }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            { finding }
            { notes }
        </>
    }
}

/// Renders one setting's results: the measure at index `lead` in large type, and the others unless they're zero. Also
/// returns the cell's tint, which mustn't contradict the large number.
fn cell(cell: &SettingCell, lead: usize, is_dense: bool) -> (Html, u8) {
    let is_zero = cell.measures.get(lead).is_some_and(|it| it.is_zero && it.has_data);
    let promise = (is_zero && lead == STALE).then_some(if cell.is_never_stale {
        labels::NEVER_STALE[usize::from(is_dense)]
    } else {
        labels::NONE_SEEN[usize::from(is_dense)]
    });
    let latency = |(request, ms): (&'static str, &String)| {
        html! { <span class="compare-latency">{ request }{ " " }<b>{ ms.clone() }</b><span class="compare-unit">{ labels::MS }</span></span> }
    };
    let other = |it: &ShopperProblem| {
        html! { <span class={classes!(it.is_severe.then_some("is-severe"))}><b>{ it.share.clone() }</b>{ " " }{ it.name }</span> }
    };
    let others = cell.measures.iter().enumerate().filter(|(at, it)| *at != lead && !it.is_zero);
    let content = match cell.measures.get(lead) {
        None => html! { labels::PENDING },
        Some(first) => html! {
            <>
                <b class="compare-share">{ first.share.clone() }</b>
                <b>{ first.name }</b>
                <span class="compare-count" data-guaranteed={promise.map(|_| aria_bool(cell.is_never_stale))}>{ promise.unwrap_or(&first.count) }</span>
                { for others.map(|(_, it)| other(it)) }
                { for labels::REQUESTS.into_iter().zip(&cell.medians).map(latency) }
            </>
        },
    };
    (content, if is_zero { 0 } else { cell.badness })
}

fn level(cell: &SettingCell) -> Html {
    let part = |it: &ShopperProblem| {
        let class = if it.is_severe {
            "is-severe"
        } else if it.is_zero {
            "is-zero"
        } else {
            "is-stale"
        };
        html! { <span {class}><b>{ it.share.clone() }</b>{ " " }<span>{ it.count.clone() }</span>{ " " }</span> }
    };
    cell.measures.iter().map(part).collect()
}

fn button(
    cell: &SettingCell,
    index: usize,
    is_current: bool,
    link: &AppLink,
    (content, badness): (Html, u8),
) -> Html {
    html! {
        <button class={classes!("compare-cell", cell.is_severe.then_some("is-severe"))} aria-pressed={aria_bool(is_current)}
            title={cell.description.clone()} data-badness={badness.to_string()}
            data-testid={format!("compare-cell-{}-{}", cell.r, cell.w)}
            onclick={link.sends(CompareMsg::Use(index))}>{ content }</button>
    }
}
