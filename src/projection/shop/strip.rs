//! Builds the strip and the headline from the shop's totals. Only the newest seconds change between frames, so
//! the rest are reused.

use super::headline::HeadlineFacts;
use super::marks::{changes, last_leavers, marks};
use super::period::{Period, within};
use crate::checked::saturate;
use crate::depiction::{Figure, Figures, Headline, SecondBar, StageView, Strip};
use crate::projection::view::Selection;
use crate::sim::history::History;
use crate::sim::traffic::{Fate, Percentiles, Second, Shop, Totals};
use crate::text::page::shop as words;
use crate::time::SimDuration;
use std::rc::Rc;

/// The minimum stage width at which the shop's traffic chart shows a whole minute, in tenths of a CSS pixel. A narrower
/// stage shows half a minute.
const WIDE: i32 = 6_000;
/// The minimum height of a non-empty segment of a bar, in thousandths of the lane's height.
const VISIBLE: u32 = 45;

/// The maximum values on the two axes of the shop's traffic chart: a number of shoppers' visits, and a latency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Scale {
    visits: u32,
    latency: SimDuration,
}

#[derive(Debug)]
struct Measured {
    second: Rc<Second>,
    puts: Option<Percentiles>,
    bar: Option<(Scale, Rc<SecondBar>)>,
}

/// The cache key for the figures and the headline of the shop's traffic chart. It holds everything that they depend on.
#[derive(Debug, PartialEq)]
struct SummaryKey {
    seconds: Vec<Rc<Second>>,
    second: u64,
    commands: usize,
    flags: [bool; 5],
}

#[derive(Debug, Default)]
pub(in crate::projection) struct StripCache {
    measured: Vec<Measured>,
    summary: Option<(SummaryKey, Rc<Figures>, Option<Headline>)>,
}

/// Finds the worst outcome that any shopper had in `bars`. Returns the latest second in which it occurred, and the outcome.
fn worst_second(bars: &[Rc<SecondBar>]) -> Option<(u64, Fate)> {
    let worst = bars.iter().filter_map(|bar| Some((bar.worst?, bar.second))).max();
    worst.map(|(fate, second)| (second, fate))
}

impl StripCache {
    /// Returns the shop's traffic chart. Once the shop has opened, also returns the headline about its traffic.
    pub fn draw(&mut self, history: &History, selection: &Selection) -> (Strip, Option<Headline>) {
        // While one visit is watched, the strip stays whole, so that the user can pick another.
        let is_watching = history.watched().is_some();
        let world = if is_watching { history.edge_world() } else { history.world() };
        let commands = if is_watching { history.commands().len() } else { history.done().len() };
        let (shop, (changes, opened_at)) = (world.shop(), changes(history, commands));
        let all = shop.map_or(&[][..], Shop::seconds);
        let slots = slots(history, selection);
        let last = all.last().map_or(Second::number_at(world.now()), |last| last.number);
        let (start, now) = (all.first().map_or(last, |first| first.number), history.world().now());
        let watched = is_watching.then(|| Second::number_at(now));
        let first = (last + 1).saturating_sub(slots).min(watched.unwrap_or(u64::MAX)).max(start);
        let (bars, scale) = self.bars(within(all, &(first..first + slots)));

        let Period { since, counted, shown, spans_kills } =
            Period::of(world, &changes, opened_at, selection);
        let shown = watched.map_or(shown, |second| second..second + 1);
        let is_closed = shop.is_some_and(|shop| !shop.is_open());
        let key = SummaryKey {
            seconds: within(all, &shown).to_vec(),
            second: last,
            commands,
            flags: [
                is_closed,
                spans_kills,
                selection.hides_verdict,
                selection.offers_settings,
                selection.view == StageView::Load,
            ],
        };
        let summary =
            self.summary.take().filter(|(known, ..)| *known == key).unwrap_or_else(|| {
                let totals = Totals::of(&key.seconds);
                let headline = shop.map(|shop| {
                    HeadlineFacts {
                        history,
                        shop,
                        change: changes.last().filter(|it| !it.keeps_quorum).map(|it| &*it.command),
                        leavers: last_leavers(&changes),
                        totals: Some(&totals)
                            .filter(|_| !counted.is_empty() && !selection.hides_verdict),
                        seconds: (counted.start, counted.end),
                        spans_kills,
                        invites: selection.offers_settings,
                        shows_load: selection.view == StageView::Load,
                    }
                    .headline()
                });
                let figures = Rc::new(figures(&totals, &key.seconds));
                (key, figures, headline)
            });
        let (_, figures, headline) = self.summary.insert(summary);
        let strip = Strip {
            slots,
            first,
            worst: worst_second(&bars),
            bars,
            marks: marks(&changes, first..first + slots, selection),
            figures: (!selection.hides_verdict).then(|| Rc::clone(figures)),
            slowest: words::scale(scale.latency).into(),
            watched,
            is_news: is_closed || last == since + 2,
        };
        (strip, headline.clone())
    }

    fn bars(&mut self, seconds: &[Rc<Second>]) -> (Vec<Rc<SecondBar>>, Scale) {
        let mut known = std::mem::take(&mut self.measured).into_iter().peekable();
        for second in seconds {
            while known.next_if(|it| it.second.number < second.number).is_some() {}
            self.measured.push(known.next_if(|it| Rc::ptr_eq(&it.second, second)).unwrap_or_else(
                || Measured {
                    second: Rc::clone(second),
                    puts: second.totals.put_latency(),
                    bar: None,
                },
            ));
        }
        let slowest = self.measured.iter().filter_map(|it| Some(it.puts?.p99)).max();
        let scale = Scale {
            visits: seconds.iter().map(|second| second.totals.visits).max().unwrap_or(0).max(1),
            latency: round_up(slowest.unwrap_or_default()),
        };
        let bars = self.measured.iter_mut().map(|it| {
            it.bar.take_if(|(made_for, _)| *made_for != scale);
            Rc::clone(
                &it.bar.get_or_insert_with(|| (scale, Rc::new(bar(&it.second, it.puts, scale)))).1,
            )
        });
        (bars.collect(), scale)
    }
}

/// Returns how many seconds the traffic chart shows. A short run gets wide bars, so that a lecture scene or a lesson fills
/// the chart.
fn slots(history: &History, selection: &Selection) -> u64 {
    let all = history.edge_world().shop().map_or(&[][..], Shop::seconds);
    let span = all.first().zip(all.last()).map_or(0, |(first, last)| last.number - first.number);
    match span {
        ..20 => 20,
        _ if selection.stage.width >= WIDE => 60,
        _ => 30,
    }
}

/// Rounds a latency up to the next of 10, 20, 50, 100 ms and so on.
fn round_up(latency: SimDuration) -> SimDuration {
    let steps = (1..12).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    steps.map(SimDuration::from_ms).find(|step| *step >= latency).unwrap_or(latency)
}

fn bar(second: &Second, puts: Option<Percentiles>, scale: Scale) -> SecondBar {
    let Totals { visits, saved, not_saved, stale, lost, .. } = second.totals;
    let height = |count: u32| count * 1_000 / scale.visits;
    let visible = |count: u32| {
        if count == 0 { 0 } else { VISIBLE + height(count) * (1_000 - VISIBLE) / 1_000 }
    };
    // A visit can be both stale and lost.
    let [stale, lost, failed] = [stale.min(saved - lost), lost, not_saved].map(visible);
    let waiting = height(visits - saved - not_saved);
    let fine = height(visits).saturating_sub(stale + lost + failed + waiting);
    let length = |it: SimDuration| saturate::<u32>(it.as_us() * 1_000 / scale.latency.as_us());
    SecondBar {
        second: second.number,
        parts: [if saved > 0 { fine } else { 0 }, stale, lost, waiting, failed],
        latency: puts.map_or([0; 2], |it| [it.typical, it.p99].map(length)),
        worst: second.worst(),
        text: words::second(second.number, &second.totals, puts).into(),
    }
}

fn figures(totals: &Totals, seconds: &[Rc<Second>]) -> Figures {
    let figure =
        |(fate, count)| Figure { fate, count, text: words::figure(fate, count, totals).into() };
    let counts = [
        (Fate::Saved, totals.saved),
        (Fate::NotSaved, totals.not_saved),
        (Fate::Stale, totals.stale),
        (Fate::Lost, totals.lost),
    ];
    let latency = totals.put_latency().map(|it| [it.typical, it.p99].map(words::latency));
    let period =
        seconds.first().zip(seconds.last()).map(|(first, last)| first.number..last.number + 1);
    Figures {
        counts: counts.map(figure),
        latency: latency.unwrap_or([words::NOTHING_YET; 2].map(String::from)).map(Rc::from),
        counted: period.map(|it| words::counted(totals, &it)).unwrap_or_default().into(),
    }
}
