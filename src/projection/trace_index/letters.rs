//! Gives each version the letter that it shows while it has siblings. A version takes over the letter of the one
//! it replaces, so a new write never renames the siblings that it leaves alone.

use crate::dynamo::policy::Versioning;
use crate::dynamo::precedence::replaces;
use crate::dynamo::version::Version;
use crate::scene::VersionLetter;
use std::rc::Rc;

/// A key's versions that no later one replaces, with their letters.
#[derive(Debug, Default)]
pub(super) struct Letters(Vec<(Rc<Version>, VersionLetter)>);

impl Letters {
    /// Registers a new version and returns its letter. `beside` lists the versions of the copy that first holds
    /// it: without dots, a copy can keep a version that the writer had seen.
    pub(super) fn assign(
        &mut self,
        versioning: Versioning,
        version: &Rc<Version>,
        beside: &[Rc<Version>],
    ) -> VersionLetter {
        // Without clocks there are no siblings.
        if version.dot.is_none() {
            return VersionLetter(0);
        }
        let is_replaced = |(old, _): &mut (Rc<Version>, VersionLetter)| {
            version.has_seen(old)
                && replaces(versioning, version, old)
                && !beside.iter().any(|kept| kept.same_as(old))
        };
        let inherited = self.0.extract_if(.., is_replaced).map(|(_, letter)| letter).min();
        let letter =
            inherited.unwrap_or_else(|| first_free(self.0.iter().map(|(_, letter)| *letter)));
        self.0.push((Rc::clone(version), letter));
        letter
    }
}

/// Returns the first letter that isn't taken, or the last one if all are.
pub(in crate::projection) fn first_free(
    taken: impl Iterator<Item = VersionLetter>,
) -> VersionLetter {
    let mut is_taken = [false; 1 << u8::BITS];
    taken.for_each(|VersionLetter(letter)| is_taken[usize::from(letter)] = true);
    VersionLetter((0..u8::MAX).find(|letter| !is_taken[usize::from(*letter)]).unwrap_or(u8::MAX))
}
