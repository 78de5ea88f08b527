//! The Quorum view: its bands hold the nodes that the engine counted, and it fits every stage.

use crate::depiction::{Area, Hue, Mark, Shape, Size, Stage, StageNeeds, StageView};
use crate::dynamo::note::Note;
use crate::effort;
use crate::projection::{DepictionCache, Selection, View, depiction};
use crate::scenario;
use crate::sim::client::OpKind;
use crate::sim::history::{Cursor, History};
use crate::sim::ledger::{Ledger, OpRecord};
use crate::sim::trace::{TraceEvent, TraceKind};
use crate::tests::it::stage_boxes::{STAGES, faults, texts};
use crate::tests::scenarios::{files, files_of, read};
use std::collections::BTreeSet;

fn play(text: &str) -> History {
    scenario::play(&scenario::parse(text).expect("a well-formed file")).history
}

pub fn selection(history: &History) -> Selection {
    let key = history.edge_world().names().keys().next().map(|(name, _)| name.clone());
    Selection { key: key.unwrap_or_default(), view: StageView::Quorum, ..Selection::default() }
}

pub fn stage(history: &History, selection: &Selection) -> Stage {
    depiction(&View { history, time: history.world().now(), selection }).stage
}

/// Calls `check` with the stage at every step, or at about 40 steps of a longer run.
pub fn each_step(
    history: &mut History,
    selection: &Selection,
    mut check: impl FnMut(&History, &Stage),
) {
    let mut cache = DepictionCache::default();
    let steps = history.edge().0;
    for step in (0..=steps).step_by(usize::try_from(steps / 40 + 1).expect("few steps")) {
        history.seek(Cursor(step));
        check(
            history,
            &cache.depiction(&View { history, time: history.world().now(), selection }).stage,
        );
    }
}

/// Returns two sets of nodes: those whose discs lie inside the write's band, and those inside the read's band.
pub fn bands(stage: &Stage) -> [BTreeSet<u16>; 2] {
    let mut found = [BTreeSet::new(), BTreeSet::new()];
    for mark in stage.drawing.marks() {
        let Mark::Path { path, role: "tint" } = mark else { continue };
        // Each rounded corner is a curve whose control point is the sharp corner.
        let corners = path.split('Q').skip(1).map(|curve| {
            let mut numbers =
                curve.split([' ', ',']).map(|it| it.parse::<f64>().expect("a number"));
            [(); 2].map(|()| numbers.next().expect("a point") * 10.0)
        });
        let corners: Vec<[f64; 2]> = corners.collect();
        if corners.is_empty() {
            continue;
        }
        let is_inside = |x: i32, y: i32| {
            let edges = corners.iter().zip(corners.iter().cycle().skip(1));
            let (x, y) = (f64::from(x), f64::from(y));
            edges.filter(|(a, b)| (a[1] > y) != (b[1] > y) && a[0] > x).count() % 2 == 1
        };
        // The first two corners are on the outer and the inner edge of the band's bar.
        let side = usize::from(corners[0][1] > corners[1][1]);
        for node in stage.nodes.iter() {
            let area = node.area;
            let inside = is_inside(area.left, area.top);
            assert_eq!(inside, is_inside(area.right(), area.bottom()), "a band cuts {}", node.name);
            found[side].extend(inside.then_some(node.id));
        }
    }
    found
}

/// Returns how many answers the coordinator last reported for the request, up to when it succeeded or failed. Returns
/// `None` if a second coordinator or a blocking read repair counts answers too.
fn reported(trace: &[TraceEvent], record: &OpRecord) -> Option<usize> {
    let (mut count, mut coordinators) = (0, 0);
    for event in trace {
        let TraceKind::Noted(_, note) = &event.kind else { continue };
        match note {
            Note::Coordinates { request, part, .. } if request.op == record.op => {
                coordinators += usize::from(!part.is_read_of_delete());
            }
            Note::Answered { part, .. } if part.is_read_of_delete() => {}
            Note::Answered { op, filled, .. }
            | Note::HeardDigest { op, filled, .. }
            | Note::GoesOn { op, filled, .. }
                if *op == record.op =>
            {
                count = usize::from(*filled);
            }
            // A transaction is drawn as phases, without bands.
            Note::Decides(..) => return None,
            Note::DigestsDiffer { op } if *op == record.op => count = 0,
            Note::Repairs { op, current: Some(_), .. } if *op == record.op => return None,
            Note::QuorumMet { op, .. } if *op == record.op => break,
            Note::QuorumFailed { op, .. } if *op == record.op => {
                let is_direct = record.asked.len() == 1 && record.path.is_empty();
                // A duplicate of a refused request can still be coordinated.
                return (is_direct && coordinators == 1 && record.told_by.is_empty())
                    .then_some(count);
            }
            _ => {}
        }
    }
    (coordinators <= 1).then_some(count)
}

#[test]
fn bands_hold_the_nodes_that_the_engine_counted() {
    let (mut compared, mut with_gap) = (0, 0);
    for path in effort::thinned(files(), 31) {
        let mut history = play(&read(&path));
        let selection = selection(&history);
        let key = history.edge_world().names().key_or_unused(&selection.key).id;
        each_step(&mut history, &selection, |history, stage| {
            let ledger = Ledger::of(history.trace());
            let last =
                |is_it: fn(&OpRecord) -> bool| ledger.iter().rfind(|it| it.key == key && is_it(it));
            let (write, read) = (last(OpRecord::is_write), last(|it| it.kind == OpKind::Get));
            // A stale read is shown with the write that it missed, which needn't be the last one.
            let missed =
                read.filter(|read| write.is_some_and(|it| it.op < read.op)).and_then(|read| {
                    let fits = |it: &OpRecord| {
                        it.told_by.iter().map(|by| by.holder.0).collect::<BTreeSet<_>>()
                            == bands(stage)[0]
                    };
                    let is_returned = |op| {
                        read.record.iter().flat_map(|it| &it.siblings).any(|it| it.origin == op)
                    };
                    ledger.iter().rfind(|it| {
                        it.key == key
                            && it.is_write()
                            && fits(it)
                            && !is_returned(it.op)
                            && !it.told_by.is_empty()
                    })
                });
            let requests = [missed.or(write), read];
            for (band, record) in bands(stage).into_iter().zip(requests) {
                let at = format!("{} at {:?}: {band:?}", path.display(), history.cursor());
                let Some(record) = record else {
                    assert!(band.is_empty(), "{at}");
                    continue;
                };
                let heard =
                    if record.told_by.is_empty() { &record.answered } else { &record.told_by };
                assert!(
                    band.iter().all(|node| heard.iter().any(|it| it.holder.0 == *node)),
                    "{at}"
                );
                if let Some(count) = reported(history.trace(), record) {
                    // A replica that also stands in for another counts twice.
                    let answers = heard.iter().filter(|it| band.contains(&it.holder.0)).count();
                    assert!((band.len()..=answers).contains(&count), "{at}: {count}");
                    compared += count;
                }
                with_gap += usize::from(has_gap(stage, &band));
            }
        });
    }
    assert!(
        compared > effort::small_or(0, 1_000) && (effort::is_small() || with_gap > 0),
        "{compared} members, {with_gap} bands with a gap"
    );
}

fn has_gap(stage: &Stage, band: &BTreeSet<u16>) -> bool {
    let (inside, outside): (Vec<_>, Vec<_>) =
        stage.nodes.iter().partition(|it| band.contains(&it.id));
    outside.iter().any(|node| {
        let beside = || inside.iter().filter(|it| it.area.top == node.area.top);
        beside().any(|it| it.area.left < node.area.left)
            && beside().any(|it| it.area.left > node.area.left)
    })
}

/// Returns the display settings to test. They cover the main simulator's sizes, with steppers for settings, and two sizes
/// of an embedded figure, without steppers.
pub fn selections(history: &History) -> Vec<Selection> {
    let workbench = STAGES.iter().map(|&(stage, is_large, needs)| Selection {
        stage,
        is_large,
        needs,
        offers_settings: true,
        ..selection(history)
    });
    let embeds = [(3_600, 2_700), (7_000, 3_400)].map(|(width, height)| Selection {
        stage: Size { width, height },
        needs: StageNeeds::default(),
        ..selection(history)
    });
    workbench.chain(embeds).collect()
}

#[test]
fn nothing_moves_or_overlaps_in_the_scenes() {
    for path in effort::thinned(files_of("runs"), 40) {
        let mut history = play(&read(&path));
        for selection in selections(&history) {
            // Cards may move when the members change.
            let mut first = std::collections::BTreeMap::new();
            each_step(&mut history, &selection, |history, stage| {
                let at =
                    format!("{} at {:?} on {:?}", path.display(), history.cursor(), stage.size);
                assert_eq!(faults(stage), [""; 0], "{at}");
                let clients = stage.clients.iter().map(|client| Area { height: 0, ..client.area });
                let cards: Vec<Area> =
                    stage.nodes.iter().map(|it| it.area).chain(clients).collect();
                let members = history.world().cluster().view.version;
                assert_eq!(*first.entry(members).or_insert_with(|| cards.clone()), cards, "{at}");
            });
        }
    }
}

/// Alice writes and Bob reads, on `nodes` nodes with N = `n` and majorities for R and W.
fn write_then_read(nodes: usize, n: usize) -> History {
    let names: Vec<String> = (0..nodes).map(|node| format!("n{node}")).collect();
    let file = serde_json::json!({
        "version": 1,
        "cluster": {"preset": "dynamo", "nodes": names, "quorum": {"n": n, "r": n / 2 + 1, "w": n / 2 + 1}},
        "clients": ["Alice", "Bob"],
        "script": [
            {"put": {"client": "Alice", "key": "cart:12", "value": ["milk", "eggs"]}},
            {"run_until": "idle"},
            {"get": {"client": "Bob", "key": "cart:12"}},
            {"run_until": "idle"},
        ],
    });
    play(&file.to_string())
}

#[test]
fn every_stage_shows_both_bands_and_their_overlap() {
    for (nodes, n) in [(1, 1), (3, 2), (5, 3), (6, 5), (7, 7), (9, 7), (20, 16), (64, 3)] {
        let history = write_then_read(nodes, n);
        for selection in selections(&history) {
            let (stage, at) = (stage(&history, &selection), (nodes, n, selection.stage));
            assert_eq!(faults(&stage), [""; 0], "{at:?}");
            assert_eq!(bands(&stage).map(|band| band.len()), [n / 2 + 1; 2], "{at:?}");
            if nodes > 9 {
                continue;
            }
            let verdict = stage.drawing.above.iter().filter(|shape| shape.hue == Hue::Good);
            let said: Vec<&str> =
                verdict.flat_map(|it| texts(&it.marks)).map(|it| &*it.text).collect();
            assert!(said.join(" ").contains("“milk, eggs”"), "{at:?}: {said:?}");
            let targets = stage.drawing.buttons.iter().map(|button| button.area);
            let mut targets = targets.chain(stage.nodes.iter().map(|node| node.area));
            assert!(targets.all(|area| area.width.min(area.height) >= 240), "{at:?}");
            for label in stage.drawing.above.iter().flat_map(|shape| texts(&shape.marks)) {
                let is_large = label.size >= selection.needs.least_letters.max(120);
                assert!(is_large && !label.text.contains('…'), "{at:?}: {label:?}");
            }
        }
    }
}

#[test]
fn an_inspected_request_takes_the_place_of_the_last() {
    let file = serde_json::json!({
        "version": 1,
        "cluster": {"preset": "dynamo", "nodes": ["A", "B", "C"], "quorum": {"n": 3, "r": 1, "w": 1}},
        "clients": ["Alice"],
        "script": [
            {"put": {"client": "Alice", "key": "cart:12", "value": ["milk"], "via": "A"}},
            {"run_until": "idle"},
            {"put": {"client": "Alice", "key": "cart:12", "value": ["eggs"], "via": "C"}},
            {"run_until": "idle"},
        ],
    });
    let history = play(&file.to_string());
    let written = |request| bands(&stage(&history, &Selection { request, ..selection(&history) }));
    assert_eq!(written(None)[0], BTreeSet::from([2]));
    assert_eq!(written(Some(0))[0], BTreeSet::from([0]));
}

/// Plays the named scenario to its end. Returns the hue of the Quorum view's verdict, and the view's description.
fn verdict_of(name: &str) -> (Option<Hue>, String) {
    let path = files().find(|path| path.ends_with(format!("{name}.json"))).expect("a scenario");
    let history = play(&read(&path));
    let stage = stage(&history, &selection(&history));
    let description = stage.drawing.description.to_string();
    let ends_it = |shape: &&Shape| {
        texts(&shape.marks).last().is_some_and(|it| description.ends_with(&*it.text))
    };
    (stage.drawing.above.iter().rfind(ends_it).map(|shape| shape.hue), description)
}

#[test]
fn the_verdict_names_the_cause_in_hard_cases() {
    for (name, hue, cause) in [
        ("runs/stale-read", Hue::Warning, "don't overlap"),
        ("runs/sloppy-read", Hue::Warning, "Stand-in C"),
        ("runs/new-then-old", Hue::Warning, "hadn't succeeded, but Bob had already seen it"),
        ("runs/write-all", Hue::Bad, "refused"),
        ("a-clock-that-runs-ahead-loses-a-later-write", Hue::Warning, "kept another version"),
    ] {
        let (found, description) = verdict_of(name);
        assert!(found == Some(hue) && description.contains(cause), "{name}: {description}");
    }
}
