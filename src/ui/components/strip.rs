//! The strip under the stage. Its bars are for the pointer; the figures and a button say the same for the
//! keyboard and for screen readers.

use super::visit_bar::VisitBar;
use crate::app::{VisitMsg, WatchedVisit};
use crate::depiction::{Fate, Figures, SecondBar, Strip, StripMark};
use crate::text::page::shop::controls as words;
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

/// The seconds between two labels of the axis.
const TICK: u64 = 10;
/// How many seconds at the end of the axis get no label, because the latency lane's range is written there.
const SCALE_SLOTS: u64 = 16;

#[derive(Properties, PartialEq)]
pub(crate) struct StripProps {
    pub strip: Rc<Strip>,
    /// Whether the user can pick a second in the traffic chart, and replay one shopper's requests from that second.
    pub offers_visits: bool,
    pub visit: Option<WatchedVisit>,
}

#[component]
pub(crate) fn TrafficStrip(StripProps { strip, offers_visits, visit }: &StripProps) -> Html {
    let bar = |bar: &Rc<SecondBar>| {
        html! {
            <Bar key={bar.second} bar={bar.clone()} is_watched={strip.watched == Some(bar.second)} is_link={*offers_visits} />
        }
    };
    html! {
        <section class="strip" aria-label={words::STRIP} data-testid="strip" ~style={format!("--first:{};--slots:{}", strip.first, strip.slots)}>
            <FigureRow figures={strip.figures.clone()} />
            <div class="strip-chart" aria-hidden="true" translate="no">
                <div class="strip-bars">{ for strip.bars.iter().map(bar) }</div>
                <Frame first={strip.first} slots={strip.slots} marks={strip.marks.clone()} slowest={strip.slowest.clone()} />
            </div>
            if let Some(visit) = visit.clone() {
                <VisitBar {visit} />
            } else {
                <Footer figures={strip.figures.clone()} worst={strip.worst.filter(|_| *offers_visits)} />
            }
        </section>
    }
}

const fn class_of(fate: Fate) -> &'static str {
    match fate {
        Fate::Saved => "is-saved",
        Fate::NotSaved => "is-failed",
        Fate::Stale => "is-stale",
        Fate::Lost => "is-lost",
    }
}

#[derive(Properties, PartialEq)]
struct FigureRowProps {
    figures: Option<Rc<Figures>>,
}

#[component]
fn FigureRow(props: &FigureRowProps) -> Html {
    let figures = props.figures.iter().flat_map(|it| &it.counts).map(|figure| {
        let ((label, title), class) = (words::fate(figure.fate), class_of(figure.fate));
        html! {
            <p class={classes!("strip-figure", class, (figure.count == 0).then_some("is-none"))} {title}
                data-testid={format!("figure-{class}")} data-count={figure.count.to_string()}>
                <b translate="no">{ figure.text.clone() }</b>{ " " }<span><i></i>{ label }</span>
            </p>
        }
    });
    let counted = props.figures.as_ref().map(|it| it.counted.clone());
    html! {
        <div class="strip-figures">
            { for figures }
            <p class="strip-counted" data-testid="strip-counted">{ counted }</p>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct BarProps {
    bar: Rc<SecondBar>,
    is_watched: bool,
    is_link: bool,
}

#[component]
fn Bar(BarProps { bar, is_watched, is_link }: &BarProps) -> Html {
    let link = use_link();
    let onclick =
        (*is_link && bar.worst.is_some()).then(|| link.sends(VisitMsg::Watch(bar.second)));
    let class = classes!(
        "strip-bar",
        onclick.as_ref().map(|_| "is-link"),
        is_watched.then_some("is-watched")
    );
    let part = |(class, height): (&'static str, u32)| {
        html! { <i {class} hidden={height == 0} ~style={format!("--height:{height}")}></i> }
    };
    let parts =
        ["is-saved", "is-stale", "is-lost", "is-waiting", "is-failed"].into_iter().zip(bar.parts);
    let latency = [("is-p99", bar.latency[1]), ("is-typical", bar.latency[0])];
    html! {
        <div {class} title={bar.text.clone()} data-testid={format!("second-{}", bar.second)} data-worst={bar.worst.map(class_of)}
            ~style={format!("--second:{}", bar.second)} {onclick}>
            <div class="strip-visits">{ for parts.map(part) }</div>
            <div class="strip-waits">{ for latency.into_iter().map(part) }</div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    first: u64,
    slots: u64,
    marks: Vec<StripMark>,
    slowest: Rc<str>,
}

/// Renders the traffic chart's axes, and the labels that mark the user's commands.
#[component]
fn Frame(props: &FrameProps) -> Html {
    let mark = |mark: &StripMark| {
        html! {
            <div class="strip-mark" data-lines={mark.lines.len().to_string()} data-testid="strip-mark" ~style={format!("--place:{}", mark.place)}>
                <span>{ mark.lines.join("\n") }</span>
            </div>
        }
    };
    let seconds = (props.first..props.first + props.slots - SCALE_SLOTS.min(props.slots * 2 / 5))
        .filter(|it| it.is_multiple_of(TICK));
    let tick = |second: u64| {
        html! { <span class="strip-tick" ~style={format!("--second:{second}")}>{ words::tick(second) }</span> }
    };
    html! {
        <>
            <div>{ for props.marks.iter().map(mark) }</div>
            <div>{ for seconds.map(tick) }</div>
            <span class="strip-scale">{ props.slowest.clone() }</span>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FooterProps {
    figures: Option<Rc<Figures>>,
    worst: Option<(u64, Fate)>,
}

#[component]
fn Footer(props: &FooterProps) -> Html {
    let latency = props.figures.iter().map(|it| {
        let ([typical, p99], [long, short]) = (it.latency.clone(), words::P99);
        html! {
            <p class="strip-latency">
                <span>{ words::PUT }{ " " }<i></i>{ words::TYPICAL }{ " " }<b translate="no">{ typical }</b></span>{ " " }
                <span class="strip-slowest"><i></i><span class="is-long">{ long }</span><span class="is-short">{ short }</span>{ " " }<b translate="no">{ p99 }</b></span>
            </p>
        }
    });
    html! { <div class="strip-footer"><WatchButton worst={props.worst} />{ for latency }</div> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct WatchButtonProps {
    /// The second that the button replays a shopper's visit from, and the worst outcome of any visit in that second. With
    /// `None`, there is no button.
    pub worst: Option<(u64, Fate)>,
}

#[component]
pub(crate) fn WatchButton(props: &WatchButtonProps) -> Html {
    let link = use_link();
    let Some((second, fate)) = props.worst else { return Html::default() };
    html! {
        <button class="button watch-visit" data-testid="watch-visit"
            onclick={link.sends(VisitMsg::Watch(second))}>{ words::watch(fate) }</button>
    }
}
