//! The Repair view: two replicas' Merkle trees side by side, and the comparison that walks down them (Dynamo
//! paper, section 4.7).

mod carts;
mod pair;
mod place;
mod story;
mod trees;
mod window;

use super::{Arranged, ViewMoment};
use crate::depiction::{Drawing, ShownTrees, TreePlace};
use crate::dynamo::ids::Key;
use crate::projection::layout::Layout;
use pair::Pair;
use std::rc::Rc;
use window::Window;

pub(super) fn draw(moment: ViewMoment<'_>, stage: &Layout) -> Option<Arranged> {
    let pair = Pair::of(moment)?;
    let (window, choice) = (Window::of(&pair), moment.selection.repair);
    let [pinned, pointed] =
        [choice.pinned, choice.pointed].map(|place| place.filter(|place| window.shows(*place)));
    let pointed = pointed.or(pinned);
    let (layout, parts) = place::place(stage, pair.nodes, window.levels.len())?;
    let mut drawing = Drawing::default();
    trees::draw(&pair, &window, pointed, &layout, &parts, &mut drawing);
    carts::draw(moment, &pair, pointed, &layout, &parts, &mut drawing);
    story::draw(&pair, &window, pointed, &layout, &parts, &mut drawing);
    let key = key_to_change(&pair, pinned.unwrap_or_default(), moment.key);
    drawing.trees = Some(Rc::new(ShownTrees {
        pair: pair.nodes.map(|node| node.0),
        is_comparing: pair.comparison.is_some_and(|it| it.state.is_under_way()),
        places: window.places().collect(),
        pinned,
        key: key.map(|key| Rc::clone(pair.key_name(key))),
        right_has_key: key.is_some_and(|key| pair.copy(1, key).is_some()),
    }));

    Some(Arranged { headline: story::headline(&pair), ..Arranged::new(layout, drawing) })
}

/// Returns `selected` if the Merkle tree's hash at `place` covers that key. Otherwise returns the first key that the hash
/// covers.
fn key_to_change(pair: &Pair<'_>, place: TreePlace, selected: Key) -> Option<Key> {
    let keys = pair.keys_below(place);
    keys.iter().find(|key| key.id == selected.id).or(keys.first()).copied()
}
