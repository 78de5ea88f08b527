//! Finds the commands that belong to one step. Storing carts is the only press that takes several.

use crate::sim::command::Command;
use crate::sim::fill;
use crate::sim::history::Logged;
use std::ops::RangeInclusive;

/// Returns the index range of the commands that make up the step that begins at index `first`. The last command in the
/// range represents the step.
pub(crate) fn step_from(commands: &[Logged], first: usize) -> RangeInclusive<usize> {
    let own = commands[first..].iter().take_while(|it| fill::is_own_cart(&it.command)).count();
    let is_fill =
        |it: &Logged| matches!(*it.command, Command::Fill(_)) && it.at == commands[first].at;
    first..=if commands.get(first + own).is_some_and(is_fill) { first + own } else { first }
}

/// Returns the index range of the commands of the step that ends at `last`.
pub(crate) fn commands_of_step(commands: &[Logged], last: usize) -> RangeInclusive<usize> {
    let earlier = (0..last).rev().take_while(|first| *step_from(commands, *first).end() == last);
    earlier.last().unwrap_or(last)..=last
}
