//! Compares the Sequence view with the trace, and with the stores of a replay.

mod excerpts;
mod fit;
mod told;

use super::runs::{self, Dice};
use super::{KEY, play, put, selection, shape, stage_of};
use crate::depiction::{End, Mark, NodeState, Sequence, Size, Stage, StageView};
use crate::dynamo::ids::{Endpoint, KeyId};
use crate::dynamo::note::Note;
use crate::dynamo::quorum::plan::Replica;
use crate::effort;
use crate::projection::{DepictionCache, Selection};
use crate::sim::command::Command;
use crate::sim::history::{Cursor, History};
use crate::sim::trace::{TraceEvent, TraceKind, find};
use crate::sim::world::{Health, Host};
use crate::text::log;
use crate::text::page::sequence as words;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const WRONG_BAND: &str = "a band isn't its node's store";
const MISSING_ARROW: &str = "a message that counted or changed a copy has no arrow";
const PRESETS: [&str; 5] = ["dynamo", "riak", "cassandra", "dynamodb", "mysql"];

/// Returns a selection of `key` in the Sequence view, with a stage wide enough to show a whole run.
fn whole(key: &str) -> Selection {
    let stage = Size { width: 2_000_000, height: 3_000 };
    Selection { key: key.into(), view: StageView::Sequence, stage, ..Selection::default() }
}

fn copies(host: &Host, key: KeyId, has_hints: bool) -> BTreeSet<(Rc<str>, u16)> {
    let (store, id) = (host.node.store(), host.node.id());
    let hints = store.hints().iter().filter(|it| has_hints && it.key.id == key);
    let latest_hints = BTreeMap::from_iter(hints.map(|it| (it.target, &it.record)));
    let kept = store.hinted().filter(|it| it.1 == key).map(|(node, _, copy)| (node, copy));
    let all = kept.chain(latest_hints).chain(store.get(key, Replica::own(id)).map(|it| (id, it)));
    all.flat_map(|(node, copy)| {
        copy.siblings.iter().map(move |it| (log::value(&it.value).into(), node.0))
    })
    .collect()
}

/// Replays the run to find the first step at which a band in the sequence diagram disagrees with its node's copies or
/// health. Returns the trace's length at that step.
fn first_wrong_band(history: &History, sequence: &Sequence, key: KeyId) -> Option<u32> {
    let mut replay = history.aside();
    (0..=history.cursor().0).find_map(|step| {
        replay.seek(Cursor(step));
        let world = replay.world();
        let agrees = |host: &Host| {
            let node = host.node.id().0;
            let band = sequence
                .bands
                .iter()
                .find(|it| it.node == node && it.events.contains(&world.trace_length()));
            let is_up = band.is_none_or(|it| it.state == NodeState::Up);
            let drawn = BTreeSet::from_iter(band.iter().flat_map(|it| it.copies.clone()));
            drawn == copies(host, key, !world.cluster().policy.has_leaders())
                && (sequence.y_of(End::Node(node)).is_none()
                    || is_up == (host.health == Health::Up))
        };
        (!world.hosts().iter().all(agrees)).then(|| world.trace_length())
    })
}

/// Returns true if each arrow is a message, and the arrows' ends are drawn in the trace's order.
fn arrows_agree(trace: &[TraceEvent], sequence: &Sequence) -> bool {
    let lane = |endpoint| match endpoint {
        Endpoint::Node(node) => End::Node(node.0),
        Endpoint::Client(client) => End::Client(client.0),
    };
    let x = |event: &TraceEvent| {
        let flight = event.flight()?;
        let arrow = sequence.arrows.iter().find(|it| it.message == flight.id.0)?;
        let has_ends =
            (arrow.from, arrow.to) == (lane(flight.envelope.from), lane(flight.envelope.to));
        match event.kind {
            TraceKind::Sent(_) if has_ends && arrow.tail.x < arrow.head.x => Some(arrow.tail.x),
            TraceKind::Delivered(_) if !arrow.is_lost => Some(arrow.head.x),
            TraceKind::Lost(..) if arrow.is_lost => Some(arrow.head.x),
            _ => None,
        }
    };
    let ends = Vec::from_iter(trace.iter().filter_map(x));
    ends.len() == 2 * sequence.arrows.len() && ends.is_sorted()
}

fn has_all_arrows(trace: &[TraceEvent], sequence: &Sequence, shown: KeyId) -> bool {
    let mut decided = BTreeSet::new();
    trace.iter().all(|event| {
        let TraceKind::Noted(_, note) = &event.kind else { return true };
        let matters = match note {
            Note::Stored { key, before, record, .. } => {
                *key == shown
                    && before.as_ref().is_none_or(|it| {
                        BTreeSet::from_iter(it.values()) != BTreeSet::from_iter(record.values())
                    })
            }
            Note::Answered { op, counts, .. } | Note::HeardDigest { op, counts, .. } => {
                *counts && !decided.contains(op)
            }
            Note::QuorumMet { op, .. } | Note::QuorumFailed { op, .. } => {
                decided.insert(*op);
                false
            }
            _ => false,
        };
        let Some(flight) = event.cause.and_then(|it| find(trace, it)?.flight()) else {
            return true;
        };
        let is_elsewhere = flight.envelope.from == flight.envelope.to
            || flight.envelope.message.key().is_some_and(|it| it.id != shown);
        !matters
            || is_elsewhere
            || sequence.arrows.iter().any(|it| it.message == flight.id.0 && !it.is_faint)
    })
}

fn faults(history: &History, sequence: &Sequence, key: &str) -> Vec<&'static str> {
    let key = history.world().names().key_or_unused(key).id;
    let wrong_band = first_wrong_band(history, sequence, key);
    if let Some(length) = wrong_band {
        println!(
            "a band is wrong after {:?}",
            find(history.trace(), length - 1).map(ToString::to_string)
        );
    }
    let checks = [
        (wrong_band.is_none(), WRONG_BAND),
        (arrows_agree(history.trace(), sequence), "the arrows aren't the trace's"),
        (has_all_arrows(history.trace(), sequence, key), MISSING_ARROW),
    ];
    checks.into_iter().filter(|(holds, _)| !holds).map(|(_, fault)| fault).collect()
}

/// Returns true if each band's values are written on its lane, where the band starts. Long values are exempt.
fn bands_are_labelled(stage: &Stage, sequence: &Sequence) -> bool {
    let labels = stage
        .drawing
        .marks()
        .filter_map(|it| if let Mark::Text(label) = it { Some(label) } else { None });
    let labels = Vec::from_iter(labels);
    let says = |text: &str, value: &str| {
        text == value || value == log::deleted() && text.ends_with(words::EXPIRED)
    };
    sequence.bands.iter().filter(|it| it.state == NodeState::Up && it.copies.len() <= 3).all(
        |band| {
            let (x, y) = (
                sequence.x_of(band.events.start - 1),
                sequence.y_of(End::Node(band.node)).unwrap(),
            );
            let near = labels.iter().filter(|it| {
                (x..x + 100).contains(&it.area.left) && (it.area.middle().y - y).abs() < 300
            });
            band.copies
                .iter()
                .all(|(value, _)| value.len() > 16 || near.clone().any(|it| says(&it.text, value)))
        },
    )
}

/// Repeats a run's commands under manual delivery, and delivers or drops some messages after each.
fn by_hand(dice: &mut Dice, file: &serde_json::Value) -> History {
    let manual = json!({"version": 1, "cluster": file["cluster"], "clients": file["clients"], "network": "manual"});
    let mut history = play(&manual);
    for logged in play(file).commands() {
        let now = history.world().now();
        history.act(now, Command::clone(&logged.command));
        for _ in 0..dice.below(9) {
            while history.next_at() == Some(now) && history.step() {}
            let held = Vec::from_iter(history.world().held().map(|it| it.id));
            let Some(&id) = held.get(dice.below(held.len().max(1))) else { break };
            history.act(
                now,
                if dice.below(6) == 0 { Command::Drop(id) } else { Command::Deliver(id) },
            );
        }
    }
    history
}

/// Rewinds the run to several points, and lists what is wrong with the diagram at each. It checks both a stage of the usual
/// size and one large enough for the whole diagram.
fn faults_on_the_way(
    history: &mut History,
    usual: &Selection,
    last: &Sequence,
) -> Vec<&'static str> {
    let (mut cache, mut found) = (DepictionCache::default(), Vec::new());
    for step in (0..=history.edge().0).rev().step_by(1 + history.edge().0 as usize / 8) {
        history.seek(Cursor(step));
        let stage = stage_of(&mut cache, history, usual);
        found.extend(shape::faults(&stage));
        if stage.drawing
            != stage_of(&mut DepictionCache::default(), &history.aside(), usual).drawing
        {
            found.push("the picture depends on what comes later");
        }
        if !last
            .columns
            .starts_with(&stage_of(&mut cache, history, &whole(KEY)).sequence.unwrap().columns)
        {
            found.push("playing on moves an event sideways");
        }
    }
    found
}

#[test]
fn the_diagram_agrees_with_random_runs() {
    let mut wrong = BTreeMap::<_, BTreeSet<u64>>::new();
    for seed in 0..if effort::is_thorough() { 600 } else { effort::small_or(3, 100) } {
        let mut dice = Dice::new(seed);
        let mut file = runs::file(&mut dice);
        let preset = PRESETS[seed as usize % PRESETS.len()];
        if file["cluster"]["preset"] != preset {
            file["cluster"] = json!({"preset": preset, "nodes": file["cluster"]["nodes"]});
        }
        let mut history = if seed % 3 == 2 { by_hand(&mut dice, &file) } else { play(&file) };
        let stage = stage_of(&mut DepictionCache::default(), &history, &whole(KEY));
        let sequence = stage.sequence.as_ref().unwrap();
        let mut found = [faults(&history, sequence, KEY), shape::faults(&stage)].concat();
        found.extend((!bands_are_labelled(&stage, sequence)).then_some("a band lacks its label"));
        let usual = Selection { view: StageView::Sequence, ..selection(&mut dice) };
        found.extend(faults_on_the_way(&mut history, &usual, sequence));
        for fault in found {
            wrong.entry(fault).or_default().insert(seed);
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

/// Checks the sequence diagram against the runs of the scenario files. They cover features that the random runs lack, such
/// as wipes, expiry, joins, Paxos and sets.
#[test]
fn the_diagram_agrees_with_every_scenario() {
    let paths = BTreeSet::from_iter(
        std::fs::read_dir("tests/scenarios").unwrap().map(|it| it.unwrap().path()),
    );
    let mut wrong = Vec::new();
    for path in effort::thinned(paths, 30) {
        let scenario = crate::scenario::parse(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let history = crate::scenario::play(&scenario).history;
        let world = history.world();
        let Some((key, _)) = world.names().keys().next().filter(|_| world.shop().is_none()) else {
            continue;
        };
        let stage = stage_of(&mut DepictionCache::default(), &history, &whole(key));
        let found =
            [faults(&history, stage.sequence.as_ref().unwrap(), key), shape::faults(&stage)]
                .concat();
        wrong.extend(found.iter().map(|fault| format!("{}: {fault}", path.display())));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_wrong_band_and_a_missing_arrow_are_found() {
    let wait = json!({"advance": "400ms"});
    let (history, _) =
        super::six_nodes(json!([put("B", &["milk"]), wait, put("B", &["milk", "eggs"]), wait]));
    let right = stage_of(&mut DepictionCache::default(), &history, &whole(KEY)).sequence.unwrap();
    assert_eq!(faults(&history, &right, KEY), [""; 0]);

    let mut wrong = Sequence::clone(&right);
    wrong.bands[1].copies[0].0 = "milk, eggs".into();
    assert_eq!(faults(&history, &wrong, KEY), [WRONG_BAND]);

    let mut wrong = Sequence::clone(&right);
    wrong.arrows.retain(|it| it.to != End::Node(2));
    assert_eq!(faults(&history, &wrong, KEY), [MISSING_ARROW]);
}

#[test]
fn a_hint_ends_with_its_handoff_even_if_a_repair_came_first() {
    let cluster = json!({"nodes": 4, "preference": {"*": ["A", "B", "C", "D"]}});
    let get = json!({"get": {"client": "Alice", "key": KEY, "via": "C"}});
    let cut = json!({"partition": [["C"], ["D"]]});
    let wait = json!({"advance": "400ms"});
    let script = json!([{"crash": ["C"]}, put("A", &["milk"]), wait, cut, {"restart": ["C"]}, get, wait, {"heal": true}, {"advance": "20s"}]);
    let history =
        play(&json!({"version": 1, "cluster": cluster, "clients": ["Alice"], "script": script}));
    let sequence =
        stage_of(&mut DepictionCache::default(), &history, &whole(KEY)).sequence.unwrap();
    let last = sequence.arrows.iter().rev().take(2).map(|it| (it.from, it.is_faint));
    assert_eq!(Vec::from_iter(last), [(End::Node(2), false), (End::Node(3), false)]);
}
