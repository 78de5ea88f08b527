//! Runs in which clients ask the replicas themselves.

use super::cluster::{self, Drawn};
use super::dice::Dice;
use serde_json::json;

/// Generates a random Dynamo cluster whose clients coordinate their own requests, with vector clocks or timestamps.
pub(super) fn draw(seed: u64, dice: &mut Dice) -> Drawn {
    let is_lossy = dice.percent(10);
    let mut cluster = loop {
        let drawn = cluster::cluster(false, false, dice);
        if drawn["preset"] == "dynamo" {
            break drawn;
        }
    };
    cluster["topology"] = "client-coordinated".into();
    cluster["quorum_mode"] = "strict".into();
    cluster["hinted_handoff"] = false.into();
    if dice.percent(60) {
        cluster["versioning"] = "last-write-wins".into();
    }
    let scenario = json!({
        "version": 1,
        "title": format!("Swarm seed {}", super::DIRECT_SEEDS.start + seed),
        "seed": seed,
        "cluster": cluster,
        "network": cluster::network(is_lossy, dice),
        "clients": ["Alice", "Bob", "Carol"],
    });
    Drawn {
        scenario: scenario.to_string(),
        is_lossy,
        wipes: false,
        restores: false,
        reads_leader: false,
    }
}

#[cfg(test)]
mod tests {
    use crate::effort;
    use crate::lab::swarm::{DIRECT_SEEDS, run, run_further};

    #[test]
    fn clients_that_ask_the_replicas_keep_every_promise() {
        let seeds = std::env::var("SWARM_SEEDS")
            .map_or(effort::small_or(20, 300), |it| it.parse().expect("a number"));
        let seeds = DIRECT_SEEDS.take(seeds as usize);
        let runs = seeds.map(|seed| if seed % 2 == 0 { run(seed) } else { run_further(seed) });
        let failures = Vec::from_iter(runs.filter_map(Result::err).map(|it| it.to_string()));
        assert!(failures.is_empty(), "{failures:#?}");
    }
}
