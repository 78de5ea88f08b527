//! Fuzzes the readers of mail and sheets. Each case builds a well-formed file, checks that its students come back,
//! and then damages its structure. `QUORUMSCOPE_FUZZ_SEED` is the first seed, and `QUORUMSCOPE_FUZZ_CASES` the count.

use super::{Content, Submission};
use crate::effort;
use crate::homework::Library;
use crate::homework::gradebook::{Choices, Gradebook, Scale};
use crate::homework::marking::Marking;
use crate::link;
use crate::sim::random::{Stream, StreamPurpose};
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::json;
use std::sync::LazyLock;

#[path = "shared/zip.rs"]
mod zip;

const NAMES: [&str; 4] = ["Ann Lee", "Bo Li", "Cy Ray", "Zoë Ünal"];
/// The snippets that a mutation may insert into an email, separated by `|`.
const MAIL_TOKENS: &str = "Content-Type: message/rfc822\n\n|Content-Type: multipart/digest; boundary=b1\n\n--b1\n|\
    Content-Type: multipart/alternative; boundary=\"\"\n|Content-Transfer-Encoding: base64\n|--b0\n|--b1--\n|\n|\r|=\n|\
    Content-Transfer-Encoding: quoted-printable\n|From - Mon\nFrom: <\n|=?utf-8?b?w6k=?=|; name*0*=utf-8''%e9|\
    ; name=a_1_234_b.zip|; name=é_é_attempt_2026-10-05-09-15-0é.txt|#handin=|<br>|(|\"|é|\0";
const SHEET_TOKENS: &str = "<row r=\"18446744073709551615\">|<c r=\"ZZZ0\"><v>1E99</v></c>|<c t=\"s\"><v>99</v></c>|</c>|\
    <hyperlink ref=\"0\" id=\"0\"/>|<f>|<table>|</table>|<tr>|<![CDATA[|&#xffffffff;|&|<|>|\"|,|;|\t|\n|\r|é|\0|\u{feff}|\
    <table-row number-rows-repeated=\"18446744073709551615\">|<table-cell number-columns-repeated=\"99999999999\">|\
    Name,|ID,|Participant 7,|Total,|[Pts: 9]|#handin=|a@b.c,";

static LINKS: LazyLock<[String; 4]> = LazyLock::new(|| {
    NAMES.map(|name| {
        let assignment = json!({"lessons": [], "practice": {"quorum": 1}});
        let hand_in = json!({"assignment": assignment, "work": {"student": name}});
        format!("https://example.org/#handin={}", link::pack(&hand_in.to_string()))
    })
});

struct Dice(Stream);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0.below(bound as u64) as usize
    }

    /// Returns `bytes` with a few random pieces (lines, tags or cells) dropped, swapped, repeated, inserted or corrupted.
    /// `tokens` has the snippets to insert, separated by `|`.
    fn damage(&mut self, bytes: &[u8], tokens: &str) -> Vec<u8> {
        let tokens = Vec::from_iter(tokens.split('|'));
        let mut pieces =
            Vec::from_iter(bytes.split_inclusive(|it| b"\n>,;".contains(it)).map(Vec::from));
        pieces.push(Vec::new());
        for _ in 0..=self.below(4) {
            let at = self.below(pieces.len());
            let other = self.below(pieces.len());
            let offset = self.below(pieces[at].len() + 1);
            let token = tokens[self.below(tokens.len())];
            match self.below(8) {
                0 => pieces[at].clear(),
                1 => pieces.swap(at, other),
                2 => pieces.truncate(at + 1),
                3 => pieces[at].truncate(offset),
                4 => pieces[at].insert(offset, self.below(256) as u8),
                5 => pieces.insert(at, pieces[other].clone()),
                6 => pieces.insert(at, token.repeat(1 << self.below(9)).into()),
                _ => pieces.insert(at, token.into()),
            }
        }
        pieces.concat()
    }
}

fn for_each_seed(case: fn(&mut Dice)) {
    let setting =
        |name, usual: u64| std::env::var(name).map_or(usual, |it| it.parse().expect(name));
    let first = setting("QUORUMSCOPE_FUZZ_SEED", 0);
    for seed in
        first..first.saturating_add(setting("QUORUMSCOPE_FUZZ_CASES", effort::small_or(30, 300)))
    {
        let run = || case(&mut Dice(Stream::new(seed, StreamPurpose::Practice)));
        assert!(std::panic::catch_unwind(run).is_ok(), "QUORUMSCOPE_FUZZ_SEED={seed}");
    }
}

/// Checks that reading the file yields exactly one submission per student, each with that student's own email address.
fn assert_whole(file: &str, bytes: &[u8]) {
    let mut found = Submission::read(file, bytes);
    found.retain(|it| it.content != Content::SideFile);
    assert_eq!(found.len(), NAMES.len(), "{found:#?}");
    for (at, submission) in found.iter().enumerate() {
        assert_eq!(submission.content.student(), Some(NAMES[at]));
        assert_eq!(submission.sender.id(), format!("s{at}@example.org"));
    }
}

/// Checks that marking the file produces at least one row, and that every row has marks or a note.
fn assert_accounted(file: &str, bytes: &[u8]) -> Marking {
    let mut marking = Marking::new(Submission::read(file, bytes), None);
    while !marking.is_done() {
        marking.work(&mut Library::default());
    }
    assert!(!marking.rows.is_empty());
    assert!(marking.rows.iter().all(|row| row.total().is_some() || !row.notes.is_empty()));
    marking
}

/// Returns a MIME part in which the link is nested `depth` levels deep. `damage` may change each body before it's
/// encoded.
fn mail_part(
    dice: &mut Dice,
    link: &str,
    depth: usize,
    damage: fn(&mut Dice, String) -> String,
) -> String {
    let (kind, body) = match (depth, dice.below(3)) {
        (0, 0) => ("text/plain", format!("Hello\n\nFrom my laptop:\n{link}\n")),
        (0, 1) => ("text/html", format!("<p><a href=\"{link}\">{}…</a></p>", &link[..40])),
        (0, _) => ("text/plain; name=a.txt", link.to_owned()),
        (_, 0) => ("message/rfc822", mail_part(dice, link, depth - 1, damage)),
        (_, choice) => {
            let kind = if choice == 1 { "mixed" } else { "alternative" };
            let inner = mail_part(dice, link, depth - 1, damage);
            let head = format!("Content-Type: multipart/{kind};\n boundary=b{depth}\n");
            return format!("{head}\n--b{depth}\n\nHello\n--b{depth}\n{inner}\n--b{depth}--\n");
        }
    };
    let body = damage(dice, body);
    let (encoding, body) = match dice.below(3) {
        0 => ("base64", BASE64_STANDARD.encode(body)),
        1 => ("quoted-printable", body.replace('=', "=3D").replace("#han", "#han=\n")),
        _ => ("8bit", body),
    };
    format!("Content-Type: {kind}\nContent-Transfer-Encoding: {encoding}\n\n{body}\n")
}

fn mailbox(dice: &mut Dice, damage: fn(&mut Dice, String) -> String) -> Vec<u8> {
    let mut text = String::new();
    for (at, link) in LINKS.iter().enumerate() {
        let depth = dice.below(6);
        text += &format!("From - Mon Oct  5 10:00:00 2026\nFrom: S <s{at}@example.org>\n");
        text += &mail_part(dice, link, depth, damage);
    }
    text.replace('\n', ["\n", "\r\n"][dice.below(2)]).into()
}

#[test]
fn fuzz_mail_accounts_for_every_message() {
    for_each_seed(|dice| {
        let whole = mailbox(dice, |_, body| body);
        assert_whole("a.mbox", &whole);
        assert_accounted("a.mbox", &dice.damage(&whole, MAIL_TOKENS));
        let damaged = mailbox(dice, |dice, body| {
            String::from_utf8_lossy(&dice.damage(body.as_bytes(), MAIL_TOKENS)).into()
        });
        assert!(assert_accounted("a.mbox", &damaged).rows.len() >= NAMES.len());
    });
}

/// Builds a test sheet: `header`, then the template `row` once per student, with its placeholders filled in.
fn table(header: &str, row: &str) -> Vec<u8> {
    let mut text = header.to_owned();
    for (at, link) in LINKS.iter().enumerate() {
        let row = row.replace("EMAIL", "sINDEX@example.org").replace("INDEX", &at.to_string());
        text += &row
            .replace("LINE", &(at + 2).to_string())
            .replace("NAME", NAMES[at])
            .replace("LINK", link);
    }
    text.into()
}

/// Generates a spreadsheet in a random format. Returns its file name, and the name and bytes of each part in it. A
/// plain-text file has one part, with an empty name.
fn sheet(dice: &mut Dice) -> (&'static str, Vec<(&'static str, Vec<u8>)>) {
    let open = "<t:table-row><t:table-cell><p>EMAIL</p></t:table-cell><t:table-cell t:number-columns-repeated=\"2\"/>\
        <t:table-cell><p><a x:href=\"LINK\">My work</a></p></t:table-cell></t:table-row>";
    let open = vec![("content.xml", [table("<t:table>", open), "</t:table>".into()].concat())];
    let excel = "<row r=\"LINE\"><c t=\"s\"><v>INDEX</v></c><c r=\"CLINE\"><f>1+1</f><v>2</v></c></row>\
        <hyperlink ref=\"CLINE\" r:id=\"INDEX\"/>";
    let excel = vec![
        ("xl/worksheets/sheet1.xml", table("", excel)),
        ("xl/sharedStrings.xml", table("", "<si><t>EMAIL</t><rPh><t>kana</t></rPh></si>")),
        (
            "xl/worksheets/_rels/sheet1.xml.rels",
            table("", "<Relationship Id=\"INDEX\" Target=\"LINK\"/>"),
        ),
    ];
    let html = table(
        "<tr><th>Email</th><th>Link</th></tr>",
        "<tr><td>EMAIL</td>\n<td><a href='LINK'>LINK</a></td></tr>",
    );
    match dice.below(6) {
        0 => ("a.csv", vec![("", table("Name,Email,Link\n", "\"NAME\",EMAIL,LINK\n,,\n"))]),
        1 => ("a.csv", vec![("", table("Uge 3\r\nNavn;Post;Svar\r\n", "NAME;EMAIL;LINK\r\n"))]),
        2 => ("a.html", vec![("", html)]),
        3 => ("a.ods", open),
        4 => ("a.odt", open),
        _ => ("a.xlsx", excel),
    }
}

#[test]
fn fuzz_sheet_accounts_for_every_file() {
    for_each_seed(|dice| {
        let pack = |parts: &[(&str, Vec<u8>)]| match parts {
            [("", text)] => text.clone(),
            _ => zip::deflated(parts),
        };
        let (file, mut parts) = sheet(dice);
        let whole = pack(&parts);
        assert_whole(file, &whole);
        assert_accounted(file, &dice.damage(&whole, SHEET_TOKENS));
        let at = dice.below(parts.len());
        parts[at].1 = dice.damage(&parts[at].1, SHEET_TOKENS);
        let marking = assert_accounted(file, &pack(&parts));
        let book = table("Identifier,Name,Email,Grade,Max\n", "Participant LINE,NAME,EMAIL,,7\n");
        if let Ok(book) = Gradebook::read(&dice.damage(&book, SHEET_TOKENS)) {
            for (column, _) in book.columns().take(2) {
                let choices = Choices { replaces: true, scale: Some(Scale::ToMaximum) };
                assert!(book.fill(column, &marking, choices).file.is_some_and(|it| !it.is_empty()));
            }
        }
    });
}
