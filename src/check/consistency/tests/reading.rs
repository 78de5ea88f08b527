//! Tests the notation.

use crate::check::consistency::notation::{Mistake, read};
use crate::check::consistency::{STEPS_MAX, choices, judge};
use crate::sim::random::{Stream, StreamPurpose};

/// The texts of a group mean the same.
const SPELLINGS: [&[&str]; 4] = [
    &[
        "P: W(x)1 R(x)2",
        "P:W(x)1R(x)2",
        "P: w x=1, r x = 2",
        "P: W(x=1); R(x)=2.",
        "P: W(x,1) R(x) 2",
        "P: set(x, 1) get(x) -> 2",
        "P: Wx1 Rx2 # why: stale",
        "\u{feff}P: W1(x)1\r\nP: read(“x”) → “2”",
    ],
    &[
        "P: W(x)1@8-14 R(x)?@14-20",
        "P:      |-Wx1-|-Rx?-|",
        "P:\t|W(x)1|–Rx?–|",
        "P: W x=1 @ 8 – 14, Rx?@14-20",
    ],
    &["P: R(x)nil@3-3 CAS(x,1,2)@4-?", "P: R(x)\u{22a5}@3 cas(x, 1, 2)?@4-?"],
    &["P: W(y)1 R(x)0", "initial: 0\nP: W(y)1 R(x)0"],
];

#[test]
fn spellings_agree() {
    for group in SPELLINGS {
        for text in group {
            assert_eq!(read(text), Ok(read(group[0]).expect("a history")), "{text}");
        }
    }
}

#[test]
fn a_mistake_names_its_line() {
    for (text, line, mistake) in [
        ("# nothing", 1, Mistake::Empty),
        ("A: Wx1\nB: X(x)1", 2, Mistake::NotARequest),
        ("A: Wx1Rx1", 1, Mistake::NotARequest),
        ("A: W(x) R(x)1", 1, Mistake::NoValue),
        ("A: W(x)?", 1, Mistake::NoValue),
        ("A: CAS(x,1,2)@1-2", 1, Mistake::Condition),
        ("\n|--Wx1--", 2, Mistake::OpenBar),
        ("A: Wx1@5-3", 1, Mistake::Times),
        ("A: Wx1@0.5", 1, Mistake::Times),
        ("A: Wx1@5\nB: Rx1", 2, Mistake::MixedTimes),
        ("initial: 0\ninitial: 1", 2, Mistake::Initial),
        (&"Wx1 ".repeat(201), 1, Mistake::TooManyRequests),
        (&"Wx1\n".repeat(33), 33, Mistake::TooManyClients),
    ] {
        assert_eq!(read(text).map_err(|it| (it.line, it.mistake)), Err((line, mistake)), "{text}");
    }
}

#[test]
fn damaged_histories_are_judged_or_refused() {
    let (mut dice, texts) = (Stream::new(0, StreamPurpose::Practice), SPELLINGS.concat());
    let mut below = |bound: usize| dice.below(bound as u64) as usize;
    let (alphabet, mut judged) = (Vec::from_iter(texts.concat().chars()), 0);
    for _ in 0..20_000 {
        let mut letters = Vec::from_iter(texts[below(texts.len())].chars());
        for _ in 0..=below(3) {
            let at = below(letters.len());
            letters.splice(at..at + below(2), vec![alphabet[below(alphabet.len())]; below(3)]);
        }
        let text = String::from_iter(letters);
        match read(&text) {
            Ok(history) => {
                assert!(judge(&history.requests, STEPS_MAX)[1].holds().is_some(), "{text}");
                assert!(
                    choices(&history.requests, STEPS_MAX)
                        .iter()
                        .all(|it| it.value < history.values.len()),
                    "{text}"
                );
                judged += 1;
            }
            Err(error) => assert!(error.line <= text.split(['\n', '\r']).count(), "{text}"),
        }
    }
    assert!(judged > 2_000, "{judged}");
}
