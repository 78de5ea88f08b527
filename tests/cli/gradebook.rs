//! Tests `quorumscope marks --gradebook`. In each sheet, `§` stands where a mark of 4 must arrive.

use crate::marks::{address, hand_in, receipt, zip};
use crate::{Ended, quorumscope, written};
use serde_json::json;
use std::process::Command;

/// A Moodle gradebook, laid out as Moodle's `mod/assign/feedback/offline/importgradeslib.php` reads it.
const MOODLE: &str = "\u{feff}Identifier,\"Full name\",\"ID number\",Grade,\"Maximum Grade\",\"Last modified (grade)\"\n\
    \"Participant 51\",\"Ann Lee\",52,§,7.00,\"Monday, 5 October 2026, 9:15 AM\"\n\
    \"Participant 52\",\"Ann Lee\",51,,7.00,-\n\
    \"Participant 54\",\"Bo Li\",53,,7.00,-\n";

/// A Canvas gradebook, laid out as Canvas's `lib/gradebook_importer.rb` reads it.
const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Week 2 (811),Week 3 (812)\r\n\
    ,,,,,Manual Posting,\r\n    Points Possible,,,,,10.00,7.00\r\n\
    \"Lee, Ann\",61,0062,alee,=A1,09.50,§\r\n\
    \"Li, Bo\",62,0061,bli,\"two\r\nlines\",,3.00\r\n\
    \"Ünal, Zoë\",63,0063,zu,A,,§";

const BLACKBOARD: &str = "\u{feff}\"Last Name\"\t\"First Name\"\t\"Username\"\t\"Week 3 [Total Pts: 7 Score] |9\"\r\n\
    \"Ray\"\t\"Di\"\t\"dray\"\t\"§\"\r\n\"Ünal\"\t\"Zoë\"\t\"zu\"\t\"§\"\r\n";

/// Runs `marks` on the hand-ins `files` to fill the gradebook `sheet`. Asserts that the output equals `sheet` byte for
/// byte, with a mark of 4 at each `§`. Returns the program's standard error.
fn fill(
    name: &str,
    sheet: &str,
    column: &str,
    encode: fn(&str) -> Vec<u8>,
    files: &[(&str, String)],
) -> String {
    let [gradebook, pile] = ["csv", "zip"].map(|end| written(&format!("{name}.{end}"), ""));
    std::fs::write(&gradebook, encode(&sheet.replace('§', ""))).expect("a file");
    std::fs::write(&pile, zip(&Vec::from_iter(files.iter().map(|it| (it.0, it.1.clone().into())))))
        .expect("a file");
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorumscope"));
    let ended = program
        .args(["marks", "--column", column, "--gradebook"])
        .args([gradebook, pile])
        .output()
        .expect("it runs");
    let said = String::from_utf8(ended.stderr).expect("a text");
    assert_eq!(ended.status.success(), sheet.contains('§'), "{name}: {files:?}\n{said}");
    assert!(
        ended.stdout == encode(&sheet.replace('§', "4")),
        "{name}: {}\n{said}",
        String::from_utf8_lossy(&ended.stdout)
    );
    said
}

fn by(student: &str) -> String {
    hand_in("", student)
}

#[test]
fn only_the_marks_change() {
    let files = [
        ("Ann Lee_51_assignsubmission_file/a", by("x")),
        ("Bo Li_53_assignsubmission_file/a", by("Bo Li")),
    ];
    let said = fill("moodle", MOODLE, "Grade", |it| it.into(), &files);
    assert!(["Bo Li_53", "line 3", "line 4"].iter().all(|it| said.contains(it)), "{said}");

    let zoe = ("z.txt", by("zoe\u{308} ünal"));
    let files = [("leeann_61_7001_a.txt", by("Ann Lee")), zoe.clone()];
    assert_eq!(fill("canvas", CANVAS, "week 3", |it| it.into(), &files).lines().count(), 3);
    fill(
        "excel",
        &CANVAS.replace(',', ";").replace(";61;", ";61,0;"),
        "Week 3 (812)",
        |it| it.chars().map(|it| it as u8).collect(),
        &files,
    );

    let files = [("W_dray_attempt_2026-10-05-09-15-02_a.txt", by("x")), zoe];
    let said = fill(
        "blackboard",
        BLACKBOARD,
        "Week 3",
        |it| it.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        &files,
    );
    assert_eq!(said.lines().count(), 1);
}

#[test]
fn nothing_is_guessed() {
    let sheet = "Name,Student ID,Mark\nAnn Lee,1,\nLee Ann,2,\nBo Li,3,\nCy Ray,4,\nDi,005,§\n";
    let assignment = json!({"lessons": [{"key": "quorum"}], "practice": {"quorum": 2}});
    let blank =
        address("handin", &json!({"assignment": assignment, "work": {"student": "Cy Ray"}}));
    let files = [
        ("namesake", by("Ann Lee")),
        ("half", by("Bo")),
        ("first", blank),
        ("second", by("Cy Ray")),
        ("number", by("005")),
    ];
    let said = fill("guesses", sheet, "Mark", |it| it.into(), &files);
    assert_eq!(
        files.map(|it| said.contains(&format!("zip/{}", it.0))),
        [true, true, true, true, false],
        "{said}"
    );
}

#[test]
fn accents_matter_only_between_namesakes() {
    let sheet = "Name,Mark\nJosé Ruiz,§\nRené Roy,\nRene Roy,§\nZoë Lam,\nZoé Lam,\n";
    let files = [("a", by("Jose Ruiz")), ("b", by("Rene Roy")), ("c", by("Zoe Lam"))];
    assert!(fill("accents", sheet, "Mark", |it| it.into(), &files).contains("zip/c"));
}

#[test]
fn a_wrong_sheet_or_column_is_refused() {
    for (sheet, column, named) in [
        (CANVAS, "Week", "Week 2 (811)"),
        (CANVAS, "ID", "--column"),
        ("a,b\n1,2", "b", "Name"),
        ("Name,Email\nAnn,a@example.org", "b", "no column for marks"),
        ("PK\x03\x04", "b", "CSV"),
    ] {
        let ended = quorumscope(&[
            "marks",
            "runs",
            "--gradebook",
            &written("refused.csv", sheet).to_string_lossy(),
            "--column",
            column,
        ]);
        assert!(
            ended.code == 2 && ended.output.is_empty() && ended.complaints.contains(named),
            "{ended:?}"
        );
    }
}

#[test]
fn an_id_counts_only_where_the_names_agree() {
    let moodle = "Tunniste,Nimi,Ryhmä,Mark\nOsallistuja7,Ann Lee,Red,§\nOsallistuja8,Bo Li,Blue,\n";
    let canvas = "Student,ID,Mark\n\"Lee, Ann\",7,§\n\"Li, Bo\",8,\n";
    let plain = "Name,SID,Email,Mark\nAnn Lee,1007,a@example.org,§\nBo Li,1008,b@example.org,\n";
    let nobody = &plain.replace('§', "");
    let form = |start: &str| format!("{start},{}", by("x"));
    for (sheet, path, text) in [
        (
            &*format!("{moodle}Osallistuja9,Cy Ray,Red,§\n"),
            "Red_8_assignsubmission_file/a",
            by("x"),
        ),
        (&moodle.replace('§', ""), "Green_8_assignsubmission_file/a", by("Ann Lee")),
        (moodle, "Red-Ann Lee_7_assignsubmission_file/a", by("x")),
        (moodle, "Osallistuja_7_assignsubmission_file/a", by("x")),
        (canvas, "cs_8_2026_hw/leeann_7_7001_a.txt", by("x")),
        (&canvas.replace('§', ""), "cs_8_2026_hw.txt", by("Ann Lee")),
        ("Username,Mark\nray,\nd_ray,§", "Lab_d_ray_attempt_2026-10-05-09-15-02_a", by("x")),
        (canvas, "quiz.csv", form("id,sis_id,Answer\n7,")),
        (plain, "form.csv", form("Matricola,Posta,Risposta\n9999,A@example.org")),
        (plain, "a.eml", format!("From: a@example.org\n\n{}", by("x"))),
        (plain, "8-1 - Ann Lee - Oct 5, 2026 915 AM - a.txt", by("x")),
        (nobody, "friend.eml", format!("From: b@example.org\n\n{}", by("Ann Lee"))),
        (nobody, "mistyped.csv", form("Name,SID,Link\nAnn Lee,1008")),
        (nobody, "namesake.csv", form("Name,SID,Link\nAnn Lee,1009")),
    ] {
        fill("agreement", sheet, "Mark", |it| it.into(), &[(path, text)]);
    }
}

#[test]
fn a_maximum_is_found_in_any_language_and_only_students_count() {
    for sheet in [
        "Identificador,Nombre completo,Lab,Máxima\nParticipante7,Ann Lee,§,\"50,00\"",
        "Estudiante,ID,Lab (9)\nPuntos posibles,,50\n\"Lee, Ann\",7,§",
        "Name,SID,Lab,Lab - Max Points\nAnn Lee,7,§,50.0",
        "Cognome,Nome,Posta,Lab\nData,,,5.10.2026\nPunti,,,50\nLee,Ann,a@example.org,§",
        "Name,Lab Points Grade <Numeric MaxPoints:50 Weight:5>\nAnn Lee,§",
        "```\nName,Lab [Puntos totales: 50 Puntuación] |4\n(text),(points)\nAnn Lee,§\nTotal,0\n```",
        "Name,Lab (50 points)\nAnn Lee,§",
        "Name,Lab (out of 50)\nAnn Lee,§",
        "Name,Lab,Max\nAnn Lee,§,50",
    ] {
        let run = |options| fill_lab("maximum", &sheet.replace('§', ""), options);
        let unasked = run(&[]);
        assert!(unasked.code == 2 && unasked.output.is_empty(), "{sheet}: {unasked:?}");
        assert!(["50", "7", "--scale"].iter().all(|it| unasked.complaints.contains(it)));
        let unscaled = run(&["--no-scale"]);
        assert_eq!(unscaled.output, sheet.replace('§', "4"));
        assert_eq!((unscaled.code, unscaled.complaints.lines().count()), (0, 1), "{unscaled:?}");
        let scaled = if sheet.contains("50,00") { "\"28,57\"" } else { "28.57" };
        assert_eq!(run(&["--scale"]).output, sheet.replace('§', scaled));
    }
}

#[test]
fn no_other_number_in_a_title_is_a_maximum() {
    let files = [written("titles.txt", &by("Ann Lee")), written("titles.csv", "")];
    let [work, book] = files.each_ref().map(|it| it.to_str().expect("a path"));
    let run = |sheet: &str, title: &str, options: &[&str]| {
        std::fs::write(book, sheet.replace('§', "")).expect("a file");
        quorumscope(&[&["marks", work, "--gradebook", book, "--column", title], options].concat())
    };
    for (title, states_one) in [
        ("[CS 425] Lab 3", false),
        ("[Optional] Lab 3", false),
        ("Lab [Week 7]", false),
        ("Lab [Week: 7]", false),
        ("Lab <Part 2>", false),
        ("Lab <Part:2>", false),
        ("Lab (week 3 bonus points)", false),
        ("Lab 1 / 2", false),
        ("Lab (7 points)", true),
        ("Lab [Total Pts: 7 Score] |9", true),
    ] {
        for sheet in [
            format!("Student,ID,{title}\nPoints Possible,,14.00\nAnn Lee,7,§"),
            format!("Name,{title},Max\nAnn Lee,§,14"),
        ] {
            if !(sheet.starts_with("Name") && title.contains('|')) {
                assert_eq!(run(&sheet, title, &[]).code, 2, "{sheet}");
                assert_eq!(run(&sheet, title, &["--scale"]).output, sheet.replace('§', "8"));
            }
        }
        let plain = format!("Name,{title}\nAnn Lee,§");
        assert_eq!(run(&plain, title, &[]).output, plain.replace('§', "4"));
        assert_eq!(run(&plain, title, &["--scale"]).code == 0, states_one, "{title}");
    }
    for title in ["[CS 425] Lab [Total Pts: up to 14 Score] |9", "Lab (Week 6, 14 points)"] {
        let sheet = format!("Name,\"{title}\"\nAnn Lee,§");
        assert_eq!(run(&sheet, title, &["--scale"]).output, sheet.replace('§', "8"));
    }
}

#[test]
fn nothing_is_scaled_to_no_points() {
    for sheet in [
        "Student,ID,Lab (9)\nPoints Possible,,0.00\nAnn Lee,7,§",
        "Name,Lab [Total Pts: 0 Text] |4\nAnn Lee,§",
    ] {
        let run = |options| fill_lab("no-points", &sheet.replace('§', ""), options);
        assert_eq!(run(&[]).output, sheet.replace('§', "4"));
        let scaled = run(&["--scale"]);
        assert_eq!((scaled.code, &*scaled.output), (2, ""));
    }
}

#[test]
fn a_mark_above_the_maximum_is_listed() {
    for (maximum, option, is_listed) in
        [(3, "--no-scale", true), (4, "--no-scale", false), (3, "--scale", false)]
    {
        let sheet = format!("Identifier,Name,Lab,Maximum grade\nParticipant 7,Ann Lee,,{maximum}");
        let ended = fill_lab("too-high", &sheet, &[option]);
        assert_eq!((ended.code, ended.complaints.contains("Ann Lee")), (0, is_listed), "{ended:?}");
    }
}

#[test]
fn a_column_of_labels_gets_no_numbers() {
    for (title, labels) in [("Scale", "Done"), ("Skala", "Nein\nJa"), ("Barème", "1\r\n2\r\n3")] {
        let sheet = format!("Identifier,Name,Lab,{title}\nParticipant 7,Ann Lee,,\"{labels}\"");
        for options in [&[][..], &["--scale"], &["--no-scale"]] {
            let ended = fill_lab("labels", &sheet, options);
            assert_eq!((ended.code, &*ended.output), (2, ""), "{title}");
            assert!(ended.complaints.contains("Moodle"), "{ended:?}");
        }
    }
}

#[test]
fn a_total_that_lacks_parts_fills_no_cell() {
    let work = |other: serde_json::Value| {
        let assignment = json!({"lessons": [{"key": "quorum"}, other]});
        address("handin", &json!({"assignment": assignment, "work": {"student": "Ann Lee"}}))
    };
    let sheet = "Name,Lab\nAnn Lee,\nBo Li,";
    let book = written("partial.csv", sheet);
    let run = |text: &str, options: &[&str]| {
        let file = written("partial.txt", text);
        let [file, book] = [&file, &book].map(|it| it.to_str().expect("a path"));
        let command = ["marks", file, "--gradebook", book, "--column", "Lab", "-o", book];
        let ended = quorumscope(&[&command, options].concat());
        assert_eq!(ended.code, 2, "{ended:?}");
        assert_eq!(std::fs::read_to_string(book).expect("a file"), sheet);
        ended.complaints
    };
    for is_story in [true, false] {
        let own = json!({"key": "0a", "own": "Mine", "is_story": is_story});
        assert!(run(&work(own), &[]).contains("--assignment"));
    }
    assert!(run(&work(json!({"key": "newer"})), &[]).contains("newer"));
    let [quorum, ring] = ["quorum", "ring"].map(|it| address("receipt", &receipt(it)));
    let receipts = format!("Name,Link\nAnn Lee,{quorum}\nBo Li,{ring}");
    let both = address("assignment", &json!({"lessons": [{"key": "ring"}, {"key": "quorum"}]}));
    for options in [&[][..], &["--assignment", &both]] {
        assert_eq!(run(&receipts, options).matches("partial.txt").count(), 2);
    }
}

/// Fills the column "Lab" of `sheet` from Ann Lee's hand-in, which scores 4 of 7.
fn fill_lab(name: &str, sheet: &str, options: &[&str]) -> Ended {
    let paths =
        [written(&format!("{name}.txt"), &by("Ann Lee")), written(&format!("{name}.csv"), sheet)];
    let [work, book] = paths.each_ref().map(|it| it.to_string_lossy());
    quorumscope(&[&["marks", &*work, "--gradebook", &*book, "--column", "Lab"], options].concat())
}

#[test]
fn a_scaled_mark_is_written_as_the_sheet_writes_numbers() {
    for (sheet, mark) in [
        ("Name,Lab,Max\nAnn Lee,§,70.00", "40"),
        ("Name,Lab,Max\nAnn Lee,§,3.5", "2"),
        ("Name,Lab,Max\nAnn Lee,§,\"1,000.00\"", "571.43"),
        ("Name;Lab;Max\nAnn Lee;§;1", "0,57"),
        ("Name;Lab;Max;Quiz\nAnn Lee;§;10;2.5", "5.71"),
    ] {
        let filled = fill_lab("scaled", &sheet.replace('§', ""), &["--scale"]).output;
        assert_eq!(filled, sheet.replace('§', mark));
        assert_eq!(fill_lab("scaled", &filled, &["--scale"]).complaints.lines().count(), 1);
    }
    let ended = fill_lab("scaled", "Name,Lab (812)\nAnn Lee,", &["--scale"]);
    assert_eq!((ended.code, &*ended.output), (2, ""));
}

#[test]
fn another_value_stays_and_is_listed_until_the_teacher_replaces_it() {
    let sheet = |cell: &str| format!("Name,Lab\nAnn Lee,{cell}");
    for (old, by_default, replaced) in [
        ("Needs Grading", "4", "4"),
        ("-", "4", "4"),
        ("04.00", "04.00", "04.00"),
        ("Exempt", "Exempt", "4"),
        ("0.00", "0.00", "4"),
        ("4.5", "4.5", "4"),
    ] {
        for (options, cell) in [(&[][..], by_default), (&["--replace"], replaced)] {
            let ended = fill_lab("kept", &sheet(old), options);
            assert_eq!((ended.code, &ended.output), (0, &sheet(cell)));
            let is_listed =
                ended.complaints.lines().any(|it| it.contains("Ann Lee") && it.contains(old));
            assert_eq!(is_listed, by_default != replaced, "{ended:?}");
        }
    }
}

#[test]
fn another_name_inside_fills_nobodys_cell_and_both_are_listed() {
    let rest = "Name,Username,Email,SID,Group,Mark";
    let [ann, bo] = ["Ann Lee,alee,a@x.org,1007,Red,", "Bo Li,bli,b@x.org,1008,Blue,"];
    let moodle = format!("Identifier,{rest}\nParticipant 7,{ann}\nParticipant 8,{bo}");
    let canvas = format!("ID,{rest}\n7,{ann}\n8,{bo}");
    let cy = by("Cy Ray");
    let list = format!("Cy Ray: {cy}\nAnn Lee: ");
    let layouts = [
        ("Ann Lee_7_assignsubmission_file/a.txt", ""),
        ("Red_9_assignsubmission_file/a.txt", ""),
        ("leeann_7_7001_a.txt", ""),
        ("Lab_alee_attempt_2026-10-05-09-15-02_a.txt", ""),
        ("7-1 - Ann Lee - Oct 5, 2026 915 AM/a.txt", ""),
        ("form.csv", "Name,Link\nAnn Lee,"),
        ("form.csv", "Name,SID,Link\nAnn Lee,1007,"),
        ("form.csv", "Posta,Risposta\na@x.org,"),
        ("a.eml", "From: a@x.org\n\n"),
        ("a.eml", "From: Ann Lee <a@x.org>\n\n"),
        ("list.txt", list.as_str()),
        ("one.txt", "Ann Lee: "),
        ("Ann Lee.txt", ""),
        ("week-3-ann-lee.txt", ""),
        ("Lee, Ann/a.txt", ""),
        ("1007.txt", ""),
    ];
    let paths =
        Vec::from_iter(layouts.iter().enumerate().map(|(at, it)| format!("f{at}/{}", it.0)));
    for sheet in [&moodle, &canvas, &format!("{rest}\n{ann}\n{bo}")] {
        for inside in ["Bo Li", "li, bo", "Bo", "1008", "b@x.org", "Bo J. Li", "Gus Moss"] {
            let link = by(inside);
            let texts = layouts.iter().map(|(_, start)| format!("{start}{link}"));
            let files = Vec::from_iter(paths.iter().map(String::as_str).zip(texts));
            let said = fill("inside", sheet, "Mark", |it| it.into(), &files);
            for path in &paths {
                let is_listed = said.lines().any(|it| it.contains(path) && it.contains(inside));
                assert!(is_listed, "{path} {inside}: {said}");
            }
        }
    }
    let both = [("leeann_7_7001_a.txt", by("Bo Li")), ("leeann_7_7002_b.txt", cy)];
    fill("inside", &canvas, "Mark", |it| it.into(), &both);
    let said =
        fill("inside", &canvas, "Mark", |it| it.into(), &[("leeann_7_7001_a.txt", by("Bo Li"))]);
    assert!(said.lines().any(|it| it.contains("Ann Lee") && it.contains("Bo Li")), "{said}");
}

#[test]
fn half_a_match_fills_a_cell_only_if_nothing_contradicts_it() {
    let sheet = "Name,SID,Email,Mark\nRobert Reed,1008,r@x.org,§\nAda Quill,1007,a@x.org,";
    for (path, start, inside, is_filled) in [
        ("a.csv", "Name,Link\nRobert Reed,", "Bob", true),
        ("a.csv", "Name,Link\nRobert Reed,", "Sunny", true),
        ("a.csv", "Name,SID,Link\nBob Reed,1008,", "R. Reed", true),
        ("a.csv", "Name,SID,Link\nMax Reed,1008,", "Max Reed", false),
        ("a.csv", "Name,SID,Link\nMax,1008,", "Max", false),
        ("a.csv", "Name,SID,Link\nAda,1008,", "x", false),
        ("a.csv", "Name,Email,Link\nRobert Reed,reed@x.org,", "Robert Reed", false),
        ("a.csv", "Name,SID,Email,Link\nRobert Reed,1007,r@x.org,", "Robert Reed", false),
        ("a.csv", "Name,Link\nGus Moss,", "Robert Reed", false),
        ("a.csv", "Name,Link\n李波,", "Robert Reed", false),
        ("a.eml", "From: other@y.org\n\n", "Robert Reed", false),
        ("Gus Moss_9_assignsubmission_file/a", "", "Robert Reed", false),
        ("mossgus_9_7001_a.txt", "", "Robert Reed", false),
        ("Robert Reed and Ada Quill.txt", "", "Robert Reed", true),
    ] {
        let sheet = sheet.replace('§', if is_filled { "§" } else { "" });
        let files = [(path, format!("{start}{}", by(inside)))];
        let said = fill("halves", &sheet, "Mark", |it| it.into(), &files);
        assert!(is_filled || said.contains(path), "{start}: {said}");
    }
}

#[test]
fn a_moodle_folder_needs_its_students_or_groups_very_name() {
    for (folder, first, second) in [
        ("Ann Lee_7", "Ann Lee,,§", "Ann Lee,,"),
        ("Ann Lee and Bo Li_7", "Ann Lee,Ann Lee and Bo Li,§", "Bo Li,Ann Lee and Bo Li,§"),
        ("Mary Ann Lee_7", "Ann Lee,,", "Mary Ann Lee,,"),
        ("🦊_8", "Ann Lee,🦊,§", "Bo Li,🐻,"),
        ("T_8", "Ann Lee,,", "Bo Li,,"),
    ] {
        let sheet = format!("ID,Name,Gruppe,Mark\nTeilnehmer/in7,{first}\nTeilnehmer/in8,{second}");
        let path = format!("{folder}_assignsubmission_file/a");
        fill("folders", &sheet, "Mark", |it| it.into(), &[(&path, by("x"))]);
    }
}

#[test]
fn a_student_is_found_in_other_spellings_and_any_doubt_is_told() {
    let form = |start: &str, name: &str| format!("{start},{}", by(name));
    let bo = "Name,SID,Email,Mark\nBo Li,001008,b@example.org,§";
    let not_bo = &bo.replace('§', "");
    let attempt = "Lab_d_ray_attempt_2026-10-05-09-15-02_a";
    let team = "Red_8_assignsubmission_file/a";
    for (sheet, path, text, is_told) in [
        ("Nombre,Apellido,Mark\nBo,Li,§", "a", by("Bo Li"), false),
        ("Name,Vorname,Mark\nLiu,Li,§", "a", by("Li Liu"), false),
        ("姓名,学号,Mark\n王伟,20261,§\n李娜,20262,", "a", by("王伟"), false),
        ("Name,Usuario,Mark\nCy,ray,\nDi,d_ray,§", attempt, by("x"), false),
        ("Name,Groups,Mark\nCy,Red,§\nDi,Red,§", team, by("x"), false),
        ("Identifier,Mark\nParticipant 8,§", team, by("x"), true),
        ("Student,ID,Mark\n\"An, Ana\",8,§", "anana_8_900_a", by("x"), false),
        ("Student,ID,Mark\nBo Li,8,", "cs_101_2026_a", by("Bo Li"), true),
        ("Student,ID,Mark\nBo Li,8,", "libo_9_900_a", by("Bo Li"), true),
        ("Name,ID,Mark\nBo Li,20261008,§", "libo_9_900_a", by("Bo Li"), false),
        (bo, "libo_9_900_a", by("x"), false),
        (bo, "a.csv", form("SID,Link\n1008", "Bo"), false),
        (bo, "a.csv", form("SID,Link\n001008", "Bob Li"), true),
        (not_bo, "a.csv", form("SID,Link\n001008", "Cy Ray"), true),
        (not_bo, "a.csv", form("Email,Partner,Link\nc@example.org,b@example.org", "Cy Ray"), true),
    ] {
        let said = fill("spellings", sheet, "Mark", |it| it.into(), &[(path, text)]);
        assert_eq!(said.contains(&format!("zip/{path}")), is_told, "{sheet}: {said}");
    }
}

#[test]
fn a_form_follows_the_three_rules() {
    let sheet = "Name,Matricola,Email,Mark\nRobert Reed,1008,r@x.org,§\nAda Quill,1007,a@x.org,";
    for (form, typed, is_filled, is_told) in [
        ("Name,SID,Link\nBob,1008", "Bob", true, true),
        ("Name,Your university e-mail,Link\n罗伯特,r@x.org", "罗伯特", true, true),
        ("Name,Student no. (4 digits),Link\nBob,1008", "Bob", true, true),
        ("Name,Matricola,Link\nBob,1008", "Bob", true, true),
        ("Name,Compagno,SID,Link\nBob,a@x.org,1008", "Bob", true, true),
        ("Name,SID,SID,Link\nBob,1008,1007", "Bob", true, true),
        ("SID,Compagno,Link\n1008,Ada Quill", "Robert Reed", true, false),
        ("Name,SID,Link\nAda J. Quill,1008", "x", false, true),
        ("Name,Compagno,Link\nRobert Reed,1007", "x", true, false),
        ("Name,Room,Link\nRobert Reed,4711", "x", true, false),
        ("Name,Posta,Link\nRobert J. Reed,r@x.org", "x", true, false),
        ("Partner's name,Link\nAda Quill", "Robert Reed", true, false),
        ("Name,Compagno,Link\nBob,a@x.org", "Bob", false, true),
        ("Email (partner),Link\na@x.org", "Bob", false, true),
        ("Compagno,Link\nAda Quill", "Bob Reed", false, true),
        ("Name,SID,Email,Link\nBob,1008,a@x.org", "Bob", false, true),
    ] {
        let sheet = sheet.replace('§', if is_filled { "§" } else { "" });
        let files = [("a.csv", format!("{form},{}", by(typed)))];
        let said = fill("rules", &sheet, "Mark", |it| it.into(), &files);
        assert_eq!(said.contains("zip/a.csv"), is_told, "{form}: {said}");
    }
}

#[test]
fn an_output_file_gets_what_would_be_printed() {
    let paths = [
        written("saved.txt", &by("Zoë")),
        written("saved-book.csv", "Name,Lab\r\nZoë,"),
        written("saved.csv", ""),
    ];
    let [work, book, file] = paths.each_ref().map(|it| it.to_str().expect("a path"));
    for command in [&["marks", work][..], &["marks", work, "--gradebook", book, "--column", "Lab"]]
    {
        let save = |path: &str| quorumscope(&[command, &["--output", path]].concat());
        let (printed, saved) = (quorumscope(command), save(file));
        assert_eq!(std::fs::read_to_string(file).expect("a file"), printed.output);
        assert_eq!((saved.code, &*saved.output, saved.complaints), (0, "", printed.complaints));
        assert_eq!(save(&format!("{file}/below")).code, 2);
    }
}
