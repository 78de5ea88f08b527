//! The log lines that make the headline, and what **Why?** asks about each.

use super::TraceIndex;
use crate::depiction::CardTone;
use crate::dynamo::ids::{KeyId, NodeId, OpId};
use crate::dynamo::message::Outcome;
use crate::text::page::ring::Errand;
use std::ops::Range;
use std::rc::Rc;

/// What a log line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Request(OpId),
    Merge(OpId),
    LostWrite(OpId),
    LostUpdate(OpId),
    Siblings(NodeId, KeyId),
    /// A node got a write that it had missed.
    CatchUp(NodeId, KeyId),
    /// A node has come back or has a new role, and may lack a write.
    Standing(NodeId),
    /// A node gave up data.
    Loss(NodeId),
    /// `node` has writes that are missing on its leader, or on a follower of another leader.
    Divergence {
        node: NodeId,
        leader: NodeId,
    },
    /// The last change of members.
    Members,
    Suspicion {
        node: NodeId,
        peer: NodeId,
    },
}

/// A log line that stays in the page's headline while routine steps go by. It reports a request's result, a conflict, a
/// repair, a change of members or leader, or lost data.
#[derive(Clone, Debug)]
pub struct Pin {
    pub event: u32,
    /// The event number of the next command, which unpins the line.
    pub until: Option<u32>,
    pub subject: Subject,
    pub text: Rc<str>,
    /// The tone in which the headline shows the pinned line: `Idle` unless the line reports a problem.
    pub tone: CardTone,
}

#[derive(Debug, Default)]
pub struct Pins {
    all: Vec<Pin>,
    /// The result line of every request, including those that never became the headline.
    results: Vec<Pin>,
    /// The event number and subject of each log line. This includes the lines pinned to the headline, because the headline
    /// returns to one when background work interrupts a request.
    subjects: Vec<(u32, Subject)>,
    repairs: Vec<Repair>,
}

/// A change to a node's copy that was made by a repair mechanism, not by a client's write.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Repair {
    pub event: u32,
    pub key: KeyId,
    pub node: NodeId,
    pub errand: Errand,
}

impl Pins {
    /// Returns the line that is pinned to the headline after the first `happened` events, if any.
    pub fn standing(&self, happened: u32) -> Option<&Pin> {
        self.before(happened).last().filter(|one| one.until.is_none_or(|until| until >= happened))
    }

    pub fn before(&self, happened: u32) -> &[Pin] {
        &self.all[..self.all.partition_point(|one| one.event < happened)]
    }

    pub fn result_of(&self, op: OpId) -> Option<&Pin> {
        self.results.iter().rfind(|pin| pin.subject == Subject::Request(op))
    }

    pub fn subject_at(&self, event: u32) -> Option<Subject> {
        let end = self.subjects.partition_point(|(earlier, _)| *earlier <= event);
        let (last, subject) = *self.subjects[..end].last()?;
        (last == event).then_some(subject)
    }

    pub(crate) fn repairs_during(&self, events: Range<u32>) -> &[Repair] {
        let place = |event: u32| self.repairs.partition_point(|it| it.event < event);
        &self.repairs[place(events.start)..place(events.end)]
    }

    pub(crate) fn repair_at(&self, event: u32) -> Option<Errand> {
        self.repairs_during(event..event + 1).first().map(|it| it.errand)
    }

    pub(super) fn add_repair(&mut self, repair: Repair) {
        self.repairs.push(repair);
    }

    /// Pins a log line to the headline, unless the current line takes priority. Only a problem replaces a line about a
    /// problem. A merge's acknowledgment doesn't replace the line about that merge. As an exception, any request's result
    /// replaces a line about siblings that a repair brought together.
    fn add(&mut self, pin: Pin) {
        if matches!(pin.subject, Subject::Request(_)) {
            self.results.push(pin.clone());
        }
        let stays = |standing: &Pin| {
            if let (Subject::Siblings(..), Subject::Request(_)) = (standing.subject, pin.subject)
                && self.repair_at(standing.event).is_some()
            {
                return false;
            }
            let is_own_merge = matches!((standing.subject, pin.subject),
                (Subject::Merge(merge), Subject::Request(op)) if merge == op);
            pin.tone == CardTone::Idle && (standing.tone != CardTone::Idle || is_own_merge)
        };
        if !self.standing(u32::MAX).is_some_and(stays) {
            self.all.push(pin);
        }
    }

    pub(super) fn unpin(&mut self, event: u32) {
        if let Some(last) = self.all.last_mut() {
            last.until.get_or_insert(event);
        }
    }
}

impl TraceIndex {
    /// Pins the newest log line, so that it stays in the headline.
    pub(super) fn pin(&mut self, subject: Subject, tone: CardTone) {
        self.set_subject(subject);
        let Some(line) = self.lines.last() else { return };
        let (event, text) = (line.event, Rc::clone(&line.text));
        self.pins.add(Pin { event, until: None, subject, text, tone });
    }

    /// Pins an earlier log line's text to the headline again, starting at `event`.
    pub(super) fn pin_again(&mut self, event: u32, subject: Subject, text: Rc<str>) {
        self.pins.add(Pin { event, until: None, subject, text, tone: CardTone::Idle });
    }

    pub(super) fn pin_result(&mut self, op: OpId, outcome: Outcome) {
        let tone = match outcome {
            Outcome::Ok => CardTone::Idle,
            Outcome::Unknown | Outcome::Refused => CardTone::Warning,
            Outcome::Unavailable | Outcome::NotLeader => CardTone::Bad,
        };
        self.pin(Subject::Request(op), tone);
    }

    /// Pins a log line about a repair to the headline. Does nothing if the headline already shows a request's result.
    pub(super) fn pin_repair(&mut self, subject: Subject, tone: CardTone) {
        match self.pins.standing(u32::MAX).map(|pin| pin.subject) {
            Some(Subject::Request(_) | Subject::Merge(_)) => self.set_subject(subject),
            _ => self.pin(subject, tone),
        }
    }

    /// Records what the last log line is about, without pinning that line to the headline.
    pub(super) fn set_subject(&mut self, subject: Subject) {
        self.pins.subjects.extend(self.lines.last().map(|line| (line.event, subject)));
    }
}
