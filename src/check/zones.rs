//! Decides linearizability in near-linear time when each read's write is known, following Gibbons & Korach,
//! "Testing shared memories" (SIAM Journal on Computing, 1997). This keeps histories of ten thousand
//! operations out of the exponential search.
//!
//! A *cluster* is a write plus the reads that returned its value. Clusters can't interleave, and one must
//! precede another if its earliest end is before the other's latest start. A cluster's *zone* is the interval
//! between its own earliest end and latest start. If the end comes first, it is a forward zone, and the
//! register must hold the value throughout. Otherwise it is a backward zone, and the whole cluster can take
//! effect at one point inside it.
//!
//! An order exists unless two forward zones overlap or a forward zone contains a backward one. Sorting the
//! clusters by the lower ends of their zones gives that order.

use super::linearizable::{Access, Attribution, Replies};
use super::table::{INITIAL, NEVER, Table};
use crate::sort::Sorted;

/// A write and the reads that returned its value, within the prefix being checked.
struct ZoneCluster {
    write: usize,
    reads: Vec<usize>,
    earliest_end: u64,
    latest_beginning: u64,
}

impl ZoneCluster {
    fn ends_by(&mut self, end: u64) {
        self.earliest_end = self.earliest_end.min(end);
    }

    const fn runs_forward(&self) -> bool {
        self.earliest_end < self.latest_beginning
    }

    fn lower_end(&self) -> u64 {
        self.earliest_end.min(self.latest_beginning)
    }

    fn upper_end(&self) -> u64 {
        self.earliest_end.max(self.latest_beginning)
    }
}

/// Finds the history's longest linearizable prefix. Returns a valid order of its requests, and its number of replies.
pub(super) fn longest_order(table: &Table<'_>, replies: &Replies) -> (Vec<Access>, usize) {
    let clusters_until = |answered: usize| clusters(table, replies, answered);
    let mut answered = replies.possible;
    let mut ordered = clusters_until(answered);
    if !fit(&ordered) {
        // Linearizability is prefix-closed, so binary search finds the longest prefix.
        let mut too_long = answered;
        answered = 0;
        while too_long - answered > 1 {
            let middle = answered.midpoint(too_long);
            if fit(&clusters_until(middle)) {
                answered = middle;
            } else {
                too_long = middle;
            }
        }
        ordered = clusters_until(answered);
    }
    (ordered.iter().flat_map(events).collect(), answered)
}

/// Groups each write with the reads that returned it, using only the first `answered` replies. Sorts the groups by where
/// their zones begin. The module's documentation defines zones.
fn clusters(table: &Table<'_>, replies: &Replies, answered: usize) -> Vec<ZoneCluster> {
    let mut of_write: Vec<ZoneCluster> = table
        .writes
        .iter()
        .enumerate()
        .map(|(write, row)| ZoneCluster {
            write,
            reads: Vec::new(),
            earliest_end: NEVER,
            latest_beginning: row.invoked,
        })
        .collect();
    of_write[INITIAL].earliest_end = 0;
    for event in &replies.in_order[..answered] {
        match *event {
            Access::Write(write) => of_write[write].ends_by(table.writes[write].completed),
            Access::Read(read) => {
                if let Attribution::To(write) = replies.attribution[read] {
                    let cluster = &mut of_write[write];
                    let row = &table.reads[read];
                    cluster.ends_by(row.completed);
                    cluster.latest_beginning = cluster.latest_beginning.max(row.invoked);
                    cluster.reads.push(read);
                }
            }
        }
    }
    // A pending write that no read has seen may not have taken effect yet.
    let mut clusters: Vec<ZoneCluster> =
        of_write.into_iter().filter(|cluster| cluster.earliest_end != NEVER).collect();
    // On a tie, requests come before replies. A backward zone that starts together with a forward zone is
    // therefore outside it and goes first.
    clusters.order_by_key(|cluster| (cluster.lower_end(), cluster.runs_forward()));
    clusters
}

/// Returns true if the clusters can be put in a linearizable order: no forward zone overlaps another forward zone or
/// contains a backward zone. The module's documentation defines zones.
fn fit(by_lower_end: &[ZoneCluster]) -> bool {
    let mut reached = 0;
    for cluster in by_lower_end {
        if cluster.runs_forward() {
            if cluster.lower_end() < reached {
                return false;
            }
            reached = cluster.upper_end();
        } else if cluster.upper_end() < reached {
            return false;
        }
    }
    true
}

/// Returns the requests of one `ZoneCluster`: its write, unless that's the initial value, and then its reads in invocation
/// order.
fn events(cluster: &ZoneCluster) -> Vec<Access> {
    let mut reads = cluster.reads.clone();
    reads.order();
    let write = Some(Access::Write(cluster.write)).filter(|_| cluster.write != INITIAL);
    write.into_iter().chain(reads.into_iter().map(Access::Read)).collect()
}
