//! How the page's lessons have changed since receipts were first issued.
//!
//! A receipt stores answers by step number, together with the lesson's edition: the number of its revisions
//! at that time. Add a revision whenever a question moves or changes its answers, or a puzzle changes.

/// One change to a lesson.
struct Revision {
    lesson: &'static str,
    /// The questions that survived it: their step numbers before and after.
    kept: &'static [(usize, usize)],
    keeps_puzzle: bool,
}

/// Oldest first. Rows are only ever appended.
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
];

fn revisions(lesson: &str) -> impl Iterator<Item = &'static Revision> {
    REVISIONS.iter().filter(move |revision| revision.lesson == lesson)
}

/// Returns the current edition of a lesson.
pub(super) fn edition(lesson: &str) -> usize {
    revisions(lesson).count()
}

/// Returns the step that now asks a question of edition `from`. `None` if the question is gone, or the
/// edition is newer than this page.
pub(super) fn current_step(lesson: &str, from: usize, step: usize) -> Option<usize> {
    let follow = |step: usize, revision: &Revision| {
        revision.kept.iter().find(|(before, _)| *before == step).map(|(_, after)| *after)
    };
    revisions(lesson).skip(from).try_fold(step, follow).filter(|_| from <= edition(lesson))
}

/// Returns true if the puzzle is still the one of edition `from`.
pub(super) fn keeps_puzzle(lesson: &str, from: usize) -> bool {
    from <= edition(lesson) && revisions(lesson).skip(from).all(|revision| revision.keeps_puzzle)
}
