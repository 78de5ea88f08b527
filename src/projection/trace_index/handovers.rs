//! Logs who hands over which range, on a ring that shows numbers.

use super::pins::Subject;
use super::{EventContext, TraceIndex};
use crate::depiction::{CardTone, Importance};
use crate::dynamo::ring::ranges::Handover;
use crate::sim::world::World;
use crate::text::page::ranges::{self, Handed, Length};
use std::rc::Rc;

#[derive(Debug, Default)]
pub(super) struct Handovers {
    /// How many changes of members have been logged.
    logged: usize,
    /// The log line that announces the latest membership change. The page's headline shows it rather than lines about that
    /// change's progress.
    pub headline: Option<Rc<str>>,
}

impl TraceIndex {
    /// Logs the ranges that each membership change hands over. Covers the changes that have begun by this event and aren't
    /// logged yet.
    pub(super) fn log_handovers(&mut self, context: &EventContext<'_>, edge: &World) {
        while let Some(change) = edge.begun_changes().get(self.handovers.logged)
            && change.event <= context.event
            && let Some(given) = edge.positions().numbered_ring()
        {
            self.handovers = Handovers { logged: self.handovers.logged + 1, headline: None };
            let named = |Handover { range, from, to }: &Handover| {
                let range = given.numbers_of(*range)?;
                Some(Handed { range, from: context.node(*from), to: context.node(*to) })
            };
            let handed: Vec<_> = change.handovers.iter().filter_map(named).collect();
            if handed.is_empty() {
                continue;
            }
            let say = |length| ranges::handovers(&handed, given.boundary, length);
            let (full, brief) = (say(Length::Full), say(Length::Brief));
            if full != brief {
                self.push_line(context, Importance::Step, full);
            }
            self.handovers.headline = Some(brief.as_str().into());
            self.push_line(context, Importance::Outcome, brief);
            self.pin(Subject::Members, CardTone::Idle);
        }
    }
}
