//! The list of actions under "Add a step", and the everyday words that find them.

use crate::scene::{Action, ActionGroup};
use strum::VariantArray;

pub(crate) const TITLE: &str = "Add a step";
pub(crate) const SEARCH: &str = "Find an action";
pub(crate) const EXAMPLES: &str = "crash, split, slow, clock…";
pub(crate) const NOTHING_FOUND: &str =
    "No action matches. Try “crash”, “split”, “slow” or “clock”.";
pub(crate) const WHOSE_CLOCK: &str = "Whose clock";
pub(crate) const FROM_NOW_ON: &str = "A change here holds from now on.";

pub(crate) const fn group(group: ActionGroup) -> &'static str {
    match group {
        ActionGroup::Requests => "Requests",
        ActionGroup::Nodes => "Nodes",
        ActionGroup::Network => "Network",
        ActionGroup::Cluster => "Cluster",
        ActionGroup::Other => "Time, rules and data",
    }
}

/// Returns an action's title, and the other words that find it.
const fn entry(action: Action) -> (&'static str, &'static str) {
    match action {
        Action::Put => ("Put", "write save set store update insert"),
        Action::Get => ("Get", "read fetch load query select"),
        Action::Delete => ("Delete the key", "tombstone erase remove"),
        Action::Merge => ("Merge siblings", "resolve reconcile conflict union"),
        Action::Kill => {
            ("Kill a node", "crash fail failure down die dead stop power outage server")
        }
        Action::Restart => ("Restart a node", "reboot recover revive start up back server"),
        Action::Pause => ("Pause a node", "freeze hang stall gc garbage slow sleep"),
        Action::Resume => ("Resume a node", "unfreeze unpause wake continue"),
        Action::Wipe => ("Wipe a disk", "erase lose loss data amnesia format empty"),
        Action::Restore => ("Restore a backup", "disk snapshot old rollback"),
        Action::Clock => ("Set a clock", "ntp skew drift time timestamp wrong fast ahead behind"),
        Action::Split => ("Split the network in two", "partition brain netsplit half"),
        Action::CutOff => ("Cut off a node", "isolate unplug disconnect partition unreachable"),
        Action::Partition => {
            ("Choose a partition's sides", "split groups one-way asymmetric bridge")
        }
        Action::Heal => ("Heal the network", "reconnect fix end partition"),
        Action::Link => ("Slow down or break one link", "delay latency lag drop lose loss cable"),
        Action::Network => {
            ("Change the whole network", "slow delay latency lag packet loss lossy duplicate storm")
        }
        Action::Messages => {
            ("Hold, drop or delay messages", "deliver manual hand reorder lose packet")
        }
        Action::Join => ("Add a node", "join grow scale bootstrap new server"),
        Action::Leave => ("Let a node leave", "remove decommission shrink retire"),
        Action::Replace => ("Replace a dead node", "swap new empty"),
        Action::Compare => ("Run anti-entropy", "repair merkle sync compare trees"),
        Action::CleanUp => ("Clean up moved keys", "cleanup nodetool leftovers"),
        Action::Promote => ("Promote a follower", "failover leader primary master elect"),
        Action::Follow => ("Rebuild from the leader", "resync follower rejoin"),
        Action::Place => {
            ("Fail a rack or a region", "data center datacenter zone kill crash outage restart")
        }
        Action::Wait => ("Wait", "time pass later sleep second minute hour day expire"),
        Action::Rule => {
            ("Change a rule", "setting read repair hinted handoff gossip conflicts timeout")
        }
        Action::StoreCarts => ("Store 300 carts", "fill many keys data"),
        Action::Shop => ("Open or close the shop", "traffic load shoppers workload"),
        Action::AddClient => ("Add a client", "third user reader writer"),
    }
}

pub(crate) const fn title(action: Action) -> &'static str {
    entry(action).0
}

/// Says why an action has nothing to choose from.
pub(crate) const fn unavailable(action: Action) -> &'static str {
    match action {
        Action::Put | Action::Get | Action::Delete => "This run has no client. Add one first.",
        Action::Merge => "No client has read siblings. Get them first.",
        Action::Restart | Action::Restore | Action::Replace => "No node is down.",
        Action::Resume => "No node is paused.",
        Action::Kill | Action::Pause | Action::CleanUp => "No node is running.",
        Action::Heal => "The network isn't split.",
        Action::Split => "The network is split already, or has only one node.",
        Action::Promote | Action::Follow => {
            "This needs a single leader, as in MySQL, and a running follower."
        }
        Action::Compare => "This needs two running replicas that compare their copies.",
        Action::Place => "This cluster has no racks or regions. Choose them in Setup.",
        _ => "This isn't possible now.",
    }
}

pub(crate) fn pair(one: &str, other: &str) -> String {
    format!("{one} with {other}")
}

/// Lists the actions that match the most words of `query`. An empty query finds all.
pub(crate) fn search(query: &str) -> Vec<Action> {
    let words = |text: &str| -> Vec<String> {
        let parts = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
        parts.map(str::to_ascii_lowercase).collect()
    };
    let mut typed = words(query);
    // Beside other words, a short one is an article or a node's name.
    if typed.iter().any(|it| it.len() > 2) {
        typed.retain(|it| it.len() > 2);
    }
    let score = |action: &Action| {
        let (title, others) = entry(*action);
        let own = [words(title), words(others)].concat();
        // "Crashes" finds "crash", as "cra" does.
        let fits =
            |word: &str, it: &str| it.starts_with(word) || it.len() > 3 && word.starts_with(it);
        typed.iter().filter(|word| own.iter().any(|it| fits(word, it))).count()
    };
    let best = Action::VARIANTS.iter().map(score).max().unwrap_or(0);
    let is_found = |it: &&Action| query.trim().is_empty() || best > 0 && score(it) == best;
    Action::VARIANTS.iter().filter(is_found).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everyday_words_find_a_few_actions() {
        for (query, action) in [
            ("crash", Action::Kill),
            ("C crashes", Action::Kill),
            ("split", Action::Split),
            ("slow", Action::Link),
            ("slow one link", Action::Link),
            ("NTP", Action::Clock),
            ("wipe a disk", Action::Wipe),
            ("let a node leave", Action::Leave),
            ("wait an hour", Action::Wait),
        ] {
            let found = search(query);
            assert!(found.contains(&action) && found.len() <= 3, "{query}: {found:?}");
        }
        assert_eq!(search("xyzzy"), []);
        assert_eq!(search(" "), Action::VARIANTS);
    }

    #[test]
    fn every_title_finds_its_action() {
        for action in Action::VARIANTS {
            assert!(search(title(*action)).contains(action), "{action:?}");
        }
    }
}
