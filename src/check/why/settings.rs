//! Finds the settings that a user changed, before the run or during it.

use super::{Fact, Rule};
use crate::checked::saturate;
use crate::dynamo::policy::{Knob, PRESETS, Policy, QuorumCount, System};
use crate::dynamo::quorum::level::Level;
use std::ops::Range;
use std::rc::Rc;

/// One part of a policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Parameter {
    N,
    Count(QuorumCount),
    Knob(Knob),
    Capacity,
}

/// Where a setting's value came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    /// Someone changed this setting before the first request, so it differs from the preset.
    Setup,
    Command,
    /// The setting still has the preset's value. It's listed because that value affected the request being explained.
    Preset,
}

/// A setting that an explanation tests as a cause, by replaying the run with another value. `after` has the run's value,
/// and `before` has the replay's.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Adjustment {
    pub parameter: Parameter,
    pub origin: Origin,
    /// The trace events during which the value was in force.
    pub events: Range<u32>,
    pub before: Rc<Policy>,
    pub after: Rc<Policy>,
}

impl Parameter {
    /// Lists the parameters that differ between two policies.
    pub(super) fn changed<'a>(a: &'a Policy, b: &'a Policy) -> impl Iterator<Item = Self> + 'a {
        let counts = QuorumCount::ALL.into_iter().map(Self::Count);
        let knobs = Knob::ALL.iter().copied().map(Self::Knob);
        [Self::N, Self::Capacity]
            .into_iter()
            .chain(counts)
            .chain(knobs)
            .filter(|it| it.differs(a, b))
    }

    pub(super) fn differs(self, a: &Policy, b: &Policy) -> bool {
        match self {
            Self::N => a.quorum.n != b.quorum.n,
            Self::Capacity => a.capacity != b.capacity,
            Self::Count(count) => count.level(a.quorum) != count.level(b.quorum),
            Self::Knob(knob) => knob.value(a) != knob.value(b),
        }
    }

    /// Returns true if the parameter can only be set when a cluster is created. A what-if replay can't change such a
    /// parameter.
    pub(super) fn is_fixed(self) -> bool {
        matches!(self, Self::Knob(knob) if knob.is_fixed())
    }
}

impl Adjustment {
    /// Restores the parameter's earlier value in `policy`. Lowers any quorum count, such as R or W, that would then exceed
    /// N.
    pub(super) fn put_back(&self, policy: &mut Policy) {
        let n = policy.quorum.n;
        match self.parameter {
            Parameter::N => policy.quorum.n = self.before.quorum.n,
            Parameter::Capacity => policy.capacity = self.before.capacity,
            Parameter::Count(it) => it.set(&mut policy.quorum, it.level(self.before.quorum)),
            Parameter::Knob(knob) => knob.set(policy, knob.value(&self.before)),
        }
        let quorum = &mut policy.quorum;
        for count in QuorumCount::ALL {
            if let Some(Level::Count(now)) = count.level(*quorum)
                && (now <= n || self.parameter == Parameter::Count(count))
            {
                count.set(quorum, Some(Level::Count(now.min(quorum.n))));
            }
        }
    }

    /// Returns true if the sentence for `fact` already states this setting's value. The explanation then needs no separate
    /// step for the setting. An N, R or W that was changed during the run still gets its own step.
    pub(super) fn is_told_by(&self, fact: &Fact) -> bool {
        use QuorumCount::{R, W};
        match (self.parameter, fact) {
            (Parameter::Knob(Knob::HintedHandoff), Fact::Without(Rule::Hints))
            | (Parameter::Knob(Knob::ReadRepair), Fact::Without(Rule::ReadRepair))
            | (Parameter::Knob(Knob::QuorumMode), Fact::Without(Rule::Sloppy)) => true,
            (Parameter::Count(R), Fact::Answered { .. })
            | (
                Parameter::Count(W),
                Fact::Acknowledged { .. }
                | Fact::Stored { .. }
                | Fact::Confirmed { .. }
                | Fact::HintCounted,
            )
            | (Parameter::N | Parameter::Count(R | W), Fact::NoOverlap { .. }) => {
                self.origin == Origin::Setup
            }
            (
                Parameter::Count(count @ (R | W)),
                Fact::TooFew { needed, .. } | Fact::TooFewStandIns { needed, .. },
            ) => {
                let quorum = self.after.quorum;
                self.origin == Origin::Setup
                    && count.level(quorum).is_some_and(|level| quorum.count(level) == *needed)
            }
            _ => false,
        }
    }
}

/// Returns the preset nearest to the policy `start`, fitted to the cluster, because a run doesn't record its preset.
/// Each preset is tried both as files define it and as the page creates it.
pub(crate) fn nearest_preset(start: &Policy, members: usize) -> (System, Policy) {
    let both = |name| [Policy::named(name).unwrap_or_default(), Policy::of_new_cluster(name)];
    let all = PRESETS.iter().flat_map(|it| both(it.name).map(|policy| (it.name, policy)));
    let distance = |policy: &Policy| {
        Parameter::changed(policy, start).filter(|it| matches!(it, Parameter::Knob(_))).count()
    };
    let (name, mut usual) = all.min_by_key(|(_, policy)| distance(policy)).unwrap_or_default();
    let n = usual.quorum.n.min(saturate(members));
    usual.quorum = usual.quorum.at_most(start.quorum.n);
    usual.quorum.n = n;
    (usual.topology, usual.coordinator) = (start.topology, start.coordinator);
    if start.clients_ask_replicas() {
        // The rule for conflicts also decides who coordinates a put, so changing it would change the put's route too.
        usual.versioning = start.versioning;
        usual.fit_to_clients();
    }
    usual.count_replicas(members);
    if start.capacity.is_some() {
        usual.allow_for_queues();
    }
    usual.adopt_distance(start);
    (System::named(name).unwrap_or_default(), usual)
}
