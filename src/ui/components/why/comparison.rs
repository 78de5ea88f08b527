//! A run and its fork: two stages on one clock, and a table of outcomes.

use crate::app::{TimeMsg, WhyMsg};
use crate::scene::{Comparison, OutcomeRow};
use crate::text::page::workbench;
use crate::text::why as words;
use crate::time::SimTime;
use crate::ui::link::{AppLink, use_link};
use crate::ui::stage::ForkStage;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(crate) const COMPARISON_TITLE: &str = "comparison-title";
const SLIDER_STEPS: u64 = 200;

#[derive(Properties, PartialEq)]
pub(crate) struct ComparisonViewProps {
    pub comparison: Rc<Comparison>,
    pub presents: bool,
}

#[component]
pub(crate) fn ComparisonView(props: &ComparisonViewProps) -> Html {
    let (link, it) = (use_link(), &props.comparison);
    let light = it.difference.as_ref().filter(|first| first.at == it.now);
    let light = light.map(|first| first.light.clone()).unwrap_or_default();
    let run = |index: usize, title: &'static str| {
        let (stage, headline) = &it.stages[index];
        html! {
            <section class="compared-run" aria-label={title} data-testid="compared-run">
                <h2>{ title }</h2>
                <p class={classes!("compared-headline", headline.as_ref().map(|line| line.tone.class()))}>
                    { headline.as_ref().map(|line| workbench::split(&line.text).0.to_owned()) }
                </p>
                <ForkStage stage={stage.clone()} light={light.clone()} />
            </section>
        }
    };
    html! {
        <main class="comparison" data-testid="comparison" data-presents={props.presents.then_some("")}>
            <div class="comparison-head">
                <h1 id={COMPARISON_TITLE} tabindex="-1">{ words::what_if(&it.change) }</h1>
                <button class="button" data-testid="close-comparison" onclick={link.sends(WhyMsg::Close)}>{ words::BACK }</button>
            </div>
            { run(0, words::THIS_RUN) }
            { run(1, words::THE_FORK) }
            { clock(it, &link) }
            <table class="outcomes" data-testid="outcomes">
                <thead><tr>
                    <th scope="col">{ words::OUTCOMES }</th>
                    <th scope="col">{ words::THIS_RUN }</th>
                    <th scope="col">{ words::THE_FORK }</th>
                </tr></thead>
                <tbody>{ for it.outcomes.iter().enumerate().map(row) }</tbody>
            </table>
        </main>
    }
}

fn clock(it: &Comparison, link: &AppLink) -> Html {
    let end = it.end.as_us().max(1);
    let position = |at: SimTime| (at.as_us() * SLIDER_STEPS + end / 2) / end;
    let oninput = link.reads(move |event: InputEvent| {
        let step: u64 = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
        Some(WhyMsg::Seek(SimTime(end * step / SLIDER_STEPS)).into())
    });
    let mark = it
        .difference
        .as_ref()
        .map(|first| format!("--at:calc({}/{SLIDER_STEPS})", position(first.at)));
    let difference = it.difference.as_ref().map_or_else(
        || words::NO_DIFFERENCE.into(),
        |first| html! {
            <>
                <button class="text-button" data-testid="first-difference" onclick={link.sends(WhyMsg::Seek(first.at))}>
                    { words::first_difference(first.at) }
                </button>
                { " " }{ first.text.clone() }
            </>
        },
    );
    html! {
        <div class="shared-time">
            <button class="button is-primary" data-testid="play-both" onclick={link.sends(TimeMsg::TogglePlay)}>
                { if it.is_playing { words::PAUSE } else { words::PLAY_BOTH } }
            </button>
            <span class="shared-slider">
                <i hidden={it.difference.is_none()} ~style={mark.unwrap_or_default()}></i>
                <input type="range" max={SLIDER_STEPS.to_string()} value={position(it.now).to_string()}
                    aria-label={words::SHARED_CLOCK} aria-valuetext={words::moment(it.now)} {oninput} />
            </span>
            <span data-testid="shared-time">{ words::moment(it.now) }</span>
            <p>{ difference }</p>
        </div>
    }
}

fn row((key, row): (usize, &OutcomeRow)) -> Html {
    let [run, fork] = row.answers.clone();
    html! {
        <tr {key} data-differs={(run != fork).to_string()}>
            <th scope="row">{ row.subject.clone() }</th><td>{ run }</td><td>{ fork }</td>
        </tr>
    }
}
