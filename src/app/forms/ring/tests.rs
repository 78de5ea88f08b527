use super::*;
use crate::app::{FileMsg, Model, update};
use crate::effort;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// Summarizes a ring as `range | nodes, with + for those that join | keys | N R W`.
fn summary(ring: &TypedRing) -> String {
    let later = ring.tokens.keys().filter(|name| !ring.nodes.contains(name));
    let nodes = ring.nodes.iter().map(|name| ("", name)).chain(later.map(|name| ("+", name)));
    let nodes = nodes.map(|(sign, name)| format!("{sign}{name}{:?}", ring.tokens[name]));
    let keys = ring.keys.iter().map(|(name, at)| format!("{name}@{at}"));
    let counts = [("N", ring.n), ("R", ring.r), ("W", ring.w)];
    let counts = counts.iter().filter_map(|(name, count)| Some(format!("{name}{}", (*count)?)));
    let range = format!("{}..{}", ring.range.from, ring.range.to);
    [range].into_iter().chain(nodes).chain(keys).chain(counts).collect::<Vec<_>>().join(" ")
}

const ACCEPTED: &[(&str, &str)] = &[
    ("A=10, B=40", "0..49 A[10] B[40]"),
    ("B:40 A:10 B:90", "0..99 B[40, 90] A[10]"),
    ("n1: -6\nn2: -5, 7", "-8..7 n1[-6] n2[-5, 7]"),
    ("\u{feff}n1:\u{a0}\u{2212}6\r\n\r\nn2\t\u{2013}5\t+7\r\n", "-8..7 n1[-6] n2[-5, 7]"),
    ("The tokens are n1: 5, 8; n4: -5, 20.", "-10..29 n1[5, 8] n4[-5, 20]"),
    ("token(n1) = {5, 8}\ntoken(n2) = [11]\ntoken(row) = 3", "0..15 n1[5, 8] n2[11] row@3"),
    ("{\"A\": [1, 2], 'my key': 3}", "0..15 A[1, 2] my key[3]"),
    ("Tokens:\n- Node A at 30\u{b0} # first\n- Server B -> 350", "0..399 A[30] B[350]"),
    ("node 1: 4, node-2: 5, 10.0.0.3: 0xf", "0..15 1[4] node-2[5] 10.0.0.3[15]"),
    (
        "\u{ff21}\u{ff1a}\u{ff11}\u{ff0c}\u{ff12}\u{ff1b}B: \u{2212} 3, - 4",
        "-8..7 A[1, 2] B[-3, -4]",
    ),
    ("ring: -8 to 7; A: 1", "-8..7 A[1]"),
    ("A ring runs from -8 to -1. B: -2", "-8..-1 B[-2]"),
    ("ring 0..99, A: 1", "0..99 A[1]"),
    ("Range: 0\u{2013}99; A: 1", "0..99 A[1]"),
    ("ring: 0 - 99; A: 1", "0..99 A[1]"),
    ("ring: [0, 100); A: 1", "0..99 A[1]"),
    ("ring size 64; A: 1", "0..63 A[1]"),
    ("ring: 0 … 2^32-1; A: 1", "0..4294967295 A[1]"),
    (
        "A: -2^63, 3074457345618258602",
        "-9223372036854775808..9223372036854775807 A[-9223372036854775808, 3074457345618258602]",
    ),
    ("A: 1\nkey row: -5\nkey cart:42 = 3\nkey x:2", "-8..7 A[1] cart:42@3 row@-5 x@2"),
    ("keys: x=3, y=5; A=1, key: 2, B=4", "0..15 A[1] B[4] key@2 x@3 y@5"),
    ("A: 1; keys: 3, 5", "0..15 A[1] key1@3 key2@5"),
    ("A: 1\njoin n5: -4, 6\nNode n6 joins at 2 and 3", "-8..7 A[1] +n5[-4, 6] +n6[2, 3]"),
    ("A=1, B=2, copies: 2", "0..15 A[1] B[2] N2"),
    ("A=1, B=2\n2 copies", "0..15 A[1] B[2] N2"),
    ("RF=2, A=1, B=2, N=3", "0..15 A[1] B[2] N[3] N2"),
    ("A=1, B=2, N=2, R=1, W=2", "0..15 A[1] B[2] N2 R1 W2"),
    ("A=1, B=2.\nTwo copies.", "0..15 A[1] B[2] N2"),
    ("s0: 1, k1: 5, key2: 6", "0..15 s0[1] k1@5 key2@6"),
    ("k1: 5, k2: 6, node orange: 7, replica1: 8", "0..15 orange[7] replica1[8] k1@5 k2@6"),
    ("k1: 5, k2: 6", "0..15 k1[5] k2[6]"),
    ("M=1, N=2", "0..15 M[1] N[2]"),
    ("A=1, N=40", "0..49 A[1] N[40]"),
    ("A=1, node N=2, R=3", "0..15 A[1] N[2] R[3]"),
];

#[test]
fn reads_what_people_type() {
    let read = |text| TypedRing::parse(text).map(|ring| summary(&ring));
    let all = ACCEPTED.iter().map(|(text, expected)| (text, read(text), expected));
    let wrong: Vec<_> =
        all.filter(|(_, read, expected)| read.as_deref() != Ok(**expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_mistake_names_its_line() {
    use Mistake::*;
    let cases = [
        (" \n# nothing", None, NoNodes),
        ("join A: 1", None, NoNodes),
        ("A: 1\r\nB: 2?", Some(2), Symbol('?')),
        ("\"A: 1", Some(1), OpenQuote),
        ("A - 10", Some(1), LooseDash),
        ("A: 0.5", Some(1), NotWhole("0.5".into())),
        ("A: 1,000", Some(1), Thousands),
        ("A: 1\ncopeis: 2", Some(2), Misspelled { word: "copeis".into(), meant: "copies" }),
        ("A: 2^63", Some(1), TooLarge("2^63".into())),
        ("A: 1\n\n5, 6", Some(3), NoName),
        ("A: 1\nB:", Some(2), NoNumber("B".into())),
        ("A=, B=4", Some(1), NoNumber("A".into())),
        ("jion n5: 4", Some(1), SeveralWords(vec!["jion".into(), "n5".into()])),
        ("A: 10-20", Some(1), RangeOfTokens),
        ("ring: 7 to -8", Some(1), BadRange),
        ("ring: 7 to", Some(1), BadRange),
        ("A: 1\nkey x: 1, 2", Some(2), NotOneNumber("x".into())),
        ("A: 1\nkey x: 1\nkey x: 2", Some(3), Repeated("x".into())),
        ("ring: 8\nring: 9", Some(2), Repeated("ring".into())),
        ("A: 1\njoin B: 1", Some(2), TakenToken { token: 1, owner: "A".into() }),
        ("A: 8\nring: -8 to 7", Some(1), Outside { position: 8, from: -8, to: 7 }),
        ("A: 1\njoin A: 2", Some(2), AlreadyMember("A".into())),
        ("A: 1\njoin B: 2\nN=2", Some(3), Count { name: "N".into(), most: 1 }),
        ("A=1, B=2\nN=1, W=2", Some(2), Count { name: "W".into(), most: 1 }),
    ];
    let all = cases
        .into_iter()
        .map(|(text, line, mistake)| (text, TypedRing::parse(text), (line, mistake)));
    let wrong: Vec<_> =
        all.filter(|(_, read, expected)| read.as_ref().err() != Some(expected)).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn limits_are_mistakes_too() {
    let many = |count, entry: fn(u32) -> String| (0..count).map(entry).collect::<String>();
    let nodes = many(1_025, |at| format!("n{at}: {at}\n"));
    for text in
        [nodes, many(513, |at| format!("A: {at}\n")), many(4_097, |at| format!("key k{at}: 1\n"))]
    {
        let read = TypedRing::parse(&text);
        assert!(
            matches!(read, Err((line, Mistake::TooMany { .. })) if line == Some(text.lines().count()))
        );
    }
    assert_eq!(TypedRing::parse(&("a".repeat(65) + ": 1")), Err((Some(1), Mistake::LongName(64))));
}

/// Generates one of the valid ring texts in `ACCEPTED`, with up to three random snippets inserted.
fn damaged() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        "[-+:=;,.()\\[\\]\"'^# \n0-9]{1,2}",
        " (key|join|node|ring|to|N|W|Alice|Bob|copies|2\\^63-1) ",
        any::<char>().prop_map(String::from),
    ];
    let edits = prop::collection::vec((any::<prop::sample::Index>(), piece), 0..4);
    (prop::sample::select(ACCEPTED), edits).prop_map(|((text, _), edits)| {
        let mut letters: Vec<char> = text.chars().collect();
        for (at, piece) in edits {
            let at = at.index(letters.len() + 1);
            letters.splice(at..at, piece.chars());
        }
        letters.into_iter().collect()
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort::small_or(100, 1_500), rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_refused_or_gives_a_run_whose_text_reads_back(text in damaged()) {
        let mut model = Model::new();
        update(&mut model, FileMsg::TypeRing(text.clone()));
        update(&mut model, FileMsg::UseRing);
        let (card, typed) = (model.own_ring(), TypedRing::parse(&text));
        prop_assert_eq!(&card.text, &text);
        prop_assert_eq!(card.problem.is_some(), typed.is_err(), "{:?}", card.problem);
        if let Ok(typed) = typed {
            let mut other = Model::new();
            update(&mut other, FileMsg::OpenText(model.saved_run()));
            let again = TypedRing::parse(&other.own_ring().text);
            prop_assert_eq!(again.map(|ring| TypedRing { n: typed.n, r: typed.r, w: typed.w, ..ring }), Ok(typed));
        }
    }
}
