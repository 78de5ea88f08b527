//! A set of request indexes that a search can copy at every step.

use super::REQUESTS_MAX;
use std::array;

const WORDS: usize = REQUESTS_MAX.div_ceil(64);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RequestSet([u64; WORDS]);

impl RequestSet {
    pub fn has(self, at: usize) -> bool {
        self.0[at / 64] & (1 << (at % 64)) != 0
    }

    pub fn with(mut self, at: usize) -> Self {
        self.0[at / 64] |= 1 << (at % 64);
        self
    }

    pub fn without(mut self, at: usize) -> Self {
        self.0[at / 64] &= !(1 << (at % 64));
        self
    }

    pub fn union(self, other: Self) -> Self {
        Self(array::from_fn(|word| self.0[word] | other.0[word]))
    }

    pub fn intersection(self, other: Self) -> Self {
        Self(array::from_fn(|word| self.0[word] & other.0[word]))
    }

    pub fn meets(self, other: Self) -> bool {
        self.0.iter().zip(other.0).any(|(own, other)| own & other != 0)
    }

    pub fn filter(self, keeps: impl Fn(usize) -> bool) -> Self {
        self.iter().filter(|at| keeps(*at)).collect()
    }

    pub fn iter(mut self) -> impl Iterator<Item = usize> {
        std::iter::from_fn(move || {
            let word = self.0.iter().position(|it| *it != 0)?;
            let at = word * 64 + self.0[word].trailing_zeros() as usize;
            self = self.without(at);
            Some(at)
        })
    }
}

impl FromIterator<usize> for RequestSet {
    fn from_iter<T: IntoIterator<Item = usize>>(indexes: T) -> Self {
        indexes.into_iter().fold(Self::default(), Self::with)
    }
}
