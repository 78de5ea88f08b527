//! The stage's views. Each is one module whose `draw` places the cards and adds its own shapes. Cards,
//! messages, links and partitions are then drawn the same way in every view.

mod gossip;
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

use super::layout::Layout;
use super::live_versions::LiveVersions;
use super::partition::Ground;
use super::ring::has_ring;
use super::trace_index::TraceIndex;
use super::view::Selection;
use crate::dynamo::ids::{Key, OpId};
use crate::scene::{ClientForm, Drawing, Headline, LoadExtras, StageView};
use crate::sim::history::History;
use crate::time::SimTime;
pub(super) use gossip::next_change;
pub(crate) use places::nodes_at;
pub(super) use ring::{RingCache, RingParts};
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
    pub extras: &'a LoadExtras,
}

/// A view's result.
#[derive(Clone, Debug)]
pub(super) struct Arranged {
    pub layout: Rc<Layout>,
    pub drawing: Rc<Drawing>,
    /// Empty unless the view shows a ring.
    pub ring: RingParts,
    pub ground: Ground,
    /// Replaces the run's headline.
    pub headline: Option<Headline>,
}

/// Draws the selected view. `around_ring` has the cards around a ring; a view moves them as it needs.
pub(super) fn draw(
    moment: Moment<'_>,
    around_ring: &Rc<Layout>,
    cache: &mut RingCache,
) -> Arranged {
    // Cards with buttons stand beside the picture.
    let foot =
        if around_ring.client_form == ClientForm::Controls { Ground::Cards } else { Ground::Foot };
    let ((layout, drawing), ground) = match moment.selection.view {
        StageView::Keys if has_ring(moment.history.world()) => {
            return keys::draw(moment, around_ring);
        }
        StageView::Repair if has_ring(moment.history.world()) => {
            return repair::draw(moment, around_ring)
                .unwrap_or_else(|| cache.draw(moment, around_ring));
        }
        StageView::Ring if moment.history.world().names().data_centers.is_some() => {
            return places::draw(moment, around_ring, cache);
        }
        StageView::Ring if has_ring(moment.history.world()) => {
            return cache.draw(moment, around_ring);
        }
        StageView::Ring | StageView::Keys | StageView::Repair => {
            (leader::draw(moment, around_ring), Ground::Stage)
        }
        // Tinted sides look like bands, so this view draws its own dividers.
        StageView::Quorum => match transaction::draw(moment, around_ring) {
            Some(picture) => (picture, foot),
            None => (quorum::draw(moment, around_ring), Ground::None),
        },
        StageView::Versions => (versions::draw(moment, around_ring), foot),
        StageView::Gossip => return gossip::draw(moment, around_ring),
        StageView::Load => return load::draw(moment, around_ring),
    };
    Arranged {
        ring: RingParts::none(&layout),
        layout: layout.into(),
        drawing: drawing.into(),
        ground,
        headline: None,
    }
}
