//! A ring with many tokens shows the engine's walk: a disc at each node's first token, and beads for the later ones.

use super::runs::Dice;
use super::wide::{LAPTOP, PRESENTER, on};
use super::{KEY, play, put, selection, shape, stage_of};
use crate::depiction::{Area, Hue, Mark, Point, Stage};
use crate::projection::{DepictionCache, Selection};
use crate::sim::history::History;
use crate::text::page::ring as words;
use serde_json::{Value, json};
use std::f64::consts::TAU;

fn file(cluster: Value, seed: u64, script: &[Value]) -> Value {
    json!({"version": 1, "seed": seed, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script})
}

fn distance(from: Point, to: Point) -> f64 {
    f64::from(from.x - to.x).hypot(f64::from(from.y - to.y))
}

/// A token's round mark on the ring. `letter` is `None` if it's drawn as a plain dot.
#[derive(Debug)]
struct Token {
    area: Area,
    letter: Option<String>,
    is_disc: bool,
}

/// Returns the ring's tokens in the order that a student reads them: clockwise from the key. A token may be drawn as a
/// node's disc, a bead or a dot.
fn drawn_tokens(stage: &Stage) -> Vec<Token> {
    let (center, key) = (stage.circle.0, stage.key_dot().unwrap());
    let letter_in = |area: Area| {
        stage.drawing.marks().find_map(|mark| match mark {
            Mark::Text(label) if area.contains(Area::around(label.place, 0, 0)) => {
                Some(label.text.to_string())
            }
            _ => None,
        })
    };
    let boxes = stage.drawing.marks().filter_map(|mark| match mark {
        Mark::Box { area, .. } if area.middle() != key && area.middle() != center => Some(*area),
        _ => None,
    });
    let beads = boxes.map(|area| Token { area, letter: letter_in(area), is_disc: false });
    let discs = stage.nodes.iter();
    let discs =
        discs.map(|it| Token { area: it.area, letter: Some(it.name.to_string()), is_disc: true });
    let turn = |at: Point| f64::from(at.x - center.x).atan2(f64::from(center.y - at.y)) / TAU;
    let ahead = |it: &Token| (turn(it.area.middle()) - turn(key)).rem_euclid(1.0);
    let mut tokens = Vec::from_iter(beads.chain(discs));
    tokens.sort_by(|one, other| ahead(one).total_cmp(&ahead(other)));
    tokens
}

/// Lists the owners of all tokens, clockwise from the key.
fn owners(history: &History) -> Vec<String> {
    let world = history.world();
    let (ring, key) = (&world.cluster().view.ring, world.names().key_or_unused(KEY));
    let mut tokens = ring.tokens().to_vec();
    tokens.rotate_left(ring.first_token(key.position) as usize);
    tokens.iter().map(|it| world.names().node(it.owner).to_string()).collect()
}

fn remarks(stage: &Stage, hue: Hue, texts: [String; 2]) -> usize {
    let marks = stage.drawing.above.iter().filter(|it| it.hue == hue).flat_map(|it| &it.marks);
    marks
        .filter(|it| matches!(it, Mark::Text(label) if texts.contains(&label.text.to_string())))
        .count()
}

#[test]
fn the_discs_and_beads_follow_the_engines_walk() {
    let (mut beads, mut counted) = (0, 0);
    for seed in 0..90 {
        let mut dice = Dice::new(seed);
        let mut cluster = match seed % 3 {
            0 => json!({"preset": "cassandra"}),
            1 => json!({"preset": "riak"}),
            _ => json!({"virtual_nodes": 2 + dice.below(40)}),
        };
        cluster["nodes"] = (3 + dice.below(8)).into();
        let history = play(&file(cluster, seed, &[put("A", &["milk"]), json!({"advance": "1s"})]));
        let stage = stage_of(&mut DepictionCache::default(), &history, &selection(&mut dice));
        assert_eq!(shape::faults(&stage), [""; 0], "seed {seed}");
        let (drawn, owners) = (drawn_tokens(&stage), owners(&history));
        for (step, (token, owner)) in drawn.iter().zip(&owners).enumerate() {
            let place = format!("seed {seed}, step {step} of {drawn:?}");
            assert_eq!(token.is_disc, !owners[..step].contains(owner), "{place}");
            assert!(token.letter.as_ref().is_none_or(|it| it == owner), "{place}");
            let off = distance(token.area.middle(), stage.circle.0) - f64::from(stage.circle.1);
            assert!(off.abs() < 3.0, "{place}");
            beads += usize::from(!token.is_disc && token.letter.is_some());
        }
        counted += remarks(&stage, Hue::Neutral, words::more_tokens(owners.len() - drawn.len()));
    }
    // The lowest stages have no room for the count.
    assert!(beads > 100 && counted > 45, "{beads} beads, {counted} counts of the rest");
}

#[test]
fn many_tokens_leave_the_ring_its_size() {
    for preset in ["cassandra", "riak"] {
        for (room, least) in [(PRESENTER, 4_200), (LAPTOP, 3_300)] {
            let history = play(&file(json!({"preset": preset, "nodes": 6}), 1, &[]));
            let stage = stage_of(&mut DepictionCache::default(), &history, &on(room));
            assert!(2 * stage.circle.1 >= least, "{preset} on {room:?}: {}", stage.circle.1);
            assert_eq!((stage.overflow, stage.pieces.power_buttons.len()), (0, 6));
        }
    }
}

#[test]
fn a_skipped_token_says_so() {
    let mut said = 0;
    for seed in 0..30 {
        let history = play(&file(json!({"nodes": 6, "virtual_nodes": 8}), seed, &[]));
        let stage = stage_of(&mut DepictionCache::default(), &history, &on(LAPTOP));
        let owners = owners(&history);
        if let [first, second, third, ..] = &owners[..]
            && second != first
        {
            let count = remarks(&stage, Hue::Accent, words::skipped(third));
            assert_eq!(count > 0, third == first || third == second, "seed {seed}");
            said += count;
        }
    }
    assert!(said > 3, "{said}");
}

#[test]
fn a_token_that_riak_counts_again_says_so() {
    let counts_again = |script: &[Value]| {
        let history = play(&file(json!({"preset": "riak", "nodes": 3}), 1, script));
        let selection = Selection { request: Some(0), ..on(LAPTOP) };
        let stage = stage_of(&mut DepictionCache::default(), &history, &selection);
        ["A", "B"]
            .map(|node| remarks(&stage, Hue::Warning, words::counts_again(node)))
            .iter()
            .sum::<usize>()
    };
    let (put, wait) = (put("A", &["milk"]), json!({"advance": "1s"}));
    assert_eq!(counts_again(&[put.clone(), wait.clone()]), 0);
    assert_eq!(counts_again(&[json!({"kill": ["C"]}), put, wait]), 1);
}
