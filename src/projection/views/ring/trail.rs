//! Leaves a trace of how the key travelled in a lesson's step. The cards alone look the same after every kind of
//! repair.

use super::super::Moment;
use super::super::sketch::arrow;
use super::Facts;
use super::discs::Discs;
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::message::{Message, MessageKind};
use crate::dynamo::note::Note;
use crate::projection::layout::{Layout, PointF, tenths};
use crate::projection::route::Route;
use crate::scene::{Anchor, Area, Drawing, Hue, Mark, Point, Role, Shape};
use crate::sim::trace::{TraceEvent, TraceKind, find, place};
use crate::sort::Sorted;
use crate::text::page::ring::{self as words, Errand};

/// The latest kinds of errand get a line each.
const LINES_MAX: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Hop {
    errand: Errand,
    from: NodeId,
    to: NodeId,
    /// The client whose request was forwarded.
    client: Option<ClientId>,
}

pub(super) fn hops(moment: Moment<'_>) -> Vec<Hop> {
    let (trace, focus) = (moment.history.trace(), &moment.extras.focus);
    let Some(since) = focus.first_event else { return Vec::new() };
    let delivery = |event: &TraceEvent| {
        let TraceKind::Delivered(flight) = &event.kind else { return None };
        let (Endpoint::Node(from), Endpoint::Node(to)) = (flight.envelope.from, flight.envelope.to)
        else {
            return None;
        };
        let errand = match flight.envelope.message.kind() {
            MessageKind::Request => Errand::Forward,
            MessageKind::Handoff => Errand::Handoff,
            MessageKind::Repair => Errand::ReadRepair,
            MessageKind::AntiEntropy | MessageKind::AntiEntropyReply => Errand::AntiEntropy,
            _ => return None,
        };
        let client = if let Message::Request(request) = &flight.envelope.message {
            Some(request.client)
        } else {
            None
        };
        Some(Hop { errand, from, to, client })
    };
    let hop = |event: &TraceEvent| match &event.kind {
        TraceKind::Delivered(flight) if matches!(flight.envelope.message, Message::Request(_)) => {
            delivery(event)
        }
        TraceKind::Noted(_, Note::Stored { key, .. }) if *key == moment.key.id => {
            delivery(find(trace, event.cause?)?)
        }
        TraceKind::Noted(node, Note::Purged { key }) if *key == moment.key.id => {
            Some(Hop { errand: Errand::Purge, from: *node, to: *node, client: None })
        }
        _ => None,
    };
    let mut hops = Vec::from_iter(trace[place(trace, since)..].iter().filter_map(hop));
    hops.retain(|hop| match hop.errand {
        Errand::Forward => focus.known.forwarding,
        Errand::Handoff => focus.known.handoff,
        Errand::ReadRepair | Errand::AntiEntropy | Errand::Purge => focus.known.repair,
    });
    hops.dedup();
    hops
}

/// Draws an arrow across the ring for each hop, and names the errands in its middle.
pub(super) fn draw(facts: &Facts, layout: &Layout, discs: &Discs, drawing: &mut Drawing) {
    let runs = Vec::from_iter(facts.hops.chunk_by(|one, next| one.errand == next.errand));
    let runs = &runs[runs.len().saturating_sub(LINES_MAX)..];
    let (font, room) = (layout.font(12.0, 700), tenths(1.7 * (layout.radius - discs.radius)));
    let disc = |node| {
        Some(PointF::from(discs.shown.iter().find(|disc| disc.owner == node)?.area.middle()))
    };
    let mut lines = Vec::new();
    for hops in runs {
        let hue = if hops[0].errand == Errand::Purge { Hue::Warning } else { Hue::Accent };
        for (from, to) in hops
            .iter()
            .filter(|it| it.from != it.to)
            .filter_map(|it| disc(it.from).zip(disc(it.to)))
        {
            let route = Route { from, to }.aside(0.0, discs.radius + 2.0);
            drawing.below.push(Shape {
                hue,
                marks: arrow(layout, route.from.point(), route.to.point(), Role::Line).into(),
            });
        }
        let card = hops[0].client.and_then(|client| layout.clients.get(usize::from(client.0)));
        if let Some((card, to)) = card.zip(disc(hops[0].from)) {
            let route = Route { from: card.edge_towards(to.point()).into(), to };
            let tip = route.beside(to, -discs.radius - 2.0, 0.0).point();
            drawing.below.push(Shape {
                hue,
                marks: arrow(layout, route.from.point(), tip, Role::Line).into(),
            });
        }
        let mut names = Vec::from_iter(hops.iter().map(|hop| &**facts.name(hop.to)));
        names.order();
        names.dedup();
        let texts = words::errand(hops[0].errand, facts.name(hops[0].from), &names);
        drawing.description = format!("{} {}.", drawing.description, texts.join(" ")).into();
        lines.extend(
            texts.into_iter().filter(|text| font.width(text) <= room).map(|text| (hue, text)),
        );
    }
    let (step, center) = (tenths(font.size * 1.3), layout.center.point());
    let top = center.y - step * (crate::checked::narrow::<i32>(lines.len()) - 1) / 2;
    for ((hue, text), at) in lines.into_iter().zip(0..) {
        let label =
            font.label(&text, Point { y: top + step * at, ..center }, Anchor::Middle, Role::Hued);
        drawing.below.push(Shape {
            hue,
            marks: vec![
                Role::Backing.boxed(
                    Area::around(label.area.middle(), label.area.width + step / 2, step - 2),
                    step / 3,
                ),
                Mark::Text(label),
            ],
        });
    }
}
