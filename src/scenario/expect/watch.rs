//! Tracks the `once`, `always` and `most_siblings` expectations. Watches update as the run advances, and only
//! after relevant events, so they don't need a second run.

use super::comparison::FieldComparison;
use super::{Expected, Finding, Observed};
use crate::limits::{JUDGED_OPERATIONS_MAX, WATCHED_OPERATIONS_MAX};
use crate::scenario::duration::write_us;
use crate::scenario::format::Amount;
use crate::sim::trace::{TraceEvent, TraceKind, place};
use crate::time::SimTime;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(in crate::scenario) enum Watched {
    /// Whether the expectation held after at least one event.
    Once(Expected),
    /// Whether the expectation held after every event.
    Always(Expected),
    /// The key's peak number of siblings.
    MostSiblings(Rc<str>),
}

/// The state of one expectation that is checked while the run plays.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    watched: Rc<Watched>,
    /// When the expectation's result became final, and a description of what was found then.
    decided: Option<(SimTime, String)>,
    /// The peak number of siblings and when it was first reached.
    most: (u64, SimTime),
    /// Whether the watch gave up because there were too many operations.
    is_over_limit: bool,
}

/// The state of every expectation that is checked while the run plays.
#[derive(Clone, Debug, Default)]
pub(in crate::scenario) struct Watches {
    list: Vec<Watch>,
    /// The number of trace events that the watches have processed.
    read: u32,
    /// The total work spent on expectations that are checked while the run plays. It counts each operation that was
    /// checked, or tried as the value of an `as` name. Checking gives up when this passes a limit.
    operations: u64,
}

impl Watches {
    pub fn new(watched: &[Rc<Watched>]) -> Self {
        let watch = |watched: &Rc<Watched>| Watch {
            watched: Rc::clone(watched),
            decided: None,
            most: (0, SimTime::ZERO),
            is_over_limit: false,
        };
        Self { list: watched.iter().map(watch).collect(), ..Self::default() }
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    pub(super) fn get(&self, at: usize) -> Option<&Watch> {
        self.list.get(at)
    }

    /// Updates the watches after an event.
    pub fn look(&mut self, run: Observed<'_>) {
        let run = Observed { is_moment: true, ..run };
        let events = run.history.trace();
        let matters = events[place(events, self.read)..].iter().any(can_change_what_is_held);
        self.read = run.world().trace_length();
        for watch in &mut self.list {
            watch.look(run, matters, &mut self.operations);
        }
    }
}

/// Returns true if the event can change client or replica state. Message events can't, because their effects
/// are traced separately.
fn can_change_what_is_held(event: &TraceEvent) -> bool {
    match &event.kind {
        TraceKind::Sent(_)
        | TraceKind::Delivered(_)
        | TraceKind::Lost(..)
        | TraceKind::Handled(..)
        | TraceKind::Fired(..)
        | TraceKind::Job(..)
        | TraceKind::Connects(_)
        | TraceKind::NoConnection(_) => false,
        TraceKind::Commanded(_)
        | TraceKind::Waited(_)
        | TraceKind::Invoked(..)
        | TraceKind::Noted(..)
        | TraceKind::Answered(..)
        | TraceKind::AsksAnother(..)
        | TraceKind::GaveUp(..) => true,
    }
}

impl Watch {
    fn look(&mut self, run: Observed<'_>, matters: bool, operations: &mut u64) {
        if self.decided.is_some() || self.is_over_limit {
            return;
        }
        let (form, decides) = match self.watched.as_ref() {
            Watched::MostSiblings(key) => {
                let siblings = if matters { run.live_versions(key) } else { 0 };
                if siblings > self.most.0 {
                    self.most = (siblings, run.at);
                }
                return;
            }
            Watched::Once(form) => (form, true),
            Watched::Always(form) => (form, false),
        };
        let is_judged = form.is_judged();
        if !matters && (is_judged || !form.is_timed()) {
            return;
        }
        if is_judged {
            let judged = run.ledger.iter().count();
            *operations += judged as u64;
            self.is_over_limit =
                judged > JUDGED_OPERATIONS_MAX || *operations > WATCHED_OPERATIONS_MAX;
            if self.is_over_limit {
                return;
            }
        }
        let (Finding { held, found, .. }, work) = form.finding(run);
        *operations += u64::from(work.tried.get());
        if held == decides {
            self.decided = Some((run.at, found));
        }
    }

    pub(super) fn verify(&self, run: Observed<'_>) -> Finding {
        if self.is_over_limit {
            let found = "too many operations to check after every event";
            return Finding::undecided(found.to_owned());
        }
        let when = |at: &SimTime| write_us(at.as_us());
        match (self.watched.as_ref(), &self.decided) {
            (Watched::Once(_), Some((at, found))) => {
                Finding::of(true, format!("at {}: {found}", when(at)))
            }
            (Watched::Always(_), Some((at, found))) => {
                Finding::failed(format!("not at {}: {found}", when(at)))
            }
            // Check again, because the result can change with time even without an event.
            (Watched::Once(form), None) => match form.verify(run) {
                now if now.held => now,
                now => Finding { found: format!("never so far; now {}", now.found), ..now },
            },
            (Watched::Always(form), None) => match form.verify(run) {
                now if now.held => {
                    Finding { found: format!("always so far; now {}", now.found), ..now }
                }
                now => Finding { found: format!("not at {}: {}", when(&run.at), now.found), ..now },
            },
            (Watched::MostSiblings(_), _) => Finding::of(true, String::new()),
        }
    }

    pub(super) fn verify_most(&self, at_most: Amount, comparison: &mut FieldComparison) {
        let (most, at) = self.most;
        comparison.amount("siblings", most, Some(at_most));
        comparison.part(true, format!("at {}", write_us(at.as_us())));
    }
}

impl Expected {
    /// Returns true if this expectation is slow to check on a run with many operations. That's the case if it runs checkers
    /// or binds names.
    fn is_judged(&self) -> bool {
        match self {
            Self::Verdict { .. } | Self::Session { .. } | Self::Resurrected { .. } => true,
            Self::All(all) if !all.meant.is_empty() => true,
            _ => self.parts().iter().any(|form| form.is_judged()),
        }
    }

    /// Returns true if the result can change just because time passes.
    fn is_timed(&self) -> bool {
        match self {
            Self::Node { .. } | Self::Plan { .. } | Self::Knows { .. } => true,
            _ => self.parts().iter().any(|form| form.is_timed()),
        }
    }

    fn parts(&self) -> &[Self] {
        match self {
            Self::All(all) => &all.forms,
            Self::Any(forms) => forms,
            Self::Not(form) => std::slice::from_ref(form),
            _ => &[],
        }
    }
}
