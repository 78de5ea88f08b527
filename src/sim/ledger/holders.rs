//! Finds the nodes that store a write.

use super::OpRecord;
use crate::dynamo::ids::NodeId;
use crate::dynamo::version::Record;
use crate::sim::world::World;

impl OpRecord {
    /// Returns the nodes that store this write in `world`, in id order. Includes stand-ins and nodes that are down.
    pub(crate) fn holders(&self, world: &World) -> Vec<NodeId> {
        let hosts = world.hosts().iter().filter(|host| {
            let store = host.node.store();
            let hinted = store.hinted().map(|(_, key, record)| (key, record));
            store
                .own()
                .chain(hinted)
                .any(|(key, record)| key == self.key && self.is_held_by(record))
        });
        hosts.map(|host| host.node.id()).collect()
    }

    fn is_held_by(&self, record: &Record) -> bool {
        if self.update().is_some() {
            return self.is_in(record);
        }
        record.siblings.iter().any(|version| {
            version.standing().contains(&self.op)
                || self.written.as_ref().is_some_and(|written| version.holds_of(written))
        })
    }
}
