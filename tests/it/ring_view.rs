//! The Ring view shows the engine's walk, the leader's picture its logs, and a partition a gap.

use crate::depiction::{Area, Mark, Point, SpotTarget, Stage};
use crate::effort;
use crate::projection::{self, Selection, View};
use crate::scenario;
use crate::tests::it::stage_data::is_inside;
use crate::tests::scenarios::{files, read};
use std::f64::consts::TAU;

fn stage_at_end(text: &str) -> Stage {
    let mut history = scenario::play(&scenario::parse(text).expect("a well-formed file")).history;
    history.seek(history.edge());
    let world = history.world();
    let key = world.names().keys().next().map(|(name, _)| name.clone()).unwrap_or_default();
    let selection = Selection { key, ..Selection::default() };
    projection::depiction(&View { history: &history, time: world.now(), selection: &selection })
        .stage
}

/// Returns the stage at the end of a run that writes the key `k` once. `position` is the key's place on a ring with these
/// `tokens`.
fn on_ring(tokens: &str, position: i32) -> Stage {
    stage_at_end(&format!(
        r#"{{"version": 1, "clients": ["Alice"],
            "cluster": {{"preset": "cassandra", "nodes": ["A", "B", "C", "D"], "ring": {{"from": 0, "to": 99}},
                "tokens": {tokens}, "positions": {{"k": {position}}}}},
            "script": [{{"put": {{"client": "Alice", "key": "k", "value": "v"}}}}]}}"#
    ))
}

/// Returns the angle of a point, in turns clockwise from the top.
fn turn(stage: &Stage, point: Point) -> f64 {
    let center = stage.circle.0;
    (f64::from(point.x - center.x).atan2(f64::from(center.y - point.y)) / TAU).rem_euclid(1.0)
}

/// Reads the discs as a student would: clockwise from the key's point.
fn discs_from_key(stage: &Stage) -> Vec<u16> {
    let key = turn(stage, stage.key_dot().expect("a key"));
    let discs = stage.drawing.spots.iter().filter_map(|spot| match spot.target {
        SpotTarget::Node(node) => {
            Some(((turn(stage, spot.area.middle()) - key).rem_euclid(1.0), node))
        }
        SpotTarget::Key | SpotTarget::KeyDot | SpotTarget::Dots | SpotTarget::Hash(_) => None,
    });
    let mut discs: Vec<(f64, u16)> = discs.collect();
    discs.sort_by(|one, other| one.0.total_cmp(&other.0));
    discs.into_iter().map(|(_, node)| node).collect()
}

#[test]
fn discs_follow_the_key_in_the_order_of_their_tokens() {
    let cases: [(&str, i32, &[u16]); 4] = [
        (r#"{"A": [0], "B": [25], "C": [50], "D": [75]}"#, 60, &[3, 0, 1, 2]),
        (r#"{"A": [0], "B": [25], "C": [50], "D": [75]}"#, 25, &[1, 2, 3, 0]),
        (r#"{"A": [12], "B": [11], "C": [10], "D": [8]}"#, 9, &[2, 1, 0, 3]),
        (r#"{"A": [10, 30], "B": [20], "C": [60], "D": [90]}"#, 95, &[0, 1, 0, 2, 3]),
    ];
    for (tokens, position, expected) in cases {
        assert_eq!(
            discs_from_key(&on_ring(tokens, position)),
            expected,
            "{tokens} from {position}"
        );
    }
}

#[test]
fn a_walk_over_the_discs_finds_the_engines_replicas_in_every_file() {
    let mut checked = 0;
    // Most files list their replicas, and a small sample must still have some that don't.
    let mut files = Vec::from_iter(files());
    files.sort_by_cached_key(|path| read(path).contains("\"preference\""));
    for path in effort::thinned(files, 31) {
        let stage = stage_at_end(&read(&path));
        if !stage.has_walk() {
            continue;
        }
        let mut replicas: Vec<_> =
            stage.nodes.iter().filter_map(|node| Some((node.replica?, node.id))).collect();
        replicas.sort_unstable();
        let mut met = Vec::new();
        for node in discs_from_key(&stage) {
            met.extend(Some(node).filter(|node| !met.contains(node)));
        }
        assert!(
            replicas.iter().map(|(_, node)| node).eq(&met[..replicas.len()]),
            "{}",
            path.display()
        );
        checked += 1;
    }
    assert!(checked > effort::small_or(0, 20), "{checked}");
}

#[test]
fn each_card_is_the_nearest_to_its_token() {
    let stage = on_ring(r#"{"A": [50], "B": [0], "C": [75], "D": [25]}"#, 10);
    let mut owners = std::collections::BTreeSet::new();
    for spot in &stage.drawing.spots {
        let SpotTarget::Node(owner) = spot.target else { continue };
        owners.insert(owner);
        let aside = |card: Area| {
            let aside = turn(&stage, card.middle()) - turn(&stage, spot.area.middle());
            (aside - aside.round()).abs()
        };
        assert!(aside(stage.nodes[usize::from(owner)].area) < 0.2, "node {owner}");
    }
    assert_eq!(owners.len(), 4, "nodes with a token");
}

#[test]
fn a_leader_is_above_its_followers_and_each_log_shows_what_the_node_applied() {
    let stage = stage_at_end(
        r#"{"version": 1, "clients": ["Alice"], "cluster": {"preset": "mysql", "nodes": ["A", "B", "C"]},
            "script": [{"put": {"client": "Alice", "key": "k", "value": "one"}}, {"advance": "1s"}, {"crash": ["C"]},
                {"put": {"client": "Alice", "key": "other", "value": "two"}}, {"advance": "1s"}]}"#,
    );
    assert!(!stage.is_ring);
    let cards: Vec<Area> = stage.nodes.iter().map(|node| node.area).collect();
    assert!(cards[1..].iter().all(|follower| follower.top > cards[0].bottom()));
    let nearest = |to: Point| {
        cards.iter().min_by_key(|it| it.middle().x.abs_diff(to.x) + it.middle().y.abs_diff(to.y))
    };
    let entries = |card: &Area| {
        let near = stage.drawing.marks().filter_map(|mark| match mark {
            Mark::Text(label) if nearest(label.place) == Some(card) => label.text.parse().ok(),
            _ => None,
        });
        near.collect::<Vec<u64>>()
    };
    assert_eq!(cards.iter().map(entries).collect::<Vec<_>>(), [vec![1, 2], vec![1, 2], vec![1]]);
}

#[test]
fn a_gap_separates_the_sides_of_a_partition() {
    let stage = stage_at_end(
        r#"{"version": 1, "clients": ["Alice", "Bob"], "cluster": {"preset": "dynamo", "nodes": 6},
            "script": [{"partition": [["A", "B", "E", "Alice"], ["C", "D", "F", "Bob"]]}]}"#,
    );
    let sides_at = |point: Point| {
        let mut sides: Vec<u16> = stage
            .groups
            .iter()
            .filter(|it| is_inside(&it.path, point))
            .map(|it| it.number)
            .collect();
        sides.sort_unstable();
        sides.dedup();
        sides
    };
    for node in stage.nodes.iter() {
        assert_eq!(sides_at(node.area.middle()), [node.group.expect("a side")], "{}", node.name);
    }
    for x in (0..stage.size.width).step_by(100) {
        for y in (0..stage.size.height).step_by(100) {
            let near = [(0, 0), (40, 0), (0, 40)]
                .map(|(dx, dy)| sides_at(Point { x: x + dx, y: y + dy }))
                .concat();
            assert!(near.iter().all(|side| *side == near[0]), "the sides touch at {x}, {y}");
        }
    }
}
