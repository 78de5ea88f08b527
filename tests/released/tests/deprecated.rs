//! Client code for the deprecated paths. They keep their types, and their values describe the current stage.
#![expect(deprecated)]

use crate::links::open;
use quorumscope::app::{ClusterMsg, Model, update};
use quorumscope::projection::pill_width;
use quorumscope::scene::{Anchor, Area, End, Point, Size, Stage};
use quorumscope::text::page::help::{HINT, PictureMark};

/// Returns a stage with a key and a partition.
fn stage() -> Stage {
    let mut model = Model::new();
    open(&mut model, "example=two-carts");
    let groups = vec![vec![End::Node(0), End::Client(0)], vec![End::Node(1), End::Node(2)]];
    update(&mut model, ClusterMsg::Partition { groups, one_way: false });
    model.scene().stage.clone()
}

fn distance(one: Point, other: Point) -> f64 {
    f64::from(one.x - other.x).hypot(f64::from(one.y - other.y))
}

#[test]
fn nodes_and_clients_have_the_place_and_size_of_their_cards() {
    let stage = stage();
    assert!(!stage.nodes.is_empty() && !stage.clients.is_empty());
    for node in stage.nodes.iter() {
        let (place, radius, room): (Point, i32, i32) = (node.place, node.radius, node.room);
        assert!(radius > 0 && room >= 2 * radius, "{}", node.name);
        assert!(node.area.contains(Area::around(place, room, 2 * radius)), "{}", node.name);
    }
    for client in stage.clients.iter() {
        let Size { width, height } = client.size;
        assert_eq!(Area::around(client.place, width, height), client.area);
    }
}

#[test]
fn arcs_and_the_key_have_their_places_on_the_ring() {
    let Stage { band, key, .. } = stage();
    assert!(band.arcs.len() > 1);
    for (arc, next) in band.arcs.iter().zip(&band.arcs[1..]) {
        assert!((distance(arc.middle, band.center) - f64::from(band.radius)).abs() < 2.0);
        assert_ne!(arc.middle, next.middle);
    }
    let key = key.expect("a key");
    let label: (Point, Anchor) = (key.label, key.anchor);
    assert_eq!(label, (key.labels[0].place, key.labels[0].anchor));
}

#[test]
fn a_partition_has_places_for_its_tag_and_labels() {
    let stage = stage();
    let tag = stage.partition_tag.as_ref().expect("a tag");
    assert_eq!((tag.place, tag.is_short), (tag.area.middle(), false));
    let nodes = stage.nodes.iter().map(|node| (node.group, node.area));
    let clients = stage.clients.iter().map(|client| (client.group, client.area));
    let cards: Vec<(Option<u16>, Area)> = nodes.chain(clients).collect();
    assert!(!stage.groups.is_empty());
    for side in stage.nodes.iter().filter_map(|node| node.group) {
        assert!(stage.groups.iter().any(|group| group.number == side));
    }
    for group in stage.groups.iter() {
        let label = Area::around(group.label.expect("a label"), 200, 200);
        assert!(cards.iter().any(|(of, card)| *of == Some(group.number) && card.meets(label)));
        assert!(!group.is_short);
    }
}

#[test]
fn a_pill_is_about_as_wide_as_it_was() {
    for (text, released) in [("", 200), ("put", 398), ("put milk, eggs", 1_124)] {
        let width: i32 = pill_width(text);
        assert!((width - released).abs() < released / 4, "{text:?}: {width}");
    }
}

#[test]
fn the_legend_keeps_its_marks() {
    use PictureMark::{Band, Down, Gauge, Hint, Lost, Messages, Paused, Replica, Suspected};
    let marks = [Band, Replica, Gauge, Hint, Down, Paused, Suspected, Lost, Messages];
    let names = "[Band, Replica, Gauge, Hint, Down, Paused, Suspected, Lost, Messages]";
    assert_eq!(format!("{marks:?}"), names);
    assert_eq!(HINT, "hint");
}
