//! The system panel, which compares the current policy with its preset.

use crate::checked::narrow;
use crate::depiction::{KnobRow, Places, RingSizes, SystemPanel};
use crate::dynamo::policy::{Knob, KnobValue, PRESETS, Placement, Policy};
use crate::limits::VIRTUAL_NODES_MAX;
use crate::sim::setup::Setup;

fn ring_sizes(policy: &Policy, setup: &Setup) -> Option<RingSizes> {
    let Placement::Claim { partitions: current } = policy.placement else { return None };
    let mut choices = vec![(current, policy.virtual_nodes)];
    // The present number of tokens would change nothing.
    for tokens in (1..=VIRTUAL_NODES_MAX).filter(|it| *it != policy.virtual_nodes) {
        let all = narrow::<u32>(setup.names.nodes.len()) * u32::from(tokens);
        if let Placement::Claim { partitions } = Placement::claim(all)
            && let Err(at) = choices.binary_search_by_key(&partitions, |it| it.0)
        {
            choices.insert(at, (partitions, tokens));
        }
    }
    if setup.positions.given_ring().is_none() { Some(RingSizes { choices }) } else { None }
}

/// Builds the system panel. A setting counts as unchanged if it matches the preset or the page's default for
/// a new cluster of that preset.
pub fn system(preset: &'static str, policy: &Policy, setup: &Setup) -> SystemPanel {
    let mut usual = Policy::named(preset).unwrap_or_default();
    usual.count_replicas(usize::from(policy.quorum.n));
    usual.adopt_distance(&setup.policy);
    let created = &Policy::of_new_cluster(preset);
    let row = |knob: &Knob| KnobRow {
        knob: *knob,
        value: knob.value(policy),
        choices: knob.choices(policy),
        is_changed: ![&usual, created].iter().any(|one| knob.value(one) == knob.value(policy)),
        usual: knob.value(&usual),
        begins_anew: knob.is_fixed(),
    };
    let mut knobs: Vec<KnobRow> = Knob::ALL.iter().map(row).collect();
    // A given ring overrides the policy's placement.
    if let Some(given) = setup.positions.given_ring()
        && let Some(row) = knobs.iter_mut().find(|row| row.knob == Knob::Placement)
    {
        row.value =
            KnobValue::Word(if given.tokens.is_empty() { "evenly-spaced" } else { "given" });
        row.choices.insert(0, row.value);
    }
    let quorum_changed = usize::from(policy.quorum != usual.quorum);
    let quorum = policy.quorum;
    SystemPanel {
        preset,
        presets: PRESETS.iter().map(|preset| preset.name).collect(),
        changes: knobs.iter().filter(|row| row.is_changed).count() + quorum_changed,
        quorum: (quorum.n, quorum.r, quorum.w),
        mode: policy.effective_mode(),
        has_log: policy.has_leaders(),
        knobs,
        switched_off: Vec::from_iter(
            Knob::ALL.iter().filter_map(|knob| Some((*knob, policy.switched_off(preset, *knob)?))),
        ),
        nodes: setup.names.nodes.clone(),
        clients: setup.names.clients.clone(),
        virtual_nodes: policy.virtual_nodes,
        partitions: ring_sizes(policy, setup),
        seed: setup.seed,
        places: match setup.data_centers.as_ref() {
            None => Some(Places::OneDataCenter),
            Some(all) if all.centers.len() == 2 => Some(Places::TwoRegions),
            Some(all) => {
                (all.centers.len() == 1 && all.racks.len() == 3).then_some(Places::ThreeRacks)
            }
        },
    }
}
