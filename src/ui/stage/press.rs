//! Routes clicks on the stage: a token opens its node, the key opens its replicas, and a client
//! opens its panel. Keyboard users reach the same panels through the tabs and node buttons.

use crate::app::ViewMsg;
use crate::depiction::{FIRST_SHOPPER, KeyDot, Point, TreePlace};
use crate::ui::browser;
use crate::ui::link::AppLink;
use crate::ui::shown::Shown;
use web_sys::{Element, MouseEvent};
use yew::{Callback, TargetCast};

/// The attribute that names what a click on an element opens.
const LEADS_TO: &str = "data-leads-to";

pub(super) fn to_node(node: u16) -> String {
    format!("node-{node}")
}

pub(super) fn to_client(client: u16) -> String {
    format!("client-{client}")
}

pub(super) fn to_hash(place: TreePlace) -> String {
    format!("hash-{}.{}", place.level, place.index)
}

/// Returns the position in the Merkle tree of the hash under the pointer.
pub(super) fn hash_at(event: &MouseEvent) -> Option<TreePlace> {
    let mark = browser::nearest_attribute(event, LEADS_TO)?;
    let (level, index) = mark.strip_prefix("hash-")?.split_once('.')?;
    Some(TreePlace { level: level.parse().ok()?, index: index.parse().ok()? })
}

pub(super) const TO_KEY: &str = "key";
pub(super) const TO_KEY_DOT: &str = "key-dot";
pub(super) const TO_DOTS: &str = "dots";
pub(super) const TO_LINKS: &str = "links";

/// Returns true if the event is on the key's dot or its name.
pub(super) fn is_on_key(event: &MouseEvent) -> bool {
    let key = format!(".key-handle, .spot[{LEADS_TO}^={TO_KEY}]");
    event.target_dyn_into::<Element>().is_some_and(|it| it.matches(&key) == Ok(true))
}

/// Opens the clicked element's target, if it has one.
pub(super) fn follow(
    event: &MouseEvent,
    link: &AppLink,
    on_show: &Callback<Shown>,
    on_node: &Callback<u16>,
    dots: &[KeyDot],
) {
    let Some(mark) = browser::nearest_attribute(event, LEADS_TO) else { return };
    match (mark.as_str(), mark.split_once('-')) {
        (TO_KEY | TO_KEY_DOT, _) => on_show.emit(Shown::Key),
        (TO_DOTS, _) => {
            let picture = browser::closest_at((event.client_x(), event.client_y()), ".stage");
            if let Some(dot) = picture.and_then(|it| nearest(dots, browser::place_in(event, &it))) {
                link.send(ViewMsg::SelectKey(dot.key.clone()));
            }
        }
        (TO_LINKS, _) => on_show.emit(Shown::Links),
        (_, Some(("hash", _))) => link.send(ViewMsg::PinHash(hash_at(event))),
        (_, Some(("node", node))) => node.parse().into_iter().for_each(|id| on_node.emit(id)),
        (_, Some(("client", client))) => {
            if let Ok(client) = client.parse() {
                let is_shop = client == FIRST_SHOPPER.0;
                on_show.emit(if is_shop { Shown::Shop } else { Shown::Client(client) });
            }
        }
        _ => {}
    }
}

/// Returns the dot nearest to a press, if one is within a fingertip.
fn nearest(dots: &[KeyDot], to: Point) -> Option<&KeyDot> {
    /// How far from a dot a press still hits it, in tenths of a CSS pixel.
    const REACH: i64 = 220;
    let squared =
        |dot: &&KeyDot| i64::from(dot.place.x - to.x).pow(2) + i64::from(dot.place.y - to.y).pow(2);
    dots.iter().min_by_key(squared).filter(|dot| squared(dot) <= REACH * REACH)
}
