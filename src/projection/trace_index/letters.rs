//! Assigns each version a permanent color: its writer's color, unless a sibling already has it.

use crate::checked::saturate;
use crate::depiction::VersionLetter;
use crate::dynamo::ids::ClientId;
use crate::dynamo::policy::Versioning;
use crate::dynamo::precedence::replaces;
use crate::dynamo::version::Version;
use std::rc::Rc;

/// The number of version colors in `www/tokens.css`. Larger indexes repeat them.
const COLORS: u8 = 4;

/// A key's current versions, each with the letter that labels it. A version is current until a later one replaces it.
#[derive(Debug, Default)]
pub(super) struct Letters(Vec<(Rc<Version>, VersionLetter)>);

impl Letters {
    /// Registers a new version and returns the letter that labels it. `beside` lists its siblings in the first copy that
    /// holds it. Those keep their letters even if the new version's writer had seen them. Without dots, a copy can keep an
    /// already seen version as a sibling.
    pub(super) fn assign(
        &mut self,
        versioning: Versioning,
        version: &Rc<Version>,
        beside: &[Rc<Version>],
        (writer, clients): (Option<ClientId>, usize),
    ) -> VersionLetter {
        let own = writer.and_then(|client| u8::try_from(client.0).ok()).filter(|own| *own < COLORS);
        let spare = saturate::<u8>(clients)..COLORS;
        let mut wanted = own.into_iter().chain(spare).map(VersionLetter);
        // Without clocks there are no siblings.
        if version.dot.is_none() {
            return wanted.next().unwrap_or(VersionLetter(0));
        }
        let is_replaced = |(old, _): &mut (Rc<Version>, VersionLetter)| {
            version.has_seen(old)
                && replaces(versioning, version, old)
                && !beside.iter().any(|kept| kept.same_as(old))
        };
        self.0.retain_mut(|old| !is_replaced(old));
        let taken = || self.0.iter().map(|(_, letter)| *letter);
        let letter = wanted.find(|letter| taken().all(|other| other != *letter));
        let letter = letter.unwrap_or_else(|| first_free(taken()));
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
