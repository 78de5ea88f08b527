//! Tests the notation.

use crate::check::consistency::notation::{Assumption, ClientName, Mistake, TypedHistory, read};
use crate::check::consistency::{Access, INITIAL, Request};

/// Groups of texts. All texts in a group mean the same history.
pub(super) const SPELLINGS: &[&[&str]] = &[
    &[
        "P: W(x)1 R(x)2",
        "P:W(x)1R(x)2",
        "P: W(x)1_R(x)2",
        "P: W(x <- 1) R(x->2)",
        "\u{202e}P\u{2067}: W(x\u{202d})1 R(x)'\u{61c}2\u{200f}'",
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
    &[
        "P1: W(x)a\nP2: R(x)a\nP1: R(x)0",
        "W1(x)aR2(x)aR1(x)0",
        "Step 1. W\u{b9}(x)a\nStep 2. P2: R(x)a\nStep 3. P1: R(x)0",
        "H = W\u{2081}(x)a R\u{2082}(x)a R\u{2081}(x)0",
        "W1(x)a\nR2(x)a\nP1: R(x)0",
        "P1: W(x)a || P2: R(x) a | p_1: R(x)0",
        "a) P1: W(x)a\n(2) P2: R(x)a\n3 P1: R(x)0",
        "Example 2:\nP1:\n  W(x)a\n-----\nP2:\n  R(x)a\nP1:\n  R(x)0\ntime --->",
        "P1: put(a) -> ok\nP2: get() -> a\nP1: read(0)",
    ],
    &["A: W(x)1 W(foo)2", "A: W(x)1Wfoo2", "A: W(x)1-Wfoo=2", "A: w(x)1wfoo2"],
    &["Rob: W(x)a R(x)1", "Rob W(x)aRx1"],
    &["Ryan: W(x)'helloWorld2' W(x)'24-week1'", "Ryan: W(x)helloWorld2 W(x)24-week1"],
    &["A: W(p->q,error) R(p->q,error) R(y,false)", "A: W(p->q)error R(p->q)error R(y)false"],
    &["Writer1: W(cart)1 R(cart)1", "Writer1  Wcart1 -> Rcart1"],
    &["Client A: W(k1)-5 R(k1)a-b", "Client A  W k1=-5 -- R k1 -> a-b -->"],
    &["A: CAS(x,0,1)true CAS(x,0,2)false", "A: cas(0, 1) => ok, cas(0, 2) => error"],
    &["A: W(caf\u{e9})1 R(caf\u{e9})1", "A: W(caf\u{e9})1 R(cafe\u{301})1"],
    &[
        "initial: 7\nA: Rx7 Ry7",
        "(initially x = y = 7)\nA: Rx7 Ry7",
        "All variables start at 7.\nA: Rx7 Ry7",
        "A: Rx7 Ry7\nx and y are initially 7",
    ],
    &["initial: start\ninit: R(state)start", "initial: state=start\ninit: R state=start"],
    &["initial: v0\nA: R(x)v0", "A: get(x) → v\u{2080}"],
];

/// Histories with a mistake, each as (text, line of the mistake, expected mistake).
pub(super) const MISTAKES: &[(&str, usize, Mistake)] = &[
    ("# nothing", 1, Mistake::Empty),
    ("A: Wx1\nB: X(x)1", 2, Mistake::NotARequest),
    ("A: Wx1Rx1", 1, Mistake::NotARequest),
    ("A: W(x) R(x)1", 1, Mistake::NoValue),
    ("W(x)1Wfoo2", 1, Mistake::NotARequest),
    ("Wxa Rx1", 1, Mistake::NameOrRequest),
    ("Wya Rx1", 1, Mistake::NameOrRequest),
    ("W(lamp)on\nRlampon Rx1", 2, Mistake::NameOrRequest),
    ("A: Wx1\nB: get(x) -> timeout", 2, Mistake::FailedRead),
    ("A: read(x) => error", 1, Mistake::FailedRead),
    ("A: W(x)?", 1, Mistake::NoValue),
    ("A: CAS(x,1,2)@1-2", 1, Mistake::Condition),
    ("\n|--Wx1--", 2, Mistake::Bar),
    ("A: Wx1@5-3", 1, Mistake::Times),
    ("A: Wx1@0.5", 1, Mistake::Times),
    ("A: Wx1@5\nB: Rx1", 2, Mistake::MixedTimes),
    ("initial: 0\ninitial: 1", 2, Mistake::Initial),
    ("initial: x=0, y", 1, Mistake::Initial),
    ("x = 0\nA: Rx0", 1, Mistake::Assignment),
    ("Week 3\nA: Wx1", 1, Mistake::NotARequest),
    ("A: Wx1 Rel(L)", 1, Mistake::NotARequest),
    ("A: Wx1 -> lost", 1, Mistake::NotARequest),
    ("t1 A: Wx1", 1, Mistake::NotARequest),
    ("A: W1 R1", 1, Mistake::NotARequest),
    ("W(0) A", 1, Mistake::NotARequest),
    ("w1(x) r2(x)", 1, Mistake::NoValue),
    ("A: put(1)\nB: R(y)1", 2, Mistake::MixedKeys),
    ("A: write(x, 1) => error", 1, Mistake::FailedWrite),
    ("P1: W2(x)1", 1, Mistake::ClientNumber),
    ("History A: W1(x)1 R2(x)1\nHistory B: R1(x)1", 1, Mistake::ClientNumber),
    ("W1(x)1 R(x)0", 1, Mistake::NoClient),
    ("History 1:\nA: Wx1\nHistory 2:\nA: Rx0", 3, Mistake::SecondHistory),
    ("| A | B |\n|---|---|\n| Wx1 | Rx1 |", 1, Mistake::Table),
    ("A:   B:\nWx1  Rx1", 1, Mistake::Table),
    ("{:process 3, :type :invoke, :f :read}", 1, Mistake::Events),
    ("3 :invoke :write 4", 1, Mistake::Events),
    ("A r.write(1)\nA r:void", 2, Mistake::Events),
    ("x Write(1) A\nx Ok() A", 1, Mistake::Events),
];

/// Writes out each request in one standard form, so that histories can be compared. A "^" marks a key's initial value.
pub(super) fn meaning(history: &TypedHistory) -> Vec<String> {
    let spell = |request: &Request| {
        let key = &history.keys[request.key];
        let value = |it| {
            format!("{}{}", if it == INITIAL { "^" } else { "" }, history.value(request.key, it))
        };
        let access = match request.access {
            Access::Write(it) => format!("W({key}){}", value(it)),
            Access::Read(it) => format!("R({key}){}", value(it)),
            Access::OpenRead => format!("R({key})?"),
            Access::Swap { from, to } => format!("CAS({key},{},{})", value(from), value(to)),
            Access::FailedSwap { from, to } => format!("!CAS({key},{},{})", value(from), value(to)),
        };
        let span = request.span.map_or(String::new(), |span| {
            format!("@{}-{}", span.call, span.reply.unwrap_or(u64::MAX))
        });
        match &history.clients[request.client] {
            ClientName::Given(name) => format!("{name} {access}{span}"),
            ClientName::Line(line) => format!("#{line} {access}{span}"),
        }
    };
    history.requests.iter().map(spell).collect()
}

#[test]
fn spellings_agree() {
    for group in SPELLINGS {
        let expected = meaning(&read(group[0]).expect(group[0]));
        for text in *group {
            assert_eq!(meaning(&read(text).expect(text)), expected, "{text}");
        }
    }
}

#[test]
fn a_mistake_names_its_line() {
    let requests = "Wx1 ".repeat(201);
    let clients = "Wx1\n".repeat(33);
    let limits =
        [(&*requests, 1, Mistake::TooManyRequests), (&*clients, 33, Mistake::TooManyClients)];
    for (text, line, mistake) in [MISTAKES, &limits].concat() {
        assert_eq!(read(text).map_err(|it| (it.line, it.mistake)), Err((line, mistake)), "{text}");
    }
}

#[test]
fn a_value_that_may_hold_a_request_is_pointed_out() {
    for (text, expected) in
        [("W(x)aRxa", Some("aRxa")), ("R(x) -> Wxa", Some("Wxa")), ("W(x)darkRed", None)]
    {
        assert_eq!(read(text).expect(text).doubtful_value(), expected, "{text}");
    }
}

#[test]
fn a_likely_start_value_is_suggested() {
    for (text, expected) in [
        ("A: W(lamp)on\nB: R(lamp)off", Some("off")),
        ("A: Rx0 Wx1\nB: Rx1 Wx0", Some("0")),
        ("A: Rx5 Wx5", Some("5")),
        ("initial: 1\nA: Rx0 Wx0", None),
        ("A: Wx0@1\nB: Rx0@2", None),
        ("A: Wx1\nB: Rx0 Rx1", None),
    ] {
        let history = read(text).expect(text);
        let found = history.likely_start().map(|(key, value)| history.value(key, value));
        assert_eq!(found, expected, "{text}");
    }
}

#[test]
fn a_second_reading_of_the_clients_is_noted() {
    use Assumption::{IndentedClient, NamesOverNumbers, NumbersAreClients};
    let cases: [(&str, &[usize], &[Assumption]); 10] = [
        ("W1(x)a R2(x)a R2(x)0", &[0, 1, 1], &[]),
        ("A: W1(x)a W2(x)b\nB: R3(x)b", &[0, 0, 1], &[NamesOverNumbers]),
        ("A: W1(x)1\nB: R1(x)1", &[0, 1], &[NamesOverNumbers]),
        ("A: W1(x)a W2(x)b\nR1(x)b R2(x)a", &[0, 0, 1, 1], &[NamesOverNumbers]),
        ("W1(x)a W2(x)b\nR3(x)b", &[0, 1, 2], &[NumbersAreClients]),
        ("H: W1(x)a R2(x)a", &[0, 1], &[NumbersAreClients]),
        ("A: Wx1\n   Rx0 Rx1", &[0, 1, 1], &[IndentedClient(2)]),
        ("A:\n  Wx1\n  Rx0", &[0, 0], &[]),
        ("A: W1(x)a R1(x)a\nB: R2(x)a", &[0, 0, 1], &[]),
        ("W1(x)a R1(x)a\nR2(x)a", &[0, 0, 1], &[]),
    ];
    for (text, clients, assumptions) in cases {
        let history = read(text).expect(text);
        assert_eq!(Vec::from_iter(history.requests.iter().map(|it| it.client)), clients, "{text}");
        assert_eq!(history.assumptions, assumptions, "{text}");
    }
}
