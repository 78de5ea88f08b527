//! Picks the graph's versions, and gives each its parents, its generation and its lane.

use super::entry::Entry;
use super::lanes;
use super::lineage::Lineage;
use crate::projection::facts::Reading;

/// The items of the version graph and their parents. The versions come first, followed by the puts that haven't made a
/// version on this branch yet.
pub(super) struct Family<'a> {
    pub entries: Vec<Entry<'a>>,
    /// The puts that are about to create a version, each as (index in this version graph, index of the client).
    pub puts: Vec<(usize, usize)>,
    pub parents: Vec<Vec<usize>>,
    /// The indexes of the versions and puts that were written without any context.
    pub firsts: Vec<usize>,
    pub steps: Vec<usize>,
    pub lanes: Vec<usize>,
}

/// Returns the indexes in `entries` of the versions that a client has read.
pub(super) fn read_by(entries: &[Entry<'_>], reading: &Reading) -> Vec<usize> {
    let is_read = |at: &usize| {
        entries[*at].is_written
            && reading.versions.iter().any(|it| it.same_as(entries[*at].version))
    };
    (0..entries.len()).filter(is_read).collect()
}

impl<'a> Family<'a> {
    pub fn of(lineage: &Lineage<'a>, most: usize, readings: &[Reading]) -> Self {
        let entries = lineage.window(most);
        let mut parents = lanes::parents(lineage, &entries);
        let mut puts = Vec::new();
        let is_first = |at: &usize| {
            let version = entries[*at].version;
            !lineage.readings.is_empty() && version.dot.is_some() && version.context.is_empty()
        };
        let mut firsts: Vec<usize> = (0..entries.len()).filter(is_first).collect();
        for (client, reading) in readings.iter().enumerate().filter(|(_, it)| it.is_writing) {
            match entries.iter().position(|it| Some(it.version.origin) == reading.put) {
                Some(at) => puts.push((at, client)),
                None => {
                    puts.push((parents.len(), client));
                    firsts.extend(reading.versions.is_empty().then_some(parents.len()));
                    parents.push(read_by(&entries, reading));
                }
            }
        }
        let steps = lanes::generations(&parents);
        Self { lanes: lanes::assign(&parents, &steps), entries, puts, parents, firsts, steps }
    }

    /// Returns true if the version or put at index `at` is drawn. A version written after the moment on screen isn't, but
    /// still takes up space.
    pub fn is_drawn(&self, at: usize) -> bool {
        self.entries.get(at).is_some_and(|it| it.is_written)
            || self.puts.iter().any(|it| it.0 == at)
    }

    /// Returns true if an arrow leaves the version at index `at`. That's so if a drawn version or put has it as a parent.
    pub fn has_child(&self, at: usize) -> bool {
        (0..self.parents.len())
            .any(|child| self.parents[child].contains(&at) && self.is_drawn(child))
    }

    /// Returns true if the version at index `at` has its generation of the graph to itself. No other version is there, and
    /// no arrow passes through.
    pub fn is_alone(&self, at: usize) -> bool {
        let Self { parents, steps, .. } = self;
        let last = |at: usize| lanes::last_step(parents, steps, at);
        let crosses =
            |other: usize| other != at && (steps[other]..=last(other)).contains(&steps[at]);
        let ends_here = last(at) == steps[at]
            || last(at) == usize::MAX && steps.iter().all(|step| *step <= steps[at]);
        ends_here && !(0..steps.len()).any(crosses)
    }
}
