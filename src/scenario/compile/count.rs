//! Validates quorum sizes for the cluster and for individual requests.

use super::data_centers::not_with_data_centers;
use super::scope::Scope;
use crate::checked::saturate;
use crate::dynamo::policy::{Policy, Quorum, Topology};
use crate::dynamo::quorum::level::{Level, Needed};
use crate::limits::REPLICAS_MAX;
use crate::scenario::error::Problems;
use crate::scenario::format::{self, AmongCount, Count, ReadCount, WriteCount};
use crate::scenario::place::Place;
use std::num::NonZeroU8;

const NO_LEADER: &str = "a masterless cluster has no leader; use a number or \"quorum\"";

/// Validates the cluster's quorum and stores it in `policy`.
pub(super) fn quorum(
    given: format::Quorum,
    policy: &mut Policy,
    (nodes, may_exceed): (u16, bool),
    place: &Place<'_>,
    problems: &mut Problems,
) {
    let format::Quorum { n, r, w, pr, pw, dw } = given;
    let (Some(r), Some(w)) = (r, w) else {
        let name = if r.is_none() { "r" } else { "w" };
        return problems.error(place, format!("the field \"{name}\" is missing"));
    };
    let members = saturate::<u8>(nodes);
    let (centers, sum) = (policy.quorum.centers, policy.quorum.n);
    let may_exceed = may_exceed && !policy.has_leaders() || centers.has_any();
    let mut most = if may_exceed { REPLICAS_MAX } else { members.min(REPLICAS_MAX) };
    let default_n = if centers.has_any() { Some(sum) } else { None };
    let Some(mut n) = n.map(NonZeroU8::get).or(default_n) else {
        return problems.error(place, "the field \"n\" is missing");
    };
    if centers.has_any() && n != sum {
        let sentence =
            format!("n = {n} isn't the sum of the data centers' n; write {sum}, or remove \"n\"");
        problems.error(&place.field("n"), sentence);
        n = sum;
    }
    if policy.topology == Topology::SingleLeader && !centers.has_any() {
        if n != members {
            let sentence = format!(
                "with a single leader, every node stores every key, so n = {n} is treated as n = \
                 {members}"
            );
            problems.warn(&place.field("n"), sentence);
        }
        (n, most) = (members, members);
    }
    if n > most && may_exceed {
        return problems
            .error(&place.field("n"), format!("n = {n} is out of range; use 1 to {most}"));
    } else if n > most {
        let sentence =
            format!("n = {n} is out of range for a {nodes}-node cluster; use 1 to {most}");
        return problems.error(&place.field("n"), sentence);
    }
    let among = |count: Option<AmongCount>| count.map(|count| count.level);
    let (pr, pw, dw) = (among(pr), among(pw), among(dw));
    let (r, w) = (r.level, w.level);
    let fields =
        [("r", Some(r), 1), ("w", Some(w), 1), ("pr", pr, 0), ("pw", pw, 0), ("dw", dw, 0)];
    let before = policy.quorum;
    let before = [Some(before.r), Some(before.w), before.pr, before.pw, before.dw];
    for ((name, level, least), before) in fields.into_iter().zip(before) {
        match level {
            // N shrinks when servers leave, but the quorum sizes don't, and a saved run repeats them in each
            // `set`.
            _ if policy.topology == Topology::SingleLeader && level == before => {}
            Some(Level::Count(count)) if count < least || count > n.min(REPLICAS_MAX) => {
                let most =
                    if n > REPLICAS_MAX { REPLICAS_MAX.to_string() } else { format!("n = {n}") };
                let sentence = format!(
                    "{name} = {count} is out of range; it must be between {least} and {most}"
                );
                problems.error(&place.field(name), sentence);
            }
            _ => {}
        }
    }
    if r == Level::Leader && !policy.has_leaders() {
        problems.error(&place.field("r"), NO_LEADER);
    }
    policy.quorum = Quorum { n, r, w, pr, pw, dw, centers };
}

/// Compiles a read's quorum overrides.
pub(super) fn of_read(
    scope: &mut Scope<'_>,
    r: Option<ReadCount>,
    pr: Option<AmongCount>,
    place: &Place<'_>,
) -> Needed {
    if r.is_some_and(|r| r.level == Level::Leader) && !scope.policy.has_leaders() {
        scope.cluster_error(&place.field("r"), NO_LEADER);
    }
    let answers = checked(scope, "r", 1, r, place);
    let primaries = checked(scope, "pr", 0, pr, place);
    Needed { answers, primaries, stored: None }
}

/// Compiles a write's quorum overrides.
pub(super) fn of_write(
    scope: &mut Scope<'_>,
    w: Option<WriteCount>,
    (pw, dw): (Option<AmongCount>, Option<AmongCount>),
    place: &Place<'_>,
) -> Needed {
    let answers = checked(scope, "w", 1, w, place);
    let primaries = checked(scope, "pw", 0, pw, place);
    let stored = checked(scope, "dw", 0, dw, place);
    Needed { answers, primaries, stored }
}

/// Rejects a number that no cluster could satisfy. A number above N only gets a warning, because the file may
/// be demonstrating the refusal. Named levels aren't checked.
fn checked<K>(
    scope: &mut Scope<'_>,
    name: &str,
    least: u8,
    count: Option<Count<K>>,
    place: &Place<'_>,
) -> Option<Level> {
    let level = count?.level;
    let (place, n) = (place.field(name), scope.policy.quorum.n);
    if scope.policy.quorum.centers.has_any() && !matches!(name, "r" | "w") {
        scope.error(&place, not_with_data_centers(name));
    }
    if let Level::Count(count) = level
        && !(least..=REPLICAS_MAX).contains(&count)
    {
        let sentence =
            format!("{name} = {count} is out of range; it must be between {least} and n = {n}");
        scope.cluster_error(&place, sentence);
        return None;
    }
    if let Level::Count(count) = level
        && count > n
        && !scope.unread.cluster
    {
        let sentence = format!(
            "{name} = {count} exceeds n = {n}, so the request will be refused as \"unavailable\""
        );
        scope.problems.warn(&place, sentence);
    }
    Some(level)
}
