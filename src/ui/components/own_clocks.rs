//! The card for typing vector clocks from a book or an exam.

use crate::app::own_clocks::{ClocksForm, Comparison, Row};
use crate::app::{ClocksMsg, Panel, ViewMsg};
use crate::text::page::own_clocks::labels;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

const TITLE_ID: &str = "own-clocks-title";
const RESULT_ID: &str = "own-clocks-result";
/// The height of a row, in sixteenths of a rem.
const ROW: usize = 28;
/// The width of one lane of arrows in the graph beside the clocks, in sixteenths of a rem.
const LANE: usize = 16;

/// Renders the button that opens the card for comparing your own vector clocks.
pub(super) fn own_clocks_button(link: &AppLink) -> Html {
    let link = link.clone();
    let onclick = move |_| {
        link.send(ViewMsg::SelectNode(None));
        link.send(ClocksMsg::Compare);
        link.send(ViewMsg::OpenPanel(Panel::OwnClocks));
        browser::after_render(|| browser::reveal_and_focus(TITLE_ID));
    };
    html! { <button class="button is-small" data-testid="open-own-clocks" {onclick}>{ labels::OPEN }</button> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct OwnClocksProps {
    pub form: ClocksForm,
}

#[component]
pub(crate) fn OwnClocks(OwnClocksProps { form }: &OwnClocksProps) -> Html {
    let link = use_link();
    let oninput =
        link.reads(|event: InputEvent| Some(ClocksMsg::Type(browser::value_of(&event)).into()));
    let onsubmit = link.reads(|event: SubmitEvent| {
        event.prevent_default();
        browser::after_render(|| browser::reveal_end(RESULT_ID));
        Some(ClocksMsg::Compare.into())
    });
    let found = form.result.as_ref().and_then(|result| result.as_deref().ok());
    let problem = form.result.clone().and_then(Result::err);
    let (summary, relations) = (found.map(|it| &it.summary), found.map(|it| &it.relations));
    html! {
        <section class="card own-ring own-clocks" aria-labelledby={TITLE_ID} data-testid="own-clocks">
            <div class="card-head">
                <h2 id={TITLE_ID} class="card-title" tabindex="-1">{ labels::TITLE }</h2>
            </div>
            <form {onsubmit}>
                <label for="own-clocks-text">{ labels::PROMPT }</label>
                <textarea id="own-clocks-text" class="field" rows="5" value={form.text().to_owned()} {oninput}
                    spellcheck="false" autocapitalize="off" autocorrect="off" translate="no"
                    aria-invalid={aria_bool(problem.is_some())} aria-describedby="own-clocks-problem"
                    data-testid="own-clocks-text" />
                <button class="button is-primary" type="submit" data-testid="compare-clocks">{ labels::COMPARE }</button>
            </form>
            <div id={RESULT_ID}>
                <p id="own-clocks-problem" class="own-ring-problem" role="alert" data-testid="own-clocks-problem">{ problem }</p>
                <p role="status" data-testid="own-clocks-summary">
                    <b>{ summary.map(|it| it[0].clone()) }</b>{ summary.map(|it| format!(" {}", it[1])) }
                </p>
                { for found.map(graph) }
            </div>
            <ul>{ for relations.into_iter().flatten().map(|text| html! { <li>{ text.clone() }</li> }) }</ul>
            <button class="button is-small" hidden={found.is_none()} data-testid="share-clocks"
                onclick={link.sends(ClocksMsg::Share)}>{ labels::SHARE }</button>
        </section>
    }
}

/// Renders the vector clocks as a table with one row per version. Arrows in its left margin lead from each version to its
/// children.
fn graph(Comparison { nodes, rows, merged, .. }: &Comparison) -> Html {
    let knot = |at: usize| (rows[at].lane * LANE + LANE / 2, at * ROW + ROW / 2);
    // An arrow follows its parent's lane, and turns in the last row.
    let arrow = |parent: usize, child: usize| {
        let ((x, y), (to, end)) = (knot(parent), knot(child));
        let (turn, tip) = (end - ROW, end - 6);
        format!("M{x} {y}V{turn}C{x} {0} {to} {1} {to} {tip}m-3 -4l3 4l3 -4", turn + 12, turn + 6)
    };
    let arrows = rows.iter().enumerate();
    let arrows = arrows.flat_map(|(at, row)| row.parents.iter().map(move |from| arrow(*from, at)));
    let class = |row: &Row| row.is_returned.then_some("is-returned");
    let circle = |(at, row): (usize, &Row)| {
        html! { <circle class={class(row)} cx={knot(at).0.to_string()} cy={knot(at).1.to_string()} r="4" /> }
    };
    let line = |name: &str, counters: &[u64], class: Option<&'static str>| {
        html! {
            <tr {class}>
                <th scope="row">{ name.to_owned() }</th>
                { for counters.iter().map(|counter| html! { <td>{ counter.to_string() }</td> }) }
            </tr>
        }
    };
    let width = rows.iter().map(|row| (row.lane + 1) * LANE).max().unwrap_or(LANE);
    let heads = [labels::VERSION].into_iter().chain(nodes.iter().map(String::as_str));
    html! {
        <div class="clock-graph" ~style={format!("--across:{width}")} role="group" aria-label={labels::GRAPH} tabindex="0" translate="no">
            <svg viewBox={format!("0 0 {width} {}", rows.len() * ROW)} aria-hidden="true">
                <path d={arrows.collect::<String>()} />
                { for rows.iter().enumerate().map(circle) }
            </svg>
            <table>
                <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head.to_owned() }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().map(|row| line(&row.name, &row.counters, class(row))) }</tbody>
                <tfoot>{ line(labels::MERGED, merged, None) }</tfoot>
            </table>
        </div>
    }
}
