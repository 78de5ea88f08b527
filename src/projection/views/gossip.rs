//! The Gossip view: who knows about a change of members, and who suspects a silent node (Dynamo paper,
//! sections 4.8.1 and 4.8.3).

mod change;
mod failure;
mod place;
mod sheet;
mod switches;

use super::{Arranged, Moment};
use crate::projection::layout::Layout;
use crate::projection::news::{Silence, Spread, Topic, period};
use crate::projection::partition::Ground;
use crate::projection::view::Selection;
use crate::scene::{Hue, Role, StageView};
use crate::text::page::gossip as words;
use crate::time::SimTime;
use sheet::Sheet;

/// How often the waits are redrawn between events, in simulated microseconds.
const REDRAW_US: u64 = 100_000;

/// Returns when the picture changes even if no event occurs.
pub(in crate::projection) fn next_change(selection: &Selection, now: SimTime) -> Option<SimTime> {
    let next = || SimTime((now.as_us() / REDRAW_US + 1) * REDRAW_US);
    (selection.view == StageView::Gossip).then(next)
}

pub(super) fn draw(moment: Moment<'_>, stage: &Layout) -> Option<Arranged> {
    let Moment { history, selection, now, .. } = moment;
    let world = history.world();
    // The picture mustn't depend on the frame in which it was drawn.
    let now = world.now().max(SimTime(now.as_us() / REDRAW_US * REDRAW_US));
    let (layout, places) = place::place(stage, history.edge_world().hosts().len())?;
    let mut sheet = Sheet::new(&layout, places, world, selection.hides_verdict);
    // The panel lists both sides of a partition, so it stands on neither's ground.
    let (panel, margin) = (sheet.places.panel, layout.units(5.0));
    sheet.add(Hue::Neutral, Role::Backing.boxed(panel.grown(margin), margin));
    let topic = Topic::of(history);
    if selection.offers_settings {
        switches::draw(&mut sheet, topic, !selection.needs.controls);
    }
    sheet.calls(history.trace(), now);
    match topic {
        Topic::Nothing => idle(&mut sheet, selection.offers_settings),
        Topic::Change => {
            Spread::of(history, now).iter().for_each(|spread| change::draw(&mut sheet, spread));
        }
        Topic::Failure(node) => failure::draw(&mut sheet, &Silence::of(history, node, now)),
    }
    let drawing = sheet.finish();
    Some(Arranged::new(layout, drawing, Ground::Columns(0)))
}

fn idle(sheet: &mut Sheet<'_>, can_act: bool) {
    let rule = if period(sheet.world).is_some() { words::CALLS } else { words::NO_GOSSIP };
    sheet.heading(&[words::IDLE_TITLE.to_owned()], &rule.map(str::to_owned));
    let text = if can_act { words::INVITATION } else { words::IDLE };
    let texts = [text, words::IDLE].map(str::to_owned);
    sheet.paragraph(sheet.layout.font(14.0, 550), &texts, sheet.places.panel, Role::Ink);
}
