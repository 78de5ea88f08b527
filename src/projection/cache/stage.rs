//! Turns a view's result into the values of a stage.

use crate::depiction::Stage;
use crate::projection::Selection;
use crate::projection::flights::pill_font;
use crate::projection::layout::tenths;
use crate::projection::picture::Picture;
use std::rc::Rc;

/// Builds the stage from `picture`, without the messages or the markers of faulty links.
pub(super) fn still_stage(selection: &Selection, picture: &Picture) -> Stage {
    let layout = picture.layout();
    Stage {
        size: layout.size,
        overflow: (layout.size.height - selection.stage.height).max(0),
        view: selection.view,
        drawing: Rc::clone(&picture.drawing),
        middle: Rc::clone(&picture.middle),
        letters: tenths(pill_font(layout).size),
        nodes: Rc::clone(&picture.nodes),
        clients: Rc::clone(&picture.clients),
        flight_paths: Rc::from([]),
        is_crowded: false,
        flights: Rc::from([]),
        places: Rc::from([]),
        trips: Rc::from([]),
        links: Rc::default(),
        cuts: Rc::new(picture.split.cuts.clone()),
        groups: Rc::new(picture.split.grounds.clone()),
        sequence: picture.sequence.as_ref().map(|it| Rc::clone(&it.parts)),
        pieces: Rc::clone(&picture.pieces),
        countdown: Rc::from([]),
        is_ring: picture.ring().is_some(),
        is_partitioned: false,
        partition_tag: picture.split.tag.clone().map(Rc::new),
        lacks_room: picture.lacks_room,
        circle: {
            let radius = picture.ring().map_or(layout.radius, |it| it.geometry.token_radius());
            (layout.center.point(), tenths(radius))
        },
    }
}
