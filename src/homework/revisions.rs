//! The revision history of the built-in lessons, used to migrate old receipts.
//!
//! A receipt stores answers by step number, along with the lesson's edition (its revision count at the time).
//! Add a revision whenever you add or move a question, change its answers or change a puzzle. An older receipt
//! isn't marked on a question that was added later.

/// One change to a lesson.
struct Revision {
    lesson: &'static str,
    /// The old and new step numbers of each question that was kept.
    kept: &'static [(usize, usize)],
    keeps_puzzle: bool,
}

/// Every revision of a built-in lesson, oldest first. Rows are only ever appended.
const REVISIONS: &[Revision] = &[
    Revision { lesson: "tour", kept: &[(2, 2)], keeps_puzzle: true },
    Revision { lesson: "one-leader", kept: &[(2, 2), (3, 3), (5, 5), (6, 6)], keeps_puzzle: false },
    Revision { lesson: "any-node", kept: &[(2, 2), (3, 3), (4, 4)], keeps_puzzle: true },
    Revision { lesson: "quorum", kept: &[(2, 2), (3, 3), (4, 4)], keeps_puzzle: true },
    Revision { lesson: "stale-read", kept: &[(2, 2), (3, 3), (4, 4)], keeps_puzzle: true },
    Revision {
        lesson: "hinted-handoff",
        kept: &[(2, 2), (3, 3), (4, 5), (5, 6)],
        keeps_puzzle: true,
    },
    Revision {
        lesson: "vector-clocks",
        kept: &[(2, 2), (3, 3), (5, 5), (6, 6), (7, 7)],
        keeps_puzzle: false,
    },
    Revision { lesson: "siblings", kept: &[(2, 2), (4, 4)], keeps_puzzle: true },
    Revision { lesson: "tour", kept: &[(2, 3), (5, 5)], keeps_puzzle: true },
    Revision { lesson: "regions", kept: &[(2, 2), (3, 3), (4, 4), (5, 5)], keeps_puzzle: true },
    Revision { lesson: "one-leader", kept: &[(2, 2), (3, 3), (5, 5), (6, 6)], keeps_puzzle: true },
    Revision {
        lesson: "hinted-handoff",
        kept: &[(2, 2), (3, 3), (5, 5), (6, 6)],
        keeps_puzzle: true,
    },
    Revision { lesson: "siblings", kept: &[(2, 2), (4, 4), (5, 5)], keeps_puzzle: true },
    Revision { lesson: "cap", kept: &[(1, 1), (2, 2), (3, 3), (4, 4), (5, 5)], keeps_puzzle: true },
    Revision {
        lesson: "repair",
        kept: &[(1, 1), (2, 2), (3, 3), (4, 4), (5, 5)],
        keeps_puzzle: true,
    },
    Revision {
        lesson: "how-consistent",
        kept: &[(2, 2), (3, 3), (4, 4), (5, 5), (6, 6), (7, 7), (8, 8)],
        keeps_puzzle: true,
    },
];

/// Released lesson files that have since been reworded without any change to their steps, answers or puzzle. Each entry is
/// the lesson's name and the old file's MD5 digest.
const REWORDED: &[(&str, &str)] = &[
    ("any-node", "6200fd2bfe6bb9c1ac7920ba454ba303"),
    ("any-node", "811113fd1cf399f3845832758becc3ca"),
    ("cap", "8f44efbac12f87d6a5f1a644744a065c"),
    ("clock-skew", "c22c1690ca7ac973006ab7ee458fd41c"),
    ("clock-skew", "faf2188019da329efd26dd3feef14703"),
    ("deleted-item", "4a110fe873e1bf7ed30a8795137784fa"),
    ("gossip", "db7db64dd70b64439230643e6101a7e3"),
    ("hinted-handoff", "47e6260d9d462f0e63e0c33d501fa776"),
    ("how-consistent", "61ad6038bf4a5f48d89f206ce3f54288"),
    ("merkle", "4f5b245d8b1911d8d566ba576f0a0c6a"),
    ("one-leader", "07e38c38bf396db8f9e182f9e8fb21f7"),
    ("quorum", "d0725af297f3180acf45792ca14bf3c6"),
    ("quorum", "e01aecd678e2b3df7616b45269379a51"),
    ("ring", "d7bee68168d50626150cc782ef40eca6"),
    ("ring", "dd1cdfc7a60081750d8e1f08543802c4"),
    ("siblings", "3a63ada565fca4af1ffe15294bad716f"),
    ("slow-node", "c89ce66296b7a782faa777e4f15bc442"),
    ("stale-read", "1e0a748fd95e0242e6637b4a9a2b38f8"),
    ("stale-read", "62c854632fe9bdfa4525353e97b8dc1f"),
    ("strong-consistency", "4a586017bf25516a46fd442b3bf65f40"),
    ("tour", "f76f0854d0bcc377bb70f966ffa3ea4e"),
    ("vector-clocks", "04682fa42a99b03a9ce7292258ee3fc3"),
];

/// Returns true if `digest` identifies an earlier file of a built-in lesson that differs only in wording. Answers stored
/// for that file still fit.
pub(crate) fn is_reworded(lesson: &str, digest: &str) -> bool {
    REWORDED.contains(&(lesson, digest))
}

fn revisions(lesson: &str) -> impl Iterator<Item = &'static Revision> {
    REVISIONS.iter().filter(move |revision| revision.lesson == lesson)
}

/// Returns the current edition of a lesson.
pub(crate) fn edition(lesson: &str) -> usize {
    revisions(lesson).count()
}

/// Maps a question's step number in edition `from` to the current edition. Returns `None` if the question was
/// removed or `from` is newer than this build.
pub(crate) fn current_step(lesson: &str, from: usize, step: usize) -> Option<usize> {
    let follow = |step: usize, revision: &Revision| {
        revision.kept.iter().find(|(before, _)| *before == step).map(|(_, after)| *after)
    };
    revisions(lesson).skip(from).try_fold(step, follow).filter(|_| from <= edition(lesson))
}

/// Returns true if edition `from` already had the question that is now at `step`.
pub(crate) fn had_question(lesson: &str, from: usize, step: usize) -> bool {
    let Some(next) = revisions(lesson).nth(from) else { return from == edition(lesson) };
    next.kept.iter().any(|(before, _)| current_step(lesson, from, *before) == Some(step))
}

/// Returns true if the puzzle hasn't changed since edition `from`.
pub(crate) fn keeps_puzzle(lesson: &str, from: usize) -> bool {
    from <= edition(lesson) && revisions(lesson).skip(from).all(|revision| revision.keeps_puzzle)
}
