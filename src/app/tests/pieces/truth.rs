//! Checks that the stage's marks match the simulator's state. It reads the simulator's ledger, stores and faults, and
//! not the table of facts.

use super::KEY;
use crate::depiction::{Mark, NodeLook, Piece, Point, Stage, StageView, Subject};
use crate::dynamo::ids::{ClientId, Endpoint, NodeId};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::trace::TraceKind;
use crate::sim::world::{Health, World};

pub const WRONG_SLOT: &str = "the slots don't hold the nodes that counted";
pub const WRONG_SIDE: &str = "a disc or a client has the wrong tint";
pub const UNMARKED_STAND_IN: &str = "a stand-in isn't marked";

pub fn faults(history: &History, stage: &Stage) -> Vec<&'static str> {
    let world = history.world();
    let has_slots = stage.is_ring || stage.view == StageView::Quorum;
    let is_about_key =
        matches!(stage.view, StageView::Ring | StageView::Quorum | StageView::Versions);
    let has_discs = stage.view != StageView::History;
    let mut checks = vec![
        (!has_slots || slots_agree(history, stage), WRONG_SLOT),
        (!has_discs || sides_agree(world, stage), WRONG_SIDE),
        (!has_discs || stage.pieces.nodes.len() == world.hosts().len(), "a node is missing"),
    ];
    let key = world.names().key_or_unused(KEY);
    let replicas = world.cluster().view.ring.primaries(key, world.cluster().policy.quorum.n);
    for (at, (host, pieces)) in world.hosts().iter().zip(&stage.pieces.nodes).enumerate() {
        let id = host.node.id();
        let is = |look| pieces[0].subject == Subject::Disc(look);
        let is_up = host.health == Health::Up;
        let stands_in =
            is_up && !replicas.contains(&id) && host.node.store().hinted().next().is_some();
        let carts: Vec<&Piece> =
            pieces.iter().filter(|it| matches!(it.subject, Subject::Cart { .. })).collect();
        checks.push((is(NodeLook::Down) != is_up, "a node's health is wrong"));
        if !is_about_key {
            continue;
        }
        checks.extend([
            (is(NodeLook::Replica) == (is_up && replicas.contains(&id)), "a replica isn't marked"),
            (is(NodeLook::StandIn) || !stands_in, UNMARKED_STAND_IN),
            (carts.is_empty() != holds_a_copy(world, at), "a holder isn't marked"),
        ]);
        let own = host.node.store().get(key.id, Replica::own(id));
        // The Versions view has the clocks in its graph.
        if let Some(copy) = own.filter(|it| it.siblings.len() == 2 && stage.nodes.len() <= 6)
            && stage.view != StageView::Versions
        {
            let shows_clock = |version: &std::rc::Rc<crate::dynamo::version::Version>| {
                let is_its = |it: &&&Piece| matches!(it.subject, Subject::Cart { write, .. } if write == version.origin.0);
                let counter = version.dot.map(|dot| dot.counter.to_string()).unwrap_or_default();
                let mut marks = carts.iter().filter(is_its).flat_map(|it| &it.marks);
                marks.any(|it| matches!(it, Mark::Text(label) if !label.role.starts_with("value") && label.text.contains(&counter)))
            };
            checks.push((copy.siblings.iter().all(shows_clock), "a sibling lacks its clock"));
        }
    }
    checks.into_iter().filter(|(holds, _)| !holds).map(|(_, fault)| fault).collect()
}

/// Returns true if the node stores a copy or a hint. It needs no key, since these runs have only one.
pub fn holds_a_copy(world: &World, node: usize) -> bool {
    let store = world.hosts()[node].node.store();
    store.own_count() > 0 || store.has_hints() && !world.cluster().policy.has_leaders()
}

pub fn counted(stage: &Stage) -> Vec<u16> {
    let node = |piece: &Piece| {
        if let Subject::Slot { row: 0, node } = piece.subject { node } else { None }
    };
    stage.pieces.hub.iter().filter_map(node).collect()
}

fn slots_agree(history: &History, stage: &Stage) -> bool {
    let ledger = Ledger::of(history.trace());
    let shown = counted(stage);
    let Some(request) = ledger.iter().next_back() else { return shown.is_empty() };
    let mut needed = 0;
    let mut filled = 0;
    let mut is_open = false;
    let mut repairs = false;
    for event in history.trace() {
        match &event.kind {
            TraceKind::Commanded(_)
                if request.completed_event.is_some_and(|end| end < event.number) =>
            {
                return shown.is_empty();
            }
            TraceKind::Noted(node, note) if Some(*node) == request.coordinator => match note {
                Note::Coordinates { request: begun, needed: count, .. }
                    if begun.op == request.op
                        && request.met_event.is_none_or(|met| event.number < met) =>
                {
                    (needed, filled, is_open) = (*count, 0, true);
                }
                _ if !is_open => {}
                Note::Answered { op, filled: count, .. }
                | Note::HeardDigest { op, filled: count, .. }
                | Note::Mended { op, filled: count, .. }
                    if *op == request.op =>
                {
                    filled = *count
                }
                Note::Repairs { op, current: Some(count), .. } if *op == request.op => {
                    (filled, repairs) = (*count, true)
                }
                Note::DigestsDiffer { op } if *op == request.op => (filled, repairs) = (0, true),
                Note::QuorumMet { op, .. } | Note::QuorumFailed { op, .. } if *op == request.op => {
                    is_open = false
                }
                _ => {}
            },
            _ => {}
        }
    }
    let filled = usize::from(filled.min(needed));
    let slots = stage
        .pieces
        .hub
        .iter()
        .filter(|it| matches!(it.subject, Subject::Slot { row: 0, .. }))
        .count();
    let answered: Vec<u16> = request.answered.iter().map(|it| it.holder.0).collect();
    match slots {
        _ if needed == 0 => shown.is_empty(),
        0 => {
            needed > 3 && stage.middle.iter().any(|it| *it.text == format!("{filled} of {needed}"))
        }
        // A repair counts the nodes in the order in which they become current.
        _ if repairs => {
            slots == usize::from(needed)
                && shown.len() == filled
                && shown.iter().all(|it| answered.contains(it))
        }
        _ => slots == usize::from(needed) && answered.get(..filled) == Some(&shown),
    }
}

/// Returns true if a point is inside a convex polygon, given as a clockwise SVG path.
fn is_inside(path: &str, point: Point) -> bool {
    let numbers: Vec<f64> =
        path.split(['M', 'L', 'z', ' ']).filter_map(|it| it.parse().ok()).collect();
    let [x, y] = [point.x, point.y].map(|it| f64::from(it) / 10.0);
    let mut edges = numbers.chunks(2).zip(numbers.chunks(2).cycle().skip(1));
    edges.all(|(a, b)| (b[0] - a[0]) * (y - a[1]) >= (b[1] - a[1]) * (x - a[0]))
}

/// Returns true if the colors that mark the partition's sides match the simulated network. A node's color is the background
/// under its disc, and a client's is on its card.
fn sides_agree(world: &World, stage: &Stage) -> bool {
    let mut tints = Vec::new();
    for node in stage.nodes.iter() {
        let mut under: Vec<u16> = stage
            .groups
            .iter()
            .filter(|it| is_inside(&it.path, node.area.middle()))
            .map(|it| it.number)
            .collect();
        under.dedup();
        if under.len() > 1 {
            return false;
        }
        tints.push((Endpoint::Node(NodeId(node.id)), under.pop()));
    }
    tints.extend(stage.clients.iter().map(|it| (Endpoint::Client(ClientId(it.id)), it.group)));
    let unreachable: Vec<Vec<bool>> = tints
        .iter()
        .map(|(from, _)| tints.iter().map(|(to, _)| world.faults().blocks(*from, *to)).collect())
        .collect();
    let all = || tints.iter().map(|(_, tint)| tint).zip(&unreachable);
    all().all(|(tint, cut)| {
        tint.is_some() == cut.contains(&true)
            && all().all(|(other, theirs)| (tint == other) == (cut == theirs))
    })
}
