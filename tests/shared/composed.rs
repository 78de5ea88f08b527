//! Names in decomposed and composed Unicode form. The page normalizes them with the browser and native builds
//! with a library, and the two must agree.

use quorumscope::Run;

const NAMES: [(&str, &str); 5] = [
    ("Zoe\u{308}", "Zo\u{eb}"),
    ("\u{212b}ngstro\u{308}m", "\u{c5}ngstr\u{f6}m"),
    // Two combining marks in noncanonical order.
    ("a\u{302}\u{323}", "\u{1ead}"),
    ("\u{1112}\u{1161}\u{11ab}", "\u{d55c}"),
    ("👩 \u{5d0}\u{5b7}", "👩 \u{5d0}\u{5b7}"),
];

/// Returns `name` as a run has it, after reading it as a node's name.
fn composed(name: &str) -> String {
    let run = Run::new(&[name, "B", "C"], &["Alice"]).expect("a cluster");
    run.replicas("cart").into_iter().find(|it| it != "B" && it != "C").expect("the node")
}

/// Asserts that each test name normalizes to its composed Unicode form, whether it starts out composed or decomposed.
pub fn assert_composed() {
    for (apart, expected) in NAMES {
        assert_eq!(composed(apart), expected, "{apart}");
        assert_eq!(composed(expected), expected, "{expected}");
    }
}
