//! Writes random histories in each notation and reads them back, whole and damaged.

use super::reading::{MISTAKES, SPELLINGS, meaning};
use crate::check::consistency::notation::read;
use crate::check::consistency::{Judged, STEPS_MAX};
use crate::checked::narrow;
use crate::sim::random::{Stream, StreamPurpose};

/// Each notation's template for a write and for a read. K stands for the key, V for the value, and N for the client's
/// number.
const FORMS: [[&str; 2]; 15] = [
    ["W(K)V", "R(K)V"],
    ["W(K) V", "R(K):V"],
    ["WKV", "RKV"],
    ["WK(V)", "RK(V)"],
    ["W K=V", "R K = V"],
    ["w(K:=V)", "r(K,V)"],
    ["set(K, V)", "get(K) → V"],
    ["write(K, V) \u{21d2} ok", "read(K) \u{21d2} V"],
    ["K.write(V)", "K.read() returns V"],
    ["put('V')", "get() -> 'V'"],
    ["Write(V)", "Read(): V"],
    ["W(V)", "R(V)"],
    ["WN(K)V", "RN(K)V"],
    ["w_{N}(K)V", "r_N(K)V"],
    ["wN[K=V]", "rN[K=V]"],
];
const FILLERS: [&str; 11] =
    [" ", ", ", ";", " -> ", "->", "→", " => ", "---", " - ", " \u{2500}\u{25b6} ", " then "];
const NAMES: [&str; 6] = ["PN: ", "PN   ", "7. PN:", "- **PN**: ", "\u{200e}PN : ", "PN ---"];
const BARS: [[&str; 2]; 4] = [["|-", "-|"], ["[-- ", " --]"], ["[", "]"], ["|<-- ", " -->|"]];
const STARTS: [&str; 4] =
    ["initial: x=1, y=2", "Initially x = 1 and y = 2.", "{ x=1; y=2; }", "init: 1\nstart: y=2"];

struct Dice(Stream);

impl Dice {
    fn new(seed: u64) -> Self {
        Self(Stream::new(seed, StreamPurpose::Practice))
    }

    fn below(&mut self, bound: usize) -> usize {
        narrow(self.0.below(narrow(bound)))
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Times {
    None,
    Numbers,
    Bars,
}

struct Sample {
    text: String,
    /// What [`meaning`] must return for `text`, computed without the parser.
    meaning: Vec<String>,
}

fn sample(dice: &mut Dice) -> Sample {
    let forms = dice.pick(&FORMS);
    let times = dice.pick(&[Times::None, Times::Numbers, Times::Bars]);
    let has_names = !forms[0].contains('N') || dice.below(2) == 0;
    let has_starts = dice.below(2) == 0;
    let mut text = if has_starts { dice.pick(&STARTS).to_owned() } else { String::new() };
    let mut meaning = Vec::new();
    for turn in 0..=dice.below(5) {
        let client = dice.pick(&["1", "2", "12"]);
        let is_new_line = turn == 0 || dice.below(3) > 0;
        text += dice.pick(if is_new_line { &["\n", "\r\n"] } else { &["; ", " "] });
        if has_names {
            text += &if is_new_line { dice.pick(&NAMES) } else { "PN: " }.replace('N', client);
        }
        for _ in 0..=dice.below(3) {
            let verb = dice.below(2);
            let key = if forms[0].contains('K') { dice.pick(&["x", "y"]) } else { "x" };
            let value = dice.pick(&["1", "2", "30"]);
            let request = forms[verb].replace('K', key).replace('V', value).replace('N', client);
            let span = write_timed(&mut text, &request, times, dice);
            text += dice.pick(&FILLERS);
            let is_start = has_starts && [("x", "1"), ("y", "2")].contains(&(key, value));
            let mark = if is_start { "^" } else { "" };
            meaning.push(format!("P{client} {}({key}){mark}{value}{span}", ["W", "R"][verb]));
        }
    }
    Sample { text, meaning }
}

/// Appends a request to `text`, with times in the given style. Returns those times, as in "@2-9".
fn write_timed(text: &mut String, request: &str, times: Times, dice: &mut Dice) -> String {
    if times == Times::Bars {
        let line = text.chars().rev().take_while(|it| *it != '\n');
        let call = line.filter(|it| *it != '\u{200e}').count();
        let bar = dice.pick(&BARS).join(request);
        text.push_str(&bar);
        return format!("@{call}-{}", call + bar.chars().count() - 1);
    }
    let mut span = String::new();
    if times == Times::Numbers {
        span = format!("@{}-{}", dice.below(9), 9 + dice.below(9));
    }
    text.extend([request, &span]);
    span
}

#[test]
fn every_notation_reads_back() {
    for seed in 0..5_000 {
        let sample = sample(&mut Dice::new(seed));
        assert_eq!(
            read(&sample.text).map(|it| meaning(&it)),
            Ok(sample.meaning),
            "{}",
            sample.text
        );
    }
}

#[test]
fn a_stray_word_is_used_or_refused() {
    for seed in 0..5_000 {
        let mut dice = Dice::new(seed);
        let mut text = sample(&mut dice).text + " ";
        let spaces = Vec::from_iter(text.match_indices(' ').map(|it| it.0));
        text.insert_str(dice.pick(&spaces), " zebra");
        if let Ok(history) = read(&text) {
            assert!(format!("{history:?}").contains("zebra"), "{text}");
        }
    }
}

fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |it| it.parse().expect("a whole number"))
}

#[test]
fn fuzz_history_reader() {
    let first = setting("QUORUMSCOPE_FUZZ_SEED", 0);
    let cases = setting("QUORUMSCOPE_FUZZ_CASES", 10_000);
    let mut texts = SPELLINGS.concat();
    texts.extend(MISTAKES.iter().map(|it| it.0));
    let alphabet = Vec::from_iter(texts.concat().chars());
    let mut judged = 0;
    for seed in first..first + cases {
        let mut dice = Dice::new(seed);
        let whole =
            if seed % 4 == 0 { sample(&mut dice).text } else { dice.pick(&texts).to_owned() };
        let mut letters = Vec::from_iter(whole.chars());
        for _ in 0..=dice.below(3) {
            let at = dice.below(letters.len() + 1);
            let end = letters.len().min(at + dice.below(2));
            let piece = alphabet.iter().skip(dice.below(alphabet.len()));
            letters.splice(at..end, piece.take(dice.pick(&[0, 1, 1, 2, 9])).copied());
        }
        let text = String::from_iter(letters);
        let outcome = std::panic::catch_unwind(|| is_judged(&text));
        judged += u64::from(outcome.unwrap_or_else(|_| panic!("seed {seed}: {text:?}")));
    }
    assert!(judged >= cases / 10, "{judged}");
}

fn is_judged(text: &str) -> bool {
    match read(text) {
        Ok(history) => {
            assert_eq!(meaning(&history).len(), history.requests.len());
            assert!(history.likely_start().is_none_or(|(key, _)| key < history.starts.len()));
            let judged = Judged::of(history, STEPS_MAX);
            assert!(judged.rungs[1].holds().is_some());
            assert!(judged.choices.iter().all(|it| it.value < judged.history.values.len()));
            true
        }
        Err(error) => {
            assert!(error.line <= text.split(['\n', '\r']).count(), "{error}");
            false
        }
    }
}
