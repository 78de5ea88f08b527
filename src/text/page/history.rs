//! The words of the History view, and of the card for typing a history.

use crate::check::consistency::{Consistency, Link, Unfit};
use crate::depiction::{BarEnd, Guarantee};
use crate::text::history::{kept, name};
use crate::text::log;

pub(crate) const EMPTY: &str = "Each put or get will be a bar here.";
pub(crate) const TIME: &str = "time";
pub(crate) const ENDED_BEFORE: &str = "ended before";
pub(crate) const MISSED: &str = "must come before";
pub(crate) const WEAKER: [&str; 2] = ["weaker: allows more surprises", "weaker"];
pub(crate) const PARTITION: &str = "partition";
pub(crate) const MUST_WAIT: [&str; 3] =
    ["in a partition, someone must wait", "partition: someone waits", "someone waits"];
pub(crate) const CAN_ANSWER: [&str; 3] =
    ["in a partition, both sides can answer", "partition: all can answer", "can answer"];
pub(crate) const REPLICAS: &str = "what each replica holds";
pub(crate) const DOWN: &str = "down";
pub(crate) const REFUSED: &str = "refused";
pub(crate) const WITHOUT_SHOP: &str = "The shop's carts are left out.";
pub(crate) const NOTHING: &str = "nothing";
pub(crate) const UNKNOWN: &str = "?";
pub(crate) const FAILED: &str = "failed";
pub(crate) const NO_REPLY: &str = "no reply";
pub(crate) const PENDING: &str = "no reply yet";
pub(crate) const PUT: &str = "put";
pub(crate) const PUT_IF: &str = "put if";
pub(crate) const GET: &str = "get";
pub(crate) const DELETE: &str = "delete";
pub(crate) const UPDATE: &str = "update";
pub(crate) const EXAMPLE: &str = "P1: W(x)a@1-3 W(x)b@5-17\nP2: R(x)b@7-9\nP3: R(x)a@11-15";

#[cfg(target_arch = "wasm32")]
pub(crate) mod labels {
    pub(crate) const OPEN: &str = "Type your own history";
    pub(crate) const TITLE: &str = "Your own history";
    pub(crate) const PROMPT: &str = "One line for each client. Write W(x)a and R(x)a, ask with R(x)?, and add times as in @3-8.";
    pub(crate) const TIP: &str =
        "Tap a read to change its value. Drag a bar's knobs, or use the arrow keys on them.";
    pub(crate) const SHARE: &str = "Copy a link to this history";
    pub(crate) const CLOSE: &str = "Back to the run";
    pub(crate) const SHOW: &str = "Show it";
}

/// Returns the name and the meaning of a consistency guarantee, as the History view lists them.
pub(crate) fn rung(guarantee: Guarantee) -> [&'static str; 2] {
    match guarantee {
        Guarantee::Model(model) => {
            let meaning = match model {
                Consistency::Linearizable => "one order, true to the clock",
                Consistency::Sequential => "one order for everyone",
                Consistency::Causal => "causes before effects",
                Consistency::Pram => "each writer's own order",
            };
            [name(model), meaning]
        }
        Guarantee::ReadYourWrites => ["Read your writes", "your own change shows"],
        Guarantee::MonotonicReads => ["Monotonic reads", "never back in time"],
        Guarantee::Converged => ["Converged", "running replicas agree"],
    }
}

/// Whether a history meets one of the consistency guarantees, which the page lists as a ladder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RungAnswer {
    Yes,
    No,
    Undecided,
    Inapplicable,
    Hidden,
}

pub(crate) const fn answer(guarantee: Guarantee, answer: RungAnswer) -> &'static str {
    match answer {
        // A plain yes would read as a promise of the store.
        RungAnswer::Yes
            if matches!(guarantee, Guarantee::ReadYourWrites | Guarantee::MonotonicReads) =>
        {
            "held here"
        }
        RungAnswer::Yes => "yes",
        RungAnswer::No => "no",
        RungAnswer::Undecided => "not decided",
        RungAnswer::Inapplicable => "n/a",
        RungAnswer::Hidden => UNKNOWN,
    }
}

pub(crate) fn rung_button(guarantee: Guarantee, says: RungAnswer) -> String {
    format!("{}: {}", rung(guarantee)[0], answer(guarantee, says))
}

pub(crate) fn ordered(model: Consistency) -> String {
    match model {
        Consistency::Linearizable => {
            "One server could have given these answers. Each request takes effect inside its bar."
                .to_owned()
        }
        _ => format!("The numbered order explains every read, and keeps {}.", kept(model)),
    }
}

/// Says that the order numbered in the picture explains `client`'s reads. With several `readers`, also says how to see the
/// next one's order. `place` is the client's index among them, from 0.
pub(crate) fn ordered_for(
    client: &str,
    model: Consistency,
    place: usize,
    readers: usize,
) -> String {
    let first = format!("The numbered order explains {client}'s reads.");
    match readers {
        1 => first,
        _ => format!(
            "{first} Press {} for the next reader ({} of {readers}).",
            name(model),
            place + 1
        ),
    }
}

/// How a sentence refers to a request: (the client's name, the value that it wrote or read).
pub(crate) type Said<'a> = (&'a str, &'a str);

pub(crate) fn unwritten((client, value): Said<'_>) -> String {
    format!("No write explains why {client} found {value}.")
}

pub(crate) fn forgot((client, old): Said<'_>, (_, new): Said<'_>) -> String {
    match new {
        NOTHING => format!("{client} deleted the key, but then got {old}."),
        _ => format!("{client} wrote {new}, but then got {old}."),
    }
}

/// Names a write by its value. One without a value is a delete.
fn write_of(value: &str) -> String {
    if value == NOTHING { "delete".to_owned() } else { format!("write of {value}") }
}

/// Names a write by its value alone, or as "the delete" if it has none.
fn written(value: &str) -> &str {
    if value == NOTHING { "the delete" } else { value }
}

pub(crate) fn went_back((client, old): Said<'_>, (_, new): Said<'_>) -> String {
    format!("{client} saw {new}, and then went back to {old}.")
}

/// Explains that `read` missed `write`. `witness` is an earlier read that saw the write, if any. `last` says why the
/// witness comes before `read`, or without a witness, why the write does.
pub(crate) fn missed(
    read: Said<'_>,
    write: Said<'_>,
    last: Link,
    witness: Option<Said<'_>>,
) -> String {
    let ((client, old), (writer, new)) = (read, write);
    match (last, witness) {
        (Link::OwnOrder, None) => forgot(read, write),
        (_, None) => format!("{client} got {old} after {writer}'s {} had ended.", write_of(new)),
        (Link::OwnOrder, Some(seen)) => went_back(read, seen),
        (_, Some((other, _))) => format!("{client} got {old} after {other} had seen {new}."),
    }
}

pub(crate) fn missed_cause((client, effect): Said<'_>, (_, cause): Said<'_>) -> String {
    format!("{client} saw {effect}, but then missed {}, which came before it.", written(cause))
}

pub(crate) fn missed_earlier((client, old): Said<'_>, (_, new): Said<'_>) -> String {
    format!("{client} got {old}, although {} has to come before that read.", written(new))
}

pub(crate) fn opposite([(one, first), (_, second)]: [Said<'_>; 2], other: &str) -> String {
    format!("{one} saw {first} before {second}, but {other} saw them the other way around.")
}

pub(crate) const CROSSED: &str = "A read that misses a write must come before that write. Here that makes a circle, not an order.";

pub(crate) fn early((reader, value): Said<'_>, writer: &str) -> String {
    match value {
        NOTHING => format!("{reader} got nothing before {writer}'s delete began."),
        _ => format!("{reader} got {value} before {writer} began to write it."),
    }
}

pub(crate) fn with_cause(sentence: &str, (writer, old): Said<'_>, (_, new): Said<'_>) -> String {
    match new {
        NOTHING => format!("{sentence} {writer} had read {old} before deleting it."),
        _ => format!("{sentence} {writer} had read {old} before writing {new}."),
    }
}

/// Appends to `sentence` why PRAM consistency still holds. `sentence` reports a broken session guarantee, and PRAM normally
/// implies that guarantee.
pub(crate) fn by_versions(sentence: &str, (_, old): Said<'_>) -> String {
    format!(
        "{sentence} PRAM still holds, because it may pretend that the {} came later.",
        write_of(old)
    )
}

pub(crate) fn no_order(model: Consistency) -> String {
    format!("No order of the marked requests explains their results and keeps {}.", kept(model))
}

pub(crate) const fn unfit(unfit: Unfit) -> &'static str {
    match unfit {
        Unfit::Siblings => "A read returned siblings. The four models need one value at a time.",
        Unfit::Merging => "Sets and counters merge their updates. These rungs need plain values.",
        Unfit::Cells => "These puts change different cells. These rungs need whole values.",
        Unfit::Expiry => "A value expired. The four models know only reads and writes.",
        Unfit::HiddenWrite => {
            "A read missed a sibling, or a write of the same value. The four models can't see that."
        }
        Unfit::TooLong => "There are too many requests to judge.",
    }
}

pub(crate) const KEPT_OWN_WRITES: &str = "No read missed a write that its own client had saved.";
pub(crate) const KEPT_MONOTONIC: &str = "No client read an older value after a newer one.";
pub(crate) const CONVERGED: &str = "The replicas that are up hold the same data now.";

pub(crate) fn diverged(key: &str) -> String {
    format!("The replicas of {key} still differ. No finite history can show that they never agree.")
}

pub(crate) fn may_return(read: &str, model: Consistency, values: &[&str]) -> String {
    let model = name(model);
    match values {
        [] => format!("{model}: no value is known to fit {read}."),
        _ => format!("{model}: {read} may return {}.", values.join(" or ")),
    }
}

pub(crate) fn quoted(value: &str) -> String {
    format!("“{value}”")
}

pub(crate) fn siblings(count: usize) -> String {
    format!("{count} siblings")
}

/// Formats a value from a history that the user typed. If the history has several keys, `key` is given and the result reads
/// "x = 1".
pub(crate) fn typed_value(key: Option<&str>, value: &str) -> String {
    key.map_or_else(|| value.to_owned(), |key| format!("{key}\u{a0}=\u{a0}{value}"))
}

/// Returns the start of a request's label on its bar, such as "get x:". `has_colon` adds the colon, which separates a key
/// from its value, or a request from its result.
pub(crate) fn verb(verb: &str, key: Option<&str>, has_colon: bool) -> String {
    let colon = if has_colon { ":" } else { "" };
    key.map_or_else(|| format!("{verb}{colon}"), |key| format!("{verb} {key}{colon}"))
}

/// Says which nodes a read heard from, or a write waited for.
pub(crate) fn served_by(is_write: bool, nodes: &[&str]) -> String {
    let all = log::list(nodes);
    match (is_write, nodes) {
        (true, _) => format!("confirmed by {all}"),
        (false, [_]) => format!("from {all}"),
        (false, _) => format!("{all} answered"),
    }
}

/// Appends a request's nodes to its label in parentheses, for a bar that has no room for a second line.
pub(crate) fn with_nodes(label: &str, nodes: &str) -> String {
    if nodes.is_empty() { label.to_owned() } else { format!("{label} ({nodes})") }
}

/// Returns labels, longest first, for a replica that lacks a newer write. `held` is the value that it still has.
pub(crate) fn lagging(held: &str) -> Vec<String> {
    vec![format!("lags: still has {held}"), format!("lags: {held}"), "lags".to_owned()]
}

/// Returns labels, longest first, for a replica that lacked a write but has since caught up. `held` is the value that it
/// had meanwhile.
pub(crate) fn lagged(held: &str) -> Vec<String> {
    vec![format!("lagged: had {held}"), "lagged".to_owned()]
}

/// Returns labels for a leader's copy whose write is still waiting for its quorum, longest first. `held` is the copy's
/// value.
pub(crate) fn unconfirmed(held: &str) -> Vec<String> {
    vec![
        format!("{held}, not confirmed yet"),
        format!("{held}, unconfirmed"),
        format!("{held}?"),
        "?".to_owned(),
    ]
}

pub(crate) fn found(value: &str) -> String {
    format!("found {value}")
}

pub(crate) fn via(node: &str) -> String {
    format!("asks {node}")
}

pub(crate) fn only_key(key: &str) -> String {
    format!("Only {key} is judged.")
}

pub(crate) fn down(nodes: &[&str]) -> String {
    format!("{} {} down.", log::list(nodes), if nodes.len() == 1 { "is" } else { "are" })
}

/// Names the nodes on each side of a partition.
pub(crate) fn split(sides: &[Vec<&str>]) -> String {
    match sides {
        [] | [_] => "The network is split.".to_owned(),
        _ => format!(
            "The network is split: {}.",
            Vec::from_iter(sides.iter().map(|it| it.join(", "))).join(" | ")
        ),
    }
}

pub(crate) const OTHERS_ORDERED: &str = "The numbered order explains the others.";

pub(crate) fn failed_last(client: &str) -> String {
    format!("{client}'s last request failed.")
}

pub(crate) fn undrawn(drawn: usize, all: usize) -> String {
    format!("{drawn} of {all} requests are drawn.")
}

pub(crate) fn why_button(client: &str, label: &str) -> String {
    format!("{client}, {label}. Why?")
}

pub(crate) fn value_button(client: &str, label: &str) -> String {
    format!("{client}, {label}. Change its value")
}

pub(crate) fn handle(client: &str, label: &str, end: BarEnd) -> String {
    format!("{client}, {label}: its {}", if end == BarEnd::Call { "call" } else { "reply" })
}

pub(crate) fn lane(client: &str, labels: &[String]) -> String {
    format!("{client}: {}.", labels.join(", then "))
}
