//! Tests that `quorumscope marks` accounts for everything that goes in, within its limits.

use crate::marks::{hand_in, marks, score};
use crate::zip::deflated;
use crate::{quorumscope, written};
use base64::prelude::*;

/// Runs `marks` on a file, and returns its summary's counts as `[marked, skipped, unread]`. Also checks those counts
/// against the output's rows.
fn counts(name: &str, bytes: &[u8]) -> [usize; 3] {
    let path = written(name, "");
    std::fs::write(&path, bytes).expect("a file");
    let ended = quorumscope(&["marks", &path.to_string_lossy()]);
    let numbers = Vec::from_iter(ended.complaints.split(' ').flat_map(str::parse::<usize>));
    let [all, marked, skipped, unread, ..] = numbers[..] else { panic!("{ended:?}") };
    assert_eq!(all, marked + skipped + unread);
    assert_eq!(ended.output.lines().count(), 1 + marked + unread);
    [marked, skipped, unread]
}

fn multipart(kind: &str, parts: &[&str]) -> String {
    let parts = parts.join("\n--b\n");
    format!(
        "From: a@example.org\nContent-Type: multipart/{kind}; boundary=b\n\n--b\n{parts}\n--b--\n"
    )
}

#[test]
fn every_link_row_and_message_is_counted() {
    let [ann, bo] = ["Ann", "Bo"].map(|name| hand_in("", name));
    let cut = &ann[..60];
    let anchor = |link: &str| format!("<a href=\"{link}\">{}...</a>", &link[..40]);
    let attached = format!("Content-Type: text/plain; name=a.txt\n\n{ann}");
    let mail = multipart("mixed", &["\nHello", &attached, "Content-Type: image/png\n\n"]);
    let cases = [
        ("cut.txt", format!("{ann}\n{cut}\n{bo}"), [2, 0, 1]),
        ("cut-in-a-line.txt", format!("{ann} {cut}"), [1, 0, 1]),
        ("cut-in-brackets.txt", format!("({ann})\n{cut}\n\"{bo}\",\"{}\"", &bo[..60]), [2, 0, 2]),
        ("all-cut.txt", format!("{cut}\n").repeat(200) + &bo, [1, 0, 200]),
        ("missing.txt", format!("Ann: {ann}\nCy: to follow\nBo: {bo}"), [2, 0, 1]),
        ("shortened.html", [&ann, cut, &bo].map(anchor).concat(), [2, 0, 1]),
        ("rows.csv", format!("Name,Link\nCy,{cut}\nAnn,{ann}\n,\n,sorry\nTotal,3"), [1, 1, 2]),
        ("open-quote.csv", format!("Name,Link\nAnn,\"{ann}\nBo,{bo}"), [2, 0, 0]),
        (
            "both.eml",
            multipart("alternative", &[&format!("\n{ann}"), &format!("\n{}", anchor(&ann))]),
            [1, 1, 0],
        ),
        (
            "pdf.eml",
            multipart("mixed", &[&attached, "Content-Type: x/y; name=bo.pdf\n\n%PDF"]),
            [1, 0, 1],
        ),
        ("cut.eml", mail.replace("--b--", ""), [1, 2, 1]),
        (
            "two.mbox",
            format!("From - Mon\n{mail}\nFrom - Mon\nFrom: b@example.org\n\nI forgot."),
            [1, 2, 1],
        ),
    ];
    for (name, text, expected) in cases {
        assert_eq!(counts(name, text.as_bytes()), expected, "{name}");
    }
}

#[test]
fn every_file_and_sheet_is_counted() {
    let link = hand_in("", "Ann");
    let files = [
        ("1-2 - Ann Lee - Oct 5, 2026 915 AM/a.txt", link.clone().into()),
        ("1-2 - Ann Lee - Oct 5, 2026 915 AM/a.jpg", Vec::new()),
        ("3-2 - Bo Li - Oct 5, 2026 915 AM/a.jpg", Vec::new()),
        ("index.html", "<table></table>".into()),
        ("__MACOSX/._a.txt", Vec::new()),
    ];
    assert_eq!(counts("side.zip", &deflated(&files)), [1, 3, 1]);
    let sheets = [
        ("xl/worksheets/sheet1.xml", format!("<row><c><t>{link}</t></c></row>").into()),
        ("xl/worksheets/sheet2.xml", "<row><c><t>Notes</t></c></row>".into()),
        ("xl/worksheets/sheet3.xml", "<row><c><t>Cut o".into()),
    ];
    assert_eq!(counts("sheets.xlsx", &deflated(&sheets)), [1, 1, 1]);
    let word = crate::marks::zip(&[
        ("word/document.xml", link.into()),
        ("word/media/a.emf", vec![0; 11_000_000]),
    ]);
    assert_eq!(counts("large-word.zip", &deflated(&[("a.docx", word)])), [1, 0, 0]);
}

#[test]
fn nesting_is_read_or_its_limit_is_named() {
    let link = hand_in("", "Ann");
    let forwarded = |times| {
        "Content-Type: message/rfc822\n\n".repeat(times) + "Content-Type: text/plain\n\n" + &link
    };
    let encoded = BASE64_STANDARD.encode(forwarded(100_000));
    let tables = ["<table>".repeat(50_000), hand_in("", "Bo"), "</table>".repeat(50_000)].concat();
    let files = [
        ("a.eml", forwarded(10).into()),
        ("b.odt", deflated(&[("content.xml", tables.into())])),
        ("c.eml", forwarded(100_000).into()),
        (
            "d.eml",
            format!("Content-Type: message/rfc822\nContent-Transfer-Encoding: base64\n\n{encoded}")
                .into(),
        ),
    ];
    let rows = marks("nested", &files, &[]);
    let found = Vec::from_iter(rows.values().map(|row| (score(row).0, row["note"].contains("32"))));
    assert_eq!(found, [("4", false), ("4", false), ("", true), ("", true)]);
}

#[test]
fn a_file_too_large_to_open_is_told_its_own_limit() {
    let path = written("huge.zip", "");
    std::fs::File::create(&path).and_then(|it| it.set_len(500_000_001)).expect("a sparse file");
    let ended = quorumscope(&["marks", &path.to_string_lossy()]);
    std::fs::remove_file(path).expect("a file");
    assert!(ended.output.contains("500 MB"), "{ended:?}");
}

/// Runs only on Linux, because no other system counts all of a program's allocations toward `ulimit -d`.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "slow: `cargo xtask test --native` runs it"]
fn a_million_empty_rows_need_under_100_mb() {
    let link = hand_in("", "Ann");
    let empty = |row: &str| row.repeat(1_000_000);
    let excel =
        empty("<row ht=\"15\"><c s=\"1\"/></row>") + &format!("<row><c><t>{link}</t></c></row>");
    let open = empty("<table-row><table-cell/></table-row>");
    let open =
        format!("<table>{open}<table-row><table-cell>{link}</table-cell></table-row></table>");
    for (name, bytes) in [
        ("million.csv", format!("Name,Link\n{}Ann,{link}", empty(",,,,,,\r\n")).into()),
        ("million.xlsx", deflated(&[("xl/worksheets/sheet1.xml", excel.into())])),
        ("million.ods", deflated(&[("content.xml", open.into())])),
    ] {
        let path = written(name, "");
        std::fs::write(&path, bytes).expect("a file");
        let limited = [
            "-c",
            "ulimit -d 80000 && exec \"$0\" marks \"$1\"",
            env!("CARGO_BIN_EXE_quorumscope"),
        ];
        let ended =
            std::process::Command::new("sh").args(limited).arg(path).output().expect("a shell");
        assert!(String::from_utf8_lossy(&ended.stdout).contains(",4,7,"), "{name}: {ended:?}");
    }
}

#[test]
fn a_document_with_a_wrong_checksum_gets_a_note() {
    const CHECKSUM_AT: usize = 16;
    let xml = format!("<t>{}</t>", hand_in("", "Ann"));
    let mut bytes = deflated(&[("word/document.xml", xml.into())]);
    let record = bytes.windows(4).rposition(|it| it == b"PK\x01\x02").expect("a record");
    bytes[record + CHECKSUM_AT] ^= 1;
    assert_eq!(counts("checksum.docx", &bytes), [1, 0, 1]);
}

#[test]
fn an_angle_bracket_in_an_attribute_or_a_comment_ends_no_tag() {
    let link = hand_in("", "Ann");
    let xml =
        format!(r#"<d><x alt="R + W > N"/><!-- <p> <q> --><t><![CDATA[<a> {link}]]></t></d>"#);
    let bytes = deflated(&[("word/document.xml", xml.into())]);
    assert_eq!(counts("brackets.docx", &bytes), [1, 0, 0]);
}
