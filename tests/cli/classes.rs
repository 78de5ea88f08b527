//! Tests `quorumscope marks` on what forms, mail programs and learning systems export. The names are invented.

use crate::marks::{address, hand_in, marks, receipt, score, zip};
use base64::prelude::*;

const FULL: (&str, &str, bool) = ("4", "7", false);

fn a_receipt() -> String {
    address("receipt", &receipt("quorum"))
}

#[test]
fn a_sheet_or_a_list_gives_a_row_for_each_student() {
    let rows: String =
        (0..150).map(|at| format!("9:15;\"Doe; J\";s{at};{}\r\n", hand_in("", "J"))).collect();
    let form = format!("Week 3\r\nTime;Name;Student ID;Link\r\n{rows}9:16;Late;s150;\r\n");
    let mut rows = marks("form", &[("a.csv", form.into())], &[]);
    assert_eq!(rows.remove("a.csv:153").as_ref().map(score), Some(("", "", true)));
    assert!(rows.len() == 150 && rows.values().all(|row| score(row) == FULL));
    assert_eq!((&*rows["a.csv:4"]["id"], &*rows["a.csv:4"]["listed_name"]), ("s1", "Doe; J"));

    let list = format!("Ann Lee: {0}\nBo {0}\n{0}", a_receipt());
    let rows = marks("list", &[("a.txt", list.into())], &[]);
    let found = Vec::from_iter(
        rows.values().map(|row| (&*row["student"], &*row["total"], row["note"].is_empty())),
    );
    assert_eq!(found, [("Ann Lee", "4", true), ("Bo", "4", false), ("line 3", "4", false)]);
}

#[test]
fn a_workbook_keeps_each_link_with_its_row() {
    let strings = ["Link", "Name", &a_receipt(), "Bo &amp; Co", "Ann"]
        .map(|it| format!("<si><t>{it}</t></si>"))
        .concat();
    let row = |(line, name, link)| {
        format!(
            r#"<row r="{line}"><c r="B{line}" t="s"><v>{name}</v></c><c r="D{line}" t="s"><v>{link}</v></c></row>"#
        )
    };
    let sheet = [(1, 1, 0), (2, 4, 2), (5, 3, 2)].map(row).concat();
    let files = [("xl/worksheets/sheet1.xml", sheet), ("xl/sharedStrings.xml", strings)];
    let rows = marks(
        "workbook",
        &[("a.xlsx", zip(&files.map(|(name, xml)| (name, format!("<x>{xml}</x>").into()))))],
        &[],
    );
    assert_eq!([&rows["a.xlsx:2"]["student"], &rows["a.xlsx:5"]["student"]], ["Ann", "Bo & Co"]);
}

#[test]
fn mail_is_decoded_and_a_break_may_split_any_word() {
    let part = |name: &str, bytes: &[u8]| {
        format!(
            "Content-Type: application/octet-stream; name={name}\nContent-Transfer-Encoding: base64\n\n{}\n",
            BASE64_STANDARD.encode(bytes)
        )
    };
    let runs = hand_in("", "word").replace("handin", "handin</w:t><w:t>");
    let word = zip(&[("word/document.xml", runs.into())]);
    let files = [
        (
            "body.eml",
            format!(
                "From: a@example.org\nContent-Transfer-Encoding: base64\n\n{}",
                BASE64_STANDARD.encode(hand_in("", "body"))
            ),
        ),
        (
            "file.eml",
            format!(
                "Content-Type: multipart/mixed; boundary=b\n\n--b\n\nHello\n--b\n{}--b--\n",
                part("a.docx", &word)
            ),
        ),
        ("soft.txt", hand_in("", "soft").replace("handin=", "han=\r\ndin=3D")),
    ];
    let rows = marks("mail", &files.map(|(name, text)| (name, text.into())), &[]);
    assert!(rows.len() == 3 && rows.values().all(|row| score(row) == FULL), "{rows:#?}");
}

#[test]
fn a_learning_systems_paths_name_the_student() {
    let cases = [
        ("Ann Lee_51_assignsubmission_file/r_1_234_x.txt", "Ann Lee", "51"),
        ("Bo_52_assignsubmission_onlinetext_/onlinetext.html", "Bo", "52"),
        ("Cy_53_assignsubmission_file_r.txt", "Cy", "53"),
        ("leeann_61_7001_r.txt", "leeann", "61"),
        ("bo_LATE_62_text.html", "bo", "62"),
        ("Week_3_d_ray_attempt_2026-10-05-09-15-02_r.txt", "Di Ray", "d_ray"),
        ("notes_2026_10_05.txt", "notes_2026_10_05", ""),
    ];
    let mut files = cases.map(|it| (it.0, a_receipt().into())).to_vec();
    files.push(("Week_3_d_ray_attempt_2026-10-05-09-15-02.txt", "Name: Di Ray (d_ray)\n".into()));
    files.push(("leeann_61_7002_cat.JPG", vec![0xff]));
    let rows = marks("paths", &files, &[]);
    assert_eq!(rows.len(), cases.len());
    for (path, student, id) in cases {
        assert_eq!((&*rows[path]["student"], &*rows[path]["id"]), (student, id));
    }
}

#[test]
fn pictures_do_not_count_toward_a_zips_limit() {
    let mut large = zip(&[("a.jpg", Vec::new()), ("b.txt", hand_in("", "Ann").into())]);
    // The unpacked size stands 24 bytes into the file's record in the central directory.
    let at = large.windows(4).position(|it| it == b"PK\x01\x02").expect("a directory") + 24;
    large[at..at + 4].copy_from_slice(&110_000_000_u32.to_le_bytes());
    assert_eq!(score(&marks("photos", &[("a.zip", large)], &[])["a.zip/b.txt"]), FULL);
}
