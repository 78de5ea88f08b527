//! Maps terms from other databases to their equivalents in scenario files.

use crate::dynamo::quorum::level::Level;

/// A triple of (other systems' names for a field, our name for it, an example value).
type OtherFields = (&'static [&'static str], &'static str, &'static str);

/// Other systems' field names, each with the field of ours to suggest instead. We suggest a field only in a JSON object
/// that allows it, because a term's meaning depends on the object.
const FIELDS: &[OtherFields] = &[
    // Top level.
    (&["events", "steps", "actions"], "script", "[{\"crash\": [\"A\"]}]"),
    (&["name"], "title", "\"Two carts\""),
    (&["description"], "about", "\"What is shown, and its source\""),
    // Cluster.
    (&["vnodes", "num_tokens"], "virtual_nodes", "8"),
    (&["initial_token", "token"], "tokens", "{\"A\": [0], \"B\": [50]}"),
    (
        &[
            "n_val",
            "replication_factor",
            "replicas",
            "rf",
            "props",
            "required_reads",
            "required_writes",
        ],
        "quorum",
        "{\"n\": 3, \"r\": 2, \"w\": 2}",
    ),
    (
        &[
            "datacenter",
            "datacenters",
            "data_center",
            "dc",
            "dcs",
            "rack",
            "racks",
            "region",
            "regions",
            "replication",
        ],
        "data_centers",
        "{\"east\": {\"n\": 3, \"racks\": {\"r1\": [\"A\", \"B\", \"C\"]}}}",
    ),
    (&["gc_grace_seconds", "gc_grace"], "tombstone_grace", "\"10d\""),
    (&["max_hint_window_in_ms", "hint_window"], "max_hint_window", "\"3h\""),
    (&["sloppy_quorum"], "quorum_mode", "\"sloppy\""),
    (&["strict_quorum"], "quorum_mode", "\"strict\""),
    (&["allow_mult", "siblings"], "versioning", "\"dotted-version-vector\""),
    (&["last_write_wins", "lww"], "versioning", "\"last-write-wins\""),
    (&["partitioner"], "hash", "\"murmur3\""),
    (&["ring_size", "ring_creation_size"], "partitions", "64"),
    (&["active_anti_entropy", "aae"], "anti_entropy", "{\"every\": \"1s\"}"),
    (&["timeout", "write_request_timeout", "read_request_timeout"], "request_timeout", "\"500ms\""),
    // Data centers.
    (&["replication_factor", "replicas", "rf"], "n", "3"),
    (&["nodes", "rack", "zones"], "racks", "{\"r1\": [\"A\", \"B\", \"C\"]}"),
    // Requests.
    (&["consistency", "consistency_level", "cl"], "w", "\"quorum\""),
    (&["consistency", "consistency_level", "cl"], "r", "\"quorum\""),
    (&["coordinator", "node"], "via", "\"A\""),
    // Network.
    (&["min", "max"], "uniform", "[\"5ms\", \"15ms\"]"),
    (&["mean"], "exponential", "{\"min\": \"1ms\", \"mean\": \"5ms\"}"),
    (&["between"], "from", "\"A\", \"to\": \"B\""),
    // Expectations.
    (&["siblings"], "live_versions", "{\"key\": \"cart\", \"is\": 2}"),
    (&["result", "status"], "outcome", "\"ok\""),
    // Steps.
    (&["time", "when"], "at", "\"1s\""),
    (&["//", "#", "note"], "comment", "\"...\""),
    (
        &["write", "insert", "store"],
        "put",
        "{\"client\": \"Alice\", \"key\": \"cart\", \"value\": [\"milk\"]}",
    ),
    (&["read", "select", "fetch"], "get", "{\"client\": \"Alice\", \"key\": \"cart\"}"),
    (&["remove"], "delete", "{\"client\": \"Alice\", \"key\": \"cart\"}"),
    (&["stop", "shutdown", "fail", "down"], "crash", "[\"A\"]"),
    (&["recover", "start", "revive", "reboot", "up"], "restart", "[\"A\"]"),
    (&["suspend", "freeze"], "pause", "[\"A\"]"),
    (&["unpause", "continue"], "resume", "[\"A\"]"),
    (&["bootstrap", "add_node"], "join", "[\"F\"]"),
    (&["decommission", "remove_node"], "leave", "[\"A\"]"),
    (&["sleep"], "advance", "\"1s\""),
    (&["split", "disconnect"], "partition", "[[\"A\"], [\"B\", \"C\"]]"),
    (&["assert"], "expect", "{\"op\": \"p1\", \"outcome\": \"ok\"}"),
    (&["repair"], "anti_entropy", "{\"between\": [\"A\", \"B\"]}"),
    (&["shop", "open_shop", "load", "workload"], "traffic", "{\"visits_per_second\": 50}"),
    // Traffic.
    (&["rate", "visits", "rps", "qps", "requests_per_second"], "visits_per_second", "50"),
    (&["carts"], "keys", "300"),
    (&["hot", "hot_cart", "hot_key", "hot_share"], "hot_percent", "20"),
    (&["jobs_per_second", "throughput", "service_rate"], "capacity", "100"),
    (&["jobs_per_second", "capacity", "rate", "jobs"], "per_second", "20"),
];

/// Other systems' keywords and our equivalent.
const WORDS: &[(&[&str], &str)] = &[
    (&["majority"], "quorum"),
    (&["lww"], "last-write-wins"),
    (&["siblings", "allow_mult", "dvv"], "dotted-version-vector"),
    (&["success", "succeeded", "done", "acknowledged"], "ok"),
    (&["timeout", "timed_out", "failed", "failure", "error"], "unknown"),
    (&["rejected"], "unavailable"),
    (&["scylla", "scylladb"], "cassandra"),
    (&["voldemort"], "dynamo"),
    (&["write"], "put"),
    (&["read"], "get"),
];

/// Suggests one of the `known` fields in place of another system's field `name`, with an example value. If `given` is a
/// consistency level, the example keeps it, because another level would change the result.
pub(super) fn suggest_field(name: &str, given: Option<&str>, known: &[&str]) -> Option<String> {
    let name = plain(name);
    let row =
        FIELDS.iter().find(|(words, here, _)| words.contains(&&*name) && known.contains(here));
    let level = given.map(plain).filter(|level| Level::named(level).is_some());
    row.map(|(_, here, example)| match (*here, level) {
        ("r" | "w", Some(level)) => format!("\"{here}\": \"{level}\""),
        _ => format!("\"{here}\": {example}"),
    })
}

/// Lists what other systems call one of our fields.
pub(crate) fn other_names(field: &str) -> impl Iterator<Item = &'static str> {
    FIELDS.iter().filter(move |it| it.1 == field).flat_map(|it| it.0.iter().copied())
}

/// Suggests an allowed keyword for another system's keyword.
pub(super) fn suggest_word(word: &str, is_allowed: impl Fn(&str) -> bool) -> Option<&'static str> {
    let word = plain(word);
    let row = WORDS.iter().find(|(words, here)| words.contains(&&*word) && is_allowed(here));
    row.map(|(_, here)| *here)
}

fn plain(word: &str) -> String {
    word.to_lowercase().replace(['-', ' '], "_")
}
