//! The cluster's configuration: preset, settings, nodes and clients.

use crate::dynamo::policy::{Knob, KnobValue, QuorumMode};
use crate::dynamo::quorum::level::Level;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SystemPanel {
    /// The preset's name, as used in scenario files.
    pub preset: &'static str,
    pub presets: Vec<&'static str>,
    /// The number of settings that differ from the preset. The quorum counts as one.
    pub changes: usize,
    /// The current N, R and W.
    pub quorum: (u8, Level, Level),
    /// Whether stand-ins count toward R and W. `None` if the system has no such choice.
    pub(crate) mode: Option<QuorumMode>,
    /// Whether followers catch up from a leader's log, rather than by hints.
    pub(crate) has_log: bool,
    /// The settings that have no field of their own in this panel.
    pub knobs: Vec<KnobRow>,
    /// The settings that the real database has on but this run has off. Each comes with the value that switches it on.
    pub(crate) switched_off: Vec<(Knob, KnobValue)>,
    /// The initial nodes.
    pub nodes: Vec<Rc<str>>,
    pub clients: Vec<Rc<str>>,
    /// Tokens per node.
    pub virtual_nodes: u16,
    /// The ring sizes to choose from. Set if the nodes claim partitions, which makes `virtual_nodes` meaningless.
    pub(crate) partitions: Option<RingSizes>,
    /// The random seed.
    pub seed: u64,
    /// The arrangement of racks and data centers. `None` if the scenario file uses an arrangement that the panel doesn't
    /// offer.
    pub places: Option<super::Places>,
}

/// The possible numbers of partitions in Riak's ring.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RingSizes {
    /// The choices, each as (number of partitions, tokens per node that give that number). The entry for the current number
    /// of partitions has the current tokens per node.
    pub choices: Vec<(u16, u16)>,
}

/// One policy setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnobRow {
    pub knob: Knob,
    pub value: KnobValue,
    pub choices: Vec<KnobValue>,
    /// Whether the value differs from the preset.
    pub is_changed: bool,
    /// The preset's value.
    pub usual: KnobValue,
    /// Whether changing this setting starts a new run.
    pub begins_anew: bool,
}
