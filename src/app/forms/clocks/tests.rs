use super::{Mistake, TypedClocks};
use crate::app::own_clocks::Comparison;
use crate::app::{ClocksMsg, FileMsg, Model, Panel, Request, update};
use crate::checked::narrow;
use crate::sim::random::{Stream, StreamPurpose};
use std::rc::Rc;

/// Types `text` into the clocks form, and returns the comparison or the error. For valid clocks, also asserts that the
/// form's share link gives the same comparison.
fn compared(model: &mut Model, text: &str) -> Result<Rc<Comparison>, String> {
    update(model, ClocksMsg::Type(text.to_owned()));
    update(model, ClocksMsg::Compare);
    let found = model.own_clocks().result.clone().expect("a result")?;
    let [Request::CopyLink(link)] = &update(model, ClocksMsg::Share)[..] else { panic!() };
    let run = model.saved_run();
    update(model, FileMsg::OpenText("clocks=(9)".to_owned()));
    update(model, FileMsg::OpenText(link.clone()));
    assert_eq!(model.own_clocks().result, Some(Ok(Rc::clone(&found))), "{link}");
    assert_eq!(model.saved_run(), run, "{link}");
    assert!(model.notices().is_empty(), "{link}");
    assert_eq!(model.run().panel(), Panel::OwnClocks);
    Ok(found)
}

#[test]
fn the_forms_of_exams_are_read() {
    let cases = [
        ("D3 = [Sx:2, Sy:1]", "Sx Sy; D3 [2, 1]"),
        ("D3([Sx,2],[Sy,1])", "Sx Sy; D3 [2, 1]"),
        ("D3 [(Sx, 2), (Sy, 1)].", "Sx Sy; D3 [2, 1]"),
        ("D3: [Sx,2], [Sy,1] # Q&A", "Sx Sy; D3 [2, 1]"),
        ("- D3: Sx=2 Sy=1", "Sx Sy; D3 [2, 1]"),
        ("1. D3 Sx:2, Sy:1", "Sx Sy; D3 [2, 1]"),
        ("Ｄ３：｛“Sx”：2；'Sy' → 1｝", "Sx Sy; D3 [2, 1]"),
        ("A:2 B:1\r\n\r\n{}", "A B; V2 [0, 0]; V1 [2, 1]"),
        ("(2,1,0)", "P1 P2 P3; V1 [2, 1, 0]"),
        ("b) ⟨2 1⟩", "P1 P2; b [2, 1]"),
        ("VC(a) = <2,1>", "P1 P2; VC a [2, 1]"),
        ("Version 1: {1:2, 7:1}", "1 7; Version 1 [2, 1]"),
        ("a: 2,1; a': 0,3", "P1 P2; a [2, 1]; a' [0, 3]"),
        ("a=(1,0), b=(0,1)", "P1 P2; a [1, 0]; b [0, 1]"),
        ("[1,0] and [0,1]", "P1 P2; V1 [1, 0]; V2 [0, 1]"),
    ];
    for (text, expected) in cases {
        let found = compared(&mut Model::new(), text).expect(text);
        let rows = found.rows.iter().map(|row| format!("; {} {:?}", row.name, row.counters));
        assert_eq!(found.nodes.join(" ") + &rows.collect::<String>(), expected, "{text}");
    }
}

#[test]
fn a_mistake_names_its_line() {
    let text = |text: &str| text.to_owned();
    let cases = [
        ("# nothing", 1, Mistake::Empty),
        ("[A:1]\n[A:1", 2, Mistake::Brackets),
        ("[A:1] + 2", 1, Mistake::Symbol('+')),
        ("(1,−2)", 1, Mistake::BadCounter(text("-2"))),
        ("[A:1.5]", 1, Mistake::BadCounter(text("1.5"))),
        ("[A:1, B]", 1, Mistake::NoCounter(text("B"))),
        ("[A2, B1]", 1, Mistake::NoCounter(text("A2"))),
        ("D1 =", 1, Mistake::NoCounter(text("D1"))),
        ("[A:1, 2]", 1, Mistake::NoNode(2)),
        ("[(1,0),(0,1)]", 1, Mistake::Unclear),
        ("[{A:1, B:1}, {C:2}]", 1, Mistake::Unclear),
        ("D = [A:1], [B:1]", 1, Mistake::Unclear),
        ("[A:1, A:2]", 1, Mistake::RepeatedNode(text("A"))),
        ("a=(1)\na=(2)", 2, Mistake::RepeatedName(text("a"))),
        ("[Sx:1]\n[sx:2]", 2, Mistake::Spelling(text("sx"), text("Sx"))),
        ("[A:1]\n\n(1)", 3, Mistake::MixedForms),
        ("(1,0)\n(1,0,0)", 2, Mistake::Length { found: 3, expected: 2 }),
        (&"(1)\n".repeat(17), 17, Mistake::TooMany { what: "clocks", most: 16 }),
        (&"1,".repeat(13), 1, Mistake::TooMany { what: "nodes", most: 12 }),
    ];
    for (text, line, mistake) in cases {
        assert_eq!(TypedClocks::parse(text), Err((line, mistake)), "{text}");
    }
}

#[test]
fn random_clocks_agree_with_a_comparison_of_numbers() {
    let mut model = Model::new();
    for seed in 0..500 {
        let mut dice = Stream::new(seed, StreamPurpose::Practice);
        let count = 1 + dice.below(12);
        let clocks = Vec::from_iter((0..count).map(|_| [0; 3].map(|_| dice.below(4))));
        let text: String = clocks.iter().map(|clock| format!("{clock:?}\n")).collect();
        let found = compared(&mut model, &text).expect(&text);
        let is_below = |a: &[u64], b: &[u64]| a != b && a.iter().zip(b).all(|(a, b)| a <= b);
        let highest = [0, 1, 2].map(|at| clocks.iter().map(|it| it[at]).max().expect("a clock"));
        assert_eq!((found.rows.len(), &found.merged[..]), (clocks.len(), &highest[..]), "{text}");
        for (at, row) in found.rows.iter().enumerate() {
            let own = &row.counters;
            assert_eq!(*own, clocks[row.name[1..].parse::<usize>().expect("a number") - 1]);
            assert_eq!(row.is_returned, !clocks.iter().any(|it| is_below(own, it)), "{text}");
            for (from, old) in found.rows.iter().enumerate() {
                let is_between = |it: &[u64; 3]| is_below(&old.counters, it) && is_below(it, own);
                let is_parent = is_below(&old.counters, own) && !clocks.iter().any(is_between);
                assert_eq!(row.parents.contains(&from), is_parent, "{text}");
                // No arrow passes through another version.
                assert!(
                    !is_parent || found.rows[from + 1..at].iter().all(|it| it.lane != old.lane)
                );
            }
        }
    }
}

#[test]
fn damaged_clocks_are_read_or_refused_with_a_line() {
    let letters: Vec<char> = "()[]{}<>,;:=#&%-.'\" \n\t019aD✓é⟩\u{200b}＃＆".chars().collect();
    let texts = ["D3 = [Sx:2, Sy:1]\nD4([Sx,2],[Sz,1])", "a) (2,1,0); VC(b) = <0,1,3>"];
    let (mut model, mut read) = (Model::new(), 0);
    for seed in 0..5_000 {
        let mut dice = Stream::new(seed, StreamPurpose::Practice);
        let mut below = |bound: usize| narrow::<usize>(dice.below(bound as u64));
        let mut text: Vec<char> = texts[below(2)].chars().collect();
        for _ in 0..=below(4) {
            let at = below(text.len());
            text.splice(at..at + below(2), (below(3) > 0).then(|| letters[below(letters.len())]));
        }
        let text: String = text.into_iter().collect();
        match compared(&mut model, &text) {
            Ok(_) => read += 1,
            Err(problem) => assert!(problem.starts_with("Line "), "seed {seed}: {text}"),
        }
    }
    assert!((500..4_500).contains(&read), "{read} were read");
}
