//! Text for practice questions. A question's texts become part of a lesson file, so they can use its placeholders.

pub(crate) mod consistency;
pub(crate) mod last_write;
pub(crate) mod merkle;
pub(crate) mod partition;

#[cfg(target_arch = "wasm32")]
use crate::depiction::Onward;
use crate::depiction::PracticeKind;

pub(crate) const PRACTICE: &str = "Practice";
pub(crate) const ANSWER_FIRST: &str = "Answer first. Then you can look inside and change things.";
#[cfg(target_arch = "wasm32")]
pub(crate) const ABOUT: &str = "Endless exam-style questions, each with its explanation.";
#[cfg(target_arch = "wasm32")]
pub(crate) const KINDS: &str = "Kind of question";
#[cfg(target_arch = "wasm32")]
pub(crate) const NUDGE: &str = "Try it first, or press again to see the answer.";
#[cfg(target_arch = "wasm32")]
pub(crate) const BACK_TIP: &str = "Previous question (PageUp)";
/// The labels of the learner's wrong answer, of the right answer, and of the learner's answer if it was right.
#[cfg(target_arch = "wasm32")]
pub(crate) const TOLD: [&str; 3] = ["your answer", "right answer", "you're right"];

pub(crate) const fn kind(kind: PracticeKind) -> &'static str {
    match kind {
        PracticeKind::Ring => "Ring",
        PracticeKind::Clocks => "Clocks",
        PracticeKind::Quorum => "Quorums",
        PracticeKind::Partition => "Partitions",
        PracticeKind::Merkle => "Merkle trees",
        PracticeKind::LastWrite => "Last write wins",
        PracticeKind::Consistency => "Consistency models",
    }
}

pub(crate) fn title(of: PracticeKind, seed: u32) -> String {
    format!("{PRACTICE}: {} #{seed}", kind(of))
}

#[cfg(target_arch = "wasm32")]
pub(crate) const fn about(kind: PracticeKind) -> &'static str {
    match kind {
        PracticeKind::Ring => "Which nodes store this key?",
        PracticeKind::Clocks => "Before, after or concurrent?",
        PracticeKind::Quorum => "Which R is safe, and how many replicas can fail?",
        PracticeKind::Partition => "Which side can read and write?",
        PracticeKind::Merkle => "Which hashes do two replicas compare?",
        PracticeKind::LastWrite => "Which value does a read return?",
        PracticeKind::Consistency => "What is the strongest model that this history meets?",
    }
}

#[cfg(target_arch = "wasm32")]
pub(crate) fn tally(right: usize, answered: usize) -> String {
    if answered == 0 { String::new() } else { format!("{right} of {answered} right") }
}

#[cfg(target_arch = "wasm32")]
pub(crate) const fn onward(onward: Onward, has_answer: bool) -> &'static str {
    match onward {
        Onward::Next => "Next question",
        _ if has_answer => "Check",
        _ => "Show the answer",
    }
}

pub(crate) mod ring {
    use crate::text::page::ranges::number;
    /// Where the key lies on a practice question's ring, relative to the tokens.
    #[derive(Clone, Copy)]
    pub(crate) enum Start {
        BetweenTokens,
        OnToken,
        PastLastToken,
    }

    #[derive(Clone, Copy)]
    pub(crate) enum Mistake {
        PassesOwnToken,
        CountsNodeTwice,
        StartsBehind,
        Counterclockwise,
        OneTooMany,
        FollowsNames,
    }

    pub(crate) fn say((from, to): (i64, i64), tokens: &[(&str, Vec<i64>)]) -> String {
        // A line never breaks inside a node's entry.
        let entry = |(name, own): &(&str, Vec<i64>)| {
            let own: Vec<String> = own.iter().copied().map(number).collect();
            format!("{name} = {}", own.join(", ")).replace(' ', "\u{a0}")
        };
        let entries: Vec<String> = tokens.iter().map(entry).collect();
        format!(
            "Tokens on a ring from {} to {}: {}. A key exactly on a token belongs to that token's node.",
            number(from),
            number(to),
            entries.join("; ")
        )
    }

    pub(crate) fn ask(position: i64, n: usize) -> String {
        let which = if n == 1 { "node stores".to_owned() } else { format!("{n} nodes store") };
        format!("The key “cart” hashes to {}. Which {which} it?", number(position))
    }

    pub(crate) const fn because(mistake: Mistake) -> &'static str {
        match mistake {
            Mistake::PassesOwnToken => "Don't skip the token at the key's own position.",
            Mistake::CountsNodeTwice => "A node counts only once, so skip its other tokens.",
            Mistake::StartsBehind => "A token owns the range before it, not the range after it.",
            Mistake::Counterclockwise => "That's counterclockwise. Walk toward higher numbers.",
            Mistake::OneTooMany => "That's one too many: N includes the first node.",
            Mistake::FollowsNames => "Follow the order of the tokens, not of the names.",
        }
    }

    /// Explains how to find a key's replicas. `walk` has the tokens that the clockwise walk passes, each with its node.
    pub(crate) fn after(start: Start, key: i64, walk: &[(i64, &str)], n: usize) -> String {
        let start = match start {
            Start::BetweenTokens => format!("Walk clockwise from {}", number(key)),
            Start::OnToken => "Walk clockwise, starting on the key's own token".to_owned(),
            Start::PastLastToken => {
                format!("Walk clockwise from {}, and wrap around", number(key))
            }
        };
        let stop = |(at, (token, node)): (usize, &(i64, &str))| {
            let again = if walk[..at].iter().any(|it| it.1 == *node) { " again" } else { "" };
            format!("{}\u{a0}({node}{again})", number(*token))
        };
        let stops = Vec::from_iter(walk.iter().enumerate().map(stop)).join(", ");
        match n {
            1 => format!("{start}: {stops}. That first token belongs to {{cart.replicas}}."),
            _ => format!("{start}: {stops}. The first {n} different nodes are {{cart.replicas}}."),
        }
    }
}

pub(crate) mod clocks {
    pub(crate) const SAY: &str =
        "Alice's version has the vector clock [{alice.clock}]. Bob's has [{bob.clock}].";
    pub(crate) const ASK: &str = "Is Alice's version before Bob's, after it, or neither?";
    /// The feedback for wrong answers about two vector clocks. Each pair is the relation that the learner picked, and why
    /// it's wrong.
    pub(crate) const BECAUSE: [(&str, &str); 3] = [
        ("before", "Alice's clock is ahead on some counter, so hers can't be before Bob's."),
        ("after", "Bob's clock is ahead on some counter, so Alice's can't be after his."),
        ("concurrent", "Concurrent clocks are each ahead somewhere."),
    ];

    /// Explains how Alice's and Bob's clocks compare, counter by counter. A node that a clock doesn't list has the
    /// counter 0.
    pub(crate) fn after(nodes: &[&str], alice: &[usize], bob: &[usize]) -> String {
        let pairs = || alice.iter().zip(bob);
        let sign = |((one, other), node): ((&usize, &usize), &&str)| {
            let sign = if one < other {
                '<'
            } else if one > other {
                '>'
            } else {
                '='
            };
            format!("{one} {sign} {other} at {node}").replace(' ', "\u{a0}")
        };
        let result = match (pairs().any(|it| it.0 > it.1), pairs().any(|it| it.0 < it.1)) {
            (true, true) => "Each is ahead somewhere, so neither came first",
            (true, false) => "Only Alice is ahead, so hers is after Bob's",
            (false, _) => "Only Bob is ahead, so Alice's is before his",
        };
        format!(
            "Alice against Bob: {}. {result}.",
            Vec::from_iter(pairs().zip(nodes).map(sign)).join(", ")
        )
    }
}

pub(crate) mod quorum {
    /// The kinds of request that must still succeed in a practice question on quorums.
    #[derive(Clone, Copy)]
    pub(crate) enum Requests {
        Reads,
        Writes,
        Both,
    }

    pub(crate) const COUNTS_NODES: &str = "Count only the key's N replicas, not all nodes.";
    pub(crate) const LIMIT_OF_READS: &str = "Your answer is the limit for reads, which wait for R.";
    pub(crate) const LIMIT_OF_WRITES: &str =
        "Your answer is the limit for writes, which wait for W.";
    pub(crate) const MORE_CAN_FAIL: &str = "Your answer works, but more can be down.";

    pub(crate) fn say(nodes: u8, n: u8, given: &[(char, u8)]) -> String {
        let given: Vec<String> =
            given.iter().map(|(letter, count)| format!("{letter} = {count}")).collect();
        format!(
            "A cluster of {nodes} nodes keeps N = {n} replicas of each key. \
             Quorums are strict (no stand-ins), with {}.",
            given.join(" and ")
        )
    }

    pub(crate) fn ask_smallest(letter: char) -> String {
        format!(
            "What's the smallest {letter} that makes every read overlap the last successful write?"
        )
    }

    /// Shows how to work out the smallest R or W. `asked` is the letter to find, and `given` is the other one.
    pub(crate) fn after_smallest([asked, given]: [char; 2]) -> String {
        format!(
            "R + W must be more than N, so {asked} = N − {given} + 1 = {{N}} − {{{given}}} + 1 = {{{asked}}}. \
             In the worst case, just one replica is then in both groups."
        )
    }

    pub(crate) fn too_small(count: u8, given: u8, n: u8) -> String {
        format!("{count} + {given} isn't more than {n}, so a read could miss the write.")
    }

    pub(crate) fn not_smallest(letter: char) -> String {
        format!("That's safe, but so is a smaller {letter}.")
    }

    pub(crate) fn ask_spare(requests: Requests) -> String {
        let requests = match requests {
            Requests::Reads => "reads",
            Requests::Writes => "writes",
            Requests::Both => "reads and writes",
        };
        format!("At most how many of these replicas can be down while {requests} succeed?")
    }

    pub(crate) fn too_many_down(up: u8) -> String {
        format!("That leaves {up} up, which is too few.")
    }

    pub(crate) fn after_spare(requests: Requests, larger: u8, spare: u8) -> String {
        let (needs, count) = match requests {
            Requests::Reads => ("A read waits for R = {R}.", "{R}".to_owned()),
            Requests::Writes => ("A write waits for W = {W}.", "{W}".to_owned()),
            Requests::Both => ("The larger of R = {R} and W = {W} decides.", larger.to_string()),
        };
        format!("{needs} So {{N}} − {count} = {spare} of the {{N}} replicas can be down.")
    }
}
