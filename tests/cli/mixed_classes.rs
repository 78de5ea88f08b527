//! Marks random classes in mixed formats, with damaged files, namesakes, nicknames, partners and colliding ids. Some
//! hand-ins have a classmate's name inside, and some cells have a mark already.

use crate::marks::{address, receipt};
use crate::zip::deflated;
use crate::{effort, quorumscope, written};
use base64::prelude::*;
use rand_core::{RngCore, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::json;
use std::collections::BTreeMap;

/// Each name in the gradebook, with a nickname or its spelling in another script.
const NAMES: [(&str, &str); 9] = [
    ("Ann Lee", "Annie"),
    ("Bo Li", "李波"),
    ("Cy Ray", "Cyrus Ray"),
    ("Di Ray", "Di J. Ray"),
    ("Zoë Ünal", "Зоя Юнал"),
    ("Ed Fox", "Ted"),
    ("דנה כהן", "Dana Cohen"),
    ("علي كريمي", "علی کریمی"),
    ("王伟", "Wang Wei"),
];
/// The number of students in the class. Student number `n` earns `n` marks, so a score identifies its student.
const STUDENTS: usize = 5;
/// The number of the lesson step with a wrong answer in the released receipt. The receipt also has three right answers and
/// a solved puzzle.
const WRONG_STEP: &str = "3";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Route {
    Moodle,
    /// The student hands in through a Moodle group, whose id equals a classmate's participant number.
    Group,
    /// The student hands in through Canvas, with a Canvas id that equals a classmate's participant number.
    Canvas,
    Blackboard,
    Brightspace,
    Form,
    /// The student hands in through a form, with their own email address but a classmate's id number.
    MistypedForm,
    /// The student hands in through a form, which has a partner's email address and the student's own id number.
    PairWithId,
    /// The student hands in through a form, which has a partner's email address and no id number.
    Pair,
    /// The student hands in through a form. Its only id number is a partner's, and that column has an unknown title.
    ForeignPair,
    Workbook,
    Mailbox,
    Page,
    Word,
}
use Route::*;

const WITH_ID: [Route; 7] = [PairWithId, Moodle, Group, Blackboard, Form, Workbook, Mailbox];
const BY_NAME: [Route; 6] = [Pair, ForeignPair, Canvas, Brightspace, Page, Word];

#[derive(Debug)]
struct Student {
    number: usize,
    name: &'static str,
    /// The name that the student types, both in the hand-in and in a form.
    typed: &'static str,
    /// A classmate's name, which stands in the hand-in in place of `typed`.
    borrowed: Option<&'static str>,
    /// What the student's cell holds before the marking.
    old: &'static str,
    partner: usize,
    route: Route,
    /// If the student's link is cut short, how many of its letters remain.
    cut: Option<usize>,
}

impl Student {
    fn link(&self) -> String {
        let done = receipt("quorum");
        let answers = done["answers"].as_object().expect("answers").iter();
        let right = answers.filter(|(step, _)| *step != WRONG_STEP);
        let mut lesson =
            json!({"edition": 1, "answers": BTreeMap::from_iter(right.take(self.number))});
        if self.number == STUDENTS - 1 {
            lesson["puzzle"] = json!({"moves": done["solution"]});
        }
        let work =
            json!({"student": self.borrowed.unwrap_or(self.typed), "lessons": {"quorum": lesson}});
        let mut link = address(
            "handin",
            &json!({"assignment": {"lessons": [{"key": "quorum"}]}, "work": work}),
        );
        link.truncate(self.cut.unwrap_or(usize::MAX));
        link
    }

    /// Returns the path of the file that holds this student's hand-in, and the text that the student adds to that file.
    fn hand_in(&self) -> (String, String) {
        let Self { number, name, typed, partner, route, .. } = self;
        let classmate = (number + 1) % STUDENTS;
        let email = format!("s{number}@example.org");
        let link = self.link();
        let path = match route {
            Moodle => format!("{name}_5{number}_assignsubmission_file/a.txt"),
            Group => format!("Team {number}_5{classmate}_assignsubmission_file/a.txt"),
            Canvas => format!("{}_5{classmate}_7001_a.txt", name.to_lowercase().replace(' ', "")),
            Blackboard => format!("Lab_s{number}_attempt_2026-10-05-09-15-02_a.txt"),
            Brightspace => format!("5{classmate}-9 - {name} - Oct 5, 2026 915 AM/a.txt"),
            Form | MistypedForm => "cs_51_2026_form.csv".into(),
            PairWithId | Pair => "pairs.csv".into(),
            ForeignPair => "coppie.csv".into(),
            Workbook => "form.xlsx".into(),
            Mailbox => "class.mbox".into(),
            Page => "class.html".into(),
            // Nothing else would tell who handed it in.
            Word if self.borrowed.is_some() => format!("{number}/{name}.docx"),
            Word => format!("{number}.docx"),
        };
        let text = match route {
            Form => format!("{email},,{link}\n"),
            MistypedForm => format!("{email},9000{classmate},{link}\n"),
            PairWithId => format!("{typed},s{partner}@example.org,9000{number},{link}\n"),
            Pair => format!("{typed},s{partner}@example.org,,{link}\n"),
            ForeignPair => format!("{typed},9000{partner},{link}\n"),
            Workbook => format!(
                "<row><c><v>9.000{number}E4</v></c><c><f>HYPERLINK(\"{link}\")</f></c></row>"
            ),
            Mailbox => format!(
                "From - Mon\nFrom: {email}\nContent-Transfer-Encoding: base64\n\n{}\n\n",
                BASE64_STANDARD.encode(link)
            ),
            Page => format!("<p>{name}: <a href=\"{link}\">{}...</a></p>", &link[..32]),
            _ => link,
        };
        (path, text)
    }
}

fn pack(class: &[Student]) -> Vec<u8> {
    let mut files = BTreeMap::from([(".DS_Store".to_owned(), String::new())]);
    for (path, text) in class.iter().map(Student::hand_in) {
        files.entry(path).or_default().push_str(&text);
    }
    let bytes = |path: &str, text: &str| match path.rsplit('.').next() {
        _ if path == "pairs.csv" => format!("Name,Partner's email,Student ID,Link\n{text}").into(),
        _ if path == "coppie.csv" => format!("Name,Compagno,Link\n{text}").into(),
        Some("csv") => format!("Posta,Matricola,Risposta\n{text}").into(),
        Some("xlsx") => deflated(&[("xl/worksheets/sheet1.xml", text.into())]),
        Some("docx") => deflated(&[("word/document.xml", text.into())]),
        _ => text.into(),
    };
    deflated(&Vec::from_iter(files.iter().map(|(path, text)| (&**path, bytes(path, text)))))
}

fn class(below: &mut dyn FnMut(usize) -> usize) -> Vec<Student> {
    let routes = [&WITH_ID[..], &BY_NAME, &[MistypedForm]].concat();
    let names = [(); STUDENTS].map(|()| NAMES[below(NAMES.len())]);
    let student = |number: usize| {
        let (name, nickname) = names[number];
        let route = routes[below(routes.len())];
        let may_differ = matches!(route, PairWithId | Pair | ForeignPair | Moodle | Mailbox);
        let typed = if may_differ && below(3) > 0 { nickname } else { name };
        // Under an unknown title, nothing tells a namesake's number from the student's own.
        let mut others = (1..STUDENTS).map(|step| (number + step) % STUDENTS);
        let partner =
            others.find(|at| route != ForeignPair || names[*at].0 != name).unwrap_or(STUDENTS);
        let cut = (below(5) == 0).then(|| 32 + below(60));
        let borrowed = Some(names[below(STUDENTS)].0).filter(|it| *it != name && below(3) == 0);
        let old = ["", "", "", "", "", "0", "2.50", "EX"][below(8)];
        Student { number, name, typed, borrowed, old, partner, route, cut }
    };
    (0..STUDENTS).map(student).collect()
}

#[test]
fn no_mark_is_wrong_or_changed_and_everyone_has_a_mark_or_a_note() {
    for seed in effort::thinned(effort::sample(0..1_000, 10, 0), 8) {
        let mut dice = Pcg32::seed_from_u64(seed);
        let mut below = |bound: usize| dice.next_u32() as usize % bound;
        let class = class(&mut below);
        let headers = [
            "Identifier,Full name,Email,ID number,Username,Group,Mark\n",
            "Tunniste,Nimi,Posti,Numero,Tunnus,Ryhmä,Mark\n",
        ];
        let mut book = headers[below(2)].to_owned();
        for Student { number: n, name, old, .. } in &class {
            book +=
                &format!("Osallistuja 5{n},{name},s{n}@example.org,9000{n},s{n},Team {n},{old}\n");
        }
        let book = written("mixed.csv", &book);
        let pile = written("cs_52_2026_mixed.zip", "");
        std::fs::write(&pile, pack(&class)).expect("a file");
        let [pile, book] = [&pile, &book].map(|it| it.to_string_lossy());
        let ended = quorumscope(&["marks", &pile, "--gradebook", &book, "--column", "Mark"]);
        let case = format!("seed {seed}: {class:?}\n{}{}", ended.output, ended.complaints);
        assert_eq!(ended.output.lines().count(), STUDENTS + 1, "{case}");
        let mut notes = Vec::from_iter(ended.complaints.lines());
        for (student, line) in class.iter().zip(ended.output.lines().skip(1)) {
            let mark = line.rsplit(',').next().expect("a cell");
            let is_unique = student.typed == student.name
                && class.iter().filter(|it| it.name == student.name).count() == 1;
            let is_certain = student.cut.is_none()
                && student.borrowed.is_none()
                && (is_unique && BY_NAME.contains(&student.route)
                    || WITH_ID.contains(&student.route));
            if !student.old.is_empty() {
                assert_eq!(mark, student.old, "{case}");
                let is_different = student.old != student.number.to_string();
                let place = format!("(line {}): {}", student.number + 2, student.old);
                assert!(!is_certain || ended.complaints.contains(&place) == is_different, "{case}");
            } else if is_certain || !mark.is_empty() {
                assert_eq!(mark, student.number.to_string(), "{case}");
            } else {
                let (path, _) = student.hand_in();
                notes.remove(notes.iter().position(|it| it.contains(&path)).expect(&case));
            }
        }
    }
}
