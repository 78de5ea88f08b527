//! Replays the whole run with vector clocks or last write wins, or with a client's clock running fast.

use crate::app::Model;
use crate::app::state::change::{Basis, ChangeKind, Summary};
use crate::check::contrast::{Contrast, Ending};
use crate::checked::saturate;
use crate::dynamo::ids::{ClientId, Endpoint};
use crate::dynamo::policy::{Policy, Versioning};
use crate::scene::End;
use crate::sim::ledger::Resolution;
use crate::sim::variation::{Premise, Variation};
use crate::text::page::change as words;
use crate::time::SimTime;
use std::rc::Rc;

/// A fast clock is ahead by a multiple of this.
const LEAD_US: u64 = 60_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ConflictRule {
    VectorClocks,
    LastWriteWins,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RuleChange {
    Choose(ConflictRule),
    /// Also chooses last write wins, because vector clocks ignore the time.
    FastClock {
        client: u16,
        is_fast: bool,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ConflictPanel {
    pub has_clocks: bool,
    pub is_last_write_wins: bool,
    /// Each client's name, and whether a fast clock decides its puts.
    pub clients: Vec<(Rc<str>, bool)>,
    /// The rule in force, unless it's the system's own.
    pub changed_rule: Option<&'static str>,
}

impl Model {
    /// Returns `None` unless the system can keep siblings.
    pub(crate) fn conflict_panel(&self) -> Option<Rc<ConflictPanel>> {
        self.kind_of_clocks().filter(|_| self.offers_changes())?;
        // A replay chooses its rule in its first step, which a rewind to the start is before.
        let is_at_start = self.history.last_done().is_none();
        let replay = self.changes.last_action(&self.history).filter(|_| is_at_start);
        let world = if replay.is_some() { self.history.edge_world() } else { self.history.world() };
        let policy = &world.cluster().policy;
        let is_last_write_wins = policy.versioning == Versioning::LastWriteWins;
        let fast = world.clients().iter().map(|it| is_last_write_wins && it.skew_us > 0);
        let is_changed = policy.versioning != Policy::named(self.header.preset)?.versioning;
        Some(Rc::new(ConflictPanel {
            has_clocks: policy.has_clocks(),
            is_last_write_wins,
            clients: world.names().clients.iter().cloned().zip(fast).collect(),
            changed_rule: is_changed.then(|| words::rule_in_force(policy)),
        }))
    }

    /// Returns the vector clocks that the run uses or began with, or else those of its system.
    fn kind_of_clocks(&self) -> Option<Versioning> {
        let (now, usual) =
            (&self.history.world().cluster().policy, Policy::named(self.header.preset)?);
        let policy =
            [now, &self.header.setup.policy, &usual].into_iter().find(|it| it.has_clocks())?;
        (usual.has_clocks() && !now.has_leaders()).then_some(policy.versioning)
    }

    /// Returns `None` if the run stays as it is.
    pub(super) fn change_rule(&mut self, change: RuleChange) -> Option<()> {
        let (clocks, world) = (self.kind_of_clocks()?, self.history.edge_world());
        let (versioning, clock) = match change {
            RuleChange::Choose(ConflictRule::VectorClocks) => (clocks, None),
            RuleChange::Choose(ConflictRule::LastWriteWins) => (Versioning::LastWriteWins, None),
            RuleChange::FastClock { client, is_fast } => {
                let client = world.clients().get(usize::from(client))?.id;
                // The client's first put must beat everyone's last.
                let lead_us = (world.now().as_us() + 1).next_multiple_of(LEAD_US);
                let offset_us = if is_fast { saturate::<i64>(lead_us) } else { 0 };
                (Versioning::LastWriteWins, Some((client, offset_us)))
            }
        };
        // A demo replays its own script on the next cue.
        if world.next_op().0 == 0 || self.has_cue_ahead() {
            let has_new_rule = self.set_policy(|policy| policy.versioning = versioning);
            let has_new_clock = clock.is_some_and(|(it, us)| self.set_clock(End::Client(it.0), us));
            return (has_new_rule || has_new_clock).then_some(());
        }
        let is_same = world.cluster().policy.versioning == versioning && clock.is_none();
        if is_same && only_rule(&Ending::of(&self.history)).is_some() {
            return None;
        }
        self.replay_under(versioning, clock)
    }

    fn replay_under(
        &mut self,
        versioning: Versioning,
        clock: Option<(ClientId, i64)>,
    ) -> Option<()> {
        let basis = self.changes.take_basis(&self.history);
        let mut clocks = basis.as_ref().map(|it| it.premise.clocks.clone()).unwrap_or_default();
        if let Some((client, offset_us)) = clock {
            clocks.retain(|(other, _)| *other != Endpoint::Client(client));
            clocks.push((Endpoint::Client(client), offset_us));
        }
        let premise = Premise { versioning, clocks };
        let (original, before) = self.replay_on_branch(&mut |run, history| {
            Variation::of_premise(basis.as_ref().map_or(run, |it| &it.run), history, &premise)
                .history
        })?;
        let (old, new) = (Ending::of(&original), Ending::of(&self.history));
        let (names, rule) = (new.world.names(), Resolution::of_policy(&new.world.cluster().policy));
        let clock = clock.map(|(client, offset_us)| (&**names.client(client), offset_us > 0));
        let name = words::rule_action(rule, clock);
        let earlier = words::earlier_rule(only_rule(&old).filter(|it| *it != rule));
        let contrast = old.contrast(&new);
        let request = match contrast {
            Contrast::Answer { op, .. } => old.ledger.get(op).and_then(|it| new.twin_of(it, &old)),
            _ => None,
        };
        let key = names.key_or_unused(&self.selection.key);
        let decided = new.ledger.iter().filter_map(|it| it.completed_at).max();
        let summary = Summary {
            name: name.into(),
            comparison: words::rule_comparison(&earlier, &contrast, [&old, &new], key).into(),
            request: request.map(|it| it.op),
            ghost: None,
            kind: ChangeKind::Rule,
        };
        let run = basis.map_or(original, |it| it.run);
        let basis = Box::new(Basis { run, premise });
        self.record_change(summary, before, decided.unwrap_or(SimTime::ZERO), Some(basis))
    }
}

/// Returns the run's last rule, unless some write was made under another.
fn only_rule(run: &Ending<'_>) -> Option<Resolution> {
    let rule = Resolution::of_policy(&run.world.cluster().policy);
    let plain = run.ledger.iter().filter(|it| it.update().is_none());
    plain.filter_map(|it| it.resolution).all(|it| it == rule).then_some(rule)
}
