//! Holds playback where a learner should look or act: at a step's deciding message, and at a puzzle's replies.

use super::state::open::{OpenLesson, Part, ScriptState};
use crate::app::Model;
use crate::dynamo::message::Message;
use crate::sim::trace::{TraceKind, place};

impl OpenLesson {
    /// Returns true while the learner's own moves are on the stage, and haven't solved the puzzle.
    fn is_being_solved(&self) -> bool {
        let is_open =
            self.board.as_ref().is_some_and(|board| !board.is_solved() && board.test.is_none());
        is_open && self.review.is_none() && matches!(self.script_state, ScriptState::Ready)
    }
}

impl Model {
    /// Finds the deciding message of the script that is about to play. After a learner's own move, the stop's
    /// sentence could be false.
    pub(super) fn plan_hold(&mut self) {
        let Some(open) = self.lessons.current.open.as_deref_mut() else { return };
        if let Part::Step(step) = open.part()
            && let (Some(stop), Some(script)) = (&step.stop, step.script())
            && open.detour.is_none()
        {
            let start = open.lesson.moment(&self.history, self.time, &open.operations);
            open.hold.deciding = stop.find(&open.lesson, script, &start);
        }
    }

    /// Pauses a puzzle if a client has got its reply since `first_event`, and copies are still in flight. If the
    /// solution needs a move in mid-flight, pauses whenever messages have arrived and others are on their way.
    pub(in crate::app) fn hold_at_reply(&mut self, first_event: u32) {
        let Some(open) = self.shown_lesson().filter(|it| it.pad.is_some() && it.is_being_solved())
        else {
            return;
        };
        if !self.is_learners_turn() || !self.history.is_at_edge() {
            return;
        }
        let (trace, world) = (self.history.trace(), self.history.world());
        let mut flying =
            world.flights().filter(|it| self.shows(it) && world.loss_ahead(it).is_none());
        let holds = if matches!(open.part(), Part::Puzzle(puzzle) if puzzle.solution.has_timed_move())
        {
            let mut latest = trace.iter().rev().take_while(|event| event.at == world.now());
            self.history.next_at() != Some(world.now())
                && latest
                    .any(|event| matches!(&event.kind, TraceKind::Delivered(it) if self.shows(it)))
                && flying.next().is_some()
        } else {
            let has_reply = trace[place(trace, first_event)..].iter().any(|event| {
                let TraceKind::Delivered(flight) = &event.kind else { return false };
                matches!(flight.envelope.message, Message::Reply(_))
            });
            has_reply && flying.any(|it| matches!(it.envelope.message, Message::ReplicaPut { .. }))
        };
        drop(flying);
        if holds {
            self.playback.hold();
        }
    }

    pub(super) fn follow_hold(&mut self) {
        let is_paused = self.playback.is_paused();
        let is_midway = self.moves_made() > 0 && !self.is_quiet();
        let Some(open) = self.lessons.current.open.as_deref_mut() else { return };
        let is_at_message = open.hold.deciding.is_some_and(|it| it.at == self.time)
            && matches!(open.script_state, ScriptState::Plays(..));
        let is_on = is_paused
            && (is_at_message || is_midway && open.pad.is_some() && open.is_being_solved());
        if open.hold.is_on != is_on {
            open.hold.is_on = is_on;
            self.lesson_changed();
        }
    }
}
