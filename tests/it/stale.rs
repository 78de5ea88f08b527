//! The reads marked stale on completion are exactly those in the final verdict, in every scenario.

use crate::check::judge;
use crate::effort;
use crate::lab::swarm::stale::compare;
use crate::scenario;
use crate::tests::scenarios::files;

#[test]
fn reads_are_stale_as_they_end_if_and_only_if_the_verdict_says_so() {
    let mut stale = 0;
    for path in effort::thinned(files(), 31) {
        let text = std::fs::read_to_string(&path).expect("a readable file");
        let played = scenario::play(&scenario::parse(&text).expect("a well-formed file"));
        let history = &played.history;
        let initial = |name: &str| judge::initial(history.commands(), name);
        let found = compare(history.whole_trace(), history.edge_world(), initial);
        stale += found.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    }
    assert!(effort::is_small() || stale > 0, "some scenario has a stale read");
}
