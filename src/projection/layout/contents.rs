//! Measures what the nodes' cards hold anywhere on the branch, so that they have room for it at every step.

use super::{LETTERS_LEAST, nodes, units};
use crate::checked::narrow;
use crate::dynamo::value::Value;
use crate::projection::chip::{CART_LINES_MAX, WRAPPED_PADDING};
use crate::projection::live_versions::items;
use crate::projection::node_card::Metrics;
use crate::projection::trace_index::TraceIndex;
use crate::projection::typeset::Font;
use crate::scene::CardForm;
use crate::sim::world::World;
use crate::text::log;
use std::rc::Rc;

/// How many of the newest versions are measured. An older one that needs more room counts what it hides.
const VERSIONS_MAX: usize = 12;
/// Siblings with more items get one row each, because comparing them takes quadratic time.
const COMPARED_MAX: usize = 16;

#[derive(Debug, Default, PartialEq)]
pub(crate) struct Contents {
    /// The values of each copy.
    copies: Vec<Vec<Value>>,
    longest_name: Rc<str>,
    has_leaders: bool,
}

impl Contents {
    pub(crate) fn of(index: &TraceIndex, edge: &World, key: &str) -> Self {
        let Some(key) = edge.names().find_key(key) else { return Self::default() };
        let versions = index.versions.get(&key.id).into_iter().flatten().rev().take(VERSIONS_MAX);
        let mut copies = index.merged_copies.get(&key.id).cloned().unwrap_or_default();
        for written in versions {
            let copy = vec![written.version.value.clone()];
            if !copies.contains(&copy) {
                copies.push(copy);
            }
        }
        let longest_name = edge.names().nodes.iter().max_by_key(|name| name.len());
        Self {
            copies,
            longest_name: longest_name.cloned().unwrap_or_default(),
            has_leaders: edge.cluster().policy.has_leaders(),
        }
    }

    pub(crate) fn most_siblings(&self) -> usize {
        self.copies.iter().map(Vec::len).max().unwrap_or(0)
    }

    /// Returns the height of a card of this width. Both are in tenths of a CSS pixel.
    pub(crate) fn card_height(&self, form: CardForm, width: i32, scale: f64) -> i32 {
        let Some(metrics) = Metrics::of(form, width, scale) else {
            return units(nodes::height(form), scale);
        };
        let font = Font { size: (12.0 * scale).max(LETTERS_LEAST), weight: 600 };
        let room = metrics.value_width(width, scale, &self.longest_name, self.has_leaders)
            - 2 * units(WRAPPED_PADDING, scale);
        let lines = |items: &[Rc<str>]| font.cart_lines(items, room, CART_LINES_MAX).len().max(1);
        let rows = self.copies.iter().map(|copy| match &copy[..] {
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
        let height =
            units(metrics.height, scale) + narrow::<i32>(more) * units(metrics.pitch, scale);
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
