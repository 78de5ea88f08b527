//! Measures what the nodes' cards hold anywhere on the branch, so that they have room for it at every step.

use super::{Layout, nodes};
use crate::checked::narrow;
use crate::dynamo::ids::{Key, NodeId};
use crate::dynamo::quorum::plan::Replica;
use crate::dynamo::value::Value;
use crate::projection::chip::{CART_LINES_MAX, WRAPPED_PADDING};
use crate::projection::live_versions::items;
use crate::projection::node_card::Metrics;
use crate::projection::trace_index::TraceIndex;
use crate::projection::typeset::Font;
use crate::projection::view::Selection;
use crate::scene::{CardForm, HeldValue, Withheld};
use crate::sim::history::History;
use crate::text::{log, page};
use std::rc::Rc;

/// How many of the newest versions are measured. An older one that needs more room counts what it hides.
const VERSIONS_MAX: usize = 12;
/// Siblings with more items get one row each, because comparing them takes quadratic time.
const COMPARED_MAX: usize = 16;
/// A card doesn't widen for an item wider than this, in tenths of an unscaled CSS pixel.
const ITEM_MAX: i32 = 1_000;

/// What a node's card has to show, at some step of the branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Need {
    Nothing,
    Status,
    /// Its place in the preference list.
    Replica,
    Value,
}

#[derive(Debug, Default, PartialEq)]
pub(crate) struct Contents {
    /// By node ID.
    pub needs: Vec<Need>,
    /// By client ID.
    pub is_idle: Vec<bool>,
    pub has_shoppers: bool,
    /// Whether any client's messages are drawn. Otherwise the shoppers' card is only a caption.
    pub has_senders: bool,
    widest_item: Rc<str>,
    /// The values of each copy.
    copies: Vec<Vec<Value>>,
    longest_name: Rc<str>,
    has_leaders: bool,
}

impl Contents {
    pub(crate) fn of(index: &TraceIndex, history: &History, selection: &Selection) -> Self {
        let edge = history.edge_world();
        let key = edge.names().key_or_unused(&selection.key);
        let versions = index.versions.get(&key.id).into_iter().flatten().rev().take(VERSIONS_MAX);
        let mut copies = index.merged_copies.get(&key.id).cloned().unwrap_or_default();
        for written in versions {
            let copy = vec![written.version.value.clone()];
            if !copies.contains(&copy) {
                copies.push(copy);
            }
        }
        let longest_name = edge.names().nodes.iter().max_by_key(|name| name.len());
        let listed = copies.iter().flatten().flat_map(|value| match value {
            Value::Tombstone => {
                vec![page::held(&HeldValue { tombstone: true, ..HeldValue::default() }).into()]
            }
            _ => items(value).into_iter().take(CART_LINES_MAX).collect(),
        });
        let width = |item: &Rc<str>| Font { size: 12.0, weight: 600 }.width(item);
        let widest_item =
            listed.filter(|it| width(it) <= ITEM_MAX).max_by_key(width).unwrap_or_default();
        let mut needs = needs(index, history, key);
        // The cards would give the replicas away.
        if selection.withheld == Some(Withheld::Replicas) {
            needs.fill(Need::Nothing);
        }
        Self {
            needs,
            is_idle: edge
                .clients()
                .iter()
                .map(|it| it.ended.is_none() && it.pending.is_empty())
                .collect(),
            has_shoppers: edge.shop().is_some(),
            has_senders: !edge.clients().is_empty() || history.watched().is_some(),
            widest_item,
            copies,
            longest_name: longest_name.cloned().unwrap_or_default(),
            has_leaders: edge.cluster().policy.has_leaders(),
        }
    }

    pub(crate) fn most_siblings(&self) -> usize {
        self.copies.iter().map(Vec::len).max().unwrap_or(0)
    }
}

fn needs(index: &TraceIndex, history: &History, key: Key) -> Vec<Need> {
    let (first, now, edge) = (history.beginning(), history.world(), history.edge_world());
    if edge.shop().is_some() {
        return vec![Need::Value; now.hosts().len()];
    }
    let least = if edge.names().has_many_keys() { Need::Status } else { Need::Nothing };
    let mut needs = vec![least; now.hosts().len()];
    let mut raise = |node: NodeId, need: Need| {
        needs.get_mut(usize::from(node.0)).into_iter().for_each(|it| *it = need.max(*it))
    };
    for world in [first, now, edge] {
        let cluster = world.cluster();
        cluster
            .view
            .ring
            .primaries(key, cluster.policy.quorum.n)
            .into_iter()
            .for_each(|node| raise(node, Need::Replica));
        for (at, host) in world.hosts().iter().enumerate() {
            let (node, store) = (host.node.id(), host.node.store());
            let stays =
                at < first.hosts().len() && cluster.view.members.binary_search(&node).is_ok();
            if store.get(key.id, Replica::own(node)).is_some()
                || store.hinted().any(|it| it.1 == key.id)
            {
                raise(node, Need::Value);
            } else if !stays
                || host.node.skew_us() != 0
                || index.outages.get(at).is_some_and(|it| !it.is_empty())
            {
                raise(node, Need::Status);
            }
        }
    }
    for request in index.ledger.iter().rev().take(VERSIONS_MAX) {
        request.coordinator.into_iter().for_each(|node| raise(node, Need::Status));
        let answered = request.answered.iter().filter(|_| request.key == key.id);
        answered.for_each(|replica| raise(replica.holder, Need::Value));
    }
    needs
}

/// Results are in tenths of a CSS pixel.
impl Layout {
    /// Returns the size of a card that is at least `width` unscaled CSS pixels wide, and cuts no item.
    pub(crate) fn card_size(&self, form: CardForm, width: f64) -> (i32, i32) {
        let width = self.units(width);
        let width =
            width + Metrics::of(form, width, self.scale).map_or(0, |it| self.lacking(&it, width));
        (width, self.card_height(form, width))
    }

    fn lacking(&self, metrics: &Metrics, card: i32) -> i32 {
        (self.font(12.0, 600).width(&self.contents.widest_item) - self.value_width(metrics, card))
            .max(0)
    }

    /// A small card puts its values below its name, rather than cut one.
    pub(crate) fn metrics(&self, form: CardForm, width: i32) -> Option<Metrics> {
        let metrics = Metrics::of(form, width, self.scale)?;
        Some(if form == CardForm::Small && self.lacking(&metrics, width) > 0 {
            Metrics::UPRIGHT
        } else {
            metrics
        })
    }

    /// Returns the size of a node that shows only its name: a disc, unless the names are long.
    pub(crate) fn name_size(&self) -> (i32, i32) {
        let name = self.font(12.0, 700).width(&self.contents.longest_name);
        let disc = self.units(nodes::height(CardForm::Dot));
        (if name <= disc * 4 / 5 { disc } else { (2 * name + disc / 2).min(3 * disc) }, disc)
    }

    fn value_width(&self, metrics: &Metrics, card: i32) -> i32 {
        let Contents { longest_name, has_leaders, .. } = &*self.contents;
        metrics.value_width(card, self.scale, longest_name, *has_leaders)
            - 2 * self.units(WRAPPED_PADDING)
    }

    /// Returns the height at which a card of this width holds its values.
    pub(crate) fn card_height(&self, form: CardForm, width: i32) -> i32 {
        let Some(metrics) = self.metrics(form, width) else {
            return self.units(nodes::height(form));
        };
        let (font, room) = (self.font(12.0, 600), self.value_width(&metrics, width));
        let lines = |items: &[Rc<str>]| font.cart_lines(items, room, CART_LINES_MAX).len().max(1);
        let rows = self.contents.copies.iter().map(|copy| match &copy[..] {
            [Value::Row(cells)] => cells.len().min(2),
            [only] => lines(&items(only)),
            [one, other] => match lines(&items(one)) + lines(&items(other)) {
                whole @ ..=CART_LINES_MAX => whole,
                _ if items(one).len() > COMPARED_MAX => 2,
                _ => lines(&difference(one, other)) + lines(&difference(other, one)),
            },
            _ => 2,
        });
        let more = rows.max().unwrap_or(0).saturating_sub(metrics.rows);
        let height = self.units(metrics.height) + narrow::<i32>(more) * self.units(metrics.pitch);
        // A square would be drawn as a disc.
        height + i32::from(height == width)
    }
}

/// Returns what a card lists for one of two siblings.
fn difference(one: &Value, other: &Value) -> Vec<Rc<str>> {
    let (own, others) = (items(one), items(other));
    let added = own.chunks(1).filter(|item| !others.contains(&item[0]));
    let added: Vec<Rc<str>> = added.map(|item| log::change(item, &[]).into()).collect();
    if added.is_empty() || added.len() == own.len() { own } else { added }
}
