//! Compiles `session` and `resurrected`.

use super::{amount, at_least_one};
use crate::scenario::compile::scope::Scope;
use crate::scenario::expect::Expected;
use crate::scenario::format::{Resurrected, Session};
use crate::scenario::place::Place;
use std::rc::Rc;

pub(super) fn session(
    scope: &mut Scope<'_>,
    given: &Session,
    place: &Place<'_>,
) -> Option<Expected> {
    let client = given.client.as_deref().map(|name| scope.client(Some(name), place));
    let key = any_key(scope, given.key.as_deref(), place);
    let claims = [
        given.read_your_writes,
        given.monotonic_reads,
        given.monotonic_writes,
        given.writes_follow_reads,
    ];
    if claims.iter().all(Option::is_none) {
        let sentence = "this checks nothing; add at least one of read_your_writes, \
            monotonic_reads, monotonic_writes, writes_follow_reads";
        scope.error(place, sentence);
        return None;
    }
    if !scope.policy.has_clocks() {
        for (name, claim) in [
            ("monotonic_writes", given.monotonic_writes),
            ("writes_follow_reads", given.writes_follow_reads),
        ] {
            if claim.is_some() {
                let sentence = "this can't be checked under last-write-wins; use \
                    read_your_writes, monotonic_reads or a verdict";
                scope.cluster_error(&place.field(name), sentence);
            }
        }
    }
    Some(Expected::Session { client, key, holds: given.clone() })
}

pub(super) fn resurrected(
    scope: &mut Scope<'_>,
    given: &Resurrected,
    place: &Place<'_>,
) -> Option<Expected> {
    let key = any_key(scope, given.key.as_deref(), place);
    let count = amount(scope, given.count, &place.field("count")).unwrap_or(at_least_one());
    Some(Expected::Resurrected { key, count })
}

/// Returns the key that an expectation names, or `None` if it names none. Reports an error if no step uses that key.
pub(super) fn any_key(
    scope: &mut Scope<'_>,
    given: Option<&str>,
    place: &Place<'_>,
) -> Option<Rc<str>> {
    let key = given?;
    scope.is_used(key, &place.field("key"));
    Some(Rc::from(key))
}
