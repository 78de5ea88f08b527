//! Splits the shop's visits into periods, each starting at a command that opens the shop or changes its settings.

use super::History;
use crate::sim::command::Command;
use crate::sim::traffic::{Second, Totals};
use std::ops::Range;

impl History {
    /// Lists the periods of background traffic up to the current moment, latest first. Each is (index of the command that
    /// started it, seconds that it covers).
    pub(crate) fn openings(&self) -> impl Iterator<Item = (usize, Range<u64>)> {
        let done = self.done().iter().enumerate().rev();
        let openings =
            done.filter(|(_, logged)| matches!(*logged.command, Command::Traffic(Some(_))));
        openings.scan(u64::MAX, |end, (at, logged)| {
            let start = Second::number_at(logged.at);
            Some((at, start..std::mem::replace(end, start)))
        })
    }

    /// Totals the visits that began in these seconds. A visit is one shopper's get, put and reload.
    pub(crate) fn visits_in(&self, seconds: Range<u64>) -> Totals {
        let all = self.world().shop().map_or(&[][..], |shop| shop.seconds());
        let place = |number| all.partition_point(|second| second.number < number);
        Totals::of(&all[place(seconds.start)..place(seconds.end)])
    }

    /// Totals the visits in one period of background traffic. `back` is 0 for the latest period, 1 for the one before, and
    /// so on.
    pub(crate) fn visits_of_opening(&self, back: usize) -> Totals {
        self.openings().nth(back).map(|(_, seconds)| self.visits_in(seconds)).unwrap_or_default()
    }
}
