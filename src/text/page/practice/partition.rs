//! The question about the sides of a partition.

use super::quorum::Requests;
use crate::text::log::list;

pub(crate) const BECAUSE: &str = "Count only the replicas on each side.";

pub(crate) fn say(replicas: &[&str], (r, w): (usize, usize), sides: &[Vec<&str>; 2]) -> String {
    format!(
        "A key's {} replicas are {}, with strict quorums of R = {r} and W = {w}. \
         A partition leaves Alice with {}, and Bob with {}.",
        replicas.len(),
        list(replicas),
        list(&sides[0]),
        list(&sides[1]),
    )
}

pub(crate) const fn ask(requests: Requests) -> &'static str {
    match requests {
        Requests::Reads => "Who can read the key?",
        Requests::Writes => "Who can write the key?",
        Requests::Both => "Who can both read and write the key?",
    }
}

/// Explains whether Alice and Bob can read and write, given the replicas on her side and on his.
pub(crate) fn after(replicas: &[Vec<&str>; 2], (r, w): (usize, usize)) -> String {
    let side = |client: &str, count: usize| {
        let [read, write] = [r, w].map(|needed| if count < needed { '<' } else { '≥' });
        let can = match (count >= r, count >= w) {
            (true, true) => "read and write",
            (true, false) => "only read",
            (false, true) => "only write",
            (false, false) => "neither read nor write",
        };
        let noun = if count == 1 { "replica" } else { "replicas" };
        let sums = [format!("{count} {read} R = {r}"), format!("{count} {write} W = {w}")];
        let [reads, writes] = sums.map(|sum| sum.replace(' ', "\u{a0}"));
        format!("{client} reaches {count} {noun} and can {can}: {reads}, and {writes}.")
    };
    format!("{} {}", side("Alice", replicas[0].len()), side("Bob", replicas[1].len()))
}
