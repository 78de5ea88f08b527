//! Lets the page list, read and change the fields of a policy without knowing any of them.

use super::Placement;
use super::fields::*;
use super::text::Words;
use crate::time::SimDuration;

/// What a rule says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnobValue {
    /// One of a few words, as a scenario file spells it.
    Word(&'static str),
    /// Whether it is so.
    Flag(bool),
    /// A length of time; `None`: never, or for ever.
    Duration(Option<SimDuration>),
    /// A number; `None`: no bound.
    Count(Option<u16>),
}

/// Makes a knob of each field, and says how it is read, written and listed.
macro_rules! knobs {
    ($($section:ident {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr, trace $trace:tt
        $(, knob($knob:ident = $position:literal, $kind:ident $($choice:literal)*))?
        $(, file $file:tt)? $(, check $check:tt)?;
    )+})+) => {
        knobs!(@define $($($($knob $position $kind $field [$($choice)*] $type;)?)+)+);
    };
    (@define $($knob:ident $position:literal $kind:ident $field:ident $choices:tt $type:ty;)+) => {
        /// A rule of a policy, besides N, R and W.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Knob {$(
            #[doc = concat!("The field `", stringify!($field), "` of a [`Policy`].")]
            $knob = $position,
        )+}

        impl Knob {
            /// All rules, in the order in which they are shown.
            pub const ALL: &'static [Self] = &{
                // A position that is skipped or used twice doesn't compile.
                let mut all = [$(Self::$knob),+];
                $(all[$position] = Self::$knob;)+
                all
            };

            /// The name of its field in scenario files.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$knob => stringify!($field),)+ }
            }

            /// What a policy says.
            #[must_use]
            pub fn value(self, policy: &Policy) -> KnobValue {
                match self { $(Self::$knob => knobs!(@read $kind policy $field),)+ }
            }

            /// What it is commonly set to.
            fn common(self) -> Vec<KnobValue> {
                match self { $(Self::$knob => knobs!(@common $kind $choices $type),)+ }
            }

            /// Makes a policy say this. A value of another kind changes nothing.
            fn write(self, policy: &mut Policy, value: KnobValue) {
                match self { $(Self::$knob => knobs!(@write $kind policy $field value $type),)+ }
            }
        }
    };
    (@read word $policy:ident $field:ident) => { KnobValue::Word($policy.$field.word()) };
    (@read flag $policy:ident $field:ident) => { KnobValue::Flag($policy.$field) };
    (@read length $policy:ident $field:ident) => { KnobValue::Duration(Some($policy.$field)) };
    (@read bound $policy:ident $field:ident) => { KnobValue::Duration($policy.$field) };
    (@read limit $policy:ident $field:ident) => { KnobValue::Count($policy.$field) };
    (@common word [] $type:ty) => {
        <$type>::ALL.iter().map(|value| KnobValue::Word(value.word())).collect()
    };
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
    /// What it can be set to, and what it is set to now. Nodes of one leader compare nothing.
    #[must_use]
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

    /// Makes a policy say this.
    pub fn set(self, policy: &mut Policy, value: KnobValue) {
        self.write(policy, value);
        if !policy.compares_copies() {
            policy.anti_entropy = None;
        }
    }

    /// True where a cluster that runs cannot change it: keys would have to move, or who leads.
    #[must_use]
    pub const fn is_fixed(self) -> bool {
        matches!(self, Self::Hash | Self::Boundary | Self::Placement | Self::Topology)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::PRESETS;

    #[test]
    fn what_is_set_is_read_again_and_nothing_else_changes() {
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
    fn presets_differ_in_knobs_and_in_nothing_else() {
        for preset in &PRESETS {
            let mut policy = Policy { quorum: preset.policy.quorum, ..Policy::default() };
            policy.virtual_nodes = preset.policy.virtual_nodes;
            for knob in Knob::ALL {
                knob.set(&mut policy, knob.value(&preset.policy));
            }
            let placement = preset.policy.placement;
            assert_eq!(Policy { placement, ..policy }, preset.policy, "{}", preset.name);
        }
    }
}
