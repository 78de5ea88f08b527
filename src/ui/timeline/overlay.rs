//! Draws highlights and an explanation's numbers over the lanes.

use super::lanes::Strokes;
use crate::depiction::{StepMark, Stroke, StrokeLabel, Timeline, TimelineOverlay, px};
use crate::text::page::timeline;
use crate::ui::attributes::{line, translate, view_box};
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
    let mut leaders = String::new();
    overlay.steps.iter().for_each(|step| line(&mut leaders, step.anchor, step.disc.middle()));
    html! {
        <>
            <svg class="timeline-picture timeline-overlay" translate="no" viewBox={view_box(picture.size)} preserveAspectRatio="none"
                aria-hidden="true" font-size={StrokeLabel::LETTERS.to_string()}>
                <path class="halo-causes" d={path(causes)} />
                <path class="halo-effects" d={path(effects)} />
                <g>{ for overlay.lit.clone().map(|strokes| html! { <Strokes {strokes} /> }) }</g>
                <path class="step-leaders" d={leaders} />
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

fn step((key, step): (usize, &StepMark)) -> Html {
    html! {
        <g {key} class={classes!("cause-mark", step.is_background.then_some("is-background"))} transform={translate(step.disc.middle())}>
            <circle r={px(step.disc.width / 2)} /><text dy="0.36em">{ step.number }</text>
        </g>
    }
}
