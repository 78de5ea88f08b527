//! Variants of a file that people, editors and chat tools produce. Each gives the same run, and errors point
//! to the right place in the original text. `docs/reference/scenarios.md` lists the variants.

use crate::app::{FileMsg, Model, Tone, update};
use crate::effort;
use crate::lesson;
use crate::load::FileKind;
use crate::scenario::{self, ProblemKind};
use crate::tests::it::composed;
use crate::tests::it::file_tokens::{self as tokens, Token};
use crate::tests::it::schema::Checked;
use crate::tests::snapshot;
use serde_json::Value;

const FILES: [(&str, &str); 5] = [
    ("two carts", include_str!("../scenarios/two-carts-one-key.json")),
    ("cassandra", include_str!("../scenarios/cassandra-built-by-hand.json")),
    ("a network", include_str!("../scenarios/a-network-that-gets-worse-while-it-runs.json")),
    ("quorum", include_str!("../../lessons/quorum.json")),
    ("siblings", include_str!("../../lessons/siblings.json")),
];

/// A variant's name and the function that writes it from tokens.
type Form = (&'static str, fn(&[Token]) -> String);

const FORMS: &[Form] = &[
    ("line comments", |all| tokens::joined(all, |token| token.behind(",", ", // and so on\n"))),
    ("block comments", |all| tokens::joined(all, |token| format!("/* , \" */{} ", token.text))),
    ("comments of the shell", |all| {
        format!("# by hand: {{\n{}", tokens::joined(all, |token| token.behind(",", ",\n # more\n")))
    }),
    ("commas too many", tokens::with_commas),
    ("commas too few", tokens::without_commas),
    ("a comma behind everything", |all| format!("{},\n", tokens::plain(all))),
    ("single quotes", |all| tokens::joined(all, |token| token.quoted('\'', '\''))),
    ("quotes of a word processor", |all| {
        tokens::joined(all, |token| token.quoted('\u{201c}', '\u{201d}'))
    }),
    ("German quotes", |all| tokens::joined(all, |token| token.quoted('\u{201e}', '\u{201c}'))),
    ("names without quotes", |all| tokens::joined(all, |token| token.bare(true))),
    ("words without quotes", |all| tokens::joined(all, |token| token.bare(false))),
    ("numbers in quotes", |all| tokens::joined(all, |token| token.number(|n| format!("\"{n}\"")))),
    ("numbers with a point", |all| tokens::joined(all, |token| token.number(|n| format!("{n}.0")))),
    ("a blank before a unit", |all| tokens::joined(all, |token| token.duration(" "))),
    ("units in capitals", |all| tokens::joined(all, Token::loud_duration)),
    ("words in capitals", |all| tokens::joined(all, |token| token.word(str::to_uppercase))),
    ("blanks around words", |all| {
        tokens::joined(all, |token| token.word(|word| format!(" {word} ")))
    }),
    ("names in camel case", |all| tokens::joined(all, Token::camel_case)),
    ("no-break spaces", |all| tokens::joined(all, |token| format!("{}\u{a0}", token.text))),
    ("letters of no width", |all| tokens::joined(all, |token| format!("\u{200b}{}", token.text))),
    ("full-width punctuation", |all| tokens::joined(all, Token::full_width)),
    ("line ends of Windows", |all| tokens::plain(all).replace('\n', "\r\n")),
    ("line ends of an old Mac", |all| tokens::plain(all).replace('\n', "\r")),
    ("a block of Markdown", |all| format!("```json\n{}\n```\n", tokens::plain(all))),
    ("an answer of a chat", |all| {
        format!("Here you are:\n\n```json\n{}\n```\n\nAnything else?", tokens::plain(all))
    }),
];

/// An encoding's name and its encoder.
type Encoding = (&'static str, fn(&str) -> Vec<u8>);

const ENCODINGS: &[Encoding] = &[
    ("UTF-8", |text| text.into()),
    ("UTF-8 with a mark", |text| format!("\u{feff}{text}").into()),
    ("UTF-16 with a mark", |text| units(&format!("\u{feff}{text}"), u16::to_le_bytes)),
    ("UTF-16 of another order", |text| units(&format!("\u{feff}{text}"), u16::to_be_bytes)),
];

fn units(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

/// Runs a scenario and returns its report.
fn report(text: &str) -> Value {
    let scenario = scenario::parse(text).unwrap_or_else(|problem| panic!("{problem}\n{text}"));
    serde_json::to_value(scenario::report(&scenario::play(&scenario))).expect("JSON")
}

/// Asserts that both the text and its normalized JSON, which links carry, give the expected report.
fn is_the_same(what: &str, text: &str, expected: &Value, schema: &Checked) {
    assert_eq!(report(text), *expected, "{what}");
    let json = scenario::as_json(text).expect("JSON");
    let value: Value = serde_json::from_str(&json).expect("JSON");
    assert_eq!(schema.fault_of(&value), None, "{what}");
    assert_eq!(report(&json), *expected, "{what}: {json}");
    if FileKind::of(text) == FileKind::Lesson {
        assert_eq!(scenario::check(text), [], "{what}");
        let parts = |text: &str| format!("{:?}", lesson::parse(text).expect("a lesson").steps());
        assert_eq!(parts(text), parts(&json), "{what}");
    }
}

#[test]
fn every_form_of_a_file_is_the_same_run() {
    let schema = Checked::new();
    for (file, text) in effort::thinned(FILES, 8) {
        let all = tokens::of(text);
        let expected = report(text);
        assert_eq!(scenario::as_json(text).as_deref(), Ok(text), "JSON stays as it is");
        for (form, write) in FORMS {
            let written = write(&all);
            assert_ne!(written, text, "{file}, {form}");
            is_the_same(&format!("{file}, {form}"), &written, &expected, &schema);
        }
    }
}

#[test]
fn every_encoding_is_the_same_text() {
    for (file, text) in FILES {
        let text = text.replacen("\"title\": \"", "\"title\": \"Zoë 👩 ", 1);
        for (encoding, encode) in ENCODINGS {
            assert_eq!(
                scenario::text_of(&encode(&text)).as_deref(),
                Ok(&*text),
                "{file}, {encoding}"
            );
            let mut model = Model::new();
            update(&mut model, FileMsg::OpenFile(encode(&text)));
            let errors = model.notices().iter().filter(|notice| notice.tone == Tone::Error);
            assert_eq!(errors.count(), 0, "{file}, {encoding}");
        }
    }
}

#[test]
fn errors_are_located_correctly_in_every_form() {
    for (file, text) in effort::thinned(FILES, 8) {
        // Put an unknown field after multibyte characters.
        let mistaken = text.replacen("\"title\": \"", "\"title\": \"Zoë 👩 ", 1);
        let all = tokens::of(&mistaken.replacen("\"clients\"", "\"clientele\"", 1));
        for (form, write) in FORMS {
            let written = write(&all);
            let place = tokens::place_of(&written, "clientele");
            for (encoding, encode) in ENCODINGS {
                let bytes = encode(&written);
                let read = scenario::text_of(&bytes).expect("a text");
                let problem = scenario::parse(&read).expect_err("a mistake");
                let found = (problem.kind(), problem.line(), problem.column());
                let expected = (ProblemKind::Error, place.0, place.1);
                assert_eq!(found, expected, "{file}, {form}, {encoding}: {problem}\n{written}");
            }
        }
    }
}

#[test]
fn names_match_with_decomposed_accents() {
    composed::assert_composed();
    for (file, text) in FILES {
        let tree: Value = serde_json::from_str(text).expect("JSON");
        let client = tree["clients"][0].as_str().expect("a client");
        let text = text.replace(&format!("\"{client}\""), "\"Zoë\"");
        let text = text.replace("\"cart\"", "\"Käse\"").replace("\"x\"", "\"Käse\"");
        let expected = report(&text);
        let mut parts = text.split("\"Zoë\"").enumerate().map(|(at, part)| match at % 2 {
            0 => part.to_owned(),
            _ => format!("\"Zoe\u{308}\"{part}"),
        });
        // Change only every other occurrence.
        let mut mixed = parts.next().expect("a part");
        for (at, part) in parts.enumerate() {
            mixed += if at % 2 == 0 { "" } else { "\"Zoë\"" };
            mixed += &part;
        }
        let mixed = mixed.replacen("\"Käse\"", "\"Ka\u{308}se\"", 1);
        assert_ne!(mixed, text, "{file}");
        assert_eq!(report(&mixed), expected, "{file}");
    }
    let titled = r#"{"version": 1, "title": "Zoe\u0308"}"#;
    assert_eq!(scenario::parse(titled).expect("a scenario").title(), "Zoë");
}

/// Test cases with ambiguous or invalid input. Each has the file's bytes, the error's line and column, and a label for the
/// mistake.
const REFUSED: &[(&[u8], usize, usize, &str)] = &[
    (b"{\"version\": 1,\n \"title\": \"Caf\xE9\"}", 2, 15, "Latin-1"),
    (b"{\"version\": 1, \"cluster\": {\"nodes\": 6.5}}", 1, 37, "a fraction"),
    (b"{\"version\": 1, \"cluster\": {\"virtual_nodes\": 1.000}}", 1, 45, "thousands"),
    (b"{\"version\": 1, \"cluster\": {\"virtual_nodes\": \"6,5\"}}", 1, 45, "a decimal comma"),
    (b"{\"version\": 1, \"cluster\": {\"suspicion\": \"1,5s\"}}", 1, 41, "a comma in a time"),
    (b"{\"version\": 1, \"cluster\": {\"suspicion\": \"1.500s\"}}", 1, 41, "thousands in a time"),
    (b"{\"version\": 1, \"cluster\": {\"suspicion\": 5}}", 1, 41, "no unit"),
    (b"{\"version\": 1, \"network\": {\"loss\": 1}}", 1, 36, "a bare share"),
    (b"{\"version\": 1,\n \"seed\": 1,\n \"seed\": 2}", 3, 2, "a field twice"),
    (b"{\"version\": 1,\n \"seed\": 1,\n \"Seed\": 2}", 1, 1, "two spellings"),
    (b"{'version': 1, 'title': 'It's so'}", 1, 25, "an apostrophe"),
    (b"{version: 1, title: Two carts}", 1, 25, "no quotes"),
    (b"{\"version\": 1, \"seed\": 6,5}", 1, 26, "a comma in a number"),
    (b"{\"version\": 1, \"clients\": [\"A\" \"B\"]}", 1, 32, "no comma"),
    (b"{\"version\": 1, \"clients\": \"Alice, Bob\"}", 1, 27, "a list in a text"),
    (b"{\"version\": 1, /* so", 1, 16, "an open comment"),
    (b"{\"version\": 1, \"cluster\": {", 1, 28, "an open object"),
    (b"Dear all,\nhere are the notes.", 1, 1, "a letter"),
    (b"PK\x03\x04\x14\0", 1, 6, "ZIP"),
    (b"```\n{\"version\": 1}\n```\n```\n{\"version\": 1}\n```", 5, 1, "two blocks"),
];

#[test]
fn ambiguous_input_is_rejected_with_a_reason() {
    for (bytes, line, column, cause) in REFUSED {
        let read = scenario::text_of(bytes).and_then(|text| scenario::parse(&text).map(drop));
        let problem = read.expect_err(cause);
        assert_eq!((problem.line(), problem.column()), (*line, *column), "{problem}");
        snapshot::sentence(&format!("file-forms: {cause}"), problem.sentence(), &[]);
    }
}

#[test]
fn other_file_types_are_identified() {
    for (bytes, what) in [
        (&b"Dear all,\nhere are the notes."[..], "a letter"),
        (b"\x89PNG\r\n", "a picture"),
        (b"", "an empty file"),
        (b"at=5", "a file with half a link"),
    ] {
        let mut model = Model::new();
        update(&mut model, FileMsg::OpenFile(bytes.to_vec()));
        let notices: Vec<&str> = model.notices().iter().map(|notice| &*notice.text).collect();
        assert_eq!(notices.len(), 1, "{notices:?}");
        assert_eq!(model.notices()[0].tone, Tone::Error, "{what}");
        snapshot::sentence(&format!("notices: opening {what}"), notices[0], &[]);
    }
}
