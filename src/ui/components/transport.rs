//! Playback controls: play, step, seek, speed and branches. They are split into small components to limit
//! re-rendering per frame.

use super::branches::Branches;
use super::choice::{Choice, SelectOption};
use super::icons::{Icon, icon};
use super::seek::Seek;
use super::shop::ShopSwitch;
use super::wait::WaitMenu;
use crate::app::{LessonMsg, Playback, Playhead, ShopPanel, Speed, TimeMsg, ViewMsg};
use crate::scene::{BranchPanel, FlightRole, Timeline, Wait};
use crate::text::page::{self, labels, workbench};
use crate::time::SimTime;
use crate::ui::attributes::aria_bool;
use crate::ui::folds::Fold;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TransportProps {
    pub position: Playhead,
    pub picture: Rc<Timeline>,
    /// Pending time-outs, shown while no message is in flight.
    pub waits: Option<Rc<Vec<Wait>>>,
    pub branches: Rc<BranchPanel>,
    pub hidden: Option<FlightRole>,
    pub has_log: bool,
    pub is_unfolded: bool,
    pub shop: ShopPanel,
    pub on_fold: Callback<Fold>,
}

#[component]
pub(crate) fn Transport(props: &TransportProps) -> Html {
    let position = props.position;
    let onclick = use_callback(props.on_fold.clone(), |_, on_fold| on_fold.emit(Fold::Timeline));
    let waits = props.waits.as_ref().filter(|waits| !waits.is_empty());
    let has_filter = props.is_unfolded || props.hidden.is_some();
    html! {
        <div class="transport" role="group" aria-label={labels::TIME}>
            { buttons(position) }
            <WaitMenu />
            <ShopSwitch panel={props.shop} />
            { seek(position.now, &props.picture) }
            <span class="flight-count muted">{ waits.map(|waits| page::waits(waits)) }</span>
            <Branches panel={props.branches.clone()} />
            <span class="message-filter">{ for has_filter.then(|| html! { <MessageFilter hidden={props.hidden} has_log={props.has_log} /> }) }</span>
            <span class="now" translate="no" data-testid="now">{ page::time(position.now) }</span>
            <SpeedChoice speed={position.speed} />
            { unfold(props.is_unfolded, onclick) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ThinTransportProps {
    pub position: Playhead,
    pub picture: Rc<Timeline>,
    /// Whether the timeline is expanded.
    pub is_unfolded: bool,
}

/// Renders the reduced playback controls for lessons.
#[component]
pub(crate) fn ThinTransport(props: &ThinTransportProps) -> Html {
    let link = use_link();
    let now = props.position.now;
    html! {
        <div class="transport">
            { buttons(props.position) }
            { seek(now, &props.picture) }
            <span class="now" translate="no" data-testid="now">{ page::time(now) }</span>
            <SpeedChoice speed={props.position.speed} />
            { unfold(props.is_unfolded, link.sends(LessonMsg::ShowDiagram(!props.is_unfolded))) }
        </div>
    }
}

/// Renders the presenter bar's playback controls.
pub(crate) fn step_buttons(position: Playhead) -> Html {
    some_buttons(position, ButtonSet::Steps)
}

/// Renders the playback controls that the presenter's bar leaves to its menu.
pub(crate) fn seek_row(
    position: Playhead,
    picture: &Rc<Timeline>,
    branches: Rc<BranchPanel>,
) -> Html {
    html! {
        <div class="transport" role="group" aria-label={labels::TIME}>
            { some_buttons(position, ButtonSet::Jumps) }
            <WaitMenu />
            { seek(position.now, picture) }
            <span class="now" translate="no" data-testid="now">{ page::time(position.now) }</span>
            <SpeedChoice speed={position.speed} />
            <Branches panel={branches} />
        </div>
    }
}

fn unfold(is_unfolded: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="button is-quiet unfold" aria-expanded={aria_bool(is_unfolded)} aria-label={page::lesson::TIMELINE}
            data-testid="unfold-timeline" {onclick}><span class="unfold-word">{ page::lesson::TIMELINE }</span></button>
    }
}

fn seek(now: SimTime, picture: &Rc<Timeline>) -> Html {
    // Clamp to the last event so that the slider stops re-rendering there.
    html! { <Seek now={now.min(picture.edge)} picture={picture.clone()} /> }
}

fn buttons(position: Playhead) -> Html {
    some_buttons(position, ButtonSet::All)
}

fn some_buttons(position: Playhead, set: ButtonSet) -> Html {
    html! {
        <Buttons {set} is_playing={position.playback != Playback::Paused} is_quiet={position.quiet}
            is_start={position.at_start} is_over={position.at_edge && position.quiet} />
    }
}

#[derive(Clone, Copy, PartialEq)]
enum ButtonSet {
    All,
    Steps,
    Jumps,
}

#[derive(Properties, PartialEq)]
struct ButtonsProps {
    set: ButtonSet,
    is_playing: bool,
    /// Whether the run is idle.
    is_quiet: bool,
    is_start: bool,
    /// Whether there is nothing left to play.
    is_over: bool,
}

#[component]
fn Buttons(props: &ButtonsProps) -> Html {
    let link = use_link();
    let (is_start, is_over) = (props.is_start, props.is_over);
    let button =
        |title, name, picture, disabled, msg| button(title, name, picture, disabled, msg, &link);
    html! {
        <>
            if props.set != ButtonSet::Steps {
                { button(labels::TO_START, "to-start", Icon::Start, is_start, TimeMsg::JumpToStart) }
            }
            if props.set != ButtonSet::Jumps {
                { button(labels::STEP_BACK, "step-back", Icon::Back, is_start, TimeMsg::StepBack) }
                { play(props, &link) }
                { button(labels::STEP_FORWARD, "step-forward", Icon::Forward, is_over, TimeMsg::StepForward) }
            }
            if props.set != ButtonSet::Steps {
                { button(labels::TO_END, "to-end", Icon::End, is_over, TimeMsg::JumpToEnd) }
            }
        </>
    }
}

fn button(
    title: &'static str,
    name: &'static str,
    picture: Icon,
    disabled: bool,
    msg: TimeMsg,
    link: &AppLink,
) -> Html {
    html! {
        <button class="button transport-button" aria-label={title} {title} {disabled}
            data-testid={name} onclick={link.sends(msg)}>
            { icon(picture) }
        </button>
    }
}

fn play(props: &ButtonsProps, link: &AppLink) -> Html {
    let (word, picture) =
        if props.is_playing { (labels::PAUSE, Icon::Pause) } else { (labels::PLAY, Icon::Play) };
    let is_primary = props.is_playing || !props.is_quiet;
    let class = classes!("button", "play-button", is_primary.then_some("is-primary"));
    html! {
        <button {class} aria-label={word} data-testid="play" onclick={link.sends(TimeMsg::TogglePlay)}>
            { icon(picture) }<span>{ word }</span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct SpeedChoiceProps {
    speed: Speed,
}

#[component]
fn SpeedChoice(props: &SpeedChoiceProps) -> Html {
    let link = use_link();
    let on_choose = use_callback(link, |gear: String, link| {
        if let Ok(gear) = gear.parse() {
            link.send(TimeMsg::SetSpeed(Speed(gear)));
        }
    });
    let gears = Speed::GEARS_HUNDREDTHS.iter().enumerate();
    let options: Vec<SelectOption> =
        gears.map(|(gear, hundredths)| choosable(gear, page::gear(*hundredths))).collect();
    html! {
        <label class="speed">
            <span class="speed-word">{ labels::SPEED }</span>
            <Choice label={labels::SPEED} name="speed" chosen={props.speed.0.to_string()} {options}
                {on_choose} />
        </label>
    }
}

fn choosable(value: impl ToString, text: String) -> SelectOption {
    SelectOption { value: value.to_string().into(), text: text.into() }
}

#[derive(Properties, PartialEq)]
struct MessageFilterProps {
    hidden: Option<FlightRole>,
    has_log: bool,
}

#[component]
fn MessageFilter(props: &MessageFilterProps) -> Html {
    let link = use_link();
    let on_choose = link.reads(|place: String| {
        Some(ViewMsg::Hide(workbench::HIDDEN.get(place.parse::<usize>().ok()?)?.0).into())
    });
    let chosen = workbench::HIDDEN.iter().position(|(role, _)| *role == props.hidden).unwrap_or(0);
    let options = workbench::HIDDEN.iter().enumerate().map(|(place, (role, text))| {
        let is_log = props.has_log && *role == Some(FlightRole::Hint);
        choosable(place, if is_log { workbench::HIDE_LOG } else { *text }.to_owned())
    });
    html! {
        <Choice label={workbench::HIDE} name="hide-messages" chosen={chosen.to_string()}
            options={options.collect::<Vec<_>>()} {on_choose} />
    }
}
