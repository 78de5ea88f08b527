//! Text that people type or paste into a file.

use crate::piped;

#[test]
fn direction_overrides_change_nothing() {
    let file = r#"{"version": 1, "title": "^Shop", "cluster": {"nodes": ["A^", "B", "C"]},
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
