//! Playback controls: play, step, seek, speed and branches. They are split into small components to limit
//! re-rendering per frame.

use super::BarForm;
use super::branches::Branches;
use super::choice::{Choice, SelectOption};
use super::icons::{Icon, icon};
use super::seek::Seek;
use crate::app::{LessonMsg, Playback, PlayheadState, Speed, TimeMsg, ViewMsg};
use crate::depiction::{BranchPanel, FlightRole, Timeline};
use crate::text::page::{self, labels, workbench};
use crate::time::SimTime;
use crate::ui::attributes::aria_bool;
use crate::ui::link::{AppLink, use_link};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TimelineToolsProps {
    pub position: PlayheadState,
    pub branches: Rc<BranchPanel>,
    pub hidden: Option<FlightRole>,
    pub has_log: bool,
    /// The timeline to draw a slider for. It's set in the presenter view, whose control bar has no slider of its own and no
    /// button that jumps to the end.
    #[prop_or_default]
    pub picture: Option<Rc<Timeline>>,
}

/// Renders what goes with the timeline: the time, the speed, the branches and the filter for messages.
#[component]
pub(crate) fn TimelineTools(props: &TimelineToolsProps) -> Html {
    let position = props.position;
    let set = if props.picture.is_some() { ButtonSet::Jumps } else { ButtonSet::Start };
    let filter = props
        .picture
        .is_none()
        .then(|| html! { <MessageFilter hidden={props.hidden} has_log={props.has_log} /> });
    html! {
        <div class="transport">
            { some_buttons(position, set) }
            <>{ for props.picture.iter().map(|picture| seek(position.now, picture)) }</>
            <span class="now" translate="no" data-testid="now">{ page::time(position.now) }</span>
            <SpeedChoice speed={position.speed} />
            <Branches panel={props.branches.clone()} />
            <span class="message-filter">{ for filter }</span>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ThinTransportProps {
    pub position: PlayheadState,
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

/// Renders the bar's playback controls.
pub(crate) fn step_buttons(position: PlayheadState, form: BarForm) -> Html {
    let set = if form == BarForm::Presenter { ButtonSet::Steps } else { ButtonSet::StepsAndEnd };
    some_buttons(position, set)
}

fn unfold(is_unfolded: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="button is-quiet unfold" aria-expanded={aria_bool(is_unfolded)} aria-label={page::lesson::TIMELINE}
            data-testid="unfold-timeline" {onclick}><span class="unfold-word">{ page::lesson::TIMELINE }</span></button>
    }
}

pub(crate) fn seek(now: SimTime, picture: &Rc<Timeline>) -> Html {
    // Clamp to the last event so that the slider stops re-rendering there.
    html! { <Seek now={now.min(picture.edge)} picture={picture.clone()} /> }
}

fn buttons(position: PlayheadState) -> Html {
    some_buttons(position, ButtonSet::All)
}

fn some_buttons(position: PlayheadState, set: ButtonSet) -> Html {
    html! {
        <Buttons {set} is_playing={position.playback != Playback::Paused} is_quiet={position.quiet}
            is_start={position.at_start} is_over={position.at_edge && position.quiet} />
    }
}

#[derive(Clone, Copy, PartialEq)]
enum ButtonSet {
    All,
    Steps,
    StepsAndEnd,
    Jumps,
    Start,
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
            if matches!(props.set, ButtonSet::All | ButtonSet::Jumps | ButtonSet::Start) {
                { button(labels::TO_START, "to-start", Icon::Start, is_start, TimeMsg::JumpToStart) }
            }
            if !matches!(props.set, ButtonSet::Jumps | ButtonSet::Start) {
                { button(labels::STEP_BACK, "step-back", Icon::Back, is_start, TimeMsg::StepBack) }
                { play(props, &link) }
                { button(labels::STEP_FORWARD, "step-forward", Icon::Forward, is_over, TimeMsg::StepForward) }
            }
            if !matches!(props.set, ButtonSet::Steps | ButtonSet::Start) {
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
