//! Runs the code blocks in the docs and checks inline examples.

use crate::commands::quorumscope;
use crate::pages::{Block, check, exists, sources};
use quorumscope::app::{FileMsg, Model, update};
use quorumscope::link::{self, Opens};
use quorumscope::scenario::format::{Clock, Latency, Mistake, Prediction, Step, Value};
use serde::de::DeserializeOwned;

#[test]
fn code_blocks_run() {
    let failing = r#"{"version": 1, "script": [{"expect": {"members": ["A"]}}]}"#;
    let failing = format!("```json\n{failing}\n```");
    check(&[&failing, "```rust\nno_such_call();\n```", "```\nno language\n```"], |page| {
        page.blocks.iter().filter_map(|block| run(block).err()).collect()
    });
}

fn run(Block { language, code }: &Block) -> Result<(), String> {
    match language.as_str() {
        "json" => {
            let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/docs-example.json");
            std::fs::write(file, code).unwrap();
            quorumscope(&["check", "--strict", file])?;
            quorumscope(&["run", file])
        }
        // These snippets can't run alone, so they must be quoted from tests that do.
        "rust" | "js" => {
            let tests = sources("tests/");
            let missing = code.lines().find(|line| !tests.contains(line.trim()));
            missing.map_or(Ok(()), |line| Err(format!("no test contains {line}")))
        }
        // Shell blocks are checked in `commands`, and public paths in `xtask/src/api/paths.rs`.
        "sh" | "text" | "rust public-paths" => Ok(()),
        _ => Err(format!("can't check a block with the language {language:?}")),
    }
}

#[test]
fn inline_json_objects_parse() {
    check(&[r#"`{"uniform": 3, "of": []}`"#], |page| {
        let spans = page.spans.iter().map(|span| &span.code);
        let objects = spans.filter(|code| code.starts_with("{\"") && !code.contains("..."));
        objects.filter(|code| !is_scenario_part(code)).cloned().collect()
    });
}

fn is_scenario_part(json: &str) -> bool {
    fn is<T: DeserializeOwned>(json: &str) -> bool {
        serde_json::from_str::<T>(json).is_ok()
    }
    [is::<Step>, is::<Prediction>, is::<Latency>, is::<Value>, is::<Clock>, is::<Mistake>]
        .iter()
        .any(|is| is(json))
}

#[test]
fn example_links_open() {
    check(&["`#example=missing`", "`#workbench&theme=missing`", "`#nodes=2&r=9`"], |page| {
        let spans = page.spans.iter().map(|span| &span.code);
        let links = spans.filter(|code| {
            code.starts_with('#') && (link::starts_with_part(code) || code.contains('='))
        });
        links.filter(|code| !opens(code)).cloned().collect()
    });
}

fn opens(fragment: &str) -> bool {
    let Ok(link) = link::read(fragment) else {
        // The application reads links with settings.
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(fragment.to_owned()));
        return model.notices().is_empty();
    };
    link.left_out.is_empty()
        && match link.opens {
            Opens::Example(name) => exists(&format!("runs/{name}.json")),
            Opens::Lesson { name, .. } => exists(&format!("lessons/{name}.json")),
            _ => true,
        }
}
