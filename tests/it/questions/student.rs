//! A student who has only a problem's printed statement and the Dynamo paper. Nothing here uses the engine.

use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

type Clock = BTreeMap<String, u64>;

#[derive(Clone)]
struct Version {
    value: String,
    clock: Clock,
    /// The values that its writer had seen, and those that their writers had.
    seen: BTreeSet<String>,
}

#[derive(Default)]
pub(super) struct Student {
    /// N, R and W, as far as they're given.
    counts: BTreeMap<String, usize>,
    is_sloppy: bool,
    tokens: BTreeMap<String, u64>,
    key: Option<u64>,
    /// Whether a node gets a key at its own position, if the statement says.
    owns_its_position: Option<bool>,
    /// The nodes in their order from the key, if the statement has no positions.
    listed: Vec<String>,
    replicas_before_change: Vec<String>,
    down: BTreeSet<String>,
    /// The peers that the next request's coordinator has given up on.
    known_down: Vec<String>,
    replaces_only_what_was_seen: bool,
    written: Vec<Version>,
    stores: BTreeMap<String, Vec<Version>>,
    /// Each stand-in, with the node that it keeps a hint for.
    hints: BTreeSet<(String, String)>,
    /// What each client last read or wrote.
    contexts: BTreeMap<String, Vec<Version>>,
    /// Whether each client's latest put was saved.
    puts: BTreeMap<String, bool>,
    gets: BTreeMap<String, Get>,
}

struct Get {
    succeeds: bool,
    reached: Vec<String>,
    found: Vec<Version>,
}

fn names(list: &str) -> Vec<String> {
    let words = list.split([' ', ',', '.']).filter(|it| !["", "and", "then"].contains(it));
    words.map(str::to_owned).collect()
}

fn descends(one: &Clock, other: &Clock) -> bool {
    other.iter().all(|(node, counter)| one.get(node) >= Some(counter))
}

fn values(versions: &[Version]) -> Value {
    json!({"values": BTreeSet::from_iter(versions.iter().map(|it| &it.value))})
}

fn nodes<'a>(nodes: impl IntoIterator<Item = &'a String>) -> Value {
    json!({"nodes": BTreeSet::from_iter(nodes)})
}

impl Student {
    /// Takes in a line of the statement. Returns false if it's neither a step nor a fact that this student uses.
    pub fn read(&mut self, line: &str) -> bool {
        if let Some(list) = line.strip_prefix("The replicas of x are ") {
            self.listed = names(list);
        } else if let Some(list) = line.strip_prefix("After them on the ring: ") {
            self.listed.extend(names(list));
        } else if let Some((_, list)) =
            line.strip_prefix("By now,").and_then(|it| it.split_once(" takes "))
        {
            self.known_down = names(list.trim_end_matches(" to be unreachable."));
        } else if line.starts_with("Quorums are sloppy") {
            self.is_sloppy = true;
        } else if line.starts_with("A key at a node's own position") {
            self.owns_its_position = Some(line.ends_with("belongs to that node."));
        } else if line.starts_with("A put replaces only") {
            self.replaces_only_what_was_seen = true;
        } else {
            return self.read_words(line);
        }
        true
    }

    /// Takes in a row of the table that stands for the ring's picture.
    pub fn read_row(&mut self, [name, position]: &[String; 2]) {
        let position = position.parse().expect("a position");
        match name.split_once(' ') {
            Some(("Node", node)) => _ = self.tokens.insert(node.to_owned(), position),
            Some(("Key", "x")) => self.key = Some(position),
            _ => panic!("an unknown row: {name}"),
        }
    }

    fn read_words(&mut self, line: &str) -> bool {
        match Vec::from_iter(line.split(' '))[..] {
            ["Kill", node] => _ = self.down.insert(node.to_owned()),
            [node, "joins", "at", token] => {
                self.replicas_before_change = self.replicas();
                self.tokens.insert(node.to_owned(), token.parse().expect("a position"));
            }
            [node, "leaves"] => {
                self.replicas_before_change = self.replicas();
                self.tokens.remove(node);
            }
            [client, "puts", value, "via", node] => self.put(client, value, node),
            [client, "gets", "via", _] => self.get(client),
            [.., "has" | "needs", name, "=", count, _] => {
                return self.read_setting(&format!("{name} = {count}"));
            }
            _ => {
                let parts = line.trim_start_matches("From now on: ").split(", ");
                return parts.filter(|it| self.read_setting(it)).count() > 0;
            }
        }
        true
    }

    fn read_setting(&mut self, setting: &str) -> bool {
        match Vec::from_iter(setting.split(' '))[..] {
            [name, "=", count] => {
                _ = self.counts.insert(name.to_owned(), count.parse().expect("a count"))
            }
            _ => return false,
        }
        true
    }

    fn walk(&self) -> Vec<String> {
        let Some(key) = self.key else { return self.listed.clone() };
        let mut all = Vec::from_iter(self.tokens.keys().cloned());
        let is_passed = |token: u64| {
            token < key || token == key && !self.owns_its_position.expect("a rule for a tie")
        };
        all.sort_by_key(|node| (is_passed(self.tokens[node]), self.tokens[node]));
        all
    }

    fn replicas(&self) -> Vec<String> {
        self.walk()[..self.counts["N"]].to_vec()
    }

    /// Returns the nodes that a request reaches, each with the replica that it stands for.
    fn reached(&self) -> Vec<(String, String)> {
        let mut spare = self.walk().into_iter().skip(self.counts["N"]).filter(|_| self.is_sloppy);
        let reach = |replica: String| match self.down.contains(&replica) {
            true => Some((spare.next()?, replica)),
            false => Some((replica.clone(), replica)),
        };
        self.replicas().into_iter().filter_map(reach).collect()
    }

    fn latest_of(&self, versions: Vec<Version>) -> Vec<Version> {
        let replaces = |new: &Version, old: &Version| match self.replaces_only_what_was_seen {
            true => new.seen.contains(&old.value),
            false => new.clock != old.clock && descends(&new.clock, &old.clock),
        };
        let latest = versions.iter().filter(|old| !versions.iter().any(|new| replaces(new, old)));
        BTreeMap::from_iter(latest.map(|it| (&it.value, it.clone()))).into_values().collect()
    }

    fn held_by(&self, nodes: &[String]) -> Vec<Version> {
        self.latest_of(
            nodes.iter().filter_map(|it| self.stores.get(it)).flatten().cloned().collect(),
        )
    }

    fn is_refused(&mut self, needed: usize) -> bool {
        let known = std::mem::take(&mut self.known_down);
        !self.is_sloppy && self.replicas().iter().filter(|it| !known.contains(it)).count() < needed
    }

    fn put(&mut self, client: &str, value: &str, via: &str) {
        if self.is_refused(self.counts["W"]) {
            self.puts.insert(client.to_owned(), false);
            return;
        }
        let mut new =
            Version { value: value.to_owned(), clock: Clock::new(), seen: BTreeSet::new() };
        for old in self.contexts.get(client).into_iter().flatten() {
            new.seen.extend(old.seen.iter().chain([&old.value]).cloned());
            for (node, counter) in &old.clock {
                let own = new.clock.entry(node.clone()).or_default();
                *own = (*own).max(*counter);
            }
        }
        let highest = self.written.iter().filter_map(|it| it.clock.get(via)).max();
        new.clock.insert(via.to_owned(), highest.unwrap_or(&0) + 1);
        self.written.push(new.clone());
        let reached = self.reached();
        for (node, replica) in &reached {
            self.stores.entry(node.clone()).or_default().push(new.clone());
            self.hints.extend((node != replica).then(|| (node.clone(), replica.clone())));
        }
        let is_saved = reached.len() >= self.counts["W"];
        if is_saved {
            self.contexts.insert(client.to_owned(), vec![new]);
        }
        self.puts.insert(client.to_owned(), is_saved);
    }

    fn get(&mut self, client: &str) {
        let mut reached = Vec::from_iter(self.reached().into_iter().map(|it| it.0));
        if self.is_refused(self.counts["R"]) {
            reached.clear();
        }
        let (succeeds, found) = (reached.len() >= self.counts["R"], self.held_by(&reached));
        if succeeds {
            self.contexts.insert(client.to_owned(), found.clone());
        }
        self.gets.insert(client.to_owned(), Get { succeeds, reached, found });
    }

    fn clock_of(&self, value: &str) -> &Clock {
        &self.written.iter().find(|it| it.value == value).expect("a version").clock
    }

    /// Answers `question` for the lines so far, in a hand-in's notation.
    pub fn answer(&self, question: &str) -> Value {
        let count = |name: &str| self.counts[name];
        let before = &self.replicas_before_change;
        match Vec::from_iter(question.split(' ').map(|it| it.trim_end_matches("'s")))[..] {
            ["the", "replicas", ..] => nodes(&self.replicas()),
            ["who", "gains", _] => nodes(self.replicas().iter().filter(|it| !before.contains(it))),
            ["who", "loses", _] => nodes(before.iter().filter(|it| !self.replicas().contains(it))),
            [.., "overlap"] => json!({"is": count("R") + count("W") > count("N")}),
            [.., "smallest", "R"] => json!({"number": count("N") + 1 - count("W")}),
            [.., "smallest", "W"] => json!({"number": count("N") + 1 - count("R")}),
            [.., "for", "puts"] => json!({"number": count("N") - count("W")}),
            [.., "for", "gets"] => json!({"number": count("N") - count("R")}),
            ["whether", client, "put", ..] => json!({"is": self.puts[client]}),
            ["whether", client, "get", ..] => json!({"is": self.gets[client].succeeds}),
            ["what", client, "reads"] if self.gets[client].succeeds => {
                values(&self.gets[client].found)
            }
            ["what", _, "reads"] => json!({"outcome": "unavailable"}),
            ["what", node, "holds"] => values(&self.held_by(&[node.to_owned()])),
            ["who", "answers", client, _] => nodes(&self.gets[client].reached),
            [.., "hint", "for", node] => {
                nodes(self.hints.iter().filter(|it| it.1 == node).map(|it| &it.0))
            }
            ["who", "holds", value] => nodes(self.stores.keys().filter(|node| {
                self.held_by(std::slice::from_ref(node)).iter().any(|it| it.value == value)
            })),
            ["the", "clock", "of", value] => json!({"clock": self.clock_of(value)}),
            ["how", one, "and", other, "compare"] => {
                let is_before = descends(self.clock_of(other), self.clock_of(one));
                json!({"relation": if is_before { "before" } else { "concurrent" }})
            }
            [.., "siblings"] => {
                let running = Vec::from_iter(
                    self.stores.keys().filter(|it| !self.down.contains(*it)).cloned(),
                );
                json!({"number": self.held_by(&running).len()})
            }
            _ => panic!("an unknown question: {question}"),
        }
    }
}
