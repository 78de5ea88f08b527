//! `quorumscope story`: prints a scenario as a story's text.

use super::CommandOutput;
use super::source::{LoadError, Source};
use crate::app::FileKind;
use crate::notation::{self, Ending};
use crate::scenario;
use crate::text::program::{self, story as words};

pub(super) fn story(file: &str) -> CommandOutput {
    printed(file).unwrap_or_else(CommandOutput::from)
}

fn printed(file: &str) -> Result<CommandOutput, LoadError> {
    let source = Source::read(file)?;
    let scenario = source.scenario()?;
    source.warn(&source.teacher_faults(false));
    let played = scenario::play(&scenario);
    let story = scenario.story_of(&played.history);
    let printed = notation::print(&scenario, &played.history, &story, Ending::AsPlayed);
    let expectations = played.checked.iter().filter(|it| it.expected.is_some()).count();
    let omitted = [
        (!scenario.about().is_empty()).then(|| words::DESCRIPTION.to_owned()),
        (expectations > 0).then(|| words::expectations(expectations)),
        (FileKind::of(&source.text) == FileKind::Lesson).then(|| words::LESSON.to_owned()),
        scenario.setup().network.is_none().then(|| words::MANUAL_DELIVERY.to_owned()),
        (!printed.omitted.is_empty()).then(|| words::steps(&printed.omitted)),
    ];
    let warnings = omitted.into_iter().flatten().map(|it| words::omits(&it));
    let warnings =
        warnings.chain((!printed.is_faithful).then(|| words::PLAYS_DIFFERENTLY.to_owned()));
    let diagnostics =
        warnings.map(|it| format!("{}: {}\n", source.name, program::warning(&it))).collect();
    Ok(CommandOutput { output: printed.text, diagnostics, code: 0 })
}
