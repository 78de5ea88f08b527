//! Generates a random cluster and network as a scenario, so that any failure can be opened in the page and
//! kept as a test.

use super::acts::SPANS;
use super::data_centers;
use super::dice::Dice;
use super::further::Further;
use serde_json::{Value, json};

/// The random configuration of one run.
pub struct Drawn {
    /// The scenario without its script.
    pub scenario: String,
    /// Whether the network is permanently lossy. Such runs skip the liveness phase.
    pub is_lossy: bool,
    /// True if stored data is wiped in this run.
    pub wipes: bool,
    /// Whether old copies are restored in this run, which makes nodes reuse clock counters.
    pub restores: bool,
    /// Whether reads go to the leader: either a fixed single leader, or partition leaders with majority
    /// writes.
    pub reads_leader: bool,
}

pub fn draw(seed: u64, further: Option<&Further>, dice: &mut Dice) -> Drawn {
    let is_lossy = dice.percent(10);
    let has_centers = data_centers::has_them(seed);
    let is_mixed = super::mixed::SEEDS.contains(&seed);
    let families = if is_mixed { &Family::MIXED[..] } else { &Family::DRAWN };
    let family = if has_centers { Family::Timestamps } else { *dice.pick(families) };
    let wipes = family == Family::Clocks && dice.percent(5);
    let restores = family == Family::Clocks && !wipes && dice.percent(8);
    let has_leaders = matches!(family, Family::OneLeader | Family::LeaderPerPartition);
    let reads_leader = has_leaders && dice.percent(50);
    let clients = &["Alice", "Bob", "Carol", "Dave"][..dice.place(3) + 2];
    let mut cluster = match family {
        Family::Clocks => cluster(wipes, restores, dice),
        _ => timed_cluster(family, reads_leader, dice),
    };
    draw_connections(family, &mut cluster, seed);
    if let Some(further) = further {
        further.change_cluster(&mut cluster, dice);
    }
    let mut scenario = json!({
        "version": 1,
        "title": format!("Swarm seed {seed}"),
        "seed": seed,
        "cluster": cluster,
        "network": network(is_lossy, dice),
        "clients": clients,
    });
    if has_centers {
        data_centers::add_to(&mut scenario, dice);
    }
    if super::capacity::SEEDS.contains(&seed) || is_mixed && dice.percent(60) {
        super::capacity::add_to(&mut scenario, dice);
    }
    Drawn { scenario: scenario.to_string(), is_lossy, wipes, restores, reads_leader }
}

/// How a cluster orders versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Family {
    /// Vector clocks, with no leader.
    Clocks,
    /// Timestamps order the versions, and the coordinator keeps the hints, as in Cassandra.
    Timestamps,
    /// One leader for all keys.
    OneLeader,
    LeaderPerPartition,
}

impl Family {
    /// The families (kinds of store) to pick from at random. Repeating one makes it likelier.
    const DRAWN: [Self; 8] = [
        Self::Clocks,
        Self::Clocks,
        Self::Clocks,
        Self::Clocks,
        Self::Clocks,
        Self::Timestamps,
        Self::OneLeader,
        Self::LeaderPerPartition,
    ];
    /// The families (kinds of store) for runs that mix features. Repeating one makes it likelier. `Clocks` appears twice
    /// because it covers both Riak and Dynamo, and Dynamo has few features.
    const MIXED: [Self; 5] =
        [Self::Clocks, Self::Clocks, Self::Timestamps, Self::OneLeader, Self::LeaderPerPartition];
}

/// Picks the connection and retry settings, using a separate generator so that the seed's other choices don't
/// change. Clusters with leaders get no retries, because a repeated write would count as a newer one.
fn draw_connections(family: Family, cluster: &mut Value, seed: u64) {
    let mut dice = Dice::new(seed.rotate_left(32) ^ 0x636f_6e6e_6563_7473);
    if dice.percent(40) {
        cluster["connect_timeout"] = format!("{}ms", dice.pick(&[1, 20, 90, 200])).into();
    }
    let is_led = matches!(family, Family::OneLeader | Family::LeaderPerPartition);
    if dice.percent(25) && !is_led {
        cluster["client_retry"] = "silent".into();
    }
}

/// Generates a cluster that orders writes by timestamp, like Cassandra, or through leaders.
pub(super) fn timed_cluster(family: Family, reads_leader: bool, dice: &mut Dice) -> Value {
    let nodes = dice.between(3, 6);
    let n = dice.between(2, nodes.min(4));
    let (preset, read_repair) = match family {
        Family::OneLeader => ("mysql", "none"),
        Family::LeaderPerPartition => ("dynamodb", "none"),
        _ => ("cassandra", *dice.pick(&["blocking", "async"])),
    };
    let by_majority = reads_leader && family == Family::LeaderPerPartition;
    let fewest = if by_majority { n / 2 + 1 } else { 1 };
    let mut cluster = json!({
        "preset": preset,
        "nodes": nodes,
        "virtual_nodes": dice.between(1, 8),
        "quorum": {"n": n, "r": dice.between(1, n), "w": dice.between(fewest, n)},
        "read_repair": read_repair,
        "max_hint_window": null,
        "tombstone_grace": null,
        "request_timeout": format!("{}ms", dice.pick(&[120, 250, 500])),
        "replica_timeout": format!("{}ms", dice.pick(&[40, 60, 100])),
    });
    if family != Family::OneLeader {
        cluster["anti_entropy"] = trees(dice);
    }
    if family == Family::LeaderPerPartition {
        // A run must see its values expire.
        cluster["expiry_delay"] = "100ms".into();
    }
    if family == Family::Timestamps {
        let mut span = || dice.pick(&SPANS).map(|ms| format!("{ms}ms"));
        cluster["max_hint_window"] = span().into();
        cluster["tombstone_grace"] = span().into();
        // A longer gossip period makes failure detection slower.
        let every = format!("{}ms", dice.pick(&[100, 300, 1_000]));
        cluster["gossip"] = json!({ "every": every });
    }
    cluster
}

/// Returns a random anti-entropy setting for a scenario. It's on in a third of the runs, and null otherwise.
fn trees(dice: &mut Dice) -> Value {
    match *dice.pick(&["off", "off", "off", "off", "1s", "2s"]) {
        "off" => Value::Null,
        every => json!({ "every": every }),
    }
}

pub(super) fn cluster(wipes: bool, restores: bool, dice: &mut Dice) -> Value {
    let nodes = dice.between(3, 8);
    let n = if dice.percent(60) { 3 } else { dice.between(1, nodes.min(5)) };
    let (r, w) = if dice.percent(40) {
        (n / 2 + 1, n / 2 + 1)
    } else {
        (dice.between(1, n), dice.between(1, n))
    };
    let riak = dice.percent(50);
    let read_repair = *dice.pick(&["async", "async", "blocking", "none"]);
    // Blocking repair models Cassandra, where an empty reply counts as an answer.
    let notfound_ok = read_repair == "blocking" || dice.percent(60);
    // Without epochs, a node that forgets a key reuses counters (riak_kv issue 679), so runs that can forget
    // keys use epochs. Runs with restores allow reuse on purpose and check weaker invariants.
    let may_forget = (wipes || riak) && !restores;
    let mut cluster = json!({
        "preset": if riak { "riak" } else { "dynamo" },
        "nodes": nodes,
        "virtual_nodes": dice.between(1, 8),
        "quorum": {"n": n, "r": r, "w": w},
        "quorum_mode": dice.pick(&["sloppy", "sloppy", "strict"]),
        "versioning": dice.pick(&["vector-clock", "dotted-version-vector"]),
        "actor": if may_forget || dice.percent(40) { "node-epoch" } else { "node" },
        "read_repair": read_repair,
        "notfound_ok": notfound_ok,
        "basic_quorum": dice.percent(30),
        "hinted_handoff": dice.percent(85),
        "hints_count": dice.percent(85),
        "request_timeout": format!("{}ms", dice.pick(&[120, 250, 500])),
        "replica_timeout": format!("{}ms", dice.pick(&[40, 60, 100])),
    });
    cluster["anti_entropy"] = trees(dice);
    if dice.percent(50) {
        let every = format!("{}ms", dice.pick(&[50, 200, 1_000]));
        cluster["gossip"] = json!({ "every": every });
    }
    if !riak {
        let placements = ["random-tokens", "random-tokens-equal-partitions", "equal-partitions"];
        cluster["placement"] = (*dice.pick(&placements)).into();
    }
    if riak {
        let grace = *dice.pick(&["0ms", "100ms", "3s", "10s"]);
        // Without epochs, a node restarts its counter after purging a tombstone.
        cluster["tombstone_grace"] = if restores { Value::Null } else { grace.into() };
        cluster["delete_reads"] = dice.percent(70).into();
    }
    cluster
}

pub(super) fn network(is_lossy: bool, dice: &mut Dice) -> Value {
    let lost = if is_lossy { dice.between(1, 150) } else { 0 };
    let twice = if dice.percent(40) { dice.between(1, 100) } else { 0 };
    json!({
        "latency": latency(dice),
        "client_latency": latency(dice),
        "loss": format!("{lost}/1000"),
        "duplicate": format!("{twice}/1000"),
    })
}

fn latency(dice: &mut Dice) -> Value {
    match dice.below(3) {
        0 => json!({"fixed": format!("{}ms", dice.between(1, 10))}),
        1 => {
            let low = dice.between(0, 5);
            let high = low + dice.between(1, 25);
            json!({"uniform": [format!("{low}ms"), format!("{high}ms")]})
        }
        _ => {
            let min = dice.between(0, 3);
            let mean = min + dice.between(1, 10);
            json!({"exponential": {"min": format!("{min}ms"), "mean": format!("{mean}ms")}})
        }
    }
}
