//! Draws and exports every view with long, similar names and values. No two different things may read alike.

use crate::depiction::{Mark, Size, Stage, StageView};
use crate::effort;
use crate::export::{Content, Element, FORMATS, Look};
use crate::projection::{DepictionCache, Selection, View};
use crate::scenario;
use clap::ValueEnum;
use rand_core::RngCore;
use rand_pcg::Pcg32;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const NAMES: [fn(usize) -> String; 7] = [
    |at| format!("kv{at}.shop.example.net"),
    |at| format!("dev{at}@127.0.0.1"),
    |at| format!("192.168.{}.{}", at % 2, 10 + at / 2),
    |at| format!("cassandra-{}-{}.prod.internal", ["east", "west"][at % 2], at / 2),
    |at| format!("Replica {at}"),
    |at| format!("storage{}server", WORDS[at]),
    |at| ["Paris", "Parma", "Pa", "P1", "Porto 1", "1", "Prague"][at].to_owned(),
];
const WORDS: [&str; 10] =
    ["tea", "teak", "jam", "ham", "rice", "oats", "figs", "salt", "soap", "soup"];
const VALUES: [fn(usize) -> Value; 6] = [
    |at| json!(format!("Please remember to buy some {}", WORDS[at])),
    |at| {
        json!(format!(
            "When you pass the shop on your way home, swap the {} for {} and keep the receipt",
            WORDS[at % 3],
            WORDS[at / 3]
        ))
    },
    |at| json!({"address": format!("1200 Pennsylvania Avenue, flat {at}"), "name": "Ann"}),
    |at| json!(format!("00000000000000000000000{at}0000000000000000")),
    |at| json!(["apples", "bananas", "butter", "cheese", "coffee", "flour", "onions", WORDS[at]]),
    |at| json!([format!("a large family pack of organic {}", WORDS[at]), "milk"]),
];
const INVITATIONS: [&str; 9] =
    ["Pick ", "Click ", "Press ", "Tap ", "Drag ", "Save a ", "Put a ", "Add a ", "try the "];

/// A run, and all its names and values in full.
struct Case {
    file: Value,
    things: Vec<String>,
}

fn spelled(value: &Value) -> String {
    match value {
        Value::Array(items) => Vec::from_iter(items.iter().map(spelled)).join(", "),
        Value::Object(row) => {
            Vec::from_iter(row.iter().map(|(name, it)| format!("{name}={}", spelled(it))))
                .join(", ")
        }
        text => text.as_str().unwrap().to_owned(),
    }
}

fn case(seed: usize) -> Case {
    let mut random = Pcg32::new(seed as u64, 0);
    let mut below = |bound: usize| random.next_u32() as usize % bound;
    let nodes = Vec::from_iter((0..3 + below(5)).map(NAMES[seed % NAMES.len()]));
    let clients =
        Vec::from_iter((0..2 + below(2)).map(|at| format!("Customer number {at} of the shop")));
    let values = Vec::from_iter((0..[2, 2, 3, 5, 10][seed % 5]).map(VALUES[seed % VALUES.len()]));
    let mut script = Vec::new();
    for (at, value) in values.iter().enumerate() {
        let (client, via) = (&clients[at % clients.len()], &nodes[1 + below(nodes.len() - 1)]);
        script.push(json!({"put": {"client": client, "key": "k", "via": via, "value": value, "context": "none"}}));
        script.push(json!({"advance": "300ms"}));
    }
    if below(2) == 0 {
        let absent = &nodes[0];
        script.insert(2, json!({"crash": [absent]}));
        script.push(json!({"restart": [absent]}));
    }
    script.push(json!({"get": {"id": "g", "client": clients[0], "key": "k", "r": 3}}));
    script.push(json!({"run_until": {"op": "g"}}));
    let versioning = if below(4) == 0 { "last-write-wins" } else { "dotted-version-vector" };
    let cluster = json!({"nodes": nodes, "versioning": versioning});
    let file = json!({"version": 1, "seed": seed, "cluster": cluster, "clients": clients, "script": script});
    Case { file, things: [nodes, clients, values.iter().map(spelled).collect()].concat() }
}

/// Returns true if `cut` could be a shortened form of `whole`, with each ellipsis standing for some of its characters.
fn reads_as(cut: &str, whole: &str) -> bool {
    let Some((start, rest)) = cut.split_once('…') else { return cut == whole };
    whole.strip_prefix(start).is_some_and(|it| (1..=it.len()).any(|at| reads_as(rest, &it[at..])))
}

fn texts<'a>(marks: &'a [Mark], role: &'a str) -> impl Iterator<Item = &'a str> {
    marks.iter().filter_map(move |mark| match mark {
        Mark::Text(label) if label.role.contains(role) => Some(&*label.text),
        _ => None,
    })
}

impl Case {
    fn ambiguity(&self, text: &str) -> Option<String> {
        let meanings = self.things.iter().filter(|it| reads_as(text, it)).count();
        (meanings > 1).then(|| format!("\"{text}\" has {meanings} meanings"))
    }

    /// Lists the texts on the stage that were shortened until they became ambiguous. `owners` maps each short name to the
    /// node or client that it has stood for so far.
    fn faults(&self, stage: &Stage, owners: &mut BTreeMap<String, String>) -> Vec<String> {
        let mut faults = Vec::new();
        let nodes = stage.nodes.iter().map(|it| (&it.name, &it.marks[..], "disc-name"));
        let clients = stage.clients.iter().map(|it| (&it.name, &it.marks[..], "client-name"));
        for (name, marks, role) in nodes.chain(clients) {
            for short in texts(marks, role).filter(|it| !it.is_empty()) {
                if *owners.entry(format!("{role} {short}")).or_insert(name.to_string()) != **name {
                    faults.push(format!("{name} shares \"{short}\""));
                }
            }
            // Every put has its own value, so no two chips of one holder may be equal.
            let chips = marks.split(|mark| matches!(mark, Mark::Box { .. }));
            // Only an earlier answer may repeat one, as the sibling that the node had first.
            let has_siblings = stage.nodes.iter().any(|it| it.name == *name && it.holds.len() > 1);
            let chips =
                chips.filter(|it| !has_siblings || texts(it, "").next() != Some("answered"));
            let chips = Vec::from_iter(chips.map(|it| String::from_iter(texts(it, "value"))));
            let duplicates = (0..chips.len())
                .filter(|at| !chips[*at].is_empty() && chips[..*at].contains(&chips[*at]));
            faults.extend(duplicates.map(|at| format!("{name} has \"{}\" twice", chips[at])));
            faults.extend(texts(marks, "").filter_map(|it| self.ambiguity(it)));
        }
        let shapes = stage.drawing.below.iter().chain(&stage.drawing.above);
        let words = shapes
            .flat_map(|it| texts(&it.marks, ""))
            .chain(stage.middle.iter().map(|it| &*it.text));
        faults.extend(words.filter_map(|it| self.ambiguity(it)));
        faults
    }

    fn faults_of_export(&self, view: &View<'_>) -> Vec<String> {
        let format = FORMATS.iter().find(|it| it.name == "stage.svg").unwrap();
        let Content::Svg(picture) = (format.render)(view, Look::White) else { panic!("no SVG") };
        // The Sequence view shows all requests, and may widen for each.
        let requests = i32::try_from(view.history.world().next_op().0).unwrap();
        let is_story = view.selection.view == StageView::Sequence;
        let (width, most) = (picture.size.width, if is_story { 6_000 * requests } else { 0 });
        let mut faults =
            Vec::from_iter((width > most.max(20_000)).then(|| format!("tiny type at {width}")));
        for element in &picture.elements {
            let Element::Text(label, _) = element else { continue };
            faults.extend(self.ambiguity(&label.text));
            if INVITATIONS.iter().any(|it| label.text.contains(it))
                || label.place.y > picture.size.height
            {
                faults.push(format!("\"{}\" is out of place", label.text));
            }
        }
        faults
    }
}

#[test]
fn every_view_ends_and_no_two_things_read_alike() {
    let empty = Case { file: json!({"version": 1}), things: Vec::new() };
    let mut faults = Vec::new();
    for (seed, case) in
        effort::thinned((0..300 / effort::stride()).map(case).chain([empty]).enumerate(), 20)
    {
        let history = &scenario::play(&scenario::parse(&case.file.to_string()).unwrap()).history;
        let (time, mut owners) = (history.world().now(), BTreeMap::new());
        let key = if case.things.is_empty() { "" } else { "k" };
        for &view in StageView::value_variants() {
            let client_keys = vec![key.into(); history.world().clients().len()];
            let mut selection =
                Selection { key: key.into(), client_keys, view, ..Selection::default() };
            let mut found = case.faults_of_export(&View { history, time, selection: &selection });
            for (width, height) in [(3_900, 4_600), (10_400, 5_600)] {
                selection.stage = Size { width, height };
                let depiction = DepictionCache::default().depiction(&View {
                    history,
                    time,
                    selection: &selection,
                });
                found.extend(case.faults(&depiction.stage, &mut owners));
            }
            found.dedup();
            faults.extend(found.iter().map(|it| format!("seed {seed}, {view:?}: {it}")));
        }
        let named = |name: &&std::rc::Rc<str>| owners.values().any(|it| *it == ***name);
        let nameless = history.world().names().nodes.iter().filter(|it| !named(it));
        faults.extend(nameless.map(|it| format!("seed {seed}: no disc names {it}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
