//! Text that people type or paste into a file.

use crate::packed::{pack, run_of};
use crate::{piped, quorumscope, written};
use md5::{Digest, Md5};
use serde_json::{Value, json};

#[test]
fn direction_controls_change_no_name_key_or_item() {
    let file = r#"{"version": 1, "title": "Shop", "cluster": {"nodes": ["A^", "B", "C"]},
        "clients": ["^דנה"], "script": [
        {"put": {"client": "דנה", "key^": "ca^rt", "value": ["^شاي", "jam"]}}, {"run_until": "idle"}]}"#;
    for command in [&["run", "-"][..], &["export", "-", "--to", "stage.svg"]] {
        let plain = piped(command, &file.replace('^', ""));
        assert!(plain.output.contains("דנה") && plain.output.contains("شاي"), "{plain:?}");
        for control in ["\u{202e}", "\\u202e", "\u{202b}", "\u{2067}"] {
            assert_eq!(piped(command, &file.replace('^', control)), plain, "{control:?}");
        }
    }
}

#[test]
fn a_title_keeps_its_direction_controls_to_itself() {
    for title in ["\u{202b}Shop\u{202c}", "\u{202b}Shop", "\u{2069}\u{202b}Shop"] {
        let ended = piped(&["run", "-"], &json!({"version": 1, "title": title}).to_string());
        assert_eq!(ended.output.lines().next(), Some("\u{2068}\u{202b}Shop\u{202c}\u{2069}"));
    }
}

/// A lesson file whose spelling is corrected when it's saved. `^` marks where a control character goes in prose, and `~`
/// marks where one goes in any other text.
const LESSON: &str = r#"{"version": 1, "Title": "^Shop", "clients": ["~Al"], "lesson": {
    "question": "^Why?", "minutes": 1, "steps": [
    {"say": "^N is {^N}.", "do": [{"comment": "^First", "put": {"key": "k", "value": ["~jam", "tea"]}},
        {"put": {"key": "~row", "value": {"title": "~x"}}}]},
    {"ask": "^What?", "do": [{"get": {"id": "g", "key": "k"}}], "measure": {"op": "g", "of": "values"},
     "others": [{"answer": [["~egg"]], "because": "^No."}], "after": "^Yes."}]}}"#;
const CONTROL: &str = "\u{202b}";

fn saved(prose: &str, elsewhere: &str) -> String {
    run_of(&piped(&["link", "-"], &LESSON.replace('^', prose).replace('~', elsewhere)).output)
}

#[test]
fn saving_keeps_direction_controls_only_in_prose() {
    assert_eq!(saved(CONTROL, CONTROL), saved("^", "").replace('^', CONTROL));
}

#[test]
fn work_keeps_its_marks_with_or_without_direction_controls() {
    let lesson = written("directed-lesson.json", &LESSON.replace(['^', '~'], CONTROL));
    for (control, cart) in [("", ["jam", "tea"]), (CONTROL, ["tea", "\u{202b}jam"])] {
        let text = saved(control, "");
        let canonical = serde_json::from_str::<Value>(&text).unwrap().to_string();
        let digest: [u8; 16] = Md5::digest(canonical).into();
        let key = format!("{:032x}", u128::from_be_bytes(digest));
        let answers = json!({"2": {"values": [cart]}});
        let hand_in = json!({
            "assignment": {"lessons": [{"key": key, "own": format!("{control}Shop")}]},
            "work": {"student": "Dana", "lessons": {&key: {"answers": answers}}},
        });
        for (kind, work) in
            [("handin", hand_in), ("receipt", json!({"text": text, "answers": answers}))]
        {
            let address = format!("https://example.org/#{kind}={}", pack(&work.to_string()));
            let file = written("directed-work.txt", &address);
            let ended = quorumscope(&[
                "marks",
                file.to_str().unwrap(),
                "--assignment",
                lesson.to_str().unwrap(),
            ]);
            assert!(
                ended.output.replace('"', "").contains(",1,1,1"),
                "{kind} {control:?}: {ended:?}"
            );
        }
    }
}

#[test]
fn an_error_quotes_no_direction_override() {
    let ended = piped(&["check", "-", "no\u{202e}file"], r#"{"version": 1, "x\u202ey": 1}"#);
    assert_eq!(ended.code, 2);
    assert!(!ended.complaints.contains('\u{202e}'));
}

#[test]
fn a_duration_in_run_until_is_a_time() {
    let run = |until: &str| {
        let script = format!(r#"[{{"advance": "1s"}}, {{"run_until": {until}}}]"#);
        piped(&["run", "-"], &format!(r#"{{"version": 1, "script": {script}}}"#))
    };
    let meant = run(r#"{"time": "1500ms"}"#);
    assert_eq!(meant.code, 0);
    assert_eq!(run(r#""1500ms""#), meant);
    assert_eq!(run(r#""1.5 Seconds""#), meant);
    assert_eq!(run("1500").code, 2);
}

#[test]
fn an_unknown_field_lists_the_ten_nearest() {
    let ended = piped(&["check", "-"], r#"{"version": 1, "cluster": {"some_timeout": 1}}"#);
    let (_, list) = ended.complaints.split_once(';').unwrap();
    let (list, _) = list.split_once('(').unwrap();
    assert_eq!(list.split(',').count(), 10, "{list}");
    assert!(list.contains("request_timeout") && list.contains("joiner_timeout"), "{list}");
}
