//! Reads a ring as people type it from a book or an exam. `tokens` splits a line, `entries` groups the pieces
//! into names with numbers, and this file checks that they make a ring.

mod entries;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(super) mod tokens;

use crate::limits::{KEYS_MAX, NODES_MAX, REPLICAS_MAX, VIRTUAL_NODES_MAX};
use crate::scenario::format::RingRange;
use crate::sim::names::composed;
use crate::text::page::own_ring::Mistake;
use entries::{Entry, Kind};
pub(in crate::app) use entries::{written_key, written_node};
use std::collections::BTreeMap;

/// A hash ring that the user typed, parsed and checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::app) struct TypedRing {
    pub range: RingRange,
    /// The initial nodes, in the order typed.
    pub nodes: Vec<String>,
    /// Each node's positions on the ring, by name. Includes the nodes that join later.
    pub tokens: BTreeMap<String, Vec<i64>>,
    pub keys: BTreeMap<String, i64>,
    pub n: Option<u8>,
    pub r: Option<u8>,
    pub w: Option<u8>,
}

/// A mistake and its line number, if it has one. Lines count from 1.
pub(in crate::app) type Located = (Option<usize>, Mistake);

impl TypedRing {
    /// # Errors
    /// Returns the first mistake.
    pub fn parse(text: &str) -> Result<Self, Located> {
        let mut all = Vec::new();
        let text = composed(text).replace("\r\n", "\n");
        for (text, line) in text.split(['\n', '\r', '\u{2028}']).zip(1..) {
            let read = tokens::of_line(text).and_then(|tokens| entries::of_line(&tokens, line));
            all.extend(read.map_err(|mistake| (Some(line), mistake))?);
        }
        entries::find_counts(&mut all);
        entries::find_keys(&mut all);
        let mut ring = Self { range: range(&all)?, ..Self::default() };
        let mut owners = BTreeMap::new();
        for entry in &all {
            ring.place(entry, &mut owners).map_err(|mistake| (Some(entry.line), mistake))?;
        }
        if ring.nodes.is_empty() {
            return Err((None, Mistake::NoNodes));
        }
        let most = ring.nodes.len().min(REPLICAS_MAX.into());
        ring.n = count(&all, Kind::Copies, most)?;
        let most = ring.n.map_or(most, usize::from);
        (ring.r, ring.w) = (count(&all, Kind::Reads, most)?, count(&all, Kind::Writes, most)?);
        Ok(ring)
    }

    /// Adds an entry's node tokens, or its key, to the ring. `owners` maps each token placed so far to its node.
    fn place<'a>(
        &mut self,
        entry: &'a Entry,
        owners: &mut BTreeMap<i64, &'a str>,
    ) -> Result<(), Mistake> {
        let (Entry { kind, name, numbers, .. }, RingRange { from, to }) = (entry, self.range);
        if !entry.has_positions() {
            return Ok(());
        }
        if let Some(&position) = numbers.iter().find(|number| !(from..=to).contains(*number)) {
            return Err(Mistake::Outside { position, from, to });
        }
        if *kind == Kind::Key {
            if self.keys.insert(name.clone(), entry.only_number()?).is_some() {
                return Err(Mistake::Repeated(name.clone()));
            }
            return at_most(self.keys.len(), KEYS_MAX, "keys");
        }
        let is_initial = *kind != Kind::Join;
        if !self.tokens.contains_key(name) {
            self.nodes.extend(is_initial.then(|| name.clone()));
        } else if self.nodes.contains(name) != is_initial {
            return Err(Mistake::AlreadyMember(name.clone()));
        }
        for &token in numbers {
            if let Some(owner) = owners.insert(token, name) {
                return Err(Mistake::TakenToken { token, owner: owner.to_owned() });
            }
        }
        let tokens = self.tokens.entry(name.clone()).or_default();
        tokens.extend(numbers);
        at_most(tokens.len(), VIRTUAL_NODES_MAX.into(), "tokens for one node")?;
        at_most(self.tokens.len(), NODES_MAX.into(), "nodes")
    }
}

fn at_most(count: usize, most: u32, what: &'static str) -> Result<(), Mistake> {
    if count > most as usize { Err(Mistake::TooMany { what, most }) } else { Ok(()) }
}

/// Returns the typed entry of this `kind`, or `None` if there isn't one. Fails if the kind is given again with different
/// numbers.
fn single(all: &[Entry], kind: Kind) -> Result<Option<&Entry>, Located> {
    let mut found = all.iter().filter(|entry| entry.kind == kind);
    let Some(first) = found.next() else { return Ok(None) };
    match found.find(|other| other.numbers != first.numbers) {
        Some(other) => Err((Some(other.line), Mistake::Repeated(other.name.clone()))),
        None => Ok(Some(first)),
    }
}

/// Returns the typed N, R or W, depending on `kind`. Fails unless it's between 1 and `most`.
fn count(all: &[Entry], kind: Kind, most: usize) -> Result<Option<u8>, Located> {
    let Some(entry) = single(all, kind)? else { return Ok(None) };
    let count = entry.only_number().map_err(|mistake| (Some(entry.line), mistake))?;
    match u8::try_from(count) {
        Ok(count) if (1..=most).contains(&count.into()) => Ok(Some(count)),
        _ => Err((Some(entry.line), Mistake::Count { name: entry.name.clone(), most })),
    }
}

fn range(all: &[Entry]) -> Result<RingRange, Located> {
    let Some(entry) = single(all, Kind::Ring)? else {
        let placed = all.iter().filter(|entry| entry.has_positions());
        let numbers = placed.flat_map(|entry| &entry.numbers);
        let (low, high) = numbers.fold((0, 0), |(low, high), at| (*at.min(&low), *at.max(&high)));
        return Ok(range_around(low, high));
    };
    match entry.numbers[..] {
        [size] if size > 1 => Ok(RingRange { from: 0, to: size - 1 }),
        [from, to] if from < to => Ok(RingRange { from, to }),
        _ => Err((Some(entry.line), Mistake::BadRange)),
    }
}

/// Chooses a ring's range that covers `low` to `high`: a 4-bit or 64-bit ring if the numbers suit one, or else the two
/// bounds rounded outward to round numbers.
fn range_around(low: i64, high: i64) -> RingRange {
    match (low, high) {
        (0, ..=15) => RingRange { from: 0, to: 15 },
        (-8.., ..=7) => RingRange { from: -8, to: 7 },
        // Such numbers come from Cassandra.
        (..-1_000_000_000_000_000_000, _) => RingRange::default(),
        _ => {
            let unit = 10_i64.pow(high.abs_diff(low).ilog10().min(18));
            let to = (high - high % unit).saturating_add(unit - 1);
            RingRange { from: low.saturating_sub(low.rem_euclid(unit)), to }
        }
    }
}
