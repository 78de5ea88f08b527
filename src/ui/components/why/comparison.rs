//! A run next to its fork, or next to its replay on another system: two stages on one clock, and a table of outcomes.

use crate::app::{ReplayMsg, TimeMsg, WhyMsg};
use crate::depiction::{Comparison, OutcomeRow, SkippedStep, SystemReplay};
use crate::text::page::{self, change, other_system, setup, workbench};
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
    /// The two runs to show, or `None` while a replay is being built.
    pub comparison: Option<Rc<Comparison>>,
    /// The replay on another system, or `None` if the second run is a fork.
    pub replay: Option<SystemReplay>,
    /// The two runs' titles, if the view compares a run before and after an edit.
    pub editions: Option<[Rc<str>; 2]>,
    pub presents: bool,
}

#[component]
pub(crate) fn ComparisonView(props: &ComparisonViewProps) -> Html {
    let (link, it, replay) = (use_link(), props.comparison.as_deref(), props.replay.as_ref());
    let (title, close) = match replay {
        Some(replay) => (other_system::title(replay.presets[1]), other_system::CLOSE),
        None if props.editions.is_some() => (setup::SIDES_TITLE.to_owned(), other_system::CLOSE),
        None => (it.map(|it| words::what_if(&it.change)).unwrap_or_default(), words::BACK),
    };
    let onward = replay.map(|replay| {
        html! {
            <button class="button" disabled={it.is_none()} data-testid="continue-replay" onclick={link.sends(ReplayMsg::Continue)}>
                { other_system::continue_with(replay.presets[1]) }
            </button>
        }
    });
    let has_details = use_state(|| false);
    let is_brief = props.presents && !*has_details;
    let toggle = props.presents.then(|| {
        html! {
            <button class="button" aria-expanded={(!is_brief).to_string()} data-testid="comparison-details"
                onclick={move |_| has_details.set(is_brief)}>{ change::ALL_RESULTS }</button>
        }
    });
    let names =
        if props.editions.is_some() { setup::SIDES } else { [words::THIS_RUN, words::THE_FORK] };
    let [first, second] = props.editions.clone().unwrap_or_else(|| names.map(Rc::from));
    let body = match it {
        Some(it) => html! {
            <key="runs">
                { run(it, replay, (0, first)) }
                { run(it, replay, (1, second)) }
                { clock(it, replay, props.editions.is_some(), &link) }
                { replay.map_or_else(|| table(names, &[], it), |replay| details(it, replay)) }
            </>
        },
        None => html! {
            <label key="progress" class="replay-progress">
                { other_system::PROGRESS }
                <progress max="100" value={replay.map_or(0, |replay| replay.percent).to_string()} data-testid="replay-progress" />
            </label>
        },
    };
    html! {
        <main class={classes!("comparison", replay.map(|_| "is-replay"), is_brief.then_some("is-brief"))} data-testid="comparison" data-presents={props.presents.then_some("")}>
            <div class="comparison-head">
                <h1 id={COMPARISON_TITLE} tabindex="-1">{ title }</h1>
                <div class="comparison-actions">
                    { toggle.unwrap_or_default() }
                    { onward.unwrap_or_default() }
                    <button class="button" data-testid="close-comparison" onclick={link.sends(WhyMsg::Close)}>{ close }</button>
                </div>
            </div>
            { body }
        </main>
    }
}

fn run(it: &Comparison, replay: Option<&SystemReplay>, (side, name): (usize, Rc<str>)) -> Html {
    let light = it.difference.as_ref().filter(|first| first.at == it.now);
    let light = light.map(|first| first.light.clone()).unwrap_or_default();
    let deciding = it.deciding_row(replay);
    let (stage, headline) = &it.stages[side];
    let title: AttrValue = match replay {
        Some(replay) => Rc::clone(&replay.titles[side]).into(),
        None => name.into(),
    };
    html! {
        <section class="compared-run" aria-label={&title} data-testid="compared-run">
            <h2>{ &title }</h2>
            <p class={classes!("compared-headline", headline.as_ref().map(|line| line.tone.class()))}>
                { headline.as_ref().map(|line| workbench::split(&line.text).0.to_owned()) }
            </p>
            <ForkStage stage={stage.clone()} {light} />
            <p class="compared-result" data-testid="compared-result">
                <span>{ deciding.map(|row| row.subject.clone()) }</span>
                <b>{ deciding.map(|row| row.answers[side].clone()) }</b>
            </p>
        </section>
    }
}

fn table([run, other]: [&'static str; 2], totals: &[OutcomeRow], it: &Comparison) -> Html {
    html! {
        <table class="outcomes" data-testid="outcomes">
            <thead><tr>
                <th scope="col">{ words::OUTCOMES }</th>
                <th scope="col">{ run }</th>
                <th scope="col">{ other }</th>
            </tr></thead>
            <tbody>{ for totals.iter().chain(&it.outcomes).enumerate().map(row) }</tbody>
        </table>
    }
}

/// Renders two lists for a replay on another system: the steps that don't apply there, and both systems' outcomes. Either
/// list can be long, so each can be scrolled with the keyboard.
fn details(it: &Comparison, replay: &SystemReplay) -> Html {
    let names = replay.presets.map(|preset| page::preset(preset).0);
    let step = |one: &SkippedStep| html! { <li><b>{ one.step.clone() }{ ": " }</b>{ one.reason.clone() }</li> };
    html! {
        <>
            <section class="replay-steps" tabindex="0" aria-labelledby="skipped-title" data-testid="skipped">
                <h2 id="skipped-title">{ other_system::skipped_title(replay.presets[1], replay.skipped.len()) }</h2>
                <ul>{ for replay.skipped.iter().map(step) }</ul>
                <div>{ for replay.notes.iter().map(|note| html! { <p>{ note.clone() }</p> }) }</div>
            </section>
            <section class="replay-outcomes" tabindex="0" aria-label={words::OUTCOMES}>
                { table(names, &replay.totals, it) }
            </section>
        </>
    }
}

fn clock(it: &Comparison, replay: Option<&SystemReplay>, is_of_edit: bool, link: &AppLink) -> Html {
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
    let has_traffic = replay.is_some_and(|replay| !replay.totals.is_empty());
    let difference = it.difference.as_ref().map_or_else(
        || match replay {
            _ if has_traffic => other_system::SAME_COUNTS,
            None if !is_of_edit => words::NO_DIFFERENCE,
            _ => other_system::SAME_RESULTS,
        }.into(),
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
