//! Draws the lanes, and on them what each node holds.

use super::labels::{LARGE, ROWS_MAX};
use super::lanes::BAND;
use super::painter::Painter;
use super::window::overlaps;
use crate::depiction::{End, Hue, NodeState, Role, SequenceBand};
use crate::dynamo::ids::NodeId;
use crate::projection::facts::key_trace::{Custody, Held, Holding};
use crate::projection::views::sheet::{Slot, Style};
use crate::text::log;

const CORNER: f64 = 5.0;

impl Painter<'_> {
    pub fn draw_bands(&mut self) -> Vec<SequenceBand> {
        for lane in &self.lanes.all {
            let membership = match lane.owner {
                End::Node(node) => self.context.key_trace.memberships.get(&NodeId(node)),
                End::Client(_) => None,
            };
            let (left, right) = match membership {
                Some(span) if span.start >= self.window.columns.end => continue,
                Some(span) if span.start == 0 => (self.window.left, self.window.clipped(*span).1),
                Some(span) => self.window.clipped(*span),
                None => (self.window.left, self.window.right),
            };
            if left < right {
                let ends = [left, right].map(|x| (x, lane.middle));
                self.ground.line(&ends, Role::FaintLine, Hue::Neutral);
            }
        }
        let (holdings, visible) = (&self.context.key_trace.holdings, self.visible.clone());
        holdings
            .iter()
            .filter(|it| overlaps(it.span, &visible))
            .filter_map(|it| self.band(it))
            .collect()
    }

    fn band(&mut self, holding: &Holding) -> Option<SequenceBand> {
        let lane = self.lanes.get(holding.node.into())?;
        let (left, right) = self.window.clipped(holding.span);
        let rows = self.context.rows(holding);
        let mut top = lane.middle - BAND * rows.len() as f64 / 2.0;
        let is_up = holding.state == NodeState::Up;
        if right - left > CORNER {
            for (label, hue) in rows {
                let slot =
                    Slot { left, top, width: right - left - 1.5, height: BAND }.inset(0.0, 0.5);
                let outline = if is_up && label.custody.is_none() {
                    Role::ThinLine
                } else {
                    Role::ThinDashes
                };
                let (fill, style) = if is_up {
                    (Role::Soft, Style { hue, ..LARGE })
                } else {
                    (Role::Backing, LARGE.hued(hue))
                };
                self.ground.boxed(slot, CORNER, fill, hue);
                self.ground.boxed(slot, CORNER, outline, hue);
                self.write(&label, slot, style, Some(fill));
                top += BAND;
            }
        }
        if let Some(label) = self.context.emptiness(holding).filter(|it| it.width() <= right - left)
        {
            let slot =
                Slot { left, top: lane.middle - BAND / 2.0, width: right - left, height: BAND };
            self.write(&label, slot, LARGE.hued(Hue::Bad), Some(Role::Backing));
        }
        let after = |column: usize| self.context.key_trace.columns[column].events.end;
        let copy = |held: &Held| {
            let replica = match held.custody {
                Custody::Own => holding.node,
                Custody::StandsInFor(node) | Custody::HintFor(node) => node,
            };
            (log::value(&held.version.value).into(), replica.0)
        };
        Some(SequenceBand {
            node: holding.node.0,
            events: after(holding.span.start)
                ..self.window.end_of(holding.span).map_or(u32::MAX, after),
            state: holding.state,
            copies: holding.versions.iter().map(copy).collect(),
        })
    }

    /// Returns the height of the bands on a node's lane, just after `column`. Each band shows a version that the node
    /// holds. A node that isn't up has one band.
    pub fn band_height(&self, node: NodeId, column: usize) -> f64 {
        let holdings = &self.context.key_trace.holdings;
        let so_far = &holdings[..holdings.partition_point(|it| it.span.start <= column)];
        match so_far.iter().rfind(|it| it.node == node) {
            Some(holding) if holding.state != NodeState::Up => BAND,
            Some(holding) => BAND * holding.versions.len().min(ROWS_MAX) as f64,
            None => 0.0,
        }
    }
}
