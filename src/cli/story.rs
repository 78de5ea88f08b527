//! `quorumscope story`: prints a scenario as a story's text.

use super::CommandOutput;
use super::source::{LoadError, PlayedSource, Source};
use crate::limits::PLAYED_BYTES_MAX;
use crate::notation::{self, Ending};
use crate::text::program::{self, story as words};

pub(super) fn story(file: &str) -> CommandOutput {
    printed(file).unwrap_or_else(CommandOutput::from)
}

fn printed(file: &str) -> Result<CommandOutput, LoadError> {
    let source = Source::read(file)?;
    source.warn(&source.teacher_faults(false));
    let PlayedSource { name, is_lesson, scenario, played, .. } = source.play(PLAYED_BYTES_MAX)?;
    let scenario = notation::migrated_scenario(scenario);
    let story = scenario.story_of(&played.history);
    let printed = notation::print(&scenario, &played.history, &story, Ending::AsPlayed);
    let expectations = played.checked.iter().filter(|it| it.expected.is_some()).count();
    let mut warnings = Vec::new();
    if !scenario.about().is_empty() {
        warnings.push(words::omits(words::DESCRIPTION));
    }
    if expectations > 0 {
        warnings.push(words::omits(&words::expectations(expectations)));
    }
    if is_lesson {
        warnings.push(words::omits(words::LESSON));
    }
    if scenario.setup().network.is_none() {
        warnings.push(words::omits(words::MANUAL_DELIVERY));
    }
    if !printed.omitted.is_empty() {
        warnings.push(words::omits(&words::steps(&printed.omitted)));
    }
    if !printed.is_faithful {
        warnings.push(words::PLAYS_DIFFERENTLY.to_owned());
    }
    let diagnostics =
        warnings.iter().map(|it| format!("{name}: {}\n", program::warning(it))).collect();
    Ok(CommandOutput { output: printed.text, diagnostics, code: 0 })
}
