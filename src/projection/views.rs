//! The stage's views. Each is one module whose `draw` places the cards and adds its own shapes. Cards,
//! messages, links and partitions are then drawn the same way in every view but the ring.

mod gossip;
mod history;
mod keys;
mod leader;
mod load;
mod places;
mod quorum;
mod repair;
mod ring;
mod sketch;
mod transaction;
pub(super) mod versions;
mod visits;

use super::facts::{Facts, RingFacts};
use super::layout::Layout;
use super::live_versions::LiveVersions;
use super::partition::{Ground, Groups};
use super::ring::has_ring;
use super::trace_index::TraceIndex;
use super::view::Selection;
use crate::dynamo::ids::{Key, OpId};
use crate::scene::{Chart, Drawing, Extras, Headline, StageView};
use crate::sim::history::History;
use crate::time::SimTime;
pub(super) use gossip::next_change;
pub(crate) use places::nodes_at;
use ring::RingCache;
pub(super) use ring::{Geometry, RingPicture};
use std::rc::Rc;

/// One step of a run, as a view sees it.
#[derive(Clone, Copy)]
pub(super) struct Moment<'a> {
    /// Covers the whole branch, so a view can reserve space for what comes after the cursor.
    pub index: &'a TraceIndex,
    pub history: &'a History,
    pub selection: &'a Selection,
    pub key: Key,
    pub live: &'a LiveVersions,
    /// The key's lost writes.
    pub lost: &'a [OpId],
    /// The playhead. A view that reads it must say when its picture expires, as [`next_change`] does.
    pub now: SimTime,
    pub extras: &'a Extras,
}

/// A view's result.
#[derive(Clone, Debug)]
pub(super) struct Arranged {
    pub layout: Rc<Layout>,
    pub drawing: Rc<Drawing>,
    /// The ring draws its own nodes, clients and partition.
    pub ring: Option<Rc<RingPicture>>,
    pub ground: Ground,
    /// Replaces the run's headline.
    pub headline: Option<Headline>,
}

impl Arranged {
    pub fn geometry(&self) -> Option<&Geometry> {
        self.ring.as_ref().map(|ring| &ring.backdrop.geometry)
    }

    fn new(layout: Layout, drawing: Drawing, ground: Ground) -> Self {
        Self { ring: None, layout: layout.into(), drawing: drawing.into(), ground, headline: None }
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

/// The views that run under traffic, where every frame is a new step.
#[derive(Debug, Default)]
pub(super) struct ViewCache {
    ring: RingCache,
    load: load::LoadCache,
    history: history::HistoryCache,
}

/// Draws the selected view on a blank stage, or the ring if the view can't show this cluster.
pub(super) fn draw(
    moment: Moment<'_>,
    facts: &Rc<Facts>,
    groups: &Groups,
    stage: &Layout,
    cache: &mut ViewCache,
) -> Arranged {
    let world = moment.history.world();
    let mut ring = || cache.ring.draw(RingFacts::of(moment, facts, groups), facts, stage);
    let drawn = match moment.selection.view {
        StageView::Keys if has_ring(world) => keys::draw(moment, stage),
        StageView::Repair if has_ring(world) => repair::draw(moment, stage),
        StageView::Ring if world.names().data_centers.is_some() => {
            places::draw(moment, stage, &mut ring)
        }
        StageView::Ring if has_ring(world) => None,
        StageView::Ring | StageView::Keys | StageView::Repair => leader::draw(moment, stage),
        StageView::Quorum => {
            transaction::draw(moment, stage).or_else(|| quorum::draw(moment, stage))
        }
        StageView::Versions => versions::draw(moment, stage),
        StageView::Gossip => gossip::draw(moment, stage),
        StageView::History => Some(history::draw(moment, stage, &mut cache.history)),
        StageView::Load => match moment.extras.focus.chart {
            None | Some(Chart::Load) => load::draw(moment, stage, &mut cache.load),
            Some(chart) => visits::draw(moment, stage, chart),
        },
    };
    drawn.unwrap_or_else(ring)
}
