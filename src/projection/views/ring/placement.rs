//! Gives each node its angle on the circle. Angles are in turns, clockwise from the top.

use super::frame::Frame;
use crate::checked::{narrow, truncate};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::{RingFacts, Tokens};
use crate::projection::layout::Layout;
use crate::projection::ring::turn;
use crate::sort::Sorted;
use std::f64::consts::TAU;

/// The most nodes for which every node is drawn as a full-size disc. With more nodes, only those that hold the key are.
pub(super) const FULL_DISCS_MAX: usize = 12;
/// The radius of the key's dot, in unscaled CSS pixels.
pub(super) const KEY_DOT: f64 = 5.0;
/// The least distance between two discs' middles, in radii. It leaves room for the key's dot.
const PITCH: f64 = 2.9;
/// The width of the gap with the dotted arc on a magnified ring, relative to the other gaps between nodes.
const REST_WIDTH: f64 = 1.6;
/// The key's position in the gap with the dotted arc, as a fraction of that gap.
const KEY_SHARE: f64 = 0.72;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PlacedNode {
    pub turn: f64,
    /// The disc's radius, in CSS pixels.
    pub radius: f64,
    /// The angle at which the node would be if nothing had pushed it aside.
    pub wanted: f64,
}

/// The free arc between two neighboring nodes' discs on the ring. `from` and `to` are angles in turns. `to` is greater than
/// `from`, and may exceed 1.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub nodes: [usize; 2],
    pub from: f64,
    pub to: f64,
}

#[derive(Debug)]
pub(super) struct Placement {
    /// Where each node is drawn, indexed by node ID.
    pub nodes: Vec<PlacedNode>,
    /// The gaps between neighboring discs, clockwise. The room that the key's dot takes isn't part of any gap.
    pub gaps: Vec<Gap>,
    pub key: f64,
    /// The angle at which the hash ring starts, with its smallest position.
    pub zero: f64,
    pub tokens: Tokens,
}

/// Returns the shortest rotation from one angle to another. It's negative if it's counterclockwise.
pub(super) fn shorter_way(from: f64, to: f64) -> f64 {
    to - from - (to - from).round()
}

pub(super) fn clockwise(from: f64, to: f64) -> f64 {
    (to - from).rem_euclid(1.0)
}

impl Placement {
    pub fn of(facts: &RingFacts, frame: &Frame, layout: &Layout) -> Self {
        let is_magnified = facts.tokens == Tokens::Magnified;
        let count = facts.names.len();
        let wanted = if is_magnified { turns_along_walk(facts) } else { wanted_turns(facts) };
        let circumference = TAU * layout.radius;
        // A large or magnified ring has no spare room, so all its nodes share it anew.
        let is_full = count > FULL_DISCS_MAX || is_magnified;
        let settled = if is_full { count } else { facts.founders.min(count) };
        let mut order: Vec<usize> = (0..settled).collect();
        order.order_by(|one, other| wanted[*one].total_cmp(&wanted[*other]));
        let widths = sector_widths(facts, settled, frame, circumference);
        let mut turns =
            spread(&Vec::from_iter(order.iter().map(|node| (wanted[*node], widths[*node]))));
        let zero =
            if frame.is_flat && count <= FULL_DISCS_MAX { off_the_poles(&turns) } else { 0.0 };
        for joiner in settled..count {
            let at = order.partition_point(|node| wanted[*node] <= wanted[joiner]);
            order.insert(at, joiner);
            turns.insert(at, wanted[joiner]);
            make_room(&mut turns, at, PITCH * frame.disc / circumference);
        }
        let widths = sector_widths(facts, count, frame, circumference);
        let mut nodes = vec![PlacedNode::default(); count];
        for (node, turn) in order.iter().zip(turns) {
            let is_dot = count > FULL_DISCS_MAX && !facts.holders.contains(&NodeId(narrow(*node)));
            let room = widths[*node] * circumference;
            let radius = if is_dot {
                (0.42 * room).min(0.75 * frame.disc)
            } else {
                (0.33 * room).min(frame.disc)
            };
            nodes[*node] = PlacedNode { turn: turn + zero, radius, wanted: wanted[*node] + zero };
        }
        let gap = |at: usize| {
            let pair = [order[at], order[(at + 1) % count]];
            let [before, after] = pair.map(|node| nodes[node]);
            let lap = if at + 1 == count { 1.0 } else { 0.0 };
            Gap {
                nodes: pair,
                from: before.turn + before.radius / circumference,
                to: after.turn + lap - after.radius / circumference,
            }
        };
        let mut gaps: Vec<Gap> = (0..count).map(gap).collect();
        let mut key = turn(facts.key.position);
        let margin = (KEY_DOT + 5.0) * layout.scale / circumference;
        if let Some(last) = gaps.last_mut().filter(|_| is_magnified) {
            key = last.take(last.from + KEY_SHARE * (last.to - last.from), margin) - 1.0;
        } else if facts.tokens == Tokens::OnBand || facts.key_name.is_empty() || count == 0 {
            key += zero;
        } else {
            // At a token's own position, the engine decides on which side the key is.
            let first =
                facts.ring.tokens().get(facts.ring.first_token(facts.key.position) as usize);
            let is_after = |node: &usize| {
                wanted[*node] > key
                    || wanted[*node] == key
                        && first.is_some_and(|it| usize::from(it.owner.0) == *node)
            };
            let next = order.iter().position(is_after).unwrap_or(count);
            let lap = if next == 0 { 1.0 } else { 0.0 };
            key = gaps[(next + count - 1) % count].take(key + zero + lap, margin);
        }
        Self { nodes, gaps, key, zero, tokens: facts.tokens }
    }

    pub fn has_band(&self) -> bool {
        self.tokens == Tokens::OnBand
    }
}

impl Gap {
    pub fn middle(&self) -> f64 {
        (self.from + self.to) / 2.0
    }

    /// Returns the angle in this gap that is nearest to `wanted` and at least `margin` from both ends. If the gap is too
    /// narrow for that, returns its middle.
    pub fn nearest(&self, wanted: f64, margin: f64) -> f64 {
        nearest_between(self.from, self.to, wanted, margin)
    }

    /// Returns an angle in this gap for the key's dot. The angle splits the gap in two, and the gap shrinks to the larger
    /// part.
    fn take(&mut self, wanted: f64, margin: f64) -> f64 {
        let taken = self.nearest(wanted, margin);
        if taken < self.middle() - 1e-6 {
            self.from = taken
        } else {
            self.to = taken
        }
        taken
    }
}

/// Returns each node's angle in turns. The nodes are spaced evenly, in the order in which a clockwise walk from the key
/// meets them.
fn turns_along_walk(facts: &RingFacts) -> Vec<f64> {
    let count = facts.names.len();
    let mut order = Vec::from_iter(0..count);
    order.order_by_key(|node| facts.home_ahead(*node));
    let mut turns = vec![0.0; count];
    for (rank, node) in order.into_iter().enumerate() {
        turns[node] = (rank as f64 + REST_WIDTH / 2.0) / (count as f64 - 1.0 + REST_WIDTH);
    }
    turns
}

/// Returns each node's preferred angle in turns, which is the angle of its token. If nodes aren't drawn at their tokens,
/// the initial nodes are spaced evenly, and a node that joins later takes the widest gap.
fn wanted_turns(facts: &RingFacts) -> Vec<f64> {
    let mut turns: Vec<f64> = Vec::new();
    for node in 0..facts.names.len() {
        turns.push(match facts.homes.get(node) {
            Some(Some(token)) => turn(*token),
            _ if node >= facts.founders => middle_of_widest_gap(turns.clone()),
            Some(None) => turns.last().copied().unwrap_or(0.0),
            None => node as f64 / facts.founders as f64,
        });
    }
    turns
}

fn middle_of_widest_gap(mut turns: Vec<f64>) -> f64 {
    turns.order_by(f64::total_cmp);
    turns.extend(turns.first().map(|first| first + 1.0));
    // Rounding lets the last of equal gaps win.
    let widest =
        turns.windows(2).max_by_key(|pair| truncate::<i32>(((pair[1] - pair[0]) * 1e5).round()));
    widest.map_or(0.0, |pair| ((pair[0] + pair[1]) / 2.0).rem_euclid(1.0))
}

/// Keeps the new disc at index `at` at least `pitch` away from its neighbors. The new disc moves first, and the neighbors
/// move only if it doesn't fit between them.
fn make_room(turns: &mut [f64], at: usize, pitch: f64) {
    let count = turns.len();
    let pitch = pitch.min(1.0 / count as f64);
    let lap = |step: usize| if at + step >= count { 1.0 } else { 0.0 };
    // Once around the circle, from the new disc back to itself.
    let mut row = Vec::from_iter((0..=count).map(|step| turns[(at + step) % count] + lap(step)));
    row[0] = nearest_between(row[count - 1] - 1.0, row[1], row[0], pitch);
    row[count] = row[0] + 1.0;
    for step in 1..count {
        row[step] = row[step].max(row[step - 1] + pitch);
    }
    for step in (0..count).rev() {
        row[step] = row[step].min(row[step + 1] - pitch);
        turns[(at + step) % count] = row[step] - lap(step);
    }
}

/// Returns the angle between `from` and `to` that is nearest to `wanted` and at least `margin` from both. If they're too
/// close for that, returns the angle midway between them.
fn nearest_between(from: f64, to: f64, wanted: f64, margin: f64) -> f64 {
    let (middle, play) = ((from + to) / 2.0, ((to - from) / 2.0 - margin).max(0.0));
    wanted.clamp(middle - play, middle + play)
}

/// Returns the share of the circle that each of the first `count` nodes gets.
fn sector_widths(facts: &RingFacts, count: usize, frame: &Frame, circumference: f64) -> Vec<f64> {
    let even = 1.0 / count as f64;
    if count <= FULL_DISCS_MAX {
        let is_tight = frame.is_flat || circumference < 42.0 * frame.disc;
        let for_carts = match is_tight {
            true if frame.is_wide && facts.tokens == Tokens::Magnified => 1.0 / (5.0 + REST_WIDTH),
            true => 1.0 / 6.0,
            false => 1.0 / 8.0,
        };
        return vec![even.min(for_carts); count];
    }
    let holders = facts.holders.len() as f64;
    let wide = (0.55 / holders.max(5.0)).max(even);
    let mut widths = vec![(1.0 - holders * wide) / (count as f64 - holders).max(1.0); count];
    for node in &facts.holders {
        widths[usize::from(node.0)] = wide;
    }
    widths
}

/// Pushes things apart on a circle, keeping their order, and returns their angles. Each of `things` is (wanted angle,
/// width), sorted by angle. The widths sum to at most 1, a full turn. The method is isotonic regression by pooling adjacent
/// violators.
pub(super) fn spread(things: &[(f64, f64)]) -> Vec<f64> {
    let mut packed = Vec::new();
    let mut total = 0.0;
    // Runs of things that touch, each with its mean shift from `packed` and its length.
    let mut pools: Vec<(f64, usize)> = Vec::new();
    for (wanted, width) in things {
        let place = total + width / 2.0;
        packed.push(place);
        total += width;
        let mut shift = wanted - place;
        let mut length = 1;
        while let Some((other, more)) = pools.pop_if(|(other, _)| *other > shift) {
            shift = (shift * length as f64 + other * more as f64) / (length + more) as f64;
            length += more;
        }
        pools.push((shift, length));
    }
    let (Some(first), Some(last)) = (pools.first(), pools.last()) else { return packed };
    // The last must also keep clear of the first.
    let middle = (first.0 + last.0) / 2.0;
    let play = (1.0 - total).max(0.0) / 2.0;
    let shifts = pools.iter().flat_map(|(shift, length)| std::iter::repeat_n(*shift, *length));
    shifts
        .zip(packed)
        .map(|(shift, place)| place + shift.clamp(middle - play, middle + play))
        .collect()
}

/// Returns the smallest rotation, in turns, that keeps the nodes' discs away from the ring's top and bottom, where no cart
/// fits beside a disc.
fn off_the_poles(turns: &[f64]) -> f64 {
    let closeness = |rotation: &f64| {
        let distances = turns.iter().map(|turn| shorter_way(0.0, 2.0 * (turn + rotation)).abs());
        -truncate::<i32>((distances.fold(0.25, f64::min) * 240.0).round())
    };
    let rotations = (0..=30).flat_map(|step| [step, -step]).map(|step| f64::from(step) / 120.0);
    rotations.min_by_key(closeness).unwrap_or(0.0)
}
