//! Tests `quorumscope marks` on released receipts, and on files as people hand them in.

use crate::packed::{pack, unpack};
use crate::quorumscope;
use rawzip::ZipArchiveWriter;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::PathBuf;

pub type Row = BTreeMap<String, String>;

/// Runs `quorumscope marks` on a folder with these files. Returns the graded rows, keyed by each file's path in the folder.
pub fn marks(folder: &str, files: &[(&str, Vec<u8>)], options: &[&str]) -> BTreeMap<String, Row> {
    let root = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(folder);
    let _ = fs::remove_dir_all(&root);
    for (name, bytes) in files {
        let path = root.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
        fs::write(path, bytes).expect("a writable file");
    }
    let ended = quorumscope(&[&["marks", &*root.to_string_lossy()], options].concat());
    let mut table = csv::Reader::from_reader(ended.output.as_bytes());
    let names: Vec<&str> = table.headers().expect("a header").iter().collect();
    let names = names.strip_suffix(&["id", "listed_name"]).unwrap_or(&names);
    assert!(
        names.starts_with(&["student", "file"]) && names.ends_with(&["total", "out_of", "note"])
    );
    let rows = table.deserialize::<Row>().map(|row| row.expect("a row"));
    let rows =
        BTreeMap::from_iter(rows.map(|row| (row["file"][folder.len() + 1..].to_owned(), row)));
    let has_marks = rows.values().any(|row| !row["total"].is_empty());
    assert_eq!(ended.code, if has_marks { 0 } else { 2 }, "{}", ended.complaints);
    rows
}

/// Returns a row's total and maximum, and whether it has a note.
pub fn score(row: &Row) -> (&str, &str, bool) {
    (&row["total"], &row["out_of"], !row["note"].is_empty())
}

fn released() -> Vec<Value> {
    let read = |release| {
        let path = format!("{}/tests/released/{release}/receipts.json", env!("CARGO_MANIFEST_DIR"));
        serde_json::from_slice::<Vec<Value>>(&fs::read(path).expect("a file")).expect("JSON")
    };
    ["0.1.0", "0.2.0"].into_iter().flat_map(read).collect()
}

/// Returns the JSON of a learner's answers to `lesson`, as an earlier release encoded them.
pub fn receipt(lesson: &str) -> Value {
    let found = released().into_iter().find(|it| it["lesson"] == lesson).expect("a receipt");
    let code = found["link"].as_str().and_then(|it| it.strip_prefix("receipt=")).expect("a link");
    serde_json::from_str(&unpack(code)).expect("JSON")
}

pub fn address(name: &str, json: &Value) -> String {
    format!("https://example.org/#{name}={}", pack(&json.to_string()))
}

fn assignment(title: &str) -> Value {
    json!({"title": title, "lessons": [{"key": "quorum"}], "practice": {"quorum": 2}})
}

/// Returns the link of a hand-in that scores 4 of 7: three right answers of four, a solved puzzle and no practice.
pub fn hand_in(title: &str, student: &str) -> String {
    let done = receipt("quorum");
    let lesson =
        json!({"edition": 1, "answers": done["answers"], "puzzle": {"moves": done["solution"]}});
    let work = json!({"student": student, "lessons": {"quorum": lesson}});
    address("handin", &json!({"assignment": assignment(title), "work": work}))
}

pub fn zip(files: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    for (name, content) in files {
        let (mut entry, config) = archive.new_file(*name).start().expect("an entry");
        let mut writer = config.wrap(&mut entry);
        writer.write_all(content).expect("memory");
        let (_, descriptor) = writer.finish().expect("memory");
        entry.finish(descriptor).expect("memory");
    }
    archive.finish().expect("memory");
    bytes
}

#[test]
fn released_receipts_keep_their_marks_and_retired_questions_do_not_count() {
    let mut released = released();
    released.retain(|it| it["lesson"] != "a custom copy of ring");
    let text = |it: &'_ Value, field: &str| it[field].as_str().expect("a text").to_owned();
    let names: Vec<String> = released.iter().map(|it| text(it, "lesson") + ".txt").collect();
    let files = names.iter().zip(&released).map(|(name, it)| (&**name, text(it, "link").into()));
    let rows = marks("released", &files.collect::<Vec<_>>(), &[]);
    for (name, recorded) in names.iter().zip(&released) {
        let (lesson, shows) = (text(recorded, "lesson"), &recorded["shows"]);
        let mut results = shows["right"].as_array().expect("a list").clone();
        results.extend(shows["solved"].as_bool().map(Value::from));
        // The first question of `regions` has changed since.
        let is_retired = lesson == "regions";
        let results = &results[usize::from(is_retired)..];
        let total = results.iter().filter(|it| **it == true).count().to_string();
        let row = &rows[name];
        assert_eq!(score(row), (&*total, &*results.len().to_string(), is_retired), "{name}");
        assert_eq!((&row["student"], &row[&lesson]), (&lesson, &total));
    }
}

#[test]
fn a_retired_puzzle_counts_in_neither_total() {
    let mut old = receipt("vector-clocks");
    old["edition"] = json!(0);
    let rows = marks("retired", &[("old.txt", address("receipt", &old).into())], &[]);
    assert_eq!(score(&rows["old.txt"]), ("3", "5", true));
}

#[test]
fn a_solution_on_an_altered_cluster_and_an_edited_score_earn_nothing() {
    let honest = receipt("quorum");
    let mut run: Value =
        serde_json::from_str(honest["solution"].as_str().expect("a run")).expect("JSON");
    // The puzzle asks for this quorum. Here the cluster starts with it, and the one move changes something else.
    run["cluster"]["quorum"] = json!({"n": 4, "r": 3, "w": 2});
    run["script"] = json!([{"set": {"hinted_handoff": false}}]);
    let altered = json!({"lesson": "quorum", "edition": 1, "solution": run.to_string()});
    let boasted = json!({"lesson": "quorum", "edition": 1, "total": 5, "is_solved": true});
    let files = [("honest", &honest), ("altered", &altered), ("boasted", &boasted)];
    let rows =
        marks("altered", &files.map(|(name, it)| (name, address("receipt", it).into())), &[]);
    let totals = files.map(|(name, _)| score(&rows[name]));
    assert_eq!(totals, [("4", "5", false), ("0", "5", false), ("0", "5", false)]);
}

#[test]
fn a_receipt_with_its_own_lesson_counts_only_against_the_teachers_copy() {
    let honest = receipt("a custom copy of ring");
    let text = honest["text"].as_str().expect("a lesson");
    let mut lesson: Value = serde_json::from_str(text).expect("JSON");
    lesson["lesson"]["puzzle"]["moves"] = json!(9);
    let mut altered = honest.clone();
    altered["text"] = json!(lesson.to_string());
    let files = [("honest", &honest), ("altered", &altered)];
    let files = files.map(|(name, it)| (name, address("receipt", it).into()));
    let copy = crate::written("teachers-copy.json", text);
    let rows = marks("own", &files, &["--assignment", &copy.to_string_lossy()]);
    assert_eq!(score(&rows["honest"]), ("4", "5", false));
    assert_eq!(score(&rows["altered"]), ("", "", true));
    assert!(marks("own", &files, &[]).values().all(|row| score(row) == ("", "", true)));
}

#[test]
fn files_are_read_as_people_hand_them_in() {
    let link = |student| hand_in("Week 3", student);
    let utf16 = |student, bytes: fn(u16) -> [u8; 2]| {
        format!("\u{feff}Voilà:\r\n{}\r\n", link(student)).encode_utf16().flat_map(bytes).collect()
    };
    let wrapped = link("mail").as_bytes().chunks(70).collect::<Vec<_>>().join(&b"\r\n> "[..]);
    let html = format!("<p>Here: <a href=\"{0}\">{0}</a>.</p>", link("html"));
    let word = zip(&[("word/document.xml", format!("<w:t>{}</w:t>", link("word")).into())]);
    let lms =
        [("Zoë Ünal_7/a.txt", link("Zoë").into()), ("b.zip", zip(&[("c", link("c").into())]))];
    let files = [
        ("prose.txt", format!("Hello, see ({}). Thanks!", link("prose")).into()),
        ("little.txt", utf16("little", u16::to_le_bytes)),
        ("sub/folder/big.txt", utf16("big", u16::to_be_bytes)),
        ("mail.eml", wrapped),
        ("page.html", html.into()),
        ("word.docx", word),
        ("lms.zip", zip(&lms)),
    ];
    let rows = marks("forms", &files, &[]);
    assert_eq!(rows.len(), 8);
    assert!(rows.values().all(|row| score(row) == ("4", "7", false)), "{rows:#?}");
    assert_eq!(rows["lms.zip/Zoë Ünal_7/a.txt"]["student"], "Zoë");
}

#[test]
fn every_file_gets_a_row_and_a_bad_one_a_note() {
    let good = hand_in("Week 3", "Ann");
    let files = [
        ("a.txt", good.clone().into()),
        ("again.txt", hand_in("Week 3", " ann").into()),
        ("other.txt", hand_in("Week 4", "Bo").into()),
        ("cut.txt", good[..good.len() / 2].into()),
        ("empty.txt", Vec::new()),
        ("photo.png", b"\x89PNG\r\n\x1a\n\0\xff".into()),
        ("broken.zip", zip(&[("a", good.into())])[..60].into()),
        ("set.txt", address("assignment", &assignment("Week 3")).into()),
    ];
    let mut rows = marks("notes", &files, &[]);
    assert_eq!(rows.remove("a.txt").as_ref().map(score), Some(("4", "7", false)));
    assert_eq!(rows.remove("again.txt").as_ref().map(score), Some(("4", "7", true)));
    assert!(rows.len() == 6 && rows.values().all(|row| score(row) == ("", "", true)), "{rows:#?}");

    let rows =
        marks("notes", &files, &["--assignment", &address("assignment", &assignment("Week 4"))]);
    assert_eq!(
        (score(&rows["other.txt"]), score(&rows["a.txt"])),
        (("4", "7", false), ("", "", true))
    );
}

#[test]
fn names_stay_text_in_a_spreadsheet() {
    let files = [
        ("a", hand_in("", "=1+1").into()),
        ("b", hand_in("", "O\"Neil, <b>\n@x;-2").into()),
        ("@SUM(1).txt", address("receipt", &receipt("quorum")).into()),
    ];
    let rows = marks("formulas", &files, &[]);
    assert_eq!((&*rows["a"]["student"], &*rows["@SUM(1).txt"]["student"]), ("'=1+1", "'@SUM(1)"));
    let odd = &rows["b"]["student"];
    assert!(odd.starts_with("O\"Neil, <b>") && odd.ends_with(";'-2"), "{odd}");
}

#[test]
fn an_archive_past_the_limit_is_refused_by_the_size_that_it_states() {
    let mut large = zip(&[("a.txt", hand_in("", "Ann").into())]);
    // The unpacked size stands 24 bytes into the file's record in the central directory.
    let at = large.windows(4).position(|it| it == b"PK\x01\x02").expect("a directory") + 24;
    large[at..at + 4].copy_from_slice(&100_000_001_u32.to_le_bytes());
    let many = zip(&vec![("a", Vec::new()); 10_001]);
    let rows = marks("limits", &[("large.zip", large), ("many.zip", many)], &[]);
    assert_eq!(rows.len(), 2);
    assert!(rows.values().all(|row| row["note"].contains("100 MB") && row["total"].is_empty()));
}

#[test]
fn the_manuals_homework_is_an_assignment() {
    let rows =
        marks("manual", &[("a", Vec::new())], &["--assignment", "docs/using/class-plans.md"]);
    assert!(
        ["ring", "quorum", "practice-partition"].iter().all(|part| rows["a"].contains_key(*part))
    );
}

#[test]
fn a_wrong_path_or_assignment_is_refused() {
    for (arguments, named) in [
        (&["marks", "missing"][..], "missing"),
        (&["marks", "runs", "--assignment", "#assignment=AAAA"], "--assignment"),
        (&["marks", "runs", "--assignment", "#lesson=qourum"], "quorum"),
    ] {
        let ended = quorumscope(arguments);
        assert_eq!((ended.code, &*ended.output), (2, ""), "{arguments:?}");
        assert!(ended.complaints.contains(named), "{}", ended.complaints);
    }
}
