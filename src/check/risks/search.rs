//! Plays a risk's candidates until the checkers confirm the risk in one, and then simplifies that candidate.

use super::candidate::{Candidate, Simplification};
use super::roles::Roles;
use super::{Assessment, Risk, RiskAnswer, STEPS_MAX, Safeguard, candidates};
use crate::check::durability::lost_writes;
use crate::check::findings::{Finding, check_read};
use crate::check::judge::initial;
use crate::check::lost_updates::recent_lost_updates;
use crate::check::staleness::missed_by;
use crate::dynamo::message::Outcome;
use crate::sim::history::History;
use crate::sim::ledger::Ledger;
use crate::sim::story::Story;

/// The cost of setting up one node of a run, in simulator steps. It's an estimate.
const STEPS_PER_NODE: usize = 8;

#[derive(Debug)]
pub(super) struct Search {
    risk: Risk,
    safeguard: Option<Safeguard>,
    /// The candidates still to play, in reverse order: the next one is last.
    candidates: Vec<Candidate>,
    convicted: Option<Candidate>,
    simplifications: Vec<Simplification>,
    /// The last run that the search tried without finding the risk.
    acquitted: Option<Candidate>,
}

impl Search {
    /// Prepares the search for a run that shows `risk`. If a safeguard rules the risk out, the search plays only the
    /// likeliest run.
    pub fn new(risk: Risk, roles: &Roles) -> Self {
        let safeguard = Safeguard::against(risk, roles);
        let mut candidates = candidates::of(risk, roles);
        if safeguard.is_some() {
            candidates = candidates.into_iter().take(1).map(Candidate::into_attempt).collect();
        }
        candidates.reverse();
        let (convicted, simplifications, acquitted) = Default::default();
        Self { risk, safeguard, candidates, convicted, simplifications, acquitted }
    }

    /// Plays one run, and returns its cost in steps of the simulator. Returns `None` if none is left.
    pub fn play_next(&mut self, roles: &Roles) -> Option<u64> {
        let mut candidate = match &self.convicted {
            Some(known) => std::iter::from_fn(|| self.simplifications.pop())
                .find_map(|change| known.simplified(change))?,
            None => self.candidates.pop()?,
        };
        // A copy that is still on its way may save a put that seems lost.
        let story = if self.risk == Risk::LostWrite {
            candidate.story(roles)
        } else {
            shown(&candidate, roles)
        };
        let played = story.play(STEPS_MAX);
        let (run, ledger) = (&played.history, played.ledger());
        if !run.is_full()
            && (self.safeguard.is_some() || candidate.is_faithful(run, ledger))
            && is_convicted(self.risk, run, ledger)
        {
            if self.convicted.is_none() {
                self.simplifications = candidate.simplifications();
            }
            self.convicted = Some(candidate);
        } else if self.convicted.is_none() {
            match candidate.stop_leaks(run, ledger) {
                true => self.candidates.push(candidate),
                false => self.acquitted = Some(candidate),
            }
        }
        Some(run.edge().0 + (STEPS_PER_NODE * roles.walk.len()) as u64)
    }

    pub fn assessment(&self, roles: &Roles) -> Assessment {
        let (answer, candidate) = match (&self.convicted, self.safeguard) {
            (Some(candidate), _) => {
                (RiskAnswer::Yes(candidate.fault, candidate.cause), Some(candidate))
            }
            (None, Some(safeguard)) => (RiskAnswer::No(safeguard), self.acquitted.as_ref()),
            (None, None) => (RiskAnswer::Unknown, None),
        };
        let count = self.convicted.as_ref().and_then(|it| it.count);
        Assessment { risk: self.risk, answer, count, story: candidate.map(|it| shown(it, roles)) }
    }
}

/// Returns the setup and steps of `candidate`, for display. If the last step is a request, the run stops at its reply,
/// because later repairs would crowd the picture.
fn shown(candidate: &Candidate, roles: &Roles) -> Story {
    let story = candidate.story(roles);
    if candidate.ends_with_request() { story.until_last_reply() } else { story }
}

/// Returns true if the run's last request, or its key, shows that `risk` has happened.
pub(super) fn is_convicted(risk: Risk, run: &History, ledger: &Ledger) -> bool {
    let (world, Some(last)) = (run.edge_world(), ledger.iter().next_back()) else { return false };
    let key = world.names().key(last.key);
    let first = initial(run.commands(), key);
    let has_succeeded = last.outcome == Some(Outcome::Ok);
    match risk {
        Risk::PutFails | Risk::GetFails => last.outcome.is_some() && !has_succeeded,
        Risk::StaleRead => has_succeeded && missed_by(ledger, last.op, first.as_ref()).is_some(),
        Risk::BackInTime => {
            let policy = &world.cluster().policy;
            let finding = || check_read(ledger, key, policy, last, first.as_ref());
            has_succeeded && matches!(finding(), Some(Finding::BackwardRead { .. }))
        }
        Risk::LostUpdate => {
            let mut lost = recent_lost_updates(ledger, last.key, 0..world.trace_length());
            lost.any(|it| ledger.get(it.put).is_some_and(|put| put.is_acknowledged()))
        }
        Risk::LostWrite => {
            let lost = lost_writes(ledger, world, world.now(), world.names().key_or_unused(key));
            let is_missed = || missed_by(ledger, last.op, first.as_ref()).is_some();
            !lost.is_empty() && (last.is_write() || has_succeeded && is_missed())
        }
    }
}
