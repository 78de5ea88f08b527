//! Headlines about a request that succeeded in one of several data centers.

use super::Headlines;
use crate::check::why::Question;
use crate::projection::trace_index::RequestRecord;
use crate::sim::world::Health;
use crate::text::log;

impl Headlines<'_> {
    /// Says where a write was saved, if it was acknowledged before any other data center had it.
    pub(super) fn saved_locally(self, operation: &RequestRecord) -> Option<String> {
        let (world, op) = (self.history.world(), operation.request.op);
        let (all, local) = (world.several_centers()?, operation.counting?.local);
        let write = self.index.ledger.get(op)?;
        let copies =
            |center, until| all.count_in(center, write.stores_before(until).map(|it| it.node));
        let (mut lacking, mut reached, mut down) = (Vec::new(), Vec::new(), Vec::new());
        for center in all.copies().ids() {
            if (copies(center, write.completed_event?) > 0) != (center == local) {
                return None;
            }
            let mut replicas = self.replicas(operation);
            replicas.retain(|node| all.center_of(*node) == center);
            if replicas.iter().all(|&node| self.holds(Question::Missing { node, write: op })) {
                lacking.push(all.name(center));
                let mut hosts =
                    world.hosts().iter().filter(|it| all.center_of(it.node.id()) == center);
                down.extend(hosts.all(|it| it.health == Health::Down).then_some(all.name(center)));
            } else if center != local && copies(center, world.trace_length()) > 0 {
                reached.push(all.name(center));
            }
        }
        if !down.is_empty() && down == lacking {
            return Some(log::saved_without(all.name(local), &down));
        }
        log::saved_locally(all.name(local), &lacking, &reached)
    }

    /// Explains a stale read whose consistency level counted only its own data center, while `write` was made in another.
    /// Returns `None` in other cases.
    pub(super) fn read_elsewhere(
        self,
        read: &RequestRecord,
        write: &RequestRecord,
    ) -> Option<String> {
        let (all, counting) = (self.history.world().several_centers()?, read.counting?);
        (counting.is_local() && counting.local != write.counting?.local)
            .then(|| log::counts_only(counting.level, all.name(counting.local)))
    }
}
