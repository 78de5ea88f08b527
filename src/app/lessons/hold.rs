//! Holds playback where a learner should look or act: at a step's deciding message, and at a puzzle's replies.

use super::state::open::{OpenLesson, Part, ScriptState};
use crate::app::time_travel::motion::Motion;
use crate::dynamo::message::{Message, Purpose};
use crate::sim::history::History;
use crate::sim::trace::{TraceKind, place};
use crate::time::SimTime;

impl OpenLesson {
    /// Returns true while the page shows the learner's own moves, and they haven't solved the puzzle yet.
    pub(super) fn is_being_solved(&self) -> bool {
        let is_open =
            self.phase.board().is_some_and(|board| !board.is_solved() && board.test.is_none());
        is_open && self.phase.review().is_none() && matches!(self.script_state, ScriptState::Ready)
    }

    /// Finds the message at which the lesson step's script should pause. Skips this if the learner has made an off-script
    /// move, because the step's text about that message may no longer be true.
    pub(super) fn plan_hold(&mut self, history: &History, time: SimTime) {
        if let Part::Step(step) = self.part()
            && let (Some(stop), Some(script)) = (&step.stop, step.script())
            && self.detour.is_none()
        {
            let start = self.lesson.moment(history, time, &self.operations);
            self.hold.deciding = stop.find(&self.lesson, script, &start);
        }
    }

    /// Updates whether playback is waiting for the learner to press a button. Returns true if it has just begun or stopped
    /// waiting.
    pub(super) fn follow_hold(&mut self, time: SimTime, is_paused: bool, is_midway: bool) -> bool {
        let is_at_message = self.hold.deciding.is_some_and(|it| it.at == time)
            && matches!(self.script_state, ScriptState::Plays(..));
        let is_on = is_paused
            && (is_at_message || is_midway && self.pad.is_some() && self.is_being_solved());
        std::mem::replace(&mut self.hold.is_on, is_on) != is_on
    }
}

/// Returns true if the message sends a write to a replica. A read repair doesn't count: the learner sent a get in order to
/// cause it, and should see it arrive.
fn is_copy(message: &Message) -> bool {
    matches!(message, Message::ReplicaPut { purpose, .. } if *purpose != Purpose::Repair)
}

/// Returns true if a puzzle's playback should pause. Usually it pauses when a client has had a reply since `first_event`
/// and copies are still in flight. If the solution needs a precisely timed move, it pauses whenever some messages have just
/// arrived and others are still in flight.
pub(super) fn is_due(motion: &Motion<'_>, first_event: u32) -> bool {
    let Some(open) = motion.mode.lesson().filter(|it| it.pad.is_some() && it.is_being_solved())
    else {
        return false;
    };
    if !motion.mode.is_learners_turn(motion.document.history())
        || !motion.document.history().is_at_edge()
    {
        return false;
    }
    let (trace, world) = (motion.document.history().trace(), motion.document.history().world());
    let mut flying =
        world.flights().filter(|it| motion.shows(it) && world.loss_ahead(it).is_none());
    if matches!(open.part(), Part::Puzzle(puzzle) if puzzle.solution.has_timed_move()) {
        let mut latest = trace.iter().rev().take_while(|event| event.at == world.now());
        motion.document.history().next_at() != Some(world.now())
            && latest
                .any(|event| matches!(&event.kind, TraceKind::Delivered(it) if motion.shows(it)))
            && flying.next().is_some()
    } else {
        let has_reply = trace[place(trace, first_event)..].iter().any(|event| {
            let TraceKind::Delivered(flight) = &event.kind else { return false };
            matches!(flight.envelope.message, Message::Reply(_))
        });
        has_reply && flying.any(|it| is_copy(&it.envelope.message))
    }
}
