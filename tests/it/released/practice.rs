//! Each seed keeps its practice question. A changed chance in a generator affects only a few seeds, so the
//! hand-ins of two students can miss it.

use super::fixtures::read_json;
use super::held::hold;
use super::links::{card, open};
use crate::app::{LessonMsg, Model, update};
use crate::dynamo::hash::md5;
use serde_json::{Value, json};

const SEEDS: u32 = 200;

/// JSON pointers to the cluster fields that the question generators pick at random. Wording, times and fields that a later
/// version adds aren't compared.
const CLUSTER: &str = "/nodes /ring/from /ring/to /tokens /positions /quorum/n /quorum/r /quorum/w";
const STEP: &str = "/seed/key /seed/value /seed/on /seed/clock /seed/timestamp /partition /crash \
    /put/client /put/via /put/context /put/w /get/client /get/via /get/contact /get/r";

fn fields<'a>(object: &'a Value, pointers: &'a str) -> impl Iterator<Item = String> {
    pointers.split(' ').filter_map(|at| Some(format!("{at}={}\n", object.pointer(at)?)))
}

fn drawn(kind: &str, seed: u32) -> String {
    let mut model = Model::new();
    open(&mut model, &format!("practice={kind}&seed={seed}"));
    // The second press looks the answer up, which adds the question's own requests to the run.
    update(&mut model, LessonMsg::Onward);
    update(&mut model, LessonMsg::Onward);
    let file: Value = serde_json::from_str(&model.saved_run()).expect("JSON");
    let steps = file["script"].as_array().expect("a script").iter();
    fields(&file["cluster"], CLUSTER).chain(steps.flat_map(|step| fields(step, STEP))).collect()
}

/// Returns the clients and requests of a practice question about consistency. They're read from the question's text,
/// because its run doesn't contain them.
fn drawn_history(kind: &str, seed: u32) -> String {
    let mut model = Model::new();
    open(&mut model, &format!("practice={kind}&seed={seed}"));
    let say = card(&model).say.clone().expect("a history");
    let is_notation =
        |word: &&str| word.contains(['P', '@']) && word.contains(|it: char| it.is_ascii_digit());
    let notation = say.split_whitespace().filter(is_notation);
    notation.flat_map(str::chars).filter(char::is_ascii_alphanumeric).collect()
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn every_generator_draws_the_same_questions() {
    hold_digests("0.3.0/results/practice.json", drawn);
    hold_digests("0.4.0/results/practice.json", drawn_history);
}

fn hold_digests(name: &str, drawn: fn(&str, u32) -> String) {
    let recorded = read_json(name);
    let mut now = json!({});
    for kind in recorded.as_object().expect("a digest for each kind").keys() {
        let questions: String = (0..SEEDS).map(|seed| drawn(kind, seed)).collect();
        now[kind] = format!("{:032x}", u128::from_be_bytes(md5(questions.as_bytes()))).into();
    }
    hold(name, &recorded, &now);
}
