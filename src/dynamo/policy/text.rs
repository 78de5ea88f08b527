//! Formats a policy for the trace, using the names from scenario files. Fields with default values are
//! omitted, so adding a field doesn't change the fingerprints of existing runs.

use super::fields::{DYNAMO, policy_fields};
use super::presets::{EXPIRY_DELAY, JOINER_TIMEOUT, MAX_SIBLINGS};
use super::{Coordinator, Detector, Offers, Placement, Policy, Quorum, TopologyWord};
use crate::dynamo::quorum::level::Level;
use crate::time::SimDuration;
use std::fmt::{self, Display};

macro_rules! changed_field {
    ($($section:ident {$(
        $(#[$doc:meta])* $field:ident: $type:ty = $default:expr, trace($position:literal)
        $(, $part:ident $details:tt)*;
    )+})+) => {
        /// Returns the name and value of the field at the given trace position, or `None` if it has the
        /// default value.
        #[deny(unreachable_patterns, reason = "a position used twice would hide a field")]
        fn changed_field(policy: &Policy, position: u8) -> Option<(&'static str, &dyn Display)> {
            match position {
                $($($position => (policy.$field != DYNAMO.$field)
                    .then_some((stringify!($field), policy.$field.traced())),)+)+
                _ => None,
            }
        }
    };
}
policy_fields!(changed_field);

/// The trace position of `topology`.
const TOPOLOGY: u8 = 7;

impl Display for Policy {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Net ticks leave their own events in the trace. Naming them here would also change the fingerprints
        // of shared Riak runs in which no peer is ever lost.
        let detector =
            if self.detector == Detector::NetTick { Detector::Lazy } else { self.detector };
        let mut policy = Self { detector, offers: Offers::NONE, ..self.clone() };
        // The presets gained these rules after runs were shared, so only other values are named.
        (policy.keeps_moved_keys, policy.streams_leaves) = (false, false);
        policy.joiner_timeout.take_if(|timeout| *timeout == JOINER_TIMEOUT);
        policy.max_siblings.take_if(|most| *most == MAX_SIBLINGS);
        if policy.expiry_delay == EXPIRY_DELAY {
            policy.expiry_delay = DYNAMO.expiry_delay;
        }
        // As in files, the topology's word names the coordinator too.
        policy.coordinator = Coordinator::Node;
        let field = |position| match position {
            TOPOLOGY if self.clients_ask_replicas() => {
                Some(("topology", TopologyWord::ClientCoordinated.traced()))
            }
            _ => changed_field(&policy, position),
        };
        let mut separator = "";
        for (name, value) in (0..=u8::MAX).filter_map(field) {
            write!(formatter, "{separator}{name}={value}")?;
            separator = " ";
        }
        Ok(())
    }
}

/// A field value that the trace prints with `Display`.
trait Plain: Display + Sized {
    fn traced(&self) -> &dyn Display {
        self
    }
}

impl<T: Words + Display> Plain for T {}
impl Plain for bool {}
impl Plain for u16 {}
impl Plain for u32 {}
impl Plain for SimDuration {}
impl Plain for Quorum {}
impl Plain for Offers {}

/// An optional field value. `None` prints as `null`, as in scenario files.
trait OrNull {
    fn traced(&self) -> &dyn Display;
}

impl<T: Plain> OrNull for Option<T> {
    fn traced(&self) -> &dyn Display {
        self.as_ref().map_or(&"null", T::traced)
    }
}

impl Display for Quorum {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}/{}/{}", self.n, self.r, self.w)?;
        for (name, level) in [("pr", self.pr), ("pw", self.pw), ("dw", self.dw)] {
            level.iter().try_for_each(|level| write!(formatter, "/{name}={level}"))?;
        }
        Ok(())
    }
}

impl Display for Level {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.word() {
            Some(word) => formatter.write_str(word),
            None => self.of(0).fmt(formatter),
        }
    }
}

impl Display for Placement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Claim { partitions } => write!(formatter, "claim/{partitions}"),
            other => formatter.write_str(other.word()),
        }
    }
}

/// A setting with a fixed set of named values.
pub(super) trait Words: Sized + 'static {
    const ALL: &'static [Self];

    /// Returns the value's name in scenario files.
    fn word(&self) -> &'static str;
}

/// Declares enums whose variants use kebab-case names in scenario files, the trace and the UI.
macro_rules! words {
    ($($(#[$attribute:meta])* pub enum $name:ident $variants:tt)+) => {$(
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
        #[derive(serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
        #[serde(rename_all = "kebab-case")]
        #[strum(serialize_all = "kebab-case")]
        pub enum $name $variants

        impl super::text::Words for $name {
            const ALL: &'static [Self] = strum::VariantArray::VARIANTS;

            fn word(&self) -> &'static str {
                self.into()
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.write_str(self.into())
            }
        }
    )+};
}
pub(super) use words;

impl Words for Placement {
    // Omits `Claim`: its partition count depends on the number of nodes, and files specify it separately.
    const ALL: &'static [Self] = &[
        Self::RandomTokens,
        Self::RandomTokensEqualPartitions,
        Self::EqualPartitions,
        Self::BalancedTokens,
    ];

    fn word(&self) -> &'static str {
        match self {
            Self::RandomTokens => "random-tokens",
            Self::RandomTokensEqualPartitions => "random-tokens-equal-partitions",
            Self::EqualPartitions => "equal-partitions",
            Self::BalancedTokens => "balanced-tokens",
            Self::Claim { .. } => "claim",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dynamo::policy::ReadRepair;

    #[test]
    fn fields_keep_the_order_that_fingerprints_depend_on() {
        let expected = "hash=murmur3 boundary=own virtual_nodes=16 quorum_mode=strict \
            versioning=last-write-wins read_repair=blocking read_contacts=needed digest_reads=true \
            hint_holder=coordinator hints_count=false max_hint_window=10800000000us \
            gossip=1000000us detector=phi tombstones_expire=true tombstone_grace=864000000000us \
            semi_sync_timeout=null";
        let cassandra = Policy::named("cassandra").expect("a preset");
        assert_eq!(Policy { semi_sync_timeout: None, ..cassandra }.to_string(), expected);
    }

    #[test]
    fn clients_that_coordinate_are_written_as_a_topology() {
        let mut policy = Policy { coordinator: Coordinator::Client, ..Policy::default() };
        policy.fit_to_clients();
        let expected = "quorum_mode=strict topology=client-coordinated hinted_handoff=false";
        assert_eq!(policy.to_string(), expected);
    }

    #[test]
    fn only_what_differs_from_the_paper_is_written() {
        assert_eq!(Policy::default().to_string(), "");
        let policy = Policy {
            quorum: Quorum::of(3, 1, 1),
            max_hint_window: Some(SimDuration::from_ms(5)),
            read_repair: ReadRepair::Blocking,
            ..Policy::default()
        };
        let expected = "quorum=3/1/1 read_repair=blocking max_hint_window=5000us";
        assert_eq!(policy.to_string(), expected);
        let cassandra = Policy::named("cassandra").expect("a preset");
        let without_gossip = Policy { gossip: None, ..cassandra.clone() };
        assert_ne!(cassandra.to_string(), without_gossip.to_string());
    }
}
