//! Draws highlights, message labels, an explanation's numbers and the selected span over the lanes.

use super::lanes::Strokes;
use crate::scene::{Area, StepMark, Stroke, StrokeLabel, Timeline, TimelineOverlay, px};
use crate::text::page::timeline;
use crate::ui::attributes::{line, role_class, translate, view_box};
use std::rc::Rc;
use yew::prelude::*;

/// The legend's ID, for `aria-describedby`.
pub(super) const LEGEND: &str = "lineage";

#[derive(Properties, PartialEq)]
pub(crate) struct OverlayProps {
    pub picture: Rc<Timeline>,
    pub overlay: Rc<TimelineOverlay>,
}

#[component]
pub(crate) fn Overlay(OverlayProps { picture, overlay }: &OverlayProps) -> Html {
    let (causes, effects) =
        overlay.lineage.as_ref().map(|it| (&it.causes[..], &it.effects[..])).unwrap_or_default();
    let span = overlay.span.map(|(from, to)| {
        let [left, right] = [from, to].map(|time| picture.scale.x_of(time));
        html! { <rect class="selected-span" x={px(left)} width={px(right - left)} height={px(picture.size.height)} /> }
    });
    let is_lit = |label: &&StrokeLabel| {
        overlay.lit.as_ref().is_none_or(|lit| lit.iter().any(|stroke| stroke.id == label.message))
    };
    let mut leaders = String::new();
    overlay.steps.iter().for_each(|step| line(&mut leaders, step.anchor, step.disc.middle()));
    html! {
        <>
            <svg class="timeline-picture timeline-overlay" translate="no" viewBox={view_box(picture.size)} preserveAspectRatio="none"
                aria-hidden="true" font-size={StrokeLabel::LETTERS.to_string()}>
                <g>{ for span }</g>
                <path class="halo-causes" d={path(causes)} />
                <path class="halo-effects" d={path(effects)} />
                <g>{ for overlay.lit.clone().map(|strokes| html! { <Strokes {strokes} /> }) }</g>
                <path class="step-leaders" d={leaders} />
                <g>{ for overlay.labels.iter().filter(is_lit).map(label) }</g>
                <g>{ for overlay.steps.iter().enumerate().map(step) }</g>
            </svg>
            <p id={LEGEND} class="lineage" hidden={overlay.lineage.is_none()}>
                <span class="halo-causes">{ timeline::causes(causes.len()) }</span>
                <span class="halo-effects">{ timeline::effects(effects.len()) }</span>
            </p>
        </>
    }
}

fn path(strokes: &[Stroke]) -> String {
    let mut path = String::new();
    strokes.iter().for_each(|stroke| line(&mut path, stroke.from, stroke.to));
    path
}

fn label(label: &StrokeLabel) -> Html {
    let Area { width, height, .. } = label.area;
    html! {
        <g key={label.message} class={classes!("stroke-label", role_class(label.role))} transform={translate(label.area.middle())}>
            <rect x={px(-width / 2)} y={px(-height / 2)} width={px(width)} height={px(height)} rx={px(height / 2)} />
            <text dy="0.36em">{ label.text.clone() }</text>
        </g>
    }
}

fn step((key, step): (usize, &StepMark)) -> Html {
    html! {
        <g {key} class={classes!("cause-mark", step.is_background.then_some("is-background"))} transform={translate(step.disc.middle())}>
            <circle r={px(step.disc.width / 2)} /><text dy="0.36em">{ step.number }</text>
        </g>
    }
}
