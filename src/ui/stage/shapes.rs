//! Draws a view's shapes and buttons, whichever view they come from.

use super::key_handle::key_handle;
use super::knob::knob;
use super::marks::marks;
use super::moving::MovingShapes;
use super::node_button::over;
use super::press::{TO_DOTS, TO_KEY, TO_KEY_DOT, to_hash, to_node};
use crate::app::{ClusterMsg, ExportMsg, FileMsg, HistoryMsg, LoadMsg, Msg, ViewMsg, WhyMsg};
use crate::depiction::{
    Drawing, HistoryAction, Hue, Shape, Spot, SpotTarget, StageAction, StageButton, px,
};
use crate::ui::attributes::{aria_bool, color_class, version_class};
use crate::ui::link::use_link;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Depth {
    Below,
    Above,
    /// The layer of the shapes that draw buttons.
    Buttons,
}

#[derive(Properties, PartialEq)]
pub(super) struct ShapeLayerProps {
    pub drawing: Rc<Drawing>,
    pub depth: Depth,
}

#[component]
pub(super) fn ShapeLayer(props: &ShapeLayerProps) -> Html {
    let Drawing { below, above, buttons, spots, .. } = &*props.drawing;
    let shapes: Html = match props.depth {
        Depth::Below => below.iter().map(shape).collect(),
        Depth::Above => above.iter().map(shape).chain(spots.iter().map(spot)).collect(),
        Depth::Buttons => buttons.iter().flat_map(|button| &button.face).map(shape).collect(),
    };
    html! { <g class="view-drawing">{ shapes }</g> }
}

#[component]
pub(super) fn TripLayer() -> Html {
    let moving: Rc<MovingShapes> = use_context().unwrap_or_default();
    html! { <g class="view-drawing trips">{ for moving.trips.iter().map(shape) }</g> }
}

#[component]
pub(super) fn Countdown() -> Html {
    let moving: Rc<MovingShapes> = use_context().unwrap_or_default();
    html! { <g class="countdown">{ for moving.countdown.iter().map(|it| marks(&it.marks)) }</g> }
}

pub(crate) fn shape(shape: &Shape) -> Html {
    let class = match shape.hue {
        Hue::Neutral => "hue-neutral",
        Hue::Node(color) => color_class(color),
        Hue::Version(letter) => version_class(letter),
        Hue::Accent => "hue-accent",
        Hue::Good => "hue-good",
        Hue::Warning => "hue-warning",
        Hue::Bad => "hue-bad",
    };
    html! { <g {class}>{ marks(&shape.marks) }</g> }
}

fn spot(&Spot { area, target }: &Spot) -> Html {
    let target = match target {
        SpotTarget::Node(node) => to_node(node),
        SpotTarget::Key => TO_KEY.to_owned(),
        SpotTarget::KeyDot => TO_KEY_DOT.to_owned(),
        SpotTarget::Dots => TO_DOTS.to_owned(),
        SpotTarget::Hash(place) => to_hash(place),
    };
    html! {
        <rect class="spot" data-leads-to={target} x={px(area.left)} y={px(area.top)} width={px(area.width)}
            height={px(area.height)} />
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct StageButtonsProps {
    pub drawing: Rc<Drawing>,
}

/// Renders buttons that are invisible except for their focus rings.
#[component]
pub(super) fn StageButtons(props: &StageButtonsProps) -> Html {
    let link = use_link();
    let button = |button: &StageButton| {
        let msg: Msg = match button.action {
            StageAction::AtPlace(action) => ClusterMsg::AtPlace(action).into(),
            StageAction::CrashAt(crash) => ClusterMsg::CrashAt(crash).into(),
            StageAction::ShowFigure => FileMsg::Exports(ExportMsg::OpenFigure).into(),
            StageAction::AddNode => ClusterMsg::AddNode.into(),
            StageAction::RunPoint(index) => LoadMsg::RunPoint(index).into(),
            StageAction::SetKnob(knob, value) => ClusterMsg::SetKnob(knob, value).into(),
            StageAction::History(HistoryAction::Choose(choice)) => {
                HistoryMsg::Choose(choice).into()
            }
            StageAction::History(HistoryAction::Ask(op)) => WhyMsg::AskAbout(op).into(),
            StageAction::History(HistoryAction::NextValue(read)) => {
                HistoryMsg::NextValue(read).into()
            }
            StageAction::History(HistoryAction::Move(handle)) => {
                return knob(button, handle, &link);
            }
            StageAction::MoveKey(dial) => return key_handle(button, dial, &link),
            StageAction::CompareVersion(version) => ViewMsg::CompareVersion(version).into(),
        };
        // A disabled button would drop the focus when a stepper reaches its limit.
        html! {
            <button class="stage-button" ~style={over(button.area)} aria-label={button.label.clone()}
                aria-pressed={button.is_pressed.map(aria_bool)} aria-disabled={(!button.is_enabled).then_some("true")}
                onclick={button.is_enabled.then(|| link.sends(msg))}></button>
        }
    };
    html! { <div class="stage-buttons">{ for props.drawing.buttons.iter().map(button) }</div> }
}
