//! Moves a step past its neighbor. Each takes the steps about its messages along.

use super::{RecordedStep, StepId, Story};
use crate::dynamo::message::MessageRole;
use crate::sim::command::Command;
use std::ops::Range;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "`ui` uses it"))]
pub(crate) enum Direction {
    Earlier,
    Later,
}

impl RecordedStep {
    /// Returns true if the step's place in the list decides when it happens. Of the steps about a message, only a delivery
    /// has such a place. The others follow their message.
    pub fn is_movable(&self) -> bool {
        self.target().is_none() || matches!(*self.command, Command::Deliver(_))
    }

    /// Returns the request whose message the step acts on.
    fn owner(&self) -> Option<StepId> {
        let target = self.target()?;
        // A typed step names the request above it even if its message belongs to none, as with a hint or gossip.
        let is_of_request =
            matches!(target.name.kind.role(), MessageRole::Request | MessageRole::Reply);
        target.request.filter(|_| target.typed.is_none() || is_of_request)
    }
}

impl Story {
    /// Returns the step at index `at`, with the steps right below it that move along.
    pub fn group(&self, at: usize) -> Range<usize> {
        let head = &self.steps[at];
        let follows = |index: &usize| {
            let step = &self.steps[*index];
            let Some(target) = step.target() else { return false };
            let mut above = self.steps[at..*index].iter().filter_map(RecordedStep::target);
            !step.is_movable()
                || step
                    .owner()
                    .map_or_else(|| above.any(|it| it.is_same(target)), |it| it == head.id)
        };
        at..at + 1 + (at + 1..self.steps.len()).take_while(follows).count()
    }

    /// Returns the indexes of the two steps that change places if the one at `at` moves. Returns `None` if it can't move.
    pub fn swapped_by_move(&self, at: usize, direction: Direction) -> Option<[usize; 2]> {
        if !self.steps[at].is_movable() {
            return None;
        }
        let first = match direction {
            Direction::Earlier => self.steps[..at].iter().rposition(RecordedStep::is_movable)?,
            Direction::Later => at,
        };
        let second = self.group(first).end;
        // A delivery stays below its own request.
        let is_possible = second < self.steps.len() && (first == at || second == at);
        is_possible.then_some([first, second])
    }

    pub fn shift(&mut self, id: StepId, direction: Direction) -> Option<()> {
        let [first, second] = self.swapped_by_move(self.index_of(id)?, direction)?;
        let (swapped, passed) =
            ([first, second].map(|it| self.steps[it].id), first..self.group(second).end);
        // Where requests overlap, a message's step can stand below another request than its own.
        let strays = self.steps.iter().enumerate().filter_map(|(at, step)| {
            let owner = step.owner().filter(|_| !step.is_movable())?;
            (swapped.contains(&owner) || passed.contains(&at)).then_some((step.id, owner))
        });
        for (step, owner) in Vec::from_iter(strays) {
            self.put_below(step, owner);
        }
        let (first, second) = (self.index_of(swapped[0])?, self.index_of(swapped[1])?);
        let end = self.group(second).end;
        self.steps[first..end].rotate_left(second - first);
        Some(())
    }

    /// Puts the step `id` among the steps about messages right below `owner`, unless it's there.
    fn put_below(&mut self, id: StepId, owner: StepId) -> Option<()> {
        let (at, start) = (self.index_of(id)?, self.index_of(owner)? + 1);
        let end = start + self.steps[start..].iter().take_while(|it| !it.is_movable()).count();
        if at >= end {
            self.steps[end..=at].rotate_right(1);
        } else if at < start {
            self.steps[at..start].rotate_left(1);
        }
        Some(())
    }
}
