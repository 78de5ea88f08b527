//! Enforces the layer table in ARCHITECTURE.md. A module may use only the layers above it, whether by import
//! or by full path.

use std::path::{Path, PathBuf};

/// The module that every layer may use.
const SHARED: &str = "checked";

/// Each top-level module, with the other modules that it may use.
const LAYERS: [(&str, &[&str]); 18] = [
    (SHARED, &[]),
    ("time", &[]),
    ("limits", &[]),
    ("stage_view", &[]),
    ("dynamo", &["time", "limits"]),
    ("link", &["time", "limits", "stage_view"]),
    ("sim", &["time", "limits", "dynamo"]),
    ("check", &["time", "limits", "dynamo", "sim"]),
    ("scenario", &["time", "limits", "stage_view", "dynamo", "sim", "check"]),
    ("lab", &["time", "limits", "dynamo", "sim", "check", "scenario"]),
    ("lesson", &["time", "limits", "stage_view", "dynamo", "sim", "check", "scenario"]),
    ("scene", &["time", "limits", "stage_view", "dynamo", "sim", "check"]),
    ("text", &["time", "limits", "dynamo", "sim", "check", "scene"]),
    ("projection", &["time", "limits", "dynamo", "sim", "check", "scene", "text"]),
    ("export", &["time", "dynamo", "sim", "scene", "text", "projection"]),
    (
        "app",
        &[
            "time",
            "limits",
            "link",
            "dynamo",
            "sim",
            "check",
            "scenario",
            "lesson",
            "scene",
            "text",
            "projection",
            "export",
        ],
    ),
    ("ui", &["time", "scene", "text", "export", "app"]),
    // The binary's entry point.
    ("main", &["cli", "scenario", "ui"]),
];

/// The crates and types that ARCHITECTURE.md forbids in each layer.
const NEVER: [(&str, &[&str]); 5] = [
    ("dynamo", &["f32", "f64", "HashMap", "HashSet", "Instant", "SystemTime"]),
    ("sim", &["f32", "f64", "HashMap", "HashSet", "Instant", "SystemTime"]),
    ("check", &["f32", "f64", "HashMap", "HashSet", "Instant", "SystemTime"]),
    ("lab", &["f32", "f64", "HashMap", "HashSet", "Instant", "SystemTime"]),
    ("app", &["yew", "web_sys"]),
];

/// The only exempt line. It keeps the released path `sim::pbs` working.
const RELEASED_PATH: &str = "pub use crate::lab::pbs;";

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("a folder of the sources");
    let mut files = Vec::new();
    for path in entries.map(|entry| entry.expect("a readable entry").path()) {
        if path.is_dir() {
            files.extend(rust_files(&path));
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            files.push(path);
        }
    }
    files
}

/// Splits source code into identifiers and paths, skipping comments and the test module.
fn words(text: &str) -> Vec<&str> {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    let is_between = |c: char| !(c.is_alphanumeric() || c == '_' || c == ':');
    lines.flat_map(|line| line.split(is_between)).collect()
}

/// Returns the layers that these paths refer to.
fn used<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let behind = |word: &&'a str| {
        let (_, path) = word.split_once("crate::").or_else(|| word.split_once("quorumscope::"))?;
        path.split(':').next().filter(|module| !module.is_empty())
    };
    words.iter().filter_map(behind).collect()
}

#[test]
fn every_module_uses_only_the_layers_above_it() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let (mut faults, mut seen) = (Vec::new(), 0);
    for file in rust_files(&source) {
        let within = file.strip_prefix(&source).expect("a file of the sources");
        let first = within.iter().next().expect("a name").to_string_lossy();
        let layer = first.trim_end_matches(".rs");
        if matches!(layer, "lib" | "cli") {
            continue;
        }
        let text = std::fs::read_to_string(&file).expect("a text").replace(RELEASED_PATH, "");
        let words = words(&text);
        let Some((_, may_use)) = LAYERS.iter().find(|(name, _)| *name == layer) else {
            faults.push(format!("{}: no layer of the table", within.display()));
            continue;
        };
        for module in used(&words) {
            seen += 1;
            if module != layer && module != SHARED && !may_use.contains(&module) {
                faults.push(format!("{}: {layer} uses {module}", within.display()));
            }
        }
        let never = NEVER.iter().find(|(name, _)| *name == layer);
        for name in never.map_or(&[][..], |(_, names)| names) {
            if words.iter().any(|word| word.split("::").any(|part| part == *name)) {
                faults.push(format!("{}: {layer} names {name}", within.display()));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(seen > 500, "only {seen} imports were found");
}

/// Branches for manual delivery add protocol code that automatic delivery never exercises.
#[test]
fn the_protocol_gains_no_branches_for_manual_delivery() {
    let files = rust_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/dynamo"));
    let texts = files.iter().map(|file| std::fs::read_to_string(file).expect("a text"));
    let branches: usize = texts.map(|text| text.matches(".manual").count()).sum();
    assert!(branches <= 21, "{branches} branches: handle the new case in sim/world/manual.rs");
}

#[test]
fn an_import_against_the_layers_is_seen() {
    let code = "use crate::sim::world::World;\n// use crate::app;\nlet x = crate::ui::page();";
    assert_eq!(used(&words(code)), ["sim", "ui"]);
    assert_eq!(used(&words("use quorumscope::{\n    scene,\n};")), Vec::<&str>::new());
    let with_tests = "fn a() {}\n#[cfg(test)]\nmod tests {\n    use crate::app;\n}";
    assert!(used(&words(with_tests)).is_empty());
}

#[test]
fn parts_of_the_model_do_not_depend_on_the_model() {
    let app = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/app");
    let others = [
        "drafts",
        "lessons/state",
        "lessons/open",
        "lessons/board",
        "lessons/receipt",
        "lessons/record",
    ];
    let others = others.map(|name| app.join(name).with_extension("rs"));
    for file in rust_files(&app.join("state")).into_iter().chain(others) {
        let text = std::fs::read_to_string(&file).expect("a text");
        let code = text.split("mod tests {").next().unwrap_or_default();
        assert!(!words(code).iter().any(|word| word.ends_with("Model")), "{}", file.display());
    }
}
