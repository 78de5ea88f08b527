//! Recognizes features of real databases that aren't simulated. The nearest field or keyword would run, but
//! could give a result that the real database wouldn't, so these messages suggest none.

use serde_json::Value;

const CONDITIONS: &str = "a put's only conditions are \"if\": {\"absent\": true} and \"if\": \
    {\"equals\": VALUE}, with a leader or in Cassandra";
const TRANSACTIONS: &str = "no transaction spans several keys; for one key, give the put an \"if\"";
const SERIAL: &str = "no level selects Paxos; write \"serial\": true in a get, or \"if\" in a put, \
    and choose who votes with the cluster's \"serial_consistency\"";
const COUNTERS: &str = "a key's first step decides its type: \"increment\" with \"by\" makes a \
    counter, and \"add\" with \"item\" a set; there are no other CRDTs";
const UPDATES: &str =
    "a put replaces the whole value, except that Cassandra keeps the cells that it doesn't name";

const NULL_CELL: &str = "null cells aren't simulated: every cell holds a string, and a \
    single cell can't be deleted; leave out the steps that depend on that";

/// A list of unsimulated features. Each has its names, in lowercase without separators, and the message that explains
/// it.
type Features = &'static [(&'static [&'static str], &'static str)];

/// The consistency levels and other keywords that aren't simulated.
const WORDS: Features = &[(&["serial", "localserial"], SERIAL), (&["counter", "crdt"], COUNTERS)];

/// The features that the simulator lacks, by the field names that ask for them. These names are recognized in any JSON
/// object.
const FIELDS: Features = &[(&["counter", "counters", "crdt", "datatype"], COUNTERS)];

/// The features that the simulator lacks, by the names that ask for them. These names are recognized as an action, or as a
/// field of a request.
const REQUEST_FIELDS: Features = &[
    (&["ifexists", "ifnotexists", "ifmatch", "ifnonematch", "ifnotmodified"], CONDITIONS),
    (&["condition", "conditionexpression", "conditionalput", "putifabsent"], CONDITIONS),
    (&["cas", "compareandset", "compareandswap", "lwt"], CONDITIONS),
    (&["serialconsistency"], SERIAL),
    (&["transaction", "transactwriteitems", "batch"], TRANSACTIONS),
    (&["increment", "incr", "inc", "decrement", "decr"], COUNTERS),
    (&["update", "updateitem", "updateexpression"], UPDATES),
];

/// Returns the message for a keyword that isn't simulated.
pub(super) fn of_word(word: &str) -> Option<String> {
    find(WORDS, word)
}

/// Returns the error message for an unknown field whose name or value asks for a feature that isn't simulated. `known`
/// lists the valid fields of the enclosing object.
pub(super) fn of_field(name: &str, value: &Value, known: &[&str]) -> Option<String> {
    if name == "cells" && known.contains(&"ttl") {
        let sentence =
            "deleting single cells isn't simulated, and a put lists its cells in \"value\"";
        return Some(sentence.to_owned());
    }
    let is_request = known.contains(&"via") || known.contains(&"put");
    let of_request = || find(REQUEST_FIELDS, name).filter(|_| is_request);
    find(FIELDS, name).or_else(of_request).or_else(|| of_word(value.as_str()?))
}

/// Returns the message for a row's cell that is null or holds an operation, such as `{"increment": 1}`.
pub(super) fn of_cell(cell: &Value) -> Option<String> {
    match cell {
        Value::Null => Some(NULL_CELL.to_owned()),
        Value::Object(fields) => {
            fields.keys().find_map(|name| find(FIELDS, name).or_else(|| find(REQUEST_FIELDS, name)))
        }
        _ => None,
    }
}

fn find(features: Features, written: &str) -> Option<String> {
    let name = written.to_lowercase().replace(['-', '_', ' '], "");
    let (_, reason) = features.iter().find(|(names, _)| names.contains(&&*name))?;
    let place = if *reason == SERIAL { " in this place" } else { "" };
    Some(format!("\"{written}\" isn't simulated{place}: {reason}"))
}
