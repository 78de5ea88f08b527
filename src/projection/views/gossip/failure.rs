//! Draws a failure: what each node believes, how long it has waited, and how near it is to giving up.

use super::painter::Painter;
use super::place::LETTERS;
use crate::checked::narrow;
use crate::depiction::{Anchor, Area, Hue, NodeState, Point, Role};
use crate::projection::news::{Silence, Watcher, detector};
use crate::projection::views::sheet::{line, take_top};
use crate::text::log;
use crate::text::page::{self, gossip as words};
use crate::time::SimDuration;

const SUSPICION: Hue = Hue::Warning;
/// The maximum height of a node's row, in unscaled CSS pixels.
const ROW_MAX: f64 = 30.0;
const TIME: f64 = 46.0;

pub(super) fn draw(painter: &mut Painter<'_>, silence: &Silence) {
    let (world, subject) = (painter.world, silence.subject);
    let name = painter.name(subject);
    let is_down = painter.facts.is_down(subject);
    let rule = match silence.watchers.iter().find(|it| it.is_told) {
        Some(told) => words::told(painter.name(told.node)),
        None => words::rule(detector(world), name),
    };
    painter.heading(&words::failure_title(name, is_down), &rule);
    painter.caption_outage(subject);
    match silence.watchers.iter().all(|watcher| world.can_reach(watcher.node, subject)) {
        true => painter.caption(subject, &[page::node_state(NodeState::Up)], Hue::Good),
        false => painter.caption(subject, &[words::CUT_OFF], Hue::Bad),
    }
    for watcher in &silence.watchers {
        let (verb, hue) = match watcher.suspects {
            true => (words::SUSPECTS, SUSPICION),
            false if watcher.will_retry => (words::RETRIES, Hue::Neutral),
            false => (words::TRUSTS, Hue::Neutral),
        };
        if watcher.suspects {
            painter.halo(watcher.node, hue);
        }
        painter.caption_outage(watcher.node);
        painter.caption(watcher.node, &[&format!("{verb} {name}"), verb], hue);
    }
    let count = silence.suspecting();
    let hue = if count > 0 { SUSPICION } else { Hue::Neutral };
    let room = painter.count(&words::suspect(count, silence.watchers.len(), name), hue);
    rows(painter, silence, room);
}

fn rows(painter: &mut Painter<'_>, silence: &Silence, mut room: Area) {
    let (layout, muted) = (painter.layout, (Hue::Neutral, Role::Muted));
    let (small, bold) = (layout.font(LETTERS, 500), layout.font(LETTERS, 700));
    let header = take_top(&mut room, painter.line_height());
    let count = narrow::<i32>(silence.watchers.len());
    let pitch = room.height.checked_div(count).unwrap_or(0).min(layout.units(ROW_MAX));
    if pitch <= 0 {
        return;
    }
    let limit = small.width(words::LIMIT) + layout.units(6.0);
    let [long, short] = words::waited_for(painter.name(silence.subject));
    let left = Area { width: header.width - limit, ..header };
    painter.line(small, &[&long, &short], left, Anchor::Start, muted);
    painter.line(small, &[words::LIMIT], header, Anchor::End, (SUSPICION, Role::Hued));
    let has_words = f64::from(pitch) >= bold.size * 10.5;
    let widest = silence.watchers.iter().map(|it| bold.width(painter.name(it.node))).max();
    let names = (widest.unwrap_or(0) + layout.units(5.0)).min(room.width / 3);
    let names = if has_words { names } else { 0 };
    let (top, edge) = (room.top, room.right() - layout.units(1.0));
    for watcher in &silence.watchers {
        let row = take_top(&mut room, pitch);
        let ink = (Hue::Neutral, Role::Ink);
        let name = bold.name_among(
            painter.name(watcher.node),
            &layout.node_names,
            names - layout.units(4.0),
        );
        if has_words && !name.is_empty() {
            painter.line(bold, &[&name], row, Anchor::Start, ink);
        }
        bar(
            painter,
            watcher,
            Area { left: row.left + names, width: edge - row.left - names, ..row },
        );
    }
    let [from, to] = [top, room.top].map(|y| Point { x: edge, y });
    painter.add(SUSPICION, line(from, to, Role::Line));
}

/// Draws a bar for how long `watcher` has waited to hear from a peer. The bar is full when the watcher gives up and
/// suspects the peer.
fn bar(painter: &mut Painter<'_>, watcher: &Watcher, row: Area) {
    let layout = painter.layout;
    let (font, corner) = (layout.font(LETTERS, 600), layout.units(3.0));
    let track = Area::around(row.middle(), row.width, row.height - row.height / 7);
    let filled = Area { width: track.width * narrow::<i32>(watcher.near) / 1_000, ..track };
    painter.add(Hue::Neutral, Role::Soft.boxed(track, corner));
    let is_over = watcher.suspects && filled == track;
    if filled.width > 0 {
        let role = if is_over { Role::Solid } else { Role::Faint };
        painter.add(SUSPICION, role.boxed(filled, corner));
    }
    let inside = Area::around(row.middle(), row.width - layout.units(10.0), row.height);
    let ink = (Hue::Neutral, if is_over { Role::OnSolid } else { Role::Ink });
    match watcher.waited {
        _ if painter.facts.is_down(watcher.node) => {
            let down = page::node_state(NodeState::Down);
            painter.line(font, &[down], inside, Anchor::Start, (Hue::Bad, Role::Hued));
        }
        Some(waited) => {
            let waited = log::length(SimDuration::from_ms(waited.as_us() / 1_000));
            painter.line(font, &[&waited], inside, Anchor::Start, ink);
        }
        None if is_over => {}
        None => {
            let font = layout.font(LETTERS, 500);
            let texts = match watcher {
                Watcher { is_told: true, .. } => words::WAS_TOLD,
                Watcher { will_retry: true, .. } => words::WILL_RETRY,
                _ => words::NOT_WAITING,
            };
            painter.line(font, &texts, inside, Anchor::Start, (ink.0, Role::Muted));
        }
    }
    if is_over {
        let time = if watcher.waited.is_some() { layout.units(TIME) } else { 0 };
        let rest = Area { left: inside.left + time, width: inside.width - time, ..inside };
        painter.line(font, &[words::GAVE_UP], rest, Anchor::End, ink);
    }
}
