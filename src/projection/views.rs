//! The stage's views. Each is one module whose `draw` places the pieces, and adds its own shapes.

mod footer;
mod gossip;
mod history;
mod keys;
mod leader;
mod load;
mod notice;
mod places;
pub(super) mod quorum;
mod repair;
mod ring;
pub(super) mod sequence;
mod sheet;
mod transaction;
pub(super) mod versions;
mod visits;

use super::facts::{Facts, RingFacts};
use super::layout::Layout;
use super::live_versions::LiveVersions;
use super::picture::{Arranged, Picture};
use super::ring::has_ring;
use super::trace_index::TraceIndex;
use super::view::Selection;
use crate::depiction::{Chart, Extras, Omissions, StageView, ValueKind};
use crate::dynamo::ids::{Key, OpId};
use crate::sim::history::History;
use crate::sim::preview::TypicalLoads;
use crate::text::page::view_limits as words;
use crate::time::SimTime;
pub(super) use gossip::next_change;
pub(crate) use places::{nodes_at, place_buttons};
use ring::RingCache;
pub(super) use ring::{Backdrop, Geometry};
use std::rc::Rc;

/// One step of a run, as a view sees it.
#[derive(Clone, Copy)]
pub(super) struct ViewMoment<'a> {
    /// The trace index of the whole branch, so a view can reserve space for what comes after the cursor.
    pub index: &'a TraceIndex,
    pub history: &'a History,
    pub selection: &'a Selection,
    pub key: Key,
    pub live: &'a LiveVersions,
    /// The acknowledged writes to the shown key that have been lost.
    pub lost: &'a [OpId],
    /// The playhead's time. A view that depends on it must also report when its picture goes out of date, as
    /// [`next_change`] does.
    pub now: SimTime,
    pub extras: &'a Extras,
    /// What to leave out of the picture, according to both the selection and the lesson.
    pub omitted: Omissions,
}

impl ViewMoment<'_> {
    /// Returns one kind of value that describes all of the run's keys. It decides whether texts say "carts" or "keys".
    fn all_values(&self) -> ValueKind {
        ValueKind::of_all_keys(self.history).unwrap_or(self.extras.values)
    }
}

/// The last result of a function, and its input.
#[derive(Debug)]
struct Memo<K, V>(Option<(K, V)>);

impl<K, V> Default for Memo<K, V> {
    fn default() -> Self {
        Self(None)
    }
}

impl<K: PartialEq, V: Clone> Memo<K, V> {
    fn get(&mut self, key: K, make: impl FnOnce(&K) -> V) -> V {
        let known = self.0.take().filter(|(known, _)| *known == key);
        let value = known.map_or_else(|| make(&key), |(_, value)| value);
        self.0.insert((key, value)).1.clone()
    }
}

/// Data that the views reuse from one step of the run to the next. With shop traffic, every frame is a new step.
#[derive(Debug, Default)]
pub(super) struct ViewCache {
    ring: RingCache,
    load: load::LoadCache,
    typical_loads: TypicalLoads,
    history: history::HistoryCache,
    sequence: sequence::SequenceCache,
}

/// Draws the selected view on a blank stage.
pub(super) fn draw(
    moment: ViewMoment<'_>,
    facts: &Rc<Facts>,
    stage: &Layout,
    cache: &mut ViewCache,
) -> Rc<Picture> {
    let world = moment.history.world();
    let drawn = match moment.selection.view {
        StageView::Ring if world.cluster().data_centers.is_some() => {
            places::draw(moment, facts, stage)
        }
        StageView::Ring if has_ring(world) => {
            return cache.ring.draw(RingFacts::of(moment, facts), facts, stage);
        }
        StageView::Ring => leader::draw(moment, facts, stage),
        StageView::Sequence => return cache.sequence.draw(moment, facts, stage),
        StageView::Keys if !has_ring(world) => {
            Some(notice::draw(stage, words::LEADER_HAS_ALL_KEYS))
        }
        StageView::Keys => keys::draw(moment, stage, &mut cache.typical_loads),
        StageView::Repair if !has_ring(world) => {
            Some(notice::draw(stage, words::LEADER_HAS_NO_TREES))
        }
        StageView::Repair if facts.nodes.len() < 2 => {
            Some(notice::draw(stage, words::NOTHING_TO_COMPARE))
        }
        StageView::Repair => repair::draw(moment, stage),
        StageView::Quorum => match transaction::shown(moment) {
            Some(transactions) => transaction::draw(moment, facts, stage, &transactions),
            None => quorum::draw(moment, facts, stage),
        },
        StageView::Versions => versions::draw(moment, facts, stage),
        StageView::Gossip => gossip::draw(moment, facts, stage),
        StageView::History => Some(history::draw(moment, facts, stage, &mut cache.history)),
        StageView::Load => match moment.extras.focus.chart {
            None | Some(Chart::Load) => load::draw(moment, stage, &mut cache.load),
            Some(chart) => visits::draw(moment, stage, chart),
        },
    };
    let why_not =
        if moment.extras.purpose.is_export() { words::TOO_LARGE } else { words::TOO_NARROW };
    let lacks_room = drawn.is_none();
    let drawn = drawn.unwrap_or_else(|| notice::draw(stage, why_not));
    Rc::new(Picture { lacks_room, ..Picture::of(drawn, facts) })
}
