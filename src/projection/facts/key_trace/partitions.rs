//! Follows the partitions, and which way they cut.

use super::{Entry, Partition, Reader, Span};
use crate::dynamo::ids::Endpoint;
use crate::projection::partition::Groups;
use crate::projection::views::ViewMoment;
use crate::sim::world::World;
use crate::text::page::sequence::remarks as words;
use std::rc::Rc;

fn named(world: &World, side: &[Endpoint]) -> Vec<Rc<str>> {
    side.iter().map(|it| Rc::clone(world.names().endpoint(*it))).collect()
}

/// Describes a one-way block in a partition, by naming the two sides. If several pairs of sides have one, it names the
/// first.
fn one_way(world: &World, sides: &[Vec<Endpoint>]) -> Option<String> {
    let blocks = |from: &[Endpoint], to: &[Endpoint]| world.faults().blocks(from[0], to[0]);
    let mut pairs = sides.iter().flat_map(|from| sides.iter().map(move |to| (from, to)));
    let (from, to) = pairs.find(|(from, to)| blocks(from, to) && !blocks(to, from))?;
    Some(words::one_way(&named(world, from), &named(world, to)))
}

impl Reader {
    pub(super) fn read_partition(&mut self, moment: ViewMoment<'_>, world: &World) {
        let (sides, now) = (Groups::of(world).all().to_vec(), self.now());
        let one_way = one_way(world, &sides);
        let label = one_way.as_deref().unwrap_or(words::PARTITION).to_owned();
        match self.key_trace.partitions.last_mut().filter(|it| it.span.end.is_none()) {
            Some(standing) if standing.sides == sides && standing.label == label => return,
            Some(standing) => {
                standing.span.end = Some(now);
                self.column.entries.push(Entry::Heals);
                if standing.is_elsewhere && sides.is_empty() {
                    self.remark(words::HEALED.to_owned());
                }
            }
            None => {}
        }
        let Some(smallest) = sides.iter().min_by_key(|side| side.len()) else { return };
        let has_lane = |side: &&Vec<Endpoint>| side.iter().any(|it| self.has_lane(moment, *it));
        let is_elsewhere = sides.iter().filter(has_lane).count() < 2;
        if is_elsewhere {
            self.remark(one_way.unwrap_or_else(|| words::partition_of(&named(world, smallest))));
        }
        self.column.entries.push(Entry::Splits(self.key_trace.partitions.len()));
        self.key_trace.partitions.push(Partition {
            span: Span::open(now),
            sides,
            label,
            is_elsewhere,
        });
    }
}
