//! Stable sorting with one copy of the algorithm. The standard sorts are compiled anew for each call, about 4 KB
//! each, which the page would have to download.

use std::cmp::Ordering;

/// Collects items into a B-tree by inserting them. Unlike `collect`, that doesn't compile another copy of the standard
/// sort.
pub(crate) trait Gather: Iterator + Sized {
    fn gather<Tree: Default + Extend<Self::Item>>(self) -> Tree {
        let mut tree = Tree::default();
        tree.extend(self);
        tree
    }
}

impl<Items: Iterator> Gather for Items {}

/// Works like `sort`, `sort_by` and `sort_by_key`.
pub(crate) trait Sorted<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }
}

#[allow(clippy::disallowed_methods, reason = "natively, speed matters more than size")]
impl<T> Sorted<T> for [T] {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering) {
        if cfg!(target_arch = "wasm32") {
            sort_shared(self, compare)
        } else {
            self.sort_by(compare)
        }
    }
}

fn sort_shared<T>(items: &mut [T], mut compare: impl FnMut(&T, &T) -> Ordering) {
    let swaps = swaps(items.len(), &mut |one, other| compare(&items[one], &items[other]));
    swaps.iter().enumerate().for_each(|(place, other)| items.swap(place, *other));
}

/// Returns the swaps that sort `length` items: for each index in turn, the index to swap it with. It's empty if the
/// items are in order.
#[allow(clippy::disallowed_methods, reason = "the one copy")]
#[inline(never)]
fn swaps(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|place| compare(place - 1, place).is_le()) {
        return Vec::new();
    }
    let mut sources = Vec::from_iter(0..length);
    sources.sort_by(|one, other| compare(*one, *other));
    for place in 0..length {
        // An item from an earlier place has been swapped away, perhaps several times.
        let mut source = sources[place];
        while source < place {
            source = sources[source];
        }
        sources[place] = source;
    }
    sources
}

#[cfg(test)]
mod tests {
    use super::sort_shared;
    use rand_core::{RngCore, SeedableRng};

    #[test]
    fn the_shared_sort_agrees_with_the_standard_one_and_keeps_ties_in_order() {
        let mut dice = rand_pcg::Pcg32::seed_from_u64(1);
        for (length, values) in (0..200).flat_map(|length| [1, 3, 1_000].map(|it| (length, it))) {
            let mut items = Vec::from_iter((0..length).map(|at| (dice.next_u32() % values, at)));
            let mut expected = items.clone();
            expected.sort_by_key(|it| it.0);
            sort_shared(&mut items, |one, other| one.0.cmp(&other.0));
            assert_eq!(items, expected);
        }
    }
}
