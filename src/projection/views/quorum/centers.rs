//! Splits the bands by data center. Each gets its name and its own count, in line with its replicas.

use super::super::ViewMoment;
use super::super::sheet::line;
use super::band::Band;
use super::paint::{Painter, Side};
use crate::depiction::{Anchor, Area, Hue, Mark, Point, Role, Shape};
use crate::dynamo::data_centers::DataCenters;
use crate::dynamo::ids::NodeId;
use crate::dynamo::quorum::counting::Counting;
use crate::projection::pieces::slots;
use crate::projection::request::Condition;
use crate::text::page::quorum_centers::{self as words, Share};

/// Returns how many answers a request needs from the data center `center`, and how many it has from there.
fn share(all: &DataCenters, band: &Band<'_>, center: u8) -> Share {
    let filled = all.count_in(center, band.members.iter().map(|member| member.replica.holder));
    match band.counting.and_then(|counting| counting.needed_in(center)) {
        Some(0) => Share::Ignored(band.record.kind),
        // A change of members raises the quorum, and the trace doesn't say where.
        Some(needed) if band.needed == band.level => Share::Needs { filled, needed },
        _ => Share::Adds(filled),
    }
}

/// Returns one sentence for each data center, for screen readers.
pub(super) fn described(moment: ViewMoment<'_>, band: &Band<'_>) -> Vec<String> {
    let Some(all) = moment.history.world().several_centers() else { return Vec::new() };
    let sentence = |id| words::share(all.name(id), share(all, band, id)).swap_remove(0) + ".";
    all.copies().ids().map(sentence).collect()
}

/// Returns a sentence that says whether the next read's quorum must overlap the quorum of `write`. Returns `None` unless
/// the read quorum is counted per data center.
pub(super) fn next_read(
    moment: ViewMoment<'_>,
    write: &Band<'_>,
    replicas: &[NodeId],
) -> Option<String> {
    let world = moment.history.world();
    let (all, quorum) = (world.several_centers()?, world.cluster().policy.quorum);
    quorum.centers.needed(quorum.r)?;
    let can_miss = |local: &u8| {
        let read = Counting { level: quorum.r, local: *local, quorum };
        quorum.centers.ids().all(|center| {
            let others = replicas.iter().copied().filter(|node| !write.has(*node));
            all.count_in(center, others) >= read.needed_in(center).unwrap_or(0).into()
        })
    };
    Some(words::next_read(quorum.r, quorum.centers.ids().find(can_miss).map(|it| all.name(it))))
}

impl Painter<'_> {
    /// Returns each data center in the Quorum view's row of nodes, as (its ID, the left edge of its nodes' columns, their
    /// right edge).
    fn groups(&self, all: &DataCenters) -> Vec<(u8, i32, i32)> {
        let mut groups: Vec<(u8, i32, i32)> = Vec::new();
        for node in self.row {
            let column = self.layout.ground(node.0.into());
            match groups.last_mut() {
                Some(last) if last.0 == all.center_of(*node) => last.2 = column.right(),
                _ => groups.push((all.center_of(*node), column.left, column.right())),
            }
        }
        groups
    }

    /// Draws the borders between data centers.
    pub(super) fn borders(&self) -> Option<Shape> {
        let groups = self.groups(self.moment.history.world().several_centers()?);
        let (write, read) = (self.places.write_bar, self.places.read_bar);
        let (top, bottom) = (write.bottom() - self.places.centers, read.top + self.places.centers);
        let border = |&(_, x, _): &(u8, i32, i32)| {
            line(Point { x, y: top }, Point { x, y: bottom }, Role::ThinLine)
        };
        Some(Shape { hue: Hue::Neutral, marks: groups.iter().skip(1).map(border).collect() })
    }

    /// Draws the line of text that names the data centers and counts their answers, in the write's or the read's bar.
    pub(super) fn write_shares(&mut self, side: Side, band: Option<&Band<'_>>) {
        let Some(all) = self.moment.history.world().several_centers() else { return };
        let layout = self.layout;
        let bar = self.bar(side);
        let font = layout.font(12.0, 650);
        let gap = layout.units(4.0);
        let inset = (self.places.centers + gap) / 2;
        let y = if side == Side::Write { bar.bottom() - inset } else { bar.top + inset };
        let mut marks = Vec::new();
        for (center, left, right) in self.groups(all) {
            let share = band.map_or(Share::Unused, |band| share(all, band, center));
            let room = right - left - 2 * gap;
            let text = font.fitted(&words::share(all.name(center), share), room);
            let width = font.width(&text);
            let mut end = left.midpoint(right) + width / 2;
            let diameter = self.places.centers - gap;
            if let Share::Needs { needed, .. } = share
                && let taken = slots::row_width(layout, needed, diameter) + gap
                && width + taken <= room
            {
                end -= taken / 2;
                let members = band.iter().flat_map(|it| &it.members).map(|it| it.replica.holder);
                let counted = members.filter(|node| all.center_of(*node) == center).collect();
                let line =
                    Area::around(Point { x: end + (taken + gap) / 2, y }, taken - gap, diameter);
                let tally = self.tally(band, center);
                self.slots.add_row(
                    layout,
                    self.facts,
                    &Condition { name: None, needed, counted },
                    line,
                    tally,
                );
            }
            let role = if matches!(share, Share::Ignored(_) | Share::Unused) {
                Role::Muted
            } else {
                Role::Ink
            };
            if width <= room {
                marks.push(Mark::Text(font.label(&text, Point { x: end, y }, Anchor::End, role)));
            }
        }
        self.drawing.above.push(Shape { hue: Hue::Neutral, marks });
    }
}
