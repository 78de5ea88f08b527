//! A set of operation IDs. A leader remembers every write that it accepted and each checkpoint copies them,
//! so the set uses one bit per ID.

use super::ids::OpId;

/// A set of operation IDs. Each entry is a block number and a bit mask of that block's 64 IDs, sorted by block number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct OpSet(Vec<(u32, u64)>);

impl OpSet {
    /// Returns the index of the ID's block (or in `Err`, where to insert it), and the mask of the ID's bit.
    fn find(&self, op: OpId) -> (Result<usize, usize>, u64) {
        (self.0.binary_search_by_key(&(op.0 / 64), |(block, _)| *block), 1 << (op.0 % 64))
    }

    pub fn contains(&self, op: OpId) -> bool {
        let (place, bit) = self.find(op);
        place.is_ok_and(|place| self.0[place].1 & bit != 0)
    }

    /// Adds the ID, and returns true if it's new.
    pub fn insert(&mut self, op: OpId) -> bool {
        let is_new = !self.contains(op);
        match self.find(op) {
            (Ok(place), bit) => self.0[place].1 |= bit,
            (Err(place), bit) => self.0.insert(place, (op.0 / 64, bit)),
        }
        is_new
    }

    pub fn remove(&mut self, op: OpId) {
        if let (Ok(place), bit) = self.find(op) {
            self.0[place].1 &= !bit;
        }
    }

    pub fn has_any(&self) -> bool {
        !self.0.is_empty()
    }

    pub fn bytes(&self) -> usize {
        size_of_val(self.0.as_slice())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn it_agrees_with_an_ordinary_set() {
        let (mut set, mut plain) = (OpSet::default(), BTreeSet::new());
        for turn in 0..3_000_u32 {
            let op = OpId(turn * turn % 499 + (turn % 2) * (u32::MAX - 498));
            assert_eq!(set.contains(op), plain.contains(&op));
            if turn % 5 == 0 {
                set.remove(op);
                plain.remove(&op);
            } else {
                assert_eq!(set.insert(op), plain.insert(op));
            }
        }
    }
}
