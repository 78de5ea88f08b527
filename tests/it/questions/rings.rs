//! The ring in a problem's statement is legible, or else it's a table.

use crate::depiction::{Area, Mark, PlacedRing, Sketch};
use crate::dynamo::policy::Boundary;
use crate::dynamo::ring::given::GivenRing;
use crate::projection::placed_ring::placed_ring;
use crate::sim::random::{Stream, StreamPurpose};

fn ring(to: i64, nodes: &[(&str, Vec<i64>)], keys: &[(&str, i64)]) -> PlacedRing {
    let given = GivenRing {
        from: 0,
        to,
        boundary: Boundary::Own,
        tokens: nodes.iter().map(|it| (it.0.into(), it.1.clone())).collect(),
        positions: keys.iter().map(|it| (it.0.into(), it.1)).collect(),
    };
    placed_ring(&given, &Vec::from_iter(nodes.iter().map(|it| it.0.into())))
}

/// Checks that no text is cut, or touches another stop. Returns the stops' texts, clockwise from the first.
fn checked_stops(Sketch { size, shapes }: &Sketch) -> Vec<String> {
    let whole = Area { left: 0, top: 0, width: size.width, height: size.height };
    let (mut texts, mut discs, mut stops) = (Vec::new(), Vec::new(), Vec::new());
    for (at, shape) in shapes[1..].iter().enumerate() {
        let mut words = Vec::new();
        for mark in &shape.marks {
            match mark {
                Mark::Box { area, .. } => discs.push(*area),
                Mark::Text(label) => {
                    texts.push((at, label.area));
                    words.push(&*label.text);
                }
                Mark::Path { .. } => panic!("only the track is a path"),
            }
        }
        stops.push(words.join(" ").replace(" at ", " "));
    }
    for (number, (own, area)) in texts.iter().enumerate() {
        assert!(whole.contains(*area) && whole.contains(discs[*own]), "{stops:?}");
        assert!(texts[..number].iter().all(|it| !it.1.meets(*area)), "{stops:?}");
        assert!(discs.iter().enumerate().all(|it| it.0 == *own || !it.1.meets(*area)), "{stops:?}");
    }
    // The marks are the corners of a convex polygon, and go around it once, clockwise.
    let corners = Vec::from_iter(discs.iter().map(|it| it.middle()));
    for triple in corners[1..].windows(2) {
        let [one, next] =
            [triple[0], triple[1]].map(|it| (it.x - corners[0].x, it.y - corners[0].y));
        assert!(one.0 * next.1 > one.1 * next.0, "{stops:?}");
    }
    stops
}

#[test]
fn close_positions_long_names_and_huge_numbers_keep_their_order_and_stay_legible() {
    let close = [("A", vec![0]), ("B", vec![1, 3]), ("C", vec![255])];
    let sketch = ring(255, &close, &[("k", 1), ("cart", 2)]).sketch.expect("a picture");
    assert_eq!(checked_stops(&sketch), ["A 0", "k 1", "B 1", "cart 2", "B 3", "C 255"]);
    let (mut dice, mut drawn) = (Stream::new(1, StreamPurpose::Practice), 0);
    for round in 0..60 {
        let to = [15, 255, i64::from(u32::MAX)][round % 3];
        let names = [["A", "B", "C", "Sx"], ["Frankfurt", "Oslo", "node-3", "W"]][round % 2];
        let mut place = || dice.below(to as u64 + 1) as i64;
        let nodes = names.map(|it| (it, Vec::from_iter((0..=round / 30).map(|_| place()))));
        let keys = ["k", "cart", "user:42"].map(|it| (it, place()));
        if let Some(sketch) = ring(to, &nodes, &keys).sketch {
            assert_eq!(checked_stops(&sketch).len(), 4 * (1 + round / 30) + 3);
            drawn += 1;
        }
    }
    assert!(drawn >= 54, "{drawn}");
}

#[test]
fn a_ring_that_is_too_crowded_is_only_a_table() {
    let long = "a-node-with-a-name-that-is-far-wider-than-any-phone-could-show";
    for nodes in [[("A", Vec::from_iter(0..40))], [(long, vec![9])]] {
        let ring = ring(99, &nodes, &[("k", 50)]);
        assert_eq!((ring.sketch, ring.rows.len()), (None, 2));
    }
}
