//! An explanation on the stage: numbers on the cards, and arrows for messages that didn't arrive.

use crate::checked::narrow;
use crate::depiction::{Area, Cause, End, Point, Spotlight, Stage, StoryMessage, px};
use crate::ui::attributes::{line, translate};
use yew::prelude::*;

fn cards(stage: &Stage) -> impl Iterator<Item = (End, Area)> {
    let nodes = stage.nodes.iter().map(|node| (End::Node(node.id), node.area));
    nodes.chain(stage.clients.iter().map(|client| (End::Client(client.id), client.area)))
}

/// Draws an arrow for each undelivered message in the explanation. The arrows go behind the cards, so they never cross
/// text.
pub(super) fn arrows(stage: &Stage, light: &Spotlight) -> Html {
    let area = |end| Some(cards(stage).find(|(card, _)| *card == end)?.1.grown(stage.letters / 4));
    let arrow = |(key, message): (usize, &StoryMessage)| {
        let (from, to) = (area(message.from)?, area(message.to)?);
        let mut d = String::new();
        line(&mut d, from.edge_towards(to.middle()), to.edge_towards(from.middle()));
        Some(html! { <path {key} class="undelivered" {d} marker-end="url(#story-arrow)" /> })
    };
    light.story.iter().enumerate().filter_map(arrow).collect()
}

/// Draws each cause's number on the cards of the nodes and clients that it involves, and dims the other cards. In the
/// Sequence view, the numbers go on the events instead.
pub(super) fn numbers(stage: &Stage, light: &Spotlight) -> Html {
    if let Some(sequence) = &stage.sequence {
        let places = stage.badges_on_events(sequence, &light.causes);
        return places.into_iter().map(|(cause, at)| number(stage, cause, at)).collect();
    }
    let (radius, mut taken) = (stage.badge_radius(), Vec::new());
    let card = |(key, (end, area)): (usize, (End, Area))| {
        let is_lit = match end {
            End::Node(id) => light.nodes.contains(&id),
            End::Client(id) => light.clients.contains(&id),
        };
        if !is_lit {
            let Area { left, top, width, height } = area.grown(radius / 4);
            return html! { <rect {key} class="veil" x={px(left)} y={px(top)} width={px(width)} height={px(height)} rx={px(radius)} /> };
        }
        let own = light.causes.iter().filter(|it| it.places.contains(&end));
        let (first, step) = stage.badge_row(area, narrow(own.clone().count()), &mut taken);
        let disc = |(index, cause): (i32, &Cause)| {
            number(stage, cause, Point { x: first.x + index * step, ..first })
        };
        html! { <g {key}>{ for (0..).zip(own).map(disc) }</g> }
    };
    cards(stage).enumerate().map(card).collect()
}

fn number(stage: &Stage, cause: &Cause, at: Point) -> Html {
    html! {
        <g key={cause.number} class={classes!("cause-mark", cause.is_background.then_some("is-background"))}
            transform={translate(at)}>
            <circle r={px(stage.badge_radius())} /><text dy="0.36em" font-size={px(stage.letters)}>{ cause.number }</text>
        </g>
    }
}
