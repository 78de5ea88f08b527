//! Built-in example scenarios.

use crate::depiction::StageView;
use crate::text::page::lecture::{self as words, DemoWords, Points};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// The name used in links.
    pub name: &'static str,
    pub title: &'static str,
    /// The scenario's JSON.
    pub text: &'static str,
}

/// The empty scenario that the page starts with.
pub(crate) const WORKBENCH: &str = crate::scenario::WORKBENCH;

/// The examples that aren't lecture scenes.
pub const EXAMPLES: [Example; 1] = [Example {
    name: "two-carts",
    title: "Two carts, one key",
    text: include_str!("../../runs/two-carts.json"),
}];

/// The runs that show what R + W > N doesn't guarantee.
pub(super) static QUORUM_LIMITS: [Example; 3] = [
    Example {
        name: "sloppy-read",
        title: "Stale despite R + W > N",
        text: include_str!("../../runs/sloppy-read.json"),
    },
    NEW_THEN_OLD.example,
    Example {
        name: "other-region",
        title: "Stale in the other region",
        text: include_str!("../../runs/other-region.json"),
    },
];

fn all() -> impl Iterator<Item = &'static Example> {
    let limits = QUORUM_LIMITS.iter().filter(|it| it.name != NEW_THEN_OLD.example.name);
    LECTURE.iter().map(|demo| &demo.example).chain(&EXAMPLES).chain(limits)
}

/// Looks up what a link's author meant: a name in any letter case, or a demo's number.
///
/// # Errors
/// Returns a message with the names to choose from.
pub(crate) fn meant_example(name: &str) -> Result<&'static Example, String> {
    let number = name.parse::<usize>().ok().and_then(|number| LECTURE.get(number.checked_sub(1)?));
    let named = || all().find(|example| example.name.eq_ignore_ascii_case(name));
    number.map(|demo| &demo.example).or_else(named).ok_or_else(|| {
        crate::scenario::unknown("example", name, &all().map(|one| one.name).collect::<Vec<_>>())
    })
}

/// A prepared run for a lecture, also called a demo. Playback waits for the lecturer at each of its cues.
#[derive(Clone, Copy, Debug)]
pub struct LectureScene {
    pub example: Example,
    /// The term under which a course teaches the scene's point.
    pub topic: &'static str,
    pub(super) labels: &'static [&'static str],
    pub(super) note: &'static str,
    /// The start time of each cue. It matches the `at` field of the cue's first step.
    pub(super) cues_ms: &'static [u64],
    pub(super) points: Points,
    /// A fixed headline for each cue. A scene has these if the run's own headline would change too often to read.
    pub(super) meanwhile: &'static [&'static str],
    /// The view that the scene opens in on a projector. It's chosen so that a class can see why things happen. On other
    /// screens, the scene opens in its file's own view.
    pub(super) projected_view: Option<StageView>,
}

impl LectureScene {
    const fn projected_as(self, view: StageView) -> Self {
        Self { projected_view: Some(view), ..self }
    }

    const fn making(self, points: Points) -> Self {
        Self { points, ..self }
    }
}

/// The scenes that make up the built-in lecture, which `docs/using/class-plans.md` describes.
pub(crate) const READY_MADE: [&str; 7] =
    ["failover", "quorum", "stale-read", "write-all", "partition", "vector-clocks", "fast-clock"];

/// The scenes (prepared runs) in lecture order. URLs use their numbers, so a new scene goes last.
pub static LECTURE: &[LectureScene] = &[
    demo("quorum", include_str!("../../runs/quorum.json"), words::QUORUM, &[100]),
    demo("stale-read", include_str!("../../runs/stale-read.json"), words::STALE_READ, &[100]),
    demo("write-all", include_str!("../../runs/write-all.json"), words::WRITE_ALL, &[100]),
    demo(
        "vector-clocks",
        include_str!("../../runs/vector-clocks.json"),
        words::VECTOR_CLOCKS,
        &[200, 340],
    ),
    demo("fast-clock", include_str!("../../runs/fast-clock.json"), words::FAST_CLOCK, &[100]),
    demo("failover", include_str!("../../runs/failover.json"), words::FAILOVER, &[100, 400]),
    demo("join", include_str!("../../runs/join.json"), words::JOIN, &[100]),
    demo("partition", include_str!("../../runs/partition.json"), words::PARTITION, &[100, 190])
        .making(words::PARTITION_POINTS),
    demo("shop", include_str!("../../runs/shop.json"), words::SHOP, &[3_000, 7_000]),
    demo("handoff", include_str!("../../runs/handoff.json"), words::HANDOFF, &[100, 300])
        .making(words::HANDOFF_POINTS),
    demo("merkle", include_str!("../../runs/merkle.json"), words::MERKLE, &[100, 200])
        .making(words::MERKLE_POINTS),
    demo("regions", include_str!("../../runs/regions.json"), words::REGIONS, &[150, 175]),
    demo("one-seat", include_str!("../../runs/one-seat.json"), words::ONE_SEAT, &[100, 300])
        .making(words::ONE_SEAT_POINTS),
    demo("merging", include_str!("../../runs/merging.json"), words::MERGING, &[100, 260])
        .making(words::MERGING_POINTS),
    LectureScene {
        meanwhile: words::GROW_MEANWHILE,
        points: words::GROW_POINTS,
        ..demo("grow", include_str!("../../runs/grow.json"), words::GROW, &[3_000, 9_000])
    },
    NEW_THEN_OLD,
    demo("figure-3", include_str!("../../runs/figure-3.json"), words::FIGURE_3, &[200, 340])
        .making(words::FIGURE_3_POINTS),
    demo("drift", include_str!("../../runs/drift.json"), words::DRIFT, &[100, 864_000_200]),
    demo("textbook", include_str!("../../runs/textbook.json"), words::TEXTBOOK, &[100, 300])
        .making(words::TEXTBOOK_POINTS),
];

const NEW_THEN_OLD: LectureScene =
    demo("new-then-old", include_str!("../../runs/new-then-old.json"), words::NEW_THEN_OLD, &[135])
        .making(words::NEW_THEN_OLD_POINTS)
        .projected_as(StageView::Sequence);

const fn demo(
    name: &'static str,
    text: &'static str,
    (title, topic, labels, note): DemoWords,
    cues_ms: &'static [u64],
) -> LectureScene {
    LectureScene {
        example: Example { name, title, text },
        topic,
        labels,
        note,
        cues_ms,
        points: &[],
        meanwhile: &[],
        projected_view: None,
    }
}
