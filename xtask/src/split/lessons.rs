//! Makes a small stand-in for the second part for each lesson, with only the code of its first step.

use super::{Splitter, page};
use crate::{hashed, workspace};
use anyhow::{Context, Result};
use std::fs;
use wasm_encoder::{CodeSection, Module, RawSection};
use wasmparser::{Parser, Payload};

/// The filename prefix of a lesson's part.
pub const LESSON_PART: &str = "lesson-part";

/// A function body without locals that traps: `unreachable`, `end`.
const TRAP: [u8; 3] = [0x00, 0x00, 0x0b];

/// Inlining a trap also removes the branch that leads to it. `-Os` would gain little more, and take five times
/// as long.
const PASSES: [&str; 7] = [
    "--duplicate-function-elimination",
    "--remove-unused-module-elements",
    "--one-caller-inline-max-function-size=0",
    "--inlining",
    "--dce",
    "-O1",
    "--duplicate-function-elimination",
];

impl Splitter {
    /// Writes each lesson's part to `dist/`, and returns the data blocks that name them and hold their cards.
    pub(super) fn lesson_parts(&self, whole_second: &[u8]) -> Result<String> {
        let mut blocks = String::new();
        for file in page::names(&self.folder, ".calls")? {
            let name = file.trim_end_matches(".calls");
            let (calls, part) = (fs::read(self.folder.join(&file))?, format!("{name}.wasm"));
            fs::write(self.folder.join(&part), with_only(whole_second, &calls)?)?;
            let words = [&PASSES[..], &[&part, "-o", &part]].concat();
            self.binaryen.run("wasm-opt", &self.folder, &words)?;
            let (stem, wasm) = (format!("{LESSON_PART}-{name}"), fs::read(self.folder.join(part))?);
            let part = hashed::write(&workspace::dist(), &stem, ".wasm", &wasm)?;
            let card = fs::read_to_string(self.folder.join(format!("{name}.card")))?;
            blocks += &format!(
                "<script type=\"text/html\" data-lesson=\"{name}\" data-part=\"{part}\">{card}</script>\n"
            );
        }
        Ok(blocks)
    }
}

/// Returns the module with a trap in place of each function whose byte in `calls` is zero or missing.
fn with_only(wasm: &[u8], calls: &[u8]) -> Result<Vec<u8>> {
    let (mut module, mut code, mut count) = (Module::new(), CodeSection::new(), 0);
    for payload in Parser::new(0).parse_all(wasm) {
        match payload.ok().context("the second part isn't valid")? {
            Payload::CodeSectionStart { count: functions, .. } => count = functions,
            Payload::CodeSectionEntry(body) => {
                let is_called = calls.get(usize::try_from(code.len())?).is_some_and(|it| *it != 0);
                code.raw(if is_called { body.as_bytes() } else { &TRAP });
                if code.len() == count {
                    module.section(&code);
                }
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    module.section(&RawSection { id, data: &wasm[range] });
                }
            }
        }
    }
    Ok(module.finish())
}

#[cfg(test)]
mod tests {
    use super::{CodeSection, Module, TRAP, with_only};
    use wasm_encoder::{FunctionSection, TypeSection};

    fn module_of(bodies: &[&[u8]]) -> Vec<u8> {
        let (mut types, mut functions) = (TypeSection::new(), FunctionSection::new());
        let (mut code, mut module) = (CodeSection::new(), Module::new());
        types.ty().function([], []);
        for body in bodies {
            functions.function(0);
            code.raw(body);
        }
        module.section(&types).section(&functions).section(&code);
        module.finish()
    }

    #[test]
    fn only_the_called_functions_keep_their_bodies() {
        let nop: &[u8] = &[0x00, 0x01, 0x0b];
        let pruned = with_only(&module_of(&[nop; 3]), &[0, 1]).expect("a valid module");
        assert_eq!(pruned, module_of(&[&TRAP, nop, &TRAP]));
    }
}
