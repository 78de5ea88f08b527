//! The stage: the ring, key, nodes, clients and messages in flight.
//!
//! The drawing is one SVG, hidden from screen readers. It is overlaid with one labeled button per node, in
//! ring order. Each layer is a component, so a frame re-renders only the layers that changed.

use super::attributes::view_box;
use super::browser;
use super::hooks::{use_media, use_size};
use super::link::use_link;
use super::screen::DESK;
use super::shown::Shown;
use crate::app::change::ChangePanel;
use crate::app::{LessonMsg, Msg, ViewMsg, WhyMsg};
use crate::depiction::{self, LessonPanel, NodePanel, Size, Spotlight, StageNeeds};
use std::rc::Rc;
use yew::prelude::*;

mod backdrop;
mod cards;
mod causes;
mod change;
mod cut_drawing;
mod cuts;
mod dots;
mod flight_positions;
mod flights;
mod key_handle;
mod knob;
mod light;
mod links;
mod marks;
mod moving;
mod node_button;
mod node_list;
mod node_menu;
mod partition_button;
mod pieces;
mod power_buttons;
mod press;
mod sequence;
mod shapes;
mod trails;

use backdrop::Backdrop;
use cards::{ClientLayer, NodeLayer};
use change::{Arrows, ChangeControls, DragLayer, RingTargets};
use cut_drawing::use_cut_drawing;
use cuts::{GroupLayer, TagLayer};
use dots::DotLayer;
use flights::{FlightLayer, WireLayer};
use light::LightLayer;
use links::{LinkLayer, LinkWords};
use node_button::NodeButtons;
pub(crate) use node_button::button_id;
use node_list::NodeList;
use node_menu::NodeMenu;
use partition_button::PartitionButton;
use pieces::{ArrowLayer, Pieces};
use power_buttons::PowerButtons;
use sequence::{Follow, SequenceWindow};
use shapes::{Countdown, Depth, ShapeLayer, StageButtons, TripLayer};
use trails::TrailLayer;

pub(crate) use shapes::shape;

/// The ID of an element whose height equals the presenter view's minimum font size.
const LEAST_LETTERS: &str = "least-letters";

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct StageProps {
    pub stage: depiction::Stage,
    pub is_workbench: bool,
    pub presents: bool,
    /// The selected node's panel, which lists its anti-entropy peers.
    pub inspected: Option<Rc<NodePanel>>,
    /// The node whose menu is open.
    pub menu: Option<u16>,
    /// Opens a node's menu. `None` closes it.
    pub on_menu: Callback<Option<u16>>,
    pub on_show: Callback<Shown>,
    /// The lesson's highlights.
    pub light: Spotlight,
    /// The selected nodes, while a question asks the learner to pick nodes.
    pub chosen: Option<Rc<[u16]>>,
    /// The caption shown while a lesson fast-forwards.
    pub passing: Option<Rc<str>>,
    #[prop_or_default]
    pub invitation: Option<depiction::Invitation>,
    /// The state for editing messages that have arrived or were lost. It's `None` if they can't be edited.
    pub change: Option<ChangePanel>,
    /// The trace events of the step that the user points at.
    #[prop_or_default]
    pub pointed: Option<std::ops::Range<u32>>,
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    moving::provide(&props.stage, &|stage| html! { <StillStage {stage} ..props.clone() /> })
}

#[component]
fn StillStage(props: &StageProps) -> Html {
    let link = use_link();
    let is_workbench = props.is_workbench;
    // The presenter view has short menus at its nodes, as a touchscreen does.
    let is_desk = use_media(DESK) && !props.presents;
    let room = use_room(RoomOptions {
        is_desk: is_workbench && is_desk,
        presents: is_workbench && props.presents,
        is_fork: false,
    });
    let has_menu = !is_workbench || (!is_desk && props.inspected.is_none());
    let open = if has_menu { props.menu } else { props.inspected.as_ref().map(|node| node.id) };
    let has_trees = props.stage.drawing.trees.is_some();
    let onpointerover = if has_trees { Some(link.reads(point_at_hash)) } else { None };
    let onpointerleave =
        if has_trees { Some(link.sends(ViewMsg::PointAtHash(None))) } else { None };
    // A node's token does what its card does.
    let on_node = use_callback(
        (link.clone(), props.on_menu.clone(), is_workbench && is_desk, props.chosen.is_some()),
        |id, (link, on_menu, has_panel, is_picking)| {
            if *has_panel {
                link.inspect(ViewMsg::SelectNode(Some(id)));
            } else if *is_picking {
                link.send(LessonMsg::ToggleNode(id));
            } else {
                on_menu.emit(Some(id));
            }
        },
    );
    let on_press = use_callback(
        (link, props.on_show.clone(), on_node, props.stage.drawing.clone()),
        |event, (link, on_show, on_node, drawing)| {
            press::follow(&event, link, on_show, on_node, &drawing.dots);
        },
    );
    let drawn = use_node_ref();
    let cut = use_cut_drawing(&drawn, &props.stage);
    let stage = html! {
        <div ref={drawn} class={stage_class(&props.stage)} ~style={overflow_style(&props.stage)} data-testid="stage" data-view={props.stage.view.name()} onpointerdown={cut.on_down}
            onpointermove={cut.on_move} onpointerup={cut.on_up} onpointercancel={cut.on_cancel} {onpointerover} {onpointerleave}>
            { picture(&props.stage, &props.light, Some((on_press, ring_targets(props)))) }
            <div>{ for scroller(&props.stage, drag_layer(props)) }</div>
            <div>{ for props.stage.sequence.as_deref().zip(props.pointed.as_ref()).map(sequence::step_light) }</div>
            <span id={LEAST_LETTERS}></span>
            <NodeButtons nodes={props.stage.nodes.clone()} menu={open}
                chosen={props.chosen.clone()} invitation={props.invitation.clone()} on_menu={props.on_menu.clone()} />
            <PowerButtons buttons={props.stage.pieces.power_buttons.clone()} nodes={props.stage.nodes.clone()} />
            <StageButtons drawing={props.stage.drawing.clone()} />
            <div class="node-list">{ for list(props) }</div>
            <div class="partition-slot">
                { for partition_button(props) }
            </div>
            <div>{ for change_controls(props) }</div>
            <div>{ for cut.preview }</div>
            <div class="node-menu-slot">if has_menu { { for open_menu(props) } }</div>
            <p class="stage-passing" hidden={props.passing.is_none()} data-testid="lesson-passing">{ props.passing.clone() }</p>
        </div>
    };
    in_room(room, &props.stage, stage)
}

/// Returns the message that highlights the Merkle hash under a mouse. Touches are ignored, because no event would end
/// their highlight.
fn point_at_hash(event: PointerEvent) -> Option<Msg> {
    if event.pointer_type() != "mouse" {
        return None;
    }
    Some(ViewMsg::PointAtHash(press::hash_at(&event)).into())
}

fn ring_targets(props: &StageProps) -> Option<Html> {
    let panel = props.change.clone()?;
    Some(html! { <RingTargets arrows={Arrows::Ring(props.stage.pieces.arrows.clone())} {panel} /> })
}

fn drag_layer(props: &StageProps) -> Option<Html> {
    let (picked, sequence) = (props.change.clone()?.picked, props.stage.sequence.clone()?);
    Some(html! { <DragLayer {sequence} {picked} /> })
}

fn change_controls(props: &StageProps) -> Option<Html> {
    let panel = props.change.clone()?;
    let arrows = match &props.stage.sequence {
        Some(sequence) => Arrows::Sequence(sequence.clone()),
        None => Arrows::Ring(props.stage.pieces.arrows.clone()),
    };
    Some(html! { <ChangeControls {arrows} {panel} /> })
}

fn scroller(stage: &depiction::Stage, layer: Option<Html>) -> Option<Html> {
    stage.sequence.clone().map(|sequence| html! { <SequenceWindow {sequence}>{ layer.unwrap_or_default() }</SequenceWindow> })
}

fn stage_class(stage: &depiction::Stage) -> Classes {
    classes!("stage", stage.is_ring.then_some("is-ring"))
}

/// Wraps a stage in the element whose size is reported to the model. A stage that is too large for it scrolls, also by
/// keyboard.
fn in_room(room: NodeRef, stage: &depiction::Stage, drawn: Html) -> Html {
    let is_outgrown = stage.overflow >= 5;
    html! { <div ref={room} class={classes!("stage-room", is_outgrown.then_some("is-outgrown"))} tabindex={is_outgrown.then_some("0")}>{ drawn }</div> }
}

/// Returns the CSS variable for how much taller a stage is than its container. The value is rounded to whole pixels, which
/// keeps the container's size exact.
pub(crate) fn overflow_style(stage: &depiction::Stage) -> String {
    format!("--overflow:{}px", (stage.overflow + 5) / 10)
}

#[derive(Properties, PartialEq)]
pub(crate) struct PlainStageProps {
    pub stage: depiction::Stage,
    pub light: Spotlight,
    /// Called with the clicked node. If `None`, the stage isn't interactive.
    pub on_node: Option<Callback<u16>>,
}

/// Renders the stage without menus, inspectors or partition drawing.
#[component]
pub(crate) fn PlainStage(props: &PlainStageProps) -> Html {
    let room = use_room(RoomOptions::default());
    let drawn = html! {
        <div class={classes!(stage_class(&props.stage), "is-plain")} ~style={overflow_style(&props.stage)} data-testid="stage" data-view={props.stage.view.name()}>
            { moving::provide(&props.stage, &|still| picture(&still, &props.light, None)) }
            <div>{ for scroller(&props.stage, None) }</div>
            <div>{ for props.on_node.iter().map(|on_node| node_button::plain_buttons(&props.stage.nodes, on_node)) }</div>
        </div>
    };
    in_room(room, &props.stage, drawn)
}

#[derive(Clone, Copy, Default, PartialEq)]
struct RoomOptions {
    /// Whether this is the workbench's stage on a screen with a mouse and a side column.
    is_desk: bool,
    /// Whether the presenter view's minimum font size applies.
    presents: bool,
    /// Whether this is one of the two stages of a comparison.
    is_fork: bool,
}

/// Returns a ref for the stage element and reports the element's size to the model.
#[hook]
fn use_room(options: RoomOptions) -> NodeRef {
    let room = use_node_ref();
    let link = use_link();
    let on_size = use_callback((link, options), |size: Size, (link, options)| {
        let probe = if options.presents { browser::element(LEAST_LETTERS) } else { None };
        let least_letters =
            probe.map_or(0, |probe| browser::tenths(probe.get_bounding_client_rect().height()));
        let needs = StageNeeds { controls: options.is_desk, least_letters };
        if options.is_fork {
            link.send(WhyMsg::FitStages(size, needs));
        } else {
            link.send(ViewMsg::FitStage(size, needs));
        }
    });
    use_size(&room, on_size);
    room
}

#[derive(Properties, PartialEq)]
pub(crate) struct ForkStageProps {
    pub stage: depiction::Stage,
    pub light: Spotlight,
}

/// Renders one of the two cluster pictures in the side-by-side view.
#[component]
pub(crate) fn ForkStage(props: &ForkStageProps) -> Html {
    let room = use_room(RoomOptions { is_fork: true, ..RoomOptions::default() });
    let drawn = html! { <div class={stage_class(&props.stage)} ~style={overflow_style(&props.stage)}>{ moving::provide(&props.stage, &|still| picture(&still, &props.light, None)) }</div> };
    in_room(room, &props.stage, drawn)
}

/// Draws the stage's picture. An interactive stage passes `presses`: the click handler, and the click targets of the
/// ring's arrows.
fn picture(
    stage: &depiction::Stage,
    light: &Spotlight,
    presses: Option<(Callback<MouseEvent>, Option<Html>)>,
) -> Html {
    let (onclick, targets) = presses.unzip();
    let has_causes = !light.causes.is_empty();
    let has_buttons = onclick.is_some();
    let sides = || html! { <GroupLayer groups={stage.groups.clone()} cuts={stage.cuts.clone()} /> };
    // A column's fill would change a side's tint.
    let is_under_sides = stage.view == depiction::StageView::Quorum;
    let shapes = |depth| html! { <ShapeLayer drawing={stage.drawing.clone()} {depth} /> };
    let class = classes!(
        "stage-picture",
        stage.is_crowded.then_some("is-crowded"),
        has_causes.then_some("has-causes"),
        light.panels.contains(&LessonPanel::Messages).then_some("lights-messages")
    );
    html! {
        <>
            <span class="visually-hidden" data-testid="view-description">{ stage.drawing.description.clone() }</span>
            <div class="visually-hidden">{ for stage.sequence.as_deref().map(sequence::story) }</div>
            <svg {class} translate="no" viewBox={view_box(stage.size)} aria-hidden="true" {onclick}>
                <Definitions />
                if let Some(sequence) = &stage.sequence {
                    <Follow offset={sequence.offset_max} zoom={sequence.zoom} left={sequence.window.left} size={stage.size}>
                        { sides() }
                        { shapes(Depth::Below) }
                        <TripLayer />
                        { shapes(Depth::Above) }
                        <g>if has_buttons { { shapes(Depth::Buttons) } }</g>
                    </Follow>
                    <LightLayer light={light.clone()} nodes={stage.nodes.clone()} clients={stage.clients.clone()} />
                } else {
                    <Backdrop nodes={stage.nodes.clone()} size={stage.size} is_ring={stage.is_ring}>
                        if !is_under_sides { { sides() } }
                        <g class={classes!("ring", light.panels.contains(&LessonPanel::Key).then_some("is-explained"))}>
                            { shapes(Depth::Below) }
                            if is_under_sides { { sides() } }
                            <LightLayer light={light.clone()} nodes={stage.nodes.clone()} clients={stage.clients.clone()} />
                            <TripLayer />
                            { targets.flatten().unwrap_or_default() }
                            <ArrowLayer arrows={stage.pieces.arrows.clone()} />
                            <WireLayer flight_paths={if stage.is_crowded { Rc::default() } else { stage.flight_paths.clone() }} />
                            <TrailLayer />
                            <LinkLayer links={stage.links.clone()} />
                            { shapes(Depth::Above) }
                            <g>if has_causes { { causes::arrows(stage, light) } }</g>
                            <g class="ring-hub"><Pieces pieces={stage.pieces.hub.clone()} size={stage.size} /></g>
                            <Countdown />
                            <g class="ring-middle" data-leads-to={press::TO_KEY}>{ for stage.middle.iter().map(marks::label) }</g>
                        </g>
                        <g>if has_buttons { { shapes(Depth::Buttons) } }</g>
                    </Backdrop>
                }
                <g>if stage.is_crowded { <DotLayer /> }</g>
                <g>if stage.sequence.is_none() { <FlightLayer letters={stage.letters} /> }</g>
                <TagLayer tag={stage.partition_tag.clone()} />
                <LinkWords links={stage.links.clone()} />
                <NodeLayer size={stage.size} nodes={stage.nodes.clone()} pieces={stage.pieces.clone()} />
                <ClientLayer size={stage.size} clients={stage.clients.clone()} />
                <g>if has_causes { { causes::numbers(stage, light) } }</g>
            </svg>
        </>
    }
}

fn list(props: &StageProps) -> Option<Html> {
    let nodes = &props.stage.nodes;
    if !node_list::is_needed(nodes) {
        return None;
    }
    Some(html! { <NodeList nodes={nodes.clone()} on_menu={&props.on_menu} /> })
}

/// Renders the partition tag's button, unless an open menu could overlap it.
fn partition_button(props: &StageProps) -> Option<Html> {
    let has_menu = props.menu.is_some() && !props.is_workbench;
    if has_menu {
        return None;
    }
    let tag = props.stage.partition_tag.clone()?;
    Some(html! { <PartitionButton {tag} on_show={props.on_show.clone()} /> })
}

/// Renders the open menu, keyed by node so that switching nodes remounts it.
fn open_menu(props: &StageProps) -> Option<Html> {
    let stage = &props.stage;
    let glyph = stage.nodes.iter().find(|glyph| Some(glyph.id) == props.menu)?;
    let panel = props.inspected.as_ref().filter(|panel| panel.id == glyph.id);
    let on_details = props.is_workbench.then(|| props.on_show.clone());
    Some(html! {
        <NodeMenu key={glyph.id} glyph={glyph.clone()} panel={panel.cloned()}
            stage_width={stage.size.width} is_partitioned={stage.is_partitioned}
            {on_details}
            on_menu={props.on_menu.clone()} />
    })
}

/// Defines the arrowheads that the layers use.
#[component]
fn Definitions() -> Html {
    html! {
        <defs>
            <marker id="story-arrow" class="story-arrow" markerWidth="9" markerHeight="9" refX="7"
                refY="4.5" orient="auto" markerUnits="userSpaceOnUse">
                <path d="M0 0L9 4.5L0 9z" />
            </marker>
        </defs>
    }
}
