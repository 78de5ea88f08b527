//! The question about last write wins.

use crate::text::log::list;

pub(crate) const LOWER: &str = "The highest timestamp wins, whatever the order of arrival.";
pub(crate) const NOT_ASKED: &str = "That write reached none of the replicas that answer.";
pub(crate) const NO_SIBLINGS: &str = "Last write wins keeps one value, never siblings.";

pub(crate) struct Write {
    pub value: &'static str,
    /// The write's timestamp, in seconds.
    pub stamp: usize,
    pub reached: Vec<&'static str>,
}

pub(crate) fn say(replicas: &[&str], writes: &[Write; 3]) -> String {
    let [first, second, third] = writes.each_ref().map(|Write { value, stamp, reached }| {
        let reached = if reached == replicas { "all".to_owned() } else { list(reached) };
        format!("{value} with timestamp\u{a0}{stamp} reaches {reached}")
    });
    format!(
        "Replicas {} use last write wins, without repairs. First {first}; then {second}; then {third}.",
        list(replicas)
    )
}

pub(crate) fn ask(asked: &[&str]) -> String {
    format!("Bob reads with R = {}, and {} answer. What does he get?", asked.len(), list(asked))
}

/// Explains the right answer by listing the write that each `asked` replica has kept.
pub(crate) fn after(asked: &[&str], writes: &[Write]) -> String {
    let kept = |node: &&str| {
        let arrived = writes.iter().filter(|write| write.reached.contains(node));
        let Write { value, stamp, .. } = arrived.max_by_key(|write| write.stamp)?;
        Some(format!("{node} has {value}\u{a0}({stamp})"))
    };
    format!(
        "Each replica keeps its highest timestamp: {}. The highest of these is {{read.values}}.",
        list(&Vec::from_iter(asked.iter().filter_map(kept)))
    )
}
