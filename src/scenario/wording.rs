//! Turns serde errors into messages for file authors, without Rust type names.

mod not_simulated;
pub(super) mod other_systems;
mod place_of_field;

use super::duration::{
    DURATION, SHARE, SIGNED_DURATION, is_too_long, parse_us, suggest_duration, suggest_share,
};
use super::error::unknown;
use super::place::Segment;
use super::words::is_grouped;
use super::written::Reason;
use other_systems::{suggest_field, suggest_word};
use place_of_field::place_of_field;
use serde_json::{Map, Value};

/// The maximum number of characters quoted from a value.
const LETTERS_SHOWN: usize = 60;

/// An error message, plus the field name if the name itself is invalid.
pub(super) struct Wording {
    pub sentence: String,
    pub field: Option<String>,
}

/// The duration fields that real databases configure in seconds.
const IN_SECONDS: [&str; 2] = ["ttl", "tombstone_grace"];

/// Builds the error message for the raw JSON `written`, found at `path`.
pub(super) fn of(reason: Reason, written: &str, path: &[Segment]) -> Wording {
    let value = serde_json::from_str(written).unwrap_or(Value::Null);
    let about_value = |sentence| Wording { sentence, field: None };
    let field = path.iter().rev().find_map(|segment| match segment {
        Segment::Field(field) => Some(field.as_str()),
        Segment::Item(_) => None,
    });
    match reason {
        Reason::Expected(expected) => {
            if let Some(sentence) = not_simulated_value(&value, path) {
                return about_value(sentence);
            }
            let advice = advice(&expected, &value, written, field)
                .or_else(|| example(&expected, path))
                .map(|advice| format!("; {advice}"));
            let (expected, found) = (plain(&expected), shown(&value, written));
            let advice = advice.unwrap_or_default();
            about_value(format!("expected {expected}, found {found}{advice}"))
        }
        Reason::ExpectedOrNull(expected) => {
            let (expected, found) = (plain(&expected), shown(&value, written));
            about_value(format!("expected {expected}, found {found}; to set none, write null"))
        }
        Reason::UnknownField(name, known) => about_name(name, &value, &known),
        // In a single-field object, the unknown variant is the field's name.
        Reason::UnknownWord(name, known) if value.is_object() => about_name(name, &value, &known),
        Reason::UnknownWord(word, known) => about_value(unknown_word("word", &word, &known)),
        Reason::MissingField(name) => about_value(format!("the field \"{name}\" is missing")),
        Reason::Sentence(sentence) => about_value(sentence),
    }
}

/// Returns the error message for a value that uses an unsupported feature. The value is a keyword or a row's cell.
fn not_simulated_value(value: &Value, path: &[Segment]) -> Option<String> {
    match path {
        [.., Segment::Field(row), Segment::Field(_)] if row == "value" => {
            not_simulated::of_cell(value)
        }
        _ => not_simulated::of_word(value.as_str()?),
    }
}

/// Builds the message for an unknown field. `value` is the field's value, or the object that contains the field.
fn about_name(name: String, value: &Value, known: &[&str]) -> Wording {
    let value = value.get(&name).unwrap_or(value);
    if let Some(sentence) = not_simulated::of_field(&name, value, known) {
        return Wording { sentence, field: Some(name) };
    }
    let lower = name.to_lowercase();
    // Don't report a field as misplaced if only its capitalization is wrong.
    let is_at_home = known.contains(&&*lower);
    let place = if is_at_home { None } else { place_of_field(&lower, known) };
    let sentence = if let Some((place, around)) = place {
        let json = value.to_string();
        let json = if json.len() <= LETTERS_SHOWN { &json } else { "..." };
        let example = around.replace('_', &format!("\"{lower}\": {json}"));
        format!("\"{lower}\" belongs {place}, not here; write {example}")
    } else if let Some(meant) = suggest_field(&name, value.as_str(), known) {
        format!("unknown field \"{name}\"; use {meant}")
    } else {
        unknown("field", &name, known)
    };
    Wording { sentence, field: Some(name) }
}

/// Returns the message for an unknown keyword, translating other systems' terms if possible.
pub(super) fn unknown_word(what: &str, word: &str, known: &[&str]) -> String {
    match suggest_word(word, |here| known.contains(&here)) {
        Some(here) => format!("unknown {what} \"{word}\"; use \"{here}\""),
        None => not_simulated::of_word(word).unwrap_or_else(|| unknown(what, word, known)),
    }
}

/// Replaces serde's type names with plain descriptions.
fn plain(expected: &str) -> String {
    let whole = |min: i64, max: u64| format!("a whole number from {min} to {max}");
    match expected {
        "u8" => whole(0, u8::MAX.into()),
        "u16" => whole(0, u16::MAX.into()),
        "u32" => whole(0, u32::MAX.into()),
        "u64" | "usize" => whole(0, u64::MAX),
        "i64" => whole(i64::MIN, i64::MAX.unsigned_abs()),
        "a string" | "a borrowed string" | "string or map" => "a string".to_owned(),
        "a boolean" => "true or false".to_owned(),
        "a sequence" => "a list".to_owned(),
        "a map" => "an object".to_owned(),
        _ if expected.contains("of size 2") || expected.starts_with("tuple") => {
            "a list of two items".to_owned()
        }
        other => other.to_owned(),
    }
}

/// Describes a JSON value for an error message, as in "the number 5" or "an empty list".
fn shown(value: &Value, written: &str) -> String {
    let short = |text: &str| -> String {
        let cut: String = text.chars().take(LETTERS_SHOWN).collect();
        if cut.len() < text.len() { format!("{cut}...") } else { cut }
    };
    match value {
        Value::Null => "null".to_owned(),
        Value::Bool(given) => given.to_string(),
        Value::Number(_) => format!("the number {}", short(written)),
        Value::String(text) => format!("the string \"{}\"", short(text)),
        Value::Array(items) if items.is_empty() => "an empty list".to_owned(),
        Value::Array(items) if items.len() == 1 => "a list of one item".to_owned(),
        Value::Array(items) => format!("a list of {} items", items.len()),
        Value::Object(_) => "an object".to_owned(),
    }
}

/// Suggests each duration that `text` could mean.
fn advise_duration(text: &str, is_signed: bool) -> Option<String> {
    // A comma or a period could be either a decimal mark or a thousands separator.
    let pointed = text.replace(',', ".");
    let plain = Some(pointed.replace('.', "")).filter(|_| is_grouped(&pointed));
    let meant = [Some(pointed), plain].into_iter().flatten();
    let meant = meant.filter_map(|text| match parse_us(&text) {
        Some(_) => Some(text),
        None => suggest_duration(&text, is_signed),
    });
    let meant: Vec<String> = meant.map(|text| format!("\"{text}\"")).collect();
    (!meant.is_empty()).then(|| format!("write {}", meant.join(" or ")))
}

/// Suggests a fix if there is an obvious one.
fn advice(expected: &str, value: &Value, written: &str, field: Option<&str>) -> Option<String> {
    let is_number = matches!(expected, "u8" | "u16" | "u32" | "u64" | "i64");
    let is_count =
        is_number || expected.starts_with("a number, ") || expected.starts_with("a number of");
    let is_text = expected.starts_with("a string") || expected.ends_with("a string");
    let is_duration = expected == DURATION || expected == SIGNED_DURATION;
    let is_signed = expected == SIGNED_DURATION;
    let is_list = expected == "a sequence" || expected.ends_with("of their names");
    let is_allowed = |word: &str| expected.contains(&format!("\"{word}\""));
    Some(match value {
        Value::Null => advise_null(field).to_owned(),
        Value::Number(number) if expected == "a map" && field == Some("tokens") => {
            format!("for a number of tokens per node, write \"virtual_nodes\": {number}")
        }
        Value::Number(number) if is_duration => {
            let unit = field.filter(|field| IN_SECONDS.contains(field)).map_or("", |_| "s");
            format!("write \"{}\"", suggest_duration(&format!("{number}{unit}"), is_signed)?)
        }
        Value::String(text) if is_duration && is_too_long(text) => {
            "use a shorter duration".to_owned()
        }
        Value::String(text) if is_duration => advise_duration(text, is_signed)?,
        Value::Number(_) if expected == SHARE && written == "1" => {
            "write \"1/1\" for 100%, or \"1/100\" for 1%".to_owned()
        }
        Value::Number(number) if expected == SHARE => {
            format!("write \"{}\"", suggest_share(&number.to_string())?)
        }
        Value::String(text) if expected == SHARE => format!("write \"{}\"", suggest_share(text)?),
        Value::Number(number) if is_text => format!("write \"{number}\""),
        Value::Number(number) if is_count => {
            let (whole, fraction) = written.split_once('.')?;
            match (is_grouped(written), whole.parse::<u32>()) {
                (true, _) => format!("write {whole} or {whole}{fraction}"),
                (false, Ok(whole)) if number.is_f64() => format!("write {whole} or {}", whole + 1),
                _ => return None,
            }
        }
        Value::String(text) if is_count && text.contains([',', '.']) && is_digits(text) => {
            "write a whole number without thousands separators".to_owned()
        }
        Value::String(text)
            if expected == "a boolean" && matches!(text.as_str(), "true" | "false") =>
        {
            format!("write {text} without quotes")
        }
        Value::String(text)
            if (is_number || expected.starts_with("a number")) && text.parse::<i64>().is_ok() =>
        {
            format!("write {text} without quotes")
        }
        Value::String(text) if is_list => format!("write {}", listed(text)),
        Value::Object(fields) if is_list => match named(fields) {
            Some(names) => format!("write {names}"),
            None => "put [ ] around it".to_owned(),
        },
        Value::String(text) if *text != text.to_lowercase() && is_allowed(&text.to_lowercase()) => {
            format!("write \"{}\"", text.to_lowercase())
        }
        Value::String(text) if parse_us(text).is_some() && expected.contains("{\"fixed\"") => {
            format!("write {{\"fixed\": \"{text}\"}}")
        }
        Value::String(text) if parse_us(text).is_some() && expected.contains("{\"every\"") => {
            format!("write {{\"every\": \"{text}\"}}")
        }
        Value::String(text) => format!("write \"{}\"", suggest_word(text, is_allowed)?),
        _ => return None,
    })
}

fn advise_null(field: Option<&str>) -> &'static str {
    match field {
        Some("context") => "write \"none\" for a write that replaces nothing",
        Some("value") => "to remove a key, write \"delete\" instead of \"put\"",
        _ => "leave it out",
    }
}

/// Returns true if `text` contains only digits, commas and periods.
fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit() || b",.".contains(&byte))
}

/// Formats `text` as a JSON list, splitting comma-separated names.
fn listed(text: &str) -> String {
    several_names(text).unwrap_or_else(|| format!("[{}]", Value::from(text)))
}

/// Converts two or more comma-separated names to a JSON list.
pub(super) fn several_names(text: &str) -> Option<String> {
    let names = text.split(',').map(str::trim);
    let are_names = names.clone().all(|name| !name.is_empty() && !name.contains(' '));
    let names: Vec<String> = names.map(|name| Value::from(name).to_string()).collect();
    (are_names && names.len() > 1).then(|| format!("[{}]", names.join(", ")))
}

/// Converts `{"node": ...}` or `{"nodes": ...}` to a JSON list of names.
fn named(fields: &Map<String, Value>) -> Option<String> {
    match fields.iter().next().filter(|_| fields.len() == 1)? {
        (name, Value::String(node)) if name == "node" => Some(listed(node)),
        (name, nodes @ Value::Array(_)) if name == "nodes" => Some(nodes.to_string()),
        _ => None,
    }
}

const EXAMPLES: [(&[&str], &str); 13] = [
    (&["preference"], r#"{"cart": ["A", "B", "C"]}"#),
    (&["positions"], r#"{"cart": 25}"#),
    (&["tokens"], r#"{"A": [10], "B": [60]}"#),
    (&["clock"], r#"{"A": 2, "B": 1}"#),
    (&["racks"], r#"{"r1": ["A"], "r2": ["B"]}"#),
    (&["serves"], r#"[["A", "A"], ["D", "B"]]"#),
    (&["partition"], r#"[["A", "B"], ["C"]]"#),
    (&["uniform"], r#"["5ms", "15ms"]"#),
    (&["clients"], r#"["Alice", "Bob"]"#),
    (&["values"], r#"["milk"]"#),
    (&["script", "setup", "do"], r#"[{"advance": "1s"}]"#),
    (&["crash", "kill", "restart", "pause", "resume", "hints", "repairs"], r#"["A"]"#),
    (&["nodes", "on", "to", "from", "between", "contact", "acks", "members"], r#"["A", "B"]"#),
];

/// Returns advice with example JSON for the field at `path`, or else for its parent field. Returns `None` unless
/// `expected`, which comes from serde's error, only names a shape such as "a list" or "an object".
fn example(expected: &str, path: &[Segment]) -> Option<String> {
    if !matches!(&*plain(expected), "a list" | "an object" | "a list of two items") {
        return None;
    }
    path.iter().rev().take(2).find_map(|segment| {
        let Segment::Field(field) = segment else { return None };
        let (_, json) = EXAMPLES.iter().find(|(fields, _)| fields.contains(&field.as_str()))?;
        Some(format!("write it like \"{field}\": {json}"))
    })
}
