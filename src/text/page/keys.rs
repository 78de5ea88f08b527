//! The Keys view: its picture, its headline and its card.

mod balance;

pub(crate) use balance::{Busiest, TYPICAL, Typical};

use crate::depiction::{Copies, ValueKind};
use crate::dynamo::ring::spread::Moved;
use crate::text::log;

pub(crate) const PREVIEW: &str = "Preview";
pub(crate) const NO_CARTS: &str = "No carts yet";
pub(crate) const START: &str = "Store 300 carts to see how the ring spreads them.";
pub(crate) const TOO_FEW: &str = "Store 300 carts to see what share moves.";
pub(crate) const FIRST_ONLY: &str = "The bars count only first replicas.";
pub(crate) const LINK_ADVICE: &str =
    "Write preview=nodes:7,tokens:64,modulo,all or a part of that.";
pub(crate) const ONE_TOKEN: [&str; 2] =
    ["Dashed: with one random token each", "With one token each"];
pub(crate) const STORED: [&str; 3] = ["Among stored carts:", "Of those stored:", "So far:"];
pub(crate) const ON_STAND_INS: &str = "on stand-ins";
pub(crate) const NO_QUORUM: &str = "no quorum";
pub(crate) const ENOUGH_UP: &str = "enough replicas";
pub(crate) const COPY_MISSING: &str = "copy missing";
pub(crate) const MOVED_OR_NOT: [&str; 2] = ["bright: new replica", "pale: unchanged"];
pub(crate) const DOWN: &str = "down";
pub(crate) const WAITING: &str = "waiting";
pub(crate) const GONE: &str = "gone";
pub(crate) const MOVE_A_COPY: [&str; 3] = ["carts move a copy", "move a copy", "carts"];
pub(crate) const UNDER_MODULO: [&str; 2] = ["With hash % nodes instead", "With hash % nodes"];

/// Formats a number with commas between the thousands.
pub(crate) fn number(count: usize) -> String {
    match count {
        0..1_000 => count.to_string(),
        _ => format!("{},{:03}", number(count / 1_000), count % 1_000),
    }
}

fn counted(count: usize, one: &str, many: &str) -> String {
    format!("{} {}", number(count), if count == 1 { one } else { many })
}

pub(crate) fn part(count: usize, of: usize) -> String {
    format!("{} of {}", number(count), number(of))
}

fn percent(Moved { count, of }: Moved) -> String {
    format!("({}%)", (count * 100 + of / 2) / of.max(1))
}

/// Lists the nodes' names, or gives only their number if there are more than three.
fn nodes(names: &[&str]) -> String {
    if names.len() > 3 { format!("{} nodes", names.len()) } else { log::list(names) }
}

pub(crate) const fn carts(count: usize) -> &'static str {
    if count == 1 { "cart" } else { "carts" }
}

/// Returns the caption under the number of carts when all copies are counted, as in "carts × 3 copies", and a shorter
/// form.
pub(crate) fn times_copies(carts: &str, copies: usize) -> [String; 2] {
    [format!("{carts} × {copies} copies"), format!("{carts} × {copies}")]
}

/// Labels the token slider's first position, which keeps the ring's own tokens: listed by the scenario, or evenly
/// spaced.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) const fn own_tokens(are_listed: bool) -> &'static str {
    if are_listed { "given" } else { "even" }
}

/// Says that the nodes' colors start to repeat at `node`, the first node that has the same color as an earlier one.
pub(crate) fn colors_repeat(node: &str) -> String {
    format!("Colors repeat from node {node}")
}

pub(crate) fn modulo(nodes: usize) -> String {
    format!("hash mod {nodes}")
}

pub(crate) const fn bars_title(copies: Copies) -> [&'static str; 2] {
    match copies {
        Copies::First => ["Carts per node (first copies)", "First copies"],
        Copies::All => ["Carts per node (all copies)", "All copies"],
    }
}

pub(crate) fn fair_share(count: usize) -> [String; 2] {
    [format!("fair share: {}", number(count)), format!("fair: {}", number(count))]
}

/// Says how many copies each node would hold in an even split. `count` is already rounded.
fn fair_share_is(count: usize) -> String {
    match count {
        0 => "A fair share is less than one.".to_owned(),
        _ => format!("A fair share is {}.", number(count)),
    }
}

pub(crate) fn was(count: usize) -> String {
    format!("was {}", number(count))
}

pub(crate) const LEFTOVERS: [&str; 2] = ["Leftover copies on old owners", "Leftover copies"];

pub(crate) fn old(count: usize) -> String {
    format!("+{} old", number(count))
}

pub(crate) fn until_cleanup(count: usize) -> [String; 2] {
    [format!("{} until you run cleanup", number(count)), number(count)]
}

pub(crate) fn leftovers(count: usize) -> String {
    let copies = if count == 1 { "copy" } else { "copies" };
    format!("Old owners keep {} leftover {copies} until you run cleanup.", number(count))
}

pub(crate) fn busiest_has(count: usize) -> [String; 2] {
    [format!("The busiest node has {}", number(count)), format!("busiest: {}", number(count))]
}

pub(crate) fn key_on(key: &str, replicas: &[&str]) -> [String; 2] {
    [format!("{key} on {}", replicas.join(", ")), key.to_owned()]
}

/// Whether a change of members is still to come, under way or done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tense {
    Preview,
    Running,
    Done,
}

/// A membership change, and how many copies it moves.
#[derive(Clone, Debug)]
pub(crate) struct Move<'a> {
    pub values: ValueKind,
    pub joins: Vec<&'a str>,
    pub leaves: Vec<&'a str>,
    pub tense: Tense,
    pub copies: Copies,
    pub moved: Moved,
    /// Whether there are enough keys for the percentage that moves to be meaningful.
    pub has_share: bool,
}

impl Move<'_> {
    fn event(&self) -> String {
        let sides = [
            (&self.joins, ["joins", "join", "is joining", "are joining", "joined"]),
            (&self.leaves, ["leaves", "leave", "is leaving", "are leaving", "left"]),
        ];
        let clauses = sides.iter().filter(|(who, _)| !who.is_empty()).map(|(who, verbs)| {
            let form = match self.tense {
                Tense::Preview => usize::from(who.len() > 1),
                Tense::Running => 2 + usize::from(who.len() > 1),
                Tense::Done => 4,
            };
            format!("{} {}", nodes(who), verbs[form])
        });
        let event = Vec::from_iter(clauses).join(" and ");
        if self.tense == Tense::Preview { format!("If {event},") } else { format!("{event}:") }
    }

    pub(crate) fn headline(&self) -> String {
        let Moved { count, of } = self.moved;
        let (noun, effect) = match (self.copies, self.tense) {
            (Copies::First, Tense::Done) => (carts(of), "got a new first replica"),
            (Copies::First, _) if count == 1 => (carts(of), "gets a new first replica"),
            (Copies::First, _) => (carts(of), "get a new first replica"),
            (Copies::All, Tense::Done) => ("copies", "moved, counting every replica"),
            (Copies::All, _) if count == 1 => ("copies", "moves, counting every replica"),
            (Copies::All, _) => ("copies", "move, counting every replica"),
        };
        let noun = self.values.about_keys(noun);
        let share =
            if self.has_share { format!(" {}", percent(self.moved)) } else { String::new() };
        format!("{} {} {noun}{share} {effect}.", self.event(), part(count, of))
    }

    const fn would(&self) -> &'static str {
        if matches!(self.tense, Tense::Done) { "would have moved" } else { "would move" }
    }

    /// Says how many copies this change of members would move under hash mod N, for comparison with the ring.
    pub(crate) fn beside_modulo(&self, moved: Moved) -> String {
        format!("With hash % nodes, {} {} {}.", number(moved.count), percent(moved), self.would())
    }

    /// Says how many copies this membership change would move on the ring, for comparison with hash mod N.
    pub(crate) fn beside_ring(&self, moved: Moved) -> String {
        let (count, would) = (number(moved.count), self.would());
        format!("That's with hash % nodes; on the ring, {count} {} {would}.", percent(moved))
    }

    pub(crate) fn under_modulo(&self, Moved { count, of }: Moved) -> [String; 3] {
        let (part, would) = (part(count, of), self.would());
        [format!("{part} {would}"), format!("{} {would}", number(count)), part]
    }

    /// Returns the caption under the number of moved copies in the ring's middle, in three wordings, longest first.
    pub(crate) fn caption(&self, is_modulo: bool) -> [String; 3] {
        let noun = if self.copies == Copies::First { "first copies" } else { "copies" };
        let verb = if self.tense == Tense::Done { "moved" } else { "move" };
        let way = match (&*self.joins, &*self.leaves) {
            ([node], []) if !is_modulo => format!(" to {node}"),
            ([], [node]) if !is_modulo => format!(" from {node}"),
            _ => String::new(),
        };
        [format!("{noun} {verb}{way}"), format!("{verb}{way}"), verb.to_owned()]
    }
}

pub(crate) fn before(count: usize) -> [String; 2] {
    [format!("instead of {count}"), format!("was {count}")]
}

pub(crate) fn if_tokens(each: usize, nodes: usize) -> [String; 2] {
    let tokens = |count| crate::text::log::many(count, "token");
    [format!("{} each", tokens(each)), tokens(each * nodes)]
}

/// Which nodes can serve a cart while some are down: its own replicas, stand-ins, or too few for a quorum. Ordered from
/// best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Reach {
    Replicas,
    /// Too few replicas are up, but requests succeed with stand-ins.
    StandIns,
    /// A read or a write of the cart would fail, because too few nodes are up for a quorum.
    NoQuorum,
}

/// The effect of an outage on the carts: which nodes are down, and how many carts are affected.
#[derive(Clone, Debug)]
pub(crate) struct Outage<'a> {
    pub values: ValueKind,
    pub down: Vec<&'a str>,
    pub worst: Reach,
    /// How many carts are in the `worst` state, such as having no quorum. It's 0 if all carts have enough replicas up.
    pub count: usize,
    pub of: usize,
    pub needed: u8,
    /// Whether R or W counts answers per data center, as `LOCAL_QUORUM` does.
    pub is_by_center: bool,
    /// Whether a partition may keep replicas that are up from forming a quorum.
    pub is_split: bool,
}

impl Outage<'_> {
    pub(crate) fn headline(&self, missing: Option<Missing>) -> String {
        let Self { count, of, needed, .. } = *self;
        let down = format!(
            "{} {} down",
            nodes(&self.down),
            if self.down.len() == 1 { "is" } else { "are" }
        );
        let enough = counted(needed.into(), "replica", "replicas");
        let (some, is_one) = (
            format!("{} stored {}", part(count, of), self.values.about_keys(carts(of))),
            count == 1,
        );
        match self.worst {
            Reach::Replicas => {
                let rest = missing.filter(|it| it.gone > 0).map_or_else(
                    || {
                        format!(
                            "Each {} still has at least {enough} up.",
                            self.values.about_keys("cart")
                        )
                    },
                    Missing::without_copy,
                );
                let keeps =
                    if self.is_split { "" } else { ", and every stored cart keeps its quorum" };
                format!("{down}{}. {rest}", self.values.about_keys(keeps))
            }
            Reach::StandIns => format!(
                "{down}: {some} {} on stand-ins. With fewer than {enough} up, a read can be stale.",
                if is_one { "relies" } else { "rely" }
            ),
            Reach::NoQuorum => format!(
                "{down}: {some} {} no quorum. Too few replicas are up for {}.",
                if is_one { "has" } else { "have" },
                if self.is_by_center { "some clients" } else { "a read or a write" }
            ),
        }
    }

    /// Returns the count shown in the ring's middle: how many carts are in the `worst` state, or "All" and the total if
    /// every cart has enough replicas up.
    pub(crate) fn number(&self) -> String {
        match self.worst {
            Reach::Replicas => format!("All {}", number(self.of)),
            _ => part(self.count, self.of),
        }
    }

    pub(crate) const fn caption(&self) -> [&'static str; 2] {
        match self.worst {
            Reach::Replicas if self.is_split => ["have enough replicas up", "enough up"],
            Reach::Replicas => ["keep their quorum", "have quorum"],
            Reach::StandIns => ["rely on stand-ins", ON_STAND_INS],
            Reach::NoQuorum => ["without a quorum", NO_QUORUM],
        }
    }
}

/// Counts of the carts that are missing from at least one of their replicas' disks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Missing {
    pub values: ValueKind,
    /// How many carts are missing a copy, but still have at least one. `copies` says which copies are checked: only the
    /// first replica's, or all.
    pub short: usize,
    /// Carts without any copy.
    pub gone: usize,
    pub of: usize,
    pub copies: Copies,
}

impl Missing {
    /// Returns the number for the caption: how many carts have no copy at all. If every cart has a copy, returns how many
    /// carts lack one of their copies.
    pub(crate) const fn count(self) -> usize {
        if self.gone > 0 { self.gone } else { self.short }
    }

    pub(crate) const fn caption(self) -> [&'static str; 2] {
        match self.copies {
            _ if self.gone > 0 => ["with no copy left", "gone"],
            Copies::First => ["without their first copy", "lack a copy"],
            Copies::All => ["missing a copy", "lack a copy"],
        }
    }

    fn without_copy(self) -> String {
        let has = if self.gone == 1 { "has" } else { "have" };
        format!(
            "{} {} {has} no copy left on any replica.",
            part(self.gone, self.of),
            self.values.about_keys(carts(self.of))
        )
    }

    pub(crate) fn headline(self) -> String {
        let lacks = match (self.copies, self.short) {
            (Copies::First, 1) => "lacks its first copy",
            (Copies::First, _) => "lack their first copy",
            (Copies::All, 1) => "lacks a copy",
            (Copies::All, _) => "lack a copy",
        };
        match (self.gone, self.short) {
            (0, short) => format!(
                "{} {} {lacks}, shown as hollow dots. Repair can refill the disk from other replicas.",
                part(short, self.of),
                self.values.about_keys(carts(self.of))
            ),
            (_, 0) => self.without_copy(),
            (_, short) => format!("{} Another {} {lacks}.", self.without_copy(), number(short)),
        }
    }
}

/// Describes the bar chart of each node's load for screen readers. `fair` is the load in an even split.
pub(crate) fn describe(
    kind: ValueKind,
    copies: Copies,
    loads: &[(&str, usize)],
    fair: usize,
) -> String {
    let loads: Vec<String> = loads.iter().map(|(node, load)| format!("{node} {load}")).collect();
    format!(
        "{}: {}. {}",
        kind.about_keys(bars_title(copies)[0]),
        loads.join(", "),
        fair_share_is(fair)
    )
}

/// The labels on the Keys view's card.
#[cfg(target_arch = "wasm32")]
pub(crate) mod card {
    pub(crate) const TITLE: &str = "Many carts";
    pub(crate) const NODES: &str = "Nodes";
    pub(crate) const TOKENS: &str = "Tokens per node";
    pub(crate) const TOKENS_TIP: &str = "Each token is a virtual node.";
    pub(crate) const VIRTUAL_NODES: &str = "(virtual nodes)";
    pub(crate) const PLACEMENT: &str = "Placement";
    pub(crate) const RING: &str = "Ring";
    pub(crate) const MODULO: &str = "hash % nodes";
    pub(crate) const COUNT: &str = "Count";
    pub(crate) const FIRST: &str = "First copies";
    pub(crate) const ALL: &str = "All copies";
    pub(crate) const USE: &str = "Use this";
    pub(crate) const RESET: &str = "Back to the run";
    pub(crate) const NOTE: &str = "These controls preview a change.";
    pub(crate) const NOTE_MODULO: &str = "Only a preview. This N counts the nodes.";
    pub(crate) const NOTE_TOKENS: &str = "New tokens start a new run.";
    pub(crate) const NOTE_NODES: &str = "Use this to watch the carts move.";

    pub(crate) fn store(kind: super::ValueKind, count: u16) -> String {
        format!("Store {} {}", super::number(count.into()), kind.about_keys("carts"))
    }
}
