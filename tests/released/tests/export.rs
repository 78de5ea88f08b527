//! `quorumscope export` still writes each format, and its flags still have their effect. The drawings and the
//! wording may change.

use crate::fixtures::{read, read_json};
use crate::program::quorumscope;
use resvg::tiny_skia::Pixmap;
use roxmltree::Document;
use std::collections::BTreeSet;
use std::path::Path;

const CARTS: &str = "scenarios/two-carts-at-a-fixed-pace.json";
/// A released scenario that opens in the Keys view.
const KEYS: &str = "0.2.0/scenarios/filled-carts.json";
/// A released scenario with six steps: two puts around a partition, two more puts and a get.
const STEPS: &str = "0.6.0/scenarios/a-put-spares-a-write-that-its-client-never-saw.json";

fn export(source: &str, format: &str, flags: &[&str]) -> String {
    let ended = quorumscope(&[&["export", source, "--to", format], flags].concat(), "");
    assert_eq!((ended.code, &*ended.complaints), (0, ""), "{format} {flags:?}");
    ended.output
}

/// Exports to a file whose path is passed with the command-line option `flag`, and returns the file's contents.
fn export_file(format: &str, flag: &str, flags: &[&str]) -> Vec<u8> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released{flag}-{format}"));
    std::fs::write(&file, "from an earlier export").expect("a writable folder");
    let path = file.to_str().expect("a path");
    assert_eq!(export(CARTS, format, &[flags, &[flag, path]].concat()), "");
    std::fs::read(&file).expect("a file")
}

fn labels(svg: &str) -> Vec<String> {
    let document = Document::parse(svg).expect("XML");
    assert!(document.root_element().has_tag_name(("http://www.w3.org/2000/svg", "svg")));
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));
    texts.filter_map(|node| node.text().map(str::to_owned)).collect()
}

/// Returns the time and level of each row in a CSV log.
fn rows(log: &str) -> Vec<(u64, String)> {
    assert!(log.starts_with("\u{feff}time_us,event,level,text"), "{log}");
    let mut reader = csv::Reader::from_reader(log.as_bytes());
    let row = |row: csv::Result<csv::StringRecord>| {
        let row = row.expect("CSV");
        assert!(row[1].parse::<u64>().is_ok() && !row[3].is_empty(), "{row:?}");
        assert!(["detail", "step", "outcome"].contains(&&row[2]), "{row:?}");
        (row[0].parse().expect("microseconds"), row[2].to_owned())
    };
    reader.records().map(row).collect()
}

#[test]
fn an_svg_names_the_nodes_and_clients() {
    for format in ["stage.svg", "timeline.svg"] {
        let labels = labels(&export(CARTS, format, &[]));
        for name in ["A", "B", "C", "D", "Alice", "Bob"] {
            assert!(labels.iter().any(|label| label == name), "{format} lacks {name}");
        }
    }
}

#[test]
fn the_stage_shows_the_chosen_key_and_time() {
    let shows = |flags: &[&str], word: &str| {
        labels(&export(CARTS, "stage.svg", flags)).iter().any(|label| label.contains(word))
    };
    assert!(shows(&[], "cart:42") && !shows(&[], "plums"));
    assert!(shows(&["--key", "plums"], "plums"));
    assert!(shows(&[], "jam") && !shows(&["--at", "150ms"], "jam"));
}

#[test]
fn the_view_comes_from_the_flag_then_the_link_then_the_file() {
    let stage = |source: &str, flags: &[&str]| export(source, "stage.svg", flags);
    let views = ["ring", "quorum", "versions", "keys", "repair", "gossip", "sequence"];
    let pictures = views.map(|view| stage(KEYS, &["--view", view]));
    assert!(pictures.iter().all(|svg| !labels(svg).is_empty()));
    assert_eq!(BTreeSet::from_iter(&pictures).len(), views.len());
    let [ring, _, _, keys, _, gossip, _] = &pictures;
    let link = format!("#view=gossip&run={}", read(KEYS));
    assert_eq!(&stage(KEYS, &[]), keys);
    assert_eq!(&stage(&link, &[]), gossip);
    assert_eq!(&stage(&link, &["--view=ring"]), ring);
}

#[test]
fn each_word_of_a_preview_changes_the_keys_view() {
    let parts = ["", "preview=nodes:7&", "preview=tokens:8&", "preview=modulo&", "preview=all&"];
    let stage = |part| export(&format!("#{part}run={}", read(KEYS)), "stage.svg", &[]);
    assert_eq!(BTreeSet::from(parts.map(stage)).len(), parts.len());
}

#[test]
fn the_csv_log_keeps_its_columns_with_traffic_regions_and_given_rings() {
    for name in ["traffic", "two-regions", "given-ring"] {
        let log = export(&format!("0.2.0/scenarios/{name}.json"), "log.csv", &[]);
        assert!(!rows(&log).is_empty(), "{name}");
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_png_fills_a_slide_in_the_chosen_colors() {
    for (format, colors, background) in
        [("stage.png", "white", 255), ("stage.png", "print", 255), ("timeline.png", "black", 0)]
    {
        let png = export_file(format, "--output", &["--colors", colors]);
        let image = Pixmap::decode_png(&png).expect("a PNG");
        let corner = image.pixels()[0].red();
        assert_eq!((image.width(), image.height(), corner), (1920, 1080, background), "{colors}");
        let is_gray =
            image.pixels().iter().all(|it| it.red() == it.green() && it.red() == it.blue());
        assert_eq!(is_gray, colors == "print", "{colors}");
    }
}

#[test]
fn steps_pick_a_moment_and_the_caption_is_optional() {
    let end = |steps| rows(&export(STEPS, "log.csv", &["--steps", steps])).last().expect("a row").0;
    assert_eq!([end("1"), end("1-3")], [30_000, 100_000]);
    assert_eq!(export(STEPS, "stage.svg", &["--steps", "6-"]), export(STEPS, "stage.svg", &[]));
    let count = |flags: &[&str]| labels(&export(CARTS, "stage.svg", flags)).len();
    assert!(count(&["--no-caption"]) < count(&[]));
}

#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn steps_are_a_zip_of_numbered_pictures_and_animations_are_gifs() {
    let zip = export_file("steps.zip", "--output", &["--steps", "2-3"]);
    let has = |name: &str| zip.windows(name.len()).any(|it| it == name.as_bytes());
    assert!(zip.starts_with(b"PK"));
    let names = ["step-01.png", "step-02.png", "step-03.png", "step-04.png"];
    assert_eq!(names.map(has), [false, true, true, false]);
    let header = [&b"GIF89a"[..], &1280_u16.to_le_bytes(), &720_u16.to_le_bytes()].concat();
    for format in ["request.gif", "run.gif"] {
        assert!(export_file(format, "--output", &["--at", "5ms"]).starts_with(&header), "{format}");
    }
}

#[test]
fn the_csv_log_has_an_outcome_when_each_request_ends() {
    let rows = rows(&export(CARTS, "log.csv", &[]));
    assert!(rows.is_sorted_by_key(|(time, _)| *time));
    let report = read_json("results/two-carts-at-a-fixed-pace.json");
    for request in report["ops"].as_array().expect("a list") {
        let ended = request["completed_us"].as_u64().expect("a time");
        assert!(rows.contains(&(ended, "outcome".to_owned())), "nothing ends at {ended}");
    }
}

#[test]
fn a_log_ends_at_the_time_of_the_flag_or_the_link() {
    let end = |source: &str, flags: &[&str]| {
        rows(&export(source, "log.csv", flags)).last().expect("a row").0
    };
    assert_eq!(end(CARTS, &["--at", "99ms"]), 30_000);
    assert_eq!(end(CARTS, &["--at=1h"]), end(CARTS, &[]));
    let link = quorumscope(&["link", CARTS, "--at", "99ms"], "").output;
    assert_eq!(end(link.trim_end(), &[]), 30_000);
    assert_eq!(end(link.trim_end(), &["--at", "150ms"]), 130_000);
}

#[test]
fn the_text_log_starts_each_line_with_its_time() {
    let log = export(CARTS, "log.txt", &[]);
    let seconds = |line: &str| line.split_once(" s  ")?.0.parse::<f64>().ok();
    let times: Vec<f64> = log.lines().map(|line| seconds(line).expect(line)).collect();
    assert!(times.is_sorted() && times.contains(&0.03) && times.contains(&0.43), "{log}");
    assert_eq!(export_file("log.txt", "-o", &[]), log.as_bytes());
}
