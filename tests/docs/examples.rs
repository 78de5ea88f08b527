//! Runs the code blocks in the docs.

use crate::commands::quorumscope;
use crate::pages::{Block, check, sources};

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
        // Shell blocks are checked in `commands`.
        "sh" | "text" => Ok(()),
        _ => Err(format!("can't check a block with the language {language:?}")),
    }
}
