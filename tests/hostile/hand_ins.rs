//! A hand-in that was made to crash the marking gets a row of its own, and costs no other student's.

use crate::packed::pack;
use std::path::Path;
use std::process::Command;

/// Returns JSON that nests about 120 levels for each of its `layers`. Each layer hides the next in a string, under the
/// name that serde_json reserves for raw values, which restarted its count of levels (RUSTSEC-2026-0650).
fn nested(layers: usize) -> String {
    (0..layers).fold("0".to_owned(), |inner, _| {
        // These escapes grow by five bytes in each layer, whereas backslashes would double.
        let quoted = inner.replace('\\', "\\u005c").replace('"', "\\u0022");
        let [open, close] = ["[", "]"].map(|it| it.repeat(120));
        format!(r#"{{"$serde_json::private::RawValue":"{open}{quoted}{close}"}}"#)
    })
}

#[test]
fn deep_nesting_in_one_file_leaves_the_others_marked() {
    let _alone = crate::ALONE.write();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("deep-hand-ins");
    std::fs::create_dir_all(&folder).expect("a writable folder");
    let deep = nested(310);
    let work = r#""assignment":{"practice":{"ring":2}},"work":{"student":"Ann"}"#;
    let files = [
        ("receipt", "receipt", format!(r#"{{"lesson":"ring","other":{deep}}}"#)),
        ("hand-in", "handin", format!(r#"{{"other":{deep}}}"#)),
        ("honest", "handin", format!("{{{work}}}")),
    ];
    for (name, kind, json) in &files {
        let link = format!("https://example.org/#{kind}={}", pack(json));
        std::fs::write(folder.join(name), link).expect("a writable file");
    }
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let ended = program.arg("marks").arg(&folder).output().expect("it runs");
    assert!(ended.status.success(), "{ended:?}");
    let table = String::from_utf8(ended.stdout).expect("a text");
    assert_eq!(table.lines().count(), 1 + files.len(), "{table}");
    assert!(table.contains("Ann,deep-hand-ins/honest,0,0,2,"), "{table}");
}
