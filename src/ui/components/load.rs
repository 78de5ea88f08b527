//! The Load view's card: the visits, the nodes' capacity, and "How far does it scale?".

use super::choice::{Choice, SelectOption};
use super::shop::SHOP_TITLE;
use crate::app::{ClusterMsg, LoadMsg, LoadPanel, ShopMsg};
use crate::depiction::{ScaleLine, ScalePlot, ScalePoint, Traffic};
use crate::text::page::keys::number;
use crate::text::page::load::card as words;
use crate::text::page::scale;
use crate::text::page::shop::controls;
use crate::ui::attributes::aria_bool;
use crate::ui::browser;
use crate::ui::link::{AppLink, use_link};
use yew::prelude::*;

const RATE_MAX: u16 = 200;
const HOT_PERCENT: u8 = 50;
const CAPACITIES: [u32; 4] = [50, 100, 200, 400];
const SLIDER: &str = "load-rate";

#[derive(Properties, PartialEq)]
pub(crate) struct LoadCardProps {
    pub panel: LoadPanel,
    /// Extra buttons for the traffic, rendered in the card's row of actions.
    pub children: Html,
}

#[component]
pub(crate) fn LoadCard(LoadCardProps { panel, children }: &LoadCardProps) -> Html {
    let (link, (label, msg)) = (use_link(), panel.shop.switch());
    let begin = link.reads(|_: MouseEvent| {
        browser::after_event(|| browser::focus_if_lost(SLIDER));
        Some(LoadMsg::Begin.into())
    });
    let controls = match panel.has_capacity && panel.shop.is_open {
        true => {
            html! { <key="controls"><RateSlider traffic={panel.shop.traffic} />{ changes(panel, &link) }</> }
        }
        false => html! {
            <key="offer">
                <p class="keys-note">{ words::ABOUT }</p>
                <button class="button is-primary load-begin" data-testid="load-begin" onclick={begin}>
                    { if panel.has_capacity { controls::OPEN } else { words::BEGIN } }
                </button>
            </>
        },
    };
    html! {
        <section class="card shop-card load-card" aria-labelledby={SHOP_TITLE} data-testid="load-card">
            <div class="card-head">
                <h2 id={SHOP_TITLE} class="card-title" tabindex="-1">{ words::TITLE }</h2>
                { for panel.shop.is_open.then(|| html! {
                    <button class="button shop-card-switch" data-testid="shop-card-switch" onclick={link.sends(msg)}>{ label }</button>
                }) }
            </div>
            <div class="shop-actions">{ controls }</div>
            <div class="shop-actions">{ for panel.can_grow.then(|| measurement(panel, &link)) }</div>
            <div class="shop-actions">{ children.clone() }</div>
            <div class="shop-settings">{ for panel.has_capacity.then(|| capacity(panel.capacity, &link)) }</div>
            <p class="keys-note load-note">{ scale::SMALL_CAPACITIES }</p>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct RateSliderProps {
    traffic: Traffic,
}

/// Renders the slider for the traffic's rate, in shopper visits a second. It changes the rate only on release, so that a
/// drag is one step to undo.
#[component]
fn RateSlider(&RateSliderProps { traffic }: &RateSliderProps) -> Html {
    let (link, dragged) = (use_link(), use_state_eq(|| None::<u16>));
    let (rate, step) = (dragged.unwrap_or(traffic.visits_per_second), LoadPanel::RATE_STEP);
    let (drag, release) = (dragged.setter(), dragged.setter());
    let oninput = move |event: InputEvent| drag.set(browser::value_of(&event).parse().ok());
    let onchange = link.reads(move |event: Event| {
        // Releasing redraws the slider with its old value at once.
        let chosen = browser::value_of(&event).parse().ok();
        release.set(None);
        let visits_per_second = chosen?;
        Some(ShopMsg::Open(Traffic { visits_per_second, ..traffic }).into())
    });
    let most = RATE_MAX.max(traffic.visits_per_second.next_multiple_of(step));
    html! {
        <label class="keys-tokens">
            <span>{ controls::RATE }</span>
            <b translate="no" aria-hidden="true">{ number(rate.into()) }</b>
            <input id={SLIDER} class="seek" type="range" min={step.to_string()} max={most.to_string()} step={step.to_string()}
                value={rate.to_string()} aria-valuetext={rate.to_string()} data-testid={SLIDER} {oninput} {onchange} />
        </label>
    }
}

fn changes(panel: &LoadPanel, link: &AppLink) -> Html {
    let traffic = panel.shop.traffic;
    let is_hot = traffic.hot_percent > 0;
    let heat =
        ShopMsg::Open(Traffic { hot_percent: if is_hot { 0 } else { HOT_PERCENT }, ..traffic });
    let slow = panel.slowable.as_ref().map(|(node, name, is_slow)| html! {
        <button class="button is-small" title={words::SLOW_TIP} aria-pressed={aria_bool(*is_slow)} data-testid="load-slow"
            onclick={link.sends(LoadMsg::ToggleSlow(*node))}>{ words::slow(name) }</button>
    });
    html! {
        <div class="keys-row">
            <button class="button is-small" data-testid="load-add" onclick={link.sends(ClusterMsg::AddNode)}>{ words::ADD }</button>
            { for slow }
            <button class="button is-small" title={words::HEAT_TIP} aria-pressed={aria_bool(is_hot)} data-testid="load-heat"
                onclick={link.sends(heat)}>{ words::HEAT }</button>
        </div>
    }
}

fn capacity(chosen: Option<u32>, link: &AppLink) -> Html {
    let mut values = CAPACITIES.to_vec();
    if let Some((own, Err(place))) = chosen.map(|own| (own, values.binary_search(&own))) {
        values.insert(place, own);
    }
    let value = |jobs: Option<u32>| jobs.map(|it| it.to_string()).unwrap_or_default();
    let option = |jobs: Option<u32>| SelectOption {
        value: value(jobs).into(),
        text: jobs.map_or(words::UNLIMITED.into(), |it| number(it as usize).into()),
    };
    let options: Vec<_> = values.into_iter().map(Some).chain([None]).map(option).collect();
    let on_choose =
        link.reads(|value: String| Some(LoadMsg::SetCapacity(value.parse().ok()).into()));
    html! {
        <label class="shop-setting">
            <span>{ words::CAPACITY }</span>
            <Choice label={words::CAPACITY} name="load-capacity" chosen={value(chosen)} {options} {on_choose} />
        </label>
    }
}

/// Renders "How far does it scale?" and its results. One button starts, repeats and closes the measurement, so it keeps
/// the focus.
fn measurement(panel: &LoadPanel, link: &AppLink) -> Html {
    let (label, msg) = match panel.plot {
        Some(_) if !panel.is_outdated => (scale::card::CLOSE, LoadMsg::ClosePlot),
        _ => (scale::TITLE, LoadMsg::Measure),
    };
    html! {
        <>
            <button class="button is-small" data-testid="scale-switch" onclick={link.sends(msg)}>{ label }</button>
            { for panel.plot.iter().map(|plot| results(plot, panel.is_outdated, link)) }
        </>
    }
}

fn results(plot: &ScalePlot, is_outdated: bool, link: &AppLink) -> Html {
    let percent = plot.percent_done();
    let (state, status) = match percent {
        ..100 => ("running", scale::card::RUNNING),
        _ if is_outdated => ("outdated", scale::card::OUTDATED),
        _ => ("done", scale::card::DONE),
    };
    let cell = |line: &ScaleLine, point: &ScalePoint| match point.visits {
        None => html! { <td>{ scale::card::PENDING }</td> },
        Some(visits) => html! {
            <td><button class="text-button" aria-label={scale::run_point(line, *point, visits)} data-testid={format!("scale-point-{}", point.index)}
                onclick={link.sends(LoadMsg::RunPoint(point.index))}>{ scale::rate(visits) }</button></td>
        },
    };
    let row = |line: &ScaleLine| {
        html! {
            <tr><th scope="row">{ scale::line(line) }</th>{ for line.points.iter().map(|point| cell(line, point)) }</tr>
        }
    };
    let sizes = plot.lines.iter().take(1).flat_map(|line| &line.points);
    html! {
        <div class="scale-results" data-testid="scale" data-state={state}>
            <div class="scale-status">
                <p role="status">{ status }</p>
                <progress max="100" value={percent.to_string()} hidden={percent == 100} aria-label={scale::card::RUNNING} />
            </div>
            <table aria-label={scale::TITLE}>
                <thead><tr><th scope="col">{ scale::NODES }</th>{ for sizes.map(|it| html! { <th scope="col">{ it.nodes }</th> }) }</tr></thead>
                <tbody>{ for plot.lines.iter().map(row) }</tbody>
            </table>
            <p class="keys-note">{ scale::criterion(plot.capacity) }</p>
        </div>
    }
}
