//! Spaces the calls and replies along the time axis. Only their order is true, so that every label fits its bar.

use super::bars::Bar;
use crate::sort::Sorted;
use std::collections::BTreeMap;

/// A position on the time axis, as (time, flag). The flag is true only at the end of a request that took no time.
type Tick = (u64, bool);

/// The position of a request's bar, before the time axis is stretched. Lengths are in tenths of a pixel.
#[derive(Clone, Copy)]
pub(super) struct Stretch {
    pub start: i32,
    pub end: i32,
    /// The index of the bar's track (its row within the client's lane). A client with overlapping requests gets several
    /// tracks, so that their bars don't overlap.
    pub track: usize,
}

fn ticks(bar: &Bar) -> [Tick; 2] {
    [(bar.call, false), bar.end.map_or((u64::MAX, true), |end| (end, end == bar.call))]
}

/// Assigns the bars to tracks, so that a client's overlapping requests get separate ones. Returns each track's client,
/// in order, and each bar's track. The first `lanes` clients get a track even without a bar.
pub(super) fn tracks(bars: &[&Bar], lanes: usize) -> (Vec<usize>, Vec<usize>) {
    let mut turns = Vec::from_iter(0..bars.len());
    turns.order_by_key(|at| ticks(bars[*at]));
    let (mut tracks, mut of_bar) = (Vec::new(), vec![0; bars.len()]);
    for client in 0..bars.iter().map(|bar| bar.client + 1).fold(lanes, usize::max) {
        let mut busy: Vec<Tick> = Vec::from_iter((client < lanes).then_some((0, false)));
        for &at in turns.iter().filter(|at| bars[**at].client == client) {
            let [call, end] = ticks(bars[at]);
            let free = busy.iter().position(|until| *until <= call);
            of_bar[at] = tracks.len() + free.unwrap_or(busy.len());
            match free {
                Some(track) => busy[track] = end,
                None => busy.push(end),
            }
        }
        tracks.extend(busy.iter().map(|_| client));
    }
    (tracks, of_bar)
}

/// Places the bars along the time axis. Each is at least as long as its entry in `lengths`, and different times are at
/// least `gap` apart.
pub(super) fn stretches(
    bars: &[&Bar],
    tracks: Vec<usize>,
    lengths: &[i32],
    gap: i32,
) -> Vec<Stretch> {
    let mut places: BTreeMap<Tick, i32> = BTreeMap::new();
    bars.iter().flat_map(|bar| ticks(bar)).for_each(|tick| _ = places.insert(tick, 0));
    let mut place = -gap;
    for tick in Vec::from_iter(places.keys().copied()) {
        let ending = bars.iter().zip(lengths).filter(|(bar, _)| ticks(bar)[1] == tick);
        place =
            ending.map(|(bar, length)| places[&ticks(bar)[0]] + length).fold(place + gap, i32::max);
        places.insert(tick, place);
    }
    let stretch = |(bar, track): (&&Bar, usize)| {
        let [start, end] = ticks(bar).map(|tick| places[&tick]);
        Stretch { start, end, track }
    };
    bars.iter().zip(tracks).map(stretch).collect()
}
