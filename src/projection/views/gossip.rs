//! The Gossip view: who knows about a change of members, and who suspects a silent node (Dynamo paper,
//! sections 4.8.1 and 4.8.3).

mod change;
mod circle;
mod failure;
mod painter;
mod place;
mod switches;

use super::{Arranged, ViewMoment};
use crate::depiction::{Omit, Role, StageView};
use crate::projection::facts::Facts;
use crate::projection::layout::Layout;
use crate::projection::news::{Silence, Spread, Topic, period};
use crate::projection::view::Selection;
use crate::text::page::gossip as words;
use crate::time::SimTime;
use painter::Painter;

/// How often the Gossip view redraws the nodes' waiting times between events, in simulated microseconds.
const REDRAW_US: u64 = 100_000;

/// Returns the next time at which the Gossip view must be redrawn even if no event occurs, or `None` in any other view.
pub(in crate::projection) fn next_change(selection: &Selection, now: SimTime) -> Option<SimTime> {
    let next = || SimTime((now.as_us() / REDRAW_US + 1) * REDRAW_US);
    (selection.view == StageView::Gossip).then(next)
}

pub(super) fn draw(moment: ViewMoment<'_>, facts: &Facts, stage: &Layout) -> Option<Arranged> {
    let ViewMoment { history, selection, now, .. } = moment;
    let world = history.world();
    // The picture mustn't depend on the frame in which it was drawn.
    let now = world.now().max(SimTime(now.as_us() / REDRAW_US * REDRAW_US));
    let has_rule = !moment.omitted.has(Omit::Sentences);
    let (layout, places) = place::place(stage, history.edge_world().hosts().len(), has_rule)?;
    let mut painter = Painter::new(&layout, places, world, facts, moment.omitted);
    let topic = Topic::of(history);
    if selection.offers_settings {
        switches::draw(&mut painter, topic, !selection.needs.controls);
    }
    painter.calls(history.trace(), now);
    match topic {
        Topic::Nothing => idle(&mut painter, selection.offers_settings),
        Topic::Change => {
            Spread::of(history, now).iter().for_each(|spread| change::draw(&mut painter, spread));
        }
        Topic::Failure(node) => failure::draw(&mut painter, &Silence::of(history, node, now)),
    }
    let drawing = painter.finish();
    Some(Arranged::new(layout, drawing))
}

fn idle(painter: &mut Painter<'_>, can_act: bool) {
    let rule = if period(painter.world).is_some() { words::CALLS } else { words::NO_GOSSIP };
    painter.heading(&[words::IDLE_TITLE.to_owned()], &rule.map(str::to_owned));
    let text = if can_act { words::INVITATION } else { words::IDLE };
    let texts = [text, words::IDLE].map(str::to_owned);
    painter.paragraph(painter.layout.font(14.0, 550), &texts, painter.places.panel, Role::Ink);
}
