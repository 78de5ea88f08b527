//! Nothing on the stage overlaps, and no text overflows its box. Checks every step of every scenario and
//! lesson in every view, at every stage size.

use crate::app::{ClusterMsg, FileMsg, LessonMsg, Model, TimeMsg, ViewMsg, update};
use crate::depiction::{
    Area, End, FlightShape, FlightStatus, Label, LessonPart, Mark, Size, Stage, StageNeeds,
    StageView,
};
use crate::effort;
use crate::effort::sample;
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use crate::sim::history::{Cursor, History};
use crate::tests::it::practice::{KINDS, look_up};
use crate::tests::it::traced_files;
use crate::tests::scenarios::{files_of, read};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicUsize, Ordering};

pub const VIEWS: [StageView; 9] = [
    StageView::Ring,
    StageView::Quorum,
    StageView::Versions,
    StageView::Keys,
    StageView::Repair,
    StageView::Gossip,
    StageView::Load,
    StageView::History,
    StageView::Sequence,
];

/// The stage sizes that `stage_sizes.spec.mjs` measures in a browser: desktop, small projector, phone in both
/// orientations, and presenter view.
pub static STAGES: LazyLock<Vec<(Size, bool, StageNeeds)>> =
    LazyLock::new(|| stages(|row| vec![row.stage]));

pub fn stages(sizes: fn(&StageRow) -> Vec<[i32; 2]>) -> Vec<(Size, bool, StageNeeds)> {
    let rows: Vec<StageRow> =
        serde_json::from_str(include_str!("../e2e/stage-sizes.json")).expect("a list of stages");
    let size = |[width, height]: [i32; 2]| Size { width: width * 10, height: height * 10 };
    let needs = |row: &StageRow| StageNeeds {
        controls: row.window[0] >= 960 && !row.presents,
        least_letters: if row.presents { row.window[1] * 263 / 1_000 } else { 0 },
    };
    rows.iter()
        .flat_map(|row| sizes(row).into_iter().map(|stage| (size(stage), row.presents, needs(row))))
        .collect()
}

#[derive(serde::Deserialize)]
pub struct StageRow {
    window: [i32; 2],
    /// The stage's width and height in the workbench.
    stage: [i32; 2],
    /// The width and height of the stage in the workbench, when the traffic chart is below it.
    pub above_strip: [i32; 2],
    /// The stage's width and height in a lesson: first without a panel, then with one.
    pub lesson: Vec<[i32; 2]>,
    presents: bool,
}

/// A part of the stage that nothing may cover.
struct Part<'a> {
    kind: &'static str,
    name: &'a str,
    area: Area,
    /// Whether to test overlap against a circle instead of the bounding box.
    is_disc: bool,
}

impl<'a> Part<'a> {
    const fn new(kind: &'static str, name: &'a str, area: Area) -> Self {
        Self { kind, name, area, is_disc: false }
    }

    fn meets(&self, other: &Self) -> bool {
        // A disc is its middle, grown by its radius.
        let core = |part: &Self| match part.is_disc {
            true => (Area::around(part.area.middle(), 0, 0), part.area.width / 2),
            false => (part.area, 0),
        };
        let [(one, first), (two, second)] = [self, other].map(core);
        let a = one.nearest(two.middle());
        let b = two.nearest(a);
        let apart = f64::from(a.x - b.x).hypot(f64::from(a.y - b.y));
        self.area.meets(other.area) && (first + second == 0 || apart < f64::from(first + second))
    }
}

impl std::fmt::Display for Part<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.kind, self.name)
    }
}

pub fn texts(marks: &[Mark]) -> impl Iterator<Item = &Label> {
    marks.iter().filter_map(|mark| match mark {
        Mark::Text(label) => Some(label),
        Mark::Box { .. } | Mark::Path { .. } => None,
    })
}

fn boxes(marks: &[Mark]) -> impl Iterator<Item = Area> {
    marks.iter().filter_map(|mark| match mark {
        Mark::Box { area, .. } => Some(*area),
        Mark::Text(_) | Mark::Path { .. } => None,
    })
}

pub fn is_disc(marks: &[Mark]) -> bool {
    matches!(marks.first(), Some(Mark::Box { role, .. }) if role.starts_with("disc"))
}

/// Returns the areas of the carts and the note beside a disc.
pub fn cart_stack(marks: &[Mark]) -> impl Iterator<Item = Area> {
    marks.iter().filter_map(|mark| match mark {
        Mark::Box { area, role, .. } if role.starts_with("chip") => Some(*area),
        Mark::Text(Label { area, role, .. })
            if role.starts_with("status") || *role == "keepers" =>
        {
            Some(*area)
        }
        _ => None,
    })
}

/// Returns the layout errors inside a card.
fn faults_of_card(name: &str, area: Area, marks: &[Mark]) -> Vec<String> {
    let texts: Vec<&Label> = texts(marks).collect();
    let leaves = |part: Area, what: &str| {
        (!area.contains(part)).then(|| format!("{what} leaves the card of {name}"))
    };
    let mut faults: Vec<String> = boxes(marks).filter_map(|part| leaves(part, "a box")).collect();
    for (at, text) in texts.iter().enumerate() {
        faults.extend(leaves(text.area, &format!("\"{}\"", text.text)));
        let covered = texts[at + 1..].iter().filter(|other| is_covered(other.area, text.area));
        faults.extend(covered.map(|other| {
            format!("\"{}\" covers \"{}\" on the card of {name}", other.text, text.text)
        }));
    }
    faults
}

/// Returns true if two lines of text overlap, ignoring the padding above and below the glyphs.
fn is_covered(one: Area, other: Area) -> bool {
    let inner = |area: Area| Area {
        top: area.top + area.height / 8,
        height: area.height - area.height / 4,
        ..area
    };
    inner(one).meets(inner(other))
}

/// Returns the labels outside cards: on the ring, on links and on messages.
fn labels(stage: &Stage) -> impl Iterator<Item = Part<'_>> {
    let of_text = |label: &'static str| {
        move |text| {
            let Label { text, area, .. }: &Label = text;
            Part::new(label, text, *area)
        }
    };
    let key = stage.middle.iter().map(of_text("the ring's word"));
    let tag = stage.partition_tag.iter().map(|tag| Part::new("the partition's tag", "", tag.area));
    let links = stage.links.iter().flat_map(|link| boxes(&link.word));
    let links = links.map(|area| Part::new("a link's word", "", area));
    let pills = stage.flights.iter().zip(stage.places.iter()).filter(|(flight, _)| {
        flight.shape == FlightShape::Pill && flight.status != FlightStatus::Lost
    });
    let pills = pills.map(|(flight, place)| {
        let area = Area::around(*place, flight.width, stage.letters * 19 / 10);
        Part::new("a message from", &flight.from, area)
    });
    key.chain(tag).chain(links).chain(pills)
}

/// Returns the texts of the view and of its buttons.
fn view_texts(stage: &Stage) -> impl Iterator<Item = Part<'_>> {
    let drawing = &stage.drawing;
    let faces = drawing.buttons.iter().flat_map(|button| &button.face);
    let shapes = drawing.below.iter().chain(&drawing.above).chain(faces);
    let labels = shapes.flat_map(|shape| texts(&shape.marks));
    labels.map(|label| Part::new("the view's text", &label.text, label.area))
}

/// Returns the layout errors on a stage.
pub fn faults(stage: &Stage) -> Vec<String> {
    let whole = Area { left: 0, top: 0, width: stage.size.width, height: stage.size.height };
    let mut faults = Vec::new();
    let nodes = stage.nodes.iter().map(|node| (&node.name, node.area, &node.marks));
    let clients = stage.clients.iter().map(|client| (&client.name, client.area, &client.marks));
    let mut parts: Vec<Part> = Vec::new();
    for (name, area, marks) in nodes.chain(clients) {
        if is_disc(marks) {
            // Its carts and its note stand beside it.
            faults.extend(faults_of_card(name, whole, marks));
            parts.extend(cart_stack(marks).map(|area| Part::new("a cart or note of", name, area)));
        } else {
            faults.extend(faults_of_card(name, area, marks));
        }
        // A square area means that the card is drawn as a dot.
        parts.push(Part {
            is_disc: area.width == area.height,
            ..Part::new("the card of", name, area)
        });
    }
    parts.extend(labels(stage));
    parts.extend(view_texts(stage));
    for (at, part) in parts.iter().enumerate() {
        if !whole.contains(part.area) {
            faults.push(format!("{part} leaves the stage"));
        }
        let covered = parts[at + 1..].iter().filter(|other| other.meets(part));
        faults.extend(covered.map(|other| format!("{other} covers {part}")));
    }
    faults
}

/// Gossip-only simulator steps are drawn on just one in this many stages (pictures of the cluster), in rotation. Most steps
/// only move gossip, which the first view hides. The number has no factor in common with the number of views.
const QUIET_SAMPLE: usize = 11;

/// Returns a map from each layout error in a run to the first step that shows the error.
pub fn faults_of_run(history: &mut History, place: &str) -> BTreeMap<String, String> {
    let key = history.edge_world().names().keys().next().map(|(name, _)| Rc::clone(name));
    let stages = STAGES.iter().flat_map(|stage| VIEWS.map(|view| (*stage, view)));
    let stages = stages.map(|((stage, is_large, needs), view)| {
        let key = key.clone().unwrap_or_default();
        let selection = Selection {
            key,
            view,
            stage,
            is_large,
            needs,
            offers_settings: true,
            ..Selection::default()
        };
        (selection, DepictionCache::default())
    });
    let mut stages: Vec<(Selection, DepictionCache)> = stages.collect();
    let (mut found, mut before, mut is_quiet) = (BTreeMap::new(), None, false);
    let stride = effort::stride();
    for (turn, step) in (0..=history.edge().0).enumerate() {
        history.seek(Cursor(step));
        let time = history.world().now();
        for (at, (selection, cache)) in stages.iter_mut().enumerate() {
            let every = if is_quiet { QUIET_SAMPLE * stride } else { stride };
            if at > 0 && !(at + turn).is_multiple_of(every) {
                continue;
            }
            let depiction = cache.depiction(&View { history, time, selection });
            if at == 0 {
                let Stage { nodes, clients, flights, drawing, links, .. } = depiction.stage.clone();
                let shown =
                    Some((nodes, clients, flights, drawing, links, depiction.account.len()));
                is_quiet = std::mem::replace(&mut before, shown.clone()) == shown;
            }
            for fault in faults(&depiction.stage) {
                let Size { width, height } = selection.stage;
                let at = || {
                    format!("{place} at step {step} on {width} x {height}, {:?}", selection.view)
                };
                found.entry(fault).or_insert_with(at);
            }
        }
    }
    found
}

/// Asserts that these runs have no layout errors, using one thread per CPU.
fn assert_clear(paths: &[PathBuf], play: fn(&str) -> History) {
    let next = AtomicUsize::new(0);
    let work = || {
        let mut found = BTreeMap::new();
        while let Some(path) = paths.get(next.fetch_add(1, Ordering::Relaxed)) {
            found.append(&mut faults_of_run(&mut play(&read(path)), &path.display().to_string()));
        }
        found
    };
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let found: BTreeMap<String, String> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("no panic")).collect()
    });
    assert!(found.is_empty(), "{} faults: {found:#?}", found.len());
}

#[test]
fn nothing_covers_anything_at_any_step_of_any_file() {
    let paths: Vec<PathBuf> = sample(traced_files(), effort::small_or(210, 7), 0).collect();
    assert_clear(&paths, |text| {
        scenario::play(&scenario::parse(text).expect("a well-formed file")).history
    });
}

#[test]
fn seven_replicas_and_five_siblings_have_room() {
    for (n, tokens) in effort::thinned([(3, 1), (5, 8), (7, 1), (7, 8)], 8) {
        let put = |item| serde_json::json!({"put": {"client": "Alice", "key": "cart", "value": [item], "context": "none"}});
        let mut script = ["milk", "eggs", "jam", "tea", "bread"].map(put).to_vec();
        script.extend([
            serde_json::json!({"advance": "1s"}),
            serde_json::json!({"get": {"client": "Bob", "key": "cart"}}),
        ]);
        let cluster = serde_json::json!({"nodes": 8, "virtual_nodes": tokens, "quorum": {"n": n, "r": 2, "w": 2}});
        let file = serde_json::json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script});
        let mut history =
            scenario::play(&scenario::parse(&file.to_string()).expect("a well-formed file"))
                .history;
        assert_eq!(
            faults_of_run(&mut history, &format!("N = {n}, {tokens} tokens")),
            BTreeMap::new()
        );
    }
}

/// Returns a run that writes the key `row` at ring position `key`, and then lets `n5` join. The ring spans `range`, and
/// `tokens` has each node's tokens.
fn on_given_ring(range: [i64; 2], tokens: &[&[i64]], key: i64) -> History {
    let names = ["n1", "n2", "n3", "n4", "n5"];
    let nodes = &names[..tokens.len().min(4)];
    let tokens: BTreeMap<_, _> = names.iter().zip(tokens).collect();
    let cluster = serde_json::json!({"nodes": nodes, "boundary": "own", "tokens": tokens,
        "ring": {"from": range[0], "to": range[1]}, "positions": {"row": key}});
    let script = serde_json::json!([{"put": {"client": "Alice", "key": "row", "value": "v"}},
        {"join": ["n5"]}, {"advance": "200ms"}]);
    let file = serde_json::json!({"version": 1, "cluster": cluster, "clients": ["Alice", "Bob"], "script": script});
    scenario::play(&scenario::parse(&file.to_string()).expect("a well-formed file")).history
}

#[test]
fn the_numbers_of_exam_rings_are_shown_and_have_room() {
    let second: &[&[i64]] = &[&[5, 8], &[11, 15], &[-2, 12], &[-5, 20], &[-4, 9]];
    let long: &[&[i64]] = &[&[i64::MIN], &[-3 << 60], &[0], &[i64::MAX / 2]];
    let first: &[&[i64]] = &[&[-6], &[-5, 7], &[-2, 4]];
    let cases: [(_, _, _, Vec<i64>); 4] = [
        ([-8, 7], first, -5, (-8..=7).collect()),
        ([-10, 29], second, -1, vec![-5, -2, -1, 5, 8, 11, 12, 15, 20]),
        ([0, 99], &[&[10], &[40], &[70]], 25, vec![10, 25, 40, 70]),
        ([i64::MIN, i64::MAX], long, 1 << 61, vec![0]),
    ];
    let mut wrong = Vec::new();
    for (range, tokens, key, expected) in cases {
        let mut history = on_given_ring(range, tokens, key);
        wrong.extend(faults_of_run(&mut history, &format!("{range:?}")));
        history.seek(Cursor(0));
        for &(stage, is_large, needs) in STAGES.iter() {
            let selection =
                Selection { key: "row".into(), stage, is_large, needs, ..Selection::default() };
            let view =
                View { history: &history, time: history.world().now(), selection: &selection };
            let depiction = DepictionCache::default().depiction(&view);
            let texts = view_texts(&depiction.stage).map(|text| text.name.replace('\u{2212}', "-"));
            let mut shown: Vec<i64> = texts.filter_map(|text| text.parse().ok()).collect();
            shown.sort_unstable();
            if shown != expected {
                wrong.push((format!("shows {shown:?}"), format!("{range:?} on {stage:?}")));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_shop_has_room_above_its_strip() {
    let script = serde_json::json!([{"traffic": {"visits_per_second": 20}}, {"at": "1200ms", "crash": ["B", "C"]},
        {"at": "2200ms", "partition": [["A", "B"], ["C", "D", "E"]]}, {"at": "3s", "traffic": false}, {"advance": "1s"}]);
    let mut wrong = BTreeMap::new();
    for (preset, nodes, clients) in [("dynamo", 6, 2), ("cassandra", 12, 0), ("mysql", 5, 3)] {
        let clients = &["Alice", "Bob", "Carol"][..clients];
        let file = serde_json::json!({"version": 1, "cluster": {"preset": preset, "nodes": nodes}, "clients": clients, "script": script});
        let scenario = scenario::parse(&file.to_string()).expect("a well-formed file");
        let mut history = scenario::play(&scenario).history;
        for ms in [0, 1_100, 2_100, 2_900, 4_000] {
            let time = crate::time::SimTime(ms * 1_000);
            history.seek_time(time);
            for ((stage, is_large, needs), view) in stages(|row| vec![row.above_strip])
                .into_iter()
                .flat_map(|it| VIEWS.map(|view| (it, view)))
            {
                let selection = Selection {
                    key: "cart".into(),
                    view,
                    stage,
                    is_large,
                    needs,
                    offers_settings: true,
                    ..Selection::default()
                };
                let depiction = DepictionCache::default().depiction(&View {
                    history: &history,
                    time,
                    selection: &selection,
                });
                let place = format!("{preset} at {ms} ms on {stage:?}, {view:?}");
                wrong.extend(
                    faults(&depiction.stage).into_iter().map(|fault| (fault, place.clone())),
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn counts_of_carts_have_room() {
    let text = r#"{"version": 1, "cluster": {"nodes": 6}, "clients": ["Alice"], "script": [
        {"fill": 30}, {"crash": ["A"]}, {"fill": 3000}, {"crash": ["B", "C", "D"]}]}"#;
    let mut history = scenario::play(&scenario::parse(text).expect("a well-formed file")).history;
    assert_eq!(faults_of_run(&mut history, "3,000 carts"), BTreeMap::new());
}

#[test]
fn nothing_covers_anything_in_any_lesson() {
    let stages = stages(|row| row.lesson.clone());
    for (turn, path) in effort::thinned(files_of("lessons").into_iter().enumerate(), 40) {
        // A deciding message keeps its pill, which has the least room on the lowest stage.
        let has_stop = read(&path).contains(r#""stop":"#);
        let lowest = if has_stop { stages.iter().min_by_key(|it| it.0.height) } else { None };
        for &(size, is_large, _) in sample(&stages, stages.len(), turn).chain(lowest) {
            let mut model = Model::new();
            model.resize_stage(size);
            update(&mut model, ViewMsg::Enlarge(is_large));
            update(&mut model, FileMsg::OpenText(read(&path)));
            while !matches!(model.lesson().expect("a lesson").card.part, LessonPart::Ends(_)) {
                assert_eq!(
                    faults(&model.depiction().stage),
                    [""; 0],
                    "{} on {size:?}",
                    path.display()
                );
                match model.is_moving() {
                    true => update(&mut model, TimeMsg::Tick),
                    false => update(&mut model, LessonMsg::Onward),
                };
            }
        }
    }
}

#[test]
fn nothing_covers_anything_in_practice() {
    for (size, is_large, _) in effort::thinned(stages(|row| vec![row.lesson[0]]), 40) {
        for (kind, seed) in KINDS.into_iter().flat_map(|kind| (1..=20).map(move |it| (kind, it))) {
            let mut model = Model::new();
            model.resize_stage(size);
            update(&mut model, ViewMsg::Enlarge(is_large));
            update(&mut model, FileMsg::OpenText(format!("practice={kind}&seed={seed}")));
            assert_eq!(faults(&model.depiction().stage), [""; 0], "{kind} {seed} on {size:?}");
            look_up(&mut model);
            assert_eq!(
                faults(&model.depiction().stage),
                [""; 0],
                "{kind} {seed} on {size:?}, solved"
            );
        }
    }
}

#[test]
fn every_number_of_nodes_and_clients_has_room() {
    let pictures = STAGES.iter().flat_map(|stage| VIEWS.map(|view| (stage, view)));
    for (turn, (&(size, is_large, needs), view)) in effort::thinned(pictures.enumerate(), 31) {
        for nodes in sample((1..=20).chain([24, 32, 48, 64]), 5, turn) {
            let mut model = Model::new();
            update(&mut model, crate::tests::it::clusters::of_nodes(nodes));
            update(&mut model, ViewMsg::FitStage(size, needs));
            update(&mut model, ViewMsg::Enlarge(is_large));
            update(&mut model, ViewMsg::ShowView(view));
            let groups = [0, 1]
                .map(|side| (0..nodes).filter(|node| node % 2 == side).map(End::Node).collect());
            let what = format!("{nodes} nodes on {size:?}, {view:?}");
            assert_eq!(faults(&model.depiction().stage), [""; 0], "{what}");
            update(&mut model, ClusterMsg::Partition { groups: groups.to_vec(), one_way: false });
            assert_eq!(faults(&model.depiction().stage), [""; 0], "{what}, parted");
        }
    }
}

#[test]
fn eighteen_discs_on_a_desktop_and_the_replicas_of_twelve_on_a_phone_are_large_enough_to_press() {
    let holds = |node: &crate::depiction::NodeGlyph, least: i32| node.area.height >= least;
    for ((stage, _, needs), nodes, least) in [(STAGES[0], 18, 340), (STAGES[2], 12, 340)] {
        let mut model = Model::new();
        update(&mut model, crate::tests::it::clusters::of_nodes(nodes));
        update(&mut model, ViewMsg::FitStage(stage, needs));
        let depiction = model.depiction();
        assert!(
            depiction
                .stage
                .nodes
                .iter()
                .filter(|it| needs.controls || it.replica.is_some())
                .all(|node| holds(node, least)),
            "{nodes} nodes on {stage:?}"
        );
    }
}
