//! Finds when a fork issues its next command.

use super::{Fork, Move};
use crate::check::why::evidence::{Evidence, Scripted};
use crate::check::why::onset::Onset;
use crate::sim::story::{REPLY_WAIT, Settling, pending};
use crate::time::{SimDuration, SimTime};

/// Where a fork stands in time, compared with its run.
#[derive(Debug)]
pub(super) struct Pace {
    pub settling: Settling,
    /// When the previous command came in the run, and when in the fork. Commands about one message don't count.
    previous: [SimTime; 2],
    /// How far the fork has waited, which can be later than its last event.
    now: SimTime,
    /// When the next command is due, once what it waits for has happened.
    pub due: Option<SimTime>,
}

impl Pace {
    /// Returns the pace of a fork that shares the commands in `shared` and its first `events` events with the run.
    pub fn after(shared: &[Scripted], next: Option<&Scripted>, events: u32) -> Self {
        let previous =
            shared.iter().rfind(|it| it.flight.is_none()).map_or(SimTime::ZERO, |it| it.at);
        let mut settling = Settling::default();
        for scripted in shared {
            settling.note(scripted.at, &scripted.command);
        }
        // Nothing has changed yet if the fork begins with this command.
        let due = next.filter(|it| it.event == events).map(|it| it.at);
        Self { settling, previous: [previous; 2], now: previous, due }
    }

    pub fn rest_until(&mut self, time: SimTime) {
        self.now = time;
    }

    /// Notes that the fork has issued `scripted` at the time `at`.
    pub fn pass(&mut self, scripted: &Scripted, at: SimTime) {
        if scripted.flight.is_none() {
            self.previous = [scripted.at, at];
        }
        (self.now, self.due) = (at, None);
    }

    /// Returns how much later the previous command came in the fork than in the run.
    pub fn delay(&self) -> SimDuration {
        self.previous[1].since(self.previous[0])
    }
}

impl Fork {
    /// Returns the next move toward what `next` waits for. The last one sets its time.
    pub(super) fn move_toward_onset(&self, next: &Scripted) -> Move<'static> {
        let (Pace { settling, previous, .. }, world) = (&self.pace, &self.world);
        let now = self.pace.now.max(world.now());
        match &next.onset {
            Onset::OnTime => Move::Schedule(next.at + self.pace.delay()),
            Onset::Meanwhile => Move::Schedule(previous[1] + next.at.since(previous[0])),
            Onset::Quiet(_)
                if world.next_event_at().is_some_and(|it| settling.has_work_until(world, it)) =>
            {
                Move::Step
            }
            Onset::Quiet(gap) => match settling.next_look(world, now) {
                Some(look) => self.step_by(look).unwrap_or(Move::Rest(look)),
                None => Move::Schedule(now + *gap),
            },
            Onset::Replies { overlaps, gap } => {
                let may_overlap = |own| overlaps.iter().any(|it| self.ops.get(it) == Some(&own));
                let limit = if pending(world).all(may_overlap) {
                    world.wait_end()
                } else {
                    // A held message may have made the run itself wait longer.
                    Some(previous[1] + REPLY_WAIT.max(next.at.since(previous[0])))
                };
                limit.and_then(|it| self.step_by(it)).unwrap_or(Move::Schedule(now + *gap))
            }
        }
    }

    /// Returns true if a message that the next commands act on is about to arrive. It can be faster than in the run.
    pub(super) fn is_about_to_miss_message(&self, run: &Evidence) -> bool {
        let mut messages = run.script[self.next..].iter().map_while(|it| it.flight.as_ref());
        let next = self.world.next_event_at().filter(|_| !self.world.is_manual());
        // While the fork keeps the run's times, an earlier message on the same route is another one.
        let has_shifted = self.pace.previous[0] != self.pace.previous[1];
        next.is_some()
            && messages.any(|it| {
                (has_shifted || it.id < self.world.next_flight())
                    && self.counterpart(it).is_some_and(|own| own.ends_at == next)
            })
    }
}
