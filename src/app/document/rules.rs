//! What the document's rules allow, and the setups that a change of rules would lead to.

use super::Document;
use crate::app::ClusterMsg;
use crate::app::form_edit::has_levels;
use crate::app::outbox::{Outbox, Refusal};
use crate::app::state::header::Header;
use crate::dynamo::policy::{HintHolder, Knob, Policy, QuorumMode, System};
use crate::projection;
use crate::scenario::{self, Scenario};
use crate::sim::command::Command;
use crate::sim::traffic::Shop;
use crate::sim::translator::{Rules, carry_changes, carry_network};
use crate::sim::world::World;
use crate::text::page;
use crate::text::page::controls::{NEEDS_HINTS, NEEDS_STAND_INS};
use std::rc::Rc;

/// Says why the sloppy switch has no effect, if it has none.
pub(in crate::app) fn why_sloppy_is_idle(policy: &Policy) -> Option<&'static str> {
    let sloppy = Policy { quorum_mode: QuorumMode::Sloppy, ..policy.clone() };
    if sloppy.uses_stand_ins() {
        return None;
    }
    Some(if sloppy.hint_holder == HintHolder::StandIn { NEEDS_HINTS } else { NEEDS_STAND_INS })
}

impl Document {
    pub(crate) fn has_levels(&self) -> bool {
        has_levels(&self.header, self.history.world())
    }

    /// Returns true if the run uses last write wins although its preset uses vector clocks.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn has_other_rule(&self) -> bool {
        let versioning = self.history.world().cluster().policy.versioning;
        versioning == crate::dynamo::policy::Versioning::LastWriteWins
            && Policy::named(self.header.preset).is_some_and(|it| it.has_clocks())
    }

    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn why_sloppy_is_idle(&self) -> Option<&'static str> {
        why_sloppy_is_idle(&self.history.world().cluster().policy)
    }

    /// Returns the quorum card's caveat about how the real database behaves at the current W.
    #[cfg(any(target_arch = "wasm32", test))]
    pub(crate) fn quorum_caveat(&self) -> Option<&'static str> {
        self.caveat_in(self.history.world())
    }

    fn caveat_in(&self, world: &crate::sim::world::World) -> Option<&'static str> {
        let policy = &world.cluster().policy;
        let up =
            world.hosts().iter().filter(|it| it.health == crate::sim::world::Health::Up).count();
        let may_repeat =
            policy.repeats == crate::dynamo::policy::Repeats::Kept && policy.uses_stand_ins();
        if may_repeat && up < policy.quorum.n.into() {
            return Some(page::workbench::STANDS_IN_TWICE);
        }
        projection::caveat(self.header.preset, policy)
    }

    /// Returns the message that switches `knob` on. Returns `None` unless the real database has it on and this run has it
    /// off.
    pub(crate) fn switch_on(&self, knob: Knob) -> Option<ClusterMsg> {
        let value = self.history.world().cluster().policy.switched_off(self.header.preset, knob)?;
        Some(ClusterMsg::SetKnob(knob, value))
    }

    /// Returns true once the run has traffic or a capacity, so that the Load view has something to show.
    pub(crate) fn offers_load(&self) -> bool {
        let world = self.history.edge_world();
        world.shop().is_some() || world.cluster().has_capacity()
    }

    pub(in crate::app) fn is_shop_open(&self) -> bool {
        self.history.world().shop().is_some_and(Shop::is_open)
    }

    /// Converts the run's header to another preset, keeping the ring. Returns `None` if that preset needs a new run. It
    /// always converts from the run's first preset, so that switching back restores any settings that the other presets
    /// lack.
    pub(in crate::app) fn on_system(&self, preset: &str, key: &str) -> Option<Rc<Header>> {
        let preset = System::named(preset)?.name();
        let mut first = Rc::clone(self.header.first_system.as_ref().unwrap_or(&self.header));
        // The user may have typed comments since the first switch.
        if let Some(text) = &self.header.text {
            Rc::make_mut(&mut first).text = Some(text.clone());
        }
        if first.preset == preset {
            return Some(first);
        }
        let rules = Rules::new(first.preset, preset);
        let policy =
            rules.start(&first.setup.policy, first.setup.names.nodes.len(), &mut Vec::new());
        let scenario = scenario::blank_on_system(first.scenario(), preset, &policy, key).ok()?;
        let mut header = first.with(scenario);
        header.first_system = Some(first);
        Some(Rc::new(header))
    }

    /// Returns the run's setup, changed so that the command `setting` holds from the start. `then` is the world that the
    /// command was applied to. Only the fields that the command changed in `then` are copied to the setup.
    pub(in crate::app) fn setup_with_change(
        &self,
        then: &World,
        setting: &Command,
        outbox: &mut Outbox,
    ) -> Option<Scenario> {
        let first = self.history.beginning();
        let source = self.header.scenario();
        let changed = match setting {
            Command::Set(policy) => {
                let before = (&then.cluster().policy, then.cluster().view.members.len());
                source
                    .starting_with(&carry_changes(before, policy, first.cluster()), first.network())
            }
            Command::Network(network) => {
                let network = carry_network(then.network()?, network, first.network()?);
                source.starting_with(&first.cluster().policy, Some(&network))
            }
            _ => return None,
        };
        outbox.accept(changed.map_err(Refusal::from))
    }
}
