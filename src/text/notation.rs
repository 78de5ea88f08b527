//! Text for the story notation: the parser's errors and warnings, and the setup's keywords.

use super::forms::quoted;
use super::log;
use crate::check::findings::Finding;
use crate::scene::ValueKind;
use std::rc::Rc;

pub(crate) const LINE_TOO_LONG: &str = "this line is too long; write one step on each line";
pub(crate) const OPEN_QUOTE: &str = "a quote isn't closed; end the name or the value with another";
pub(crate) const LATE_TITLE: &str = "a story has one title; put it on the first line";
pub(crate) const ONLY_AT_START: &str =
    "this can't change during a run; move it above the first step";
pub(crate) const ONE_SIDE: &str = "a split needs two sides; write “Split: A, B | C” or “Cut off C”";
pub(crate) const ONE_ITEM: &str = "a set takes one item at a time; write a line for each";
pub(crate) const REMOVES_KEY: &str =
    "“removes” takes an item out of a cart; for a key, write “deletes”";
pub(crate) const CLIENTS_BY_NAME: &str =
    "the clients are those who make requests; for others, write “Clients: Alice, Bob”";
pub(crate) const CLUSTER_IS_OBJECT: &str = "\"cluster\" takes an object, such as {\"nodes\": 5}";
pub(crate) const NEEDS_FILE: &str = "a story has no expectations, traffic, manual delivery or numbered messages; write a scenario file for those";
pub(crate) const NO_TIMES_IN_JSON: &str =
    "a story's steps have no \"at\" or \"after\"; begin the line with “Meanwhile, 5 ms later:”";
pub(crate) const AFTER_THE_END: &str =
    "the story has ended above; remove “The end”, or move it down";
pub(crate) const NO_LEADER: &str = "this system has no leader; name a node";
pub(crate) const NAME_THE_LEADER: &str = "can't tell who leads here; name the node";
pub(crate) const NAME_THE_COORDINATOR: &str =
    "the request above names no coordinator; add “via A” to it, or name the node";
pub(crate) const NO_REQUEST_ABOVE: &str =
    "a message belongs to a request; move this line below that request";
pub(crate) const NO_WRITE_ABOVE: &str =
    "the request above is a get; move this line below a put, or write “the read”";
pub(crate) const TOO_LONG: &str =
    "this would take too long to play; shorten the waits, or write a scenario file";

/// Valid lines to suggest in an error, each with the word stems in the user's input that select it. The first is the
/// default.
pub(crate) const EXAMPLES: [(&str, &str); 20] = [
    ("{client} puts 1 via {node}", "put writ set stor sav updat"),
    ("{client} gets via {node}", "get read ask"),
    ("{client} deletes", "delet"),
    ("{client} merges", "merg resolv reconcil sibling"),
    ("{client} adds eggs", "cart item"),
    ("Kill {node}", "kill crash down die dead fail"),
    ("Restart {node}", "restart back recover reboot"),
    ("Cut off {node}", "partition split isolat cut disconnect"),
    ("Heal", "heal reconnect"),
    ("Network: rain", "network slow flaky lossy latency"),
    ("Drop the write to {node}", "drop lost lose miss message"),
    ("Delay the write to {node} by 50 ms", "delay late slow message"),
    ("Meanwhile, 15 ms later: Kill {node}", "halfway midway middle during kill crash die"),
    ("Meanwhile: {client} puts 2", "same simultan concurrent put writ"),
    ("Wait 1 min", "wait later time pass while"),
    ("Set {node}'s clock to +5 s", "clock skew ahead behind"),
    ("{node}'s clock gains 4 s a day", "drift gain ppm ntp"),
    ("Add a node", "join new"),
    ("Let {node} leave", "leave decommission"),
    ("From now on: W = 1", "quorum rule chang from"),
];

/// Shortens the user's text for quoting in an error message.
fn brief(text: &str) -> String {
    const LETTERS_MAX: usize = 60;
    match text.char_indices().nth(LETTERS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn some(names: &[impl AsRef<str>]) -> String {
    const NAMES_MAX: usize = 10;
    let more = (names.len() > NAMES_MAX).then(|| format!("{} more", names.len() - NAMES_MAX));
    log::list(&Vec::from_iter(
        names.iter().take(NAMES_MAX).map(|it| it.as_ref().to_owned()).chain(more),
    ))
}

pub(crate) fn unread(line: &str, nearest: &str) -> String {
    format!("can't read “{}”; the nearest line that works is “{nearest}”", brief(line))
}

/// Reports an unknown name, and lists the nodes. `clients` is `Some` if a client's name would be valid there too.
pub(crate) fn unknown_name(name: &str, nodes: &[String], clients: Option<&[String]>) -> String {
    let (name, nodes) = (brief(name), some(nodes));
    match clients {
        None => format!("there is no node {name}; the nodes are {nodes}"),
        Some(_) => format!(
            "there is no node or client {name}; the nodes are {nodes}, and a client needs a request or a place in “Clients:”"
        ),
    }
}

pub(crate) fn node_as_client(node: &str) -> String {
    format!("{node} is a node, and only clients make requests; write “Alice puts 1 via {node}”")
}

pub(crate) fn client_as_node(client: &str, nodes: &[String]) -> String {
    format!("{client} is a client; the nodes are {}", some(nodes))
}

pub(crate) fn bad_name(most: u32) -> String {
    format!("a name has 1 to {most} bytes; choose another")
}

pub(crate) fn alike_clients(new: &str, other: &str) -> String {
    format!("{new} is read as another client than {other}; correct the name if they're the same")
}

pub(crate) fn name_as_key(name: &str) -> String {
    format!("{name} is no key here; write “via {name}” for a node, or put a key's name in quotes")
}

pub(crate) fn number_as_key(value: &str) -> String {
    format!(
        "“{}” would be read as a key; write only “gets”, and the engine finds the value",
        brief(value)
    )
}

pub(crate) fn unwritten_key(key: &str) -> String {
    format!("no step writes the key “{key}”; check its spelling")
}

pub(crate) fn whose_put(key: &str, items: &[String]) -> String {
    let (key, value) = (brief(key), brief(&items.join(", ")));
    format!(
        "say who writes this, as in “Alice puts {key} = {value}”, or write “{key} starts as {value}”"
    )
}

pub(crate) fn unused_first_value(key: &str) -> String {
    format!(
        "“{key}” is no setting, and no request names it as a key; for a first value, write “{key} starts as 0”"
    )
}

pub(crate) fn comma_in_number(number: &str) -> String {
    let number = brief(number);
    format!(
        "{number} could be one value or several; put it in quotes, or add a space after the comma"
    )
}

pub(crate) fn no_unit(number: &str) -> String {
    format!(
        "{number} needs a unit; write “{number} ms”, “{number} s”, “{number} min” or “{number} days”"
    )
}

pub(crate) fn bad_length(length: &str) -> String {
    format!("{length} is out of range; write a length from 0 ms to a thousand years")
}

pub(crate) fn on_both_sides(name: &str) -> String {
    format!("{name} is on two sides of the split; keep it on one")
}

pub(crate) fn on_no_side(nodes: &[&Rc<str>]) -> String {
    format!(
        "the split leaves out {}, which can then reach every side; add each node to a side",
        some(nodes)
    )
}

pub(crate) fn which_message(noun: &str, nodes: &[Rc<str>]) -> String {
    format!("say which one, as in “the {noun} to {}”", nodes.last().map_or("C", |it| it))
}

pub(crate) fn no_such_detail(detail: &str, request: &str) -> String {
    format!("“{}” doesn't go with this {request}; remove it", detail.replace("{expected}", "…"))
}

pub(crate) fn wrong_count(letter: &str, request: &str, own: &[&str]) -> String {
    let (letter, own) = (letter.to_uppercase(), own.join(", ").to_uppercase());
    format!("this {request} can't take that {letter}; give each of {own} at most once")
}

pub(crate) fn aside(text: &str) -> String {
    format!("“{}” is read as a comment; begin it with # to say so", brief(text))
}

/// Reports a text that isn't a setting. `meant` is empty, or continues the sentence with a suggestion.
pub(crate) fn unknown_setting(text: &str, meant: &str) -> String {
    let advice = if meant.is_empty() {
        "; write settings such as “5 nodes, W = 2, strict”, and steps on lines of their own"
    } else {
        meant
    };
    format!("“{}” is no setting{advice}", brief(text))
}

pub(crate) fn late_setting(text: &str) -> String {
    format!(
        "the setup ends at the first step; write “From now on: {}”, or move this line up",
        brief(text)
    )
}

pub(crate) fn set_twice(name: &str) -> String {
    format!(
        "the setup gives “{name}” two values; keep one, or write “From now on:” before the later one"
    )
}

pub(crate) fn too_few_nodes(n: u8) -> String {
    format!("N = {n} needs {n} nodes; change one of the two")
}

pub(crate) fn no_setup_field(name: &str, known: &[&str]) -> String {
    format!("\"{}\" is no field of the setup; those are {}", brief(name), log::list(known))
}

pub(crate) fn too_large(bytes: u32) -> String {
    format!("this text has more than {bytes} bytes; shorten it")
}

pub(crate) fn too_many_steps(most: usize) -> String {
    format!("a story has at most {most} steps; write a scenario file for more")
}

pub(crate) fn too_many_settings(most: usize) -> String {
    format!("a setup has at most {most} settings; write the others as JSON")
}

pub(crate) fn too_many_clients(most: u16) -> String {
    format!("a story has at most {most} clients; reuse a name")
}

pub(crate) fn skipped(reason: &str) -> String {
    format!("this step is skipped. {reason}")
}

/// Appends the checkers' verdict to a request's `result` in a few words, such as "stale".
pub(crate) fn flawed(result: &str, finding: &Finding) -> String {
    let flaw = match finding {
        Finding::StaleRead { .. } => "stale",
        Finding::BackwardRead { .. } => "back in time",
        Finding::ReturnedKey { .. } | Finding::ReturnedItems(_) => "deleted, but back",
        Finding::ImpossibleOrder(_) => "not linearizable",
        Finding::LostWrite => "lost",
        Finding::LostUpdate { .. } => "lost update",
        Finding::Merging(_) => "wrong",
    };
    format!("{result}: {flaw}")
}

/// Returns the `#` comment that shows a step's result at the end of its line.
pub(crate) fn comment(result: &str, reason: Option<&str>) -> String {
    let reason = reason.map(|it| format!(": {it}")).unwrap_or_default();
    format!("  # {result}{reason}").replace(char::is_control, " ")
}

pub(crate) fn title(title: &str) -> String {
    format!("Title: {}", title.replace(char::is_control, " ").trim())
}

pub(crate) fn named_nodes(names: &[Rc<str>]) -> String {
    format!("nodes {}", Vec::from_iter(names.iter().map(|it| quoted(it))).join(", "))
}

pub(crate) fn clients(names: &[Rc<str>]) -> String {
    format!("Clients: {}", Vec::from_iter(names.iter().map(|it| quoted(it))).join(", "))
}

pub(crate) fn tokens(count: u16) -> String {
    format!("virtual nodes = {count}")
}

pub(crate) fn leader(name: &str) -> String {
    format!("leader = {}", quoted(name))
}

pub(crate) fn position(key: &str, position: i64) -> String {
    format!("{key} at {position}")
}

pub(crate) fn seed(seed: u64) -> String {
    format!("seed = {seed}")
}

pub(crate) fn network(preset: &str) -> String {
    format!("Network: {preset}")
}

pub(crate) fn values(kind: ValueKind) -> String {
    format!("values = {}", kind.name())
}

pub(crate) fn above_n(letter: &str, count: &str, n: u8) -> String {
    format!("{} = {count} exceeds N = {n}; write a number from 1 to {n}", letter.to_uppercase())
}
