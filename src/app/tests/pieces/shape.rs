//! Checks that the marks can be read, and that messages keep to their lanes.

use crate::depiction::{Area, Label, Mark, Point, Stage, StageView, Subject};

pub fn faults(stage: &Stage) -> Vec<&'static str> {
    let all_pieces = &stage.pieces;
    let pieces = all_pieces.nodes.iter().flat_map(|it| it.iter());
    let stacked: Vec<Area> = pieces
        .filter(|it| matches!(it.subject, Subject::Cart { .. } | Subject::Answered | Subject::Note))
        .map(|it| it.area)
        .collect();
    let arrows = all_pieces.arrows.iter().filter_map(|it| match &it.subject {
        Subject::Arrow { points, .. } => Some(points),
        _ => None,
    });
    let ways: Vec<_> = arrows.chain(stage.flight_paths.iter().map(|it| &it.curve)).collect();
    let crosses = |area: &Area| {
        let mut steps = ways.iter().flat_map(|way| way.windows(2));
        steps.any(|ends| {
            let between =
                Point { x: ends[0].x.midpoint(ends[1].x), y: ends[0].y.midpoint(ends[1].y) };
            [ends[0], between, ends[1]].iter().any(|it| area.nearest(*it) == *it)
        })
    };
    // Between racks, and between rows of followers, messages pass behind the carts.
    let has_lanes = stage.is_ring || stage.view != StageView::Ring;
    let hub = all_pieces.hub.first().map(|it| it.area).unwrap_or_default();
    let is_in_hub = |point: &Point| match hub.width == hub.height {
        true => {
            (point.x - hub.middle().x).pow(2) + (point.y - hub.middle().y).pow(2)
                < (hub.width / 2).pow(2)
        }
        false => hub.nearest(*point) == *point,
    };
    let texts = texts(stage);
    let whole = Area { left: 0, top: 0, width: stage.size.width, height: stage.size.height };
    let cards = stage.clients.iter().map(|it| it.area);
    let checks = [
        (has_lanes && stacked.iter().any(crosses), "a message crosses a cart or a note"),
        (
            stage.is_ring && ways.iter().any(|way| way.iter().any(is_in_hub)),
            "a message enters the hub",
        ),
        (texts.iter().any(|it| it.size < 110), "a text is under 11 px"),
        (texts.iter().any(|it| !whole.contains(it.area)), "a text leaves the stage"),
        (overlap(&Vec::from_iter(texts.iter().map(|it| it.area))), "texts overlap"),
        (overlap(&Vec::from_iter(cards.chain(stacked))), "carts, notes or clients overlap"),
    ];
    checks.into_iter().filter(|(is_wrong, _)| *is_wrong).map(|(_, fault)| fault).collect()
}

fn overlap(areas: &[Area]) -> bool {
    areas.iter().enumerate().any(|(at, one)| areas[..at].iter().any(|other| one.meets(*other)))
}

fn texts(stage: &Stage) -> Vec<&Label> {
    let nodes = stage.nodes.iter().flat_map(|it| &it.marks);
    let clients = stage.clients.iter().flat_map(|it| &it.marks);
    let slots = stage.pieces.hub.iter().flat_map(|it| &it.marks);
    let marks = nodes.chain(clients).chain(slots).chain(stage.drawing.marks());
    let labels =
        marks.filter_map(|mark| if let Mark::Text(label) = mark { Some(label) } else { None });
    labels.chain(stage.middle.iter()).collect()
}
