//! `quorumscope link`: prints a link that opens a file in the browser.

use super::CommandOutput;
use super::source::{LoadError, Source};
use crate::checked::ExpectOrDefault;
use crate::limits::RUN_BYTES_MAX;
use crate::link;
use crate::scenario::{self, json};
use crate::text::program;
use crate::time::SimTime;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::io::{IsTerminal, stderr};

/// Characters that a shell, chat app or mail client might interpret or treat as the end of the link.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~')
    .remove(b'/')
    .remove(b':')
    .remove(b',')
    .remove(b'=')
    .remove(b'&');

pub(super) fn link(
    file: &str,
    at: Option<SimTime>,
    base: Option<&str>,
    for_students: bool,
) -> CommandOutput {
    match written(file, at, base, for_students) {
        // The reminder is for a person. A script may take any output on standard error for a failure.
        Ok(said) if !stderr().is_terminal() => CommandOutput { diagnostics: String::new(), ..said },
        Ok(said) => said,
        Err(error) => error.into(),
    }
}

fn written(
    file: &str,
    at: Option<SimTime>,
    base: Option<&str>,
    for_students: bool,
) -> Result<CommandOutput, LoadError> {
    let source = Source::read_text(file)?;
    let name = source.name.clone();
    let (plain, has_notes) = if source.is_notes() || source.is_lecture() {
        let lecture = source.lecture()?;
        let lecture = if for_students { lecture.for_students() } else { lecture };
        (with_time(source.link_to(&lecture)?, at), lecture.has_speaker_notes())
    } else {
        to_run(source.one_run()?, at, for_students)?
    };
    let fragment = utf8_percent_encode(&plain, ENCODED);
    let output = match base {
        Some(base) => {
            let page = base.split('#').next().expect_or_default();
            format!("{page}#{fragment}\n")
        }
        None => format!("{fragment}\n"),
    };
    let mut diagnostics = String::new();
    if has_notes {
        diagnostics = format!("{name}: {}\n", program::warning(program::LINK_HAS_NOTES));
    }
    Ok(CommandOutput { output, diagnostics, ..CommandOutput::default() })
}

/// Returns the link to a run or a lesson, and whether it has speaker notes.
fn to_run(
    source: Source,
    at: Option<SimTime>,
    for_students: bool,
) -> Result<(String, bool), LoadError> {
    source.warn_of_story();
    let (mut json, is_story) = (source.json().into_owned(), source.story().is_some());
    // Use the page's memory limit so that the fingerprints match.
    let history = source.play(RUN_BYTES_MAX)?.played.history;
    let fingerprint = history.fingerprint();
    let mut has_notes = false;
    if let Some(file) = scenario::fields_of(&json) {
        if for_students {
            json = json::or_panic(json::compact(&file.for_students()));
        } else {
            has_notes = file.has_speaker_notes();
        }
    }
    // A story is a picture of its end.
    let at = at.or(is_story.then(|| history.edge_world().now()));
    Ok((link::write(&without_spaces(&json), at, Some(fingerprint)), has_notes))
}

fn with_time(link: String, at: Option<SimTime>) -> String {
    match at {
        Some(at) => format!("{link}&at={}", at.as_us()),
        None => link,
    }
}

/// Removes whitespace outside of JSON strings.
fn without_spaces(json: &str) -> String {
    let (mut is_text, mut is_escaped) = (false, false);
    let is_kept = |letter: &char| {
        let is_kept = is_text || !letter.is_ascii_whitespace();
        if *letter == '"' && !is_escaped {
            is_text = !is_text;
        }
        is_escaped = *letter == '\\' && !is_escaped;
        is_kept
    };
    json.chars().filter(is_kept).collect()
}

#[cfg(test)]
mod tests {
    use super::{link, without_spaces, written};
    use crate::app::{FileMsg, Model, Request, update};
    use crate::effort;
    use crate::tests::scenarios::files;
    use percent_encoding::percent_decode_str;

    /// Opens a link in the page's model, without a browser.
    fn opened(link: &str) -> Model {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenText(link.to_owned()));
        assert!(model.notices().is_empty(), "{:?}: {link}", model.notices());
        model
    }

    #[test]
    fn the_page_opens_every_link_as_the_same_run_and_shares_it_again() {
        for path in effort::thinned(files(), 31) {
            let file = path.to_str().expect("a name in ASCII");
            let link = link(file, None, None, false).output;
            let plain = percent_decode_str(link.trim_end()).decode_utf8().expect("a text");
            // A fingerprint mismatch would show a notice.
            let mut model = opened(&plain);
            let Some(Request::CopyLink(shared)) = update(&mut model, FileMsg::Share).pop() else {
                panic!("{file}: no link")
            };
            let again = opened(&shared);
            assert_eq!(again.document().title(), model.document().title(), "{file}");
        }
    }

    #[test]
    fn a_link_with_speaker_notes_says_so() {
        for (file, has_notes) in [
            ("examples/week4.md", true),
            ("lessons/ring.json", true),
            ("tests/released/0.4.0/lecture/lecture.json", true),
            ("#story=Alice puts 1%0ASay: Look.%0ANote: Wait.", true),
            ("#story=Alice puts 1%0ASay: Look.", false),
        ] {
            for for_students in [false, true] {
                let said = written(file, None, None, for_students).ok().expect(file);
                assert_eq!(!said.diagnostics.is_empty(), has_notes && !for_students, "{file}");
            }
        }
    }

    #[test]
    fn strips_whitespace_outside_strings() {
        let json = "{\n  \"a b\" : [ 1, \"c \\\" d \\\\\" , \" e\" ]\t}\r\n";
        assert_eq!(without_spaces(json), r#"{"a b":[1,"c \" d \\"," e"]}"#);
    }
}
