//! Generic access to policy fields, so that the UI doesn't hard-code them.

use super::Placement;
use super::fields::*;
use super::text::Words;
use crate::time::SimDuration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnobValue {
    /// An enum value, spelled as in scenario files.
    Word(&'static str),
    Flag(bool),
    /// A length of time. `None` means never or forever, depending on the knob.
    Duration(Option<SimDuration>),
    /// A numeric limit. `None` means no limit.
    Count(Option<u16>),
}

/// Generates `Knob` and its accessors from the table of fields.
macro_rules! knobs {
    ($($section:ident {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr, trace $trace:tt
        $(, knob($knob:ident = $position:literal, $kind:ident $($choice:literal)*))?
        $(, file $file:tt)? $(, check $check:tt)?;
    )+})+) => {
        knobs!(@define $($($($knob $position $kind $field [$($choice)*] $type;)?)+)+);
    };
    (@define $($knob:ident $position:literal $kind:ident $field:ident $choices:tt $type:ty;)+) => {
        /// A policy setting other than N, R and W.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Knob {$(
            #[doc = concat!("The field `", stringify!($field), "` of a [`Policy`].")]
            $knob = $position,
        )+}

        impl Knob {
            /// All knobs, in display order.
            pub const ALL: &'static [Self] = &{
                // A skipped or duplicate position is a compile error.
                let mut all = [$(Self::$knob),+];
                $(all[$position] = Self::$knob;)+
                all
            };

            /// Returns the field's name in scenario files.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$knob => stringify!($field),)+ }
            }

            pub fn value(self, policy: &Policy) -> KnobValue {
                match self { $(Self::$knob => knobs!(@read $kind policy $field),)+ }
            }

            /// Returns the knob's typical values.
            fn common(self) -> Vec<KnobValue> {
                match self { $(Self::$knob => knobs!(@common $kind $choices $type),)+ }
            }

            /// Sets the field. Ignores a value of the wrong kind.
            fn write(self, policy: &mut Policy, value: KnobValue) {
                match self { $(Self::$knob => knobs!(@write $kind policy $field value $type),)+ }
            }
        }
    };
    (@read word $policy:ident $field:ident) => { KnobValue::Word($policy.$field.word()) };
    (@read topology $policy:ident $field:ident) => { KnobValue::Word($policy.topology_word().word()) };
    (@read flag $policy:ident $field:ident) => { KnobValue::Flag($policy.$field) };
    (@read length $policy:ident $field:ident) => { KnobValue::Duration(Some($policy.$field)) };
    (@read bound $policy:ident $field:ident) => { KnobValue::Duration($policy.$field) };
    (@read limit $policy:ident $field:ident) => { KnobValue::Count($policy.$field) };
    (@common word [] $type:ty) => {
        <$type>::ALL.iter().map(|value| KnobValue::Word(value.word())).collect()
    };
    (@common topology [] $type:ty) => { knobs!(@common word [] TopologyWord) };
    (@common flag [] $type:ty) => { vec![KnobValue::Flag(true), KnobValue::Flag(false)] };
    (@common length [$($ms:literal)+] $type:ty) => {
        vec![$(KnobValue::Duration(Some(SimDuration::from_ms($ms)))),+]
    };
    (@common bound [$($ms:literal)+] $type:ty) => {
        vec![$(KnobValue::Duration(Some(SimDuration::from_ms($ms))),)+ KnobValue::Duration(None)]
    };
    (@common limit [$($count:literal)+] $type:ty) => {
        vec![$(KnobValue::Count(Some($count)),)+ KnobValue::Count(None)]
    };
    (@write word $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Word(word) = $value
            && let Some(value) = <$type>::ALL.iter().find(|value| value.word() == word)
        {
            $policy.$field = *value;
        }
    };
    (@write topology $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Word(word) = $value
            && let Some(value) = TopologyWord::ALL.iter().find(|value| value.word() == word)
        {
            $policy.set_topology_word(*value);
        }
    };
    (@write flag $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Flag(value) = $value { $policy.$field = value; }
    };
    (@write length $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Duration(Some(value)) = $value { $policy.$field = value; }
    };
    (@write bound $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Duration(value) = $value { $policy.$field = value; }
    };
    (@write limit $policy:ident $field:ident $value:ident $type:ty) => {
        if let KnobValue::Count(value) = $value { $policy.$field = value; }
    };
}

policy_fields!(knobs);

impl Knob {
    /// Returns the values to offer, including the current one. Anti-entropy can't be switched on with a single leader.
    pub fn choices(self, policy: &Policy) -> Vec<KnobValue> {
        let mut choices = self.common();
        if self == Self::AntiEntropy && !policy.compares_copies() {
            choices = vec![KnobValue::Duration(None)];
        }
        let now = self.value(policy);
        if !choices.contains(&now) {
            choices.insert(0, now);
        }
        choices
    }

    /// Sets the field, and turns off anti-entropy if the topology doesn't allow it.
    pub fn set(self, policy: &mut Policy, value: KnobValue) {
        self.write(policy, value);
        if !policy.compares_copies() {
            policy.anti_entropy = None;
        }
    }

    /// Returns true if this knob controls an optional mechanism, such as read repair, and the policy has it switched
    /// off.
    pub(crate) fn is_off(self, policy: &Policy) -> bool {
        match self {
            Self::QuorumMode => policy.quorum_mode == QuorumMode::Strict,
            Self::ReadRepair => policy.read_repair == ReadRepair::None,
            Self::AntiEntropy | Self::Gossip => self.value(policy) == KnobValue::Duration(None),
            _ => self.value(policy) == KnobValue::Flag(false),
        }
    }

    /// Returns true if the knob can't change in a running cluster, because keys or leadership would have to
    /// move.
    pub const fn is_fixed(self) -> bool {
        matches!(self, Self::Hash | Self::Boundary | Self::Placement | Self::Topology)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::PRESETS;

    #[test]
    fn knobs_round_trip_without_changing_other_knobs() {
        for preset in &PRESETS {
            for knob in Knob::ALL {
                for choice in knob.choices(&preset.policy) {
                    let mut policy = preset.policy.clone();
                    knob.set(&mut policy, choice);
                    assert_eq!(knob.value(&policy), choice, "{} of {}", knob.name(), preset.name);
                    for other in Knob::ALL.iter().filter(|other| *other != knob) {
                        let same = other.value(&policy) == other.value(&preset.policy);
                        assert!(same || *other == Knob::AntiEntropy, "{knob:?} moved {other:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_value_of_another_kind_changes_nothing() {
        let mut policy = Policy::default();
        Knob::DigestReads.set(&mut policy, KnobValue::Word("md5"));
        Knob::Hash.set(&mut policy, KnobValue::Word("nothing"));
        Knob::ClockLimit.set(&mut policy, KnobValue::Flag(true));
        assert_eq!(policy, Policy::default());
    }

    #[test]
    fn presets_differ_only_in_knobs_and_in_the_requests_that_they_offer() {
        for preset in &PRESETS {
            let mut policy = Policy { quorum: preset.policy.quorum, ..Policy::default() };
            policy.virtual_nodes = preset.policy.virtual_nodes;
            for knob in Knob::ALL {
                knob.set(&mut policy, knob.value(&preset.policy));
            }
            let Policy { placement, offers, .. } = preset.policy;
            assert_eq!(Policy { placement, offers, ..policy }, preset.policy, "{}", preset.name);
        }
    }
}
