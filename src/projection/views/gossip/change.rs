//! Draws a change of members: who knows it, who told whom, and the count by round.

use super::painter::{Painter, stroke};
use super::place::LETTERS;
use crate::checked::narrow;
use crate::depiction::{Anchor, Area, Hue, Role};
use crate::dynamo::ids::NodeId;
use crate::projection::news::{Spread, Way};
use crate::projection::route::Route;
use crate::projection::views::sheet::{HEAD, arrowhead, take_top};
use crate::text::page::gossip as words;

const NEWS: Hue = Hue::Accent;
/// The least number of columns, one per round, in the chart. They're there from the start, so its width doesn't give
/// away how many rounds there will be.
const COLUMNS_LEAST: usize = 6;
/// The most columns in the chart of gossip rounds. If there are more rounds, the last column shows the current round.
const COLUMNS_MAX: u64 = 10;
/// The most nodes for which the Gossip view draws the arrows of every round. With more nodes, it draws only the latest
/// round's arrows.
const ARROWS_MAX: usize = 32;

pub(super) fn draw(painter: &mut Painter<'_>, spread: &Spread<'_>) {
    let wanted = spread.change.wanted;
    let names = |nodes: &[NodeId]| Vec::from_iter(nodes.iter().map(|node| painter.name(*node)));
    let titles = words::change_title(&names(&wanted.joins), &names(&wanted.leaves));
    let rule = match spread.way {
        Way::Gossip => words::BY_GOSSIP,
        Way::Broadcast => words::BY_BROADCAST,
        Way::AtOnce => words::AT_ONCE,
    };
    painter.heading(&titles, &rule.map(str::to_owned));
    for listener in &spread.listeners {
        let node = listener.node;
        if let Some(teller) = listener.told_by {
            let is_latest = listener.round == Some(spread.round);
            if is_latest || spread.listeners.len() <= ARROWS_MAX {
                arrow(painter, teller, node, is_latest);
            }
        }
        painter.caption_outage(node);
        if !listener.knows {
            painter.caption(node, &[words::NOT_YET], Hue::Neutral);
            continue;
        }
        painter.halo(node, NEWS);
        let caption = match (wanted.joins.contains(&node), wanted.leaves.contains(&node)) {
            (true, _) => words::JOINS,
            (_, true) => words::LEAVES,
            _ => words::KNOWS,
        };
        painter.caption(node, &[caption], NEWS);
    }
    let room = painter.count(&words::know(spread.knowing(), spread.listeners.len()), NEWS);
    if spread.way == Way::AtOnce {
        let font = painter.layout.font(LETTERS, 500);
        return painter.paragraph(font, &[words::NO_ROUNDS.to_owned()], room, Role::Muted);
    }
    chart(painter, spread, room);
}

/// Draws an arrow that shows that `from` gossiped the news to `to`. The arrow is heavier if it belongs to the latest round.
fn arrow(painter: &mut Painter<'_>, from: NodeId, to: NodeId, is_latest: bool) {
    let (line, scale) = (painter.between(from, to), painter.layout.scale);
    // Dots are smaller than an arrowhead.
    let has_head = painter.disc(to).width >= painter.layout.units(HEAD);
    let neck = line.beside(line.to, if has_head { (1.0 - HEAD) * scale } else { 0.0 }, 0.0);
    let half_width = if is_latest { 1.5 } else { 0.8 } * if has_head { scale } else { 0.3 };
    painter.add(NEWS, stroke(Route { to: neck, ..line }, half_width, Role::Solid));
    if has_head {
        painter.add(NEWS, arrowhead(painter.layout, line.from, line.to));
    }
}

fn chart(painter: &mut Painter<'_>, spread: &Spread<'_>, mut room: Area) {
    let (layout, line) = (painter.layout, painter.line_height());
    let (small, bold) = (layout.font(LETTERS, 500), layout.font(LETTERS + 1.0, 700));
    let (muted, ink) = ((Hue::Neutral, Role::Muted), (Hue::Neutral, Role::Ink));
    painter.line(small, &words::BY_ROUND, take_top(&mut room, line), Anchor::Start, muted);
    let rounds = (0..spread.round.min(COLUMNS_MAX - 1)).chain([spread.round]);
    let counts: Vec<(u64, usize)> = rounds.map(|round| (round, spread.known_by(round))).collect();
    painter.description += &words::rounds(&counts);
    let (columns, tallest) =
        (narrow::<i32>(counts.len().max(COLUMNS_LEAST)), room.height - 2 * line);
    if tallest <= 0 {
        return;
    }
    let (width, foot) = (room.width / columns, room.bottom() - line);
    for at in 0..columns {
        let column = Area { left: room.left + at * width, top: foot, width, height: line };
        let bar = |height: i32| Area {
            left: column.left + width / 10,
            top: foot - height,
            width: width * 4 / 5,
            height,
        };
        painter.add(Hue::Neutral, Role::Soft.boxed(bar(tallest), layout.units(3.0)));
        let (round, count) = match counts.get(narrow::<usize>(at)) {
            Some((round, count)) => (*round, Some(*count)),
            None => (narrow(at), None),
        };
        painter.line(small, &[&round.to_string()], column, Anchor::Middle, muted);
        let Some(count) = count else { continue };
        let height =
            (tallest * narrow::<i32>(count) / narrow::<i32>(spread.listeners.len().max(1))).max(10);
        painter.add(NEWS, Role::Solid.boxed(bar(height), layout.units(3.0)));
        let above = Area { top: foot - height - line, ..column };
        painter.line(bold, &[&count.to_string()], above, Anchor::Middle, ink);
    }
}
