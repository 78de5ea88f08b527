//! The seconds that the shop's figures count. The strip, the headline and the ring's hub all count the same.

use super::marks::{Change, changes};
use crate::projection::load;
use crate::projection::view::Selection;
use crate::sim::command::Command;
use crate::sim::history::History;
use crate::sim::traffic::{Fate, Second, Shop, Totals};
use crate::sim::world::World;
use crate::text::page::shop as words;
use crate::time::SimTime;
use std::ops::Range;
use std::rc::Rc;

/// The figures cover at most this many recent seconds, so that they reflect slow changes too.
const COUNTED_SECONDS: u64 = 30;
/// The most seconds by which the figures may lag behind the playhead. They lag because they wait for shoppers who haven't
/// finished.
const LAG_SECONDS: u64 = 6;

pub(super) struct Period {
    /// The first whole second after the last change.
    pub since: u64,
    /// The seconds that show that change's effect. Empty right after it.
    pub counted: Range<u64>,
    /// The seconds of the figures. Right after a change, that's one second before it.
    pub shown: Range<u64>,
    /// Whether `counted` runs on across a random kill.
    pub spans_kills: bool,
}

impl Period {
    /// Finds the period at the end of `world`. The shop opened at `opened_at`, and has seen `changes`.
    pub fn of(
        world: &World,
        changes: &[Change<'_>],
        opened_at: SimTime,
        selection: &Selection,
    ) -> Self {
        let (shop, cluster) = (world.shop(), world.cluster());
        let all = shop.map_or(&[][..], Shop::seconds);
        let last = all.last().map_or(Second::number_at(world.now()), |last| last.number);
        let start = all.first().map_or(last, |first| first.number);
        // With stand-ins, a single kill changes too little to start the count anew.
        let ignores_kills = selection.has_random_kills
            && cluster.policy.uses_stand_ins()
            && cluster.view.members.len() > cluster.policy.quorum.n.into();
        let is_ignored = |it: &&Change<'_>| {
            ignores_kills && matches!(*it.command, Command::Kill(_) | Command::Restart(_))
        };
        let change = changes.iter().rfind(|it| !is_ignored(it));
        let changed_at = change.map_or(opened_at, |it| it.at.max(opened_at));
        let since = changed_at.as_us().div_ceil(Second::LENGTH.as_us());
        let is_closed = shop.is_some_and(|shop| !shop.is_open());
        let settled = settled_until(all, last);
        let end = settled.filter(|end| *end > since).unwrap_or(last);
        let counted = match is_closed {
            true => Second::number_at(opened_at)..last + 1,
            false => since.max(end.saturating_sub(counted_seconds(world))).max(start)..end,
        };
        let before = settled.unwrap_or(last).saturating_sub(1);
        let shown =
            if counted.is_empty() && !is_closed { before..before + 1 } else { counted.clone() };
        let mut kills = changes.iter().rev().take_while(is_ignored);
        let spans_kills = kills.any(|it| counted.contains(&Second::number_at(it.at)));
        Self { since, counted, shown, spans_kills }
    }
}

/// The share of visits that were saved in the period, for the ring's hub.
#[derive(Debug, PartialEq)]
pub(crate) struct SavedShare {
    pub seconds: Range<u64>,
    pub percent: String,
    /// Whether at most one visit in a hundred failed.
    pub is_nearly_all: bool,
}

impl SavedShare {
    /// Returns `None` if no visit of the period has ended.
    pub(crate) fn of(history: &History, selection: &Selection) -> Option<Self> {
        let (world, (changes, opened_at)) =
            (history.world(), changes(history, history.done().len()));
        let period = Period::of(world, &changes, opened_at, selection);
        let seconds = within(world.shop()?.seconds(), &period.shown);
        let totals = Totals {
            saved: seconds.iter().map(|it| it.totals.saved).sum(),
            not_saved: seconds.iter().map(|it| it.totals.not_saved).sum(),
            ..Totals::default()
        };
        let seconds = seconds.first()?.number..seconds.last()?.number + 1;
        (totals.saved + totals.not_saved > 0).then(|| Self {
            seconds,
            percent: words::figure(Fate::Saved, totals.saved, &totals),
            is_nearly_all: 99 * totals.not_saved <= totals.saved,
        })
    }
}

/// Returns how many seconds the figures cover. If nodes have limited capacity, the load bars cover the same period, so that
/// the load can explain the figures.
fn counted_seconds(world: &World) -> u64 {
    if world.cluster().has_capacity() { load::SECONDS } else { COUNTED_SECONDS }
}

/// Finds the latest second before `last` whose shoppers have all finished, and returns its end. Figures for later seconds
/// would look too good, because failing requests take the longest and aren't counted yet.
fn settled_until(all: &[Rc<Second>], last: u64) -> Option<u64> {
    let recent = within(all, &(last.saturating_sub(LAG_SECONDS)..last));
    let is_settled = |it: &&Rc<Second>| it.totals.saved + it.totals.not_saved == it.totals.visits;
    recent.iter().rfind(is_settled).map(|second| second.number + 1)
}

pub(super) fn within<'a>(seconds: &'a [Rc<Second>], numbers: &Range<u64>) -> &'a [Rc<Second>] {
    let place = |number: u64| seconds.partition_point(|second| second.number < number);
    &seconds[place(numbers.start.min(numbers.end))..place(numbers.end)]
}
